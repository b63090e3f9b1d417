// Lets a program hang as soon as it has replaced corosync.conf, if this library is preloaded.
// Only the first one that finds the file /run/hang does so. It sleeps, and is not stopped.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

static int hang_after(int result, const char *path) {
  if (result == 0 && strcmp(basename(path), "corosync.conf") == 0 && unlink("/run/hang") == 0) {
    for (;;) pause();
  }
  return result;
}

int rename(const char *old, const char *new) {
  __typeof__(rename) *real = dlsym(RTLD_NEXT, "rename");
  return hang_after(real(old, new), new);
}

int renameat(int from, const char *old, int to, const char *new) {
  __typeof__(renameat) *real = dlsym(RTLD_NEXT, "renameat");
  return hang_after(real(from, old, to, new), new);
}
