"""Generates edits of a lab's corosync.conf from the catalogue, for the script "edits".

An edit is a dictionary of the keys that it sets. None removes a key.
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
        if constraint.get("since") != "next":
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


def all_edits():
    return list(edits_of_keys()) + list(edits_of_nodes())


def title(edit):
    return " ".join(f"{key}={'' if value is None else value}" for key, value in edit.items())


def parse(text):
    """Returns the edit that has this title."""
    pairs = (pair.split("=", 1) for pair in text.split())
    return {key: value or None for key, value in pairs}


def render(edit):
    """Returns the lab's file with an edit."""
    tree = {}
    for path, value in {**BASE, **edit}.items():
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
        elif value is not None:
            yield f"{indent}{name}: {value}\n"
