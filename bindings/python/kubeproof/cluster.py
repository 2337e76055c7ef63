"""A cluster to test against: simulated, local processes, or remote."""

from __future__ import annotations

import os
import subprocess
from collections import deque
from datetime import datetime, timezone
from pathlib import Path
from typing import Any, Callable, Mapping, Optional, Sequence, TypeVar, Union

import _kubeproof

from .claim import Claim
from .deployment import Deploying
from .errors import Error, TimedOut, Unsupported
from .evidence import Tally, need_effect
from .faults import Faults
from .history import History
from .interruption import save_interrupted
from .kube import Kube
from .mistakes import refuse_uncalled
from .nemesis import Nemesis, mix
from .program import Program
from .remote_faults import RemoteFaults
from .run import Run, about
from .runner import Runner
from .servers import Stateful
from .store import Store
from .turn import Turn
from .worker import Worker
from .workload import Workload

T = TypeVar("T")

# Longer than any client waits for an answer.
_ANSWER_BUDGET = 60.0


class Cluster(Deploying):
    """A Kubernetes cluster, or only its store. The fixture `cluster`, `simulate`, `start` and `connect` provide one.

    Every call returns when it has its result. All times are in seconds of the cluster's clock. In the simulator, time
    passes only while a call waits, so an hour takes seconds, and the same seed gives the same run.

    A cluster is closed at the end of its `with` block, or by `close()`.

    Attributes:
        namespace: the namespace of the calls and manifests that name none.
    """

    def __init__(self, cluster: _kubeproof.Cluster, *, kubeconfig: Optional[Path] = None, endpoints: Sequence[str] = (),
                 seed: int = 1, image: str = "", on_close: Callable[[], None] = lambda: None):
        self._open = cluster
        self._backend = cluster.backend
        self._kubeconfig = kubeconfig
        self._endpoints = list(endpoints)
        self._seed = seed
        self._named_image = image
        self._image = image or "kubeproof/testpod:latest"
        self._on_close = on_close
        self._store: Optional[Store] = None
        self._faults: Optional[Faults] = None
        self._api_faults = False  # whether they reach the components
        self._containers = ""  # "real", "simulated", or "" if the host decides
        self._programs: list[Program] = []
        self._last_run: Optional[Run] = None
        self._saves_interrupted_runs = True  # or else the pytest plugin does
        self._traffics: list[object] = []  # those that are running
        self._proxy_uses = 0  # of the API server's proxy, by which `http` and `traffic` reach pods
        self._deferred: deque[Callable[[], None]] = deque()
        self._start = cluster.now
        super().__init__(self)

    # ---- what it is ----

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

    @property
    def members(self) -> int:
        """The number of the store's members, or 1 if faults cannot reach them.

        Backends: sim, process, remote
        """
        members = sum(process.startswith("store-") for process in self.faults.processes) if self.has("faults") else 1
        return max(members, 1)

    def has(self, capability: str) -> bool:
        """Returns whether the cluster has a capability, such as "apiserver", "store", "faults" or "fast-time".

        Backends: sim, process, remote
        """
        return self._held.has(capability)

    # ---- its parts ----

    @property
    def store(self) -> Store:
        """A client of the cluster's store that may use any member. `connect_store` has one, and `connect` does not.

        Backends: sim, process, remote
        """
        if self._store is None:
            self._store = Store(self, _kubeproof.Store(self._held, -1, False))
        return self._store

    def store_member(self, index: int) -> Store:
        """Returns a client that uses only one member of the store. Members are counted from 0.

        Backends: sim, process, remote
        """
        return Store(self, _kubeproof.Store(self._held, index, True))

    def store_client(self, number: int = 0) -> Store:
        """Returns a new client of the store. It starts at member `number`, and moves on if a member does not answer.

        Backends: sim, process, remote
        """
        return Store(self, _kubeproof.Store(self._held, number % self.members, False))

    @property
    def faults(self) -> Faults:
        """The `Faults` of this cluster. A remote cluster needs `allow_disruptive`, or this raises `Unsupported`.

        Backends: sim, process, remote
        """
        if self._faults is None:
            self._faults = Faults(self, _kubeproof.Faults(self._held))
        return self._faults

    def as_user(self, name: str = "", *, groups: Sequence[str] = (), token: str = "") -> Kube:
        """Returns a client of the API for another user. Without a name or a token, the client is anonymous.

        >>> cluster.as_user("developer", groups=["developers"]).list("secrets")   # raises kp.Forbidden

        Backends: sim, process, remote
        """
        return Kube(self, user=name, groups=groups, token=token, anonymous=not name and not token,
                    namespace=self.namespace)

    # ---- time ----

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
        turn, worker = Turn.current(), Worker.current()
        if turn is not None:
            turn.give_up(lambda wake: self._held.when_passed(seconds, wake))
        elif worker is not None:
            worker.sleep(seconds)
        else:
            self._held.run_for(seconds)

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

    # ---- the test's own programs ----

    def program(self, command: Sequence[Union[str, Path]], *, name: str = "", env: Optional[Mapping[str, str]] = None,
                cwd: Union[str, Path, None] = None) -> Program:
        """Starts a program on this machine, such as an operator. Its KUBECONFIG leads through a proxy that injects API
        faults, and gives it the permissions of the test.

        >>> operator = cluster.program(["./bin/manager"])
        >>> with cluster.faults.inject("conflict", operator, probability=0.5): ...
        >>> operator.wait_converged()

        Backends: process, remote
        """
        if isinstance(command, str) or not command:
            raise TypeError(f"command: expected a list of words, such as [\"./manager\", \"-v\"], got {command!r}")
        if self.backend == "sim":
            raise Unsupported('the simulator cannot run programs; use the marker kubeproof(backend="process")')
        name = name or f"{Path(command[0]).name}#{len(self._programs) + 1}"
        if name in [each.name for each in self._programs]:
            raise ValueError(f"there is already a program named {name}")
        program = Program(self, command, name, env or {}, cwd)
        self._programs.append(program)
        return program

    # ---- many clients at once ----

    def run(self, workload: Union[str, Workload], *, on: Optional[Stateful] = None, clients: int = 5,
            seconds: float = 10, rate: float = 10, nemesis: Union[str, Nemesis, Sequence[Nemesis]] = (),
            seed: Optional[int] = None) -> Run:
        """Runs a workload with concurrent clients while a nemesis injects faults, and returns the recorded history.

        On a real cluster, each client and each nemesis has its own thread. In the simulator they take turns, so that
        a seed always gives the same run.

        Args:
            workload: a `Workload`, or a name of `kubeproof run` such as "queue". A named workload is compiled and
                much faster, and needs a named nemesis.
            on: the result of `stateful`. The workload's `connect` gets its servers, and the run keeps their logs.
            clients: the number of concurrent clients.
            rate: the operations that each client begins per second, on average.
            nemesis: one or several of `kubeproof.nemesis`, functions of your own, or names such as
                "kill:leader,partition".
            seed: determines the choices of the clients and the nemeses. The default is the seed of the cluster.

        A programming error in the workload or the nemesis ends the run, and is raised after the faults are undone.
        The exception's attribute `kubeproof_run` is then the `Run` so far. After Ctrl-C, that run is also saved, and
        the path of its report is printed.

        >>> run = cluster.run(workload=kp.workloads.register(keys=5), nemesis=kp.nemesis.kill("leader", every=5))
        >>> assert run.check(kp.linearizable()), run.explain()

        Backends: sim, process, remote
        """
        seed = self._seed if seed is None else seed
        try:
            if isinstance(workload, str):
                if on is not None:
                    raise ValueError("on: a named workload uses the cluster's own store or API; subclass kp.workloads")
                self._last_run = self._run_named(workload, nemesis or "", clients, seconds, rate, seed)
            else:
                refuse_uncalled(workload, "workload")
                self._last_run = Runner(self, workload, on, clients, rate, seed).run(mix(nemesis), seconds)
        except KeyboardInterrupt as interrupt:
            if self._saves_interrupted_runs and hasattr(interrupt, "kubeproof_run"):
                save_interrupted(interrupt.kubeproof_run)
            raise
        return self._last_run

    def _run_named(self, workload: str, nemesis: object, clients: int, seconds: float, rate: float, seed: int) -> Run:
        if not isinstance(nemesis, str):
            raise ValueError("a named workload needs a nemesis by name, such as nemesis='kill:leader:every=5s'")
        if self._faults is not None:
            self._faults._refuse_held_process_faults("a named workload")
        try:
            history, checkers, recovered, effects = _kubeproof.run(self._held, workload, nemesis, clients, seconds,
                                                                   rate * clients, seed)
        except KeyboardInterrupt as interrupt:
            if hasattr(interrupt, "kubeproof_history"):
                self._last_run = Run(History._of(interrupt.kubeproof_history), seed, [], about(self, workload, clients),
                                     aborted="KeyboardInterrupt")
                setattr(interrupt, "kubeproof_run", self._last_run)
            raise
        if not recovered:
            raise TimedOut("the cluster did not recover from its faults")
        evidence = Claim("the run has tested the system")
        for fault, count in effects:
            need_effect(evidence, fault, count)
        return Run(History._of(history), seed, checkers, about(self, workload, clients), evidence=evidence)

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

    def _flags_of_commands(self) -> list[str]:
        """Returns the flags that lead a `kubeproof chaos` command to this cluster."""
        if isinstance(self._faults, RemoteFaults):
            return self._faults._flags()
        return [f"--kubeconfig={self.kubeconfig}", *([f"--context={self._context}"] if self._context else [])]

    def _note_proxy_use(self) -> None:
        self._proxy_uses += 1

    def _note_write(self, method: str, path: str) -> None:
        """The changes that a nemesis makes through the API show in the history of its run."""
        tally = Tally.current()
        if tally is not None and method != "GET":
            tally.note(method.lower())
            self.faults._report(f"{method.lower()} {'/'.join(path.split('/')[-2:])}")

    # ---- its end ----

    def close(self) -> None:
        """Undoes open faults, and stops the cluster and its programs. A remote cluster keeps running.

        Backends: sim, process, remote
        """
        if self._open is not None:
            try:
                with self._cleanups:
                    for program in self._programs:
                        self._cleanups.callback(program._close)
                    if self._faults is not None and self.backend != "sim":
                        self._faults._stop_all()
            finally:
                self._client = self._store = self._faults = self._open = None  # type: ignore[assignment]
                self._programs = []
                self._on_close()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: Any) -> None:
        self.close()

    def __repr__(self) -> str:
        return f"<Cluster: {self.server}>" if self._open else "<Cluster: closed>"

    def _answer(self, pending: _kubeproof.Pending, what: str) -> Any:
        """Lets the cluster run until a call has its answer."""
        if not self._wait(pending, _ANSWER_BUDGET):
            raise TimedOut(f"{what}: no answer within {_ANSWER_BUDGET:.0f} s")
        return pending.take()

    def _wait(self, awaited: _kubeproof.Awaited, seconds: float) -> bool:
        """Until something is ready; False when it is not within so many seconds."""
        turn = Turn.current()
        if turn is None:
            return self._held.run_until(awaited, seconds)
        ready: bool = turn.give_up(lambda wake: self._held.when_ready(awaited, seconds, wake))
        return ready


def simulate(*, nodes: int = 3, members: int = 3, seed: int = 1, apiservers: int = 1, managers: int = 1,
             store_only: bool = False, tls: bool = False, api_faults: bool = False) -> Cluster:
    """Starts a cluster in the simulator, which runs the bundled components on simulated networks, disks and clocks.

    Args:
        nodes: the number of nodes. Their containers are simulated.
        members: the number of the store's members.
        seed: determines every random choice, so the same seed gives the same run.
        apiservers: the number of API servers.
        managers: the number of schedulers, and of controller managers. If there are several, they elect a leader.
        store_only: starts only the store, which has the API of etcd.
        tls: uses real TLS on every connection. Only one such cluster can exist at a time.
        api_faults: the components reach the API server through a proxy, so that API faults can hit them.

    >>> with kp.simulate(nodes=2) as cluster: cluster.list("nodes").names
    ['node-1', 'node-2']

    Backends: sim
    """
    cluster = Cluster(_kubeproof.Cluster.simulate(
        seed=seed, members=members, apiservers=apiservers, nodes=nodes, managers=managers, store_only=store_only,
        tls=tls, api_faults=api_faults), seed=seed)
    cluster._api_faults = api_faults
    return cluster


def connect(kubeconfig: Union[str, Path, None] = None, *, context: str = "", image: str = "",
            allow_disruptive: bool = False) -> Cluster:
    """Connects to a running cluster. The default kubeconfig is $KUBECONFIG, or else ~/.kube/config.

    Args:
        context: the default is the current context of the kubeconfig.
        image: the name under which the nodes can pull `kubeproof/testpod`; see `kubeproof image push`.
        allow_disruptive: lets `cluster.faults` inject faults into this cluster.

    Raises:
        ValueError: the kubeconfig lacks the context, or refers to a file that cannot be read.
        Unreachable: the API server does not answer.

    Backends: remote
    """
    named = str(kubeconfig or os.environ.get("KUBECONFIG") or "~/.kube/config")
    paths = [Path(each).expanduser() for each in ([named] if kubeconfig else named.split(os.pathsep)) if each]
    # As kubectl: a list may name files that are not there.
    files = [(str(path), path.read_bytes()) for path in paths if len(paths) == 1 or path.exists()]

    def login(command: list[str], environment: dict[str, str]) -> bytes:
        return subprocess.run(command, env={**os.environ, **environment}, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, check=True).stdout

    cluster = Cluster(_kubeproof.Cluster.connect(files, context, lambda name: Path(name).read_bytes(), login, []),
                      kubeconfig=paths[0] if len(paths) == 1 else Path(named), image=image)
    cluster._context = context
    if allow_disruptive:
        if len(files) != 1:
            raise ValueError("allow_disruptive needs a single kubeconfig file")
        cluster._faults = RemoteFaults(cluster, Path(files[0][0]).absolute(), context)
    return cluster


def connect_store(*endpoints: str) -> Cluster:
    """Connects to a running etcd, without TLS.

    >>> kp.connect_store("127.0.0.1:2379").store.put("a", "1")

    Backends: remote
    """
    addresses = [each.removeprefix("http://") for each in endpoints]
    return Cluster(_kubeproof.Cluster.connect_store(addresses), endpoints=[f"http://{each}" for each in addresses])
