"""Runs corosync-edit on uno, and brings its change to a chosen moment."""

from __future__ import annotations

import os
import signal
import subprocess
from contextlib import contextmanager
from datetime import datetime
from typing import Iterator

from hand_edits.cluster import Fault

from .changes import Change
from .cluster import Cluster, wait_until
from .holds import Hold
from .judge import Judge


class Command:
    def __init__(self, cluster: Cluster, line: str, node: str) -> None:
        self.line = line
        self.path = cluster.path(node, f"log/command-{len(cluster.processes)}")
        words = ["corosync-edit", *line.split()]
        self.process: subprocess.Popen[bytes] = cluster.start(node, words, self.path)

    @property
    def output(self) -> str:
        return self.path.read_text(errors="replace")

    def has_exited(self) -> bool:
        return self.process.poll() is not None

    def await_exit(self, *statuses: int) -> None:
        wait_until(self.has_exited, f'"{self.line}" does not exit')
        if self.process.returncode not in statuses:
            raise Fault(f'"{self.line}" exited with {self.process.returncode}')

    def await_output(self, text: str) -> None:
        failure = f'"{self.line}" did not print "{text}"'
        wait_until(lambda: text in self.output or self.has_exited(), failure)
        if text not in self.output:
            raise Fault(failure)

    def interrupt(self) -> None:
        os.killpg(self.process.pid, signal.SIGINT)

    def press_ctrl_c(self) -> None:
        """Interrupts the change, and waits until the command has begun to roll back."""
        self.interrupt()
        self.await_output("second signal")

    def kill(self) -> None:
        self.process.kill()
        self.await_exit(-signal.SIGKILL)


class Operator:
    def __init__(self, cluster: Cluster, change: Change, judge: Judge) -> None:
        self.cluster = cluster
        self.change = change
        self.judge = judge
        self.commands: list[Command] = []
        # What was done to the cluster, with times like those in corosync's log.
        self.notes: list[str] = []

    def note(self, text: str) -> None:
        self.notes.append(f"{datetime.now().astimezone():%b %d %H:%M:%S.%f}"[:-3] + f" {text}")

    def run(self, line: str, node: str = "uno") -> Command:
        self.note(f"{node}# corosync-edit {line}")
        self.commands.append(Command(self.cluster, line, node))
        return self.commands[-1]

    @contextmanager
    def written(self) -> Iterator[Command]:
        """Holds the change when all nodes have written the new file, and none has loaded it."""
        version = self.change.struck_version
        hold = Hold(self.cluster, self.cluster.nodes, "written", version)
        command = self._run_until(hold, "")
        for node in self.cluster.nodes:
            if self.cluster.running_version(node) != version - 1:
                raise Fault(f"{node} does not run config_version {version - 1} before the reload")
        yield command
        self._release(hold)

    @contextmanager
    def loaded(self, version: int | None = None, options: str = "") -> Iterator[Command]:
        """Holds the change when all nodes have loaded the new file, before it is verified."""
        version = version or self.change.struck_version
        hold = Hold(self.cluster, ["uno"], "reloaded", version)
        command = self._run_until(hold, options)
        self.cluster.await_version(version, self.cluster.running)
        yield command
        self._release(hold)

    def unconfirmed(self, seconds: int) -> Command:
        """Makes the change with --confirm-within, and returns when it waits for "confirm"."""
        with self.loaded(self.change.last_version, f"--confirm-within {seconds}s") as command:
            pass
        if self.change.is_series:
            command.await_output("corosync-edit confirm")
        else:
            command.await_exit(0)
        self.note("the change waits for confirmation")
        return command

    def _run_until(self, hold: Hold, options: str) -> Command:
        command = self.run(f"{self.change.command} --yes {options}".strip())
        failure = f"the change did not get to {hold.name}"
        wait_until(lambda: hold.is_reached() or command.has_exited(), failure, pause=0.02)
        if command.has_exited():
            raise Fault(failure)
        for node in self.cluster.running:
            if not self.judge.differs_in(self.change.key, node):
                raise Fault(f"at {hold.name}, {self.change.key} is unchanged on {node}")
        self.note(f"held at {hold.name}")
        return command

    def _release(self, hold: Hold) -> None:
        hold.release()
        self.note(f"released {hold.name}")
