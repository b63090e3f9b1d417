"""Writes and reads corosync.conf as a flat dictionary.

The path of a key has the nodeid or link number after a section that can repeat, as in
"nodelist.node.2.name" and "totem.interface.1.knet_link_priority".
"""

from __future__ import annotations

from typing import Dict, Iterable, Iterator

Keys = Dict[str, str]

NUMBERED_BY = {"node": "nodeid", "interface": "linknumber"}


def below(keys: Keys, paths: Iterable[str]) -> Keys:
    """Returns the keys that have one of the paths, or are in a section that has."""
    prefixes = tuple(f"{path}." for path in paths)
    return {key: value for key, value in keys.items() if f"{key}.".startswith(prefixes)}


def without(keys: Keys, paths: Iterable[str]) -> Keys:
    removed = below(keys, paths)
    return {key: value for key, value in keys.items() if key not in removed}


def nodeids(keys: Keys) -> list[int]:
    """Returns the nodeids in the order of the file."""
    return [int(value) for key, value in keys.items() if key.endswith(".nodeid")]


def render(keys: Keys) -> str:
    return "".join(_lines(keys, ""))


def _children(keys: Keys) -> dict[str, Keys]:
    children: dict[str, Keys] = {}
    for path, value in keys.items():
        name, _, rest = path.partition(".")
        children.setdefault(name, {})[rest] = value
    return children


def _lines(keys: Keys, indent: str) -> Iterator[str]:
    for name, content in _children(keys).items():
        if "" in content:
            yield f"{indent}{name}: {content['']}\n"
            continue
        sections = list(_children(content).values()) if name in NUMBERED_BY else [content]
        for section in sections:
            yield f"{indent}{name} {{\n"
            yield from _lines(section, indent + "  ")
            yield f"{indent}}}\n"


def parse(text: str) -> Keys:
    lines = (line.strip() for line in text.splitlines())
    return _section(line for line in lines if line and not line.startswith("#"))


def _section(lines: Iterator[str]) -> Keys:
    keys: Keys = {}
    for line in lines:
        if line == "}":
            break
        if line.endswith("{"):
            name = line[:-1].strip()
            content = _section(lines)
            if name in NUMBERED_BY:
                name += "." + content.get(NUMBERED_BY[name], "0")
            keys.update({f"{name}.{key}": value for key, value in content.items()})
        else:
            key, _, value = line.partition(":")
            keys[key.strip()] = value.strip()
    return keys
