"""`chaos audit` on a sound workload, and on fragile ones before and after their fixes; `init` and `--target`."""

import contextlib
import json
import shlex
from collections.abc import Iterator
from dataclasses import dataclass

from shared_cluster import Case, Cluster, Json, output_of

# It needs $0 seconds to start. It polls its backend in the background, but
# /cgi-bin/deep asks the backend for each request, and /cgi-bin/slow takes five seconds.
SERVER = r"""sleep $0; cd /tmp; echo ok > index.html; mkdir cgi-bin
printf '#!/bin/sh\ntimeout 5 wget -qO /dev/null http://backend/ && printf "Status: 200 OK\\r\\n\\r\\n"' > cgi-bin/deep
printf '#!/bin/sh\nsleep 5; printf "Status: 200 OK\\r\\n\\r\\n"' > cgi-bin/slow
[ -z "$LOCK" ] || mkdir "$LOCK" || exit 1
chmod +x cgi-bin/*; httpd -p 8080
while :; do timeout 3 wget -qO- http://backend/ > /dev/null & sleep 1 & wait $!; done"""

DEFAULT_CHECKS = ("slow-dependency", "dependency-outage", "dependency-down", "start-without-dependency", "dns-outage",
                  "container-crash", "hung-pod", "slow-pod", "pod-loss", "eviction", "rollout")
# The server opens a new connection for each call.
ALL_PASS = {**dict.fromkeys(DEFAULT_CHECKS, "pass"), "dependency-failover": "not-applicable"}


@dataclass
class Workload:
    name: str = "web"
    replicas: int = 2
    readiness_path: str = "/"  # "": no probe
    liveness_path: str = ""
    has_lock: bool = False  # in a volume, so that it survives a crash
    start_s: int = 3
    pre_stop: bool = True
    handles_sigterm: bool = True  # by exiting at once
    grace_s: int = 30
    strategy: str = "RollingUpdate"
    budget: bool = True
    has_foreign_backend: bool = False  # in another namespace, so that only the pods' connections show it
    starts_on_one_node: bool = False  # and has no constraint
    node: str = ""  # "": spread over the workers

    def objects(self, has_sleep_action: bool = True) -> list[Json]:
        labels, metadata = {"part": self.name}, {"name": self.name}
        selector = {"matchLabels": labels}
        container: Json = {"name": "server", "image": "busybox", "imagePullPolicy": "IfNotPresent",
                           "command": ["sh", "-c", "trap exit TERM; " * self.handles_sigterm + SERVER,
                                       str(self.start_s)],
                           "resources": {"requests": {"cpu": "50m"}}}
        if self.readiness_path:
            container["readinessProbe"] = {"httpGet": {"port": 8080, "path": self.readiness_path},
                                           "periodSeconds": 1, "timeoutSeconds": 2}
        if self.liveness_path:
            container["livenessProbe"] = {"httpGet": {"port": 8080, "path": self.liveness_path}, "periodSeconds": 2,
                                          "timeoutSeconds": 2, "initialDelaySeconds": 20}
        if self.has_lock:
            container |= {"env": [{"name": "LOCK", "value": "/run/app/lock"}],
                          "volumeMounts": [{"name": "run", "mountPath": "/run/app"}]}
        if self.pre_stop:
            hook: Json = {"sleep": {"seconds": 8}} if has_sleep_action else {"exec": {"command": ["sleep", "8"]}}
            container["lifecycle"] = {"preStop": hook}
        spread = {"maxSkew": 1, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "DoNotSchedule",
                  "nodeTaintsPolicy": "Honor", "labelSelector": selector}
        placement: Json = {"nodeName": self.node} if self.node else {"topologySpreadConstraints": [spread]}
        if self.starts_on_one_node:
            placement = {}
        volumes = [{"name": "run", "emptyDir": {}}] * self.has_lock
        template = {"metadata": {"labels": labels},
                    "spec": {"containers": [container], "volumes": volumes,
                             "terminationGracePeriodSeconds": self.grace_s, **placement}}
        strategy = {"strategy": {"type": self.strategy}} if self.strategy != "RollingUpdate" else {}
        budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": metadata,
                  "spec": {"selector": selector, "maxUnavailable": 1}}
        return [{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": metadata,
                 "spec": {"replicas": self.replicas, "selector": selector, "template": template, **strategy}},
                {"apiVersion": "v1", "kind": "Service", "metadata": metadata,
                 "spec": {"selector": labels, "ports": [{"port": 80, "targetPort": 8080}]}},
                *([budget] if self.budget else [])]


@contextlib.contextmanager
def deployed(cluster: Cluster, workload: Workload) -> Iterator[str]:
    backend = Workload("backend", replicas=1, pre_stop=False, budget=False, node="node-0")
    with contextlib.ExitStack() as stack:
        namespace = of_backend = stack.enter_context(cluster.namespace("audit"))
        if workload.has_foreign_backend:
            of_backend = stack.enter_context(cluster.namespace("audit"))
            cluster.kubectl("create", "service", "externalname", "backend", "-n", namespace,
                            f"--external-name=backend.{of_backend}.svc.cluster.local")
        with contextlib.ExitStack() as starting:
            if workload.starts_on_one_node:
                cluster.kubectl("cordon", "node-1")
                starting.callback(cluster.kubectl, "uncordon", "node-1")
            cluster.apply(of_backend, *backend.objects())
            minor = int(json.loads(cluster.kubectl("get", "--raw=/version"))["minor"])
            cluster.apply(namespace, *workload.objects(has_sleep_action=minor >= 30))
            for each in of_backend, namespace:
                cluster.kubectl("rollout", "status", "deployment", "-n", each, "--timeout=180s")
        yield namespace


def run_audit(cluster: Cluster, namespace: str, expected: dict[str, str], flags: tuple[str, ...]) -> Json:
    done = cluster.kubeproof("chaos", "audit", "deployment/web", "-n", namespace, "--allow-disruptive",
                             "--only", ",".join(expected), "--duration=15s", "--out", namespace, *flags)
    assert done.returncode == (0 if set(expected.values()) <= {"pass", "not-applicable"} else 1), done.stdout
    result: Json = json.loads((cluster.scratch / namespace / "audit.json").read_text())
    found = {check["name"]: ",".join(cause["id"] for cause in check["causes"]) or check["outcome"]
             for check in result["checks"]}
    assert found == expected, done.stdout
    print(done.stdout, end="")
    assert not cluster.get("pods", "-n", namespace, "-l", "!part")["items"]
    assert not cluster.get("configmaps", "-n", namespace, "-l", "chaos.kubeproof/journal")["items"]
    assert not any(node["spec"].get("unschedulable") for node in cluster.get("nodes")["items"])
    return result


def audit(workload: Workload, expected: dict[str, str], *flags: str, risks: tuple[str, ...] = (),
          is_fixable: bool = True) -> Case:
    """`expected` has the checks to run, each with "pass" or with the cause of its failure.

    With the printed fixes, the workload must pass all default checks, because a fix can cause another outage.
    """
    def case(cluster: Cluster) -> None:
        with deployed(cluster, workload) as namespace:
            result = run_audit(cluster, namespace, expected, flags)
            assert tuple(risk["id"] for risk in result["risks"]) == risks, result["risks"]
            fixes = {cause.get("command", "") for check in result["checks"] for cause in check["causes"]}
            if not fixes or not is_fixable:
                assert fixes <= {""}, fixes
                return
            for fix in fixes | {risk["command"] for risk in result["risks"]}:
                cluster.kubectl(*shlex.split(fix)[1:])
            cluster.kubectl("rollout", "status", "deployment/web", "-n", namespace, "--timeout=180s")
            run_audit(cluster, namespace, {**ALL_PASS, **dict.fromkeys(expected, "pass")}, flags)
    return case


def in_two_zones(inner: Case) -> Case:
    def case(cluster: Cluster) -> None:
        try:
            for node in "node-1", "node-2":
                cluster.kubectl("label", "node", node, f"topology.kubernetes.io/zone=zone-of-{node}")
            inner(cluster)
        finally:
            cluster.kubectl("label", "node", "node-1", "node-2", "topology.kubernetes.io/zone-")
    return case


def as_namespace_admin(cluster: Cluster) -> None:
    with deployed(cluster, Workload()) as namespace:
        cluster.kubectl("create", "rolebinding", "team", "-n", namespace, "--clusterrole=admin",
                        f"--serviceaccount={namespace}:default")
        config = json.loads(cluster.kubectl("config", "view", "--raw", "--output=json"))
        config["users"][0]["user"] = {"token": cluster.kubectl("create", "token", "default", "-n", namespace).strip()}
        config["contexts"][0]["context"]["namespace"] = namespace
        kubeconfig, first = cluster.scratch / "team.kubeconfig", str(cluster.scratch / "first.yaml")
        kubeconfig.write_text(json.dumps(config))

        def chaos(*words: str) -> str:
            return output_of(*cluster.client(cluster.program, "chaos", *words, "--kubeconfig", kubeconfig))

        chaos("init", "deployment/web", "--out", first)
        for words in (["run", first], ["run", "pod-loss", "--target=deployment/web"],
                      ["audit", "deployment/web", "--only=pod-loss", "--image=kubeproof:1"]):
            said = chaos(*words, "--allow-disruptive", "--verbose", f"--out={cluster.scratch / namespace}")
            assert "delete-pods web-" in said and "\nPASS: " in said, said


def single_stateful_pod(cluster: Cluster) -> None:
    """The pod stays ready during its preStop hook, which must not hide that it is the only one."""
    with cluster.namespace("audit") as namespace:
        cluster.apply(namespace, {**Workload(replicas=1).objects()[0], "kind": "StatefulSet"})
        cluster.kubectl("rollout", "status", "statefulset/web", "-n", namespace, "--timeout=180s")
        first = f"{namespace}.yaml"
        cluster.kubeproof("chaos", "init", "statefulset/web", "-n", namespace, "--out", first)
        for words in [first], ["pod-loss", "--target=statefulset/web"]:
            done = cluster.kubeproof("chaos", "run", *words, "-n", namespace, "--allow-disruptive", "--allow-data-loss")
            assert done.returncode == 1 and "\nFAIL: a pod is available" in done.stdout, done.stdout


CASES: dict[str, Case] = {
    "pods/sound": audit(Workload(), ALL_PASS),
    # A terminating pod serves while no other is ready, so these two must take longer to start than to stop.
    "pods/one-replica": audit(Workload(replicas=1, start_s=12), {"pod-loss": "one-replica"}),
    "pods/no-budget": audit(Workload(budget=False, start_s=12), {"eviction": "no-disruption-budget"}),
    "pods/no-readiness-probe": audit(Workload(readiness_path=""), {"rollout": "no-readiness-probe"}),
    "pods/no-prestop": audit(Workload(replicas=4, pre_stop=False), {"rollout": "no-prestop"}, "--rate=100"),
    "pods/deep-probe": audit(Workload(readiness_path="/cgi-bin/deep"), dict.fromkeys(
        ["slow-dependency", "dns-outage"], "probe-needs-dependency"), "--latency=2s", "--dependency=backend"),
    "pods/deep-liveness-probe": audit(Workload(liveness_path="/cgi-bin/deep"),
                                      {"dependency-outage": "probe-needs-dependency"}, "--duration=30s"),
    "pods/foreign-backend": audit(Workload(readiness_path="/cgi-bin/deep", has_foreign_backend=True),
                                  {"dependency-outage": "probe-needs-dependency"}),
    "pods/recreate": audit(Workload(strategy="Recreate"), {"rollout": "rollout-stops-all-pods"}),
    "pods/short-grace-period": audit(
        Workload(pre_stop=False, handles_sigterm=False, grace_s=2), {"pod-loss": "short-grace-period"},
        "--path=/cgi-bin/slow", "--request-timeout=10s", "--rate=5", risks=("no-prestop",)),
    "pods/stale-lock": audit(Workload(has_lock=True), {"container-crash": "no-recovery-from-crash"},
                             "--recover-within=30s", is_fixable=False),
    "pods/namespace-admin": as_namespace_admin,
    "pods/single-stateful-pod": single_stateful_pod,
    "nodes/sound": in_two_zones(audit(Workload(), {"node-loss": "pass", "zone-loss": "pass", "drain": "pass"})),
    "nodes/no-spread": audit(Workload(starts_on_one_node=True), {"node-loss": "all-pods-on-one-node"}),
    # The workload names its node, so no patch can spread it.
    "nodes/one-node": audit(Workload(node="node-2"), {"node-loss": "all-pods-on-one-node"}, is_fixable=False),
    "nodes/one-zone": in_two_zones(audit(Workload(node="node-2"), {"zone-loss": "all-pods-in-one-zone"},
                                         risks=("all-pods-on-one-node",), is_fixable=False)),
}
