#!/usr/bin/env python3
"""Puts the program into a folder: get_program.py FOLDER | --version

It downloads the release that has the version of this source, and checks its digest. If there is no
such release for this machine, it builds the static program, with Swift or with Docker.

COROSYNC_EDIT_RELEASES  the address of a mirror, which has the files of a release in VERSION/
COROSYNC_EDIT_SHA256    the digest that the release's file SHA256SUMS must have
"""

from __future__ import annotations

import hashlib
import http.client
import io
import os
import platform
import re
import shutil
import subprocess
import sys
import tempfile
import urllib.error
import urllib.request
import zipfile
from pathlib import Path
from typing import NamedTuple, NoReturn

ROOT = Path(__file__).resolve().parent.parent


class Wheel(NamedTuple):
    name: str
    content: bytes


def fail(reason: str) -> NoReturn:
    sys.exit(f"corosync-edit: {reason}")


def version() -> str:
    source = (ROOT / "Sources/corosync-edit/CorosyncEditCommand.swift").read_bytes()
    return str(re.findall(rb'static let release = "(.*)"', source)[0].decode())


def no_release() -> str:
    return f"there is no release {version()} for {platform.machine()}"


def download_wheel() -> Wheel | None:
    """The wheel of the release for this machine, with a correct digest; None if there is none."""
    if platform.system() != "Linux":
        fail("the program runs only on Linux")
    releases = os.environ.get("COROSYNC_EDIT_RELEASES")
    if not releases:
        repository = (ROOT / "Packaging/repository").read_text().strip()
        if not repository:
            return None
        releases = f"{repository}/releases/download"
    folder = f"{releases.rstrip('/')}/{version()}"

    listing = download(folder, "SHA256SUMS")
    if listing is None:
        return None
    pinned = os.environ.get("COROSYNC_EDIT_SHA256")
    if pinned:
        check_digest("SHA256SUMS", listing, pinned)
    name = wheel_name()
    digests = re.findall(r"^(\S+) [ *](\S+)$", listing.decode(errors="replace"), re.MULTILINE)
    digest = next((digest for digest, file in digests if file == name), None)
    content = download(folder, name)
    if digest is None and content is None:
        return None
    if digest is None or content is None:
        fail(f"release {version()} lacks {name} or its digest")
    check_digest(name, content, digest)
    return Wheel(name, content)


def wheel_name() -> str:
    """The name of the wheel that pip would choose."""
    machine = platform.machine()
    library, release = platform.libc_ver()
    if library == "glibc" and [int(number) for number in re.findall(r"\d+", release)] >= [2, 34]:
        systems = f"manylinux_2_34_{machine}"
    else:
        systems = f"manylinux_2_17_{machine}.musllinux_1_1_{machine}"
    return f"corosync_edit-{version()}-py3-none-{systems}.whl"


def download(folder: str, name: str) -> bytes | None:
    """The content of a file; None only if the server says that it has no such file."""
    # Messages leave out the address, because that of a mirror may contain a password.
    try:
        with urllib.request.urlopen(f"{folder}/{name}", timeout=60) as response:
            return bytes(response.read())
    except (ValueError, http.client.InvalidURL):
        fail("COROSYNC_EDIT_RELEASES must be an address such as https://HOST/PATH, without a user")
    except (OSError, http.client.HTTPException) as error:
        if isinstance(error, urllib.error.HTTPError) and error.code == 404:
            return None
        fail(f"can't download {name} of release {version()}: {error}")


def check_digest(name: str, content: bytes, expected: str) -> None:
    actual = hashlib.sha256(content).hexdigest()
    if actual != expected.lower():
        fail(f"{name} is refused: its SHA-256 digest is {actual}, not {expected!a}")


def build_static(program: Path) -> None:
    refuse_build_if_pinned()
    if has_swift() and shutil.which("make"):
        run_build("make", "static")
        shutil.copy(ROOT / ".build-static/release/corosync-edit", program)
    elif shutil.which("docker"):
        run_build(
            "docker", "build", "--file", "Examples/ci/Containerfile", "--target", "program",
            "--output", str(program.parent), ".")
    else:
        fail(f"{no_release()}; to build it, install Swift 6.3 and make, or Docker")


def refuse_build_if_pinned() -> None:
    """A digest asks for one particular release, so a build is no substitute."""
    if os.environ.get("COROSYNC_EDIT_SHA256"):
        fail(f"a digest is given, but {no_release()}")


def run_build(*command: str) -> None:
    # In a hook these name the user's repository, and would mislead git in the build.
    for variable in "GIT_DIR", "GIT_INDEX_FILE", "GIT_WORK_TREE":
        os.environ.pop(variable, None)
    print(f"corosync-edit: {no_release()}; building takes minutes", file=sys.stderr)
    if subprocess.run(command, check=False, cwd=ROOT, stdout=sys.stderr).returncode != 0:
        fail("the build failed; the lines above say why")


def has_swift() -> bool:
    """True if the Swift in PATH is new enough for the package."""
    if not shutil.which("swift"):
        return False
    said = subprocess.run(["swift", "--version"], check=False, capture_output=True).stdout
    found = re.search(rb"Swift version (\d+)\.(\d+)", said)
    return found is not None and (int(found[1]), int(found[2])) >= (6, 3)


def main(folder: Path) -> None:
    wheel = download_wheel()
    folder.mkdir(parents=True, exist_ok=True)
    # The program gets its place only when it is complete.
    with tempfile.TemporaryDirectory(dir=folder) as work:
        program = Path(work, "corosync-edit")
        if wheel is None:
            build_static(program)
        else:
            member = f"corosync_edit-{version()}.data/scripts/corosync-edit"
            program.write_bytes(zipfile.ZipFile(io.BytesIO(wheel.content)).read(member))
        program.chmod(0o755)
        program.replace(folder / "corosync-edit")


if __name__ == "__main__":
    if sys.argv[1:] == ["--version"]:
        print(version())
    elif len(sys.argv) == 2 and not sys.argv[1].startswith("-"):
        main(Path(sys.argv[1]).resolve())
    else:
        sys.exit(__doc__)
