#!/usr/bin/env python3
"""An agent as a pod: the DaemonSet that `kubeproof chaos agent --manifest` prints, on a node with containerd.

Exits with 77 where containerd cannot run.
"""

import contextlib
import json
import os
import platform
import subprocess
import sys
from typing import Any

sys.dont_write_bytecode = True
from harness.cluster import Cluster  # noqa: E402
from harness.containerd import Containerd, User, prerequisites, write_image  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

IMAGE = "docker.io/library/agent:1"
WORK = "while dd if=/dev/zero of=/v/file bs=64k count=4 conv=fsync; do sleep 0.1; done & exec httpd -f -p 8080"
# What holds, though its containers are killed.
STATE = {"name": "the pod is there", "object": {"apiVersion": "v1", "kind": "Pod", "name": "web"}}
FAULTS: list[tuple[dict[str, Any], str]] = [
    ({"fault": "pause"}, " stood still"),
    # The pod's only traffic is that of its probe, which is not an effect.
    ({"fault": "partition", "optional": True}, " of the pod's own node only"),
    ({"fault": "delay", "optional": True}, " of the pod's own node only"),
    ({"fault": "cpu", "size": 1}, " of CPU time"),
    ({"fault": "memory", "size": "8Mi"}, "node-1 used "),
    ({"fault": "full-disk", "folder": "/small"}, "node-1 took 64 KiB, left 0 KiB"),
    ({"fault": "read-only-disk", "folder": "/small"}, "node-1 /small is read-only"),
    ({"fault": "stall-disk", "size": "1Mi"}, "node-1 slowed down "),
    ({"fault": "http-delay", "port": 8080, "amount": "10ms", "optional": True}, " connection"),
    ({"fault": "short-write", "folder": "/v"}, " call"),
    *([({"fault": "clock-skew"}, "node-1 shifted the clock of ")] if platform.machine() == "x86_64" else []),
    ({"fault": "kill"}, "node-1 killed ")]


def libraries(program: str) -> list[str]:
    """What the program needs to run elsewhere."""
    lines = subprocess.run(["ldd", program], capture_output=True, text=True, check=False).stdout.splitlines()
    return [word for line in lines for word in line.split() if word.startswith("/")]


def check(program: str, kubectl: str, containerd: Containerd) -> None:
    class Here(Cluster):
        containers = f"--container-runtime-endpoint=unix://{containerd.folder}/socket"
        enter = ("nsenter", f"--net=/proc/{containerd.process.pid}/ns/net")

    path = containerd.folder + "/agent.tar"
    write_image(path, IMAGE, {"bin/kubeproof": program, **{name[1:]: name for name in libraries(program)}})
    assert "saved" in containerd.ctr("images", "import", path).stdout or IMAGE in containerd.images()
    cluster = Here(program)
    try:
        user = User([*Here.enter, kubectl], cluster, "node-1")
        manifest = subprocess.run([program, "chaos", "agent", "--manifest", "--image", IMAGE], capture_output=True,
                                  text=True, check=True).stdout
        user.k("apply", "-f", "-", stdin=manifest)
        space = ["--namespace=kubeproof-agents"]
        said = ["logs", "daemonset/agent", *space]
        assert wait_until(lambda: "node-1" in user.k("get", "leases", *space), 40), \
            user.k("get", "pods,events", *space) + user.k(*said)
        user.run("web", ["/bin/sh", "-c", WORK], "Always",
                 volumeMounts=[{"name": "small", "mountPath": "/small"}, {"name": "v", "mountPath": "/v"}],
                 readinessProbe={"httpGet": {"port": 8080, "path": "/"}, "periodSeconds": 1})
        user.k("label", "pod", "web", "app=web")
        user.expect("web", "running", lambda s: s["c"].get("state", {}).get("running"))
        faults = [{**fault, "objects": {"selector": "app=web"}, "at": f"{3 * place}s", "for": "2s"}
                  for place, (fault, _) in enumerate(FAULTS)]
        # This one lasts beyond the kill.
        faults.append({**faults[-1], "fault": "memory", "size": "8Mi", "at": f"{3 * len(FAULTS) - 4}s", "for": "15s"})
        text = {"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "own"},
                "spec": {"steadyState": [STATE], "faults": faults}}
        with open(containerd.folder + "/own.yaml", "w", encoding="utf-8") as file:
            json.dump(text, file)
        ran = subprocess.run([*Here.enter, program, "chaos", "run", file.name, "--kubeconfig=" + cluster.kubeconfig,
                              "--allow-disruptive", f"--out={containerd.folder}/out"],
                             capture_output=True, text=True, check=False, timeout=120)
        print(ran.stdout + ran.stderr)
        assert ran.returncode == 0, user.k(*said)
        for fault, effect in FAULTS:
            lines = [line for line in ran.stdout.splitlines() if f"{fault['fault']} 1 of the pods: " in line]
            assert lines and effect in lines[0], (fault, lines)
        assert "followed the pod to 1 new container" in ran.stdout
    finally:
        left = cluster.end()
    assert not left, left


def main() -> int:
    parser = argument_parser()
    program = os.path.realpath(parser.parse_args().kubeproof)
    with prerequisites(program) as (kubectl, folder), contextlib.ExitStack() as stack:
        containerd = Containerd(folder)
        stack.callback(containerd.end)
        check(program, kubectl, containerd)
    return 0


if __name__ == "__main__":
    sys.exit(main())
