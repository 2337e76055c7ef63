"""Each fault of objects has its effect on one Deployment or node, spares another, and is undone."""

import dataclasses
import functools
from collections.abc import Callable

from running_experiment import running, write_experiment
from shared_cluster import Case, Cluster, Json, wait_until


@dataclasses.dataclass
class Workload:
    """A Deployment with one pod that can only run on one node."""

    cluster: Cluster
    namespace: str
    name: str
    node: str
    first_pods: list[str] = dataclasses.field(default_factory=list)

    def manifest(self) -> Json:
        labels = {"app": self.name}
        container = {"name": "main", "image": "busybox", "imagePullPolicy": "Never", "command": ["sleep", "3600"]}
        pod = {"nodeSelector": {"kubernetes.io/hostname": self.node}, "terminationGracePeriodSeconds": 1,
               "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}, "containers": [container]}
        return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": self.name},
                "spec": {"selector": {"matchLabels": labels},
                         "template": {"metadata": {"labels": labels}, "spec": pod}}}

    def pods(self) -> list[Json]:
        return list(self.cluster.get("pods", "-n", self.namespace, "-l", f"app={self.name}")["items"])

    def ready_pods(self) -> list[str]:
        return [pod["metadata"]["name"] for pod in self.pods()
                if any(status["ready"] for status in pod["status"].get("containerStatuses", []))]

    def was_replaced(self) -> bool:
        return not {pod["metadata"]["name"] for pod in self.pods()} & set(self.first_pods)

    def has_no_pods(self) -> bool:
        return not self.pods()

    def has_failed(self) -> bool:
        return not self.ready_pods() and not self.was_replaced()

    def is_unschedulable(self) -> bool:
        return self.was_replaced() and "Unschedulable" in str(self.pods())

    def is_on_tainted_node(self) -> bool:
        return bool(self.cluster.get("node", self.node)["spec"].get("taints"))


PODS: Json = {"objects": {"selector": "app=victim"}}
NODE: Json = {"objects": {"kind": "Node", "names": ["node-1"]}, "for": "5m"}
DEPLOYMENT: Json = {"object": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "victim"}}
ROWS: dict[str, tuple[Json, Callable[[Workload], bool]]] = {
    "delete-pods": (PODS, Workload.was_replaced),
    "evict-pods": (PODS, Workload.was_replaced),
    "restart-workload": (DEPLOYMENT, Workload.was_replaced),
    "fail-pods": (PODS | {"for": "5m"}, Workload.has_failed),
    "change-object": (DEPLOYMENT | {"patch": {"spec": {"replicas": 0}}, "for": "5m"}, Workload.has_no_pods),
    "cordon": (NODE, Workload.is_on_tainted_node),
    "drain": (NODE, Workload.is_unschedulable),
    "taint": (NODE | {"force": True}, Workload.is_unschedulable),
}


def check_fault(name: str, cluster: Cluster) -> None:
    fields, symptom = ROWS[name]
    with cluster.namespace("objects") as namespace:
        victim = Workload(cluster, namespace, "victim", "node-1")
        bystander = Workload(cluster, namespace, "bystander", "node-2")
        cluster.apply(namespace, victim.manifest(), bystander.manifest())
        for workload in (victim, bystander):
            workload.first_pods = wait_until("the pod is ready", workload.ready_pods)
        assert not symptom(victim)
        with running(cluster, {"namespace": namespace, "faults": [{"fault": name} | fields]}) as run:
            wait_until("the fault shows", lambda: symptom(victim), 60, 0.5)
            assert not symptom(bystander)
            if "for" in fields:
                run.interrupt()
            else:
                run.expect_exit(0)
            wait_until("the fault is undone", lambda: bool(victim.ready_pods()) and not victim.is_on_tainted_node())
            assert bystander.ready_pods() == bystander.first_pods


def check_deleted_object(cluster: Cluster) -> None:
    """Only the experiment's own objects can be deleted, so the undo is observed before the run ends."""
    with cluster.namespace("objects") as namespace:
        def uids() -> dict[str, str]:
            listed = cluster.get("configmaps", "-n", namespace)["items"]
            return {each["metadata"]["name"]: each["metadata"]["uid"] for each in listed}

        kind: Json = {"apiVersion": "v1", "kind": "ConfigMap"}
        fault = {"fault": "delete-object", "object": kind | {"name": "victim"}, "for": "8s"}
        objects = [kind | {"metadata": {"name": name}} for name in ("victim", "bystander")]
        with running(cluster, {"namespace": namespace, "objects": objects, "faults": [fault], "settle": "2m"}) as run:
            run.wait_until("only the victim is gone", lambda: uids().keys() & {"victim", "bystander"} == {"bystander"})
            bystander = uids()["bystander"]
            run.wait_until("the victim is back", lambda: "victim" in uids())
            assert uids()["bystander"] == bystander
            run.interrupt()


def check_reverted_secret(cluster: Cluster) -> None:
    """The API server moves stringData to data, which the patch does not name."""
    with cluster.namespace("objects") as namespace:
        def data() -> Json:
            return dict(cluster.get("secret", "victim", "-n", namespace)["data"])

        kind: Json = {"apiVersion": "v1", "kind": "Secret"}
        cluster.apply(namespace, kind | {"metadata": {"name": "victim"}, "stringData": {"a": "old"}})
        before = data()
        fault = {"fault": "change-object", "object": kind | {"name": "victim"}, "for": "5m",
                 "patch": {"stringData": {"a": "new", "b": "added"}}}
        with running(cluster, {"namespace": namespace, "faults": [fault]}) as run:
            run.wait_until("the Secret is changed", lambda: data() != before)
            run.interrupt()
        assert data() == before


def check_guarded_data(cluster: Cluster) -> None:
    """Only the kubelet's summary shows that this volume is not scratch space."""
    with cluster.namespace("objects") as namespace:
        victim = Workload(cluster, namespace, "victim", "node-1")
        manifest = victim.manifest()
        pod = manifest["spec"]["template"]["spec"]
        pod["volumes"] = [{"name": "files", "emptyDir": {}}]
        pod["containers"][0] |= {"volumeMounts": [{"name": "files", "mountPath": "/tmp"}],
                                 "command": ["sh", "-c", "head -c 3000000 /dev/urandom > /tmp/a; exec sleep 3600"]}
        cluster.apply(namespace, manifest)
        victim.first_pods = wait_until("the pod is ready", victim.ready_pods)
        spec = {"namespace": namespace, "faults": [{"fault": "delete-pods"} | PODS], "allowDataLoss": False}
        path = write_experiment(cluster, spec)
        wait_until("the plan warns", lambda: "volumes files (/tmp);" in cluster.kubeproof("chaos", "plan", path).stdout,
                   240, 3)
        with running(cluster, spec) as run:
            run.expect_exit(2)
        assert not victim.was_replaced()
        with running(cluster, spec, "--allow-data-loss") as run:
            run.expect_exit(0)
        # As long as the pod exists, its data makes the long node faults of later cases need consent.
        cluster.kubectl("delete", "deployment", "victim", "-n", namespace, "--cascade=foreground")
        wait_until("the pod is replaced", victim.was_replaced)


CASES: dict[str, Case] = {name: functools.partial(check_fault, name) for name in ROWS}
CASES["delete-object"] = check_deleted_object
FAULTS = set(CASES)
CASES["reverted-secret"] = check_reverted_secret
CASES["guarded-data"] = check_guarded_data
