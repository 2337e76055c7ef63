"""Debian's containerd with folders, a socket and a network of its own, and a kubelet that uses it."""
import contextlib
import glob
import hashlib
import io
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tarfile
from collections.abc import Callable, Iterator, Mapping
from typing import Any

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../../conformance/kubectl"))
from cluster import Cluster, die_with_parent, wait_until  # noqa: E402

IMAGE = "docker.io/library/shell:1"
IDLE_IMAGE = "docker.io/library/idle:1"
CONFIG = """
version = 2
root = "{0}/root"
state = "{0}/state"
[grpc]
  address = "{0}/socket"
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "{1}"
  disable_apparmor = true
  restrict_oom_score_adj = true
  netns_mounts_under_state_dir = true
  enable_unprivileged_ports = true
  enable_unprivileged_icmp = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "{0}/cni"
"""


class Skipped(Exception):
    """Why the test does not run here."""


def write_image(path: str, image: str, programs: Mapping[str, str] = {}) -> None:
    """An OCI archive with busybox, which waits when nothing else is asked of it, and `programs`: {there: here}."""
    files = io.BytesIO()
    with tarfile.open(fileobj=files, mode="w") as archive:
        archive.add("/bin/busybox", "bin/busybox")
        for there, here in programs.items():
            archive.add(os.path.realpath(here), there)
        for name in ("sh", "sleep", "httpd", "cat", "echo", "id", "nc", "stty", "tar", "wget"):
            link = tarfile.TarInfo("bin/" + name)
            link.type, link.linkname = tarfile.SYMTYPE, "busybox"
            archive.addfile(link)
    blobs = {}

    def put(content: bytes, kind: str) -> dict[str, Any]:
        digest = hashlib.sha256(content).hexdigest()
        blobs["blobs/sha256/" + digest] = content
        return {"mediaType": "application/vnd.oci.image." + kind, "digest": "sha256:" + digest, "size": len(content)}

    layer = put(files.getvalue(), "layer.v1.tar")
    config = {"architecture": "amd64", "os": "linux", "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]},
              "config": {"Cmd": ["/bin/sleep", "1000000"], "Env": ["PATH=/bin", "IMAGE=" + image]}}
    manifest = {"schemaVersion": 2, "config": put(json.dumps(config).encode(), "config.v1+json"), "layers": [layer]}
    entry = {**put(json.dumps(manifest).encode(), "manifest.v1+json"),
             "annotations": {"io.containerd.image.name": image}}
    blobs["index.json"] = json.dumps({"schemaVersion": 2, "manifests": [entry]}).encode()
    blobs["oci-layout"] = b'{"imageLayoutVersion": "1.0.0"}'
    with tarfile.open(path, "w") as archive:
        for name, content in blobs.items():
            about = tarfile.TarInfo(name)
            about.size = len(content)
            archive.addfile(about, io.BytesIO(content))


class Containerd:
    def __init__(self, folder: str):
        self.folder = folder
        os.makedirs(folder + "/cni")
        with open(folder + "/config.toml", "w", encoding="utf-8") as file:
            file.write(CONFIG.format(folder, IMAGE))
        network = {"cniVersion": "0.4.0", "name": "test", "plugins": [
            {"type": "bridge", "bridge": "pods0", "isGateway": True,
             "ipam": {"type": "host-local", "dataDir": folder + "/addresses",
                      "ranges": [[{"subnet": "10.99.0.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
            {"type": "portmap", "capabilities": {"portMappings": True}}]}
        with open(folder + "/cni/10-test.conflist", "w", encoding="utf-8") as file:
            json.dump(network, file)
        with open(folder + "/log", "wb") as log:
            self.process = subprocess.Popen(
                ["unshare", "--net", "sh", "-c", 'ip link set lo up; exec containerd --config "$0"',
                 folder + "/config.toml"], stdout=log, stderr=log, preexec_fn=die_with_parent)
        if not wait_until(lambda: self.ctr("version").returncode == 0, 20):
            raise Skipped("containerd does not start here: " + self.words())
        for name in (IMAGE, IDLE_IMAGE):
            write_image(folder + "/image.tar", name)
            imported = self.ctr("images", "import", folder + "/image.tar")
        ran = self.ctr("run", "--rm", "--net-host", IMAGE, f"try-{os.getpid()}", "/bin/echo", "runs")
        if ran.returncode != 0:
            raise Skipped("containerd runs no containers here: " + imported.stderr + ran.stderr)

    def words(self) -> str:
        with open(self.folder + "/log", encoding="utf-8") as log:
            return "".join(log.readlines()[-3:])

    def ctr(self, *words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["ctr", "--address", self.folder + "/socket", "--namespace", "k8s.io", *words],
                              capture_output=True, text=True, timeout=60, check=False)

    def containers(self) -> list[str]:
        return self.ctr("containers", "list", "--quiet").stdout.split()

    def fetch(self, address: str) -> str:
        """A page, as the machine itself gets it."""
        get = "import sys, urllib.request as u; print(u.urlopen(sys.argv[1], timeout=5).read().decode(), end='')"
        return subprocess.run(["nsenter", f"--net=/proc/{self.process.pid}/ns/net", sys.executable, "-c", get,
                               f"http://{address}/index.html"], capture_output=True, text=True, check=False).stdout

    def memory(self) -> str:
        """Where the volumes of the node lie that are in memory."""
        return "/dev/shm/kubeproof-" + hashlib.sha256((self.folder + "/node").encode()).hexdigest()[:12]

    def images(self) -> list[str]:
        return self.ctr("images", "list", "--quiet").stdout.split()

    def end(self) -> None:
        for container in self.containers():
            self.ctr("tasks", "kill", "--signal=SIGKILL", container)
            self.ctr("tasks", "delete", "--force", container)
        self.process.terminate()
        self.process.wait(20)
        # Of a test that failed: what holds its containers is no child of ours.
        for command in glob.glob("/proc/[0-9]*/cmdline"):
            with contextlib.suppress(OSError), open(command, encoding="utf-8", errors="replace") as words:
                if f"{self.folder}/socket" in words.read():
                    os.kill(int(command.split("/")[2]), signal.SIGKILL)
        with open("/proc/mounts", encoding="utf-8") as mounts:
            for place in [line.split()[1] for line in mounts if self.folder in line]:
                subprocess.run(["umount", place], check=False)
        with open("/proc/mounts", encoding="utf-8") as mounts:
            for place in [line.split()[1] for line in mounts if self.memory() in line]:
                subprocess.run(["umount", place], check=False)
        shutil.rmtree(self.memory(), ignore_errors=True)
        for group in glob.glob("/sys/fs/cgroup/*/k8s.io") + ["/sys/fs/cgroup/k8s.io"]:
            with contextlib.suppress(OSError):  # not empty: somebody else's
                os.rmdir(group)


class User:
    """Of a cluster: runs pods on one node."""

    def __init__(self, kubectl: list[str], cluster: Cluster, node: str):
        self.kubectl, self.cluster, self.node = kubectl, cluster, node

    def environment(self) -> dict[str, str]:
        return {"PATH": os.environ["PATH"], "HOME": self.cluster.home, "KUBECONFIG": self.cluster.kubeconfig}

    def k(self, *words: str, stdin: str = "", code: int = 0) -> str:
        """What it prints, when it is to fail on stderr."""
        result = subprocess.run([*self.kubectl, *words], input=stdin, capture_output=True, text=True, timeout=60,
                                env=self.environment(), check=False)
        if result.returncode != code:
            raise AssertionError(f"kubectl {' '.join(words)}: exit code {result.returncode}: {result.stderr}")
        return result.stderr if code else result.stdout

    @contextlib.contextmanager
    def forwarding(self, name: str, port: int) -> Iterator[tuple[int, subprocess.Popen[str]]]:
        """The local port, and the client."""
        with subprocess.Popen([*self.kubectl, "port-forward", name, f":{port}"], env=self.environment(), text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE) as client:
            try:
                assert client.stdout
                line = client.stdout.readline()
                found = re.search(r"127\.0\.0\.1:(\d+) -> ", line)
                assert found, line
                yield int(found[1]), client
            finally:
                client.terminate()

    def run(self, name: str, command: list[str], policy: str = "Never", host: bool = False, pod: dict[str, Any] = {},
            **fields: Any) -> None:
        container = {"name": "c", "image": "shell:1", "command": command, **fields}
        spec = {"restartPolicy": policy, "nodeName": self.node, "hostNetwork": host, "containers": [container],
                "terminationGracePeriodSeconds": 0,
                "volumes": [{"name": "v", "emptyDir": {}},
                            {"name": "small", "emptyDir": {"medium": "Memory", "sizeLimit": "64Ki"}}], **pod}
        self.k("create", "-f", "-", stdin=json.dumps(
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": spec}))

    def serve(self, name: str) -> None:
        """A pod that says its name at port 8080, and at port 8088 of its node."""
        self.run(name, ["/bin/sh", "-c", "echo $HOSTNAME > /v/index.html; exec httpd -f -h /v -p 8080"], "Always",
                 volumeMounts=[{"name": "v", "mountPath": "/v"}], ports=[{"containerPort": 8080, "hostPort": 8088}],
                 readinessProbe={"httpGet": {"port": 8080, "path": "/index.html"}, "periodSeconds": 1})
        self.expect(name, "ready", lambda s: s["c"].get("ready"))

    def status(self, name: str) -> dict[str, Any]:
        status = json.loads(self.k("get", "pod", name, "-o", "json"))["status"]
        return {**status, "c": status.get("containerStatuses", [{}])[0]}

    def expect(self, name: str, what: str, condition: Callable[[dict[str, Any]], Any]) -> None:
        assert wait_until(lambda: condition(self.status(name)), 30), \
            f"{name}: expected {what}, not {self.status(name)}\n{self.k('get', 'events')}"
        print(f"{name}: {what}", flush=True)

    def expect_event(self, name: str, words: str) -> None:
        said = ["get", "events", "--field-selector=involvedObject.name=" + name]
        assert wait_until(lambda: words in self.k(*said), 30), f"{name}: no event says {words!r}: {self.k(*said)}"
        print(f"{name}: {words}", flush=True)


class Node(User):
    """With the kubelet `node-c`, which uses containerd."""

    def __init__(self, program: str, kubectl: str, cluster: Cluster, containerd: Containerd):
        super().__init__([kubectl], cluster, "node-c")
        secrets = cluster.home + "/data"
        self.command = [program, "kubelet", "--hostname-override=node-c", "--kubeconfig=" + cluster.kubeconfig,
                        "--eviction-hard=memory.available<0%",
                        f"--container-runtime-endpoint=unix://{containerd.folder}/socket",
                        "--root-dir=" + containerd.folder + "/node",
                        f"--network-namespace=/proc/{containerd.process.pid}/ns/net", "--port=0",
                        f"--tls-cert-file={secrets}/server.pem", f"--tls-private-key-file={secrets}/server.key",
                        f"--client-ca-file={secrets}/ca.pem",
                        # The disk is always too full.
                        "--image-gc-high-threshold=1", "--image-gc-low-threshold=0", "--minimum-image-ttl-duration=0s"]
        self.log = containerd.folder + "/kubelet.log"
        self.start()

    def start(self) -> None:
        with open(self.log, "ab") as log:
            self.process = subprocess.Popen(self.command, stdout=log, stderr=log, preexec_fn=die_with_parent)

    def end(self, with_signal: signal.Signals = signal.SIGTERM) -> None:
        self.process.send_signal(with_signal)
        self.process.wait(20)
