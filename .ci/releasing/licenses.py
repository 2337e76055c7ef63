#!/usr/bin/env -S python3 -B
"""The licenses of a static binary: kubeproof's own, and those of the packages in its bill of materials.

    licenses.py BUILD     writes them to BUILD/licensed/copyright, and to the end of BUILD/licensed/kubeproof

The loader ignores the end of a binary, so every copy of the file carries them.
"""
import re
import sys
from pathlib import Path
from typing import Iterable

from files import ROOT, Failure
from linked_packages import UNPACKED, Package, linked_packages

TITLE = "The licenses of kubeproof and of the libraries that it contains\n"
START = b"\0" + TITLE.encode()  # kubeproof.wheel looks for the same bytes
RULE = "=" * 79
COMMON_LICENSES = Path("/usr/share/common-licenses")
GCC_RUNTIME = "GPL-3.0-only WITH GCC-exception-3.1"


def heading(name: str) -> str:
    return f"\n{RULE}\n{name}\n{RULE}\n\n"


def package_heading(name: str, version: str) -> str:
    return heading(f"Package {name} {version}")


def common_licenses_in(text: str) -> list[Path]:
    """Debian's copyright files only refer to the text of a common license."""
    return [COMMON_LICENSES / name for name in sorted(set(re.findall(rf"{COMMON_LICENSES}/([\w.+-]*\w)", text)))]


def with_common_licenses(text: str) -> str:
    return text + "".join(heading(str(path)) + path.read_text("utf-8") for path in common_licenses_in(text))


def license_of_compiler(package: Package) -> str:
    """An installed package of conda-forge only names its license, so the text is known for GCC's libraries alone."""
    exception = Path(package.prefix, "share/licenses/gcc/RUNTIME.LIBRARY.EXCEPTION")
    if package.license != GCC_RUNTIME or not exception.is_file():
        raise Failure(f"the license of {package.name} is unknown, because it is not a runtime library of GCC")
    return (f"Copyright (C) Free Software Foundation, Inc.\nLicense: {COMMON_LICENSES}/GPL-3, with this exception.\n\n"
            + exception.read_text("utf-8"))


def copyright_of(package: Package) -> str:
    if package.prefix:
        return license_of_compiler(package)
    path = Path("usr/share/doc", package.name, "copyright")
    # An unpacked package may only link to the file of a package that was not unpacked. This machine's is then used.
    roots = UNPACKED if package.architecture == "arm64" or package.name.endswith("-cross") else ()
    for root in (*roots, Path("/")):
        if (root / path).is_file():
            return (root / path).read_text("utf-8", errors="replace")
    raise Failure(f"the license of {package.name} is unknown, because /{path} is missing")


def licenses_of(packages: Iterable[Package]) -> str:
    sections = [TITLE, heading("kubeproof"), (ROOT / "LICENSE").read_text("utf-8")]
    first_with: dict[str, str] = {}
    for package in sorted(packages):
        text = copyright_of(package)
        first = first_with.setdefault(text, package.name)
        sections.append(package_heading(package.name, package.version))
        sections.append(text if first == package.name else f"See {first}.\n")
    return with_common_licenses("".join(sections))


def appended_licenses(binary: Path) -> bytes:
    _, found, rest = binary.read_bytes().rpartition(START)
    if not found:
        raise Failure(f"{binary.name} has no licenses")
    return TITLE.encode() + rest


def main(build: Path) -> None:
    text = licenses_of(linked_packages(build)).encode()
    (build / "licensed").mkdir(exist_ok=True)
    binary = (build / "kubeproof-static").read_bytes() + b"\0" + text
    for name, content, mode in (("copyright", text, 0o644), ("kubeproof", binary, 0o755)):
        (build / "licensed" / name).write_bytes(content)
        (build / "licensed" / name).chmod(mode)


if __name__ == "__main__":
    if len(sys.argv) != 2:
        sys.exit(__doc__)
    try:
        main(Path(sys.argv[1]))
    except (Failure, OSError) as error:
        sys.exit(f"licenses: {error}")
