"""The result of `Cluster.run`."""

from __future__ import annotations

import html
from collections import Counter
from datetime import datetime, timezone
from itertools import groupby
from pathlib import Path
from typing import TYPE_CHECKING, Any, Callable, Iterator, Optional, Sequence, Union

import _kubeproof

from .evidence import history_gaps
from .history import Checker, History, Verdict, judge
from .workload import Workload

if TYPE_CHECKING:
    from .cluster import Cluster

_MOST_FAULT_LINES = 20


class Run:
    """The result of `Cluster.run`.

    Attributes:
        history: the operations of all clients. Faults appear as operations of process -1.
        faults: the time and description of each fault, such as `[(5.2, "kill store-1")]`.
        seed: reproduces the run in the simulator.

    Backends: sim, process, remote
    """

    def __init__(self, history: History, seed: int, checkers: Sequence[str], about: dict[str, Any], *,
                 gaps: Sequence[str] = (), notes: Sequence[str] = (), workload: Optional[Workload] = None):
        self.history = history
        self._about = {**about, "seed": str(seed)}
        self.faults = [(event["time"] / 1e9, " ".join(_words(event))) for event in history
                       if event["process"] < 0 and event["type"] != "invoke"]
        self.seed = seed
        self._checkers = checkers
        self._gaps = [*history_gaps(history, about["options"]["clients"], about["backend"]), *gaps]
        self._notes = notes
        self._own_check = workload.check if workload and type(workload).check is not Workload.check else None
        self._verdict: Optional[Verdict] = None

    def check(self, checker: Union[str, Checker, Callable[[History], Any], None] = None, *,
              require_evidence: bool = True) -> Verdict:
        """Checks the history with the workload's own checker, or with one that `kubeproof.check` takes.

        A valid history has no verdict (`valid` is None) if one kind of operation never succeeded, if the operations of
        several clients never overlapped, or if one of the faults never took effect or came after the last operation.
        `require_evidence=False` turns that off.

        >>> assert run.check(kp.linearizable()), run.explain()
        """
        verdict = judge(self.history, checker or self._own_check, self._checkers)
        if verdict.valid is not False and require_evidence and self._gaps:
            lines = ["no verdict: the checker found no violation, but", *(f"  - {gap}" for gap in self._gaps)]
            lines.append("Earlier releases passed such a run; run.check(require_evidence=False) still does."
                         if verdict.valid else str(verdict))
            verdict = Verdict(None, "\n".join(lines), {**verdict.details, "missing_evidence": self._gaps})
        self._verdict = verdict
        return verdict

    def explain(self) -> str:
        """Returns the explanation of the latest verdict, the counts of the outcomes, and the faults."""
        verdict = self.check() if self._verdict is None else self._verdict
        return f"{verdict}\n{self}"

    def save(self, folder: Union[str, Path]) -> Path:
        """Writes the history and a report into a directory, and returns the path of report.html.

        The report is that of `kubeproof run`. It shows the latest verdict, latency and throughput, the operations of
        each client, and the faults. `kubeproof serve` lists a directory of such directories.
        """
        verdict = self.check() if self._verdict is None else self._verdict
        _kubeproof.write_history(str(folder), self._about, self.history._history, ", ".join(self._checkers) or "check",
                                 verdict.valid, verdict.details, verdict.explanation)
        return Path(folder) / "report.html"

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


def about(cluster: Cluster, workload: str, clients: int) -> dict[str, Any]:
    """What a recording says of itself."""
    started = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
    return {"name": workload, "backend": cluster.backend, "server": cluster.server, "started": started,
            "options": {"clients": clients}}


def _words(event: dict[str, Any]) -> Iterator[str]:
    yield event["f"]
    value = event.get("value")
    if isinstance(value, dict) and "targets" in value and value.get("bit") is False:
        yield f"{value['targets']} (no effect)"
    elif value is not None:
        yield str(value)
