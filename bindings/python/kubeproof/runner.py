"""Drives a run: the clients and nemeses, in turns on a simulated cluster and in threads on a real one."""

from __future__ import annotations

import threading
from contextlib import suppress
from functools import partial
from random import Random
from typing import Any, Callable, Optional, Sequence

from .awaitables import close_event_loop, refusing_asyncio, resolve
from .base_workload import BaseWorkload
from .claim import Claim
from .client_loop import ClientLoop
from .connector import Connector
from .errors import Error, NoEffect
from .evidence import Tally, limit_if_idle_under_faults
from .final_reads import FinalReads
from .injecting import Injecting
from .mistakes import name_of, refuse_other_signature, refuse_unrun
from .named_faults import AnyNemesis
from .kill_timing import describe_timing
from .recorder import Recorder
from .recovery import Recovery
from .run import Run, about
from .targets import Deployed
from .turn import Turn
from .worker import Worker

# After the end of a run, for the calls that are still in progress.
_PATIENCE = 60.0
# The same after an error, when their outcomes no longer matter.
_PATIENCE_AFTER_ERROR = 5.0


class Runner:
    """One run, from the workload's setup to its last operations. The faults are undone whatever happens."""

    def __init__(self, cluster: Injecting, workload: BaseWorkload, on: Optional[Deployed], clients: int, rate: float,
                 seed: int, timeout: Optional[float], patience: Optional[float]):
        if clients < 1 or rate <= 0:
            raise ValueError("clients and rate must be greater than 0")
        if (timeout is not None and timeout <= 0) or (patience is not None and patience < 0):
            raise ValueError("timeout must be greater than 0, and patience must not be negative")
        self._timeout, self._patience = timeout, patience
        self._connector = Connector(cluster, workload, on, clients)
        self._cluster, self._workload, self._clients, self._rate, self._seed = cluster, workload, clients, rate, seed
        self._simulated = cluster.backend == "sim"
        self._errors: list[BaseException] = []
        self._over = threading.Event()  # a thread has failed, or there is nothing more to record
        self._finished: list[int] = []
        self._tallies: list[Tally] = []
        self._evidence = Claim("the run has tested the system")

    def run(self, nemeses: Sequence[AnyNemesis], seconds: float) -> Run:
        """Returns what was recorded."""
        cluster = self._cluster
        for nemesis in nemeses:
            refuse_other_signature(nemesis, "nemesis", "cluster, random")
        self._tallies = [Tally(name_of(nemesis)) for nemesis in nemeses]
        try:
            with refusing_asyncio(self._simulated):
                resolve(self._workload.setup(cluster))
                self._connector.prepare()
                for nemesis in nemeses:
                    getattr(nemesis, "check", lambda cluster: None)(cluster)
                return self._record(nemeses, seconds)
        finally:
            close_event_loop()

    def _record(self, nemeses: Sequence[AnyNemesis], seconds: float) -> Run:
        cluster = self._cluster
        self._recorder = Recorder(lambda: cluster.now)
        self._recovery = Recovery(cluster)
        self._earlier_logs = cluster._log_keeper.begin()
        loops = self._loops()
        try:
            self._load(loops, nemeses, seconds)
            before_final = len(self._recorder)
            self._finish(bool(nemeses), loops[0])
        except BaseException as error:
            with suppress(Error):  # the core may be what has failed
                self._recorder.give_up("the run ended early")
                cluster._last_run = self._result(loops, ": ".join(filter(None, [type(error).__name__, str(error)])))
                setattr(error, "kubeproof_run", cluster._last_run)
            raise
        for tally in self._tallies:
            tally.testify(self._evidence)
        for nemesis in nemeses:
            if getattr(nemesis, "has_default_target", False) and cluster._listeners:
                self._evidence.doubt(f"the nemesis {name_of(nemesis)} has no target, so it hit the cluster's store, "
                                     'while the test connects to pods (pass kp.pods(...), or "one" if you mean the '
                                     "store)")
        for loop in [loop for loop in loops if loop.connection_error and not loop.has_connected][:1]:
            self._evidence.doubt(f"a client could not connect ({loop.connection_error})")
        run = self._result(loops)
        limit_if_idle_under_faults(run._evidence, list(run.history)[:before_final])
        return run

    def _loops(self) -> list[ClientLoop]:
        return [ClientLoop(self._cluster, self._workload, self._connector, self._recorder, each, self._timeout)
                for each in range(self._clients)]

    def _result(self, loops: list[ClientLoop], aborted: str = "") -> Run:
        notes = [f"a client could not connect: {loop.connection_error}" for loop in loops if loop.connection_error]
        notes = [*notes[:1], self._connector.exits(), *(loss for tally in self._tallies for loss in tally.losses)]
        notes += [f"{name} was not synced before the run" for name in self._connector.unsynced]
        notes += [*self._connector.client_pod_notes(), *self._recovery.notes]
        history = self._recorder.history()
        if self._recovery.has_application:
            notes.append(describe_timing(history, self._evidence))
        own_logs, keeper = self._connector.logs(), self._cluster._log_keeper
        checkers = [self._workload.checker] if self._workload.checker else []
        return Run(history, self._seed, checkers,
                   about(self._cluster, type(self._workload).__name__, self._clients), evidence=self._evidence,
                   notes=list(filter(None, notes)), workload=self._workload,
                   aborted=aborted, servers=self._connector.server_names,
                   logs={**keeper.logs(own_logs, self._earlier_logs), **own_logs}, events=keeper.events(),
                   recovery=self._recovery)

    def _finish(self, had_faults: bool, worked: ClientLoop) -> None:
        final_reads = FinalReads(self._cluster, self._workload, self._loops(), self._recorder)
        has_final = type(self._workload).final is not BaseWorkload.final
        stops = self._cluster.faults._take_late_stops() if had_faults else []
        if had_faults and has_final:
            self._recovery.await_pods([injection.hurry for injection, _, _ in stops if injection.hurry])
        for _, words, had_effect in stops:
            self._recorder.fault(words, had_effect)
        try:
            # Without its pods, or with a client that is still in a call, there is nothing to go on with.
            if self._recovery.has_application and self._recovery.seconds is not None and 0 in self._finished:
                final_reads.await_stalled(worked, self._recovery, self._patience)
            final_reads.perform(self._recovery, self._patience)
        finally:
            final_reads.close()
        for failure in self._recovery.failures:
            self._evidence.refute(failure)
        for op, numbers in final_reads.given_up:
            exits = self._connector.exits()
            self._evidence.doubt(f"the final {op.f} never succeeded for client{'s' * (len(numbers) > 1)} "
                                 + ", ".join(map(str, numbers)) + f" ({exits})" * bool(exits))

    def _load(self, loops: list[ClientLoop], nemeses: Sequence[AnyNemesis], seconds: float) -> None:
        cluster = self._cluster
        start = cluster.now
        clients = [self._task(partial(self._work, loop, number, start, start + seconds))
                   for number, loop in enumerate(loops)]
        breakers = [self._task(partial(self._break, index, nemesis)) for index, nemesis in enumerate(nemeses)]
        if nemeses:
            cluster.faults._refuse_held_process_faults("a run with a nemesis")
            cluster.faults.draw_by(self._seed)
            cluster.faults._take_late_stops()
            cluster.faults._recorder = self._recorder.fault
        try:
            for task in clients + breakers:
                task.start()
            self._sleep_until(start + seconds)
            self._end(breakers, _PATIENCE)
            self._heal(nemeses)
            self._recovery.begin(bool(nemeses))
            if self._simulated:
                cluster.eventually(lambda: len(self._finished) == self._clients, within=_PATIENCE,
                                   what="the end of all operations")
            else:
                self._join(clients)
            self._raise_error()
            self._recorder.give_up(f"no response within {_PATIENCE:g} s after the end of the run")
            self._end(clients, _PATIENCE_AFTER_ERROR)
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

    def _join(self, clients: Sequence[Worker]) -> None:
        """Lets the operations in progress finish. `_end` would unwind those that wait in a call of the cluster."""
        deadline = self._cluster.now + _PATIENCE
        for client in clients:
            while not client.join(0.05) and not self._errors and self._cluster.now < deadline:
                pass

    def _end(self, tasks: Sequence[Any], patience: float) -> None:
        for task in tasks:
            task.end()
        deadline = self._cluster.now + patience
        for task in () if self._simulated else tasks:
            task.join(deadline - self._cluster.now)

    def _heal(self, nemeses: Sequence[AnyNemesis]) -> None:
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
        if type(self._workload).final is not BaseWorkload.final and self._tallies:
            return
        for tally in self._tallies:
            tally.came_late = not tally.has_begun
        if not any(tally.came_late for tally in self._tallies):
            self._over.set()

    def _break(self, index: int, nemesis: AnyNemesis) -> None:
        cluster, tally = self._cluster, self._tallies[index]
        random = Random(f"{self._seed}/nemesis/{index}")
        tally.adopt_thread()
        while True:
            before, count, commands = cluster.now, tally.count, tally.commands
            try:
                refuse_unrun(nemesis(cluster, random), nemesis)
            except NoEffect:  # the tally has it
                cluster.sleep(0.1)
            is_single = getattr(nemesis, "is_single", False)
            if cluster.now == before and not is_single:
                raise ValueError("a nemesis must wait: cluster.sleep(5)")
            if tally.count == count and tally.commands > commands:
                tally.note(name_of(nemesis))
                tally.limits.append(f"the effect of the commands of the nemesis {name_of(nemesis)} was not measured")
                self._recorder.fault(f"nemesis {name_of(nemesis)}")
            if is_single:
                return
            if not self._simulated:
                cluster.sleep(0)  # ends a nemesis that only waits by other means
