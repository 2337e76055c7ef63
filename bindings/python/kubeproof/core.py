"""The lowest base class of `Cluster`: a cluster of the C++ core, its clock, and the waits for its answers."""

from __future__ import annotations

import math
import threading
from collections import deque
from contextlib import contextmanager
from datetime import datetime, timezone
from pathlib import Path
from typing import Any, Callable, Iterator, Optional, Sequence, TypeVar

import _kubeproof

from .errors import Error, TimedOut, Unsupported
from .evidence import Tally
from .objects import Object
from .turn import Turn
from .worker import Worker

T = TypeVar("T")

# Longer than any client waits for an answer.
_ANSWER_BUDGET = 60.0
CAPABILITIES = ("alone", "apiserver", "fast-time", "faults", "identities", "simulated-runtime", "store")


class OutOfTime(BaseException):
    """Unwinds an operation that has reached the timeout of its run."""


class Core:
    """The part of a `Cluster` that all of its clients need."""

    namespace: str
    _context = ""  # of the kubeconfig, if it is not the current one

    def __init__(self, cluster: _kubeproof.Cluster, kubeconfig: Optional[Path], endpoints: Sequence[str], seed: int,
                 image: str):
        self._open = cluster
        self._backend = cluster.backend
        self._kubeconfig = kubeconfig
        self._endpoints = list(endpoints)
        self._seed = seed
        self._named_image = image
        self._image = image or "kubeproof/testpod:latest"
        self._api_faults = False  # whether they reach the components
        self._containers = ""  # "real", "simulated", or "" if the host decides
        self._written_containers: set[str] = set()  # those that a simulated node would not really run
        self._last_run: object = None
        self._is_in_run = False
        self._traffics: list[object] = []  # those that are running
        self._proxy_uses = 0  # of the API server's proxy, by which `http` and `traffic` reach pods
        self._deferred: deque[Callable[[], None]] = deque()
        self._before_write: list[Callable[[Object], Object]] = []  # each may change the objects of manifests
        self._after_create: list[Callable[[Object], None]] = []
        self._deadlines = threading.local()  # of the operation that a thread performs
        self._start = cluster.now

    @property
    def backend(self) -> str:
        """The name of the backend: "sim", "process" or "remote".

        Backends: sim, process, remote
        """
        return self._backend

    @property
    def server(self) -> str:
        """The name and version of the server.

        Backends: sim, process, remote
        """
        return self._held.server

    @property
    def _held(self) -> _kubeproof.Cluster:
        if self._open is None:
            raise Error("this cluster is closed")
        return self._open

    @property
    def recipe(self) -> str:
        """The pytest arguments that select this cluster again.

        Backends: sim, process, remote
        """
        return self._held.recipe

    @property
    def kubeconfig(self) -> Path:
        """The path of a kubeconfig for other clients, such as kubectl or the Python package `kubernetes`.

        >>> kubernetes.config.load_kube_config(str(cluster.kubeconfig))

        Backends: process, remote
        """
        if self._kubeconfig is None:
            raise Unsupported("a store has `endpoints`, and no kubeconfig" if self._endpoints else
                              "a simulated cluster has no address for other programs; use kubeproof.start(), the "
                              'marker kubeproof(backend="process"), or --kubeproof-backend process')
        return self._kubeconfig

    @property
    def endpoints(self) -> list[str]:
        """The URL of each member of the store, for etcdctl or your own program. Faults affect these clients too.

        A remote cluster has them only if it comes from `connect_store`.

        >>> with kp.start_store() as cluster:
        ...     program = subprocess.Popen(["my-program", "--etcd", ",".join(cluster.endpoints)])
        ...     cluster.faults.kill(cluster.faults.leader)

        Backends: process, remote
        """
        if not self._endpoints:
            raise Unsupported(f"a store of the backend '{self.backend}' has no address for other programs; use "
                              "kubeproof.start_store()")
        return list(self._endpoints)

    @property
    def image(self) -> str:
        """The name under which the nodes can pull the test image. By default, it runs until it is stopped.

        >>> cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
        ...                 "spec": {"containers": [{"name": "c", "image": cluster.image}]}})

        Backends: sim, process, remote
        """
        return self._image

    @property
    def nodes(self) -> int:
        """The number of nodes.

        Backends: sim, process, remote
        """
        return self._held.nodes

    def has(self, capability: str) -> bool:
        """Returns whether the cluster has a capability, such as "apiserver", "store", "faults" or "fast-time".

        Raises:
            ValueError: no backend has a capability with this name. The message lists the names.

        Backends: sim, process, remote
        """
        if capability not in CAPABILITIES:
            raise ValueError(f"capability: expected one of {', '.join(CAPABILITIES)}, got {capability!r}")
        return self._held.has(capability)

    @property
    def now(self) -> float:
        """The seconds that have passed on the cluster's clock since this object was created.

        Backends: sim, process, remote
        """
        return self._held.now - self._start

    def sleep(self, seconds: float) -> None:
        """Waits for `seconds` of the cluster's clock. Use it instead of `time.sleep`, which the simulator ignores.

        Backends: sim, process, remote
        """
        left = self._time_left()
        seconds, is_cut = min(seconds, left), seconds > left
        turn, worker = Turn.current(), Worker.current()
        if turn is not None:
            turn.give_up(lambda wake: self._held.when_passed(seconds, wake))
        elif worker is not None:
            worker.sleep(seconds)
        else:
            self._held.run_for(seconds)
        if is_cut:
            raise OutOfTime

    @contextmanager
    def _limiting_waits(self, seconds: float) -> Iterator[None]:
        """After so long, the waits of this thread raise `OutOfTime`."""
        self._deadlines.end = self.now + seconds
        try:
            yield
        finally:
            del self._deadlines.end

    def _time_left(self) -> float:
        end = getattr(self._deadlines, "end", None)
        return math.inf if end is None else max(float(end) - self.now, 0)

    @property
    def date(self) -> datetime:
        """The cluster's date and time, in UTC. The simulator starts on 1 January 2025.

        Backends: sim, process, remote
        """
        return datetime.fromtimestamp(self._held.wall, timezone.utc)

    def skip_time(self, seconds: float) -> None:
        """Moves the `date` forward at once.

        The controllers restart and do what is due by then: a CronJob starts one Job for its last missed schedule, and
        finished Jobs reach their TTL. Durations, such as the run time of a container or the time since a node's last
        heartbeat, do not grow, and `now` does not change.

        >>> cluster.skip_time(7 * 24 * 3600)

        Backends: sim
        """
        self._held.skip_time(seconds)

    def _answer(self, pending: _kubeproof.Pending, what: str) -> Any:
        """Lets the cluster run until a call has its answer."""
        if not self._wait(pending, _ANSWER_BUDGET):
            raise TimedOut(f"{what}: no answer within {_ANSWER_BUDGET:.0f} s")
        return pending.take()

    def _wait(self, awaited: _kubeproof.Awaited, seconds: float) -> bool:
        """Until something is ready; False when it is not within so many seconds."""
        turn, limit = Turn.current(), min(seconds, self._time_left())
        ready: bool = self._held.run_until(awaited, limit) if turn is None else turn.give_up(
            lambda wake: self._held.when_ready(awaited, limit, wake))
        if not ready and limit < seconds:
            raise OutOfTime
        return ready

    def _outside_of_turns(self, function: Callable[[], T]) -> T:
        """Calls a function that runs the simulator itself, which the turn of a nemesis must not do."""
        turn = Turn.current()
        if turn is None:
            return function()
        outcome: list[Any] = []

        def call(wake: Callable[[Any], None]) -> None:
            try:
                outcome[:] = function(), None
            except Exception as error:  # raised in the turn
                outcome[:] = None, error
            wake(None)

        turn.give_up(lambda wake: self._deferred.append(lambda: call(wake)))
        if outcome[1] is not None:
            raise outcome[1]
        result: T = outcome[0]
        return result

    def _serve_turns_until(self, end: float) -> None:
        """Runs the simulator, and the functions of `_outside_of_turns` between its steps."""
        try:
            while end - self.now > 1e-6:
                self.sleep(min(end - self.now, 0.1))
                while self._deferred:
                    self._deferred.popleft()()
        finally:
            self._deferred.clear()

    def _note_proxy_use(self) -> None:
        self._proxy_uses += 1

    def _note_write(self, method: str, path: str) -> None:
        """The changes that a nemesis makes through the API show in the history of its run."""
        tally = Tally.current()
        if tally is not None and method != "GET":
            tally.note(method.lower())
            self._report_fault(f"{method.lower()} {'/'.join(path.split('/')[-2:])}")

    def _access_of_core(self) -> tuple[str, str]:
        """Returns the kubeconfig and the context with which the core can connect to this cluster by itself."""
        return str(self.kubeconfig), self._context

    def eventually(self, holds: Callable[[], T], *, within: float = 30, what: str = "") -> T:
        """Waits for a condition. `Waits` implements it, because a timeout's message describes the pods."""
        raise NotImplementedError

    def _report_fault(self, words: str, had_effect: bool = True) -> None:
        """Shows a fault in the history of the current run. `Injecting` implements it."""
        raise NotImplementedError
