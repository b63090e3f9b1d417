#ifndef CCOROSYNC_H
#define CCOROSYNC_H

#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/corotypes.h>
#include <corosync/votequorum.h>

// The answer of a call whose library is not on this machine; corosync's own codes begin with 1.
static const cs_error_t CS_NO_LIBRARY = (cs_error_t)0;

// The part of libcpg that is used, declared here so that a build needs no libcpg-dev. The names are
// our own, because a program that links this library may include <corosync/cpg.h> too.
struct process_group_name {
  uint32_t length;
  char value[128];
};

struct process_group_member {
  uint32_t nodeid;
  uint32_t pid;
  uint32_t reason;
};

cs_error_t process_group_initialize(uint64_t *handle);
cs_error_t process_group_finalize(uint64_t handle);
cs_error_t process_group_fd_get(uint64_t handle, int *descriptor);
cs_error_t process_group_dispatch(uint64_t handle, cs_dispatch_flags_t flags);
cs_error_t process_group_join(uint64_t handle, const struct process_group_name *name);
cs_error_t process_group_membership_get(uint64_t handle, struct process_group_name *name,
                                        struct process_group_member *members, int *count);

#endif
