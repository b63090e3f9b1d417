"""Compares the JSON Schema with what the library accepts: schema.py SCHEMA EXAMPLE SEED ROUNDS"""

from __future__ import annotations

import json
import sys
from ctypes import c_void_p
from pathlib import Path
from random import Random
from typing import Any

import hostile
from cases import cases
from corosync_conf import Document, Error, _library
from jsonschema import Draft202012Validator

schema = json.loads(Path(sys.argv[1]).read_text())
example = Path(sys.argv[2]).read_bytes()
Draft202012Validator.check_schema(schema)


def is_valid(value: Any, definition: str | None = None) -> bool:
    part = {"$defs": schema["$defs"], "$ref": f"#/$defs/{definition}"} if definition else schema
    return Draft202012Validator(part).is_valid(without_null(value))


def without_null(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: without_null(member) for name, member in value.items() if member is not None}
    return [without_null(element) for element in value] if isinstance(value, list) else value


def is_applied(operations: Any) -> bool:
    try:
        Document(example).apply(operations)
    except Error:
        return False
    return True


def is_created(cluster: Any) -> bool:
    handle = c_void_p()
    status = _library.create(json.dumps(cluster).encode(), None, handle, None)
    _library.free(handle)
    return status == 0


requests = [case.json() for case in cases(Document(example))]
for operations, options in requests:
    assert is_valid(operations) and is_valid(options, "options"), (operations, options)
described = {choice["$ref"].rpartition("/")[2] for choice in schema["items"]["oneOf"]}
assert described == {operations[0]["operation"] for operations, _ in requests}
assert is_valid(hostile.CLUSTER, "cluster") and is_created(hostile.CLUSTER)

chance = Random(int(sys.argv[3]))
for _ in range(int(sys.argv[4])):
    operations = hostile.with_wrong_value(chance, chance.choice(requests)[0])
    assert is_valid(operations) or not is_applied(operations), operations
    cluster = hostile.with_wrong_value(chance, hostile.CLUSTER)
    assert is_valid(cluster, "cluster") or not is_created(cluster), cluster
