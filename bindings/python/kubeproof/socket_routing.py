"""Leads this process's connections to the names and addresses of a cluster through a `ClientPod`.

Drivers that discover the members of a system connect to whatever the system tells them, so a local port cannot be
passed to them. All other connections of the process are left alone.
"""

from __future__ import annotations

import errno
import ipaddress
import socket
import threading
from asyncio.selector_events import BaseSelectorEventLoop as _Loop
from contextlib import ExitStack, contextmanager
from typing import Any, Callable, Iterator, Optional
from unittest import mock
from weakref import WeakKeyDictionary

from .client_pod import ClientPod
from .connections import Connections
from .errors import Error
from .forwarding import PortForward
from .native_routing import routing_libraries


@contextmanager
def routing_through(route: Connections) -> Iterator[None]:
    """Routes the module `socket` and shared libraries while the block runs.

    Names and addresses lead through the latest pod that is named "client".
    """
    with ExitStack() as stack:
        if not _routes:
            _patch()
        _routes.insert(0, route)
        stack.callback(_remove, route)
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


_routes: list[Connections] = []
_admitted: WeakKeyDictionary[socket.socket, Any] = WeakKeyDictionary()  # asyncio's, with their local addresses
_patches = ExitStack()
_peers: WeakKeyDictionary[socket.socket, str] = WeakKeyDictionary()
_thread = threading.local()
_library_has_connected = threading.Event()


def _remove(route: Connections) -> None:
    _routes.remove(route)
    if not _routes:
        _patches.close()


def _patch() -> None:
    look_up, look_up_one = socket.getaddrinfo, socket.gethostbyname
    connect, connect_ex, sock_connect = socket.socket.connect, socket.socket.connect_ex, _Loop.sock_connect

    def getaddrinfo(host: Any, port: Any, *arguments: Any, **options: Any) -> Any:
        try:
            found = _find(host)
            return [entry for each in (found[1] if found else [host])
                    for entry in look_up(each, port, *arguments, **options)]
        except socket.gaierror:
            _note_unknown_name(host, port)
            raise

    def gethostbyname(host: Any) -> str:
        found = _find(host)
        return look_up_one(found[1][0] if found else host)

    def routed_connect(self: socket.socket, address: Any) -> None:
        connect(self, _local_address(self, address))

    def routed_connect_ex(self: socket.socket, address: Any) -> int:
        try:
            local = _local_address(self, address)
        except (ConnectionError, TimeoutError) as error:
            return error.errno or errno.ETIMEDOUT
        return connect_ex(self, local)

    async def routed_sock_connect(self: _Loop, sock: socket.socket, address: Any) -> None:
        """The event loop must not wait for the client pod."""
        if _is_internet(sock, address) and (not _is_local(address[0]) or _forwarded_at(address)):
            _admitted[sock] = await self.run_in_executor(None, _local_address, sock, address)
            _thread.has_connected = vars(_thread).get("has_connected") or sock in _peers
        await sock_connect(self, sock, _admitted.get(sock, address))

    def noted(send: Callable[..., Any]) -> Callable[..., Any]:
        def send_and_note(self: socket.socket, *arguments: Any) -> Any:
            if (peer := _peers.get(self)) is not None:
                vars(_thread).setdefault("contacted", set()).add(peer)
            return send(self, *arguments)
        return send_and_note

    for owner, name, function in ((socket, "getaddrinfo", getaddrinfo), (socket, "gethostbyname", gethostbyname),
                                  (socket.socket, "connect", routed_connect),
                                  (socket.socket, "connect_ex", routed_connect_ex),
                                  (_Loop, "sock_connect", routed_sock_connect),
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
    local = _forward(found[0].pod, address, port, kind)
    _require_connection(found[0], address, port, None)
    _library_has_connected.set()
    return local.port


def _find(host: Any) -> Optional[tuple[Connections, list[str]]]:
    """Returns the pod that reaches a host, and the host's addresses. Returns None for one outside the cluster."""
    name = host.decode(errors="replace") if isinstance(host, bytes) else host
    if not isinstance(name, str) or _is_local(name):
        return None
    literal = _literal(name)
    for route in _named_routes():
        pod = route.pod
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
            route.note_name(name, [] if literal else addresses)
            return route, addresses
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


def _require_connection(route: Connections, host: str, port: int, timeout: Optional[float]) -> None:
    """A local port accepts every connection, so the client pod first shows that its destination does."""
    try:
        if not route.pod._reaches(host, port, timeout):
            raise ConnectionRefusedError(errno.ECONNREFUSED, f"{host} accepts no connection at port {port}")
    except Error as error:
        route.note_failure(host, port)
        raise OSError(errno.EHOSTUNREACH, str(error)) from None
    except OSError:
        route.note_failure(host, port)
        raise
    route.note_success(host, port)


def _local_address(caller: socket.socket, address: Any) -> Any:
    if _admitted.pop(caller, None) or not _is_internet(caller, address):
        return address
    if caller.type == socket.SOCK_STREAM and (forwarded := _forwarded_at(address)):
        _require_connection(*forwarded, caller.gettimeout())
    if (found := _find(address[0])) is None:
        return address
    route, (host, *_) = found
    local = _forward(route.pod, host, address[1], caller.type)
    _require_connection(route, host, address[1], caller.gettimeout())
    _thread.has_connected = True
    _peers[caller] = route.pod._addresses[host]
    return local.host if caller.family == socket.AF_INET else f"::ffff:{local.host}", local.port


def _forwarded_at(address: tuple[Any, ...]) -> Optional[tuple[Connections, str, int]]:
    """Returns the destination of a local port of `ClientPod.forward`."""
    return next(((route, *destination) for route in list(_routes)
                 for destination, local in list(route.pod._forwards.items())
                 if address[0] in (local.host, "localhost") and address[1] == local.port), None)


def _note_unknown_name(host: Any, port: Any) -> None:
    """Only a name that the cluster's DNS could complete is taken for that of a Service."""
    name = host.decode(errors="replace") if isinstance(host, bytes) else str(host)
    if str(port).isdigit() and int(port) and name != socket.gethostname() and (name.count(".") < 2 or ".svc" in name):
        for route in _named_routes()[:1]:
            route.note_failure(name, int(port))


def _named_routes() -> list[Connections]:
    return [route for route in _routes if route.pod.name == "client"]


def _is_internet(caller: socket.socket, address: Any) -> bool:
    return caller.family in (socket.AF_INET, socket.AF_INET6) and isinstance(address, tuple) and len(address) > 1


def _is_local(host: Any) -> bool:
    literal = _literal(host)
    return host in ("", "localhost") or (literal is not None and (literal.is_loopback or literal.is_unspecified))


def _literal(host: Any) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(str(host))
    except ValueError:
        return None
