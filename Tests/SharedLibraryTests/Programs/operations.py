"""Compares changes in C and Python with the commands: operations.py PROGRAM CALL EVERY FILE...

CALL is the program of call.c. Of the changes of each FILE, one in EVERY is compared.
"""

from __future__ import annotations

import json
import subprocess
import sys
import tempfile
from collections import Counter
from pathlib import Path
from typing import Any

from cases import Case, cases
from corosync_conf import Document, Error

RELEASE = "3.1.7"
program, call, every, *files = sys.argv[1:]
results: Counter[tuple[str, str]] = Counter()


def run(*words: object) -> subprocess.CompletedProcess[bytes]:
    return subprocess.run([str(word) for word in words], capture_output=True, check=False)


def command(case: Case, file: Path) -> tuple[bytes | None, str]:
    """The content that the command leaves in the file, or None if it refuses; and its messages."""
    options = [file] if case.method == "format" else [
        "--file", file, "--yes", "--state-dir", file.with_name("state"),
    ]
    result = run(program, *case.words, *options, "--corosync", RELEASE)
    assert result.returncode in (0, 1), result
    messages = " ".join(result.stderr.decode().split())
    return None if result.returncode else file.read_bytes(), messages


def c(*words: object) -> bytes | None:
    result = run(call, RELEASE, *words)
    assert result.returncode >= 0 and not result.stderr, result
    return None if result.returncode else result.stdout


def python(case: Case, document: Document) -> Error | None:
    try:
        case.call(document)
    except Error as error:
        return error
    return None


def has_same_reason(error: Error, messages: str) -> bool:
    if " ".join(str(error).split()) in messages:
        return True
    # The command prints a line for each finding, and for each thing that a conversion lacks.
    rules = [finding.rule for finding in error.findings if finding.severity == "error"]
    if rules:
        return all(f"[{rule}]" in messages for rule in rules)
    lacking = str(error).removeprefix("the file can't be converted: ")
    return all(clause in messages for clause in lacking.split("; "))


def compare(name: str, case: Case, document: Document, file: Path) -> None:
    before = bytes(document)
    file.write_bytes(before)
    of_c = c(file, "apply", *map(json.dumps, case.json()))
    expected, messages = command(case, file)
    error = python(case, document)
    subject = f"{name}: {' '.join(case.words)}"
    assert of_c == expected, f"{subject}: C has {of_c}, not {expected}: {error} {messages}"
    assert bytes(document) == (before if expected is None else expected), subject
    assert (error is None) == (expected is not None), f"{subject}: {error}"
    assert error is None or has_same_reason(error, messages), f"{subject}: {error}, not {messages}"
    results[case.method, "refused" if error else "equal"] += 1


def compare_creation(options: str, count: int, cluster: dict[str, Any], **keywords: Any) -> None:
    nodes = {f"node{n}": [f"10.0.0.{n}", f"fd00::{n}"] for n in range(1, count + 1)}
    words = [f"--node={name}={','.join(addresses)}" for name, addresses in nodes.items()]
    words += options.split()
    result = run(program, "create", cluster["name"], *words, "--corosync", RELEASE)
    assert result.returncode in (0, 1), result
    # The command chooses the log directory that this machine has.
    expected = result.stdout.replace(b"/var/log/cluster", b"/var/log/corosync") or None
    listed = [{"name": name, "addresses": addresses} for name, addresses in nodes.items()]
    assert c("/dev/null", "create", json.dumps({**cluster, "nodes": listed})) == expected, result
    try:
        document = Document.create(cluster["name"], nodes, release=RELEASE, **keywords)
        assert bytes(document) == expected
    except Error as error:
        assert expected is None and has_same_reason(error, result.stderr.decode()), error
    results["create", "equal" if expected else "refused"] += 1


def compare_creations() -> None:
    for count in 1, 2, 3, 4:
        compare_creation("", count, {"name": "demo"})
    links = [{"link": 1, "priority": 20, "port": 5410}]
    compare_creation(
        "--for proxmox --link 1,priority=20,port=5410", 2,
        {"name": "demo", "profile": "proxmox", "links": links},
        profile="proxmox", priorities={1: 20}, ports={1: 5410},
    )
    compare_creation("", 3, {"name": "a b"})
    force = ["cluster-name-unusable"]
    compare_creation(f"--force {force[0]}", 3, {"name": "a b", "force": force}, force=force)


def main() -> None:
    compare_creations()
    for offset, name in enumerate(files):
        document = Document(Path(name).read_bytes(), RELEASE)
        with tempfile.TemporaryDirectory() as folder:
            for number, case in enumerate(cases(document), offset):
                if number % int(every) == 0:
                    compare(name, case, document, Path(folder, "corosync.conf"))
                else:
                    python(case, document)
    for (method, result), count in sorted(results.items()):
        print(f"{method}: {count} {result}")
    assert results["add_link", "equal"] and results["set_quorum", "refused"]


main()
