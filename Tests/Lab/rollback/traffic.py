"""Keeps messages flowing between all nodes, and checks that they arrive."""

from __future__ import annotations

import re
import sys
import time
from dataclasses import dataclass
from pathlib import Path

from .cluster import Cluster, nodeid, wait_until

TALKER = Path(__file__).with_name("talker.py")


@dataclass(frozen=True)
class Arrival:
    time: float
    number: int


class Traffic:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        # The nodes between which no message may be lost, as long as they run.
        self.nodes = list(cluster.running)
        for node in self.nodes:
            cluster.start(node, [sys.executable, "-IS", str(TALKER)], self._record(node))
        self.await_flow()
        self.start = time.monotonic()

    def _record(self, node: str) -> Path:
        return self.cluster.path(node, "log/messages")

    def _paths(self) -> list[tuple[str, str]]:
        nodes = [node for node in self.nodes if node in self.cluster.running]
        return [(sender, receiver) for sender in nodes for receiver in nodes]

    def _arrivals(self, sender: str, receiver: str) -> list[Arrival]:
        pattern = rf"^([\d.]+) {nodeid(sender)} (\d+)\n"
        lines = re.findall(pattern, self._record(receiver).read_text(), re.MULTILINE)
        return [Arrival(float(seconds), int(number)) for seconds, number in lines]

    def await_flow(self) -> None:
        """Waits until each node has received a further message from each node."""
        now = time.monotonic()

        def flows(sender: str, receiver: str) -> bool:
            return any(arrival.time > now for arrival in self._arrivals(sender, receiver))

        wait_until(lambda: all(flows(*path) for path in self._paths()), "messages don't arrive")

    def losses(self) -> list[str]:
        losses = []
        for sender, receiver in self._paths():
            numbers = [arrival.number for arrival in self._arrivals(sender, receiver)]
            missed = numbers[-1] - numbers[0] + 1 - len(numbers)
            if missed:
                losses.append(f"{receiver} missed {missed} messages from {sender}")
        return losses

    def longest_stall(self) -> float:
        """Returns the most seconds between two messages from one node to another."""
        stalls = [0.0]
        for path in self._paths():
            times = [arrival.time for arrival in self._arrivals(*path)]
            stalls += [end - begin for begin, end in zip(times, times[1:]) if end > self.start]
        return max(stalls)
