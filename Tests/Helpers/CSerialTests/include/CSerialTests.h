// Nothing to import: this target only has a constructor.
