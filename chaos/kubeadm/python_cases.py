"""A test in Python injects faults through the agents."""

from harness import Case, Cluster, output_of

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


def pause_kubelet(cluster: Cluster) -> None:
    path = cluster.scratch / "test_remote.py"
    path.write_text(TEST)
    output = output_of(*cluster.client(cluster.program, "python", "-m", "pytest", path, "--kubeproof-backend=remote",
                                       f"--kubeproof-kubeconfig={cluster.kubeconfig}", "--kubeproof-allow-disruptive"))
    assert "1 passed" in output, output


CASES: dict[str, Case] = {"pause-kubelet": pause_kubelet}
