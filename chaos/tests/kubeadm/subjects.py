"""The pods, nodes and components of the cluster, as the machine that runs it sees them."""

import contextlib
import ctypes
import dataclasses
import socket
from collections.abc import Iterator
from pathlib import Path

from shared_cluster import Cluster, Json

LIBC = ctypes.CDLL(None, use_errno=True)
OUTSIDE_ADDRESS = "172.30.0.1"
# The name of the process, and the port of its health endpoint.
COMPONENTS = {"kubelet": ("kubelet", 10248), "runtime": ("containerd", 0), "apiserver": ("kube-apiserver", 6443),
              "store": ("etcd", 2381), "scheduler": ("kube-scheduler", 10259),
              "controller-manager": ("kube-controller-manager", 10257)}


def read_process(pid: int, name: str) -> str:
    """Returns a file of /proc/PID, which is empty if the process has ended."""
    try:
        return Path(f"/proc/{pid}/{name}").read_text(errors="replace")
    except (FileNotFoundError, ProcessLookupError):
        return ""


def all_pids() -> list[int]:
    return [int(path.name) for path in Path("/proc").glob("[0-9]*")]


def socket_in(network: str, kind: int = socket.SOCK_STREAM, protocol: int = 0,
              family: int = socket.AF_INET) -> socket.socket:
    with open("/proc/thread-self/ns/net") as own, open(network) as other:
        assert LIBC.setns(other.fileno(), 0) == 0, ctypes.get_errno()
        try:
            return socket.socket(family, kind, protocol)
        finally:
            assert LIBC.setns(own.fileno(), 0) == 0, ctypes.get_errno()


@dataclasses.dataclass
class Subject:
    """A victim or a bystander. Without `word`, an argument that identifies its process, it is the node itself."""

    cluster: Cluster = dataclasses.field(repr=False)
    node: str
    word: str = ""
    address: str = "127.0.0.1"
    port: int = 0
    pod: "Subject | None" = dataclasses.field(default=None, repr=False)  # a test pod on the node
    earlier_pid: int = 0
    connection: socket.socket | None = None  # one that a symptom keeps open
    open_ends: tuple[socket.socket, socket.socket] | None = None  # the same, for one that the subject has opened

    def processes_of_node(self) -> list[int]:
        cgroup = f"/kubeadm-{self.cluster.directory.name}-{self.node[-1]}"
        return [pid for pid in all_pids() if cgroup in read_process(pid, "cgroup")]

    @property
    def init(self) -> int:
        return int((self.cluster.directory / self.node / "pid").read_text())

    @property
    def pid(self) -> int:
        """The current process, or 0."""
        if not self.word:
            return self.init
        commands = {pid: read_process(pid, "cmdline").rstrip("\0").split("\0") for pid in self.processes_of_node()}
        return next((pid for pid, words in commands.items() if self.word in (words[0], words[-1])
                     and f" {self.address}\n" in read_process(pid, "net/fib_trie")), 0)

    def path(self, path: str) -> Path:
        return Path(f"/proc/{self.pid}/root{path}")

    def socket_inside(self, kind: int = socket.SOCK_STREAM) -> socket.socket:
        return socket_in(f"/proc/{self.pid}/ns/net", kind)

    def socket_on_node(self) -> socket.socket:
        return socket_in(f"/proc/{self.init}/ns/net")

    def socket_outside(self, kind: int = socket.SOCK_STREAM, protocol: int = 0) -> socket.socket:
        return socket_in(f"/run/netns/kubeadm-{self.cluster.directory.name}", kind, protocol)


def victim_pod(namespace: str, name: str, node: str) -> Json:
    """A pod that runs victim.py with the machine's Python."""
    borrowed = [directory for directory in ("usr", "lib", "lib64") if Path("/", directory).exists()]
    volumes: list[Json] = [
        {"name": "data", "emptyDir": {}}, {"name": "small", "emptyDir": {"medium": "Memory", "sizeLimit": "1Mi"}},
        *({"name": directory, "hostPath": {"path": f"/{directory}"}} for directory in borrowed)]
    container = {
        "name": "main", "image": "busybox", "imagePullPolicy": "Never", "resources": {"limits": {"memory": "256Mi"}},
        "command": ["/usr/bin/python3", "-Sc", Path(__file__).with_name("victim.py").read_text(),
                    f"{namespace}/{name}"],
        "readinessProbe": {"httpGet": {"path": "/probe", "port": 8080}, "periodSeconds": 1},
        "volumeMounts": [{"name": volume["name"], "mountPath": "/" + volume["name"], "readOnly": "hostPath" in volume}
                         for volume in volumes]}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": name}},
            "spec": {"nodeName": node, "terminationGracePeriodSeconds": 1, "containers": [container],
                     "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}, "volumes": volumes}}


class Stage:
    """The pods `victim` and `neighbor` on node-1, and `remote` on node-2."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self.cluster, self.namespace = cluster, namespace
        nodes = {"victim": "node-1", "neighbor": "node-1", "remote": "node-2"}
        cluster.apply(namespace, *(victim_pod(namespace, name, node) for name, node in nodes.items()))
        self.wait_for_pods()
        self.victim, self.neighbor, self.remote = (
            Subject(cluster, node, f"{namespace}/{name}", self.status_of(name)["podIP"], 8080)
            for name, node in nodes.items())
        assert "Seccomp:\t2" in read_process(self.victim.pid, "status")

    def wait_for_pods(self) -> None:
        self.cluster.kubectl("wait", "-n", self.namespace, "--for=condition=Ready", "pods", "--all", "--timeout=180s")

    def status_of(self, pod: str) -> Json:
        return dict(self.cluster.get("pod", "-n", self.namespace, pod)["status"])

    def component(self, name: str, node: str = "node-0") -> Subject:
        word, port = COMPONENTS[name]
        return Subject(self.cluster, node, word, port=port, pod=self.victim if node == "node-1" else self.remote)

    def dns_servers(self) -> list[Subject]:
        self.cluster.kubectl("rollout", "status", "-n", "kube-system", "deployment/coredns", "--timeout=180s")
        return [Subject(self.cluster, pod["spec"]["nodeName"], "/coredns", pod["status"]["podIP"], 8080)
                for pod in self.cluster.get("pods", "-n", "kube-system", "-l", "k8s-app=kube-dns")["items"]
                if "deletionTimestamp" not in pod["metadata"]]


@contextlib.contextmanager
def stage_on(cluster: Cluster) -> Iterator[Stage]:
    with cluster.namespace("faults") as namespace:
        yield Stage(cluster, namespace)
