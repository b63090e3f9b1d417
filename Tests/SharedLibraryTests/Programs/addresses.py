"""Passes ipaddress objects and endless iterables, with 1 GB of memory: addresses.py EXAMPLE"""

import resource
import sys
import unittest
from collections.abc import Mapping
from ipaddress import ip_address, ip_interface, ip_network
from itertools import count, repeat
from pathlib import Path

from corosync_conf import Document, Error, TooLargeError

resource.setrlimit(resource.RLIMIT_AS, (10**9, 10**9))
EXAMPLE = Path(sys.argv.pop(1))
OLD = "totem {\n version: 2\n cluster_name: old\n transport: udpu\n}\n"


def contents(pattern, prefix_length, make_address, make_network):
    """Uses every parameter that takes an address or a network, and yields each result."""
    def address(net, host):
        return make_address(pattern.format(net, host))

    def network(net):
        return make_network(f"{pattern.format(net, 0)}/{prefix_length}")

    nodes = {"uno": [address(1, 1)], "dos": [address(1, 2)]}
    document = Document.create("farm", nodes)
    key = "quorum.device.net.host"
    for change in (
        lambda: document.add_link(addresses={"uno": address(2, 1), "dos": address(2, 2)}),
        lambda: document.add_node("tres", [address(1, 3), address(2, 3)]),
        lambda: document.add_node("cuatro", {0: address(1, 4), 1: address(2, 4)}),
        lambda: document.add_link(network=network(3)),
        lambda: document.move_link(2, network=network(4), addresses={1: address(4, 9)}),
        lambda: document.apply([{"operation": "add-link", "network": network(5)}]),
        lambda: document.add_device(address(9, 1)),
        lambda: document.set_device(host=address(9, 2)),
        lambda: document.set_key(key, address(9, 3)),
        lambda: document.change({key: address(9, 4)}),
        lambda: document.__setitem__(key, address(9, 5)),
    ):
        change()
        yield document.text
    old = Document(OLD)
    old.convert(nodes=nodes, names={address(1, 1): "uno"})
    yield old.text


class EndlessMapping(Mapping):
    def __iter__(self):
        return (f"name{number}" for number in count())

    def __getitem__(self, key):
        return "1"

    def __len__(self):
        return sys.maxsize


class AddressTests(unittest.TestCase):
    def test_objects_give_the_results_of_strings(self):
        for family in ("10.0.{}.{}", 24), ("fd00:{}::{}", 64):
            expected = list(contents(*family, str, str))
            self.assertEqual(len(set(expected)), len(expected))
            for make_address in ip_address, ip_interface:
                self.assertEqual(list(contents(*family, make_address, ip_network)), expected)

    def test_nothing_endless_is_read_to_its_end(self):
        document = Document(EXAMPLE)
        network = ip_network("fd00:20::/64")
        for call in (
            lambda: document.add_node("new", network),
            lambda: document.add_node("new", network.hosts()),
            lambda: document.add_node("new", ["x" * 10**6] * 10**4),
            lambda: document.add_link(addresses=EndlessMapping()),
            lambda: document.set_device(commands=EndlessMapping()),
            lambda: document.set_quorum(auto_tie_breaker_node=count()),
            lambda: document.remove_link(1, force=repeat("split-brain")),
            lambda: document.apply(repeat({"operation": "format"})),
            lambda: document.change(EndlessMapping()),
            lambda: Document.create("farm", EndlessMapping()),
            lambda: Document.create("farm", {"uno": network}),
        ):
            self.assertRaises(Error, call)
        self.assertRaises(TypeError, Document.create, "farm", {}, ports=network)
        self.assertRaises(TooLargeError, Document, Path("/dev/zero"))


unittest.main()
