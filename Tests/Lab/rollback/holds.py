"""Holds corosync-edit at a chosen moment of a change; see holds.c."""

from __future__ import annotations

import shutil
from pathlib import Path

from hand_edits.cluster import LAB, run

from .cluster import Cluster

UNTIL_RELEASED = 3600.0


def build_library(directory: Path) -> Path:
    library = directory / "holds.so"
    compiler = shutil.which("cc") or "clang"
    run([compiler, "-shared", "-fPIC", "-o", str(library), str(LAB.with_name("holds.c"))])
    return library


def preload(library: Path, cluster: Cluster) -> None:
    """Makes all programs that start on the nodes from now on load the library."""
    copy = shutil.copy(library, cluster.folder)
    for node in cluster.nodes:
        cluster.path(node, "lib/holds").mkdir()
        cluster.on(node, "sh", "-c", 'echo "$0" >/etc/ld.so.preload', str(copy))


class Hold:
    def __init__(
        self,
        cluster: Cluster,
        nodes: list[str],
        moment: str,
        version: int,
        seconds: float = UNTIL_RELEASED,
    ) -> None:
        self.name = f"{moment}-{version}"
        self.paths = [cluster.path(node, f"lib/holds/{self.name}") for node in nodes]
        for path in self.paths:
            path.write_text(f"{seconds * 1000:.0f}\n")

    def is_reached(self) -> bool:
        """Returns true if a program has got there on each of the nodes."""
        return all(path.with_suffix(".reached").exists() for path in self.paths)

    def release(self) -> None:
        for path in self.paths:
            path.unlink()
