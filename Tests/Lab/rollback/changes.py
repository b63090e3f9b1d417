"""The changes that the table rolls back. A new lab has config_version 1."""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from .cluster import DEVICE_HOST, Layout


@dataclass(frozen=True)
class Change:
    name: str
    command: str
    # A key of corosync.conf that the change adds, removes or gives another value.
    key: str
    layout: Layout = field(default_factory=Layout)
    # The config_version of the step that is interrupted.
    struck_version: int = 2
    # The config_version that waits for "confirm".
    last_version: int = 2

    @property
    def is_series(self) -> bool:
        return self.last_version > 2


TIMER = Change("timer", "set totem.token 5000", "token")
LINK_ADD = Change("link-add", "link add --network 10.10.1.0/24", "ring1_addr")
LINK_REMOVE = Change("link-remove", "link remove 1", "ring1_addr", Layout(links=2))
# Its steps add two temporary links, remove link 0, add it again, and remove the temporary links.
LINK_MOVE = Change(
    "link-move",
    "link move 0 --network 10.10.1.0/24",
    "ring0_addr",
    struck_version=3,
    last_version=5,
)
# With three nodes, a second vote makes its node indispensable.
SET_VOTES = "quorum set --force no-node-can-fail --votes"
VOTES = Change("votes", f"{SET_VOTES} uno=2", "quorum_votes")
CIPHER = Change("cipher", "set totem.crypto_cipher aes128", "crypto_cipher")
KEY_RENEW = Change("key-renew", "key renew", "keyfile")

# The changes for the rows with a failure.
PAIR = Layout(node_count=2, has_two_node=False)
LINK_ADD_ON_THREE_NODES = replace(LINK_ADD, layout=Layout(node_count=3))
LINK_MOVE_OF_TWO = Change(
    "link-move-of-two",
    "link move 0 --network 10.10.2.0/24",
    "ring0_addr",
    Layout(links=2, networks=3),
    last_version=3,
)
# With each of these, uno is quorate without dos.
EXTRA_VOTE = Change("extra-vote", "quorum set --votes uno=2", "quorum_votes", PAIR)
TWO_NODE = Change("two-node", "quorum set two_node=1 --force two-node-on-proxmox", "two_node", PAIR)
DEVICE_ADD = Change(
    "qdevice-add",
    f"qdevice add {DEVICE_HOST} --algorithm ffsplit --force device-not-started",
    "model",
    replace(PAIR, has_qnetd=True),
)
NODE_ADD = Change(
    "node-add", "node add tres --addr 10.10.0.3", "nodeid", replace(PAIR, has_spare_machine=True)
)
# With these two, the rollback brings two_node back. The second is a job.
TWO_NODE_PAIR = Layout(node_count=2, has_spare_machine=True)
NODE_ADD_TO_TWO_NODE = replace(NODE_ADD, name="node-add-to-two-node", layout=TWO_NODE_PAIR)
NODE_JOIN = Change("node-join", f"{NODE_ADD.command} --start", "nodeid", TWO_NODE_PAIR)
# The fourth node is only listed.
FOURTH_NODE_ADD = Change(
    "fourth-node-add", "node add cuatro --addr 10.10.0.4 --force no-node-can-fail", "nodeid"
)
LINK_ADD_OF_THREE = replace(LINK_ADD, name="link-add-of-three", layout=Layout(networks=3))
# A job, which replaces two_node with the device.
DEVICE_SETUP = Change(
    "qdevice-setup", f"qdevice setup {DEVICE_HOST}", "model", Layout(node_count=2, has_qnetd=True)
)
# These two set two_node.
DEVICE_REMOVE = Change(
    "qdevice-remove", "qdevice remove", "model", replace(PAIR, has_qnetd=True, has_device=True)
)
THIRD_NODE_REMOVE = Change(
    "node-remove", "node remove tres", "nodeid", Layout(node_count=3, is_last_node_stopped=True)
)
FOURTH_NODE_REMOVE = Change(
    "node-remove", "node remove cuatro", "nodeid", Layout(node_count=4, is_last_node_stopped=True)
)
# With these two, uno alone is quorate; with the old file, dos and tres are quorate without uno.
MAJORITY = Change("majority", f"{SET_VOTES} uno=3", "quorum_votes", last_version=3)
LMS_DEVICE_ADD = Change(
    "qdevice-add-lms",
    f"qdevice add {DEVICE_HOST} --algorithm lms --force device-not-started",
    "model",
    Layout(has_qnetd=True),
)
# With this one, uno and dos are no longer quorate without tres.
NEEDED_VOTE = Change("needed-vote", f"{SET_VOTES} tres=2", "quorum_votes", Layout(node_count=3))
