"""Installs the third-party programs of the kubeadm setups, once, in $XDG_CACHE_HOME/kubeproof/peers."""

import functools
import os
import shlex
import shutil
import subprocess
from collections.abc import Callable
from pathlib import Path

ETCD_VERSION = "v3.7.4"
KINE_VERSION = "v0.17.6"
METRICS_SERVER_VERSION = "v0.8.1"
TRAEFIK_VERSION = "3.7.1"


class Missing(Exception):
    """A program cannot be installed, so the setups that need it are not run."""


@functools.cache
def install_once(directory: Path, commands: tuple[tuple[str, ...], ...]) -> str:
    """Returns what went wrong, or "". A failure is remembered, because a build takes minutes."""
    if (directory / "complete").exists():
        return ""
    shutil.rmtree(directory, ignore_errors=True)
    directory.mkdir(parents=True)
    for command in commands:
        try:
            subprocess.run(command, cwd=directory, check=True)
        except (OSError, subprocess.CalledProcessError) as error:
            return f"{directory.name} cannot be installed: {error}"
    (directory / "complete").touch()
    return ""


def installed(name: str, *commands: tuple[str, ...]) -> Path:
    directory = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "kubeproof/peers", name).resolve()
    if problem := install_once(directory, commands):
        raise Missing(problem)
    return directory


def from_conda_forge(name: str, *packages: str) -> Path:
    command = ("micromamba", "create", "--quiet", "--yes", "--prefix", "./prefix", "--channel", "conda-forge")
    return installed(name, (*command, *packages)) / "prefix/bin"


def built_with_go(name: str, module: str, version: str, *arguments: str) -> Path:
    """`arguments` are those of `go build`, which end with the main package."""
    return installed(f"{name}-{version}", ("go", "mod", "init", "peer"), ("go", "get", f"{module}@{version}"),
                     ("go", "build", "-mod=mod", "-o", name, *arguments)) / name


def kubernetes(release: str) -> Path:
    """The directory of the binaries, which also has CoreDNS."""
    return from_conda_forge(f"kubernetes-{release}", f"kubernetes-server={release}", f"kubernetes-client={release}",
                            "coredns")


def etcd() -> Path:
    """Debian's etcd is too old: without its progress notifications, the API server cannot start some watches."""
    module = "go.etcd.io/etcd/server/v3"
    return built_with_go("etcd", module, ETCD_VERSION, module)


def kine() -> Path:
    """A script that is started like etcd, with `--data-dir DIRECTORY`, and runs kine on SQLite there."""
    module = "github.com/k3s-io/kine"
    program = built_with_go("kine", module, KINE_VERSION, "-tags", "sqlite_dbstat,sqlite_unlock_notify", module)
    script = program.with_name("as-etcd")
    # By default, kine listens on all addresses, and serves metrics.
    script.write_text(f'#!/bin/sh\nmkdir -p "$2" && cd "$2" && exec {shlex.quote(str(program))} '
                      "--listen-address 127.0.0.1:2379 --metrics-bind-address 0\n", encoding="utf-8")
    script.chmod(0o755)
    return script


def metrics_server() -> Path:
    module = "sigs.k8s.io/metrics-server"
    return built_with_go("metrics-server", module, METRICS_SERVER_VERSION, f"{module}/cmd/metrics-server")


def traefik() -> Path:
    return from_conda_forge(f"traefik-{TRAEFIK_VERSION}", f"traefik={TRAEFIK_VERSION}") / "traefik"


def nft() -> Path:
    """fixtures/kubeadm/cluster puts it into the image of kube-proxy."""
    if not Path("/usr/sbin/nft").exists():
        raise Missing("kube-proxy's nftables mode needs /usr/sbin/nft, of the package nftables")
    return Path("/usr/sbin/nft")


# For the values of a setup that need a program.
PEERS: dict[tuple[str, object], Callable[[], Path]] = {
    ("proxy", "nftables"): nft, ("traefik", True): traefik, ("metrics", True): metrics_server, ("store", "kine"): kine}
