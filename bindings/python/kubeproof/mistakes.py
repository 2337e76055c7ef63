"""Usual mistakes in the code that tests hand over: they would pass unseen, or fail far from their cause."""

from __future__ import annotations

import dis
import functools
import inspect
import sys
from types import CodeType
from typing import Any, Callable, Optional

from .assertions import blindly_expected, place_of_caller
from .commands import CommandFailed
from .errors import ApiError, Error, NoVerdict, TimedOut, Unreachable
from .objects import _Status
from .pending import defer


def name_of(given: Any) -> str:
    """What a function, a class or an object is called in a message."""
    return getattr(given, "__name__", type(given).__name__)


def is_of_library(error: Exception) -> bool:
    """Whether a client library or the network has raised it, rather than a mistake in the test."""
    if isinstance(error, (Error, AssertionError)):
        return False
    return isinstance(error, (OSError, EOFError)) or type(error).__module__ != "builtins"


def may_be_an_outage(error: Exception) -> bool:
    """Whether a server that is down can cause it, in a library or in a call such as `exec`."""
    return is_of_library(error) or isinstance(error, (ApiError, CommandFailed, TimedOut, Unreachable))


def doubted[E: Exception](error: E, reason: str, *classes: str) -> E:
    """Returns the error. A test has no verdict if it blindly accepts it as one of `classes`, or as any error."""
    place = place_of_caller()

    def check() -> None:
        caught = error.__traceback__  # begins at the frame that has caught the error
        if caught and blindly_expected(caught.tb_frame, caught.tb_lineno) & {*classes, "Error", "Exception"}:
            raise NoVerdict(f"the test accepts any refusal at {place}, and this one {reason}; if it is the expected "
                            f"one, give pytest.raises a `match`: {error}")

    defer(error, check)
    return error


def truth_of(answer: Any) -> Optional[bool]:
    """A truth value, be it one of numpy's and pandas' own kind; None for everything else."""
    own = getattr(getattr(answer, "dtype", None), "kind", "") == "b" and getattr(answer, "ndim", 1) == 0
    return bool(answer) if own or isinstance(answer, bool) else None


def is_met(condition: Any) -> bool:
    """A list of truth values needs all of them. `[None]` is true, because it wraps a result that may be absent."""
    if not isinstance(condition, (list, tuple, set)) or not condition:
        return bool(condition)
    are_truths = all(each is None or isinstance(each, _Status) or truth_of(each) is not None for each in condition)
    return not are_truths or all(condition) or list(condition) == [None]


def refuse_unrun(answer: Any, function: Callable[..., Any]) -> None:
    """`TypeError` for a generator or a coroutine: both are true in a condition, and the code of the function that gave
    them has not run at all. The same holds for a method that it gave without calling it."""
    if inspect.isroutine(answer):
        raise TypeError(f"{name_of(function)} gave the function {name_of(answer)}, which is always true: call it")
    if inspect.iscoroutine(answer):
        answer.close()  # Python would complain, too
    elif not (inspect.isgenerator(answer) or inspect.isasyncgen(answer) or inspect.isawaitable(answer)):
        return
    raise TypeError(f"{name_of(function)} gave a {type(answer).__name__}, so none of its code has run: write it "
                    "without `yield` and `async`")


def must_be_used[**P, T](advice: str) -> Callable[[Callable[P, T]], Callable[P, T]]:
    """Decorates a function whose only effect is its result. A statement that drops the result raises `TypeError`."""
    def decorate(function: Callable[P, T]) -> Callable[P, T]:
        @functools.wraps(function)
        def call(*arguments: P.args, **options: P.kwargs) -> T:
            result, caller = function(*arguments, **options), sys._getframe(1)
            if _drops_result(caller.f_code, caller.f_lasti):
                raise TypeError(f"the result of {function.__name__}(...) is dropped, so it does nothing; {advice}")
            return result
        return call
    return decorate


@functools.lru_cache(maxsize=256)
def _drops_result(code: CodeType, offset: int) -> bool:
    return next(each for each in dis.get_instructions(code) if each.offset > offset).opname == "POP_TOP"


def refuse_uncalled(given: Any, argument: str) -> None:
    """`TypeError` for a class, or a function, where what it makes is wanted."""
    if isinstance(given, type) or inspect.isroutine(given):
        raise TypeError(f"{argument}: {name_of(given)} lacks its brackets: {name_of(given)}()")


def refuse_other_signature(function: Callable[..., Any], argument: str, takes: str) -> None:
    """`TypeError` for a function that cannot be called with so many arguments, "cluster, random" say."""
    try:
        inspect.signature(function).bind(*takes.split(", "))
    except TypeError:
        name = name_of(function)
        raise TypeError(f"{argument}: {name} does not take ({takes}); does it lack its brackets?") from None
    except ValueError:  # some built-in functions do not say what they take
        pass
