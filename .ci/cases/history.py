"""The rule by which a recorded pass still counts, and the summary of a record."""

import functools
import re
import subprocess
from pathlib import Path

from inputs import UNIT_TESTS, Inputs
from record import COMMITTED, FAIL, MODIFIED, NEVER, NOT_RUN, PASS, BadInput, Record, Result

SHOWN_NAMES = 8


class History:
    """A pass counts until an input of its case changes. With `since`, passes at that commit and later ones count."""

    def __init__(self, root: Path, since: str | None = None) -> None:
        self.root, self.since = root, since
        if since is not None and not self.is_ancestor(since, "HEAD"):
            raise BadInput(f"--since: {since} is not a commit of this branch")
        self.inputs = functools.cache(self._inputs)
        self.objection = functools.cache(self._objection)
        self.changes = functools.cache(self.changes_now)

    def git(self, *arguments: str) -> tuple[bool, str]:
        done = subprocess.run(["git", *arguments], cwd=self.root, capture_output=True, text=True, check=False,
                              start_new_session=True)  # Ctrl-C must not change its answer
        return done.returncode == 0, done.stdout.strip()

    def is_ancestor(self, earlier: str, later: str) -> bool:
        return self.git("merge-base", "--is-ancestor", earlier, later)[0]

    def changes_now(self, commit: str) -> frozenset[str] | None:
        """Returns the files in which the working tree differs from a commit, or None if git cannot tell."""
        answers = [self.git("diff", "-z", "--name-only", "--no-renames", commit, "--"),
                   self.git("ls-files", "-z", "--others", "--exclude-standard")]
        if not all(has_succeeded for has_succeeded, _ in answers):
            return None
        return frozenset(path for _, paths in answers for path in paths.split("\0")) - {"", COMMITTED}

    def _inputs(self, untracked: frozenset[str]) -> Inputs:
        includes = self.git("grep", "--untracked", '^#include "', "--", "*.cc", "*.h", f":!{UNIT_TESTS}")[1]
        return Inputs(self.root, self.tracked | untracked, re.findall(r'(?m)^(.*?):#include "(.*?)"', includes))

    @functools.cached_property
    def tracked(self) -> frozenset[str]:
        return frozenset(self.git("ls-files", "-z")[1].split("\0")) - {""}

    def changed_input(self, changes: frozenset[str], command: str) -> str:
        """Returns the first of these files that is an input of the command, or "" if there is none."""
        if not changes:
            return ""
        inputs = self.inputs(changes - self.tracked)
        try:
            return next((path for path in sorted(changes) if inputs.affects(path, command)), "")
        except SyntaxError as error:
            raise BadInput(f"cannot find the imports of {error.filename}: {error}") from None

    def _objection(self, commit: str, command: str) -> str:
        if commit.endswith(MODIFIED):
            return "passed only with uncommitted changes"
        if not commit.isalnum() or (changes := self.changes(commit)) is None:
            return f"passed at {commit}, which this clone lacks"
        if self.since is not None:
            is_between = self.is_ancestor(self.since, commit) and self.is_ancestor(commit, "HEAD")
            return "" if is_between else f"have not passed since {self.since}"
        path = self.changed_input(changes, command)
        return path and f"passed at {commit}, but {path} has changed"

    def gap(self, result: Result) -> str:
        """Returns the reason why a result is no current pass, or "" if it is one."""
        if result.outcome == PASS:
            return self.objection(result.commit, result.command)
        return {FAIL: "failed", NOT_RUN: "lacked a program or a right", NEVER: "never ran"}[result.outcome]


def status(record: Record, history: History, subject: str) -> tuple[bool, str]:
    """Returns whether all cases of the record have a current pass, and a summary that calls them `subject`."""
    gaps: dict[str, list[str]] = {}
    for name, result in sorted(record.items()):
        gaps.setdefault(history.gap(result), []).append(name)
    passed = gaps.pop("", [])
    lines = [f"{len(names)} {reason}: {', '.join(names[:SHOWN_NAMES])}{', ...' * (len(names) > SHOWN_NAMES)}"
             for reason, names in gaps.items()]
    if passed:
        longest = max(passed, key=lambda name: record[name].seconds)
        lines.append(f"The passes took {sum(record[name].cpu_seconds for name in passed) / 60:.0f} min of CPU time. "
                     f"The longest is {longest}, with {record[longest].seconds / 60:.1f} min.")
    is_complete = bool(passed) and not gaps
    lines.append(f"The {subject} is {'complete' if is_complete else 'incomplete'}: "
                 f"{len(passed)} of {len(record)} cases have a pass that counts.")
    return is_complete, "\n".join(lines)
