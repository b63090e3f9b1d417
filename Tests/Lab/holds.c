// Holds a program at a chosen moment of a change, if this library is preloaded. The moments are
// "writing" and "written", before and after /etc/corosync/corosync.conf is replaced, "sharing",
// before /etc/pve/corosync.conf is, and "reloaded", after corosync has answered a reload.
//
// The file /var/lib/holds/MOMENT-VERSION sets a hold for the file with that config_version. A
// program that gets there creates MOMENT-VERSION.reached. It then sleeps until the hold is removed,
// or for as many milliseconds as the hold's file says.
#define _GNU_SOURCE
#include <corosync/cfg.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static const char live_file[] = "/etc/corosync/corosync.conf";
enum { milliseconds_per_check = 10 };

// Returns the number after the first `label` in a file, or 0.
static long number_after(const char *label, int directory, const char *path) {
  char text[8192] = {0};
  int file = openat(directory, path, O_RDONLY | O_CLOEXEC);
  if (file < 0) return 0;
  ssize_t length = read(file, text, sizeof text - 1);
  close(file);
  const char *found = length > 0 ? strstr(text, label) : NULL;
  long number = 0;
  if (found) sscanf(found + strlen(label), "%ld", &number);
  return number;
}

static long version_of(int directory, const char *path) {
  return number_after("config_version:", directory, path);
}

static void hold(const char *moment, long version) {
  char path[64], reached[80];
  snprintf(path, sizeof path, "/var/lib/holds/%s-%ld", moment, version);
  snprintf(reached, sizeof reached, "%s.reached", path);
  long milliseconds = number_after("", AT_FDCWD, path);
  if (milliseconds == 0) return;
  close(open(reached, O_WRONLY | O_CREAT | O_CLOEXEC, 0600));
  for (; milliseconds > 0 && access(path, F_OK) == 0; milliseconds -= milliseconds_per_check) {
    usleep(1000 * milliseconds_per_check);
  }
}

static int is_live_file(int directory, const char *path) {
  struct stat file, live;
  if (fstatat(directory, path, &file, 0) != 0 || stat(live_file, &live) != 0) return 0;
  return file.st_dev == live.st_dev && file.st_ino == live.st_ino;
}

int renameat(int from, const char *old, int to, const char *new) {
  __typeof__(renameat) *real = dlsym(RTLD_NEXT, "renameat");
  if (!is_live_file(to, new)) {
    if (strcmp(new, "corosync.conf") == 0) hold("sharing", version_of(from, old));
    return real(from, old, to, new);
  }
  long version = version_of(from, old);
  hold("writing", version);
  int result = real(from, old, to, new);
  if (result == 0) hold("written", version);
  return result;
}

cs_error_t corosync_cfg_reload_config(corosync_cfg_handle_t handle) {
  __typeof__(corosync_cfg_reload_config) *real = dlsym(RTLD_NEXT, "corosync_cfg_reload_config");
  long version = version_of(AT_FDCWD, live_file);
  cs_error_t code = real(handle);
  hold("reloaded", version);
  return code;
}
