"""The content of one corosync.conf."""

from __future__ import annotations

import json
import re
import threading
import warnings
from ctypes import c_bool, c_char_p, c_void_p
from ipaddress import IPv4Address, IPv6Address
from itertools import islice
from os import PathLike, fsdecode, fspath
from typing import Any, Iterable, Iterator, Mapping, Sequence, TypeVar, overload

from . import _library
from ._arguments import Converter, address_text
from ._cluster import Cluster, Device, Link, Node, decode_cluster
from ._errors import NotFoundError, RefusedError
from ._files import KnownFiles
from ._findings import Finding, decode_findings
from ._operations import _Operations
from ._parameters import naming_parameters, places_of_cluster, places_of_options
from ._types import Address, Value

_Default = TypeVar("_Default")

# The library refuses more paths than these, so one more is all that has to be read.
_PATH_LIMIT = 20_000

# One line with a slash or ".conf", and with none of the syntax of corosync.conf.
_FILE_NAME = re.compile(r"(?=.*(/|\.conf))[^\n{}:#]+")

# Threads that share a document must not take each other's saves for foreign changes.
_saving = threading.Lock()


class Document(_Operations):
    """The content of a corosync.conf; bytes(document) returns it, with all changes.

    Keys are named by paths, as for the commands: "totem.token", "nodelist.node[name=uno].nodeid".
    Threads may share a document.
    """

    _handle: c_void_p | None = None
    # At the exit of the interpreter, a document may outlive the names of its module.
    _free = staticmethod(_library.free)
    _keeps_version = False
    _profile: str | None = None

    def __init__(
        self,
        data: bytes | bytearray | memoryview | str | PathLike[str],
        release: str | None = None,
        *,
        profile: str | None = None,
    ):
        """Parses any content up to 1 MiB and 20,000 lines; lint() finds its mistakes.

        A path object is read, which can raise OSError; a str is content, never a file name. release
        is the version of corosync whose rules apply, such as "3.1.7"; None for the newest.
        """
        self._files = KnownFiles()
        if isinstance(data, str):
            if _FILE_NAME.fullmatch(data):
                warnings.warn(
                    "Document() takes a str as the content, but this one looks like a file name; "
                    "to read a file, call Document(pathlib.Path(name))",
                    stacklevel=2,
                )
            data = data.encode("utf-8", "surrogateescape")
        elif isinstance(data, PathLike):
            data = self._files.read(fsdecode(data))
        elif not isinstance(data, bytes):
            data = memoryview(data).tobytes()
        version = None if release is None else _library.string(release, "release")
        self._release = release
        self._handle = c_void_p()
        _library.call(_library.parse, data, len(data), version, self._handle)
        self.profile = profile

    @classmethod
    def create(
        cls,
        name: str,
        nodes: Mapping[str, Sequence[Address]],
        *,
        priorities: Mapping[int, int] | None = None,
        ports: Mapping[int, int] | None = None,
        profile: str | None = None,
        keep_names: bool = False,
        keep_config_version: bool = False,
        force: Iterable[str] = (),
        release: str | None = None,
    ) -> Document:
        """Makes the file for a new cluster, as "corosync-edit create" does.

        nodes has the addresses of each node by name, from link 0 on. priorities and ports are by
        link number. The document keeps its profile. With keep_config_version, the file has no
        config_version. Raises RefusedError for any finding whose rule is not in force.
        """
        converter = Converter()
        priorities = converter.mapping(priorities, "priorities")
        ports = converter.mapping(ports, "ports")
        cluster = {
            "name": converter.plain(name, "name"),
            "nodes": converter.named_list(nodes, "nodes", "addresses"),
            "links": [
                {"link": link, "priority": priorities.get(link), "port": ports.get(link)}
                for link in {*priorities, *ports}
            ],
            "profile": converter.plain(profile, "profile"),
            "keepNames": converter.plain(keep_names, "keep_names"),
            "keepConfigVersion": converter.plain(keep_config_version, "keep_config_version"),
            "force": converter.plain(force, "force"),
        }
        text = _library.json_argument(cluster)
        version = None if release is None else _library.string(release, "release")
        document = cls.__new__(cls)
        document._files = KnownFiles()
        document._release = release
        document._keeps_version = keep_config_version
        document._profile = profile
        document._handle = c_void_p()
        with naming_parameters(places_of_cluster(cluster)):
            _library.call(_library.create, text, version, document._handle)
        return document

    def __del__(self) -> None:
        self._free(self._handle)

    def __bytes__(self) -> bytes:
        return _library.call_for_bytes(_library.print_, self._handle)

    def __eq__(self, other: object) -> bool:
        """True if the contents are equal, byte for byte."""
        if not isinstance(other, Document):
            return NotImplemented
        return bytes(self) == bytes(other)

    def __reduce__(self) -> tuple[Any, ...]:
        """Gives a copy a handle of its own, with copy and with pickle."""
        state = {
            "keep_config_version": self._keeps_version,
            "profile": self._profile,
            "_files": self._files.copy(),
        }
        return type(self), (bytes(self), self._release), (None, state)

    def __repr__(self) -> str:
        try:
            cluster = self._cluster()
        except RefusedError:
            return f"<Document of {len(bytes(self))} bytes that corosync can't read>"
        nodes = [node.name or node.nodeid for node in cluster.nodes]
        links = [link.number for link in cluster.links]
        device = f" device={cluster.device.host!r}" if cluster.device else ""
        return f"<Document cluster={cluster.name!r} nodes={nodes} links={links}{device}>"

    @property
    def text(self) -> str:
        """The content, secrets included. Bytes that are not UTF-8 become surrogates."""
        return bytes(self).decode("utf-8", "surrogateescape")

    @property
    def profile(self) -> str | None:
        """The tool or platform whose rules changes and lint() follow too, such as "proxmox"."""
        return self._profile

    @profile.setter
    def profile(self, profile: str | None) -> None:
        name = None if profile is None else _library.string(profile, "profile")
        _library.call(_library.set_profile, self._handle, name)
        self._profile = profile

    @property
    def keep_config_version(self) -> bool:
        """True if changes leave totem.config_version to you; by default they increment it."""
        return self._keeps_version

    @keep_config_version.setter
    def keep_config_version(self, keep: bool) -> None:
        _library.call(_library.keep_config_version, self._handle, keep)
        self._keeps_version = bool(keep)

    @property
    def nodes(self) -> tuple[Node, ...]:
        """The nodes in the order of the file."""
        return self._cluster().nodes

    @property
    def links(self) -> tuple[Link, ...]:
        """The links, lowest number first."""
        return self._cluster().links

    @property
    def device(self) -> Device | None:
        """The quorum device; None if there is none."""
        return self._cluster().device

    def _cluster(self) -> Cluster:
        return decode_cluster(_library.call_for_json(_library.cluster, self._handle))

    def __iter__(self) -> Iterator[str]:
        """The paths of the keys in all sections, in the order of the file."""
        paths: list[str] = json.loads(_library.call_for_json(_library.keys, self._handle))
        return iter(paths)

    def __getitem__(self, path: str) -> str:
        """The value that corosync uses for a key, as written in the file, even if it is a secret.

        Raises KeyError if the key is not set; show() has the defaults. Bytes that are not UTF-8
        become surrogates, as in file names.
        """
        value = _library.call_for_bytes(_library.get, self._handle, _library.string(path, "path"))
        return value.decode("utf-8", "surrogateescape")

    @overload
    def get(self, path: str) -> str | None: ...
    @overload
    def get(self, path: str, default: _Default) -> str | _Default: ...

    def get(self, path: str, default: object = None) -> object:
        """Like document[path], but returns default if the key is not set."""
        try:
            return self[path]
        except NotFoundError:
            return default

    def __contains__(self, path: str) -> bool:
        return self.get(path) is not None

    def __setitem__(self, path: str, value: Value) -> None:
        """Sets one key, like change()."""
        self.change({path: _text(value)})

    def __delitem__(self, path: str) -> None:
        """Removes one key, or a section with its content, like change()."""
        self.change({path: None})

    def change(self, values: Mapping[str, Value | None]) -> bool:
        """Sets keys, and removes those whose value is None: all of them in order, or none.

        If the content differs afterwards, this increments totem.config_version and returns True.
        Raises RefusedError, with the findings, if the result has a new error or a new misspelt key.
        Timers accept a unit, such as "5s".
        """
        items = list(islice(values.items(), _PATH_LIMIT + 1))
        paths = [_library.string(path, "path") for path, _ in items]
        texts = [
            None if value is None else _library.string(_text(value), "value") for _, value in items
        ]
        strings = c_char_p * len(paths)
        changed = c_bool()
        _library.call(
            _library.change, self._handle, strings(*paths), strings(*texts), len(paths), changed
        )
        return changed.value

    def apply(self, operations: Iterable[Mapping[str, Any]], *, force: Iterable[str] = ()) -> bool:
        """Applies operations in the JSON form of corosync_conf.h: all of them in order, or none.

        If the content differs afterwards, this increments totem.config_version and returns True.
        Raises RefusedError if an operation does not fit the file, or if the result has a new error
        or a hazard. To accept one of these, put the rule of its finding into force.
        """
        text = _library.json_argument(self._converter().plain(operations, "operations"))
        options = _library.json_argument({"force": Converter().plain(force or (), "force")})
        changed = c_bool()
        with naming_parameters(places_of_options()):
            _library.call(_library.apply, self._handle, text, options, changed)
        return changed.value

    def save(self, path: str | PathLike[str]) -> None:
        """Writes the content to a file; can raise OSError, or the subclass for its errno.

        Raises RefusedError for the file of a running cluster, and for a file that has changed since
        this document read or last saved it.

        An existing file is replaced atomically, and keeps its owner, mode, ACL and label, except that
        other users lose their permissions if it gets a secret. A new one gets the mode 0644, or 0600
        if the content has a secret.
        """
        name = _library.string(fspath(path), "file name")
        with _saving:
            # Another thread may change this document meanwhile.
            saved = Document(bytes(self), self._release)
            with self._files.replacing(fspath(path), bytes(saved)):
                _library.call(_library.save, saved._handle, name)

    def show(self) -> dict[str, Any]:
        """All keys and the values in effect, as "corosync-edit show --format json" prints them."""
        return dict(json.loads(_library.call_for_json(_library.show, self._handle)))

    def lint(self, name: str = "-") -> list[Finding]:
        """The findings of "corosync-edit lint", by position; name is their file."""
        file = _library.string(name, "name")
        return decode_findings(_library.call_for_json(_library.lint, self._handle, file))

    def diff(self, new: Document, *, old_name: str = "-", new_name: str = "-") -> dict[str, Any]:
        """The differences and the effect of a reload, as in "corosync-edit diff --format json".

        "isRefused" is true if the change needs a --force or another method, or adds an error.
        """
        if not isinstance(new, Document):
            raise TypeError(f"new must be Document, not {type(new).__name__}")
        before = self._handle, _library.string(old_name, "name")
        after = new._handle, _library.string(new_name, "name")
        return dict(json.loads(_library.call_for_json(_library.diff, *before, *after)))


def _text(value: Value) -> str:
    if isinstance(value, str):
        return value
    if isinstance(value, (IPv4Address, IPv6Address)):
        return address_text(value)
    # A boolean has no one spelling: keys take "on", "yes" or "1".
    if isinstance(value, int) and not isinstance(value, bool):
        return str(int(value))
    raise TypeError(f"the value must be str, int or an IP address, not {type(value).__name__}")
