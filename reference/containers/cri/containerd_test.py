#!/usr/bin/env python3
"""A kubelet runs its pods on containerd: containerd_test.py PROGRAM

Starts Debian's containerd with folders, a socket and a network of its own, gives it an image and lets a node of a
cluster use it. Exits with 77 where that cannot run.
"""
import contextlib
import os
import signal
import subprocess
import sys
import time
import urllib.request

sys.dont_write_bytecode = True
from harness.cluster import Cluster  # noqa: E402
from harness.containerd import IDLE_IMAGE, IMAGE, Containerd, Node, User, prerequisites  # noqa: E402
from harness.waiting import wait_until  # noqa: E402


def check_streams(node: Node):
    """exec, attach, cp and port-forward, with the pod `server`."""
    inside = ["exec", "-i", "server", "--"]
    text = "".join(f"line {i}\n" for i in range(200_000))
    assert node.k(*inside, "cat", stdin=text) == text
    said = node.k(*inside, "sh", "-c", "read word; echo $word >&2; exit 3", stdin="hello\nmore\n", code=3)
    assert said.startswith("hello\n"), said
    said = node.k(*inside, "absent", code=127)
    assert '"absent": executable file not found' in said, said
    wait = 'until [ "$(stty size)" = "31 97" ]; do sleep 0.1; done; exit 5'
    screen = subprocess.run(["script", "-qec",
                             f"stty rows 31 cols 97; {node.kubectl[0]} exec -it server -- sh -c '{wait}'",
                             "/dev/null"], env=node.environment(), stdin=subprocess.DEVNULL, capture_output=True,
                            timeout=60, check=False)
    assert screen.returncode == 5, screen
    print("exec: as in a shell", flush=True)

    said = node.k("run", "one", "-i", "--rm", "--quiet", "--restart=Never", "--image=shell:1",
                  '--overrides={"spec": {"nodeName": "node-c"}}', "--", "cat", stdin="to the program\n")
    assert said == "to the program\n", repr(said)
    print("attach: hears the program", flush=True)

    with open(node.cluster.home + "/text", "w", encoding="utf-8") as file:
        file.write(text)
    node.k("cp", file.name, "server:/v/copy")
    node.k("cp", "server:/v/copy", file.name + ".back")
    with open(file.name + ".back", encoding="utf-8") as file:
        assert file.read() == text
    print("cp: there and back", flush=True)

    with node.forwarding("server", 8080) as (port, _):
        for _ in range(2):
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/copy", timeout=10) as answer:
                assert answer.read().decode() == text
    with node.forwarding("server", 9) as (port, client):
        with contextlib.suppress(OSError):
            urllib.request.urlopen(f"http://127.0.0.1:{port}/", timeout=10)
        said = client.stderr.readline()
        assert "error forwarding port 9 to pod server: " in said and "refused" in said, said
    print("port-forward: reaches the pod", flush=True)


def check_archive(program: str, containerd: Containerd):
    """`image export` writes what containerd takes, and the test image needs nothing but its own files."""
    path = containerd.folder + "/testpod.tar"
    exported = subprocess.run([program, "image", "export", "kubeproof/testpod", path], env={"HOME": containerd.folder},
                              capture_output=True, text=True, check=False)
    assert exported.stdout == "docker.io/kubeproof/testpod:latest\n", exported
    imported = containerd.ctr("images", "import", path)
    # ctr itself may end before it has passed on the output of so short a program.
    log = containerd.folder + "/testpod.log"
    ran = containerd.ctr("run", "--rm", "--log-uri", "file://" + log, exported.stdout.strip(), "testpod", "/testpod",
                         "sh", "-c", "echo runs; exit 3")
    assert ran.returncode == 3, (imported, ran)
    assert wait_until(lambda: os.path.getsize(log) == len("runs\n"), 30), ran
    print("export: containerd runs the test image", flush=True)


def check(node: Node, containerd: Containerd):
    node.run("hello", ["/bin/sh", "-c", "echo hello; echo last words > /dev/termination-log; exit 3"], host=True)
    node.expect("hello", "Failed", lambda s: s["phase"] == "Failed")
    ended = node.status("hello")["c"]["state"]["terminated"]
    assert (ended["exitCode"], ended["message"]) == (3, "last words\n"), ended
    assert node.k("logs", "hello") == "hello\n"
    node.serve("server")
    before = node.status("server")
    assert before["podIP"].startswith("10.99.0."), before["podIP"]
    assert containerd.fetch("10.99.0.1:8088") == "server\n", "the host port does not lead to the pod"
    assert before["c"]["containerID"].startswith("containerd://"), before["c"]
    assert node.k("exec", "server", "--", "cat", "/v/index.html") == "server\n"
    check_streams(node)
    node.end(signal.SIGKILL)
    node.start()
    node.run("killed", ["/bin/sh", "-c", "sleep 1; kill -9 $$"], "Never")
    node.expect("killed", "Failed", lambda s: s["phase"] == "Failed")
    after = node.status("server")["c"]
    assert (after["containerID"], after["restartCount"]) == (before["c"]["containerID"], 0), after
    node.run("again", ["/bin/sh", "-c", "echo once more; exit 1"], "Always")
    node.expect("again", "restarted", lambda s: s["c"].get("restartCount", 0) > 0)
    assert node.status("again")["c"]["lastState"]["terminated"]["exitCode"] == 1
    said = node.k("logs", "--previous", "again")
    assert said == "once more\n", repr(said)
    node.run("missing", ["/bin/absent"])
    node.expect_event("missing", "no such file or directory")
    mounts = [{"name": "v", "mountPath": "/whole"}, {"name": "v", "mountPath": "/part", "subPath": "deep/part"}]
    node.run("part", ["/bin/sh", "-c", "echo here > /part/file; cat /whole/deep/part/file"], volumeMounts=mounts)
    node.expect("part", "Succeeded", lambda s: s["phase"] == "Succeeded")
    assert node.k("logs", "part") == "here\n", node.k("logs", "part")
    with open("/proc/mounts", encoding="utf-8") as mounts:
        assert containerd.memory() + "/parts/" not in mounts.read()
    node.run("one", ["/bin/sh", "-c", "test $$ != 1"], pod={"shareProcessNamespace": True})
    node.expect("one", "Succeeded", lambda s: s["phase"] == "Succeeded")
    for field, space in (("hostPID", "pid"), ("hostIPC", "ipc")):
        node.run(space, ["/bin/busybox", "readlink", "/proc/self/ns/" + space], pod={field: True})
        node.expect(space, "Succeeded", lambda s: s["phase"] == "Succeeded")
        assert node.k("logs", space) == os.readlink("/proc/self/ns/" + space) + "\n", node.k("logs", space)
    node.run("full", ["/bin/sh", "-c", "cat /bin/busybox > /small/copy"],
             volumeMounts=[{"name": "small", "mountPath": "/small"}])
    node.expect("full", "Failed", lambda s: s["phase"] == "Failed")
    assert "No space left on device" in node.k("logs", "full"), node.k("logs", "full")
    node.k("delete", "pods", "--all", "--timeout=30s")
    assert wait_until(lambda: not containerd.containers(), 10), containerd.ctr("containers", "list").stdout
    assert IDLE_IMAGE in containerd.images(), containerd.images()
    node.run("nowhere", ["/bin/echo"], image="localhost:9/absent:1")
    assert wait_until(lambda: IDLE_IMAGE not in containerd.images(), 20), containerd.images()
    assert IMAGE in containerd.images(), "the image of sandboxes is gone"
    print("images: those that nobody uses make room for a pull", flush=True)
    node.k("delete", "pods", "--all", "--timeout=30s")
    assert wait_until(lambda: not containerd.containers(), 10), containerd.ctr("containers", "list").stdout
    assert wait_until(lambda: not os.path.exists(containerd.memory()), 10), os.listdir(containerd.memory())


def check_up(program: str, kubectl: str, containerd: Containerd):
    """A whole cluster in containerd's network, as on a machine that has one."""
    class Here(Cluster):
        containers = f"--container-runtime-endpoint=unix://{containerd.folder}/socket"
        enter = ("nsenter", f"--net=/proc/{containerd.process.pid}/ns/net")

    cluster = Here(program)
    try:
        user = User([*Here.enter, kubectl], cluster, "node-1")
        user.serve("server")
        user.k("label", "pod", "server", "app=server")
        user.k("create", "service", "clusterip", "server", "--tcp=80:8080")
        user.run("client", ["sh", "-c", "until wget -qO- http://server/index.html; do sleep 0.1; done; "
                            "nc -w 5 kubernetes 443 < /dev/null && echo and the API"])
        user.expect("client", "Succeeded", lambda s: s["phase"] == "Succeeded")
        assert user.k("logs", "client") == "server\nand the API\n", user.k("logs", "client")
        assert containerd.fetch("10.243.0.1:8088") == "server\n", "the host port does not lead to the pod"
    finally:
        left = cluster.end()

    def links() -> str:
        return subprocess.run([*Here.enter, "ip", "link"], capture_output=True, text=True, check=True).stdout

    assert (left, containerd.containers()) == ([], []), left
    # The kernel takes a network apart some time after its last process.
    assert wait_until(lambda: "kubeproof" not in links(), 10), links()
    print("up: a cluster on containerd, and nothing is left of it", flush=True)


def run(program: str, kubectl: str, folder: str):
    with contextlib.ExitStack() as stack:
        containerd = Containerd(folder)
        stack.callback(containerd.end)
        cluster = Cluster(program, "--nodes=1", "--data-dir=data")
        stack.callback(cluster.end)
        node = Node(program, kubectl, cluster, containerd)
        stack.callback(node.end)
        began = time.monotonic()
        check_archive(program, containerd)
        check(node, containerd)
        check_up(program, kubectl, containerd)
        print(f"all as documented, in {time.monotonic() - began:.1f} s")


def main() -> int:
    program = os.path.realpath(sys.argv[1])
    with prerequisites(program) as (kubectl, folder):
        run(program, kubectl, folder)
    return 0


if __name__ == "__main__":
    sys.exit(main())
