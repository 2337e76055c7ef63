"""Sequential models in Python, for the linearizability checker."""

from __future__ import annotations

import inspect
from typing import AbstractSet, Any, Hashable, NamedTuple


class _Unknown:
    """Equal to everything: an answer that nobody saw may have been any."""

    def __eq__(self, other: object) -> bool:
        return True

    def __ne__(self, other: object) -> bool:
        return False

    __hash__ = None  # type: ignore[assignment]

    def __repr__(self) -> str:
        return "?"


class Operation(NamedTuple):
    """A call of the function `f` with `input` that returned `output`. An unknown output equals every value."""

    f: str
    input: Any
    output: Any


Operation.UNKNOWN = _Unknown()  # type: ignore[attr-defined]


class Model:
    """The specification of an object that performs one operation at a time.

    `step` returns the state after an operation, and asserts that the operation's output is possible. States must be
    hashable, so use tuples and frozensets instead of lists and dictionaries.

    >>> class Register(kp.Model):
    ...     initial, pure = 0, {"read"}
    ...     def step(self, state, op):
    ...         if op.f == "write":
    ...             return op.input
    ...         assert op.output == state
    ...         return state
    >>> kp.check(history, model=Register())

    Attributes:
        initial: the initial state.
        pure: the functions that never change the state. Listing them makes the check much faster.
        by_key: if True, each `key` of a history is a separate object.

    Backends: sim, process, remote
    """

    initial: Hashable = None
    pure: AbstractSet[str] = frozenset()
    by_key: bool = True

    def step(self, state: Any, op: Operation) -> Hashable:
        """Returns the state after `op`. Raises `AssertionError` if `op.output` is impossible in `state`."""
        raise NotImplementedError


def check_model(model: Any) -> None:
    """`TypeError` for what is none, and for one whose steps would never run."""
    step = getattr(model, "step", None)
    if not callable(step):
        raise TypeError(f"model: expected a name or a Model, not {model!r:.80}")
    if inspect.isgeneratorfunction(step) or inspect.iscoroutinefunction(step):
        raise TypeError(f"model: {type(model).__name__}.step must return the next state, without `yield` and `async`")
