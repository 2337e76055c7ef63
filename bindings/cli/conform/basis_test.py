#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Tests the basis of behaviours as a user sees it: in selections, in the reports of a failure, and in the README."""
import json
import re
import subprocess
import tempfile
import unittest
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

from harness.repository import ROOT
from harness.script import argument_parser

PROGRAM = ""
# The mutant controllers-never-adopt fails both.
DOCUMENTED = "apps/replicaset/adopts-matching-orphan"
IMPLEMENTED = "apps/workload/adoption-and-release-keep-other-owners"
# It rests on the implementation, but has assertions that cite the documentation.
MIXED = "apps/deployment/orders-its-history-by-revision-after-rollbacks"


class Basis(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)

    def kubeproof(self, code, *arguments):
        run = subprocess.run([PROGRAM, *arguments], cwd=self.directory, capture_output=True, text=True, timeout=120,
                             check=False)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return run.stderr if code == 2 else run.stdout

    def bases(self, *arguments):
        rows = json.loads(self.kubeproof(0, "conform", "list", "-o", "json", *arguments))["behaviours"]
        return {row["id"]: row["basis"] for row in rows}

    def test_both_commands_select_by_basis(self):
        everything = self.bases()
        citations = Path(ROOT, "conformance/ledger/citations.txt").read_text(encoding="utf-8").splitlines()
        citing = {words[0] for words in map(str.split, citations) if words[1] != "!"}
        for names, included in (("documentation", {"documentation", "api-reference"}),
                                ("api-reference", {"api-reference"}),
                                ("implementation,roadmap", {"implementation", "roadmap"})):
            selected = self.bases("--basis", names)
            self.assertGreaterEqual(set(selected.values()), included)
            self.assertEqual(selected, {name: basis for name, basis in everything.items()
                                        if basis in included or (names == "documentation" and name in citing)})
            listed = self.kubeproof(0, "conform", "--list", "--basis", names)
            self.assertEqual([line.split()[1] for line in listed.splitlines()], list(selected))

    def test_a_wrong_selection_is_refused(self):
        for command in ["conform"], ["conform", "list"]:
            self.assertIn("unknown basis 'docs'; expected one of documentation, ",
                          self.kubeproof(2, *command, "--basis", "docs"))
        self.assertIn("no behaviour is selected",
                      self.kubeproof(2, "conform", "--basis", "documentation", "--id", IMPLEMENTED))
        self.assertIn("cannot be used with", self.kubeproof(2, "conform", "list", "--basis", "roadmap", "--official"))

    def test_every_report_of_a_failure_has_its_basis(self):
        output = self.kubeproof(1, "--mutant", "controllers-never-adopt", "conform", "--backend", "sim",
                                "--id", f"{DOCUMENTED},{IMPLEMENTED}", "--out", "run")
        run = self.directory / "run"
        expected = ["basis: api-reference; ReplicaSetSpec.selector",
                    "basis: implementation only; no cited documentation promises all of this behaviour"]
        for text in output, (run / "summary.md").read_text():
            self.assertEqual(re.findall(r"basis: .*", text), expected)
        failures = ElementTree.parse(run / "junit.xml").iter("failure")
        self.assertEqual([failure.get("message").splitlines()[-1] for failure in failures], expected)
        notes = json.loads((run / "results.json").read_text())["behaviours"]
        self.assertEqual([note["basis"] for note in notes], ["documentation", "implementation"])

    def test_an_uncited_assertion_does_not_fail_a_check_of_the_documentation(self):
        def outcome(*flags):
            self.kubeproof(1, "--mutant", "paused-deployment-keeps-history", "conform", "--backend", "sim",
                           "--id", MIXED, "--out", "run", *flags)
            return json.loads((self.directory / "run/results.json").read_text())["results"][0]["outcome"]
        self.assertEqual([outcome(), outcome("--basis", "documentation")], ["fail", "inconclusive"])

    def test_results_without_a_basis_still_open(self):
        self.kubeproof(1, "--mutant", "controllers-never-adopt", "conform", "--backend", "sim", "--id", DOCUMENTED,
                       "--out", "old")
        file = self.directory / "old/results.json"
        results = json.loads(file.read_text())
        del results["behaviours"][0]["basis"]
        file.write_text(json.dumps(results))
        self.assertEqual(self.kubeproof(0, "conform", "--list", "--rerun-failed=old").split(), ["must", DOCUMENTED])

    def test_the_readme_has_the_numbers_of_the_catalogue(self):
        bases = self.bases()
        count = Counter(bases.values())
        readme = " ".join(Path(ROOT, "README.md").read_text(encoding="utf-8").split())
        sentence = (f"The catalogue has {len(bases):,} behaviours: {count['documentation']:,} rest on documentation, "
                    f"{count['api-reference']:,} on the API reference, {count['implementation']:,} only on the "
                    f"implementation, and {count['roadmap']:,} only on this project's roadmap")
        self.assertTrue(sentence in readme, "README.md must say: " + sentence)


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = str(Path(options.kubeproof).resolve())
    unittest.main(argv=[__file__, *rest])
