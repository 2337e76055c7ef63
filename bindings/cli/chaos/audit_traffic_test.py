#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`chaos audit` on real containers claims only what its traffic can show."""

import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
import chaos_test  # noqa: E402
from harness.cases import unittest_main  # noqa: E402
from harness.cluster import Admin, RealCluster  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

SERVER = {"image": "kubeproof/testpod", "args": ["http"]}
PYTHON_TEST = """
import sys, kubeproof as kp, pytest
cluster = kp.connect(sys.argv[1], allow_disruptive=True)
callers = {"namespace": "python", "image": sys.argv[2], "rate": 20}
with pytest.raises(kp.Error, match="responses are redirects"):
    with cluster.pod_traffic("service/web:80", http={"path": "/redirect?loc=/login"}, **callers):
        assert False
with cluster.pod_traffic("service/web:80", http={"method": "POST", "path": "/", "body": "a"}, **callers) as calm:
    cluster.sleep(1)
assert calm.request == "POST /" and calm.requests >= 20 and calm.success_rate == 1 and calm.p99 < 3, calm
with cluster.pod_traffic("web", timeout=1, **callers) as seen:
    cluster.patch("service", "web", {"spec": {"selector": {"app": "nobody"}}}, namespace="python")
    cluster.eventually(lambda: not cluster.get("endpoints", "web", namespace="python").at("subsets"))
    cluster.sleep(5)
assert seen.failures > 0 and seen.outage > 0, seen
"""
PYTHON_EXPERIMENT = """
import sys, kubeproof as kp
cluster = kp.connect(sys.argv[1], allow_disruptive=True)
cluster.namespace = "python-experiment"
def run(patch):
    experiment = kp.Experiment("orders", recover_within=120)
    experiment.traffic("checkout", "service/web:80", http={"method": "POST", "path": "/"}, rate=20, image=sys.argv[2])
    experiment.probe("orders succeed", traffic="checkout", success_rate=">= 90%")
    return experiment.fault("change-object", "service/web", patch=patch, lasting=5).run(cluster)
harmless = run({"metadata": {"labels": {"a": "b"}}})
assert harmless and "success rate >= 90% held" in harmless.line, harmless.explain()
astray = run({"spec": {"selector": {"app": "nobody"}}})
assert astray.outcome == "fail" and "was missed" in astray.message, astray.explain()
"""


class AuditOfRealTraffic(chaos_test.ChaosCase):
    @classmethod
    def setUpClass(cls):
        cls.image = f"registry.invalid/kubeproof:traffic-{os.getpid()}"
        cls.addClassCleanup(subprocess.run, [chaos_test.program, "image", "remove", cls.image], check=True)
        with tempfile.TemporaryDirectory(prefix="kp-audit-") as directory:
            for words in ["chaos", "agent", "install", "--image", cls.image, "--archive=a.tar"], ["image", "import",
                                                                                                  "a.tar"]:
                subprocess.run([chaos_test.program, *words], cwd=directory, check=True, stdout=subprocess.DEVNULL)
        cls.cluster = RealCluster(chaos_test.program, "--nodes=2")
        cls.addClassCleanup(cls.cluster.end)
        cls.admin = Admin(cls.cluster.kubeconfig)

    def deploy(self, namespace, container, replicas, **service):
        self.namespace, labels = namespace, {"app": "web"}
        container = {"name": "a", "readinessProbe": {"tcpSocket": {"port": 80}, "periodSeconds": 1}, **container}
        deployments = f"/apis/apps/v1/namespaces/{namespace}/deployments"
        self.admin.call("/api/v1/namespaces", {"metadata": {"name": namespace}})
        self.admin.call(f"/api/v1/namespaces/{namespace}/services",
                        {"metadata": {"name": "web"}, "spec": {"selector": labels, "ports": [{"port": 80}], **service}})
        self.admin.call(deployments, {"metadata": {"name": "web"}, "spec": {
            "replicas": replicas, "selector": {"matchLabels": labels}, "template": {
                "metadata": {"labels": labels},
                "spec": {"terminationGracePeriodSeconds": 8, "containers": [container]}}}})
        self.assertTrue(wait_until(
            lambda: self.admin.call(deployments + "/web")["status"].get("availableReplicas") == replicas, 120))

    def audit(self, code, *flags):
        found, said = self.chaos("audit", "deploy/web", "-n", self.namespace, "--kubeconfig", self.cluster.kubeconfig,
                                 "--image", self.image, "--allow-disruptive", "--out=out", "--rate=10", *flags)
        self.assertEqual(found, code, said)
        self.assertEqual(json.loads(Path(self.folder, "out/results.json").read_text())["verdict"]["exit_code"], code)
        return said

    def test_a_sound_workload_passes_with_its_limits(self):
        self.deploy("sound", {**SERVER, "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}, 2)
        said = self.audit(0, "--only=pod-loss")
        self.assertRegex(said, r"\n  ok +pod-loss +0 of \d+ +none ")
        self.assertRegex(said, "not checked: slow-dependency, .*rollout\n.*only GET / was tested; data was not checked")
        self.assertRegex(said.splitlines()[-1], r"^PASS: 1 check passed; \d+ requests succeeded .*, and 0 failed$")
        self.assertIn("handshakes show only that the Service had an endpoint",
                      self.audit(0, "--only=pod-loss", "--tcp"))

    def test_an_experiment_is_judged_by_the_objective_of_its_traffic(self):
        self.deploy("objective", {**SERVER, "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}, 2)

        def run(code, fault, **objective):
            path = self.write("own", namespace="objective", faults=[fault], recoverWithin="2m",
                              traffic=[{"name": "callers", "service": "web", "rate": 20, "image": self.image}],
                              steadyState=[{"name": "served", "traffic": "callers", **objective}])
            found, said = self.chaos("run", path, "--kubeconfig", self.cluster.kubeconfig, "--allow-disruptive")
            self.assertEqual(found, code, said)
            self.assertEqual(self.admin.call("/api/v1/namespaces/objective/pods?labelSelector=!app")["items"], [])
            return Path(self.folder, "runs/latest/results.json").read_text()
        restart = {"fault": "restart-workload",
                   "object": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}}
        self.assertRegex(run(0, restart, successRate=">= 90%"), r"served: success rate >= 90% held for \d+ requests")
        self.assertIn("needs 300000 requests", run(4, restart, successRate=">= 99.999%"))
        astray = {"fault": "change-object", "object": {"apiVersion": "v1", "kind": "Service", "name": "web"},
                  "patch": {"spec": {"selector": {"app": "nobody"}}}, "for": "5s"}
        self.assertRegex(run(1, astray, successRate=">= 90%"), "was missed: .*without a fault, 100% of")

    def test_a_command_that_calls_nothing_gives_no_verdict(self):
        self.deploy("idle", SERVER, 1)
        said = self.audit(4, "--only=pod-loss", "--command-image=busybox", "--", "true")
        self.assertRegex(said, "(?m)^(  doubt |NO VERDICT:) .*also succeeds without a network")
        self.assertNotIn("delete-pods", Path(self.folder, "out/results.json").read_text())

    def test_python_sees_what_callers_in_a_pod_lose(self):
        self.deploy("python", SERVER, 1)
        subprocess.run([chaos_test.program, "python", "-B", "-c", PYTHON_TEST, self.cluster.kubeconfig, self.image],
                       check=True)
        self.assertEqual(self.admin.call("/api/v1/namespaces/python/pods?labelSelector=!app")["items"], [])

    def test_an_experiment_in_python_is_judged_by_its_traffic(self):
        self.deploy("python-experiment", SERVER, 1)
        subprocess.run([chaos_test.program, "python", "-B", "-c", PYTHON_EXPERIMENT, self.cluster.kubeconfig,
                        self.image], check=True)

    def test_a_service_for_callers_on_the_same_node_gives_no_verdict(self):
        self.deploy("local", {**SERVER, "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}, 2,
                    internalTrafficPolicy="Local")
        self.assertRegex(self.audit(4, "--only=pod-loss"), "(?m)^(  doubt |NO VERDICT:) .*internalTrafficPolicy")

    def test_redirects_give_no_verdict(self):
        self.deploy("login", SERVER, 1)
        said = self.audit(4, "--only=pod-loss", "--path=/redirect?loc=/login")
        self.assertRegex(said, "(?m)^(  doubt |NO VERDICT:) .* responses are redirects")
        self.assertNotIn("delete-pods", Path(self.folder, "out/results.json").read_text())

    def test_connections_that_are_closed_at_once_give_no_verdict(self):
        self.deploy("closing", {"image": "busybox", "command": ["nc", "-ll", "-p", "80", "-e", "true"]}, 1)
        said = self.audit(4, "--only=pod-loss", "--tcp")
        self.assertIn("handshakes failed without any fault (the connection was closed at once)", said)

    def test_a_drain_fails_a_single_replica(self):
        slow = {"tcpSocket": {"port": 80}, "periodSeconds": 1, "initialDelaySeconds": 3}
        self.deploy("single", {**SERVER, "readinessProbe": slow}, 1)
        self.assertRegex(self.audit(1, "--only=drain", "--duration=5s"), "FAIL +drain: deployment/web: outage of ")


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    if os.geteuid() != 0:
        not_run("needs root")
    unittest_main(rest)
