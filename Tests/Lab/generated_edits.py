"""Generates edits of a lab's corosync.conf from the catalogue, for the script "edits".

An edit is a dictionary of the keys that it sets. None removes a key. The entry "on" names the
cluster to which the edit is made; without it, that is three nodes with one link.
"""

import json
from pathlib import Path

CATALOGUE = Path(__file__).resolve().parents[2] / "Grammar" / "catalogue.json"
NODES = ["uno", "dos", "tres"]

BASE = {
    "totem.version": 2,
    "totem.cluster_name": "edits",
    "totem.config_version": 1,
    "totem.crypto_cipher": "aes256",
    "totem.crypto_hash": "sha256",
    "logging.to_syslog": "no",
    "logging.to_stderr": "no",
    "logging.to_logfile": "yes",
    "logging.logfile": "/var/log/corosync/corosync.log",
    "quorum.provider": "corosync_votequorum",
    "system.move_to_root_cgroup": "no",
    # Some values keep a daemon busy, which must not starve the machine.
    "system.sched_rr": "no",
}
for number, node in enumerate(NODES, 1):
    BASE[f"nodelist.{node}.name"] = node
    BASE[f"nodelist.{node}.nodeid"] = number
    BASE[f"nodelist.{node}.ring0_addr"] = f"10.10.0.{number}"

PAIR = {key: None for key in BASE if key.startswith("nodelist.tres.")}
# The differences of each cluster from BASE. Its device stays reachable when network 0 is cut.
CLUSTERS = {
    None: {},
    "two-links": {f"nodelist.{n}.ring1_addr": f"10.10.1.{k}" for k, n in enumerate(NODES, 1)},
    "two-node": {**PAIR, "quorum.two_node": 1},
    "tie-breaker": {**PAIR, "quorum.auto_tie_breaker": 1},
    "device": {
        **PAIR,
        "quorum.device.model": "net",
        "quorum.device.votes": 1,
        "quorum.device.net.host": "10.10.1.100",
        "quorum.device.net.algorithm": "ffsplit",
    },
}

# The sections "resources" and "pload" act on the machine itself, and so does the move to a cgroup.
SECTIONS = ["totem", "totem.interface", "quorum", "logging", "uidgid", "system"]
LEFT_OUT = ["config_version", "move_to_root_cgroup"]

# Each of these directories has a copy of the key.
ON_ALL_NODES = "/var/lib/everywhere"
ON_FIRST_NODE = "/var/lib/only-here"
UNTIL_REBOOT = "/run/until-reboot"
ACCOUNT_OF_FIRST_NODE = "onlyhere"
PLUGINS_MISSING_ON_LAST_NODE = ["compress_lzo2.so", "crypto_openssl.so"]

# For keys whose default is 0 or computed. The first number is also multiplied and divided.
TYPICAL = {
    "cluster_name": ["other"],
    "consensus": [6000],
    "expected_votes": [3, 5],
    "heartbeat_failures_allowed": [3],
    "hold": [180],
    "knet_compression_level": [5],
    "knet_compression_threshold": [100],
    "knet_mtu": [1400, 100, 200, 576, 1500, 1600, 9000],
    "knet_ping_interval": [750, 5000, 20000],
    "knet_ping_timeout": [2000, 50, 500],
    "mcastport": [5415],
    "netmtu": [1500, 100, 300, 9000, 70000],
    "priority": [5],
    "send_join": [20, 2000],
    "token": [3000, 300, 1000, 30000, 200000],
    "token_retransmit": [500],
}


def numbers(key):
    default = key.get("default", {}).get("value", "0")
    typical = TYPICAL.get(key["name"], [max(1, 2 * int(default))])
    if key["section"] == "quorum" and key["type"] == "u8":
        return [1]
    return typical + [typical[0] * 1000, max(1, typical[0] // 1000)]


def allowed_values(key, allowed):
    kind = allowed["kind"]
    if kind == "number":
        return [allowed["min"], allowed["max"]]
    if kind == "words":
        # One facility or priority of syslog is as good as another.
        return allowed["words"][-2:] if key["section"] == "logging" else allowed["words"]
    if kind == "path":
        file = {"keyfile": "/authkey", "logfile": "/corosync.log"}.get(key["name"], "")
        return [path + file for path in (ON_ALL_NODES, ON_FIRST_NODE, UNTIL_REBOOT, "/missing")]
    if kind in ("user", "group"):
        return ["daemon", ACCOUNT_OF_FIRST_NODE, "missing"]
    return []


def values(key):
    is_number = key["type"] != "str" and key["section"] != "uidgid"
    found = numbers(key) if is_number else list(TYPICAL.get(key["name"], []))
    for constraint in key.get("constraints", []):
        found += allowed_values(key, constraint["values"])
    return dict.fromkeys(str(value) for value in found)


def edits_of_keys():
    for key in json.loads(CATALOGUE.read_text())["keys"]:
        is_used = key["effect"] != "none" and "knet" in key["transports"]
        if not is_used or key["section"] not in SECTIONS or key["name"] in LEFT_OUT:
            continue
        path = f"{key['section']}.{key['name']}"
        present = str(BASE.get(path, key.get("default", {}).get("value")))
        for value in values(key):
            if value != present and not (value == "0" and key.get("zeroMeansDefault")):
                yield {path: value}
        if path in BASE:
            yield {path: None}


def edits_of_nodes():
    exchanged = {"dos": "tres", "tres": "dos"}
    shifted = {"uno": "dos", "dos": "tres", "tres": "uno"}
    names = ["name", "nodeid", "ring0_addr"]
    for moved in [[name] for name in names] + [names[:2], names[1:], names]:
        for sources in (exchanged, shifted):
            yield {
                f"nodelist.{node}.{name}": BASE[f"nodelist.{source}.{name}"]
                for node, source in sources.items()
                for name in moved
            }
    for name in ("other", "dos.example.org", "tres.example.org", "tres-1", None):
        yield {"nodelist.dos.name": name}
    for name in ("tres", "tres.example.org", "tres-1"):
        yield {"nodelist.dos.name": name, "nodelist.tres.name": "other"}
    for votes in (0, 2, 1000):
        yield {"nodelist.dos.quorum_votes": votes}
    yield {"nodelist.dos.ring0_addr": "dos"}


def edits_of_votes():
    """None enables two_node on a pair, which asks for two quorate halves, and relies on fencing."""
    for votes in (2, 4):
        yield {"quorum.expected_votes": votes}
    yield {"nodelist.uno.quorum_votes": 3}
    yield {f"nodelist.{node}.quorum_votes": 2 for node in NODES}
    yield {"quorum.auto_tie_breaker": 1, "quorum.wait_for_all": 1}
    for cluster in ("two-node", "tie-breaker", "device"):
        yield {"on": cluster, "quorum.expected_votes": 4}
        yield {"on": cluster, "quorum.wait_for_all": 0}
        for votes in (0, 2):
            yield {"on": cluster, "nodelist.uno.quorum_votes": votes}
    yield {"on": "two-node", "quorum.auto_tie_breaker": 1}
    for winner in ("highest", "lowest", 2, 7, "2,1", "dos"):
        yield {"on": "tie-breaker", "quorum.auto_tie_breaker_node": winner}


def edits_of_device():
    values = {
        "model": ["disk", "nett", None],
        "votes": [0, 2, None],
        "timeout": [10, 8000, 20000],
        "sync_timeout": [30, 20000],
        "net.host": ["10.10.0.99", "10.10.0.1", "dos", "missing", None],
        "net.port": [0, 5404],
        "net.algorithm": ["lms", "2nodelms", "fsplit", "test"],
        "net.tie_breaker": ["highest", 2, 7, "dos"],
        "net.tls": ["off", "required", "maybe"],
        "net.connect_timeout": [5, 5000],
        "net.force_ip_version": [4, 6],
        "net.keep_active_partition_tie_breaker": ["off", "never"],
        "heuristics.mode": ["on", "sometimes"],
    }
    for name, choices in values.items():
        for value in choices:
            yield {"on": "device", f"quorum.device.{name}": value}
    for program in ("/bin/true", "true", "/missing"):
        heuristics = "quorum.device.heuristics"
        yield {"on": "device", f"{heuristics}.mode": "on", f"{heuristics}.exec_check": program}
    yield {"on": "device", "totem.cluster_name": "other"}


def edits_of_ping_timers():
    interval, timeout = (f"totem.interface.knet_ping_{name}" for name in ("interval", "timeout"))
    for timers in ((200, 500), (1000, 2000), (1000, 5000), (1000, 7000), (1000, 10000), (5000, 20000)):
        yield {"on": "two-links", interval: timers[0], timeout: timers[1]}
    yield {"on": "two-links", timeout: 30000}
    yield {"on": "two-links", interval: 1000, timeout: 5000, "totem.token": 1000}
    for count in (1, 5):
        yield {"on": "two-links", "totem.interface.knet_pong_count": count}
    for mode in ("active", "rr"):
        yield {"on": "two-links", "totem.link_mode": mode, interval: 1000, timeout: 10000}


def all_edits():
    kinds = [edits_of_keys, edits_of_nodes, edits_of_votes, edits_of_device, edits_of_ping_timers]
    return [edit for kind in kinds for edit in kind()]


def undone(edit):
    """Returns the edit that leaves the same cluster as it is."""
    return {"on": edit.get("on")}


def keys(edit):
    """Returns the keys of the file after an edit."""
    file = {**BASE, **CLUSTERS[edit.get("on")], **edit}
    return {key: value for key, value in file.items() if key != "on" and value is not None}


def nodes(edit):
    """Returns the nodes of the cluster to which an edit is made."""
    return [node for node in NODES if f"nodelist.{node}.nodeid" in keys(undone(edit))]


def title(edit):
    return " ".join(f"{key}={'' if value is None else value}" for key, value in edit.items())


def parse(text):
    """Returns the edit that has this title."""
    pairs = (pair.split("=", 1) for pair in text.split())
    return {key: value or None for key, value in pairs}


def render(edit):
    """Returns the lab's file with an edit."""
    tree = {}
    for path, value in keys(edit).items():
        *sections, name = path.split(".")
        section = tree
        for part in sections:
            section = section.setdefault(part, {})
        section[name] = value
    return "".join(lines(tree, ""))


def lines(section, indent):
    for name, value in section.items():
        if isinstance(value, dict):
            yield f"{indent}{'node' if name in NODES else name} {{\n"
            yield from lines(value, indent + "  ")
            yield f"{indent}}}\n"
        else:
            yield f"{indent}{name}: {value}\n"
