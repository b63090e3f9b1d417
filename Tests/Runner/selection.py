"""Chooses the tests of a run."""

from __future__ import annotations

import re
import sys
from pathlib import Path

CLUSTER_TARGET = "ClusterTests."
SAMPLE = Path(__file__).parent / "cluster-sample.txt"


def select_tests(tests: list[str], level: str, pattern: str) -> tuple[list[str], int]:
    """The tests to run, and the number of cluster tests that are left to "make test-all"."""
    left_out = outside_sample(tests) if level == "standard" and not pattern else set()
    selected = [test for test in tests if test not in left_out and re.search(pattern, test)]
    if not selected:
        sys.exit(f'no test matches "{pattern}"')
    return selected, len(left_out)


def outside_sample(tests: list[str]) -> set[str]:
    cluster_tests = {test for test in tests if test.startswith(CLUSTER_TARGET)}
    sample = set()
    for line in SAMPLE.read_text().splitlines():
        if not line or line.startswith("#"):
            continue
        pattern = re.compile(rf"[./]{re.escape(line)}[(/]")
        matches = set(filter(pattern.search, cluster_tests))
        if not matches:
            sys.exit(f"{SAMPLE}: there is no test {line}")
        sample |= matches
    return cluster_tests - sample
