"""Faults on a user's own cluster."""

from __future__ import annotations

import json
import subprocess
import tempfile
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any, Iterator, NoReturn, cast

from _kubeproof.program import find_program

from .errors import Error, Unsupported
from .faults import Faults

if TYPE_CHECKING:
    from .cluster import Cluster


class _NoProcesses:
    def __getattr__(self, name: str) -> NoReturn:
        raise Unsupported("this needs a cluster that kubeproof starts; on your own, use cluster.faults.inject")


class RemoteFaults(Faults):
    """The faults of a cluster from `connect(allow_disruptive=True)`.

    `kill`, `restart`, `broken`, `pause` and `resume` take "kubelet-NODE", "scheduler", "controller-manager" or "dns",
    and need agents. `inject` takes any fault of pods, nodes and objects.
    """

    def __init__(self, cluster: Cluster, kubeconfig: Path, context: str):
        super().__init__(cluster, cast(Any, _NoProcesses()))
        self._kubeconfig = kubeconfig
        self._connected = kubeconfig.read_bytes()
        self._flags = [f"--kubeconfig={kubeconfig}", *([f"--context={context}"] if context else [])]
        self._held: dict[tuple[str, str], ExitStack] = {}

    @contextmanager
    def inject(self, fault: str, *, limit: float = 600, **fields: Any) -> Iterator[None]:
        """Holds a fault while the block runs, for at most `limit` seconds. The fields are those of an experiment.

        A process of its own keeps the fault up while the test blocks, and undoes it if the test is killed.

        Raises:
            Error: the fault could not be injected, had no effect, or ended before the block did.

        >>> with cluster.faults.inject("partition", objects={"selector": "app=db"}): ...
        """
        if self._kubeconfig.read_bytes() != self._connected:
            raise Error(f"{self._kubeconfig} has changed since connect(), and may now lead to another cluster")
        spec = {"namespace": self._cluster.namespace, "settle": "0s",
                "steadyState": [{"name": "the API server answers", "path": "/version", "mayFailFor": f"{limit}s"}],
                "faults": [{"fault": fault, "for": f"{limit}s", **fields}]}
        with tempfile.TemporaryDirectory(prefix="kubeproof-") as scratch:
            path = Path(scratch, "fault.json")
            path.write_text(json.dumps({"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment",
                                        "metadata": {"name": f"python-{fault}"}, "spec": spec}), encoding="utf-8")
            runner = subprocess.Popen([find_program(), "chaos", "run", path, "--hold", "--allow-disruptive",
                                       f"--output={scratch}/report", *self._flags], text=True, stdin=subprocess.PIPE,
                                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            output = ""
            try:
                for line in runner.stdout or ():
                    output += line
                    if line.endswith("holding the faults\n"):
                        self._tell(f"start-{fault}")
                        yield
                        self._tell(f"stop-{fault}")
                        break
            finally:
                output += runner.communicate("\n")[0]
        if runner.returncode != 0:
            raise Error(output.partition("\nreport: ")[0].strip())

    def heal_all(self) -> None:
        """Ends what `kill` and `pause` have begun."""
        with ExitStack() as stack:
            while self._held:
                stack.push(self._held.popitem()[1])

    def _begin(self, words: str, kind: str, process: str, peer: str = "", *, seconds: float = 0,
               probability: float = 0) -> None:
        if kind not in ("crash", "pause"):
            raise Unsupported(f"{words}: on your own cluster, use cluster.faults.inject")
        if (kind, process) not in self._held:
            stack = ExitStack()
            stack.enter_context(self.inject("kill" if kind == "crash" else kind, target=process))
            self._held[kind, process] = stack

    def _end(self, words: str, kind: str, process: str, peer: str = "") -> None:
        self._held.pop((kind, process), ExitStack()).close()
