"""The statements of the pages of kubernetes.io, from a checkout of the website's Markdown."""

import fnmatch
import html
import re
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple

from markdown_it import MarkdownIt
from markdown_it.token import Token
from sentences import Sentence, Statement, identified, split

SHORTCODE = re.compile(r"\{\{[<%]\s*(/?\s*[\w-]+)(.*?)[>%]\}\}", re.DOTALL)
INLINE_CODE = re.compile(r"\{\{<\s*highlight\b[^>]*hl_inline[^>]*>\}\}(.*?)\{\{<\s*/highlight\s*>\}\}", re.DOTALL)
WITHOUT_PROSE = re.compile(
    r"\A---\n.*?\n---\n|<!--.*?-->|<(style|script)\b.*?</\1>"
    r"|\{\{[<%]\s*(highlight|mermaid|comment)\b.*?/\s*\2\s*[>%]\}\}"
    r"|\{\{[<%]\s*tab\b[^}]*codelang.*?/\s*tab\s*[>%]\}\}", re.DOTALL)
# These stand within a sentence, and the site replaces them with a value that changes with each release.
VALUES = {"skew": "VERSION", "param": "VERSION", "relref": "link", "ref": "link"}
HTML_TAG = re.compile(r"<[^>]*>")
HTML_BLOCK_END = re.compile(r"</(?:tr|p|li|caption|dd|div|h\d)>", re.IGNORECASE)
# The kinds of blocks that have statements. A row of a table counts as one paragraph.
PROSE = ("paragraph", "item", "row")


class Block(NamedTuple):
    kind: str  # one of PROSE, "code", or the tag of a heading
    section: str
    line: int
    text: str
    depth: int = 0  # the number of lists around it


def _expanded(shortcode: re.Match[str]) -> str:
    name, text = shortcode[1], shortcode[2]
    arguments: dict[str, str] = dict(re.findall(r'([\w-]+)="([^"]*)"', text))
    words = VALUES.get(name, "")
    if name == "glossary_tooltip":
        words = arguments.get("text", arguments.get("term_id", ""))
    elif name == "api-reference":
        words = arguments.get("text") or arguments.get("page", "").rpartition("/")[2]
    elif name == "heading":
        words = text.strip(' "')
    return words + _line_breaks(shortcode[0].replace(words, "") if "\n" in words else shortcode[0])


def _line_breaks(text: str) -> str:
    return "\n" * text.count("\n")


def _blanked(pattern: re.Pattern[str], text: str) -> str:
    """Removes each match, but keeps its line breaks."""
    return pattern.sub(lambda match: _line_breaks(match[0]), text)


def _plain(inline: Token) -> str:
    parts = []
    for child in inline.children or []:
        if child.type == "text":
            parts.append(child.content)
        elif child.type == "code_inline":
            parts.append(f"`{child.content}`")
        elif child.type in ("softbreak", "hardbreak"):
            parts.append("\n")
        elif child.type == "html_inline":
            parts.append("^" if child.content == "<sup>" else " " if child.content.startswith("<br") else "")
    return "".join(parts)


def _anchor(heading: str) -> str:
    explicit = re.search(r"\{#([^}\s]+)\s*\}", heading)
    return explicit[1] if explicit else re.sub(r"[^\w\- ]", "", heading.lower()).strip().replace(" ", "-")


def _html_paragraphs(block: str) -> Iterator[tuple[int, str]]:
    line = 0
    for part in HTML_BLOCK_END.split(block):
        cells = re.sub(r"</t[dh]>(?=\s*<t[dh])", " | ", re.sub(r"</?code>", "`", part))
        yield line, html.unescape(_blanked(HTML_TAG, cells))
        line += part.count("\n")


def blocks(markdown: str) -> Iterator[Block]:
    markdown = INLINE_CODE.sub(lambda code: f"`{code[1]}`", markdown)
    prose = SHORTCODE.sub(_expanded, _blanked(WITHOUT_PROSE, markdown))
    tokens = MarkdownIt("commonmark").enable("table").parse(prose)
    section, line, depth, paragraph = "", 0, 0, "paragraph"
    cells: list[str] = []
    for before, token in zip([None, *tokens], tokens):
        line = token.map[0] + 1 if token.map else line
        parent = before.type if before and token.type == "inline" else ""
        if token.tag == "li":
            depth, paragraph = depth + token.nesting, "item" if token.nesting > 0 else "paragraph"
        elif before and parent == "heading_open":
            section = _anchor(_plain(token))
            yield Block(before.tag, section, line, _plain(token))
        elif parent == "paragraph_open":
            yield Block(paragraph, section, line, _plain(token), depth)
            paragraph = "paragraph"
        elif parent == "td_open":
            cells.append(_plain(token))
        elif token.type == "tr_close":
            yield Block("row", section, line, " | ".join(cells), depth)
            cells = []
        elif token.type == "html_block":
            yield from (Block("row", section, line + below, text, depth)
                        for below, text in _html_paragraphs(token.content))
        elif token.type in ("fence", "code_block"):
            yield Block("code", section, line, token.content, depth)


def statements_of_page(name: str, markdown: str) -> list[Statement]:
    return identified((name, Sentence(block.section, block.line + below, text))
                      for block in blocks(markdown) if block.kind in PROSE for below, text in split(block.text))


def page_files(website: Path, patterns: list[str]) -> dict[str, Path]:
    """Returns the file of each page that matches a pattern, by its path below https://kubernetes.io/docs/."""
    root = website / "content/en/docs"
    if not root.is_dir():
        raise ValueError(f"{website} is not a checkout of the website, because it has no directory content/en/docs")
    files = {re.sub(r"(/_?index)?\.md$", "", path.relative_to(root).as_posix()): path
             for path in sorted(root.rglob("*.md"))}
    return {name: files[name] for name in files if any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)}


def read_markdown(path: Path) -> str:
    try:
        return path.read_text(encoding="utf-8-sig")
    except UnicodeDecodeError as error:
        raise ValueError(f"{path} is not in UTF-8") from error


def read_pages(website: Path, patterns: list[str]) -> dict[str, list[Statement]]:
    files = page_files(website, patterns)
    pages = {name: statements_of_page(name, read_markdown(path)) for name, path in files.items()}
    return {name: statements for name, statements in pages.items() if statements}
