"""Reads a refusal as an operator does: why was it refused, and what am I told to run?"""

from __future__ import annotations

import re

# A command stands on a line of its own, after a colon or in quotes.
COMMAND = re.compile(r"""(?:^ *|: +|")(corosync-edit [a-z][^;"\n]*)""", re.MULTILINE)
OPTIONS = re.compile(r"(?:\badd|to override:) ((?:--force [a-z-]+ ?|--[a-z-]+ ?)+)")
PLACEHOLDER = re.compile(r"\b[A-Z]{2,}\b|<\w+>")
READS_ONLY = re.compile(r"corosync-edit (explain|status|verify|history|diff|show|lint|doctor$)")
# These options do something else than the command was meant to do.
EVASIONS = {"--here", "--no-reload", "--verbose", "--dry-run", "--yes", "--base", "--merge"}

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


def commands(output: str, prefers_to_discard: bool) -> list[str]:
    """Returns the complete commands that change something, in the order in which to try them."""
    found = []
    for match in COMMAND.finditer(output):
        command = match[1].strip()
        if PLACEHOLDER.search(command) or READS_ONLY.match(command):
            continue
        discards = output[: match.start(1)].rstrip().endswith("discard it:")
        found.append((discards != prefers_to_discard, command))
    return [command for _, command in sorted(found, key=lambda pair: pair[0])]


def options(output: str) -> list[str]:
    """Returns the options that the output says to add to the same command."""
    found = [match.strip() for match in OPTIONS.findall(output)]
    return [option for option in dict.fromkeys(found) if option.split()[0] not in EVASIONS]
