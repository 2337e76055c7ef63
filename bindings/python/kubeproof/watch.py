"""A watch of the Kubernetes API."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any

import _kubeproof

from .core import Core
from .errors import Error, TimedOut, Unreachable
from .objects import Object


class Watch:
    """The changes of objects, in the server's order. It is iterable, and closes at the end of a `with` block.

    Backends: sim, process, remote
    """

    def __init__(self, cluster: Core, watch: _kubeproof.Watch, what: str, object_of: Callable[[Any], Object],
                 error_of: Callable[[int, dict[str, Any]], Error]):
        self._cluster, self._object_of, self._error_of = cluster, object_of, error_of
        self._watch = watch
        self._what = what

    def next(self, within: float = 30) -> tuple[str, Object]:
        """Returns the next change ("ADDED", "MODIFIED", "DELETED" or "BOOKMARK") and its object.

        Raises:
            TimedOut: there was no change within `within` seconds.
            ApiError: the server ended the watch.
            Unreachable: the connection was lost.
        """
        if not self._cluster._wait(self._watch, within):
            raise TimedOut(f"no change of {self._what} within {within} s")
        taken = self._watch.take()
        if taken is not None:
            return taken[0], self._object_of(taken[1])
        end = self._watch.end
        if end.get("code", 0) == 599:
            raise Unreachable(end.get("message", ""))
        raise self._error_of(end.get("code", 0), {**end, "message": end.get("message") or "the server ended the watch"})

    def __iter__(self) -> Iterator[tuple[str, Object]]:
        """Changes until there is none for 30 seconds."""
        while True:
            try:
                yield self.next()
            except TimedOut:
                return

    def close(self) -> None:
        """Ends the watch.

        >>> watch.close()

        Backends: sim, process, remote
        """
        self._watch.cancel()

    def __enter__(self) -> Watch:
        return self

    def __exit__(self, *_: Any) -> None:
        self.close()
