"""The changes that the table rolls back. A new lab has config_version 1."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Change:
    name: str
    command: str
    # A key of corosync.conf that the change adds, removes or gives another value.
    key: str
    # The number of links that the lab starts with.
    links: int = 1
    # The config_version of the step that is interrupted.
    struck_version: int = 2
    # The config_version that waits for "confirm".
    last_version: int = 2

    @property
    def is_series(self) -> bool:
        return self.last_version > 2


TIMER = Change("timer", "set totem.token 5000", "token")
LINK_ADD = Change("link-add", "link add --network 10.10.1.0/24", "ring1_addr")
LINK_REMOVE = Change("link-remove", "link remove 1", "ring1_addr", links=2)
# Its steps add two temporary links, remove link 0, add it again, and remove the temporary links.
LINK_MOVE = Change(
    "link-move",
    "link move 0 --network 10.10.1.0/24",
    "ring0_addr",
    struck_version=3,
    last_version=5,
)
VOTES = Change("votes", "quorum set --votes uno=2", "quorum_votes")
CIPHER = Change("cipher", "set totem.crypto_cipher aes128", "crypto_cipher")
KEY_RENEW = Change("key-renew", "key renew", "keyfile")
