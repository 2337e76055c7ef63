"""Tests of documented behaviours, like the entries of the built-in catalogue."""

from __future__ import annotations

import inspect
import re
from typing import Any, Callable, NamedTuple, Sequence, TypeVar, Union

F = TypeVar("F", bound=Callable[..., Any])

_ID = re.compile(r"[a-z0-9-]+(/[a-z0-9-]+){2,}")
_LEVELS = ("must", "should", "may")


class Behaviour(NamedTuple):
    """A documented claim. `source` is usually the URL of the documentation."""

    id: str
    level: str
    source: tuple[str, ...]
    given: str
    when: str
    then: str


def behaviour(id: str, *, level: str = "must", source: Union[str, Sequence[str]] = (), given: str = "", when: str = "",
              then: str = "") -> Callable[[F], F]:
    """Declares that a test checks a behaviour. Its result appears in the reports and in `kubeproof conform list`.

    Args:
        id: a stable name of the form area/topic/claim, in lowercase. An ID of the built-in catalogue adds a test to
            that entry.
        level: "must", "should" or "may", as in the documentation.
        source: the pages that document the behaviour.
        given: the precondition.
        when: the action.
        then: the expected result. The default is the first line of the test's docstring.

    >>> @kp.behaviour("shop/orders/survive-a-restart", source="https://shop.example/docs#orders")
    ... def test_orders(cluster): ...

    Backends: sim, process, remote
    """
    if not _ID.fullmatch(id):
        raise ValueError(f"'{id}': expected area/topic/claim in lowercase letters, digits and hyphens")
    if level not in _LEVELS:
        raise ValueError(f"level: expected must, should or may, not '{level}'")
    sources = (source,) if isinstance(source, str) else tuple(source)

    def declare(test: F) -> F:
        words = then or (inspect.getdoc(test) or "").split("\n")[0]
        test.kubeproof_behaviour = Behaviour(id, level, sources, given, when, words)  # type: ignore[attr-defined]
        return test

    return declare
