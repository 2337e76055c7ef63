"""Packs this package and the program `kubeproof` into a wheel:

    kubeproof python -m kubeproof.wheel dist/ [PROGRAM]

PROGRAM is for another processor; by default it is the one that runs this Python.

It needs no network and no other tool. Equal contents give equal bytes. `pip install --no-index FILE` installs it for
any Python; a program without shared libraries works on every Linux, any other one on systems like this.

Without PROGRAM, the wheel also has the extension module, if one lies beside the package. Where that module cannot be
imported, such as in another version of Python, the package uses the socket.
"""

from __future__ import annotations

import base64
import hashlib
import struct
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Iterator

import _kubeproof

from .errors import Error

_SITE = Path(_kubeproof.__file__).absolute().parent.parent
_EXECUTABLE = 0o755
_PLAIN = 0o644
_PROCESSORS = {62: "x86_64", 183: "aarch64"}  # of ELF
_INTERPRETER = 3  # a segment that names the loader of shared libraries
# The binaries of a release end with a null byte and their licenses, which have this title.
_LICENSES = b"The licenses of kubeproof and of the libraries that it contains\n"

# What the program prints for the shells and for `man`.
_TEXTS = {
    "share/bash-completion/completions/kubeproof": ("completion", "bash"),
    "share/fish/vendor_completions.d/kubeproof.fish": ("completion", "fish"),
    "share/man/man1/kubeproof.1": ("help", "--man"),
    "share/zsh/site-functions/_kubeproof": ("completion", "zsh"),
}


def tags_of(program: bytes) -> list[str]:
    """The wheel's platform tags: of a static program all kinds of Linux. It uses no symbol of any glibc or musl."""
    processor = _PROCESSORS.get(struct.unpack_from("<H", program, 18)[0])
    if program[:5] != b"\x7fELF\x02" or not processor:
        raise Error("this program is not for a processor that wheels have a name for")
    start, = struct.unpack_from("<Q", program, 32)
    size, count = struct.unpack_from("<HH", program, 54)
    segments = [struct.unpack_from("<I", program, start + number * size)[0] for number in range(count)]
    if _INTERPRETER in segments:
        return [f"linux_{processor}"]
    return [f"manylinux2014_{processor}", f"musllinux_1_1_{processor}"]


def _files(info: str, program: bytes, tags: list[str], modules: list[Path]) -> Iterator[tuple[str, bytes, int]]:
    for module in modules:
        yield module.name, module.read_bytes(), _EXECUTABLE
    for package in ("_kubeproof", "kubeproof"):
        for path in sorted((_SITE / package).iterdir()):
            if path.is_file():
                yield f"{package}/{path.name}", path.read_bytes(), _PLAIN
    data = info.replace(".dist-info", ".data")
    yield f"{data}/scripts/kubeproof", program, _EXECUTABLE
    for place, arguments in _TEXTS.items():
        yield f"{data}/data/{place}", subprocess.check_output([_kubeproof.find_program(), *arguments]), _PLAIN
    for file in ("METADATA", "entry_points.txt"):
        yield f"{info}/{file}", (_SITE / info / file).read_bytes(), _PLAIN
    _, found, licenses = program.rpartition(b"\0" + _LICENSES)
    if found:
        yield f"{info}/licenses/LICENSE", _LICENSES + licenses, _PLAIN
    lines = ["Wheel-Version: 1.0", "Generator: kubeproof", "Root-Is-Purelib: false",
             *(f"Tag: py3-none-{tag}" for tag in tags)]
    yield f"{info}/WHEEL", "".join(f"{line}\n" for line in lines).encode(), _PLAIN


def build(folder: Path, packed: str = "") -> Path:
    """Writes the wheel into a folder; its path. `packed` is a program for another processor."""
    program = Path(packed or _kubeproof.find_program()).read_bytes()
    tags = tags_of(program)
    modules = [] if packed else sorted(_SITE.glob("_kubeproof_core.*.so"))
    name = f"kubeproof-{_kubeproof.version}"
    folder.mkdir(parents=True, exist_ok=True)
    target = folder / f"{name}-py3-none-{'.'.join(tags)}.whl"
    record = []
    with zipfile.ZipFile(target, "w", zipfile.ZIP_DEFLATED) as wheel:
        def add(path: str, content: bytes, mode: int) -> None:
            entry = zipfile.ZipInfo(path, (2025, 1, 1, 0, 0, 0))
            entry.compress_type = zipfile.ZIP_DEFLATED
            entry.external_attr = (0o100000 | mode) << 16
            wheel.writestr(entry, content)

        for path, content, mode in _files(f"{name}.dist-info", program, tags, modules):
            add(path, content, mode)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=").decode()
            record.append(f"{path},sha256={digest},{len(content)}")
        listing = f"{name}.dist-info/RECORD"
        add(listing, "\n".join([*record, f"{listing},,", ""]).encode(), _PLAIN)
    return target


if __name__ == "__main__":
    if len(sys.argv) not in (2, 3):
        sys.exit("usage: kubeproof python -m kubeproof.wheel FOLDER [PROGRAM]")
    try:
        print(build(Path(sys.argv[1]), *sys.argv[2:]))
    except (Error, OSError) as error:
        sys.exit(str(error))
