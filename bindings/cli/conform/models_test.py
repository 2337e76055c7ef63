#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Tests the flags of conform that concern the models."""
import json
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness.script import argument_parser

PROGRAM = ""
SELECTORS = "properties/api/label-selectors"
CONTRADICTED = "properties/rbac/aggregation"


class Models(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.out = Path(directory.name, "run")

    def conform(self, code, *arguments):
        run = subprocess.run([PROGRAM, "conform", "--backend=sim", f"--out={self.out}", *arguments],
                             cwd=self.out.parent, capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return json.loads((self.out / "results.json").read_text())

    def test_for_adds_whole_seeds_until_its_time_is_over(self):
        run = self.conform(0, "--id", f"{SELECTORS},{CONTRADICTED}", "--seed=5", "--for=2s")
        self.assertGreaterEqual(run["duration_ms"], 2000)
        seeds = range(5, 5 + len(run["results"]) // 2)
        self.assertCountEqual([(each["id"], int(each["seed"])) for each in run["results"]],
                              [(name, seed) for name in (SELECTORS, CONTRADICTED) for seed in seeds])

    def test_for_never_cuts_the_first_seed_short(self):
        run = self.conform(0, "--id", SELECTORS, "--for=1ms")
        self.assertEqual([(each["seed"], each["outcome"]) for each in run["results"]], [("1", "pass")])

    def test_a_known_contradiction_is_counted(self):
        result, = self.conform(0, "--id", CONTRADICTED)["results"]
        self.assertEqual(list(result["exploration"]["contradictions"]), ["aggregation-keeps-manual-rules"])

    def test_strict_fails_on_it_and_saves_its_counterexample(self):
        result, = self.conform(1, "--id", CONTRADICTED, "--strict")["results"]
        self.assertEqual(result["outcome"], "fail")
        counterexample, = self.out.glob("counterexample-*.yaml")
        self.assertIn("aggregationRule", counterexample.read_text())
        self.assertIn("--strict", result["recipe"])


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = str(Path(options.kubeproof).resolve())
    unittest.main(argv=[__file__, *rest])
