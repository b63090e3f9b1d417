"""Asks the daemons and listens to the wire. Nothing here reads a file or runs corosync-edit."""

from __future__ import annotations

import re
import subprocess
import sys
from collections import Counter
from dataclasses import dataclass
from pathlib import Path

from . import files
from .cluster import LAB, Cluster, Fault, on_each, wait_until
from .files import Keys
from .states import NAMES

QUORUM_FLAGS = {
    "2Node": "two_node",
    "WaitForAll": "wait_for_all",
    "LastManStanding": "last_man_standing",
    "AutoTieBreaker": "auto_tie_breaker",
    "Qdevice": "device",
}
# One random packet in millions looks like clear text.
FEWEST_CLEAR_PACKETS = 3


@dataclass
class Observation:
    # For each member, what it uses: "timer token", "node 3", "link 1", "flag two_node" and so on.
    facts: dict[int, Keys]
    # For each member, the keys of its map that come from the file.
    maps: dict[int, Keys]


class Sniffer:
    """Listens on the NICs of a node from now on."""

    def __init__(self, cluster: Cluster, node: int) -> None:
        command = [sys.executable, "-IS", str(Path(__file__).with_name("sniffer.py"))]
        self.process = subprocess.Popen(
            cluster.ways[node] + command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        assert self.process.stdout
        self.process.stdout.readline()

    def saw_clear_text(self) -> bool:
        """Stops listening."""
        counts = [int(count) for count in self.process.communicate()[0].split()]
        if not any(counts):
            raise Fault("no packets on the wire")
        return counts[0] >= FEWEST_CLEAR_PACKETS


def observe(cluster: Cluster, members: list[int]) -> Observation:
    """Returns what the members use; raises a Fault unless they are one quorate cluster."""
    home = cluster.state.home
    for node in members:
        _wait_for_links(cluster, node, members)
    earlier = _statistics(cluster, home)
    sniffer = Sniffer(cluster, home)
    try:
        on_each(members, lambda node: _exchange_messages(cluster, node, len(members)))
    finally:
        is_clear = sniffer.saw_clear_text()
    maps = on_each(members, lambda node: _keys(cluster.shell(node, "corosync-cmapctl")))
    facts = on_each(members, lambda node: _facts(cluster, node, maps[node]))
    facts[home].update(_traffic(earlier, _statistics(cluster, home), members, home))
    facts[home]["encryption on the wire"] = "off" if is_clear else "on"
    sections = ["totem", "nodelist", "quorum", "logging"]
    return Observation(facts, {node: files.below(maps[node], sections) for node in members})


def configured_nodes(cluster: Cluster, node: int) -> set[int]:
    """Returns the nodes that knet has on a node, whether or not they are online."""
    return {peer for peer, _ in _links(_statistics(cluster, node), "enabled")} | {node}


def facts_of_intact_map(keys: Keys) -> Keys:
    """Returns what only the map tells. It is true of a daemon that has never refused a reload."""
    has_secauth = keys.get("totem.secauth") == "on"
    facts = {
        "encryption cipher": keys.get("totem.crypto_cipher", "aes256" if has_secauth else "none"),
        "encryption hash": keys.get("totem.crypto_hash", "sha256" if has_secauth else "none"),
    }
    for name in ("host", "algorithm"):
        facts[f"device {name}"] = keys.get(f"quorum.device.net.{name}", "none")
    for key, nodeid in keys.items():
        if key.endswith(".nodeid"):
            facts[f"name {nodeid}"] = keys.get(key.replace(".nodeid", ".name"), "none")
    return facts


def _keys(output: str) -> Keys:
    return dict(re.findall(r"^(\S+) \(\w+\) = (.*)$", output, re.MULTILINE))


def _statistics(cluster: Cluster, node: int) -> Keys:
    return _keys(cluster.shell(node, "corosync-cmapctl -m stats stats.knet."))


def _links(statistics: Keys, counter: str) -> dict[tuple[int, int], int]:
    """Returns a counter for each node and link number."""
    counts = {}
    for key, value in statistics.items():
        match = re.fullmatch(rf"stats\.knet\.node(\d+)\.link(\d)\.{counter}", key)
        if match:
            counts[int(match[1]), int(match[2])] = int(value)
    return counts


def _wait_for_links(cluster: Cluster, node: int, members: list[int]) -> None:
    def are_connected() -> bool:
        links = _links(_statistics(cluster, node), "connected")
        return all(is_up for (peer, _), is_up in links.items() if peer in members and peer != node)

    wait_until(are_connected, f"{NAMES[node]} has a link that is down")


def _exchange_messages(cluster: Cluster, node: int, count: int) -> None:
    try:
        cluster.shell(node, f"exec '{LAB.with_name('exchange')}' {node} {count}")
    except Fault as fault:
        raise Fault(f"{NAMES[node]} is not in a quorate cluster of {count} nodes") from fault


def _facts(cluster: Cluster, node: int, keys: Keys) -> Keys:
    facts = _votes(cluster, node)
    facts["flag auto_tie_breaker_node"] = keys.get("runtime.votequorum.atb_type", "0")
    links = {(peer, link) for peer, link in _links(_statistics(cluster, node), "enabled")}
    for peer, link in links:
        facts[f"node {peer}"] = "configured"
        # The link of a node to itself always has the number 0.
        if peer != node:
            facts[f"link {link}"] = "configured"
    for network in re.findall(r"(10\.10\.\d+)\.\d+:54", cluster.shell(node, "ss -Hlun")):
        facts[f"network {network}"] = "used"
    for key, value in files.below(keys, ["runtime.config.totem"]).items():
        name = key[len("runtime.config.totem.") :]
        # The timers of a removed link stay in the map.
        link_of_timer = re.match(r"interface\.(\d)", name)
        if not link_of_timer or f"link {link_of_timer[1]}" in facts:
            facts[f"timer {name}"] = value
    return facts


def _votes(cluster: Cluster, node: int) -> Keys:
    def status() -> str:
        return cluster.shell(node, "corosync-quorumtool -s", check=False)

    output = status()
    if re.search(r"\bN[AV],", output):
        wait_until(lambda: not re.search(r"\bN[AV],", status()), "the device does not vote")
        output = status()
    fields = dict(re.findall(r"^([A-Z][\w ]+): +(.*)$", output, re.MULTILINE))
    if "Expected votes" not in fields:
        raise Fault(f"{NAMES[node]} has no votequorum")
    facts = {"expected votes": fields["Expected votes"]}
    for flag, option in QUORUM_FLAGS.items():
        facts[f"flag {option}"] = "on" if flag in fields["Flags"].split() else "off"
    for nodeid, votes in re.findall(r"^ +([1-9]) +(\d+) ", output, re.MULTILINE):
        facts[f"votes {nodeid}"] = votes
    return facts


def _traffic(earlier: Keys, later: Keys, members: list[int], home: int) -> Keys:
    """Returns what the packets between two readings of the statistics show."""
    signed = "stats.knet.handle.tx_crypt_packets"
    facts = {"encryption or signing": "on" if later[signed] != earlier[signed] else "off"}
    sent_before = _links(earlier, "tx_data_packets")
    sent: Counter[int] = Counter()
    for (peer, link), count in _links(later, "tx_data_packets").items():
        if peer in members and peer != home:
            sent[link] += count - sent_before.get((peer, link), 0)
    if sent:
        facts["active link"] = str(sent.most_common(1)[0][0])
    return facts
