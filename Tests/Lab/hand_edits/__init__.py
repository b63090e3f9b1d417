"""The parts of the script "hand-edits"."""
