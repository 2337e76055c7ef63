"""Statements: the sentences of a document, each named by a hash."""

import collections
import hashlib
import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

ID_LENGTH = 10
# The end of a sentence, with its closing marks, if another sentence begins after it.
END = re.compile(r"""[.!?]["')\]*_]*\s+(?=["'(\[*_]*[A-Z`]|\d+ [a-z]|kube|etcd|cgroup|[a-z]+[A-Z])""")
ABBREVIATION = re.compile(r"(\b(e\.g|i\.e|eg|ie|vs|cf|aka|approx|ex|incl|Figure \d+)|^\s*\d+)$", re.IGNORECASE)
CODE = re.compile(r"`[^`]*`")


class Sentence(NamedTuple):
    section: str  # the anchor of a heading, or the name of a field
    line: int  # in the page's Markdown file; 0 for a field
    text: str


class Statement(NamedTuple):
    id: str
    section: str
    line: int
    text: str


def split(text: str) -> Iterator[tuple[int, str]]:
    """Yields each sentence of a paragraph on one line, after the number of line breaks before it."""
    masked = CODE.sub(lambda code: "`" * len(code[0]), text)
    ends = [end.end() for end in END.finditer(masked) if not ABBREVIATION.search(masked, 0, end.start())]
    for begin, end in zip([0, *ends], [*ends, len(text)]):
        sentence = text[begin:end]
        if re.search(r"[\w`]", sentence):
            yield text.count("\n", 0, end - len(sentence.lstrip())), " ".join(sentence.split())


def identified(named: Iterable[tuple[str, Sentence]]) -> list[Statement]:
    """Names each sentence by the hash of its scope and its words.

    The scope is a page or a field, because the same words can mean different things elsewhere. A sentence keeps its ID
    when it moves within its scope, or when only its code formatting changes. Later copies in one scope are numbered.
    """
    copies: collections.Counter[str] = collections.Counter()
    statements = []
    for scope, sentence in named:
        key = f"{scope}\n{sentence.text.replace('`', '')}"
        digest = hashlib.sha256(f"{key}\n{copies[key]}".encode()).hexdigest()
        copies[key] += 1
        statements.append(Statement(digest[:ID_LENGTH], *sentence))
    return statements
