"""Creates, reads, checks, changes and compares corosync.conf, and keeps its comments and layout.

    path = Path("corosync.conf")
    document = Document(path)
    document.add_link(network="10.20.20.0/24", priority=20)
    document["totem.token"] = 5000
    document.save(path)

To change a running cluster, run corosync-edit with --format json.
"""

from ._cluster import Device, Link, Node
from ._document import Document
from ._errors import Error, InvalidArgumentError, NotFoundError, RefusedError, TooLargeError
from ._findings import Edit, Finding, Fix, Note

__version__ = "0.1.0"

__all__ = [
    "Device",
    "Document",
    "Edit",
    "Error",
    "Finding",
    "Fix",
    "InvalidArgumentError",
    "Link",
    "Node",
    "NotFoundError",
    "Note",
    "RefusedError",
    "TooLargeError",
]
