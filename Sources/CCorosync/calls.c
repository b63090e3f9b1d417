// Corosync's calls, as its headers declare them. Its libraries are loaded when the first call is
// made, so that the program also starts where there are none.

// Without the package's trait Runtime nobody needs this, and the headers may be missing.
#if __has_include(<corosync/cmap.h>)
#include "CCorosync.h"
#include <dlfcn.h>
#include <pthread.h>

// The libraries of corosync 3; a change that breaks programs would give them another number.
static void load(void) {
  const char *const libraries[] = {"libcmap.so.4", "libcfg.so.7", "libvotequorum.so.8",
                                   "libcpg.so.4"};
  for (int i = 0; i < 4; i++) dlopen(libraries[i], RTLD_LAZY | RTLD_GLOBAL);
}

// Looks where the dynamic linker would: what LD_PRELOAD names comes before the libraries.
static void *find(const char *name) {
  static pthread_once_t once = PTHREAD_ONCE_INIT;
  pthread_once(&once, load);
  return dlsym(RTLD_DEFAULT, name);
}

// Hidden, so that neither "find" nor the libraries take these for the real ones.
#define CALL(name, parameters, arguments)                            \
  __attribute__((visibility("hidden"))) cs_error_t name parameters { \
    __typeof__(name) *call = find(#name);                            \
    return call ? call arguments : CS_NO_LIBRARY;                    \
  }
#define CALL1(name, A) CALL(name, (A a), (a))
#define CALL2(name, A, B) CALL(name, (A a, B b), (a, b))
#define CALL3(name, A, B, C) CALL(name, (A a, B b, C c), (a, b, c))
#define CALL4(name, A, B, C, D) CALL(name, (A a, B b, C c, D d), (a, b, c, d))
#define CALL5(name, A, B, C, D, E) CALL(name, (A a, B b, C c, D d, E e), (a, b, c, d, e))
#define CALL6(name, A, B, C, D, E, F) \
  CALL(name, (A a, B b, C c, D d, E e, F f), (a, b, c, d, e, f))

CALL1(cmap_initialize, cmap_handle_t *)
CALL2(cmap_initialize_map, cmap_handle_t *, cmap_map_t)
CALL1(cmap_finalize, cmap_handle_t)
CALL2(cmap_fd_get, cmap_handle_t, int *)
CALL2(cmap_dispatch, cmap_handle_t, cs_dispatch_flags_t)
CALL5(cmap_get, cmap_handle_t, const char *, void *, size_t *, cmap_value_types_t *)
CALL5(cmap_set, cmap_handle_t, const char *, const void *, size_t, cmap_value_types_t)
CALL2(cmap_delete, cmap_handle_t, const char *)
CALL3(cmap_iter_init, cmap_handle_t, const char *, cmap_iter_handle_t *)
CALL5(cmap_iter_next, cmap_handle_t, cmap_iter_handle_t, char *, size_t *, cmap_value_types_t *)
CALL2(cmap_iter_finalize, cmap_handle_t, cmap_iter_handle_t)
CALL6(cmap_track_add, cmap_handle_t, const char *, int32_t, cmap_notify_fn_t, void *,
      cmap_track_handle_t *)

CALL2(corosync_cfg_initialize, corosync_cfg_handle_t *, const corosync_cfg_callbacks_t *)
CALL1(corosync_cfg_finalize, corosync_cfg_handle_t)
CALL2(corosync_cfg_fd_get, corosync_cfg_handle_t, int32_t *)
CALL2(corosync_cfg_local_get, corosync_cfg_handle_t, unsigned int *)
CALL4(corosync_cfg_node_status_get, corosync_cfg_handle_t, unsigned int,
      corosync_cfg_node_status_version_t, void *)
CALL1(corosync_cfg_reload_config, corosync_cfg_handle_t)

CALL2(votequorum_initialize, votequorum_handle_t *, votequorum_callbacks_t *)
CALL1(votequorum_finalize, votequorum_handle_t)
CALL2(votequorum_fd_get, votequorum_handle_t, int *)
CALL3(votequorum_getinfo, votequorum_handle_t, unsigned int, struct votequorum_info *)
CALL2(votequorum_setexpected, votequorum_handle_t, unsigned int)
CALL2(votequorum_qdevice_unregister, votequorum_handle_t, const char *)

// The same for a function of libcpg, which has another name here; see CCorosync.h.
#define CPG_CALL(name, parameters, arguments)                                        \
  __attribute__((visibility("hidden"))) cs_error_t process_group_##name parameters { \
    __typeof__(process_group_##name) *call = find("cpg_" #name);                     \
    return call ? call arguments : CS_NO_LIBRARY;                                    \
  }

CPG_CALL(finalize, (uint64_t a), (a))
CPG_CALL(fd_get, (uint64_t a, int *b), (a, b))
CPG_CALL(dispatch, (uint64_t a, cs_dispatch_flags_t b), (a, b))
CPG_CALL(join, (uint64_t a, const struct process_group_name *b), (a, b))
CPG_CALL(membership_get,
         (uint64_t a, struct process_group_name *b, struct process_group_member *c, int *d),
         (a, b, c, d))

// Without callbacks, because the group carries no messages.
__attribute__((visibility("hidden"))) cs_error_t process_group_initialize(uint64_t *handle) {
  cs_error_t (*call)(uint64_t *, void *) = find("cpg_initialize");
  return call ? call(handle, NULL) : CS_NO_LIBRARY;
}
#endif
