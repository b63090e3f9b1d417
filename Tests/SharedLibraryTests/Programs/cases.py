"""Each operation as a command and as a call in Python, for tests that compare or damage them."""

from __future__ import annotations

import json
import shlex
from typing import Any, Iterable, Iterator, Mapping

from corosync_conf import Document, RefusedError


class Case:
    def __init__(self, command: str, method: str, *arguments: Any, **keywords: Any) -> None:
        self.words = shlex.split(command)
        self.method = method
        self.arguments = arguments
        self.keywords = keywords

    def call(self, document: Document) -> bool:
        return getattr(document, self.method)(*self.arguments, **self.keywords)

    def json(self) -> tuple[list[Any], dict[str, Any]]:
        """The operations and the options that the method passes to C."""
        recorder = Recorder(b"")
        self.call(recorder)
        return json.loads(json.dumps(recorder.request))


class Recorder(Document):
    def apply(self, operations: Iterable[Mapping[str, Any]], *, force: Iterable[str] = ()) -> bool:
        self.request = operations, {"force": force}
        return False


def cases(document: Document) -> Iterator[Case]:
    """The changes of a document, in an order in which each can build on the earlier ones."""
    for group in link_cases, node_cases, device_cases, quorum_cases, key_cases, file_cases:
        yield from group(document)


def links_of(document: Document) -> list[int]:
    try:
        return [link.number for link in document.links]
    except RefusedError:
        return []


def ids_of(document: Document) -> list[int]:
    try:
        return [node.nodeid for node in document.nodes if node.nodeid] or [1]
    except RefusedError:
        return [1]


def repeated(option: str, values: Mapping[Any, str]) -> str:
    return " ".join(f"{option} {name}={value}" for name, value in values.items())


def link_cases(document: Document) -> Iterator[Case]:
    addresses = {nodeid: f"172.30.6.{n}" for n, nodeid in enumerate(ids_of(document), 1)}
    yield Case(
        f"link add 6 {repeated('--addr', addresses)} --priority 20 --port 5500 --transport udp",
        "add_link", 6, addresses=addresses, priority=20, port=5500, transport="udp",
    )
    yield Case(
        "link add --network 172.30.5.0/24 --if-needed",
        "add_link", network="172.30.5.0/24", if_needed=True,
    )
    yield Case(
        "link set 6 --ping-interval 500 --ping-timeout 2000 --ping-precision 1024 --pong-count 3",
        "set_link", 6, ping_interval=500, ping_timeout=2000, ping_precision=1024, pong_count=3,
    )
    yield Case(
        "link move 0 --network 172.30.7.0/24 --host-part-of 6",
        "move_link", 0, network="172.30.7.0/24", host_part_of=6,
    )
    yield Case("link move 0 --swap 6", "swap_links", 0, 6)
    yield Case("link remove 6", "remove_link", 6)


def node_cases(document: Document) -> Iterator[Case]:
    addresses = {link: f"172.31.{link}.77" for link in links_of(document) or [0]}
    yield Case(f"node add extra {repeated('--addr', addresses)}", "add_node", "extra", addresses)
    names = {link: f"more{link}.example.org" for link in addresses}
    yield Case(
        f"node add more {repeated('--addr', names)} --keep-names --nodeid 900 --votes 2",
        "add_node", "more", names, keep_names=True, nodeid=900, votes=2,
    )
    yield Case("node rename 900 most", "rename_node", 900, "most")
    yield Case(
        "node remove extra most absent --if-needed",
        "remove_nodes", "extra", "most", "absent", if_needed=True,
    )
    last = ids_of(document)[-1]
    yield Case(f"node remove {last}", "remove_nodes", last)


def device_cases(_: Document) -> Iterator[Case]:
    yield Case(
        "qdevice add 192.0.2.9 --algorithm ffsplit --tls off --port 5404 --tie-breaker highest"
        " --exec z=/bin/true --exec a=/bin/false --heuristics on --heuristics-interval 9000",
        "add_device", "192.0.2.9", "ffsplit", tls="off", port=5404, tie_breaker="highest",
        commands={"z": "/bin/true", "a": "/bin/false"}, heuristics="on", heuristics_interval=9000,
    )
    yield Case(
        "qdevice set --host 192.0.2.10 --algorithm lms --votes 1 --device-timeout 11000"
        " --sync-timeout 31000 --connect-timeout 4000 --keep-active off --heuristics-timeout 2000"
        " --heuristics-sync-timeout 3000",
        "set_device", host="192.0.2.10", algorithm="lms", votes=1, timeout=11000,
        sync_timeout=31000, connect_timeout=4000, keep_active=False, heuristics_timeout=2000,
        heuristics_sync_timeout=3000,
    )
    yield Case("qdevice remove", "remove_device")


def quorum_cases(document: Document) -> Iterator[Case]:
    yield Case(
        "quorum set two_node=1 wait_for_all=0", "set_quorum", two_node=True, wait_for_all=False
    )
    yield Case("quorum set expected_votes=99", "set_quorum", expected_votes=99)
    yield Case(
        "quorum set expected_votes=99 --force never-quorate",
        "set_quorum", expected_votes=99, force=["never-quorate"],
    )
    first = ids_of(document)[0]
    yield Case(
        f"quorum set expected_votes=default two_node=0 wait_for_all=1 auto_tie_breaker=1"
        f" auto_tie_breaker_node={first} last_man_standing=0 last_man_standing_window=9000"
        f" --votes {first}=1",
        "set_quorum", expected_votes="default", two_node=False, wait_for_all=True,
        auto_tie_breaker=True, auto_tie_breaker_node=[first], last_man_standing=False,
        last_man_standing_window=9000, votes={first: 1},
    )


def key_cases(_: Document) -> Iterator[Case]:
    yield Case("set totem.token 10s", "set_key", "totem.token", "10s")
    yield Case("set totem.tokne 1", "set_key", "totem.tokne", 1)
    yield Case("set totem.config_version 0", "set_key", "totem.config_version", 0)
    yield Case("unset totem.interface[0]", "unset_key", "totem.interface[0]")


def file_cases(_: Document) -> Iterator[Case]:
    yield Case("convert --in-place", "convert")
    nodes = {"uno": ["192.0.2.1"], "dos": ["192.0.2.2"]}
    yield Case(
        "convert --in-place --node uno=192.0.2.1 --node dos=192.0.2.2", "convert", nodes=nodes
    )
    yield Case("fmt --indent 3", "format", 3)
