"""A `kubeproof chaos run` in the background, whose faults a test observes meanwhile."""

import contextlib
import json
import signal
import subprocess
import tempfile
from collections.abc import Callable, Iterator
from pathlib import Path

from shared_cluster import Cluster, Json, wait_until


def write_experiment(cluster: Cluster, spec: Json) -> Path:
    """The steady state only requires that the API server returns, because the test makes its own observations."""
    defaults = {"steadyState": [{"name": "the API answers", "path": "/readyz", "mayFailFor": "10m"}],
                "recoverWithin": "3m", "settle": "1s", "protected": {"namespaces": []}, "allowDataLoss": True}
    path = Path(tempfile.mkdtemp(dir=cluster.scratch), "experiment.json")
    path.write_text(json.dumps({"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment",
                                "metadata": {"name": "observed"}, "spec": defaults | spec}))
    return path


class Run:
    def __init__(self, cluster: Cluster, spec: Json, *flags: str) -> None:
        path = write_experiment(cluster, spec)
        self.log = path.with_name("log")
        command = cluster.client(cluster.program, "chaos", "run", path, "--kubeconfig", cluster.kubeconfig,
                                 "--allow-disruptive", *flags)
        with self.log.open("w") as log:
            self.process = subprocess.Popen(command, cwd=path.parent, stdin=subprocess.PIPE, stdout=log, stderr=log)

    def wait_until(self, what: str, condition: Callable[[], object], timeout_s: float = 60) -> None:
        def holds() -> bool:
            has_ended, result = self.process.poll() is not None, bool(condition())
            assert result or not has_ended, f"the run ended before {what}"
            return result

        wait_until(what, holds, timeout_s)

    def expect_exit(self, code: int) -> None:
        assert self.process.wait(300) == code, f"expected the exit code {code}, got {self.process.returncode}"
        assert "left behind" not in self.log.read_text()

    def release(self) -> None:
        """Ends the faults of a run with --hold."""
        assert self.process.stdin
        self.process.stdin.close()

    def interrupt(self) -> None:
        assert self.process.poll() is None, "the run ended by itself"
        self.process.send_signal(signal.SIGINT)
        self.expect_exit(4)


@contextlib.contextmanager
def running(cluster: Cluster, spec: Json, *flags: str) -> Iterator[Run]:
    run = Run(cluster, spec, *flags)
    try:
        yield run
    except Exception as error:
        error.add_note(run.log.read_text())
        raise
    finally:
        run.process.send_signal(signal.SIGINT)
        run.process.wait(300)
