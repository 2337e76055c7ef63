"""The redaction of the text that pytest itself writes about a test, in the terminal and in its JUnit file."""

from __future__ import annotations

import re
from typing import Any

import _kubeproof

_WORD = re.compile(r"""[^\s'"()]+""")


def redact_report(report: Any) -> None:
    """Redacts the traceback, with its arguments and variables, and the captured output."""
    report.longrepr = _redacted_parts(report.longrepr)
    report.sections = [(title, _kubeproof.redacted(text)) for title, text in report.sections]


def redacted_failure(text: str) -> str:
    """Also drops each word that pytest has shortened, because the redaction cannot recognize its two ends."""
    def is_cut(word: str) -> bool:
        return "..." in word and word.strip(".,[]{}") not in ("", "Full")  # text of: pytest, "...Full output truncated"

    return _WORD.sub(lambda word: "..." if is_cut(word[0]) else word[0], _kubeproof.redacted(text))


def _redacted_parts(part: Any) -> Any:
    """Keeps the structure, which pytest and other plugins read."""
    if isinstance(part, str):
        return redacted_failure(part)
    if type(part) in (list, tuple):
        return type(part)(map(_redacted_parts, part))
    if hasattr(part, "toterminal"):
        vars(part).update({name: _redacted_parts(value) for name, value in vars(part).items()
                           if name not in ("style", "path")})
    return part
