"""The test's own programs, such as an operator, which reach the API server through a proxy that injects faults."""

from __future__ import annotations

import base64
import json
import os
import signal
import subprocess
import tempfile
import threading
from contextlib import suppress
from pathlib import Path
from typing import Mapping, Optional, Sequence, Union

import _kubeproof

from .core import Core
from .errors import Error, TimedOut
from .evidence import Tally
from .relay import Relay

# Kills the process group when its standard input ends, which it does even if the test is killed.
_GUARD = ["sh", "-c", 'read line; kill -9 "-$0"']


class ApiProxy:
    """A kubeconfig that leads through the API faults of a cluster."""

    def __init__(self, cluster: Core, name: str):
        self.core = _kubeproof.Proxy(cluster._held, name)
        address, authority, token = self.core.access()
        self.relay = Relay(address)
        self._directory = tempfile.TemporaryDirectory(prefix="kubeproof-")
        self.kubeconfig = Path(self._directory.name, "kubeconfig")
        server = {"server": f"https://{self.relay.address}",
                  "certificate-authority-data": base64.b64encode(authority.encode()).decode()}
        context = {"cluster": "kubeproof", "user": "kubeproof", "namespace": cluster.namespace}
        self.kubeconfig.write_text(json.dumps({
            "apiVersion": "v1", "kind": "Config", "current-context": "kubeproof",
            "clusters": [{"name": "kubeproof", "cluster": server}],
            "users": [{"name": "kubeproof", "user": {"token": token}}],
            "contexts": [{"name": "kubeproof", "context": context}]}), encoding="utf-8")

    def close(self) -> None:
        """Removes the kubeconfig."""
        self.relay.close()
        self._directory.cleanup()


class Program:
    """A process on this machine, started by `Cluster.program`. It is killed when the cluster is closed.

    It can be the target of all API faults, and of `kill`, `pause`, `partition` (from the API server) and `crash` (a
    restart after its next write, before it sees the response).

    Attributes:
        name: identifies it in histories and messages.
        kubeconfig: the file that its KUBECONFIG names. Other clients can use it too, and then meet the same faults.

    Backends: process, remote
    """

    def __init__(self, cluster: Core, command: Sequence[Union[str, Path]], name: str, env: Mapping[str, str],
                 cwd: Union[str, Path, None]):
        self.name = name
        self._cluster = cluster
        # API faults also match the beginning of a name, and user agents, so the bare name could hit other clients.
        self._client_name = f"program({name})"
        self._proxy = ApiProxy(cluster, self._client_name)
        self.kubeconfig = self._proxy.kubeconfig
        self._log = self.kubeconfig.with_name("log")
        self._command, self._cwd = list(command), cwd
        self._env = {**os.environ, "PYTHONUNBUFFERED": "1", **env, "KUBECONFIG": str(self.kubeconfig)}
        self._lock = threading.RLock()
        self._guard: Optional[subprocess.Popen[bytes]] = None
        try:
            self._launch()
        except BaseException:
            self._proxy.close()
            raise

    def __str__(self) -> str:
        return self.name

    @property
    def running(self) -> bool:
        """Whether its process exists."""
        return self.returncode is None

    @property
    def returncode(self) -> Optional[int]:
        """Its exit code, or None while it runs."""
        with self._lock:
            return self._process.poll()

    def logs(self) -> str:
        """Returns its standard output and error since its first start."""
        return self._log.read_text(encoding="utf-8", errors="replace")

    def kill(self) -> None:
        """Kills it and its child processes."""
        Tally.note_command()
        with self._lock:
            if self._guard is not None:
                self._guard.communicate(b"\n")  # a forked child of the test may hold the pipe open
                self._guard = None
            self._process.wait()

    def restart(self) -> None:
        """Kills it if it runs, and starts it again."""
        with self._lock:
            self.kill()
            self._launch()

    def wait_converged(self, *, quiet: float = 2, within: float = 60) -> None:
        """Waits until it has connected, and has then made no write and no new kind of request for `quiet` seconds.

        Writes of Leases and Events do not count. Choose `quiet` longer than the program's retry interval.

        Raises:
            TimedOut: it never connected, or it keeps writing.
            Error: it has exited.
        """
        start = self._cluster.now
        while True:
            with self._lock:
                code, earlier_requests = self._process.poll(), self._earlier_requests
            if code is not None:
                raise Error(f"{self.name} has exited with {code}{self._last_lines()}")
            requests, writes, idle, last_write = self._proxy.core.activity()
            connected, waited = requests > earlier_requests, self._cluster.now - start
            if connected and min(idle, waited) >= quiet:
                return
            if waited >= within:
                why = f"its last write of {writes} was {last_write}" if connected else "it has sent no request"
                raise TimedOut(f"{self.name} did not converge within {within} s: {why}{self._last_lines()}")
            self._cluster.sleep(0.05)

    def _last_lines(self) -> str:
        return "".join(f"\n  | {line}" for line in _kubeproof.redacted(self.logs()).splitlines()[-15:])

    def _launch(self) -> None:
        self._earlier_requests = self._proxy.core.activity()[0]
        with self._log.open("ab") as log:
            self._process = subprocess.Popen(self._command, cwd=self._cwd, env=self._env, stdin=subprocess.DEVNULL,
                                             stdout=log, stderr=log, start_new_session=True)
        self._guard = subprocess.Popen([*_GUARD, str(self._process.pid)], stdin=subprocess.PIPE,
                                       stderr=subprocess.DEVNULL, start_new_session=True)

    def _signal(self, number: signal.Signals) -> None:
        with self._lock, suppress(ProcessLookupError):
            if self.running:
                os.killpg(self._process.pid, number)

    def _close(self) -> None:
        self.kill()
        self._proxy.close()
