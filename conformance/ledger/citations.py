"""The statements that tests cite."""

import collections
import re
from pathlib import Path

from entries import ID, Ledger

# A string literal that holds nothing but IDs. One ID without a letter needs a space after it, to differ from a number.
CITATION = re.compile(rf'"(?!\d+")((?: ?{ID} ?)+)"')
Citations = dict[str, list[str]]  # the places that cite each ID


def read(directories: list[Path]) -> Citations:
    places = collections.defaultdict(list)
    sources = (path for directory in directories for path in directory.rglob("*") if path.suffix in (".cc", ".h"))
    for path in sorted(sources):
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            for cited in " ".join(CITATION.findall(line)).split():
                places[cited].append(f"{path}:{number}")
    return dict(places)


def mistakes(ledger: Ledger, citations: Citations) -> list[str]:
    entries = {entry.id: entry for listed in ledger.values() for entry in listed}
    found = []
    for cited, places in citations.items():
        if cited not in entries:
            found.append(f"{places[0]}: {cited} is not in the ledger")
        elif entries[cited].state == "untestable":
            found.append(f"{places[0]}: {cited} is cited, but its label is '{entries[cited].label}'")
    return found


def applied(ledger: Ledger, citations: Citations) -> Ledger:
    """Gives the label `cited` to each open statement that a test cites, directly or by a statement that repeats it."""
    cited = {entry.argument if entry.state == "repeats" else entry.id
             for listed in ledger.values() for entry in listed if entry.id in citations}
    return {page: [entry._replace(label="cited") if entry.label == "open" and entry.id in cited else entry
                   for entry in listed] for page, listed in ledger.items()}
