"""The record of results: a file with one line for each case, which has the case's last result."""

import functools
import os
import subprocess
from collections.abc import Iterable
from pathlib import Path
from typing import NamedTuple

PASS, FAIL, NOT_RUN, NEVER = "pass", "fail", "not-run", "never"
COMMITTED = ".ci/cases/record.tsv"
# This follows the commit of a result if the working tree had other changes than those of the record.
MODIFIED = "+"


class BadInput(Exception):
    pass


class Result(NamedTuple):
    outcome: str = NEVER
    commit: str = "-"
    date: str = "-"  # in UTC; texts sort as times do
    seconds: float = 0
    cpu_seconds: float = 0  # including the case's share of its fixtures


Record = dict[str, Result]
HEADER = "\t".join(("case", *Result._fields))


def read(path: Path) -> Record:
    lines = path.read_text("utf-8-sig").splitlines()
    if lines[:1] != [HEADER]:
        raise BadInput(f"{path} is not a record: its first line must name the columns {HEADER.split()}")
    record = {}
    for number, line in enumerate(lines[1:], 2):
        try:
            name, outcome, commit, date, seconds, cpu_seconds = line.split("\t")
            if outcome not in (PASS, FAIL, NOT_RUN, NEVER) or name in record:
                raise ValueError
            record[name] = Result(outcome, commit, date, float(seconds), float(cpu_seconds))
        except ValueError:
            raise BadInput(f"{path}:{number}: expected the one result of a case, but found {line!r}") from None
    return record


def write(path: Path, record: Record) -> None:
    """An interruption leaves either the old file or the new one."""
    lines = [f"{name}\t{each.outcome}\t{each.commit}\t{each.date}\t{each.seconds:.0f}\t{each.cpu_seconds:.0f}"
             for name, each in sorted(record.items())]
    temporary = path.with_name(f".{path.name}.{os.getpid()}")
    temporary.write_text("\n".join([HEADER, *lines, ""]), "utf-8")
    temporary.replace(path)


def merged(records: Iterable[Record]) -> Record:
    """Returns the last result of each case."""
    latest: Record = {}
    for record in records:
        latest.update({name: each for name, each in record.items() if each.date >= latest.get(name, each).date})
    return latest


class History:
    """The commits whose results count: those with today's sources, or with `since`, that one and all later ones."""

    def __init__(self, root: Path, since: str | None = None) -> None:
        self.root, self.since = root, since
        if since is not None and not self.git("merge-base", "--is-ancestor", since, "HEAD")[0]:
            raise BadInput(f"--since: {since} is not a commit of this branch")
        self.counts = functools.cache(self._counts)

    def git(self, *arguments: str) -> tuple[bool, str]:
        done = subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, text=True, check=False,
                              start_new_session=True)  # Ctrl-C must not change its answer
        return done.returncode == 0, done.stdout.strip()

    def is_modified(self) -> bool:
        return self.git("status", "--porcelain", "--", ".", f":!{COMMITTED}") != (True, "")

    def current(self, built: str) -> str:
        return (self.git("rev-parse", "--short=10", built)[1] or "unknown") + MODIFIED * self.is_modified()

    def _counts(self, commit: str) -> bool:
        if commit.endswith(MODIFIED) or not commit.isalnum():
            return False
        if self.since is None:
            return not self.is_modified() and self.git("diff", "--quiet", commit, "--", ".", f":!{COMMITTED}")[0]
        return all(self.git("merge-base", "--is-ancestor", *pair)[0]
                   for pair in ((self.since, commit), (commit, "HEAD")))

    def has_passed(self, result: Result) -> bool:
        return result.outcome == PASS and self.counts(result.commit)


def gaps(record: Record, history: History) -> dict[str, list[str]]:
    """Returns the cases that lack a pass, by the reason."""
    reasons = {FAIL: "failed", NOT_RUN: "lacked a program or a right", NEVER: "never ran",
               PASS: "passed only with other sources"}
    found: dict[str, list[str]] = {}
    for name, result in sorted(record.items()):
        if not history.has_passed(result):
            found.setdefault(reasons[result.outcome], []).append(name)
    return found


def status(record: Record, history: History) -> tuple[bool, str]:
    """Returns whether the record is complete, and its summary."""
    passed = {name: result for name, result in record.items() if history.has_passed(result)}
    lines = [f"{len(names)} {reason}: {', '.join(names[:8])}{', ...' * (len(names) > 8)}"
             for reason, names in gaps(record, history).items()]
    if passed:
        longest = max(passed, key=lambda name: passed[name].seconds)
        lines.append(f"The passes took {sum(each.cpu_seconds for each in passed.values()) / 60:.0f} min of CPU time. "
                     f"The longest is {longest}, with {passed[longest].seconds / 60:.1f} min.")
    is_complete = 0 < len(passed) == len(record)
    sources = f"since {history.since}" if history.since else "with these sources"
    lines.append(f"The record is {'complete' if is_complete else 'incomplete'}: "
                 f"{len(passed)} of {len(record)} cases have passed {sources}.")
    return is_complete, "\n".join(lines)
