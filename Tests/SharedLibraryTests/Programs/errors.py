"""Checks that errors speak the language of their caller: errors.py REPOSITORY"""

import inspect
import json
import re
import sys
import unittest
from pathlib import Path

from cases import Case, cases
from corosync_conf import Document, Error, InvalidArgumentError, RefusedError, _library

ROOT = Path(sys.argv.pop(1))
EXAMPLE = (ROOT / "Examples/corosync.conf").read_text()
COMMAND_LINE = re.compile(
    r"--[a-z]|corosync-edit|\b(node|link|qdevice|quorum) (add|remove|rename|move|set|setup)\b"
)
JSON = re.compile(r"JSON|\boperations[\[ ]|\b(cluster|options)\.\w|\b[a-z]+[A-Z][a-z]|an object")
WRONG_VALUES = [
    None, True, -1, 9, 2**32, 10**5000, 1.5, float("nan"), "", "x", "x" * 5000, "\udcff", b"x", [],
    [None], [[1]], [[[[[[[[[1]]]]]]]]], {}, {"uno": None}, {"a b": [1]}, {9: 1}, {1: 0},
    {1: "a", "1": "b"}, {"x" * 5000: "a"},
]


def with_device(lines):
    return EXAMPLE.replace("quorum {", f"quorum {{\ndevice {{\n{lines}}}")


def ring(number, *members):
    listed = "".join(f"member {{\nmemberaddr: {address}\n}}\n" for address in members)
    return f"interface {{\nringnumber: {number}\n{listed}}}\n"


def old_file(rings=""):
    return f"totem {{\nversion: 2\ntransport: udpu\n{rings}}}\n"


def refusals():
    """For each refusal to which the command adds an option: a part of it, a file and a call."""
    nameless = re.sub(r"\sname: .*", "", EXAMPLE)
    nodes = {"uno": ["10.0.0.1"]}
    for fact, keywords in {
        "would give node": {"network": "10.9.0.0/30"},
        "no host parts": {"network": "fd00::/64"},
        "would have no address": {"addresses": {"uno": "10.9.0.1"}},
        "would both get": {"addresses": {"uno": "10.9.0.2"}, "network": "10.9.0.0/24"},
        "already exists": {"link": 1, "network": "10.10.1.0/24"},
        "is in use": {"link": 1, "network": "10.9.0.0/24"},
    }.items():
        yield fact, EXAMPLE, Case("", "add_link", **keywords)
    yield "no address on link 1", EXAMPLE, Case("", "add_node", "new", ["10.10.0.9"])
    yield "no section", EXAMPLE, Case("", "set_key", "nodelist.node[name=new].nodeid", 9)
    yield "has no name", nameless, Case("", "remove_link", 0)
    yield "no quorum device", EXAMPLE, Case("", "remove_device")
    yield "already configured", with_device("model: net\n"), Case("", "add_device", "qnetd")
    yield "not supported", with_device("model: disk\n"), Case("", "set_device", port=1)
    yield 'no "model"', with_device(""), Case("", "add_device", "qnetd")
    udpu = nameless.replace("transport: knet", "").replace("totem {", "totem {\ntransport: udpu")
    yield "already has a nodelist", udpu, Case("", "convert", nodes=nodes)
    yield "has no name", udpu, Case("", "convert")
    yield "multicast", old_file(), Case("", "convert")
    yield "the same node", old_file(ring(0, "10.0.0.1") + ring(1, "10.1.0.2")), Case("", "convert")
    knet = EXAMPLE.replace("transport: knet", "")
    yield "nothing to convert", knet, Case("", "convert", nodes=nodes)


class ErrorTests(unittest.TestCase):
    def check(self, error):
        # The advice of findings and hazards may name commands.
        if not getattr(error, "findings", None):
            self.assertNotRegex(str(error), COMMAND_LINE)
            self.assertNotRegex(str(error), JSON)

    def test_refusals_state_the_fact_in_c_and_in_python(self):
        for fact, text, case in refusals():
            with self.subTest(fact):
                document = Document(text)
                operations = json.dumps(case.json()[0]).encode()
                with self.assertRaisesRegex(RefusedError, fact) as of_c:
                    _library.call(_library.apply, document._handle, operations, None, None)
                with self.assertRaisesRegex(RefusedError, fact) as of_python:
                    case.call(document)
                for caught in of_c, of_python:
                    self.assertEqual(caught.exception.findings, [])
                    self.check(caught.exception)

    def test_no_other_error_of_an_operation_can_name_a_command(self):
        for folder in "CorosyncConf/Edits", "CorosyncConfExports":
            files = list((ROOT / "Sources" / folder).rglob("*.swift"))
            self.assertTrue(files)
            for file in files:
                # A text that starts with "#" is a comment for a new file.
                for text in re.findall(r'(?m)^[^"/\n]*("[^#].*")', file.read_text()):
                    # save is no operation, and only the command can change a running cluster.
                    if file.name == "Document+Save.swift":
                        text = text.replace("corosync-edit apply -", "")
                    self.assertNotRegex(text, COMMAND_LINE, file.name)

    def test_every_parameter_of_every_operation_with_wrong_values(self):
        calls = {case.method: case for case in cases(Document(EXAMPLE))}
        calls["create"] = Case("", "create", "farm", {"uno": ["10.0.0.1"]})
        for name, case in calls.items():
            # An empty document refuses quickly what the check of the arguments lets pass.
            method = getattr(Document(""), name)
            signature = inspect.signature(method)
            for parameter in signature.parameters.values():
                for value in WRONG_VALUES:
                    call = signature.bind(*case.arguments, **case.keywords)
                    is_list = parameter.kind == parameter.VAR_POSITIONAL
                    call.arguments[parameter.name] = [value] if is_list else value
                    try:
                        method(*call.args, **call.kwargs)
                    except (Error, TypeError) as error:
                        self.check(error)

    def test_python_names_its_parameter(self):
        nodes = {"uno": ["10.0.0.1"]}
        for start, case in {
            "ping_interval must be an integer": Case("", "set_link", 0, ping_interval="1s"),
            "host_part_of needs a network": Case("", "add_link", host_part_of=0),
            "addresses['uno'] must be": Case("", "add_link", addresses={"uno": 1}),
            "addresses must be a mapping": Case("", "add_link", addresses=["10.9.0.1"]),
            "two_node must be True or False": Case("", "set_quorum", two_node=1),
            "commands['ping'] must be": Case("", "set_device", commands={"ping": 1}),
            "force[0] must be": Case("", "remove_link", 1, force=["x"]),
            "nodes['uno'][0] must be": Case("", "create", "farm", {"uno": [1]}),
            "ports[0] must be": Case("", "create", "farm", nodes, ports={0: 0}),
            "the argument list has more": Case("", "add_node", "é" * 100_000, []),
        }.items():
            with self.assertRaisesRegex(InvalidArgumentError, "^" + re.escape(start)):
                case.call(Document(EXAMPLE))


unittest.main()
