"""Judges a run by the logs, files and answers of the daemons. It never asks corosync-edit."""

from __future__ import annotations

import hashlib
import re
import time
from dataclasses import dataclass

from hand_edits.cluster import LAB, Fault

from .cluster import PACEMAKER, PMXCFS, SECONDS_TO_WAIT, Cluster, nodeid, version_in, wait_until

SETTINGS_IN_MAP = ("totem.", "nodelist.node.", "quorum.", "runtime.config.totem.token")
SECONDS_WITHOUT_RELOAD = 2

# A rollback raises config_version. If a change of the encryption loses its command, its short
# timers stay too, until "recover". They include all that a lab has in the section "interface".
MAY_DIFFER = "config_version|miss_count_const|token_retransmit|interface"


def settings_in(file: str) -> list[str]:
    file = re.sub(r" *interface \{[^}]*\}\n", "", file)
    return [line for line in file.splitlines() if not re.search(MAY_DIFFER, line)]


@dataclass(frozen=True)
class Snapshot:
    """The settings of a whole cluster at one moment."""

    file: str
    states: dict[str, set[str]]

    @property
    def links(self) -> int:
        return len(set(re.findall(r"ring\d_addr", self.file)))


class Judge:
    """Compares the cluster with what it was when the judge was created."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.original = self.snapshot()
        self.rings = {node: self._ring(node) for node in cluster.running}
        self.log_lengths = {node: len(cluster.log(node)) for node in cluster.nodes}

    def snapshot(self) -> Snapshot:
        states = {node: self._state(node) for node in self.cluster.running}
        return Snapshot(self.cluster.file("uno"), states)

    def _ask(self, node: str, *command: str) -> list[str]:
        return self.cluster.on(node, *command, check=False).splitlines()

    def _ring(self, node: str) -> list[str]:
        return [line for line in self._ask(node, "corosync-quorumtool", "-s") if "Ring ID" in line]

    def _state(self, node: str) -> set[str]:
        """Returns the settings that a node has on disk and in its daemon, as lines."""
        keys = self._ask(node, "corosync-cmapctl", *SETTINGS_IN_MAP)
        state = {key for key in keys if not re.search(MAY_DIFFER, key)}
        votes = self._ask(node, "corosync-quorumtool", "-s")
        state |= {line for line in votes if line.startswith(("Expected votes:", "Quorate:"))}
        key = self.cluster.path(node, "etc/authkey").read_bytes()
        state.add(f"authkey {hashlib.sha256(key).hexdigest()}")
        return state

    def log(self, node: str) -> list[str]:
        return self.cluster.log(node)[self.log_lengths[node] :]

    def count_in_log(self, node: str, text: str) -> int:
        return sum(text in line for line in self.log(node))

    def differs_in(self, key: str, node: str) -> bool:
        """Returns true if the node's file has other values for a key than at first."""
        pattern = rf"\b{key}:.*"
        values = re.findall(pattern, self.cluster.file(node))
        return values != re.findall(pattern, self.original.file)

    def has_original_file(self, node: str) -> bool:
        return settings_in(self.cluster.file(node)) == settings_in(self.original.file)

    def await_original_files(self) -> None:
        nodes = self.cluster.running
        wait_until(lambda: all(map(self.has_original_file, nodes)), "a file was not rolled back")

    def _differences(self, node: str, wanted: Snapshot) -> list[str]:
        cluster = self.cluster
        file = cluster.file(node)
        differences = sorted(self._state(node) ^ wanted.states[node])
        if settings_in(file) != settings_in(wanted.file) or file != cluster.file("uno"):
            differences.append("another file")
        if cluster.running_version(node) != version_in(file):
            differences.append("a file that is not loaded")
        if cluster.stack == PMXCFS and cluster.shared_file(node) != file:
            differences.append("another file in /etc/pve")
        if len(cluster.connections(node)) != wanted.links * (len(cluster.running) - 1):
            differences.append("other links")
        if cluster.has_device(node) and not cluster.has_vote_of_device(node):
            differences.append("no vote of the device")
        return [f"{node}: {difference}" for difference in differences]

    def await_rollback(self) -> None:
        """Waits until all nodes have and run the original settings, and reload no more."""
        self.await_original_files()
        self.await_settings(self.original, "not rolled back")

    def await_settings(self, wanted: Snapshot, failure: str) -> None:
        nodes = self.cluster.running
        deadline = time.monotonic() + SECONDS_TO_WAIT
        while True:
            self._await_last_reload()
            differences = [line for node in nodes for line in self._differences(node, wanted)]
            if not differences:
                return
            if time.monotonic() > deadline:
                raise Fault(f"{failure}: {', '.join(differences)}")

    def _await_last_reload(self) -> None:
        def reloads() -> int:
            return sum(self.count_in_log(node, "reload requested") for node in self.cluster.running)

        def is_quiet() -> bool:
            before = reloads()
            time.sleep(SECONDS_WITHOUT_RELOAD)
            return reloads() == before

        wait_until(is_quiet, "the nodes keep reloading")

    def exchange_large_messages(self) -> None:
        """This also lets a split come to light that the daemons have not noticed yet."""
        nodes = self.cluster.running
        processes = [
            self.cluster.start(
                node,
                [str(LAB.with_name("exchange")), str(nodeid(node)), str(len(nodes))],
                self.cluster.path(node, "log/exchange"),
            )
            for node in nodes
        ]
        wait_until(
            lambda: all(process.poll() == 0 for process in processes), "large messages don't arrive"
        )

    def losses(self) -> list[str]:
        """Returns the members, quorum and nodes that were lost at any moment of the run."""
        losses = [loss for node in self.cluster.running for loss in self._losses_of(node)]
        return self.fencing() + losses

    def _losses_of(self, node: str) -> list[str]:
        cluster = self.cluster
        # A node that was stopped on purpose excuses only the membership that it leaves.
        excused = [f"Members left: {nodeid(n)}" for n in cluster.nodes if n not in cluster.running]
        log = "\n".join(self.log(node))
        memberships = re.findall(r"A new membership \S+ was formed. (.*)", log)
        losses = []
        if self.count_in_log(node, "non-primary component"):
            losses.append(f"{node} lost quorum")
        if memberships != excused:
            losses.append(f"{node} had new memberships ({', '.join(memberships) or 'none'})")
        elif not excused and self._ring(node) != self.rings[node]:
            losses.append(f"{node} has another ring ID")
        return losses

    def fencing(self, excused: frozenset[str] = frozenset()) -> list[str]:
        """Returns the nodes that Pacemaker has fenced or tried to, apart from the excused ones."""
        if self.cluster.stack != PACEMAKER:
            return []
        losses = []
        for node in self.cluster.nodes:
            calls = self.cluster.read(node, "log/fence.log")
            log = self.cluster.read(node, "log/pacemaker/pacemaker.log")
            targets = re.findall(r"^\S+ (.*)", calls, re.MULTILINE)
            targets += re.findall(r"Requesting fencing(?:.* node (\S+))?", log)
            losses += [f"{node} fenced {target}" for target in sorted(set(targets) - excused)]
        return losses
