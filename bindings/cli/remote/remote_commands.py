"""The commands that work on a user's cluster, each with its setup and the evidence that its success needs."""

import contextlib
import dataclasses
import datetime
import functools
import http.client
import json
import signal
import subprocess
import tempfile
from typing import Any, Callable

from harness.cluster import Admin, Cluster
from harness.waiting import wait_until

CORE = "/api/v1/namespaces/default/"
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
AGENTS = "/namespaces/kubeproof-agents"
JOURNALS = CORE + "configmaps?labelSelector=chaos.kubeproof/journal"
FILLERS = 501  # more than one page


def experiment(fault: dict[str, Any]) -> str:
    probes = [{"name": "a pod is available", "object": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
               "expect": "self.status.availableReplicas >= 1"},
              {"name": "there are pods", "object": {"apiVersion": "v1", "kind": "Pod"},
               "expect": "self.items.size() > 0"}]
    return json.dumps({"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "sweep"},
                       "spec": {"steadyState": probes, "faults": [fault], "settle": "200ms"}})


HOST_OF_WEB = {"kind": "Node", "hosting": {"selector": "app=web"}}
FILES = {
    "delete.yaml": experiment({"fault": "delete-pods", "objects": {"selector": "app=web"}}),
    "drain.yaml": experiment({"fault": "drain", "objects": HOST_OF_WEB, "for": "3s"}),
    "cordon.yaml": experiment({"fault": "cordon", "for": "5m"}),
    "connect.py": """
import sys, kubeproof as kp
try:
    with kp.connect(sys.argv[1]) as cluster:
        made = cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"generateName": "sweep-"}})
        cluster.delete("configmaps", made.name)
        print(len(cluster.list("nodes")), "nodes,", len(set(cluster.list("secrets").names)), "secrets")
except kp.Unreachable:
    sys.exit(3)
""",
}


def deploy_web(admin: Admin) -> None:
    """Creates three pods on two nodes, so that every drain leaves one."""
    labels = {"app": "web"}
    spread = {"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
              "nodeTaintsPolicy": "Honor", "labelSelector": {"matchLabels": labels}}
    pod = {"terminationGracePeriodSeconds": 0, "containers": [{"name": "a", "image": "a"}],
           "topologySpreadConstraints": [spread]}
    admin.call(CORE + "services", {"metadata": {"name": "web"}, "spec": {"selector": labels, "ports": [{"port": 80}]}})
    admin.call(DEPLOYMENTS, {"metadata": {"name": "web"}, "spec": {
        "replicas": 3, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}})
    assert wait_until(lambda: admin.call(DEPLOYMENTS + "/web")["status"].get("availableReplicas") == 3, 300)


def prepare_agents(cluster: Cluster) -> None:
    """Writes the Leases of agents, because simulated nodes run none, and creates the directory that they mount."""
    admin = Admin(cluster.kubeconfig)
    admin.call("/api/v1/namespaces", {"metadata": {"name": "kubeproof-agents"}})
    renewed = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=1)
    for node in "node-1", "node-2":
        metadata = {"name": node, "annotations": {"chaos.kubeproof/node": '{"clockMs": 1, "loadPercent": 0}'}}
        admin.call(f"/apis/coordination.k8s.io/v1{AGENTS}/leases", {"metadata": metadata, "spec": {
            "leaseDurationSeconds": 40, "renewTime": renewed.strftime("%Y-%m-%dT%H:%M:%S.%fZ")}})
        admin.call(CORE + "pods", {"metadata": {"name": node}, "spec": {
            "nodeName": node,
            "containers": [{"name": "a", "image": "a", "volumeMounts": [{"name": "a", "mountPath": "/a"}]}],
            "volumes": [{"name": "a", "hostPath": {"path": "/sys/fs/cgroup", "type": "DirectoryOrCreate"}}]}})


def install_agents(cluster: Cluster) -> None:
    prepare_agents(cluster)
    subprocess.run([cluster.program, "chaos", "agent", "install", "--build=false", "--image=kubeproof:1",
                    "--kubeconfig", cluster.kubeconfig], check=True, stdout=subprocess.DEVNULL)


def prepare_web(cluster: Cluster) -> None:
    deploy_web(Admin(cluster.kubeconfig))


def prepare_shared(cluster: Cluster) -> None:
    """The cluster of the commands that do not disturb each other."""
    prepare_web(cluster)
    install_agents(cluster)
    admin = Admin(cluster.kubeconfig)
    address = admin.server.removeprefix("https://")
    with contextlib.closing(http.client.HTTPSConnection(address, context=admin.context)) as connection:
        for number in range(FILLERS):
            connection.request("POST", CORE + "secrets", json.dumps({"metadata": {"name": f"filler-{number}"}}),
                               {"content-type": "application/json"})
            with connection.getresponse() as response:
                assert response.read() and response.status == 201


def cordoned(admin: Admin) -> list[Any]:
    return [node for node in admin.call("/api/v1/nodes")["items"] if node["spec"].get("unschedulable")]


@functools.cache
def traces_of_a_run(program: str) -> tuple[Any, Any]:
    """Returns the journal and the cordoned node of an experiment in progress."""
    cluster = Cluster(program, "--nodes=2")
    try:
        admin = Admin(cluster.kubeconfig)
        deploy_web(admin)
        with tempfile.TemporaryDirectory() as directory:
            with open(directory + "/cordon.yaml", "w", encoding="utf-8") as file:
                file.write(FILES["cordon.yaml"])
            with subprocess.Popen([program, "chaos", "run", "cordon.yaml", "--allow-disruptive", "--kubeconfig",
                                   cluster.kubeconfig], cwd=directory, stdout=subprocess.DEVNULL) as run:
                try:
                    assert wait_until(lambda: cordoned(admin), 300)
                    return admin.call(JOURNALS)["items"][0], cordoned(admin)[0]
                finally:
                    run.send_signal(signal.SIGINT)
    finally:
        cluster.end()


def create_expiring_lease(admin: Admin, name: str, labels: dict[str, str]) -> None:
    admin.call("/apis/coordination.k8s.io/v1/namespaces/default/leases",
               {"metadata": {"name": name, "labels": labels},
                "spec": {"holderIdentity": name, "leaseDurationSeconds": 1}})


def prepare_killed_run(cluster: Cluster) -> None:
    admin = Admin(cluster.kubeconfig)
    journal, node = traces_of_a_run(cluster.program)
    metadata = {key: journal["metadata"].get(key) for key in ("name", "labels", "annotations")}
    admin.call(CORE + "configmaps", {**journal, "metadata": metadata})
    create_expiring_lease(admin, metadata["name"], {})
    admin.call("/api/v1/nodes", {"metadata": {"name": "cordoned", "annotations": node["metadata"]["annotations"]},
                                 "spec": {"unschedulable": True}})


def prepare_leftovers(cluster: Cluster) -> None:
    admin = Admin(cluster.kubeconfig)
    create_expiring_lease(admin, "kubeproof-x7k2qd", {"kubeproof.test/run": "kubeproof-x7k2qd"})
    admin.call("/api/v1/namespaces", {"metadata": {"name": "kubeproof-x7k2qd-a"}})
    admin.call("/apis/scheduling.k8s.io/v1/priorityclasses", {"metadata": {"name": "kubeproof-x7k2qd-b"}, "value": 1})


def is_reverted(admin: Admin) -> bool:
    return not cordoned(admin) and not admin.call(JOURNALS)["items"]


def lacks(text: str, *paths: str) -> Callable[[Admin], bool]:
    return lambda admin: not any(text in json.dumps(admin.call(path)) for path in paths)


def first_pod(admin: Admin) -> str:
    """A pod on the node that has two. Only for such a pod does the spread constraint allow both nodes."""
    pods = admin.call(CORE + "pods?labelSelector=app%3Dweb")["items"]
    nodes = [pod["spec"]["nodeName"] for pod in pods]
    return str(max(pods, key=lambda pod: nodes.count(pod["spec"]["nodeName"]))["metadata"]["name"])


@dataclasses.dataclass(frozen=True)
class Command:
    name: str
    line: str  # {proxied} and {direct} are kubeconfigs, and {pod} is a pod of the Deployment
    evidence: str  # a regular expression that the output of a success has to match
    prepare: Callable[[Cluster], None] = prepare_shared  # any other setup gets a cluster for each case
    effect: Callable[[Admin], bool] = lambda admin: True  # what a success has to leave on the cluster
    success: int = 0
    lists_are_subjects: bool = False  # the command tests lists, so it chooses their parameters


COMMANDS = [
    Command("conform", "conform --kubeconfig {proxied} --id api/object/create-answers-201",
            r"(?s)2 of 2 are ready.*remote: +1 pass"),
    Command("conform-clean-up", "conform --kubeconfig {proxied} --clean-up", "nothing .* is left", prepare_leftovers,
            lacks("x7k2qd", "/api/v1/namespaces", "/apis/scheduling.k8s.io/v1/priorityclasses")),
    Command("chaos-run", "chaos run delete.yaml --kubeconfig {proxied} --allow-disruptive", r"delete-pods web-\w+",
            prepare_web, is_reverted),
    Command("chaos-drain", "chaos run drain.yaml --kubeconfig {proxied} --allow-disruptive", r"evicted default/web-",
            prepare_web, is_reverted),
    Command("chaos-plan", "chaos plan drain.yaml --kubeconfig {proxied}", r"on node-\d, evicts default/web-"),
    Command("chaos-init", "chaos init deployment/web --out - --kubeconfig {proxied}", r"app=web"),
    Command("chaos-audit",
            "chaos audit deployment/web --dry-run --only pod-loss,drain --image a --kubeconfig {proxied}",
            r"evicts default/web-"),
    Command("chaos-list", "chaos list --kubeconfig {proxied}", r"sweep, begun", prepare_killed_run),
    Command("chaos-clean", "chaos clean --kubeconfig {proxied}", r"sweep, begun .*: undone", prepare_killed_run,
            is_reverted),
    Command("agent-status", "chaos agent status --kubeconfig {proxied}", r"node-1.*: ready"),
    Command("agent-install", "chaos agent install --build=false --image kubeproof:1 --kubeconfig {proxied}",
            r"node-1.*: ready", prepare_agents),
    Command("agent-uninstall", "chaos agent uninstall --kubeconfig {proxied}", "removed the agents", install_agents,
            lacks("kubeproof-agents", "/api/v1/namespaces")),
    Command("compare", "conform compare --kubeconfig {proxied} --with {direct} --seeds 2", r"\b[1-9]\d* requests",
            lists_are_subjects=True),
    # Nobody upgrades this cluster, so the watch may neither pass nor fail.
    Command("upgrade", "upgrade --kubeconfig {proxied} --timeout 1s", r"waiting for apiserver, kubelet-node-1",
            success=4),
    Command("explain-scheduling", "tool explain scheduling {pod} --kubeconfig {proxied}",
            r"(?s)(node-\d: score.*){2}"),
    Command("explain-network", "tool explain network {pod} svc/web:80 --kubeconfig {proxied}",
            r"(?s)(: allowed\n.*){3}"),
    Command("python", "python connect.py {proxied}", rf"2 nodes, {FILLERS} secrets"),
]
