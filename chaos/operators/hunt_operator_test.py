#!/usr/bin/python3
"""`kubeproof hunt operator` finds what is wrong with the operators in samples, and nothing wrong with the sound one."""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))
SAMPLES = os.path.join(HERE, "samples")
FINDS = ("--seconds=60", "--patience=6s")  # a finding takes all the patience, three times
program = ""


class HuntOperator(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="kp-hunt-operator-")
        self.addCleanup(shutil.rmtree, self.folder)

    def hunt(self, bug, *flags, script='exec "$@"'):
        done = subprocess.run(
            [program, "hunt", "operator", "--nodes=0", f"--crds={SAMPLES}/crd.json", f"--objects={SAMPLES}/note.json",
             f"--log={self.folder}/log", *flags, "--", "sh", "-c", script, "sh",
             "/usr/bin/python3", "-B", f"{SAMPLES}/note_operator.py", bug, "{}"],
            capture_output=True, text=True, check=False, timeout=280)
        return done.returncode, done.stdout + done.stderr

    def test_a_lost_write_that_makes_two_of_one(self):
        code, said = self.hunt("doubles", "--only=crash,conflict", *FINDS)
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

    def test_nothing_is_found_where_nothing_is_wrong(self):
        code, said = self.hunt("sound", "--seconds=45")
        self.assertEqual(code, 0, said)
        self.assertIn("0 findings", said)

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
