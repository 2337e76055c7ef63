"""Kubernetes objects as Python sees them: dictionaries that know a little about themselves."""

from __future__ import annotations

import html
import sys
from typing import Any, Mapping, Optional, Union
from weakref import WeakValueDictionary

_MISSING = object()
# The `FieldPaths` of each cluster by its `id`. An object has only that number, so that it can be copied and pickled.
origins: WeakValueDictionary[int, Any] = WeakValueDictionary()


class _Status(str):
    def __bool__(self) -> bool:
        return self == "True"


class Object(dict[str, Any]):
    """An object of the API: a dictionary with its JSON fields.

    >>> pod["spec"]["nodeName"], pod.at("status.phase"), pod.name

    Backends: sim, process, remote
    """

    _origin = 0

    @property
    def name(self) -> str:
        """The object's `metadata.name`."""
        return self.at("metadata.name", "")

    @property
    def namespace(self) -> str:
        """Its `metadata.namespace`, or "" for a cluster-scoped object."""
        return self.at("metadata.namespace", "")

    @property
    def uid(self) -> str:
        """Its `metadata.uid`, which tells it apart from an earlier object with the same name."""
        return self.at("metadata.uid", "")

    @property
    def ending(self) -> bool:
        """Whether it is terminating, which means that it has a `metadata.deletionTimestamp`."""
        return self.at("metadata.deletionTimestamp") is not None

    @property
    def node(self) -> str:
        """The name of a pod's node, or "" if the pod is not scheduled yet."""
        return self.at("spec.nodeName", "")

    @property
    def ip(self) -> str:
        """The IP address of a pod or the cluster IP of a Service, or "" if it has none yet."""
        return self.at("status.podIP") or self.at("spec.clusterIP", "")

    def at(self, path: str, default: Any = None) -> Any:
        """Returns the field at a dotted path, or `default` if there is none. Keys may contain dots.

        If the server's schema does not have the path, the test has no verdict, because the path may be misspelled.

        >>> pod.at("status.conditions.0.type"), node.at("metadata.labels.kubernetes.io/hostname")

        Backends: sim, process, remote
        """
        value = _find(self, path.split("."))
        if value is _MISSING and sys._getframe(1).f_globals.get("__package__") != __package__:
            if origin := origins.get(self._origin):
                origin.note_missing(self, path)
        return default if value is _MISSING else value

    def condition(self, kind: str) -> Optional[str]:
        """Returns the status of a condition: "True", "False", "Unknown", or None if the object does not have it.

        Only "True" is true in a condition.
        """
        for condition in self.at("status.conditions") or ():
            if condition.get("type") == kind:
                return _Status(condition["status"]) if "status" in condition else None
        return None

    def __repr__(self) -> str:
        where = f"{self.namespace}/" if self.namespace else ""
        return f"<{self.get('kind', 'object')} {where}{self.name}>"

    def _repr_html_(self) -> str:
        return _table([self])


class Objects(list[Object]):
    """A list of objects from one consistent response of the API server.

    Attributes:
        resource_version: the version from which a watch can continue.

    Backends: sim, process, remote
    """

    def __init__(self, items: Any = (), resource_version: str = ""):
        super().__init__(items)
        self.resource_version = resource_version

    @property
    def names(self) -> list[str]:
        """The names of the objects, in order."""
        return [item.name for item in self]

    def _repr_html_(self) -> str:
        return _table(self)


def selector_text(labels: Union[str, Mapping[str, str]]) -> str:
    """Returns a label selector as kubectl takes it: "app=web,tier=front"."""
    return labels if isinstance(labels, str) else ",".join(f"{key}={value}" for key, value in labels.items())


def _find(value: Any, steps: list[str]) -> Any:
    if not steps:
        return value
    if isinstance(value, list) and steps[0].isdigit() and int(steps[0]) < len(value):
        return _find(value[int(steps[0])], steps[1:])
    for count in range(1, len(steps) + 1) if isinstance(value, dict) else ():
        key = ".".join(steps[:count])
        found = _find(value[key], steps[count:]) if key in value else _MISSING
        if found is not _MISSING:
            return found
    return _MISSING


def _table(objects: list) -> str:
    """What `kubectl get` shows of any kind, for notebooks."""
    rows = []
    for each in objects:
        state = each.at("status.phase") or ", ".join(
            condition["type"] for condition in each.at("status.conditions") or () if condition.get("status") == "True")
        cells = (each.get("kind", ""), each.namespace, each.name, state or "", each.at("metadata.creationTimestamp", ""))
        rows.append("<tr>" + "".join(f"<td>{html.escape(str(cell))}</td>" for cell in cells) + "</tr>")
    head = "".join(f"<th>{name}</th>" for name in ("kind", "namespace", "name", "state", "created"))
    return f"<table><thead><tr>{head}</tr></thead><tbody>{''.join(rows)}</tbody></table>"
