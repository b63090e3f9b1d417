"""Plays the operator, who runs the command of a state and then does what the program advises."""

from __future__ import annotations

from dataclasses import dataclass

from . import advice, files
from .cluster import Cluster
from .states import State
from .terminal import Command, Run, Terminal

MOST_COMMANDS = 6


@dataclass
class Step:
    run: Run
    # The operator asked for the hand edit, with all that it drops.
    wants_drops: bool
    opened_rebuilt_file: bool


class Operator:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.state: State = cluster.state
        self.terminal = Terminal(cluster, self._edit)
        self.corrected_file = cluster.folder / "corrected.conf"
        self.corrected_file.write_text(files.render(self.state.corrected))
        self.steps: list[Step] = []
        # What the editor has opened in the current step: "edit" or "rebuilt".
        self.opened: str | None = None

    def work(self) -> None:
        """Runs commands until one succeeds, or no advice is left."""
        command: Command | None = self._first_command()
        while command and len(self.steps) < MOST_COMMANDS:
            self.opened = None
            run = self.terminal.run(command)
            self.steps.append(Step(run, self._wants_drops(command), self.opened == "rebuilt"))
            if self.is_done:
                return
            for_services = advice.service_commands(run) if run.has_written else []
            for service_command in for_services:
                self.terminal.run(service_command)
            if not for_services:
                command = self._next_command(self.steps[-1])

    @property
    def is_done(self) -> bool:
        run = self.steps[-1].run
        # A repair can't start a machine that is off, and says so with its exit status.
        if run.command.verb == "doctor" and self.state.offline and run.has_written:
            return True
        return run.status == 0

    def _first_command(self) -> Command:
        state = self.state
        arguments = {
            "set": f"set {' '.join(state.setting)}",
            "link-add": f"link add --network 10.10.{state.network_to_add}.0/24",
            "apply-edited": f"apply {self.cluster.live_file}",
            "apply-corrected": f"apply {self.corrected_file}",
            "edit": "edit",
            "doctor": "doctor --fix",
        }
        return Command(state.home, f"corosync-edit {arguments[state.command]}")

    def _wants_drops(self, command: Command) -> bool:
        if command.verb == "edit":
            return self.opened == "edit" and self._overlooks_drops
        if command.verb == "apply":
            return str(self.corrected_file) not in command.line
        return command.verb in ("reload", "restart", "sync", "node")

    @property
    def _overlooks_drops(self) -> bool:
        """The operator notices what the edit drops only when the program refuses that."""
        return self.state.command == "edit" and not any(
            self._objects_to_file(step) for step in self.steps
        )

    @staticmethod
    def _objects_to_file(step: Step) -> bool:
        """Whether the refusal was about more than a node that is offline."""
        return set(advice.CHECK.findall(step.run.output)) != {"members"}

    def _next_command(self, step: Step) -> Command | None:
        run = step.run
        candidates = advice.commands(run, self.state.prefers_to_discard)
        # Nobody forces a file that was a mistake. The way out is to correct it.
        is_mistake = step.wants_drops and self._objects_to_file(step)
        for option in advice.options(run.output):
            if option not in run.command.line and not (is_mistake and "--force" in option):
                candidates.append(Command(run.command.node, f"{run.command.line} {option}"))
        if is_mistake and advice.reason(run.output) == "check":
            line = f"corosync-edit apply {self.corrected_file}"
            candidates.append(Command(self.state.home, line))
        return next((command for command in candidates if not self._has_tried(command)), None)

    def _has_tried(self, command: Command) -> bool:
        """Whether the command has failed. A second "edit" differs: it puts the drops back."""
        return any(
            step.run.command == command and not (command.verb == "edit" and step.wants_drops)
            for step in self.steps
        )

    def _edit(self, text: str) -> str:
        """Returns what the operator saves when the editor opens this text."""
        state = self.state
        keys = files.parse(text)
        new_addresses = set(state.edited.items()) - set(state.original.items())
        has_edit = any(key.endswith("_addr") and keys.get(key) == new for key, new in new_addresses)
        self.opened = "edit" if has_edit else "rebuilt"
        if not has_edit:
            missing = files.below(state.original, state.undetermined)
            keys.update(missing)
        elif self._overlooks_drops:
            keys = state.with_new_addresses(keys, files.nodeids(keys))
        else:
            keys = state.corrected
        return files.render(keys)
