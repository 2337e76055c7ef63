"""Answers the calls of `getaddrinfo` and `connect` that drivers make in C.

bindings/python/routing/native_routing.h describes the questions.
"""

from __future__ import annotations

import atexit
import base64
import ctypes
import errno
import functools
import os
import socket
import tempfile
import threading
from contextlib import ExitStack, contextmanager, suppress
from importlib.machinery import ExtensionFileLoader
from typing import Any, Callable, Iterator, Optional
from unittest import mock

import _kubeproof

# Both return None for a host outside the cluster, and may raise an OSError.
Resolve = Callable[[str], Optional[list[str]]]
FindLocalPort = Callable[[str, int, int], Optional[int]]  # takes an address, a port and the type of the socket

_LONGEST_QUESTION = 4096


@contextmanager
def routing_libraries(resolve: Resolve, find_local_port: FindLocalPort) -> Iterator[None]:
    """Redirects the calls of all shared libraries while the block runs, also of those that it loads."""
    with ExitStack() as stack:
        if library := _library():
            _routers.append(_Router(library, resolve, find_local_port))
        for router in _routers:
            stack.callback(_routers.clear)
            stack.callback(router.close)
            for owner, name in (ExtensionFileLoader, "create_module"), (ctypes.CDLL, "__init__"):
                stack.enter_context(mock.patch.object(owner, name, _then_routing(getattr(owner, name))))
            # gRPC's default resolver sends DNS queries by itself.
            if "GRPC_DNS_RESOLVER" not in os.environ:
                os.environ["GRPC_DNS_RESOLVER"] = "native"
                stack.callback(lambda: os.environ.pop("GRPC_DNS_RESOLVER", None))
            router.cover_libraries()
        yield


def route_new_libraries() -> None:
    """Covers the libraries that have been loaded by other means than `import` and ctypes, such as cffi."""
    for router in list(_routers):
        router.cover_libraries()


@functools.cache
def _library() -> Optional[ctypes.CDLL]:
    """Returns None without glibc: musl's freeaddrinfo cannot free the lists that the library joins."""
    if not hasattr(ctypes.CDLL(None), "gnu_get_libc_version"):
        return None
    content = base64.b64decode(_kubeproof.routing_library())
    # The file stays open, because the dynamic linker would take another library at its path for this one.
    with suppress(OSError):
        descriptor = os.memfd_create("kubeproof-routing") if hasattr(os, "memfd_create") else _unnamed_file()
        with open(descriptor, "wb", closefd=False) as file:
            file.write(content)
        return ctypes.CDLL(f"/proc/self/fd/{descriptor}")
    return None


def _unnamed_file() -> int:
    """Pythons that were built for an old glibc lack `os.memfd_create`."""
    with tempfile.TemporaryFile() as file:
        return os.dup(file.fileno())


def _then_routing(load: Callable[..., Any]) -> Callable[..., Any]:
    def load_and_route(*arguments: Any, **options: Any) -> Any:
        loaded = load(*arguments, **options)
        route_new_libraries()
        return loaded
    return load_and_route


class _Router:
    def __init__(self, library: ctypes.CDLL, resolve: Resolve, find_local_port: FindLocalPort):
        self._library, self._resolve, self._find_local_port = library, resolve, find_local_port
        self._process = os.getpid()
        self._lock = threading.RLock()
        self._questions, receiver = socket.socketpair(type=socket.SOCK_SEQPACKET)
        receiver.settimeout(None)  # whatever the default is
        threading.Thread(target=self._serve, args=[receiver], daemon=True).start()
        atexit.register(self.close)

    def cover_libraries(self) -> None:
        self._while_open(lambda: self._library.KubeproofRouteLibraries(self._questions.fileno()))

    def close(self) -> None:
        self._while_open(self._stop)

    def _while_open(self, act: Callable[[], object]) -> None:
        if os.getpid() == self._process:  # a forked child must not end its parent's routing
            with self._lock:
                if self._questions.fileno() >= 0:
                    act()

    def _stop(self) -> None:
        atexit.unregister(self.close)
        self._library.KubeproofStopRouting()
        self._questions.shutdown(socket.SHUT_WR)
        self._questions.close()

    def _serve(self, receiver: socket.socket) -> None:
        with receiver:
            while message := receiver.recv(_LONGEST_QUESTION):
                descriptor, _, question = message.decode(errors="replace").partition(" ")
                asker = socket.socket(fileno=int(descriptor))
                try:
                    threading.Thread(target=self._reply, args=[asker, question], daemon=True).start()
                except RuntimeError:  # the interpreter is shutting down
                    asker.close()

    def _reply(self, asker: socket.socket, question: str) -> None:
        with asker, suppress(OSError):  # the driver's thread has stopped waiting
            asker.send(self._answer(question).encode(), socket.MSG_NOSIGNAL)

    def _answer(self, question: str) -> str:
        verb, _, subject = question.partition(" ")
        try:
            if verb == "resolve":
                addresses = self._resolve(subject)
                return "outside" if addresses is None else f"found {' '.join(addresses)}"
            address, port, kind = subject.split()
            local = self._find_local_port(address, int(port), int(kind))
            return "outside" if local is None else f"found {local}"
        except OSError as error:
            return f"error {socket.EAI_AGAIN if verb == 'resolve' else error.errno}"
        except ValueError:  # port 0
            return f"error {errno.EINVAL}"


_routers: list[_Router] = []  # at most one
