"""Clients of a cluster: the APIs of Kubernetes and etcd."""

# mypy: disable-error-code="no-any-return"
# The process returns what the signatures say.

from __future__ import annotations

from typing import Any

from .cluster import Cluster, ClusterClient
from .held import Opened, Pending, seconds_of


class Watch(Opened):
    """Yields (type, object), or None when it has ended."""

    @property
    def end(self) -> Any:
        """None while it runs; then a Status object."""
        return self._ask("watch.end")

    def cancel(self) -> None:
        """Ends it."""
        self._ask("watch.cancel")


class Kube(ClusterClient):
    """The Kubernetes API as one user."""

    def __init__(self, cluster: Cluster, user: str, groups: list[str], token: str, anonymous: bool):
        super().__init__("kube", cluster, user, groups, token, anonymous)

    def request(self, method: str, target: str, content_type: str, accept: str, body: str) -> Pending:
        """Results in (status, content type, body)."""
        return self._start(Pending(self._session), "kube.request", method, target, content_type, accept, body)

    def apply(self, group: str, version: str, plural: str, namespace: str, json: str, query: dict[str, Any]) -> Pending:
        """Applies an object with the options of this query, and results in the last response, as `request` does."""
        return self._start(Pending(self._session), "kube.apply", group, version, plural, namespace, json, query)

    def watch(self, group: str, version: str, plural: str, namespace: str, labels: str, fields: str,
              resource_version: str) -> Watch:
        """Follows the objects of a kind."""
        return Watch("kube.watch", self, group, version, plural, namespace, labels, fields, resource_version)


class Stream(Opened):
    """Yields messages as JSON, or None when it has ended."""

    def send(self, json: str) -> None:
        """Sends a message."""
        self._ask("stream.send", json)

    def cancel(self) -> None:
        """Ends it."""
        self._ask("stream.cancel")


class Store(ClusterClient):
    """The etcd API through a member (below 0: any). One that `stays` does not look for another."""

    def __init__(self, cluster: Cluster, member: int, stays: bool):
        super().__init__("store", cluster, member, stays)

    def call(self, method: str, json: str, timeout: float) -> Pending:
        """Results in JSON."""
        return self._start(Pending(self._session), "store.call", method, json, seconds_of(timeout))

    def operate(self, operation: str, timeout: float) -> Pending:
        """The same for what bindings/python/core/store_operation.h has, in JSON. It results in a value."""
        pending = Pending(self._session)
        self._session.tell_text(f'[0,"store.operate",{pending.number},{self.number},{seconds_of(timeout)},{operation}]')
        return pending

    def avoid_member(self) -> None:
        """After a call without a response."""
        self._ask("store.avoid_member")

    def stream(self, method: str) -> Stream:
        """Opens a streaming call."""
        return Stream("store.stream", self, method)
