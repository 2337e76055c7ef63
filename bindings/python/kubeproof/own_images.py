"""The images whose names start with "kubeproof/". They are loaded into nodes, and no node may pull them: in a node's
default registry, these names belong to whoever has registered them."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

_OWN_IMAGE = re.compile(r"((index\.|registry-1\.)?docker\.io/)?kubeproof/")


def pod_specs(value: Any) -> Iterator[dict[str, Any]]:
    """Yields the specs of pods and pod templates, at any depth."""
    if isinstance(value, dict) and isinstance(value.get("containers"), list):
        yield value
    elif isinstance(value, (dict, list)):
        for each in value.values() if isinstance(value, dict) else value:
            yield from pod_specs(each)


def own_containers(spec: dict[str, Any], named: str) -> list[dict[str, Any]]:
    """`named` is the image that the user has given as the one that nodes can pull."""
    return [container for kind in ("initContainers", "containers") for container in spec.get(kind) or []
            if isinstance(container, dict) and container.get("image") != named
            and _OWN_IMAGE.match(str(container.get("image")))]
