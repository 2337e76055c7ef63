"""Breaks a kubeadm cluster in one way after another, and checks that `conform` fails and names the cause."""

import contextlib
import json
import shlex
import subprocess
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import ContextManager, NamedTuple

from harness.repository import ROOT

KUBEADM = ROOT / "fixtures/kubeadm/cluster"
WORKERS = ("node-1", "node-2")
POD_TEST = "pods/status/of-a-running-pod"
SERVICE_TEST = "services/traffic/reaches-all-ready-pods"


class Lab:
    """A cluster of fixtures/kubeadm/cluster."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory

    def kubectl(self, *arguments: str, text: str = "") -> str:
        return subprocess.run([KUBEADM, "run", self.directory, "kubectl", *arguments], input=text, text=True,
                              check=True, stdout=subprocess.PIPE).stdout

    def on(self, node: str, script: str) -> None:
        subprocess.run([KUBEADM, "on", self.directory, node, "sh", "-c", script], check=True)

    def await_condition(self, kind: str, selector: str, condition: str) -> None:
        """Unlike `kubectl wait`, it also waits for the objects to exist."""
        path = '{.items[*].status.conditions[?(@.type=="Ready")].status}'
        for _ in range(300):
            states = self.kubectl("get", kind, "--all-namespaces", "-l", selector, "-o", f"jsonpath={path}").split()
            if set(states) == ({condition} if condition else set()):
                return
            time.sleep(1)
        raise TimeoutError(f"{kind} {selector}: expected {condition or 'none'}, got {states}")

    @contextlib.contextmanager
    def changed(self, nodes: tuple[str, ...], change: str, repair: str) -> Iterator[None]:
        try:
            for node in nodes:
                self.on(node, change)
            yield
        finally:
            for node in nodes:
                self.on(node, repair)

    def paused(self, nodes: tuple[str, ...], program: str) -> ContextManager[None]:
        return self.changed(nodes, f"kill -STOP $(pidof {program})", f"kill -CONT $(pidof {program})")

    @contextlib.contextmanager
    def without_static_pod(self, name: str) -> Iterator[None]:
        kept, watched = f"/etc/kubernetes/{name}.yaml", f"/etc/kubernetes/manifests/{name}.yaml"
        with self.changed(("node-0",), f"mv {watched} {kept}", f"mv {kept} {watched}"):
            self.await_condition("pods", f"component={name}", "")
            yield
        self.await_condition("pods", f"component={name}", "True")


@contextlib.contextmanager
def no_dns(lab: Lab) -> Iterator[None]:
    lab.kubectl("-n", "kube-system", "scale", "deployment/coredns", "--replicas=0")
    lab.await_condition("pods", "k8s-app=kube-dns", "")
    yield
    lab.kubectl("-n", "kube-system", "scale", "deployment/coredns", "--replicas=2")
    lab.await_condition("pods", "k8s-app=kube-dns", "True")


@contextlib.contextmanager
def dead_node(lab: Lab) -> Iterator[None]:
    with lab.paused(("node-2",), "kubelet"):
        lab.await_condition("nodes", "kubernetes.io/hostname=node-2", "Unknown")
        yield
    lab.await_condition("nodes", "kubernetes.io/hostname=node-2", "True")


@contextlib.contextmanager
def controller_without_rights(lab: Lab) -> Iterator[None]:
    binding = json.loads(lab.kubectl("get", "clusterrolebinding/system:controller:deployment-controller", "-o", "json"))
    del binding["metadata"]["resourceVersion"]
    lab.kubectl("delete", "-f", "-", text=json.dumps(binding))
    yield
    lab.kubectl("create", "-f", "-", text=json.dumps(binding))


@contextlib.contextmanager
def dead_webhook(lab: Lab) -> Iterator[None]:
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps", "pods"]}
    hook = {"name": "dead.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None", "rules": [rule],
            "clientConfig": {"service": {"namespace": "default", "name": "absent"}}}
    configuration = json.dumps({"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": "dead"},
                                "kind": "ValidatingWebhookConfiguration", "webhooks": [hook]})
    lab.kubectl("create", "-f", "-", text=configuration)
    yield
    lab.kubectl("delete", "-f", "-", text=configuration)


def broken_runtime(lab: Lab) -> ContextManager[None]:
    """Replaces runc in the mount namespace of one node. Sandboxes still start there, and containers do not."""
    script = """#!/bin/sh
for word; do [ "$previous" != --bundle ] || spec=$word/config.json; previous=$word; done
[ -n "$spec" ] && grep -q 'type":"container"' "$spec" && echo 'cannot load the profile' >&2 && exit 1
exec /var/lib/runc.real "$@"
"""
    replace = (f"cp $(command -v runc) /var/lib/runc.real && printf %s {shlex.quote(script)} > /var/lib/runc.broken && "
               "chmod +x /var/lib/runc.broken && mount --bind /var/lib/runc.broken $(command -v runc)")
    return lab.changed(("node-2",), replace, "umount --lazy $(command -v runc)")


def wrong_cni(lab: Lab) -> ContextManager[None]:
    file = "/etc/cni/net.d/10-bridge.conflist"
    return lab.changed(WORKERS, f"sed -i s/cni0/eth0/ {file}", f"sed -i s/eth0/cni0/ {file}")


def rejected(nodes: tuple[str, ...], rule: str) -> Callable[[Lab], ContextManager[None]]:
    return lambda lab: lab.changed(nodes, f"iptables -I {rule} -j REJECT", f"iptables -D {rule} -j REJECT")


class Breakage(NamedTuple):
    what: str
    cause: str  # as in cluster/health/CAUSE
    behaviour: str  # one that cannot pass meanwhile
    applied: Callable[[Lab], ContextManager[None]]


BREAKAGES = (
    Breakage("CoreDNS has no replicas", "dns", "services/dns/resolves-a-service", no_dns),
    Breakage("kube-proxy hangs", "service-proxy", SERVICE_TEST, lambda lab: lab.paused(WORKERS, "kube-proxy")),
    Breakage("nodes reject the packets of other nodes' pods", "pod-network", SERVICE_TEST,
             rejected(WORKERS, "FORWARD -i eth0 -s 10.244.0.0/16")),
    Breakage("a firewall closes the kubelets' port", "kubelet-api", "pods/logs/are-what-a-container-wrote",
             rejected(WORKERS, "INPUT -p tcp --dport 10250")),
    Breakage("the CNI configuration is wrong", "kubelet", POD_TEST, wrong_cni),
    Breakage("the runtime of one node cannot start containers", "kubelet", POD_TEST, broken_runtime),
    Breakage("a kubelet hangs", "nodes", POD_TEST, dead_node),
    Breakage("there is no scheduler", "scheduler", POD_TEST, lambda lab: lab.without_static_pod("kube-scheduler")),
    Breakage("the Deployment controller has lost its rights", "controllers",
             "apps/deployment/rolls-out-a-new-template", controller_without_rights),
    Breakage("an admission webhook is down", "api-server", "api/object/create-answers-201", dead_webhook),
    Breakage("there is no controller manager", "controller-manager", "apps/deployment/rolls-out-a-new-template",
             lambda lab: lab.without_static_pod("kube-controller-manager")),
)


def named_causes(program: str, lab: Lab, breakage: Breakage, out: Path) -> list[str]:
    """The causes that a failed run names; none if it ends in any other way."""
    with breakage.applied(lab):
        code = subprocess.call([str(KUBEADM), "run", str(lab.directory), program, "conform", "--out", str(out),
                                f"--kubeconfig={lab.directory}/kubeconfig", "--id", breakage.behaviour])
    if code != 1:
        return []
    results = json.loads((out / "results.json").read_text(encoding="utf-8"))["results"]
    return [each["id"].rpartition("/")[2] for each in results if each["id"].startswith("cluster/health/")]


def check_breakages(program: str, cluster: Path, out: Path) -> bool:
    rows = []
    for breakage in BREAKAGES:
        print(f"== broken: {breakage.what}", flush=True)
        rows.append((breakage, named_causes(program, Lab(cluster), breakage, out / breakage.cause)))
    print("| breakage | expected cause | named |\n|---|---|---|")
    for breakage, causes in rows:
        print(f"| {breakage.what} | {breakage.cause} | {', '.join(causes) or 'none'} |")
    return all(causes == [breakage.cause] for breakage, causes in rows)
