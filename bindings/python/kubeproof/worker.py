"""The threads of a run on a real cluster. Unlike the turns of the simulator, they all run at the same time."""

from __future__ import annotations

import threading
from typing import Callable, Optional

from .turn import Ended


class Worker:
    """A thread that runs `body`, and passes its exception to `on_error`."""

    _thread_state = threading.local()

    def __init__(self, body: Callable[[], None], on_error: Callable[[BaseException], None]):
        self._body, self._on_error = body, on_error
        self._ending = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    @classmethod
    def current(cls) -> Optional[Worker]:
        """Returns the worker of this thread."""
        worker: Optional[Worker] = getattr(cls._thread_state, "worker", None)
        return worker

    def start(self) -> None:
        """Starts the thread."""
        self._thread.start()

    def sleep(self, seconds: float) -> None:
        """Is called by the body. Raises `Ended` as soon as the worker is no longer wanted."""
        if self._ending.wait(min(seconds, threading.TIMEOUT_MAX)) if seconds else self._ending.is_set():
            raise Ended

    def end(self) -> None:
        """Unwinds the body at its next sleep."""
        self._ending.set()

    def join(self, seconds: float) -> bool:
        """Waits for the end of the body, and returns whether it came."""
        if self._thread.is_alive():
            self._thread.join(max(seconds, 0))
        return not self._thread.is_alive()

    def _run(self) -> None:
        Worker._thread_state.worker = self
        try:
            self._body()
        except Ended:
            pass
        except BaseException as error:  # raised again by the run
            self._on_error(error)
