#!/usr/bin/env python3
"""Checks that the relative links of all Markdown files lead to a file, and their anchors to a heading.

It also checks that links to files on GitHub name a release or a commit, because a branch moves.
"""
import re
import tempfile
import unittest
from collections import Counter
from pathlib import Path
from urllib.parse import unquote

from pages import ROOT, pages


def prose(page: Path) -> str:
    """The text of a page without its code blocks."""
    return re.sub(r"^ *```.*?^ *```", "", page.read_text(encoding="utf-8"), flags=re.S | re.M)


def anchors(page: Path) -> set[str]:
    """The anchors that GitHub gives the headings of a page, and those that the page sets in HTML."""
    text = prose(page)
    found = set(re.findall(r'<a (?:id|name)="([^"]+)"', text))
    seen: Counter[str] = Counter()
    for heading in re.findall(r"^#+ +(.*?) *$", text, re.M):
        label = re.sub(r"\[([^]]*)\]\([^)]*\)", r"\1", heading)
        name = re.sub(r"[^\w\- ]", "", label.lower()).replace(" ", "-")
        found.add(f"{name}-{seen[name]}" if seen[name] else name)
        seen[name] += 1
    return found


def links(page: Path) -> list[tuple[str, Path, str]]:
    """Each relative link and image of a page, with the path and the anchor that it leads to."""
    text = re.sub(r"``.*?``|`[^`]*`", "code", prose(page))
    found = []
    for link in re.findall(r"\]\(([^)\s]+)", text) + re.findall(r"^\[[^]]+\]: +(\S+)", text, re.M):
        if not re.match(r"[a-z]+:", link):
            path, _, anchor = unquote(link).partition("#")
            found.append((link, (page.parent / path).resolve() if path else page, anchor))
    return found


def broken_links(page: Path) -> list[str]:
    return [link for link, path, anchor in links(page)
            if not path.exists() or (anchor and (path.suffix != ".md" or anchor not in anchors(path)))]


def unpinned_links(text: str) -> list[str]:
    """The links to files and directories on GitHub whose revision is neither a version nor a commit."""
    return [link[0] for link in re.finditer(r"github\.com/[\w.-]+/[\w.-]+/(?:blob|tree|raw)/([\w.+-]+)", text)
            if not re.fullmatch(r"v?\d+\.\d+\.\d+|[0-9a-f]{40}", link[1])]


class LinksTest(unittest.TestCase):
    def test_no_link_is_broken(self) -> None:
        broken = [f"{page.relative_to(ROOT)}: {link}" for page in pages() for link in broken_links(page)]
        self.assertFalse(broken, "\n" + "\n".join(broken))

    def test_the_index_lists_every_page_of_the_manual(self) -> None:
        index = ROOT / "docs/README.md"
        listed = {index, *(path for _, path, _ in links(index))}
        self.assertEqual([page for page in pages() if index.parent in page.parents and page not in listed], [])

    def test_links_to_github_are_pinned(self) -> None:
        files = [*pages(), *ROOT.glob("conformance/catalogue/*.yaml"), *ROOT.glob("conformance/expected/*.yaml")]
        unpinned = [f"{file.relative_to(ROOT)}: {link}" for file in files
                    for link in unpinned_links(file.read_text(encoding="utf-8"))]
        self.assertFalse(unpinned, "\n" + "\n".join(unpinned))

    def test_links_to_branches_are_found(self) -> None:
        branches = ["github.com/a/b/" + end for end in ("blob/master", "tree/main", "blob/release-3.7")]
        pinned = ["github.com/a/b/" + end for end in ("blob/v1.37.3", "tree/1.26.7", "blob/" + "0a" * 20, "pull/1")]
        self.assertEqual(unpinned_links(" ".join(f"https://{link}/x" for link in branches + pinned)), branches)

    def test_missing_files_and_anchors_are_found(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            page = Path(directory, "page.md")
            page.write_text("# `up`, v1.2\n## Twice\n## Twice\n```sh\n# Comment [a](in-block.md)\n```\n"
                            "[a](#up-v12) [b](page.md#twice-1) [c](https://example.com) `[d](in-code.md)`\n"
                            "[two\nlines](gone.md) ![e](gone.png) [`f`](#comment) [g](page.md#twice-2)\n")
            self.assertEqual(broken_links(page), ["gone.md", "gone.png", "#comment", "page.md#twice-2"])


if __name__ == "__main__":
    unittest.main()
