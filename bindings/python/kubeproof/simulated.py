"""Finds the containers that a simulated node only pretends to run."""

from __future__ import annotations

import posixpath
import shlex
from typing import TYPE_CHECKING, Any, Iterable, Mapping

import _kubeproof

from .diagnosis import container_statuses, list_briefly
from .errors import Unsupported
from .objects import Object

if TYPE_CHECKING:
    from .cluster import Cluster

HOW_TO_GET_REAL_CONTAINERS = ('mark the test with @pytest.mark.kubeproof(containers="real"), or run pytest with '
                              "--kubeproof-real-containers")

_RUNTIME = "simulated://"
# The commands of the test image that reference/kubelet/simulated reproduces.
_MODELED = {"", "allocate", "await", "burn", "changed", "crash", "crowd", "exit", "false", "fill", "grpc", "hold",
            "http", "link", "mark", "meet", "oom", "sh", "sleep", "stubborn", "tcp", "tell", "true", "write"}


def require_real_containers(cluster: Cluster, what: str, pods: Iterable[Object] = ()) -> None:
    """Raises `Unsupported` if the cluster's nodes, or those of these pods, are simulated."""
    started = [pod for pod in pods if any(status.get("containerID") for status in container_statuses(pod))]
    if any(map(_is_simulated, started)) if started else _has_only_simulated_nodes(cluster):
        raise Unsupported(f"{what} needs real containers, and those of this cluster are simulated. The process and "
                          f"remote backends have real ones: {HOW_TO_GET_REAL_CONTAINERS}, or use kubeproof.start()")


def containers_of(item: Object) -> list[Mapping[str, Any]]:
    """Returns the containers of a pod or of a workload's template, and none for any other object."""
    for path in ("spec", "spec.template.spec", "spec.jobTemplate.spec.template.spec"):
        found = [item.at(f"{path}.{field}") for field in ("initContainers", "containers")]
        if isinstance(found[1], list):
            return [each for part in found if isinstance(part, list) for each in part if isinstance(each, dict)]
    return []


def describe_unmodeled(item: Object) -> set[str]:
    """Describes the containers of an object whose image or command a simulated node does not reproduce."""
    described = set()
    for container in containers_of(item):
        image = str(container.get("image", ""))
        words = [str(word) for field in ("command", "args") for word in container.get(field) or ()]
        programs = [posixpath.basename(word) for word in words[:2]] + ["", ""]
        if "kubeproof/testpod" not in image or programs[programs[0] == "testpod"] not in _MODELED:
            _kubeproof.hide_secrets(None, words)
            command = _kubeproof.redacted(" ".join(shlex.join(words).split()))
            described.add(f"container {container.get('name')}, image {image}"
                          + (command and f", command {command:.80}{'...' if len(command) > 80 else ''}"))
    return described


def find_unrun(cluster: Cluster) -> set[str]:
    """Describes the simulated containers of the current pods, and of all objects that the test has written."""
    if not cluster.has("apiserver") or cluster.nodes == 0:
        return set()
    found = set(cluster._written_containers) if _has_only_simulated_nodes(cluster) else set()
    return found.union(*(describe_unmodeled(pod) for pod in list_briefly(cluster, "pods") if _is_simulated(pod)))


def _is_simulated(pod: Object) -> bool:
    return any(status.get("containerID", "").startswith(_RUNTIME) for status in container_statuses(pod))


def _has_only_simulated_nodes(cluster: Cluster) -> bool:
    if cluster.backend != "process":  # the user of a remote cluster may not be allowed to list nodes
        return cluster.backend == "sim"
    runtimes = [node.at("status.nodeInfo.containerRuntimeVersion") for node in list_briefly(cluster, "nodes")]
    return any(runtimes) and all(runtime.startswith(_RUNTIME) for runtime in runtimes if runtime)
