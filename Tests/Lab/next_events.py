"""Plays the ordinary events that follow an edit, for the script "edits".

Each node is stopped and started again, and one cable is cut. Only the daemons are asked.
"""

import re
import time
from typing import NamedTuple

CUT_NODE = "dos"
# A cut that no node has noticed by then counts as survived.
LONGEST_CUT = 90
SECONDS_TO_SETTLE = 2
SECONDS_FOR_DEVICE = 20


class View(NamedTuple):
    """What a daemon says about its partition."""

    ring: str
    members: int
    is_quorate: bool


class Outcome(NamedTuple):
    # The number of nodes whose stop leaves the others quorate.
    survived_stops: int
    # The sizes of the quorate partitions while the cable is cut.
    partitions: list

    def loss_since(self, before):
        """Returns what the events cost that they did not before; None if there is nothing."""
        if self.survived_stops < before.survived_stops:
            return (
                f"the cluster survives the stop of {self.survived_stops} of its nodes, "
                f"and did so for {before.survived_stops}"
            )
        if len(self.partitions) > max(1, len(before.partitions)):
            return f"a cut cable leaves {len(self.partitions)} quorate partitions"
        now, then = (max(outcome.partitions, default=0) for outcome in (self, before))
        if now < then:
            return f"a cut cable leaves {now} quorate nodes, and left {then}"
        return None


def view(cluster, node):
    """Returns None while the daemon is forming a membership, and does not answer."""
    text = cluster.lab("do", node, "timeout", "3", "corosync-quorumtool", "-si", check=False).stdout
    fields = dict(re.findall(r"^(Nodes|Ring ID|Quorate): +(\S+)", text, re.MULTILINE))
    if len(fields) < 3:
        return None
    return View(fields["Ring ID"], int(fields["Nodes"]), fields["Quorate"] == "Yes")


def until(condition, seconds):
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.3)
    return True


def quorate_partitions(cluster, nodes):
    """Returns the sizes of the quorate partitions, once a quorum device has had time to vote."""
    rings = {}

    def look():
        rings.clear()
        views = [view(cluster, node) for node in nodes]
        rings.update({each.ring: each.members for each in views if each and each.is_quorate})
        return all(views) and rings

    time.sleep(SECONDS_TO_SETTLE)
    until(look, SECONDS_FOR_DEVICE if cluster.has_device else SECONDS_TO_SETTLE)
    return sorted(rings.values())


def have_lost_a_member(cluster, nodes):
    views = (view(cluster, node) for node in nodes)
    return all(each and each.members < len(cluster.nodes) for each in views)


def survives_stop(cluster, node, edit):
    others = [other for other in cluster.nodes if other != node]
    cluster.stop(node)
    until(lambda: have_lost_a_member(cluster, others), LONGEST_CUT)
    survives = quorate_partitions(cluster, others) == [len(others)]
    cluster.start(node)
    cluster.check(f"after a restart of {node}", edit)
    return survives


def seconds_to_expel(cluster):
    """Returns the time after which the daemons give up a silent node, with a margin."""
    timers = cluster.lab("do", CUT_NODE, "corosync-cmapctl", "runtime.config.totem").stdout
    milliseconds = re.findall(r"totem\.(?:token|consensus) \(u32\) = (\d+)", timers)
    return min(sum(map(int, milliseconds)) / 1000 + 5, LONGEST_CUT)


def partitions_with_cut_cable(cluster, edit):
    seconds = seconds_to_expel(cluster)
    logged = len(cluster.log())
    cluster.lab("cut", CUT_NODE, "0")
    try:
        until(lambda: have_lost_a_member(cluster, cluster.nodes), seconds)
        partitions = quorate_partitions(cluster, cluster.nodes)
        # With a second link, an expelled node may be back already.
        sizes = re.findall(r"[Mm]embers\[(\d+)\]", cluster.log()[logged:])
        partitions = [min([size, *map(int, sizes)]) for size in partitions]
    finally:
        cluster.lab("mend", CUT_NODE, "0")
    cluster.check("after a cut cable", edit)
    return partitions


def play(cluster, edit):
    """Returns the outcome of all events. At the cut, only one node has read the file at a start."""
    stops = [survives_stop(cluster, CUT_NODE, edit)]
    partitions = partitions_with_cut_cable(cluster, edit)
    stops += [survives_stop(cluster, node, edit) for node in cluster.nodes if node != CUT_NODE]
    return Outcome(sum(stops), partitions)
