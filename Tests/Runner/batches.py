"""Divides the tests into batches, each of which runs in one process."""

from __future__ import annotations

import re
from dataclasses import dataclass

from selection import CLUSTER_TARGET

# A process takes 0.3 s to start, so this many short suites share one.
SUITES_PER_BATCH = 10


@dataclass
class Batch:
    # The names of the tests, by the name of their suite.
    suites: dict[str, list[str]]

    @property
    def tests(self) -> list[str]:
        return [test for tests in self.suites.values() for test in tests]

    @property
    def first_suite(self) -> str:
        return next(iter(self.suites))

    @property
    def name(self) -> str:
        others = len(self.suites) - 1
        return f"{self.first_suite} and {others} more" if others else self.first_suite

    @property
    def uses_cluster(self) -> bool:
        return self.first_suite.startswith(CLUSTER_TARGET)


def make_batches(tests: list[str], durations: dict[str, int]) -> list[Batch]:
    """The batches in the order of their start: clusters first, and of each kind the longest."""
    suites: dict[str, list[str]] = {}
    for test in tests:
        suites.setdefault(suite_name(test), []).append(test)

    batches = []
    short = []
    for suite, its_tests in suites.items():
        if suite in durations or suite.startswith(CLUSTER_TARGET):
            batches.append(Batch({suite: its_tests}))
        else:
            short.append((suite, its_tests))
    for start in range(0, len(short), SUITES_PER_BATCH):
        batches.append(Batch(dict(short[start:start + SUITES_PER_BATCH])))

    batches.sort(key=lambda batch: (not batch.uses_cluster, -durations.get(batch.first_suite, 0)))
    return batches


def suite_name(test: str) -> str:
    """The part of "Target.Suite/Nested/test()" before the function, whose name may contain "/"."""
    return re.split(r"[./](?=`|\w+\()", test, maxsplit=1)[0]
