"""Compares the signatures on a page with those of the module: signatures.py PAGE [--rewrite]"""

import dataclasses
import inspect
import re
import sys
from pathlib import Path

from corosync_conf import Device, Document, Finding, Link, Node, _types

MARK = "<!-- Made of the module by a test; see CONTRIBUTING.md. -->\n\n```python\n"
WIDTH = 110


def wrapped(head, parts, tail):
    lines = [head]
    for number, part in enumerate(parts, 1):
        word = part + (tail if number == len(parts) else ", ")
        if len(lines[-1] + word) > WIDTH:
            lines.append("    ")
        lines[-1] += word
    return "\n".join(line.rstrip() for line in lines) + ("" if parts else tail)


def signature(name, function):
    found = inspect.signature(function)
    parts = []
    for parameter in found.parameters.values():
        if parameter.kind == parameter.KEYWORD_ONLY and not any(part[0] == "*" for part in parts):
            parts.append("*")
        star = "*" if parameter.kind == parameter.VAR_POSITIONAL else ""
        default = "" if parameter.default is parameter.empty else f" = {parameter.default!r}"
        parts.append(f"{star}{parameter.name}: {parameter.annotation}{default}")
    result = "" if found.return_annotation is found.empty else f" -> {found.return_annotation}"
    return wrapped(f"{name}(", parts, f"){result}").replace("'", '"')


def lines():
    yield signature("Document", Document)
    yield signature("Document.create", Document.create)
    yield ""
    document = Document("")
    for kind in Document.__mro__:
        for name, member in vars(kind).items():
            if name.startswith("_") or getattr(member, "__isabstractmethod__", False):
                continue
            if isinstance(member, property):
                remark = "  # can be set" if member.fset else ""
                yield f"document.{name}: {member.fget.__annotations__['return']}{remark}"
            elif inspect.isfunction(member):
                yield signature(f"document.{name}", getattr(document, name))
    yield ""
    for kind in Node, Link, Device, Finding:
        fields = [f"{field.name}: {field.type}" for field in dataclasses.fields(kind)]
        yield wrapped(f"{kind.__name__}(", fields, ")")
    yield ""
    yield from re.findall(r"\w+ = Union.*", inspect.getsource(_types))


page = Path(sys.argv[1])
before, rest = page.read_text().split(MARK)
expected = before + MARK + "\n".join(lines()) + "\n" + rest[rest.index("```"):]
if page.read_text() != expected:
    if "--rewrite" in sys.argv:
        page.write_text(expected)
    sys.exit(f"the signatures in {page.name} are outdated; COROSYNC_EDIT_REWRITE=1 writes them anew")
