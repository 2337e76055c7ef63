"""The differences between the ledger and another version of the text."""

import difflib
from collections.abc import Iterator
from typing import NamedTuple

from entries import UNLABELLED, Entry, Ledger
from sentences import Statement

Text = dict[str, list[Statement]]  # by the name of the page


class Change(NamedTuple):
    page: str
    old: list[Entry]
    new: list[Statement]

    @property
    def kind(self) -> str:
        return "changed" if self.old and self.new else "new" if self.new else "gone"


def _of_page(page: str, entries: list[Entry], statements: list[Statement]) -> Iterator[Change]:
    old_ids, new_ids = [entry.id for entry in entries], [statement.id for statement in statements]
    kept = set(old_ids).intersection(new_ids)
    matcher = difflib.SequenceMatcher(None, old_ids, new_ids, autojunk=False)
    for _, old_begin, old_end, new_begin, new_end in matcher.get_opcodes():
        old = [entry for entry in entries[old_begin:old_end] if entry.id not in kept]
        new = [statement for statement in statements[new_begin:new_end] if statement.id not in kept]
        for section in dict.fromkeys([entry.section for entry in old] + [statement.section for statement in new]):
            yield Change(page, [entry for entry in old if entry.section == section],
                         [statement for statement in new if statement.section == section])


def compare(ledger: Ledger, text: Text) -> list[Change]:
    """Statements have changed if others stand in their place and section. Moving within a page is no change."""
    return [change for page in sorted({*ledger, *text})
            for change in _of_page(page, ledger.get(page, []), text.get(page, []))]


def updated(ledger: Ledger, text: Text) -> Ledger:
    """Returns the entries of `text`. A statement keeps its label, unless it repeated one that is gone."""
    labels = {entry.id: entry for entries in ledger.values() for entry in entries}
    present = {statement.id for statements in text.values() for statement in statements}

    def label(statement: Statement) -> str:
        old = labels.get(statement.id)
        return UNLABELLED if not old or (old.state == "repeats" and old.argument not in present) else old.label

    return {page: [Entry(each.id, each.section, each.line, label(each)) for each in statements]
            for page, statements in text.items()}
