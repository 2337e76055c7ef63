"""Puts a setup into effect, and verifies it by what the cluster does. A setup that did not apply would pass emptily."""

import contextlib
import json
import subprocess
from collections.abc import Callable, Iterator

import add_ons
import company
import hardening
import policies
from harness.lab import CLIENT_ADDRESS, PATIENCE_S, WORKERS, Lab, LabError, Object, expect
from harness.waiting import wait_until
from setups import Setup

NAMESPACE = "observed"
LABELS = {policies.TEAM_LABEL: "platform"}


def pod(**container: object) -> Object:
    """One that every setup admits and no node takes. Nothing is added to its namespace, such as default limits."""
    return {"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "observed", "namespace": "default", "labels": LABELS},
            "spec": {"nodeSelector": {"example.com/absent": "yes"},
                     "containers": [{**company.SIDECAR, "name": "main", **container}]}}


def namespace(labels: Object) -> Object:
    return {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE, "labels": LABELS | labels}}


def refusal(lab: Lab, body: Object) -> str:
    done = lab.try_kubectl("create", "--dry-run=server", "--validate=false", "-f", "-", body=body)
    return done.stderr if done.returncode != 0 else ""


def observe_admission(lab: Lab) -> Object:
    admitted = json.loads(lab.kubectl("create", "--dry-run=server", "-o", "json", "-f", "-", body=pod()))["spec"]
    has = {field: company.SIDECAR["name"] in [each["name"] for each in admitted.get(field, [])]
           for field in ("containers", "initContainers")}
    privileged = refusal(lab, pod(securityContext={"privileged": True}))
    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "observed", "namespace": "default"},
               "spec": {"ports": [{"port": 80}], "externalIPs": ["192.0.2.1"]}}
    return {
        "sidecar": "ordinary" if has["containers"] else "native" if has["initContainers"] else "none",
        "priority": admitted.get("priorityClassName") == policies.PRIORITY_CLASS,
        "limits": "company-limits" in refusal(lab, pod(resources={})),
        "labels": "company-labels" in refusal(lab, pod() | {"metadata": {"name": "observed", "namespace": "default"}}),
        "restricted": "company-restricted" in refusal(lab, namespace({policies.ENFORCE_LABEL: "privileged"})),
        "level": next((level for level in ("baseline", "restricted") if f'PodSecurity "{level}' in privileged), ""),
        "denies external IPs": "external IPs is denied" in refusal(lab, service),
        "tolerates for": {str(each["tolerationSeconds"]) for each in admitted["tolerations"]
                          if each["effect"] == "NoExecute"}}


def status_of(lab: Lab, url: str, *options: str) -> str:
    """Of a request without credentials."""
    command = lab.client("curl", "--silent", "--insecure", "--noproxy", "*", "--max-time", "10",
                         "--output", "/dev/null", "--write-out", "%{http_code}", *options, url)
    return subprocess.run(command, check=False, capture_output=True, text=True).stdout


def observe_components(lab: Lab) -> Object:
    server = lab.kubectl("config", "view", "-o", "jsonpath={.clusters[0].cluster.server}")
    nodes = lab.get("nodes", *WORKERS)["items"]
    modes = {lab.on(node, "curl --silent --noproxy '*' http://127.0.0.1:10249/proxyMode || true") for node in WORKERS}
    metrics = lab.try_kubectl("get", "--raw", "/apis/metrics.k8s.io/v1beta1/nodes")
    return {
        "anonymous": [path for path in ("/livez", "/version") if status_of(lab, server + path) == "200"],
        "pool": all(policies.POOL_KEY in [taint["key"] for taint in node["spec"].get("taints", [])] for node in nodes),
        "proxy": " and ".join(sorted(modes)),
        "store": "kine" if lab.on("node-0", "pidof kine || true").strip() else "etcd",
        "metrics": metrics.returncode == 0 and len(json.loads(metrics.stdout)["items"]) > len(WORKERS)}


def observe_namespace(lab: Lab) -> Object:
    """Of the namespace of `verify`, whose Ingress has an address only if a controller serves it."""
    items = lab.get("-n", NAMESPACE, "configmaps,secrets,serviceaccounts,rolebindings,limitranges,resourcequotas,"
                    "networkpolicies,ingresses")["items"]
    named = {item["metadata"]["name"]: item for item in items}
    added = [kind for kind, objects in company.ADDED.items() if all(name in named for _, name, _ in objects)]
    return {"added": " and ".join(added) or "none",
            "traefik": named["observed"]["status"]["loadBalancer"].get("ingress") == [{"ip": CLIENT_ADDRESS}]}


def expected_of(setup: Setup) -> Object:
    """hardening.configure has verified the command lines. These are some of their effects."""
    flags = hardening.FLAGS[setup.flags]
    expected = setup._asdict() | {
        "level": hardening.pod_security_level(setup),
        "denies external IPs": "DenyServiceExternalIPs" in flags.plugins,
        "tolerates for": {flags.api_server.get("default-not-ready-toleration-seconds", "300")},
        "anonymous": {"cis": [], "clouds": ["/livez"]}.get(setup.flags, ["/livez", "/version"])}
    del expected["flags"]
    return expected


def await_observation(setup: Setup, observe: Callable[[], Object]) -> None:
    expected, problem = expected_of(setup), ""

    def agrees() -> bool:
        nonlocal problem
        try:
            problem = ", ".join(f"{name} is {value!r} instead of {expected[name]!r}"
                                for name, value in observe().items() if value != expected[name])
        except LabError as error:
            problem = str(error)
        return not problem
    if not wait_until(agrees, PATIENCE_S, interval_s=2):
        raise LabError(f"the setup is not in effect: {problem}")


def verify(lab: Lab, setup: Setup) -> None:
    """Also waits until the scheduler and the controllers work, because they may have restarted."""
    await_observation(setup, lambda: observe_admission(lab))
    await_observation(setup, lambda: observe_components(lab))
    backend = {"service": {"name": "absent", "port": {"number": 80}}}
    ingress = {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "spec": {"defaultBackend": backend},
               "metadata": {"name": "observed", "namespace": NAMESPACE}}
    with lab.created(pod(), namespace({}), ingress):
        await_observation(setup, lambda: observe_namespace(lab))
        expect("the scheduler works", lambda: lab.get("-n", "default", "pod/observed")["status"].get("conditions"))


@contextlib.contextmanager
def in_effect(lab: Lab, setup: Setup) -> Iterator[list[str]]:
    """Yields the flags for `conform`. The store is that of the cluster, and the components keep their flags."""
    hardening.configure(lab, setup)
    with contextlib.ExitStack() as stack:
        stack.enter_context(policies.policies(lab, setup))
        if setup.traefik:
            stack.enter_context(add_ons.traefik(lab))
        if setup.metrics:
            stack.enter_context(add_ons.metrics_server(lab))
        verify(lab, setup)
        yield policies.conform_flags(lab.directory, setup)
