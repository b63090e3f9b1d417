#!/usr/bin/env python3
"""Prints a file with another token timeout: set_token.py FILE MILLISECONDS"""

import sys
from pathlib import Path

from corosync_conf import Document, Error

if len(sys.argv) != 3:
    sys.exit(__doc__)

try:
    document = Document(Path(sys.argv[1]).read_bytes())
    print("the token was", document.get("totem.token", "not set"), file=sys.stderr)
    document["totem.token"] = sys.argv[2]
except (Error, OSError) as error:
    sys.exit(f"error: {error}")

for finding in document.lint(sys.argv[1]):
    print(finding, file=sys.stderr)
sys.stdout.buffer.write(bytes(document))
