"""The faults of a `Program` that do not act on single API requests."""

from __future__ import annotations

import signal
import threading
from typing import Callable, Optional

from .errors import NoEffect
from .injection import Injection, Outcome
from .program import Program


class _ProgramFault(Injection):
    def __init__(self, program: Program):
        self._program = program

    def begin(self) -> str:
        if not self._program.running:
            raise NoEffect(f"{self.name} was not injected: {self._program} is not running")
        self._inject()
        return self._program.name

    def _inject(self) -> None:
        raise NotImplementedError


class _Kill(_ProgramFault):
    name = "kill"

    def _inject(self) -> None:
        self._program.kill()

    def end(self) -> Outcome:
        self._program.restart()
        return {"felt": True}


class _Pause(_ProgramFault):
    name = "pause"

    def _inject(self) -> None:
        self._program._signal(signal.SIGSTOP)

    def end(self) -> Outcome:
        self._program._signal(signal.SIGCONT)
        return {"felt": True}


class _Partition(_ProgramFault):
    name = "partition"

    def _inject(self) -> None:
        relay = self._program._proxy.relay
        self._held_before = relay.held
        relay.passing.clear()

    def end(self) -> Outcome:
        relay = self._program._proxy.relay
        relay.passing.set()
        return {"felt": relay.held != self._held_before,
                "why_not_felt": f"{self._program} and the API server sent nothing meanwhile"}


class _Crash(_ProgramFault):
    name = "crash"

    def _inject(self) -> None:
        self._write: Optional[str] = None
        self._dropped = self._program._proxy.core.drop_response()
        self._watcher = threading.Thread(target=self._restart_after_write, daemon=True)
        self._watcher.start()

    def _restart_after_write(self) -> None:
        self._program._cluster._wait(self._dropped, float("inf"))
        self._write = self._dropped.take()
        if self._write is not None:
            self._program.restart()

    def end(self) -> Outcome:
        self._program._proxy.core.keep_responses()
        self._watcher.join()
        return {"felt": self._write is not None, "why_not_felt": f"{self._program} made no write meanwhile"}


PROGRAM_FAULTS: dict[str, Callable[[Program], Injection]] = {
    fault.name: fault for fault in (_Kill, _Pause, _Partition, _Crash)}
