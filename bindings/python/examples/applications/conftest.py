"""Fixtures that build the examples' images from the files of this machine's Debian packages.

With a registry, you would name an image in the manifests instead. The archives are cached in
$XDG_CACHE_HOME/kubeproof/examples.
"""

import hashlib
import importlib.util
import os
import re
import subprocess
import tempfile
from pathlib import Path
from typing import Iterable, Mapping

import pytest

HERE = Path(__file__).parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "kubeproof/examples"
KUBEPROOF = os.environ.get("KUBEPROOF_PROGRAM", "kubeproof")


@pytest.fixture(scope="session")
def etcd_image() -> Path:
    return build("etcd", [installed("/usr/bin/etcd", "etcd-server")])


@pytest.fixture(scope="session")
def redis_image() -> Path:
    return build("redis", [installed("/usr/bin/redis-server", "redis-server")])


@pytest.fixture(scope="session")
def postgres_image() -> Path:
    home = installed("/usr/lib/postgresql/*/bin/postgres", "postgresql").parent.parent
    binaries = [home / "bin" / name for name in ("postgres", "initdb", "pg_isready")]
    binaries += [home / "lib" / name for name in ("plpgsql.so", "dict_snowball.so")]
    share = Path("/usr/share/postgresql")
    data = [file for file in (share / home.name).rglob("*") if "man" not in file.parts]
    return build("postgres", binaries, [*data, *share.glob("timezonesets/*"), Path("/usr/share/zoneinfo/UTC")],
                 {"/bin/sh": busybox(), "/etc/passwd": HERE / "postgres/passwd"})


@pytest.fixture(scope="session")
def kv_image() -> Path:
    python = installed("/usr/bin/python3", "python3").resolve()
    library = Path("/usr/lib") / python.name
    modules = [file for file in library.rglob("*.py*") if "test" not in file.parts]
    return build("kv", [python], modules, {"/usr/bin/python3": python, "/server.py": HERE / "kv/server.py"})


@pytest.fixture(scope="session")
def web_image() -> Path:
    return build("web", [], extra={"/bin/sh": busybox(), "/bin/httpd": busybox()})


@pytest.fixture(scope="session")
def kubernetes() -> None:
    require("kubernetes")


@pytest.fixture(scope="session")
def kopf(kubernetes: None) -> None:
    require("kopf")


def require(module: str) -> None:
    if not importlib.util.find_spec(module):
        pytest.skip(f"not run: the module {module} is not installed")


def installed(pattern: str, package: str) -> Path:
    found = sorted(Path("/").glob(pattern.lstrip("/")))
    if not found:
        pytest.skip(f"not run: the package {package} is not installed")
    return found[-1]


def busybox() -> Path:
    return installed("/bin/busybox", "busybox-static")


def build(name: str, binaries: Iterable[Path], data: Iterable[Path] = (), extra: Mapping[str, Path] = {}) -> Path:
    """Returns an archive of the image example/NAME.

    `binaries`, their shared libraries and `data` keep their paths. `extra` maps other paths in the image to files.
    """
    binaries = list(binaries)
    linked = subprocess.run(["ldd", *binaries, *extra.values()], capture_output=True, text=True, check=False).stdout
    libraries = map(Path, re.findall(r"(/\S+) \(0x", linked))
    files = {**{str(file): file for file in [*binaries, *libraries, *data] if file.is_file()}, **extra}
    versions = sorted((path, file.stat().st_size, file.stat().st_mtime) for path, file in files.items())
    archive = CACHE / f"{name}-{hashlib.sha256(repr(versions).encode()).hexdigest()[:12]}.tar"
    if not archive.exists():
        CACHE.mkdir(parents=True, exist_ok=True)
        with tempfile.TemporaryDirectory(dir=CACHE) as work:
            additions = [f"--add={file}:{path}" for path, file in sorted(files.items())]
            for command in (["build", f"example/{name}", *additions], ["export", f"example/{name}", f"{work}/tar"]):
                subprocess.run([KUBEPROOF, "image", *command, f"--image-store={work}/store"], check=True)
            Path(work, "tar").replace(archive)
    return archive
