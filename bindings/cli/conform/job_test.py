#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof conform` as a CI job: with a baseline, retries and expected failures, out of time, and killed."""

import json
import os
import shlex
import subprocess
import sys
import tempfile
import threading
import unittest
from pathlib import Path
from xml.etree import ElementTree

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.terminal import verdict_of  # noqa: E402
from harness.waiting import wait_until  # noqa: E402
from test_front import Front, creates, refusal  # noqa: E402

PROGRAM = ""
STEADY = "api/object/create-answers-201"
# Each is the only selected test that creates its kind.
SECRETS = "config/secret/string-data-is-merged-and-never-read"
QUOTAS = "config/quota/can-be-less-than-what-is-used"
ELSEWHERE = "store/kv/needs-a-key"


def kubeconfig_of(server, user="token: t"):
    return ("current-context: a\ncontexts: [{name: a, context: {cluster: a, user: a}}]\n"
            f"clusters: [{{name: a, cluster: {{server: '{server}'}}}}]\nusers: [{{name: a, user: {{{user}}}}}]\n")


def is_alive(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2][0] != "Z"
    except OSError:
        return False


class Job(unittest.TestCase):
    """`self.rules` maps a kind to the responses that its next creations get. A front applies these rules."""

    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(PROGRAM, "--nodes=1")
        cls.addClassCleanup(cls.cluster.end)
        cls.api = Admin(cls.cluster.kubeconfig)

    def setUp(self):
        directory = tempfile.TemporaryDirectory(prefix="job-")
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        self.rules = {}
        self.unavailable = ()  # prefixes of paths
        self.released = threading.Event()
        front = Front(self.api, self.judge)
        for step in (front.server_close, front.shutdown, self.released.set):
            self.addCleanup(step)
        (self.directory / "front").write_text(kubeconfig_of(front.url))
        (self.directory / "config").write_text(self.api.text)

    def judge(self, method, path, _headers, _body):
        if path.startswith(self.unavailable):
            return refusal("the server is currently unable to handle the request", 503)
        for kind, responses in self.rules.items():
            if responses and creates(kind, method, path) and "dryRun" not in path and "-kp-" in path:
                response = responses.pop(0)
                return response() if callable(response) else response
        return None

    def hang(self):
        self.released.wait(300)
        return refusal("too late", 503)

    def start(self, *flags, ids=(STEADY, SECRETS)):
        selection = ["--id", ",".join(ids)] if ids else []
        kubeconfig = "--kubeconfig=" + ("front" if any(self.rules.values()) or self.unavailable else "config")
        process = subprocess.Popen([PROGRAM, "conform", kubeconfig, *selection, *flags], cwd=self.directory,
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                                   text=True, preexec_fn=die_with_parent)
        for step in (process.stdout.close, process.wait, process.kill):
            self.addCleanup(step)
        return process

    def conform(self, code, out, *flags, **options):
        """Returns the output, after checking that the files agree with the exit code."""
        process = self.start("--out", out, *flags, **options)
        output = process.communicate(timeout=240)[0]
        self.assertEqual(code, process.returncode, output)
        if code in (0, 1, 4):
            self.check_files(out, code)
        return output

    def check_files(self, out, code):
        self.assertEqual(code, self.record(out)["verdict"]["exit_code"])
        tags = {element.tag for element in self.junit(out).iter()}
        self.assertEqual(code, 1 if "failure" in tags else 4 if "error" in tags else 0)
        self.assertEqual(code == 0, (self.directory / out / "summary.md").read_text().startswith("# kubeproof: PASS"))

    def record(self, out):
        return json.loads((self.directory / out / "results.json").read_text())

    def result(self, out, behaviour):
        return next(each for each in self.record(out)["results"] if each["id"] == behaviour)

    def junit(self, out):
        return ElementTree.parse(self.directory / out / "junit.xml").getroot()

    def to_rerun(self, out):
        listed = self.start(f"--rerun-failed={out}", "--list", ids=()).communicate()[0]
        return [line.split()[1] for line in listed.splitlines()]

    def break_once(self, kind="secrets", message="the disk is full", times=1):
        self.rules[kind] = [refusal(message, 400)] * times

    def test_a_baseline_tolerates_its_own_failures_and_no_others(self):
        (self.directory / "none").mkdir()
        self.assertIn("there is no baseline yet", verdict_of(self.conform(0, "good", "--baseline=none")))
        self.break_once()
        self.assertIn("new failures since the baseline:\n  " + SECRETS, self.conform(1, "bad", "--baseline=good"))
        self.break_once()
        self.assertIn("1 failed in the baseline too", self.conform(0, "same", "--baseline=bad/results.json"))
        self.assertEqual("expected-failure", self.junit("same").find(".//skipped").get("type"))
        self.break_once(message="the key is gone")
        self.assertIn("in the baseline, it failed with", self.conform(1, "other", "--baseline=same"))
        self.conform(0, "repaired", "--baseline=same")
        self.assertEqual("repaired", self.result("repaired", SECRETS)["change"])

    def test_a_report_of_version_0_1_0_is_a_baseline(self):
        old = f"--baseline={Path(__file__).with_name('conform_0.1.0.json')}"
        self.break_once()
        self.assertIn("1 failed in the baseline too", self.conform(0, "same", old))
        self.rules["secrets"] = [refusal('admission webhook "no-secrets" denied the request')]
        self.assertIn(f"FAIL: {SECRETS} no longer runs", self.conform(1, "lost", old))

    def test_a_test_that_no_longer_runs_fails_the_job_until_it_runs_again(self):
        self.conform(0, "0")
        for day in (1, 2):
            self.rules["secrets"] = [refusal('admission webhook "no-secrets" denied the request')]
            self.assertIn(f"FAIL: {SECRETS} no longer runs", self.conform(1, str(day), f"--baseline={day - 1}"))
        self.assertEqual([SECRETS], self.to_rerun("2"))

    def test_a_baseline_that_would_mean_nothing_is_refused(self):
        self.conform(0, "good")
        self.conform(4, "aborted", "--timeout=1ns")
        (self.directory / "link").symlink_to("good")
        before = self.record("good")
        for baseline, out, words in (("missing", "new", "create an empty directory"), ("", "new", "must not be empty"),
                                     ("config", "new", "not a results.json"), ("aborted", "new", "ended early"),
                                     ("link", "good", "would replace"), ("good/results.json", "link", "would replace")):
            self.assertIn(words, self.conform(2, out, "--baseline=" + baseline))
        for baseline in ("runs/latest", "./runs/latest/", "runs/latest/results.json"):
            process = self.start("--baseline=" + baseline)
            self.assertIn("this run would replace it", process.communicate(timeout=240)[0])
            self.assertEqual(2, process.returncode)
        self.assertIn("same selection", self.conform(2, "new", "--baseline=good", ids=[QUOTAS]))
        self.assertEqual(before, self.record("good"))
        self.assertFalse((self.directory / "new").exists())

    def test_a_test_that_passes_when_repeated_is_flaky_in_every_report(self):
        self.break_once()
        self.assertRegex(verdict_of(self.conform(0, "out", "--retries=2")), f"^PASS: .*1 test is flaky: {SECRETS}$")
        result = self.result("out", SECRETS)
        self.assertEqual(("pass", True, 1), (result["outcome"], result["flaky"], len(result["failed_attempts"])))
        self.assertIn("the disk is full", self.junit("out").find(".//flakyFailure").get("message"))
        self.assertRegex((self.directory / "out/summary.md").read_text(), "## Flaky\n\n.*the disk is full")

    def test_retries_hide_neither_a_lasting_failure_nor_many_flaky_tests(self):
        self.break_once(times=3)
        self.conform(1, "lasting", "--retries=2")
        self.assertEqual(3, len(self.result("lasting", SECRETS)["failed_attempts"]))
        self.break_once()
        self.break_once("resourcequotas")
        output = self.conform(1, "many", "--retries=1", ids=[STEADY, SECRETS, QUOTAS])
        self.assertIn("FAIL: 2 of 3 tests are flaky", output)

    def test_junit_sets_apart_the_skips_that_call_for_no_action(self):
        entry = {"id": SECRETS, "target": "ours", "reason": "r", "link": "l", "expires": "9999-12-31"}
        (self.directory / "ours.yaml").write_text(json.dumps([entry]))
        self.break_once()
        self.rules["resourcequotas"] = [refusal('admission webhook "no-quotas" denied the request')]
        self.conform(0, "out", "--extra-expected-failures=ours.yaml", ids=[STEADY, SECRETS, QUOTAS, ELSEWHERE])
        self.assertEqual({"remote": "3"}, {suite.get("name"): suite.get("skipped") for suite in self.junit("out")})
        self.assertCountEqual([None, "expected-failure", "out-of-scope"],
                              [each.get("type") for each in self.junit("out").iter("skipped")])

    def test_a_killed_run_leaves_a_report_of_what_had_run_and_no_worker(self):
        self.conform(0, "out")
        passed = self.record("out")["started"]
        self.rules["secrets"] = [self.hang]
        process = self.start("--out=out")
        self.assertTrue(wait_until(lambda: self.record("out")["started"] != passed and not self.rules["secrets"]
                                   and self.result("out", STEADY)["outcome"] == "pass", 120))
        workers = Path(f"/proc/{process.pid}/task/{process.pid}/children").read_text().split()
        process.kill()
        process.wait()
        self.assertTrue(workers)
        self.assertTrue(wait_until(lambda: not any(map(is_alive, workers)), 60))
        self.check_files("out", 4)
        self.assertEqual([SECRETS], self.to_rerun("out"))

    def test_the_report_is_complete_before_the_clean_up(self):
        held = []

        def hold_namespace():
            namespace = next(item["metadata"] for item in self.api.call("/api/v1/namespaces")["items"]
                             if "-probes-" in item["metadata"]["name"] and item["metadata"]["name"] not in earlier)
            held.append(f"/api/v1/namespaces/{namespace['name']}/configmaps")
            self.api.call(held[0], {"metadata": {"name": "held", "finalizers": ["other.io/hold"]}})

        earlier = [item["metadata"]["name"] for item in self.api.call("/api/v1/namespaces")["items"]]
        self.rules["secrets"] = [hold_namespace]
        process = self.start("--out=out")
        line = next((line for line in process.stdout if line.startswith("waiting for the deletion of")), "")
        self.assertIn("namespaces/kubeproof-", line)
        self.check_files("out", 0)
        self.api.call(held[0] + "/held", {"metadata": {"name": "held"}}, "PUT")
        self.assertRegex(process.stdout.read(), "\nPASS: 2 behaviours passed\n$")

    def test_the_clean_up_goes_on_without_the_metrics_api(self):
        role = "/apis/rbac.authorization.k8s.io/v1/clusterroles"
        self.api.call(role, {"metadata": {"name": "kubeproof-7x2kfq-role"}})
        self.unavailable = "/apis/metrics.k8s.io/"
        process = self.start("--clean-up=kubeproof-7x2kfq", ids=())
        self.assertIn("nothing created by tests is left", process.communicate(timeout=240)[0])
        self.assertNotIn("kubeproof-7x2kfq-role", [item["metadata"]["name"] for item in self.api.call(role)["items"]])

    def test_the_timeout_covers_a_credential_plugin(self):
        plugin = self.directory / "login"
        plugin.write_text(f"#!/bin/sh\necho $$ > {shlex.quote(str(self.directory / 'pid'))}\nexec sleep 600\n")
        plugin.chmod(0o755)
        user = f"exec: {{apiVersion: client.authentication.k8s.io/v1, command: {plugin}, interactiveMode: Never}}"
        (self.directory / "config").write_text(kubeconfig_of(self.api.server, user))
        output = self.conform(4, "out", "--timeout=3s")
        self.assertIn(f"stopped waiting for the credential plugin {plugin}", output)
        self.assertRegex(output, "\nNO VERDICT: the run ended early: timed out after 3s.*\n$")
        self.assertTrue(wait_until(lambda: not is_alive((self.directory / "pid").read_text().strip()), 60))


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
