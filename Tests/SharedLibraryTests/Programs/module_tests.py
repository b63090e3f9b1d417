"""Tests the Python side of corosync_conf: module_tests.py EXAMPLE"""

import copy
import pickle
import sys
import unittest
from pathlib import Path

from corosync_conf import (
    Document,
    InvalidArgumentError,
    NotFoundError,
    RefusedError,
    TooLargeError,
)

EXAMPLE = Path(sys.argv.pop(1)).read_bytes()
SECRET = "Zq8Xw3Kp9Lm2Vb7Rt5Yh"


class DocumentTests(unittest.TestCase):
    def setUp(self):
        self.document = Document(EXAMPLE)

    def test_content_may_be_any_buffer_or_text(self):
        for data in bytearray(EXAMPLE), memoryview(EXAMPLE), EXAMPLE.decode():
            self.assertEqual(bytes(Document(data)), EXAMPLE)
        for data in 5, None, Path("corosync.conf"):
            self.assertRaises(TypeError, Document, data)
        self.assertRaises(TooLargeError, Document, b"\n" * 20_001)
        self.assertRaises(InvalidArgumentError, Document, EXAMPLE, "three")

    def test_keys_are_read_like_those_of_a_dictionary(self):
        self.assertEqual(self.document["totem.token"], "3000")
        self.assertEqual(self.document["nodelist.node[name=dos].nodeid"], "2")
        self.assertIn("totem.token", self.document)
        self.assertNotIn("totem.join", self.document)
        self.assertEqual(self.document.get("totem.join", 50), 50)
        with self.assertRaisesRegex(KeyError, '^there is no key "totem.join"$'):
            self.document["totem.join"]
        self.assertRaises(TypeError, iter, self.document)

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


unittest.main()
