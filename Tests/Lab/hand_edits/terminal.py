"""Runs corosync-edit on a terminal of a node, and answers its questions."""

from __future__ import annotations

import os
import pty
import re
import select
import shlex
import subprocess
import time
from dataclasses import dataclass
from typing import Callable

from .cluster import Cluster, Fault
from .states import NAMES

SECONDS_FOR_COMMAND = 300
# This editor only waits, while the operator changes the file from outside.
EDITOR = """#!/bin/sh
printf 'the editor has opened %s [Enter] ' "$1"
read -r _ </dev/tty
"""
EDITOR_PROMPT = re.compile(r"the editor has opened (\S+) \[Enter\] \Z")
QUESTION = re.compile(r"\[(\w(?:/\w)+)\] ?\Z")
# A line of progress, which the next output overwrites.
PROGRESS = re.compile(r"[^\n]*\x1b\[K")


@dataclass(frozen=True)
class Command:
    node: int
    line: str

    @property
    def verb(self) -> str:
        return self.line.split()[1]

    def __str__(self) -> str:
        return f"{NAMES[self.node]}# {self.line}"


@dataclass
class Run:
    command: Command
    output: str = ""
    # The output up to the last question at which no file had been written.
    shown: str = ""
    has_written: bool = False
    status: int = 0


class Terminal:
    """Agrees to every question, and quits if "edit" offers to edit again."""

    def __init__(self, cluster: Cluster, edit: Callable[[str], str]) -> None:
        self.cluster = cluster
        self.edit = edit
        self.runs: list[Run] = []
        self.editor = cluster.folder / "bin" / "waiting-editor"
        self.editor.write_text(EDITOR)
        self.editor.chmod(0o755)

    def run(self, command: Command) -> Run:
        run = Run(command)
        self.runs.append(run)
        contents = self.cluster.contents()
        environment = ["env", "NO_COLOR=1", f"VISUAL={self.editor}", f"EDITOR={self.editor}"]
        way = self.cluster.ways[command.node]
        ours, theirs = pty.openpty()
        process = subprocess.Popen(
            ["setsid", "--ctty", *way, *environment, *shlex.split(command.line)],
            stdin=theirs,
            stdout=theirs,
            stderr=theirs,
        )
        os.close(theirs)
        try:
            self._converse(ours, run, contents)
            run.status = process.wait(SECONDS_FOR_COMMAND)
        finally:
            process.kill()
            process.wait()
            os.close(ours)
        run.has_written = self.cluster.contents() != contents
        return run

    def _converse(self, terminal: int, run: Run, contents: list[str]) -> None:
        deadline = time.monotonic() + SECONDS_FOR_COMMAND
        while select.select([terminal], [], [], max(0, deadline - time.monotonic()))[0]:
            try:
                data = os.read(terminal, 65536)
            except OSError:
                # This is how a terminal says that the program has closed it.
                return
            text = data.decode(errors="replace").replace("\r", "")
            finished, newline, last_line = run.output.rpartition("\n")
            run.output = finished + newline + PROGRESS.sub("", last_line + text)
            opened = EDITOR_PROMPT.search(run.output)
            question = QUESTION.search(run.output)
            if opened:
                self._edit_file(run.command.node, opened[1])
                os.write(terminal, b"\n")
            elif question:
                if self.cluster.contents() == contents:
                    run.shown = run.output
                os.write(terminal, b"q\n" if "q" in question[1] else b"y\n")
        raise Fault(f"'{run.command}' hangs")

    def _edit_file(self, node: int, path: str) -> None:
        text = self.cluster.shell(node, f"cat {shlex.quote(path)}")
        self.cluster.shell(node, f"cat >{shlex.quote(path)}", self.edit(text))
