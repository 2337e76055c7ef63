#!/usr/bin/env python3
"""The replay command of a run is the same in the terminal and in all report files, and works when a shell runs it.
Names that users choose remain text.

    replay_test.py --kubeproof PROGRAM
"""

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.dont_write_bytecode = True
from sample_experiment import experiment, write  # noqa: E402

PROGRAM = ""
SAMPLES = Path(__file__).resolve().parent.parent / "chaos/hunt/operators/samples"
ODD = "odd $HOME 'a' \"b\" `c` <d> \\n"
OUT = "out " + ODD


def page_data(path):
    return json.loads(re.search(r'id="run">(.*?)</script>', path.read_text(encoding="utf-8"), re.DOTALL)[1])


class InDirectory(unittest.TestCase):
    def setUp(self):
        directory = tempfile.TemporaryDirectory()
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        self.out = self.directory / OUT
        (self.directory / "bin").mkdir()
        (self.directory / "bin/kubeproof").symlink_to(PROGRAM)

    def execute(self, code, *words, stdin=None):
        environment = {**os.environ, "PATH": f"{self.directory}/bin:{os.environ['PATH']}"}
        done = subprocess.run(words, cwd=self.directory, env=environment, input=stdin, capture_output=True, text=True,
                              check=False, timeout=400)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def kubeproof(self, code, *words, stdin=None):
        return self.execute(code, "kubeproof", *words, stdin=stdin)


class Replay(InDirectory):
    def command_in(self, output):
        (command,) = re.findall(r"^ *(?:again|replay): (.*)$", output, re.MULTILINE)
        return command

    def commands_in_reports(self):
        summary = (self.out / "summary.md").read_text(encoding="utf-8")
        failure = ElementTree.parse(self.out / "junit.xml").find(".//failure")
        return {json.loads((self.out / "results.json").read_text(encoding="utf-8"))["results"][0]["recipe"],
                page_data(self.out / "report.html")["results"][0]["recipe"],
                re.search(r"replay: (`+) ?(.*?) ?\1$", summary, re.MULTILINE)[2],
                failure.text.rpartition("\nreplay: ")[2]}

    def assert_replays(self, *words, stdin=None, out="--out"):
        """Runs a command that fails, and then its replay command, which must fail in the same way."""
        command = self.command_in(self.kubeproof(1, *words, out, OUT, stdin=stdin))
        self.assertEqual(self.commands_in_reports(), {command})
        self.execute(1, "sh", "-c", command)
        first, second = (json.loads((directory / "results.json").read_text(encoding="utf-8"))["results"][0]
                         for directory in (self.out, self.directory / "runs/latest"))
        for field in "id", "seed", "message", "steps", "recipe":
            self.assertEqual(first[field], second[field])
        return command

    def test_conform(self):
        harmless = experiment(replicas=2)
        harmless["spec"] = {"steadyState": [{"name": "up", "path": "/readyz"}],
                            "faults": [{"fault": "kill", "target": "scheduler", "for": "100ms"}]}
        self.assert_replays("--mutant", "controllers-never-adopt", "conform", "--backend", "sim", "--seed", "3",
                            "--id", "apps/replicaset/adopts-matching-orphan",
                            "--experiment", write(self.directory / ODD, harmless), out="--out")

    def test_an_experiment_in_a_file(self):
        write(self.directory / ODD, experiment())
        self.assert_replays("chaos", "run", ODD, "--seed", "5", "--seeds", "2")

    def test_a_file_whose_name_has_control_characters(self):
        command = self.assert_replays("chaos", "run", write(self.directory / "a\nb\x1b[31m%s", experiment()))
        self.assertNotIn("\x1b", command)

    def test_a_file_that_is_named_like_an_experiment_of_the_library(self):
        write(self.directory / "pod-loss.yaml", experiment("pod-loss"))
        self.assertEqual(self.assert_replays("chaos", "run", "pod-loss.yaml"),
                         "kubeproof chaos run pod-loss.yaml --backend sim --seed 1")

    def test_an_experiment_from_a_pipe(self):
        self.assert_replays("chaos", "run", "/dev/stdin", stdin=json.dumps(experiment()))

    def test_an_experiment_of_the_library(self):
        self.assertEqual(self.assert_replays("--mutant", "replicaset-ignores-deletions", "chaos", "run", "pod-loss"),
                         "kubeproof --mutant replicaset-ignores-deletions chaos run pod-loss --backend sim --seed 1")

    def test_upgrade(self):
        document = experiment()
        del document["spec"]["faults"]
        self.assert_replays("upgrade", write(self.directory / (ODD + " -- x"), document), "--seeds=2")

    def test_run(self):
        for shrink, expected in ("--shrink=true", "matches the recording"), ("--shrink=false", "stopped after"):
            output = self.kubeproof(1, "--mutant", "store-txn-ignores-compares", "history", "record", "--workload",
                                    "cas-register", "--duration", "5s", "--rate", "100", shrink, "--out", OUT)
            command = self.command_in(output)
            self.assertEqual(json.loads((self.out / "results.json").read_text(encoding="utf-8"))["recipe"], command)
            self.assertEqual(page_data(self.out / "report.html")["head"]["options"]["recipe"], command)
            self.assertIn(expected, self.execute(1, "sh", "-c", command))

    def test_hunt_store(self):
        bug = "watch-loses-delete-at-compaction"
        command = self.command_in(self.kubeproof(1, "hunt", "store", "--mutant", "store-drop-watch-event-at-compaction",
                                                 "--only", bug, "--out", OUT))
        self.assertEqual((self.out / bug / "again").read_text(encoding="utf-8"), command + "\n")
        self.assertEqual(self.command_in(self.execute(1, "sh", "-c", command)), command)

    def test_hunt_operator(self):
        shutil.copy(SAMPLES / "note.json", self.directory / (ODD + ".json"))
        operator = ["sh", "-c", 'exec "$@"', "sh", sys.executable, "-B", f"{SAMPLES}/note_operator.py",
                    "gives-up", "{}"]
        output = self.kubeproof(1, "hunt", "operator", "--nodes=0", f"--crds={SAMPLES}/crd.json", f"--log={OUT}/log",
                                f"--objects={ODD}.json", "--plan=conflict@1.1", "--patience=6s", "--", *operator)
        command = self.command_in(output)
        self.assertEqual(self.command_in(self.execute(1, "sh", "-c", command)), command)


class Messages(InDirectory):
    def test_names_remain_text(self):
        name = "<b>a</b>\n::error::b \x1b[31m *c* [d](e)"
        document = experiment(name, name)
        document["spec"]["about"] = name
        path = write(self.directory / "odd.json", document)
        terminal = self.kubeproof(0, "chaos", "plan", path) + self.kubeproof(1, "chaos", "run", path, "--out", OUT)
        terminal += self.kubeproof(0, "report", "compare", OUT, OUT)
        summary = (self.out / "summary.md").read_text(encoding="utf-8")
        for text in terminal, summary:
            self.assertNotRegex(text, r"\x1b|\n *::error")
        self.assertIn("\nFAIL: <b>a</b>\\n::error::b \\x1b[31m *c* [d](e): ", terminal)
        self.assertIn(r"The experiment **&lt;b>a&lt;/b>\n::error::b \x1b[31m \*c\* [d]\(e)** failed: &lt;b>", summary)

    def test_a_count_that_is_omitted_is_explained_and_a_misspelt_one_is_not(self):
        document = experiment()
        self.assertIn("FAIL: a pod is available: availableReplicas is 0 (Kubernetes then omits the field",
                      self.kubeproof(1, "chaos", "run", write(self.directory / "a.json", document)))
        document["spec"]["steadyState"][0]["expect"] = "self.status.availableReplica >= 1"
        self.assertIn('unknown field "availableReplica"; did you mean "availableReplicas"?',
                      self.kubeproof(2, "chaos", "run", write(self.directory / "a.json", document)))

    def test_the_plan_refuses_a_misspelt_field_of_an_object(self):
        document = json.loads(json.dumps(experiment()).replace("readinessProbe", "readynessProbe"))
        self.assertIn('spec.objects[0] (Deployment web): '
                      'unknown field "spec.template.spec.containers[0].readynessProbe"',
                      self.kubeproof(2, "chaos", "plan", write(self.directory / "a.json", document)))

    def test_a_run_that_is_stopped_early_has_the_same_counts_in_the_terminal_and_on_its_page(self):
        output = self.kubeproof(1, "--mutant", "store-serves-stale-linearizable-read", "history", "record",
                                "--nemesis=partition",
                                "--rate=200", "--clients=5", "--seed=2", "--shrink=false", "--out", OUT)
        data = page_data(self.out / "report.html")
        ok, failed, unknown = (sum(data["rates"]["functions"][0][outcome]) for outcome in ("ok", "fail", "info"))
        self.assertIn(f"{ok + failed + unknown} operations: {ok} ok, {failed} failed, {unknown} of unknown outcome",
                      output)
        self.assertIn("partition: 1 time, 1 with an effect", output)
        self.assertEqual(data["hints"], [])


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    arguments, rest = parser.parse_known_args()
    PROGRAM = os.path.abspath(arguments.kubeproof)
    unittest.main(argv=sys.argv[:1] + rest)
