"""The steps of a row with a failure: change, let something fail, decide, mend, and check."""

from __future__ import annotations

import os
import re
import signal
import time

from hand_edits.cluster import Fault

from . import services
from .cluster import SECONDS_TO_WAIT, version_in, wait_until
from .failures import Failure
from .operator import Command, Operator
from .timeline import Excuse, Timeline
from .traffic import Traffic

REFUSED = 1
# The daemons need about 10 s to notice that a node is gone.
DEADLINE = 25
LONG_DEADLINE = 600
# A rollback that has not begun this long after the deadline is held.
SECONDS_OF_GRACE = 15
# A hold keeps the deadline this far away.
SECONDS_OF_HOLD = 60
# After the end of a fault, the links have to connect, and then the moved deadline has to pass.
SECONDS_TO_END_HOLD = 70
# A node with an outdated file is a member for a moment, before its corosync exits.
SECONDS_TO_STAY = 2


class Drill:
    def __init__(self, operator: Operator, failure: Failure, traffic: Traffic) -> None:
        self.operator = operator
        self.cluster = operator.cluster
        self.judge = operator.judge
        self.failure = failure
        self.traffic = traffic
        self.timeline = Timeline(self.judge)
        # The settings with the change, once it is made.
        self.changed = self.judge.original
        self.deadline = float("inf")
        # These end when the failure is mended.
        self.excuses: list[Excuse] = []
        self.fenceable = failure.absent

    @property
    def survivors(self) -> list[str]:
        return [node for node in self.cluster.running if node not in self.failure.absent]

    def losses(self) -> list[str]:
        return self.timeline.losses() + self.judge.fencing(excused=self.fenceable)

    def excuse(self, excuse: Excuse) -> Excuse:
        """Accepts further losses until the failure is mended."""
        self.excuses.append(self.timeline.expect(excuse))
        self.traffic.nodes = [node for node in self.traffic.nodes if node not in excuse.absent]
        return excuse

    def excuse_isolation(self) -> list[Excuse]:
        """Accepts that every node is alone."""
        return [self.excuse(Excuse(frozenset([node]))) for node in self.cluster.running]

    def change(self, seconds: int) -> Command:
        """Makes the change, starts what it adds, and leaves that long to confirm it."""
        layout = self.cluster.layout
        adds_device = layout.has_qnetd and not layout.has_device
        needs_start = adds_device or layout.has_spare_machine
        command = self.operator.unconfirmed(LONG_DEADLINE if needs_start else seconds)
        if adds_device:
            services.start_devices(self.cluster)
        if layout.has_spare_machine:
            services.start_added_node(self.cluster)
        if needs_start:
            self.operator.run(f"confirm --in {seconds}s").await_exit(0)
        self.deadline = time.monotonic() + seconds
        self.changed = self.judge.snapshot()
        return command

    def strike(self) -> None:
        self.operator.note(f"failure: {self.failure.name}")
        self.excuse(Excuse(self.failure.absent))
        self.failure.strike(self.cluster)
        wait_until(lambda: self.failure.is_noticed(self.cluster), "no daemon notices", pause=0.5)
        self.operator.note("the daemons have noticed the failure")
        if time.monotonic() > self.deadline:
            raise Fault("the daemons noticed the failure only after the deadline")

    def mend(self) -> None:
        self.operator.note("the failure is mended")
        self.failure.mend(self.cluster)

    def await_return(self) -> None:
        """Waits until all nodes are members again. From then on, no loss is excused."""
        services.await_one_partition(self.cluster)
        time.sleep(SECONDS_TO_STAY)
        services.await_one_partition(self.cluster)
        for excuse in self.excuses:
            excuse.end()
        self.operator.note("all nodes are members")

    def await_links(self) -> None:
        cluster = self.cluster
        count = self.changed.links * (len(cluster.running) - 1)
        wait_until(
            lambda: all(len(cluster.connections(node)) == count for node in cluster.running),
            "a link does not connect",
            pause=0.5,
        )

    def pass_deadline(self) -> None:
        time.sleep(max(0, self.deadline + SECONDS_OF_GRACE - time.monotonic()))
        self.operator.note("the deadline is over")

    def _has_left_change(self, node: str) -> bool:
        return version_in(self.cluster.file(node)) != version_in(self.changed.file)

    def require_change(self) -> None:
        """The survivors must still have the new file."""
        for node in filter(self._has_left_change, self.survivors):
            raise Fault(f"{node} has rolled back")

    def require_hold_everywhere(self) -> None:
        for node in filter(self._has_left_change, self.cluster.running):
            raise Fault(f"{node} has rolled back")

    def require_rollback_by_deadline(self) -> None:
        wait_until(
            lambda: all(map(self._has_left_change, self.survivors)),
            "the rollback did not begin at the deadline",
            seconds=self.deadline + SECONDS_OF_GRACE - time.monotonic(),
        )

    def require_prompt_rollback(self) -> None:
        """The rollback must begin soon after the failure is mended, which must be just now."""
        wait_until(
            lambda: all(map(self._has_left_change, self.cluster.running)),
            f"the rollback did not begin within {SECONDS_TO_END_HOLD} s after the failure",
            seconds=SECONDS_TO_END_HOLD,
        )

    def require_hold_in_reports(self) -> None:
        for node in self.cluster.running:
            for report in "status", "verify", "doctor":
                command = self.operator.run(report, node)
                command.await_output("its rollback is held")
                wait_until(command.has_exited, f'"{report}" does not exit')

    def kill_guard(self, node: str) -> None:
        guard = self.cluster.guard(node)
        if guard is None:
            raise Fault(f"{node} has no guard")
        self.operator.note(f"the guard of {node} is killed")
        os.kill(guard, signal.SIGKILL)

    def advice(self, command: Command, verb: str) -> str:
        """Returns the arguments of the forced command that a refusal advises."""
        pattern = rf"(?:to override:|corosync-edit {verb})((?: --force [\w-]+)+)$"
        options = re.findall(pattern, command.output, re.MULTILINE)
        if not options:
            raise Fault(f'"{command.line}" did not print a --force for "{verb}"')
        return verb + "".join(options)

    def refused(self, verb: str) -> str:
        """Runs a command that must be refused, and returns the one that overrides the refusal."""
        command = self.operator.run(verb)
        command.await_exit(REFUSED)
        self.require_change()
        return self.advice(command, verb)

    def await_rollback(self) -> None:
        wait_until(
            lambda: all(map(self.judge.has_original_file, self.cluster.running)),
            "a file was not rolled back",
            seconds=SECONDS_OF_HOLD + SECONDS_TO_WAIT,
        )
        self.await_end_of_guards()
        self.judge.await_rollback()

    def await_commit(self) -> None:
        self.await_end_of_guards()
        self.judge.await_settings(self.changed, "not kept")

    def await_end_of_guards(self) -> None:
        """After that, nothing can change the files any more."""
        cluster = self.cluster
        wait_until(
            lambda: not any(map(cluster.has_guard, cluster.running)),
            "a guard does not exit",
            pause=1,
        )
