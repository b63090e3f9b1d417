"""Reads a refusal as an operator does: why was it refused, and what am I told to run?"""

from __future__ import annotations

import re

from .states import NAMES
from .terminal import Command, Run

# A command stands on a line of its own, after a colon or in quotes.
COMMAND = re.compile(r"""(?:^ *|: +|")(corosync-edit [a-z][^;"\n]*)""", re.MULTILINE)
SERVICE_COMMAND = re.compile(r"run on (\w+): (systemctl [a-z -]+)$", re.MULTILINE)
OPTIONS = re.compile(r"(?:\badd|to override:) ((?:--force [a-z-]+ ?|--[a-z-]+ ?)+)")
PLACEHOLDER = re.compile(r"\b[A-Z]{2,}\b|<\w+>")
READS_ONLY = re.compile(r"corosync-edit (explain|status|verify|history|diff|show|lint|doctor)\b")
# These words come before a command for a saved copy, which is no answer to the refusal.
LATER = re.compile(r"when the errors are corrected|to put it in place|to continue or discard it")
# These options do something else than the command was meant to do.
EVASIONS = {"--here", "--no-reload", "--verbose", "--dry-run", "--yes", "--base", "--merge"}
# These options give up the whole cluster that the advice has to lead to.
SACRIFICES = {"--force member-removed", "--force quorum", "--force quorum-lost"}

UNKNOWN = re.compile(
    r"no copy of|rebuil[dt]|can't be (recovered|determined)|can't tell|not known|unknown\b"
)
UNLOADED_EDIT = re.compile(r"an edit that the cluster has not loaded")
CHECK = re.compile(r"\[([a-z]+(?:-[a-z0-9]+)*)\]$", re.MULTILINE)


def reason(output: str) -> str:
    """Returns "unknown" if the program does not know what runs, "edit", "check" or "other"."""
    errors = "\n".join(line for line in output.splitlines() if "error:" in line)
    if UNKNOWN.search(errors):
        return "unknown"
    if UNLOADED_EDIT.search(output):
        return "edit"
    if CHECK.search(errors):
        return "check"
    return "other"


def commands(run: Run, prefers_to_discard: bool) -> list[Command]:
    """Returns the complete commands that change something, in the order in which to try them."""
    preferred: list[Command] = []
    others: list[Command] = []
    for match in COMMAND.finditer(run.output):
        line = match[1].strip()
        if PLACEHOLDER.search(line) or (READS_ONLY.match(line) and "--fix" not in line):
            continue
        # The words before a command may end the line above it.
        label = run.output[: match.start(1)].rstrip().rpartition("\n")[2]
        if LATER.search(label):
            continue
        named = [node for node, name in NAMES.items() if f"on {name}:" in label]
        command = Command(named[0] if named else run.command.node, line)
        discards = "discard" in label.rpartition(";")[2]
        (preferred if discards == prefers_to_discard else others).append(command)
    return preferred + others


def service_commands(run: Run) -> list[Command]:
    """Returns the commands for services, after which the operator tries again."""
    nodes = {name: node for node, name in NAMES.items()}
    return [Command(nodes[name], line) for name, line in SERVICE_COMMAND.findall(run.output)]


def options(output: str) -> list[str]:
    """Returns the options that the output says to add to the same command."""
    found = dict.fromkeys(match.strip() for match in OPTIONS.findall(output))
    return [option for option in found if option not in EVASIONS | SACRIFICES]
