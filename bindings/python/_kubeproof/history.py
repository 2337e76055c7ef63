"""Recorded histories, and models written in Python that judge them."""

# mypy: disable-error-code="no-any-return"
# The process returns what the signatures say.

from __future__ import annotations

import sys
from contextlib import suppress
from typing import Any, Optional, Union

from .cluster import Cluster
from .held import Held, seconds_of, seed_of, text_of
from .session import Function, Session, current


class Steps:
    """A kubeproof.Model for the search, which knows its states by numbers."""

    def __init__(self, model: Any):
        from kubeproof.model import Operation  # pylint: disable=import-outside-toplevel  # it imports this module

        self._model = model
        self._operation = Operation
        self._numbers: dict[Any, int] = {}
        self._states: list[Any] = []
        self._number(model.initial)

    def step(self, state: int, function: str, given: Any, output: Any, known: bool) -> Optional[tuple[int, int]]:
        """An assertion that fails says that this cannot have happened here."""
        operation = self._operation(function, given, output if known else self._operation.UNKNOWN)  # type: ignore
        try:
            after = self._model.step(self._states[state], operation)
        except AssertionError:
            return None
        return self._number(after)

    def describe(self, state: int) -> str:
        """For people."""
        return repr(self._states[state])

    def _number(self, state: Any) -> tuple[int, int]:
        """With the memory that a new one takes."""
        count = len(self._states)
        number = self._numbers.setdefault(state, count)
        if number < count:
            return number, 0
        self._states.append(state)
        return number, sys.getsizeof(state) + 64


class History(Held):
    """A recorded history."""

    def __init__(self, text: Union[str, bytes], format: str):
        super().__init__(current.get())
        self._length = self._ask("history", text_of(text), format)

    @classmethod
    def _of(cls, session: Session) -> History:
        history = cls.__new__(cls)
        Held.__init__(history, session)
        return history

    def __len__(self) -> int:
        return self._length

    def text(self, format: str) -> str:
        """As a file of a format."""
        return self._ask("history.text", format)

    def independent(self) -> History:
        """The same with the keys taken out of the values."""
        split = History._of(self._session)
        split._length = split._ask("history.independent", self.number)
        return split

    def check(self, checkers: list[str]) -> dict[str, Any]:
        """{"valid": ..., "details": ..., "explanation": ...}, by the names of checkers."""
        return self._ask("history.check", checkers)

    def check_model(self, model: Any, steps: Optional[int], bytes: int) -> dict[str, Any]:
        """The same by the name of a model, or a kubeproof.Model."""
        if isinstance(model, str):
            return self._ask("history.check_model", model, steps, bytes)
        numbered = Steps(model)
        functions = [Function(self._session, numbered.step), Function(self._session, numbered.describe)]
        described = [type(model).__name__, list(model.pure), bool(model.by_key), *(each.number for each in functions)]
        return self._ask("history.check_model", described, steps, bytes)


def run(cluster: Cluster, workload: str, faults: str, clients: int, seconds: float, rate: float,
        seed: int) -> tuple[History, list[str], bool, list[tuple[str, int]]]:
    """Runs a workload by its name; its history and checkers, whether the cluster recovered, and faults' effects."""
    history = History._of(cluster._session)
    try:
        history._length, names, recovered, effects = history._ask(
            "run", cluster.number, workload, faults, clients, seconds_of(seconds), float(rate), seed_of(seed),
            runs=cluster.backend == "sim")
    except KeyboardInterrupt as interrupt:
        with suppress(Exception):  # the core has no history if the run had not begun
            setattr(interrupt, "kubeproof_history", History(history.text("jsonl"), "jsonl"))
        raise
    finally:
        cluster.changed()
    return history, names, recovered, effects


def write_history(folder: str, about: dict[str, Any], history: History, checker: str, valid: Optional[bool],
                  details: dict[str, Any], explanation: str) -> None:
    """Writes a recorded run and its report."""
    history._session.ask("write_history", folder, about, history.number, checker, valid, details, explanation)
