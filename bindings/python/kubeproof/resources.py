"""Which path a kind has, asked of the server: built-in kinds and custom ones alike."""

from __future__ import annotations

from typing import Any, Callable, Iterator, NamedTuple, Optional
from urllib.parse import quote

from .errors import Error, NotFound
from .mistakes import doubted


class Resource(NamedTuple):
    """A REST resource. The core group is ""."""

    group: str
    version: str
    plural: str
    namespaced: bool
    kind: str
    names: tuple[str, ...] = ()
    subresources: tuple[str, ...] = ()

    @property
    def api_version(self) -> str:
        """As objects of it say: "v1", "apps/v1"."""
        return f"{self.group}/{self.version}" if self.group else self.version

    def path(self, namespace: str = "", name: str = "", subresource: str = "") -> str:
        """"/apis/apps/v1/namespaces/default/deployments/web/scale"."""
        parts = ["apis", self.group, self.version] if self.group else ["api", self.version]
        if self.namespaced and namespace:
            parts += ["namespaces", namespace]
        parts += [self.plural, name, subresource]
        return "/" + "/".join(quote(part, safe="") for part in parts if part)


class Resources:
    """The resources of one server, learnt as they are asked for."""

    def __init__(self, get: Callable[[str], dict[str, Any]]):
        self._get = get
        self._known: dict[str, list[Resource]] = {}
        self._groups: Optional[list[dict[str, Any]]] = None

    def of(self, api_version: str, kind: str) -> Resource:
        """The resource whose objects have this apiVersion and kind."""
        if not api_version or not kind:
            raise ValueError("an object needs an apiVersion and a kind")
        for fresh in (False, True):  # a CustomResourceDefinition may have come since
            for resource in self._of_version(api_version, fresh):
                if resource.kind == kind:
                    return resource
        raise doubted(Error(f"this server has no {kind} in {api_version}"), "concerns an unknown kind")

    def serves(self, api_version: str, kind: str) -> bool:
        """Whether the server's discovery documents list this kind now."""
        return any(resource.kind == kind for resource in self._of_version(api_version, True))

    def named(self, name: str) -> Resource:
        """By any name that kubectl takes: "pods", "pod", "po", "Pod", "deployments.apps"."""
        word, _, group = name.lower().partition(".")
        for fresh in (False, True):
            for version in self._versions(group, fresh):
                for resource in self._of_version(version, fresh):
                    if word in resource.names:
                        return resource
        raise doubted(Error(f"this server has no resource '{name}'"), "concerns an unknown kind")

    def _versions(self, group: str, fresh: bool) -> Iterator[str]:
        if not group:
            yield "v1"
        if fresh or self._groups is None:
            self._groups = self._get("/apis").get("groups", [])
        for served in self._groups or []:
            if not group or served["name"] == group:
                yield served["preferredVersion"]["groupVersion"]

    def _of_version(self, api_version: str, fresh: bool) -> list[Resource]:
        if fresh or api_version not in self._known:
            self._known[api_version] = _parse(api_version, self._document(api_version))
        return self._known[api_version]

    def _document(self, api_version: str) -> Optional[dict[str, Any]]:
        try:
            return self._get(("/apis/" if "/" in api_version else "/api/") + api_version)
        except NotFound:
            return None


def _parse(api_version: str, document: Optional[dict[str, Any]]) -> list[Resource]:
    group, _, version = api_version.rpartition("/")
    resources = []
    entries = (document or {}).get("resources", [])
    parts = [entry["name"].partition("/") for entry in entries]
    for entry in entries:
        if "/" in entry["name"]:
            continue  # a subresource
        names = {entry["name"], entry.get("singularName", ""), entry["kind"].lower(), *entry.get("shortNames", [])}
        resources.append(Resource(group, version, entry["name"], entry["namespaced"], entry["kind"],
                                  tuple(sorted(names - {""})),
                                  tuple(part for whole, _, part in parts if part and whole == entry["name"])))
    return resources
