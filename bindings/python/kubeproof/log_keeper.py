"""Keeps the logs of a test's containers. A kubelet has only those of the last two runs, and none of a deleted pod."""

from __future__ import annotations

import threading
from contextlib import suppress
from dataclasses import dataclass
from typing import Collection, Optional
from urllib.parse import urlencode

from _kubeproof.streams import FollowedLog

from .api import Api
from .client_pod import CLIENT_LABEL
from .diagnosis import container_statuses, hide_variables, list_briefly
from .errors import Error
from .objects import Object

_POLL = 0.5
_MOST_BYTES = 32 << 20  # of one run of a container
_MOST_STREAMS = 100


@dataclass
class _Log:
    """Of one run of a container."""

    pod: str
    name: str
    number: int
    text: str = ""
    end: str = ""
    stream: Optional[FollowedLog] = None

    def current_text(self) -> str:
        """A stream that was opened again begins at the first line."""
        return max(self.text, self.stream.text if self.stream else "", key=len)


class LogKeeper:
    """Follows the real containers of the test, from `begin` until the cluster closes."""

    def __init__(self, cluster: Api):
        self._cluster = cluster
        self._lock = threading.RLock()
        self._logs: dict[str, _Log] = {}  # by the ID of the container
        self._running: set[str] = set()
        self._thread: Optional[threading.Thread] = None
        self._ending = threading.Event()

    def begin(self) -> set[str]:
        """Returns the containers that have ended before."""
        if self._thread is None and self._has_real_nodes():
            self._thread = threading.Thread(target=self._follow, daemon=True)
            self._cluster._cleanups.callback(self._end)
            self._thread.start()
        with self._lock:
            if self._logs:
                self._look()
            return self._logs.keys() - self._running

    def logs(self, other_than: Collection[str] = (), earlier: Collection[str] = ()) -> dict[str, str]:
        """Returns the runs of each container one after the other, without these pods and these earlier runs."""
        texts: dict[str, str] = {}
        with self._lock, suppress(Error):  # the cluster may be what has failed
            if self._has_real_nodes():
                self._look()
            for key, log in sorted(self._logs.items(), key=lambda each: each[1].number):
                if log.pod not in other_than and key not in earlier:
                    texts[log.name] = texts.get(log.name, "") + log.current_text() + log.end
        return dict(sorted(texts.items()))

    def events(self) -> str:
        """Returns one line for each Event, the oldest first."""
        try:
            events = list_briefly(self._cluster, "events") if self._cluster.has("apiserver") else []
        except Error:
            return ""
        return "".join(sorted(map(_line_of, events)))

    def _has_real_nodes(self) -> bool:
        return self._cluster.backend != "sim" and self._cluster.has("apiserver")

    def _follow(self) -> None:
        while not self._ending.is_set():
            self._look()
            self._ending.wait(_POLL)

    def _end(self) -> None:
        self._ending.set()
        if self._thread is not None:
            self._thread.join()
        self._logs.clear()

    def _look(self) -> None:
        with self._lock, suppress(Error):  # a fault may have taken the API away
            for log in self._logs.values():
                if log.stream is not None and log.stream.has_ended:
                    log.text, log.stream = log.current_text(), None
            pods = list_briefly(self._cluster, "pods")
            self._running.clear()
            for pod in pods:
                for status in container_statuses(pod) if CLIENT_LABEL not in pod.at("metadata.labels", {}) else ():
                    for state in "lastState.terminated", "state.terminated", "state.running":
                        self._keep(pod, status, state)

    def _keep(self, pod: Object, status: Object, state: str) -> None:
        found = status.at(state)
        key = "" if found is None else found.get("containerID") or status.get("containerID", "")
        if not key or key.startswith("simulated://"):
            return
        place = "" if pod.namespace == self._cluster.namespace else f"{pod.namespace}."
        part = f".{status['name']}" if len(container_statuses(pod)) > 1 else ""
        if key not in self._logs:
            hide_variables(pod)
        log = self._logs.setdefault(key, _Log(pod.name, place + pod.name + part, len(self._logs)))
        path = f"/api/v1/namespaces/{pod.namespace}/pods/{pod.name}/log"
        query = {"container": status["name"], "timestamps": "true", "limitBytes": _MOST_BYTES}
        if state == "state.running":
            self._running.add(key)
        if log.end:
            return
        if state != "state.running":
            log.end = f"kubeproof: the container ended at {found.get('finishedAt')} with code {found['exitCode']}\n"
            with suppress(Error):
                previous = {"previous": "true"} if state.startswith("last") else {}
                if not log.current_text():
                    log.text = str(self._cluster._request("GET", path, None, query | previous, within=5))
        elif log.stream is None and len(log.text) < _MOST_BYTES // 2 and sum(
                each.stream is not None for each in self._logs.values()) < _MOST_STREAMS:
            log.stream = FollowedLog(self._cluster._held, f"{path}?{urlencode(query)}&follow=true")


def _line_of(event: Object) -> str:
    about = f"{event.at('involvedObject.kind', '').lower()}/{event.at('involvedObject.name')}"
    times = f" ({event['count']} times)" if event.get("count", 1) > 1 else ""
    return (f"{event.get('lastTimestamp') or event.get('eventTime')} {event.get('type')} {about} "
            f"{event.get('reason')}: {event.get('message')}{times}\n")
