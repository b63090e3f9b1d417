"""Damages the JSON arguments of corosync_conf_apply and corosync_conf_create, by chance."""

from __future__ import annotations

import copy
from random import Random
from typing import Any, Iterator

from cases import cases
from corosync_conf import Document

VALUES = [
    None, True, False, 0, 1, 2, 7, 8, -1, 255, 65535, 65536, 2**31, 2**32 - 1, 2**32, 2**64 - 1,
    2**64, 10**60, 1.5, 1e300, "", " ", "}", "a\nb", "a\0b", "\x1b[31m", "\udcff", "é" * 300,
    "a" * 5000, "default", "uno", "1", "::1", "10.0.0.1", "0.0.0.0/0", "::/0", "10.0.0.1/32",
    "add-node", "explode", [], {}, [[]], [1] * 300, {"0": "10.9.9.9"}, {"9": 1}, {"": None},
]
PIECES = [
    b"[", b"]", b"{", b"}", b",", b":", b'"', b"\\", b"\\u", b"\\ud800", b"\\u0000", b"\n", b"\x01",
    b"\xff", b"\xef\xbb\xbf", b"-", b"e999", b"0" * 200 + b"e-200", b".", b"0", b"9" * 400,
    b"nul", b"NaN", b"[" * 20, b"[" * 500, b'{"a":' * 50_000, b'"operation":"format",',
]
CLUSTER = {
    "name": "demo",
    "nodes": [
        {"name": "uno", "addresses": ["10.0.0.1", "10.1.0.1"]},
        {"name": "dos", "addresses": ["10.0.0.2", "10.1.0.2"]},
    ],
    "links": [{"link": 1, "priority": 20, "port": 5410}],
    "profile": "pcs",
    "keepNames": False,
    "keepConfigVersion": False,
    "force": ["token-low"],
}


def operations(chance: Random, document: Document) -> list[Any]:
    """A valid list, which may fit the document."""
    chosen = chance.choices(list(cases(document)), k=chance.choice([1, 1, 2, 3]))
    return [operation for case in chosen for operation in case.json()[0]]


def places(value: Any) -> Iterator[tuple[Any, Any]]:
    """All members and elements in a value, each as its container and its key."""
    if isinstance(value, (dict, list)):
        for key in list(value) if isinstance(value, dict) else range(len(value)):
            yield value, key
            yield from places(value[key])


def with_wrong_value(chance: Random, valid: Any) -> Any:
    """A copy in which one member has another value or another name, or is missing."""
    damaged = copy.deepcopy(valid)
    container, key = chance.choice(list(places(damaged)))
    kind = chance.random()
    if kind < 0.8:
        container[key] = chance.choice(VALUES)
    elif kind < 0.9 and isinstance(container, dict):
        container[str(chance.choice(VALUES))] = container.pop(key)
    else:
        del container[key]
    return damaged


def with_wrong_syntax(chance: Random, text: bytes) -> bytes:
    start = chance.randrange(len(text) + 1)
    end = start + chance.choice([0, 1, 5, len(text)])
    return text[:start] + chance.choice(PIECES) + text[end:]
