"""The code blocks of docs/python.md.

A Python block is an excerpt if the paragraph before it says "excerpt of [NAME](PATH)". All others form one test module.
"""

import re
from pathlib import Path

GUIDE = Path(__file__).resolve().parents[3] / "docs/python.md"


def _blocks(language: str) -> list[tuple[str, str]]:
    """Returns the path that each block is an excerpt of, or "", and its code."""
    text = GUIDE.read_text(encoding="utf-8")
    found = []
    for block in re.finditer(rf"^```{language}\n(.*?)^```", text, re.S | re.M):
        paragraph = text[:block.start()].rstrip().rpartition("\n\n")[2]
        source = re.search(r"excerpt of\s\[[^]]+\]\(([^)]+)\)", paragraph)
        found.append((source[1] if source else "", block[1]))
    return found


def excerpts() -> list[tuple[Path, str]]:
    """Returns each excerpt with its file. A line "..." stands for omitted lines."""
    return [(GUIDE.parent / source, code) for source, code in _blocks("python") if source]


def write_module(directory: Path) -> Path:
    """Writes the test module and its manifest into a directory, and returns the path of the module."""
    (directory / "web.yaml").write_text(_blocks("yaml")[0][1], encoding="utf-8")
    module = directory / "test_web.py"
    module.write_text("\n\n".join(code for source, code in _blocks("python") if not source), encoding="utf-8")
    return module
