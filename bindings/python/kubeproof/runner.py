"""Drives a run: the clients and nemeses, in turns on a simulated cluster and in threads on a real one."""

from __future__ import annotations

import threading
from functools import partial
from random import Random
from typing import TYPE_CHECKING, Any, Callable, Sequence

from .client_loop import ClientLoop
from .errors import NoEffect
from .evidence import Tally
from .mistakes import name_of, refuse_other_signature, refuse_unrun
from .nemesis import Nemesis
from .recorder import Recorder
from .run import Run, about
from .turn import Turn
from .worker import Worker
from .workload import Workload, close_event_loop, refusing_asyncio, resolve

if TYPE_CHECKING:
    from .cluster import Cluster

# After the end of a run, for the calls that are still in progress.
_PATIENCE = 60.0
# The same after an error, when their outcomes no longer matter.
_PATIENCE_AFTER_ERROR = 5.0


class Runner:
    """One run, from the workload's setup to its last operations. The faults are undone whatever happens."""

    def __init__(self, cluster: Cluster, workload: Workload, clients: int, rate: float, seed: int):
        if clients < 1 or rate <= 0:
            raise ValueError("clients and rate must be greater than 0")
        self._cluster, self._workload, self._clients, self._rate, self._seed = cluster, workload, clients, rate, seed
        self._simulated = cluster.backend == "sim"
        self._errors: list[BaseException] = []
        self._over = threading.Event()  # a thread has failed, or there is nothing more to record
        self._finished: list[int] = []
        self._tallies: list[Tally] = []

    def run(self, nemeses: Sequence[Nemesis], seconds: float) -> Run:
        """Returns what was recorded."""
        cluster = self._cluster
        for nemesis in nemeses:
            refuse_other_signature(nemesis, "nemesis", "cluster, random")
        self._tallies = [Tally(name_of(nemesis)) for nemesis in nemeses]
        try:
            with refusing_asyncio(self._simulated):
                resolve(self._workload.setup(cluster))
                for nemesis in nemeses:
                    getattr(nemesis, "check", lambda cluster: None)(cluster)
                self._recorder = Recorder(lambda: cluster.now)
                loops = [ClientLoop(cluster, self._workload, self._recorder, each) for each in range(self._clients)]
                self._load(loops, nemeses, seconds)
                # The last operations get process numbers that no client can have reached.
                last = ClientLoop(cluster, self._workload, self._recorder, 0)
                failed = last.finish(self._workload.final(cluster), self._clients * (len(self._recorder) + 1))
        finally:
            close_event_loop()
        gaps = [gap for tally in self._tallies for gap in tally.gaps()]
        gaps += [f"the final {function} never succeeded" for function in dict.fromkeys(failed)]
        gaps += [f"the nemesis {name_of(nemesis)} has no target, so it hit the cluster's store, while the test "
                 "connects to pods (pass kp.pods(...), or \"one\" if you mean the store)"
                 for nemesis in nemeses if getattr(nemesis, "has_default_target", False) and cluster._listeners]
        gaps += [f"a client could not connect ({loop.connection_error})" for loop in loops
                 if loop.connection_error and not loop.has_connected][:1]
        notes = [f"a client could not connect: {loop.connection_error}" for loop in loops if loop.connection_error]
        checkers = [self._workload.checker] if self._workload.checker else []
        return Run(self._recorder.history(), self._seed, checkers,
                   about(cluster, type(self._workload).__name__, self._clients), gaps=gaps, notes=notes[:1],
                   workload=self._workload)

    def _load(self, loops: list[ClientLoop], nemeses: Sequence[Nemesis], seconds: float) -> None:
        cluster = self._cluster
        start = cluster.now
        clients = [self._task(partial(self._work, loop, number, start, start + seconds))
                   for number, loop in enumerate(loops)]
        breakers = [self._task(partial(self._break, index, nemesis)) for index, nemesis in enumerate(nemeses)]
        if nemeses:
            cluster.faults._refuse_held_process_faults("a run with a nemesis")
            cluster.faults.draw_by(self._seed)
            cluster.faults._recorder = self._recorder.fault
        try:
            for task in clients + breakers:
                task.start()
            self._sleep_until(start + seconds)
            self._end(breakers, _PATIENCE)
            self._heal(nemeses)
            if self._simulated:
                cluster.eventually(lambda: len(self._finished) == self._clients, within=_PATIENCE,
                                   what="the end of all operations")
            self._end(clients, _PATIENCE)
            self._recorder.give_up(f"no response within {_PATIENCE:g} s after the end of the run")
            self._raise_error()
        except BaseException:
            self._end(clients + breakers, _PATIENCE_AFTER_ERROR)
            self._heal(nemeses)
            raise

    def _task(self, body: Callable[[], None]) -> Any:
        return Turn(body) if self._simulated else Worker(body, self._on_error)

    def _on_error(self, error: BaseException) -> None:
        self._errors.append(error)
        self._over.set()

    def _raise_error(self) -> None:
        if self._errors:
            raise self._errors[0]

    def _sleep_until(self, end: float) -> None:
        if self._simulated:
            self._cluster._serve_turns_until(end)
        else:
            self._over.wait(min(end - self._cluster.now, threading.TIMEOUT_MAX))
            self._raise_error()

    def _end(self, tasks: Sequence[Any], patience: float) -> None:
        for task in tasks:
            task.end()
        deadline = self._cluster.now + patience
        for task in () if self._simulated else tasks:
            task.join(deadline - self._cluster.now)

    def _heal(self, nemeses: Sequence[Nemesis]) -> None:
        if nemeses:
            self._cluster.faults._end_run()

    def _work(self, loop: ClientLoop, number: int, start: float, end: float) -> None:
        with refusing_asyncio(self._simulated):
            loop.work(Random(f"{self._seed}/client/{number}"), self._clients, self._rate, start, end)
        self._finished.append(number)
        if len(self._finished) == self._clients:
            self._after_last_operation()

    def _after_last_operation(self) -> None:
        """From now on, only the final operations could show the effect of a fault."""
        if type(self._workload).final is not Workload.final and self._tallies:
            return
        for tally in self._tallies:
            tally.came_late = not tally.has_begun
        if not any(tally.came_late for tally in self._tallies):
            self._over.set()

    def _break(self, index: int, nemesis: Nemesis) -> None:
        cluster, tally = self._cluster, self._tallies[index]
        random = Random(f"{self._seed}/nemesis/{index}")
        tally.adopt_thread()
        while True:
            before, count = cluster.now, tally.count
            try:
                refuse_unrun(nemesis(cluster, random), nemesis)
            except NoEffect:  # the tally has it
                cluster.sleep(0.1)
            if cluster.now == before:
                raise ValueError("a nemesis must wait: cluster.sleep(5)")
            if tally.count == count:  # it has done something that kubeproof cannot see
                tally.note(name_of(nemesis))
                self._recorder.fault(f"nemesis {name_of(nemesis)}")
            if not self._simulated:
                cluster.sleep(0)  # ends a nemesis that only waits by other means
