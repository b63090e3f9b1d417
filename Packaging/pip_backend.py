"""The build backend for "pip install git+URL"; pyproject.toml names this module.

It downloads the wheel of the release. If there is no release, it builds the full program.
"""

from __future__ import annotations

import shutil
import tempfile
import zipfile
from pathlib import Path

from get_program import (
    ROOT,
    Wheel,
    download_wheel,
    fail,
    has_swift,
    no_release,
    refuse_build_if_pinned,
    run_build,
)


def build_wheel(
    wheel_directory: str, config_settings: object = None, metadata_directory: object = None
) -> str:
    if is_for_pre_commit():
        return write_empty_wheel(Path(wheel_directory))
    wheel = download_wheel() or build_from_source()
    Path(wheel_directory, wheel.name).write_bytes(wheel.content)
    return wheel.name


def build_from_source() -> Wheel:
    refuse_build_if_pinned()
    missing = missing_tools()
    if missing:
        fail(
            f"{no_release()}, so the program must be built.\n"
            f"Not found in PATH: {', '.join(missing)}"
        )
    with tempfile.TemporaryDirectory() as folder:
        run_build("make", "wheel", "WHEEL_FLAGS=--local", f"PACKAGES={folder}")
        path = next(Path(folder).glob("*.whl"))
        return Wheel(path.name, path.read_bytes())


def missing_tools() -> list[str]:
    missing = [tool for tool in ("git", "make") if not shutil.which(tool)]
    if not has_swift():
        missing.append("Swift 6.3 or later (https://www.swift.org/install/linux)")
    return missing


def is_for_pre_commit() -> bool:
    """True in the clone in which pre-commit has made an environment, for the hooks "...-wheel".

    pre-commit always installs the repository itself. A second wheel of the program would conflict
    with the one that the user names for these hooks.
    """
    return any(ROOT.glob("py_env*"))


def write_empty_wheel(folder: Path) -> str:
    name = "corosync_edit_hooks-0-py3-none-any.whl"
    files = {
        "METADATA": "Metadata-Version: 2.1\nName: corosync-edit-hooks\nVersion: 0\n",
        "WHEEL": "Wheel-Version: 1.0\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
        "RECORD": "",
    }
    with zipfile.ZipFile(folder / name, "w") as archive:
        for file, content in files.items():
            archive.writestr(f"corosync_edit_hooks-0.dist-info/{file}", content)
    return name
