"""The nodes, links and quorum device of a file, with corosync's defaults filled in."""

from __future__ import annotations

import json
from dataclasses import dataclass, field
from typing import Any, Mapping


@dataclass(frozen=True)
class Node:
    """A node of the nodelist. Its addresses are by link number."""

    name: str | None
    nodeid: int | None
    addresses: Mapping[int, str] = field(hash=False)
    votes: int


@dataclass(frozen=True)
class Link:
    """A link on which a node has an address. Its transport is "udp" or "sctp"."""

    number: int
    transport: str
    port: int
    priority: int


@dataclass(frozen=True)
class Device:
    """The quorum device. A value that is missing or invalid in the file is None."""

    model: str
    host: str | None
    port: int | None
    algorithm: str
    votes: int | None


@dataclass(frozen=True)
class Cluster:
    name: str | None
    nodes: tuple[Node, ...]
    links: tuple[Link, ...]
    device: Device | None


def decode_cluster(text: bytes) -> Cluster:
    fields = json.loads(text)
    return Cluster(
        name=fields.get("name"),
        nodes=tuple(_node(node) for node in fields["nodes"]),
        links=tuple(_link(link) for link in fields["links"]),
        device=_device(fields["device"]) if "device" in fields else None,
    )


def _node(fields: dict[str, Any]) -> Node:
    addresses = {entry["link"]: entry["address"] for entry in fields["addresses"]}
    return Node(fields.get("name"), fields.get("nodeid"), addresses, fields["votes"])


def _link(fields: dict[str, Any]) -> Link:
    return Link(fields["link"], fields["transport"], fields["port"], fields["priority"])


def _device(fields: dict[str, Any]) -> Device:
    return Device(
        model=fields["model"],
        host=fields.get("host"),
        port=fields.get("port"),
        algorithm=fields["algorithm"],
        votes=fields.get("votes"),
    )
