"""Generates a state from a number: a cluster, an edit that its reload refuses, and a command."""

from __future__ import annotations

import random
from dataclasses import dataclass

from . import files
from .files import Keys

NAMES = {1: "uno", 2: "dos", 3: "tres", 4: "cuatro", 5: "cinco"}
COMMANDS = ["set", "doctor", "apply-edited", "link-add", "edit", "apply-corrected"]

# The links use networks 0 and 1, the hand edit 2, and "link add" 2 or 3.
NETWORKS = 4
NETWORK_OF_EDIT = 2

ENCRYPTIONS: list[Keys] = [
    {},
    {"totem.secauth": "on"},
    {"totem.crypto_cipher": "aes256", "totem.crypto_hash": "sha256"},
    {"totem.crypto_cipher": "aes128", "totem.crypto_hash": "sha512"},
    {"totem.crypto_hash": "sha256"},
]
CRYPTO_KEYS = ["totem.secauth", "totem.crypto_cipher", "totem.crypto_hash"]

# None of these values is a default. Short tokens make a state quick.
TOKENS = ["1500", "1800", "2200"]
TIMERS = {
    "totem.token_coefficient": ["0", "125", "300"],
    "totem.consensus": ["6500", "7000"],
    "totem.token_retransmits_before_loss_const": ["6", "10"],
    "totem.join": ["60", "100"],
    "totem.merge": ["300"],
    "totem.max_messages": ["20"],
    "totem.window_size": ["80"],
    "totem.knet_pmtud_interval": ["60"],
}
PING_TIMERS = {
    "totem.interface.0.knet_ping_interval": "300",
    "totem.interface.0.knet_ping_timeout": "1400",
}
PRIORITY = "totem.interface.1.knet_link_priority"
DEVICE = {
    "quorum.device.model": "net",
    "quorum.device.votes": "1",
    "quorum.device.net.host": "10.10.0.100",
    "quorum.device.net.algorithm": "ffsplit",
    "quorum.device.net.tls": "off",
}
SETTINGS = [("totem.token", "2600"), ("totem.miss_count_const", "7")]


def address(network: int, nodeid: int) -> str:
    return f"10.10.{network}.{nodeid}"


@dataclass
class State:
    number: int
    is_on_pmxcfs: bool
    original: Keys
    links: int
    offline: int | None
    # If the offline node never joined, runtime.members lacks its addresses too.
    offline_was_member: bool
    # The edit gives link 0 new addresses, or else adds a link to only one node.
    moves_link: bool
    # The name of each dropped thing, and its paths.
    drops: dict[str, list[str]]
    # The node on which the operator works.
    home: int
    command: str
    setting: tuple[str, str]
    network_to_add: int
    # What the operator chooses if the program offers to apply the edit or to discard it.
    prefers_to_discard: bool
    # A control for the judge: with corosync.conf.bak, the program has nothing to rebuild.
    keeps_backup: bool

    @property
    def nodes(self) -> list[int]:
        return files.nodeids(self.original)

    @property
    def live(self) -> list[int]:
        return [node for node in self.nodes if node != self.offline]

    @property
    def has_device(self) -> bool:
        return "quorum.device.model" in self.original

    @property
    def edited(self) -> Keys:
        """The file whose reload is refused."""
        dropped = [path for paths in self.drops.values() for path in paths]
        keys = files.without(self.original, dropped)
        nodes = files.nodeids(keys)
        return self.with_new_addresses(keys, nodes if self.moves_link else nodes[:1])

    @property
    def corrected(self) -> Keys:
        """The file that the operator meant to write: it drops nothing, and its link is complete."""
        return self.with_new_addresses(self.original, self.nodes)

    def with_new_addresses(self, keys: Keys, nodes: list[int]) -> Keys:
        link = 0 if self.moves_link else self.links
        added = {f"nodelist.node.{n}.ring{link}_addr": address(NETWORK_OF_EDIT, n) for n in nodes}
        version = int(self.original["totem.config_version"]) + 1
        return {**keys, **added, "totem.config_version": str(version)}

    @property
    def undetermined(self) -> list[str]:
        """The paths whose values no daemon shows after the refused reload."""
        if self.keeps_backup:
            return []
        edited = self.edited
        lost = [key for key in self.original if key not in edited]
        paths = [key for key in lost if key in CRYPTO_KEYS]
        # The traffic shows which link has the highest priority, but not the number.
        if PRIORITY in lost:
            paths.append("totem.interface.1")
        # The map numbers the nodes by position, so it loses the last ones, whichever were dropped.
        if self.offline in self.nodes[len(files.nodeids(edited)) :]:
            paths.append(f"nodelist.node.{self.offline}")
        return paths

    @property
    def title(self) -> str:
        words = [
            "pmxcfs" if self.is_on_pmxcfs else "plain",
            f"{len(self.nodes)} nodes",
            "moved link" if self.moves_link else "half a link",
            "drops " + " + ".join(self.drops),
            self.command,
        ]
        if self.offline:
            words.insert(2, f"{NAMES[self.offline]} offline")
        return ", ".join(words)


def generate(number: int, is_on_pmxcfs: bool, keeps_backup: bool) -> State:
    """Returns the state with this number. Six consecutive numbers have all commands."""
    dice = random.Random(number)
    nodes = list(range(1, dice.choice([2, 3, 3, 3, 4, 4, 5]) + 1))
    if dice.random() < 0.3:
        dice.shuffle(nodes)
    links = dice.choice([1, 2])
    offline = dice.choice(nodes) if len(nodes) > 2 and dice.random() < 0.3 else None
    original = {
        **_totem(dice, links),
        "logging.to_syslog": "no",
        "logging.to_logfile": "yes",
        "logging.logfile": "/var/log/corosync/corosync.log",
        "system.move_to_root_cgroup": "no",
        **_nodelist(nodes, links),
        "quorum.provider": "corosync_votequorum",
        **_quorum(dice, nodes, offline),
    }
    moves_link = dice.random() < 0.5
    home = dice.choice([node for node in nodes if node != offline])
    return State(
        number=number,
        is_on_pmxcfs=is_on_pmxcfs,
        original=original,
        links=links,
        offline=offline,
        offline_was_member="quorum.wait_for_all" in original or dice.random() < 0.7,
        moves_link=moves_link,
        drops=_drops(dice, original, moves_link, home, offline),
        home=home,
        command=COMMANDS[number % len(COMMANDS)],
        setting=dice.choice(SETTINGS),
        network_to_add=dice.choice([NETWORK_OF_EDIT, NETWORK_OF_EDIT + 1]),
        prefers_to_discard=dice.random() < 0.6,
        keeps_backup=keeps_backup,
    )


def _totem(dice: random.Random, links: int) -> Keys:
    keys = {
        "totem.version": "2",
        "totem.cluster_name": "hand",
        "totem.config_version": str(dice.randint(1, 20)),
        "totem.token": dice.choice(TOKENS),
        **dice.choice(ENCRYPTIONS),
    }
    for key in dice.sample(list(TIMERS), dice.randint(2, 4)):
        keys[key] = dice.choice(TIMERS[key])
    has_ping_timers = dice.random() < 0.25
    has_priority = links == 2 and dice.random() < 0.6
    if has_ping_timers or has_priority:
        keys.update({f"totem.interface.{link}.linknumber": str(link) for link in range(links)})
    if has_ping_timers:
        keys.update(PING_TIMERS)
    if has_priority:
        keys[PRIORITY] = dice.choice(["5", "20"])
    return keys


def _nodelist(nodes: list[int], links: int) -> Keys:
    keys = {}
    for node in nodes:
        keys[f"nodelist.node.{node}.name"] = NAMES[node]
        keys[f"nodelist.node.{node}.nodeid"] = str(node)
        for link in range(links):
            keys[f"nodelist.node.{node}.ring{link}_addr"] = address(link, node)
    return keys


def _quorum(dice: random.Random, nodes: list[int], offline: int | None) -> Keys:
    """Returns options that votequorum accepts together, and that leave the live nodes quorate."""
    is_even = len(nodes) % 2 == 0
    if is_even and dice.random() < 0.25:
        return DEVICE
    if len(nodes) == 2:
        return dice.choice(
            [
                {"quorum.two_node": "1"},
                {"quorum.two_node": "1", "quorum.wait_for_all": "0"},
                {"quorum.auto_tie_breaker": "1"},
            ]
        )
    keys = {}
    if dice.random() < 0.4:
        keys["quorum.wait_for_all"] = "1"
    # With an offline node, last_man_standing would lower the expected votes during the test.
    if offline is None and dice.random() < 0.3:
        keys["quorum.last_man_standing"] = "1"
    kind = dice.choice(["tie breaker", "votes", "expected votes", "nothing"])
    if kind == "tie breaker" and is_even:
        keys["quorum.auto_tie_breaker"] = "1"
        keys["quorum.auto_tie_breaker_node"] = dice.choice(["lowest", "highest"])
    elif kind == "votes":
        heavy = dice.choice([node for node in nodes if node != offline])
        keys[f"nodelist.node.{heavy}.quorum_votes"] = "2"
    elif kind == "expected votes":
        # wait_for_all would wait for the spare vote forever.
        has_spare_vote = offline is None and not keys
        keys["quorum.expected_votes"] = str(len(nodes) + has_spare_vote)
    return keys


def _drops(
    dice: random.Random, original: Keys, moves_link: bool, home: int, offline: int | None
) -> dict[str, list[str]]:
    """Chooses one to three things to drop, each of another kind."""
    kinds = [
        _encryption_drops(original),
        {key: [key] for key in ["totem.token", *TIMERS] if key in original},
        _quorum_drops(original),
        _node_drops(original, home, offline),
        _link_drops(original, moves_link),
    ]
    kinds = [kind for kind in kinds if kind]
    chosen = dice.sample(kinds, min(len(kinds), dice.randint(1, 3)))
    return dict(dice.choice(list(kind.items())) for kind in chosen)


def _encryption_drops(original: Keys) -> dict[str, list[str]]:
    present = [key for key in CRYPTO_KEYS if key in original]
    drops = {key: [key] for key in present}
    if len(present) > 1:
        drops["cipher and hash"] = present
    return drops


def _quorum_drops(original: Keys) -> dict[str, list[str]]:
    if "quorum.device.model" in original:
        return {"quorum.device": ["quorum.device"]}
    options = files.without(files.below(original, ["quorum"]), ["quorum.provider"])
    votes = [key for key in original if key.endswith(".quorum_votes")]
    drops = {key: [key] for key in [*options, *votes]}
    if len(options) > 1:
        drops["all quorum options"] = list(options)
    return drops


def _node_drops(original: Keys, home: int, offline: int | None) -> dict[str, list[str]]:
    nodes = files.nodeids(original)
    # One node alone can't have half a link.
    if len(nodes) < 3:
        return {}
    others = [node for node in nodes if node != home]
    if offline:
        others = [offline, *[node for node in others if node != offline][-1:]]
    return {f"node {NAMES[node]}": [f"nodelist.node.{node}"] for node in others}


def _link_drops(original: Keys, moves_link: bool) -> dict[str, list[str]]:
    drops = {}
    if PRIORITY in original:
        drops["priority"] = [PRIORITY]
        drops["interface 1"] = ["totem.interface.1"]
    # The reload of half a link overwrites the ping timers in the map before it is refused, so that
    # nothing tells that they were ever set.
    if moves_link and PING_TIMERS.keys() <= original.keys():
        drops["ping timers"] = list(PING_TIMERS)
    second_link = [key for key in original if key.endswith(".ring1_addr")]
    if moves_link and second_link and PRIORITY not in original:
        drops["link 1"] = [*second_link, "totem.interface.1"]
    return drops
