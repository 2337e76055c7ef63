"""Recognizes pods that will not become ready however long one waits.

A crash loop alone proves nothing, because many applications exit until their database is up. So a verdict needs a log
that shows a broken program, or the same failure again long after everything else has become ready. Only runs that begin
during the wait count, since the test may have just fixed the cause. Every doubt leads to waiting in full.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, Iterator, Optional

import _kubeproof

from .api import Api
from .diagnosis import container_statuses, list_briefly, log_tail
from .errors import ApiError, Unreachable
from .objects import Object
from .references import pods_of
from .rollout_status import ROLLING_KINDS, is_observed

# All times are in seconds.
_PERIOD = 0.5
_STATUS_LAG = 2  # after a change of a pod's spec
_QUIET = 8  # The kubelet starts the third run of a container 10 s after the second one.
_QUIET_WITHOUT_PROBES = 28  # A container without a readiness probe is "ready" while it still starts.
_RUNS = 3
_LOG_LINES = 100
_KILLED = (137, 143)  # by SIGKILL or SIGTERM, as from a fault or a liveness probe
_NOT_EXECUTED = (126, 127)  # by a shell
_FIXED_VOLUMES = {"configMap", "secret", "projected", "downwardAPI"}
# On a remote cluster, a registry or an operator that the test cannot see may still resolve these.
_LACKING = ("ErrImageNeverPull", "ErrImagePull", "ImagePullBackOff", "CreateContainerConfigError")
# text of: Python, Node.js, Java, the dynamic loader and container runtimes
_BROKEN = re.compile(r"^(?:(?:ModuleNotFound|Import|Indentation)Error: |SyntaxError: (?!.*JSON)|"
                     r"\S+: (?:No module named|can't open file|error while loading shared libraries)|"
                     r"Error: (?:Cannot find module|Could not find or load main class)|exec .*exec format error).*",
                     re.M)
# text of: the C library and the clients of databases
_DEPENDENCY = re.compile(r"connect|refused|timed? ?out|reach|unavailable|resol(ve|ution)|no such host|not known|"
                         r"\b(db|database|broker)\b|"
                         r"ENOTFOUND|EAI_AGAIN|UnknownHost|no route|starting up|not ready|waiting for|retry", re.I)


@dataclass
class _Seen:
    """The observations of one container. Its runs are numbered by `restartCount`."""

    first_run: int  # the first one that began during the wait
    run: int = -1
    absent_at: float = 0  # the latest run began after this time
    looked_at: float = 0
    failed_run: int = -1
    failed_after: float = 0  # `absent_at` of that run
    exit_code: int = 0
    log: Optional[str] = None  # of that run
    repeats: int = 0  # of that exit code, in a row
    waiting: tuple[str, str] = ("", "")  # the kind of reason, and the image
    waiting_since: float = 0


class StuckPods:
    """Observes the pods of one workload during one wait."""

    def __init__(self, cluster: Api, namespace: str):
        self._cluster = cluster
        # On a local cluster, a dependency may be in any namespace.
        self._scope = namespace if cluster.backend == "remote" else None
        self._seen: dict[tuple[str, str], _Seen] = {}
        self._began = self._changed_at = cluster.now
        self._looked_at: Optional[float] = None
        self._state: object = None

    def problem(self, workload: Object) -> str:
        """Says why a pod, or a pod of a workload's current template, is stuck, or returns "". Call it at each poll."""
        if self._looked_at is not None and self._cluster.now < self._looked_at + _PERIOD:
            return ""
        try:
            own = _current_pods(self._cluster, workload)
            everything = list_briefly(self._cluster, "pods", self._scope)
        except (ApiError, Unreachable, TimeoutError):  # the wait itself may need fewer permissions
            self._changed_at = self._looked_at = self._cluster.now
            return ""
        containers = [(pod, status) for pod in own for status in container_statuses(pod)]
        seen = [self._observe(pod, status) for pod, status in containers]
        state, is_disturbed = [_state_of(pod) for pod in everything], _has_faults(self._cluster)
        if state != self._state or is_disturbed:
            self._state, self._changed_at = state, self._cluster.now
        self._looked_at = self._cluster.now
        if is_disturbed:
            return ""
        for (pod, status), each in zip(containers, seen):
            if why := self._cannot_start(status, each) or self._crashes(pod, status, each, everything):
                return f"container {status['name']} of pod/{pod.name} {why}"
        return ""

    def _observe(self, pod: Object, status: Object) -> _Seen:
        now, ended = self._cluster.now, _last_exit(status)
        run = status.get("restartCount", 0) if ended or status.at("state.running") is not None else -1
        key = pod.at("metadata.uid"), status["name"]
        if key not in self._seen:
            is_first_look = self._looked_at is None
            self._seen[key] = _Seen(first_run=run + 1 if is_first_look else 0, looked_at=self._began)
        seen = self._seen[key]
        if run != seen.run:
            seen.run, seen.absent_at = run, seen.looked_at
        seen.looked_at = now
        if ended and run != seen.failed_run:
            # Runs that ended between two looks are assumed to have ended alike.
            is_same = seen.failed_run < 0 or ended.get("exitCode") == seen.exit_code
            seen.repeats = seen.repeats + run - seen.failed_run if is_same else 1
            seen.failed_run, seen.failed_after, seen.exit_code = run, seen.absent_at, ended.get("exitCode", 0)
            # Later, the kubelet might answer with the log of the next run, which the status does not show yet.
            seen.log = log_tail(self._cluster, pod, status["name"], lines=_LOG_LINES)
        reason = status.at("state.waiting.reason", "")
        waiting = "lacking" if reason in _LACKING else reason, _spec_of(pod, status).get("image", "")
        if waiting != seen.waiting:
            seen.waiting, seen.waiting_since = waiting, now
        return seen

    def _cannot_start(self, status: Object, seen: _Seen) -> str:
        reason, now = status.at("state.waiting.reason"), self._cluster.now
        is_invalid = reason == "InvalidImageName" and now >= seen.waiting_since + _STATUS_LAG
        is_lacking = (reason in _LACKING and self._cluster.backend != "remote" and not _has_programs(self._cluster)
                      and now >= max(seen.waiting_since, self._changed_at) + _QUIET_WITHOUT_PROBES)
        return f"cannot start: {reason}: {status.at('state.waiting.message', '')}" if is_invalid or is_lacking else ""

    def _crashes(self, pod: Object, status: Object, seen: _Seen, everything: list[Object]) -> str:
        ended = _last_exit(status)
        if not ended or seen.failed_run < seen.first_run or seen.repeats < 2 or _is_completed(pod, status):
            return ""
        if seen.exit_code in _KILLED and ended.get("reason") != "OOMKilled":
            return ""
        has_not_started = ended.get("reason") in ("StartError", "ContainerCannotRun")
        if not has_not_started and (seen.log is None or _DEPENDENCY.search(_prose(_BROKEN.sub("", seen.log)))):
            return ""
        loop = f"is in a crash loop: it exited {seen.repeats} times with code {seen.exit_code}"
        if _has_only_its_image(pod, status):
            if has_not_started or seen.exit_code in _NOT_EXECUTED:
                return f"{loop}, because its command cannot run. {ended.get('message', '')}".rstrip()
            if errors := [found[0] for found in _BROKEN.finditer(seen.log or "")]:
                return f"{loop}, after {_kubeproof.redacted(errors[-1].strip()):.300}"
        quiet = _quiet_needed(_spec_of(pod, status).get("image"), everything)
        if quiet == _QUIET_WITHOUT_PROBES and not seen.log:  # neither side gives any evidence
            return ""
        if (quiet is None or seen.repeats < _RUNS or seen.failed_after < self._changed_at + quiet
                or _has_programs(self._cluster)):
            return ""
        return f"{loop}, although no other pod is starting or has changed for {quiet} s"


def _prose(log: str) -> str:
    """The frames of a traceback are indented. They quote source code and file names, such as connection.py."""
    return "\n".join(line for line in log.splitlines() if not line.startswith((" ", "\t")))


def _has_faults(cluster: Api) -> bool:
    """Faults of the cluster's own processes count even after their end, because they may end unnoticed."""
    faults = getattr(cluster, "_faults", None)
    return faults is not None and bool(
        faults._open or faults._begun or (cluster.backend != "remote" and any(faults.effects.values())))


def _has_programs(cluster: Api) -> bool:
    """An operator on this machine may be about to change something."""
    return bool(getattr(cluster, "_programs", ()))


def _current_pods(cluster: Api, workload: Object) -> list[Object]:
    """The pods of an older template may be the very ones that the rollout replaces."""
    kind = workload.get("kind")
    if kind == "Pod":
        return [] if workload.ending else [workload]
    if kind not in ROLLING_KINDS or workload.get("apiVersion") != "apps/v1" or not is_observed(workload):
        return []
    pods = pods_of(cluster, workload)
    if kind == "StatefulSet":
        label, current = "controller-revision-hash", [workload.at("status.updateRevision")]
    elif kind == "DaemonSet":
        label = "pod-template-generation"
        current = [workload.at("metadata.annotations", {}).get("deprecated.daemonset.template.generation")]
    else:
        label = "pod-template-hash"
        current = [each.at(f"metadata.labels.{label}") for each in cluster.list("replicasets", workload.namespace)
                   if each.at("metadata.ownerReferences.0.uid") == workload.at("metadata.uid")
                   and all(each.at(f"spec.template.{part}") == workload.at(f"spec.template.{part}")
                           for part in ("spec", "metadata.annotations"))]
    return [pod for pod in pods if pod.at(f"metadata.labels.{label}", "") in current]


def _last_exit(status: Object) -> Optional[dict[str, Any]]:
    """Returns how the latest run ended, or None while it lasts."""
    is_backing_off = status.at("state.waiting.reason") == "CrashLoopBackOff"
    ended: Optional[dict[str, Any]] = status.at("lastState.terminated" if is_backing_off else "state.terminated")
    return ended


def _is_completed(pod: Object, status: Object) -> bool:
    """Whether the container was meant to exit."""
    is_init = any(each["name"] == status["name"] for each in pod.at("spec.initContainers", []))
    return (_last_exit(status) or {}).get("exitCode") == 0 and (is_init or pod.at("spec.restartPolicy") != "Always")


def _spec_of(pod: Object, status: Object) -> dict[str, Any]:
    specs = [*pod.at("spec.initContainers", []), *pod.at("spec.containers", [])]
    return next((each for each in specs if each["name"] == status["name"]), {})


def _has_only_its_image(pod: Object, status: Object) -> bool:
    """Whether nobody can still deliver code through a volume, as a sidecar that clones a repository does."""
    has_sidecars = len(pod.at("spec.containers")) > 1 or any(
        each.get("restartPolicy") == "Always" for each in pod.at("spec.initContainers", []))
    private = _FIXED_VOLUMES | (set() if has_sidecars else {"emptyDir"})
    mounted = {each["name"] for each in _spec_of(pod, status).get("volumeMounts", ())}
    return all(private & volume.keys() for volume in pod.at("spec.volumes", []) if volume["name"] in mounted)


def _is_looping(pod: Object, status: Object) -> bool:
    """Between its crashes, a container without a readiness probe is ready for a moment."""
    return bool(status.get("restartCount") or _last_exit(status)) and not _is_completed(pod, status) and not (
        status.get("ready") and "readinessProbe" in _spec_of(pod, status))


def _state_of(pod: Object) -> object:
    """Returns a value that changes when the pod makes progress, but not with each turn of a crash loop."""
    return pod.at("metadata.uid"), bool(pod.ending), [
        (_spec_of(pod, status).get("image"), _is_looping(pod, status) or (status.get("ready"), status.get("started")))
        for status in container_statuses(pod)]


def _quiet_needed(image: object, everything: list[Object]) -> Optional[int]:
    """Returns how long nothing must change before a crash of this image counts, or None while a pod starts."""
    needed = _QUIET
    for pod in everything:
        if pod.at("status.phase") in ("Succeeded", "Failed"):
            continue
        if pod.ending or not container_statuses(pod) or pod.at("metadata.ownerReferences.0.kind") == "Job":
            return None
        for status, spec in _started_containers(pod):
            if _is_looping(pod, status) and spec.get("image") == image and not status.get("ready"):
                continue
            if not status.get("ready"):
                return None
            if "readinessProbe" not in spec:
                needed = _QUIET_WITHOUT_PROBES
    return needed


def _started_containers(pod: Object) -> Iterator[tuple[Object, dict[str, Any]]]:
    """Leaves out the init containers that have completed, and the containers that wait for the others."""
    statuses = [each for each in container_statuses(pod) if not _is_completed(pod, each)]
    for status in [each for each in statuses if each.at("state.waiting.reason") != "PodInitializing"] or statuses:
        yield status, _spec_of(pod, status)
