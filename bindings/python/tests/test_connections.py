"""A connection through a client pod has the result of the real one, and a failure needs a control."""
import asyncio
import errno
import ipaddress
import socket

import pytest

import kubeproof as kp
from kubeproof.pending import Scope

pytestmark = pytest.mark.kubeproof(backend="process", nodes=1, members=1)


@pytest.fixture(scope="module")
def cluster(module_cluster):
    """The Service "open" answers everybody. A policy closes "closed", and "astray" has the wrong target port."""
    cluster, look_up = module_cluster, socket.getaddrinfo
    if cluster.get("node", "node-1").at("status.nodeInfo.containerRuntimeVersion").startswith("simulated"):
        pytest.skip("not run: this host cannot run real containers")

    def look_up_without_dns(host, *arguments, **options):
        try:
            return look_up(str(ipaddress.ip_address(host)), *arguments, **options)
        except ValueError:
            raise socket.gaierror(socket.EAI_NONAME, "unknown name") from None

    cluster.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "closed"},
                   "spec": {"podSelector": {"matchLabels": {"app": "closed"}}, "policyTypes": ["Ingress"]}})
    for name, pod, port in ("astray", "open", 81), ("closed", "closed", 80), ("open", "open", 80):
        container = {"name": "c", "image": cluster.image, "imagePullPolicy": "Never", "args": ["http"]}
        cluster.apply([{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": pod, "labels": {"app": pod}},
                        "spec": {"containers": [container]}},
                       {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name},
                        "spec": {"selector": {"app": pod}, "ports": [{"port": 8000, "targetPort": port}]}}])
        cluster.wait_for("pod", pod)
    with pytest.MonkeyPatch.context() as patches:
        patches.setattr(socket, "getaddrinfo", look_up_without_dns)
        cluster.client_pod()
        cluster.eventually(lambda: socket.create_connection(("open", 8000), 5).close() is None)
        yield cluster
        cluster.close()


def fail_as_a_test(connect):
    """Runs the checks that the end of a test would, after `connect` has failed."""
    scope = Scope()
    with scope.collecting(), pytest.raises(OSError):
        connect()
    scope.finish()


def test_a_policy_closes_a_service_and_its_pod(cluster):
    with pytest.raises(OSError):
        socket.create_connection(("closed", 8000), 1)
    with socket.socket() as connection:
        connection.settimeout(1)
        assert connection.connect_ex((cluster.get("pod", "closed").ip, 80)) in (errno.ETIMEDOUT, errno.ECONNREFUSED)


@pytest.mark.parametrize("host, port, words", [
    ("opne", 8000, "no Service or pod has that name"), ("open", 8080, "Service open has no TCP port 8080"),
    ("astray", 8000, "no ready pod of service/astray listens at port 81")])
def test_a_misspelled_destination_has_no_verdict(cluster, host, port, words):
    with pytest.raises(kp.NoVerdict, match=words):
        fail_as_a_test(lambda: socket.create_connection((host, port), 1))


def test_a_forwarded_port_and_asyncio_report_the_real_connection(cluster):
    async def connect(host, port):
        (await asyncio.open_connection(host, port))[1].close()

    right, wrong = (cluster.client_pod().forward(name, 8000) for name in ("open", "astray"))
    socket.create_connection((right.host, right.port)).close()
    asyncio.run(connect(right.host, right.port))
    for attempt in (lambda: socket.create_connection((wrong.host, wrong.port)),
                    lambda: asyncio.run(connect(wrong.host, wrong.port)), lambda: asyncio.run(connect("astray", 8000))):
        with pytest.raises(kp.NoVerdict, match="listens at port 81"):
            fail_as_a_test(attempt)
