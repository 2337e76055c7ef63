"""Sequential Python code beside the cluster's own loop.

Clients of a run are written as plain calls, and many run at once. Each has a thread, but only one of all runs at a time:
a thread that waits for the cluster gives its turn up, and the loop gives it back when what it waited for is there. So
the order of everything is the loop's, and a simulated run stays the same for the same seed.
"""

from __future__ import annotations

import threading
from typing import Any, Callable, Optional


class Ended(BaseException):
    """Unwinds the code of a turn that is not wanted any more."""


def _taken_lock() -> threading.Lock:
    lock = threading.Lock()
    lock.acquire()  # pylint: disable=consider-using-with
    return lock


class Turn:
    """A thread that runs `body` from `start` on, whenever the loop lets it."""

    _here = threading.local()

    def __init__(self, body: Callable[[], None]):
        self._body = body
        # Each is released for the thread that is to go on, which takes it at once.
        self._mine = _taken_lock()
        self._loops = _taken_lock()
        self._given: Any = None
        self._ending = False
        self._error: Optional[BaseException] = None
        self._thread = threading.Thread(target=self._run, daemon=True)

    @classmethod
    def current(cls) -> Optional[Turn]:
        """The turn that this code runs in; None outside of any."""
        return getattr(cls._here, "turn", None)

    def start(self) -> None:
        """Runs the body until it waits for something or ends. An exception of it is raised here."""
        self._thread.start()
        self._until_back()

    def give_up(self, ask: Callable[[Callable[[Any], None]], None]) -> Any:
        """Called by the body: lets the loop go on until it calls the function that `ask` is given, with an answer."""
        if self._ending:
            raise Ended
        ask(self._resume)
        self._loops.release()
        self._mine.acquire()
        if self._ending:
            raise Ended
        return self._given

    def end(self) -> None:
        """Unwinds a body that waits; its `finally` blocks run, and may not wait."""
        if self._thread.is_alive():
            self._ending = True
            self._mine.release()
            self._thread.join()

    def _resume(self, given: Any) -> None:
        if self._thread.is_alive() and not self._ending:
            self._given = given
            self._mine.release()
            self._until_back()

    def _until_back(self) -> None:
        self._loops.acquire()
        if self._error is not None:
            error, self._error = self._error, None
            raise error

    def _run(self) -> None:
        Turn._here.turn = self
        try:
            self._body()
        except Ended:
            pass
        except BaseException as error:  # pylint: disable=broad-except  # raised again in the loop's thread
            self._error = error
        self._loops.release()
