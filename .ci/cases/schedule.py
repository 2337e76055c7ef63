"""Runs suites side by side as ctest would, and records each result as soon as it is known."""

import os
import signal
import time
from collections.abc import Iterable
from pathlib import Path

import record as records
from history import History
from record import FAIL, MODIFIED, Record, Result
from suites import Run, Suite

SHOWN_LINES = 60


class Schedule:
    def __init__(self, build: Path, path: Path, record: Record, history: History, slots: int, deadline: float) -> None:
        self.build, self.path, self.record, self.history = build, path, record, history
        self.slots, self.deadline = slots, deadline
        built = os.environ.pop("KP_BUILT_COMMIT", "") or "HEAD"
        self.commit = history.git("rev-parse", "--short=10", built)[1] or "unknown"
        self.changes = history.changes_now(self.commit) or frozenset()
        self.running: list[Run] = []
        self.outcomes: dict[str, str] = {}

    def note(self, suite: Suite, news: Iterable[tuple[str, str, float]]) -> None:
        for name, outcome, seconds in news:
            # Scripts are read while the run lasts, so a later edit means that other sources were tested.
            self.changes |= self.history.changes_now(self.commit) or frozenset()
            commit = self.commit + MODIFIED * bool(self.history.changed_input(self.changes, suite.command))
            self.record[name] = Result(outcome, commit, time.strftime("%FT%TZ", time.gmtime()), seconds,
                                       command=suite.command)
            self.outcomes[name] = outcome
            records.write(self.path, self.record)
            print(f"{outcome:7} {seconds:6.0f} s  {name}", flush=True)

    def finish(self, run: Run) -> None:
        """Divides the CPU time of a suite among its cases, by their durations."""
        total = sum(seconds for _, seconds in run.reported.values())
        for name, (_, seconds) in run.reported.items():
            self.record[name] = self.record[name]._replace(cpu_seconds=run.cpu_seconds * seconds / (total or 1))
        records.write(self.path, self.record)
        if any(self.outcomes.get(case) == FAIL for case in run.cases):
            lines = run.log.read_text("utf-8", "replace").splitlines()[-SHOWN_LINES:]
            print(f"The end of {run.log}:", *lines, sep="\n    ", flush=True)
        run.temporary.cleanup()
        self.running.remove(run)

    def fits(self, suite: Suite) -> bool:
        others = [run.suite for run in self.running]
        return not others or not (suite.is_alone or any(each.is_alone or each.locks & suite.locks for each in others)
                                  or suite.slots + sum(each.slots for each in others) > self.slots)

    def start_what_fits(self, waiting: list[tuple[Suite, list[str]]]) -> None:
        for suite, cases in list(waiting):
            if self.fits(suite):
                waiting.remove((suite, cases))
                self.running.append(Run(self.build, suite, cases, self.deadline))

    def run(self, waiting: list[tuple[Suite, list[str]]]) -> None:
        """Starts no case after the deadline, but lets each one end."""
        signals: list[int] = []  # an exception at any point could lose a result
        for each in signal.SIGINT, signal.SIGTERM:
            signal.signal(each, lambda number, _: signals.append(number))
        try:
            while not signals and (self.running or (waiting and time.time() < self.deadline)):
                if time.time() < self.deadline:
                    self.start_what_fits(waiting)
                time.sleep(0.2)
                for run in list(self.running):
                    has_ended = run.has_ended()
                    self.note(run.suite, run.news())
                    if has_ended:
                        self.note(run.suite, run.last_news())
                        self.finish(run)
        finally:
            for run in list(self.running):
                self.note(run.suite, run.news())
                run.interrupt()
                self.finish(run)
        if signals:
            raise KeyboardInterrupt
