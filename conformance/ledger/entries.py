"""The files of the ledger. Each lists the statements of one page, or of one version of an API group.

    # SECTION
    ID LINE LABEL
"""

import re
from pathlib import Path
from typing import NamedTuple

from sentences import ID_LENGTH

UNLABELLED = "new"
# The reasons why no client of a Linux cluster with default settings can test a statement.
UNTESTABLE = ("no-claim", "advice", "unspecified", "internal", "configuration", "feature-gate", "platform", "client",
              "history")
ID = f"[0-9a-f]{{{ID_LENGTH}}}"
LABEL = rf"{UNLABELLED}|open|repeats {ID}|contradicted [a-z0-9-]+|untestable (?:{'|'.join(UNTESTABLE)})"
ENTRY = re.compile(rf"({ID})\s+(\d+)\s+({LABEL})")


class Entry(NamedTuple):
    id: str
    section: str
    line: int
    label: str

    @property
    def state(self) -> str:
        return self.label.partition(" ")[0]

    @property
    def argument(self) -> str:
        return self.label.partition(" ")[2]


Ledger = dict[str, list[Entry]]  # by the name of the page


def _read_page(path: Path) -> list[Entry]:
    entries = []
    section = ""
    for number, line in enumerate(path.read_text(encoding="utf-8-sig", errors="replace").splitlines(), 1):
        line = " ".join(line.split())
        if line.startswith("#"):
            section = line[1:].strip()
        elif entry := ENTRY.fullmatch(line):
            entries.append(Entry(entry[1], section, int(entry[2]), entry[3]))
        elif line:
            raise ValueError(f"{path}:{number}: expected an ID, a line number and a label, but found '{line}'")
    return entries


def read(directory: Path) -> Ledger:
    paths = {path.relative_to(directory).with_suffix("").as_posix(): path for path in directory.rglob("*.txt")}
    return {name: _read_page(paths[name]) for name in sorted(paths)}


def write_page(directory: Path, name: str, entries: list[Entry]) -> None:
    """A page without entries has no file."""
    path = directory / f"{name}.txt"
    if not entries:
        path.unlink(missing_ok=True)
        return
    lines = []
    section = ""
    for entry in entries:
        if entry.section != section:
            section = entry.section
            lines.append(f"# {section}".rstrip())
        lines.append(f"{entry.id} {entry.line} {entry.label}")
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text("\n".join(lines) + "\n", encoding="utf-8")


def mistakes(ledger: Ledger, contradictions: set[str]) -> list[str]:
    """Returns a message for each entry that lacks a label, shares its ID, or refers to something that is not there."""
    first = {entry.id: entry for entries in reversed(ledger.values()) for entry in reversed(entries)}

    def mistake(entry: Entry) -> str:
        if first[entry.id] is not entry:
            return "has the ID of another statement"
        if entry.state == UNLABELLED:
            return "has no label yet"
        if entry.state == "contradicted" and entry.argument not in contradictions:
            return f"names the unknown contradiction {entry.argument}"
        if entry.state == "repeats" and entry.argument not in first:
            return f"repeats the unknown statement {entry.argument}"
        if entry.state == "repeats" and first[entry.argument].state not in ("open", "contradicted"):
            return f"repeats {entry.argument}, whose label is '{first[entry.argument].label}'"
        return ""

    return [f"{name}: {entry.id} {message}"
            for name, entries in ledger.items() for entry in entries if (message := mistake(entry))]
