"""The results that real clusters deliver while no request is in progress. Any number of threads can wait for them."""

from __future__ import annotations

import os
import threading
from typing import Any, Callable, Optional

from .transports import parse_line

Receiver = Callable[[Optional[list[Any]]], None]


class Notifications:
    """Reads the pipe of Session::Notify in a thread, which starts with the first receiver."""

    def __init__(self, descriptor: int):
        self._descriptor = descriptor
        self._receivers: dict[int, Receiver] = {}
        self._lock = threading.Lock()
        self._reader: Optional[threading.Thread] = None

    def expect(self, number: int, receiver: Receiver) -> None:
        """The receiver gets the outcome, or None if the time is over or the core has gone. It must not block."""
        self._receivers[number] = receiver
        with self._lock:
            if self._reader is None:
                self._reader = threading.Thread(target=self._read, name="kubeproof-notifications", daemon=True)
                self._reader.start()

    def close(self) -> None:
        """Releases the pipe after the core has gone. A thread that has started does that by itself."""
        if self._reader is None:
            os.close(self._descriptor)

    def _read(self) -> None:
        with open(self._descriptor, "rb") as pipe:
            for line in pipe:
                if line.endswith(b"\n"):
                    number, outcome = parse_line(line)
                    self._receivers.pop(number)(outcome)
        while self._receivers:
            self._receivers.popitem()[1](None)
