"""Tests in Python inject faults through the agents, and the examples on real software reach the same verdicts here."""

import subprocess
from functools import partial
from pathlib import Path

from shared_cluster import FIXTURE, Case, Cluster, output_of

PYTHON = FIXTURE.parent.parent / "bindings/python"

TEST = """
def test_a_paused_kubelet_starts_no_pod(cluster):
    cluster.faults.pause("kubelet-node-1")
    container = {"name": "c", "image": cluster.image, "imagePullPolicy": "IfNotPresent"}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"},
                    "spec": {"nodeName": "node-1", "containers": [container]}})
    cluster.always(lambda: not cluster.get("pod", "p").at("status.startTime"), during=12)
    cluster.faults.resume("kubelet-node-1")
    cluster.wait_for("pod", "p", within=120)
"""


def run_tests(cluster: Cluster, path: Path, count: int) -> None:
    settings = [f"PYTHONPATH={cluster.scratch}/packages", f"XDG_CACHE_HOME={cluster.scratch}/cache",
                "PYTHONDONTWRITEBYTECODE=1", f"KUBEPROOF_LOAD_IMAGE={FIXTURE}/cluster load {cluster.directory}"]
    output = output_of(*cluster.client("env", f"--chdir={cluster.scratch}", *settings, cluster.program, "python", "-m",
                                       "pytest", path, "--kubeproof-backend=remote", "--kubeproof-allow-disruptive",
                                       f"--kubeproof-kubeconfig={cluster.kubeconfig}"), timeout_s=1200)
    assert f"= {count} passed" in output, output


def pause_kubelet(cluster: Cluster) -> None:
    path = cluster.scratch / "test_remote.py"
    path.write_text(TEST)
    run_tests(cluster, path, 1)


def application(name: str, count: int, cluster: Cluster) -> None:
    examples = PYTHON / "examples/applications"
    if name == "operator":
        subprocess.run([cluster.program, "python", "-m", "pip", "install", "--quiet", "--requirement",
                        examples / "requirements.txt", f"--target={cluster.scratch}/packages"], check=True)
    run_tests(cluster, examples / f"test_{name}.py", count)


TEST_COUNTS = {"election": 2, "etcd": 2, "kv": 2, "operator": 4, "postgres": 2, "redis": 3, "upgrade": 1}
CASES: dict[str, Case] = {"pause-kubelet": pause_kubelet,
                          **{name: partial(application, name, count) for name, count in TEST_COUNTS.items()}}
