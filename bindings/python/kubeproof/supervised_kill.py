"""The faults that kill the servers of `Cluster.stateful`, whose supervisor keeps them down for as long as they last."""

from __future__ import annotations

import math
import threading
from contextlib import suppress
from random import Random
from typing import Any, Optional

from .errors import ApiError, Error, NoEffect
from .injection import Injection, Outcome
from .pod_ports import Conversation, forward_to_helper
from .program import Program
from .targets import Selection, _is_component, _members, _selection
from .verbs import Verbs

CONTROL_PORT = 15987
_ANSWER_TIME = 30.0
# Less than a run waits for its nemeses at its end.
_START_TIME = 45.0


class Supervising(Verbs):
    """The part of a `Cluster` that knows which pods have a supervisor."""

    def __init__(self, cluster: Supervising):
        super().__init__(cluster)
        self._supervised: set[tuple[str, str]] = set()  # the namespaces and names of pods
        self._with_storage_faults: set[tuple[str, str]] = set()
        self._power_cuts: list[str] = []  # the name of the server of each
        self._logs_of_exits: dict[tuple[str, str], str] = {}  # of servers that did not start after a fault


def supervised_pods(cluster: Supervising, target: Any) -> Optional[Selection]:
    """Returns the target with the names of its running pods, if all of them have a supervisor."""
    if not cluster._supervised or target is None or _is_component(target) or isinstance(target, Program):
        return None
    selection = _selection(cluster, target)
    namespace = selection.namespace or cluster.namespace
    names = _members(cluster, selection) if selection.kind == "Pod" and not selection.part else []
    if not names or any((namespace, name) not in cluster._supervised for name in names):
        return None
    return Selection("Pod", names=tuple(sorted(names)), namespace=namespace, count=selection.count)


def how_many(count: Any, of: int) -> int:
    """Returns the number of pods that a `count` stands for."""
    if count == "all":
        return of
    text = str(count)
    if not text.removesuffix("%").isdigit() or not int(text.removesuffix("%")):
        raise ValueError(f'count: expected a positive number, a percentage or "all", got {count!r}')
    return min(math.ceil(of * int(text[:-1]) / 100) if text.endswith("%") else int(text), of)


def _expect(supervisor: Conversation, word: str) -> None:
    if (heard := supervisor.hear(_ANSWER_TIME)) != word:
        raise ConnectionError(f"the supervisor answered {heard!r}")


def _response_of(supervisor: Conversation) -> str:
    try:
        return supervisor.hear(_ANSWER_TIME)
    except OSError as error:
        return f"silent no response: {error}"


def _described(server: str, response: str) -> str:
    detail = response.partition(" ")[2]
    return f"{server} ({detail})" if detail else server


def sync_volume(cluster: Supervising, namespace: str, pod: str) -> None:
    """Makes what a server has written so far safe from power cuts."""
    supervisor = Conversation(forward_to_helper(cluster, namespace, pod, CONTROL_PORT))
    try:
        _expect(supervisor, "ready")
        supervisor.say("sync")
        _expect(supervisor, "synced")
    finally:
        supervisor.close()


class SupervisedKill(Injection):
    """A supervisor restarts its server when its connection ends, so the fault cannot outlast the test."""

    name = "kill"
    changes_files = False  # if so, the log says how, and the server may refuse to start

    def __init__(self, cluster: Supervising, pods: Selection, count: Any, limit: float, random: Random):
        self._cluster, self._namespace = cluster, pods.namespace
        count = count if pods.count is None else pods.count
        self._names = sorted(random.sample(pods.names, how_many(count, len(pods.names))))
        self._supervisors: list[Conversation] = []
        self._expiry = threading.Timer(limit, self._hang_up)
        self._expiry.daemon = True

    def begin(self) -> str:
        """Kills the servers at the same moment, once all supervisors are ready."""
        try:
            for name in self._names:
                self._supervisors.append(
                    Conversation(forward_to_helper(self._cluster, self._namespace, name, CONTROL_PORT)))
            for supervisor in self._supervisors:
                _expect(supervisor, "ready")
            for supervisor in self._supervisors:
                supervisor.say(self._request())
            responses = list(map(_response_of, self._supervisors))
            hits = ", ".join(map(_described, self._names, responses))
            if not all(response.startswith("killed") for response in responses):
                if any(response.startswith("killed") for response in responses):
                    self._cluster._report_fault(f"{self.name} {hits}", False)
                raise ConnectionError(hits)
        except (OSError, ApiError) as error:  # a container is restarting, or another fault has paused it
            self._hang_up()
            raise NoEffect(f"{self.name} did not begin in {', '.join(self._names)}: {error}") from None
        self._expiry.start()
        return hits

    def end(self) -> Outcome:
        """Returns when the servers listen again. Whether one that does not has failed is for the clients to show."""
        self._expiry.cancel()
        if not self._supervisors:
            return {"felt": True, "deviation": "did not go as planned: it reached its limit"}
        earlier_logs = {name: self._log(name) for name in self._names if self.changes_files}
        deadline = self._cluster.now + _START_TIME
        for supervisor in self._supervisors:
            with suppress(OSError):
                supervisor.say("start")
        for name, supervisor in zip(self._names, self._supervisors):
            try:
                supervisor.hear(max(deadline - self._cluster.now, 0.001))
            except ConnectionError:
                self._keep_log(name, earlier_logs.get(name, ""))
            except OSError:
                continue
        self._hang_up()
        return {"felt": True}

    def _keep_log(self, pod: str, earlier: str) -> None:
        """The server has exited. If its next run has ended too, the kubelet no longer serves the log of this one."""
        latest, previous = self._log(pod), self._log(pod, previous=True)
        if log := next((log for log in (previous, latest) if log and log.startswith(earlier)), earlier):
            self._cluster._logs_of_exits.setdefault((self._namespace, pod), log)

    def _log(self, pod: str, previous: bool = False) -> str:
        try:
            return self._cluster.logs(f"pod/{pod}", previous=previous, namespace=self._namespace)
        except Error:
            return ""

    def _request(self) -> str:
        return "kill"

    def _hang_up(self) -> None:
        supervisors, self._supervisors = self._supervisors, []
        for supervisor in supervisors:
            supervisor.close()
