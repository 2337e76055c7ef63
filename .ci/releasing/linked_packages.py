"""The packages whose code is in the static binary of a build directory: Debian's, and a compiler's from conda-forge."""
import json
import re
import subprocess
from pathlib import Path
from typing import Iterable, NamedTuple

from files import ROOT, Failure, run

FIELDS = r"${Package}\t${Version}\t${Architecture}\t${source:Package}\t${Homepage}\t${Built-Using}"
INCLUDE = re.compile(r'^\s*#\s*include\s*([<"])([^>"]+)[>"]', re.M)
# A cross-compiler takes these headers from packages of its own.
SYSTEM_HEADERS = ("libc6-dev", "linux-libc-dev")
UNPACKED = (ROOT / "build/arm64-libraries", ROOT / "build/arm64-compiler")


class Package(NamedTuple):
    name: str
    version: str
    architecture: str
    source: str
    homepage: str
    built_using: str = ""
    # These are only set for a package of conda-forge.
    prefix: str = ""
    build: str = ""
    license: str = ""


def link_inputs(build: Path) -> set[Path]:
    """The files that the linker has read. It lists them as the prerequisites of a Makefile rule."""
    rule = (build / "kubeproof-static.inputs").read_text("utf-8").replace("\\\n", " ").splitlines()[0]
    return {(build / word).resolve() for word in rule.split()[1:]}


def included_headers(build: Path, inputs: set[Path]) -> set[Path]:
    """The headers in /usr/include that the sources of the linked libraries of this project include."""
    targets = {f"/{path.stem.removeprefix('lib')}.dir/" for path in inputs if path.is_relative_to(build)}
    units = json.loads((build / "compile_commands.json").read_text("utf-8"))
    pending = [Path(unit["file"]) for unit in units if any(target in unit["command"] for target in targets)]
    seen, headers = set(), set()
    while pending:
        path = pending.pop()
        if path in seen or not path.is_file():
            continue
        seen.add(path)
        for bracket, name in INCLUDE.findall(path.read_text("utf-8", errors="replace")):
            if bracket == "<":
                headers.add(Path("/usr/include", name))
            else:
                pending += [ROOT / name, build / "generated" / name]
    return set(filter(Path.is_file, headers))


def installed_owners(paths: Iterable[Path]) -> dict[Path, Package]:
    # dpkg knows a file in /usr/lib as /lib if its package says so.
    spellings = {text: path for path in paths for text in (str(path), str(path).removeprefix("/usr"))}
    found = subprocess.run(["dpkg-query", "--search", *spellings], capture_output=True, text=True, check=False).stdout
    names = {spellings[text]: name for name, text in re.findall(r"^([^\s,]+): (/.*)$", found, re.M)}
    packages = {name: Package(*run("dpkg-query", "--show", "--showformat", FIELDS, name).split("\t"))
                for name in set(names.values())}
    return {path: packages[name] for path, name in names.items()}


def conda_owners(paths: Iterable[Path]) -> dict[Path, Package]:
    """The files of the conda environments that these paths are in."""
    owners = {}
    for prefix in {parent for path in paths for parent in path.parents if (parent / "conda-meta").is_dir()}:
        for file in prefix.glob("conda-meta/*.json"):
            record = json.loads(file.read_text("utf-8"))
            package = Package(record["name"], record["version"], record["subdir"], source="", homepage="",
                              prefix=str(prefix), build=record["build"], license=record.get("license", ""))
            owners.update({prefix / name: package for name in record["files"]})
    return owners


def unpacked_owners(libraries: Path) -> dict[Path, Package]:
    """The files of the packages that .ci/arm64 has unpacked in this directory."""
    owners = {}
    for deb in libraries.glob("debs/*.deb"):
        package = Package(*run("dpkg-deb", "--show", "--showformat", FIELDS, deb).split("\t"))
        for name in re.findall(r"^-.* \./(\S+)$", run("dpkg-deb", "--contents", deb), re.M):
            owners[libraries / name] = package
    return owners


def linked_packages(build: Path) -> dict[Package, list[str]]:
    """Each package with the names of its files that were linked, or of its headers if it has no library."""
    build = build.resolve()
    inputs = link_inputs(build)
    foreign = {path for path in inputs if not path.is_relative_to(build)}
    headers = included_headers(build, inputs)
    owners = installed_owners(foreign | headers) | conda_owners(foreign)
    for directory in map(Path.resolve, UNPACKED):
        if any(path.is_relative_to(directory) for path in foreign):
            owners.update(unpacked_owners(directory))
    if unknown := sorted(map(str, (foreign | headers) - owners.keys())):
        raise Failure("a bill of materials needs packages of Debian or conda-forge, and none has " + ", ".join(unknown))
    covered = {*SYSTEM_HEADERS, *(owners[path].name for path in foreign)}
    packages: dict[Package, list[str]] = {}
    for path in sorted(foreign):
        packages.setdefault(owners[path], []).append(path.name)
    for path in sorted(headers):
        if owners[path].name not in covered:
            packages.setdefault(owners[path], []).append(str(path.relative_to("/usr/include")))
    return packages
