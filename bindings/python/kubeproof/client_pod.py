"""A pod from which the clients of a test call, so that they are callers like any other in the cluster."""

from __future__ import annotations

import re
import threading
from contextlib import closing, suppress
from ipaddress import ip_address, ip_network

from .errors import Error, Forbidden, NotFound, Unreachable
from .forwarding import Forwarding, PortForward
from .objects import Object
from .pod_ports import Conversation, forward_to_helper, helper_container
from .targets import Deployed

_CONTROL_PORT = 1080
CLIENT_LABEL = "kubeproof.test/client"
_ANSWER_TIME = 30.0
_CHECK_INTERVAL = 1.0
# Only for a quota that demands them, because they may throttle the clients.
_LIMITS = {"cpu": "500m", "memory": "128Mi"}


class ClientPod(Deployed):
    """A pod that opens connections for the test. `Cluster.client_pod` creates one.

    The connections begin in this pod, so its DNS settings, NetworkPolicies and packet faults apply to them. It is also
    a target of faults, for example on one side of a partition. If it has ended or was deleted, it is created again
    when it is next needed, and its local ports stay valid.

    Attributes:
        name: the name of the pod.

    Backends: process, remote
    """

    def __init__(self, cluster: Forwarding, name: str, node: str):
        super().__init__("pod", name, cluster.namespace)
        self._cluster = cluster
        self._lock = threading.RLock()
        self._forwards: dict[tuple[str, int], PortForward] = {}
        self._ports: dict[tuple[str, int], int] = {}  # in the pod, to which those lead
        self._addresses: dict[str, str] = {}  # with the name of its pod, or "" for a Service
        self._names: set[str] = set()  # that have had such an address
        self._node = node
        self._uid = ""  # of the pod in which the ports are open
        self._replacements = 0
        self._next_check = 0.0
        uid = self._create()
        self._control = forward_to_helper(cluster, self.namespace, name, _CONTROL_PORT)
        self._open_ports(uid)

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

        The name is resolved for each connection. If the pod cannot open one within five seconds, `connect` of the
        module `socket` fails; other clients are accepted and then closed. The port stays open until the cluster closes.

        >>> db = cluster.client_pod().forward("db", 5432)
        >>> psycopg2.connect(host=db.host, port=db.port)

        Backends: process, remote
        """
        if not 0 < port < 65536:
            raise ValueError(f"expected a port from 1 to 65535, got {port}")
        self._restore_if_suspect()
        with self._lock:
            if (host, port) not in self._forwards:
                opened = int(self._ask(f"open {_checked(host)} {port}"))
                self._forwards[host, port] = forward_to_helper(self._cluster, self.namespace, self.name, opened)
                self._ports[host, port] = opened
            return self._forwards[host, port]._shared()

    def _reaches(self, host: str, port: int, timeout: float | None = None) -> bool:
        """Raises `TimeoutError` if the connection is still pending after the timeout of a caller's socket."""
        return self._ask(f"probe {_checked(host)} {port}", timeout) == "open"

    def _ask(self, request: str, timeout: float | None = None) -> str:
        uid = self._uid
        try:
            return self._ask_once(request, timeout)
        except Unreachable:
            self._restore()
            if self._uid == uid:
                raise
        return self._ask_once(request, timeout)

    def _ask_once(self, request: str, timeout: float | None = None) -> str:
        try:
            with closing(Conversation(self._control)) as conversation:
                conversation.say(request)
                return conversation.hear(timeout or _ANSWER_TIME)
        except OSError as error:
            if timeout and isinstance(error, TimeoutError):
                raise
            raise Unreachable(f"the pod {self.name} does not answer: {error}") from None

    def _create(self) -> str:
        """Returns the UID of the new pod when it is ready."""
        container = helper_container(self._cluster, "dial", "dial", f"--port={_CONTROL_PORT}")
        spec = {"restartPolicy": "Never", "terminationGracePeriodSeconds": 1, "automountServiceAccountToken": False,
                "containers": [container],
                **({"nodeSelector": {"kubernetes.io/hostname": self._node}} if self._node else {})}
        metadata = {"name": self.name, "namespace": self.namespace, "labels": {CLIENT_LABEL: self.name}}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}
        try:
            self._cluster.create(pod)
        except Forbidden as error:
            if "must specify limits" not in error.message:  # text of: the admission plugin ResourceQuota
                raise
            container["resources"]["limits"] = _LIMITS
            self._cluster.create(pod)
        return str(self._cluster.wait_for("pod", self.name, namespace=self.namespace, within=120).at("metadata.uid"))

    def _open_ports(self, uid: str) -> None:
        """Gives a new pod the ports of its predecessor, so that the local ports stay valid."""
        self._cluster.eventually(lambda: self._ask_once("resolve localhost"), what=f"an answer of the pod {self.name}")
        for (host, port), opened in self._ports.items():
            self._ask_once(f"open {host} {port} {opened}")
        self._uid = uid

    def _restore(self) -> None:
        """Creates the pod again if it has ended or was deleted."""
        with self._lock:
            try:
                pod = self._cluster.get("pod", self.name, self.namespace)
            except NotFound:
                pod = None
            except Error:  # without the API server, nothing can be known or done
                return
            if pod is not None and pod.at("metadata.uid") == self._uid and not _has_ended(pod):
                return
            try:
                if pod is not None:
                    self._delete(pod)
                self._open_ports(self._create())
            except Error as error:
                raise Unreachable(f"the pod {self.name}, from which the clients call, has ended and could not be "
                                  f"created again: {error}") from None
            self._replacements += 1

    def _delete(self, pod: Object) -> None:
        if pod.at("metadata.labels", {}).get(CLIENT_LABEL) != self.name:
            raise Error("another pod has its name")
        with suppress(NotFound):
            self._cluster.delete("pod", self.name, self.namespace, grace=0)
        self._cluster.wait_gone("pod", self.name, namespace=self.namespace)

    def _restore_if_suspect(self) -> None:
        """Is cheap enough for every failed operation. Of several threads, only one waits for the new pod."""
        if self._cluster.now < self._next_check or not self._lock.acquire(blocking=False):
            return
        try:
            if any(each.last_error for each in self._forwards.values()):
                self._restore()
        finally:
            self._next_check = self._cluster.now + _CHECK_INTERVAL
            self._lock.release()

    def _is_in_cluster(self, address: str) -> bool:
        """Whether a pod or a Service has the address, or has had it."""
        if address not in self._addresses:
            for plural in "pods", "services":
                with suppress(Forbidden):  # the user may be allowed to list only one of them
                    self._note_addresses(plural)
        if address not in self._addresses and self._cluster.backend == "remote":
            self._look_in_other_namespaces(address)
        return address in self._addresses

    def _look_in_other_namespaces(self, address: str) -> None:
        """If the user may not, an address near this pod's own is taken for that of a pod."""
        try:
            pods = self._cluster.list("pods", "*", fields={"status.podIP": address})
            self._addresses.update({address: pod.name for pod in pods if not pod.at("spec.hostNetwork")})
        except Forbidden:
            own = ip_address(self._cluster.get("pod", self.name, self.namespace).ip)
            if ip_address(address) in ip_network((own, 16 if own.version == 4 else 48), strict=False):
                self._addresses[address] = ""

    def _note_addresses(self, plural: str) -> None:
        # On a user's cluster, the pods of all namespaces may be very many.
        is_wide = plural == "services" or self._cluster.backend != "remote"
        try:
            found = self._cluster.list(plural, "*" if is_wide else self.namespace)
        except Forbidden:
            found = self._cluster.list(plural, self.namespace)
        self._addresses.update({each.ip: each.name if plural == "pods" else "" for each in found
                                if not each.at("spec.hostNetwork")})


def _has_ended(pod: Object) -> bool:
    return bool(pod.at("metadata.deletionTimestamp") or pod.at("status.phase") in ("Failed", "Succeeded")
                or pod.at("status.containerStatuses.0.state.terminated"))


def _checked(host: str) -> str:
    if not re.fullmatch(r"[\w.:-]{1,253}", host):
        raise ValueError(f"expected a host name or an address, got {host!r:.80}")
    return host
