"""The parts of Tests/Lab/rollbacks."""
