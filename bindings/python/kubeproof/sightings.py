"""The objects that a test has seen. The absence of any other object may be a misspelled name."""

from __future__ import annotations

import re
import threading
from typing import Any, NamedTuple
from urllib.parse import unquote

from .objects import Object

_EQUALITY = re.compile(r"([\w./-]+)\s*==?\s*([\w.-]*)")
_LABELS = ("metadata.labels", "spec.template.metadata.labels", "spec.jobTemplate.spec.template.metadata.labels")


class Address(NamedTuple):
    """An object, or a collection if `name` is empty. The core group is ""."""

    group: str
    plural: str
    namespace: str = ""
    name: str = ""

    def __str__(self) -> str:
        return f"{self.plural}/{self.name}" + (self.namespace and f" in the namespace {self.namespace}")


def namespace_address(name: str) -> Address:
    """Returns the address of a Namespace."""
    return Address("", "namespaces", "", name)


def parse_path(path: str) -> tuple[Address, str] | None:
    """Returns the address and the subresource of a request, or None for a path such as "/metrics"."""
    match [unquote(part) for part in path.partition("?")[0].strip("/").split("/")]:
        case ["api", _, *rest] if rest:
            group = ""
        case ["apis", group, _, *rest] if rest:
            pass
        case _:
            return None
    namespace = ""
    if rest[0] == "namespaces" and len(rest) > 2 and rest[2] not in ("status", "finalize"):
        namespace, rest = rest[1], rest[2:]
    plural, name, subresource = [*rest, "", ""][:3]
    return Address(group, plural, namespace, name), subresource


class Sightings:
    """The objects in the responses of one cluster."""

    def __init__(self) -> None:
        self._seen: set[Address] = set()
        self._labels: set[tuple[str, str]] = set()
        self._filled: set[str] = set()  # the lists that have had an element
        self._thread = threading.local()

    def __contains__(self, address: Address) -> bool:
        return address in self._seen

    def note(self, path: str, response: Any) -> None:
        """Takes the response to a request that has succeeded, or the object of a watch event."""
        if not (parsed := parse_path(path)):
            return
        address = parsed[0]
        if address.name:
            self._add(address)
            self.note_labels(response)
        elif isinstance(response, dict):
            is_list = str(response.get("kind")).endswith("List") and isinstance(response.get("items"), list)
            for item in response["items"] if is_list else [response]:
                metadata = item.get("metadata") or {}
                self._add(address._replace(namespace=metadata.get("namespace", ""), name=metadata.get("name", "")))
                self.note_labels(item)

    def note_labels(self, item: Any) -> None:
        """Takes an object that the test has read, or has tried to write."""
        for path in _LABELS if isinstance(item, dict) else ():
            if isinstance(labels := Object(item).at(path), dict):
                self._labels.update((key, str(value)) for key, value in labels.items())

    def unknown_labels(self, selector: str) -> list[str]:
        """Returns the labels that a selector requires, and that no object or pod template has had."""
        return [f"{key}={value}" for key, value in _EQUALITY.findall(selector) if (key, value) not in self._labels]

    def note_list(self, description: str, length: int) -> None:
        """Takes a list, which is described by its kind, its namespace and its selectors."""
        if length:
            self._filled.add(description)
        vars(self._thread).setdefault("lists", set()).add(description)

    def take_empty_lists(self) -> list[str]:
        """Returns the lists that this thread has read since the last call, if none of them has ever had an element."""
        lists: set[str] = vars(self._thread).pop("lists", set())
        return sorted(lists) if lists.isdisjoint(self._filled) else []

    def _add(self, address: Address) -> None:
        if address.name and address not in self._seen:
            self._seen.update((address, namespace_address(address.namespace)))
