"""A cluster, and how its time passes."""

# mypy: disable-error-code="no-any-return"
# The process returns what the signatures say.

from __future__ import annotations

import threading
import time
import weakref
from typing import Any, Callable, Optional

from .held import Awaited, Held, seconds_of, seed_of, text_of
from .session import Function, current
from .transports import core_environment


class Cluster(Held):
    """A cluster of any back end."""

    backend = ""

    def __init__(self, method: str, *arguments: Any):
        super().__init__(current.get())
        self._turns: dict[int, tuple[Optional[Awaited], Callable[[bool], None]]] = {}
        self._wake = Function(self._session, _waking(weakref.ref(self)))
        self._now: Optional[float]
        self.backend, self._now = self._ask(method, *arguments)

    @staticmethod
    def simulate(*, seed: int, members: int, apiservers: int, nodes: int, managers: int, store_only: bool,
                 tls: bool, api_faults: bool) -> Cluster:
        """See kubeproof.simulate."""
        return Cluster("cluster.simulate", seed_of(seed), members, apiservers, nodes, managers, store_only, tls,
                       api_faults)

    @staticmethod
    def connect(kubeconfigs: list[tuple[str, bytes]], context: str, read: Callable[[str], bytes],
                run: Callable[[list[str], dict[str, str]], bytes], store_endpoints: list[str]) -> Cluster:
        """`read` gives the files that a kubeconfig names, `run` the output of a program that logs in."""
        def bytes_of(function: Callable[..., bytes]) -> Callable[..., tuple[str, str]]:
            def call(*arguments: Any) -> tuple[str, str]:
                try:
                    return text_of(function(*arguments)), ""
                except Exception as error:  # pylint: disable=broad-except  # part of a message
                    return "", str(error) or type(error).__name__
            return call

        reader, runner = Function(current.get(), bytes_of(read)), Function(current.get(), bytes_of(run))
        return Cluster("cluster.connect", [(path, text_of(content)) for path, content in kubeconfigs], context,
                       reader.number, runner.number, store_endpoints)

    @staticmethod
    def reach(kubeconfig: str, context: str) -> Cluster:
        """Returns a connection that logs in by itself, and does so again when its credentials expire.

        The connection and the guards of its faults see the environment variables that this process has now.
        """
        session = current.get()
        if session.transport.name == "socket":  # the module shares them
            session.ask("set_environment", [[text_of(part) for part in pair] for pair in core_environment().items()])
        return Cluster("cluster.reach", kubeconfig, context)

    @staticmethod
    def connect_store(endpoints: list[str]) -> Cluster:
        """A running store."""
        return Cluster("cluster.connect_store", endpoints)

    @staticmethod
    def connect_control(socket: str) -> Cluster:
        """That of a `kubeproof up --control`."""
        return Cluster("cluster.connect_control", socket)

    def survey(self, pod_patch: Optional[dict[str, Any]]) -> list[str]:
        """Returns the fields of kubeproof.guest.Survey."""
        return self._ask("cluster.survey", pod_patch)

    def hold_lease(self, mark: str) -> None:
        """Renews the Lease of this run from now on, also between requests."""
        self._ask("cluster.hold_lease", mark)

    def end_lease(self, mark: str, *, delete: bool) -> None:
        """Stops renewing it."""
        self._ask("cluster.end_lease", mark, delete)

    def run_for(self, seconds: float) -> None:
        """Lets time pass."""
        if self.backend == "sim":
            self._now = self._ask("cluster.run_for", seconds_of(seconds), runs=True)
            return
        if seconds_of(seconds) < 0:
            raise ValueError("the duration must not be negative")
        self._session.flush()
        time.sleep(min(seconds, 1e9))

    def skip_time(self, seconds: float) -> None:
        """Sets the date ahead."""
        self._ask("cluster.skip_time", seconds_of(seconds), runs=True)

    def run_until(self, awaited: Awaited, seconds: float) -> bool:
        """Lets time pass until something is ready; False if it was not within so many seconds."""
        if awaited.outcomes:  # of a wait that was interrupted
            return True
        if self.backend != "sim":
            return self._wait_for_notification(awaited, seconds)
        outcome, self._now = self._ask("cluster.run_until", awaited.number, seconds_of(seconds), runs=True)
        if outcome is not None:
            awaited.arrive(outcome)
        return outcome is not None

    def _wait_for_notification(self, awaited: Awaited, seconds: float) -> bool:
        """A real cluster runs by itself, so other threads can use it meanwhile."""
        arrived = threading.Lock()
        arrived.acquire()

        def receive(outcome: Optional[list[Any]]) -> None:
            if outcome is not None:
                awaited.arrive(outcome)
            arrived.release()

        turn = self._session.new_number()
        self._session.notifications.expect(turn, receive)
        self._session.ask("cluster.when_ready", awaited.number, self.number, seconds_of(seconds), 0, turn)
        arrived.acquire()
        if not awaited.outcomes:
            self._session.ask("version")  # raises if the core has gone
        return bool(awaited.outcomes)

    def when_ready(self, awaited: Awaited, seconds: float, wake: Callable[[bool], None]) -> None:
        """Has `wake` called with the result of `run_until`, by the one that is under way."""
        turn = self._session.new_number()
        self._turns[turn] = awaited, wake
        self._session.tell_text(f'[0,"cluster.when_ready",{awaited.number},{self.number},{seconds_of(seconds)},'
                                f'{self._wake.number},{turn}]')

    def when_passed(self, seconds: float, wake: Callable[[bool], None]) -> None:
        """The same after so many seconds."""
        turn = self._session.new_number()
        self._turns[turn] = None, wake
        self._session.tell_text(f'[0,"cluster.when_passed",{turn},{self.number},{seconds_of(seconds)},'
                                f'{self._wake.number}]')

    def woken(self, turn: int, outcome: Optional[list[Any]], now: float) -> None:
        """What one of the last two waited for is there, or its time is over."""
        self._now = now
        awaited, wake = self._turns.pop(turn)
        if awaited is not None and outcome is not None:
            awaited.arrive(outcome)
        wake(outcome is not None)

    def changed(self) -> None:
        """Time may have passed."""
        self._now = None

    @property
    def now(self) -> float:
        """Simulated time passes only while the cluster runs, so it is not asked for twice. Otherwise this is the clock
        that the other process reads as well."""
        if self.backend != "sim":
            return time.monotonic()
        if self._now is None:
            self._now = self._ask("cluster.now")
        return self._now

    @property
    def wall(self) -> float:
        """The cluster's calendar, in seconds since 1970."""
        return self._ask("cluster.wall")

    @property
    def nodes(self) -> int:
        """How many there are."""
        return self._ask("cluster.nodes")

    @property
    def server(self) -> str:
        """Its name and version."""
        try:
            return self._ask("cluster.server", runs=self.backend == "sim")
        finally:
            self.changed()

    @property
    def recipe(self) -> str:
        """How to get this cluster again."""
        return self._ask("cluster.recipe")

    def has(self, capability: str) -> bool:
        """See fixtures/backends/cluster/cluster.h."""
        return self._ask("cluster.has", capability)

    def start_agents(self) -> bool:
        """Starts the agents of a cluster of local processes. Returns whether they are ready."""
        return self._ask("cluster.start_agents")

    def describe_injection(self, experiment: dict[str, Any]) -> dict[str, Any]:
        """See core/injections.cc, also for the next two."""
        return self._ask("cluster.describe_injection", experiment)

    def check_injection(self, experiment: dict[str, Any]) -> None:
        """Raises if this cluster cannot inject the experiment's fault."""
        self._ask("cluster.check_injection", experiment)

    def plan_injection(self, experiment: dict[str, Any]) -> None:
        """Also raises if the fault would exceed the limits of a user's cluster."""
        self._ask("cluster.plan_injection", experiment)

    def experiment_needs(self, experiment: dict[str, Any]) -> tuple[bool, list[str]]:
        """Returns whether it needs agents, and the targets of its API faults."""
        return self._ask("cluster.experiment_needs", experiment)

    def play_experiment(self, experiment: dict[str, Any], seed: int, kubeconfig: str, program_kubeconfig: str) -> str:
        """Runs it, and returns the text of results.json."""
        try:
            return self._ask("cluster.play_experiment", experiment, seed_of(seed), kubeconfig, program_kubeconfig,
                             runs=self.backend == "sim")
        finally:
            self.changed()


def _waking(cluster: weakref.ref[Cluster]) -> Callable[..., None]:
    """Without keeping it."""
    def wake(turn: int, outcome: Optional[list[Any]], now: float) -> None:
        here = cluster()
        if here is not None:
            here.woken(turn, outcome, now)
    return wake


class ClusterClient(Held):
    """A client of a cluster."""

    def __init__(self, method: str, cluster: Cluster, *arguments: Any):
        super().__init__(cluster._session)
        self._cluster = cluster
        self._ask(method, cluster.number, *arguments)

    def _ask(self, method: str, *arguments: Any, runs: bool = False) -> Any:
        try:
            return super()._ask(method, *arguments, runs=runs and self._cluster.backend == "sim")
        finally:
            self._cluster.changed()
