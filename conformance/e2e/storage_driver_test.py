#!/usr/bin/env python3
"""A storage driver (CSI) that is a process of its own, with a cluster of real containers."""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest

sys.dont_write_bytecode = True
from harness.cluster import Admin, RealCluster  # noqa: E402
from harness.doctor import has_real_containers  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

DRIVER = "folder.csi.kubeproof.dev"
PODS = "/api/v1/namespaces/default/pods"
CLAIMS = "/api/v1/namespaces/default/persistentvolumeclaims"
program = ""


def pod(name, *command, claim="a"):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {
        "restartPolicy": "Never", "terminationGracePeriodSeconds": 1,
        "containers": [{"name": "c", "image": "busybox", "command": list(command),
                        "volumeMounts": [{"name": "data", "mountPath": "/data"}]}],
        "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": claim}}]}}


class DriverCase(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = tempfile.mkdtemp(prefix="kp-csi-")
        cls.endpoint = f"unix://{cls.folder}/csi.sock"
        cls.start_driver()
        cls.cluster = RealCluster(program, f"--csi-driver={cls.endpoint}")
        cls.admin = Admin(cls.cluster.kubeconfig)
        cls.admin.call("/apis/storage.k8s.io/v1/storageclasses", {
            "apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": "folders"},
            "provisioner": DRIVER, "allowVolumeExpansion": True, "volumeBindingMode": "WaitForFirstConsumer"})

    @classmethod
    def tearDownClass(cls):
        left = cls.cluster.end()
        cls.driver.terminate()
        cls.driver.wait()
        with open("/proc/self/mountinfo", encoding="utf-8") as mounts:
            mounted = [line for line in mounts if cls.folder in line]
        shutil.rmtree(cls.folder, ignore_errors=True)
        assert not left, left
        assert not mounted, mounted

    @classmethod
    def start_driver(cls):
        cls.driver = subprocess.Popen([program, "tool", "component", "csi-driver", f"--endpoint={cls.endpoint}",
                                       "--log-level=warning", f"--folder={cls.folder}", "--die-with-parent"])

    def calls(self):
        with open(f"{self.folder}/calls", encoding="utf-8") as calls:
            return [line.split()[0] for line in calls]

    def rule(self, call, answer):
        path = f"{self.folder}/FAIL/{call}"
        if answer:
            with open(path, "w", encoding="utf-8") as file:
                file.write(answer)
        else:
            os.remove(path)

    def claim(self, name, size="1Gi"):
        self.admin.call(CLAIMS, {
            "apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": {
                "accessModes": ["ReadWriteOnce"], "storageClassName": "folders",
                "resources": {"requests": {"storage": size}}}})

    def get(self, path):
        return self.admin.call(path)

    def await_phase(self, name, phase):
        def there():
            return self.get(f"{PODS}/{name}")["status"].get("phase") == phase
        self.assertTrue(wait_until(there, 60), self.get(f"{PODS}/{name}")["status"])

    def remove(self, path):
        self.admin.call(path, method="DELETE")

        def gone():
            collection, name = path.rsplit("/", 1)
            return name not in [each["metadata"]["name"] for each in self.get(collection)["items"]]
        self.assertTrue(wait_until(gone, 60), path)


class StorageDriver(DriverCase):
    def test_a_volume_outlives_pods_and_the_driver(self):
        self.claim("a")
        self.admin.call(PODS, pod("writer", "sh", "-c", "echo text > /data/f"))
        self.await_phase("writer", "Succeeded")
        volume = self.get(f"{CLAIMS}/a")["spec"]["volumeName"]
        with open(f"{self.folder}/volumes/{volume}/f", encoding="utf-8") as file:
            self.assertEqual(file.read(), "text\n")
        self.remove(f"{PODS}/writer")
        order = [call for call in self.calls() if "Node" in call or "Publish" in call]
        self.assertLess(order.index("ControllerPublishVolume"), order.index("NodeStageVolume"))
        self.driver.send_signal(signal.SIGKILL)
        self.driver.wait()
        self.admin.call(PODS, pod("reader", "grep", "text", "/data/f"))
        self.start_driver()
        self.await_phase("reader", "Succeeded")
        self.remove(f"{PODS}/reader")
        self.remove(f"{CLAIMS}/a")
        self.assertTrue(wait_until(lambda: not os.path.exists(f"{self.folder}/volumes/{volume}"), 30))

    def test_errors_of_the_driver_are_told_and_pass(self):
        self.rule("CreateVolume", "RESOURCE_EXHAUSTED no room left")
        self.rule("NodePublishVolume", "INTERNAL a disk is stuck")
        self.claim("b")
        self.admin.call(PODS, pod("p", "true", claim="b"))

        def told(text):
            events = self.get("/api/v1/namespaces/default/events")["items"]
            return any(text in (event.get("message") or event.get("note", "")) for event in events)
        self.assertTrue(wait_until(lambda: told("desc = no room left"), 30))
        self.rule("CreateVolume", "")
        self.assertTrue(wait_until(lambda: told("desc = a disk is stuck"), 60))
        self.rule("NodePublishVolume", "")
        self.await_phase("p", "Succeeded")
        self.remove(f"{PODS}/p")
        self.remove(f"{CLAIMS}/b")

    def test_a_volume_grows_under_a_pod(self):
        self.claim("c")
        self.admin.call(PODS, pod("sleeper", "sleep", "1000", claim="c"))
        self.await_phase("sleeper", "Running")
        claim = self.get(f"{CLAIMS}/c")
        claim["spec"]["resources"]["requests"]["storage"] = "2Gi"
        self.admin.call(f"{CLAIMS}/c", claim, method="PUT")

        def size():
            return self.get(f"{CLAIMS}/c")["status"]["capacity"]["storage"]
        self.assertTrue(wait_until(lambda: size() == "2Gi", 60), self.get(f"{CLAIMS}/c")["status"])
        self.assertIn("NodeExpandVolume", self.calls())
        self.remove(f"{PODS}/sleeper")
        self.remove(f"{CLAIMS}/c")


class MountedVolume(DriverCase):
    def test_data_survives_a_restart_of_the_kubelet_and_the_end_of_the_cluster(self):
        self.claim("a")
        self.admin.call(PODS, pod("writer", "sh", "-c", "echo text > /data/f && sleep 1000"))
        self.await_phase("writer", "Running")
        path = f"{self.folder}/volumes/{self.get(f'{CLAIMS}/a')['spec']['volumeName']}/f"
        self.assertTrue(wait_until(lambda: os.path.exists(path), 30))
        [kubelet] = [pid for pid, command in self.cluster.processes().items() if " kubelet --" in command]
        os.kill(kubelet, signal.SIGKILL)
        self.admin.call(PODS, pod("reader", "grep", "text", "/data/f"))
        self.await_phase("reader", "Succeeded")
        self.cluster.process.send_signal(signal.SIGINT)
        self.assertTrue(wait_until(lambda: not self.cluster.left(), 60), self.cluster.left())
        self.assertTrue(os.path.exists(path))


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if os.geteuid() != 0 or not has_real_containers(program):
        not_run("needs root and real containers")
    unittest.main(argv=[sys.argv[0], *rest])
