"""Recorded histories, and the checkers that decide whether a correct system could have produced them."""

from __future__ import annotations

import copy
import html
import json
import re
from pathlib import Path
from typing import Any, Callable, Iterable, Iterator, Mapping, Optional, Sequence, Union

import _kubeproof

from .assertions import note_doubt, note_truth_test
from .claim import Claim, counted
from .finding import Finding
from .mistakes import name_of, refuse_uncalled, refuse_unrun, truth_of
from .model import Model, check_model
from .unasserted import Results, judging


_encode = json.JSONEncoder(allow_nan=False, ensure_ascii=False).encode
_SURROGATE = re.compile("[\ud800-\udfff]")


class History:
    """The operations of a run's clients as Jepsen records them: a sequence of invocations and completions.

    Each event is a dictionary with `type`, `process`, `f`, `value`, `time` in nanoseconds, and `key` if the history
    covers several objects. The type is "invoke", "ok", "fail" (the operation certainly had no effect) or "info" (its
    outcome is unknown). A history supports `len`, indexing and iteration.

    >>> kp.History([{"type": "invoke", "process": 0, "f": "write", "value": 1},
    ...             {"type": "ok", "process": 0, "f": "write", "value": 1}])

    Raises:
        ValueError: an event is invalid. The message names its line.
        TypeError: an event contains a value that JSON cannot represent, such as a set, bytes or a date.

    Backends: sim, process, remote
    """

    def __init__(self, events: Iterable[Mapping[str, Any]]):
        lines: list[str] = []
        for event in events:
            try:
                lines.append(to_line(event))
            except (TypeError, ValueError) as error:
                raise type(error)(f"line {len(lines) + 1}: {error}") from None
        self._history = _kubeproof.History("\n".join(lines), "jsonl")
        self._events: Optional[list[dict[str, Any]]] = None
        self._results = _results()

    @classmethod
    def parse(cls, text: Union[str, bytes], format: str = "") -> History:
        """Parses a history. The format is "jsonl", "edn", "jepsen-log", "porcupine-kv" or "porcupine-etcd".

        By default, it is detected from the beginning of the text.
        """
        return cls._of(_kubeproof.History(text, format))

    @classmethod
    def _of(cls, compiled: _kubeproof.History) -> History:
        history = cls.__new__(cls)
        history._history = compiled
        history._events = None
        history._results = _results()
        return history

    @classmethod
    def read(cls, path: Union[str, Path], format: str = "") -> History:
        """Reads a history from a file, in any format of `parse`."""
        try:
            return cls.parse(Path(path).read_bytes(), format)
        except ValueError as error:
            raise ValueError(f"{path}: {error}") from None

    def write(self, path: Union[str, Path], format: str = "jsonl") -> None:
        """Writes the history to a file.

        Raises:
            ValueError: the format cannot represent it. For example, "porcupine-etcd" has only one object.
        """
        Path(path).write_text(self._history.text(format), encoding="utf-8", errors="surrogateescape")

    def __len__(self) -> int:
        return len(self._history)

    def __iter__(self) -> Iterator[dict[str, Any]]:
        return iter(self._all())

    def __getitem__(self, index: int) -> dict[str, Any]:
        return self._all()[index]

    def __repr__(self) -> str:
        return f"<History of {len(self)} events>"

    def _all(self) -> list[dict[str, Any]]:
        if self._events is None:
            self._events = json.loads("[" + self._history.text("jsonl").strip().replace("\n", ",") + "]")
        return self._events


def _results() -> Results:
    return Results("run or check", "use run.assert_invalid(), or assert that `valid` is False")


def to_line(event: Mapping[str, Any]) -> str:
    """An event as the core reads it. `TypeError` or `ValueError` for what JSON cannot carry.

    The surrogate escapes of bytes that are no UTF-8 become text, "\\udcff" say: as what they are, all of them would be
    one character, and a wrong value might pass for the right one.
    """
    line = _encode(dict(event))
    return line if line.isascii() else _SURROGATE.sub(lambda found: f"\\\\u{ord(found[0]):04x}", line)


class Verdict:
    """The result of a check. It is true in a condition only if the history is certainly valid.

    In pytest, a verdict other than a pass becomes that of the test, unless an `assert` statement uses its truth or
    its `valid`.

    Attributes:
        explanation: for an invalid history, the few operations that show the violation.
        findings: for the result of a check, the `Finding` of each violation. Their rule is "invalid-history".
        details: the checker's counts and examples. The keys depend on the checker.
        line: for the result of a check, one line that begins with PASS, FAIL or NO VERDICT and says what was shown.

    Backends: sim, process, remote
    """

    findings: Sequence[Finding] = ()
    _results: Optional[Results] = None  # if it was returned to the test

    def __init__(self, valid: Optional[bool], explanation: str = "", details: Optional[dict[str, Any]] = None):
        self.valid = truth_of(valid)
        if self.valid is None and valid is not None:
            raise TypeError(f"a verdict is True, False or None, not {valid!r:.80}")
        self.explanation = explanation
        self.details = details or {}
        self.line = ""
        self._claim: Optional[Claim] = None

    @property
    def valid(self) -> Optional[bool]:
        """True, False, or None if the checker gave up or the history proves nothing."""
        if self._results is not None:
            self._results.note_use(self._valid, "valid")
        return self._valid

    @valid.setter
    def valid(self, valid: Optional[bool]) -> None:
        self._valid = valid

    def _returned_for(self, history: History, place: str = "") -> Verdict:
        """Notes that the test must assert it."""
        self._results = history._results
        self._results.add(self.valid, f"{self.line}\n{self}", self.findings, place)
        return self

    def _decided_by(self, claim: Claim) -> Verdict:
        """Returns a copy that has the verdict of the claim. This is the only way in which the package sets `valid`."""
        verdict = copy.copy(self)
        decision = claim.decide()
        verdict.valid, verdict.line, verdict._claim = decision.valid, decision.line, claim
        verdict.findings = list(claim.findings)
        return verdict

    def __bool__(self) -> bool:
        note_truth_test(self.findings if self.valid is False else ())
        note_doubt((self.line or str(self)) if self.valid is None else "")
        if self._results is not None:
            self._results.note_use(self.valid)
        return self.valid is True

    def __str__(self) -> str:
        return self.explanation.rstrip() or {True: "valid", False: "not valid", None: "unknown"}[self.valid]

    def __repr__(self) -> str:
        return f"<Verdict valid={self.valid}>"

    def _repr_html_(self) -> str:
        colour = {True: "#2a7", False: "#c33", None: "#b80"}[self.valid]
        return f'<pre style="border-left: 4px solid {colour}; padding-left: 1em">{html.escape(str(self))}</pre>'


class Checker:
    """A reusable checker, as `linearizable` returns it. Write your own as a plain function of a `History`.

    Backends: sim, process, remote
    """

    def __init__(self, judge_history: Callable[[History, Sequence[str]], Verdict]):
        self._judge = judge_history

    def __call__(self, history: History, usual: Sequence[str] = ()) -> Verdict:
        """Checks a history. `usual` are the names of its workload's checkers."""
        with judging():
            verdict = self._judge(history, usual)
        return verdict._returned_for(history)


def linearizable(model: Union[str, Model, None] = None, *, steps: Optional[int] = None, memory: int = 1024) -> Checker:
    """Returns a checker that requires each operation to take effect at one instant between its call and its return.

    Args:
        model: a name from `models()`, or your own `Model`. The default is the model of the run's workload.
        steps: the number of configurations to try for one object before giving up. By default, the search continues
            while it makes progress, and for a few seconds more.
        memory: the memory limit of the search for one object, in MiB.

    Backends: sim, process, remote
    """
    refuse_uncalled(model, "model")
    if model is not None and not isinstance(model, str):
        check_model(model)

    def judge_history(history: History, usual: Sequence[str]) -> Verdict:
        chosen: Union[str, Model, None] = model
        if chosen is None:
            named = [name.removeprefix("linearizable:") for name in usual if name.startswith("linearizable:")]
            if not named:
                raise ValueError("linearizable(): name a model; this workload has none")
            chosen = named[0]
        return _verdict(history._history.check_model(chosen, steps, memory << 20))

    return Checker(judge_history)


def judge(history: History, checker: Union[str, Checker, Callable[[History], Any], None],
          usual: Sequence[str] = ()) -> Verdict:
    """The verdict of any kind of checker; None stands for the usual ones."""
    if isinstance(checker, Checker):
        with judging():
            return _settled(checker(history, usual), history)
    if checker is linearizable:
        refuse_uncalled(checker, "checker")
    if callable(checker):
        with judging():
            return _ask(checker, history)
    names = [checker] if checker else list(usual)
    if not names:
        raise ValueError("name a checker: this workload has none")
    return _verdict(history._history.check(names))


def check(history: Union[History, str, Path, Iterable[Mapping[str, Any]]], checker: Any = None, *,
          model: Union[str, Model, None] = None, independent: bool = False) -> Verdict:
    """Checks a history, and returns the verdict.

    Args:
        history: a `History`, the path of a file, or events.
        checker: a name from `checkers()`, `linearizable(...)`, or a function of a `History`. The function may use
            `assert`, and returns None, True, False or a `Verdict`.
        model: short for `linearizable(model)`. It is a name such as "register" or "fifo-queue", or your own `Model`.
        independent: each value is a pair [KEY, VALUE], as in Jepsen's histories of several objects.

    Raises:
        ValueError: a name is unknown, or the checker does not support one of the operations.
        TypeError: the function returned something else, such as a list of problems.

    >>> verdict = kp.check("history.jsonl", model="register")
    >>> assert verdict, verdict

    Backends: sim, process, remote
    """
    if (checker is None) == (model is None):
        raise ValueError("expected one of checker and model")
    if isinstance(history, (str, Path)):
        history = History.read(history)
    elif not isinstance(history, History):
        history = History(history)
    judged = History._of(history._history.independent()) if independent else history
    return judge(judged, linearizable(model) if checker is None else checker)._returned_for(history)


def models() -> dict[str, str]:
    """Returns the names of the models for `linearizable`, each with a description of its operations.

    Backends: sim, process, remote
    """
    return dict(_kubeproof.models())


def checkers() -> dict[str, str]:
    """Returns the names of the checkers for `check`, each with a description.

    Some names take an argument, as in "linearizable:register".

    Backends: sim, process, remote
    """
    return dict(_kubeproof.checkers())


def verdict_of(claim: Claim, explanation: str = "", details: Optional[dict[str, Any]] = None) -> Verdict:
    """Returns the verdict of a claim."""
    return Verdict(None, explanation, details)._decided_by(claim)


def violation(message: str, evidence: Sequence[str], anomaly: str = "", of: str = "") -> Finding:
    """Returns the finding of an invalid history, with the same rule as in `kubeproof history check`."""
    return Finding("invalid-history", object=of, field=anomaly, message=message, evidence=tuple(evidence))


def claim_of(verdict: Verdict, history: History) -> Claim:
    """Returns the claim behind a verdict. One that a test's own code has made or changed is that code's testimony."""
    claim = getattr(verdict, "_claim", None)
    if isinstance(claim, Claim) and claim.decide().valid is verdict.valid:
        return copy.deepcopy(claim)
    completed = sum(event["process"] >= 0 and event["type"] != "invoke" for event in history)
    return _testimony(verdict.valid, verdict.explanation).needs(
        completed, f"{counted(completed, 'operation')} satisfied the checker", "the history has no completed operation")


def _testimony(valid: Optional[bool], explanation: str, reason: str = "") -> Claim:
    claim = Claim("a correct system could have produced the history")
    if valid is False:
        claim.found(violation(_headline(explanation) or "the checker found a violation", explanation.splitlines()))
    elif valid is None:
        claim.doubt(reason or _headline(explanation) or "the checker could not decide")
    return claim


def _headline(explanation: str) -> str:
    """Many checkers begin with their statistics, and list the violations below."""
    return ", ".join(line.strip().removesuffix(":") for line in explanation.strip().splitlines()[:2])


def _verdict(answer: dict[str, Any]) -> Verdict:
    count = answer["observations"]
    claim = _testimony(answer["valid"], answer["explanation"], (answer["details"] or {}).get("reason", ""))
    if answer["valid"]:
        claim.needs(count, f"{count} {answer['observed']}", "the checker observed nothing")
    return verdict_of(claim, answer["explanation"], answer["details"])


def _settled(verdict: Verdict, history: History) -> Verdict:
    settled = verdict._decided_by(claim_of(verdict, history))
    if settled.valid is not verdict.valid:
        settled.explanation = settled.line
    return settled


def _ask(function: Callable[[History], Any], history: History) -> Verdict:
    """Of a function: a Verdict, a truth value, or nothing when it has asserted all it wants to."""
    try:
        answer = function(history)
    except AssertionError as error:
        answer = Verdict(False, str(error) or f"{name_of(function)} failed")
    refuse_unrun(answer, function)
    if answer is None or truth_of(answer) is not None:
        answer = Verdict(answer is None or truth_of(answer))
    if isinstance(answer, Verdict):
        return _settled(answer, history)
    raise TypeError(f"{name_of(function)} returned {answer!r:.80}; a checker returns nothing, True, False or a "
                    "Verdict. To report a list of problems, write: assert not problems, problems")
