"""The statements that tests cite in their sources."""

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from entries import ID, Ledger

# A string literal that holds nothing but IDs. One ID without a letter needs a space after it, to differ from a number.
LITERAL = re.compile(rf'"(?!\d+")((?: ?{ID} ?)+)"')
BEHAVIOUR = re.compile(r'^BEHAVIOUR\(\s*"([^"]+)".*?^\}', re.MULTILINE | re.DOTALL)
CALL = re.compile(r"\bt\.Cite\(([^)]*)\)")
GENERATED = ("properties", "histories")


class Citation(NamedTuple):
    statement: str
    place: str
    behaviour: str = ""  # unknown for the rules of models, which several of them can share
    correction: str = ""  # of a test which shows that the statement is wrong
    lack: str = ""  # of the bundled cluster, because of which the test does not run there


def _sources(directory: Path) -> Iterator[tuple[Path, str]]:
    for path in sorted(directory.rglob("*")):
        if path.suffix in (".cc", ".h") and not path.stem.endswith("_test"):
            yield path, path.read_text(encoding="utf-8")


def _of_rules(directory: Path) -> Iterator[Citation]:
    for path, text in _sources(directory):
        for number, line in enumerate(text.splitlines(), 1):
            yield from (Citation(cited, f"{path}:{number}") for cited in " ".join(LITERAL.findall(line)).split())


def _of_examples(directory: Path) -> Iterator[Citation]:
    for path, text in _sources(directory):
        tests = list(BEHAVIOUR.finditer(text))
        for call in CALL.finditer(text):
            place = f"{path}:{text.count(chr(10), 0, call.start()) + 1}"
            behaviour = next((test[1] for test in tests if test.start() < call.start() < test.end()), "")
            if not behaviour:
                raise ValueError(f"{place}: a citation must stand in the body of a BEHAVIOUR")
            yield from (Citation(cited, place, behaviour) for cited in call[1].replace('"', "").split())


def _cited_by(steps: list[dict[str, Any]]) -> Iterator[str]:
    for step in steps:
        yield from str(step.get("cites", "")).split()
        yield from _cited_by(step.get("steps", []))


def _of_cases(directory: Path) -> Iterator[Citation]:
    for path in sorted(set(directory.glob("*.yaml")) - {directory / "samples.yaml"}):
        for case in yaml.load(path.read_bytes(), getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
            name = case["id"]
            yield from (Citation(cited, f"{path}: {name}", name, lack=case.get("bundled", ""))
                        for cited in _cited_by(case["steps"]))
            yield from (Citation(cited, f"{path}: {name}", name, " ".join(case["correction"].split()))
                        for cited in str(case.get("contradicts", "")).split())


def read(conformance: Path) -> list[Citation]:
    rules = (citation for name in GENERATED for citation in _of_rules(conformance / name))
    examples = (citation for directory in sorted(conformance.glob("behaviours/*/")) if directory.name != "cases"
                for citation in _of_examples(directory))
    return [*rules, *examples, *_of_cases(conformance / "cases")]


def mistakes(ledger: Ledger, citations: list[Citation]) -> list[str]:
    entries = {entry.id: entry for listed in ledger.values() for entry in listed}
    found = []
    for cited, place, *_ in citations:
        if cited not in entries:
            found.append(f"{place}: {cited} is not in the ledger")
        elif entries[cited].state == "untestable":
            found.append(f"{place}: {cited} is cited, but its label is '{entries[cited].label}'")
    return found
