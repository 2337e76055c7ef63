"""Leads this process's connections to the names and addresses of a cluster through a `ClientPod`.

Drivers that discover the members of a system connect to whatever the system tells them, so a local port cannot be
passed to them. All other connections of the process are left alone.
"""

from __future__ import annotations

import errno
import ipaddress
import socket
import threading
from contextlib import ExitStack, contextmanager
from typing import Any, Callable, Iterator, Optional
from unittest import mock
from weakref import WeakKeyDictionary

from .client_pod import ClientPod
from .errors import Error
from .forwarding import PortForward
from .native_routing import routing_libraries


@contextmanager
def routing_through(pod: ClientPod) -> Iterator[None]:
    """Routes the module `socket` and shared libraries while the block runs. Of several pods, the latest is first."""
    with ExitStack() as stack:
        if not _pods:
            _patch()
        _pods.insert(0, pod)
        stack.callback(_remove, pod)
        yield


def take_contacted_pods() -> set[str]:
    """Returns the pods to which this thread has sent data since the last call.

    The name "" stands for a Service, or for sends that may have gone unnoticed, as under TLS or in C.
    """
    is_routed = vars(_thread).get("has_connected") or _library_has_connected.is_set()
    pods: set[str] = vars(_thread).pop("contacted", {""} if is_routed else set())
    return pods


def forget_contacts() -> None:
    """For a thread that is about to create a new client."""
    vars(_thread).clear()


def forget_contacts_of_libraries() -> None:
    """For a run that is about to begin. A library's connections belong to no client, because it has its own threads."""
    _library_has_connected.clear()


_pods: list[ClientPod] = []
_patches = ExitStack()
_peers: WeakKeyDictionary[socket.socket, str] = WeakKeyDictionary()
_thread = threading.local()
_library_has_connected = threading.Event()


def _remove(pod: ClientPod) -> None:
    _pods.remove(pod)
    if not _pods:
        _patches.close()


def _patch() -> None:
    look_up, look_up_one = socket.getaddrinfo, socket.gethostbyname

    def getaddrinfo(host: Any, *arguments: Any, **options: Any) -> Any:
        found = _find(host)
        return [entry for each in (found[1] if found else [host]) for entry in look_up(each, *arguments, **options)]

    def gethostbyname(host: Any) -> str:
        found = _find(host)
        return look_up_one(found[1][0] if found else host)

    def routed(connect: Callable[..., Any]) -> Callable[..., Any]:
        return lambda self, address: connect(self, _local_address(self, address))

    def noted(send: Callable[..., Any]) -> Callable[..., Any]:
        def send_and_note(self: socket.socket, *arguments: Any) -> Any:
            if (peer := _peers.get(self)) is not None:
                vars(_thread).setdefault("contacted", set()).add(peer)
            return send(self, *arguments)
        return send_and_note

    for owner, name, function in ((socket, "getaddrinfo", getaddrinfo), (socket, "gethostbyname", gethostbyname),
                                  (socket.socket, "connect", routed(socket.socket.connect)),
                                  (socket.socket, "connect_ex", routed(socket.socket.connect_ex)),
                                  (socket.socket, "send", noted(socket.socket.send)),
                                  (socket.socket, "sendall", noted(socket.socket.sendall))):
        _patches.enter_context(mock.patch.object(owner, name, function))
    _patches.enter_context(routing_libraries(_addresses_for_library, _local_port_for_library))


def _addresses_for_library(name: str) -> Optional[list[str]]:
    found = _find(name)
    return found[1] if found else None


def _local_port_for_library(address: str, port: int, kind: int) -> Optional[int]:
    found = _find(address)
    if found is None:
        return None
    local = _forward(found[0], address, port, kind)
    # libpq tries its next host only if `connect` fails, and the local port accepts every connection.
    try:
        if not found[0]._reaches(address, port):
            raise OSError(errno.ECONNREFUSED, f"{address} accepts no connection at port {port}")
    except Error as error:
        raise OSError(errno.EHOSTUNREACH, str(error)) from None
    _library_has_connected.set()
    return local.port


def _find(host: Any) -> Optional[tuple[ClientPod, list[str]]]:
    """Returns the pod that reaches a host, and the host's addresses. Returns None for one outside the cluster."""
    name = host.decode(errors="replace") if isinstance(host, bytes) else host
    if not isinstance(name, str) or name in ("", "localhost"):
        return None
    try:
        literal = ipaddress.ip_address(name)
    except ValueError:
        literal = None
    if literal and (literal.is_loopback or literal.is_unspecified):
        return None
    for pod in list(_pods):
        # What may be the cluster's must not be tried on this machine's network.
        try:
            addresses = [each for each in ([name] if literal else pod.resolve(name)) if pod._is_in_cluster(each)]
        except ValueError:  # not a name that DNS can have
            return None
        except Error as error:
            if not literal and name not in pod._names:
                continue
            raise OSError(errno.EHOSTUNREACH, f"kubeproof cannot look for {name} in the cluster: {error}") from None
        if addresses:
            return pod, addresses
        if name in pod._names:
            raise socket.gaierror(socket.EAI_AGAIN, f"the cluster's DNS has no address for {name}")
    return None


def _forward(pod: ClientPod, address: str, port: int, kind: int) -> PortForward:
    if kind != socket.SOCK_STREAM:
        raise OSError(errno.ENETUNREACH, f"kubeproof carries only TCP connections to {address} in the cluster")
    try:
        return pod.forward(address, port)
    except Error as error:
        raise OSError(errno.EHOSTUNREACH, str(error)) from None


def _local_address(caller: socket.socket, address: Any) -> Any:
    is_internet = caller.family in (socket.AF_INET, socket.AF_INET6) and isinstance(address, tuple) and len(address) > 1
    found = _find(address[0]) if is_internet else None
    if found is None:
        return address
    local = _forward(found[0], found[1][0], address[1], caller.type)
    _thread.has_connected = True
    _peers[caller] = found[0]._addresses[found[1][0]]
    return local.host if caller.family == socket.AF_INET else f"::ffff:{local.host}", local.port
