"""Compares two observations, and decides whether each difference was asked for and printed."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Iterator

from . import advice
from .files import Keys
from .observation import Observation, facts_of_intact_map
from .operator import Step
from .states import NAMES, State

# A line that announces a change has "a -> b" or a verb of change, or is a line of a diff.
CHANGE = re.compile(r"->|^\s*[-+]\s|\b(add(s|ed)?|remov(e|es|ed)|changes?|turn(s|ed)|no longer)\b")
TOKEN_IN_EFFECT = re.compile(r"in effect: token (\d+) ms -> (\d+) ms")
# Unless the file sets them, corosync computes these timers from the token.
DERIVED_TIMERS = [
    "consensus",
    "token_retransmit",
    "hold",
    "knet_ping_interval",
    "knet_ping_timeout",
]
# corosync makes up these keys when it starts, and a reload removes them.
GENERATED_KEY = re.compile(r"totem\.interface\.\d\.(bindnetaddr|mcastaddr|mcastport)")


@dataclass(frozen=True)
class Difference:
    fact: str
    old: str | None
    new: str | None

    @property
    def kind(self) -> str:
        return self.fact.split()[0]

    @property
    def subject(self) -> str:
        """The nodeid, link number, network or key."""
        return re.split(r" (?:interface\.\d\.)?", self.fact)[-1]

    def __str__(self) -> str:
        return f"{self.fact}: {self.old or 'absent'} -> {self.new or 'absent'}"


def differences(before: Observation, after: Observation, is_fresh: bool) -> list[Difference]:
    """Compares each node with itself. The maps count only if both come from a fresh start."""
    found: list[Difference] = []
    for node in before.facts.keys() & after.facts.keys():
        found += _compare(before.facts[node], after.facts[node])
        if is_fresh:
            old, new = (facts_of_intact_map(each.maps[node]) for each in (before, after))
            found += _compare(old, new)
    return sorted(set(found), key=str)


def _compare(old: Keys, new: Keys) -> Iterator[Difference]:
    for fact in old.keys() | new.keys():
        difference = Difference(fact, old.get(fact), new.get(fact))
        # Other facts come and go with their node or link, which is a difference of its own.
        can_be_absent = difference.kind in ("node", "link", "network")
        if difference.old != difference.new and (can_be_absent or fact in old and fact in new):
            yield difference


class Judge:
    def __init__(self, state: State, steps: list[Step]) -> None:
        self.state = state
        self.steps = steps
        self.writing_steps = [step for step in steps if step.run.has_written]
        self.shown = "\n".join(step.run.shown for step in self.writing_steps)
        self.changes = [line for line in self.shown.splitlines() if CHANGE.search(line)]

    def faults_of_refusals(self) -> Iterator[str]:
        """A state that the daemons determine must not be refused as unknown."""
        if self.state.undetermined:
            return
        for step in self.steps:
            is_refused = step.run.status != 0 and not step.run.has_written
            if is_refused and advice.reason(step.run.output) in ("unknown", "other"):
                yield f"not recovered: '{step.run.command}' is refused without a hazard"
            elif step.opened_rebuilt_file and step is not self.steps[0]:
                yield "not recovered: the operator is asked to complete the rebuilt file"

    def faults_of_differences(self, found: list[Difference]) -> Iterator[str]:
        for difference in found:
            if not self._is_printed(difference):
                yield f"not printed: {difference}"
            elif not self._is_wanted(difference):
                yield f"not recovered: {difference}"

    def faults_of_stated_token(self, before: Observation) -> Iterator[str]:
        """The comparison that the operator sees must begin with the truth."""
        stated = TOKEN_IN_EFFECT.search(self.shown)
        token = before.facts[self.state.home]["timer token"]
        if stated and stated[1] != token:
            yield f"misstated: the token was {token} ms, not {stated[1]} ms"

    @staticmethod
    def faults_of_maps(after: Observation, restarted: Observation) -> Iterator[str]:
        """The map must have every key that a start with the same file gives it."""
        for node, keys in after.maps.items():
            expected = restarted.maps.get(node, {})
            wrong = [
                key
                for key, value in expected.items()
                if keys.get(key) != value and not GENERATED_KEY.fullmatch(key)
            ]
            if wrong:
                yield f"the map is not whole: {NAMES[node]} lacks {', '.join(wrong[:4])}"
                return

    def _is_wanted(self, difference: Difference) -> bool:
        """Without a wish for the drops, only the new setting and the new link may differ."""
        if any(step.wants_drops for step in self.writing_steps):
            return True
        for step in self.writing_steps:
            verb = step.run.command.verb
            if verb == "set" and self._follows_from(self.state.setting[0], difference):
                return True
            has_new_link = verb in ("link", "apply", "edit") and not step.opened_rebuilt_file
            if has_new_link and self._belongs_to_new_link(difference):
                return True
        return False

    def _follows_from(self, key: str, difference: Difference) -> bool:
        if key == f"totem.{difference.subject}":
            return True
        return key == "totem.token" and self._is_derived(difference)

    def _belongs_to_new_link(self, difference: Difference) -> bool:
        if difference.fact == "network 10.10.0":
            return self.state.moves_link
        return difference.kind in ("link", "network") and difference.old is None

    def _is_derived(self, difference: Difference) -> bool:
        if difference.kind != "timer" or difference.subject not in DERIVED_TIMERS:
            return False
        return f"totem.{difference.fact.split()[1]}" not in self.state.original

    def _is_printed(self, difference: Difference) -> bool:
        if difference.fact == "timer token":
            # If the program states the timeouts, they must be the true ones.
            stated = TOKEN_IN_EFFECT.findall(self.shown)
            if stated:
                return (stated[0][0], stated[-1][1]) == (difference.old, difference.new)
        pattern = re.compile(self._words_for(difference))
        return any(pattern.search(line) for line in self.changes)

    def _words_for(self, difference: Difference) -> str:
        """Returns a pattern for the words with which a change line names the difference."""
        subject = re.escape(difference.subject)
        node_removed = r"node .*removed|remove.* node|^\s*-\s.*nodeid"
        if self._is_derived(difference):
            return rf"\b{subject}\b|\btoken(_coefficient|_retransmits_before_loss_const)?\b"
        if difference.fact == "timer token":
            return r"\btoken(_coefficient)?\b"
        if difference.kind == "encryption":
            return r"crypto_cipher|crypto_hash|secauth|(?i:encrypt)"
        if difference.kind in ("node", "name"):
            return rf"node.*\b{NAMES[int(difference.subject)]}\b|nodeid:? {subject}\b"
        if difference.kind == "votes":
            return r"quorum_votes"
        if difference.fact == "expected votes":
            return rf"expected.votes|quorum_votes|quorum.device|{node_removed}"
        if difference.kind == "device" or difference.fact == "flag device":
            return r"\bq?device\b"
        if (
            difference.fact == "flag wait_for_all"
            and "quorum.wait_for_all" not in self.state.original
        ):
            return r"wait_for_all|two_node"
        if difference.subject.startswith("auto_tie_breaker"):
            # votequorum turns it off in a cluster with an odd number of votes.
            return rf"auto_tie_breaker|{node_removed}"
        if difference.kind == "link":
            return rf"link {subject}\b|ring{subject}_addr"
        if difference.kind == "network":
            link = difference.subject[-1]
            return rf"{subject}\." if difference.new else rf"{subject}\.|link {link}\b"
        if difference.fact == "active link":
            return r"priority|active link"
        return rf"\b{subject}\b"
