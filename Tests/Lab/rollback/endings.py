"""The ways in which a change ends in a rollback. Each returns when its fault is over."""

from __future__ import annotations

import time
from typing import Callable, ContextManager

from hand_edits.cluster import Fault

from .cluster import version_in, wait_until
from .holds import Hold
from .operator import Command, Operator

Ending = Callable[[Operator], None]

LONG_DEADLINE = 600
SHORT_DEADLINE = 5
# After the loss of a member, the nodes wait only 2 s for each other's rollback files.
DELAY_AFTER_LOSS = 0.5
# Exit statuses.
ROLLED_BACK, UNCERTAIN = 4, 5
SSH_OF_DOS = ['iifname "dos-*" tcp sport 22 drop', 'oifname "dos-*" tcp dport 22 drop']


def rollback(operator: Operator) -> None:
    slow_down_dos(operator, operator.change.last_version)
    command = operator.unconfirmed(LONG_DEADLINE)
    operator.run("rollback").await_exit(0)
    await_undo_of_steps(operator, command)


def deadline(operator: Operator) -> None:
    slow_down_dos(operator, operator.change.last_version)
    await_undo_of_steps(operator, operator.unconfirmed(SHORT_DEADLINE))


def ctrl_c_written(operator: Operator) -> None:
    press_ctrl_c(operator, operator.written())


def ctrl_c_loaded(operator: Operator) -> None:
    press_ctrl_c(operator, operator.loaded())


def kill_written(operator: Operator) -> None:
    kill(operator, operator.written())


def kill_loaded(operator: Operator) -> None:
    # Without a deadline, the guards would keep a file that all nodes run.
    kill(operator, operator.loaded(options=f"--confirm-within {SHORT_DEADLINE}s"))


def ssh_written(operator: Operator) -> None:
    drop_packets(operator, operator.written(), SSH_OF_DOS)


def ssh_loaded(operator: Operator) -> None:
    drop_packets(operator, operator.loaded(), SSH_OF_DOS)


def network_written(operator: Operator) -> None:
    """Link 0 and ssh die, while the files on disk lack link 1, which now carries the cluster."""
    drop_packets(operator, operator.written(), ["ip saddr { 10.10.0.0/24, 10.10.8.0/24 } drop"])


def stop_rollback(operator: Operator) -> None:
    slow_down_dos(operator, operator.change.last_version, DELAY_AFTER_LOSS)
    operator.unconfirmed(LONG_DEADLINE)
    take_tres_down(operator, "stop")
    operator.run("rollback").await_exit(0, UNCERTAIN)


def stop_waiting(operator: Operator) -> None:
    """On Proxmox VE, the guards roll back as soon as a member is lost."""
    slow_down_dos(operator, operator.change.last_version, DELAY_AFTER_LOSS)
    operator.unconfirmed(LONG_DEADLINE)
    take_tres_down(operator, "stop")


def crash_written(operator: Operator) -> None:
    crash_tres(operator, operator.written())


def crash_loaded(operator: Operator) -> None:
    crash_tres(operator, operator.loaded())


def stuck_rollback(operator: Operator) -> None:
    """The disk of tres hangs while the guards roll back."""
    operator.unconfirmed(LONG_DEADLINE)
    hold = Hold(operator.cluster, ["tres"], "writing", operator.change.last_version + 1)
    operator.run("rollback")
    await_reload_without_tres(operator, hold)


def stuck_ctrl_c(operator: Operator) -> None:
    """The disk of tres hangs while the command rolls back."""
    hold = Hold(operator.cluster, ["tres"], "writing", operator.change.last_version + 1)
    with operator.loaded() as command:
        command.press_ctrl_c()
    await_reload_without_tres(operator, hold)


def late_links(operator: Operator) -> None:
    """A move is rolled back, and its temporary links between dos and tres come up 4 s late."""
    cluster = operator.cluster
    version = operator.change.last_version
    with operator.loaded(version, f"--confirm-within {SHORT_DEADLINE}s") as command:
        # The last step has just removed these links.
        cluster.lab("filter", 'iifname "dos-*" oifname "tres-*" udp dport 5406-5407 drop')
    cluster.await_version(version + 1, cluster.nodes)
    time.sleep(4)
    cluster.lab("filter")
    operator.note("the temporary links work")
    await_undo_of_steps(operator, command)


# The parts that the endings share.


def slow_down_dos(operator: Operator, version: int, seconds: float = 1) -> None:
    """Delays the rollback file of dos, so that a reload that does not wait for it is too early."""
    Hold(operator.cluster, ["dos"], "writing", version + 1, seconds)


def press_ctrl_c(operator: Operator, moment: ContextManager[Command]) -> None:
    slow_down_dos(operator, operator.change.struck_version)
    with moment as command:
        command.press_ctrl_c()
        operator.note("Ctrl-C")
    command.await_exit(ROLLED_BACK)
    recover_series(operator)


def kill(operator: Operator, moment: ContextManager[Command]) -> None:
    slow_down_dos(operator, operator.change.struck_version)
    with moment as command:
        command.kill()
        operator.note("SIGKILL")
    operator.cluster.await_version(operator.change.struck_version + 1, operator.cluster.nodes)
    recover_series(operator)


def drop_packets(operator: Operator, moment: ContextManager[Command], rules: list[str]) -> None:
    """Drops packets from that moment until all nodes have rolled back."""
    cluster = operator.cluster
    with moment as command:
        cluster.lab("filter", *rules)
        operator.note("; ".join(rules))
    cluster.await_version(operator.change.struck_version + 1, cluster.nodes)
    cluster.lab("filter")
    operator.note("the network works again")
    command.await_exit(ROLLED_BACK, UNCERTAIN)
    recover_series(operator)


def crash_tres(operator: Operator, moment: ContextManager[Command]) -> None:
    with moment as command:
        take_tres_down(operator, "crash")
    command.await_exit(ROLLED_BACK, UNCERTAIN)


def take_tres_down(operator: Operator, verb: str) -> None:
    cluster = operator.cluster
    cluster.running.remove("tres")
    operator.note(f"{verb} tres")
    # With pmxcfs connected, corosync now and then hangs as it exits.
    cluster.lab(verb, "tres", "--timeout=10", check=False)
    if verb == "stop":
        wait_until(lambda: operator.judge.count_in_log("uno", "left: 3") > 0, "tres has not left")


def await_reload_without_tres(operator: Operator, hold: Hold) -> None:
    cluster = operator.cluster
    version = operator.change.last_version
    wait_until(hold.is_reached, "tres has not tried to write its rollback file")
    operator.note("the disk of tres hangs")
    cluster.await_version(version + 1, ["uno", "dos"])
    if version_in(cluster.file("tres")) != version:
        raise Fault("tres has written its rollback file despite the hold")
    hold.release()
    operator.note("uno and dos have reloaded; the disk of tres works again")


def await_undo_of_steps(operator: Operator, command: Command) -> None:
    """The command of an unconfirmed series must undo all steps before it exits."""
    if not operator.change.is_series:
        return
    command.await_exit(ROLLED_BACK)
    if not all(map(operator.judge.has_original_file, operator.cluster.nodes)):
        raise Fault("the command exited before all steps were undone")


def recover_series(operator: Operator) -> None:
    """An interrupted series keeps its earlier steps until the operator rolls them back."""
    if operator.change.is_series:
        operator.run("recover --back --yes").await_exit(0)
