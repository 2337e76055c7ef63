#!/usr/bin/env python3
"""`kubeproof hunt operator` finds what is wrong with the operators in samples, and nothing wrong with the sound one."""

import argparse
import glob
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))
SAMPLES = os.path.join(HERE, "samples")
FINDS = ("--duration=60s", "--patience=6s")  # a finding takes all the patience, three times
program = ""


class HuntOperator(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="kp-hunt-operator-")
        self.addCleanup(shutil.rmtree, self.folder)

    def command(self, bug, *flags, script='exec "$@"'):
        return [program, "hunt", "operator", "--nodes=0", f"--crds={SAMPLES}/crd.json", f"--log={self.folder}/log",
                *([] if any(flag.startswith("--objects") for flag in flags) else [f"--objects={SAMPLES}/note.json"]),
                *flags, "--", "sh", "-c", script, "sh", sys.executable, "-B", f"{SAMPLES}/note_operator.py", bug,
                "{}"]

    def hunt(self, bug, *flags, **options):
        done = subprocess.run(self.command(bug, *flags, **options), cwd=self.folder, capture_output=True, text=True,
                              check=False, timeout=280)
        return done.returncode, done.stdout + done.stderr

    def write(self, name, value):
        with open(f"{self.folder}/{name}", "w", encoding="utf-8") as file:
            json.dump(value, file)

    def ends(self):
        with open(f"{self.folder}/runs/hunt/search.json", encoding="utf-8") as file:
            return [(trial["name"], trial["end"]) for trial in json.load(file)["trials"]]

    def test_an_interrupted_hunt_keeps_its_finding_and_goes_on_with_the_same_fault(self):
        flags = "--only=conflict", "--duration=4m", "--jobs=1"
        with subprocess.Popen(self.command("recovers", *flags), cwd=self.folder, stdout=subprocess.PIPE, text=True,
                              start_new_session=True) as process:
            self.assertTrue(any(line.startswith("found with conflict@") for line in process.stdout))
            os.killpg(process.pid, signal.SIGINT)
            said = process.stdout.read()
        self.assertEqual(process.returncode, 1)
        self.assertRegex(said.splitlines()[-1], "^FAIL: the operator panics: AttributeError")
        self.assertIn("the search was interrupted", said)
        self.assertEqual(len(self.ends()), 1)
        self.assertIn("is from another search", self.hunt("sound", *flags, "--resume")[1])
        code, said = self.hunt("recovers", *flags, "--resume")
        self.assertEqual(code, 1, said)
        self.assertIn("every selected fault was tried at every write", said)
        self.assertEqual(sorted(self.ends()),
                         [(f"conflict@{at}", "failed") for at in ("1.1", "1.2", "2.1", "3.1", "3.2")])

    def test_a_hunt_of_an_earlier_release_is_resumed_and_knows_its_finding(self):
        shutil.copytree(SAMPLES, self.folder, dirs_exist_ok=True)
        shutil.copytree(f"{HERE}/earlier_release", f"{self.folder}/runs/hunt")
        done = subprocess.run([program, "hunt", "operator", "--nodes=0", "--crds=crd.json", "--objects=note.json",
                               "--only=conflict", "--patience=6s", "--resume", "--", "python3", "-B",
                               "note_operator.py", "recovers", "{}"], cwd=self.folder, capture_output=True, text=True,
                              check=False, timeout=280)
        self.assertEqual(done.returncode, 1, done.stdout + done.stderr)
        self.assertIn("1 finding in 5 runs", done.stdout)
        self.assertIn("replay: kubeproof hunt operator --plan conflict@1.2", done.stdout)

    def test_a_crd_or_an_object_that_the_server_rejects_is_a_usage_error(self):
        with open(f"{SAMPLES}/crd.json", encoding="utf-8") as file:
            self.write("crd.json", {**json.load(file), "metadata": {"name": "another.name.dev"}})
        self.write("map.json", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "Not valid"}})
        for flags in ["--crds=crd.json"], ["--objects=map.json"], ["--objects=map.json", "--generate"]:
            code, said = self.hunt("sound", *flags)
            self.assertEqual(code, 2, said)
            self.assertIn("metadata.name", said)

    def test_an_operator_that_cannot_start_is_no_finding(self):
        code, said = self.hunt("sound", script="exec \"$1\" -c 'import no_such_module'")
        self.assertEqual(code, 3, said)
        self.assertIn("the operator fails before its first request: ModuleNotFoundError", said)

    def test_a_status_of_a_generation_that_does_not_exist(self):
        code, said = self.hunt("overstates", "--only=conflict", *FINDS)
        self.assertEqual(code, 1, said)
        self.assertIn("notes default/hello: status.observedGeneration exceeded the generation", said)

    def test_a_lost_write_that_makes_two_of_one(self):
        code, said = self.hunt("doubles", "--only=crash", *FINDS)
        self.assertEqual(code, 1, said)
        self.assertIn("configmaps default/note-*", said)
        self.assertIn("--plan ", said)

    def test_a_deletion_that_was_not_seen(self):
        code, said = self.hunt("forgets", "--only=missed-events", *FINDS)
        self.assertEqual(code, 1, said)
        self.assertIn("configmaps default/hello-note exists, but should not", said)

    def test_an_error_that_ends_the_work(self):
        code, said = self.hunt("gives-up", "--plan=conflict@1.1", *FINDS)
        self.assertEqual(code, 1, said)
        self.assertIn("is rejected with 409 Conflict", said)
        with open(glob.glob(f"{self.folder}/runs/*/results.json")[0], encoding="utf-8") as file:
            findings = json.load(file)["findings"]
        self.assertEqual([findings[0][key] for key in ("rule", "object", "check")],
                         ["missing", "configmaps default/hello-note", "step 1"])
        with open(f"{self.folder}/accepted.yaml", "w", encoding="utf-8") as file:
            file.write(findings[0]["patch"])
        code, said = self.hunt("gives-up", "--plan=conflict@1.1", "--accept=accepted.yaml", *FINDS)
        self.assertEqual(code, 0, said)
        self.assertIn("accepted: WHY", said)

    def test_nothing_is_found_where_nothing_is_wrong(self):
        code, said = self.hunt("sound", "--duration=60s")
        self.assertEqual(code, 0, said)
        self.assertIn("0 findings", said)

    def test_an_object_that_the_operator_creates_at_its_start_is_neither_a_leak_nor_a_reaction(self):
        code, said = self.hunt("settles", "--plan=conflict@1.2", "--patience=6s")
        self.assertEqual(code, 0, said)
        self.write("map.json", {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "no-note"}})
        code, said = self.hunt("settles", "--objects=map.json", "--patience=6s")
        self.assertEqual(code, 4, said)
        self.assertIn("the operator writes the same with and without --objects", said)

    def test_an_operator_that_starts_slowly_is_not_at_rest(self):
        code, said = self.hunt("gives-up", "--plan=conflict@1.1", "--patience=8s", script='sleep 2.5; exec "$@"')
        self.assertEqual(code, 1, said)
        self.assertIn("configmaps default/hello-note", said)

    def test_an_operator_that_hangs_after_a_crash(self):
        # Each trial has its own kubeconfig, so only a second start finds the lock.
        script = 'mkdir "$KUBECONFIG.lock" || exec sleep 60; exec "$@"'
        code, said = self.hunt("sound", "--plan=crash@1.1", *FINDS, script=script)
        self.assertEqual(code, 1, said)
        self.assertIn("it has sent no request since it was started", said)

    def test_an_operator_that_sends_no_request_has_no_verdict(self):
        code, said = self.hunt("sound", "--patience=1s", script="exec sleep 60")
        self.assertEqual(code, 3, said)
        self.assertIn("the operator has sent no request within 1s", said)

    def test_says_what_is_missing(self):
        done = subprocess.run([program, "hunt", "operator", "--", "true"], cwd=self.folder, capture_output=True,
                              text=True, check=False)
        self.assertEqual(done.returncode, 2)
        self.assertIn("--objects is required", done.stderr)
        code, said = self.hunt("sound", "--plan=crash@1")
        self.assertEqual(code, 2)
        self.assertIn("expected FAULT@STEP", said)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
