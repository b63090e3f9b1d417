"""The lab in which `picture` and `outputs` record commands for the documentation."""

import os
import signal
import subprocess
import sys
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Iterator

LAB = str(Path(__file__).resolve().with_name("lab"))
NAME = "demo"


def lab(verb: str, *arguments: str, state: str) -> str:
    """Runs a command of the lab, and returns its output."""
    command = [LAB, verb, "--name", NAME, "--state", state, *arguments]
    return subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def search_path(state: str) -> str:
    """The PATH in which a node finds the program."""
    return f"{lab('dir', state=state)}/bin:/usr/sbin:/usr/bin:/sbin:/bin"


@contextmanager
def cluster(program: Path, *options: str) -> Iterator[str]:
    """A running lab with the program in its PATH. Yields the lab's state directory."""
    if not os.access(program, os.X_OK):
        sys.exit(f"{Path(sys.argv[0]).name}: cannot run {program}")
    for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    with TemporaryDirectory(dir="/tmp") as state:
        try:
            lab("up", "--ssh", *options, state=state)
            Path(lab("dir", state=state), "bin/corosync-edit").symlink_to(program)
            yield state
        finally:
            lab("down", state=state)
