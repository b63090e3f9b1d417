"""Prints the CPU time in ms in which each parser reads a key of all files: parsers.py FILE...

The parsers take turns in one process, and the fastest round of each counts.
"""

import sys
import time
from pathlib import Path

from corosync_conf import Document
from crmsh.corosync import Parser as CrmshParser
from pcs.lib.corosync.config_parser import Parser as PcsParser

ROUNDS = 15


def with_corosync_conf(data):
    return Document(data)["totem.cluster_name"]


def with_pcs(data):
    return PcsParser.parse(data).get_sections("totem")[0].get_attribute_value("cluster_name")


def with_crmsh(data):
    return CrmshParser(data.decode()).get("totem.cluster_name")


files = [Path(name).read_bytes() for name in sys.argv[1:]]
parsers = {"corosync_conf": with_corosync_conf, "pcs": with_pcs, "crmsh": with_crmsh}
expected = [with_pcs(data) for data in files]
times = {name: [] for name in parsers}
for _ in range(ROUNDS):
    for name, read in parsers.items():
        start = time.process_time()
        values = [read(data) for data in files]
        times[name].append(time.process_time() - start)
        if values != expected:
            sys.exit(f"{name} reads other values than pcs")
for name, seconds in times.items():
    print(name, f"{min(seconds) * 1000:.1f}")
