#!/usr/bin/python3
"""Runs the catalogue on real releases of Kubernetes, and prints a table of the outcomes.

Each release runs as a stock control plane with simulated nodes. The newest one also runs with stock kubelets, and as a
kubeadm cluster that has no kubeproof component; these two need root. The exit code is 1 if a run does not pass.
"""

import argparse
import collections
import contextlib
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any, Iterator

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
CONFIRMED = HERE / "confirmed.txt"
KUBEADM = ROOT / "fixtures/kubeadm/cluster"
RELEASES = "1.30.3,1.32.3,1.34.3"
SETUPS = "control-plane,kubelets,kubeadm"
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
def kubeadm_cluster(program: str, release: str, etcd: str) -> Iterator[Path]:
    """One control plane node and two workers, which have the test image."""
    with tempfile.TemporaryDirectory(prefix="kubeproof-matrix-") as temporary:
        binaries, cluster, image = (Path(temporary, name) for name in ("binaries", f"lab{os.getpid()}", "testpod.tar"))
        subprocess.run(["micromamba", "create", "--quiet", "--yes", "--prefix", binaries, "--channel", "conda-forge",
                        f"kubernetes-server={release}", f"kubernetes-client={release}", "coredns"], check=True)
        subprocess.run([program, "image", "export", "kubeproof/testpod", image], check=True)
        etcd = etcd or build_etcd(Path(temporary, "etcd"))
        try:
            subprocess.run([KUBEADM, "up", cluster, binaries / "bin", etcd, binaries / "bin/coredns"], check=True)
            subprocess.run([KUBEADM, "load", cluster, image], check=True)
            yield cluster
        finally:
            subprocess.run([KUBEADM, "down", cluster], check=False)


def run(options: argparse.Namespace, release: str, setup: str) -> tuple[Path, bool]:
    """The directory of the report, and whether the run passed."""
    out = Path(options.out, f"{release}-{setup}").resolve()
    shutil.rmtree(out, ignore_errors=True)
    conform = [options.kubeproof, "conform", "--out", str(out), *options.flags]
    print(f"== Kubernetes {release}, {setup}", flush=True)
    if setup == "kubeadm":
        with kubeadm_cluster(options.kubeproof, release, options.etcd) as cluster:
            code = subprocess.call([str(KUBEADM), "run", str(cluster), *conform, f"--kubeconfig={cluster}/kubeconfig"])
    else:
        containers = ["--real-containers"] if setup == "kubelets" else []
        code = subprocess.call([*conform, "--kubernetes", release, *containers])
    return out, code == 0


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
            if outcome in marks:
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
    parser.add_argument("flags", nargs="*", help="after --: flags for `kubeproof conform`, such as --slow")
    options = parser.parse_args()
    options.setups = options.setups.split(",")
    if unknown := set(options.setups) - set(SETUPS.split(",")):
        parser.error(f"--setups: expected some of {SETUPS}, got {', '.join(unknown)}")
    if not options.earlier and options.setups != ["control-plane"] and os.geteuid() != 0:
        parser.error("the setups kubelets and kubeadm need root; without it, use --setups control-plane")
    has_tools = shutil.which("micromamba") and (options.etcd or shutil.which("go"))
    if not options.earlier and "kubeadm" in options.setups and not has_tools:
        parser.error("the setup kubeadm needs micromamba, and Go or --etcd")
    return options


def main() -> int:
    options = parse_arguments()
    releases = options.versions.split(",")
    passed = {directory: "fail" not in outcomes(read(directory)).values() for directory in options.earlier}
    if not options.earlier:
        passed = dict(run(options, release, setup) for setup in options.setups
                      for release in (releases if setup == "control-plane" else releases[-1:]))
    runs = {directory.name: read(directory) for directory in passed}
    print_table(runs)
    if options.record:
        record_confirmations(list(runs.values()), CONFIRMED)
    return 0 if all(passed.values()) else 1


if __name__ == "__main__":
    sys.exit(main())
