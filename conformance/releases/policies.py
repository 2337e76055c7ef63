"""The policies, controllers and node pools of a setup, and the flags with which a user would run `conform` there."""

import base64
import contextlib
import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path

import company
from harness.lab import CLIENT_ADDRESS, WORKERS, Lab, Object
from setups import Setup

ADMISSION_API = "admissionregistration.k8s.io/v1"
TEAM_LABEL = "example.com/team"
POOL_KEY = "example.com/pool"
PRIORITY_CLASS = "company-default"
ENFORCE_LABEL = "pod-security.kubernetes.io/enforce"
SETTINGS_OF_FLAGS = {"kubeadm": [], "talos": ["default-toleration-seconds"],
                     "cis": ["anonymous-auth", "admission-plugin/DenyServiceExternalIPs"],
                     "clouds": ["anonymous-auth", "admission-plugin/DenyServiceExternalIPs"]}
OUTSIDE_SYSTEM = {"matchExpressions": [
    {"key": "kubernetes.io/metadata.name", "operator": "NotIn", "values": ["kube-system"]}]}


def rule(*resources: str, operations: tuple[str, ...] = ("CREATE",)) -> Object:
    return {"apiGroups": [""], "apiVersions": ["v1"], "operations": operations, "resources": resources}


def policy(name: str, matched: Object, expression: str) -> list[Object]:
    head = {"apiVersion": ADMISSION_API, "metadata": {"name": name}}
    return [{**head, "kind": "ValidatingAdmissionPolicy", "spec": {
                "matchConstraints": {"resourceRules": [matched], "namespaceSelector": OUTSIDE_SYSTEM},
                "validations": [{"expression": expression}]}},
            {**head, "kind": "ValidatingAdmissionPolicyBinding",
             "spec": {"policyName": name, "validationActions": ["Deny"]}}]


def objects_of(setup: Setup) -> list[Object]:
    objects = []
    if setup.restricted:
        objects += policy("company-restricted", rule("namespaces", operations=("CREATE", "UPDATE")),
                          f"object.metadata.?labels[?'{ENFORCE_LABEL}'].orValue('restricted') == 'restricted'")
    if setup.limits:
        objects += policy("company-limits", rule("pods"),
                          "(object.spec.?containers.orValue([]) + object.spec.?initContainers.orValue([])).all(c, "
                          "['cpu', 'memory'].all(name, c.?resources.?limits[?name].hasValue()))")
    if setup.labels:
        objects += policy("company-labels", rule("pods", "namespaces"),
                          f"object.metadata.?labels[?'{TEAM_LABEL}'].hasValue()")
    if setup.priority:
        objects.append({"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "value": 500,
                        "metadata": {"name": PRIORITY_CLASS}, "globalDefault": True})
    return objects


def webhook(kind: str, name: str, matched: Object, client: Object) -> Object:
    return {"apiVersion": ADMISSION_API, "kind": f"{kind}WebhookConfiguration", "metadata": {"name": name},
            "webhooks": [{"name": f"{name}.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                          "rules": [matched], "namespaceSelector": OUTSIDE_SYSTEM, "clientConfig": client}]}


def webhook_certificate(directory: Path, address: str) -> str:
    """Writes the files that company.py reads, and returns the caBundle."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-subj", "/CN=injector", "-addext", f"subjectAltName=IP:{address}", "-keyout", "webhook.key",
                    "-out", "webhook.crt"], cwd=directory, check=True, capture_output=True)
    return base64.b64encode((directory / "webhook.crt").read_bytes()).decode()


@contextlib.contextmanager
def sidecars(lab: Lab, kind: str) -> Iterator[None]:
    client = {"url": f"https://{CLIENT_ADDRESS}:{company.WEBHOOK_PORT}/",
              "caBundle": webhook_certificate(lab.directory, CLIENT_ADDRESS)}
    with lab.running("injector", sys.executable, "-B", company.__file__, "inject", kind), \
            lab.created(webhook("Mutating", "company-sidecar", rule("pods"), client)):
        yield


@contextlib.contextmanager
def node_pool(lab: Lab) -> Iterator[None]:
    lab.kubectl("label", "nodes", *WORKERS, f"{POOL_KEY}=ci")
    lab.kubectl("taint", "nodes", *WORKERS, f"{POOL_KEY}=ci:NoSchedule")
    try:
        yield
    finally:
        lab.kubectl("taint", "nodes", *WORKERS, f"{POOL_KEY}-")
        lab.kubectl("label", "nodes", *WORKERS, f"{POOL_KEY}-")


@contextlib.contextmanager
def policies(lab: Lab, setup: Setup) -> Iterator[None]:
    with contextlib.ExitStack() as stack:
        stack.enter_context(lab.created(*objects_of(setup)))
        if setup.sidecar != "none":
            stack.enter_context(sidecars(lab, setup.sidecar))
        if setup.added != "none":
            stack.enter_context(lab.running("adder", sys.executable, "-B", company.__file__, "add", setup.added))
        if setup.pool:
            stack.enter_context(node_pool(lab))
        yield


def declarations(setup: Setup) -> list[Object]:
    """The settings that look like bugs. The network of the lab does not enforce NetworkPolicies."""
    # A scheduler that starts while the API server is down uses the older API of Events.
    settings = ["no-network-policies", "scheduler/events-api", *SETTINGS_OF_FLAGS[setup.flags]]
    settings += ["default-priority-class"] * setup.priority
    settings += ["mutating-admission"] * (setup.sidecar != "none" or setup.added == "quotas")
    return [{"finding": "setting", "object": name, "reason": "it is part of the setup"} for name in settings]


def conform_flags(directory: Path, setup: Setup) -> list[str]:
    """Only what a run cannot find out by itself: the company's settings, labels, node pool, store and add-ons."""
    (directory / "accepted.yaml").write_text(json.dumps(declarations(setup)), encoding="utf-8")
    flags = [f"--accept={directory}/accepted.yaml"]
    patch: Object = {}
    if setup.labels:
        flags.append(f"--namespace-labels={TEAM_LABEL}=platform")
        patch["metadata"] = {"labels": {TEAM_LABEL: "platform"}}
    if setup.pool:
        toleration = {"key": POOL_KEY, "value": "ci", "effect": "NoSchedule"}
        patch["spec"] = {"nodeSelector": {POOL_KEY: "ci"}, "tolerations": [toleration]}
    if patch:
        (directory / "pod-patch.yaml").write_text(json.dumps(patch), encoding="utf-8")
        flags.append(f"--pod-patch={directory}/pod-patch.yaml")
    if setup.store == "kine":
        flags.append("--fresh-namespaces")  # README.md describes the bug of kine that a reused name can meet.
    if add_ons := ["ingress"] * setup.traefik + ["metrics-api"] * setup.metrics:
        flags.append(f"--require-add-ons={','.join(add_ons)}")
    return flags
