// Nothing to import: the functions of this target take the place of those of glibc in the program.
