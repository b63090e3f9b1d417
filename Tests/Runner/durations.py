"""The recorded durations of the long suites. These get a process each, and start first."""

from __future__ import annotations

import json
from pathlib import Path

from execution import Result

TABLE = Path(__file__).parent / "durations.json"
MINIMUM_SECONDS = 5


def read(level: str) -> dict[str, int]:
    return dict(json.loads(TABLE.read_text()).get(level, {}))


def update(level: str, results: list[Result]) -> None:
    merged = read(level)
    for result in results:
        for suite, tests in result.batch.suites.items():
            measured = [result.durations[test] for test in tests if test in result.durations]
            # A skipped suite keeps its time from a run with COROSYNC_LABS=all.
            if measured:
                merged[suite] = round(sum(measured))
    table = json.loads(TABLE.read_text())
    table[level] = {name: seconds for name, seconds in merged.items() if seconds >= MINIMUM_SECONDS}
    TABLE.write_text(json.dumps(table, indent=2, sort_keys=True) + "\n")
