#!/usr/bin/env python3
"""Simulated nodes at scale: many in one process, made by manifests, and pods that follow rules."""

import json
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

NODES = 150
RULES = """
- pods: {app: breaks}
  end: 100ms
  exitCode: 7
- pods: {app: busy}
  cpu: 250m
  memory: 64Mi
- pods: {app: shares}
  load: 600m
"""
program = ""


def pod(name, app, **spec):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": app}},
            "spec": {"containers": [{"name": "c", "image": "example.com/app"}], **spec}}


class Nodes(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        with tempfile.NamedTemporaryFile("w", suffix=".yaml") as rules:
            rules.write(RULES)
            rules.flush()
            cls.cluster = Cluster(program, f"--nodes={NODES}", f"--rules={rules.name}")
        cls.admin = Admin(cls.cluster.kubeconfig)

    @classmethod
    def tearDownClass(cls):
        left = cls.cluster.end()
        assert not left, left

    def create(self, path, body):
        return self.admin.call(path, body)

    def pods(self, **options):
        return self.admin.call("/api/v1/namespaces/default/pods")["items"]

    def test_all_are_ready_and_take_pods(self):
        self.assertTrue(wait_until(  # a controller gives them out, whether a node is ready or not
            lambda: all("podCIDR" in node["spec"] for node in self.admin.call("/api/v1/nodes")["items"]), 30))
        nodes = self.admin.call("/api/v1/nodes")["items"]
        ready = [node for node in nodes if {"type": "Ready", "status": "True"}.items() <=
                 {key: value for each in node["status"]["conditions"] if each["type"] == "Ready"
                  for key, value in each.items()}.items()]
        self.assertGreaterEqual(len(ready), NODES)
        self.assertEqual(len({node["spec"]["podCIDR"] for node in ready}), len(ready))
        for number in range(NODES):
            self.create("/api/v1/namespaces/default/pods",
                        pod(f"one-{number}", "web", nodeName=f"node-{number + 1}"))

        def running():
            return sum(each["status"].get("phase") == "Running" for each in self.pods()
                       if each["metadata"]["name"].startswith("one-"))
        self.assertTrue(wait_until(lambda: running() == NODES, 30), running())

    def test_pods_follow_the_rules(self):
        path = "/api/v1/namespaces/default/pods"
        self.create(path, pod("breaks", "breaks", restartPolicy="Never"))
        self.create(path, pod("busy", "busy"))

        def status(name):
            return self.admin.call(f"{path}/{name}")["status"]
        self.assertTrue(wait_until(lambda: status("breaks")["phase"] == "Failed", 20))
        self.assertEqual(status("breaks")["containerStatuses"][0]["state"]["terminated"]["exitCode"], 7)
        self.assertTrue(wait_until(lambda: status("busy")["phase"] == "Running", 20))

        def usage():
            try:
                found = self.admin.call("/apis/metrics.k8s.io/v1beta1/namespaces/default/pods/busy")
            except OSError:  # not measured yet
                return None
            return found["containers"][0]["usage"]
        self.assertTrue(wait_until(lambda: usage() and usage()["memory"] == "65536Ki", 40), usage())

    def test_an_autoscaler_adds_pods_that_share_the_load(self):
        labels = {"app": "shares"}
        container = {"name": "c", "image": "example.com/app", "resources": {"requests": {"cpu": "200m"}}}
        self.create("/apis/apps/v1/namespaces/default/deployments", {
            "metadata": {"name": "shares"},
            "spec": {"selector": {"matchLabels": labels},
                     "template": {"metadata": {"labels": labels}, "spec": {"containers": [container]}}}})
        self.create("/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers", {
            "metadata": {"name": "shares"},
            "spec": {"scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "shares"},
                     "maxReplicas": 20}})

        def status():
            path = "/apis/autoscaling/v2/namespaces/default/horizontalpodautoscalers/shares"
            return self.admin.call(path)["status"]
        # 600m for 160m each, which is 80 % of what a pod requests.
        self.assertTrue(wait_until(lambda: status().get("currentReplicas") == 4, 90), status())

    def test_nodes_of_manifests_are_played_with_what_they_promise(self):
        node = {"apiVersion": "v1", "kind": "Node",
                "metadata": {"name": "gpu-0", "annotations": {"kwok.x-k8s.io/node": "fake"}, "labels": {"type": "gpu"}},
                "status": {"capacity": {"cpu": "64", "memory": "256Gi", "pods": "200", "nvidia.com/gpu": "8"}}}
        self.create("/api/v1/nodes", node)
        asks = {"name": "c", "image": "example.com/app", "resources": {"limits": {"nvidia.com/gpu": "8"}}}
        self.create("/api/v1/namespaces/default/pods", pod("learns", "gpu", containers=[asks]))

        def learns():
            return self.admin.call("/api/v1/namespaces/default/pods/learns")
        self.assertTrue(wait_until(lambda: learns()["status"].get("phase") == "Running", 20), json.dumps(learns()))
        self.assertEqual(learns()["spec"]["nodeName"], "gpu-0")
        self.admin.call("/api/v1/nodes/gpu-0", method="DELETE")
        names = {item["metadata"]["name"] for item in self.admin.call("/api/v1/nodes")["items"]}
        self.assertNotIn("gpu-0", names)


class Rules(unittest.TestCase):
    def complaint(self, rules, *flags):
        """What `up` says about the file before it starts anything."""
        with tempfile.NamedTemporaryFile("wb", suffix=".yaml") as file:
            file.write(rules)
            file.flush()
            run = subprocess.run([program, "up", "--runtime=simulated", "--rules", file.name, *flags],
                                 capture_output=True, text=True, check=False, timeout=60)
            self.assertEqual(run.returncode, 2)
            self.assertEqual(run.stderr.count("\n"), 1, run.stderr)
            return run.stderr.replace(file.name, "FILE")

    def test_what_is_wrong_is_said_before_the_start(self):
        for rules, why in ((b"- redy: 1s\n", 'FILE: rule 1: unknown key "redy"'),
                           (b"- start: 1s\n\tend: 2s\n", "FILE: line 2, column 1: a tab cannot indent"),
                           (b"- namespace: caf\xe9\n", "FILE: line 1 is not UTF-8")):
            with self.subTest(rules=rules):
                self.assertIn("--rules: " + why, self.complaint(rules))

    def test_the_example_of_the_help_is_taken_however_it_is_saved(self):
        said = subprocess.run([program, "tool", "component", "nodes", "--help"], capture_output=True, text=True,
                              check=True).stdout
        example = said[said.index("  - pods:"):]
        for saved in (example.encode(), example.replace("\n", "\r\n").encode("utf-8-sig"), example.encode("utf-16")):
            self.assertIn("--timeout", self.complaint(saved, "--timeout=0s"))


def main():
    global program
    parser = argument_parser()
    arguments, rest = parser.parse_known_args()
    program = arguments.kubeproof
    return 0 if unittest.main(argv=[sys.argv[0], *rest], exit=False).result.wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
