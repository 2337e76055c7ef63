"""Tests in Python inject faults through the agents, and the examples on real software reach the same verdicts here."""

import subprocess
from functools import cache, partial
from pathlib import Path

from running_experiment import write_experiment
from shared_cluster import FIXTURE, Case, Cluster, output_of

EXAMPLES = FIXTURE.parent.parent / "bindings/python/examples/applications"
WORKERS = ("node-1", "node-2")
VOLUMES_PER_NODE = 25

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
    settings = [f"PYTHONPATH={cluster.scratch}/packages", "PYTHONDONTWRITEBYTECODE=1",
                f"KUBEPROOF_LOAD_IMAGE={FIXTURE}/cluster load {cluster.directory}"]
    output = output_of(*cluster.client("env", f"--chdir={cluster.scratch}", *settings, cluster.program, "python", "-m",
                                       "pytest", path, "--kubeproof-backend=remote", "--kubeproof-allow-disruptive",
                                       f"--kubeproof-kubeconfig={cluster.kubeconfig}"), timeout_s=1200)
    assert f"= {count} passed" in output, output


def pause_kubelet(cluster: Cluster) -> None:
    path = cluster.scratch / "test_remote.py"
    path.write_text(TEST)
    run_tests(cluster, path, 1)


@cache
def prepare_examples(cluster: Cluster) -> None:
    """Installs their libraries, and provides a default StorageClass with local volumes, each of which is used once."""
    subprocess.run([cluster.program, "python", "-m", "pip", "install", "--quiet", "--requirement",
                    EXAMPLES / "requirements.txt", f"--target={cluster.scratch}/packages"], check=True)
    labels = {"kubeproof.test/case": "python"}
    default = {"storageclass.kubernetes.io/is-default-class": "true"}
    objects = [{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "volumeBindingMode": "WaitForFirstConsumer",
                "provisioner": "kubernetes.io/no-provisioner",
                "metadata": {"name": "local", "labels": labels, "annotations": default}}]
    for node in WORKERS:
        directory = cluster.on(node, "mktemp", "-d", "/var/lib/volumes-XXXXXX").strip()
        cluster.until_next_module.callback(cluster.on, node, "rm", "-rf", directory)
        cluster.on(node, "mkdir", *(f"{directory}/{number}" for number in range(VOLUMES_PER_NODE)))
        place = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]}
        objects += [{"apiVersion": "v1", "kind": "PersistentVolume",
                     "metadata": {"name": f"{node}-{number}", "labels": labels},
                     "spec": {"storageClassName": "local", "capacity": {"storage": "1Gi"},
                              "accessModes": ["ReadWriteOnce"], "local": {"path": f"{directory}/{number}"},
                              "nodeAffinity": {"required": {"nodeSelectorTerms": [place]}}}}
                    for number in range(VOLUMES_PER_NODE)]
    cluster.apply("default", *objects)
    cluster.until_next_module.callback(cluster.kubectl, "delete", "storageclass,pv", "-l", "kubeproof.test/case=python")


def remove_image(cluster: Cluster, name: str) -> None:
    """The disks of the workers are too small for the images of all examples. An image also has its ID as a name."""
    for node in WORKERS:
        rows = [line.split() for line in cluster.on(node, "ctr", "-n", "k8s.io", "images", "list").splitlines()]
        digests = {row[2] for row in rows if row[0].endswith(name)}
        if names := [row[0] for row in rows if row[2] in digests]:
            cluster.on(node, "ctr", "-n", "k8s.io", "images", "remove", "--sync", *names)


def application(name: str, count: int, cluster: Cluster) -> None:
    prepare_examples(cluster)
    # The cluster's network has no route to the packages, so the image must be in the cache.
    image = output_of("env", f"PYTHONPATH={cluster.scratch}/packages:{EXAMPLES}", cluster.program, "python", "-B", "-c",
                      f"import test_{name} as it; print(it.image().name if hasattr(it, 'image') else '')").strip()
    try:
        run_tests(cluster, EXAMPLES / f"test_{name}.py", count)
    finally:
        if image:
            remove_image(cluster, image)


def refuse_without_consent(cluster: Cluster) -> None:
    for name in STORAGE_FAULTS:
        fault = {"fault": name, "folder": "/data", "objects": {"selector": "app=any"}}
        plan = cluster.kubeproof("chaos", "plan", write_experiment(cluster, {"faults": [fault]}))
        assert plan.returncode != 0 and "set force to true to consent" in plan.stdout, plan.stdout


# The example redis_pod injects these through the agents.
STORAGE_FAULTS = ("power-cut", "truncate-file", "corrupt-file")
TEST_COUNTS = {"election": 2, "etcd": 2, "kv": 2, "operator": 4, "redis_files": 3, "redis_pod": 4, "upgrade": 1}
CASES: dict[str, Case] = {"pause-kubelet": pause_kubelet, "consent": refuse_without_consent,
                          **{name: partial(application, name, count) for name, count in TEST_COUNTS.items()}}
