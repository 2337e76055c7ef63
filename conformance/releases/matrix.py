#!/usr/bin/python3
"""Runs the catalogue on real releases of Kubernetes, and prints a table of the outcomes.

Each release runs as a stock control plane with simulated nodes. The newest one also runs with stock kubelets, and as
kubeadm clusters that have no kubeproof component; these need root. The exit code is 1 if a run does not pass.
"""

import argparse
import collections
import contextlib
import functools
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Iterator

import yaml
from breakages import KUBEADM, check_breakages
from harness.repository import ROOT

HERE = Path(__file__).resolve().parent
CONFIRMED = HERE / "confirmed.txt"
RELEASES = "1.30.3,1.32.3,1.34.3"
# The behaviours of these areas that run pods are about the kubelet or the proxy.
AREAS_OF_NODES = ("config", "monitoring", "nodes", "pods", "services", "storage")
NEEDS_OF_NODES = {"nodes", "registered-nodes", "joining-node", "static-pods", "device-driver", "storage-driver", "logs"}
# The flags of `conform` for each setup.
STOCK_SETUPS = {"control-plane": ["--slow"],
                "kubelets": ["--slow", "--real-containers", "--area", ",".join(AREAS_OF_NODES)]}
KUBEADM_SETUPS: dict[str, list[str]] = {
    "kubeadm": [], "disruptive": ["--slow", "--allow-disruptive"], "broken": [],
    "dual-stack": ["--slow", "--focus", "services/dual-stack/*"]}
SETUPS = ",".join([*STOCK_SETUPS, *KUBEADM_SETUPS])
# Beside stock components, bundled ones provide these.
BUNDLED_ADD_ONS = {"dns", "ingress", "network-policies", "simulated-runtime"}
ETCD_MODULE = "go.etcd.io/etcd/server/v3"
ETCD_VERSION = "v3.7.4"
OUTCOMES = ("pass", "fail", "inconclusive", "expected-failure", "not-applicable")

Run = dict[str, Any]


def build_etcd(directory: Path) -> str:
    """Debian's etcd is too old: without its progress notifications, the API server cannot start some watches."""
    directory.mkdir()
    for command in (["mod", "init", "peer"], ["get", f"{ETCD_MODULE}@{ETCD_VERSION}"],
                    ["build", "-mod=mod", "-o", "etcd", ETCD_MODULE]):
        subprocess.run(["go", *command], cwd=directory, check=True)
    return str(directory / "etcd")


@contextlib.contextmanager
def kubeadm_cluster(program: str, release: str, etcd: str, dual_stack: bool) -> Iterator[Path]:
    """One control plane node and two workers, which have the test image."""
    with tempfile.TemporaryDirectory(prefix="kubeproof-matrix-") as temporary:
        binaries, cluster, image = (Path(temporary, name) for name in ("binaries", f"lab{os.getpid()}", "testpod.tar"))
        subprocess.run(["micromamba", "create", "--quiet", "--yes", "--prefix", binaries, "--channel", "conda-forge",
                        f"kubernetes-server={release}", f"kubernetes-client={release}", "coredns"], check=True)
        subprocess.run([program, "image", "export", "kubeproof/testpod", image], check=True)
        etcd = etcd or build_etcd(Path(temporary, "etcd"))
        try:
            subprocess.run([KUBEADM, "up", cluster, binaries / "bin", etcd, binaries / "bin/coredns"], check=True,
                           env={**os.environ, "DUAL_STACK": "yes" if dual_stack else ""})
            subprocess.run([KUBEADM, "load", cluster, image], check=True)
            yield cluster
        finally:
            subprocess.run([KUBEADM, "down", cluster], check=False)


def report_directory(options: argparse.Namespace, release: str, setup: str) -> Path:
    print(f"== Kubernetes {release}, {setup}", flush=True)
    out = Path(options.out, f"{release}-{setup}").resolve()
    (out / "results.json").unlink(missing_ok=True)  # the results of an earlier run must not count
    return out


def run_stock(options: argparse.Namespace, release: str, setup: str) -> dict[Path, bool]:
    """The directory of the report, and whether the run passed."""
    out = report_directory(options, release, setup)
    flags = ["--out", str(out), "--kubernetes", release, *STOCK_SETUPS[setup], *options.flags]
    return {out: subprocess.call([options.kubeproof, "conform", *flags]) == 0}


def run_kubeadm(options: argparse.Namespace, release: str, setups: list[str]) -> dict[Path, bool]:
    """Runs the setups one after another on one cluster."""
    passed: dict[Path, bool] = {}
    if not setups:
        return passed
    with kubeadm_cluster(options.kubeproof, release, options.etcd, setups == ["dual-stack"]) as cluster:
        for setup in setups:
            out = report_directory(options, release, setup)
            flags = ["--out", str(out), f"--kubeconfig={cluster}/kubeconfig", *KUBEADM_SETUPS[setup], *options.flags]
            if setup == "broken":
                passed[out] = check_breakages(options.kubeproof, cluster, out)
            else:
                passed[out] = subprocess.call([KUBEADM, "run", cluster, options.kubeproof, "conform", *flags]) == 0
    return passed


def run_matrix(options: argparse.Namespace) -> dict[Path, bool]:
    releases = options.versions.split(",")
    passed: dict[Path, bool] = {}
    for setup in (each for each in STOCK_SETUPS if each in options.setups):
        for release in releases if setup == "control-plane" else releases[-1:]:
            passed |= run_stock(options, release, setup)
    for sharing in (("kubeadm", "disruptive", "broken"), ("dual-stack",)):
        passed |= run_kubeadm(options, releases[-1], [setup for setup in sharing if setup in options.setups])
    return passed


def read(directory: Path) -> Run:
    try:
        record: Run = json.loads((directory / "results.json").read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        sys.exit(f"matrix: {directory} has no results: {error}")
    return record


def release_of(record: Run) -> str:
    """The release that a run can speak for. A mix with the bundled control plane speaks for none."""
    server = record["server"]
    whole = all(f"kube-{name} " in server for name in ("apiserver", "controller-manager", "scheduler"))
    found = re.search(r"v(1\.\d+\.\d+)", server)
    if not found or record["mutant"] or not (whole or record["backends"] == ["remote"]):
        sys.exit(f"matrix: this is not a run on stock Kubernetes: {server}")
    return found[1]


@functools.cache
def capabilities() -> dict[str, set[str]]:
    """What each behaviour of the catalogue needs."""
    files = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in ROOT.glob("conformance/catalogue/*.yaml")]
    entries = [entry for file in files if isinstance(file, list) for entry in file if "then" in entry]
    return {entry["id"]: {need.partition(">=")[0] for need in entry.get("needs", [])} for entry in entries}


def speaks_for(record: Run, behaviour: str) -> bool:
    """A test that a bundled component has passed says nothing about Kubernetes."""
    if record["backends"] == ["remote"]:
        return True
    needs = capabilities().get(behaviour, set())
    is_about_nodes = behaviour.partition("/")[0] in AREAS_OF_NODES and bool(needs & NEEDS_OF_NODES)
    return not needs & BUNDLED_ADD_ONS and (not is_about_nodes or "kubelet " in record["server"])


def outcomes(record: Run) -> dict[str, str]:
    """The worst outcome of each behaviour's tests."""
    order = ("fail", "inconclusive", "expected-failure", "skipped", "pass", "not-applicable")
    found: dict[str, str] = {}
    for result in record["results"]:
        found[result["id"]] = min(found.get(result["id"], order[-1]), result["outcome"], key=order.index)
    return found


def record_confirmations(records: list[Run], path: Path) -> None:
    """A pass adds the release to a behaviour, and a failure takes it away. Later runs count over earlier ones."""
    lines = path.read_text(encoding="utf-8").splitlines()
    table = {words[0]: set(words[1:]) for words in (line.split() for line in lines if not line.startswith("#"))}
    for record in records:
        release = release_of(record)
        marks: dict[str, set[str]] = {"pass": {release}, "expected-failure": {"!" + release}, "fail": set()}
        for behaviour, outcome in outcomes(record).items():
            if outcome in marks and speaks_for(record, behaviour):
                table[behaviour] = table.get(behaviour, set()) - {release, "!" + release} | marks[outcome]
    rows = [" ".join([behaviour, *sorted(releases, key=lambda word: word.lstrip("!"))])
            for behaviour, releases in sorted(table.items()) if releases]
    path.write_text("\n".join([*(line for line in lines if line.startswith("#")), *rows, ""]), encoding="utf-8")


def print_table(runs: dict[str, Run]) -> None:
    print("| run | " + " | ".join(OUTCOMES) + " | time |\n|---|" + "---:|" * (len(OUTCOMES) + 1))
    for name, record in runs.items():
        counts = collections.Counter(outcomes(record).values())
        minutes = record["duration_ms"] / 60000
        print(f"| {name} | " + " | ".join(str(counts[each]) for each in OUTCOMES) + f" | {minutes:.0f} min |")


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--kubeproof", default=str(ROOT / "build/release/kubeproof"), help="the binary")
    parser.add_argument("--versions", default=RELEASES, help=f"the oldest first (default: {RELEASES})")
    parser.add_argument("--setups", default=SETUPS, help=f"some of {SETUPS} (default: all)")
    parser.add_argument("--etcd", default="", help=f"of the kubeadm cluster (default: {ETCD_VERSION}, built with Go)")
    parser.add_argument("--out", default="runs/matrix", help="directory for the reports (default: runs/matrix)")
    parser.add_argument("--record", action="store_true", help=f"update {CONFIRMED.name}")
    parser.add_argument("--from", dest="earlier", nargs="+", default=[], metavar="DIR", type=Path,
                        help="take the results of these runs instead of running anything")
    parser.add_argument("flags", nargs="*", help="after --: flags for `kubeproof conform`, such as --area apps")
    options = parser.parse_args()
    options.setups = options.setups.split(",")
    if unknown := set(options.setups) - set(SETUPS.split(",")):
        parser.error(f"--setups: expected some of {SETUPS}, got {', '.join(unknown)}")
    if not options.earlier and options.setups != ["control-plane"] and os.geteuid() != 0:
        parser.error("all setups but control-plane need root; without it, use --setups control-plane")
    has_tools = shutil.which("micromamba") and (options.etcd or shutil.which("go"))
    if not options.earlier and set(KUBEADM_SETUPS) & set(options.setups) and not has_tools:
        parser.error("kubeadm clusters need micromamba, and Go or --etcd")
    return options


def main() -> int:
    options = parse_arguments()
    passed = {directory: "fail" not in outcomes(read(directory)).values() for directory in options.earlier}
    if not options.earlier:
        passed = run_matrix(options)
    runs = {directory.name: read(directory) for directory in passed if not directory.name.endswith("-broken")}
    print_table(runs)
    if options.record:
        record_confirmations(list(runs.values()), CONFIRMED)
    return 0 if all(passed.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
