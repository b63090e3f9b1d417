"""The ways in which a change ends after a failure. Each returns when the change is over."""

from __future__ import annotations

import time
from typing import Callable

from hand_edits.cluster import Fault

from . import services
from .cluster import PACEMAKER, PMXCFS, wait_until
from .drill import DEADLINE, LONG_DEADLINE, SECONDS_OF_GRACE, SECONDS_OF_HOLD, Drill
from .failures import CRASH_OF_DOS, CRASH_OF_TRES, NEW_CABLES, OLD_PATH, Split
from .holds import Hold
from .judge import Snapshot
from .timeline import Excuse

FailureEnding = Callable[[Drill], None]

# Longer than a partition without quorum waits for a rollback file, and shorter than one with it.
SECONDS_OF_SLOW_DISK = 5
SECONDS_TO_REJOIN = 20
# By then the guards are at work on a change that its command has left.
SECONDS_TO_TAKE_OVER = 5
PORT_OF_QNETD = 5403
FAULTS_REMAIN = 5
SECONDS_OF_OUTAGE = 12
# The deadline that a job sets for its own change.
SECONDS_OF_JOB = 180

# The rollback is unsafe or has no purpose, and the deadline passes.


def held_mend(drill: Drill) -> None:
    hold_past_deadline(drill)
    mend_and_await_rollback(drill)


def held_confirm(drill: Drill) -> None:
    hold_past_deadline(drill)
    mend_and_await_links(drill)
    drill.operator.run("confirm").await_exit(0)
    drill.await_commit()


def held_accept(drill: Drill) -> None:
    """The operator confirms while the old network is still dead."""
    hold_past_deadline(drill)
    drill.operator.run("confirm").await_exit(0)
    mend_and_await_links(drill)
    drill.await_commit()


def held_reboot(drill: Drill) -> None:
    """tres loses power during the hold, and boots after the last deadline that it has recorded."""
    hold_past_deadline(drill)
    drill.excuse(Excuse(CRASH_OF_TRES.absent))
    drill.operator.note("tres loses power")
    CRASH_OF_TRES.strike(drill.cluster)
    time.sleep(SECONDS_OF_HOLD)
    drill.operator.note("tres boots")
    CRASH_OF_TRES.mend(drill.cluster)
    drill.await_return()
    time.sleep(SECONDS_OF_GRACE)
    drill.require_change()
    mend_and_roll_back(drill)


def held_outage(drill: Drill) -> None:
    """The new network fails too, for some seconds."""
    hold_past_deadline(drill)
    excuses = drill.excuse_isolation()
    drill.operator.note("the new network fails")
    NEW_CABLES.strike(drill.cluster)
    time.sleep(SECONDS_OF_OUTAGE)
    NEW_CABLES.mend(drill.cluster)
    services.await_one_partition(drill.cluster)
    time.sleep(SECONDS_OF_GRACE)
    for excuse in excuses:
        excuse.end()
    drill.require_change()
    mend_and_roll_back(drill)


def held_rescue(drill: Drill) -> None:
    """The new network fails too, for good, and the operator moves link 0 to a third one."""
    hold_past_deadline(drill)
    drill.excuse_isolation()
    cluster = drill.cluster
    NEW_CABLES.strike(cluster)
    wait_until(
        lambda: not any(cluster.partition(node).is_quorate for node in cluster.running),
        "a node keeps its quorum",
        pause=0.5,
    )
    # Its result names link 1, which stays dead.
    drill.operator.run("link move 0 --network 10.10.2.0/24 --yes").await_exit(0, FAULTS_REMAIN)
    drill.await_return()
    drill.await_end_of_guards()


def held_qnetd_restart(drill: Drill) -> None:
    """The survivor needs the vote of the device, and loses it for some seconds."""
    hold_past_deadline(drill)
    cluster = drill.cluster
    excuse = drill.timeline.expect(Excuse(inquorate=frozenset(drill.survivors)))
    cluster.lab("stop", "qnetd")
    wait_until(lambda: not cluster.partition("uno").is_quorate, "uno keeps its quorum", pause=0.5)
    time.sleep(SECONDS_OF_OUTAGE)
    cluster.lab("start", "qnetd")
    wait_until(lambda: cluster.partition("uno").is_quorate, "uno gets no quorum", pause=0.5)
    excuse.end()
    drill.require_change()
    mend_and_roll_back(drill)


def held_fenced(drill: Drill) -> None:
    """dos is cut off and fenced, and boots before its deadline while it is still cut off."""
    drill.change(2 * DEADLINE)
    drill.strike()
    fence_and_pass_deadline(drill)
    mend_and_await_links(drill)
    drill.operator.run("confirm").await_exit(0)
    drill.await_commit()


def job_fenced(drill: Drill) -> None:
    """The same happens to dos as soon as a job has started tres."""
    cluster = drill.cluster
    for name in "corosync.conf", "authkey":
        cluster.path("tres", f"etc/{name}").unlink()
    command = drill.operator.run(f"{drill.operator.change.command} --yes")
    wait_until(lambda: "tres" in cluster.partition("uno").members, "tres does not join")
    drill.deadline = time.monotonic() + SECONDS_OF_JOB
    cluster.running.append("tres")
    drill.changed = Snapshot(cluster.file("uno"), {})
    drill.strike()
    wait_until(command.has_exited, "the job does not give up")
    drill.operator.run("status").await_output("its change will be rolled back")
    fence_and_pass_deadline(drill)
    mend_and_await_links(drill)
    time.sleep(SECONDS_OF_HOLD + SECONDS_OF_GRACE)
    drill.require_hold_everywhere()
    drill.changed = drill.judge.snapshot()
    drill.operator.run("recover --yes").await_exit(0)
    drill.await_commit()


def held_for_member(drill: Drill) -> None:
    """The rollback would remove a member, so only the operator can end the change."""
    hold_past_deadline(drill)
    drill.operator.run("status").await_output("corosync-edit confirm")
    mend_and_await_links(drill)
    time.sleep(SECONDS_OF_HOLD + SECONDS_OF_GRACE)
    drill.require_hold_everywhere()
    drill.operator.run("confirm").await_exit(0)
    drill.await_commit()


def held_keep(drill: Drill) -> None:
    hold_past_deadline(drill)
    force_confirmation(drill)
    mend_and_await_commit(drill)


# Only some of the guards can see that the rollback is unsafe.


def shared_mend(drill: Drill) -> None:
    hold_past_deadline(drill)
    drill.require_hold_in_reports()
    mend_and_await_prompt_rollback(drill)


def shared_flap(drill: Drill) -> None:
    """The path works for a while, so that the guards withdraw their signals, and fails again."""
    hold_past_deadline(drill)
    mend_and_await_links(drill)
    time.sleep(SECONDS_OF_OUTAGE)
    drill.operator.run("status").await_output("will be rolled back")
    drill.deadline = time.monotonic() + SECONDS_OF_HOLD - SECONDS_OF_OUTAGE
    drill.strike()
    drill.pass_deadline()
    drill.require_change()
    mend_and_roll_back(drill)


def shared_killed(drill: Drill) -> None:
    """The guards that signal are killed, and the deadline that they have moved passes."""
    hold_past_deadline(drill)
    for node in OLD_PATH.ends:
        drill.kill_guard(node)
    time.sleep(SECONDS_OF_HOLD + SECONDS_OF_GRACE)
    drill.require_change()
    mend_and_await_prompt_rollback(drill)


# The rollback would do harm, and the operator asks for it.


def refused_rollback(drill: Drill) -> None:
    refuse_rollback(drill)
    mend_and_roll_back(drill)


def refused_keep(drill: Drill) -> None:
    refuse_rollback(drill)
    force_confirmation(drill)
    mend_and_await_commit(drill)


def refused_force(drill: Drill) -> None:
    """The printed command rolls back, and costs dos, whose old cable is out."""
    forced = refuse_rollback(drill)
    drill.excuse(Excuse(frozenset(["dos"])))
    drill.operator.run(forced).await_exit(0)
    drill.judge.await_original_files()
    mend_and_await_rollback(drill)


def ctrl_c_rollback(drill: Drill) -> None:
    command = drill.change(LONG_DEADLINE)
    drill.strike()
    command.interrupt()
    wait_until(command.has_exited, "Ctrl-C does not end the command")
    drill.require_change()
    drill.advice(command, "rollback")
    mend_and_roll_back(drill)


def unverified(drill: Drill) -> None:
    """The failure comes before a change without --confirm-within is verified."""
    with drill.operator.loaded() as command:
        drill.changed = drill.judge.snapshot()
        drill.await_links()
        drill.strike()
    command.await_exit(0)
    drill.require_change()
    mend_and_await_links(drill)
    drill.await_commit()


def open_job(drill: Drill) -> None:
    """dos fails while a job waits for its corosync-qdevice. uno needs the vote of its own."""
    cluster = drill.cluster
    with drill.operator.loaded() as command:
        cluster.lab("filter", f'iifname "dos-*" tcp dport {PORT_OF_QNETD} drop')
    wait_until(lambda: cluster.has_vote_of_device("uno"), "the device does not vote", pause=0.5)
    drill.changed = drill.judge.snapshot()
    drill.strike()
    cluster.lab("filter")
    wait_until(command.has_exited, "the job does not give up")
    drill.require_change()
    mend_and_await_links(drill)
    drill.operator.run("recover --back --yes").await_exit(0)
    drill.await_rollback()


# The network splits, and the other side can be quorate too.


def one_quorum(drill: Drill) -> None:
    """The other side would be quorate with the old file, so both sides keep the new one."""
    hold_past_deadline(drill)
    drill.require_hold_everywhere()
    mend_and_await_rollback(drill)


def split_brain(drill: Drill) -> None:
    """Both sides are quorate with the new file, as they would be after "confirm"."""
    drill.excuse(Excuse(allows_split_brain=True))
    hold_past_deadline(drill)
    drill.require_hold_everywhere()
    mend_and_await_rollback(drill)


# The rollback does no harm.


def deadline(drill: Drill) -> None:
    drill.change(DEADLINE)
    drill.strike()
    roll_back_by_deadline(drill)
    mend_and_await_rollback(drill)


def rollback(drill: Drill) -> None:
    """A node that has crashed boots long before its deadline."""
    drill.change(LONG_DEADLINE)
    drill.strike()
    drill.operator.run("rollback").await_exit(0)
    await_rollback_of_survivors(drill)
    mend_and_await_rollback(drill)


def keep(drill: Drill) -> None:
    """The operator keeps the change without a node, whose deadline then passes."""
    drill.change(2 * DEADLINE)
    drill.strike()
    force_confirmation(drill)
    drill.pass_deadline()
    mend_and_await_commit(drill)


def keep_at_once(drill: Drill) -> None:
    """The same without a plain "confirm", whose wait for a paused machine would use up the time."""
    drill.change(2 * DEADLINE)
    time.sleep(SECONDS_TO_TAKE_OVER)
    drill.strike()
    drill.operator.run("confirm --force members").await_exit(0)
    drill.pass_deadline()
    mend_and_await_commit(drill)


def quorum_lost(drill: Drill) -> None:
    """The survivors have quorum only with the old file."""
    drill.change(DEADLINE)
    until_rollback = drill.timeline.expect(Excuse(inquorate=frozenset(drill.survivors)))
    drill.strike()
    roll_back_by_deadline(drill)
    until_rollback.end()
    mend_and_await_rollback(drill)


def reunited(drill: Drill) -> None:
    """All nodes are alone, and only the old network can bring them together."""
    # On Proxmox VE the guards don't wait for the deadline.
    drill.change(LONG_DEADLINE if drill.cluster.stack == PMXCFS else DEADLINE)
    drill.excuse_isolation()
    drill.strike()
    drill.cluster.await_version(drill.operator.change.last_version + 1, drill.cluster.running)
    drill.await_return()
    drill.judge.await_original_files()
    mend_and_await_rollback(drill)


def slow_disk(drill: Drill) -> None:
    """The guards roll back because a member is lost, and dos writes its rollback file late."""
    version = drill.operator.change.last_version + 1
    hold = Hold(drill.cluster, ["dos"], "writing", version, SECONDS_OF_SLOW_DISK)
    drill.change(LONG_DEADLINE)
    drill.strike()
    await_rollback_of_survivors(drill)
    if not hold.is_reached():
        raise Fault("the disk of dos was not slow")
    mend_and_await_rollback(drill)


# The parts that the endings share.


def hold_past_deadline(drill: Drill) -> None:
    drill.change(DEADLINE)
    drill.strike()
    drill.pass_deadline()
    drill.require_change()


def fence_and_pass_deadline(drill: Drill) -> None:
    drill.operator.note("dos is reset")
    CRASH_OF_DOS.strike(drill.cluster)
    CRASH_OF_DOS.mend(drill.cluster)
    if drill.cluster.stack == PACEMAKER:
        drill.cluster.on("dos", "systemctl", "start", "pacemaker")
    drill.pass_deadline()
    drill.require_hold_everywhere()


def refuse_rollback(drill: Drill) -> str:
    drill.change(LONG_DEADLINE)
    drill.strike()
    return drill.refused("rollback")


def roll_back_by_deadline(drill: Drill) -> None:
    drill.require_rollback_by_deadline()
    await_rollback_of_survivors(drill)


def await_rollback_of_survivors(drill: Drill) -> None:
    cluster = drill.cluster
    nodes = drill.survivors
    wait_until(lambda: all(map(drill.judge.has_original_file, nodes)), "a file was not rolled back")
    cluster.await_version(drill.operator.change.last_version + 1, nodes)
    wait_until(
        lambda: all(cluster.partition(node).is_quorate for node in nodes),
        "the survivors have no quorum after the rollback",
        pause=0.5,
    )


def mend_and_await_links(drill: Drill) -> None:
    drill.mend()
    drill.await_return()
    drill.await_links()


def mend_and_await_rollback(drill: Drill) -> None:
    drill.mend()
    drill.await_return()
    drill.await_rollback()


def mend_and_await_prompt_rollback(drill: Drill) -> None:
    drill.mend()
    drill.require_prompt_rollback()
    drill.await_return()
    drill.await_rollback()


def mend_and_roll_back(drill: Drill) -> None:
    mend_and_await_links(drill)
    drill.operator.run("rollback").await_exit(0)
    drill.await_rollback()


def force_confirmation(drill: Drill) -> None:
    drill.operator.run(drill.refused("confirm")).await_exit(0)


def mend_and_await_commit(drill: Drill) -> None:
    drill.mend()
    if isinstance(drill.failure, Split):
        # If that side has rolled back, it needs the members' file. It joins before that if it can.
        time.sleep(SECONDS_TO_REJOIN)
        drill.operator.run("doctor --fix --yes").await_exit(0)
    drill.await_return()
    drill.await_commit()
