#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof conform --quick`: its selection, and its verdict when the health check is not complete."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.repository import ROOT  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.terminal import verdict_of  # noqa: E402
from test_front import Front, creates, refusal  # noqa: E402

PROGRAM = ""
ONE = "--only=validation/leases/fields"


def conform(*flags, directory=None):
    done = subprocess.run([PROGRAM, "conform", "--quick", *flags], cwd=directory, text=True, timeout=240, check=False,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    return done.returncode, done.stdout


def listed(*flags):
    return {line.split()[1] for line in conform("--list", *flags)[1].splitlines()}


class Selection(unittest.TestCase):
    def test_is_the_derived_one_with_the_required_add_ons(self):
        lines = (ROOT / "conformance/releases/quick.txt").read_text().splitlines()[1:]
        add_ons = "default-storage-class,ingress,load-balancer,metrics-api,network-policies"
        self.assertEqual(set(lines), listed("--kubeconfig=absent", f"--require-add-ons={add_ons}"))
        self.assertEqual(len(lines) - 5, len(listed()))

    def test_other_flags_narrow_it(self):
        self.assertEqual({name for name in listed() if name.startswith("services/") and "/dns/" not in name},
                         listed("--area=services", "--skip=/dns/"))

    def test_a_behaviour_that_has_left_it_can_still_be_named(self):
        earlier = "api/object/create-answers-201"
        self.assertNotIn(earlier, listed())
        self.assertEqual({earlier}, listed(f"--only={earlier}"))

    def test_flags_that_name_behaviours_and_the_bundled_cluster_are_refused(self):
        for flags in ["--kubeconfig=absent", "--id=gc/delete/orphan-leaves-dependents"], ["--backend=sim"], []:
            code, output = conform(*flags)
            self.assertEqual(2, code, output)
            self.assertIn("--quick", output)


class Verdict(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(PROGRAM, "--nodes=2")
        cls.addClassCleanup(cls.cluster.end)

    def last_line(self, code, refused, *flags):
        """Of a run behind a policy that rejects objects of the kind `refused`."""
        def judge(method, path, *_):
            denial = refusal('admission webhook "company.example.com" denied the request: no')
            return denial if creates(refused, method, path) else None
        return self.last_line_behind(judge, code, *flags)

    def last_line_behind(self, judge, code, *flags):
        return verdict_of(self.run_behind(judge, code, *flags)[0])

    def run_behind(self, judge, code, *flags):
        """Returns the output and the results."""
        front = Front(Admin(self.cluster.kubeconfig), judge)
        self.addCleanup(front.server_close)
        self.addCleanup(front.shutdown)
        with tempfile.TemporaryDirectory(prefix="quick-") as directory:
            with open(f"{directory}/config", "w") as file:
                file.write("current-context: a\ncontexts: [{name: a, context: {cluster: a, user: a}}]\n"
                           "users: [{name: a, user: {token: t}}]\n"
                           f"clusters: [{{name: a, cluster: {{server: '{front.url}'}}}}]\n")
            found, output = conform("--kubeconfig=config", ONE, "--out=out", *flags, directory=directory)
            self.assertEqual(code, found, output)
            return output, json.loads(Path(directory, "out/results.json").read_text())

    def test_a_pass_has_a_row_for_each_node_and_says_that_the_run_was_quick(self):
        output, results = self.run_behind(lambda *_: None, 0)
        self.assertRegex(verdict_of(output), "^PASS: .*2 nodes passed the health check; this was a quick run")
        self.assertRegex(output, r"\nnode +state +start .*\nnode-1 +ok +ok .*\nnode-2 ")
        self.assertEqual(["pass", "pass"], [node["checks"]["stop"] for node in results["health"]["nodes"]])
        self.assertIn("node-ipam", results["health"]["unexercised_controllers"])

    def test_a_full_store_fails_the_run_with_a_report_and_without_advice(self):
        def judge(method, path, *_):
            full = refusal("etcdserver: mvcc: database space exceeded", 500)
            return full if method == "POST" and not path.endswith("reviews") else None
        output, results = self.run_behind(judge, 1)
        self.assertRegex(verdict_of(output), "^FAIL: .*database space exceeded")
        self.assertNotIn("--namespace-labels", output)
        self.assertIn("skipping all behaviours, because the cluster is broken", output)
        self.assertNotRegex(output, "checking [0-9]+ behaviours|left out: |replay: .*--out")
        self.assertIn("cluster/health/api-server", [result["id"] for result in results["results"]])

    def test_a_server_that_cannot_be_surveyed_fails_the_run_if_it_says_that_it_is_broken(self):
        def judge(_, path, *__):
            return (500, [], "[+]ping ok\n[-]etcd failed: reason withheld\n") if "readyz" in path else (500, [], "")
        self.assertRegex(self.last_line_behind(judge, 1), "^FAIL: .*/readyz fails for etcd")

    def test_an_address_that_pods_cannot_try_prevents_a_pass(self):
        self.assertIn("left out 127.0.0.1:1", self.run_behind(
            lambda method, path, *_: refusal("no") if creates("pods", method, path) else None,
            4, "--allow-no-pods", "--reach=127.0.0.1:1")[0])

    def test_a_refused_probe_prevents_a_pass(self):
        self.assertRegex(self.last_line(4, "statefulsets"),
                         "left out the StatefulSet controller: .*company.example.com")

    def test_a_webhook_that_fails_once_is_not_an_outage(self):
        errors = [refusal('Internal error occurred: failed calling webhook "company.example.com"', 500)]

        def judge(method, path, *_):
            return errors.pop() if errors and creates("pods", method, path) else None
        self.assertRegex(self.last_line_behind(judge, 0), "^PASS: .*2 nodes passed the health check")
        self.assertEqual([], errors)

    def test_a_run_without_pods_passes_only_with_consent(self):
        self.assertRegex(self.last_line(4, "pods"), "left out node-1, node-2, the scheduler")
        self.assertRegex(self.last_line(0, "pods", "--allow-no-pods"),
                         "^PASS: .*left out node-1, node-2, the scheduler")

    def test_the_consent_covers_neither_a_named_image_nor_the_whole_health_check(self):
        self.assertIn("0 nodes passed", self.last_line(4, "pods", "--allow-no-pods", "--image=kubeproof/testpod"))
        self.assertIn("the health check could not start", self.last_line(4, "serviceaccounts", "--allow-no-pods"))


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
