"""Runs a program that cannot watch the machine's network addresses.

Chromium aborts its requests with ERR_NETWORK_CHANGED whenever any address comes or goes, also requests to loopback, and
has no option against that. Other tests add and remove addresses at the same time.
"""

import ctypes
import errno
import os
import socket
import sys

ALLOW = 0x7FFF0000
FAIL = 0x00050000 | errno.EAFNOSUPPORT
EQUALS = 4


class Comparison(ctypes.Structure):
    """The struct scmp_arg_cmp of libseccomp."""

    _fields_ = (
        ("argument", ctypes.c_uint),
        ("operator", ctypes.c_int),
        ("value", ctypes.c_uint64),
        ("unused", ctypes.c_uint64),
    )


def refuse_routing_sockets():
    try:
        library = ctypes.CDLL("libseccomp.so.2")
    except OSError:
        return  # not Linux, so no test changes addresses
    library.seccomp_init.restype = ctypes.c_void_p
    rules = ctypes.c_void_p(library.seccomp_init(ALLOW))
    call = library.seccomp_syscall_resolve_name(b"socket")
    when = (Comparison * 2)((0, EQUALS, socket.AF_NETLINK, 0), (2, EQUALS, socket.NETLINK_ROUTE, 0))
    if library.seccomp_rule_add_array(rules, FAIL, call, 2, when) or library.seccomp_load(rules):
        print("cannot use seccomp; a change of addresses will abort requests", file=sys.stderr)


refuse_routing_sockets()
os.execvp(sys.argv[1], sys.argv[1:])
