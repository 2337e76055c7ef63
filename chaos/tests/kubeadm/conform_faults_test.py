#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Runs `conform --faults` on a kubeadm cluster with three control-plane nodes. Exits with 77 where none can start."""

import argparse
import contextlib
import json
import re
import shutil
import signal
import subprocess
import sys
from collections.abc import Callable, Iterator
from pathlib import Path

sys.dont_write_bytecode = True
from case_runner import add_selection, run_cases, selected  # noqa: E402
from harness.cases import conclude  # noqa: E402
from harness.script import not_run  # noqa: E402
from shared_cluster import (RELEASE, Case, Cluster, existing_cluster, missing_peers, new_cluster,  # noqa: E402
                            wait_until)

SETTINGS = {"CONTROL_PLANES": "3", "TOLERANT": "yes"}
MODEL = "properties/api/label-selectors"
FAULTS = [f"{fault} {target}" for fault in ("kill", "pause")
          for target in ("apiserver", "etcd", "controller-manager", "scheduler", "kubelet")] + [
    "partition apiserver", "partition etcd", "partition node"]
Run = subprocess.Popen[str]


def config_maps(cluster: Cluster, label: str) -> list[str] | None:
    """Returns None while the API server does not respond."""
    done = subprocess.run(cluster.client("kubectl", "get", "configmaps", "--all-namespaces", "--output=name",
                                         f"--selector=chaos.kubeproof/{label}", "--request-timeout=2s"),
                          capture_output=True, text=True, check=False)
    return done.stdout.split() if done.returncode == 0 else None


@contextlib.contextmanager
def running(cluster: Cluster, *flags: str) -> Iterator[Run]:
    command = cluster.client(cluster.program, "conform", "--kubeconfig", cluster.kubeconfig, "--faults",
                             "--allow-disruptive", "--image=kubeproof/testpod", "--out=out", *flags)
    with (cluster.scratch / "log").open("w") as log, \
            subprocess.Popen(command, cwd=cluster.scratch, stdout=log, stderr=subprocess.STDOUT, text=True) as run:
        try:
            yield run
        finally:
            run.kill()


def log_of(cluster: Cluster) -> str:
    return (cluster.scratch / "log").read_text()


def await_undo(cluster: Cluster) -> None:
    wait_until("no order and no journal is left",
               lambda: config_maps(cluster, "run") == [] and config_maps(cluster, "journal") == [], interval_s=1)
    for node in ("node-0", "node-1", "node-2", "node-3"):
        wait_until(f"no process of {node} is stopped",
                   lambda node=node: not re.search("(?m)^[tT]", cluster.on(node, "ps", "-eo", "stat=")), interval_s=1)


def dry_run(cluster: Cluster) -> None:
    def has_three_replicas() -> bool:
        return cluster.kubectl("get", "pods", "-n", "kube-system", "-l", "tier=control-plane").count("Running") == 12

    wait_until("the mirror pods run", has_three_replicas, interval_s=1)
    done = cluster.kubeproof("conform", "--faults", "--dry-run")
    assert done.returncode == 0 and "limit:" not in done.stdout, done.stdout
    assert sorted(re.findall(r"(?m)^  (\S+ \S+) for \d", done.stdout)) == sorted(FAULTS), done.stdout
    assert all(name.startswith(("properties/", "histories/"))
               for name in re.findall(r"(?m)^would run .* (\S+)$", done.stdout)), done.stdout
    assert config_maps(cluster, "journal") == []


def whole_run(cluster: Cluster) -> str:
    with running(cluster) as run:
        while True:
            with contextlib.suppress(subprocess.TimeoutExpired):
                assert run.wait(2) == 0, log_of(cluster)
                break
            assert len(config_maps(cluster, "run") or []) <= 1, "two faults are in force"
    results = json.loads((cluster.scratch / "out/results.json").read_text())["results"]
    met = {entry["event"] for result in results for entry in result["timeline"] if entry["object"] == "faults that bit"}
    assert {"apiserver", "etcd", "controller-manager", "node"} <= {name.split()[1] for name in met}, log_of(cluster)
    assert "overloaded" not in log_of(cluster), log_of(cluster)
    await_undo(cluster)
    return log_of(cluster).splitlines()[-1]


def ended_by(end: Callable[[Cluster, Run], object], code: int, *flags: str) -> Case:
    def case(cluster: Cluster) -> None:
        with running(cluster, f"--id={MODEL}", "--seeds=100", *flags) as run:
            wait_until("a fault is ordered", lambda: config_maps(cluster, "run") or run.poll() is not None, 300)
            assert run.poll() is None, log_of(cluster)
            end(cluster, run)
            assert run.wait(300) == code, log_of(cluster)
        # The guard cannot delete the journal while a fault keeps it from the API server.
        if code == -signal.SIGKILL or "chaos clean" in log_of(cluster):
            wait_until("the clean-up succeeds", lambda: cluster.kubeproof("chaos", "clean").returncode == 0,
                       interval_s=1)
        await_undo(cluster)
    return case


def stop(cluster: Cluster, run: Run) -> None:
    wait_until("the run stops", lambda: cluster.kubeproof("chaos", "stop").returncode == 0 or run.poll() is not None,
               interval_s=1)


CASES: dict[str, Case] = {
    "dry-run": dry_run,
    "whole-run": whole_run,
    "end/interruption": ended_by(lambda _, run: run.send_signal(signal.SIGINT), 4),
    "end/timeout": ended_by(lambda *_: None, 4, "--timeout=60s"),
    "end/crash": ended_by(lambda _, run: run.kill(), -signal.SIGKILL),
    "end/chaos-stop": ended_by(stop, 4),
}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubeproof", required=True, type=Path)
    parser.add_argument("--cluster", type=Path, metavar="DIRECTORY", help="use this running cluster and its agents")
    add_selection(parser, "end/*")
    options = parser.parse_args()
    cases = selected(parser, options.patterns, CASES)
    if options.list:
        print("\n".join(cases))
        return 0
    if missing := missing_peers() + ([] if shutil.which("haproxy") else ["haproxy"]):
        not_run(f"this cluster needs {', '.join(missing)}")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    program = options.kubeproof.resolve()
    with (existing_cluster(options.cluster.resolve(), program) if options.cluster
          else new_cluster(program, RELEASE, SETTINGS, workers=1)) as cluster:
        results = run_cases(cases, cluster, 1)
    return conclude(results)


if __name__ == "__main__":
    sys.exit(main())
