"""The types of arguments that have several forms."""

from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network
from typing import Mapping, TypeVar, Union

from ._cluster import Node

T = TypeVar("T")

Address = Union[str, IPv4Address, IPv6Address]
Network = Union[str, IPv4Network, IPv6Network]
AnyNode = Union[str, int, Node]
Value = Union[str, int, IPv4Address, IPv6Address]
ByNode = Union[Mapping[str, T], Mapping[int, T], Mapping[Node, T]]
ByAddress = Union[Mapping[str, T], Mapping[IPv4Address, T], Mapping[IPv6Address, T]]
