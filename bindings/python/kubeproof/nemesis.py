"""The faults of a run. A nemesis is a function of a cluster and a random generator, which the run calls repeatedly.

    def failover(cluster, random):
        cluster.sleep(5)
        with cluster.faults.record("failover", "to db-1"):
            cluster.exec("pod/db-1", "promote")

    cluster.run(workload=..., nemesis=[kp.nemesis.kill(kp.pods("app=db"), every=5), failover])

`every` is the time from one fault to the next, and `lasting` the duration of each. Both are averages, in seconds of the
cluster's clock. All faults are undone when the run ends.

A target is anything that `faults.inject` takes; of several pods, nodes or programs, one is drawn each time. The store's
members are also "one", "leader", "follower", "minority", "majority" and "all", and "any" is any process. Without a
target, a nemesis hits the store, not your application.

A target may also be a function without arguments, which is called before each fault. If it returns None, or raises an
exception of a library, that fault is left out. `Stateful.where` returns such a function.
"""

from __future__ import annotations

from random import Random
from typing import Any, Callable, Optional, Sequence, Union

from . import named_faults
from .cluster import Cluster, Nemesis as Nemesis
from .mistakes import must_be_used, name_of, refuse_other_signature, refuse_unrun
from .program import Program
from .recurring import RecurringFault, RecurringPartition, SearchingKill, SearchingTermination
from .targets import Target, _is_component

Targets = Union[Target, Sequence[Program], Callable[[], Any]]
Count = Union[int, str]


class _Default(str):
    """A target in the cluster's store that the test has not named itself."""


_ONE, _LEADER = _Default("one"), _Default("leader")
_for_a_run = must_be_used("pass it to cluster.run(nemesis=...), or inject the fault with cluster.faults")


@_for_a_run
def mix(*nemeses: Union[str, Nemesis, Sequence[Nemesis]]) -> Sequence[Nemesis]:
    """Combines nemeses, which then run independently. A list of nemeses has the same effect.

    Backends: sim, process, remote
    """
    return named_faults.flattened(nemeses)


@_for_a_run
def named(faults: str) -> Sequence[Nemesis]:
    """Returns the nemeses for a list of faults in the syntax of `kubeproof history record`.

    >>> kp.nemesis.named("partition:majority-ring:every=3s,loss:leader:probability=0.5,move-leader,compact")

    Backends: sim, process
    """
    return named_faults.flattened([faults])


@_for_a_run
def once(nemesis: Nemesis, *, after: float = 5) -> Nemesis:
    """Injects a single fault, `after` seconds into the run and for exactly its `lasting`. It waits for a target.

    A function of your own is called once.

    >>> kp.nemesis.once(kp.nemesis.partition.isolate(db.where(is_primary), lasting=10), after=3)

    Backends: sim, process, remote
    """
    if not callable(nemesis) or getattr(nemesis, "is_endless", False):
        raise TypeError("once takes a single nemesis, such as kp.nemesis.kill(...), or a function of your own")
    refuse_other_signature(nemesis, "nemesis", "cluster, random")
    recurring = getattr(nemesis, "recurring", nemesis)

    def single(cluster: Cluster, random: Random) -> None:
        cluster.sleep(after)
        refuse_unrun(getattr(recurring, "inject_once", nemesis)(cluster, random), nemesis)

    single.__name__ = name_of(nemesis)
    vars(single).update(is_single=True, has_default_target=getattr(nemesis, "has_default_target", False),
                        check=getattr(recurring, "check", lambda cluster: None))
    return single


@_for_a_run
def fault(name: str, target: Optional[Targets] = None, *, every: float = 5, lasting: float = 2,
          search: bool = False, **fields: Any) -> Nemesis:
    """Repeats any fault of `faults.inject`, with the same fields.

    `search` is as for `kill`. With delete-pods, evict-pods and restart-workload, it delays the packets of the pods. On
    a local cluster, it also delays the news of their termination by a second, so that they still get requests.

    >>> kp.nemesis.fault("loss", kp.pods("app=db"), every=5, probability=0.3)

    Backends: sim, process, remote
    """
    if not search:
        return RecurringFault(name, target, fields, every, lasting)
    if target is None or _is_component(target):
        raise TypeError("search needs pods as the target")
    return (SearchingKill if name == "kill" else SearchingTermination)(name, target, fields, every, lasting)


@_for_a_run
def kill(target: Targets = _ONE, *, every: float = 5, lasting: float = 1, count: Optional[Count] = None,
         search: bool = False) -> Nemesis:
    """Kills a process and restarts it. The fault lasts until its target is back.

    A server of `Cluster.stateful` starts again after `lasting`, and so does any container of a bundled kubelet, at the
    latest. Other containers wait for their kubelet's back-off. `count` is the number of pods that are hit at once, such
    as 2 or "all". The default is one.

    With `search`, the packets of a pod are delayed by 50 to 300 ms for a moment before its kill, and its writes to
    files by 50 ms. That widens the windows between its steps, such as that between a write to a database and the
    acknowledgement of a message.

    Backends: sim, process, remote
    """
    if not search:
        return _with_fields("kill", target, every, lasting, count=count)
    if _is_component(target):
        raise TypeError(f'search needs pods, and "{target}" is a process of the cluster')
    return SearchingKill("kill", target, {} if count is None else {"count": count}, every, lasting)


@_for_a_run
def cut_power(target: Targets = _ONE, *, every: float = 5, lasting: float = 1, count: Optional[Count] = None,
              tear: bool = False, **fields: Any) -> Nemesis:
    """Kills a pod or a member of the store, which loses the data that it has not synced.

    With `tear`, a pod keeps a random part of that data. `count` is as for `kill`. A server of `Cluster.stateful` needs
    `storage_faults=True`; other pods take the `fields` of the fault, and need `folder` if they have several volumes.

    >>> kp.nemesis.cut_power(db, every=10, count="all")

    Backends: sim, process, remote
    """
    return _with_fields("power-cut", target, every, lasting, count=count, **{"probability": 0.5 if tear else None,
                                                                             **fields})


@_for_a_run
def truncate_file(target: Targets, path: Optional[str] = None, *, size: Optional[int] = None, every: float = 5,
                  lasting: float = 1, count: Optional[Count] = None, **fields: Any) -> Nemesis:
    """Kills a pod, and cuts `size` bytes off the end of one of its files; by default, up to 1,024.

    `path` selects the files in the volume, with * for any text. The other arguments are as for `cut_power`.

    >>> kp.nemesis.truncate_file(db.servers[0], "wal/*.log")

    Backends: process, remote
    """
    return _with_fields("truncate-file", target, every, lasting, path=path, size=size, count=count, **fields)


@_for_a_run
def corrupt_file(target: Targets, path: Optional[str] = None, *, size: Optional[int] = None, every: float = 5,
                 lasting: float = 1, count: Optional[Count] = None, **fields: Any) -> Nemesis:
    """Kills a pod, and flips `size` bits in one of its files; by default, one. The rest is as for `truncate_file`.

    Backends: process, remote
    """
    return _with_fields("corrupt-file", target, every, lasting, path=path, size=size, count=count, **fields)


@_for_a_run
def pause(target: Targets = _ONE, *, every: float = 5, lasting: float = 1) -> Nemesis:
    """Suspends a process, and resumes it.

    Backends: sim, process, remote
    """
    return _lasting("pause", target, every, lasting)


@_for_a_run
def skew_clock(target: Targets = _ONE, *, by: float = 60, every: float = 5, lasting: float = 1) -> Nemesis:
    """Shifts a wall clock by `by` seconds, and restores it. For the cluster's own processes, the sign is drawn.

    Backends: sim, process, remote
    """
    return _lasting("clock-skew", target, every, lasting, by)


class partition:  # pylint: disable=invalid-name  # reads as a module
    """Network partitions between pods, between nodes, or by default between the members of the cluster's store.

    >>> kp.nemesis.partition.halves(kp.pods("app=db"), every=7)

    Backends: sim, process, remote
    """

    @staticmethod
    @_for_a_run
    def majority_ring(target: Optional[Target] = None, *, every: float = 5, lasting: float = 2) -> Nemesis:
        """Every member reaches a majority, and no two reach the same one. It needs at least four pods or nodes."""
        if target is None:
            return _lasting("partition", _Default("majority-ring"), every, lasting)
        return RecurringPartition("majority-ring", target, every, lasting)

    @staticmethod
    @_for_a_run
    def halves(target: Optional[Target] = None, *, every: float = 5, lasting: float = 2) -> Nemesis:
        """Separates a random minority from the majority."""
        if target is None:
            return _lasting("partition", _Default("random-halves"), every, lasting)
        return RecurringPartition("halves", target, every, lasting)

    @staticmethod
    @_for_a_run
    def isolate(target: Targets = _LEADER, *, every: float = 5, lasting: float = 2) -> Nemesis:
        """Separates one member from the others, a single pod from everything, or a program from the API server.

        A `Server` is separated from the other servers, and its clients still reach it.
        """
        if _is_component(target):
            return _lasting("partition", target, every, lasting)
        return RecurringPartition("isolate", target, every, lasting)


def members_of(cluster: Cluster) -> list[str]:
    """Returns the process names of the store's members.

    Backends: sim, process
    """
    return [process for process in cluster.faults.processes if process.startswith("store-")]


def leader_of(cluster: Cluster) -> str:
    """Returns the name of the store's leader, or "" if no member knows one.

    Backends: sim, process
    """
    return cluster.faults.leader


def _with_fields(name: str, target: Any, every: float, lasting: float, **fields: Any) -> Nemesis:
    fields = {key: value for key, value in fields.items() if value is not None}
    if not _is_component(target) or name.endswith("-file"):
        return RecurringFault(name, target, fields, every, lasting)
    if fields:
        raise TypeError(f'{name} of "{target}", a process of the cluster, takes no {", ".join(fields)}')
    return _lasting(name, target, every, lasting)


def _lasting(name: str, target: Any, every: float, lasting: float, amount: Optional[float] = None) -> Nemesis:
    target = "one" if target == "member" else target
    recurring = RecurringFault(name, target, {} if amount is None else {"amount": amount}, every, lasting)
    if not _is_component(target):
        return recurring
    more = "" if amount is None else f":amount={_duration(amount)}"
    of_processes = named_faults.named_nemesis(
        f"{name}:{target}:every={_duration(every)}:for={_duration(lasting)}{more}")

    def nemesis(cluster: Cluster, random: Random) -> None:
        # Only agents reach the components of a user's cluster, and the links of a local node.
        by_agents = cluster.backend == "remote" or (
            cluster.backend == "process" and name == "partition" and target.startswith("kubelet-"))
        if by_agents:
            recurring.check(cluster)
        (recurring if by_agents else of_processes)(cluster, random)

    nemesis.__name__ = name
    vars(nemesis).update(has_default_target=isinstance(target, _Default), recurring=recurring)
    return nemesis


def _duration(seconds: float) -> str:
    return f"{round(seconds * 1000)}ms"
