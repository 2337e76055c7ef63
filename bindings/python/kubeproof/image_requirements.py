"""Installs pip requirements into a layer, without a container.

The image's own interpreter runs pip, so that wheels and environment markers are chosen for it. It runs from a temporary
copy of the image's files, with the image's dynamic loader and libraries. Everything else is this machine's: the
network, the configuration of pip, and the compiler for packages that have no wheel.
"""

from __future__ import annotations

import os
import re
import shlex
import shutil
import tarfile
from pathlib import Path
from typing import Iterator, Sequence, Union

import _kubeproof

from .commands import run_command
from .errors import BuildFailed
from .image_archive import digest_of
from .image_layer import Layer
from .image_source import Source

Requirements = Union[Path, Sequence[str]]

_LOADERS = ("lib64/ld-linux-*.so.*", "lib/ld-linux-*.so.*", "lib/ld-musl-*.so.*")
_LIBRARIES = ("usr/local/lib", "usr/lib/*-linux-gnu", "lib/*-linux-gnu", "usr/lib64", "lib64", "usr/lib", "lib")
_WHITEOUT, _OPAQUE = ".wh.", ".wh..wh..opq"
_MOST_OUTPUT = 3000  # characters in a message
# Debian compiles the standard library only when a package is installed. Otherwise, every container would do it again.
_PREPARE = """import compileall, importlib.util, os, re, sys
if not all(os.path.realpath(each).startswith(sys.argv[1] + "/") for each in (sys.prefix, sys.base_prefix)):
    sys.exit("it has a virtual environment with absolute paths; use dockerfile= for this base")
if not importlib.util.find_spec("pip"):
    sys.exit('it has no pip; use base="python", or add the package python3-pip')
compileall.compile_dir(os.path.dirname(os.__file__), quiet=2, rx=re.compile("/(site-packages|tests?|lib2to3)/"))
"""


def version_of(requirements: Requirements, cache: Path) -> list[object]:
    """Returns a value that changes with the requirements, and with the local files and projects that they name."""
    if isinstance(requirements, Path):
        return list(_versions_in_file(requirements, requirements.parent, cache, set()))
    return list(_versions(requirements, Path.cwd(), Path.cwd(), cache, set()))


def _versions_in_file(file: Path, directory: Path, cache: Path, seen: set[Path]) -> Iterator[object]:
    if file.resolve() not in seen:
        seen.add(file.resolve())
        content = file.read_bytes()
        # PowerShell writes the output of `pip freeze` in UTF-16.
        text = content.decode("utf-16" if content[:2] in (b"\xff\xfe", b"\xfe\xff") else "utf-8-sig", "replace")
        yield from _versions(text.splitlines(), file.parent, directory, cache, seen)


def _versions(lines: Sequence[str], beside: Path, directory: Path, cache: Path, seen: set[Path]) -> Iterator[object]:
    """pip looks for other requirements files `beside` the one that names them, and for projects in its `directory`."""
    for line in filter(None, (re.sub(r"(^|\s)#.*", "", each).strip() for each in lines)):
        yield line
        if re.match(r"-e|--editable", line):
            raise ValueError(f"requirements: {line!r} would refer to a directory of this machine; remove the option, "
                             "or copy the project with source=")
        nested = re.fullmatch(r"(?:-r|-c|--requirement|--constraint)[\s=]*(.+)", line)
        local = re.match(r"(?:.*@\s*file://)?([./][^\s\[;]*|[^\s:]+\.(?:whl|tar\.gz|zip))", line)
        if nested and (beside / nested[1]).is_file():
            yield from _versions_in_file(beside / nested[1], directory, cache, seen)
        elif local and (path := directory / local[1]).exists():
            yield digest_of(path) if path.is_file() else Source(path, cache).version()


def install(layer: Layer, requirements: Requirements, below: Sequence[Path], search_path: str, scratch: Path) -> None:
    """Adds what pip changes in the image that has the layers `below`, and `search_path` as its PATH."""
    root = scratch.resolve() / "root"
    root.mkdir()
    for each in below:
        _unpack(each, root)
    python, wrapper = _wrap_interpreter(root, search_path)
    before = _states(root)
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("PYTHON", "LD_"))}
    environment.update(PIP_BREAK_SYSTEM_PACKAGES="1", PIP_REQUIRE_VIRTUALENV="0", PIP_ROOT_USER_ACTION="ignore",
                       PIP_USER="0", PYTHONNOUSERSITE="1", PYTHONDONTWRITEBYTECODE="1", PYTHONSAFEPATH="1")
    is_file = isinstance(requirements, Path)
    directory = requirements.parent if isinstance(requirements, Path) else Path.cwd()
    wanted = [f"--requirement={requirements}"] if isinstance(requirements, Path) else requirements
    pip = ["-m", "pip", "install", "--quiet", "--no-input", "--disable-pip-version-check", "--no-warn-script-location"]
    for problem, arguments in (("the image's Python cannot install requirements", ["-c", _PREPARE, str(root)]),
                               (f"pip could not install {requirements if is_file else ', '.join(wanted)}",
                                [*pip, *wanted])):
        ran = run_command(["env", "-C", str(directory), str(wrapper), *arguments], environment=environment,
                          check=False, within=3600)
        if ran.returncode != 0:
            output = _kubeproof.redacted(ran.stderr.strip() or ran.stdout.strip())
            raise BuildFailed(f"{problem}: {output[-_MOST_OUTPUT:]}")
    _add_changes(layer, root, before, wrapper, python)


def _unpack(layer: Path, root: Path) -> None:
    """Absolute links are redirected into `root`. Entries that would still end up outside of it are left out."""
    with tarfile.open(layer) as archive:
        entries = archive.getmembers()
        # A whiteout applies only to the layers below, wherever it is in its own.
        for entry in sorted(entries, key=lambda each: not os.path.basename(each.name).startswith(_WHITEOUT)):
            parent, name = os.path.split(os.path.normpath("/" + entry.name).lstrip("/"))
            directory = (root / parent).resolve()
            if not name or not directory.is_relative_to(root):
                continue
            directory.mkdir(parents=True, exist_ok=True)
            path = directory / name
            if name.startswith(_WHITEOUT):
                for hidden in list(directory.iterdir()):
                    if name in (_OPAQUE, _WHITEOUT + hidden.name):
                        _remove(hidden)
            elif not (entry.isdir() and path.is_dir()):
                _remove(path)
                _create(archive, entry, path, root)


def _create(archive: tarfile.TarFile, entry: tarfile.TarInfo, path: Path, root: Path) -> None:
    if entry.isdir():
        path.mkdir()
    elif entry.issym():
        path.symlink_to(f"{root}{entry.linkname}" if entry.linkname.startswith("/") else entry.linkname)
    elif (entry.isreg() or entry.islnk()) and (content := archive.extractfile(entry)):
        with path.open("wb") as file:
            shutil.copyfileobj(content, file)
        path.chmod(0o755 if entry.mode & 0o100 else 0o644)
        os.utime(path, (entry.mtime, entry.mtime))  # bytecode is valid for one time of its source


def _remove(path: Path) -> None:
    if path.is_dir() and not path.is_symlink():
        shutil.rmtree(path)
    else:
        path.unlink(missing_ok=True)


def _wrap_interpreter(root: Path, search_path: str) -> tuple[str, Path]:
    """Returns the path of Python in the image, and a script beside it that runs it on this machine.

    The script becomes `sys.executable`, so pip also builds packages with it.
    """
    found = (f"{each}/python3" for each in search_path.split(":") if os.path.isfile(f"{root}/{each}/python3"))
    python = next(found, "")
    loader = next((path for pattern in _LOADERS for path in sorted(root.glob(pattern)) if path.exists()), None)
    binary = Path(f"{root}/{python}").resolve()
    if not python or not loader or not binary.is_relative_to(root):
        raise BuildFailed('requirements: the image has no python3 on its PATH; use base="python"')
    libraries = ":".join(str(path) for pattern in _LIBRARIES for path in sorted(root.glob(pattern)))
    # A virtual environment is recognized by the directory of the link, and not by that of its target.
    directory = Path(f"{root}/{python}").parent
    wrapper = (directory if (directory.parent / "pyvenv.cfg").exists() else binary.parent) / "python-of-kubeproof"
    start = shlex.join([str(loader), "--library-path", libraries, "--argv0", str(wrapper), str(binary)])
    wrapper.write_text(f'#!/bin/sh\nexec {start} "$@"\n', encoding="utf-8")
    wrapper.chmod(0o755)
    return python, wrapper


def _states(root: Path) -> dict[str, object]:
    """Returns a value for each path that changes with its content. A directory precedes what it contains."""
    states: dict[str, object] = {}
    for directory, directories, files in os.walk(root):
        directories.sort()
        parent = os.path.relpath(directory, root)
        for name in (*directories, *sorted(files)):
            status = os.lstat(f"{directory}/{name}")
            states[os.path.normpath(f"{parent}/{name}")] = name in directories or (status.st_ino, status.st_ctime_ns)
    return states


def _add_changes(layer: Layer, root: Path, before: dict[str, object], wrapper: Path, python: str) -> None:
    after = _states(root)
    for name in sorted(before.keys() - after.keys()):
        parent, removed = os.path.split(name)
        if not parent or parent in after:
            layer.add_file(f"{parent}/{_WHITEOUT}{removed}", b"")
    for name in (each for each, state in after.items() if before.get(each) != state):
        path = root / name
        if path.is_symlink():
            layer.add_link(name, os.readlink(path).removeprefix(str(root)))
        elif path.is_dir():
            layer.add_folder(name)
        elif path.parent.name == "bin" and os.fsencode(wrapper) in (script := path.read_bytes())[:4096]:
            layer.add_file(name, script.replace(os.fsencode(wrapper), python.encode()), 0o755)
        else:
            layer.add_copy(name, path)
