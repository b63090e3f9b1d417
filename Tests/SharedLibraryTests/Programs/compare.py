"""Compares C and Python with the command: compare.py PROGRAM CALL OTHER FILE...

CALL is the program of call.c, and OTHER the file with which "diff" compares each FILE.
"""

import dataclasses
import json
import re
import subprocess
import sys
from collections import Counter
from pathlib import Path

from corosync_conf import Document, Error

RELEASE = "3.1.7"
program, call, other, *files = sys.argv[1:]
results = Counter()


def command(*words):
    """The output of the command; None if it refuses, and so prints nothing."""
    run = subprocess.run([program, *words, "--corosync", RELEASE], capture_output=True, check=False)
    assert run.returncode in (0, 1), run
    return run.stdout or None


def c(file, *words):
    run = subprocess.run([call, RELEASE, file, *words], capture_output=True, check=False)
    assert run.returncode >= 0 and not run.stderr, run
    return run.stdout if run.returncode == 0 else None


def python(file, use):
    try:
        return use(load(file))
    except Error:
        return None


def load(file):
    return Document(Path(file).read_bytes(), RELEASE)


def expect(verb, file, expected, of_c, of_python, decode=bytes):
    assert of_c == expected, f"{verb} {file}: C has {of_c}, not {expected}"
    decoded = None if expected is None else decode(expected)
    assert of_python == decoded, f"{verb} {file}: Python has {of_python}, not {decoded}"
    results[verb, "refused" if expected is None else "equal"] += 1


def as_json(value):
    """Findings with the names and types of their JSON."""
    if dataclasses.is_dataclass(value):
        return {camel_case(name): as_json(field) for name, field in vars(value).items()}
    return [as_json(item) for item in value] if isinstance(value, (list, tuple)) else value


def camel_case(name):
    return re.sub("_(.)", lambda match: match[1].upper(), name)


def compare_reports(file):
    expected = command("show", "--file", file, "--format", "json")
    expect("show", file, expected, c(file, "show"), python(file, Document.show), json.loads)
    expected = command("lint", file, "--format", "json")
    findings = as_json(load(file).lint(file))
    expect("lint", file, expected, c(file, "lint"), findings, json.loads)


def compare_diff(old, new):
    expected = command("diff", old, new, "--format", "json")
    plan = python(old, lambda document: document.diff(load(new), old_name=old, new_name=new))
    expect("diff", f"{old} {new}", expected, c(old, "diff", new), plan, json.loads)


def compare_get(file, path):
    found = json.loads(command("get", path, "--file", file, "--format", "json"))
    expected = found[0]["value"].encode() if found else None
    value = python(file, lambda document: document[path])
    expect("get", file, expected, c(file, "get", path), value, bytes.decode)


def compare_change(file, path, value):
    def changed(document):
        document.change({path: value})
        return bytes(document)

    words = ["unset", path] if value is None else ["set", path, value]
    expected = command(*words, "--file", file, "--output", "-")
    expect(words[0], file, expected, c(file, *words), python(file, changed))


for file in files:
    expect("print", file, Path(file).read_bytes(), c(file, "print"), bytes(load(file)))
    compare_reports(file)
    compare_diff(file, other)
    compare_diff(other, file)
    compare_get(file, "totem.cluster_name")
    compare_change(file, "totem.token", "7000")
    if "totem.token" in load(file):
        compare_change(file, "totem.token", None)

print(*(f"{verb}: {count} {result}" for (verb, result), count in sorted(results.items())), sep="\n")
assert all(results[verb, "equal"] for verb in ("print", "show", "lint", "diff", "get", "set"))
