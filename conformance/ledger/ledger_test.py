#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Tests the ledger's tool on a small website, and checks the ledger itself."""
import json
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.script import not_run

try:
    from pages import statements_of_page
except ImportError as error:
    not_run(str(error))

HERE = Path(__file__).resolve().parent
PAGE = """\
---
title: Kettles. Really.
---
<!-- overview -->
A {{< glossary_tooltip text="Kettle" term_id="kettle" >}} boils
water, e.g. Tap water. It stops at `spec.limit. Always` degrees.

## Safety {#safe}

{{< note >}}
An empty Kettle does not [start](/docs/start/).
{{< /note >}}

```yaml
kind: Kettle. No statement.
```

## Other `modes`

- The default is 2<sup>6</sup>.

| mode | effect |
|---|---|
| `Keep` | stays warm |

<table><tr><td>Off</td>
<td>cools &amp; waits</td></tr></table>
"""
OPENAPI = {"definitions": {
    "io.k8s.api.home.v1.Kettle": {"description": "A kettle.", "properties": {
        "limit": {"description": "It is required. More info: https://example.com/a\n\nValues:\n - `80`\n - `100`"},
        "mode": {"description": "It is required."}}},
    "io.k8s.api.home.v1beta1.Toaster": {"description": "A toaster."}}}


def ids(markdown, page="concepts/kettles"):
    return [statement.id for statement in statements_of_page(page, markdown)]


class Statements(unittest.TestCase):
    def test_each_sentence_has_its_section_and_line(self):
        self.assertEqual([statement[1:] for statement in statements_of_page("concepts/kettles", PAGE)], [
            ("", 5, "A Kettle boils water, e.g. Tap water."),
            ("", 6, "It stops at `spec.limit. Always` degrees."),
            ("safe", 11, "An empty Kettle does not start."),
            ("other-modes", 20, "The default is 2^6."),
            ("other-modes", 24, "`Keep` | stays warm"),
            ("other-modes", 26, "Off | cools & waits")])

    def test_an_id_depends_on_the_page_and_the_words_but_not_on_formatting(self):
        self.assertEqual(ids("It is `on`."), ids("# Other\n\n**It**\nis [on](/x)."))
        self.assertNotEqual(ids("It is on."), ids("It is off."))
        self.assertNotEqual(ids("It is on."), ids("It is on.", page="concepts/toasters"))
        self.assertEqual(len(set(ids("It is on. It is on."))), 2)

    def test_ids_never_change_because_tests_cite_them(self):
        self.assertEqual(ids("It is on."), ["d15aff2fc0"])


class Tool(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.root = Path(directory.name, "ledger")
        self.page = self.root / "content/en/docs/concepts/kettles/_index.md"
        self.page.parent.mkdir(parents=True)
        self.page.write_text(PAGE)
        (self.root / "content/en/docs/tutorial.md").write_text("It is not selected.")
        (self.root / "sources.yaml").write_text("pages: [concepts/*]")
        (self.root / "openapi.json").write_text(json.dumps(OPENAPI))
        self.tool(0, "update", "--documentation=.", "--openapi=openapi.json")
        self.entries = self.root / "statements/concepts/kettles.txt"

    def tool(self, code, *arguments):
        run = subprocess.run([sys.executable, "-B", HERE / "ledger.py", "--ledger=.", *arguments], cwd=self.root,
                             capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return run.stdout + run.stderr

    def label(self, *labels):
        for path in self.root.glob("statements/*/*.txt"):
            text = path.read_text()
            for label in labels if path == self.entries else ():
                text = text.replace(" new\n", f" {label}\n", 1)
            path.write_text(text.replace(" new\n", " open\n"))

    def test_the_ledger_has_the_selected_pages_and_stable_types_without_their_text(self):
        files = sorted(self.root.glob("statements/**/*.txt"))
        self.assertEqual([path.name for path in files], ["home-v1.txt", "kettles.txt"])
        self.assertNotRegex("".join(path.read_text() for path in files), "boils|required")
        shown = self.tool(0, "show", "api/*", "--openapi=openapi.json")
        self.assertEqual([line.partition("] ")[2] for line in shown.splitlines() if "]" in line],
                         ["A kettle.", "It is required.", "Values:", "- `80`", "- `100`", "It is required."])

    def test_check_passes_only_when_each_label_is_sound(self):
        self.assertIn("has no label yet", self.tool(1, "check"))
        first = ids(PAGE)[0]
        self.label("untestable advice", f"repeats {first}", "repeats 0123456789", "contradicted nothing")
        self.assertEqual([line.split(" ", 2)[2] for line in self.tool(1, "check").splitlines()[:-1]], [
            f"repeats {first}, whose label is 'untestable advice'", "repeats the unknown statement 0123456789",
            "names the unknown contradiction nothing"])

    def test_an_empty_ledger_does_not_pass(self):
        for path in self.root.glob("statements/*/*.txt"):
            path.write_text("")
        self.assertIn("has no statements", self.tool(2, "check"))

    def source(self, name, text):
        path = self.root.parent / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        return path

    def states(self):
        return re.findall(r"\[(\w+)", self.tool(0, "show", "concepts/*", "--documentation=."))

    def test_a_citation_must_name_a_testable_statement(self):
        first, second, third = ids(PAGE)[:3]
        self.label("open", f"repeats {first}", "untestable advice")
        model = self.source("properties/model.cc", f'Rule rule{{"words", "page", "{second} "}};\nParse("2147483647");')
        self.tool(0, "check")
        self.page.write_text(PAGE.replace("stops", "ends"))
        self.assertRegex(self.tool(1, "compare", "--documentation=."), f"- {second} .*model.cc:1")
        model.write_text(f'\n"{third} 0123456789"')
        self.assertEqual([line.partition("model.cc:")[2] for line in self.tool(1, "check").splitlines()[:-1]], [
            f"2: {third} is cited, but its label is 'untestable advice'", "2: 0123456789 is not in the ledger"])
        self.source("behaviours/a/b.cc", f'void Shared() {{\n  t.Cite("{first}");\n}}')
        self.assertIn("must stand in the body of a BEHAVIOUR", self.tool(2, "check"))

    def test_a_statement_is_asserted_only_with_a_real_pass_and_a_mutant(self):
        first, second, third, fourth = ids(PAGE)[:4]
        self.label()
        self.source("behaviours/a/b.cc", f'BEHAVIOUR("a/b/c") {{\n  t.Cite("{first} "\n  "{second}");\n}}')
        self.source("properties/model.cc", f'"{third} "')
        self.source("cases/a.yaml", json.dumps([{"id": "d/e/f", "steps": [], "contradicts": fourth,
                                                 "correction": "It is 32."}]))
        self.assertIn("run `ledger.py record`", self.tool(1, "check"))
        run = self.source("results.json", json.dumps({"results": [{"id": "properties/m/n", "statements": [third]}]}))
        mutants = self.source("mutants.json", json.dumps({"mutants": [
            {"name": "bug", "statements": {"a/b/c": [first], "properties/m/n": [third], "x/y/z": [second]}}]}))
        self.tool(0, "record", f"--run={run}", f"--mutants={mutants}")
        self.tool(0, "record")
        self.source("releases/confirmed.txt", "a/b/c 1.37.3\nproperties/m/n !1.37.3\n")
        self.assertEqual(self.states(), ["asserted", "unproven", "unconfirmed", "contradicted", "open", "open"])
        self.assertIn(f"concepts/kettles#other-modes {fourth}\n  correction: It is 32.", self.tool(0, "corrections"))

    def test_a_field_is_listed_unless_a_test_checks_it_on_the_bundled_cluster(self):
        self.label()
        limit, mode = re.findall(r"Kettle\.\w+\n(\w+)", (self.root / "statements/api/home-v1.txt").read_text())
        self.assertEqual(self.tool(0, "fields"),
                         "api/home-v1 Kettle.limit: no test\napi/home-v1 Kettle.mode: no test\n")
        self.source("cases/a.yaml", json.dumps([{"id": "d/e/f", "steps": [{"steps": [{"cites": limit}]}]},
                                                {"id": "d/e/g", "steps": [{"cites": mode}], "bundled": "is cold"}]))
        self.assertEqual(self.tool(0, "fields"), "api/home-v1 Kettle.mode: the bundled cluster is cold\n")

    def test_one_statement_that_the_bundled_cluster_breaks_puts_a_field_on_the_recorded_list(self):
        self.label()
        required, values = re.findall(r"^\w+", (self.root / "statements/api/home-v1.txt").read_text(), re.M)[1:3]
        cases = [{"id": "d/e/f", "steps": [{"cites": required}]}, {"id": "d/e/g", "steps": [{"cites": values}]}]
        self.source("cases/a.yaml", json.dumps(cases))
        self.tool(0, "record")
        self.assertNotIn("Kettle.limit", (self.root / "effects.txt").read_text())
        self.source("cases/a.yaml", json.dumps([cases[0], cases[1] | {"bundled": "ignores it"}]))
        self.assertIn("effects.txt is outdated", self.tool(1, "check"))
        self.tool(0, "record")
        self.assertIn("Kettle.limit: the bundled cluster ignores it", (self.root / "effects.txt").read_text())

    def test_lost_coverage_fails_until_it_is_accepted(self):
        first = ids(PAGE)[0]
        self.label()
        test = self.source("behaviours/a/b.cc", f'BEHAVIOUR("a/b/c") {{\n  t.Cite("{first}");\n}}')
        self.tool(0, "record")
        self.tool(0, "check")
        test.unlink()
        for command in "record", "check":
            self.assertIn(f"{first} is no longer checked by a/b/c", self.tool(1, command))
        self.tool(0, "record", "--accept-losses")
        self.tool(0, "check")

    def test_compare_lists_what_is_new_changed_and_gone(self):
        self.assertEqual(self.tool(0, "compare", "--documentation=."), "0 new, 0 changed, 0 gone\n")
        newer = PAGE.replace("does not [start]", "may [start]").replace("| `Keep` | stays warm |", "")
        self.page.write_text(newer.replace("<!-- overview -->", "Kettles are new.\n"))
        lines = self.tool(1, "compare", "--documentation=.").splitlines()
        self.assertEqual([line for line in lines if not line.startswith(" ")], [
            "new: concepts/kettles", "changed: concepts/kettles#safe", "gone: concepts/kettles#other-modes",
            "1 new, 1 changed, 1 gone"])

    def test_update_keeps_the_labels_that_still_hold(self):
        self.label("open", f"repeats {ids(PAGE)[0]}", "untestable advice")
        fields = (self.root / "statements/api/home-v1.txt").read_text()
        self.page.write_text("\n" + PAGE.partition("-->")[2].replace("boils", "heats"))
        self.assertIn("2 statements need a label", self.tool(0, "update", "--documentation=."))
        labels = [line.split(" ", 2)[2] for line in self.entries.read_text().splitlines() if line[0] != "#"]
        self.assertEqual(labels, ["new", "new", "untestable advice", "open", "open", "open"])
        self.assertEqual((self.root / "statements/api/home-v1.txt").read_text(), fields)

    def test_a_file_from_windows_has_the_same_statements(self):
        self.page.write_bytes(b"\xef\xbb\xbf" + PAGE.replace("\n", "\r\n").encode())
        self.entries.write_bytes(b"\xef\xbb\xbf" + self.entries.read_bytes().replace(b"\n", b"\r\n"))
        self.tool(0, "compare", "--documentation=.")

    def test_bad_input_loses_nothing(self):
        before = self.entries.read_text()
        self.assertIn("is not a checkout", self.tool(2, "update", "--documentation=content"))
        self.assertIn("is not the JSON", self.tool(2, "update", "--openapi=sources.yaml"))
        self.assertIn("no page matches", self.tool(2, "status", "toasters"))
        self.page.unlink()
        self.assertIn("has none of the ledger's pages", self.tool(2, "update", "--documentation=."))
        self.assertEqual(self.entries.read_text(), before)
        self.label("untestable somehow")
        self.assertIn("kettles.txt:1: expected an ID", self.tool(2, "status"))


class Ledger(unittest.TestCase):
    def test_every_statement_has_a_sound_label(self):
        run = subprocess.run([sys.executable, "-B", HERE / "ledger.py", "check"], capture_output=True, text=True,
                             timeout=120, check=False)
        self.assertEqual(run.returncode, 0, run.stdout + run.stderr)
        self.assertRegex(run.stdout, r"^\d{5} statements")


if __name__ == "__main__":
    unittest.main()
