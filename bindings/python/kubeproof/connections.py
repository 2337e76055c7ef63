"""The evidence that a failed connection needs. A misspelled name or port fails like one that a policy has closed."""

from __future__ import annotations

import socket
from contextlib import suppress

from .assertions import place_of_caller
from .client_pod import ClientPod
from .errors import Error, NotFound, NoVerdict
from .objects import Object
from .pending import defer
from .references import Target, container_port, pods_of, service_port

# A forwarded connection that the pod refuses is reset within this time.
_RESET_TIME = 1.5


class Connections:
    """The connections through one client pod.

    A failure counts if the same destination accepts a connection at another time of the test, from any client pod.
    Otherwise the destination must exist, and must answer through its kubelet, to which no NetworkPolicy applies.
    """

    def __init__(self, pod: ClientPod, reached: set[tuple[str, int]]):
        self.pod = pod
        self._reached = reached  # shared by the client pods of a cluster
        self._names: dict[str, set[str]] = {}  # by address

    def note_name(self, name: str, addresses: list[str]) -> None:
        """Connections to all the addresses of a name have the same destination."""
        for address in addresses:
            self._names.setdefault(address, set()).add(name)

    def note_success(self, host: str, port: int) -> None:
        """`host` is a name or an address."""
        self._reached.update(self._aliases(host, port))

    def note_failure(self, host: str, port: int) -> None:
        """A run has its own rules of evidence for the failures of its clients."""
        if self.pod._cluster._is_in_run:
            return
        place = place_of_caller()

        def check() -> None:
            try:
                doubt = "" if self._reached & self._aliases(host, port) else self._missing_control(host, port)
            except (Error, ValueError) as error:
                doubt = str(error)
            if doubt:
                name = min(self._names.get(host, [host]))
                raise NoVerdict(f"the failed connection to {name}:{port} at {place} shows nothing: {doubt}")

        defer((self, host, port), check, self.pod._cluster)

    def _aliases(self, host: str, port: int) -> set[tuple[str, int]]:
        return {(each, port) for each in (host, *self._names.get(host, ()))}

    def _missing_control(self, host: str, port: int) -> str:
        cluster, owner = self.pod._cluster, self._owner_of(host)
        if owner is None:
            return "no Service or pod has that name or address"
        target = str(port)
        if owner["kind"] == "Service" and owner.ip != "None":
            target = str(service_port(owner, target).get("targetPort", port))
        if not any(self._answers(pod, container_port(pod, target)) for pod in pods_of(cluster, owner)
                   if pod.condition("Ready")):
            return f"no ready pod of {owner['kind'].lower()}/{owner.name} listens at port {target}"
        if self.pod._reaches(host, port):
            return "it succeeds now, so it may have been too early; let the test connect once while that is allowed"
        return ""

    def _owner_of(self, host: str) -> Object | None:
        cluster = self.pod._cluster
        if host in self.pod._addresses:
            for plural, fields in ("pods", {"status.podIP": host}), ("services", {}):
                for each in cluster.list(plural, "*", fields=fields):
                    if each.ip == host:
                        return each
            return None
        # A policy may have closed the way to the DNS.
        first, second, third = [*host.partition(".svc")[0].split("."), "", ""][:3]
        candidates = [("service", first, second)] * (not third) + [("pod", first, third)] * bool(second)
        for kind, name, namespace in candidates:
            with suppress(NotFound):
                found = cluster.get(kind, name, namespace or self.pod.namespace)
                if kind == "service" or found.at("spec.subdomain") == second:
                    return found
        return None

    def _answers(self, pod: Object, port: int) -> bool:
        target = Target("pod", pod.name, pod.namespace, str(port))
        with self.pod._cluster._forward(target, bypasses_faults=False) as forward:
            try:
                with socket.create_connection((forward.host, forward.port), _RESET_TIME) as connection:
                    return bool(connection.recv(1)) or not forward.last_error
            except TimeoutError:  # the server waits for a request
                return True
            except OSError:
                return False
