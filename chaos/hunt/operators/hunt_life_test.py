#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof hunt operator` follows an operator through its whole life, and keeps its findings as tests."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.cases import unittest_main
from harness.script import argument_parser, not_run

PROJECT = Path(__file__).resolve().parent / "samples/gadget"
DISTURBANCES = ("--only=delete-object,stuck-deletion,edit-object,delete-pod,fail-pod,unready-pod,slow-pods,fail-job,"
                "foreground-deletion,orphan-deletion")
SAMPLE = "--scenario=gadget.yaml"
program = ""


def operator(variant):
    return [sys.executable, "-B", "gadget_operator.py", variant]


class HuntLife(unittest.TestCase):
    def setUp(self):
        self.project = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-hunt-life-")))
        shutil.copytree(PROJECT, self.project, dirs_exist_ok=True)

    def kubeproof(self, expected, *arguments):
        done = subprocess.run([program, *arguments], cwd=self.project, capture_output=True, text=True, check=False,
                              timeout=900)
        self.assertEqual(done.returncode, expected, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def hunt(self, expected, variant, *flags):
        return self.kubeproof(expected, "hunt", "operator", "--patience=8s", "--out=out", *flags, "--",
                              *operator(variant))

    def stored(self, name):
        return json.loads((self.project / "out" / name).read_text(encoding="utf-8"))

    def test_a_sound_operator_gets_through_its_life_and_all_disturbances(self):
        said = self.hunt(0, "sound", DISTURBANCES)
        self.assertIn("the operator got through: creation, scaling, an update, deletion", said)
        trials = self.stored("search.json")["trials"]
        self.assertEqual({trial["end"] for trial in trials}, {"passed"}, said)
        self.assertEqual(len({trial["name"].split()[1].partition("@")[0] for trial in trials}), 9)

    def test_a_failed_or_stuck_status_has_no_verdict(self):
        said = self.hunt(4, "fails", "--only=crash")
        self.assertIn('its status: {"phase":"Failed"}', said)
        self.assertRegex(said, "NO VERDICT: without any fault, gadgets default/g has the phase Failed")
        said = self.hunt(4, "sound", SAMPLE, "--plan=none", '--ready=status.phase == "Ready"')
        self.assertIn('does not meet status.phase == "Ready"', said)
        self.hunt(0, "fails", SAMPLE, "--plan=none", '--ready=status.phase == "Failed"')

    def test_a_change_has_to_achieve_its_purpose(self):
        flags = f"{SAMPLE}:spec.replicas", "--plan=none"
        self.assertIn("spec.replicas stays 1, but a new object gets 2", self.hunt(1, "ignores", *flags))
        self.assertIn("does not become ready again, and has the phase Pending", self.hunt(1, "sticks", *flags))

    def test_a_field_inside_a_type_of_kubernetes_is_compared_with_a_new_object(self):
        said = self.hunt(1, "ignores", "--generate", "--fields=spec.resources.limits.memory")
        self.assertRegex(said, "data.memory stays .* but a new object gets")

    def test_an_upgrade_that_changes_a_template_fails_without_a_rollout(self):
        said = self.hunt(1, "release-2", "--upgrade-from=" + " ".join(operator("release-1")))
        self.assertIn("[template-changed]", said)
        self.assertIn('workingDir is "/tmp", not "/"', said)

    def test_a_lock_that_names_the_pod_voids_no_trial(self):
        self.hunt(0, "lock", SAMPLE, "--plan=crash@1.create-configmaps")

    def test_a_hunt_whose_trials_end_alike_stops(self):
        # Only the six processes of the runs without faults work.
        script = 'for n in 1 2 3 4 5 6; do mkdir "started-$n" 2> /dev/null && exec "$@"; done; exec sleep 600'
        said = self.kubeproof(4, "hunt", "operator", "--patience=8s", f"{SAMPLE}:spec.replicas",
                              "--only=crash,lost-answer", "--duration=10m", "--", "sh", "-c", script, "sh",
                              *operator("sound"))
        self.assertIn("its first 6 trials ended alike; give the operator more time with --patience", said)

    def test_a_deleted_object_is_found_saved_replayed_and_accepted(self):
        said = self.hunt(1, "once", "--only=delete-object")
        self.assertIn("configmaps default/settings is not created again after it was deleted", said)
        shutil.copytree(self.project / "out/findings", self.project / "test")
        self.assertRegex(self.kubeproof(1, "report", "replay", "test", "--", *operator("once")), r"FAIL: 0 of \d")
        said = self.kubeproof(0, "report", "replay", "test", "--out", "fixed", "--", *operator("sound"))
        self.assertRegex(said, r"PASS: (\d) of \1")
        self.assertTrue(list(self.project.glob("fixed/*/results.json")))
        [entry] = [each["patch"] for each in self.stored("results.json")["findings"] if each["rule"] == "not-recreated"]
        (self.project / "accepted.yaml").write_text(entry, encoding="utf-8")
        self.hunt(0, "once", SAMPLE, "--plan=delete-object@1.configmaps/settings", "--accept=accepted.yaml")

    def test_other_disturbances_find_their_bugs(self):
        for variant, plan, finding in [("once", "edit-object@1.configmaps/settings", "[not-reverted]"),
                                       ("pod", "fail-pod@1.pods/db", "the number of ready pods stays 0, not 1"),
                                       ("fights", "foreground-deletion@4", "[recreated-during-deletion]")]:
            with self.subTest(plan):
                self.assertIn(finding, self.hunt(1, variant, SAMPLE, f"--plan={plan}"))

    def test_jobs_run_end_and_fail_whatever_the_kind_is_called(self):
        said = self.hunt(0, "job", "--only=fail-job")
        self.assertIn("gadget.yaml:completion: healthy", said)
        passed = [trial["name"] for trial in self.stored("search.json")["trials"] if trial["end"] == "passed"]
        self.assertCountEqual(passed, ["gadget.yaml fail-job@1", "gadget.yaml:completion fail-job@1"])
        said = self.hunt(1, "blind-job", f"{SAMPLE}:completion", "--plan=fail-job@1")
        self.assertIn("the status reports success, although the Job has failed", said)

    def test_two_bugs_are_two_findings_with_their_writes(self):
        said = self.hunt(1, "two-bugs", "--only=crash")
        objects = {finding["problems"][0]["object"] for finding in self.stored("search.json")["findings"]}
        self.assertLessEqual({"configmaps default/settings", "configmaps default/grants"}, objects)
        self.assertRegex(said, r"FAULT +\| WITH THE FAULT\n(.*\n)*? +create configmaps default/grants +\|\n")

    def test_invalid_values_that_are_passed_on_are_one_minor_finding(self):
        self.hunt(0, "sound", "--generate", "--skip-fields=spec.image,spec.resources,spec.replicas,spec.weight")
        findings = self.stored("results.json")["findings"]
        self.assertEqual({(finding["severity"], finding["cause"]) for finding in findings},
                         {("risk", findings[0]["cause"])})
        for field in "dnsPolicy", "imagePullPolicy":
            self.assertIn(field, " ".join(finding["message"] for finding in findings))

    def test_a_value_that_the_crd_rejects_passes(self):
        for change in "spec.weight: 0", 'spec.resources.limits.memory: "3Gi"':
            said = self.hunt(0, "sound", "--generate", SAMPLE, f"--change=Gadget g {change}")
            self.assertIn("the API server rejects the change", said)

    def test_a_package_stands_in_for_an_image(self):
        self.assertIn("see --answers for HTTP, and --stand-in", self.hunt(4, "asks", SAMPLE, "--plan=none"))
        said = self.hunt(0, "asks", "--stand-in=db=redis-server", "--only=delete-pod", "--patience=20s")
        self.assertIn("the operator got through: creation, scaling, an update, deletion", said)

    def test_a_local_program_stands_in_without_root_and_its_crash_is_shown(self):
        (self.project / "db").write_text("#!/bin/sh\necho the disk is missing; exit 7\n", encoding="utf-8")
        (self.project / "db").chmod(0o755)
        user = []
        if os.geteuid() == 0:
            shutil.copy(program, self.project)
            subprocess.run(["chown", "-R", "4321:4321", self.project], check=True)
            path = f"{Path(sys.executable).resolve().parent}:/usr/bin:/bin"  # the system's Python may be too old
            user = ["setpriv", "--reuid=4321", "--regid=4321", "--clear-groups", "env", f"HOME={self.project}",
                    f"XDG_CACHE_HOME={self.project}/cache", f"PATH={path}", "./kubeproof"]
        done = subprocess.run([*(user or [program]), "hunt", "operator", "--stand-in=db=./db", SAMPLE,
                               "--plan=none", "--", "python3", "-B", "gadget_operator.py", "sound"],
                              cwd=self.project, capture_output=True, text=True, check=False, timeout=900)
        self.assertEqual(done.returncode, 4, done.stdout + done.stderr)
        self.assertRegex(done.stdout, "the container db of default/db-0 exits with code 7 *\n +the disk is missing")

    def test_the_author_says_when_pods_become_ready(self):
        (self.project / "pods.yaml").write_text("- {pods: {app: db}, ideal: true, ready: 1h}\n", encoding="utf-8")
        self.assertIn("has the phase Pending", self.hunt(4, "sound", SAMPLE, "--plan=none", "--pod-rules=pods.yaml"))

    def test_bad_input_is_named(self):
        for flag, message in [("--ready=status.phase ==", "--ready: "), ("--ready='Running'", "expected a condition"),
                              ("--stand-in=redis", "expected IMAGE=PROGRAM"),
                              ("--stand-in=db=./missing", "missing is not an executable file"),
                              ("--pod-rules=dist/install.yaml", "--pod-rules: "),
                              ("--plan=delete-object@1", "expected delete-object@STEP.RESOURCE/NAME"),
                              ("--plan=crash@1.1,fail-job@1", "cannot be combined")]:
            with self.subTest(flag):
                self.assertIn(message, self.hunt(2, "sound", SAMPLE, flag))
        self.assertIn("expected a finding", self.kubeproof(2, "report", "replay", "config", "--", "true"))
        self.assertIn("no such file", self.kubeproof(2, "report", "replay", "nowhere", "--", "true"))


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if subprocess.run(["unshare", "--map-root-user", "--mount", "--net", "true"], check=False).returncode != 0:
        not_run("this machine allows no namespaces")
    unittest_main(rest)
