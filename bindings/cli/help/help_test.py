#!/usr/bin/env python3
"""Help, suggestions, shared flags, and the generated reference: help_test.py --kubeproof PROGRAM."""

import argparse
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

REFERENCE = Path(__file__).resolve().parents[3] / "docs/reference"
REGENERATE = "./kubeproof help --markdown all --out docs/reference"
EXPERIMENT = """
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: units}
spec:
  steadyState: [{name: ready, path: /readyz}]
  faults: [{fault: kill, for: %s}]
  recoverWithin: %s
"""
TWO_FAULTS = """
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: two}
spec:
  steadyState: [{name: ready, path: /readyz}]
  faults: [{fault: kill, target: follower, for: 2s}, {fault: pause, target: follower, for: 2s}]
"""
DEPLOYMENT = """
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "web:1"}]}
"""


class Case(unittest.TestCase):
    program = ""

    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)

    def kubeproof(self, line, code=0):
        """Standard output, or standard error if the command is expected to fail."""
        environment = {**os.environ, "KUBECONFIG": str(self.directory / "no-kubeconfig")}
        ended = subprocess.run([self.program, *line.split()], cwd=self.directory, env=environment, capture_output=True,
                               text=True, timeout=240, check=False)
        self.assertEqual(ended.returncode, code, f"kubeproof {line}\n{ended.stdout}{ended.stderr}")
        return ended.stderr if code else ended.stdout


class Help(Case):
    def test_the_overview_fits_one_screen_and_hides_internal_commands(self):
        overview = self.kubeproof("--help")
        self.assertLessEqual(len(overview.splitlines()), 40)
        self.assertLessEqual(max(map(len, overview.splitlines())), 100)
        self.assertEqual(re.findall(r"(?m)^  (\w+)(?:  |$)", overview),
                         "conform upgrade chaos audit hunt history python envtest report up image doctor tool "
                         "completion version".split())
        self.assertEqual(self.kubeproof("-h"), overview)
        self.assertNotRegex(overview, r"(?m)^  test |\b(guard|child|enclosure|relay|stock-node|python-core)\b")
        self.assertEqual(self.kubeproof("help"), overview)

    def test_the_help_of_every_command_starts_with_examples(self):
        listed = self.kubeproof("help --all").split("\n\n")[0]
        names = re.findall(r"(?m)^  (\S+(?: \S+)*)(?:  |$)", listed)
        self.assertIn("chaos run", names)
        for name in names:
            with self.subTest(name):
                text = self.kubeproof(f"help {name}")
                self.assertEqual(text.splitlines()[2], "Examples:")
                if name != "python":  # the interpreter gets its flags
                    self.assertEqual(self.kubeproof(f"{name} --help"), text)

    def test_the_manual_page_has_nested_commands_and_their_flags(self):
        page = self.kubeproof("help --man")
        self.assertIn("\n.SS chaos audit\n", page)
        self.assertIn(r"\fB\-\-tolerate\fR DURATION", page)

    def test_the_reference_is_up_to_date(self):
        self.kubeproof("help --markdown all --out .")
        for name in ("commands.md", "faults.md", "experiment-keys.md"):
            is_current = (REFERENCE / name).read_bytes() == (self.directory / name).read_bytes()
            self.assertTrue(is_current, f"docs/reference/{name} is out of date; run: {REGENERATE}")


class Mistakes(Case):
    def test_an_error_says_what_to_write_instead(self):
        for line, advice in [
                ("confrom", 'unknown command "confrom"; did you mean "conform"?'),
                ("audit", "name a chart or manifests"),
                ("hunt store --soak stor", "kubeproof hunt store --soak: unexpected argument"),
                ("chaos rnu", 'did you mean "run"?'),
                ("help chaos rnu", 'did you mean "run"?'),
                ("image pul x", 'did you mean "pull"?'),
                ("hunt", "missing command; expected one of kubernetes, operator, store, etcd"),
                ("test", "run ./kubeproof test"),
                ("conform --kubeconfg x", "unknown flag --kubeconfg; did you mean --kubeconfig?"),
                ("conform --output x", "did you mean --out?"),
                ("history record --outptu x", "did you mean --out?"),
                ("history record --kubeconfig x", "use `kubeproof chaos run`"),
                ("chaos run x.yaml --output x", "apply `kubeproof chaos schedule` again"),
                ("chaos audit web.yaml", "use `kubeproof audit`"),
                ("audit deployment/web --kubeconfig x", "use `kubeproof chaos audit`"),
                ("chaos run -f x.yaml", "unknown flag -f; name the file without a flag"),
                ("chaos run node-los", 'did you mean "node-loss"?'),
                ("history record --duration 30", "--duration: 30 has no unit; write 30s"),
                ("chaos run pod-loss --backend simulator", "expected one of sim, process")]:
            with self.subTest(line):
                self.assertIn(advice, self.kubeproof(line, 2))

    def test_a_duration_without_a_unit_in_an_experiment(self):
        for durations, advice in [(("1s", "30"), "spec.recoverWithin: 30 has no unit; write 30s"),
                                  (('"5"', "30s"), "spec.faults[0].for: 5 has no unit; write 5s")]:
            (self.directory / "units.yaml").write_text(EXPERIMENT % durations)
            self.assertIn(advice, self.kubeproof("chaos plan units.yaml", 2))


class Names(Case):
    def test_a_run_is_stored_under_the_name_of_its_command(self) -> None:
        for line in "history record --duration 1s --nemesis none", "history check r/history.jsonl --model register":
            directory = "r" if "record" in line else "c"
            self.kubeproof(f"{line} --out {directory}")
            results = json.loads((self.directory / directory / "results.json").read_text())
            self.assertEqual(results["command"], f"kubeproof {line} --out {directory}")

    def test_version_and_completion_are_also_tools(self) -> None:
        for line in "version", "completion bash":
            self.assertEqual(self.kubeproof(f"tool {line}"), self.kubeproof(line))


class SharedFlags(Case):
    def write_inputs(self) -> None:
        (self.directory / "web.yaml").write_text(DEPLOYMENT)
        (self.directory / "two.yaml").write_text(TWO_FAULTS)
        (self.directory / "note.yaml").write_text("{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}")
        # The key b returns a value that was never written.
        events = [{"type": kind, "process": 0, "f": "read", "key": key, "value": value if kind == "ok" else None}
                  for key, value in (("a", 1), ("b", 2)) for kind in ("invoke", "ok")]
        writes = [{"type": kind, "process": 0, "f": "write", "key": key, "value": 1}
                  for key in "ab" for kind in ("invoke", "ok")]
        (self.directory / "keys.jsonl").write_text("".join(json.dumps(event) + "\n" for event in writes + events))

    def test_a_dry_run_shows_the_selection_and_writes_nothing(self) -> None:
        self.write_inputs()
        before = sorted(self.directory.iterdir())
        for line, shown, absent in [
                ("conform --backend sim --only config/secret/", "config/secret/", "apps/"),
                ("conform compare --kubeconfig a --with b --fields --only Job", "Job/", "Deployment/"),
                ("conform compare --kubernetes 1.33.4 --with 1.34.3 --seed 5 --only 0,2", "seed 5", "seeds"),
                ("upgrade --nodes 1", "step 1: ", "PASS"),
                ("upgrade --conform gc", "gc/", "PASS"),
                ("chaos run two.yaml --only pause", "pause", "kill"),
                ("chaos run pod-loss --conform gc", "gc/", "PASS"),
                ("audit web.yaml --only drain", "install, ready, drain", "rollout"),
                ("hunt kubernetes --only job", "  job", "scheduling"),
                ("hunt kubernetes --replay known", "would replay", "scenarios"),
                ("hunt operator --objects note.yaml --only crash -- touch started", "the faults crash,", "conflict"),
                ("hunt store --only traffic", "workload traffic", "reproducer"),
                ("hunt etcd --etcd ./absent --no-workloads", "reproducer", "workload traffic"),
                ("hunt store --soak --only pause", "pause", "kill"),
                ("history record --only kill --seeds 3", "faults: kill\n  seeds 1 to 3", "PASS"),
                ("history check keys.jsonl --model register --only b", "2 operations", "FAIL"),
                ("tool properties --only properties/wal/*", "properties/wal/", "properties/raft/"),
                ("tool explore raft --terms 1", "would explore", "distinct states")]:
            with self.subTest(line):
                command, dashes, program = line.partition(" -- ")
                text = self.kubeproof(f"{command} --dry-run{dashes}{program}")
                self.assertIn(shown, text)
                self.assertNotIn(absent, text)
                self.assertEqual(sorted(self.directory.iterdir()), before)

    def test_a_dry_run_in_json(self) -> None:
        self.write_inputs()
        for line, items in [("hunt store --only traffic", ["workload traffic"]),
                            ("audit web.yaml --only drain", ["web.yaml: install, ready, drain"])]:
            self.assertEqual(json.loads(self.kubeproof(f"{line} --dry-run -o json"))["items"], items)

    def test_only_narrows_a_run_and_is_one_of_its_limits(self) -> None:
        self.write_inputs()
        self.kubeproof("history check keys.jsonl --model register", 1)
        for line, limit in [("history check keys.jsonl --model register --only a", "--only selected the keys a"),
                            ("chaos run two.yaml --only pause", "--only selected pause")]:
            with self.subTest(line):
                self.kubeproof(f"{line} --out out")
                self.assertIn(limit, (self.directory / "out/results.json").read_text())
        result = json.loads((self.directory / "out/results.json").read_text())["results"][0]
        self.assertIn("--only pause", result["recipe"])

    def test_only_refuses_a_name_that_selects_nothing(self) -> None:
        self.write_inputs()
        for line, error in [("chaos run two.yaml --only drain", 'two has no fault "drain"'),
                            ("chaos run two.yaml --only=", "--only must not be empty"),
                            ("history check keys.jsonl --model register --only c", 'no operation has the key "c"'),
                            ("history check keys.jsonl --checker sequential --only a", "only with --model"),
                            ("history record --only kill --nemesis pause", "--nemesis cannot be used with --only"),
                            ("hunt store --soak --only drain", "expected kill, pause or power-cut"),
                            ("upgrade --only apiserver", "--from and --to")]:
            with self.subTest(line):
                self.assertIn(error, self.kubeproof(line, 2))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    known, rest = parser.parse_known_args()
    Case.program = os.path.abspath(known.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
