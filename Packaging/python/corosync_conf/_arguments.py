"""Turns the arguments of methods into values that JSON has."""

from __future__ import annotations

import math
import re
from collections.abc import Callable, Iterable, Mapping
from functools import cached_property
from ipaddress import (
    IPv4Address,
    IPv4Interface,
    IPv4Network,
    IPv6Address,
    IPv6Interface,
    IPv6Network,
)
from typing import Any

from ._cluster import Node
from ._errors import InvalidArgumentError

# The library accepts neither more bytes of JSON nor deeper values.
_SIZE_LIMIT = 256 * 1024
_DEPTH_LIMIT = 5
_SURROGATE = re.compile("[\ud800-\udfff]")


class Converter:
    """Converts the arguments of one call. It reads no iterable beyond the limits of the library."""

    def __init__(self, read_nodes: Callable[[], Iterable[Node]] = tuple) -> None:
        self._read_nodes = read_nodes
        self._size = 0

    def plain(self, value: object, parameter: str, depth: int = 0) -> Any:
        """Returns a value as strings, numbers, lists and dictionaries."""
        if depth > _DEPTH_LIMIT:
            raise InvalidArgumentError(f"{parameter} is nested too deeply")
        if isinstance(value, Mapping):
            return self._mapping(value, parameter, depth + 1)
        single = (str, bytes, bytearray, IPv4Network, IPv6Network)
        if isinstance(value, Iterable) and not isinstance(value, single):
            self._count(value, parameter)
            return [self.plain(element, parameter, depth + 1) for element in value]
        return self._count(self._single(value, parameter), parameter)

    def mapping(self, value: object, parameter: str) -> dict[Any, Any]:
        """Like plain(), for a mapping; None counts as an empty one."""
        if not value:
            return {}
        if not isinstance(value, Mapping):
            raise TypeError(f"{parameter} must be a mapping, not {type(value).__name__}")
        return self._mapping(value, parameter, 1)

    def named_list(self, value: object, parameter: str, member: str) -> list[dict[str, Any]]:
        """Returns a mapping as a list of objects, with each key as "name" and its value as member."""
        items = self.mapping(value, parameter).items()
        return [{"name": name, member: element} for name, element in items]

    def _mapping(self, value: Mapping[Any, Any], parameter: str, depth: int) -> dict[Any, Any]:
        self._count(value, parameter)
        result = {}
        names = set()
        for key, element in value.items():
            name = self._count(self._single(key, parameter), parameter)
            if str(name) in names:
                raise InvalidArgumentError(f"{parameter} has two keys that mean the same")
            names.add(str(name))
            result[name] = self.plain(element, parameter, depth)
        return result

    def _count(self, value: object, parameter: str) -> object:
        """Returns a value after adding the bytes that it needs at least, without its elements."""
        self._size += 2 + (len(value) if isinstance(value, str) else 0)
        if self._size > _SIZE_LIMIT:
            raise InvalidArgumentError(f"{parameter} is too large")
        return value

    def _single(self, value: object, parameter: str) -> object:
        if isinstance(value, Node):
            return self._reference(value, parameter)
        if isinstance(value, (IPv4Address, IPv6Address)):
            return address_text(value)
        if isinstance(value, (IPv4Network, IPv6Network)):
            return str(value)
        if isinstance(value, str) and _SURROGATE.search(value):
            raise InvalidArgumentError(f"{parameter} is not valid Unicode")
        is_huge = isinstance(value, int) and value.bit_length() > 64
        if is_huge or (isinstance(value, float) and not math.isfinite(value)):
            raise InvalidArgumentError(f"{parameter} is out of range")
        if value is None or isinstance(value, (str, int, float)):
            return value
        raise TypeError(f"{parameter} can't take {type(value).__name__}")

    def _reference(self, node: Node, parameter: str) -> str:
        # A name may be repeated in the file, and the nodeid of a removed node may be another's now.
        if node.nodeid is not None and (node.name, node.nodeid) in self._identities:
            return str(node.nodeid)
        if node.name is None:
            raise InvalidArgumentError(f"{parameter} has a node without a name or a known nodeid")
        return node.name

    @cached_property
    def _identities(self) -> set[tuple[str | None, int | None]]:
        return {(node.name, node.nodeid) for node in self._read_nodes()}


def address_text(address: IPv4Address | IPv6Address) -> str:
    """The text of an address; that of an interface loses its prefix length."""
    return str(address.ip if isinstance(address, (IPv4Interface, IPv6Interface)) else address)
