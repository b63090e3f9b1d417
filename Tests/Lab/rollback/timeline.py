"""Finds every loss of a member or of quorum in the logs of the daemons, and every split brain.

A loss counts unless the row has announced it for that time, as the effect of its own failure.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime
from itertools import combinations

from .cluster import Partition, names_of
from .judge import Judge

NOBODY: frozenset[str] = frozenset()


def now() -> datetime:
    return datetime.now().astimezone()


@dataclass(frozen=True)
class LogLine:
    time: datetime
    node: str
    text: str


class Excuse:
    """The losses that are expected from now until the excuse is ended."""

    def __init__(
        self,
        absent: frozenset[str] = NOBODY,
        inquorate: frozenset[str] = NOBODY,
        allows_split_brain: bool = False,
    ) -> None:
        # These nodes may leave the others and lose quorum, but must stay together.
        self.absent = absent
        self.inquorate = inquorate | absent
        self.allows_split_brain = allows_split_brain
        self.start = now()
        self.stop: datetime | None = None

    def end(self) -> None:
        self.stop = now()

    def covers(self, time: datetime) -> bool:
        return self.start <= time and (self.stop is None or time <= self.stop)

    def separates(self, node: str, other: str) -> bool:
        return (node in self.absent) != (other in self.absent)


class Timeline:
    def __init__(self, judge: Judge) -> None:
        self.judge = judge
        self.first_members = frozenset(judge.cluster.running)
        self.excuses: list[Excuse] = []

    def expect(self, excuse: Excuse) -> Excuse:
        self.excuses.append(excuse)
        return excuse

    def _lines(self) -> list[LogLine]:
        lines = []
        for node in self.judge.cluster.nodes:
            for line in self.judge.log(node):
                found = re.match(r"(\w+ \d+ [\d:]+\.\d+) (.*)", line)
                if found:
                    stamp = f"{now().year} {found[1]}"
                    time = datetime.strptime(stamp, "%Y %b %d %H:%M:%S.%f").astimezone()
                    lines.append(LogLine(time, node, found[2]))
        return sorted(lines, key=lambda line: line.time)

    def _excuses_at(self, time: datetime) -> list[Excuse]:
        return [excuse for excuse in self.excuses if excuse.covers(time)]

    def losses(self) -> list[str]:
        lines = self._lines()
        losses = [loss for line in lines for loss in self._losses_in(line)]
        return losses + self._split_brain(lines)

    def _losses_in(self, line: LogLine) -> list[str]:
        excuses = self._excuses_at(line.time)
        node = line.node
        losses = []
        left = re.search(r"A new membership .* left: ([\d ]+)", line.text)
        for other in sorted(names_of(left[1].split())) if left else []:
            if not any(excuse.separates(node, other) for excuse in excuses):
                losses.append(f"lost {other}")
        may_lose_quorum = any(node in excuse.inquorate for excuse in excuses)
        if "non-primary component" in line.text and not may_lose_quorum:
            losses.append("lost quorum")
        may_exit = any(node in excuse.absent for excuse in excuses)
        if "Cluster Engine exiting" in line.text and not may_exit:
            losses.append("lost its corosync")
        return [f"{node} {loss} at {line.time:%T}" for loss in losses]

    def _split_brain(self, lines: list[LogLine]) -> list[str]:
        """Returns the first moment at which two partitions were quorate."""
        views = dict.fromkeys(self.first_members, Partition(self.first_members, is_quorate=True))
        quorate = set(self.first_members)
        for line in lines:
            if "the primary component" in line.text:
                quorate.add(line.node)
            elif re.search("non-primary component|Cluster Engine", line.text):
                quorate.discard(line.node)
            # corosync logs the members after each change of the membership or of quorum.
            members = re.search(r"\] Members\[\d+\]:([\d ]*)", line.text)
            if members:
                views[line.node] = Partition(names_of(members[1].split()), line.node in quorate)
            if any(excuse.allows_split_brain for excuse in self._excuses_at(line.time)):
                continue
            partitions = {view.members for view in views.values() if view.is_quorate}
            if any(one.isdisjoint(other) for one, other in combinations(partitions, 2)):
                return [f"two partitions were quorate at {line.time:%T}"]
        return []
