"""The events of a history. Each does something to a whole cluster, and records what that cost."""

from __future__ import annotations

import random
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field

from hand_edits.cluster import wait_until

from .cluster import LINKS, Cluster

FAILING_RESOURCE = """
<primitive id="one" class="ocf" provider="pacemaker" type="Dummy">
  <operations><op id="check" name="monitor" interval="2s" on-fail="fence"/></operations>
</primitive>
"""


@dataclass
class Truth:
    """What happened; the times are seconds since 1970."""

    title: str
    start: float
    end: float = 0
    # A key of judge.CAUSES; None if the event disturbs nothing.
    cause: str | None = None
    # The nodes that the cause has hit.
    nodes: set[str] = field(default_factory=set)
    links: set[str] = field(default_factory=lambda: set(LINKS))
    left: set[str] = field(default_factory=set)
    lost_quorum: set[str] = field(default_factory=set)
    # The nodes that can't be asked during the moment in which they may be without quorum.
    may_have_lost_quorum: set[str] = field(default_factory=set)
    fenced: set[str] = field(default_factory=set)


class Event:
    """Each public method plays one kind of event."""

    def __init__(self, kind: str, cluster: Cluster, dice: random.Random) -> None:
        self.cluster = cluster
        self.dice = dice
        self.node = dice.choice(cluster.nodes)
        self.peer = dice.choice(cluster.others(self.node))
        self.earlier_fencings = cluster.times_fenced(self.node)
        self.truth = Truth(f"{kind} {self.node}", time.time(), nodes={self.node})

    def flap(self) -> None:
        link = self.dice.choice(LINKS)
        self.truth.cause = "network"
        self.truth.links = {link}
        peers = len(self.cluster.others(self.node))
        self.cluster.lab("cut", self.node, link)
        wait_until(lambda: self.cluster.connected_links(self.node) == peers, "the link stays up")
        self._linger()
        self.cluster.lab("mend", self.node, link)

    def cut(self) -> None:
        self.truth.cause = "network"
        for link in LINKS:
            self.cluster.lab("cut", self.node, link)
        self._await_loss_of_quorum(self.node)
        self._await_departure()
        if self.cluster.shape.has_pacemaker:
            self.cluster.lab("crash", self.node)
        for link in LINKS:
            self.cluster.lab("mend", self.node, link)
        if self.cluster.shape.has_pacemaker:
            self.cluster.boot(self.node)

    def firewall(self) -> None:
        self.truth.cause = "network"
        rules = "type filter hook input priority 0; udp dport 5405-5406 drop;"
        self.cluster.on(self.node, "nft", f"table inet wall {{ chain wall {{ {rules} }}; }}")
        self._await_loss_of_quorum(self.node)
        self._await_departure()
        self.cluster.on(self.node, "nft", "delete table inet wall")

    def switch_failure(self) -> None:
        self._hit_all("network")
        self.cluster.lab("filter", "drop")
        for node in self.cluster.nodes:
            self._await_loss_of_quorum(node)
        self._linger()
        self.cluster.lab("filter")

    def freeze(self) -> None:
        self.truth.cause = "pause"
        self.truth.may_have_lost_quorum = {self.node}
        self.cluster.lab("freeze", self.node)
        self._await_departure()
        self.cluster.lab("thaw", self.node)

    def kill(self) -> None:
        self.truth.cause = "kill"
        self.cluster.lab("kill", self.node)
        self._await_departure()
        self.cluster.start(self.node)

    def kill_and_restart_at_once(self) -> None:
        self.truth.cause = "kill"
        self.truth.left = {self.node}
        self.cluster.lab("kill", self.node)
        self.cluster.start(self.node)

    def kill_two(self) -> None:
        self.truth.cause = "kill"
        self.cluster.lab("kill", self.node)
        self._await_departure()
        self.cluster.lab("kill", self.peer)
        self.truth.nodes.add(self.peer)
        self.truth.left.add(self.peer)
        for node in set(self.cluster.nodes) - self.truth.nodes:
            self._await_loss_of_quorum(node)
        self.cluster.start(self.node)
        self.cluster.start(self.peer)

    def stop(self) -> None:
        self.truth.cause = "stop"
        self.cluster.on(self.node, "systemctl", "stop", "corosync")
        self._await_departure()
        self.cluster.start(self.node)

    def stop_and_restart_at_once(self) -> None:
        self.truth.cause = "stop"
        self.truth.left = {self.node}
        self.cluster.on(self.node, "corosync-cfgtool", "-H", "--force")
        self.cluster.on(self.node, "systemctl", "restart", "corosync")

    def reset(self) -> None:
        self.truth.cause = "reset"
        self.cluster.lab("crash", self.node)
        self._await_departure()
        self.cluster.boot(self.node)

    def reset_all(self) -> None:
        self._hit_all("reset")
        with ThreadPoolExecutor() as pool:
            # Frozen first, so that no node sees the end of another.
            list(pool.map(lambda node: self.cluster.lab("freeze", node), self.cluster.nodes))
            list(pool.map(lambda node: self.cluster.lab("crash", node), self.cluster.nodes))
        for node in self.cluster.nodes:
            self._linger()
            self.cluster.boot(node)

    def failed_resource(self) -> None:
        """Makes Pacemaker fence a healthy member, and plays the part of the fence device."""
        self.truth.cause = "fence"
        for command in [
            ["cibadmin", "--replace", "--scope=resources", "--xml-text", FAILING_RESOURCE],
            # A real fence agent reports its success only when the node is off.
            ["crm_resource", "-r", "fence", "-p", "pcmk_delay_base", "-v", "5s"],
            ["crm_resource", "-r", "one", "--move", "--node", self.node],
            ["crm_resource", "--wait"],
        ]:
            self.cluster.on(self.peer, *command, check="--move" not in command)
        earlier_requests = self.cluster.fence_requests()
        self.cluster.on(self.node, "find", "/run", "-name", "Dummy-one*", "-delete")
        wait_until(
            lambda: self.cluster.fence_requests() > earlier_requests,
            "Pacemaker requests no fencing",
        )
        self.cluster.lab("crash", self.node)
        self._await_departure()
        self.cluster.boot(self.node)

    def our_set(self) -> None:
        value = str(self.dice.randrange(60, 75))
        self.cluster.edit(self.node, "set", "totem.token_warning", value, "--yes")

    def our_restart(self) -> None:
        self._hit_all("our restart")
        self.cluster.edit(self.node, "restart", "--yes")

    def _hit_all(self, cause: str) -> None:
        self.truth.cause = cause
        self.truth.nodes = set(self.cluster.nodes)
        self.truth.left = set(self.cluster.nodes)

    def _linger(self) -> None:
        time.sleep(self.dice.uniform(0, 3))

    def _await_loss_of_quorum(self, node: str) -> None:
        wait_until(lambda: self.cluster.lacks_quorum(node), f"{node} keeps its quorum")
        self.truth.lost_quorum.add(node)

    def _await_departure(self) -> None:
        rest = set(self.cluster.others(self.node))
        wait_until(lambda: self.cluster.members(self.peer) == rest, f"{self.node} stays a member")
        self.truth.left.add(self.node)
        if self.cluster.shape.has_pacemaker and self.truth.cause != "stop":
            wait_until(
                lambda: self.cluster.times_fenced(self.node) > self.earlier_fencings,
                f"{self.node} is not fenced",
            )
            self.cluster.on(self.peer, "crm_resource", "--wait")
            self.truth.fenced.add(self.node)
        self._linger()


ANYWHERE = ["flap", "cut", "stop", "reset", "our_set"]
WITH_PACEMAKER = [*ANYWHERE, "failed_resource", "failed_resource"]
WITHOUT_PACEMAKER = [
    *ANYWHERE,
    "firewall",
    "switch_failure",
    "freeze",
    "kill",
    "kill_and_restart_at_once",
    "kill_two",
    "stop_and_restart_at_once",
    "reset_all",
    "our_restart",
]


def play(kind: str, cluster: Cluster, dice: random.Random) -> Truth:
    # Logs with whole seconds need this distance to show which event came first.
    time.sleep(dice.uniform(3, 6))
    event = Event(kind, cluster, dice)
    getattr(event, kind)()
    cluster.wait_until_whole()
    event.truth.end = time.time()
    return event.truth
