"""What a document knows about the files that it has read or saved."""

from __future__ import annotations

import os
from contextlib import contextmanager
from typing import Iterator

from ._errors import RefusedError

# The library refuses more bytes than these, so one more is all that has to be read.
_SIZE_LIMIT = 1 << 20


class KnownFiles:
    """The content that each file had when a document last read or saved it."""

    def __init__(self, contents: dict[str, bytes] | None = None) -> None:
        self._contents = dict(contents or {})

    def copy(self) -> KnownFiles:
        return KnownFiles(self._contents)

    def read(self, path: str) -> bytes:
        content = _read(path)
        self._remember(path, content)
        return content

    @contextmanager
    def replacing(self, path: str, content: bytes) -> Iterator[None]:
        """Encloses the write of a content; raises RefusedError if that would undo a foreign change."""
        known = [self._contents[name] for name in _names(path) if name in self._contents]
        if known and _content(path) not in (None, known[0], content):
            raise RefusedError(
                f"{path!r} has changed since this document read or saved it; nothing was "
                "written; read the file again, and repeat the change"
            )
        try:
            yield
        except OSError:
            # The file may be written, and only have lost an attribute.
            if _content(path) == content:
                self._remember(path, content)
            raise
        self._remember(path, content)

    def _remember(self, path: str, content: bytes) -> None:
        self._contents.update(dict.fromkeys(_names(path), content))


def _names(path: str) -> tuple[str, str]:
    """The file itself, and the name that was used, which may lead to another file later."""
    return os.path.realpath(path), os.path.abspath(path)


def _read(path: str) -> bytes:
    with open(path, "rb") as file:
        return file.read(_SIZE_LIMIT + 1)


def _content(path: str) -> bytes | None:
    """None if there is no file to lose, or one that can't be read, which the library refuses."""
    try:
        return _read(path) if os.path.isfile(path) else None
    except OSError:
        return None
