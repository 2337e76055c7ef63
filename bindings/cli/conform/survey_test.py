#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""The survey with which `conform --kubeconfig` begins, and `conform --print-rbac`.

Arguments after `--up` are flags of `kubeproof up`, such as `--kubernetes 1.34.3`. The case WholeRole runs most of the
catalogue twice, and is part only of `./kubeproof test --all`."""

import contextlib
import functools
import itertools
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
import urllib.error
import urllib.request
from concurrent.futures import ThreadPoolExecutor

import yaml

sys.dont_write_bytecode = True
from harness.cases import unittest_main  # noqa: E402
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.terminal import verdict_of  # noqa: E402
from harness.waiting import wait_until  # noqa: E402
from test_front import Front, creates, refusal  # noqa: E402

PROGRAM = ""
UP_FLAGS = []
SHARDS = 6
HAS_IMAGE = "kubeproof.test/node-has-the-image"
# Reserved domains, loopback, and a name that is invalid because of its capital letters.
NO_REGISTRY = re.compile(r"[\w.-]+\.(invalid|test)/|127\.0\.0\.1:|Kubeproof/")
PLAIN = "api/object/create-answers-201"
WITH_POD = "pods/status/of-a-running-pod"
WITH_WORKLOAD = "apps/replicaset/replaces-a-deleted-pod"
RBAC = "/apis/rbac.authorization.k8s.io/v1/"
ADMISSION = "/apis/admissionregistration.k8s.io/v1/"
AUDIT_POLICY = {"apiVersion": "audit.k8s.io/v1", "kind": "Policy", "omitStages": ["RequestReceived"],
                "rules": [{"level": "Metadata", "userGroups": ["system:serviceaccounts:default"]}]}


def answer(body):
    return 200, ["content-type: application/json"], json.dumps(body)


class Survey(unittest.TestCase):
    """All cases share a cluster, and each one removes what would disturb the others."""

    @classmethod
    def setUpClass(cls):
        directory = tempfile.TemporaryDirectory(prefix="survey-")
        cls.addClassCleanup(directory.cleanup)
        cls.audit_log = os.path.join(directory.name, "audit.log")
        policy = os.path.join(directory.name, "policy.json")
        with open(policy, "w", encoding="utf-8") as file:
            json.dump(AUDIT_POLICY, file)
        cls.cluster = Cluster(PROGRAM, "--nodes=2", "--audit-policy-file", policy, "--audit-log-path", cls.audit_log,
                              *UP_FLAGS)
        cls.addClassCleanup(cls.cluster.end)
        cls.api = Admin(cls.cluster.kubeconfig)

    def setUp(self):
        directory = tempfile.TemporaryDirectory(prefix="survey-")
        self.addCleanup(directory.cleanup)
        self.directory = directory.name

    def file(self, name, text):
        path = os.path.join(self.directory, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def conform(self, *flags, code=0):
        """Returns stdout and stderr."""
        run = subprocess.run([PROGRAM, "conform", *flags], cwd=self.directory, stdin=subprocess.DEVNULL, text=True,
                             env={"PATH": os.environ["PATH"], "HOME": self.directory}, capture_output=True,
                             timeout=3000, check=False)
        if code is not None:
            self.assertEqual(code, run.returncode, run.stdout + run.stderr)
        return run.stdout, run.stderr

    def check(self, kubeconfig, *flags, code=0):
        """Returns the results by ID, and everything that was printed."""
        out, error = self.conform("--kubeconfig", kubeconfig, "--out=run", *flags, code=code)
        with open(os.path.join(self.directory, "run/results.json"), encoding="utf-8") as file:
            return {each["id"]: each for each in json.load(file)["results"]}, error + out

    def create(self, collection, body):
        self.api.call(collection, body)
        self.addCleanup(self.api.call, f"{collection}/{body['metadata']['name']}", method="DELETE")

    @contextlib.contextmanager
    def pulled_images(self):
        """Collects the images that the cluster's own nodes may pull from a registry that can exist."""
        def read():
            for line in watch:
                pod = json.loads(line)["object"]
                if pod["metadata"].get("name") == last:
                    return
                spec = pod["spec"]
                if spec.get("nodeName") not in nodes or HAS_IMAGE in pod["metadata"].get("annotations", {}):
                    continue
                pulled.update(each["image"] for kind in ("initContainers", "containers", "ephemeralContainers")
                              for each in spec.get(kind, [])
                              if each["imagePullPolicy"] != "Never" and not NO_REGISTRY.match(each["image"]))
        pulled, last = set(), "last-" + os.urandom(4).hex()
        nodes = {node["metadata"]["name"] for node in self.api.call("/api/v1/nodes")["items"]}
        since = self.api.call("/api/v1/pods")["metadata"]["resourceVersion"]
        url = f"{self.api.server}/api/v1/pods?watch=1&timeoutSeconds=7200&resourceVersion={since}"
        with urllib.request.urlopen(url, context=self.api.context) as watch, ThreadPoolExecutor(1) as thread:
            reading = thread.submit(read)
            try:
                yield pulled
            finally:
                self.create("/api/v1/namespaces/default/pods", {"metadata": {"name": last}, "spec": {
                    "schedulerName": "none", "containers": [{"name": "a", "image": "a"}]}})
                reading.result()

    def behind(self, judge):
        """A kubeconfig for the cluster behind a proxy that may answer or change requests."""
        front = Front(self.api, judge)
        self.addCleanup(front.server_close)
        self.addCleanup(front.shutdown)
        return self.file("front", json.dumps({
            "current-context": "a", "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "clusters": [{"name": "a", "cluster": {"server": front.url}}],
            "users": [{"name": "a", "user": {"token": "t"}}]}))

    def user_with(self, name, role):
        """A kubeconfig for a new ServiceAccount that has only this ClusterRole."""
        accounts = "/api/v1/namespaces/default/serviceaccounts"
        self.create(accounts, {"metadata": {"name": name}})
        self.create(RBAC + "clusterroles", {**role, "metadata": {"name": name}})
        self.create(RBAC + "clusterrolebindings", {
            "metadata": {"name": name}, "roleRef": {"kind": "ClusterRole", "name": name},
            "subjects": [{"kind": "ServiceAccount", "name": name, "namespace": "default"}]})
        review = {"spec": {"user": f"system:serviceaccount:default:{name}",
                           "resourceAttributes": {"verb": "create", "resource": "namespaces"}}}
        reviews = "/apis/authorization.k8s.io/v1/subjectaccessreviews"
        self.assertTrue(wait_until(lambda: self.api.call(reviews, review)["status"]["allowed"], 30))
        config = yaml.safe_load(self.api.text)
        token = self.api.call(f"{accounts}/{name}/token", {"spec": {}})["status"]["token"]
        config["users"][0]["user"] = {"token": token}
        return self.file(name, json.dumps(config))

    def enforce(self, resource, expression, message, sample):
        """Installs an admission policy, and waits until it rejects a dry run of `sample`, a path and an object."""
        rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE", "UPDATE"], "resources": [resource]}

        def is_rejected():
            try:
                self.api.call(sample[0] + "?dryRun=All", sample[1])
            except urllib.error.HTTPError as error:
                with error:
                    return message in error.read().decode()
            return False

        self.addCleanup(lambda: self.assertTrue(wait_until(lambda: not is_rejected(), 30)))
        self.create(ADMISSION + "validatingadmissionpolicies", {"metadata": {"name": "company"}, "spec": {
            "matchConstraints": {"resourceRules": [rule]},
            "validations": [{"expression": expression, "message": message}]}})
        self.create(ADMISSION + "validatingadmissionpolicybindings", {
            "metadata": {"name": "company"}, "spec": {"policyName": "company", "validationActions": ["Deny"]}})
        self.assertTrue(wait_until(is_rejected, 30))

    def assertLeftOutFirst(self, count, printed):
        """These tests were left out before the first one started."""
        self.assertRegex(printed, rf"(?m)^left out: {count} behaviours?\n")
        self.assertNotIn("also left out", printed)

    def assertSameVerdicts(self, name, *selection):
        """A user with the printed role gets the outcomes of an administrator. Returns these, and the user."""
        role = yaml.safe_load(self.conform("--print-rbac", *selection)[0])
        user = self.user_with(name, role)
        own, printed = self.check(user, *selection, code=None)
        self.assertRegex(printed, r"the user is no administrator, and has (\d+) of the \1 permissions")
        self.assertNotIn("to delete the objects that the tests created", printed)
        expected, _ = self.check(self.cluster.kubeconfig, *selection, code=None)
        self.assertEqual({}, {key: (own.get(key), each["outcome"]) for key, each in expected.items()
                              if own.get(key, {}).get("outcome") != each["outcome"]})
        return own, user


class Findings(Survey):
    def test_an_aggregated_api_that_is_down_fails_the_run_before_it_creates_a_namespace(self):
        services = "/apis/apiregistration.k8s.io/v1/apiservices"
        self.create(services, {"metadata": {"name": "v1.down.example.com"}, "spec": {
            "group": "down.example.com", "version": "v1", "groupPriorityMinimum": 100, "versionPriority": 100,
            "insecureSkipTLSVerify": True, "service": {"namespace": "default", "name": "absent"}}})
        path = services + "/v1.down.example.com"
        self.assertTrue(wait_until(lambda: self.api.call(path)["status"].get("conditions"), 30))
        written = []
        kubeconfig = self.behind(lambda method, path, *_: None if method == "GET" else written.append(path))
        results, _ = self.check(kubeconfig, "--id", f"{PLAIN},{WITH_POD}", code=1)
        self.assertEqual({"cluster/health/aggregated-api": "fail", PLAIN: "skipped", WITH_POD: "skipped"},
                         {key: each["outcome"] for key, each in results.items()})
        self.assertIn("APIService v1.down.example.com (ServiceNotFound",
                      results["cluster/health/aggregated-api"]["message"])
        self.assertEqual([], [path for path in written if not path.endswith("reviews") and "/leases" not in path])

    def test_a_policy_for_pods_is_named_with_the_flag_that_satisfies_it(self):
        pod = {"metadata": {"name": "p"}, "spec": {"containers": [{"name": "c", "image": "i"}]}}
        self.enforce("pods", "has(object.metadata.labels) && 'team' in object.metadata.labels", "pods need a team",
                     ("/api/v1/namespaces/default/pods", pod))
        selection = ("--id", f"{PLAIN},{WITH_POD},{WITH_WORKLOAD}")
        _, printed = self.check(self.cluster.kubeconfig, *selection, "--allow-no-pods")
        self.assertLeftOutFirst(2, printed)
        self.assertRegex(printed, r"2  test pods cannot be created: .*pods need a team\n"
                                  r" +to include them, .*--pod-patch FILE")
        self.assertNotRegex(printed, "image push|--etcd")
        _, error = self.conform("--kubeconfig", self.cluster.kubeconfig, *selection, "--dry-run")
        self.assertRegex(error, r"in the namespace default, .*pods need a team\n.*--pod-patch FILE")
        patch = self.file("patch.yaml", "metadata: {labels: {team: a}}")
        results, _ = self.check(self.cluster.kubeconfig, *selection, "--pod-patch", patch)
        self.assertEqual({"pass"}, {each["outcome"] for each in results.values()})

    def test_tainted_nodes_are_named_with_the_flag_that_tolerates_them(self):
        def taint(taints):
            for node in self.api.call("/api/v1/nodes")["items"]:
                metadata = {key: node["metadata"][key] for key in ("name", "labels")}
                self.api.call("/api/v1/nodes/" + metadata["name"],
                              {"metadata": metadata, "spec": {**node["spec"], "taints": taints}}, "PUT")

        self.addCleanup(taint, [])
        taint([{"key": "pool", "value": "ci", "effect": "NoSchedule"}])
        _, printed = self.check(self.cluster.kubeconfig, "--id", WITH_POD, code=4)
        self.assertIn("the others: 2 with the taint pool=ci:NoSchedule\n", printed)
        self.assertIn("to include them, tolerate the taint pool=ci:NoSchedule with --pod-patch FILE\n", printed)
        self.assertNotIn("--etcd", printed)
        patch = self.file("patch.yaml", "spec: {tolerations: [{key: pool, operator: Exists}]}")
        self.check(self.cluster.kubeconfig, "--id", WITH_POD, "--pod-patch", patch)

    def test_a_level_that_namespaces_may_not_have_leaves_out_the_tests_that_need_it(self):
        enforce = "pod-security.kubernetes.io/enforce"
        selection = ("--id", f"{WITH_POD},pods/volumes/check-the-type-of-host-paths")
        _, printed = self.check(self.cluster.kubeconfig, *selection, f"--namespace-labels={enforce}=restricted")
        self.assertLeftOutFirst(1, printed)
        self.assertIn(f"to include them, remove {enforce} from --namespace-labels", printed)
        self.enforce("namespaces", f"object.metadata.?labels[?'{enforce}'].orValue('') in ['baseline', 'restricted']",
                     "no privileges", ("/api/v1/namespaces", {"metadata": {"name": "n"}}))
        _, printed = self.check(self.cluster.kubeconfig, *selection)
        self.assertLeftOutFirst(1, printed)
        self.assertIn("Pod Security: test namespaces start at the level restricted\n", printed)
        self.assertRegex(printed, r"1  needs the Pod Security level privileged, .*no privileges\n"
                                  r" +to include them, allow")

    def test_a_user_that_is_exempt_from_pod_security_does_not_test_it(self):
        def judge(method, path, _headers, body):
            return answer(json.loads(body)) if creates("pods", method, path) and "dryRun" in path else None

        refuses, validates = "pods/standards/follow-their-version", "pods/standards/have-known-levels-and-versions"
        results, printed = self.check(self.behind(judge), "--id", f"{refuses},{validates}", code=4)
        self.assertEqual(["not-applicable", "pass"], [results[each]["outcome"] for each in (refuses, validates)])
        self.assertIn("to include them, use a user and a RuntimeClass that are not exempt", printed)

    def test_missing_permissions_are_named_and_a_dry_run_creates_nothing(self):
        rule = {"apiGroups": [""], "resources": ["namespaces", "configmaps", "serviceaccounts"], "verbs": ["*"]}
        user = self.user_with("narrow", {"rules": [rule]})
        selection = ("--id", f"{PLAIN},{WITH_POD},scheduling/priority/comes-with-the-class")
        out, error = self.conform("--kubeconfig", user, *selection, "--dry-run")
        self.assertRegex(out, r"comes-with-the-class: .* may not .*create priorityclasses.scheduling.k8s.io")
        self.assertIn("--print-rbac", error)
        _, printed = self.check(user, *selection, "--allow-no-pods", code=4)  # scheduling has no other test
        self.assertLeftOutFirst(2, printed)
        self.assertIn("--print-rbac", printed)
        self.assertNotRegex(printed, "image push|--etcd|--pod-patch")
        written = []
        kubeconfig = self.behind(lambda method, path, *_: None if method == "GET" else written.append(path))
        self.conform("--kubeconfig", kubeconfig, "--dry-run")
        self.assertEqual([], [path for path in written if not path.endswith(("reviews", "?dryRun=All"))])

    def test_an_authorizer_that_fails_for_a_moment_leaves_out_nothing(self):
        def judge(method, path, *_):
            if creates("selfsubjectaccessreviews", method, path):
                return answer({"status": {"allowed": False, "evaluationError": "the webhook did not answer"}})
            return None

        results, _ = self.check(self.behind(judge), "--id", PLAIN)
        self.assertEqual("pass", results[PLAIN]["outcome"])

    def test_a_disabled_api_leaves_out_its_tests(self):
        def judge(_method, path, _headers, _body):
            if path != "/apis":
                return refusal("not found", 404) if path.startswith("/apis/batch/") else None
            groups = self.api.call("/apis")
            return answer({**groups, "groups": [group for group in groups["groups"] if group["name"] != "batch"]})

        job = "batch/job/gives-each-pod-an-index"
        results, printed = self.check(self.behind(judge), "--id", f"{PLAIN},{job}", code=4)
        self.assertEqual("the API server does not serve batch/v1", results[job]["message"])
        self.assertIn("--runtime-config", printed)

    def test_the_release_is_the_one_that_the_server_offers(self):
        resize = "pods/resize/containers-run-on"
        for version in ({"gitVersion": "v1.34.3-gke.1", "emulationMajor": "1", "emulationMinor": "32"},
                        {"gitVersion": "v0.0.0-main", "major": "1", "minor": "32+"}):
            kubeconfig = self.behind(lambda _, path, *rest, own=version: answer(own) if path == "/version" else None)
            out, error = self.conform("--kubeconfig", kubeconfig, "--id", resize, "--dry-run")
            self.assertIn(f"{resize}: new in Kubernetes 1.33", out)
            self.assertIn("the API server offers the behaviour of 1.32", error)

    def test_the_oldest_of_several_api_servers_decides(self):
        versions = itertools.cycle(["v1.33.4"] * 4 + ["v1.32.3"])
        kubeconfig = self.behind(
            lambda _, path, *rest: answer({"gitVersion": next(versions)}) if path == "/version" else None)
        out, error = self.conform("--kubeconfig", kubeconfig, "--id", "pods/resize/containers-run-on", "--dry-run")
        self.assertIn("new in Kubernetes 1.33", out)
        self.assertIn("the API servers have several versions: 1.32.3, 1.33.4", error)

    def test_an_old_kubelet_leaves_out_what_it_lacks(self):
        def judge(_method, path, _headers, _body):
            if path.partition("?")[0] != "/api/v1/nodes":
                return None
            nodes = self.api.call("/api/v1/nodes")
            nodes["items"][0]["status"]["nodeInfo"]["kubeletVersion"] = "v1.32.4"
            return answer(nodes)

        out, error = self.conform("--kubeconfig", self.behind(judge), "--id=pods/resize/containers-run-on", "--dry-run")
        self.assertIn("needs kubelets of Kubernetes 1.33, but one is 1.32.4", out)
        self.assertIn("to include them, upgrade the kubelets", error)

    def test_a_release_that_cannot_be_judged_passes_or_has_no_verdict(self):
        def judge(method, path, _headers, body):
            if path == "/version":
                return answer({"gitVersion": "v1.25.3"})
            is_of_test = creates("pods", method, path) and json.loads(body)["metadata"]["name"] == "p"
            return body.replace(b'"name":"c"', b'"name":"other"') if is_of_test else None

        kubeconfig = self.behind(judge)
        _, printed = self.check(kubeconfig, "--id", PLAIN)
        self.assertRegex(verdict_of(printed), r"PASS: .*kubeproof cannot judge Kubernetes 1.25, only 1.29 to 1.\d+")
        results, printed = self.check(kubeconfig, "--id", f"{PLAIN},{WITH_POD}", code=4)
        self.assertEqual("inconclusive", results[WITH_POD]["outcome"])
        self.assertRegex(verdict_of(printed),
                         r"NO VERDICT: .*1 test did not pass, and kubeproof cannot judge Kubernetes 1.25")

    def test_no_node_pulls_an_image_that_was_not_named(self):
        def forcing_pulls(method, path, _headers, body):
            if method != "POST" or not path.partition("?")[0].endswith("/pods"):
                return None
            return re.sub(rb'"imagePullPolicy":"\w+"', b'"imagePullPolicy":"Always"', body)
        with self.pulled_images() as pulled:
            self.check(self.cluster.kubeconfig, "--only=pods/image/")
            self.check(self.behind(forcing_pulls), "--id", WITH_POD)
        self.assertEqual(pulled, set())
        with self.pulled_images() as pulled:
            self.check(self.cluster.kubeconfig, "--id", WITH_POD, "--image=kubeproof/testpod:latest")
        self.assertEqual(pulled, {"kubeproof/testpod:latest"})

    def test_the_pull_policy_of_an_injected_container_does_not_rule_out_the_bundled_image(self):
        images = set()

        def judge(method, path, _headers, body):
            if not creates("pods", method, path):
                return None
            pod = json.loads(body)
            if "dryRun" not in path:
                images.update(container["image"] for container in pod["spec"]["containers"])
            pod["spec"]["containers"].append(
                {"name": "agent", "image": "kubeproof/testpod:latest", "imagePullPolicy": "IfNotPresent"})
            return json.dumps(pod).encode()

        self.check(self.behind(judge), "--id", WITH_POD)
        self.assertEqual({"kubeproof/testpod:latest"}, images)

    def test_busybox_replaces_the_bundled_image_only_if_no_image_was_named(self):
        def judge(method, path, _headers, body):
            if not creates("pods", method, path):
                return None
            # Simulated nodes cannot pull an image named "missing", and run the test image's commands without a shell.
            pod = json.loads(body.replace(b"kubeproof/testpod", b"kubeproof/missing"))
            for container in pod["spec"]["containers"]:
                container.pop("command", None)
            return json.dumps(pod).encode()

        kubeconfig = self.behind(judge)
        with_relay = "documented/admission-plugins/two-phases"
        results, printed = self.check(kubeconfig, "--id", f"{WITH_POD},{with_relay}")
        self.assertIn("busybox cannot run the relay", results[with_relay]["message"])
        self.assertRegex(printed, r"the tests use busybox, because the nodes do not have kubeproof/testpod:latest: Err")
        self.assertRegex(verdict_of(printed), "PASS: .*pods ran busybox")
        self.assertIn("--image busybox", json.dumps(results[WITH_POD]))
        _, printed = self.check(kubeconfig, "--id", WITH_POD, "--image=kubeproof/testpod:latest", code=4)
        self.assertNotIn("busybox", printed)


class Role(Survey):
    def denied_requests(self, name):
        """Without those that a run makes to find out what it may do, or to look for leftovers of any kind."""
        with open(self.audit_log, encoding="utf-8") as file:
            events = [json.loads(line) for line in file if line.endswith("\n")]
        own = [event for event in events if event["user"].get("username") == f"system:serviceaccount:default:{name}"]
        denied = {(event["verb"], re.sub(r"kubeproof-[-\w]+", "RUN", event["requestURI"].partition("?")[0]))
                  for event in own if event["responseStatus"]["code"] == 403 and "impersonatedUser" not in event}
        return own, {(verb, path) for verb, path in denied
                     if path != "/version" and not (verb == "list" and "/namespaces/" not in path)}

    def test_a_sample_has_the_verdicts_of_an_administrator(self):
        results, _ = self.assertSameVerdicts("sample", "--shard=1/40", "--skip=services/")
        self.assertGreater(sum(each["outcome"] == "pass" for each in results.values()), 10)

    def test_the_smallest_role_covers_the_health_check_and_the_clean_up(self):
        text = self.conform("--print-rbac", "--id", WITH_POD)[0]
        self.assertNotRegex(text, r'EQUALS|"\*"|secrets')
        user = self.user_with("smallest", yaml.safe_load(text))
        self.check(user, "--id", WITH_POD)
        self.check(user, "--id", WITH_POD, "--job-timeout=1ns", code=1)
        self.assertTrue(wait_until(lambda: any("/statefulsets/" in event["requestURI"] and event["verb"] == "delete"
                                               for event in self.denied_requests("smallest")[0]), 30))
        self.assertEqual(set(), self.denied_requests("smallest")[1])

    def test_parameters_of_a_new_custom_kind_need_access_to_all_resources(self):
        """Only a stock API server checks this."""
        results, _ = self.assertSameVerdicts("parameters", "--only=api/policy/*parameter")
        self.assertEqual({"pass"}, {each["outcome"] for each in results.values()})
        self.assertIn("access to all resources, unless",
                      self.conform("--print-rbac", "--id=api/policy/takes-parameters")[0])

    def test_a_role_that_equals_cluster_admin_says_so_and_what_to_skip(self):
        text = self.conform("--print-rbac", "--only=auth/rbac/,config/secret/")[0]
        self.assertIn("THIS ROLE EQUALS cluster-admin", text)
        skipped = re.findall(r"^#   (\w+), unless you add --skip (\S+)$", text, re.M)
        self.assertEqual(["bind", "escalate", "impersonate"], [power for power, _ in skipped])
        text = self.conform("--print-rbac", "--only=auth/rbac/,config/secret/",
                            "--skip=" + ",".join(patterns for _, patterns in skipped))[0]
        self.assertNotRegex(text, "EQUALS|escalate|impersonate")


class WholeRole(Survey):
    def check_shard(self, number):
        with self.pulled_images() as pulled:
            results, _ = self.assertSameVerdicts(f"whole-{number}", "--skip=services/", f"--shard={number}/{SHARDS}")
        self.assertEqual(pulled, set())
        self.assertGreater(sum(each["outcome"] == "pass" for each in results.values()), 700 / SHARDS)


for shard in range(1, SHARDS + 1):
    setattr(WholeRole, f"test_shard_{shard}_has_the_verdicts_of_an_administrator",
            functools.partialmethod(WholeRole.check_shard, shard))


if __name__ == "__main__":
    arguments = sys.argv[1:]
    if "--up" in arguments:
        arguments, UP_FLAGS = arguments[:arguments.index("--up")], arguments[arguments.index("--up") + 1:]
    options, rest = argument_parser().parse_known_args(arguments)
    PROGRAM = os.path.realpath(options.kubeproof)
    unittest_main(rest)
