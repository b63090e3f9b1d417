"""Sends numbered messages to all nodes through CPG, as pmxcfs or Pacemaker would.

Prints the time, the sender's nodeid and the number of each message that arrives. It runs until it
is killed, or until corosync exits.
"""

from __future__ import annotations

import ctypes
import sys
import time
from ctypes import byref, c_char_p, c_size_t, c_uint32, c_uint64, c_void_p

CS_OK = 1
CS_ERR_TRY_AGAIN = 6
CS_DISPATCH_ALL = 2
CPG_TYPE_AGREED = 2
GROUP = b"talkers"
MESSAGE_BYTES = 2000
# After each message the token circles at full speed for a while, which costs much CPU time. So all
# nodes send at the same moments.
SECONDS_BETWEEN_MESSAGES = 0.25


class Name(ctypes.Structure):
    _fields_ = (("length", c_uint32), ("value", ctypes.c_char * 128))


class Vector(ctypes.Structure):
    _fields_ = (("base", c_char_p), ("length", c_size_t))


def is_accepted(code: int) -> bool:
    if code not in (CS_OK, CS_ERR_TRY_AGAIN):
        sys.exit(f"corosync answered with error {code}")
    return code == CS_OK


def deliver(_handle: int, _group: int, sender: int, _process: int, data: int, length: int) -> None:
    print(f"{time.monotonic():.3f}", sender, int(ctypes.string_at(data, length)), flush=True)


def main() -> None:
    cpg = ctypes.CDLL("libcpg.so.4")
    prototype = ctypes.CFUNCTYPE(None, c_uint64, c_void_p, c_uint32, c_uint32, c_void_p, c_size_t)
    callback = prototype(deliver)
    callbacks = (c_void_p * 2)(ctypes.cast(callback, c_void_p), None)
    handle = c_uint64()
    while not is_accepted(cpg.cpg_initialize(byref(handle), callbacks)):
        time.sleep(SECONDS_BETWEEN_MESSAGES)
    while not is_accepted(cpg.cpg_join(handle, byref(Name(len(GROUP), GROUP)))):
        time.sleep(SECONDS_BETWEEN_MESSAGES)
    number = 0
    while True:
        vector = Vector(str(number).ljust(MESSAGE_BYTES).encode(), MESSAGE_BYTES)
        if is_accepted(cpg.cpg_mcast_joined(handle, CPG_TYPE_AGREED, byref(vector), 1)):
            number += 1
        time.sleep(SECONDS_BETWEEN_MESSAGES - time.monotonic() % SECONDS_BETWEEN_MESSAGES)
        is_accepted(cpg.cpg_dispatch(handle, CS_DISPATCH_ALL))


if __name__ == "__main__":
    main()
