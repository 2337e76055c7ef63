"""The file citations.txt, which says which behaviour checks which statements, and which mutant proves that."""

import collections
import json
from pathlib import Path
from typing import Any

from citations import GENERATED, Citation
from entries import Ledger

UNPROVEN = "-"
CONTRADICTS = "!"
HEADER = f"""\
# Written by `ledger.py record`. Each line has a behaviour, a mutant, and the statements whose check that mutant fails.
# With "{UNPROVEN}", no such mutant is known. With "{CONTRADICTS}", the behaviour shows that the statements are wrong.
"""
Coverage = dict[tuple[str, str], str]  # the mutant, by behaviour and statement


def read(path: Path) -> Coverage:
    lines = path.read_text(encoding="utf-8-sig").splitlines() if path.exists() else []
    rows = (line.split() for line in lines if not line.startswith("#"))
    return {(row[0], statement): row[1] for row in rows for statement in row[2:]}


def write(path: Path, coverage: Coverage) -> None:
    rows = collections.defaultdict(list)
    for (behaviour, statement), mutant in sorted(coverage.items()):
        rows[behaviour, mutant].append(statement)
    lines = (" ".join((*key, *rows[key])) + "\n" for key in sorted(rows))
    path.write_text(HEADER + "".join(lines), encoding="utf-8")


def _load(path: Path, key: str) -> list[dict[str, Any]]:
    try:
        return list(json.loads(path.read_bytes())[key])
    except (ValueError, KeyError, TypeError) as error:
        raise ValueError(f"{path} is not a JSON file with the key '{key}'") from error


def _is_generated(behaviour: str) -> bool:
    return behaviour.partition("/")[0] in GENERATED


def checked_by_models(runs: list[Path]) -> set[tuple[str, str]]:
    results = (result for run in runs for result in _load(run / "results.json" if run.is_dir() else run, "results"))
    return {(result["id"], statement)
            for result in results if _is_generated(result["id"]) for statement in result.get("statements", ())}


def proofs(path: Path) -> Coverage:
    """Reads what `kubeproof tool mutants` has saved."""
    return {(behaviour, statement): row["name"] for row in reversed(_load(path, "mutants"))
            for behaviour, statements in row.get("statements", {}).items() for statement in statements}


def current(recorded: Coverage, citations: list[Citation], of_models: set[tuple[str, str]]) -> Coverage:
    """Returns the coverage that the sources have now, with the proofs that are recorded for it."""
    in_rules = {citation.statement for citation in citations if not citation.behaviour}
    rerun = {behaviour for behaviour, _ in of_models}
    kept = {key for key in recorded if _is_generated(key[0]) and key[0] not in rerun}
    now = {key: recorded.get(key, UNPROVEN) for key in kept | of_models if key[1] in in_rules}
    for statement, _, behaviour, correction, _ in citations:
        if behaviour:
            proof = recorded.get((behaviour, statement), UNPROVEN).replace(CONTRADICTS, UNPROVEN)
            now[behaviour, statement] = CONTRADICTS if correction else proof
    return now


def lost(before: Coverage, after: Coverage) -> list[str]:
    """Returns a message for each statement that has lost its last test."""
    kept = {statement for _, statement in after}
    return [f"{statement} is no longer checked by {behaviour}, nor by another test"
            for behaviour, statement in sorted(before) if statement not in kept]


def confirmed_behaviours(path: Path) -> set[str]:
    lines = path.read_text(encoding="utf-8").splitlines() if path.exists() else []
    rows = (line.split() for line in lines if not line.startswith("#"))
    return {row[0] for row in rows if any(not release.startswith("!") for release in row[1:])}


def applied(ledger: Ledger, coverage: Coverage, confirmed: set[str]) -> Ledger:
    """Gives each open statement that has a test the label of its best test."""
    order = ("contradicted", "asserted", "unproven", "unconfirmed")
    labels: dict[str, str] = {}
    for (behaviour, statement), mutant in coverage.items():
        label = (f"contradicted {behaviour}" if mutant == CONTRADICTS else "unconfirmed" if behaviour not in confirmed
                 else "unproven" if mutant == UNPROVEN else "asserted")
        labels[statement] = min(label, labels.get(statement, label), key=lambda each: order.index(each.split()[0]))
    return {page: [entry._replace(label=labels.get(entry.id, "open")) if entry.label == "open" else entry
                   for entry in listed] for page, listed in ledger.items()}
