"""The JSON of "corosync-edit lint" as objects.

Lines and columns start at 1, and columns count bytes. A range ends before its end position.
"""

from __future__ import annotations

import json
from dataclasses import dataclass
from typing import Any


@dataclass(frozen=True)
class _Range:
    line: int
    column: int
    end_line: int
    end_column: int


@dataclass(frozen=True)
class Edit(_Range):
    """The replacement of a range with a text."""

    text: str


@dataclass(frozen=True)
class Fix:
    """A correction. It is safe if it removes nothing that the author may have meant."""

    title: str
    safe: bool
    changes_map: bool
    edits: tuple[Edit, ...]


@dataclass(frozen=True)
class Note(_Range):
    """Another place that explains a finding."""

    file: str
    message: str


@dataclass(frozen=True)
class Finding(_Range):
    """A mistake in a file.

    severity is "error" or "warning". daemon is the stage at which corosync rejects the file:
    "parse", "test", "start" or "reload"; None if it accepts the file.
    """

    file: str
    severity: str
    rule: str
    message: str
    notes: tuple[Note, ...]
    fixes: tuple[Fix, ...]
    daemon: str | None
    url: str | None

    def __str__(self) -> str:
        place = f"{self.file}:{self.line}:{self.column}"
        return f"{place}: {self.severity}: {self.message} [{self.rule}]"


def decode_findings(text: bytes) -> list[Finding]:
    return [_finding(fields) for fields in json.loads(text)]


def _finding(fields: dict[str, Any]) -> Finding:
    notes = (Note(*_range(note), note["file"], note["message"]) for note in fields["notes"])
    return Finding(
        *_range(fields),
        file=fields["file"],
        severity=fields["severity"],
        rule=fields["rule"],
        message=fields["message"],
        notes=tuple(notes),
        fixes=tuple(_fix(fix) for fix in fields["fixes"]),
        daemon=fields["daemon"],
        url=fields["url"],
    )


def _fix(fields: dict[str, Any]) -> Fix:
    edits = tuple(Edit(*_range(edit), edit["text"]) for edit in fields["edits"])
    return Fix(fields["title"], fields["safe"], fields["changesMap"], edits)


def _range(fields: dict[str, Any]) -> tuple[int, int, int, int]:
    return fields["line"], fields["column"], fields["endLine"], fields["endColumn"]
