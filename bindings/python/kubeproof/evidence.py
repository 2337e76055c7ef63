"""The evidence that a run needs before it can pass: operations succeeded and overlapped, and faults took effect."""

from __future__ import annotations

import threading
from collections import Counter
from typing import Any, Iterable, Iterator, Optional

# A function that is called less often can go without a success by chance.
_ENOUGH_CALLS = 10
# Failure is an ordinary result of these functions.
_MAY_ALWAYS_FAIL = ("cas",)


class Tally:
    """The faults that one nemesis has ordered, and whether each took effect at least once."""

    _thread = threading.local()

    def __init__(self, nemesis: str):
        self._nemesis = nemesis
        self._effective: set[str] = set()
        self._reasons: dict[str, str] = {}
        self.count = 0
        self.has_begun = False  # a fault, which is counted when it ends
        self.came_late = False  # no operation followed its first fault

    @classmethod
    def current(cls) -> Optional[Tally]:
        """Returns the tally of the nemesis that runs in this thread."""
        tally: Optional[Tally] = getattr(cls._thread, "tally", None)
        return tally

    def adopt_thread(self) -> None:
        """Attributes the faults of this thread to this nemesis."""
        Tally._thread.tally = self

    def note(self, fault: str, problem: str = "") -> None:
        """Counts a fault. It took effect unless there is a problem."""
        self.count += 1
        self.has_begun = True
        if problem:
            self._reasons.setdefault(fault, problem)
        else:
            self._effective.add(fault)

    def gaps(self) -> list[str]:
        """Returns the reasons why this nemesis has shown nothing."""
        if not self.count:
            return [f"the nemesis {self._nemesis} injected no fault before the run ended"]
        if self.came_late:
            return [f"the nemesis {self._nemesis} injected its first fault after the last operation"]
        return [f"the fault {fault} never took effect ({reason})" for fault, reason in self._reasons.items()
                if fault not in self._effective]


def history_gaps(events: Iterable[dict[str, Any]], clients: int, backend: str) -> Iterator[str]:
    """Yields the reasons why the operations of a history have shown nothing."""
    outcomes: Counter[tuple[str, str]] = Counter()
    errors: dict[str, str] = {}
    in_progress, overlapped = 0, False
    for event in events:
        if event["process"] < 0:
            continue
        outcomes[event["f"], event["type"]] += 1
        in_progress += 1 if event["type"] == "invoke" else -1
        overlapped = overlapped or in_progress > 1
        if event["type"] in ("info", "fail"):
            errors[event["f"]] = event.get("error", "")
    if not any(kind == "ok" for _, kind in outcomes):
        yield "no operation succeeded"
    for function, error in errors.items():
        calls = outcomes[function, "invoke"]
        if calls < _ENOUGH_CALLS or outcomes[function, "ok"]:
            continue
        if outcomes[function, "info"] == calls:
            yield f"the outcome of every {function} is unknown ({error})"
        elif function not in _MAY_ALWAYS_FAIL:
            yield f"none of the {calls} calls of {function} succeeded" + f" ({error})" * bool(error)
    if clients > 1 and outcomes and not overlapped:
        advice = ("the simulator runs one client at a time, except while it waits in a call of kubeproof; use the "
                  "process backend for other libraries" if backend == "sim" else "raise `rate` or `seconds`")
        yield f"the operations of the {clients} clients never overlapped, so no race could show ({advice})"
