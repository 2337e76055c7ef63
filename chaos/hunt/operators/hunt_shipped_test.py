#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof hunt operator` in a project with manifests and samples, whose operator needs its pod's surroundings."""

import json
import os
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.cases import unittest_main
from harness.script import argument_parser, not_run

PROJECT = Path(__file__).resolve().parent / "samples/project"
STORAGE = "--scenario=small.yaml:spec.storage"
program = ""


def operator(variant):
    return [sys.executable, "-B", "vault_operator.py", f"--variant={variant}"]


class HuntShipped(unittest.TestCase):
    def setUp(self):
        self.out = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-hunt-shipped-")))

    def kubeproof(self, expected, *arguments):
        done = subprocess.run([program, "hunt", "operator", f"--out={self.out}", *arguments], cwd=PROJECT,
                              capture_output=True, text=True, check=False, timeout=600)
        self.assertEqual(done.returncode, expected, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def hunt(self, expected, variant, *flags):
        return self.kubeproof(expected, "--patience=6s", *flags, "--", *operator(variant))

    def file(self, name, text):
        (self.out / name).write_text(text, encoding="utf-8")
        return self.out / name

    def test_a_sound_operator_passes_beside_an_invalid_sample(self):
        said = self.hunt(0, "sound", "--only=missed-events", "--duration=1m")
        self.assertIn("vault_operator.py --port=REDACTED --settings=REDACTED --variant=REDACTED", said)
        self.assertRegex(said, r"invalid.yaml: step 1 is rejected: .*spec.storage")
        self.assertRegex(said, r"small.yaml: healthy, with \d+ writes, 1 of 1 pod ready and 0 exits")
        self.assertIn("1 scenario could not be used in full, such as invalid.yaml", said)
        self.assertIn("nodes: delete", (self.out / "permissions.txt").read_text(encoding="utf-8"))
        self.assertFalse(Path("/vault-settings").exists())

    def test_work_after_a_pause_is_not_blamed_on_the_next_step(self):
        said = self.kubeproof(0, "--scenario=small.yaml", "--plan=crash@1.create-statefulsets", "--",
                              *operator("dawdles"))
        self.assertRegex(said, r"small.yaml: healthy, with \d+ writes, 1 of 1 pod ready")

    def test_a_crash_between_two_writes_is_found_and_replayed(self):
        said = self.hunt(1, "stalls", STORAGE, "--only=crash")
        self.assertIn('data-small-0: spec.resources.requests.storage is "1Gi", not "2Gi"', said)
        again = shlex.split(said.partition("replay: kubeproof hunt operator ")[2].splitlines()[0])
        self.assertIn("crash@2.delete-statefulsets", again)
        self.assertIn("1 finding in 1 run", self.kubeproof(1, *again))

    def test_an_accepted_finding_passes_and_is_named(self):
        accepted = self.file("accepted.txt", "# Known.\npersistentvolumeclaims *: spec.resources\n")
        said = self.hunt(0, "stalls", STORAGE, "--plan=crash@2.delete-statefulsets", f"--accept={accepted}")
        self.assertIn('accepted: it matches "persistentvolumeclaims *: spec.resources"', said)

    def test_findings_without_faults(self):
        for variant, finding in [("restarts", "the restart: pods default/small-0 is needlessly replaced"),
                                 ("leaks", "the deletion: services default/small is left behind"),
                                 ("pries", "the operator lacks the permission to create secrets")]:
            with self.subTest(variant):
                self.assertIn(finding, self.hunt(1, variant, "--scenario=small.yaml", "--duration=1s"))

    def test_an_upgrade_fails_only_if_it_replaces_a_pod(self):
        flags = "--scenario=small.yaml", "--upgrade-from=" + " ".join(operator("sound"))
        self.assertIn("1 sample ran through the upgrade", self.hunt(0, "sound", *flags))
        said = self.hunt(1, "relabels", *flags)
        self.assertIn("pods default/small-0 is needlessly replaced", said)
        self.assertIn('spec.template.metadata.annotations.release is "2", not nothing', said)

    def test_pods_give_scripted_answers(self):
        answers = self.file("answers.yaml", """
            - {exec: echo real, output: one}
            - {http: 'GET :8200/host', containing: 'user-agent: curl', body: wrong}
            - {http: 'GET :8200/host', containing: 'user-agent: Python', body: two}""")
        said = self.hunt(0, "asks", "--scenario=small.yaml", "--plan=crash@1.create-services", f"--answers={answers}")
        self.assertNotIn("default answer", said)
        self.assertIn("answers: one two", (self.out / "operator.log").read_text(encoding="utf-8"))

    @unittest.skipUnless(os.geteuid() == 0, "real containers need root")
    def test_real_containers_give_their_own_answers(self):
        vault = {"apiVersion": "samples.kubeproof.dev/v1", "kind": "Vault", "metadata": {"name": "real"},
                 "spec": {"storage": "1Gi", "image": "kubeproof/testpod"}}
        self.kubeproof(0, "--real-containers", "--nodes=1", "--install=dist/install.yaml",
                       f"--objects={self.file('real.json', json.dumps(vault))}", "--plan=crash@1.create-services",
                       "--", *operator("asks"))
        self.assertIn("answers: real real-0", (self.out / "operator.log").read_text(encoding="utf-8"))

    def test_shards_divide_the_trials(self):
        names = []
        for shard in "1/2", "2/2":
            self.hunt(0, "sound", STORAGE, "--only=crash,lost-answer", f"--shard={shard}", "--duration=40s")
            ledger = json.loads((self.out / "search.json").read_text(encoding="utf-8"))
            names.append({trial["name"] for trial in ledger["trials"] if trial["name"].count("@") == 1})
        self.assertEqual(names[0] & names[1], set())

    def test_bad_input_is_named(self):
        empty = self.file("empty.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}")
        for flag, message in [(f"--install={empty}", "has no Deployment"),
                              ("--install=nowhere", "nowhere: no such file"),
                              (f"--samples={empty}", "has a custom resource of the operator's CRDs"),
                              ("--scenario=large.yaml", "no such sample"),
                              ("--scenario=invalid.yaml", "rejects every sample"),
                              (f"--answers={empty}", "expected a list of answers"),
                              ("--shard=3/2", "expected I/N"),
                              ("--old-install=dist", "needs --upgrade-from")]:
            with self.subTest(flag):
                self.assertIn(message, self.hunt(2, "sound", flag))


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if subprocess.run(["unshare", "--map-root-user", "--mount", "--net", "true"], check=False).returncode != 0:
        not_run("this machine allows no namespaces")
    unittest_main(rest)
