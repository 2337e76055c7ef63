"""Judges the runs of the matrix by their reports, and prints the tables."""

import collections
import json
import sys
from pathlib import Path
from typing import Any, NamedTuple

from add_ons import TRAEFIK_DEVIATIONS
from peers import KINE_BUG, KINE_DEVIATIONS
from setups import Setup

OUTCOMES = ("pass", "fail", "inconclusive", "expected-failure", "not-applicable")
VERDICTS = ("pass", "fail", "expected-failure")
MOST_INCONCLUSIVE = 0.01
LEAST_VERDICTS = 0.9

Run = dict[str, Any]


def read(directory: Path) -> Run:
    try:
        record: Run = json.loads((directory / "results.json").read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        sys.exit(f"matrix: {directory} has no results: {error}")
    return record


def outcomes(record: Run) -> dict[str, str]:
    """The worst outcome of each behaviour's tests."""
    order = ("fail", "inconclusive", "expected-failure", "skipped", "pass", "not-applicable")
    found: dict[str, str] = {}
    for result in record["results"]:
        found[result["id"]] = min(found.get(result["id"], order[-1]), result["outcome"], key=order.index)
    return found


class Score(NamedTuple):
    """Of a run on a healthy cluster."""
    false_failures: list[str]
    inconclusive: float  # the share of the tests that ran
    verdicts: float  # the share of the behaviours with a verdict on a plain cluster
    doubts: list[str]  # why it could not pass even without failures

    def is_good(self) -> bool:
        return (not self.false_failures and not self.doubts and self.inconclusive <= MOST_INCONCLUSIVE and
                self.verdicts >= LEAST_VERDICTS)


def score(setup: Setup, record: Run, plain: Run) -> Score:
    found = outcomes(record)
    has_kine = setup.store == "kine"
    right = (TRAEFIK_DEVIATIONS if setup.traefik else set()) | (KINE_DEVIATIONS if has_kine else set())
    ran = [result["outcome"] for result in record["results"] if result["outcome"] in (*VERDICTS, "inconclusive")]
    possible = [name for name, outcome in outcomes(plain).items() if outcome in VERDICTS]
    claim = record["claim"]
    missing = [each["text"] for each in claim["evidence"] if each["count"] < each["needed"]]
    if has_kine and found.get(KINE_BUG) == "pass" and all(found.get(name) != "fail" for name in KINE_DEVIATIONS):
        missing.append("the histories missed the bug of kine")
    return Score([name for name, outcome in found.items() if outcome == "fail" and name not in right],
                 ran.count("inconclusive") / max(len(ran), 1),
                 sum(found.get(name) in VERDICTS for name in possible) / max(len(possible), 1),
                 [*claim["doubts"], *missing, *filter(None, [record["aborted"]])])


def minutes(record: Run) -> str:
    return f"{record['duration_ms'] / 60000:.1f} min"


def outcome_cells(record: Run) -> list[str]:
    counts = collections.Counter(outcomes(record).values())
    return [*(str(counts[each]) for each in OUTCOMES), minutes(record)]


def print_table(heads: list[str], rows: list[list[str]]) -> None:
    """In Markdown. A short row, such as that of a run without a report, is filled up."""
    if rows:
        lines = [heads, ["---"] * len(heads), *(row + [""] * (len(heads) - len(row)) for row in rows)]
        print("\n" + "\n".join(f"| {' | '.join(line)} |" for line in lines))
