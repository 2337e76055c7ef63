"""The record of results: a file with one line for each case, which has the case's last result."""

import os
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

PASS, FAIL, NOT_RUN, NEVER = "pass", "fail", "not-run", "never"
COMMITTED = ".ci/cases/record.tsv"
# This follows the commit of a result if an input of the case differed from that commit.
MODIFIED = "+"


class BadInput(Exception):
    pass


class Result(NamedTuple):
    outcome: str = NEVER
    commit: str = "-"
    date: str = "-"  # in UTC; texts sort as times do
    seconds: float = 0
    cpu_seconds: float = 0  # including the case's share of its fixtures
    command: str = ""  # for inputs.py; it is left out if the case depends on every file


Record = dict[str, Result]
HEADER = "\t".join(("case", *Result._fields))


def read(path: Path) -> Record:
    lines = path.read_text("utf-8-sig").splitlines()
    if lines[:1] != [HEADER]:
        raise BadInput(f"{path} is not a record: its first line must name the columns {HEADER.split()}")
    record = {}
    for number, line in enumerate(lines[1:], 2):
        try:
            name, outcome, commit, date, seconds, cpu_seconds, *command = line.split("\t", 6)
            if outcome not in (PASS, FAIL, NOT_RUN, NEVER) or name in record:
                raise ValueError
            record[name] = Result(outcome, commit, date, float(seconds), float(cpu_seconds), *command)
        except ValueError:
            raise BadInput(f"{path}:{number}: expected the one result of a case, but found {line!r}") from None
    return record


def write(path: Path, record: Record) -> None:
    """An interruption leaves either the old file or the new one."""
    lines = [f"{name}\t{each.outcome}\t{each.commit}\t{each.date}\t{each.seconds:.0f}\t{each.cpu_seconds:.0f}"
             f"\t{each.command}".rstrip() for name, each in sorted(record.items())]
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    temporary.write_text("\n".join([HEADER, *lines, ""]), "utf-8")
    temporary.replace(path)


def merged(records: Iterable[Record]) -> Record:
    """Returns the last result of each case."""
    latest: Record = {}
    for record in records:
        latest.update({name: each for name, each in record.items() if each.date >= latest.get(name, each).date})
    return latest
