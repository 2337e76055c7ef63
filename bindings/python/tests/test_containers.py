"""Exec, port forwarding, images and kubectl, on one cluster with real containers."""
import os
import shutil
import socket
import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from urllib.request import ProxyHandler, build_opener

import _kubeproof
import pytest

import kubeproof as kp

KV = """
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: kv}
spec:
  replicas: 2
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: kv}}
  template:
    metadata: {labels: {app: kv}}
    spec:
      containers:
      - name: web
        image: kubeproof/testpod
        imagePullPolicy: IfNotPresent
        args: [http, --port=8080]
        ports: [{name: web, containerPort: 8080}]
        readinessProbe: {httpGet: {path: /readyz, port: 8080}, periodSeconds: 1, failureThreshold: 1,
                         timeoutSeconds: 20}
      - name: echo
        image: kubeproof/testpod
        imagePullPolicy: IfNotPresent
        args: [tcp, --port=7000]
        readinessProbe: {tcpSocket: {port: 7000}, periodSeconds: 1, timeoutSeconds: 20}
---
apiVersion: v1
kind: Service
metadata: {name: kv}
spec:
  selector: {app: kv}
  ports: [{name: echo, port: 7, targetPort: 7000}, {name: http, port: 80, targetPort: web}]
"""


@pytest.fixture(scope="module")
def shared(pytestconfig):
    release = pytestconfig.getoption("--kubeproof-kubernetes")
    with kp.start(nodes=1, kubernetes=release, real_containers=bool(release)) as cluster:
        if cluster.get("node", "node-1").at("status.nodeInfo.containerRuntimeVersion").startswith("simulated"):
            pytest.skip("not run: this host cannot run real containers")
        cluster.apply(KV)
        yield cluster


@pytest.fixture
def kv(shared):
    rollout = shared.rollout("statefulset/kv")
    shared.eventually(lambda: [pod.condition("Ready") for pod in rollout.pods] == ["True", "True"], within=120)
    return rollout


def get(url):
    """The page, or None if the connection fails."""
    try:
        with build_opener(ProxyHandler({})).open(url, timeout=60) as page:
            return page.read().decode().strip()
    except ConnectionError:
        return None
    except OSError as error:
        assert isinstance(getattr(error, "reason", None), ConnectionError), error
        return None


def receive(connection, size):
    with connection.makefile("rb") as stream:
        return stream.read(size)


def test_traffic_from_a_pod_is_measured_and_can_be_stopped(shared, kv):
    with shared.pod_traffic("service/kv:80", rate=20) as seen:
        assert shared.list("configmaps", labels="chaos.kubeproof/journal")
    assert seen.requests and not seen.failures, seen
    stop = [_kubeproof.find_program(), "chaos", "stop", f"--kubeconfig={shared.kubeconfig}"]
    with pytest.raises(kp.Error, match="was stopped by"), shared.pod_traffic("service/kv:80", rate=20):
        subprocess.run(stop, check=True, timeout=120)
    assert not shared.list("configmaps", labels="chaos.kubeproof/journal")


def test_exec_returns_output_and_exit_code(shared, kv):
    assert kv.exec("/testpod", "env", "HOSTNAME").stdout.strip().endswith("kv-0")
    result = shared.exec(kv.pods[1], "/testpod", "log", "--lines=2", container="echo")
    assert (result.stdout, result.stderr, result.returncode) == ("line 0\n", "line 1\n", 0)
    assert kv.exec("sh", "-c", "exit 3", check=False).returncode == 3
    with pytest.raises(kp.CommandFailed, match="exited with code 3 in pod/kv-0: sorry"):
        kv.exec("sh", "-c", "echo sorry; exit 3")
    with pytest.raises(kp.Error, match="/missing"):
        kv.exec("/missing")
    with pytest.raises(kp.TimedOut, match="did not exit within 0.2 s"):
        kv.exec("sleep", 600, within=0.2)


def test_exec_carries_any_bytes(kv):
    data = bytes(range(256)) * 20_000
    assert kv.exec("cat", stdin=data).stdout.encode(errors="surrogateescape") == data
    assert kv.exec("cat", stdin="Grüße").stdout == "Grüße"
    assert kv.exec("cat").stdout == ""


def test_many_threads_share_a_forwarded_port(shared, kv):
    def converse(number):
        with socket.create_connection((forward.host, forward.port), timeout=60) as connection:
            for turn in range(20):
                message = f"{number}:{turn}".encode()
                connection.sendall(message)
                assert receive(connection, len(message)) == message

    with shared.port_forward("service/kv:7") as forward, ThreadPoolExecutor(10) as threads:
        with shared.port_forward("service/kv:7") as again:
            assert again.port == forward.port
        list(threads.map(converse, range(20)))
    with pytest.raises(ConnectionRefusedError):
        converse(0)


def test_a_forwarded_port_carries_more_than_its_buffers_hold(shared, kv):
    data = os.urandom(1 << 20) * 16
    with shared.port_forward(kv.pods[0], 7000) as forward, ThreadPoolExecutor(1) as thread:
        with socket.create_connection((forward.host, forward.port), timeout=60) as connection:
            sent = thread.submit(connection.sendall, data)
            assert receive(connection, len(data)) == data
            sent.result()


def test_a_failed_connection_is_closed_and_explained(shared, kv):
    with shared.port_forward("pod/kv-0:9") as forward:
        assert get(forward.url) is None
        assert "refused" in forward.last_error
    with pytest.raises(kp.NotFound):
        shared.port_forward("pod/nope:80")


def test_a_url_outlives_its_pod(shared, kv):
    url = shared.url("pod/kv-0:web/a?b=c")
    assert url.endswith("/a?b=c") and shared.url("pod/kv-0:web") == url[:-len("/a?b=c")] and get(url) == "kv-0"
    before = kv.pods[0].uid
    shared.delete("pod", "kv-0")
    shared.wait_for("pod", "kv-0", lambda pod: pod.uid != before and pod.condition("Ready") == "True", within=120)
    assert get(url) == "kv-0"


@pytest.mark.parametrize("ref", ["service/kv:80", "statefulset/kv:8080"])
def test_connections_go_to_ready_pods_only(shared, kv, ref):
    def answering():
        return {get(shared.url(ref)) for _ in range(4)}

    shared.eventually(lambda: answering() == {"kv-0", "kv-1"})
    assert get(shared.url("pod/kv-0:8080/set/readyz/500"))
    shared.eventually(lambda: answering() == {"kv-1"})
    assert get(shared.url("pod/kv-0:8080/set/readyz/200"))
    shared.eventually(lambda: answering() == {"kv-0", "kv-1"})


def test_traffic_goes_on_while_python_blocks(shared, kv):
    assert "content-type: application/json" in shared.http("pod/kv-1:8080/request", method="PUT", body={}).text.lower()
    with shared.traffic("pod/kv-1:8080", rate=50, timeout=60) as seen:
        for _ in range(600):
            subprocess.run(["sleep", "0.1"], check=True)
            if seen.requests >= 10:
                break
    assert seen.requests >= 10 and seen.failures == 0, seen


def test_a_loaded_image_runs_and_stays_out_of_the_users_store(shared, tmp_path):
    def image(*arguments):
        return subprocess.run([_kubeproof.find_program(), "image", *arguments], check=True, capture_output=True,
                              text=True, cwd=tmp_path).stdout

    (tmp_path / "version").write_text("7")
    image("export", "kubeproof/testpod", "base.tar", f"--image-store={shared.kubeconfig.parent}/images")
    image("import", "base.tar", "--image-store=store")
    image("build", "loaded-by-a-test:7", "--from=kubeproof/testpod", "--add=version", "--image-store=store")
    image("export", "loaded-by-a-test:7", "app.tar", "--image-store=store")
    shared.load_image(tmp_path / "app.tar")
    container = {"name": "c", "image": "loaded-by-a-test:7", "imagePullPolicy": "Never", "args": ["cat", "/version"]}
    pod = shared.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "loaded"},
                         "spec": {"restartPolicy": "Never", "containers": [container]}})
    assert shared.eventually(lambda: shared.logs(pod), within=120) == "7\n"
    assert "loaded-by-a-test" not in image("list")


def test_a_remote_cluster_loads_images_by_a_command(shared, kv, tmp_path, monkeypatch):
    archive = tmp_path / "my image.tar"
    archive.write_text("content")
    monkeypatch.delenv("KUBEPROOF_LOAD_IMAGE", raising=False)
    with kp.connect(shared.kubeconfig) as remote:
        assert remote.exec("pod/kv-1", "echo", "hi").stdout == "hi\n" and get(remote.url("pod/kv-1:8080")) == "kv-1"
        with pytest.raises(kp.Unsupported, match="KUBEPROOF_LOAD_IMAGE"):
            remote.load_image(archive)
        remote.load_image(archive, command=["cp", "{}", str(tmp_path / "copy")])
        assert (tmp_path / "copy").read_text() == "content"
        monkeypatch.setenv("KUBEPROOF_LOAD_IMAGE", f"{sys.executable} -c 'import sys; sys.exit(sys.argv[1])'")
        with pytest.raises(kp.CommandFailed, match="code 1: .*my image.tar"):
            remote.load_image(archive)


@pytest.mark.skipif(not shutil.which("kubectl"), reason="not run: kubectl is not installed")
def test_kubectl_uses_the_context_and_namespace_of_the_cluster(shared, tmp_path):
    text = shared.kubeconfig.read_text()
    (tmp_path / "config").write_text(text)
    context = shared.kubectl("config", "current-context").stdout.strip()
    shared.kubectl(f"--kubeconfig={tmp_path}/config", "config", "unset", "current-context")
    with kp.connect(tmp_path / "config", context=context) as remote:
        remote.namespace = "kube-public"
        remote.kubectl("create", "-f", "-", stdin="apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}")
        assert shared.get("configmap", "a", "kube-public")
        with pytest.raises(kp.CommandFailed, match="NotFound"):
            remote.kubectl("get", "configmap", "b")


def test_simulated_nodes_do_not_pretend_to_run_commands_or_to_serve_ports():
    with kp.start(nodes=1, containers="simulated") as cluster:
        cluster.apply(KV)
        kv = cluster.rollout("statefulset/kv")
        for call in (lambda: kv.exec("cat", "/missing"), lambda: cluster.url("service/kv:80"),
                     lambda: cluster.load_image(__file__)):
            with pytest.raises(kp.Unsupported, match="needs real containers"):
                call()


def test_the_socket_module_is_restored_when_the_cluster_closes(shared):
    before = socket.getaddrinfo, socket.socket.connect
    with kp.start() as other:
        other.client_pod()
        assert socket.getaddrinfo is not before[0]
    assert (socket.getaddrinfo, socket.socket.connect) == before
