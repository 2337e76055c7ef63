"""The build backend for `pip install` (PEP 517).

    pip install git+file:///a/clone    scikit-build-core builds everything, with the extension module for pip's Python
    pip install /a/clone               the same, unless the clone has been built: then its program packs itself

KUBEPROOF_PROGRAM names a program that is already built. KUBEPROOF_PRESET chooses another preset of CMakePresets.json.
"""

from __future__ import annotations

import importlib
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Optional

ROOT = Path(__file__).resolve().parent.parent.parent


def _builds_from_scratch() -> bool:
    chosen = os.environ.get("KUBEPROOF_PROGRAM") or os.environ.get("KUBEPROOF_PRESET")
    return not chosen and not (ROOT / "build/release/build.ninja").exists()


def get_requires_for_build_wheel(config_settings: Optional[dict[str, Any]] = None) -> list[str]:
    """Packing a program needs no other package, and so no network."""
    return ["scikit-build-core>=0.11,<2", "pybind11>=3.1", "PyYAML>=6"] if _builds_from_scratch() else []


def _described() -> tuple[str, str]:
    """Name and version as files have them, and the metadata of the package."""
    version = re.search(r"project\(kubeproof VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text(encoding="utf-8"))
    assert version is not None
    template = (ROOT / "bindings/python/METADATA.in").read_text(encoding="utf-8")
    return f"kubeproof-{version[1]}", template.replace("@PROJECT_VERSION@", version[1])


def prepare_metadata_for_build_wheel(metadata_directory: str, config_settings: Optional[dict[str, Any]] = None) -> str:
    """What pip wants to know first. Without it, pip would build the program and call that "preparing metadata"."""
    name, metadata = _described()
    folder = Path(metadata_directory) / f"{name}.dist-info"
    folder.mkdir()
    (folder / "METADATA").write_text(metadata, encoding="utf-8")
    shutil.copy(ROOT / "bindings/python/entry_points.txt", folder)
    return folder.name


def build_wheel(wheel_directory: str, config_settings: Optional[dict[str, Any]] = None,
                metadata_directory: Optional[str] = None) -> str:
    """The name of a wheel in that folder."""
    if _builds_from_scratch():
        if subprocess.run([ROOT / ".ci/install", "need", "want"], check=False).returncode != 0:
            sys.exit("the packages that the build needs could not be installed")
        return str(importlib.import_module("scikit_build_core.build").build_wheel(wheel_directory, config_settings))
    program = os.environ.get("KUBEPROOF_PROGRAM") or str(ROOT / "kubeproof")
    # The program's Python may be another one; the wheel is for any.
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTHON")}
    command = [program, "python", "-m", "kubeproof.wheel", os.path.abspath(wheel_directory)]
    done = subprocess.run(command, env=environment, stdout=subprocess.PIPE, text=True, check=False)
    if done.returncode != 0:
        sys.exit(f"{' '.join(command)} has failed with exit code {done.returncode}")
    return os.path.basename(done.stdout.strip())


def build_sdist(sdist_directory: str, config_settings: Optional[dict[str, Any]] = None) -> str:
    """The name of an archive of the last commit in that folder."""
    name, metadata = _described()
    path = Path(sdist_directory) / f"{name}.tar.gz"
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "PKG-INFO").write_text(metadata, encoding="utf-8")
        command = ["git", "archive", f"--prefix={name}/", f"--add-file={folder}/PKG-INFO", "-o", str(path), "HEAD"]
        subprocess.run(command, cwd=ROOT, check=True)
    return path.name
