"""The names of a release's files, and the helpers that all steps of a release use."""
import hashlib
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path
from typing import Mapping, Optional, Union

ROOT = Path(__file__).resolve().parent.parent.parent
# The names of Debian, OCI and krew, with those of wheels and QEMU.
MACHINES = {"amd64": "x86_64", "arm64": "aarch64"}
SUMMARY = "Tests whether a Kubernetes cluster behaves as documented, also under faults"

Word = Union[str, Path]


class Failure(Exception):
    """A step or a check that did not succeed."""


@dataclass(frozen=True)
class Release:
    version: str
    architectures: tuple[str, ...]
    directory: Path

    def binary(self, architecture: str) -> Path:
        return self.directory / f"kubeproof-{self.version}-linux-{architecture}"

    def deb(self, architecture: str) -> Path:
        return self.directory / f"kubeproof_{self.version}_{architecture}.deb"

    def wheel(self, architecture: str) -> Path:
        machine = MACHINES[architecture]
        return self.directory / f"kubeproof-{self.version}-py3-none-manylinux2014_{machine}.musllinux_1_1_{machine}.whl"

    def bill(self, architecture: str) -> Path:
        return Path(f"{self.binary(architecture)}.spdx.json")

    def licenses(self, architecture: str) -> Path:
        return Path(f"{self.binary(architecture)}.licenses.txt")

    def archive(self, architecture: str) -> Path:
        return Path(f"{self.binary(architecture)}.tar.gz")

    @property
    def image(self) -> Path:
        return self.directory / f"kubeproof-{self.version}-image.tar"

    @property
    def krew_manifest(self) -> Path:
        return self.directory / "kubeproof.yaml"  # krew requires the plugin's name

    @property
    def checksums(self) -> Path:
        return self.directory / "SHA256SUMS"

    def built(self) -> list[Path]:
        """The files that the step `build` writes."""
        names = (self.binary, self.deb, self.wheel, self.bill, self.licenses)
        return [name(each) for each in self.architectures for name in names]

    def listed(self) -> list[Path]:
        """The files that have a checksum, which are all but the list of checksums."""
        return sorted([*self.built(), *map(self.archive, self.architectures), self.image, self.krew_manifest])


@dataclass(frozen=True)
class Commit:
    id: str
    time: int  # the date of everything in a release, so that it is reproducible


def run(*command: Word, cwd: Optional[Path] = None, env: Optional[Mapping[str, str]] = None) -> str:
    """Returns the standard output of a command, which must succeed."""
    line = " ".join(map(str, command))
    try:
        done = subprocess.run(command, cwd=cwd, env=env, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=1800, check=False)
    except (OSError, subprocess.TimeoutExpired) as error:
        raise Failure(f"{line}: {error}") from error
    if done.returncode != 0:
        raise Failure(f"{line} exited with {done.returncode}:\n{done.stdout[-2000:]}{done.stderr[-2000:]}".rstrip())
    return done.stdout


def sha256(path: Path) -> str:
    return hashlib.sha256(path.read_bytes()).hexdigest()


def project_version() -> str:
    found = re.search(r"^project\(kubeproof VERSION (\S+)", (ROOT / "CMakeLists.txt").read_text("utf-8"), re.M)
    if not found:
        raise Failure("CMakeLists.txt has no version")
    return found[1]


def current_commit() -> Commit:
    name, time = run("git", "log", "-1", "--format=%H %ct", cwd=ROOT).split()
    return Commit(name, int(time))
