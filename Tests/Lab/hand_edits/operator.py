"""Plays the operator, who runs the command of a state and then does what the program advises."""

from __future__ import annotations

from dataclasses import dataclass

from . import advice, files
from .cluster import Cluster
from .states import State
from .terminal import Run, Terminal

MOST_COMMANDS = 6
EXIT_REFUSED = 1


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
        command: str | None = self._first_command()
        while command and len(self.steps) < MOST_COMMANDS:
            self.opened = None
            run = self.terminal.run(command)
            self.steps.append(Step(run, self._wants_drops(command), self.opened == "rebuilt"))
            if self.is_done:
                return
            command = self._next_command(self.steps[-1])

    @property
    def is_done(self) -> bool:
        run = self.steps[-1].run
        # A repair can't start a machine that is off, and says so with its exit status.
        if "doctor --fix" in run.command and self.state.offline and run.has_written:
            return run.status in (0, EXIT_REFUSED)
        return run.status == 0

    def _first_command(self) -> str:
        state = self.state
        arguments = {
            "set": f"set {' '.join(state.setting)}",
            "link-add": f"link add --network 10.10.{state.network_to_add}.0/24",
            "apply-edited": f"apply {self.cluster.live_file}",
            "apply-corrected": f"apply {self.corrected_file}",
            "edit": "edit",
            "doctor": "doctor --fix",
        }
        return f"corosync-edit {arguments[state.command]}"

    def _wants_drops(self, command: str) -> bool:
        verb = command.split()[1]
        if verb == "edit":
            return self.opened == "edit" and self._overlooks_drops
        if verb == "apply":
            return str(self.corrected_file) not in command
        return verb in ("reload", "restart", "sync", "node")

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

    def _next_command(self, step: Step) -> str | None:
        run = step.run
        candidates = advice.commands(run.output, self.state.prefers_to_discard)
        options = advice.options(run.output)
        # Nobody forces a file that was a mistake. The way out is to correct it.
        if step.wants_drops and self._objects_to_file(step):
            options = [option for option in options if not option.startswith("--force")]
            fallback = [f"corosync-edit apply {self.corrected_file}"]
        else:
            fallback = []
        options = [option for option in options if option not in run.command]
        if options:
            candidates.append(f"{run.command} {options[0]}")
        if advice.reason(run.output) == "check":
            candidates += fallback
        untried = [command for command in candidates if not self._has_tried(command)]
        return untried[0] if untried else None

    def _has_tried(self, command: str) -> bool:
        """Whether the same command, with the same work in the editor, has failed."""
        return any(
            step.run.command == command and not (step.wants_drops and " edit" in command)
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
