#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Tests the flags that all judging commands share, and `report replay`, with one failure of each command."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.repository import ROOT
from harness.script import argument_parser

PROGRAM = ""
HISTORY = str(ROOT / "fixtures/testing/histories/stale-read.jsonl")
SOUND = ["conform", "--backend", "sim", "--id", "apps/replicaset/adopts-matching-orphan,api/object/create-answers-201"]
CONFORM = ["--mutant", "controllers-never-adopt", *SOUND]
# A test fails if it passes although this list expects it to fail.
STALE_LIST = [{"id": "apps/replicaset/adopts-matching-orphan", "target": "our cluster", "reason": "it is broken",
               "link": "https://example.com/1", "expires": "2999-12-31"}]
CHECK = ["history", "check", HISTORY, "--model", "register"]
SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
           "spec": {"selector": {"app": "shop"}, "ports": [{"port": 80}]}}
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "labels": {"app": "web"}},
       "spec": {"containers": [{"name": "web", "image": "web:1"}]}}
FAILING = {"conform": CONFORM, "history check": CHECK, "audit": ["audit", "shop.yaml"]}


class Findings(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        (self.directory / "shop.yaml").write_text(json.dumps(SERVICE) + "\n---\n" + json.dumps(POD))

    def kubeproof(self, code, *arguments):
        run = subprocess.run([PROGRAM, *arguments], cwd=self.directory, capture_output=True, text=True, timeout=120,
                             check=False)
        self.assertEqual(run.returncode, code, run.stdout + run.stderr)
        return run.stderr if code == 2 else run.stdout

    def failures_of(self, name, commands=FAILING):
        lines = self.kubeproof(1, *commands[name], "--out", name).splitlines()
        self.assertRegex(lines[-1], "^FAIL: .{1,114}$")
        findings = json.loads((self.directory / name / "results.json").read_text())["findings"]
        failures = [finding for finding in findings if finding["severity"] == "failure"]
        self.assertTrue(failures)
        return failures

    def test_one_file_accepts_the_findings_of_all_commands(self):
        (self.directory / "stale.yaml").write_text(json.dumps(STALE_LIST))
        commands = FAILING | {"conform": [*SOUND, "--expected-failures", "stale.yaml"]}
        rules = {name: {finding["rule"] for finding in self.failures_of(name, commands)} for name in commands}
        for name, command in commands.items():
            for accepted, code in ((set().union(*rules.values()), 0), (set().union(*rules.values()) - rules[name], 1)):
                with self.subTest(name, code=code):
                    entries = [{"finding": rule, "reason": "It is known."} for rule in accepted]
                    (self.directory / "accepted.yaml").write_text(json.dumps(entries))
                    self.assertEqual("It is known." in self.kubeproof(code, *command, "--accept", "accepted.yaml"),
                                     code == 0)

    def test_no_excuse_lets_a_run_with_a_mutant_pass(self):
        commands = {"conform": CONFORM,
                    "chaos": ["--mutant", "replicaset-ignores-deletions", "chaos", "run", "pod-loss"],
                    "properties": ["--mutant", "raft-commit-old-term", "tool", "properties", "--only",
                                   "properties/raft/figure-eight"]}
        for name, command in commands.items():
            with self.subTest(name):
                # An experiment goes on after an accepted failure, and then also misses its recovery.
                rules = {"no-recovery", *(finding["rule"] for finding in self.failures_of(name, commands))}
                entries = [{"finding": rule, "reason": "It is known."} for rule in rules]
                (self.directory / "accepted.yaml").write_text(json.dumps(entries))
                for excuse in ["--accept", "accepted.yaml"], ["--baseline", name]:
                    self.assertRegex(self.kubeproof(1, *command, *excuse).splitlines()[-1], "^FAIL: .*the mutant")

    def test_a_baseline_excuses_only_what_failed_in_it(self):
        (self.directory / "empty").mkdir()
        for name in "history check", "audit":  # conform/job_test.py has the baselines of conform
            command = FAILING[name]
            with self.subTest(name):
                self.failures_of(name)
                self.kubeproof(0, *command, "--baseline", name)
                self.kubeproof(1, *command, "--baseline", "empty")
                self.assertIn("would replace it", self.kubeproof(2, *command, "--baseline", name, "--out", name))

    def test_the_standard_output_has_only_json_or_sarif(self):
        for name, command in FAILING.items():
            with self.subTest(name):
                self.assertIsInstance(json.loads(self.kubeproof(1, *command, "-o", "json")), dict)
                results = json.loads(self.kubeproof(1, *command, "-o=sarif"))["runs"][0]["results"]
                self.assertEqual({result["ruleId"] for result in results if result["level"] == "error"},
                                 {finding["rule"] for finding in self.failures_of(name)})

    def test_a_replay_fails_again_and_keeps_the_report(self):
        for name in FAILING:
            with self.subTest(name):
                rule = self.failures_of(name)[0]["rule"]
                before = (self.directory / name / "results.json").read_text()
                self.assertIn(rule, self.kubeproof(1, "report", "replay", name).split("\n", 2)[2])
                self.assertEqual((self.directory / name / "results.json").read_text(), before)

    def test_a_report_with_the_commands_of_an_earlier_release_is_replayed(self):
        (self.directory / "history.jsonl").write_text(Path(HISTORY).read_text())
        for sample, line in (("audit", "audit shop.yaml --only drain"),
                             ("check", "history check history.jsonl --model register")):
            with self.subTest(sample):
                path = Path(__file__).with_name("earlier_release") / f"{sample}.json"
                self.assertIn(f"\nkubeproof {line}", self.kubeproof(1, "report", "replay", str(path)))

    def test_a_dry_run_needs_no_release_of_kubernetes(self):
        self.assertIn("install", self.kubeproof(0, *FAILING["audit"], "--kubernetes", "./missing", "--dry-run"))

    def test_a_plan_installs_no_release_of_kubernetes(self):
        with tempfile.TemporaryDirectory() as home:
            run = subprocess.run([PROGRAM, "chaos", "plan", "pod-loss", "--backend=process", "--kubernetes=1.35"],
                                 env={"PATH": home, "HOME": home, "KUBEPROOF_KUBERNETES_MIRROR": "off"},
                                 capture_output=True, text=True, timeout=60, check=False)
            self.assertEqual(run.returncode, 0, run.stderr)
            self.assertIn("the run would install it", run.stderr)
            self.assertEqual(list(Path(home).iterdir()), [])

    def test_a_dry_run_prints_json_and_leaves_nothing(self):
        home = self.directory / "home"
        home.mkdir()
        # Without a PATH, no installer can be found.
        environment = {"PATH": str(home), "HOME": str(home), "TMPDIR": str(home)}
        stock = ["--kubernetes", "1.35"]
        for command in (["conform", "--id", "api/object/create-answers-201", *stock],
                        ["chaos", "run", "pod-loss", "--backend", "process", *stock],
                        ["chaos", "run", "pod-loss", "--conform", "gc", "--backend", "process", *stock],
                        ["upgrade", "--to", "1.36", *stock], ["upgrade"], ["upgrade", "--conform", "gc"],
                        ["audit", "../shop.yaml", *stock], ["conform", "compare", "--with", "1.36", *stock],
                        ["hunt", "kubernetes", *stock], ["hunt", "store"], ["hunt", "store", "--soak"],
                        ["hunt", "operator", "--objects", "../shop.yaml", *stock, "--", "/bin/true"],
                        ["history", "record", "--workload", "kube-objects", "--backend", "process", *stock], CHECK):
            with self.subTest(command):
                end = command.index("--") if "--" in command else len(command)
                run = subprocess.run([PROGRAM, *command[:end], "--dry-run", "-o", "json", *command[end:]], cwd=home,
                                     env=environment, capture_output=True, text=True, timeout=60, check=False)
                self.assertEqual(run.returncode, 0, run.stderr)
                self.assertLessEqual({"action", "items"}, set(json.loads(run.stdout)))
                self.assertEqual(list(home.iterdir()), [])

    def test_the_plan_of_several_experiments_is_one_document(self):
        plan = json.loads(self.kubeproof(0, "chaos", "run", "pod-loss", "node-loss", "--dry-run", "-o", "json"))
        self.assertEqual([(each["name"], bool(each["faults"])) for each in plan["experiments"]],
                         [("pod-loss", True), ("node-loss", True)])

    def test_a_report_cannot_make_a_replay_start_another_program(self):
        self.failures_of("history check")
        path = self.directory / "history check/results.json"
        run = json.loads(path.read_text())
        for command in ("touch made", "kubeproof version; touch made", "kubeproof hunt operator -- touch made",
                        "kubeproof python -c 'open(\"made\", \"w\")'", "kubeproof up -- touch made"):
            with self.subTest(command):
                run["findings"][0]["replay"] = command
                path.write_text(json.dumps(run))
                self.assertIn("run it yourself", self.kubeproof(2, "report", "replay", str(path)))
                self.assertFalse((self.directory / "made").exists())

    def test_bad_values_are_usage_errors(self):
        (self.directory / "bad.yaml").write_text("- finding: a\n")
        (self.directory / "all.yaml").write_text("- {finding: '*', reason: r}\n")
        for flags, words in ((["--accept", "all.yaml"], "every finding"),
                             (["--accept", "missing.yaml"], "missing.yaml"), (["--accept", "bad.yaml"], "reason"),
                             (["--accept"], "needs a value"), (["-o", "xml"], "text, json or sarif")):
            with self.subTest(flags):
                self.assertIn(words, self.kubeproof(2, *CONFORM, *flags))


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = str(Path(options.kubeproof).resolve())
    unittest.main(argv=[sys.argv[0], *rest])
