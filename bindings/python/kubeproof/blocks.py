"""The context managers that do nothing until their `with` block is entered."""

from __future__ import annotations

import functools
from collections.abc import Callable
from contextlib import AbstractContextManager
from typing import Any

from .assertions import place_of_caller
from .errors import NoVerdict
from .pending import defer, withdraw


class _Block[T](AbstractContextManager[T]):
    def __init__(self, manager: AbstractContextManager[T]):
        self._manager = manager

    def __enter__(self) -> T:
        withdraw(self)
        return self._manager.__enter__()

    def __exit__(self, *exception: Any) -> bool | None:
        return self._manager.__exit__(*exception)


def must_be_entered[**P, T](method: Callable[P, AbstractContextManager[T]]) -> Callable[P, AbstractContextManager[T]]:
    """Decorates a method of a cluster or its faults. A test that drops the result has no verdict."""
    @functools.wraps(method)
    def create(*arguments: P.args, **options: P.kwargs) -> AbstractContextManager[T]:
        block = _Block(method(*arguments, **options))
        name, place = method.__name__, place_of_caller()

        def refuse() -> None:
            raise NoVerdict(f"{name}(...) at {place} did nothing, because it was never entered; use it in a `with` "
                            "statement")

        defer(block, refuse, getattr(arguments[0], "_cluster"))
        return block

    return create
