"""The nemeses that are given by name, in the syntax of `kubeproof history record`."""

from __future__ import annotations

from random import Random
from typing import Callable, Iterable, Sequence, Union

import _kubeproof

from .base_workload import AnyCluster
from .injecting import Injecting

AnyNemesis = Callable[[AnyCluster, Random], object]


def flattened(nemeses: Iterable[Union[str, AnyNemesis, Sequence[AnyNemesis]]]) -> list[AnyNemesis]:
    """Returns a function for each nemesis, also for those in lists and in names that are separated by commas."""
    flat: list[AnyNemesis] = []
    for nemesis in nemeses:
        if isinstance(nemesis, str):
            flat.extend(named_nemesis(fault) for fault in nemesis.split(",") if fault)
        else:
            flat.extend([nemesis] if callable(nemesis) else flattened(nemesis))
    return flat


def named_nemesis(fault: str) -> AnyNemesis:
    """Returns the nemesis of a single fault, such as "kill:leader:every=5s"."""
    name, every, lasting = _kubeproof.fault_named(fault)

    def nemesis(cluster: Injecting, random: Random) -> None:
        interval = _kubeproof.FaultInterval(every, lasting, random.getrandbits(63))
        while True:
            cluster.sleep(interval.next())
            cluster.faults.begin(fault)
            if lasting:
                cluster.sleep(interval.next())
                cluster.faults.end(name)

    nemesis.__name__ = name
    setattr(nemesis, "is_endless", True)
    return nemesis
