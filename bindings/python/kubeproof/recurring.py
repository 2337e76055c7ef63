"""The nemeses that repeat a fault of pods, nodes, objects or programs."""

from __future__ import annotations

from contextlib import AbstractContextManager, ExitStack, contextmanager, nullcontext, suppress
from dataclasses import replace
from random import Random
from typing import Any, Iterator, Mapping, Optional

import _kubeproof

from .awaitables import resolve
from .errors import ApiError, Error, NoEffect, Unreachable
from .injecting import Injecting
from .injection import Injection
from .mistakes import may_be_an_outage, name_of
from .program import Program
from .restarts import Restarts
from .supervised_kill import SupervisedKill, how_many
from .supervised_storage import STORAGE_FAULTS
from .targets import Deployed, Selection, _is_component, _members, _selection

# A target, and the fields of its fault.
_Part = tuple[Any, Mapping[str, Any]]
_TARGET_POLL = 0.5
# Longer ones would make most health checks fail, whose default timeout is a second.
_DELAYS = (0.05, 0.1, 0.2, 0.3)
_FILE_DELAY = {"calls": ["write", "sync"], "amount": 0.05}
_TERMINATIONS = ("delete-pods", "evict-pods", "restart-workload")
# kube-proxy updates its rules at most once a second.
_LATE_ENDPOINTS = {"resource": "endpointslices", "amount": 1}
_TERMINATION_TIME = 1.5


def _are_programs(target: Any) -> bool:
    return isinstance(target, (list, tuple)) and bool(target) and all(isinstance(each, Program) for each in target)


class RecurringFault:
    """Injects one fault again and again, at the intervals of `kubeproof history record`."""

    def __init__(self, fault: str, target: Any, fields: Mapping[str, Any], every: float, lasting: float):
        if every <= 0 or lasting <= 0:
            raise ValueError("every and lasting must be greater than 0")
        self.__name__ = fault
        self._target, self._fields, self._every, self._lasting = target, fields, every, lasting

    def check(self, cluster: Injecting) -> None:
        """Raises before the run begins if the cluster cannot inject this fault. A computed target is not known yet."""
        if not callable(self._target):
            target, fields = self._draw(cluster, self._target, Random(0))[0]
            cluster.faults._check(self.__name__, target, fields, count=1)

    def __call__(self, cluster: Injecting, random: Random) -> None:
        interval = _kubeproof.FaultInterval(self._every, self._lasting, random.getrandbits(63))
        while True:
            cluster.sleep(interval.next())
            with suppress(NoEffect):  # the nemesis's tally has it
                self._inject(cluster, random, interval.next())

    def inject_once(self, cluster: Injecting, random: Random) -> None:
        """Injects the fault for exactly its duration, as soon as it has a target."""
        while not self._inject(cluster, random, self._lasting):
            cluster.sleep(_TARGET_POLL)

    def _inject(self, cluster: Injecting, random: Random, lasting: float) -> bool:
        """Returns whether there was a target."""
        faults = cluster.faults
        try:
            parts = self._draw(cluster, self._current_target(), random)
            injections = [faults._prepare(self.__name__, target, fields, limit=lasting + 600, count=1,
                                          checked=not callable(self._target)) for target, fields in parts]
            restarts = None if isinstance(injections[0], SupervisedKill) else self._restarts(cluster, parts[0][0])
        except (ApiError, Unreachable, NoEffect) as error:  # another fault may have taken the API or the targets away
            faults._count(self.__name__, str(error))
            return False
        with ExitStack() as held:
            with self._aiming(cluster, parts[0][0], random):
                for injection in injections:
                    held.enter_context(faults._holding(injection))
            if restarts is not None:
                self._await_restarts(cluster, injections[0], restarts, lasting)
            else:
                cluster.sleep(lasting)
        return True

    def _aiming(self, cluster: Injecting, target: Any, random: Random) -> AbstractContextManager[None]:
        return nullcontext()

    @staticmethod
    def _await_restarts(cluster: Injecting, injection: Injection, restarts: Restarts, lasting: float) -> None:
        injection.is_awaited, injection.hurry = True, restarts.hurry
        cluster.sleep(lasting)
        restarts.wait()
        injection.is_awaited = False

    def _current_target(self) -> Any:
        if not callable(self._target):
            return self._target
        try:
            target = resolve(self._target())
        except Exception as error:
            if not may_be_an_outage(error):
                raise
            raise NoEffect(f"{name_of(self._target)} raised {type(error).__name__}: {error}") from None
        if target is None or target == []:
            raise NoEffect("its function found no target")
        return target

    def _restarts(self, cluster: Injecting, target: Any) -> Optional[Restarts]:
        """For a kill of containers, which lasts until their kubelet has restarted them."""
        is_process = target is None or _is_component(target) or isinstance(target, Program)
        if self.__name__ not in ("kill", *STORAGE_FAULTS) or is_process or _selection(cluster, target).kind != "Pod":
            return None
        return Restarts(cluster, target)

    def _draw(self, cluster: Injecting, target: Any, random: Random) -> list[_Part]:
        return [(random.choice(target) if _are_programs(target) else target, self._fields)]


class SearchingKill(RecurringFault):
    """Delays the packets and writes of its victims before each kill, so that they are mostly between two steps."""

    _delays_files = False

    def check(self, cluster: Injecting) -> None:
        """Both faults must be possible."""
        super().check(cluster)
        if not callable(self._target):
            cluster.faults._check("delay", self._target, {"amount": _DELAYS[0]}, count=1)
            # The simulator has no files, and an agent may lack the permission to trace.
            with suppress(Error, ValueError):
                cluster.faults._check("io-delay", self._target, _FILE_DELAY, count=1)
                self._delays_files = cluster.backend != "sim"

    def _draw(self, cluster: Injecting, target: Any, random: Random) -> list[_Part]:
        group = _selection(cluster, target)
        names = _members(cluster, group)
        if not names:
            raise NoEffect(f"{group} has no running pod")
        count = how_many(self._fields.get("count", group.count or 1), len(names))
        return [(replace(_only(group, random.sample(names, count)), part=group.part), {})]

    @contextmanager
    def _aiming(self, cluster: Injecting, target: Any, random: Random) -> Iterator[None]:
        amount = random.choice(_DELAYS)
        delays = [cluster.faults._prepare("delay", replace(target, part=""), {"amount": amount}, checked=True)]
        if self._delays_files:
            delays.append(cluster.faults._prepare("io-delay", target, _FILE_DELAY, checked=True))
        with ExitStack() as held:
            for delay in delays:
                delay.needs_effect, delay.is_aid = False, True  # a victim that is idle is killed all the same
                held.enter_context(cluster.faults._holding(delay))
            cluster.sleep(random.uniform(0.5, 1.5) + amount * random.uniform(1, 4))
            yield


class SearchingTermination(RecurringFault):
    """Terminates pods while their packets are delayed, and while the nodes learn late that they are terminating."""

    def __init__(self, fault: str, target: Any, fields: Mapping[str, Any], every: float, lasting: float):
        if fault not in _TERMINATIONS or callable(target):
            raise TypeError(f"search needs a fixed target, and one of the faults kill, {', '.join(_TERMINATIONS)}")
        super().__init__(fault, target, fields, every, lasting)

    def check(self, cluster: Injecting) -> None:
        """The delays must be possible too."""
        super().check(cluster)
        for fault, target, fields in self._aids(cluster, Random(0)):
            cluster.faults._check(fault, target, fields)

    def _aids(self, cluster: Injecting, random: Random) -> Iterator[tuple[str, Any, Mapping[str, Any]]]:
        pods = replace(_selection(cluster, self._target), part="", count="all")
        yield "delay", pods, {"amount": random.choice(_DELAYS)}
        if cluster.backend != "remote":  # the proxies of a real cluster are late by themselves
            yield "slow-watch", None, _LATE_ENDPOINTS

    def _inject(self, cluster: Injecting, random: Random, lasting: float) -> bool:
        with ExitStack() as held:
            try:
                for fault, target, fields in self._aids(cluster, random):
                    aid = cluster.faults._prepare(fault, target, fields, checked=True)
                    aid.needs_effect, aid.is_aid = False, True
                    held.enter_context(cluster.faults._holding(aid))
            except (ApiError, Unreachable, NoEffect) as error:  # without the delays, it would not be a search
                cluster.faults._count(self.__name__, str(error))
                return False
            cluster.sleep(random.uniform(0.5, 1.5))
            return super()._inject(cluster, random, max(lasting, _TERMINATION_TIME))


class RecurringPartition(RecurringFault):
    """Partitions a group of pods or nodes, with the sides drawn each time."""

    def __init__(self, shape: str, target: Any, every: float, lasting: float):
        super().__init__("partition", target, {}, every, lasting)
        self._shape = shape

    def _draw(self, cluster: Injecting, target: Any, random: Random) -> list[_Part]:
        if self._shape == "isolate" and (isinstance(target, Program) or _are_programs(target)):
            return super()._draw(cluster, target, random)
        if self._shape == "isolate" and isinstance(target, Deployed) and target._peers():
            return [(target, {"peers": target._peers()})]
        group = _selection(cluster, target)
        names = _members(cluster, group)
        if self._shape == "isolate" and len(names) == 1:
            return [(group, {})]
        needed = 4 if self._shape == "majority-ring" else 2
        if len(names) < needed:
            raise NoEffect(f"the partition {self._shape} needs {needed} running members, and {group} has {len(names)}")
        random.shuffle(names)
        return [(_only(group, side), {"peers": _only(group, peers)}) for side, peers in sides(self._shape, names)]


def _only(group: Selection, names: list[str]) -> Selection:
    return replace(group, selector="", names=tuple(sorted(names)), part="", count="all")


def sides(shape: str, names: list[str]) -> list[tuple[list[str], list[str]]]:
    """Returns the pairs of groups between which no packet passes."""
    if shape != "majority-ring":
        minority = 1 if shape == "isolate" else len(names) // 2
        return [(names[:minority], names[minority:])]
    size = len(names)
    reach = (size // 2 + 1) // 2  # the neighbors on each side that make a majority
    far = [(name, [names[other] for other in range(place + 1, size) if reach < other - place < size - reach])
           for place, name in enumerate(names)]
    return [([name], others) for name, others in far if others]
