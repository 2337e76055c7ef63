"""A kubeadm cluster of fixtures/kubeadm/cluster, and the ways to look at it and change it."""

import contextlib
import json
import os
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any, ContextManager

from harness.processes import die_with_parent
from harness.repository import ROOT
from harness.waiting import wait_until

KUBEADM = ROOT / "fixtures/kubeadm/cluster"
WORKERS = ("node-1", "node-2")
# The address of the clients' network namespace, which nodes and pods can reach.
CLIENT_ADDRESS = "172.30.0.1"
TEST_IMAGE = "kubeproof/testpod:latest"
PATIENCE_S = 300

Object = dict[str, Any]


class LabError(Exception):
    """The cluster is not in the state that a run needs, so the run would show nothing."""


def expect(what: str, holds: Callable[[], object]) -> None:
    if not wait_until(holds, PATIENCE_S, interval_s=1):
        raise LabError(f"within {PATIENCE_S} s expected: {what}")


class Lab:
    def __init__(self, directory: Path) -> None:
        self.directory = directory
        self.kubeconfig = directory / "kubeconfig"

    def client(self, *command: object) -> list[str]:
        """The command line that runs a program in the cluster's network, which has no route out."""
        return [str(word) for word in (KUBEADM, "run", self.directory, *command)]

    def conform(self, program: str, *flags: str) -> int:
        return subprocess.call(self.client(program, "conform", f"--kubeconfig={self.kubeconfig}", *flags))

    def try_kubectl(self, *arguments: str, body: Object | None = None) -> subprocess.CompletedProcess[str]:
        return subprocess.run(self.client("kubectl", f"--cache-dir={self.directory}/cache", *arguments), text=True,
                              input=json.dumps(body) if body else "", capture_output=True, check=False)

    def kubectl(self, *arguments: str, body: Object | None = None) -> str:
        done = self.try_kubectl(*arguments, body=body)
        if done.returncode != 0:
            raise LabError(f"kubectl {' '.join(arguments)}: {done.stderr.strip()}")
        return done.stdout

    def get(self, *arguments: str) -> Object:
        found: Object = json.loads(self.kubectl("get", *arguments, "-o", "json"))
        return found

    def on(self, node: str, script: str) -> str:
        """Runs in the namespaces of the node, where `pidof` sees only the node's own processes."""
        return subprocess.run([KUBEADM, "on", self.directory, node, "sh", "-c", script], check=True, text=True,
                              stdout=subprocess.PIPE).stdout

    def await_condition(self, kind: str, selector: str, condition: str) -> None:
        """Waits until all these objects have this status of Ready, or for "" until there are none."""
        path = '{.items[*].status.conditions[?(@.type=="Ready")].status}'

        def holds() -> bool:
            read = self.try_kubectl("get", kind, "--all-namespaces", "-l", selector, "-o", f"jsonpath={path}")
            return read.returncode == 0 and set(read.stdout.split()) == ({condition} if condition else set())
        expect(f"{kind} {selector}: {condition or 'none'}", holds)

    def remove_leftovers(self, program: str) -> None:
        expect("what the run has left is removed", lambda: self.conform(program, "--clean-up") == 0)

    @contextlib.contextmanager
    def created(self, *objects: Object) -> Iterator[None]:
        body = {"apiVersion": "v1", "kind": "List", "items": objects}
        if objects:
            self.kubectl("create", "-f", "-", body=body)
        try:
            yield
        finally:
            if objects:
                self.kubectl("delete", "--ignore-not-found", f"--timeout={PATIENCE_S}s", "-f", "-", body=body)

    @contextlib.contextmanager
    def running(self, name: str, *command: object) -> Iterator[None]:
        """A server in the clients' network namespace. It must last as long as it is needed."""
        path = self.directory / f"{name}.log"
        with path.open("w") as log, subprocess.Popen(self.client(*command), stdout=log, stderr=log, cwd=self.directory,
                                                     preexec_fn=die_with_parent) as process:
            try:
                yield
            finally:
                has_ended = process.poll() is not None
                process.kill()
                if has_ended:
                    raise LabError(f"{name} has ended: {path.read_text(errors='replace')[-1000:]}")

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
def kubeadm_cluster(program: str, binaries: Path, store: Path, dual_stack: bool = False) -> Iterator[Lab]:
    """One control plane node and two workers, which have the test image. `binaries` has Kubernetes and CoreDNS."""
    with tempfile.TemporaryDirectory(prefix="kubeproof-matrix-") as temporary:
        cluster, image = Path(temporary, f"lab{os.getpid()}"), Path(temporary, "testpod.tar")
        subprocess.run([program, "image", "export", "kubeproof/testpod", image], check=True)
        try:
            subprocess.run([KUBEADM, "up", cluster, binaries, store, binaries / "coredns"], check=True,
                           env={**os.environ, "DUAL_STACK": "yes" if dual_stack else ""})
            subprocess.run([KUBEADM, "load", cluster, image], check=True)
            yield Lab(cluster)
        finally:
            subprocess.run([KUBEADM, "down", cluster], check=False)
