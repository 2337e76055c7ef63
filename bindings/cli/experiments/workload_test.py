#!/usr/bin/python3
"""`kubeproof chaos init`, `--target`, the plan of `chaos audit`, and its traffic generator."""

import argparse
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
from cluster import Admin, Cluster, wait_until  # noqa: E402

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
        plan = json.loads(self.expect(0, *audit, "--plan", "--allow-disruptive", "-o", "json"))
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
                               (["deploy/a", "--duration=soon"], "--duration: ")):
            self.assertIn(message, self.expect(2, "audit", *words))


class Responses(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        with contextlib.suppress(ConnectionError):  # the test ends the generator while requests are open
            self.respond()

    def respond(self) -> None:
        request = self.request.recv(4096)
        if request.startswith(b"GET /hang "):
            self.request.recv(1)
        elif request:
            status = 503 if request.startswith(b"GET /error ") else 200
            length = 9 if request.startswith(b"GET /cut ") else 2
            self.request.sendall(b"HTTP/1.1 %d X\r\nContent-Length: %d\r\n\r\nok" % (status, length))


class Traffic(unittest.TestCase):
    def test_counts_only_complete_and_successful_responses(self) -> None:
        server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Responses)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        Thread(target=server.serve_forever).start()
        for path, error in (("/", ""), ("", ""), ("/error", "HTTP status 503"), ("/hang", "no response within 3s"),
                            ("/cut", "the connection was closed before the end of the response")):
            command = ["timeout", "60", chaos_test.program, "chaos", "traffic", "--rate=5", "--host=a",
                       f"--address=127.0.0.1:{server.server_address[1]}", "--path=" + path]
            with subprocess.Popen(command, stdout=subprocess.PIPE) as generator:
                assert generator.stdout
                batch = json.loads(generator.stdout.readline())
                generator.terminate()
            self.assertEqual((batch["results"], batch["error"]), ("xxxxx" if error else ".....", error))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    options, rest = parser.parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
