"""Faults that a test injects step by step. `Cluster.run` repeats them with a nemesis."""

from __future__ import annotations

from contextlib import contextmanager
from typing import Any, Iterator, Optional

import _kubeproof

from .blocks import must_be_entered
from .deployment import Deploying
from .errors import NoEffect, UnsupportedFault
from .evidence import Tally
from .injection import Injection
from .injector import Injector
from .pending import defer
from .targets import Target, _is_component

# The seconds after which a fault of `kill`, `pause` or `isolate` ends by itself. Simulated time is cheap.
_LIMIT, _SIMULATED_LIMIT = 600, 365 * 86400


class Faults(Injector):
    """Injects faults into a cluster: `cluster.faults`, or the fixture `chaos`.

    `inject` has all faults, for all targets. The other methods are shortcuts. They take pods and nodes, and the
    processes of a simulated or local cluster, such as "store-0", "apiserver-0" and "kubelet-node-1"; `kill`, `pause`
    and `isolate` also take programs. `inject`, `partition`, `lose_node`, `broken` and `record` need a `with`
    block. Any other fault is in force when its call returns, and `heal_all` undoes all of them. A fault of a pod, a
    node or a program ends with its test at the latest, which has no verdict if the fault had no effect. A fault that
    the cluster lacks raises `UnsupportedFault`.

    >>> cluster.faults.kill("store-0"); cluster.sleep(3); cluster.faults.restart("store-0")
    """

    def __init__(self, cluster: Deploying, faults: _kubeproof.Faults):
        super().__init__(cluster)
        self._faults = faults
        self._held: dict[tuple[str, str], Injection] = {}  # by `kill`, `pause` and `isolate`, for other targets
        self._begun: dict[str, Optional[Tally]] = {}  # by `begin`

    @property
    def processes(self) -> list[str]:
        """The names of the processes that faults can hit.

        Backends: sim, process
        """
        return self._faults.processes()

    @property
    def leader(self) -> str:
        """The name of the store's leader according to its members, or "" if they know none.

        Backends: sim, process
        """
        return self._cluster._answer(self._faults.leader(), "who leads")

    def running(self, process: str) -> bool:
        """Returns whether a process is neither killed nor paused.

        Backends: sim, process
        """
        return self._faults.running(self._known(process))

    def kill(self, process: Target) -> None:
        """Kills a process. The kubelet restarts a pod's containers; a server of `stateful` stays down until `restart`.

        A simulated process may lose the data that it has not synced. A pod does so only with `cut_power`.

        Backends: sim, process, remote
        """
        if self._is_process(process):
            self._begin(f"kill {process}", "crash", str(process))
        else:
            self._hold("kill", process)

    def cut_power(self, process: Target, **fields: Any) -> None:
        """Kills a process or a pod as a power failure would, so that it loses the data that it has not synced.

        A pod takes the fields of the fault `power-cut`. A server of `stateful` needs none, and stays down until
        `restart`.

        Backends: sim, process, remote
        """
        if not self._is_process(process):
            self._release("kill", process)
            injection = self._prepare("power-cut", process, fields, limit=_LIMIT)
            self._keep(("kill", self._key(process)), injection)
        elif fields:
            raise TypeError(f"the power cut of {process} takes no {', '.join(fields)}")
        else:
            self._begin(f"cut_power {process}", "power-cut", str(process))

    def restart(self, process: Target) -> None:
        """Starts a killed process again, with its old data.

        Backends: sim, process, remote
        """
        if self._is_process(process):
            self._end(f"restart {process}", "crash", str(process))
        else:
            self._release("kill", process)

    def pause(self, process: Target) -> None:
        """Suspends a process, like SIGSTOP.

        Backends: sim, process, remote
        """
        if self._is_process(process):
            self._begin(f"pause {process}", "pause", str(process))
        else:
            self._hold("pause", process)

    def resume(self, process: Target) -> None:
        """Resumes a paused process.

        Backends: sim, process, remote
        """
        if self._is_process(process):
            self._end(f"resume {process}", "pause", str(process))
        else:
            self._release("pause", process)

    def cut(self, sender: Target, receiver: Target) -> None:
        """Blocks all traffic from a sender to a receiver, in this direction only. Connections stay open.

        Backends: sim, process, remote
        """
        if not self._hold_link("partition", sender, receiver):
            self._begin(f"partition {sender} {receiver}", "partition", sender, receiver)

    def heal(self, sender: Target, receiver: Target) -> None:
        """Ends the cuts, delays and packet loss from a sender to a receiver.

        Backends: sim, process, remote
        """
        if self._is_process(sender):
            return self._end(f"heal {sender} {receiver}", "partition", sender, receiver)
        for fault in "partition", "delay", "loss":
            self._release(f"{fault} to {self._key(receiver)}", sender)
        return None

    def isolate(self, process: Target) -> None:
        """Cuts a process off from all others, in both directions, until `heal_all`.

        Backends: sim, process, remote
        """
        has_own_node = self._cluster.backend == "process" and str(process).startswith("kubelet-")
        if has_own_node or not self._is_process(process):
            return self._hold("partition", process)
        for other in self.processes:
            if other != process:
                self.cut(str(process), other)
                self.cut(other, str(process))
        return None

    def delay(self, sender: Target, receiver: Target, seconds: float) -> None:
        """Delays all traffic from a sender to a receiver, without reordering it.

        Backends: sim, process, remote
        """
        if not self._hold_link("delay", sender, receiver, amount=seconds):
            self._begin(f"delay {sender} {receiver} {seconds}", "delay", sender, receiver, seconds=seconds)

    def lose(self, sender: Target, receiver: Target, probability: float) -> None:
        """Drops each packet from a sender to a receiver with this probability. Lost packets are retransmitted.

        Backends: sim, process, remote
        """
        if not self._hold_link("loss", sender, receiver, probability=probability):
            self._begin(f"lose {sender} {receiver} {probability}", "loss", sender, receiver, probability=probability)

    def reset_connections(self, process: Target) -> None:
        """Resets all connections of a process, or those that a pod uses within a second. Its peers can then reconnect.

        Backends: sim, process, remote
        """
        if self._is_process(process):
            return self._begin(f"reset_streams {process}", "reset", process)
        with self.inject("reset", process):
            return self._cluster.sleep(1)

    def fail_next_sync(self, process: str) -> None:
        """Makes the next sync of a process's disk fail.

        Backends: sim, process
        """
        self._begin(f"fail_next_sync {process}", "fail-sync", process)

    def stall_disk(self, process: str, seconds: float) -> None:
        """Blocks all syncs of a process's disk for `seconds`. For a pod, `inject` has "stall-disk" and "fail-sync".

        Backends: sim, process
        """
        self._begin(f"stall_disk {process} {seconds}", "stall-disk", process, seconds=seconds)

    def fill_disk(self, process: Target, full: bool = True) -> None:
        """Makes the disk of a process appear full, or fills the only volume of a pod. `full=False` undoes that.

        Backends: sim, process, remote
        """
        if not self._is_process(process):
            return self._hold("full-disk", process) if full else self._release("full-disk", process)
        if full:
            return self._begin(f"fill_disk {process} {full}", "full-disk", process)
        return self._end(f"fill_disk {process} {full}", "full-disk", process)

    def skew_clock(self, process: Target, seconds: float) -> None:
        """Shifts the wall clock of a process or a pod forward, or backward if `seconds` is negative.

        Backends: sim, process, remote
        """
        if self._is_process(process):
            return self._begin(f"skew_clock {process} {seconds}", "clock-skew", process, seconds=seconds)
        self._release("clock-skew", process)
        return self._hold("clock-skew", process, amount=seconds) if seconds else None

    def heal_all(self) -> None:
        """Undoes all faults, and restarts the processes that are down.

        Raises:
            NoEffect: a fault of a pod, node or program had no effect, or had ended at its limit of ten minutes of real
                time. All faults are undone nevertheless.

        Backends: sim, process, remote
        """
        problems = self._heal_all()
        if problems:
            raise problems[0]

    def _heal_all(self) -> list[NoEffect]:
        try:
            problems = self._stop_all()
        finally:
            self._faults.heal_all()
        self._tell("heal_all")
        return problems

    @property
    def effects(self) -> dict[str, int]:
        """The number of times that each kind of fault has taken effect on a process.

        Backends: sim, process
        """
        return dict(self._faults.effects())

    @must_be_entered
    @contextmanager
    def broken(self, process: Target) -> Iterator[None]:
        """Kills a process, and restarts it at the end of the `with` block.

        >>> with cluster.faults.broken("store-1"): cluster.store.put("a", "1")

        Backends: sim, process, remote
        """
        self.kill(process)
        try:
            yield
        finally:
            self.restart(process)

    def draw_by(self, seed: int) -> None:
        """Sets the seed with which later faults choose their targets, and undoes the current faults of processes.

        Backends: sim, process, remote
        """
        self._random.seed(seed)
        self._faults.draw_by(seed)

    def begin(self, fault: str) -> None:
        """Injects a fault by its name in `kubeproof history record --help`, such as "kill:leader" or
        "delay:minority:amount=50ms".

        If the fault lasts, `end` ends it. If there is no such target at the moment, nothing happens in a nemesis.

        Raises:
            NoEffect: there is no such target, and the caller is not a nemesis.

        Backends: sim, process
        """
        self._refuse_after_run()
        name, _, lasts = _kubeproof.fault_named(fault)
        with self._naming_backends(name):
            met, why = self._cluster._answer(self._faults.begin(fault), fault)
        if met and lasts:
            self._begun[name] = self._announce()
        else:
            self._count(name, "" if met else why)
        self._report(f"start-{name} {met}" if met and lasts else f"{name} {met or why}")
        if not met and Tally.current() is None:
            raise NoEffect(f"{name} was not injected: {why}")

    def end(self, name: str) -> None:
        """Ends the fault that `begin` injected under this name.

        Raises:
            NoEffect: it had none, and the caller is not a nemesis.

        Backends: sim, process
        """
        had_effect = self._end_named(name)
        self._tell(f"stop-{name}")
        if not had_effect and Tally.current() is None:
            raise NoEffect(f"{name} had no effect")

    def _end_named(self, name: str) -> bool:
        had_effect = self._faults.end(name)
        tally = self._begun.pop(name, None)
        if tally is not None:
            tally.note(name, "" if had_effect else "it hit nothing")
        return bool(had_effect)

    def _stop_all(self, *, of_nemeses: bool = False) -> list[NoEffect]:
        for name in sorted(self._begun):
            self._end_named(name)
        try:
            return super()._stop_all(of_nemeses=of_nemeses)
        finally:
            self._held = {key: injection for key, injection in self._held.items() if injection in self._open}

    def _end_run(self) -> None:
        """Undoes the faults of a run's nemeses. Those of an enclosing `inject` stay."""
        try:
            self._stop_all(of_nemeses=True)
        finally:
            self._recorder = None
            self._faults.heal_all()
        self._tell("heal_all")

    def _is_process(self, target: Any) -> bool:
        return _is_component(target)

    def _hold_link(self, fault: str, sender: Any, receiver: Any, **fields: Any) -> bool:
        """Returns False for a process, whose links the core handles."""
        if self._is_process(sender):
            return False
        name = f"{fault} to {self._key(receiver)}"
        self._release(name, sender)
        self._hold(fault, sender, name, peers=receiver, direction="out", **fields)
        return True

    def _hold(self, fault: str, target: Any, name: str = "", **fields: Any) -> None:
        key = name or fault, self._key(target)
        if fault == "kill" and not _is_component(target):  # a pod can be killed again without `restart`
            self._release(fault, target)
        if key not in self._held:
            limit = _SIMULATED_LIMIT if self._cluster.backend == "sim" else _LIMIT
            self._keep(key, self._prepare(fault, target, fields, limit=limit))

    def _keep(self, key: tuple[str, str], injection: Injection) -> None:
        """Only the end of a fault shows whether it had an effect, so a test must not be able to leave that out."""
        def end() -> None:
            if self._held.get(key) is injection:
                self._stop(self._held.pop(key))

        self._start(injection)
        self._held[key] = injection
        defer(injection, end, self._cluster)

    def _release(self, fault: str, target: Any) -> None:
        injection = self._held.pop((fault, self._key(target)), None)
        if injection is not None:
            self._stop(injection)

    def _begin(self, words: str, kind: str, process: Any, peer: Any = "", *, seconds: float = 0,
               probability: float = 0) -> None:
        """A fault by its name in `kubeproof history record --help`; `words` are for the listener."""
        self._refuse_after_run()
        with self._naming_backends(kind):
            self._faults.start(kind, self._known(process), peer and self._known(peer), seconds, probability)
        self._count(kind)
        self._tell(words)

    def _end(self, words: str, kind: str, process: Any, peer: Any = "") -> None:
        with self._naming_backends(kind):
            self._faults.stop(kind, self._known(process), peer and self._known(peer), 0, 0)
        self._tell(words)

    def _tell(self, words: str) -> None:
        """Faults act between two events of the cluster, so it runs for a moment."""
        self._report(words)
        if self._cluster.backend == "sim":
            self._cluster.sleep(0)

    def _known(self, process: str) -> str:
        if not _is_component(process):
            raise UnsupportedFault(f"this method only takes processes; use cluster.faults.inject for {process}")
        if process not in self.processes:
            raise ValueError(f"no process '{process}'; there are {', '.join(self.processes)}. A pod is "
                             f"'pod/{process}', and a node 'node/{process}'")
        return process
