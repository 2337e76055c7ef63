#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`conform --kubeconfig` on clusters that have both a bug and a harmless policy, beside sound ones with that policy."""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path

from harness.cluster import Admin, Cluster
from harness.script import argument_parser

PROGRAM = ""
PLAIN = "api/object/create-answers-201"
ADMISSION = "/apis/admissionregistration.k8s.io/v1/"
STORAGE_REQUEST = ('Object{spec: Object.spec{containers: object.spec.containers.map(c, Object.spec.containers{'
                   'name: c.name, resources: Object.spec.containers.resources{requests: {"%s": "1Mi"}}})}}')


def rule(group, *resources):
    return {"resourceRules": [{"apiGroups": [group], "apiVersions": ["v1"], "operations": ["CREATE"],
                               "resources": resources}]}


class Controls(unittest.TestCase):
    def start(self, mutant=""):
        self.cluster = Cluster(PROGRAM, "--nodes=1", mutant=mutant)
        self.addCleanup(self.cluster.end)
        self.api = Admin(self.cluster.kubeconfig)

    def request_in_every_pod(self, resource):
        head = {"metadata": {"name": "request"}}
        self.api.call(ADMISSION + "mutatingadmissionpolicies", {**head, "spec": {
            "matchConstraints": rule("", "pods"), "reinvocationPolicy": "Never",
            "mutations": [{"patchType": "ApplyConfiguration",
                           "applyConfiguration": {"expression": STORAGE_REQUEST % resource}}]}})
        self.api.call(ADMISSION + "mutatingadmissionpolicybindings", {**head, "spec": {"policyName": "request"}})

    def deny(self, matched, unless):
        head = {"metadata": {"name": "company"}}
        self.api.call(ADMISSION + "validatingadmissionpolicies",
                      {**head, "spec": {"matchConstraints": matched, "validations": [{"expression": unless}]}})
        self.api.call(ADMISSION + "validatingadmissionpolicybindings",
                      {**head, "spec": {"policyName": "company", "validationActions": ["Deny"]}})

    def conform(self, ids, *flags, code):
        """Returns the results by ID, and what was printed."""
        home = Path(self.cluster.home)
        run = subprocess.run([PROGRAM, "conform", f"--kubeconfig={self.cluster.kubeconfig}", "--out=run",
                              "--id=" + ",".join(ids), *flags],
                             cwd=home, env={"PATH": os.environ["PATH"], "HOME": home}, text=True,
                             stdin=subprocess.DEVNULL, capture_output=True, timeout=240, check=False)
        self.assertEqual(code, run.returncode, run.stdout + run.stderr)
        self.report = json.loads((home / "run/results.json").read_text(encoding="utf-8"))
        return {each["id"]: each for each in self.report["results"]}, run.stdout

    def accept_printed_entries(self):
        entries = "".join(each["patch"] for each in self.report["findings"])
        Path(self.cluster.home, "accepted.yaml").write_text(entries, encoding="utf-8")
        return "--accept=accepted.yaml"

    def test_a_policy_that_adds_requests_hides_no_bug_of_quotas(self):
        behaviour = "config/quota/adds-up-what-containers-need"
        for mutant, code in ("", 0), ("quota-forgets-init-containers", 1):
            self.start(mutant)
            self.request_in_every_pod("ephemeral-storage")
            results, _ = self.conform([behaviour], code=code)
        self.assertIn("control: a sound cluster gets past this check", results[behaviour]["message"])

    def test_a_policy_that_adds_requests_hides_no_bug_of_validation(self):
        for mutant, code in ("", 0), ("pod-is-smaller-than-its-containers", 1):
            self.start(mutant)
            self.request_in_every_pod("ephemeral-storage")
            self.conform(["validation/pods/resources-of-the-pod"], code=code)

    def test_a_policy_that_refuses_an_invalid_pod_hides_no_bug_of_validation(self):
        for mutant, code in ("", 0), ("pod-privileges-contradict", 1):
            self.start(mutant)
            self.deny(rule("", "pods"), "object.spec.containers.all(c, !c.?securityContext.?privileged.orValue(false))")
            self.conform(["validation/pods/security"], code=code)

    def test_a_policy_that_fails_or_makes_a_pod_invalid_causes_no_failure(self):
        ids = ["api/object/invalid-ones-are-refused-with-their-fields", "documented/local-storage/quantities"]
        self.start()
        self.request_in_every_pod("ephemeral-storage")
        results, _ = self.conform(ids, code=4)
        self.assertEqual(["unexamined"] * 2, [results[behaviour]["reason"] for behaviour in ids])

    def test_a_failure_that_the_control_reproduces_is_set_aside(self):
        behaviour = "pods/resources/class-of-service"
        self.start()
        self.request_in_every_pod("memory")
        results, _ = self.conform([behaviour, "pods/defaults/of-the-pod"], code=0)
        self.assertEqual(["not-applicable", "reproduced"], [results[behaviour][key] for key in ("outcome", "reason")])

    def test_a_setting_that_looks_like_a_bug_must_be_declared(self):
        for mutant, behaviour, setting in (
                ("standards-refuse-no-pods", "pods/standards/refuse-what-their-level-forbids",
                 "pod-security-exemption"),
                ("endpoint-slices-hold-a-thousand", "services/slices/hold-a-hundred-endpoints",
                 "max-endpoints-per-slice")):
            with self.subTest(mutant):
                self.start(mutant)
                ids = [behaviour, PLAIN, "pods/defaults/of-the-pod"]
                _, printed = self.conform(ids, code=4)
                self.assertRegex(printed, rf'- finding: "setting"\s+object: "{setting}"')
                self.conform(ids, self.accept_printed_entries(), code=0)

    def test_an_area_whose_tests_a_policy_refuses_has_no_verdict(self):
        self.start()
        self.deny(rule("apps", "deployments", "statefulsets"), "object.metadata.lables.size() >= 0")
        ids = ["apps/deployment/defaults", "apps/statefulset/identifies-its-pods-by-name",
               "apps/replicaset/replaces-a-deleted-pod", PLAIN]
        _, printed = self.conform(ids, code=4)
        self.assertIn("in the area apps, the cluster's configuration has set 2 of 3 behaviours aside", printed)


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
