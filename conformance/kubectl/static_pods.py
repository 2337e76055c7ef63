"""A control plane of static pods, and what a user sees of them."""

import glob
import os

from harness.kubectl import POLL_INTERVAL_S, KubectlCase
from harness.waiting import wait_until

MANIFEST = """
apiVersion: v1
kind: Pod
metadata: {{name: {name}, namespace: {namespace}}}
spec:
  hostNetwork: true
  terminationGracePeriodSeconds: 0
  containers:
  - {{name: main, image: kubeproof/testpod, args: [sleep, infinity]}}
"""
NODE = "control-plane"


class StaticPods(KubectlCase):
    def setUp(self):
        super().setUp()
        self.folder, = glob.glob(self.cluster.temporary + "/*/manifests")

    def put(self, file, text):
        with open(os.path.join(self.folder, "." + file), "w", encoding="utf-8") as target:
            target.write(text)
        os.rename(os.path.join(self.folder, "." + file), os.path.join(self.folder, file))

    def eventually(self, what, condition):
        self.assertTrue(wait_until(condition, 30, POLL_INTERVAL_S), what)

    def running(self, name):
        return "Running" in self.run_kubectl(f"get pod {name}").out

    def test_control_plane(self):
        for name in ("store-0", "apiserver-0", "scheduler-0", "controller-manager-0"):
            self.eventually(name, lambda: "Running" in self.k(f"get pods -A --field-selector metadata.name={name}-{NODE}"))

    def test_pods_reach_the_api(self):
        self.k("run client --image=busybox --restart=Never -- sh -c "
               "'nc -w 5 kubernetes.default 443 < /dev/null && echo reached'")
        self.eventually("it has ended", lambda: "Completed" in self.run_kubectl("get pod client").out)
        self.assertEqual("reached\n", self.k("logs client"))

    def test_mirror(self):
        self.put("web.yaml", MANIFEST.format(name="web", namespace=self.namespace))
        name = f"web-{NODE}"
        self.eventually("it runs", lambda: self.running(name))
        path = ".status.containerStatuses[0].containerID"
        container, uid = self.field(f"pod {name}", path), self.field(f"pod {name}", ".metadata.uid")
        self.k(f"delete pod {name} --now --wait=false")
        self.eventually("another mirror", lambda: self.running(name) and self.field(f"pod {name}", ".metadata.uid") != uid)
        self.assertEqual(container, self.field(f"pod {name}", path), "the container went on")
        os.remove(os.path.join(self.folder, "web.yaml"))
        self.eventually("it is gone", lambda: self.run_kubectl(f"get pod {name}").code)

    def test_broken_manifest(self):
        self.put("broken.yaml", "apiVersion: v1\nkind: Pod\n\tmetadata: x\n")
        self.put("good.yaml", MANIFEST.format(name="good", namespace=self.namespace))
        self.eventually("the other one runs", lambda: self.running(f"good-{NODE}"))
        self.eventually("an event names file and line", lambda: "broken.yaml: line 3" in self.k(
            "get events -A --field-selector reason=InvalidManifest"))
        os.remove(os.path.join(self.folder, "broken.yaml"))
        os.remove(os.path.join(self.folder, "good.yaml"))
