"""A cluster to test against: simulated, local processes, or remote."""

from __future__ import annotations

import os
import subprocess
from collections import deque
from datetime import datetime, timezone
from pathlib import Path
from typing import Any, Callable, Mapping, Optional, Sequence, TypeVar, Union

import _kubeproof

from .errors import Error, TimedOut, Unsupported
from .evidence import Tally
from .faults import Faults
from .history import History
from .kube import Kube
from .mistakes import refuse_uncalled
from .nemesis import Nemesis, mix
from .program import Program
from .remote_faults import RemoteFaults
from .run import Run, about
from .runner import Runner
from .store import Store
from .turn import Turn
from .verbs import Verbs
from .worker import Worker
from .workload import Workload

T = TypeVar("T")

# Longer than any client waits for an answer.
_ANSWER_BUDGET = 60.0


class Cluster(Verbs):
    """A Kubernetes, or a store alone, and all that a test does with it. Made by `simulate`, `start` and `connect`.

    Calls are plain and sequential. In a simulated cluster time passes only while one of them waits, and costs nothing:
    an hour is over in seconds, and the same seed gives the same run. All times are seconds of the cluster's own.

    A cluster ends with its `with` block, or with `close()`.
    """

    def __init__(self, cluster: _kubeproof.Cluster, *, kubeconfig: Optional[Path] = None, endpoints: Sequence[str] = (),
                 seed: int = 1, image: str = "", on_close: Callable[[], None] = lambda: None):
        self._open = cluster
        self._backend = cluster.backend
        self._kubeconfig = kubeconfig
        self._endpoints = list(endpoints)
        self._seed = seed
        self._image = image or "kubeproof/testpod:latest"
        self._on_close = on_close
        self._store: Optional[Store] = None
        self._faults: Optional[Faults] = None
        self._api_faults = False  # whether they reach the components
        self._containers = ""  # "real", "simulated", or "" if the host decides
        self._programs: list[Program] = []
        self._last_run: Optional[Run] = None
        self._deferred: deque[Callable[[], None]] = deque()
        self._start = cluster.now
        super().__init__(self)

    # ---- what it is ----

    @property
    def backend(self) -> str:
        """"sim", "process" or "remote"."""
        return self._backend

    @property
    def server(self) -> str:
        """Whose server answers, with its version."""
        return self._held.server

    @property
    def _held(self) -> _kubeproof.Cluster:
        if self._open is None:
            raise Error("this cluster is closed")
        return self._open

    @property
    def recipe(self) -> str:
        """How to get this cluster again, as arguments of pytest."""
        return self._held.recipe

    @property
    def kubeconfig(self) -> Path:
        """The file by which kubectl, python3-kubernetes and others reach it. `Unsupported` for a simulated one.

        >>> kubernetes.config.load_kube_config(str(cluster.kubeconfig))
        """
        if self._kubeconfig is None:
            raise Unsupported("a store has `endpoints`, and no kubeconfig" if self._endpoints else
                              "a simulated cluster has no address for other programs; use kubeproof.start(), the "
                              'marker kubeproof(backend="process"), or --kubeproof-backend process')
        return self._kubeconfig

    @property
    def endpoints(self) -> list[str]:
        """Where etcdctl, curl and your own program reach the store while it is being broken: a URL for each member.
        `Unsupported` for a simulated one.

        >>> with kp.start_store() as cluster:
        ...     program = subprocess.Popen(["my-program", "--etcd", ",".join(cluster.endpoints)])
        ...     cluster.faults.kill(cluster.faults.leader)
        """
        if not self._endpoints:
            raise Unsupported(f"a store of the back end '{self.backend}' has no address for other programs; one of "
                              "kubeproof.start_store() has")
        return list(self._endpoints)

    @property
    def image(self) -> str:
        """For pods of tests: an image that runs until it is stopped, by the name under which the nodes can get it.

        >>> cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
        ...                 "spec": {"containers": [{"name": "c", "image": cluster.image}]}})
        """
        return self._image

    @property
    def nodes(self) -> int:
        """How many kubelets it has."""
        return self._held.nodes

    @property
    def members(self) -> int:
        """Of the store, as far as they can be broken; else 1."""
        members = sum(process.startswith("store-") for process in self.faults.processes) if self.has("faults") else 1
        return max(members, 1)

    def has(self, capability: str) -> bool:
        """Whether it offers something: "apiserver", "store", "faults", "fast-time", "identities" ..."""
        return self._held.has(capability)

    # ---- its parts ----

    @property
    def store(self) -> Store:
        """The store behind the apiserver, through any of its members. `Unsupported` where it is not reachable."""
        if self._store is None:
            self._store = Store(self, _kubeproof.Store(self._held, -1, False))
        return self._store

    def store_member(self, index: int) -> Store:
        """The store through one member and no other, counted from 0."""
        return Store(self, _kubeproof.Store(self._held, index, True))

    def store_client(self, number: int = 0) -> Store:
        """A client of its own. Clients of different numbers begin at different members; each goes to the next one when
        its member is silent."""
        return Store(self, _kubeproof.Store(self._held, number % self.members, False))

    @property
    def faults(self) -> Faults:
        """What can be broken. `Unsupported` where nothing may be."""
        if self._faults is None:
            self._faults = Faults(self, _kubeproof.Faults(self._held))
        return self._faults

    def as_user(self, name: str = "", *, groups: Sequence[str] = (), token: str = "") -> Kube:
        """The API as somebody else sees it; without a name or a token, as an anonymous one does.

        >>> cluster.as_user("ann", groups=["developers"]).list("secrets")   # kubeproof.errors.Forbidden
        """
        return Kube(self, user=name, groups=groups, token=token, anonymous=not name and not token,
                    namespace=self.namespace)

    # ---- time ----

    @property
    def now(self) -> float:
        """Seconds since this object was made."""
        return self._held.now - self._start

    def sleep(self, seconds: float) -> None:
        """Lets the cluster run for so long."""
        turn, worker = Turn.current(), Worker.current()
        if turn is not None:
            turn.give_up(lambda wake: self._held.when_passed(seconds, wake))
        elif worker is not None:
            worker.sleep(seconds)
        else:
            self._held.run_for(seconds)

    @property
    def date(self) -> datetime:
        """The cluster's date and time, in UTC. A simulated one begins on 1 January 2025."""
        return datetime.fromtimestamp(self._held.wall, timezone.utc)

    def skip_time(self, seconds: float) -> None:
        """Sets the `date` of a simulated cluster ahead, which takes no time. `Unsupported` for other clusters.

        Controllers restart, and do what is due by then: a CronJob starts one Job for the last time that it missed, and
        finished Jobs reach their time to live. What is measured as a duration, such as a container's run time or the
        silence of a node, does not get older, and `now` stays as it is.

        >>> cluster.skip_time(7 * 24 * 3600)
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

    def run(self, *, workload: Union[str, Workload], clients: int = 5, seconds: float = 10, rate: float = 10,
            nemesis: Union[str, Nemesis, Sequence[Nemesis]] = (), seed: Optional[int] = None) -> Run:
        """Runs a workload with concurrent clients while a nemesis injects faults, and returns the recorded history.

        On a real cluster, each client and each nemesis has its own thread. In the simulator they take turns, so that
        a seed always gives the same run.

        Args:
            workload: a `Workload`, or a name of `kubeproof run` such as "queue". A named workload is compiled and
                much faster, and needs a named nemesis.
            clients: the number of concurrent clients.
            rate: the operations that each client begins per second, on average.
            nemesis: one or several of `kubeproof.nemesis`, functions of your own, or names such as
                "kill:leader,partition".
            seed: decides the choices of the clients and the nemeses. The default is the seed of the cluster.

        A programming error in the workload or the nemesis ends the run, and is raised after the faults are undone.

        >>> run = cluster.run(workload=kp.workloads.register(keys=5), nemesis=kp.nemesis.kill("leader", every=5))
        >>> assert run.check(kp.linearizable()), run.explain()

        Backends: sim, process, remote
        """
        seed = self._seed if seed is None else seed
        if isinstance(workload, str):
            name = nemesis or ""
            if not isinstance(name, str):
                raise ValueError("a workload by name has a nemesis by name: nemesis='kill:leader:every=5s'")
            history, checkers, recovered, idle = _kubeproof.run(self._held, workload, name, clients, seconds,
                                                                rate * clients, seed)
            if not recovered:
                raise TimedOut("the cluster did not recover from its faults")
            self._last_run = Run(History._of(history), seed, checkers, about(self, workload, clients),
                                 gaps=[f"the fault {fault} never took effect" for fault in idle])
        else:
            refuse_uncalled(workload, "workload")
            self._last_run = Runner(self, workload, clients, rate, seed).run(mix(nemesis), seconds)
        return self._last_run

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

    def _note_write(self, method: str, path: str) -> None:
        """The changes that a nemesis makes through the API show in the history of its run."""
        tally = Tally.current()
        if tally is not None and method != "GET":
            tally.note(method.lower())
            self.faults._report(f"{method.lower()} {'/'.join(path.split('/')[-2:])}")

    # ---- its end ----

    def close(self) -> None:
        """Ends a cluster that was started here; forgets one that was not."""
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
    """Starts a cluster in the simulator: every component as it is, on simulated networks, disks and clocks.

    Args:
        nodes: kubelets, with scripted containers.
        members: of the Raft store.
        seed: decides everything that is left to chance. The same one gives the same run.
        managers: schedulers and controller managers each, with leader election when more than one.
        store_only: the store alone: an etcd, started in no time.
        tls: real TLS on every connection; one such cluster at a time.
        api_faults: the components reach the API server through a proxy, so that API faults can hit them.

    >>> with kp.simulate(nodes=2) as cluster: cluster.list("nodes").names
    ['node-1', 'node-2']
    """
    cluster = Cluster(_kubeproof.Cluster.simulate(
        seed=seed, members=members, apiservers=apiservers, nodes=nodes, managers=managers, store_only=store_only,
        tls=tls, api_faults=api_faults), seed=seed)
    cluster._api_faults = api_faults
    return cluster


def connect(kubeconfig: Union[str, Path, None] = None, *, context: str = "", image: str = "",
            allow_disruptive: bool = False) -> Cluster:
    """A cluster that runs elsewhere, by a kubeconfig file (those of $KUBECONFIG, else ~/.kube/config).

    Args:
        image: where its nodes get `kubeproof/testpod`, when not by this name; `kubeproof image push` brings it there.
        allow_disruptive: lets `cluster.faults` inject faults into this cluster.

    Raises:
        ValueError: the file names no such context, or something that cannot be read.
        Unreachable: the server does not answer.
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
    """A store that runs already, a stock etcd say: `connect_store("127.0.0.1:2379")`. Cleartext."""
    addresses = [each.removeprefix("http://") for each in endpoints]
    return Cluster(_kubeproof.Cluster.connect_store(addresses), endpoints=[f"http://{each}" for each in addresses])
