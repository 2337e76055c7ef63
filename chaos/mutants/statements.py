"""Finds the few statements of a C++ function that must be copied to hold a change, without compiling them.

All texts here have their comments and literals blanked (cpp_text.without_noise).
"""

import re
from collections.abc import Callable, Iterator
from typing import NamedTuple

BRACKET = re.compile(r"[][(){};]")
# These statements end with a block, unless their body is a single statement.
CONTROL = re.compile(r"\s*(?:\{|(?:if|for|while|switch|try|else|catch)\b)")
CONTINUED = re.compile(r"\s*(?:else|catch)\b")
# A statement that certainly declares no name: it starts with a keyword, or is a call or an assignment.
DECLARES_NOTHING = re.compile(
    r"\s*(?:\{|\+\+|--|\(void\)|(?:if|for|while|switch|try|return|break|continue|throw)\b"
    r"|(?!auto\b|const\b)[\w:]+(?:\.|->|\(|\[|\s*[-+|*]?=\s))")
# Statements that cannot be put into a block of their own.
LABEL = re.compile(r"\s*(?:case|default)\b")
NO_BLOCK = re.compile(r"\b(?:struct|class|union|enum|requires)\b[^;{}]*$")


class Span(NamedTuple):
    begin: int
    end: int


def split(text: str, block: Span) -> list[Span]:
    """The statements of a block, each with the blanks before it. There are none if it is not a list of statements."""
    found: list[Span] = []
    start, depth = block.begin, 0
    opened = start
    for match in BRACKET.finditer(text, block.begin, block.end):
        bracket = match[0]
        if bracket == "{" and depth == 0:
            opened = match.start()
        depth += (bracket in "([{") - (bracket in ")]}")
        if depth < 0:
            return []
        if depth > 0 or CONTINUED.match(text, match.end(), block.end):
            continue
        if bracket == ";" or (bracket == "}" and _ends_statement(text[start:opened + 1])):
            found.append(Span(start, match.end()))
            start = match.end()
    return [] if text[start:block.end].strip() else found


def _ends_statement(head: str) -> bool:
    """Whether the brace at the end of `head` opens the body of a statement, and not an initializer or a lambda."""
    flat = head
    while (shorter := re.sub(r"\([^()]*\)|\{[^{}]*\}", " ", flat)) != flat:
        flat = shorter
    return bool(CONTROL.match(head)) and set(flat[:-1].split(";")[-1].split()) <= {
        "if", "constexpr", "for", "while", "switch", "try", "else", "catch"}


def _blocks_around(text: str, body: Span, change: Span) -> Iterator[Span]:
    """The contents of the braces around a change, from the innermost to the function's body."""
    opened: list[int] = []
    for match in re.compile(r"[{}]").finditer(text, body.begin, body.end):
        if match[0] == "{":
            opened.append(match.end())
        elif (begin := opened.pop()) <= change.begin and change.end <= match.start():
            if not NO_BLOCK.search(text, body.begin, begin - 1):
                yield Span(begin, match.start())
    yield body


def _is_self_contained(text: str) -> bool:
    """Whether the text consists of whole statements, of which none declares a name for those after it."""
    statements = split(text, Span(0, len(text)))
    return not text.strip() or (bool(statements) and all(DECLARES_NOTHING.match(text, *one) for one in statements))


def to_copy(text: str, body: Span, change: Span, changed: Callable[[Span], str]) -> Span:
    """The statement that holds a change. If later statements may depend on it, they are included up to the end of their
    block. So two results are either nested or apart. `changed` gives the text of a span after the change."""
    for block in _blocks_around(text, body, change):
        statements = split(text, block)
        is_initializer = all(text[one.begin:one.end].lstrip().startswith("{") for one in statements)
        if is_initializer or any(LABEL.match(text, *one) for one in statements):
            continue
        first = next((one for one in statements if change.begin <= one.end), statements[-1])
        if change.end <= first.end and DECLARES_NOTHING.match(text, *first) and _is_self_contained(changed(first)):
            return first
        rest = Span(first.begin, block.end)
        after = changed(rest)
        if not CONTINUED.match(after) and (not after.strip() or split(after, Span(0, len(after)))):
            return rest
    return body
