"""The choice of cases for the core, for a shard, and for a time budget."""

from collections.abc import Collection
from fnmatch import fnmatchcase
from pathlib import Path

from record import PASS, BadInput, Record, Result
from suites import Suite

CORE = ".ci/cases/core.txt"
UNKNOWN_SECONDS = 30


def core(root: Path, cases: Collection[str]) -> set[str]:
    """Returns the cases of the core. Each of its patterns must match, so that a renamed case cannot drop out."""
    chosen: set[str] = set()
    for line in (root / CORE).read_text("utf-8").splitlines():
        if pattern := line.partition("#")[0].strip():
            if not (matching := {case for case in cases if fnmatchcase(case, pattern)}):
                raise BadInput(f"{CORE}: no case matches {pattern}")
            chosen |= matching
    return chosen


def shard(suites: list[Suite], number: int, count: int) -> set[str]:
    """Returns the cases of a shard. They are neighbours, so few shards start the same cluster.

    Timeouts serve as weights, because results must not move a case to another shard.
    """
    weighted = [(case, suite.timeout * (3 if suite.is_alone else suite.slots / 2) / len(suite.cases))
                for suite in suites for case in suite.cases]
    total, before, chosen = sum(weight for _, weight in weighted), 0.0, set()
    for case, weight in weighted:
        if int((before + weight / 2) / total * count) == number - 1:
            chosen.add(case)
        before += weight
    return chosen


def stalest_first(cases: list[str], record: Record) -> list[str]:
    """Cases without a result come first, then those that did not pass, then the oldest passes."""
    return sorted(cases, key=lambda case: (record[case].outcome == PASS, record[case].date))


def cost(result: Result, suite: Suite, slots: int, cores: int) -> float:
    """Estimates the seconds that a case adds to a run."""
    seconds = result.seconds if result.outcome == PASS else max(result.seconds, UNKNOWN_SECONDS)
    return max(seconds * (1 if suite.is_alone else min(suite.slots / slots, 1)), result.cpu_seconds / cores)


def within(seconds: float, cases: list[str], costs: dict[str, float]) -> list[str]:
    """Returns the first cases, up to the one that uses the last of the time."""
    chosen = []
    for case in cases:
        if seconds <= 0:
            break
        chosen.append(case)
        seconds -= costs[case]
    return chosen
