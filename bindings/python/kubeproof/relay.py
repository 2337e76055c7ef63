"""A TCP relay on the loopback interface that can hold all traffic back, as a network partition does."""

from __future__ import annotations

import socket
import threading
from contextlib import suppress


class Relay:
    """Forwards each connection to `address` while `passing` is set."""

    def __init__(self, address: str):
        host, _, port = address.rpartition(":")
        self._upstream = host, int(port)
        self._listener = socket.create_server(("127.0.0.1", 0))
        self.address = f"127.0.0.1:{self._listener.getsockname()[1]}"
        self.passing = threading.Event()
        self.passing.set()
        self.held = 0  # counts the chunks that had to wait
        threading.Thread(target=self._accept, daemon=True).start()

    def close(self) -> None:
        """Stops listening. A connection lasts until one of its ends closes it."""
        self.passing.set()
        self._listener.shutdown(socket.SHUT_RDWR)  # wakes accept()

    def _accept(self) -> None:
        with self._listener, suppress(OSError):
            while True:
                threading.Thread(target=self._serve, args=[self._listener.accept()[0]], daemon=True).start()

    def _serve(self, client: socket.socket) -> None:
        with client, suppress(OSError), socket.create_connection(self._upstream) as server:
            back = threading.Thread(target=self._copy, args=[server, client], daemon=True)
            back.start()
            self._copy(client, server)
            back.join()

    def _copy(self, source: socket.socket, sink: socket.socket) -> None:
        with suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while chunk := source.recv(1 << 16):
                self.held += not self.passing.is_set()
                self.passing.wait()
                sink.sendall(chunk)
        self.passing.wait()
        with suppress(OSError):
            sink.shutdown(socket.SHUT_RDWR)
