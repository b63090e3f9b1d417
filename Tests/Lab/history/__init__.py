"""The parts of Tests/Lab/histories."""
