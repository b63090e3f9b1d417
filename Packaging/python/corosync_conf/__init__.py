"""Reads, checks, changes and compares corosync.conf, and keeps its comments and layout.

    document = Document(path.read_bytes())
    document["totem.token"] = 5000
    path.write_bytes(bytes(document))

The module works on bytes. To change a running cluster, run corosync-edit with --format json.
"""

from ._document import Document
from ._errors import Error, InvalidArgumentError, NotFoundError, RefusedError, TooLargeError
from ._findings import Edit, Finding, Fix, Note

__all__ = [
    "Document",
    "Edit",
    "Error",
    "Finding",
    "Fix",
    "InvalidArgumentError",
    "NotFoundError",
    "Note",
    "RefusedError",
    "TooLargeError",
]
