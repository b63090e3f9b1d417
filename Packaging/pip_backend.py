"""Answers "pip install git+URL" with the wheel of the release; pyproject.toml names this module."""

import zipfile
from pathlib import Path

from get_program import ROOT, download_wheel, fail, version


def build_wheel(
    wheel_directory: str, config_settings: object = None, metadata_directory: object = None
) -> str:
    if is_for_pre_commit():
        return write_empty_wheel(Path(wheel_directory))
    wheel = download_wheel()
    if wheel is None:
        fail(
            f"there is no release {version()} to download, and pip can't build the program.\n"
            "With Swift 6.3, git and make, type this in a clone of the repository:\n"
            "  make wheel\n"
            "  pip install .build/packages/corosync_edit-*.whl"
        )
    Path(wheel_directory, wheel.name).write_bytes(wheel.content)
    return wheel.name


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
