"""A cluster to test against: simulated, local processes, or remote."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from random import Random
from typing import Any, Callable, Optional, Sequence, Union

import _kubeproof

from .access import groups_of
from .base_workload import BaseWorkload
from .claim import Claim
from .consent import Consent
from .core import Core
from .default_config import DefaultConfig, kubeconfig_paths
from .errors import TimedOut
from .evidence import need_effect
from .history import History
from .injecting import Injecting
from .interruption import save_interrupted
from .kube import Kube
from .mistakes import refuse_uncalled
from .named_faults import flattened
from .pending import defer, defer_error, take_checks
from .remote_faults import RemoteFaults
from .run import Run, about
from .runner import Runner
from .store import Store
from .targets import Deployed

Nemesis = Callable[["Cluster", Random], None]


class Cluster(Injecting):
    """A Kubernetes cluster, or only its store. The fixture `cluster`, `simulate`, `start` and `connect` provide one.

    Every call returns when it has its result. All times are in seconds of the cluster's clock. In the simulator, time
    passes only while a call waits, so an hour takes seconds, and the same seed gives the same run.

    A cluster is closed at the end of its `with` block, or by `close()`.

    Attributes:
        namespace: the namespace of the calls and manifests that name none.
    """

    def __init__(self, cluster: _kubeproof.Cluster, *, kubeconfig: Optional[Path] = None, endpoints: Sequence[str] = (),
                 seed: int = 1, image: str = "", on_close: Callable[[], None] = lambda: None, context: str = ""):
        Core.__init__(self, cluster, kubeconfig, endpoints, seed, image)
        self._context = context
        self._on_close = on_close
        self._store: Optional[Store] = None
        self._last_run: Optional[Run] = None
        self._saves_interrupted_runs = True  # or else the pytest plugin does
        super().__init__(self)

    # ---- its parts ----

    @property
    def members(self) -> int:
        """The number of the store's members, or 1 if faults cannot reach them.

        Backends: sim, process, remote
        """
        members = sum(process.startswith("store-") for process in self.faults.processes) if self.has("faults") else 1
        return max(members, 1)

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

    def as_user(self, name: str = "", *, groups: Sequence[str] = (), token: str = "") -> Kube:
        """Returns a client of the API for another user. Without a name or a token, the client is anonymous.

        A denial, by `Forbidden` or by `can`, counts if the same request succeeds at another time of the test. Otherwise
        the test has no verdict, unless all of this holds:

        - The namespace, the user's ServiceAccount or Node, and the named object exist.
        - Each of the groups, or without groups the user, has a permission: a binding grants one that an access review
          confirms, or a request of the test has shown one. For a user without permissions of its own, pass
          `groups=["system:authenticated"]`. Beside groups, a user with the prefix `system:` needs a permission
          too, unless it is a ServiceAccount, a Node or a bootstrap token.
        - The call names its namespace, or no binding allows the request in another one.

        A remote cluster impersonates the user. If the server refuses or ignores that, a refused call raises
        `NoVerdict` instead of `Forbidden`, because the refusal says nothing about this user.

        >>> cluster.as_user("developer", groups=["developers"]).list("secrets")   # raises kp.Forbidden

        Backends: sim, process, remote
        """
        if isinstance(groups, str) or (groups and not name):
            raise ValueError('groups: expected a list, and the name of a user: as_user("dev", groups=["developers"])')
        return Kube(self, user=name, groups=groups_of(name, groups), token=token, anonymous=not name and not token,
                    namespace=self.namespace)

    # ---- many clients at once ----

    def run(self, workload: Union[str, BaseWorkload], *, on: Optional[Deployed] = None, clients: int = 5,
            seconds: float = 10, rate: float = 10, nemesis: Union[str, Nemesis, Sequence[Nemesis]] = (),
            seed: Optional[int] = None, timeout: Optional[float] = None, patience: Optional[float] = None) -> Run:
        """Runs a workload with concurrent clients while a nemesis injects faults, and returns the recorded history.

        On a real cluster, each client and each nemesis has its own thread. In the simulator they take turns, so that
        a seed always gives the same run.

        Args:
            workload: a `Workload`, or a name of `kubeproof history record` such as "queue". A named workload is
                compiled and much faster, and needs a named nemesis.
            on: the result of `stateful`, or a workload of `deploy`. The workload's `connect` gets its servers.
            clients: the number of concurrent clients.
            rate: the operations that each client begins per second, on average.
            nemesis: one or several of `kubeproof.nemesis`, functions of your own, or names such as
                "kill:leader,partition".
            seed: determines the choices of the clients and the nemeses. The default is the seed of the cluster.
            timeout: the seconds after which an operation has an unknown outcome, and its client connects again.
            patience: the final reads of a set, a queue or a log are repeated while something is missing, until nothing
                has arrived for so many seconds. The default is 10 for a store or the servers of `stateful`, and
                otherwise 120. If you pass it, the final reads of any workload are repeated while its
                check fails.

        A programming error in the workload or the nemesis ends the run, and is raised after the faults are undone.
        The exception's attribute `kubeproof_run` is then the `Run` so far. After Ctrl-C, that run is also saved, and
        the path of its report is printed.

        >>> run = cluster.run(workload=kp.workloads.register(keys=5), nemesis=kp.nemesis.kill("leader", every=5))
        >>> assert run.check(kp.linearizable()), run.explain()

        Backends: sim, process, remote
        """
        seed = self._seed if seed is None else seed
        self._is_in_run = True
        try:
            if isinstance(workload, str):
                if timeout is not None or patience is not None:
                    raise ValueError("a named workload has its own timeout and patience")
                if on is not None:
                    raise ValueError("on: a named workload uses the cluster's own store or API; subclass kp.workloads")
                self._last_run = self._run_named(workload, nemesis or "", clients, seconds, rate, seed)
            else:
                refuse_uncalled(workload, "workload")
                runner = Runner(self, workload, on, clients, rate, seed, timeout, patience)
                self._last_run = runner.run(flattened([nemesis]), seconds)
        except KeyboardInterrupt as interrupt:
            if self._saves_interrupted_runs and hasattr(interrupt, "kubeproof_run"):
                save_interrupted(interrupt.kubeproof_run)
            raise
        finally:
            self._is_in_run = False
        run = self._last_run

        def check() -> None:
            __tracebackhide__ = True
            latest, self._last_run = self._last_run, run  # the report of a failed test has its last run
            run._check_at_end_of_test()
            self._last_run = latest

        defer(run, check)
        return run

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

    # ---- its end ----

    def close(self) -> None:
        """Undoes open faults, and stops the cluster and its programs. A remote cluster keeps running.

        Backends: sim, process, remote
        """
        if error := self._close(take_checks(self)):
            defer_error(error)

    def _close(self, check: Callable[[], Optional[Exception]]) -> Optional[Exception]:
        """Returns the error of the pending checks, which need the cluster."""
        error = None
        if self._open is not None:
            try:
                with self._cleanups:
                    for program in self._programs:
                        self._cleanups.callback(program._close)
                    error = check()
                    if self._faults is not None and self.backend != "sim":
                        self._faults._stop_all()
            finally:
                self._client = self._store = self._faults = self._open = None  # type: ignore[assignment]
                self._programs = []
                self._on_close()
        return error

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, failure: Any, *_: Any) -> None:
        checks = take_checks(self)
        if error := self._close(checks if failure is None else lambda: None):
            raise error

    def __repr__(self) -> str:
        return f"<Cluster: {self.server}>" if self._open else "<Cluster: closed>"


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

    In a test that already has a cluster, the default is that cluster, unless you name a context.

    Args:
        context: the default is the current context of the kubeconfig.
        image: the name under which the nodes can pull `kubeproof/testpod`; see `kubeproof image push`.
        allow_disruptive: lets `cluster.faults` inject faults into this cluster, and lets calls change or delete objects
            that this process did not create. Without it, such a call raises `NoVerdict`.

    Raises:
        ValueError: the kubeconfig lacks the context, or refers to a file that cannot be read.
        Unreachable: the API server does not answer.

    Backends: remote
    """
    default = DefaultConfig.current
    if default and default.has_cluster and not (kubeconfig or context):
        kubeconfig = default.file if os.environ.get("KUBECONFIG") == str(default.file) else None
    return connect_by(kubeconfig_paths(kubeconfig), context, image, allow_disruptive)


def connect_by(paths: list[Path], context: str, image: str, allow_disruptive: bool) -> Cluster:
    """Connects with the merged content of these kubeconfigs."""
    # As kubectl: a list may name files that are not there.
    files = [(str(path), path.read_bytes()) for path in paths if len(paths) == 1 or path.exists()]

    def login(command: list[str], environment: dict[str, str]) -> bytes:
        return subprocess.run(command, env={**os.environ, **environment}, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, check=True).stdout

    cluster = Cluster(_kubeproof.Cluster.connect(files, context, lambda name: Path(name).read_bytes(), login, []),
                      kubeconfig=Path(os.pathsep.join(map(str, paths))), image=image, context=context)
    if allow_disruptive:
        if len(files) != 1:
            raise ValueError("allow_disruptive needs a single kubeconfig file")
        cluster._faults = RemoteFaults(cluster, Path(files[0][0]).absolute(), context)
    else:
        cluster._consent = Consent(cluster.request, cluster._resources)
    return cluster


def connect_store(*endpoints: str) -> Cluster:
    """Connects to a running etcd, without TLS.

    >>> kp.connect_store("127.0.0.1:2379").store.put("a", "1")

    Backends: remote
    """
    addresses = [each.removeprefix("http://") for each in endpoints]
    return Cluster(_kubeproof.Cluster.connect_store(addresses), endpoints=[f"http://{each}" for each in addresses])
