"""The lab of a row, and the files and answers of its nodes."""

from __future__ import annotations

import re
import subprocess
import tempfile
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Callable

from hand_edits.cluster import LAB, SHARED_FILE, Fault, run

NAMES = ["uno", "dos", "tres"]
# Far more than anything takes, because the machine may be busy.
SECONDS_TO_WAIT = 100


@dataclass(frozen=True)
class Stack:
    """What runs on top of corosync."""

    name: str
    node_count: int
    lab_option: str


PLAIN = Stack("plain", 3, "--ssh")
PMXCFS = Stack("pmxcfs", 3, "--like-hosts")
PACEMAKER = Stack("pacemaker", 2, "--pacemaker")


def wait_until(condition: Callable[[], bool], failure: str, pause: float = 0.1) -> None:
    deadline = time.monotonic() + SECONDS_TO_WAIT
    while not condition():
        if time.monotonic() > deadline:
            raise Fault(failure)
        time.sleep(pause)


def version_in(text: str) -> int | None:
    """Returns the config_version in a file, or in the output of corosync-cmapctl."""
    found = re.search(r"config_version(?::| \(u64\) =) (\d+)", text)
    return int(found[1]) if found else None


def nodeid(node: str) -> int:
    return NAMES.index(node) + 1


class Cluster:
    def __init__(self, name: str, stack: Stack, links: int) -> None:
        self.name = name
        self.stack = stack
        self.links = links
        self.nodes = NAMES[: stack.node_count]
        # The nodes that were not stopped on purpose.
        self.running = list(self.nodes)
        self.folder = Path()
        # For each node, the words before a command that run it there.
        self.ways: dict[str, list[str]] = {}
        self.processes: list[subprocess.Popen[bytes]] = []

    def lab(self, verb: str, *arguments: str, check: bool = True) -> str:
        return run([str(LAB), verb, "--name", self.name, *arguments], check=check)

    def on(self, node: str, *command: str, check: bool = True) -> str:
        return run([*self.ways[node], "timeout", str(SECONDS_TO_WAIT), *command], check=check)

    def start(self, node: str, command: list[str], output: Path) -> subprocess.Popen[bytes]:
        """Starts a command in a process group of its own, as a shell does."""
        with output.open("ab") as file:
            process = subprocess.Popen(
                [*self.ways[node], *command],
                stdin=subprocess.DEVNULL,
                stdout=file,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        self.processes.append(process)
        return process

    def up(self, program: Path) -> None:
        size = f"--nodes={len(self.nodes)}"
        text = run([str(LAB), "config", size, f"--links={self.links}"])
        if len(self.nodes) == 2:
            text = text.replace("corosync_votequorum\n", "corosync_votequorum\n    two_node: 1\n")
        with tempfile.NamedTemporaryFile("w", dir="/tmp") as file:
            file.write(text)
            file.flush()
            options = ["--ssh", self.stack.lab_option, f"--timeout={SECONDS_TO_WAIT}"]
            self.lab("up", size, *options, "--config", file.name)
        self.folder = Path(self.lab("dir").strip())
        (self.folder / "bin" / "corosync-edit").symlink_to(program)
        self.ways = {node: self.lab("way", node).splitlines() for node in self.nodes}

    def down(self) -> None:
        self.lab("down", check=False)
        for process in self.processes:
            process.kill()
            process.wait()

    def path(self, node: str, name: str) -> Path:
        """Returns a path below the node's etc (which is its /etc/corosync), lib or log."""
        return self.folder / "nodes" / node / name

    def file(self, node: str) -> str:
        return self.path(node, "etc/corosync.conf").read_text()

    def shared_file(self, node: str) -> str:
        return self.on(node, "cat", SHARED_FILE, check=False)

    def log(self, node: str) -> list[str]:
        path = self.path(node, "log/corosync/corosync.log")
        return path.read_text(errors="replace").splitlines()

    def running_version(self, node: str) -> int | None:
        key = "totem.config_version"
        return version_in(self.on(node, "corosync-cmapctl", "-g", key, check=False))

    def await_version(self, version: int, nodes: list[str]) -> None:
        for node in nodes:
            self._await_version(version, node)

    def _await_version(self, version: int, node: str) -> None:
        # Reading the file costs the daemon nothing.
        failure = f"{node} has not loaded config_version {version}"
        wait_until(lambda: (version_in(self.file(node)) or 0) >= version, failure)
        wait_until(lambda: (self.running_version(node) or 0) >= version, failure, pause=0.3)
