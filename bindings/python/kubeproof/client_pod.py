"""A pod from which the clients of a test call, so that they are callers like any other in the cluster."""

from __future__ import annotations

import re
import threading
from contextlib import closing, suppress
from typing import TYPE_CHECKING

from .errors import Forbidden, Unreachable
from .forwarding import PortForward
from .pod_ports import Conversation, forward_to_helper, helper_container
from .targets import Deployed

if TYPE_CHECKING:
    from .cluster import Cluster

_CONTROL_PORT = 1080
_ANSWER_TIME = 30.0


class ClientPod(Deployed):
    """A pod that opens connections for the test. `Cluster.client_pod` creates one.

    The connections begin in this pod, so its DNS settings, NetworkPolicies and packet faults apply to them. It is also
    a target of faults, for example on one side of a partition. It is not restarted if it is killed.

    Attributes:
        name: the name of the pod.

    Backends: process, remote
    """

    def __init__(self, cluster: Cluster, name: str, node: str):
        super().__init__("pod", name, cluster.namespace)
        self._cluster = cluster
        self._lock = threading.Lock()
        self._forwards: dict[tuple[str, int], PortForward] = {}
        self._addresses: dict[str, str] = {}  # with the name of its pod, or "" for a Service
        self._names: set[str] = set()  # that have had such an address
        spec = {"restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "automountServiceAccountToken": False,
                "containers": [helper_container(cluster, "dial", "dial", f"--port={_CONTROL_PORT}")],
                **({"nodeSelector": {"kubernetes.io/hostname": node}} if node else {})}
        cluster.create({"apiVersion": "v1", "kind": "Pod", "spec": spec,
                        "metadata": {"name": name, "labels": {"kubeproof.test/client": name}}})
        cluster.wait_for("pod", name, within=120)
        self._control = forward_to_helper(cluster, self.namespace, name, _CONTROL_PORT)
        cluster.eventually(self._answers, what=f"an answer of the pod {name}")

    def resolve(self, host: str) -> list[str]:
        """Returns the addresses of a name, as the pod resolves it. The list is empty for an unknown name.

        >>> cluster.client_pod().resolve("db")

        Backends: process, remote
        """
        addresses = self._ask(f"resolve {_checked(host)}").split()
        if any(map(self._is_in_cluster, addresses)):
            self._names.add(host)
        return addresses

    def forward(self, host: str, port: int) -> PortForward:
        """Returns a local port whose connections this pod carries to a name or an address in the cluster.

        The name is resolved for each connection. A connection that the pod cannot open within five seconds is accepted
        and then closed. The local port stays open until the cluster closes.

        >>> db = cluster.client_pod().forward("db", 5432)
        >>> psycopg2.connect(host=db.host, port=db.port)

        Backends: process, remote
        """
        if not 0 < port < 65536:
            raise ValueError(f"expected a port from 1 to 65535, got {port}")
        with self._lock:
            if (host, port) not in self._forwards:
                opened = int(self._ask(f"open {_checked(host)} {port}"))
                self._forwards[host, port] = forward_to_helper(self._cluster, self.namespace, self.name, opened)
            return self._forwards[host, port]._shared()

    def _ask(self, request: str) -> str:
        try:
            with closing(Conversation(self._control)) as conversation:
                conversation.say(request)
                return conversation.hear(_ANSWER_TIME)
        except OSError as error:
            raise Unreachable(f"the pod {self.name} does not answer: {error}") from None

    def _reaches(self, host: str, port: int) -> bool:
        return self._ask(f"probe {_checked(host)} {port}") == "open"

    def _answers(self) -> bool:
        return bool(self.resolve("localhost"))

    def _is_in_cluster(self, address: str) -> bool:
        """Whether a pod or a Service has the address, or has had it."""
        if address not in self._addresses:
            for plural in "pods", "services":
                with suppress(Forbidden):  # the user may be allowed to list only one of them
                    self._note_addresses(plural)
        return address in self._addresses

    def _note_addresses(self, plural: str) -> None:
        # On a user's cluster, the pods of all namespaces may be very many.
        is_wide = plural == "services" or self._cluster.backend != "remote"
        try:
            found = self._cluster.list(plural, "*" if is_wide else self.namespace)
        except Forbidden:
            found = self._cluster.list(plural, self.namespace)
        self._addresses.update({each.ip: each.name if plural == "pods" else "" for each in found
                                if not each.at("spec.hostNetwork")})


def _checked(host: str) -> str:
    if not re.fullmatch(r"[\w.:-]{1,253}", host):
        raise ValueError(f"expected a host name or an address, got {host!r:.80}")
    return host
