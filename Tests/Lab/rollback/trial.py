"""Runs one row in a lab of its own."""

from __future__ import annotations

import shutil
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path

from hand_edits.cluster import Fault

from . import holds, services
from .cluster import Cluster
from .drill import Drill
from .judge import Judge
from .operator import Operator
from .table import FailureRow, Row
from .traffic import Traffic


@dataclass
class Verdict:
    faults: list[str] = field(default_factory=list)
    # The most seconds for which no message arrived. It depends on the load, and is not judged.
    longest_stall: float = 0


class Trial:
    def __init__(self, row: Row, lab_name: str, logs: Path, keeps_all_logs: bool) -> None:
        self.row = row
        self.cluster = Cluster(lab_name, row.stack, row.change.layout)
        self.logs = logs / row.name.replace("/", ".")
        self.keeps_all_logs = keeps_all_logs

    def run(self, program: Path, library: Path) -> Verdict:
        shutil.rmtree(self.logs, ignore_errors=True)
        try:
            self.cluster.up(program)
            services.complete_layout(self.cluster)
            holds.preload(library, self.cluster)
            return self._roll_back(Traffic(self.cluster))
        except Fault as fault:
            return Verdict([f"the lab does not work: {fault}"])
        finally:
            self.cluster.down()

    def _roll_back(self, traffic: Traffic) -> Verdict:
        judge = Judge(self.cluster)
        operator = Operator(self.cluster, self.row.change, judge)
        losses = judge.losses
        faults = []
        try:
            if isinstance(self.row, FailureRow):
                drill = Drill(operator, self.row.failure, traffic)
                losses = drill.losses
                self.row.ending(drill)
            else:
                self.row.ending(operator)
                judge.await_rollback()
            judge.exchange_large_messages()
            traffic.await_flow()
        except (Fault, FileNotFoundError) as fault:
            # A file that is gone fails its row, and not the whole table.
            faults.append(str(fault))
        verdict = Verdict(faults + losses() + traffic.losses(), traffic.longest_stall())
        if verdict.faults or self.keeps_all_logs:
            self._keep_logs(verdict, operator, judge)
        return verdict

    def _keep_logs(self, verdict: Verdict, operator: Operator, judge: Judge) -> None:
        """Copies the files and logs of the nodes, and writes one account of the whole run."""
        events = [f"{note[:19]} ==== {note[20:]}" for note in operator.notes]
        for node in self.cluster.nodes:
            shutil.copytree(self.cluster.path(node, "log"), self.logs / node)
            with suppress(FileNotFoundError):
                (self.logs / node / "corosync.conf").write_text(self.cluster.file(node))
            for output in self.cluster.path(node, ".").glob("*.out"):
                shutil.copy(output, self.logs / node)
            events += [f"{line[:19]} {node:4} {line[20:]}" for line in judge.log(node)]
        lines = [self.row.name, *verdict.faults, ""]
        for command in operator.commands:
            status = command.process.poll()
            lines += [f"# corosync-edit {command.line}", f"{command.output}[exit {status}]", ""]
        lines += sorted(events, key=lambda event: event[:19])
        (self.logs / "transcript").write_text("\n".join(lines) + "\n")
