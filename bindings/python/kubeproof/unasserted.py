"""The results that a test has obtained, and of which it may have asserted nothing."""

from __future__ import annotations

import ast
import sys
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from .assertions import assertion_around, is_own_frame, only_shows_value, place_of_caller
from .errors import UndecidedRun
from .finding import Finding, Violation
from .pending import defer

_thread = threading.local()


class Results:
    """The verdicts about one history or experiment. A test may check the same history several times."""

    def __init__(self, subject: str, advice: str):
        self._subject, self._advice = subject, advice
        self._errors: dict[bool | None, Exception] = {}
        self.has_verdict = False
        self.asserted: set[bool | None] = set()

    def add(self, valid: bool | None, explanation: str, findings: Sequence[Finding], place: str = "") -> None:
        """A verdict other than a pass becomes that of the test, unless the test asserts it."""
        if _is_judging():
            return
        self.has_verdict = True
        if valid:
            return
        origin = f"the test did not assert the result of the {self._subject} at {place or place_of_caller()}"
        self._errors.setdefault(valid, UndecidedRun(f"{explanation}\n{origin}") if valid is None else Violation(
            f"{explanation}\n{origin}; if it is expected to fail, {self._advice}", list(findings)))
        defer(self, self.raise_unasserted)

    def note_use(self, valid: bool | None, attribute: str = "") -> None:
        """Is called by the `__bool__` of a result, or by the property `attribute` that has its outcome."""
        caller = sys._getframe(2)
        if valid in self.asserted or is_own_frame(caller):
            return
        if not (statement := assertion_around(caller)):
            return
        # `assert not verdict` expects a violation, and holds without a verdict too.
        if valid is not None or (attribute and not _is_negated(statement, attribute)):
            self.asserted.add(valid)

    def note_read(self, valid: bool) -> None:
        """Is like `note_use`, for a figure that a test may store or pass on before it compares it with its limit."""
        caller = sys._getframe(2)
        if valid not in self.asserted and not is_own_frame(caller) and not only_shows_value(caller):
            self.asserted.add(valid)

    def raise_unasserted(self) -> None:
        """A missing verdict does not matter if the test has asserted another one."""
        __tracebackhide__ = True
        if False in self._errors and False not in self.asserted:
            raise self._errors[False]
        if None in self._errors and not self.asserted:
            raise self._errors[None]


@contextmanager
def judging() -> Iterator[None]:
    """The verdicts that a checker obtains from other checkers are not those of the test."""
    earlier, _thread.is_judging = _is_judging(), True
    try:
        yield
    finally:
        _thread.is_judging = earlier


def _is_judging() -> bool:
    return getattr(_thread, "is_judging", False)


def _is_negated(statement: ast.Assert, attribute: str) -> bool:
    for node in ast.walk(statement.test):
        match node:
            case (ast.UnaryOp(op=ast.Not(), operand=ast.Attribute(attr=name))
                  | ast.Compare(left=ast.Attribute(attr=name), ops=[ast.IsNot() | ast.NotEq()])) if name == attribute:
                return True
    return False
