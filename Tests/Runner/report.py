"""Prints the progress and the summary of a run."""

from __future__ import annotations

import time
from collections import Counter

from batches import Batch
from execution import Result

SILENCE_SECONDS = 30
SLOWEST_TESTS = 10
LINES_PER_FAILURE = 40
LINE_LENGTH = 1200

# The reason of the trait needsPmxcfs.
NO_PMXCFS = "needs the pmxcfs of Proxmox VE"


class Progress:
    def __init__(self, batch_count: int) -> None:
        self._total = batch_count
        self._ended = 0
        self._start = time.monotonic()
        self._last_line = self._start

    def batch_ended(self, result: Result) -> None:
        self._ended += 1
        if result.failures:
            verdict = "FAILED"
        elif result.passed:
            verdict = "ok"
        else:
            verdict = "skipped"
        self._print(f"{verdict:7} {result.batch.name} ({result.seconds:.1f} s)")

    def break_silence(self, running: list[Batch]) -> None:
        if time.monotonic() - self._last_line >= SILENCE_SECONDS:
            self._print(f"waiting for {running[0].name} ({len(running)} running)")

    def _print(self, text: str) -> None:
        self._last_line = time.monotonic()
        minutes, seconds = divmod(int(self._last_line - self._start), 60)
        print(f"{minutes:3}:{seconds:02}  [{self._ended}/{self._total}] {text}")


def print_summary(results: list[Result], left_out: int) -> None:
    times = [(seconds, name) for result in results for name, seconds in result.durations.items()]
    slowest = sorted(times, reverse=True)[:SLOWEST_TESTS]
    print_section("slowest tests", [f"{seconds:6.1f} s  {name}" for seconds, name in slowest])

    reasons = Counter(reason for result in results for reason in result.skip_reasons.values())
    if left_out:
        reasons['not in the sample of cluster tests; "make test-all" runs it'] = left_out
    print_section("skipped", [f"{count:6}  {reason}" for reason, count in reasons.most_common()])

    if NO_PMXCFS in reasons:
        print("\nNo test has run on the real /etc/pve; Tests/Lab/README.md says how to add pmxcfs.")

    print_section("failures", [line for result in results for line in failure_lines(result)])

    passed = sum(result.passed for result in results)
    failed = sum(len(result.failures) for result in results)
    print(f"\n{passed} passed, {failed} failed, {sum(reasons.values())} skipped")


def failure_lines(result: Result) -> list[str]:
    lines = []
    for name, issues in result.failures.items():
        details = "\n".join(issues).splitlines()[:LINES_PER_FAILURE]
        lines += [name, *(f"  {line[:LINE_LENGTH]}" for line in details), f"  log: {result.log}"]
    return lines


def print_section(title: str, lines: list[str]) -> None:
    if lines:
        print(f"\n== {title}", *lines, sep="\n")
