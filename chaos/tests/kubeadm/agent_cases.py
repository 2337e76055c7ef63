"""Faults that outlast containers, sandboxes and the API server, observed on the nodes."""

import contextlib
import json
import re
import subprocess
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from shared_cluster import Case, Cluster, Json, wait_until

NODE = "node-2"
WRITER = "mkdir -p /data/real; ln -sfn /data/real /data/link; while echo x > /data/real/f; do sleep 0.2; done"


@contextlib.contextmanager
def injected(cluster: Cluster, fault: Json, expected: str, exit_code: int = 0) -> Iterator[None]:
    """Runs an experiment beside the body of the `with` statement, and then checks its output."""
    spec = {"steadyState": [{"name": "the API answers", "path": "/readyz", "mayFailFor": "3m"}], "faults": [fault],
            "recoverWithin": "3m", "settle": "1s", "protected": {"namespaces": []}, "allowDataLoss": True}
    path = cluster.scratch / "agent.json"
    path.write_text(json.dumps({"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment",
                                "metadata": {"name": "agent"}, "spec": spec}))
    with ThreadPoolExecutor(1) as thread:
        run = thread.submit(cluster.kubeproof, "chaos", "run", path, "--allow-disruptive")
        try:
            yield
        finally:
            done = run.result()
            print(done.stdout)
    assert done.returncode == exit_code and re.search(expected, done.stdout), done.stdout


@contextlib.contextmanager
def victim(cluster: Cluster) -> Iterator[str]:
    """Yields the namespace of a pod with a web server, and with a sidecar that exits when a write fails."""
    def container(name: str, script: str) -> Json:
        return {"name": name, "image": "busybox", "imagePullPolicy": "IfNotPresent", "command": ["sh", "-c", script],
                "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                "terminationMessagePolicy": "FallbackToLogsOnError"}

    with cluster.namespace("agent") as namespace:
        cluster.apply(namespace, {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "victim"}, "spec": {
            "nodeName": NODE, "terminationGracePeriodSeconds": 1, "volumes": [{"name": "data", "emptyDir": {}}],
            "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}},
            "initContainers": [{**container("writer", WRITER + "; exit 1"), "restartPolicy": "Always"}],
            "containers": [container("web", "exec httpd -f -p 80")]}})
        cluster.kubectl("wait", "-n", namespace, "--for=condition=Ready", "pod/victim", "--timeout=120s")
        yield namespace


def status(cluster: Cluster, namespace: str) -> Json:
    return dict(cluster.get("-n", namespace, "pod/victim")["status"])


def succeeds(cluster: Cluster, *command: str) -> bool:
    return subprocess.run(cluster.client(*command), capture_output=True, check=False, timeout=60).returncode == 0


def serves(cluster: Cluster, namespace: str) -> bool:
    address = status(cluster, namespace).get("podIP")
    return bool(address) and succeeds(cluster, "timeout", "2", "busybox", "nc", str(address), "80", "-e", "true")


def follows_a_sidecar(cluster: Cluster) -> None:
    with victim(cluster) as namespace:
        def sidecar() -> Json:
            return dict(status(cluster, namespace)["initContainerStatuses"][0])

        fault = {"fault": "io-error", "objects": {"namespace": namespace, "container": "writer"}, "for": "35s",
                 "folder": "/data/link", "calls": ["write"], "error": "ENOSPC"}
        with injected(cluster, fault, "followed the pod to"):
            wait_until("the second container fails, too", lambda: int(sidecar()["restartCount"]) >= 2)
            wait_until("it reports the ordered error", lambda: "No space left" in json.dumps(sidecar()))
        assert status(cluster, namespace)["containerStatuses"][0]["restartCount"] == 0


def follows_to_a_new_sandbox(cluster: Cluster) -> None:
    with victim(cluster) as namespace:
        wait_until("the pod serves", lambda: serves(cluster, namespace))
        with injected(cluster, {"fault": "partition", "objects": {"namespace": namespace}, "for": "35s"}, "followed"):
            wait_until("the pod is cut off", lambda: not serves(cluster, namespace))
            labels = f'labels."io.kubernetes.pod.namespace"=={namespace},labels."io.cri-containerd.kind"==sandbox'
            sandbox = cluster.on(NODE, "ctr", "-n", "k8s.io", "containers", "list", "-q", labels).strip()
            cluster.on(NODE, "ctr", "-n", "k8s.io", "tasks", "kill", "-s", "KILL", sandbox)
            wait_until("it restarts", lambda: int(status(cluster, namespace)["containerStatuses"][0]["restartCount"]))
            assert not serves(cluster, namespace)
        wait_until("the pod serves again", lambda: serves(cluster, namespace))


def ends_with_its_pod(cluster: Cluster) -> None:
    with victim(cluster) as namespace:
        wait_until("the pod serves", lambda: serves(cluster, namespace))
        fault = {"fault": "partition", "objects": {"namespace": namespace}, "for": "2m"}
        with injected(cluster, fault, "ended after .*: the pod victim was deleted", 4):
            wait_until("the pod is cut off", lambda: not serves(cluster, namespace))
            cluster.kubectl("delete", "-n", namespace, "pod/victim")


def guards_the_node(cluster: Cluster) -> None:
    with victim(cluster) as namespace:
        pod = {"objects": {"namespace": namespace, "container": "web"}}
        for fault, expected, exit_code in (
                ({"fault": "full-disk", "folder": "/data"}, "storage that the whole node shares", 2),
                ({"fault": "full-disk", "folder": "/data", "size": "3300Mi"}, "less than 15%", 4),
                ({"fault": "full-disk", "folder": "/data", "size": "8Mi"}, "took 8 MiB", 0),
                ({"fault": "memory", "size": "1100Mi"}, "more than half of the node's", 4)):
            with injected(cluster, {**pod, **fault}, expected, exit_code):
                pass


def loads_a_node_outside_the_agent(cluster: Cluster) -> None:
    def load_is_beside_init() -> bool:
        script = 'for p in /proc/[0-9]*; do grep -qa "[-]-await-signs" $p/cmdline && grep :memory: $p/cgroup; done; :'
        return cluster.on(NODE, "grep", ":memory:", "/proc/1/cgroup") in cluster.on(NODE, "sh", "-c", script)

    fault = {"fault": "memory", "objects": {"kind": "Node", "names": [NODE]}, "size": "64Mi", "for": "8s"}
    with injected(cluster, fault, "used [0-9]+ MiB"):
        wait_until("the load has left the agent's cgroup", load_is_beside_init, 30)


def outage_s(works: Callable[[], bool]) -> float:
    wait_until("the outage begins", lambda: not works(), 60)
    began = time.monotonic()
    wait_until("the outage ends", works)
    return time.monotonic() - began


def takes_the_api_away(fault: str, target: str, cluster: Cluster) -> None:
    """The fault lasts twice as long as an order without renewals normally does."""
    def accepts_writes() -> bool:
        return succeeds(cluster, "timeout", "3", "kubectl", f"--cache-dir={cluster.scratch}/cache", "annotate",
                        "--overwrite", "namespace", namespace, f"at={time.monotonic()}")

    with cluster.namespace("agent") as namespace:
        wait_until("the API accepts writes", accepts_writes)
        with injected(cluster, {"fault": fault, "target": target, "for": "20s"}, "-node-0 for 20s"):
            assert outage_s(accepts_writes) > 15


CASES: dict[str, Case] = {
    "follows-a-sidecar": follows_a_sidecar,
    "follows-to-a-new-sandbox": follows_to_a_new_sandbox,
    "ends-with-its-pod": ends_with_its_pod,
    "guards-the-node": guards_the_node,
    "loads-a-node-outside-the-agent": loads_a_node_outside_the_agent,
    **{f"outage-{fault}-{target}": partial(takes_the_api_away, fault, target) for fault, target in (
        ("kill", "apiserver"), ("pause", "apiserver"), ("kill", "store"), ("stall-disk", "store"),
        ("partition", "store"))},
}
