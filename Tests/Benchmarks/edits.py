"""Prints the CPU time in microseconds of each edit with corosync_conf and with pcs: edits.py

Each edit goes from bytes to bytes. Both take turns in one process, and the fastest round counts.
pcs runs the validators that its command for the edit calls, and then checks the whole file.
Fails if their results have other keys or values than Documentation/performance.md explains.
"""

from __future__ import annotations

import sys
import time
from functools import partial
from typing import Callable

from corosync_conf import Document
from pcs.common.reports import ReportItemList
from pcs.lib.corosync import config_validators as validators
from pcs.lib.corosync.config_facade import ConfigFacade
from pcs.lib.corosync.config_parser import Parser, verify_section

ROUNDS = 15
CALLS = 100
NODES = {f"node{n}": [f"10.0.0.{n}", f"10.1.0.{n}"] for n in range(1, 4)}
NEW_LINK = {name: f"10.2.0.{n}" for n, name in enumerate(NODES, 1)}

# The keys in which the results may differ.
DEFAULTS_OF_CREATE = {"totem.link_mode", "logging.to_stderr", "logging.debug"}


def create() -> bytes:
    return bytes(Document.create("demo", NODES, keep_config_version=True))


def require_valid(reports: ReportItemList) -> None:
    if reports:
        sys.exit(f"pcs objects: {[report.message.message for report in reports]}")


def export(facade: ConfigFacade) -> bytes:
    if any(verify_section(facade.config)):
        sys.exit("pcs can't save the file")
    return bytes(facade.config.export().encode())


def create_with_pcs() -> bytes:
    nodes = [{"name": name, "addrs": addresses} for name, addresses in NODES.items()]
    crypto = {"cipher": "aes256", "hash": "sha256"}
    require_valid(
        validators.create("demo", nodes, "knet", "ipv6-4")
        + validators.create_transport_knet({}, {}, crypto)
        + validators.create_link_list_knet([], 2)
        + validators.create_totem({})
        + validators.create_quorum_options({}, False)
    )
    facade = ConfigFacade.create("demo", nodes, "knet")
    facade.set_transport_options({}, {}, crypto)
    return export(facade)


def set_token_with_pcs(facade: ConfigFacade) -> None:
    options = {"token": "5000"}
    require_valid(
        validators.update_totem(options)
        + validators.update_transport_knet({}, {}, {}, facade.get_crypto_options())
    )
    facade.set_totem_options(options)


def add_node_with_pcs(facade: ConfigFacade) -> None:
    nodes = [{"name": "node4", "addrs": ["10.0.0.4", "10.1.0.4"]}]
    require_valid(validators.add_nodes(nodes, facade.get_nodes(), []))
    facade.add_nodes(nodes)


def remove_node_with_pcs(facade: ConfigFacade) -> None:
    device = (facade.get_quorum_device_model(), facade.get_quorum_device_settings())
    require_valid(validators.remove_nodes(["node3"], facade.get_nodes(), *device))
    facade.remove_nodes(["node3"])


def link_numbers(facade: ConfigFacade) -> list[str]:
    return [str(number) for number in facade.get_used_linknumber_list()]


def add_link_with_pcs(facade: ConfigFacade) -> None:
    options = {"link_priority": "20"}
    links = (link_numbers(facade), facade.get_transport(), facade.get_ip_version())
    require_valid(validators.add_link(NEW_LINK, options, facade.get_nodes(), [], *links))
    facade.add_link(NEW_LINK, options)


def remove_link_with_pcs(facade: ConfigFacade) -> None:
    require_valid(validators.remove_links(["1"], link_numbers(facade), facade.get_transport()))
    facade.remove_links(["1"])


def add_device_with_pcs(facade: ConfigFacade) -> None:
    options = {"host": "qnetd", "algorithm": "lms"}
    nodeids = [node.nodeid for node in facade.get_nodes()]
    require_valid(validators.add_quorum_device("net", options, {}, {}, nodeids))
    facade.add_quorum_device("net", options, {}, {})


def edit(data: bytes, change: Callable[[Document], object]) -> bytes:
    document = Document(data)
    document.keep_config_version = True
    change(document)
    return bytes(document)


def edit_with_pcs(data: bytes, change: Callable[[ConfigFacade], object]) -> bytes:
    facade = ConfigFacade(Parser.parse(data))
    change(facade)
    return export(facade)


def keys(data: bytes) -> set[tuple[str, str]]:
    document = Document(data)
    return {(path, document[path]) for path in document}


def compare(
    name: str, ours: Callable[[], bytes], of_pcs: Callable[[], bytes], may_differ: set[str]
) -> None:
    differences = {path for path, _ in keys(ours()) ^ keys(of_pcs())} - may_differ
    if differences:
        sys.exit(f"{name}: pcs has another result for {sorted(differences)}")
    times: dict[Callable[[], bytes], list[float]] = {ours: [], of_pcs: []}
    for _ in range(ROUNDS):
        for work, seconds in times.items():
            start = time.process_time()
            for _ in range(CALLS):
                work()
            seconds.append(time.process_time() - start)
    print(*(f"{min(seconds) / CALLS * 1e6:.0f}" for seconds in times.values()), name)


def compare_edit(
    name: str,
    data: bytes,
    ours: Callable[[Document], object],
    of_pcs: Callable[[ConfigFacade], object],
) -> None:
    compare(name, partial(edit, data, ours), partial(edit_with_pcs, data, of_pcs), set())


plain = create()
with_device = edit(plain, lambda document: document.add_device("qnetd", "lms"))
compare("create a cluster", create, create_with_pcs, DEFAULTS_OF_CREATE)
compare_edit(
    "change one key",
    plain,
    lambda document: document.change({"totem.token": 5000}),
    set_token_with_pcs,
)
compare_edit(
    "add a node",
    plain,
    lambda document: document.add_node("node4", ["10.0.0.4", "10.1.0.4"]),
    add_node_with_pcs,
)
compare_edit(
    "remove a node",
    plain,
    lambda document: document.remove_nodes("node3"),
    remove_node_with_pcs,
)
compare_edit(
    "add a link",
    plain,
    lambda document: document.add_link(addresses=NEW_LINK, priority=20),
    add_link_with_pcs,
)
compare_edit(
    "remove a link",
    plain,
    lambda document: document.remove_link(1),
    remove_link_with_pcs,
)
compare_edit(
    "add a quorum device",
    plain,
    lambda document: document.add_device("qnetd", "lms"),
    add_device_with_pcs,
)
compare_edit(
    "remove a quorum device",
    with_device,
    lambda document: document.remove_device(),
    lambda facade: facade.remove_quorum_device(),
)
