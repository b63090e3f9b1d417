#ifndef CCOROSYNC_H
#define CCOROSYNC_H

#include <corosync/cfg.h>
#include <corosync/cmap.h>
#include <corosync/corotypes.h>
#include <corosync/votequorum.h>

// The answer of a call whose library is not on this machine; corosync's own codes begin with 1.
static const cs_error_t CS_NO_LIBRARY = (cs_error_t)0;

#endif
