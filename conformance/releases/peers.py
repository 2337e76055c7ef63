"""The third-party programs that some kubeadm setups add."""

import shlex
from collections.abc import Callable
from pathlib import Path

from harness.go_builds import of_module
from harness.peers import Missing, of_conda_forge

KINE_VERSION = "v0.17.6"
METRICS_SERVER_VERSION = "v0.8.1"
TRAEFIK_VERSION = "3.7.1"
# The history that must find the bug of this kine, and the others that reuse names and so may find it. See README.md.
KINE_BUG = "histories/versions/writes-return-their-own"
KINE_DEVIATIONS = {KINE_BUG, "histories/lists/pages-are-one-snapshot",
                   "histories/objects/conditional-writes-are-linearizable",
                   "histories/versions/reads-are-as-new-as-requested",
                   "histories/watches/deliver-each-change-once-and-in-order",
                   "histories/watches/initial-events-are-one-snapshot"}


def kine() -> Path:
    """A script that is started like etcd, with `--data-dir DIRECTORY`, and runs kine on SQLite there."""
    module = "github.com/k3s-io/kine"
    program = of_module("kine", module, KINE_VERSION, "-tags=sqlite_dbstat,sqlite_unlock_notify", module,
                        cgo=True) / "kine"
    script = program.with_name("as-etcd")
    # By default, kine listens on all addresses, and serves metrics.
    script.write_text(f'#!/bin/sh\nmkdir -p "$2" && cd "$2" && exec {shlex.quote(str(program))} '
                      "--listen-address 127.0.0.1:2379 --metrics-bind-address 0\n", encoding="utf-8")
    script.chmod(0o755)
    return script


def metrics_server() -> Path:
    module = "sigs.k8s.io/metrics-server"
    package = f"{module}/cmd/metrics-server"
    return of_module("metrics-server", module, METRICS_SERVER_VERSION, package) / "metrics-server"


def traefik() -> Path:
    return of_conda_forge(f"traefik-{TRAEFIK_VERSION}", f"traefik={TRAEFIK_VERSION}") / "traefik"


def nft() -> Path:
    """fixtures/kubeadm/cluster puts it into the image of kube-proxy."""
    if not Path("/usr/sbin/nft").exists():
        raise Missing("kube-proxy's nftables mode needs /usr/sbin/nft, of the package nftables")
    return Path("/usr/sbin/nft")


# For the values of a setup that need a program.
PEERS: dict[tuple[str, object], Callable[[], Path]] = {
    ("proxy", "nftables"): nft, ("traefik", True): traefik, ("metrics", True): metrics_server, ("store", "kine"): kine}
