"""Runs all checks of a release, in namespaces that have no route out and whose processes and mounts end with them.

    checks.py VERSION DIRECTORY SCRATCH ARCHITECTURE...     is how this file calls itself inside those namespaces
"""
import functools
import os
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Callable, Iterator

from check_files import (check_bill, check_binary, check_checksums, check_deb, check_krew_plugin, check_licenses,
                         check_wheel)
from check_image import check_container, check_push
from files import ROOT, Failure, Release, run
from servers import start_cluster, start_containerd, start_registry
from tools import install_tools
from trial import Trial

NAMESPACES = ("unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc")


def check_release(release: Release) -> int:
    """Returns the exit code: 1 if a check failed, and 3 if the checks could not run."""
    if missing := [file.name for file in (*release.listed(), release.checksums) if not file.exists()]:
        raise Failure(f"{release.directory} lacks {', '.join(missing)}; run the steps build and package")
    install_tools(release)
    run(*NAMESPACES, "true")
    with tempfile.TemporaryDirectory(prefix="release-") as scratch:
        # Proxies are unreachable from there. The cluster keeps its files where they are removed afterwards.
        env = {"PATH": os.environ["PATH"], "HOME": scratch, "TMPDIR": scratch}
        inside = [sys.executable, "-B", __file__, release.version, str(release.directory), scratch]
        return subprocess.run([*NAMESPACES, *inside, *release.architectures], env=env, check=False).returncode


def prepare_namespaces() -> None:
    run("ip", "link", "set", "lo", "up")
    resolver = Path("/etc/resolv.conf").resolve()
    run("mount", "-t", "tmpfs", "run", "/run")  # containerd and runc keep sockets and state there
    if resolver.is_relative_to("/run"):  # ctr mounts this file in containers
        resolver.parent.mkdir(parents=True, exist_ok=True)
        resolver.touch()


def all_checks(release: Release, scratch: Path) -> Iterator[tuple[str, Callable[[], None]]]:
    def directory() -> Path:
        return Path(tempfile.mkdtemp(dir=scratch))

    yield release.checksums.name, functools.partial(check_checksums, release)
    for architecture in release.architectures:
        for file, check in ((release.binary, check_binary), (release.deb, check_deb), (release.wheel, check_wheel),
                            (release.archive, check_krew_plugin), (release.bill, check_bill),
                            (release.licenses, check_licenses)):
            yield file(architecture).name, functools.partial(check, Trial(release, architecture, directory()))
    start_registry(directory())
    yield f"{release.image.name} in a registry", functools.partial(check_push, release)
    ctr = start_containerd(directory())
    native = release.binary("amd64") if "amd64" in release.architectures else ROOT / "build/release/kubeproof"
    kubeconfig = start_cluster(directory(), native)
    for architecture in release.architectures:
        yield (f"{release.image.name} as a container for {architecture}",
               functools.partial(check_container, Trial(release, architecture, directory()), ctr, kubeconfig))


def main() -> int:
    if os.getpid() != 1:
        print("release: run .ci/release check, which makes the namespaces for this script", file=sys.stderr)
        return 2
    version, directory, scratch, *architectures = sys.argv[1:]
    passed = failed = 0
    try:
        prepare_namespaces()
        for name, check in all_checks(Release(version, tuple(architectures), Path(directory)), Path(scratch)):
            try:
                check()
                passed += 1
                print(f"ok    {name}", flush=True)
            except (Failure, OSError) as error:
                failed += 1
                print(f"FAIL  {name}: {error}", flush=True)
    except (Failure, OSError) as error:
        print(f"release: {error}", file=sys.stderr)
        return 1 if failed else 3
    print(f"release {version} for {' and '.join(architectures)}: {passed} checks passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
