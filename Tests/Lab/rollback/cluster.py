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

NAMES = ["uno", "dos", "tres", "cuatro"]
# Far more than anything takes, because the machine may be busy.
SECONDS_TO_WAIT = 100
# On a network that no link uses at first.
DEVICE_HOST = "10.10.1.100"
DEVICE_SECTION = f"""\
    device {{
        model: net
        votes: 1
        net {{
            algorithm: ffsplit
            host: {DEVICE_HOST}
        }}
    }}
"""


@dataclass(frozen=True)
class Stack:
    """What runs on top of corosync."""

    name: str
    node_count: int
    lab_option: str


PLAIN = Stack("plain", 3, "--ssh")
PMXCFS = Stack("pmxcfs", 3, "--like-hosts")
PACEMAKER = Stack("pacemaker", 2, "--pacemaker")


@dataclass(frozen=True)
class Layout:
    """The cluster before the change."""

    # The number of nodes in the file, if it is not that of the stack.
    node_count: int | None = None
    links: int = 1
    networks: int = 2
    # Applies only to two nodes.
    has_two_node: bool = True
    has_qnetd: bool = False
    has_device: bool = False
    # There is one more machine, which is not in the file.
    has_spare_machine: bool = False
    is_last_node_stopped: bool = False


@dataclass(frozen=True)
class Partition:
    members: frozenset[str]
    is_quorate: bool


def wait_until(
    condition: Callable[[], bool],
    failure: str,
    pause: float = 0.1,
    seconds: float = SECONDS_TO_WAIT,
) -> None:
    deadline = time.monotonic() + seconds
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


def names_of(nodeids: list[str]) -> frozenset[str]:
    return frozenset(NAMES[int(number) - 1] for number in nodeids)


class Cluster:
    def __init__(self, name: str, stack: Stack, layout: Layout) -> None:
        self.name = name
        self.stack = stack
        self.layout = layout
        count = layout.node_count or stack.node_count
        self.nodes = NAMES[: count + 1 if layout.has_spare_machine else count]
        # The nodes that were not stopped on purpose.
        self.running = NAMES[:count]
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

    def _first_file(self) -> str:
        layout = self.layout
        text = run([str(LAB), "config", f"--nodes={len(self.running)}", f"--links={layout.links}"])
        provider = "corosync_votequorum\n"
        if layout.has_device:
            return text.replace(provider, provider + DEVICE_SECTION)
        if len(self.running) == 2 and layout.has_two_node:
            return text.replace(provider, provider + "    two_node: 1\n")
        return text

    def up(self, program: Path) -> None:
        layout = self.layout
        options = [f"--nodes={len(self.nodes)}", f"--networks={layout.networks}"]
        options += ["--ssh", self.stack.lab_option, f"--timeout={SECONDS_TO_WAIT}"]
        if layout.has_qnetd:
            options.append("--qnetd")
        if layout.has_spare_machine:
            options.append("--no-start")
        with tempfile.NamedTemporaryFile("w", dir="/tmp") as file:
            file.write(self._first_file())
            file.flush()
            self.lab("up", *options, "--config", file.name)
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

    def read(self, node: str, name: str) -> str:
        """Returns the text at such a path, which is empty if there is no file."""
        path = self.path(node, name)
        return path.read_text(errors="replace") if path.exists() else ""

    def file(self, node: str) -> str:
        return self.path(node, "etc/corosync.conf").read_text()

    def shared_file(self, node: str) -> str:
        return self.on(node, "cat", SHARED_FILE, check=False)

    def log(self, node: str) -> list[str]:
        return self.read(node, "log/corosync/corosync.log").splitlines()

    def has_device(self, node: str) -> bool:
        return "device {" in self.file(node)

    def _votes(self, node: str) -> str:
        return self.on(node, "corosync-quorumtool", "-s", check=False)

    def partition(self, node: str) -> Partition:
        """Returns what the node's daemon answers; no members if it is not running."""
        votes = self._votes(node)
        members = re.findall(r"^ +([1-9]\d*) +\d+ ", votes, re.MULTILINE)
        return Partition(names_of(members), bool(re.search(r"Quorate: +Yes", votes)))

    def has_vote_of_device(self, node: str) -> bool:
        return bool(re.search(r" A,V,\S+ .*\(local\)", self._votes(node)))

    def connections(self, node: str) -> list[tuple[str, str]]:
        """Returns the node's own address and that of the peer, for each connected link."""
        links = self.on(node, "corosync-cfgtool", "-n", check=False)
        return re.findall(r"\((\S+)->(\S+)\) enabled connected", links)

    def process_ids(self, node: str, *pgrep_options: str) -> list[int]:
        search = 'exec pgrep --ns $$ --nslist mnt "$@"'
        found = self.on(node, "sh", "-c", search, "sh", *pgrep_options, check=False)
        return [int(word) for word in found.split()]

    def guard(self, node: str) -> int | None:
        """Returns the process id of the guard that is at work; its successor is younger."""
        return next(iter(self.process_ids(node, "--oldest", "--full", "^[^ ]+ guard( |$)")), None)

    def has_guard(self, node: str) -> bool:
        return self.guard(node) is not None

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
