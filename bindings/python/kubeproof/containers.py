"""Rollouts, logs and exec."""

from __future__ import annotations

import os
import subprocess
from typing import Optional, Union

from _kubeproof.streams import exec_in_pod

from .access import preparing
from .commands import CommandFailed, Completed, describe_command
from .diagnosis import hide_variables
from .errors import ApiError, NotFound, TimedOut
from .evidence import Tally
from .objects import Object
from .references import Reference, Target, parse_reference, pods_of
from .rollout_status import ROLLING_KINDS, has_exceeded_deadline, remaining, updates_on_delete
from .simulated import require_real_containers
from .stuck_pods import StuckPods
from .waits import Waits

Word = Union[str, int, "os.PathLike[str]"]


class Containers(Waits):
    """The methods of a `Cluster` for workloads and their containers.

    A reference is an object, or a string such as "pod/kv-0" or "deployment/web". A workload or a Service stands for its
    pods.
    """

    def rollout(self, ref: Reference, name: str = "", *, namespace: Optional[str] = None, within: float = 120,
                fail_fast: bool = True) -> Rollout:
        """Waits until a Deployment, StatefulSet or DaemonSet is rolled out, as `kubectl rollout status` does.

        Args:
            name: the name of the workload, if `ref` is only its kind.
            fail_fast: ends the wait as soon as a new pod is stuck, for example with an import error or an invalid image
                name. A pod that exits while another one starts, or during a fault, is not stuck.

        Raises:
            TimedOut: the rollout did not finish in time, a pod is stuck, or a Deployment exceeded its progress
                deadline. The message shows the pods with their exit codes, their last log lines and the warning Events.

        >>> web = cluster.rollout("deployment/web")   # or rollout("deployment", "web")
        >>> [pod.node for pod in web.pods]

        Backends: sim, process, remote
        """
        if name and (not isinstance(ref, str) or "/" in ref + name):
            raise ValueError(f'expected rollout("deployment/web") or rollout("deployment", "web"), got {ref!r:.80} '
                             f"and {name!r}; a namespace is given as namespace=")
        target = parse_reference(self, f"{ref}/{name}" if name else ref, namespace)
        resource = self._resources.named(target.kind)
        if resource.group != "apps" or resource.kind not in ROLLING_KINDS:
            raise ValueError(f"{target}: only Deployments, StatefulSets and DaemonSets have rollouts; use wait_for")
        left = ""
        stuck = StuckPods(self._cluster, target.namespace)

        def is_complete() -> bool:
            nonlocal left
            workload = target.get(self)
            if updates_on_delete(workload):
                raise ValueError(f"{target} has no rollout, because its update strategy is OnDelete; use wait_for")
            left = remaining(workload)
            if has_exceeded_deadline(workload):
                raise self._timed_out(f"{target} exceeded its progress deadline: {left}", namespace)
            if left and fail_fast and (problem := stuck.problem(workload)):
                raise self._timed_out(f"{target} was not rolled out: {problem}\nTo wait for all of {within:g} s "
                                      "nevertheless, use rollout(..., fail_fast=False).", namespace)
            return not left

        self._poll(is_complete, within, lambda last: f"{target} was not rolled out within {within:g} s: {last or left}",
                   namespace)
        return Rollout(self, target)

    def scale(self, ref: Reference, replicas: int, *, namespace: Optional[str] = None) -> None:
        """Sets the number of replicas of a workload. It does not wait for them; `rollout` does.

        >>> cluster.scale("deployment/web", 5)

        Backends: sim, process, remote
        """
        target = parse_reference(self, ref, namespace)
        self.patch(target.kind, target.name, {"spec": {"replicas": replicas}}, target.namespace, subresource="scale")

    def logs(self, ref: Reference, *, container: str = "", previous: bool = False, tail: Optional[int] = None,
             namespace: Optional[str] = None) -> str:
        """Returns the log of a pod. For a workload or a Service, it returns the logs of all pods, one after the other.

        A simulated container logs only what `sh -c "echo ..."` prints.

        Args:
            container: by default the one that kubectl chooses, which is usually the first.
            previous: returns the log of the run before the latest restart.
            tail: returns only this many lines from the end of each log.

        >>> assert "listening" in cluster.logs("deployment/web")

        Backends: sim, process, remote
        """
        query = {"previous": "true" if previous else "", "tailLines": tail}
        pods = self._pods_of(parse_reference(self, ref, namespace))
        for pod in pods:
            hide_variables(pod)
        texts = [str(self.request("GET", f"/api/v1/namespaces/{pod.namespace}/pods/{pod.name}/log",
                                  query={**query, "container": container or _default_container(pod)}))
                 for pod in pods]
        return "".join(text + "\n" if text and not text.endswith("\n") else text for text in texts[:-1]) + texts[-1]

    def exec(self, ref: Reference, *command: Word, container: str = "", stdin: Union[str, bytes] = "",
             check: bool = True, namespace: Optional[str] = None,
             within: float = 60) -> subprocess.CompletedProcess[str]:
        """Runs a command in a container, and returns its `stdout`, `stderr` and `returncode`.

        For a workload or a Service, it runs in the first ready pod. Each word of the command is one argument, and no
        shell is involved. Output that is not UTF-8 is kept: `stdout.encode(errors="surrogateescape")` has the bytes.
        The result is true in a condition only if the exit code was 0, as are those of `kubectl` and `helm`.

        Raises:
            CommandFailed: the exit code was not 0, unless `check=False`.
            Unsupported: the container is simulated.

        >>> cluster.exec("pod/kv-0", "redis-cli", "ping").stdout

        Backends: process, remote
        """
        if not command or any(isinstance(word, (list, tuple)) for word in command):
            raise ValueError('expected the words of a command: exec("pod/kv-0", "cat", "/etc/hostname")')
        words = [str(word) for word in command]
        if self._cluster.backend == "sim":
            require_real_containers(self._cluster, "exec")
        pod = self._first_ready_pod(parse_reference(self, ref, namespace))
        require_real_containers(self._cluster, "exec", [pod])
        Tally.note_command()
        pending = exec_in_pod(self._cluster._held, pod.namespace, pod.name, container or _default_container(pod), words,
                              stdin)
        if not self._cluster._wait(pending, within):
            raise TimedOut(f"`{describe_command(words)}` in pod/{pod.name} did not exit within {within:g} s")
        answer = pending.take()
        if "refusal" in answer:
            raise ApiError.of(answer["refusal"].get("code") or 500, answer["refusal"])
        result = Completed(words, answer["exitCode"], str(answer["output"]), str(answer["errors"]))
        if check and result.returncode != 0:
            raise CommandFailed(result, f"pod/{pod.name}")
        return result

    def _pods_of(self, target: Target) -> list[Object]:
        with preparing(f"the search for the pods of {target}"):
            pods = pods_of(self, target.get(self))
        if not pods:
            raise NotFound(404, "NotFound", f"{target} has no pods")
        return pods

    def _first_ready_pod(self, target: Target) -> Object:
        """The first of all if none is ready."""
        return min(self._pods_of(target), key=lambda pod: pod.condition("Ready") != "True")


class Rollout:
    """A workload that `Cluster.rollout` has waited for. It always refers to the workload's current pods."""

    def __init__(self, cluster: Containers, target: Target):
        self._cluster = cluster
        self._target = target

    @property
    def pods(self) -> list[Object]:
        """The current pods, sorted by name and without terminating ones. Each has a `name`, a `node` and an `ip`.

        >>> cluster.rollout("statefulset/kv").pods[0].node

        Backends: sim, process, remote
        """
        return pods_of(self._cluster, self._target.get(self._cluster))

    def logs(self, *, container: str = "", previous: bool = False, tail: Optional[int] = None) -> str:
        """Returns the logs of all pods, as `Cluster.logs` does.

        >>> assert "listening" in cluster.rollout("deployment/web").logs()

        Backends: sim, process, remote
        """
        return self._cluster.logs(str(self._target), container=container, previous=previous, tail=tail,
                                  namespace=self._target.namespace)

    def exec(self, *command: Word, container: str = "", stdin: Union[str, bytes] = "", check: bool = True,
             within: float = 60) -> subprocess.CompletedProcess[str]:
        """Runs a command in the first ready pod, as `Cluster.exec` does.

        >>> cluster.rollout("deployment/web").exec("cat", "/etc/version").stdout

        Backends: process, remote
        """
        return self._cluster.exec(str(self._target), *command, container=container, stdin=stdin, check=check,
                                  namespace=self._target.namespace, within=within)

    def __repr__(self) -> str:
        return f"<Rollout {self._target}>"


def _default_container(pod: Object) -> str:
    names = [str(container["name"]) for container in pod["spec"]["containers"]]
    preferred = pod.at("metadata.annotations.kubectl.kubernetes.io/default-container")
    return str(preferred) if preferred in names else names[0]
