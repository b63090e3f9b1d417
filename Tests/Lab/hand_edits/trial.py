"""Takes one state from an empty lab to a verdict."""

from __future__ import annotations

import os
from dataclasses import dataclass, field
from pathlib import Path

from . import advice, files
from .cluster import Cluster, Fault, on_each
from .judge import Difference, Judge, differences
from .observation import Observation, Sniffer, configured_nodes, observe
from .operator import Operator
from .states import State

FAILED = "FAILED"
# The lab did not reach the state, so the program was not tried.
NO_STATE = "NO-STATE"


@dataclass
class Verdict:
    outcome: str = NO_STATE
    faults: list[str] = field(default_factory=list)
    transcript: list[str] = field(default_factory=list)


class Trial:
    def __init__(self, state: State, program: Path) -> None:
        self.state = state
        self.program = program
        self.cluster = Cluster(f"hand-edits-{os.getpid()}-{state.number}", state)
        self.verdict = Verdict()

    def run(self) -> Verdict:
        verdict = self.verdict
        self._note("the running file", files.render(self.state.original))
        self._note("the hand edit", files.render(self.state.edited))
        self._note("not determined by the daemons", " ".join(self.state.undetermined))
        try:
            try:
                self._try_program(self._prepare())
            except Fault as fault:
                verdict.faults.append(" ".join(str(fault).split())[:300])
            if verdict.faults:
                self._note("the nodes at the end", self.cluster.logs())
        finally:
            self.cluster.down()
        if verdict.faults and verdict.outcome != NO_STATE:
            verdict.outcome = FAILED
        return verdict

    def _note(self, heading: str, text: str) -> None:
        self.verdict.transcript.append(f"=== {heading}\n{text}\n")

    def _prepare(self) -> Observation:
        self.cluster.up(self.program)
        self.cluster.start()
        # A refused reload changes nothing that the daemons use, but damages what they show.
        before = observe(self.cluster, self.state.live)
        self.cluster.edit_by_hand()
        return before

    def _try_program(self, before: Observation) -> None:
        faults = self.verdict.faults
        self.verdict.outcome = FAILED
        operator = Operator(self.cluster)
        sniffer = Sniffer(self.cluster, self.state.home)
        try:
            operator.work()
        finally:
            for run in operator.terminal.runs:
                self._note(f"{run.command} (exit status {run.status})", run.output)
            saw_clear_text = sniffer.saw_clear_text()

        judge = Judge(self.state, operator.steps)
        faults.extend(judge.faults_of_refusals())
        faults.extend(judge.faults_of_stated_token(before))
        if not operator.is_done:
            faults.append(f"the advice ends with '{operator.steps[-1].run.command}', which fails")
        if not judge.writing_steps:
            if operator.is_done:
                faults.append("the program succeeds, and leaves the refused edit in place")
            return

        remaining = configured_nodes(self.cluster, self.state.home)
        members = [node for node in self.state.live if node in remaining]
        after = self._observe("after the command", members)
        live = differences(before, after, is_fresh=False)
        # Steps in between count too: the end may be encrypted again.
        was_encrypted = before.facts[self.state.home]["encryption on the wire"] == "on"
        if was_encrypted and saw_clear_text:
            live = list(dict.fromkeys([*live, Difference("encryption on the wire", "on", "off")]))
        self._judge(judge, "after the command", live)

        restarted = self._observe("after a cold start", self._cold_start(members))
        cold = differences(before, restarted, is_fresh=True)
        self._judge(judge, "after a cold start", [each for each in cold if each not in live])
        faults.extend(judge.faults_of_maps(after, restarted))
        self.verdict.outcome = self._outcome(operator)

    def _observe(self, moment: str, members: list[int]) -> Observation:
        try:
            return observe(self.cluster, members)
        except Fault as fault:
            raise Fault(f"not a whole cluster {moment}: {fault}") from fault

    def _judge(self, judge: Judge, moment: str, found: list[Difference]) -> None:
        self._note(f"differences {moment}", "\n".join(map(str, found)))
        self.verdict.faults += [
            f"{fault} ({moment})" for fault in judge.faults_of_differences(found)
        ]

    def _cold_start(self, members: list[int]) -> list[int]:
        """Restarts all nodes of the cluster at once, the offline one too, and returns them."""
        cluster = self.cluster
        on_each(self.state.live, cluster.power_off)
        on_each(members, cluster.boot)
        offline = self.state.offline
        if offline is None or offline not in configured_nodes(cluster, self.state.home):
            return members
        # Whoever changes a cluster without a node has to bring that node the file.
        cluster.local_file(offline).write_text(cluster.local_file(self.state.home).read_text())
        cluster.boot(offline)
        return [*members, offline]

    @staticmethod
    def _outcome(operator: Operator) -> str:
        steps = operator.steps
        reasons = {advice.reason(step.run.output) for step in steps[:-1]}
        if any(step.run.has_written for step in steps[:-1]):
            return "whole-after-second-write"
        if "unknown" in reasons or any(step.opened_rebuilt_file for step in steps):
            return "completed-by-operator"
        return "whole-after-advice" if reasons else "done-at-once"
