"""Compares the text of "doctor --since" with what happened. It reads no log."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime

from .events import Truth

DATE = r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d"
# The text has whole seconds, and corosync measures a pause from the last tick of a timer before it.
SECONDS_TOO_EARLY = 2.5
HIDDEN = "hidden"

# The headlines that are true of each cause. A list of possibilities must have the true one.
CAUSES = {
    "network": r"went down while the nodes were running.*cable.*switch.*firewall",
    "pause": r"was paused",
    "kill": r"without a shutdown.*killed",
    "reset": r"without a shutdown.*reset",
    "stop": r"was stopped$",
    "our restart": r'was stopped by ".*restart',
    "fence": r"^Pacemaker fenced \w+.*: one failed there",
}


@dataclass
class Told:
    """An incident in the text."""

    time: float
    headline: str
    results: list[str]

    def is_during(self, truth: Truth) -> bool:
        return truth.start - SECONDS_TOO_EARLY <= self.time <= truth.end


def parse(text: str) -> list[Told]:
    incidents: list[Told] = []
    for line in text.splitlines():
        times = [datetime.fromisoformat(date).timestamp() for date in re.findall(DATE, line)]
        headline = re.fullmatch(f"{DATE} (.*)", line)
        result = re.fullmatch(r"  \d\d:\d\d:\d\d (.*)", line)
        if headline:
            incidents.append(Told(times[0], headline[1], []))
        elif result:
            incidents[-1].results.append(result[1])
        elif line.startswith("  this happened"):
            first = incidents[-1]
            incidents += [Told(time, first.headline, first.results) for time in times]
    return incidents


def subjects(pattern: str, lines: list[str], nodes: list[str]) -> list[str]:
    """Returns the nodes that the pattern's group names, once for each line that matches."""
    named = []
    for line in lines:
        match = re.search(pattern, line)
        if match:
            words = re.findall(r"\w+", match[1])
            named += [node for node in nodes if node in words or "all nodes" in match[1]]
    return named


def faults(truth: Truth, incidents: list[Told], nodes: list[str]) -> list[str]:
    told = [incident for incident in incidents if incident.is_during(truth)]
    headlines = [incident.headline for incident in told]
    if truth.cause is None:
        return [f"invented: {headline}" for headline in headlines]
    lines = headlines + [result for incident in told for result in incident.results]
    found = [
        f"wrong cause: {headline}"
        for headline in headlines
        if not re.search(CAUSES[truth.cause], headline) or "probably" in headline
    ]
    ended = subjects(r"(.*) (was stopped|\w+ without a shutdown)", lines, nodes)
    blamed = subjects(r"([^:;]*)", headlines, nodes)
    if set(blamed + ended) != truth.nodes or len(blamed) != len(set(blamed)):
        found.append(f"told of {blamed}, and not once of each of {sorted(truth.nodes)}")
    links = {link for line in lines for link in re.findall(r"link (\d)", line)}
    found += [f"invented: link {link}" for link in links - truth.links]
    if truth.left and any("no member had left" in line for line in lines):
        found.append("invented: no member had left")

    left = ended + subjects(r"(.*) left the cluster", lines, nodes)
    left += subjects(r"the cluster split into (.*)", lines, nodes)
    lost_quorum = set(subjects(r"(.*) lost quorum", lines, nodes)) - truth.may_have_lost_quorum
    fenced = subjects(r"Pacemaker fenced (\w+)", lines, nodes)
    for loss, real, said in [
        ("left", truth.left, set(left)),
        ("lost quorum", truth.lost_quorum, lost_quorum),
        ("was fenced", truth.fenced, set(fenced)),
    ]:
        found += [f"{HIDDEN}: {node} {loss}" for node in sorted(real - said)]
        found += [f"invented: {node} {loss}" for node in sorted(said - real)]
    return found


def invented(truths: list[Truth], incidents: list[Told]) -> list[Told]:
    """Returns the incidents at whose time nothing happened."""
    return [told for told in incidents if not any(map(told.is_during, truths))]
