"""What fails after a change is loaded, and how it is mended."""

from __future__ import annotations

import os
import signal
from contextlib import suppress

from . import services
from .cluster import Cluster, nodeid


class Failure:
    """The base class, in which nothing fails."""

    def __init__(self, name: str, absent: frozenset[str] = frozenset()) -> None:
        self.name = name
        # The nodes that the failure itself takes out of the partition of uno.
        self.absent = absent

    def strike(self, cluster: Cluster) -> None:
        pass

    def is_noticed(self, cluster: Cluster) -> bool:
        return cluster.partition("uno").members.isdisjoint(self.absent)

    def mend(self, cluster: Cluster) -> None:
        pass


class LockOut(Failure):
    """No node accepts ssh, while the cluster itself is healthy."""

    def strike(self, cluster: Cluster) -> None:
        cluster.lab("filter", "tcp dport 22 drop")

    def mend(self, cluster: Cluster) -> None:
        cluster.lab("filter")


class NetworkFailure(Failure):
    """One network fails for one node, or for all. Another link keeps the cluster together."""

    def __init__(self, name: str, network: int, node: str | None = None) -> None:
        super().__init__(name)
        self.network = network
        self.node = node

    def nodes(self, cluster: Cluster) -> list[str]:
        return [self.node] if self.node else cluster.nodes

    def is_noticed(self, cluster: Cluster) -> bool:
        dead = {f"10.10.{self.network}.{nodeid(node)}" for node in self.nodes(cluster)}
        connections = [pair for node in cluster.running for pair in cluster.connections(node)]
        return all(map(dead.isdisjoint, connections))


class DroppedPackets(NetworkFailure):
    """The switch drops corosync's packets. Carrier, ARP and ssh still work."""

    def strike(self, cluster: Cluster) -> None:
        cluster.lab("filter", f"ip saddr 10.10.{self.network}.0/24 udp dport 5405-5412 drop")

    def mend(self, cluster: Cluster) -> None:
        cluster.lab("filter")


class PulledCables(NetworkFailure):
    def strike(self, cluster: Cluster) -> None:
        for node in self.nodes(cluster):
            cluster.lab("cut", node, str(self.network))

    def mend(self, cluster: Cluster) -> None:
        for node in self.nodes(cluster):
            cluster.lab("mend", node, str(self.network))


class DownedInterface(NetworkFailure):
    """The node keeps its address, and its default route takes over."""

    def _set(self, cluster: Cluster, state: str) -> None:
        for node in self.nodes(cluster):
            cluster.on(node, "ip", "link", "set", f"net{self.network}", state)

    def strike(self, cluster: Cluster) -> None:
        self._set(cluster, "down")

    def mend(self, cluster: Cluster) -> None:
        self._set(cluster, "up")


class RemovedAddresses(NetworkFailure):
    def _change(self, cluster: Cluster, verb: str) -> None:
        for node in self.nodes(cluster):
            address = f"10.10.{self.network}.{nodeid(node)}/24"
            cluster.on(node, "ip", "address", verb, address, "dev", f"net{self.network}")

    def strike(self, cluster: Cluster) -> None:
        self._change(cluster, "delete")

    def mend(self, cluster: Cluster) -> None:
        self._change(cluster, "add")


class IsolatedSwitch(NetworkFailure):
    """The node keeps its carrier, but ARP gets no answer."""

    def strike(self, cluster: Cluster) -> None:
        cluster.lab("split", str(self.network), *self.nodes(cluster))

    def mend(self, cluster: Cluster) -> None:
        cluster.lab("unsplit", str(self.network))


class DeadPath(Failure):
    """Network 0 stops working between two nodes. All other pairs still reach each other on it."""

    def __init__(self, one: str, other: str) -> None:
        super().__init__("old-path")
        self.ends = [one, other]
        self.directions = [(one, other), (other, one)]

    def strike(self, cluster: Cluster) -> None:
        rules = [f'iifname "{one}-0" oifname "{other}-0" drop' for one, other in self.directions]
        cluster.lab("filter", *rules)

    def is_noticed(self, cluster: Cluster) -> bool:
        return all(
            (f"10.10.0.{nodeid(one)}", f"10.10.0.{nodeid(other)}") not in cluster.connections(one)
            for one, other in self.directions
        )

    def mend(self, cluster: Cluster) -> None:
        cluster.lab("filter")


class Pause(Failure):
    """All processes of a node stand still, as on a virtual machine that is paused."""

    def __init__(self, node: str) -> None:
        super().__init__(f"pause-{node}", frozenset([node]))
        self.node = node

    def _send(self, cluster: Cluster, number: signal.Signals) -> None:
        for process in cluster.process_ids(self.node):
            with suppress(ProcessLookupError):
                os.kill(process, number)

    def strike(self, cluster: Cluster) -> None:
        self._send(cluster, signal.SIGSTOP)

    def mend(self, cluster: Cluster) -> None:
        self._send(cluster, signal.SIGCONT)


class Crash(Failure):
    def __init__(self, node: str) -> None:
        super().__init__(f"crash-{node}", frozenset([node]))
        self.node = node

    def strike(self, cluster: Cluster) -> None:
        cluster.lab("crash", self.node)

    def mend(self, cluster: Cluster) -> None:
        services.boot(cluster, self.node)


class Split(Failure):
    """Some nodes are cut off from uno, and keep running. Network 1 leads to the quorum device.

    On pmxcfs, ssh has a network of its own, and so still works.
    """

    def __init__(self, nodes: list[str], networks: list[int]) -> None:
        super().__init__(f"split-{'-'.join(nodes)}", frozenset(nodes))
        self.networks = networks

    def strike(self, cluster: Cluster) -> None:
        for network in self.networks:
            cluster.lab("split", str(network), *self.absent)

    def mend(self, cluster: Cluster) -> None:
        for network in self.networks:
            cluster.lab("unsplit", str(network))


NOTHING = Failure("healthy")
LOCK_OUT = LockOut("no-ssh")
OLD_LINK = DroppedPackets("old-link", network=0)
OLD_CABLES = PulledCables("old-cables", network=0)
OLD_CABLE_OF_DOS = PulledCables("old-cable", network=0, node="dos")
OLD_CABLE_OF_TRES = PulledCables("old-cable-tres", network=0, node="tres")
OLD_INTERFACE_OF_TRES = DownedInterface("old-interface", network=0, node="tres")
OLD_ADDRESSES = RemovedAddresses("old-addresses", network=0)
NEW_CABLES = PulledCables("new-cables", network=1)
OLD_SWITCH_OF_DOS = IsolatedSwitch("old-switch", network=0, node="dos")
OTHER_CABLE_OF_DOS = PulledCables("other-cable", network=1, node="dos")
OLD_PATH = DeadPath("dos", "tres")
PAUSE_OF_TRES = Pause("tres")
CRASH_OF_DOS = Crash("dos")
CRASH_OF_TRES = Crash("tres")
SPLIT_OF_DOS = Split(["dos"], networks=[0])
SPLIT_OF_TRES = Split(["tres"], networks=[0])
SPLIT_OF_TWO = Split(["dos", "tres"], networks=[0, 1])
