"""Tests the Python side of corosync_conf: module_tests.py EXAMPLE"""

import copy
import dataclasses
import doctest
import errno
import os
import pickle
import sys
import tempfile
import unittest
import warnings
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from corosync_conf import (
    Device,
    Document,
    InvalidArgumentError,
    Link,
    Node,
    NotFoundError,
    RefusedError,
    TooLargeError,
)

EXAMPLE_PATH = Path(sys.argv.pop(1))
EXAMPLE = EXAMPLE_PATH.read_bytes()
SECRET = "Zq8Xw3Kp9Lm2Vb7Rt5Yh"


class VerdictTests(unittest.TestCase):
    def test_the_sample_prints_what_the_page_shows(self):
        page = (EXAMPLE_PATH.parents[1] / "Documentation/python.md").read_text()
        sample = page.split("```pycon\n")[1].split("```")[0]
        sample = sample.replace('"corosync.conf"', repr(str(EXAMPLE_PATH)))
        test = doctest.DocTestParser().get_doctest(sample, {}, "python.md", None, 0)
        result = doctest.DocTestRunner().run(test)
        self.assertEqual((result.failed, result.attempted), (0, sample.count(">>>")))

    def test_a_harmless_change_passes_and_a_new_error_does_not(self):
        old = Document(EXAMPLE)
        for token, is_refused in [(b"5000", False), (b"100000", True), (b"abc", True)]:
            new = Document(EXAMPLE.replace(b"token: 3000", b"token: " + token))
            self.assertEqual(old.diff(new)["isRefused"], is_refused, token)


class SaveTests(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.addCleanup(os.umask, os.umask(0o022))
        self.path = Path(folder.name, "corosync.conf")

    def test_the_sample_replaces_a_private_file_at_once(self):
        page = (EXAMPLE_PATH.parents[1] / "Documentation/python.md").read_text()
        sample = page.split("```python\n")[1].split("```")[0]
        self.path.write_bytes(EXAMPLE)
        self.path.chmod(0o600)
        if os.geteuid() == 0:
            os.chown(self.path, 1000, 1000)
        before = self.path.stat()
        with self.path.open("rb") as reader:
            code = sample.replace('"corosync.conf"', repr(str(self.path)))
            exec(code, {"print": lambda *_: None})  # noqa: S102 - the code is from our page
            self.assertEqual(reader.read(), EXAMPLE)
        after = self.path.stat()
        self.assertEqual((after.st_mode, after.st_uid), (before.st_mode, before.st_uid))
        self.assertEqual(Document(self.path)["totem.token"], "5000")
        self.assertEqual(os.listdir(self.path.parent), [self.path.name])

    def test_a_new_file_is_private_if_it_has_a_secret(self):
        for content, mode in (EXAMPLE, 0o644), (f"totem {{\n  key: {SECRET}\n}}\n".encode(), 0o600):
            Document(content).save(str(self.path))
            self.assertEqual((self.path.read_bytes(), self.path.stat().st_mode & 0o777), (content, mode))
            self.path.unlink()

    def test_a_failure_is_an_os_error(self):
        for path in self.path / "missing", self.path.parent, "", "/":
            with self.assertRaises(OSError):
                Document(EXAMPLE).save(path)
        self.assertEqual(os.listdir(self.path.parent), [])

    def test_a_failure_has_the_class_of_its_errno(self):
        for path, kind, number in (
            (self.path / "missing", FileNotFoundError, errno.ENOENT),
            (self.path.parent, IsADirectoryError, errno.EISDIR),
            ("/dev/null/corosync.conf", NotADirectoryError, errno.ENOTDIR),
        ):
            with self.assertRaises(kind) as caught:
                Document(EXAMPLE).save(path)
            self.assertEqual(caught.exception.errno, number)

    def test_a_forbidden_directory_is_a_permission_error(self):
        self.path.parent.chmod(0o555)
        if os.geteuid() == 0:
            os.seteuid(65534)
            self.addCleanup(os.seteuid, 0)
        self.assertRaises(PermissionError, Document(EXAMPLE).save, self.path)

    def test_a_file_that_gets_a_secret_is_closed_to_others(self):
        self.path.write_bytes(EXAMPLE)
        document = Document(self.path)
        document["totem.key"] = SECRET * 8
        document.save(self.path)
        self.assertEqual(self.path.stat().st_mode & 0o777, 0o640)

    def test_a_foreign_change_is_not_overwritten(self):
        self.path.write_bytes(EXAMPLE)
        link = self.path.with_name("link")
        link.symlink_to(self.path)
        first, second = Document(self.path), Document(self.path)
        second["totem.token"] = 9000
        second.save(self.path)
        first["logging.debug"] = "on"
        for document in first, copy.copy(first), pickle.loads(pickle.dumps(first)):
            for path in self.path, str(self.path), link, os.path.relpath(self.path):
                self.assertRaisesRegex(RefusedError, "has changed", document.save, path)
        self.assertEqual(self.path.read_bytes(), bytes(second))

    def test_a_change_since_the_last_save_is_not_overwritten(self):
        document = Document.create("demo", {"uno": ["10.0.0.1"]})
        for token in 5000, 6000:
            document["totem.token"] = token
            document.save(self.path)
        self.path.write_bytes(EXAMPLE)
        self.assertRaises(RefusedError, document.save, self.path)
        self.assertEqual(self.path.read_bytes(), EXAMPLE)

    def test_a_save_that_loses_no_change_is_accepted(self):
        self.path.write_bytes(EXAMPLE)
        document = Document(self.path)
        document["totem.token"] = 9000
        self.path.touch()
        document.save(self.path)
        backup = self.path.rename(self.path.with_name("backup"))
        document["totem.token"] = 8000
        for path in self.path, backup:
            document.save(path)
            self.assertEqual(path.read_bytes(), bytes(document))

    def test_threads_may_save_one_document(self):
        document = Document(EXAMPLE)

        def change_and_save(token):
            document["totem.token"] = token
            document.save(self.path)

        with ThreadPoolExecutor(4) as pool:
            list(pool.map(change_and_save, range(5000, 5020)))
        self.assertEqual(self.path.read_bytes(), bytes(document))


class DocumentTests(unittest.TestCase):
    def setUp(self):
        self.document = Document(EXAMPLE)

    def test_content_may_be_any_buffer_or_text(self):
        for data in bytearray(EXAMPLE), memoryview(EXAMPLE), EXAMPLE.decode():
            self.assertEqual(bytes(Document(data)), EXAMPLE)
        for data in 5, None:
            self.assertRaises(TypeError, Document, data)
        self.assertRaises(TooLargeError, Document, b"\n" * 20_001)
        self.assertRaises(InvalidArgumentError, Document, EXAMPLE, "three")

    def test_a_path_is_read_and_a_string_is_content(self):
        self.assertEqual(Document(EXAMPLE_PATH), self.document)
        for name in str(EXAMPLE_PATH), "/etc/pve/corosync.conf", "corosync.conf":
            with self.assertWarnsRegex(UserWarning, r"Document\(pathlib.Path") as caught:
                self.assertEqual(Document(name).text, name)
            self.assertEqual(caught.filename, __file__)
        with warnings.catch_warnings():
            warnings.simplefilter("error")
            for content in "", "# /etc/pve/corosync.conf", "keyfile: /a", EXAMPLE.decode():
                Document(content)
        self.assertRaises(FileNotFoundError, Document, EXAMPLE_PATH.with_name("missing"))

    def test_the_text_has_every_byte_and_str_has_no_secret(self):
        document = Document(EXAMPLE.replace(b"token:", b"key: %s\xff\ntoken:" % SECRET.encode()))
        self.assertEqual(Document(document.text), document)
        self.assertNotIn(SECRET, str(document))

    def test_an_assignment_takes_a_unit(self):
        self.document["totem.token"] = "5s"
        self.assertEqual(self.document["totem.token"], "5000")

    def test_keys_are_read_like_those_of_a_dictionary(self):
        self.assertEqual(self.document["totem.token"], "3000")
        self.assertEqual(self.document["nodelist.node[name=dos].nodeid"], "2")
        self.assertIn("totem.token", self.document)
        self.assertNotIn("totem.join", self.document)
        self.assertEqual(self.document.get("totem.join", 50), 50)
        with self.assertRaisesRegex(KeyError, '^there is no key "totem.join"$'):
            self.document["totem.join"]

    def test_a_wrong_path_is_not_taken_for_a_missing_key(self):
        self.assertRaises(RefusedError, self.document.get, "nodelist.node.name")
        self.assertRaises(ValueError, self.document.get, "totem..token")
        self.assertRaises(ValueError, self.document.get, "totem.token\0x")
        self.assertRaises(TypeError, self.document.get, 0)

    def test_values_keep_bytes_that_are_not_utf8(self):
        value = Document(b"totem {\n  cluster_name: a\xffb\n}\n")["totem.cluster_name"]
        self.assertEqual(value.encode("utf-8", "surrogateescape"), b"a\xffb")

    def test_each_change_increments_the_version_once(self):
        self.document["totem.token"] = 5000
        del self.document["totem.token"]
        self.assertTrue(self.document.change({"totem.join": "60", "totem.netmtu": 1400}))
        self.assertFalse(self.document.change({"totem.join": 60}))
        self.assertEqual(self.document["totem.config_version"], "4")
        self.assertNotIn("totem.token", self.document)
        with self.assertRaises(NotFoundError):
            del self.document["totem.token"]

    def test_values_are_text_or_numbers(self):
        for value in None, True, 1.5, b"1":
            with self.assertRaises(TypeError):
                self.document["totem.token"] = value

    def test_a_refusal_has_findings_and_changes_nothing(self):
        cases = [
            ("nodelist.node[name=dos].nodeid", 1, "duplicate-node-id"),
            ("totem.tokne", 1, "unknown-key"),
        ]
        for path, value, rule in cases:
            with self.assertRaises(RefusedError) as caught:
                self.document.change({"totem.token": 5000, path: value})
            error = pickle.loads(pickle.dumps(caught.exception))
            self.assertEqual([finding.rule for finding in error.findings], [rule])
            self.assertEqual(bytes(self.document), EXAMPLE)

    def test_unreadable_text_is_refused_with_its_finding(self):
        document = Document(EXAMPLE.decode().encode("utf-16"))
        for call in document.show, lambda: document.change({"totem.token": 1}):
            with self.assertRaises(RefusedError) as caught:
                call()
            self.assertEqual(caught.exception.findings[0].rule, document.lint()[0].rule)

    def test_a_script_around_a_configuration_is_not_edited(self):
        script = Document(b"cat <<END >corosync.conf\n" + EXAMPLE + b"END\n")
        with self.assertRaisesRegex(RefusedError, "other text around its sections"):
            script["totem.token"] = 5000

    def test_a_finding_prints_its_place(self):
        findings = Document(EXAMPLE.replace(b"token:", b"tokne:")).lint("a.conf")
        self.assertRegex(str(findings[0]), r"^a\.conf:\d+:2: \w+: .*tokne.* \[unknown-key\]$")
        self.assertEqual(findings[0].fixes[0].edits[0].text, "token")

    def test_the_release_chooses_the_rules(self):
        data = EXAMPLE.replace(b"token:", b"ip_dscp: 10\n\ttoken:")
        self.assertEqual(Document(data, "3.1.10").lint(), [])
        rules = [finding.rule for finding in Document(data, "3.1.7").lint()]
        self.assertEqual(rules, ["key-newer-than-release"])
        self.assertRaises(InvalidArgumentError, self.document.diff, Document(EXAMPLE, "3.1.7"))

    def test_diff_says_if_the_version_should_have_risen(self):
        by_hand = Document(EXAMPLE.replace(b"token: 3000", b"token: 4000"))
        raised = Document(EXAMPLE)
        raised["totem.token"] = 4000
        needs = [self.document.diff(new)["needsHigherVersion"] for new in (by_hand, raised, self.document)]
        self.assertEqual(needs, [True, False, False])

    def test_a_secret_is_only_in_the_content(self):
        keyed = Document(EXAMPLE.replace(b"token:", f"key: {SECRET}\n\ttoken:".encode()))
        self.assertEqual(keyed["totem.key"], SECRET)
        with self.assertRaises(RefusedError) as caught:
            self.document["totem.key"] = SECRET + "{"
        shown = keyed, keyed.show(), keyed.lint(), self.document.diff(keyed), caught.exception
        self.assertNotIn(SECRET, repr(shown))

    def test_copies_are_independent(self):
        for duplicate in copy.copy, copy.deepcopy, lambda old: pickle.loads(pickle.dumps(old)):
            other = duplicate(self.document)
            self.assertEqual(other, self.document)
            other["totem.token"] = 5000
            self.assertNotEqual(other, self.document)


class OperationTests(unittest.TestCase):
    def setUp(self) -> None:
        self.document = Document.create("farm", {"uno": ["10.10.0.1"], "dos": ["10.10.0.2"]})

    def test_a_cluster_grows_without_paths(self) -> None:
        self.assertEqual(self.document["quorum.two_node"], "1")
        self.assertTrue(self.document.add_node("tres", addresses=["10.10.0.3"]))
        self.assertEqual(self.document["quorum.two_node"], "0")
        self.document.add_link(1, network="10.20.20.0/24", priority=20)
        self.assertIsNone(self.document.device)
        self.document.add_device("qnetd", "lms")
        addresses = {0: "10.10.0.3", 1: "10.20.20.3"}
        self.assertEqual(self.document.nodes[2], Node("tres", 3, addresses, 1))
        self.assertEqual(self.document.links, (Link(0, "udp", 5405, 1), Link(1, "udp", 5406, 20)))
        self.assertEqual(self.document.device, Device("net", "qnetd", 5403, "lms", 2))
        self.assertEqual(
            repr(self.document),
            "<Document cluster='farm' nodes=['uno', 'dos', 'tres'] links=[0, 1] device='qnetd'>",
        )

    def test_a_node_object_stands_for_its_node(self) -> None:
        uno, dos = self.document.nodes
        self.document.add_link(addresses={uno: "10.1.0.1", dos: "10.1.0.2"})
        self.document.add_device("qnetd", tie_breaker=dos)
        self.assertEqual(self.document["quorum.device.net.tie_breaker"], "2")
        self.document.remove_device()
        self.document.rename_node(uno, "one")
        self.document.remove_nodes(dos)
        self.document.add_node("new", ["10.10.0.9", "10.1.0.9"], nodeid=dos.nodeid)
        self.assertFalse(self.document.remove_nodes(dos, if_needed=True))
        self.assertEqual([node.name for node in self.document.nodes], ["one", "new"])

    def test_the_algorithm_suits_the_number_of_nodes(self) -> None:
        for document, algorithm in (self.document, "ffsplit"), (Document(EXAMPLE), "lms"):
            document.add_device("qnetd")
            self.assertEqual(document.device.algorithm, algorithm)

    def test_a_file_for_proxmox_never_gets_two_node(self) -> None:
        created = Document.create("farm", {"uno": ["10.10.0.1"]}, profile="proxmox")
        for document in created, copy.copy(created), Document(created.text, profile="proxmox"):
            self.assertEqual(document.profile, "proxmox")
            document.add_node("dos", ["10.10.0.2"])
            document.add_node("tres", ["10.10.0.3"])
            document.remove_nodes("tres")
            self.assertNotIn("quorum.two_node", document)
            document.add_device("qnetd")
            document.remove_device()
            self.assertNotIn("quorum.two_node", document)

    def test_lint_follows_the_profile(self) -> None:
        for profile in "proxmox", None:
            self.document.profile = profile
            rules = [finding.rule for finding in self.document.lint()]
            self.assertEqual("two-node-on-proxmox" in rules, profile is not None)
        self.assertRaisesRegex(InvalidArgumentError, "^profile must", Document, "", profile="pve")

    def test_nodes_are_frozen_and_hashable(self) -> None:
        self.assertEqual(len({*self.document.nodes, *self.document.nodes}), 2)
        with self.assertRaises(dataclasses.FrozenInstanceError):
            self.document.nodes[0].name = "other"

    def test_unreadable_text_has_a_repr_but_no_nodes(self) -> None:
        document = Document("totem {\n".encode("utf-16"))
        self.assertEqual(repr(document), "<Document of 18 bytes that corosync can't read>")
        self.assertRaises(RefusedError, getattr, document, "nodes")

    def test_iteration_gives_paths_that_can_be_read(self) -> None:
        document = Document(EXAMPLE.replace(b"token:", f"key: {SECRET}\n\ttoken:".encode()))
        values = {path: document[path] for path in document}
        self.assertEqual(next(iter(document)), "totem.version")
        self.assertEqual(values["totem.key"], SECRET)
        self.assertEqual(sum(path.endswith("ring1_addr") for path in values), 3)

    def test_a_list_is_one_change(self) -> None:
        self.document.apply([
            {"operation": "add-node", "name": "tres", "addresses": ["10.10.0.3"]},
            {"operation": "remove-nodes", "nodes": ["uno"]},
        ])
        self.assertEqual([node.name for node in self.document.nodes], ["dos", "tres"])
        self.assertEqual(self.document["totem.config_version"], "2")
        self.assertFalse(self.document.apply([]))

    def test_a_failed_list_changes_nothing(self) -> None:
        before = bytes(self.document)
        first = {"operation": "set-key", "path": "totem.token", "value": 5000}
        failures = [
            (RefusedError, "no node has", {"operation": "rename-node", "node": "x", "name": "y"}),
            (InvalidArgumentError, r"^operations\[1\].operation must be", {"operation": "x"}),
            (InvalidArgumentError, r"\[1\].link is missing$", {"operation": "remove-link"}),
            (InvalidArgumentError, "from 0 to 7$", {"operation": "remove-link", "link": True}),
            (InvalidArgumentError, 'unknown member "x"', {"operation": "format", "x": 1}),
            (InvalidArgumentError, "most 256", {"operation": "remove-nodes", "nodes": [1] * 256}),
        ]
        for kind, message, second in failures:
            self.assertRaisesRegex(kind, message, self.document.apply, [first, second])
        self.assertRaisesRegex(InvalidArgumentError, "most 256", self.document.apply, [first] * 257)
        self.assertEqual(bytes(self.document), before)

    def test_a_string_is_not_taken_for_a_list(self) -> None:
        self.assertRaises(InvalidArgumentError, self.document.add_node, "tres", "10.10.0.3")
        self.assertRaises(InvalidArgumentError, self.document.convert, force="split-brain")
        self.assertRaises(TypeError, self.document.add_node, "tres", b"10.10.0.3")

    def test_escapes_in_json_are_decoded(self) -> None:
        value = '/tmp/"a"\\b\té😀'
        self.document.set_key("logging.logfile", value)
        self.assertEqual(self.document["logging.logfile"], value)
        self.assertRaises(InvalidArgumentError, self.document.set_key, "logging.logfile", "\udcff")

    def test_nodes_that_share_a_line_are_refused(self) -> None:
        node = "node {\nnodeid: 1\nquorum_votes: 1\nnested {\n}\nnodeid: 2\n}\n"
        quorum = "quorum {\nprovider: corosync_votequorum\n}\n"
        document = Document(f"totem {{\n}}\nnodelist {{\n{node}}}\n{quorum}", "3.1.7")
        self.assertRaisesRegex(RefusedError, "twice", document.set_quorum, votes={1: 2, 2: 3})

    def test_an_addition_can_be_repeated(self) -> None:
        for is_changed in True, False:
            added = self.document.add_link(network="10.20.20.0/24", if_needed=True)
            self.assertEqual(added, is_changed)
        self.assertFalse(self.document.remove_device(if_needed=True))

    def test_the_caller_can_keep_the_version(self) -> None:
        self.document.keep_config_version = True
        duplicate = pickle.loads(pickle.dumps(self.document))
        for document in self.document, duplicate:
            document.add_link(network="10.20.20.0/24")
            document["totem.token"] = 5000
            self.assertEqual(document["totem.config_version"], "1")
        self.document.keep_config_version = False
        self.document.remove_link(1)
        self.assertEqual(self.document["totem.config_version"], "2")

    def test_an_unreadable_version_is_neither_lowered_nor_left(self) -> None:
        content = EXAMPLE.replace(b"config_version: 1", b"config_version: 3 # raised")
        document = Document(content)
        with self.assertRaisesRegex(RefusedError, r"config_version in line \d+"):
            document["totem.token"] = 5000
        with self.assertRaisesRegex(RefusedError, r"config_version in line \d+"):
            document.add_link(network="10.20.20.0/24")
        self.assertEqual(bytes(document), content)
        document.keep_config_version = True
        document["totem.token"] = 5000
        self.assertIn(b"config_version: 3 # raised", bytes(document))
        document.keep_config_version = False
        document["totem.config_version"] = 4
        self.assertEqual(document["totem.config_version"], "4")

    def test_a_file_can_stay_without_a_version(self) -> None:
        document = Document.create("farm", {"uno": ["10.10.0.1"]}, keep_config_version=True)
        document.add_node("dos", ["10.10.0.2"])
        self.assertNotIn(b"config_version", bytes(document))

    def test_a_refusal_names_what_to_force(self) -> None:
        calls = {
            "never-quorate": lambda **force: self.document.set_quorum(
                two_node=False, expected_votes=9, **force
            ),
            "key-not-read": lambda **force: self.document.set_key("totem.tokne", 1, **force),
            "duplicate-address": lambda **force: self.document.set_key(
                "nodelist.node[name=dos].ring0_addr", "10.10.0.1", **force
            ),
        }
        for rule, call in calls.items():
            with self.assertRaisesRegex(RefusedError, rf"\[{rule}\]") as caught:
                call(force=["split-brain"])
            self.assertIn(rule, [finding.rule for finding in caught.exception.findings])
            self.assertTrue(call(force=[rule]))

    def test_unknown_names_and_unreadable_values_cannot_be_forced(self) -> None:
        with self.assertRaises(RefusedError) as caught:
            self.document.set_key("totem.token", "abc")
        for name in caught.exception.findings[0].rule, "anything":
            with self.assertRaises(InvalidArgumentError):
                self.document.set_key("totem.token", "abc", force=[name])

    def test_a_key_of_a_missing_node_points_to_the_method(self) -> None:
        with self.assertRaisesRegex(RefusedError, r"add_node\(\)"):
            self.document["nodelist.node[name=tres].nodeid"] = 3


unittest.main()
