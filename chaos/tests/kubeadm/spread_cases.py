"""`--on` spreads seeds over the workers, two pods at a time, in a namespace that enforces the restricted standard."""

import contextlib
import json
import os
import runpy
import shlex
import signal
import subprocess
from collections.abc import Iterator, Sequence
from pathlib import Path

from harness.cases import NotRun
from harness.peers import Missing
from harness.repository import ROOT
from shared_cluster import FIXTURE, Case, Cluster, Json, wait_until

CAMPAIGN = ("conform", "--backend=sim", "--id=config/configmap/keys-are-checked")
HUNT = ("hunt", "kubernetes", "--backend=sim", "--only=replicaset", "--no-faults", "--seeds=4")


@contextlib.contextmanager
def spread(cluster: Cluster, *arguments: str, program: Sequence[str] = (),
           tools: str = "") -> Iterator[tuple["subprocess.Popen[str]", str]]:
    """Yields the running command and its namespace, in which it must leave nothing behind."""
    with cluster.namespace("spread") as namespace:
        cluster.kubectl("label", "namespace", namespace, "pod-security.kubernetes.io/enforce=restricted")
        command = cluster.client(cluster.program, *arguments, "--on", cluster.kubeconfig, "--parallel=2",
                                 "-n", namespace, "--out", namespace, *program)
        with subprocess.Popen(command, cwd=cluster.scratch, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, env={**os.environ, "PATH": tools or os.environ["PATH"]}) as process:
            try:
                yield process, namespace
            finally:
                process.terminate()
        assert not cluster.get("jobs,pods", "-n", namespace)["items"]


def expect(code: int, process: "subprocess.Popen[str]") -> str:
    output = process.communicate(timeout=900)[0]
    assert process.returncode == code, f"exit {process.returncode}\n{output}"
    return output


def run_locally(cluster: Cluster, *arguments: str) -> Path:
    subprocess.run([cluster.program, *arguments, "--out=local"], cwd=cluster.scratch, capture_output=True, check=False)
    return cluster.scratch / "local"


def running_pods(cluster: Cluster, namespace: str) -> list[Json]:
    pods: list[Json] = cluster.get("pods", "-n", namespace, "--field-selector=status.phase=Running")["items"]
    assert len(pods) <= 2
    return pods


def campaign_with_a_deleted_pod(cluster: Cluster) -> None:
    with spread(cluster, *CAMPAIGN, "--seeds=600", "--shards=3") as (process, namespace):
        victim = wait_until("a pod runs", lambda: running_pods(cluster, namespace))[0]["metadata"]["name"]
        cluster.kubectl("delete", "pod", victim, "-n", namespace)
        output = expect(0, process)
    events = cluster.get("events", "-n", namespace, "--field-selector=reason=SuccessfulCreate")["items"]
    assert sum(victim.rpartition("-")[0] in event["message"] for event in events) == 2, output
    results = json.loads((cluster.scratch / namespace / "results.json").read_text())["results"]
    assert [(int(each["seed"]), each["outcome"]) for each in results] == [(seed + 1, "pass") for seed in range(600)]


def hunt_with_a_loaded_image(cluster: Cluster) -> None:
    """Every shard finds the deliberate bug, and the report equals that of one process."""
    hunt = ("--mutant", "replicaset-counts-no-ready-pods", *HUNT)
    load = f"--load={FIXTURE}/cluster load {cluster.directory}"
    with spread(cluster, *hunt, "--shards=2", "--pod-image=kubeproof:spread", load) as (process, namespace):
        expect(1, process)
    merged, local = cluster.scratch / namespace, run_locally(cluster, *hunt)
    findings = sorted(merged.glob("*/finding.yaml"))
    assert [path.parent.name for path in findings] == sorted(path.parent.name for path in local.glob("*/finding.yaml"))
    assert f"--replay {namespace}/{findings[0].parent.name} " in findings[0].with_name("report.md").read_text()
    checkpoints = [json.loads((directory / "checkpoint.json").read_text()) for directory in (merged, local)]
    for key in ("rounds", "trials", "findings"):
        assert checkpoints[0][key] == checkpoints[1][key], key


def hunt_of_an_operator(cluster: Cluster) -> str:
    """KubeRay runs from its own manifests in restricted pods, which find a known bug. That finding replays here."""
    try:
        operator = runpy.run_path(str(ROOT / "chaos/hunt/operators/real/operators.py"))["OPERATORS"]["kuberay"]()
    except Missing as error:
        raise NotRun(str(error)) from None
    tools = os.pathsep.join([*map(str, operator.tools), os.environ["PATH"]])
    hunt = ("hunt", "operator", f"--install={operator.directory}/config/default", "--duration=10m",
            f"--samples={operator.directory}/config/samples/ray-cluster.sample.yaml", "--only=stale-reads",
            "--scenario=ray-cluster.sample.yaml:spec.suspend", "--patience=10s", "--pod-image=kubeproof:hunt",
            f"--load={cluster.load_command()}", "--pod-memory=1500Mi",
            "--confine=false")  # this cluster enforces no NetworkPolicy
    with spread(cluster, *hunt, program=("--", *operator.command), tools=tools) as (process, namespace):
        output = expect(1, process)
    ledger = json.loads((cluster.scratch / namespace / "search.json").read_text())
    assert any(trial["end"] == "passed" for trial in ledger["trials"]), output
    finding = next(each for each in ledger["findings"] if "exists, but should not" in json.dumps(each["problems"]))
    replay = [word for word in shlex.split(finding["replay"])[1:] if word != "--confine=false"]
    done = subprocess.run([cluster.program, *replay], cwd=cluster.scratch, env={**os.environ, "PATH": tools},
                          capture_output=True, text=True, check=False)
    assert done.returncode == 1, done.stdout + done.stderr
    return f"{len(ledger['trials'])} trials"


def interruption(cluster: Cluster) -> None:
    with spread(cluster, *CAMPAIGN, "--seeds=100000") as (process, namespace):
        wait_until("a pod runs", lambda: running_pods(cluster, namespace))
        process.send_signal(signal.SIGINT)
        assert "interrupted" in expect(4, process)


def missing_image(cluster: Cluster) -> None:
    with spread(cluster, *CAMPAIGN, "--seeds=2", "--pod-image=localhost:1/kubeproof", "--build=false") as (process, _):
        assert "cannot run the image localhost:1/kubeproof: ImagePullBackOff" in expect(3, process)


CASES: dict[str, Case] = {"deleted-pod": campaign_with_a_deleted_pod, "hunt": hunt_with_a_loaded_image,
                          "operator": hunt_of_an_operator, "interruption": interruption,
                          "missing-image": missing_image}
