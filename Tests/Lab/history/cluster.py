"""The lab of a history, and what its daemons say about members, links and quorum."""

from __future__ import annotations

import re
import tempfile
from dataclasses import dataclass
from pathlib import Path

from hand_edits.cluster import LAB, run, wait_until

NAMES = ["uno", "dos", "tres", "cuatro"]
LINKS = ["0", "1"]


@dataclass(frozen=True)
class Shape:
    node_count: int
    has_pacemaker: bool
    logs_whole_seconds: bool


class Cluster:
    def __init__(self, name: str, shape: Shape) -> None:
        self.name = name
        self.shape = shape
        self.nodes = NAMES[: shape.node_count]
        self.folder = Path()
        # For each node, the words before a command that run it there.
        self.ways: dict[str, list[str]] = {}

    def lab(self, verb: str, *arguments: str, check: bool = True) -> str:
        return run([str(LAB), verb, "--name", self.name, *arguments], check=check)

    def on(self, node: str, *command: str, check: bool = True) -> str:
        return run([*self.ways[node], "timeout", "180", *command], check=check)

    def up(self, program: Path) -> None:
        size = f"--nodes={len(self.nodes)}"
        text = run([str(LAB), "config", size, f"--links={len(LINKS)}"])
        if self.shape.logs_whole_seconds:
            text = text.replace("timestamp: hires", "timestamp: on")
        options = ["--pacemaker"] if self.shape.has_pacemaker else []
        with tempfile.NamedTemporaryFile("w", dir="/tmp") as file:
            file.write(text)
            file.flush()
            self.lab("up", size, "--ssh", "--timeout=90", *options, "--config", file.name)
        self.folder = Path(self.lab("dir").strip())
        (self.folder / "bin" / "corosync-edit").symlink_to(program)
        self.ways = {node: self.lab("way", node).splitlines() for node in self.nodes}

    def edit(self, node: str, *arguments: str, check: bool = True) -> str:
        return self.on(node, str(self.folder / "bin" / "corosync-edit"), *arguments, check=check)

    def start(self, node: str) -> None:
        self.on(node, "systemctl", "start", "pacemaker" if self.shape.has_pacemaker else "corosync")

    def boot(self, node: str) -> None:
        self.lab("ssh", "start", node)
        self.start(node)

    def others(self, node: str) -> list[str]:
        return [other for other in self.nodes if other != node]

    def members(self, node: str) -> set[str]:
        text = self.on(node, "corosync-quorumtool", "-l", check=False)
        return set(text.split()) & set(self.nodes)

    def lacks_quorum(self, node: str) -> bool:
        text = self.on(node, "corosync-quorumtool", "-s", check=False)
        return re.search(r"Quorate:\s+No", text) is not None

    def connected_links(self, node: str) -> int:
        return self.on(node, "corosync-cfgtool", "-n", check=False).split().count("connected")

    def fence_requests(self) -> int:
        logs = self.folder.glob("nodes/*/log/pacemaker/pacemaker.log")
        return sum(log.read_bytes().count(b"Requesting fencing") for log in logs)

    def times_fenced(self, node: str) -> int:
        logs = self.folder.glob("nodes/*/log/fence.log")
        return sum(log.read_text().split().count(node) for log in logs)

    def is_whole(self, node: str) -> bool:
        has_all_links = self.connected_links(node) == len(LINKS) * len(self.others(node))
        return has_all_links and self.members(node) == set(self.nodes)

    def wait_until_whole(self) -> None:
        wait_until(lambda: all(map(self.is_whole, self.nodes)), "the cluster is not whole again")
        if not self.shape.has_pacemaker:
            return
        online = f"Online: [ {' '.join(sorted(self.nodes))} ]"
        wait_until(
            lambda: online in self.on(self.nodes[0], "crm_mon", "-1", check=False),
            "Pacemaker is not online on all nodes",
        )
        self.on(self.nodes[0], "crm_resource", "--wait")
