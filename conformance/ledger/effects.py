"""The file effects.txt, which lists the fields that are not known to have their effect on the bundled cluster."""

import collections

from citations import Citation
from entries import Ledger

HEADER = """\
# Written by `ledger.py record`. The bundled cluster is not known to give these fields their documented effect.
# Either it cannot pass the only tests of one of a field's statements, or the field has no test at all.
"""


def _statements_by_field(ledger: Ledger) -> dict[str, list[set[str]]]:
    """Each statement comes with the one that it repeats."""
    statements = collections.defaultdict(list)
    for page, listed in ledger.items():
        for entry in listed:
            if page.startswith("api/") and "." in entry.section and entry.state != "untestable":
                statements[f"{page} {entry.section}"].append({entry.id, entry.argument})
    return statements


def unknown(ledger: Ledger, citations: list[Citation]) -> str:
    checked = {citation.statement for citation in citations if not citation.lack}
    lacks = {citation.statement: " ".join(citation.lack.split()) for citation in citations if citation.lack}
    lacking, untested = [], []
    for field, statements in _statements_by_field(ledger).items():
        unchecked = [ids for ids in statements if not ids & checked]
        if reasons := sorted(lacks[each] for ids in unchecked for each in ids if each in lacks):
            lacking.append(f"{field}: the bundled cluster {reasons[0]}\n")
        elif unchecked == statements:
            untested.append(f"{field}: no test\n")
    return "".join(lacking + untested)
