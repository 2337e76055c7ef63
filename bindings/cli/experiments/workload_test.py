#!/usr/bin/python3
"""`kubeproof chaos init`, `--target`, and `chaos audit` on the bundled cluster."""

import contextlib
import json
import os
import socketserver
import subprocess
import sys
import unittest
from threading import Thread
from typing import Any

sys.dont_write_bytecode = True
import chaos_test  # noqa: E402
from chaos_test import ChaosCase  # noqa: E402
from harness.cluster import Admin, Cluster, ClusterWithImportedImages  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

CORE = "/api/v1/namespaces/shop/"
APPS = "/apis/apps/v1/namespaces/shop/"


class Workloads(ChaosCase):
    admin: Admin
    flags: list[str]

    @classmethod
    def setUpClass(cls) -> None:
        cluster = Cluster(chaos_test.program, "--nodes=2")
        cls.addClassCleanup(cluster.end)
        cls.admin = Admin(cluster.kubeconfig)
        cls.flags = ["-n", "shop", "--kubeconfig", cluster.kubeconfig]
        cls.admin.call("/api/v1/namespaces", {"metadata": {"name": "shop"}})

    def deploy(self, name: str, kind: str = "deployments", **spec: Any) -> None:
        labels = {"part": name}
        pod = {"terminationGracePeriodSeconds": 0, "containers": [{"name": "a", "image": "a"}]}
        self.admin.call(APPS + kind, {"metadata": {"name": name}, "spec": {
            "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}, **spec}})
        field = "numberAvailable" if kind == "daemonsets" else "availableReplicas"
        self.assertTrue(wait_until(
            lambda: self.admin.call(f"{APPS}{kind}/{name}")["status"].get(field) == spec.get("replicas", 2), 60))

    def expose(self, name: str, part: str, **spec: Any) -> None:
        self.admin.call(CORE + "services", {"metadata": {"name": name}, "spec": {
            "selector": {"part": part}, "ports": [{"port": 80}], **spec}})

    def expect(self, wanted: int, *words: str) -> str:
        code, said = self.chaos(words[0], *self.flags, *words[1:])
        self.assertEqual(code, wanted, said)
        return said

    def test_init_writes_an_experiment_that_passes(self) -> None:
        self.deploy("db", "statefulsets", replicas=2)
        self.assertIn("wrote db-pod-loss.yaml", self.expect(0, "init", "sts/db"))
        self.assertIn("already exists", self.expect(2, "init", "sts/db"))
        self.assertIn("delete-pods db-", self.expect(0, "run", "db-pod-loss.yaml", "--allow-disruptive"))

    def test_an_audit_refuses_a_port_that_leads_only_to_other_pods(self) -> None:
        self.deploy("portless", replicas=1)
        self.expose("portless", "portless", ports=[{"port": 80, "targetPort": "http"}])
        self.assertIn("have no port named http", self.expect(2, "audit", "deployment/portless", "--image=a"))

    def test_the_library_passes_with_two_pods_and_fails_with_one(self) -> None:
        self.deploy("logs", "daemonsets")
        self.deploy("single", replicas=1, minReadySeconds=2)
        run = ["run", "pod-loss", "--allow-disruptive", "--target"]
        self.assertRegex(self.expect(0, *run, "daemonset/logs"), r"delete-pods logs-\w+\n")
        self.assertIn("\nfail: a pod is available", self.expect(1, *run, "deployment/single"))
        for name, message in (("node-drain", "does not evict the pods of a DaemonSet"),
                              ("webhook-down", "depends on its own ValidatingWebhookConfiguration"),
                              ("registry-down", "would overwrite"), ("leader-loss-at-entry", "no sample workload")):
            self.assertIn(message, self.expect(2, "plan", name, "--target=ds/logs"))

    def test_the_target_is_in_the_namespace_of_the_file_unless_a_flag_names_one(self) -> None:
        path = self.write("own", namespace="team", steadyState=[{"name": "a", "path": "/readyz"}],
                          faults=[{"fault": "delete-pods"}])
        self.assertIn("in the namespace team", self.chaos("plan", path, "--target=deploy/none", *self.flags[2:])[1])
        self.assertIn("in the namespace shop", self.expect(2, "plan", path, "--target=deploy/none"))

    def test_refuses_a_selector_that_matches_foreign_pods(self) -> None:
        self.deploy("wide", replicas=1)
        self.admin.call(CORE + "pods", {"metadata": {"name": "canary", "labels": {"part": "wide"}},
                                        "spec": {"containers": [{"name": "a", "image": "a"}]}})
        self.assertIn("also matches the pod canary", self.expect(2, "plan", "pod-loss", "--target=deploy/wide"))

    def test_an_audit_changes_nothing_without_permission(self) -> None:
        self.deploy("cart", replicas=1)
        audit = ["audit", "deployment/cart", "--image=kubeproof:1"]
        self.assertIn("no Service selects all pods", self.expect(2, *audit))
        self.expose("headless", "cart", clusterIP="None")
        self.assertIn("the Service headless is headless", self.expect(2, *audit))
        self.expose("cart", "cart")
        before = self.admin.call(CORE + "pods")["items"]

        self.assertRegex(self.expect(2, *audit), r"(?s)pod-loss +deletes one pod.*add --allow-disruptive")
        self.assertIn("--allow-disruptive has no effect", self.expect(0, *audit, "--plan", "--allow-disruptive"))
        plan = json.loads(self.expect(0, *audit, "--plan", "-o", "json"))
        self.assertEqual([check["name"] for check in plan["checks"] if "experiment" in check],
                         ["pod-loss", "eviction", "rollout"])
        self.assertEqual([risk["id"] for risk in plan["risks"]], ["one-replica", "no-readiness-probe", "no-prestop"])
        self.assertRegex(self.expect(0, *audit, "--plan", "--checks=drain"), r"evicts .*shop/cart-")
        for flag, message in (("--checks=dns-outage", "agent"), ("--port=81", "has no TCP port 81"),
                              ("--dependency=none", "there is no Service none")):
            self.assertIn(message, self.expect(2, *audit, "--allow-disruptive", flag))
        self.assertIn("needs an image of kubeproof", self.expect(2, *audit[:2]))
        self.expose("second", "cart")
        self.assertIn("choose one of the Services cart, second", self.expect(2, *audit))
        self.assertEqual(self.admin.call(CORE + "pods")["items"], before)

    def test_refuses_bad_arguments(self) -> None:
        for words, message in (([], "expected one workload"), (["pod/a"], "expected deployment/NAME"),
                               (["deploy/none"], "there is no deployment/none in the namespace shop"),
                               (["deploy/a", "--checks=flood"], "--checks: "), (["deploy/a", "--rate=0"], "--rate: "),
                               (["deploy/a", "-n", ""], "-n must not be empty"), (["deploy/a", "--path=a"], "--path: "),
                               (["deploy/a", "--latency=10s", "--duration=2s"], "--latency must be shorter than"),
                               (["deploy/a", "--duration=soon"], "--duration: ")):
            self.assertIn(message, self.expect(2, "audit", *words))


class Audit(ChaosCase):
    def test_measures_an_outage_and_leaves_nothing_even_if_it_is_killed(self) -> None:
        image = f"registry.invalid/kubeproof:test-{os.getpid()}"
        self.addCleanup(subprocess.run, [chaos_test.program, "image", "remove", image], check=True)
        for words in ["agent", "install", "--image", image, "--archive=image.tar"], ["image", "import", "image.tar"]:
            subprocess.run([chaos_test.program, *words], cwd=self.folder, check=True, stdout=subprocess.DEVNULL)
        try:
            cluster = ClusterWithImportedImages(chaos_test.program)
        except RuntimeError as error:
            self.skipTest(f"no real containers here: {error}")
        self.addCleanup(cluster.end)
        if "containers can only run as root" in cluster.words():
            self.skipTest("not run: the pod does not run as root, which needs the package uidmap")
        admin = Admin(cluster.kubeconfig)
        labels = {"app": "web"}
        container = {"name": "a", "image": "kubeproof/testpod", "args": ["http"],
                     "readinessProbe": {"tcpSocket": {"port": 80}, "initialDelaySeconds": 2, "periodSeconds": 1}}
        admin.call("/api/v1/namespaces", {"metadata": {"name": "shop"}})
        admin.call(CORE + "services",
                   {"metadata": {"name": "web"}, "spec": {"selector": labels, "ports": [{"port": 80}]}})
        admin.call(APPS + "deployments", {"metadata": {"name": "web"}, "spec": {
            "selector": {"matchLabels": labels},
            "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}}})
        self.assertTrue(wait_until(lambda: admin.call(APPS + "deployments/web")["status"].get("availableReplicas"), 60))
        audit = ["audit", "deploy/web", "-n", "shop", "--kubeconfig", cluster.kubeconfig, "--image", image,
                 "--checks=pod-loss", "--allow-disruptive", "--output=out"]

        def left() -> Any:
            return (admin.call(CORE + "pods?labelSelector=!app")["items"]
                    + admin.call(CORE + "configmaps?labelSelector=chaos.kubeproof/journal")["items"])

        code, said = self.chaos(*audit)
        self.assertEqual(code, 1, said)
        self.assertRegex(said, r"pod-loss +fail: outage of .*\n +one-replica: ")
        history = self.chaos("history", "-n", "shop", "--kubeconfig", cluster.kubeconfig)[1]
        self.assertRegex(history, r"audit-web-pod-loss +fail")
        self.assertEqual(left(), [])

        code, said = self.chaos(*audit, "--path=/status/500")
        self.assertEqual(code, 4, said)
        self.assertIn("requests failed without any fault (HTTP status 500)", said)
        self.assertNotIn("delete-pods", said)

        with subprocess.Popen([chaos_test.program, "chaos", *audit], cwd=self.folder, stdout=subprocess.DEVNULL) as run:
            self.assertTrue(wait_until(lambda: len(left()) >= 2, 60))
            run.kill()
        self.assertTrue(wait_until(lambda: not left(), 60), left())


class Responses(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):  # the test ends the generator while requests are open
            self.respond()

    def respond(self) -> None:
        request = self.request.recv(4096)
        if request.startswith(b"GET /hang "):
            self.request.recv(1)
        elif request:
            status = 503 if request.startswith(b"GET /error ") else 302 if b" /login " in request else 200
            length = 9 if request.startswith(b"GET /cut ") else 2
            self.request.sendall(b"HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\nok" % (status, length))


class Traffic(unittest.TestCase):
    def test_counts_only_complete_and_successful_responses(self) -> None:
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Responses)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        Thread(target=server.serve_forever).start()
        for path, error in (("/", ""), ("", ""), ("/error", "HTTP status 503"), ("/hang", "no response within 3s"),
                            ("/login", ""),
                            ("/cut", "the connection was closed before the end of the response")):
            command = ["timeout", "60", chaos_test.program, "chaos", "traffic", "--rate=5", "--host=a",
                       f"--address=127.0.0.1:{server.server_address[1]}", "--path=" + path]
            with subprocess.Popen(command, stdout=subprocess.PIPE) as generator:
                assert generator.stdout
                batch = json.loads(generator.stdout.readline())
                generator.terminate()
            self.assertEqual((batch["results"], batch["error"]), ("xxxxx" if error else ".....", error))
            self.assertEqual(batch["redirects"], 5 if path == "/login" else 0)


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
