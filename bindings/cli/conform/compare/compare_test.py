#!/usr/bin/env python3
"""`kubeproof conform compare` as people use it: two clusters of `kubeproof up`, one of them with a deliberate bug
where the build has some, one cluster behind both kubeconfigs, servers that do not answer or refuse, Ctrl-C and a kill.
"""

import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.request

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

MUTANT = "apply-always-forces"
ROLE = """apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [get]
"""


class Api(Admin):
    def namespaces(self):
        """Of comparisons, without those that are going."""
        items = self.call("/api/v1/namespaces?labelSelector=kubeproof.dev/comparison")["items"]
        return [item["metadata"]["name"] for item in items if "deletionTimestamp" not in item["metadata"]]


class Pair(unittest.TestCase):
    program = ""

    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.TemporaryDirectory(prefix="compare-")
        cls.clusters = [Cluster(program, "--nodes=0") for program in (cls.program, cls.other_program())]
        cls.first, cls.second = (cluster.kubeconfig for cluster in cls.clusters)

    @classmethod
    def other_program(cls):
        return cls.program

    @classmethod
    def tearDownClass(cls):
        for cluster in cls.clusters:
            cluster.end()
        cls.folder.cleanup()

    def file(self, name, text):
        path = os.path.join(self.folder.name, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def compare(self, first, second, *flags):
        """Its exit code and what it printed on either stream, without the progress lines of a slow run. The closing
        lines are left out too, and the last of them is in `self.verdict`."""
        run = subprocess.run([self.program, "conform", "compare", "--kubeconfig", first, "--with", second, *flags],
                             capture_output=True, text=True, timeout=120, check=False, cwd=self.folder.name)
        closing = re.compile(r"(?m)(?:^\n(?:  limit .*\n)+\n)?^report: .*\n((?:PASS|FAIL|NO VERDICT): .*)\n\Z")
        found = closing.search(run.stderr if "json" in flags else run.stdout)
        self.assertEqual(run.returncode in (0, 1, 4), found is not None, run.stdout + run.stderr)
        self.verdict = found and found.group(1)
        error = re.sub(r"(?m)^\[\d+/\d+\].*\n", "", run.stderr)
        return run.returncode, closing.sub("", run.stdout), closing.sub("", error)


class EqualClusters(Pair):
    def test_equal_clusters_differ_in_nothing(self):
        code, out, error = self.compare(self.first, self.second, "--seeds=10")
        self.assertEqual((0, ""), (code, error), out)
        self.assertRegex(out, r"10 sequences, \d+ requests, 0 differences\n$")
        self.assertEqual([], Api(self.first).namespaces() + Api(self.second).namespaces())

    def test_both_kubeconfigs_may_lead_to_one_cluster(self):
        code, out, error = self.compare(self.first, self.first, "--seeds=5")
        self.assertEqual((0, ""), (code, error), out)

    def test_a_manifest_says_what_is_compared(self):
        manifest = self.file("role.yaml", ROLE)
        code, out, error = self.compare(self.first, self.second, "--manifest", manifest, "--seeds=5", "-o", "json")
        self.assertEqual((0, ""), (code, error), out)
        answer = json.loads(out)
        self.assertEqual(5, answer["sequences"])
        self.assertRegex(answer["servers"][0]["version"], r"^v1\.\d+")

    def test_what_comes_with_a_namespace_is_left_out(self):
        code, out, error = self.compare(self.first, self.second, "--kind=serviceaccounts", "--seeds=5")
        self.assertEqual((0, ""), (code, error), out)

    def test_fields_of_equal_clusters_agree(self) -> None:
        code, out, error = self.compare(self.first, self.second, "--fields", "--kind=Job,PriorityClass",
                                        "--field=spec.b*", "--allow-disruptive", "-o", "json")
        self.assertEqual((0, ""), (code, error), out)
        answer = json.loads(out)
        self.assertEqual((2, []), (answer["kinds"], answer["differences"]))
        self.assertEqual({"equal": answer["requests"], "total": answer["requests"]}, answer["agreement"]["outcome"])
        self.assertEqual({"equal": 3, "total": 3}, answer["agreement"]["controllers"])
        for kubeconfig in (self.first, self.second):
            self.assertEqual([], Api(kubeconfig).call("/api/v1/pods")["items"], "the pods of the Jobs are gone")
        self.assertEqual([], Api(self.first).namespaces() + Api(self.second).namespaces())
        classes = "/apis/scheduling.k8s.io/v1/priorityclasses?labelSelector=kubeproof.dev/comparison"
        self.assertEqual([], Api(self.first).call(classes)["items"])

    def test_fields_of_a_job_agree_although_its_labels_have_its_uid(self) -> None:
        code, out, error = self.compare(self.first, self.first, "--fields", "--kind=Job", "--phases=update",
                                        "--field=spec.template.metadata.labels")
        self.assertEqual((0, ""), (code, error), out)
        self.assertRegex(self.verdict, r"^PASS: \d+ changes of a field were compared$")

    def test_a_field_that_no_object_has_is_refused(self) -> None:
        code, out, error = self.compare(self.first, self.second, "--fields", "--kind=Job", "--phases=create",
                                        "--field=spec.nonesuch")
        self.assertEqual((2, ""), (code, out))
        self.assertIn('--field: "spec.nonesuch" matches no field', error)

    def test_fields_of_a_manifest_with_several_objects(self) -> None:
        others = "---\n{apiVersion: v1, kind: List, items: [{apiVersion: a.test/v1, kind: Cup, metadata: {name: c}}]}"
        manifest = self.file("m", ROLE + others)
        code, out, error = self.compare(self.first, self.second, "--fields", "--manifest", manifest)
        self.assertEqual((0, ""), (code, error), out)
        self.assertIn("note: Cup c: neither server has this kind in a.test/v1", out)
        self.assertRegex(out, r"1 kind, \d+ requests, 0 differences\n$")
        code, _, error = self.compare(self.first, self.second, "--fields", "--manifest", self.file("m", others))
        self.assertEqual(3, code)
        self.assertIn("nothing could be compared", error)

    def test_usage_is_checked_before_anything_is_sent(self):
        for flags, words in (
                (["--only=99"], "--only: there is no request 99"), (["--seeds=0"], "--seeds and --steps"),
                (["-o", "yaml"], "-o: expected text"), (["--manifest=/no"], "open /no: no such file"),
                (["--field=spec"], "need --fields"), (["--fields", "--seeds=3"], "cannot be used with --fields"),
                (["--fields", "--phases=delete"], "--phases: expected"), (["--fields", "--kind=pods"], "no object has"),
                (["--fields", "--manifest", self.file("a.yaml", "a: b")], "object 1 needs apiVersion, kind and"),
                (["--requests", self.file("empty.yaml", "[]")], "contains no requests"),
                (["--manifest", self.file("none.yaml", "a: b")], "expected one object with apiVersion and kind"),
                (["--known", self.file("known.yaml", "- {request: x}")], "needs a reason, and either difference or")):
            code, _, error = self.compare(self.first, self.second, *flags)
            self.assertEqual(2, code, flags)
            self.assertIn(words, error)

    def test_servers_that_cannot_be_compared_are_named(self):
        with open(self.second, encoding="utf-8") as file:
            text = file.read()
        with socket.socket() as closed:  # bound, and nobody listens
            closed.bind(("127.0.0.1", 0))
            address = f"https://127.0.0.1:{closed.getsockname()[1]}"
            down = self.file("down", re.sub(r"server: \S+", "server: " + address, text))
            refused = self.file("refused", re.sub(r"client-(certificate|key)-data: \S+", "token: wrong", text, count=1)
                                .replace("client-key-data", "other"))
            for kubeconfig, words in ((down, "refused"), (refused, "Unauthorized"), ("/no", "open /no: no such file")):
                code, out, error = self.compare(self.first, kubeconfig)
                self.assertEqual((3, ""), (code, out), error)
                self.assertIn(kubeconfig, error)
                self.assertIn(words, error)
        code, _, error = self.compare(self.first, self.second, "--kind=gadgets")
        self.assertEqual(3, code)
        self.assertIn(f"{self.first}: v1 has no resource gadgets", error)
        self.assertEqual([], Api(self.first).namespaces())

    def start(self):
        """A comparison that has made its namespaces, and goes on."""
        process = subprocess.Popen(
            [self.program, "conform", "compare", "--kubeconfig", self.first, "--with", self.second, "--seeds=1000000"],
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, preexec_fn=die_with_parent,
            cwd=self.folder.name)
        self.assertTrue(wait_until(lambda: Api(self.first).namespaces() and Api(self.second).namespaces(), 30))
        return process

    def test_an_interrupt_ends_it_in_order(self):
        for which in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            with self.subTest(which), self.start() as process:
                time.sleep(0.5)
                process.send_signal(which)
                out, error = process.communicate(timeout=60)
                self.assertEqual(4, process.returncode, out + error)
                self.assertIn("0 differences", out)
                self.assertRegex(out.splitlines()[-1], "^NO VERDICT: the run ended early: interrupted")
                self.assertEqual([], Api(self.first).namespaces() + Api(self.second).namespaces())

    def test_what_a_kill_leaves_is_in_nobodys_way(self):
        with self.start() as process:
            process.kill()
        self.assertEqual(1, len(Api(self.first).namespaces()), "it can be found by its label")
        self.assertEqual(0, self.compare(self.first, self.second, "--seeds=2")[0])
        api = Api(self.first)
        for kubeconfig in (self.first, self.second):
            api = Api(kubeconfig)
            for name in api.namespaces():
                request = urllib.request.Request(f"{api.server}/api/v1/namespaces/{name}", method="DELETE")
                urllib.request.urlopen(request, context=api.context, timeout=30).close()


class ClustersThatDiffer(Pair):
    """The second takes fields from others that an apply did not force."""

    @classmethod
    def other_program(cls):
        known = subprocess.run([cls.program, "--mutant", MUTANT, "version"], capture_output=True, check=False)
        if known.returncode != 0:
            raise unittest.SkipTest("this build has no deliberate bugs")
        script = os.path.join(cls.folder.name, "kubeproof")
        with open(script, "w", encoding="utf-8") as file:
            file.write(f'#!/bin/sh\nexec {shlex.quote(cls.program)} --mutant {MUTANT} "$@"\n')
        os.chmod(script, 0o755)
        return script

    def test_a_difference_is_shown_with_what_shows_it_again(self):
        code, out, error = self.compare(self.first, self.second, "--seeds=60")
        self.assertEqual(1, code, out + error)
        self.assertIn("<- answered differently", out)
        again = re.search(r"^ +replay: (.*)$", out, re.MULTILINE).group(1).split(" ", 1)[1]
        repeated = subprocess.run([self.program, *shlex.split(again), "-o", "json"], capture_output=True, text=True,
                                  timeout=120, check=False, cwd=self.folder.name)
        self.assertEqual(1, repeated.returncode, repeated.stderr)
        findings = json.loads(repeated.stdout)["differences"]
        self.assertEqual(1, len(findings))
        self.assertLessEqual(len(findings[0]["requests"]), 3)

        # What is known is passed over, whichever requests show it.
        lines = re.findall(r"(?m)^ {11}(- finding: .*|  (?:field|reason): .*)$", out)
        suggested = self.file("accepted.yaml", "\n".join(lines))
        entries = [{"difference": json.loads(field)} for field in re.findall(r"(?m)^ +field: (.*)$", out)]
        known = self.file("known.yaml", json.dumps([{**entry, "reason": "a bug"} for entry in entries]))
        code, out, error = self.compare(self.first, self.second, "--seeds=60", "--known", known)
        self.assertEqual(0, code, out + error)
        self.assertIn("known: a bug", out)
        for flag in "--known", "--accept":
            code, out, error = self.compare(self.first, self.second, "--seeds=60", flag, suggested)
            self.assertEqual((0, ""), (code, error), out)
            self.assertIn("known: WHY", out)


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    Pair.program = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
