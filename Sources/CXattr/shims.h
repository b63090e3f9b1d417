// Part of the C library, but not of Swift's Glibc module.
#include <sys/eventfd.h>
#include <sys/types.h>
#include <sys/xattr.h>

// As <stdio.h> has them for those who define _GNU_SOURCE.
extern int renameat2(int, const char *, int, const char *, unsigned int);
static const unsigned int RENAME_WITHOUT_REPLACING = 1;

// <sys/stat.h> has it for them too. Swift can't tell the function from the type of the same name.
#include <linux/stat.h>
extern int statx(int, const char *, int, unsigned int, struct statx *);
static const unsigned long long ATTRIBUTE_IMMUTABLE = STATX_ATTR_IMMUTABLE;
static const unsigned long long ATTRIBUTE_APPEND = STATX_ATTR_APPEND;
// STATX_ATTR_MOUNT_ROOT, since Linux 5.8.
static const unsigned long long ATTRIBUTE_MOUNT_ROOT = 0x2000;

// The attributes of a file, of a symbolic link its own; none where they can't be told. A file
// system whose program hangs is not asked for them.
static inline unsigned long long attributes(int folder, const char *name) {
  struct statx facts = {0};
  const int without_following = 0x100, without_asking = 0x4000;
  return statx(folder, name, without_following | without_asking, 0, &facts) ? 0 : facts.stx_attributes;
}

// The device of the file system that is mounted at a path, which is not asked either; 0 if the path
// is no mount point.
static inline unsigned long long mounted_device(const char *path) {
  struct statx facts = {0};
  const int working_directory = -100, without_asking = 0x4000;
  if (statx(working_directory, path, without_asking, 0, &facts)) return 0;
  if (!(facts.stx_attributes & ATTRIBUTE_MOUNT_ROOT)) return 0;
  return (unsigned long long)facts.stx_dev_major << 32 | facts.stx_dev_minor;
}
