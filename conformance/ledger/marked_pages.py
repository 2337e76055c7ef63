"""Writes the documentation as HTML, with the result of a run at each statement, for `kubeproof report pages`."""

import collections
import html
import os
import re
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path
from typing import Any, NamedTuple

from fields import read_fields
from pages import PROSE, blocks, page_files, read_markdown, statements_of_page
from sentences import Statement, split

# The class in the style sheets and the words for each standing of reports/documentation.h, and for two others.
STANDINGS = {"fails": ("fail", "fails"),
             "contradicted": ("expected-failure", "is known not to hold"),
             "holds": ("pass", "holds"),
             "unproven": ("unproven", "passed an unproven check"),
             "not-applicable": ("not-applicable", "does not apply"),
             "not-run": ("skipped", "was not checked"),
             "no-test": ("inconclusive", "has no test"),
             "unknown": ("changed", "is not in the tests' version of the text")}
GENERATOR = '<meta name="generator" content="kubeproof report pages">'
CREDIT = "The text is by the Kubernetes authors, under CC BY 4.0. Its links and figures are left out."


class Page(NamedTuple):
    name: str
    body: str
    counts: collections.Counter[str]


class Marker:
    """Marks the statements of one page, and counts them."""

    def __init__(self, data: dict[str, Any], name: str) -> None:
        self.results = data["statements"]
        self.report = os.path.relpath(data["report"], Path(data["out"], name).resolve().parent)
        self.has_report = Path(data["report"]).is_file()
        self.counts: collections.Counter[str] = collections.Counter()

    def marked(self, statements: Iterable[Statement]) -> str:
        return " ".join(map(self._marked, statements))

    def _marked(self, statement: Statement) -> str:
        text = re.sub(r"`([^`]+)`", r"<code>\1</code>", html.escape(statement.text))
        standing, detail = self.results.get(statement.id, ("unknown", ""))
        if standing == "untestable":
            return f'<span title="not testable: {html.escape(detail)}">{text}</span>'
        self.counts[standing] += 1
        style, words = STANDINGS[standing]
        title = html.escape(f"This statement {words}." + (f" Its test is {detail}." if detail else ""))
        link = f' href="{html.escape(self.report)}#{html.escape(detail)}"' if detail and self.has_report else ""
        return f'<a class="statement {style}" id="{statement.id}" title="{title}"{link}>{text}</a>'


def _page_of_markdown(data: dict[str, Any], name: str, markdown: str) -> Page:
    marker = Marker(data, name)
    statements = iter(statements_of_page(name, markdown))
    parts = []
    for block in blocks(markdown):
        indent = f' style="margin-left: {1.5 * block.depth}em"' if block.depth else ""
        if block.kind in PROSE:
            sentences = marker.marked([next(statements) for _ in split(block.text)])
            parts.append(f'<p class="{block.kind}"{indent}>{sentences}</p>' if sentences else "")
        elif block.kind == "code":
            parts.append(f"<pre{indent}>{html.escape(block.text)}</pre>")
        else:
            title = re.sub(r"\{#.*\}|`", "", block.text)
            parts.append(f'<{block.kind} id="{html.escape(block.section)}">{html.escape(title)}</{block.kind}>')
    return Page(name, "\n".join(parts), marker.counts)


def _page_of_fields(data: dict[str, Any], name: str, statements: list[Statement]) -> Page:
    marker = Marker(data, name)
    sections = collections.defaultdict(list)
    for statement in statements:
        sections[statement.section].append(statement)
    parts = []
    for section, listed in sections.items():
        tag, title = "h4" if "." in section else "h2", html.escape(section)
        parts.append(f'<{tag} id="{title}">{title}</{tag}><p>{marker.marked(listed)}</p>')
    return Page(name, "\n".join(parts), marker.counts)


def _pages(data: dict[str, Any]) -> Iterator[Page]:
    if data["documentation"]:
        for name, path in page_files(Path(data["documentation"]), data["pages"]).items():
            yield _page_of_markdown(data, name, read_markdown(path))
    if data["openapi"]:
        groups = {name.rpartition("/")[0] for name in data["pages"]}
        for name, statements in read_fields(Path(data["openapi"])).items():
            if name in groups:
                yield _page_of_fields(data, name, statements)


def _bar(counts: collections.Counter[str]) -> str:
    parts = (f'<i class="{style}" style="flex: {counts[name]}" title="{words}: {counts[name]}"></i>'
             for name, (style, words) in STANDINGS.items() if counts[name])
    return f'<div class="bar">{"".join(parts)}</div>'


def _document(data: dict[str, Any], page: Page, title: str, lead: str) -> str:
    home = "../" * page.name.count("/")
    legend = "".join(f'<span class="statement {style}">{words}: <b>{page.counts[name]}</b></span>'
                     for name, (style, words) in STANDINGS.items() if page.counts[name])
    mutant = html.escape(data["mutant"])
    stamp = f'<div class="stamp">The deliberate bug {mutant} was enabled.</div>' if mutant else ""
    return (f'<!doctype html>\n<html lang="en"><head>{GENERATOR}<meta charset="utf-8">'
            f'<meta name="viewport" content="width=device-width, initial-scale=1"><title>{html.escape(title)}</title>'
            f'<style>{data["files"]["page.css"]}{data["files"]["marked.css"]}</style></head><body><main>'
            f'<header class="top"><a class="brand" href="{home}index.html">kubeproof</a>'
            f'<span class="muted">{html.escape(data["server"])}</span></header>'
            f'<section class="verdict {"fail" if page.counts["fails"] else "changed"}">{stamp}'
            f'<h1>{html.escape(title)}</h1><p class="lead">{html.escape(lead)}</p>{_bar(page.counts)}'
            f'<div class="legend">{legend}</div></section><article>{page.body}</article>'
            f'<footer>{CREDIT}</footer></main></body></html>\n')


def _index(pages: list[Page]) -> Page:
    groups = collections.defaultdict(list)
    for page in pages:
        parts = page.name.split("/")
        groups["" if page.counts["fails"] else "/".join(parts[:min(2, len(parts) - 1)])].append(page)
    lines = []
    for group, listed in sorted(groups.items()):
        lines.append(f"<h2>{html.escape(group or 'Pages with failures')}</h2>")
        for name, _, counts in listed:
            words = f"{counts['fails']} failed" if counts["fails"] else f"{counts['holds']} of {counts.total()} hold"
            lines.append(f'<div class="page"><a href="{html.escape(name)}.html">'
                         f'{html.escape(name.removeprefix(group + "/"))}</a>{_bar(counts)}<em>{words}</em></div>')
    return Page("index", "\n".join(lines), sum((page.counts for page in pages), collections.Counter()))


def _write(data: dict[str, Any]) -> None:
    pages = list(_pages(data))
    if not pages:
        raise ValueError("the given text has none of the pages that the tests cite")
    lead = "Unmarked sentences are not testable. Select a marked one to see its test."
    texts = {page.name: _document(data, page, page.name, lead) for page in pages}
    index = _index(pages)
    texts["index"] = _document(data, index, "The documentation of Kubernetes, as this cluster keeps it",
                               "A statement that several pages repeat is counted on each of them.")
    paths = {Path(data["out"], name + ".html"): text for name, text in texts.items()}
    for path in paths:
        if path.exists() and GENERATOR.encode() not in path.read_bytes():
            raise ValueError(f"{path} was not written by this command; choose another directory with --out")
    for path, text in paths.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    print(f"documentation: {data['summary']}")
    if index.counts["unknown"]:
        print(f"{index.counts['unknown']} sentences of your text are not in the version that the tests cite")
    print(f"report: {Path(data['out'], 'index.html')}")


def main(data: dict[str, Any]) -> int:
    try:
        _write(data)
    except (ValueError, OSError) as error:
        print(f"kubeproof report pages: {error}", file=sys.stderr)
        return 2
    return 0
