"""The result of `Cluster.run`."""

from __future__ import annotations

import html
import json
import re
from collections import Counter
from datetime import datetime, timezone
from itertools import groupby
from pathlib import Path
from typing import Any, Callable, Iterator, Mapping, Optional, Sequence, Union

import _kubeproof

from .assertions import note_truth_test, place_of_caller
from .base_workload import BaseWorkload
from .claim import Claim
from .core import Core
from .errors import NoVerdict, UndecidedRun
from .evidence import need_operations
from .final_reads import is_only_missing
from .finding import Finding, Violation
from .history import Checker, History, Verdict, claim_of, judge, verdict_of
from .recovery import Recovery
from .report import record_of_run

_MOST_FAULT_LINES = 20


class Run:
    """The result of `Cluster.run`.

    In pytest, a run that the test has not asserted is checked when the test ends. An invalid one fails the test, unless
    it has called `assert_invalid`, or an `assert` statement has used the verdict.

    Attributes:
        history: the operations of all clients. Faults appear as operations of process -1.
        faults: the time and description of each fault, such as `[(5.2, "kill store-1")]`.
        seed: reproduces the run in the simulator.
        logs: the output of each real container, including replaced ones, by the name of its pod. If a pod has several
            containers, the name is "POD.CONTAINER".
        recovery: the seconds from the end of the faults until the pods were back and nothing was missing, or None.

    Backends: sim, process, remote
    """

    def __init__(self, history: History, seed: int, checkers: Sequence[str], about: dict[str, Any], *,
                 gaps: Sequence[str] = (), notes: Sequence[str] = (), workload: Optional[BaseWorkload] = None,
                 evidence: Optional[Claim] = None, aborted: str = "", servers: Sequence[str] = (),
                 logs: Optional[Mapping[str, str]] = None, events: str = "", recovery: Optional[Recovery] = None):
        self.history = history
        self.logs = dict(logs or {})
        self.recovery = recovery.seconds if recovery else None
        self._unfinished = recovery.unfinished if recovery else ""
        self._is_any_failure_open = recovery is not None and recovery.is_any_failure_open
        self._files = {**self.logs, **({"Events": events} if events else {})}
        self._servers = servers  # by client
        shown = {name: list(value) for name, value in (("servers", servers), ("logs", self._files)) if value}
        self._about = {**about, "seed": str(seed), "options": {**about["options"], **shown}}
        self.faults = [(event["time"] / 1e9, " ".join(_words(event))) for event in history
                       if event["process"] < 0 and event["type"] != "invoke"]
        self.seed = seed
        self._checkers = checkers
        self._evidence = Claim("the run has tested the system")
        need_operations(self._evidence, history, about["options"]["clients"], about["backend"])
        self._evidence = self._evidence.joined(evidence or Claim(""))
        for gap in gaps:
            self._evidence.doubt(gap)
        self._aborted = aborted
        self._notes = notes
        self._allowed_anomalies: list[str] = getattr(workload, "_allowed_anomalies", list)()
        self._own_check = workload.check if workload and type(workload).check is not BaseWorkload.check else None
        self._verdict: Optional[Verdict] = None
        self._place = place_of_caller()
        self._is_reported = False  # the test that made it has ended

    def check(self, checker: Union[str, Checker, Callable[[History], Any], None] = None, *,
              require_evidence: bool = True) -> Verdict:
        """Checks the history with the workload's own checker, or with one that `kubeproof.check` takes.

        A valid history has no verdict (`valid` is None) if one kind of operation or one client never succeeded, if the
        operations of several clients never overlapped, or if a nemesis injected nothing that took effect in time.
        `require_evidence=False` turns that off.

        >>> assert run.check(kp.linearizable()), run.explain()
        """
        checked = judge(self.history, checker or self._own_check, self._checkers)
        if self._unfinished and checked.valid is False and (self._is_any_failure_open or is_only_missing(checked)):
            checked = verdict_of(Claim("the run has ended").doubt(self._unfinished), self._unfinished)
        claim = claim_of(checked, self.history)
        if self._aborted:
            claim.doubt(f"the run ended early: {self._aborted}")
        evidence = self._evidence.decide()
        missing = [] if evidence.valid is not None else evidence.reasons
        if require_evidence or not missing:
            claim = claim.joined(self._evidence)
        else:
            claim.limit(f"evidence was not required, and {missing[0]}")
        verdict = checked._decided_by(claim)
        if verdict.valid is None and missing and require_evidence:
            lines = ["no verdict: the checker found no violation, but", *(f"  - {gap}" for gap in missing)]
            lines.append("To pass such a run anyway, call run.check(require_evidence=False)."
                         if checked.valid and not self._aborted else str(checked))
            verdict.explanation, verdict.details = "\n".join(lines), {**checked.details, "missing_evidence": missing}
        elif verdict.valid is not checked.valid:
            verdict.explanation = verdict.line
        if evidence.limits:
            verdict.explanation = "\n".join([str(verdict), *(f"note: {limit}" for limit in evidence.limits)])
        verdict.explanation = self._with_servers(verdict.explanation)
        self._verdict = verdict
        return verdict._returned_for(self.history, self._place)

    def assert_valid(self, checker: Union[str, Checker, Callable[[History], Any], None] = None) -> None:
        """Raises an `AssertionError` with the explanation unless `check` passes. A `Violation` has the findings."""
        __tracebackhide__ = True
        verdict = self.check(checker)
        self.history._results.asserted.add(verdict.valid)
        if not verdict:
            message = f"{verdict.line}\n{self.explain()}"
            if verdict.valid is None:
                raise UndecidedRun(message)
            raise Violation(message, verdict.findings) if verdict.findings else AssertionError(message)

    def assert_invalid(self, anomaly: str = "",
                       checker: Union[str, Checker, Callable[[History], Any], None] = None) -> None:
        """Raises an `AssertionError` unless `check` finds a violation. A run without a verdict has found none.

        Args:
            anomaly: one that the verdict's `details` must also have, such as "lost" or "G1a".

        >>> run.assert_invalid("lost")
        """
        __tracebackhide__ = True
        verdict = self.check(checker)
        self.history._results.asserted.add(verdict.valid)
        found = [name for name in _anomalies_in(verdict.details) if checker or name not in self._allowed_anomalies]
        if verdict.valid is not False:
            kind = AssertionError if verdict.valid else UndecidedRun
            raise kind(f"expected {anomaly or 'a violation'}, but: {verdict.line}\n{self.explain()}")
        if anomaly and anomaly not in found:
            raise AssertionError(f"expected {anomaly}, but found {', '.join(found) or 'another violation'}\n"
                                 + self.explain())

    @property
    def findings(self) -> Sequence[Finding]:
        """The findings of the latest verdict."""
        return self._latest_verdict().findings

    def server_of(self, process: int) -> str:
        """Returns the name of the server that a process of the history was given by `connect`, or "" for none."""
        return self._servers[process % len(self._servers)] if self._servers and process >= 0 else ""

    def explain(self) -> str:
        """Returns the explanation of the latest verdict, the counts of the outcomes, and the faults."""
        return f"{self._latest_verdict()}\n{self}"

    def save(self, folder: Union[str, Path]) -> Path:
        """Writes the history and its reports into a directory, and returns the path of report.html.

        The report is that of `kubeproof history record`. It shows the latest verdict, latency and throughput, the
        operations of each client, and the faults. results.json, junit.xml and summary.md have the same verdict.
        `kubeproof report serve` lists a directory of such directories. The logs and the Events are in `logs/`.
        """
        verdict = self._latest_verdict()
        _kubeproof.write_history(str(folder), self._about, self.history._history, ", ".join(self._checkers) or "check",
                                 verdict.valid, verdict.details, verdict.explanation)
        seconds = self.history[-1]["time"] / 1e9 if len(self.history) else 0
        record = record_of_run(self._about, claim_of(verdict, self.history), str(verdict), seconds)
        _kubeproof.write_results(str(folder), json.dumps(record))
        for name, text in self._files.items():
            Path(folder, "logs").mkdir(exist_ok=True)
            Path(folder, "logs", f"{name}.log").write_text(_kubeproof.redacted(text), encoding="utf-8",
                                                           errors="surrogateescape")
        return Path(folder) / "report.html"

    def _check_at_end_of_test(self) -> None:
        """`kubeproof.check` judges only the history, so the run still needs its evidence after it."""
        __tracebackhide__ = True
        results = self.history._results
        if self._verdict is None and results.has_verdict:
            evidence = self._evidence.decide()
            if evidence.valid is None and False not in results.asserted:
                raise UndecidedRun(f"{evidence.line}\nthe test checked only the history of the run at {self._place}")
            results.add(evidence.valid, evidence.line, (), self._place)
        elif self._verdict is None:
            if not self._checkers and self._own_check is None:
                raise NoVerdict(f"nothing has checked the run at {self._place}, and its workload has no checker; pass "
                                "one to run.assert_valid")
            self.check()
        results.raise_unasserted()

    def _with_servers(self, text: str) -> str:
        if len(set(self._servers)) < 2:
            return text
        # text of: Jepsen, whose term all checkers use, including those of a test
        return re.sub(r"\bprocess (\d+)('s)?", lambda found: f"{found[0]} (on {self.server_of(int(found[1]))})", text)

    def _latest_verdict(self) -> Verdict:
        if self._verdict is not None:
            return self._verdict
        if not self._aborted:
            return self.check()
        # Without its final reads, a history can look as if writes were lost.
        reason = f"the run ended early: {self._aborted}"
        return verdict_of(Claim("a correct system could have produced the history").doubt(reason), reason)

    def __bool__(self) -> bool:
        """`assert run` would otherwise hold for every run."""
        verdict = self._latest_verdict()
        holds = bool(verdict)
        self.history._results.note_use(verdict.valid)
        note_truth_test(() if holds else verdict.findings)
        return holds

    def __str__(self) -> str:
        outcomes = Counter(event["type"] for event in self.history if event["process"] >= 0)
        answers = ", ".join(f"{outcomes[kind]} {kind}" for kind in ("ok", "fail", "info"))
        bands = [f"\n  {at:6.2f} s  {what}" for at, what in self._fault_bands()]
        if len(bands) > _MOST_FAULT_LINES:
            bands[_MOST_FAULT_LINES:] = [f"\n  and {len(bands) - _MOST_FAULT_LINES} more, which `faults` lists"]
        errors = Counter(event.get("error") for event in self.history if event["type"] == "info" and "error" in event)
        notes = [*self._notes, *(f"unknown outcome, {count} times: {text}" for text, count in errors.most_common(3))]
        return (f"{outcomes['invoke']} operations ({answers}), seed {self.seed}; faults:{''.join(bands) or ' none'}"
                + "".join(f"\n{note}" for note in notes))

    def _fault_bands(self) -> Iterator[tuple[float, str]]:
        """A partition is many cuts at one moment: told as one."""
        for (at, verb), calls in groupby(self.faults, lambda fault: (round(fault[0], 1), fault[1].split()[0])):
            objects = [" ".join(what.split()[1:]) for _, what in calls]
            yield at, f"{verb} {', '.join(objects)}"

    def _repr_html_(self) -> str:
        verdict = self._verdict._repr_html_() if self._verdict is not None else ""
        return f"{verdict}<pre>{html.escape(str(self))}</pre>"


def about(cluster: Core, workload: str, clients: int) -> dict[str, Any]:
    """What a recording says of itself."""
    started = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
    return {"name": workload, "backend": cluster.backend, "server": cluster.server, "started": started,
            "options": {"clients": clients}}


def _anomalies_in(details: Mapping[str, Any]) -> list[str]:
    counted = [name for name, value in details.items() if isinstance(value, dict) and value.get("count")]
    return [*counted, *(details.get("anomalies") or ())]


def _words(event: dict[str, Any]) -> Iterator[str]:
    yield event["f"]
    value = event.get("value")
    if isinstance(value, dict) and "targets" in value and value.get("bit") is False:
        yield f"{value['targets']} (no effect)"
    elif value is not None:
        yield str(value)
