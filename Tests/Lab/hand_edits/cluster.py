"""The lab of a state: starts and stops its nodes, and makes the hand edit."""

from __future__ import annotations

import subprocess
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Callable, Iterable, TypeVar

from . import files
from .states import NAMES, NETWORKS, State

LAB = Path(__file__).resolve().parents[1] / "lab"
LOCAL_FILE = "/etc/corosync/corosync.conf"
SHARED_FILE = "/etc/pve/corosync.conf"
SECONDS_TO_SETTLE = 45
CS_ERR_INVALID_PARAM = 7

Result = TypeVar("Result")


class Fault(Exception):
    """The lab or its cluster does not work."""


def run(command: list[str], text: str = "", check: bool = True) -> str:
    result = subprocess.run(
        command, check=False, input=text, capture_output=True, text=True, errors="replace"
    )
    if check and result.returncode != 0:
        raise Fault(result.stderr.strip() or f"{command[-1]}: exit status {result.returncode}")
    return result.stdout


def on_each(nodes: Iterable[int], action: Callable[[int], Result]) -> dict[int, Result]:
    nodes = list(nodes)
    with ThreadPoolExecutor(len(NAMES)) as pool:
        return dict(zip(nodes, pool.map(action, nodes)))


def wait_until(condition: Callable[[], bool], failure: str) -> None:
    deadline = time.monotonic() + SECONDS_TO_SETTLE
    while not condition():
        if time.monotonic() > deadline:
            raise Fault(failure)
        time.sleep(0.4)


def has_pmxcfs() -> bool:
    command = [str(LAB), "check", "--like-hosts"]
    return subprocess.run(command, check=False, capture_output=True).returncode == 0


class Cluster:
    def __init__(self, name: str, state: State) -> None:
        self.name = name
        self.state = state
        self.live_file = SHARED_FILE if state.is_on_pmxcfs else LOCAL_FILE
        self.folder = Path()
        # For each node, the words before a command that run it there.
        self.ways: dict[int, list[str]] = {}

    def lab(self, verb: str, *arguments: str, check: bool = True) -> str:
        return run([str(LAB), verb, "--name", self.name, *arguments], check=check)

    def shell(self, node: int, script: str, text: str = "", check: bool = True) -> str:
        limit = ["timeout", str(SECONDS_TO_SETTLE)]
        return run([*self.ways[node], *limit, "sh", "-ec", script], text, check)

    def up(self, program: Path) -> None:
        """Makes the machines, and starts no daemon."""
        state = self.state
        options = ["--ssh", "--no-start", f"--nodes={len(state.nodes)}", f"--networks={NETWORKS}"]
        if state.is_on_pmxcfs:
            options.append("--like-hosts")
        if state.has_device:
            options.append("--qnetd")
        with tempfile.NamedTemporaryFile("w", dir="/tmp") as file:
            file.write(files.render(state.original))
            file.flush()
            self.lab("up", *options, "--config", file.name)
        self.folder = Path(self.lab("dir").strip())
        (self.folder / "bin" / "corosync-edit").symlink_to(program)
        self.ways = on_each(state.nodes, lambda node: self.lab("way", NAMES[node]).splitlines())

    def down(self) -> None:
        self.lab("down", check=False)

    def start(self) -> None:
        """Starts the cluster of the state, and takes its offline node down."""
        state = self.state
        if state.has_device:
            self.lab("start", "qnetd")
        nodes = state.nodes if state.offline_was_member else state.live
        on_each(nodes, self.boot)
        self.lab("wait")
        if state.is_on_pmxcfs:
            for node in nodes:
                self.wait_for_pmxcfs(node)
            self.shell(nodes[0], f"cp -r {self.folder}/pve/nodes /etc/pve")
        if state.offline:
            # The others need no timeout to notice a node that says goodbye.
            self.lab("stop", NAMES[state.offline], "--timeout=5", check=False)
            self.power_off(state.offline)

    def wait_for_pmxcfs(self, node: int) -> None:
        folders = f"/etc/pve/priv/lock /etc/pve/nodes/{NAMES[node]}"
        self.shell(node, f"until mkdir -p {folders} 2>/dev/null; do sleep 0.3; done")

    def boot(self, node: int) -> None:
        """Starts the services of a node, in the order of their units."""
        if self.state.is_on_pmxcfs:
            self.shell(node, "systemctl start pve-cluster")
        self.lab("start", NAMES[node])
        if "quorum.device.model" in files.parse(self.local_file(node).read_text()):
            self.lab("qdevice", "start", NAMES[node])

    def power_off(self, node: int) -> None:
        self.lab("crash", NAMES[node])
        self.shell(node, "rm -rf /dev/shm/qb-*")

    def local_file(self, node: int) -> Path:
        return self.folder / "nodes" / NAMES[node] / "etc" / "corosync.conf"

    def contents(self) -> list[str]:
        """Returns every corosync.conf of the cluster."""
        contents = [self.local_file(node).read_text() for node in self.state.nodes]
        if self.state.is_on_pmxcfs:
            contents.append(self.shell(self.state.home, f"cat {SHARED_FILE}"))
        return contents

    def edit_by_hand(self) -> None:
        """Gives the edit to the live nodes, and waits until all refuse it."""
        state = self.state
        text = files.render(state.edited)
        if state.keeps_backup:
            for node in state.live:
                self.shell(node, f"cp {self.live_file} {self.live_file}.bak")
        if state.is_on_pmxcfs:
            # pmxcfs copies the file to the nodes, and reloads.
            self.shell(state.home, f"cat >/etc/pve/new; mv /etc/pve/new {SHARED_FILE}", text)
        else:
            for node in state.live:
                self.local_file(node).write_text(text)
            self.shell(state.home, "corosync-cfgtool -R", check=False)
        wait_until(lambda: all(map(self.has_refused, state.live)), "the reload was not refused")

    def has_refused(self, node: int) -> bool:
        status = self.shell(node, "corosync-cmapctl -g config.reload_status", check=False)
        return status.strip().endswith(f"= {CS_ERR_INVALID_PARAM}")

    def logs(self) -> str:
        """Returns the file and the end of the log of each node."""
        parts = []
        for node in self.ways:
            log = self.lab("log", NAMES[node], check=False).splitlines()
            parts += [f"--- {NAMES[node]}", self.local_file(node).read_text(), *log[-40:]]
        return "\n".join(parts)
