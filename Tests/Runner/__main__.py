"""Runs the test suites in several processes at once, the longest first.

Swift Testing alone runs all tests on one thread for each core. A test that waits for a cluster
would block one, and the reported time of a test would include its wait for a thread.
"""

from __future__ import annotations

import argparse
import os
import re
import signal
import sys
import time
from pathlib import Path

import durations
import report
from batches import Batch, make_batches
from execution import BatchProcess, Result, list_tests
from selection import select_tests

# The seconds after which a batch counts as hung: several times those of the longest one.
DEADLINES = {"quick": 900, "standard": 1200, "all": 5400}


def capacity(level: str) -> int:
    """Returns the number of clusters that may run at once; any other batch counts as three."""
    cores = len(os.sched_getaffinity(0))
    # The clusters of the sample mostly wait. Those of the whole set also run Pacemaker and Ansible
    # and make certificates: with as many at once, the program can hit its own time limits.
    clusters = 3 * cores if level == "all" else 4 * cores + 1
    # All labs share the kernel's neighbour table, and each daemon locks its memory.
    return min(clusters, 12)


def weight(batch: Batch) -> int:
    return 1 if batch.uses_cluster else 3


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="Tests/Scripts/run-tests", description=__doc__)
    parser.add_argument("level", choices=["quick", "standard", "all"])
    parser.add_argument("build", type=Path, help="the build directory, such as .build-tests")
    parser.add_argument("--filter", default="", help="a regular expression for Target.Suite/test")
    parser.add_argument("--record", action="store_true", help="update the table of durations")
    parser.add_argument("--deadline", type=float, help="the seconds that one batch may take")
    arguments = parser.parse_args()
    try:
        re.compile(arguments.filter)
    except re.error as error:
        parser.error(f"the filter is not a regular expression: {error}")
    return arguments


def run(
    batches: list[Batch], program: Path, logs: Path, limit: int, deadline: float
) -> list[Result]:
    progress = report.Progress(len(batches))
    waiting = list(batches)
    running: list[BatchProcess] = []
    results = []
    # An exit from the handler would lose a batch that is just starting, and leave it running.
    signals: list[int] = []
    for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP:
        signal.signal(number, lambda received, _: signals.append(received))
    try:
        while waiting or running:
            if signals:
                sys.exit(128 + signals[0])
            load = sum(weight(process.batch) for process in running)
            if waiting and load + weight(waiting[0]) <= limit:
                running.append(BatchProcess(waiting.pop(0), program, logs))
                continue
            time.sleep(0.02)
            for process in running:
                process.kill_if_older(deadline)
            for process in [process for process in running if process.has_ended()]:
                running.remove(process)
                results.append(process.result())
                progress.batch_ended(results[-1])
            progress.break_silence([process.batch for process in running])
    finally:
        for process in running:
            process.kill()
    return results


def main() -> int:
    arguments = parse_arguments()
    os.environ["COROSYNC_TESTS"] = arguments.level

    program = arguments.build.resolve() / "release/corosync-editPackageTests.xctest"
    logs = arguments.build / "logs"
    logs.mkdir(exist_ok=True)
    tests, left_out = select_tests(list_tests(program), arguments.level, arguments.filter)
    batches = make_batches(tests, durations.read(arguments.level))

    print(f"running {len(tests)} tests; the logs are in {logs}")
    deadline = arguments.deadline or DEADLINES[arguments.level]
    results = run(batches, program, logs, capacity(arguments.level), deadline)
    if arguments.record:
        durations.update(arguments.level, results)
    report.print_summary(results, left_out)
    return 1 if any(result.failures for result in results) else 0


if __name__ == "__main__":
    sys.exit(main())
