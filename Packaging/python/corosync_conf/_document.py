"""The content of one corosync.conf."""

from __future__ import annotations

import json
from ctypes import c_bool, c_char_p, c_void_p
from typing import Any, Mapping, TypeVar, overload

from . import _library
from ._errors import NotFoundError
from ._findings import Finding, decode_findings

_Default = TypeVar("_Default")


class Document:
    """The content of a corosync.conf; bytes(document) returns it, with all changes.

    Keys are named by paths, as for the commands: "totem.token", "nodelist.node[name=uno].nodeid".
    Threads may share a document.
    """

    _handle: c_void_p | None = None
    # At the exit of the interpreter, a document may outlive the names of its module.
    _free = staticmethod(_library.free)
    # Without this, "for" would try document[0], document[1], and so on.
    __iter__ = None

    def __init__(self, data: bytes | bytearray | memoryview | str, release: str | None = None):
        """Parses any content up to 1 MiB and 20,000 lines; lint() finds its mistakes.

        release is the version of corosync whose rules apply, such as "3.1.7"; None for the newest.
        """
        if isinstance(data, str):
            data = data.encode("utf-8", "surrogateescape")
        elif not isinstance(data, bytes):
            data = memoryview(data).tobytes()
        version = None if release is None else _library.string(release, "release")
        self._release = release
        self._handle = c_void_p()
        _library.call(_library.parse, data, len(data), version, self._handle)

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
        return type(self), (bytes(self), self._release)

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

    def __setitem__(self, path: str, value: str | int) -> None:
        """Sets one key, like change()."""
        self.change({path: _text(value)})

    def __delitem__(self, path: str) -> None:
        """Removes one key, or a section with its content, like change()."""
        self.change({path: None})

    def change(self, values: Mapping[str, str | int | None]) -> bool:
        """Sets keys, and removes those whose value is None: all of them in order, or none.

        If the content differs afterwards, this increments totem.config_version and returns True.
        Raises RefusedError, with the findings, if the result has a new error or a new misspelt key.
        """
        paths = [_library.string(path, "path") for path in values]
        texts = [
            None if value is None else _library.string(_text(value), "value")
            for value in values.values()
        ]
        strings = c_char_p * len(paths)
        changed = c_bool()
        _library.call(
            _library.change, self._handle, strings(*paths), strings(*texts), len(paths), changed
        )
        return changed.value

    def show(self) -> dict[str, Any]:
        """All keys and the values in effect, as "corosync-edit show --format json" prints them."""
        return dict(json.loads(_library.call_for_json(_library.show, self._handle)))

    def lint(self, name: str = "-") -> list[Finding]:
        """The findings of "corosync-edit lint", by position; name is their file."""
        file = _library.string(name, "name")
        return decode_findings(_library.call_for_json(_library.lint, self._handle, file))

    def diff(self, new: Document, *, old_name: str = "-", new_name: str = "-") -> dict[str, Any]:
        """The differences and the effect of a reload, as in "corosync-edit diff --format json"."""
        if not isinstance(new, Document):
            raise TypeError(f"new must be Document, not {type(new).__name__}")
        before = self._handle, _library.string(old_name, "name")
        after = new._handle, _library.string(new_name, "name")
        return dict(json.loads(_library.call_for_json(_library.diff, *before, *after)))


def _text(value: str | int) -> str:
    if isinstance(value, str):
        return value
    # A boolean has no one spelling: keys take "on", "yes" or "1".
    if isinstance(value, int) and not isinstance(value, bool):
        return str(int(value))
    raise TypeError(f"the value must be str or int, not {type(value).__name__}")
