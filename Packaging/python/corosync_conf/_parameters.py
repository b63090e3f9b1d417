"""Makes the errors of the library name parameters in place of the JSON that is made of them."""

from __future__ import annotations

import re
from contextlib import contextmanager
from typing import Any, Iterable, Iterator, Mapping, Tuple

from ._errors import InvalidArgumentError

# A place in JSON, and the same in Python: ("operations[0].addresses.uno", "addresses['uno']").
Place = Tuple[str, str]

# The library's words for the types of JSON, which end its messages.
_TYPE_NAMES = {
    "an object": "a mapping",
    "an object with link numbers as names": "a mapping with link numbers as keys",
    "true or false": "True or False",
}


@contextmanager
def naming_parameters(places: Iterable[Place]) -> Iterator[None]:
    """Rewords an InvalidArgumentError; places is read only if there is one."""
    try:
        yield
    except InvalidArgumentError as error:
        error.args = (_reworded(str(error), dict(places)),)
        raise


def _reworded(message: str, expressions: Mapping[str, str]) -> str:
    subject = message.removeprefix("a name in ")
    place = max(filter(subject.startswith, expressions), key=len, default=None)
    if place is None:
        return message
    message = message.replace(place, expressions[place], 1)
    for of_json, of_python in _TYPE_NAMES.items():
        if message.endswith(of_json):
            return message.removesuffix(of_json) + of_python
    return message


def places_of_operation(members: Mapping[str, Any]) -> Iterator[Place]:
    yield "the JSON text of the operations", "the argument list"
    yield from _places_of_members("operations[0]", members)
    yield from _places_of_members("operations[0].options", members.get("options", {}))


def places_of_options() -> Iterator[Place]:
    yield "the JSON text of the options", "force"
    yield "options.force", "force"


def places_of_cluster(members: Mapping[str, Any]) -> Iterator[Place]:
    yield "the JSON text of the cluster", "the argument list"
    yield from _places_of_members("cluster", members)
    for index, link in enumerate(members["links"]):
        yield f"cluster.links[{index}].link", "a link number in priorities or ports"
        yield f"cluster.links[{index}].priority", f"priorities[{link['link']!r}]"
        yield f"cluster.links[{index}].port", f"ports[{link['link']!r}]"


def parameter_name(member: str) -> str:
    return re.sub("[A-Z]", lambda capital: "_" + capital[0].lower(), member)


def _places_of_members(parent: str, members: Mapping[str, Any]) -> Iterator[Place]:
    for member, value in members.items():
        place = f"{parent}.{member}"
        parameter = parameter_name(member)
        yield place, parameter
        if isinstance(value, dict):
            yield from ((f"{place}.{key}", f"{parameter}[{key!r}]") for key in value)
        elif isinstance(value, list):
            yield from _places_in_named_list(place, parameter, value)


def _places_in_named_list(place: str, parameter: str, elements: list[Any]) -> Iterator[Place]:
    """The places in a result of Converter.named_list(); none for another list."""
    for index, element in enumerate(elements):
        if isinstance(element, dict) and "name" in element:
            yield f"{place}[{index}].name", f"a name in {parameter}"
            for member in element.keys() - {"name"}:
                yield f"{place}[{index}].{member}", f"{parameter}[{element['name']!r}]"
