"""exec, port-forward and proxy, of containers that really run."""

import contextlib
import http.client
import json
import os
import re
import signal
import socket
import subprocess
import urllib.request

from harness.kubectl import POLL_INTERVAL_S, TIMEOUT, KubectlCase
from harness.waiting import wait_until

POD = """
apiVersion: v1
kind: Pod
metadata: {name: p, labels: {app: p}}
spec:
  terminationGracePeriodSeconds: 0
  containers:
  - {name: main, image: busybox, command: [sleep, infinity], env: [{name: COLOUR, value: blue}]}
  - {name: web, image: kubeproof/testpod, args: [http, --port=8080],
     readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}}
  - {name: reader, image: busybox, command: [cat], stdin: true}
"""
DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: more}
spec:
  selector: {matchLabels: {app: more}}
  template:
    metadata: {labels: {app: more}}
    spec:
      containers:
      - {name: web, image: kubeproof/testpod, args: [http], ports: [{containerPort: 80}],
         readinessProbe: {tcpSocket: {port: 80}, periodSeconds: 1}}
"""
SERVICE = """
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: p}, ports: [{port: 80, targetPort: 8080}]}
"""


class RunningPod(KubectlCase):
    """Has the pod above."""

    def setUp(self):
        super().setUp()
        self.k("create -f -", stdin=POD)
        self.k("wait --for=condition=Ready pod/p --timeout=30s")

    def start(self, command, **options):
        return subprocess.Popen(self.arguments(command), cwd=self.cluster.home, env=self.environment, **options)

    def eventually(self, what, holds):
        self.assertTrue(wait_until(holds, 20, POLL_INTERVAL_S), what)


class Streams(RunningPod):
    def test_exec(self):
        self.assertEqual("hi\n", self.k("exec p -c main -- echo hi"))
        self.assertEqual("blue\n", self.k("exec p -c main -- sh -c 'echo $COLOUR'"))
        result = self.run_kubectl("exec p -c main -- sh -c 'echo out; echo err >&2; exit 3'")
        self.assertEqual((3, "out\n"), (result.code, result.out))
        self.assertEqual("err\ncommand terminated with exit code 3\n", result.error)
        text = "".join(f"line {i}\n" for i in range(200_000))
        self.assertEqual(text, self.k("exec -i p -c main -- cat", stdin=text))
        self.assertEqual("1\n", self.k("exec -i p -c main -- sh -c 'read one; echo $one'", stdin="1\n" * 500_000))

    def test_exec_refusals(self):
        self.refused("exec p -c main -- nosuch", 'exec: "nosuch": executable file not found in $PATH',
                     "command terminated with exit code 127", code=127)
        self.refused("exec p -c main -- /etc", "command terminated with exit code 126", code=126)
        self.refused("exec p -c none -- true", "container none is not valid for pod p")
        self.refused("exec none -- true", 'pods "none" not found')
        self.k("create role reader --verb=get --resource=pods")
        self.k("create rolebinding reader --role=reader --user=ann")
        self.refused("exec p -c main --as=ann -- true", 'cannot create resource "pods/exec"')

    def test_proxy(self):
        self.k("create -f -", stdin=SERVICE)
        for target in ("pods/p:8080", "services/web:80", "services/http:web:80"):
            path = f"/api/v1/namespaces/{self.namespace}/{target}/proxy/healthz"
            self.eventually(target, lambda path=path: self.run_kubectl(f"get --raw {path}").code == 0)
        self.refused(f"get --raw /api/v1/namespaces/{self.namespace}/pods/p:9/proxy/", "error trying to reach service")

    def test_proxy_on_this_machine(self):
        page = f"/api/v1/namespaces/{self.namespace}/pods/p:8080/proxy"
        client = self.start("proxy --port=0", stdout=subprocess.PIPE, text=True)
        try:
            port = re.search(r"127\.0\.0\.1:(\d+)", client.stdout.readline())
            url = f"http://127.0.0.1:{port[1]}"
            with urllib.request.urlopen(url + "/api/", timeout=10) as answer:
                self.assertIn("v1", json.load(answer)["versions"])
            with urllib.request.urlopen(url + page, timeout=10) as answer:
                self.assertEqual(url + page + "/", answer.url, "a page without a path is that of the path /")
            with urllib.request.urlopen(url + page + "/links", timeout=10) as answer:
                self.assertIn(f'href="{page}/rewriteme"', answer.read().decode())
        finally:
            client.terminate()
            client.communicate(timeout=TIMEOUT)

    def test_proxy_at_a_socket(self):
        path = os.path.join(self.home, "proxy.sock")
        client = self.start(f"proxy --unix-socket={path}", stdout=subprocess.PIPE, text=True)
        try:
            self.assertIn(path, client.stdout.readline())
            connection = http.client.HTTPConnection("localhost", timeout=10)
            connection.sock = socket.socket(socket.AF_UNIX)
            connection.sock.connect(path)
            connection.request("GET", "/api/")
            self.assertIn("v1", json.load(connection.getresponse())["versions"])
            connection.close()
        finally:
            client.terminate()
            client.communicate(timeout=TIMEOUT)

    def test_node_ports_answer_on_this_machine(self):
        if "only pods can reach node ports" in self.cluster.words():
            self.skipTest("another cluster has this machine's way to nodes")
        self.k("create -f -", stdin=SERVICE.replace("{selector", "{type: NodePort, selector"))
        place = self.field("node node-1", ".status.addresses[0].address") + ":" + self.field(
            "service web", ".spec.ports[0].nodePort")

        def answers():
            with contextlib.suppress(OSError), urllib.request.urlopen(f"http://{place}/healthz", timeout=2) as answer:
                return answer.status == 200
            return False

        self.eventually(f"nobody answers at {place}", answers)

    @contextlib.contextmanager
    def forwarding(self, target, port):
        """The local port, and the client."""
        client = self.start(f"port-forward {target} :{port}", stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        try:
            line = client.stdout.readline()
            local = re.search(r"127\.0\.0\.1:(\d+) -> ", line)
            self.assertTrue(local, line or client.stderr.read())
            yield int(local[1]), client
        finally:
            client.send_signal(signal.SIGINT)
            client.communicate(timeout=TIMEOUT)

    def test_port_forward(self):
        self.k("create -f -", stdin=SERVICE)
        self.k("create -f -", stdin=DEPLOYMENT)
        self.k("rollout status deployment/more --timeout=30s")
        for target, port in (("pod/p", 8080), ("service/web", 80), ("deployment/more", 80)):
            with self.forwarding(target, port) as (local, _):
                for _ in range(3):
                    with urllib.request.urlopen(f"http://127.0.0.1:{local}/healthz", timeout=10) as answer:
                        self.assertEqual(200, answer.status)
        with self.forwarding("pod/p", 9) as (local, client):
            with self.assertRaises(OSError):
                urllib.request.urlopen(f"http://127.0.0.1:{local}/", timeout=10)
            self.assertIn("error forwarding port 9 to pod p", client.stderr.readline())
