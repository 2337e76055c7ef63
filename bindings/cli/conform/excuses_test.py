#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""The failures that `conform --kubeconfig` excuses by a cluster's configuration, and those that it does not."""

import json
import os
import re
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from test_front import Front, creates, refusal  # noqa: E402

PROGRAM = ""
PLAIN = "api/object/create-answers-201"
WITH_POD = "pods/status/of-a-running-pod"


def changing_pods(change):
    """A judge for Front that acts as a mutating webhook."""
    def judge(method, path, _headers, body):
        if not creates("pods", method, path):
            return None
        pod = json.loads(body)
        change(pod.setdefault("spec", {}))
        return json.dumps(pod).encode()
    return judge


class Excuses(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(PROGRAM, "--nodes=1")
        cls.addClassCleanup(cls.cluster.end)
        cls.api = Admin(cls.cluster.kubeconfig)

    def conform(self, judge, ids, *flags, code=0):
        """The results by ID, and the verdict's line."""
        front = Front(self.api, judge)
        self.addCleanup(front.server_close)
        self.addCleanup(front.shutdown)
        with tempfile.TemporaryDirectory(prefix="excuses-") as directory:
            with open(os.path.join(directory, "config"), "w", encoding="utf-8") as file:
                json.dump({"current-context": "a",
                           "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
                           "clusters": [{"name": "a", "cluster": {"server": front.url}}],
                           "users": [{"name": "a", "user": {"token": "t"}}]}, file)
            run = subprocess.run([PROGRAM, "conform", "--kubeconfig=config", "--out=run", "--id=" + ",".join(ids),
                                  *flags],
                                 cwd=directory, env={"PATH": os.environ["PATH"], "HOME": directory}, text=True,
                                 stdin=subprocess.DEVNULL, capture_output=True, timeout=240, check=False)
            self.assertEqual(code, run.returncode, run.stdout + run.stderr)
            with open(os.path.join(directory, "run/results.json"), encoding="utf-8") as file:
                report = json.load(file)
        return {each["id"]: each for each in report["results"]}, report["verdict"]["line"]

    def accepting(self, *entries):
        """The flag for a file with these entries."""
        path = os.path.join(self.enterContext(tempfile.TemporaryDirectory()), "accepted.yaml")
        with open(path, "w", encoding="utf-8") as file:
            json.dump([{**entry, "reason": "it is intended"} for entry in entries], file)
        return "--accept=" + path

    def assert_outcome(self, result, outcome, words=""):
        self.assertEqual(outcome, result["outcome"], result.get("message"))
        self.assertIn(words, result.get("message", ""))

    def furnishing(self, trigger, objects):
        """A judge that adds `objects` to a namespace just before the first creation of `trigger` in it. The run's probe
        namespace gets them at once, as it would from a controller."""
        furnished = set()

        def judge(method, path, _headers, _body):
            namespace = re.search(r"/namespaces/(kubeproof-[^/]+)/", path)
            is_due = namespace and (creates(trigger, method, path) or ("-probes-" in path and method == "GET"))
            if is_due and namespace.group(1) not in furnished:
                furnished.add(namespace.group(1))
                for resource, fields in objects.items():
                    self.api.call(f"/api/v1/namespaces/{namespace.group(1)}/{resource}",
                                  {"metadata": {"name": "company"}, **fields})
        return judge

    def test_unrelated_changes_by_admission_do_not_excuse_a_failure(self):
        classes = "/apis/scheduling.k8s.io/v1/priorityclasses"
        self.api.call(classes, {"metadata": {"name": "company"}, "value": 1000, "globalDefault": True})
        self.addCleanup(self.api.call, classes + "/company", None, "DELETE")

        def change(spec):
            spec["containers"][0].setdefault("env", []).append({"name": "COMPANY", "value": "a"})
            spec["containers"][0].setdefault("resources", {}).setdefault("limits", {})["ephemeral-storage"] = "1Gi"
            spec["containers"].append({**spec["containers"][0], "name": "proxy"})
            spec.setdefault("tolerations", []).append({"key": "team", "operator": "Exists"})
            spec.setdefault("nodeSelector", {})["kubernetes.io/os"] = "linux"
            spec.setdefault("volumes", []).append({"name": "certificates", "emptyDir": {}})
            spec["enableServiceLinks"] = False  # the wrong default, which is the failure

        results, _ = self.conform(changing_pods(change), [PLAIN, "pods/defaults/of-the-pod"], code=1)
        self.assert_outcome(results["pods/defaults/of-the-pod"], "fail", "enableServiceLinks")

    def test_an_apply_may_restore_what_admission_replaced_on_creation(self):
        applied = []

        def judge(method, path, _headers, body):
            if method != "PATCH" or "/deployments/" not in path:
                return None
            applied.append(path)
            return body.replace(b"kubeproof/testpod", b"mirror/testpod") if len(applied) == 1 else None

        behaviour = "api/apply/the-same-again-changes-nothing"
        self.assert_outcome(self.conform(judge, [behaviour])[0][behaviour], "pass")
        self.assertEqual(3, len(applied))

    def test_images_may_be_restricted_to_one_registry_and_rewritten(self):
        def judge(_method, _path, _headers, body):
            images = re.findall(rb'"image": ?"([^"]+)"', body or b"")
            if any(not image.startswith((b"r.example/", b"mirror.example/")) for image in images):
                return refusal('admission webhook "registries.example.com" denied the request: no')
            return body.replace(b'"r.example/', b'"mirror.example/r/') if images else None

        ids = ["api/write/unknown-fields-are-warned-of-and-dropped", "api/patch/strategic-merges-lists-by-key",
               "api/apply/lists-merge-by-key", "api/kubectl/diff-shows-what-would-change",
               "pods/update/image-may-change-others-may-not", "pods/logs/need-a-container-that-has-started",
               "validation/jobs/defaults"]
        for result in self.conform(judge, ids, "--image=r.example/testpod:1")[0].values():
            self.assert_outcome(result, "pass")

    def changing(self, resource, change):
        def judge(method, path, _headers, body):
            if not creates(resource, method, path):
                return None
            made = json.loads(body)
            change(made)
            return json.dumps(made).encode()
        return judge

    def test_labels_that_admission_adds_are_ignored(self):
        judge = self.changing("replicasets",
                              lambda made: made["metadata"].setdefault("labels", {}).update({"example.com/team": "a"}))
        behaviour = "api/patch/merge-removes-by-null-and-replaces-lists"
        self.assert_outcome(self.conform(judge, [behaviour])[0][behaviour], "pass")

    def test_another_default_has_no_verdict_if_a_webhook_matches_the_kind(self):
        judge = self.changing("deployments", lambda made: made["spec"].update(revisionHistoryLimit=3))
        ids = ["apps/deployment/defaults", PLAIN]
        self.assert_outcome(self.conform(judge, ids, code=1)[0][ids[0]], "fail", "expected 10, got 3")
        path = "/apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations"
        self.api.call(path, {"metadata": {"name": "history"}, "webhooks": [{
            "name": "history.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "failurePolicy": "Ignore", "clientConfig": {"service": {"namespace": "default", "name": "absent"}},
            "rules": [{"operations": ["CREATE"], "apiGroups": ["apps"], "apiVersions": ["*"],
                       "resources": ["deployments"]}]}]})
        self.addCleanup(self.api.call, path + "/history", method="DELETE")
        self.assert_outcome(self.conform(judge, ids, code=4)[0][ids[0]], "inconclusive",
                            "may have changed spec.revisionHistoryLimit of deployments")
        accepted = self.accepting({"finding": ids[0]})
        self.assert_outcome(self.conform(judge, ids, accepted)[0][ids[0]], "expected-failure", "expected 10, got 3")

    def test_a_controller_that_annotates_new_objects_excuses_only_a_conflict(self):
        def annotating(method, path, _headers, _body):
            """Acts before the next request for an object, as a controller that always wins the race."""
            if method in ("GET", "PUT") and re.search(r"-kp-\w+/configmaps/", path):
                current = self.api.call(path)
                current["metadata"].setdefault("annotations", {})["example.com/owner"] = "platform"
                self.api.call(path.partition("?")[0], current, method="PUT")

        def also_broken(method, path, *rest):
            return refusal("no", 400) if method == "PUT" and "-kp-" in path else annotating(method, path, *rest)

        ids = ["api/object/uid-and-creation-time-never-change", PLAIN]
        self.assert_outcome(self.conform(annotating, ids)[0][ids[0]], "not-applicable",
                            "a controller that adds example.com/owner to the annotations of configmaps")
        self.assert_outcome(self.conform(also_broken, ids, code=1)[0][ids[0]], "fail")

    def test_a_controller_that_adds_finalizers_excuses_only_a_deletion_that_they_delay(self):
        held = set()

        def set_finalizers(path, finalizers):
            current = self.api.call(path)
            current["metadata"]["finalizers"] = finalizers
            self.api.call(path, current, method="PUT")

        def holding(method, path, _headers, _body):
            """Releases the objects when their namespace is deleted."""
            path = path.partition("?")[0]
            if method in ("GET", "DELETE") and re.search(r"-kp-\w+/configmaps/", path) and path not in held:
                held.add(path)
                set_finalizers(path, ["example.com/hold"])
            elif method == "DELETE":
                for each in [each for each in held if each.startswith(path + "/")]:
                    held.remove(each)
                    set_finalizers(each, [])

        def also_broken(method, path, *rest):
            is_refused = method == "DELETE" and "/configmaps/a" in path
            return refusal("no", 400) if is_refused else holding(method, path, *rest)

        ids = ["api/delete/answers-success-then-404", PLAIN]
        self.assert_outcome(self.conform(holding, ids)[0][ids[0]], "not-applicable",
                            "adds example.com/hold to the finalizers of configmaps")
        self.assert_outcome(self.conform(also_broken, ids, code=1)[0][ids[0]], "fail")

    def test_a_foreign_limit_range_excuses_only_tests_of_resources(self):
        limits = {"spec": {"limits": [{"type": "Container", "default": {"memory": "512Mi"}}]}}
        ids = ["pods/resources/class-of-service", "validation/pods/resources", "validation/pods/name-servers",
               "pods/defaults/of-the-pod"]
        results, line = self.conform(self.furnishing("pods", {"limitranges": limits}), ids)
        self.assertIn("2 failed in a way that the cluster's configuration explains", line)
        for behaviour in ids[:2]:
            self.assert_outcome(results[behaviour], "not-applicable", "fails in the same way with limitranges/company")
        for behaviour in ids[2:]:
            self.assert_outcome(results[behaviour], "pass")

    def test_objects_that_arrive_late_in_a_namespace_are_counted(self):
        behaviour = "config/quota/follows-the-life-of-objects"
        results, _ = self.conform(self.furnishing("configmaps", {"configmaps": {}, "secrets": {}}), [behaviour])
        self.assert_outcome(results[behaviour], "pass")

    def test_a_foreign_quota_is_a_policy(self):
        quota = {"spec": {"hard": {"services.loadbalancers": "0"}}}
        ids = ["validation/services/changes", "validation/services/load-balancers",
               "config/quota/refuses-what-does-not-fit"]
        results, _ = self.conform(self.furnishing("services", {"resourcequotas": quota}), ids)
        self.assert_outcome(results[ids[0]], "not-applicable", "exceeded quota: company")
        self.assert_outcome(results[ids[1]], "pass")
        self.assert_outcome(results[ids[2]], "pass")

    def test_a_test_ends_when_the_pods_of_its_workload_are_rejected(self):
        behaviour = "gc/workload/orphan-leaves-its-pods"
        judge = self.furnishing("replicationcontrollers", {"resourcequotas": {"spec": {"hard": {"pods": "0"}}}})
        results, _ = self.conform(judge, [PLAIN, behaviour], code=4)  # its area has no other test
        self.assert_outcome(results[behaviour], "not-applicable", "rejects the test's pods: exceeded quota: company")
        self.assertNotIn("within", results[behaviour]["message"])

    def test_a_setting_is_accepted_or_named(self):
        def change(spec):
            for container in spec.get("containers", []):
                container["imagePullPolicy"] = "Always"
            tolerations = spec.setdefault("tolerations", [])
            if all(each.get("key") != "node.kubernetes.io/not-ready" for each in tolerations):
                tolerations.append({"key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute",
                                    "tolerationSeconds": 30})

        def judge(method, path, headers, body):
            if creates("services", method, path) and json.loads(body)["spec"].get("externalIPs") == ["192.0.2.1"]:
                return refusal('services "a" is forbidden: Use of external IPs is denied by admission control')
            return changing_pods(change)(method, path, headers, body)

        expected = {
            "pods/defaults/of-containers": ("pass", ""),
            "validation/pods/containers": ("pass", ""),
            "validation/services/traffic-from-outside": ("pass", ""),
            "validation/services/fields-without-effect": ("not-applicable", "DenyServiceExternalIPs"),
            "pods/image/present-is-not-pulled": ("not-applicable", "AlwaysPullImages"),
            "pods/admission/tolerates-lost-nodes-for-five-minutes":
                ("not-applicable", "--default-not-ready-toleration-seconds=30")}
        results, line = self.conform(judge, list(expected), code=4)
        self.assertIn("does not declare: admission-plugin/AlwaysPullImages, default-toleration-seconds", line)
        for behaviour, (outcome, words) in expected.items():
            self.assert_outcome(results[behaviour], outcome, words)
        self.conform(judge, list(expected), self.accepting({"finding": "setting", "object": "admission-plugin/*"},
                                                           {"finding": "setting", "object": "default-toleration-*"}))

    def test_pods_run_as_root_if_no_other_user_can_run_the_image(self):
        def change(spec):
            if spec.get("securityContext", {}).get("runAsUser"):
                spec["containers"][0]["args"] = ["exit", "126"]

        results, line = self.conform(changing_pods(change), [WITH_POD], "--image=kubeproof/testpod")
        self.assert_outcome(results[WITH_POD], "pass")
        self.assertRegex(line, "pods have no restricted security context, because no node could run .*exit code 126")

    def test_no_node_is_registered_without_consent(self):
        registered = []

        def judge(method, path, _headers, _body):
            if creates("nodes", method, path):
                registered.append(path)

        expected = {"apps/daemonset/takes-its-pods-back": ("pass", ""),
                    "apps/workload/pods-get-the-metadata-of-the-template": ("pass", ""),
                    "pods/eviction/deletes-with-options-and-a-reason": ("pass", ""),
                    "apps/daemonset/reports-status": ("not-applicable", "needs 2 nodes"),
                    "apps/daemonset/tolerates-trouble-of-nodes": ("not-applicable", "disruption")}
        results, _ = self.conform(judge, list(expected))
        for behaviour, (outcome, words) in expected.items():
            self.assert_outcome(results[behaviour], outcome, words)
        self.assertEqual([], registered)

    def test_a_collected_pod_is_an_accident_unless_the_flags_rule_it_out(self):
        behaviour = "apps/replicaset/leaves-pods-that-have-ended"

        def collecting(flags):
            def judge(method, path, _headers, body):
                if creates("replicasets", method, path) and json.loads(body)["metadata"]["name"] == "web":
                    self.api.call(re.sub(r"/apis/apps(.*)/replicasets.*", r"/api\1/pods/done", path), None, "DELETE")
                if flags is not None and "kube-controller-manager" in path:
                    pod = {"spec": {"containers": [{"command": ["kube-controller-manager", *flags]}]}}
                    return 200, ["content-type: application/json"], json.dumps({"items": [pod]})
                return None
            return judge

        for flags in None, ["--terminated-pod-gc-threshold=10"]:
            results, _ = self.conform(collecting(flags), [PLAIN, behaviour], code=4)
            self.assert_outcome(results[behaviour], "inconclusive", "--terminated-pod-gc-threshold")
        results, _ = self.conform(collecting([]), [PLAIN, behaviour], code=1)
        self.assert_outcome(results[behaviour], "fail", "not found")

    def test_a_run_without_pods_needs_consent(self):
        for message in ('admission webhook "limits.example" denied the request: no limits',
                        'pods is forbidden: User "ci" cannot create resource "pods" in API group ""'):
            def judge(method, path, _headers, _body, message=message):
                return refusal(message) if creates("pods", method, path) else None

            _, line = self.conform(judge, [PLAIN, WITH_POD], code=4)
            self.assertRegex(line, r"^NO VERDICT: 1 with pods did not run, because .*add --allow-no-pods")
        _, line = self.conform(judge, [PLAIN, WITH_POD], "--allow-no-pods")
        self.assertRegex(line, r"^PASS: 1 behaviour passed; 1 with pods did not run, because .*cannot create")
        self.conform(judge, [PLAIN, WITH_POD], "--allow-no-pods", "--image=kubeproof/testpod", code=4)


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    PROGRAM = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
