"""The rule that a test changes only its own objects on a user's cluster, unless the user has allowed more."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any
from urllib.parse import parse_qsl

from .errors import Error, Forbidden, NotFound, NoVerdict
from .objects import Object
from .pending import defer_error
from .resources import Resources
from .sightings import parse_path

_CHANGING_NOTHING = ("proxy", "token")
# The other subresources may ignore dryRun.
_WITH_DRY_RUN = ("", "status", "scale", "eviction", "binding", "ephemeralcontainers", "resize", "approval", "finalize")
_MOST_OWNERS = 8  # in a chain, which may be a cycle

# The UIDs of the objects that this process has created, through any connection.
created: set[str] = set()

type Send = Callable[[Any, Mapping[str, Any]], Any]  # the request, with this body and query


class Consent:
    """The guard of one connection.

    An object is the test's own if this process has created it, its namespace, or one of its owners.
    """

    def __init__(self, request: Callable[[str, str], Any], resources: Resources):
        self._request, self._resources = request, resources
        self._own_namespaces: set[str] = set()
        self._own_releases: set[tuple[str, str]] = set()

    def write(self, method: str, path: str, body: Any, query: Mapping[str, Any], send: Send) -> Any:
        """Sends a request, but only as a dry run if it would change an object of the user.

        A test of a denial thus gets its refusal, and a manifest that is already applied gets its object.
        """
        if method in ("GET", "HEAD", "OPTIONS") or not (parsed := parse_path(path)):
            return send(body, query)
        address, subresource = parsed
        if ((method == "POST" and not address.name) or subresource in _CHANGING_NOTHING
                or self._is_own_namespace(address.namespace)
                or (method == "DELETE" and Object(body or {}).at("preconditions.uid") in created)):
            return send(body, query)
        existing, whole = Object(), path.partition("?")[0].rstrip("/").removesuffix(subresource and f"/{subresource}")
        try:
            with suppress(Forbidden):
                existing = self._read(whole)
        except NotFound:
            return send(body, query)
        if self._is_own(existing):
            return send(body, query)
        if subresource in _WITH_DRY_RUN:
            # If a DELETE has a body, the server ignores its query.
            answer = send({**body, "dryRun": ["All"]} if method == "DELETE" and body is not None else body,
                          {**query, "dryRun": "All"})
            is_dry_run = query.get("dryRun") or dict(parse_qsl(path.partition("?")[2])).get("dryRun")
            if is_dry_run or (method != "DELETE" and existing and _content(answer) == _content(existing)):
                return answer
        raise _refusal(f"{method} would change {address if address.name else path}")

    def install(self, namespace: str, release: str, exists: Callable[[], bool]) -> None:
        """Raises `NoVerdict` instead of letting Helm upgrade a release of the user."""
        if (namespace, release) not in self._own_releases and not self._is_own_namespace(namespace) and exists():
            raise _refusal(f"deploy would upgrade the release {release} in the namespace {namespace}")
        self._own_releases.add((namespace, release))

    def _read(self, path: str) -> Object:
        return Object(self._request("GET", path))

    def _is_own_namespace(self, name: str) -> bool:
        if name and name not in self._own_namespaces:
            with suppress(Forbidden, NotFound):
                if self._is_own(self._read(f"/api/v1/namespaces/{name}")):
                    self._own_namespaces.add(name)
        return name in self._own_namespaces

    def _is_own(self, item: Object, depth: int = _MOST_OWNERS) -> bool:
        for owner in item.at("metadata.ownerReferences") or () if depth and item.uid not in created else ():
            if owner["uid"] in created:
                return True
            with suppress(Error):
                found = self._read(self._resources.of(owner["apiVersion"], owner["kind"]).path(item.namespace,
                                                                                               owner["name"]))
                if found.uid == owner["uid"] and self._is_own(found, depth - 1):
                    return True
        return item.uid in created


def _content(item: dict[str, Any]) -> dict[str, Any]:
    return {**item, "metadata": {**item.get("metadata", {}), "managedFields": None, "resourceVersion": None}}


def _refusal(what: str) -> NoVerdict:
    """A test must not take it for a refusal of the server."""
    error = NoVerdict(f"{what}, which the test did not create, so kubeproof has left it as it is; to allow that, pass "
                      "--kubeproof-allow-disruptive to pytest, --allow-disruptive to conform, or allow_disruptive=True "
                      "to connect")
    defer_error(error)
    return error
