"""The exceptions, one for each status of corosync_conf.h."""

from __future__ import annotations

from typing import Iterable

from ._findings import Finding


class Error(Exception):
    """A failed call, which has changed nothing. Its findings explain it, and may be empty."""

    findings: list[Finding]

    def __init__(self, message: str, findings: Iterable[Finding] = ()) -> None:
        super().__init__(message)
        self.findings = list(findings)

    def __str__(self) -> str:
        # KeyError would put the message in quotes.
        return str(self.args[0])


class InvalidArgumentError(Error, ValueError):
    """An argument is too long, not valid Unicode, out of range, or not a path or a version."""


class TooLargeError(Error, ValueError):
    """The content has, or would get, more than 1 MiB or more than 20,000 lines."""


class NotFoundError(Error, KeyError):
    """The document does not have the key."""


class RefusedError(Error):
    """A change would add a mistake, a path is ambiguous, or corosync can't read the text.

    Or save() would replace the file of a running cluster, or somebody else's change.
    """
