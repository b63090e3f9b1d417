"""The rows: which change ends in which way, and on which cluster."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Union

from . import changes, endings, failures
from . import failure_endings as after
from .changes import CIPHER, KEY_RENEW, LINK_ADD, LINK_MOVE, LINK_REMOVE, TIMER, VOTES, Change
from .cluster import PACEMAKER, PLAIN, PMXCFS, Stack
from .endings import Ending
from .failure_endings import FailureEnding
from .failures import Failure

# "key renew" has no --confirm-within.
UNCONFIRMED = [endings.rollback, endings.deadline]
INTERRUPTED = [endings.ctrl_c_loaded, endings.kill_written, endings.ssh_written]


@dataclass(frozen=True)
class EndingRow:
    stack: Stack
    change: Change
    ending: Ending

    @property
    def name(self) -> str:
        return f"{self.stack.name}/{self.change.name}/{self.ending.__name__.replace('_', '-')}"


@dataclass(frozen=True)
class FailureRow:
    """A row in which something fails after the change is loaded, and is mended later."""

    stack: Stack
    change: Change
    failure: Failure
    ending: FailureEnding

    @property
    def name(self) -> str:
        ending = self.ending.__name__.replace("_", "-")
        return f"{self.stack.name}/{self.change.name}/{self.failure.name}/{ending}"


Row = Union[EndingRow, FailureRow]


def rows_of(stack: Stack, change: Change, *its_endings: Ending) -> list[Row]:
    return [EndingRow(stack, change, ending) for ending in its_endings]


def rows_of_endings() -> list[Row]:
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


def rows_of_second_events() -> list[Row]:
    split = failures.SPLIT_OF_DOS
    return [
        FailureRow(PACEMAKER, changes.NODE_JOIN, split, after.job_fenced),
        FailureRow(PACEMAKER, changes.NODE_ADD_TO_TWO_NODE, split, after.held_fenced),
        FailureRow(PACEMAKER, changes.DEVICE_ADD, split, after.held_fenced),
        FailureRow(PMXCFS, LINK_ADD, failures.OLD_CABLE_OF_TRES, after.held_reboot),
        FailureRow(PMXCFS, LINK_MOVE, failures.OLD_ADDRESSES, after.held_reboot),
        FailureRow(PMXCFS, LINK_ADD, failures.OLD_CABLES, after.held_outage),
        FailureRow(PMXCFS, LINK_MOVE, failures.OLD_ADDRESSES, after.held_outage),
        FailureRow(PMXCFS, changes.DEVICE_ADD, failures.CRASH_OF_DOS, after.held_qnetd_restart),
        FailureRow(PMXCFS, changes.LINK_ADD_OF_THREE, failures.OLD_CABLES, after.held_rescue),
    ]


def rows_of_dead_links() -> list[Row]:
    move_of_two = changes.LINK_MOVE_OF_TWO
    return [
        FailureRow(PMXCFS, LINK_MOVE, failures.OLD_CABLES, after.held_mend),
        FailureRow(PMXCFS, LINK_ADD, failures.OLD_LINK, after.held_mend),
        FailureRow(PMXCFS, LINK_ADD, failures.OLD_LINK, after.held_reboot),
        FailureRow(PLAIN, LINK_MOVE, failures.OLD_CABLES, after.held_reboot),
        FailureRow(PACEMAKER, LINK_MOVE, failures.OLD_CABLES, after.held_accept),
        FailureRow(PACEMAKER, LINK_ADD, failures.OLD_CABLE_OF_DOS, after.held_confirm),
        FailureRow(PACEMAKER, LINK_MOVE, failures.OLD_SWITCH_OF_DOS, after.refused_rollback),
        FailureRow(PMXCFS, move_of_two, failures.OTHER_CABLE_OF_DOS, after.held_confirm),
        FailureRow(PACEMAKER, move_of_two, failures.OTHER_CABLE_OF_DOS, after.ctrl_c_rollback),
        FailureRow(PACEMAKER, LINK_ADD, failures.OLD_LINK, after.refused_rollback),
        FailureRow(PLAIN, LINK_ADD, failures.OLD_LINK, after.refused_rollback),
        FailureRow(PMXCFS, LINK_MOVE, failures.OLD_INTERFACE_OF_TRES, after.held_accept),
        FailureRow(PMXCFS, LINK_ADD, failures.OLD_CABLE_OF_DOS, after.refused_force),
        FailureRow(PMXCFS, LINK_ADD, failures.OLD_LINK, after.unverified),
    ]


def rows_of_partial_views() -> list[Row]:
    """Returns the rows in which a guard needs to know what the others see, or have done."""
    path, pause = failures.OLD_PATH, failures.PAUSE_OF_TRES
    return [
        FailureRow(PMXCFS, LINK_ADD, path, after.shared_killed),
        FailureRow(PACEMAKER, changes.LINK_ADD_ON_THREE_NODES, path, after.shared_mend),
        FailureRow(PMXCFS, LINK_MOVE, path, after.shared_mend),
        FailureRow(PLAIN, LINK_ADD, path, after.shared_flap),
        FailureRow(PMXCFS, LINK_ADD, pause, after.keep),
        FailureRow(PLAIN, TIMER, pause, after.keep_at_once),
    ]


def rows_of_dead_nodes() -> list[Row]:
    dos, tres = failures.CRASH_OF_DOS, failures.CRASH_OF_TRES
    return [
        FailureRow(PMXCFS, LINK_ADD, tres, after.held_mend),
        FailureRow(PMXCFS, changes.EXTRA_VOTE, dos, after.held_mend),
        FailureRow(PACEMAKER, changes.DEVICE_ADD, dos, after.held_mend),
        FailureRow(PACEMAKER, changes.TWO_NODE, dos, after.held_keep),
        FailureRow(PMXCFS, changes.DEVICE_ADD, dos, after.refused_keep),
        FailureRow(PACEMAKER, changes.EXTRA_VOTE, dos, after.refused_rollback),
        FailureRow(PACEMAKER, changes.NODE_ADD, dos, after.held_confirm),
        FailureRow(PACEMAKER, changes.NODE_ADD, dos, after.refused_keep),
        FailureRow(PACEMAKER, changes.THIRD_NODE_REMOVE, dos, after.held_confirm),
        FailureRow(PMXCFS, changes.FOURTH_NODE_REMOVE, tres, after.refused_rollback),
        FailureRow(PACEMAKER, changes.DEVICE_REMOVE, dos, after.held_mend),
        FailureRow(PACEMAKER, changes.DEVICE_REMOVE, dos, after.refused_rollback),
        FailureRow(PACEMAKER, changes.DEVICE_SETUP, dos, after.open_job),
        FailureRow(PMXCFS, CIPHER, tres, after.slow_disk),
        FailureRow(PLAIN, CIPHER, tres, after.rollback),
    ]


def rows_of_splits() -> list[Row]:
    dos, tres = failures.SPLIT_OF_DOS, failures.SPLIT_OF_TRES
    return [
        FailureRow(PMXCFS, changes.EXTRA_VOTE, dos, after.held_keep),
        FailureRow(PLAIN, CIPHER, tres, after.keep),
        FailureRow(PMXCFS, changes.DEVICE_ADD, dos, after.held_mend),
        FailureRow(PLAIN, changes.NODE_ADD, dos, after.held_for_member),
        FailureRow(PMXCFS, changes.FOURTH_NODE_REMOVE, tres, after.held_mend),
        FailureRow(PMXCFS, changes.MAJORITY, failures.SPLIT_OF_TWO, after.one_quorum),
        FailureRow(PLAIN, changes.LMS_DEVICE_ADD, failures.SPLIT_OF_TWO, after.one_quorum),
        FailureRow(PMXCFS, changes.LMS_DEVICE_ADD, failures.SPLIT_OF_TWO, after.one_quorum),
        FailureRow(PMXCFS, changes.TWO_NODE, dos, after.split_brain),
        FailureRow(PLAIN, changes.DEVICE_REMOVE, dos, after.split_brain),
    ]


def rows_of_protection() -> list[Row]:
    """Returns the rows in which the deadline must protect the operator, and its one exception."""
    tres = failures.CRASH_OF_TRES
    return [
        FailureRow(PMXCFS, LINK_ADD, failures.LOCK_OUT, after.deadline),
        FailureRow(PLAIN, changes.NODE_ADD, failures.LOCK_OUT, after.held_for_member),
        FailureRow(PMXCFS, LINK_MOVE, failures.NOTHING, after.deadline),
        FailureRow(PLAIN, LINK_MOVE, failures.NEW_CABLES, after.reunited),
        FailureRow(PMXCFS, LINK_MOVE, failures.NEW_CABLES, after.reunited),
        FailureRow(PLAIN, changes.FOURTH_NODE_ADD, tres, after.quorum_lost),
        FailureRow(PMXCFS, changes.NEEDED_VOTE, tres, after.quorum_lost),
        FailureRow(PACEMAKER, changes.NEEDED_VOTE, tres, after.quorum_lost),
        FailureRow(PMXCFS, changes.DEVICE_REMOVE, failures.NOTHING, after.deadline),
        FailureRow(PACEMAKER, changes.DEVICE_REMOVE, failures.NOTHING, after.rollback),
    ]


def all_rows() -> list[Row]:
    # The long rows come first, so that all labs are busy until the end.
    return [
        *rows_of_second_events(),
        *rows_of_partial_views(),
        *rows_of_dead_links(),
        *rows_of_dead_nodes(),
        *rows_of_splits(),
        *rows_of_protection(),
        *rows_of_endings(),
    ]
