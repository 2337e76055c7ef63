"""The checks that wait for the end of a test, because the test may still supply what they need.

For example, a run may still be asserted, and a denial may still get its control. A check that needs a cluster runs
earlier if that cluster is closed first. Outside of pytest, only those checks run, at the end of its `with` block.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from typing import NamedTuple

from .errors import NoEffect, NoVerdict


class _Check(NamedTuple):
    run: Callable[[], object]
    cluster: object


class Scope:
    """The pending checks of one test or fixture."""

    def __init__(self) -> None:
        self.checks: dict[Hashable, _Check] = {}
        _open.append(self)

    @contextmanager
    def collecting(self) -> Iterator[None]:
        """Makes it the scope of new checks, in all threads."""
        _collecting.append(self)
        try:
            yield
        finally:
            _collecting.remove(self)

    def discard(self) -> None:
        """Ends it without its checks."""
        _open.remove(self)

    def run_checks_of(self, kind: type) -> list[Exception]:
        """Runs and removes the checks whose keys have this type. Returns their errors."""
        return _errors_of([self.checks.pop(key) for key in list(self.checks) if isinstance(key, kind)])

    def close(self) -> list[Exception]:
        """Ends it, and returns the errors of its checks."""
        self.discard()
        return _errors_of(list(self.checks.values()))

    def finish(self) -> None:
        """Ends it, and raises the most serious error of its checks."""
        __tracebackhide__ = True
        if errors := self.close():
            raise most_serious(errors)


_open: list[Scope] = []
_collecting: list[Scope] = []
_outside_of_tests = Scope()


def defer(key: Hashable, check: Callable[[], object], cluster: object = None) -> None:
    """Adds a check, which raises an exception to object. The current scope keeps only the first one for each key."""
    if _collecting or cluster is not None:
        (_collecting[-1] if _collecting else _outside_of_tests).checks.setdefault(key, _Check(check, cluster))


def defer_error(error: BaseException) -> None:
    """Makes the current test end with this error, even if it catches exceptions."""
    def check() -> None:
        __tracebackhide__ = True
        raise error

    defer(id(error), check)


def withdraw_error(error: BaseException | None) -> None:
    """Undoes `defer_error`."""
    withdraw(id(error))


def withdraw(key: Hashable) -> None:
    """Removes a check that is no longer needed."""
    for scope in list(_open):
        scope.checks.pop(key, None)


def take_checks(cluster: object) -> Callable[[], Exception | None]:
    """Removes the checks of a cluster. The result runs them, and returns their most serious error."""
    taken = [scope.checks.pop(key) for scope in list(_open) for key, check in list(scope.checks.items())
             if check.cluster is cluster]
    return lambda: most_serious(errors) if (errors := _errors_of(taken)) else None


def most_serious(errors: list[Exception]) -> Exception:
    """A failure counts more than a missing verdict."""
    return min(errors, key=lambda error: isinstance(error, (NoVerdict, NoEffect)))


def _errors_of(checks: list[_Check]) -> list[Exception]:
    __tracebackhide__ = True
    errors = []
    scope = Scope()  # of the calls that the checks make themselves
    try:
        with scope.collecting():
            for check in checks:
                try:
                    check.run()
                except Exception as error:
                    errors.append(error)
    finally:
        scope.discard()
    return errors
