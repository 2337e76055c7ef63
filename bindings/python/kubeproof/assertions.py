"""The meaning of a test's assertions. `assert verdict` raises an AssertionError that does not have the verdict."""

from __future__ import annotations

import ast
import functools
import linecache
import os
import sys
import threading
import traceback
from types import FrameType
from typing import Iterator, Optional, Sequence

from .finding import Finding

_latest = threading.local()


def note_truth_test(findings: Sequence[Finding]) -> None:
    """Remembers where the truth of a result was tested. Its `__bool__` calls this."""
    frame = sys._getframe(2)
    _latest.place, _latest.findings = (frame.f_code, frame.f_lineno), findings


def note_doubt(doubt: str) -> None:
    """Remembers why the verdict whose truth is being tested is undecided. It is "" for any other verdict."""
    _latest.doubt = doubt


def forget_truth_tests() -> None:
    """Keeps the result of one test from being taken for that of the next."""
    _latest.place = None


def findings_behind(error: BaseException) -> list[Finding]:
    """Returns the findings of an exception, or those of the result that was the whole condition of a failed `assert`.

    A test that fails for any other reason has none, even if it has seen an invalid history, because an accepted finding
    must not excuse another failure.
    """
    own = getattr(error, "findings", None)
    if isinstance(own, list) and all(isinstance(each, Finding) for each in own):
        return own
    return list(_latest.findings) if _asserts_latest_result(error) else []


def doubt_behind(error: BaseException) -> str:
    """Returns why there is no verdict, if such a result was the whole condition of a failed `assert`."""
    return getattr(_latest, "doubt", "") if _asserts_latest_result(error) else ""


def _asserts_latest_result(error: BaseException) -> bool:
    if not isinstance(error, AssertionError) or error.__traceback__ is None:
        return False
    frame, line = list(traceback.walk_tb(error.__traceback__))[-1]
    code, tested_at = getattr(_latest, "place", None) or (None, 0)
    if code is not frame.f_code:
        return False
    asserts = [node for node in _statements_around(frame, line) if isinstance(node, ast.Assert)]
    # In a statement of several lines, the truth is tested at another line than the one that raises.
    return (len(asserts) == 1 and asserts[0].lineno <= tested_at <= (asserts[0].test.end_lineno or 0)
            and isinstance(asserts[0].test, (ast.Name, ast.Attribute, ast.Subscript, ast.Call)))


def is_own_frame(frame: FrameType) -> bool:
    """Returns whether a frame runs code of this package."""
    return frame.f_globals.get("__package__") == __package__


def place_of_caller() -> str:
    """Returns the innermost line of the test's code, such as "test_web.py:12"."""
    for frame, line in traceback.walk_stack(sys._getframe(1)):
        if not is_own_frame(frame) and frame.f_globals["__name__"].partition(".")[0] not in sys.stdlib_module_names:
            return f"{os.path.basename(frame.f_code.co_filename)}:{line}"
    return "an unknown place"


def assertion_around(frame: FrameType) -> Optional[ast.Assert]:
    """Returns the `assert` statement that a frame, or one of its callers, is evaluating."""
    return next((node for caller, _ in traceback.walk_stack(frame) if not is_own_frame(caller)
                 for node in _statements_around(caller, caller.f_lineno) if isinstance(node, ast.Assert)), None)


def only_shows_value(frame: FrameType) -> bool:
    """Returns whether a frame is printing or logging a value, or computing one that it drops."""
    match list(_statements_around(frame, frame.f_lineno))[-1:]:
        case [ast.Expr(value=ast.Call(func=function))]:
            return _last_name(function) in ("print", "pprint", "debug", "info", "warning")
        case [ast.Expr(value=ast.Attribute() | ast.Compare())]:
            return True
    return False


def expects_any_error() -> bool:
    """Returns whether the caller is inside of a `with pytest.raises(...)` that never looks at the exception."""
    return any(blindly_expected(frame, line) for frame, line in traceback.walk_stack(sys._getframe(1)))


def blindly_expected(frame: FrameType, line: int) -> set[str]:
    """Returns the class names of each `with pytest.raises(...)` around a line that never looks at its error."""
    statements = list(_statements_around(frame, line)) if "raises" in frame.f_code.co_names else []
    read = {node.id for outermost in statements[:1] for node in ast.walk(outermost)
            if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Load)}
    classes: list[ast.expr] = []
    for item in (item for node in statements if isinstance(node, ast.With) for item in node.items):
        match item:
            case ast.withitem(ast.Call(function, [expected], []), None | ast.Name() as result) if (
                    _last_name(function) == "raises" and not (result and result.id in read)):
                classes += expected.elts if isinstance(expected, ast.Tuple) else [expected]
    return set(map(_last_name, classes))


def _last_name(expression: ast.expr) -> str:
    return ast.unparse(expression).rpartition(".")[2]


def _statements_around(frame: FrameType, line: int) -> Iterator[ast.stmt]:
    statements = _statements_in("".join(linecache.getlines(frame.f_code.co_filename)))
    return (node for node in statements if node.lineno <= line <= (node.end_lineno or 0))


@functools.lru_cache(maxsize=64)
def _statements_in(source: str) -> list[ast.stmt]:
    try:
        return [node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.stmt)]
    except SyntaxError:  # a template or a notebook's cell
        return []
