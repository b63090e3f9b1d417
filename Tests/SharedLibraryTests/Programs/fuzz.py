"""Calls the library with damaged files, paths, values and JSON: fuzz.py SEED ROUNDS FILE...

A trap in the library would end this process. Each round prints its seed first, so the last line of
the output is the SEED that repeats a failure.
"""

import json
import random
import sys
from ctypes import c_bool, c_void_p
from pathlib import Path

import hostile
from corosync_conf import Document, Error, _library

SECRET = "Zq8Xw3Kp9Lm2Vb7Rt5Yh"
PIECES = [
    b"{", b"}", b":", b"#", b"\n", b"\r\n", b"\0", b"\xff", b"\xc2\xa0", b"\xef\xbb\xbf", b"\x1b[31m",
    b".", b"-1", b"4294967295", b"18446744073709551615", b"node {\n", b"{{ x }}", b"a" * 600,
]
NAMES = [
    "totem", "token", "nodelist", "node", "node[0]", "node[name=uno]", "node[9223372036854775807]",
    "nodeid", "ring0_addr", "interface[linknumber=1]", "config_version", "uidgid", "uid", "quorum",
    "", "[", '"', "\u202e", "\udcff", "a" * 300,
]
PATHS = [
    "totem.token", "totem.config_version", "totem.interface.255.mcastport", "totem", "nodelist",
    "nodelist.node[0].nodeid", "nodelist.node[1].ring7_addr", "nodelist.node[0].quorum_votes",
    "quorum.expected_votes", "quorum.device.votes", "logging.logger_subsys.QUORUM.debug",
]
VALUES = [None, 0, 1, -1, 5000, 2**32 - 1, 2**64 - 1, 2**64, "", " ", "}", "::1", "a\nb", "é" * 300]
RELEASES = [None, "3.1.0", "3.1.7", "next", "2.4", "9223372036854775807"]


def damaged(chance, data):
    if chance.random() < 0.05:
        return chance.randbytes(chance.randrange(2000))
    data = bytearray(data)
    for _ in range(chance.choice([0, 1, 1, 2, 5, 30])):
        start = chance.randrange(len(data) + 1)
        copied = chance.randrange(len(data) + 1)
        pieces = [b"", chance.choice(PIECES), chance.randbytes(2), data[copied:copied + 200]]
        data[start:start + chance.choice([0, 1, 8, 80])] = chance.choice(pieces)
    return bytes(data)


def path(chance):
    if chance.random() < 0.7:
        return chance.choice(PATHS)
    return ".".join(chance.choices(NAMES, k=chance.choice([1, 2, 3, 4, 200])))


def attempt(function, *arguments):
    """Calls a function that may fail; neither its result nor its error may have the secret."""
    try:
        result = function(*arguments)
    except Error as error:
        assert str(error).isprintable(), repr(error)
        result = error, error.findings
    assert SECRET not in repr(result), result
    return result


def hostile_json(chance: random.Random, valid: object) -> bytes:
    kind = chance.random()
    value = hostile.with_wrong_value(chance, valid) if kind < 0.5 else valid
    text = json.dumps(value).encode()
    return hostile.with_wrong_syntax(chance, text) if kind > 0.8 else text


def apply_hostile_list(chance: random.Random, document: Document) -> None:
    """Calls C directly, because the module would write only valid JSON."""
    text = hostile_json(chance, hostile.operations(chance, document))
    if chance.random() < 0.1:
        value = chance.choice([SECRET + "{", [SECRET], SECRET * 300])
        text = json.dumps([{"operation": "set-key", "path": "totem.key", "value": value}]).encode()
        text = chance.choice([text, text[:-3]])
    options = hostile_json(chance, {"force": ["split-brain"]}) if chance.random() < 0.1 else None
    before = bytes(document)
    changed = c_bool()
    failure = attempt(_library.call, _library.apply, document._handle, text, options, changed)
    assert (bytes(document) != before) == changed.value
    assert not (failure and changed.value)


def create_hostile_cluster(chance: random.Random) -> None:
    handle = c_void_p()
    text = hostile_json(chance, hostile.CLUSTER)
    failure = attempt(_library.call, _library.create, text, None, handle)
    assert bool(failure) != bool(handle)
    _library.free(handle)


def run_round(chance, files):
    original = chance.choice(files)
    data = damaged(chance, original)
    if chance.random() < 0.3:
        lines = data.split(b"\n")
        lines.insert(chance.randrange(len(lines)), f"  key: {SECRET}".encode())
        data = b"\n".join(lines)
    release = chance.choice(RELEASES)
    document = Document(data, release)
    assert bytes(document) == data
    attempt(document.show)
    attempt(document.lint)
    attempt(list, document)
    attempt(lambda: (document.nodes, document.links, document.device))
    assert SECRET not in repr(document)
    attempt(Document(original, release).diff, document)
    attempt(document.diff, Document(original, release))
    attempt(document.__contains__, path(chance))
    values = {path(chance): chance.choice(VALUES) for _ in range(chance.randint(1, 2))}
    is_changed = attempt(document.change, values) is True
    assert (bytes(document) != data) == is_changed
    for target in document, Document(original, release):
        apply_hostile_list(chance, target)
    create_hostile_cluster(chance)


def main(seed, rounds, *paths):
    files = [Path(name).read_bytes() for name in paths]
    for number in range(int(seed), int(seed) + int(rounds)):
        print(number, flush=True)
        run_round(random.Random(number), files)


main(*sys.argv[1:])
