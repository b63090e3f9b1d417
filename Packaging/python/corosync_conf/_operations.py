"""A typed method for each operation of corosync_conf_apply."""

from __future__ import annotations

from abc import abstractmethod
from typing import Any, Iterable, Literal, Mapping, Sequence

from ._arguments import Converter
from ._cluster import Node
from ._parameters import naming_parameters, parameter_name, places_of_operation
from ._types import Address, AnyNode, ByAddress, ByNode, Network, Value


class _Operations:
    """The changes of a document. Each does what its command does with --file, like apply().

    A node is a name, a nodeid or a Node. Addresses and networks are strings or ipaddress objects,
    and times are in milliseconds. None leaves a setting as it is. keep_names accepts host names as
    addresses; they are never resolved. With if_needed, an addition or removal succeeds if the
    document has its result already.
    """

    @abstractmethod
    def apply(self, operations: Iterable[Mapping[str, Any]], *, force: Iterable[str] = ()) -> bool:
        """Applies operations as one change; returns True if the content differs afterwards."""

    @property
    @abstractmethod
    def nodes(self) -> tuple[Node, ...]:
        """The nodes in the order of the file."""

    def _converter(self) -> Converter:
        return Converter(lambda: self.nodes)

    def _plain(self, members: Mapping[str, object]) -> dict[str, Any]:
        """Converts the members of an operation, which stand in an object in a list."""
        converter = self._converter()
        return {
            name: converter.plain(value, parameter_name(name), depth=2)
            for name, value in members.items()
        }

    def _apply_one(self, operation: str, force: Iterable[str], **members: object) -> bool:
        members = self._plain(members)
        given = {name: value for name, value in members.items() if value is not None}
        with naming_parameters(places_of_operation(members)):
            return self.apply([{"operation": operation, **given}], force=force)

    def add_node(
        self,
        name: str,
        addresses: Sequence[Address] | Mapping[int, Address],
        *,
        nodeid: int | None = None,
        votes: int | None = None,
        keep_names: bool = False,
        if_needed: bool = False,
        force: Iterable[str] = (),
    ) -> bool:
        """Adds a node with an address on every link: from link 0 on, or by link number.

        The default nodeid is one more than the highest. two_node and expected_votes are adjusted.
        """
        return self._apply_one(
            "add-node",
            force,
            name=name,
            addresses=addresses,
            nodeid=nodeid,
            votes=votes,
            keepNames=keep_names,
            ifNeeded=if_needed,
        )

    def remove_nodes(
        self, *nodes: AnyNode, if_needed: bool = False, force: Iterable[str] = ()
    ) -> bool:
        """Removes one or more nodes. two_node and expected_votes are adjusted."""
        return self._apply_one("remove-nodes", force, nodes=nodes, ifNeeded=if_needed)

    def rename_node(self, node: AnyNode, name: str, *, force: Iterable[str] = ()) -> bool:
        """Gives a node a new name, which must be its host name."""
        return self._apply_one("rename-node", force, node=node, name=name)

    def add_link(
        self,
        link: int | None = None,
        *,
        addresses: ByNode[Address] | None = None,
        network: Network | None = None,
        host_part_of: int | None = None,
        port: int | None = None,
        priority: int | None = None,
        transport: Literal["udp", "sctp"] | None = None,
        ping_interval: int | None = None,
        ping_timeout: int | None = None,
        ping_precision: int | None = None,
        pong_count: int | None = None,
        keep_names: bool = False,
        if_needed: bool = False,
        force: Iterable[str] = (),
    ) -> bool:
        """Adds a link; by default the lowest free one.

        A node that is not in addresses gets an address in network, such as "10.1.0.0/24", with the
        host part that it has on another link, or on the link host_part_of.
        """
        return self._apply_one(
            "add-link",
            force,
            link=link,
            addresses=addresses,
            network=network,
            hostPartOf=host_part_of,
            port=port,
            priority=priority,
            transport=transport,
            pingInterval=ping_interval,
            pingTimeout=ping_timeout,
            pingPrecision=ping_precision,
            pongCount=pong_count,
            keepNames=keep_names,
            ifNeeded=if_needed,
        )

    def remove_link(self, link: int, *, if_needed: bool = False, force: Iterable[str] = ()) -> bool:
        """Removes a link from all nodes, with its settings."""
        return self._apply_one("remove-link", force, link=link, ifNeeded=if_needed)

    def move_link(
        self,
        link: int,
        *,
        addresses: ByNode[Address] | None = None,
        network: Network | None = None,
        host_part_of: int | None = None,
        keep_names: bool = False,
        force: Iterable[str] = (),
    ) -> bool:
        """Gives nodes new addresses on a link, chosen as by add_link()."""
        return self._apply_one(
            "move-link",
            force,
            link=link,
            addresses=addresses,
            network=network,
            hostPartOf=host_part_of,
            keepNames=keep_names,
        )

    def swap_links(self, link: int, other: int, *, force: Iterable[str] = ()) -> bool:
        """Exchanges the addresses of two links; their settings stay with the numbers."""
        return self._apply_one("swap-links", force, link=link, other=other)

    def set_link(
        self,
        link: int,
        *,
        port: int | None = None,
        priority: int | None = None,
        transport: Literal["udp", "sctp"] | None = None,
        ping_interval: int | None = None,
        ping_timeout: int | None = None,
        ping_precision: int | None = None,
        pong_count: int | None = None,
        force: Iterable[str] = (),
    ) -> bool:
        """Changes settings of a link."""
        return self._apply_one(
            "set-link",
            force,
            link=link,
            port=port,
            priority=priority,
            transport=transport,
            pingInterval=ping_interval,
            pingTimeout=ping_timeout,
            pingPrecision=ping_precision,
            pongCount=pong_count,
        )

    def add_device(
        self,
        host: Address,
        algorithm: Literal["ffsplit", "lms"] | None = None,
        *,
        port: int | None = None,
        tls: Literal["on", "off", "required"] | None = None,
        tie_breaker: Literal["lowest", "highest"] | int | Node | None = None,
        votes: int | None = None,
        timeout: int | None = None,
        sync_timeout: int | None = None,
        connect_timeout: int | None = None,
        keep_active: bool | None = None,
        heuristics: Literal["on", "off", "sync"] | None = None,
        heuristics_interval: int | None = None,
        heuristics_timeout: int | None = None,
        heuristics_sync_timeout: int | None = None,
        commands: Mapping[str, str] | None = None,
        force: Iterable[str] = (),
    ) -> bool:
        """Adds a quorum device with the votes that its algorithm needs, and removes two_node.

        The default algorithm is ffsplit for an even number of nodes, and lms for an odd one.
        commands has the command lines of the heuristics by name.
        """
        return self._apply_one(
            "add-device",
            force,
            host=host,
            algorithm=algorithm,
            port=port,
            tls=tls,
            tieBreaker=tie_breaker,
            votes=votes,
            timeout=timeout,
            syncTimeout=sync_timeout,
            connectTimeout=connect_timeout,
            keepActive=keep_active,
            heuristics=heuristics,
            heuristicsInterval=heuristics_interval,
            heuristicsTimeout=heuristics_timeout,
            heuristicsSyncTimeout=heuristics_sync_timeout,
            commands=Converter().named_list(commands, "commands", "command"),
        )

    def set_device(
        self,
        *,
        host: Address | None = None,
        algorithm: Literal["ffsplit", "lms"] | None = None,
        port: int | None = None,
        tls: Literal["on", "off", "required"] | None = None,
        tie_breaker: Literal["lowest", "highest"] | int | Node | None = None,
        votes: int | None = None,
        timeout: int | None = None,
        sync_timeout: int | None = None,
        connect_timeout: int | None = None,
        keep_active: bool | None = None,
        heuristics: Literal["on", "off", "sync"] | None = None,
        heuristics_interval: int | None = None,
        heuristics_timeout: int | None = None,
        heuristics_sync_timeout: int | None = None,
        commands: Mapping[str, str] | None = None,
        force: Iterable[str] = (),
    ) -> bool:
        """Changes settings of the quorum device; a new algorithm also changes its votes."""
        return self._apply_one(
            "set-device",
            force,
            host=host,
            algorithm=algorithm,
            port=port,
            tls=tls,
            tieBreaker=tie_breaker,
            votes=votes,
            timeout=timeout,
            syncTimeout=sync_timeout,
            connectTimeout=connect_timeout,
            keepActive=keep_active,
            heuristics=heuristics,
            heuristicsInterval=heuristics_interval,
            heuristicsTimeout=heuristics_timeout,
            heuristicsSyncTimeout=heuristics_sync_timeout,
            commands=Converter().named_list(commands, "commands", "command"),
        )

    def remove_device(
        self, *, two_node: bool = False, if_needed: bool = False, force: Iterable[str] = ()
    ) -> bool:
        """Removes the quorum device. two_node is enabled if it is needed, or if you ask for it."""
        return self._apply_one("remove-device", force, twoNode=two_node, ifNeeded=if_needed)

    def set_quorum(
        self,
        *,
        two_node: bool | Literal["default"] | None = None,
        wait_for_all: bool | Literal["default"] | None = None,
        auto_tie_breaker: bool | Literal["default"] | None = None,
        auto_tie_breaker_node: (
            Literal["lowest", "highest", "default"] | Sequence[AnyNode] | None
        ) = None,
        last_man_standing: bool | Literal["default"] | None = None,
        last_man_standing_window: int | Literal["default"] | None = None,
        expected_votes: int | Literal["default"] | None = None,
        votes: ByNode[int] | None = None,
        force: Iterable[str] = (),
    ) -> bool:
        """Sets options of votequorum, and the votes of nodes; "default" removes an option."""
        options = {
            "two_node": two_node,
            "wait_for_all": wait_for_all,
            "auto_tie_breaker": auto_tie_breaker,
            "auto_tie_breaker_node": auto_tie_breaker_node,
            "last_man_standing": last_man_standing,
            "last_man_standing_window": last_man_standing_window,
            "expected_votes": expected_votes,
        }
        return self._apply_one("set-quorum", force, options=self._plain(options), votes=votes)

    def set_key(self, path: str, value: Value, *, force: Iterable[str] = ()) -> bool:
        """Sets a key as "corosync-edit set" does: timers accept a unit, such as "10s"."""
        return self._apply_one("set-key", force, path=path, value=value)

    def unset_key(self, path: str, *, force: Iterable[str] = ()) -> bool:
        """Removes a key, or a section with its content, if the document has it."""
        return self._apply_one("unset-key", force, path=path)

    def convert(
        self,
        *,
        names: ByAddress[str] | None = None,
        nodes: Mapping[str, Sequence[Address]] | None = None,
        force: Iterable[str] = (),
    ) -> bool:
        """Converts a file for corosync 1.x, 2.x, udp or udpu to knet.

        names has the names of nodes by address. For a file without a nodelist, nodes has the
        addresses of each node by name.
        """
        listed = Converter().named_list(nodes, "nodes", "addresses")
        return self._apply_one("convert", force, names=names, nodes=listed)

    def format(self, indent: int | Literal["tab"] = "tab") -> bool:
        """Changes only indentation, spacing and line endings; config_version stays."""
        return self._apply_one("format", (), indent=indent)
