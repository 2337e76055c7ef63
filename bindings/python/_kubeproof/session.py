"""The conversation with the core, which holds clusters and histories.

bindings/python/core/session.h describes the requests.
"""

from __future__ import annotations

import atexit
import itertools
import json
import operator
import os
import threading
from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Callable, Optional
from weakref import WeakValueDictionary

from .notifications import Notifications
from .transports import Lost, SocketTransport, open_transport

# "default" is for integers of numpy and the like.
_encode = json.JSONEncoder(allow_nan=False, default=operator.index, separators=(",", ":")).encode


def _error(name: str, *arguments: Any) -> Exception:
    """An exception by its name."""
    known: dict[str, type[Exception]] = {"ValueError": ValueError, "TypeError": TypeError}
    if name in known:
        return known[name](*arguments)
    from kubeproof import errors  # pylint: disable=import-outside-toplevel  # it imports this module

    error: Exception = getattr(errors, name)(*arguments)
    return error


class Function:
    """A function that the core can call, as long as somebody here holds this object."""

    def __init__(self, session: Session, function: Callable[..., Any]):
        self.number = session.new_number()
        self.call = function
        session.functions[self.number] = self


class Session:
    """One core. It does one thing at a time, but the functions that it calls may make requests of their own."""

    def __init__(self, *, in_child_process: bool = False) -> None:
        reading, writing = os.pipe()
        self.transport = SocketTransport(writing) if in_child_process else open_transport(writing)
        self.notifications = Notifications(reading)
        self.functions: WeakValueDictionary[int, Function] = WeakValueDictionary()
        self._numbers = itertools.count(1)
        self._lock = threading.RLock()  # held from a request to its reply, except while a function is called
        self._runs = False  # a simulation, which can take long
        self._unsent: deque[str] = deque()
        self._raised: Optional[BaseException] = None  # by a function, until the request that led to it has ended
        atexit.register(self.close)

    @property
    def ended(self) -> bool:
        """Whether its core is gone."""
        return self.transport.ended

    def new_number(self) -> int:
        """For an object, a function or a request."""
        return next(self._numbers)

    def tell(self, method: str, *arguments: Any) -> None:
        """A request without a reply. It is sent with the next one that has a reply."""
        self._unsent.append(_encode([0, method, *arguments]) + "\n")

    def tell_text(self, request: str) -> None:
        """The same in a quarter of the time, for a request that is JSON already."""
        self._unsent.append(request + "\n")

    def drop(self, number: int) -> None:
        """An object is no longer needed. Garbage collection calls this at any moment, also within `tell`."""
        self._unsent.append(f'[0,"drop",{number}]\n')

    def ask(self, method: str, *arguments: Any, runs: bool = False) -> Any:
        """The result of a request, or its exception. Of two threads that run a simulation, one is refused."""
        number = self.new_number()
        request = _encode([number, method, *arguments]) + "\n"
        if self._lock._is_owned():  # type: ignore[attr-defined]  # in a signal handler
            raise _error("Error", "kubeproof is busy: it does one thing at a time")
        try:  # Ctrl-C may come right after the lock is taken
            while not self._lock.acquire(timeout=0 if runs and self._runs else 0.05):
                if runs and self._runs:
                    raise _error("Error", "the simulator is busy in another thread: it does one thing at a time")
            outcome = self._exchange(number, request, runs)
        finally:
            try:
                self._lock.release()
            except RuntimeError:  # this thread does not hold it
                pass
        return self.result(outcome)

    def flush(self) -> None:
        """Sends the requests of `tell` and `drop`."""
        if self._unsent and not self.ended:
            self.ask("version")

    def _exchange(self, number: int, request: str, runs: bool) -> list[Any]:
        if self.ended:
            raise _error("Error", "this cluster or history is lost: its process has ended, or belongs to the parent of "
                         "this one")
        try:
            self._runs = runs
            return self.transport.exchange(number, self._after_unsent(request), self._answer_call)
        except Lost as lost:
            raise _error("Error", str(lost)) from None
        finally:
            self._runs = False

    def result(self, outcome: list[Any]) -> Any:
        """What was successful; an exception for what was not."""
        kind, *rest = outcome
        if kind == "ok":
            return rest[0]
        if kind == "error":
            raise _error(*rest)
        raised, self._raised = self._raised, None
        raise raised or _error("Error", "this was interrupted")

    def close(self) -> None:
        """Ends the core."""
        self.transport.close()

    def leave(self) -> None:
        """In a forked process, which must not talk to the same one."""
        atexit.unregister(self.close)
        self.transport.leave()

    def _after_unsent(self, line: str) -> str:
        lines = []
        while self._unsent:
            lines.append(self._unsent.popleft())
        return "".join([*lines, line])

    def _answer_call(self, number: int, *arguments: Any) -> str:
        return self._after_unsent(self._call(number, *arguments))

    def _call(self, number: int, *arguments: Any) -> str:
        function = self.functions.get(number)
        runs, self._runs = self._runs, False
        self._lock.release()
        try:
            result = function.call(*arguments) if function else None
            return '[0,"return",null]\n' if result is None else _encode([0, "return", result]) + "\n"
        except BaseException as error:  # pylint: disable=broad-except  # raised again where the request was made
            self._raised = self._raised or error
            return '[0,"raise"]\n'
        finally:
            self._lock.acquire()
            self._runs = runs


@contextmanager
def separate_session() -> Iterator[Session]:
    """A session in a child process, for requests that block it for long. Its guards undo what it leaves behind."""
    session = Session(in_child_process=True)
    try:
        yield session
    finally:
        atexit.unregister(session.close)
        session.close()
        session.notifications.close()


class Current:
    """The session in which new clusters and histories are made. It begins with the first of them."""

    def __init__(self) -> None:
        self._session: Optional[Session] = None
        self._lock = threading.Lock()
        self.mutant = ""
        os.register_at_fork(after_in_child=self._leave)

    def get(self) -> Session:
        """Begins one if there is none, or if its process has crashed."""
        with self._lock:
            if self._session is None or self._session.ended:
                self._session = Session()
                if self.mutant:
                    self._session.ask("set_mutant", self.mutant)
            return self._session

    def set_mutant(self, name: str) -> None:
        """Switches a deliberate bug on, in place of the one before; "" switches it off."""
        if name or self._session is not None:
            self.get().ask("set_mutant", name)
        self.mutant = name

    def _leave(self) -> None:
        if self._session is not None:
            self._session.leave()
        self._session = None
        self._lock = threading.Lock()


current = Current()
