"""The nemeses that repeat a fault of pods, nodes, objects or programs."""

from __future__ import annotations

from contextlib import ExitStack, suppress
from dataclasses import replace
from random import Random
from typing import TYPE_CHECKING, Any, Mapping

from .errors import ApiError, NoEffect, Unreachable
from .program import Program
from .targets import Selection, _members, _selection

if TYPE_CHECKING:
    from .cluster import Cluster

# A target, and the fields of its fault.
_Part = tuple[Any, Mapping[str, Any]]


def _are_programs(target: Any) -> bool:
    return isinstance(target, (list, tuple)) and bool(target) and all(isinstance(each, Program) for each in target)


class RecurringFault:
    """Injects one fault again and again, at the intervals of `kubeproof run`."""

    def __init__(self, fault: str, target: Any, fields: Mapping[str, Any], every: float, lasting: float):
        if every <= 0 or lasting <= 0:
            raise ValueError("every and lasting must be greater than 0")
        self.__name__ = fault
        self._target, self._fields, self._every, self._lasting = target, fields, every, lasting

    def check(self, cluster: Cluster) -> None:
        """Raises before the run begins if the cluster cannot inject this fault."""
        target, fields = self._draw(cluster, Random(0))[0]
        cluster.faults._check(self.__name__, target, fields, count=1)

    def __call__(self, cluster: Cluster, random: Random) -> None:
        cluster.sleep(self._every / 2 * random.uniform(0.5, 1.5))
        while True:
            with suppress(NoEffect):  # the nemesis's tally has it
                self._inject(cluster, random)
            cluster.sleep(max(self._every - self._lasting, 0.001) * random.uniform(0.5, 1.5))

    def _inject(self, cluster: Cluster, random: Random) -> None:
        faults = cluster.faults
        lasting = self._lasting * random.uniform(0.5, 1.5)
        try:
            injections = [faults._prepare(self.__name__, target, fields, limit=lasting + 600, count=1, checked=True)
                          for target, fields in self._draw(cluster, random)]
        except (ApiError, Unreachable, NoEffect) as error:  # another fault may have taken the API or the targets away
            faults._count(self.__name__, str(error))
            return
        with ExitStack() as held:
            for injection in injections:
                held.enter_context(faults._holding(injection))
            cluster.sleep(lasting)

    def _draw(self, cluster: Cluster, random: Random) -> list[_Part]:
        return [(random.choice(self._target) if _are_programs(self._target) else self._target, self._fields)]


class RecurringPartition(RecurringFault):
    """Partitions a group of pods or nodes, with the sides drawn each time."""

    def __init__(self, shape: str, target: Any, every: float, lasting: float):
        super().__init__("partition", target, {}, every, lasting)
        self._shape = shape

    def _draw(self, cluster: Cluster, random: Random) -> list[_Part]:
        if self._shape == "isolate" and (isinstance(self._target, Program) or _are_programs(self._target)):
            return super()._draw(cluster, random)
        group = _selection(cluster, self._target)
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
