"""The rows: which change ends in which way, and on which cluster."""

from __future__ import annotations

from dataclasses import dataclass

from . import endings
from .changes import CIPHER, KEY_RENEW, LINK_ADD, LINK_MOVE, LINK_REMOVE, TIMER, VOTES, Change
from .cluster import PACEMAKER, PLAIN, PMXCFS, Stack
from .endings import Ending

# "key renew" has no --confirm-within.
UNCONFIRMED = [endings.rollback, endings.deadline]
INTERRUPTED = [endings.ctrl_c_loaded, endings.kill_written, endings.ssh_written]


@dataclass(frozen=True)
class Row:
    stack: Stack
    change: Change
    ending: Ending

    @property
    def name(self) -> str:
        return f"{self.stack.name}/{self.change.name}/{self.ending.__name__.replace('_', '-')}"


def rows_of(stack: Stack, change: Change, *its_endings: Ending) -> list[Row]:
    return [Row(stack, change, ending) for ending in its_endings]


def all_rows() -> list[Row]:
    rows = []
    for change in LINK_MOVE, LINK_ADD, LINK_REMOVE, TIMER, VOTES:
        rows += rows_of(PLAIN, change, *UNCONFIRMED, *INTERRUPTED)
    for stack in PACEMAKER, PMXCFS, PLAIN:
        rows += rows_of(stack, CIPHER, *UNCONFIRMED, *INTERRUPTED, endings.ssh_loaded)
        rows += rows_of(stack, KEY_RENEW, *INTERRUPTED, endings.ssh_loaded)
    return [
        *rows,
        *rows_of(PLAIN, LINK_MOVE, endings.late_links),
        *rows_of(PMXCFS, LINK_REMOVE, endings.network_written),
        *rows_of(PLAIN, TIMER, endings.stuck_rollback, endings.stuck_ctrl_c),
        *rows_of(PMXCFS, CIPHER, endings.stop_waiting),
        *rows_of(PLAIN, KEY_RENEW, endings.crash_written, endings.ctrl_c_written),
        *rows_of(PLAIN, CIPHER, endings.stop_rollback, endings.crash_loaded, endings.kill_loaded),
    ]
