"""The two ways to the core: the extension module in this process, and a child process behind a socket."""

from __future__ import annotations

import importlib
import json
import os
import socket
import subprocess
import threading
from collections import deque
from typing import Any, Callable, Union

from .program import find_program

_GRACE = 5.0
_decode = json.JSONDecoder().raw_decode

# Calls a Python function for the core, and returns its requests without a reply, and the line with its result.
Call = Callable[..., str]


class Lost(Exception):
    """The core has gone."""


def core_environment() -> dict[str, str]:
    """Returns the environment variables for a core that is a child process."""
    return {**os.environ, "KUBEPROOF_MUTANT": ""}


class ModuleTransport:
    """The extension module. A process can use it only once: a forked child finds it in an unknown state."""

    name = "module"
    used = False

    def __init__(self, module: Any, notifications: int):
        ModuleTransport.used = True
        self._core = module.Core(notifications)
        self.ended = False

    def exchange(self, number: int, requests: str, call: Call) -> list[Any]:
        """Returns the outcome of the last request."""
        outcome: list[Any] = self._core.exchange(requests, call)
        return outcome

    def close(self) -> None:
        self.ended = True
        self._core.close()

    def leave(self) -> None:
        self.ended = True


class SocketTransport:
    """`kubeproof python-core`. bindings/python/core/socket_server.h describes the messages."""

    name = "socket"

    def __init__(self, notifications: int):
        self._program = find_program()
        command = [self._program, "python-core", f"--notifications={notifications}"]
        if threading.current_thread() is threading.main_thread():
            command.append("--die-with-parent")  # for the kernel, the parent is a thread
        self._socket, theirs = socket.socketpair()
        with theirs:
            # Ctrl-C is for Python alone: it stops the request, not the process.
            self.process = subprocess.Popen(command, stdin=theirs.fileno(), start_new_session=True,
                                            pass_fds=[notifications], env=core_environment())
        os.close(notifications)
        self._parts: list[bytes] = []
        self._lines: deque[bytes] = deque()

    @property
    def ended(self) -> bool:
        return self._socket.fileno() < 0

    def exchange(self, number: int, requests: str, call: Call) -> list[Any]:
        """Returns the outcome of the last request, which has this number."""
        try:
            self._send(requests)
            while True:
                replied, outcome = self._receive()
                if replied != number:
                    continue  # nobody waits for that request any more
                if outcome[0] != "call":
                    return outcome
                self._send(call(*outcome[1:]))
        except BaseException:  # mostly Ctrl-C
            if not self.ended:
                self._send('[0,"stop"]\n')
            raise

    def close(self) -> None:
        self._socket.close()
        try:
            self.process.wait(_GRACE)
        except subprocess.TimeoutExpired:
            self.process.kill()

    def leave(self) -> None:
        self._socket.close()

    def _send(self, lines: str) -> None:
        try:
            self._socket.sendall(lines.encode())
        except ConnectionError:
            raise self._lost() from None

    def _receive(self) -> tuple[int, list[Any]]:
        while not self._lines:
            try:
                part = self._socket.recv(1 << 16)
            except ConnectionError:
                part = b""
            if not part:
                raise self._lost()
            self._parts.append(part)
            if part.endswith(b"\n"):
                self._lines.extend(b"".join(self._parts).split(b"\n")[:-1])
                self._parts.clear()
        number, outcome = parse_line(self._lines.popleft())
        return number, outcome

    def _lost(self) -> Lost:
        self._socket.close()
        code = self.process.wait()
        how = f"signal {-code}" if code < 0 else f"exit code {code}"
        return Lost(f"{self._program} python-core has ended with {how}; its error output has more")


def parse_line(line: bytes) -> Any:
    """Parses a line of the core, whose strings may hold any bytes."""
    return _decode(line.decode("utf-8", "surrogateescape"))[0]


def open_transport(notifications: int) -> Union[ModuleTransport, SocketTransport]:
    """Uses the extension module if this Python has one, unless KUBEPROOF_TRANSPORT says otherwise."""
    wanted = os.environ.get("KUBEPROOF_TRANSPORT", "")
    if wanted not in ("", "module", "socket"):
        raise ValueError(f"KUBEPROOF_TRANSPORT: expected module or socket, got {wanted!r}")
    if wanted != "socket" and not ModuleTransport.used:
        try:
            return ModuleTransport(importlib.import_module("_kubeproof_core"), notifications)
        except ImportError:  # another version of Python, or a system without the module's shared libraries
            if wanted == "module":
                raise
    return SocketTransport(notifications)
