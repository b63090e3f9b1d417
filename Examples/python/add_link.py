#!/usr/bin/env python3
"""Prints a file with a redundant link, and the effect of a reload: add_link.py FILE NETWORK"""

import sys
from copy import copy
from pathlib import Path

from corosync_conf import Document, Error

if len(sys.argv) != 3:
    sys.exit(__doc__)

try:
    old = Document(Path(sys.argv[1]))
    new = copy(old)
    new.add_link(network=sys.argv[2])
    comparison = old.diff(new)
except (Error, OSError) as error:
    sys.exit(f"error: {error}")

for change in comparison["changes"]:
    print(f"{change['path']}: {change.get('new')} ({change['effect']})", file=sys.stderr)
for hazard in comparison["hazards"]:
    print(f"warning: {hazard['message']}", file=sys.stderr)
verdict = "refuse" if comparison["isRefused"] else "accept"
print(f"apply would {verdict} the new file", file=sys.stderr)
sys.stdout.buffer.write(bytes(new))
