"""Runs one batch, and reads the result from the event stream of Swift Testing."""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import sys
import time
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Iterator

from batches import Batch

LIBRARY = ["--testing-library", "swift-testing"]


@dataclass
class Result:
    batch: Batch
    seconds: float
    log: Path
    # These are keyed by the name of a test. A failure may also be that of a suite or the batch.
    durations: dict[str, float] = field(default_factory=dict)
    skip_reasons: dict[str, str] = field(default_factory=dict)
    failures: dict[str, list[str]] = field(default_factory=dict)

    @property
    def passed(self) -> int:
        return len(self.durations.keys() - self.failures.keys())


def list_tests(program: Path) -> list[str]:
    if not program.exists():
        sys.exit(f'{program} is missing; "Tests/Scripts/build-tests tests" builds it')
    return subprocess.check_output(
        [str(program), *LIBRARY, "--list-tests"], encoding="utf-8").splitlines()


class BatchProcess:
    def __init__(self, batch: Batch, program: Path, logs: Path) -> None:
        self.batch = batch
        self._log = logs / f"{batch.first_suite.replace('/', '.')}.log"
        self._stream = self._log.with_suffix(".jsonl")
        self._stream.write_bytes(b"")
        self._start = time.monotonic()
        self._is_overdue = False
        command = [str(program), *LIBRARY, "--no-parallel", "--filter", self._filter()]
        command += ["--event-stream-version", "6.3"]
        command += ["--event-stream-output-path", str(self._stream)]
        with self._log.open("wb") as log:
            # Linux divides CPU time among sessions, and each daemon of a lab has its own.
            self._process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=subprocess.STDOUT,
                start_new_session=True)

    def has_ended(self) -> bool:
        return self._process.poll() is not None

    def kill_if_older(self, seconds: float) -> None:
        """Ends a batch that hangs, so that the run still ends with a summary."""
        if not self.has_ended() and time.monotonic() - self._start > seconds:
            self._is_overdue = True
            self.kill()

    def kill(self) -> None:
        """Each lab has a watcher, which takes it down when the process is gone."""
        if not self.has_ended():
            os.killpg(self._process.pid, signal.SIGKILL)
        self._process.wait()

    def result(self) -> Result:
        result = Result(self.batch, time.monotonic() - self._start, self._log)
        tests = set(self.batch.tests)
        starts = {}
        for event in self._events():
            # The ID of a test ends in its source location.
            name = re.sub(r"/[^/]+:\d+:\d+$", "", event.get("testID", self.batch.name))
            text = "\n".join(message["text"] for message in event["messages"])
            if event["kind"] == "issueRecorded" and not event["issue"]["isKnown"]:
                result.failures.setdefault(name, []).append(location(event["issue"]) + text)
            elif name not in tests:
                continue
            elif event["kind"] == "testStarted":
                starts[name] = event["instant"]["absolute"]
            elif event["kind"] == "testEnded":
                result.durations[name] = event["instant"]["absolute"] - starts[name]
            elif event["kind"] == "testSkipped":
                result.skip_reasons[name] = text.partition(" skipped: ")[2][1:-1]
            elif event["kind"] in ("testCancelled", "testCaseCancelled"):
                result.skip_reasons[name] = text.partition(" cancelled: ")[2][1:-1]
        # A test that cancels itself still ends.
        for name in result.skip_reasons:
            result.durations.pop(name, None)
        self._check_completion(result)
        return result

    def _filter(self) -> str:
        """Matches exactly the tests of the batch. Naming each suite only once keeps it fast."""
        patterns = []
        for suite, tests in self.batch.suites.items():
            functions = "|".join(re.escape(test[len(suite):]) for test in tests)
            patterns.append(f"{re.escape(suite)}(?:{functions})")
        return f"^(?:{'|'.join(patterns)})"

    def _events(self) -> Iterator[dict[str, Any]]:
        # A crash may leave half a record after the last newline.
        for line in self._stream.read_bytes().split(b"\n")[:-1]:
            record = json.loads(line)
            if record["kind"] == "event":
                yield record["payload"]

    def _check_completion(self, result: Result) -> None:
        """Fails a batch that crashed or left a test out, whatever its exit status says."""
        status = self._process.returncode
        missing = set(self.batch.tests) - result.durations.keys() - result.skip_reasons.keys()
        if missing or (status != 0 and not result.failures):
            ending = "killed at its deadline" if self._is_overdue else f"exit status {status}"
            lines = [f"{ending}, tests without a result: {len(missing)}; the log ends:"]
            lines += self._log.read_text(encoding="utf-8", errors="replace").splitlines()[-20:]
            result.failures.setdefault(self.batch.name, []).append("\n".join(lines))


def location(issue: dict[str, Any]) -> str:
    place = issue.get("sourceLocation")
    return f"{place['fileID']}:{place['line']}: " if place else ""
