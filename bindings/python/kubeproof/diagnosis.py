"""The state of a cluster's pods for the message of a failure: a table, their last log lines, and warning Events."""

from __future__ import annotations

import re
from typing import Any, Iterator, Optional

import _kubeproof

from .api import Api
from .errors import ApiError, Error
from .objects import Object

_PATIENCE = 5.0  # seconds for each request: the failure may be that the API server is down
_MOST_PODS = 20
_MOST_LOGS = 5
_MOST_EVENTS = 8
_LOG_LINES = 10
_LINE_LENGTH = 300
_CONTROL_CHARACTERS = re.compile(r"\x1b\[[0-9;]*[A-Za-z]|[\x00-\x08\x0a-\x1f\x7f-\x9f]")
_HEADER = ("POD", "READY", "STATUS", "RESTARTS", "EXIT CODE", "NODE")


def diagnose(cluster: Api, namespace: Optional[str] = None) -> str:
    """Describes the pods of a namespace, or by default all pods of the test. Returns "" if there is nothing to say."""
    try:
        if not cluster.has("apiserver"):
            return ""
    except Error:  # it is closed
        return ""
    lines: list[str] = []
    try:
        pods = sorted(list_briefly(cluster, "pods", namespace), key=_is_healthy)
        lines += _table(cluster, pods)
        details = list(_logs(cluster, pods))
        events = list_briefly(cluster, "events", namespace, fieldSelector="type=Warning")
        started = {pod.at("metadata.uid") for pod in pods if pod.at("status.podIP")}
        details += _warnings(cluster, [event for event in events if not _is_outdated(event, started)])
        if details and cluster.backend == "remote" and namespace not in (None, cluster.namespace):
            # These pods are not the test's own.
            details = ["Their logs and Events: " + _kubeproof.keep_private("pods.log", "\n".join(details) + "\n")]
        lines += details
    except Error as error:
        lines.append(f"The pods and Events could not be read: {error}")
    # The rest of a secret could not be recognized after a line was cut.
    return "\n".join(_printable(_kubeproof.redacted(line)) for line in lines)


def list_briefly(cluster: Api, plural: str, namespace: Optional[str] = None, **query: str) -> list[Object]:
    """Lists core objects with a short timeout. Without a namespace, it covers the test's own namespace on a remote
    cluster, and everything except kube-system on any other."""
    if namespace is None and cluster.backend == "remote":
        namespace = cluster.namespace
    path = f"/api/v1/namespaces/{namespace}/{plural}" if namespace else f"/api/v1/{plural}"
    items = map(Object, cluster._list(path, query, within=_PATIENCE)["items"])
    return [item for item in items if namespace or item.namespace != "kube-system"]


def container_statuses(pod: Object) -> list[Object]:
    """Returns the statuses of a pod's init containers and containers."""
    fields = ("status.initContainerStatuses", "status.containerStatuses")
    return [Object(status) for field in fields for status in pod.at(field, [])]


def summarize(item: Object) -> str:
    """Describes the status of any object in one line."""
    status = item.get("status")
    if not isinstance(status, dict) or not status:
        return "no status"
    parts = [f"{key}={value}" for key, value in status.items() if isinstance(value, (int, str))]
    conditions = [each for each in status.get("conditions") or () if isinstance(each, dict)]
    parts[:0] = [f"{each.get('type')}={each.get('status')}" + (f" ({each['reason']})" if each.get("reason") else "")
                 for each in conditions]
    return _printable(", ".join(parts))


def _printable(line: str) -> str:
    line = _CONTROL_CHARACTERS.sub("", line.replace("\n", " "))
    return line if len(line) <= _LINE_LENGTH else line[:_LINE_LENGTH] + "..."


def _is_healthy(pod: Object) -> bool:
    has_restarted = any(status.get("restartCount") for status in container_statuses(pod))
    return pod.at("status.phase") == "Succeeded" or (pod.condition("Ready") == "True" and not has_restarted)


def _name(cluster: Api, namespace: str, name: str) -> str:
    return name if namespace in ("", cluster.namespace) else f"{namespace}/{name}"


def _state(pod: Object) -> str:
    if pod.ending:
        return "Terminating"
    for status in container_statuses(pod):
        reason = status.at("state.waiting.reason") or status.at("state.terminated.reason")
        if reason not in (None, "Completed", "PodInitializing") and not pod.at("status.reason"):
            return str(reason)
    return str(pod.at("status.reason") or pod.at("status.phase", "Unknown"))


def _row(cluster: Api, pod: Object) -> tuple[str, ...]:
    statuses = container_statuses(pod)
    ready = sum(bool(status.get("ready")) for status in pod.at("status.containerStatuses", []))
    codes = [status.at("state.terminated.exitCode", status.at("lastState.terminated.exitCode")) for status in statuses]
    known = [code for code in codes if code is not None]
    return (_name(cluster, pod.namespace, pod.name), f"{ready}/{len(pod.at('spec.containers', []))}", _state(pod),
            str(sum(status.get("restartCount", 0) for status in statuses)),
            str(max(known, key=bool)) if known else "-", pod.node or "-")


def _table(cluster: Api, pods: list[Object]) -> Iterator[str]:
    if not pods:
        return
    rows = [_HEADER, *(_row(cluster, pod) for pod in pods[:_MOST_PODS])]
    widths = [max(map(len, column)) for column in zip(*rows)]
    for row in rows:
        yield "  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip()
    if len(pods) > _MOST_PODS:
        yield f"... and {len(pods) - _MOST_PODS} more pods"


def _logs(cluster: Api, pods: list[Object]) -> Iterator[str]:
    started = [(pod, status) for pod in pods for status in container_statuses(pod)
               if status.at("state.waiting") is None or status.at("lastState.terminated")]
    shown = {""}  # replicas tend to fail alike
    for pod, status in started[:_MOST_LOGS]:
        # The run that has just begun does not say why the one before it failed.
        has_restarted = status.at("state.running") is not None and status.at("lastState.terminated") is not None
        for previous in (True, False) if has_restarted else (False,):
            text = log_tail(cluster, pod, status["name"], previous=previous) or ""
            if text not in shown:
                shown.add(text)
                yield (f"Last log lines of {_name(cluster, pod.namespace, pod.name)}, container {status['name']}"
                       f"{', before its restart' if previous else ''}:")
                yield from (f"  {line}" for line in text.splitlines()[-_LOG_LINES:])


def hide_variables(pod: Object) -> None:
    """Makes reports redact the literal values of a pod's variables, which its log may repeat."""
    containers = [*pod.at("spec.initContainers", []), *pod.at("spec.containers", [])]
    if values := [each["value"] for container in containers for each in container.get("env", ()) if "value" in each]:
        _kubeproof.hide_secrets([dict(pod), {"kind": "Secret", "stringData": values}], [])


def log_tail(cluster: Api, pod: Object, container: str, *, previous: bool = False,
             lines: int = _LOG_LINES) -> Optional[str]:
    """Returns the end of a container's log, or None if it cannot be read."""
    hide_variables(pod)
    query: dict[str, Any] = {"container": container, "tailLines": lines, "previous": "true" if previous else ""}
    try:
        path = f"/api/v1/namespaces/{pod.namespace}/pods/{pod.name}/log"
        return str(cluster._request("GET", path, None, query, within=_PATIENCE)).rstrip()
    except (ApiError, TimeoutError):  # its node may be down
        return None


def _is_outdated(event: Object, started: set[str]) -> bool:
    """A pod that has an address has overcome its problems with scheduling and with its sandbox."""
    is_about_start = event.get("reason") in ("FailedScheduling", "FailedCreatePodSandBox")
    return is_about_start and event.at("involvedObject.uid") in started


def _warnings(cluster: Api, events: list[Object]) -> Iterator[str]:
    events.sort(key=lambda event: str(event.get("lastTimestamp") or event.get("eventTime") or ""))
    latest: dict[tuple[str, str], Object] = {}
    for event in events:
        key = event.get("reason", ""), event.get("message", "")
        latest.pop(key, None)
        latest[key] = event
    if latest:
        yield "Warning events:"
    for (reason, message), event in list(latest.items())[-_MOST_EVENTS:]:
        about = f"{event.at('involvedObject.kind', '').lower()}/{event.at('involvedObject.name')}"
        place = event.at("involvedObject.namespace", "")
        yield f"  {about}{'' if place in ('', cluster.namespace) else ' in ' + place}: {reason}: {message}"
