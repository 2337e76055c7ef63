"""Describes the containers that a simulated node does not reproduce."""

from __future__ import annotations

import posixpath
import shlex
from typing import Any, Mapping

import _kubeproof

from .objects import Object

# The commands of the test image that reference/kubelet/simulated reproduces.
_MODELED = {"", "allocate", "await", "burn", "changed", "crash", "crowd", "exit", "false", "fill", "grpc", "hold",
            "http", "link", "mark", "meet", "oom", "sh", "sleep", "stubborn", "tcp", "tell", "true", "write"}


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
            is_own = "kubeproof/testpod" in image
            shown = words if is_own else _kubeproof.without_values(words)
            command = _kubeproof.redacted(" ".join(shlex.join(shown).split()))
            described.add(f"container {container.get('name')}, image {image}"
                          + (command and f", command {command:.80}{'...' if len(command) > 80 else ''}"))
    return described
