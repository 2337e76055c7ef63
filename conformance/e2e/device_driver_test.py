#!/usr/bin/env python3
"""A driver of devices that is a process of its own, with real containers that claim them."""

import os
import shutil
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
from harness.cluster import Admin, RealCluster  # noqa: E402
from harness.doctor import has_real_containers  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

DRIVER = "devices.kubeproof.dev"
RESOURCES = "/apis/resource.k8s.io/v1"
PODS = "/api/v1/namespaces/default/pods"
LOOK = "test -c /dev/claimed && head -c 1 /dev/claimed > /dev/null && test $CLAIMED_DEVICE = a"
program = ""


class DeviceDriver(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp(prefix="kp-devices-")
        cls.cluster = RealCluster(program, "--nodes=1", f"--data-dir={cls.folder}")
        cls.admin = Admin(cls.cluster.kubeconfig)
        cls.driver = None

    @classmethod
    def tearDownClass(cls):
        left = cls.cluster.end()
        if cls.driver:
            cls.driver.terminate()
            cls.driver.wait()
        shutil.rmtree(cls.folder, ignore_errors=True)
        assert not left, left

    def create(self, path, kind, name, spec):
        self.admin.call(path, {"apiVersion": "v1" if path == PODS else "resource.k8s.io/v1", "kind": kind,
                               "metadata": {"name": name}, "spec": spec})

    def status(self):
        return self.admin.call(f"{PODS}/p")["status"]

    def test_a_pod_waits_for_the_driver_and_has_the_device(self):
        node = self.admin.call("/api/v1/nodes")["items"][0]["metadata"]["name"]
        self.create(f"{RESOURCES}/deviceclasses", "DeviceClass", "any", {})
        self.create(f"{RESOURCES}/resourceslices", "ResourceSlice", "s", {
            "driver": DRIVER, "nodeName": node, "devices": [{"name": "d"}],
            "pool": {"name": "p", "generation": 1, "resourceSliceCount": 1}})
        self.create(f"{RESOURCES}/namespaces/default/resourceclaims", "ResourceClaim", "a", {
            "devices": {"requests": [{"name": "r", "exactly": {"deviceClassName": "any"}}]}})
        self.create(PODS, "Pod", "p", {
            "restartPolicy": "Never", "resourceClaims": [{"name": "d", "resourceClaimName": "a"}],
            "containers": [{"name": "c", "image": "busybox", "command": ["sh", "-c", LOOK],
                            "resources": {"claims": [{"name": "d"}]}}]})

        def is_told():
            events = self.admin.call("/api/v1/namespaces/default/events")["items"]
            return any(f"DRA driver {DRIVER} is not registered" in event.get("message", "") for event in events)
        self.assertTrue(wait_until(is_told, 30), self.status())
        type(self).driver = subprocess.Popen([program, "tool", "component", "device-driver",
                                              f"--kubelet-dir={self.folder}/node-1",
                                              "--log-level=warning", "--die-with-parent"])
        self.assertTrue(wait_until(lambda: self.status()["phase"] == "Succeeded", 60), self.status())
        self.assertEqual(os.listdir(f"{self.folder}/node-1/cdi"), [])


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if os.geteuid() != 0 or not has_real_containers(program):
        not_run("needs root and real containers")
    unittest.main(argv=[sys.argv[0], *rest])
