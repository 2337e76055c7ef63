"""What people do with StatefulSets, DaemonSets, Jobs and certificates, and the commands that ask for every kind."""

import base64
import json
import os
import subprocess

from harness.kubectl import KubectlCase, config_map
from harness.waiting import wait_until


def workload(kind: str, more: str = "") -> str:
    return f"""
apiVersion: apps/v1
kind: {kind}
metadata: {{name: web}}
spec:
  selector: {{matchLabels: {{app: set}}}}
  template:
    metadata: {{labels: {{app: set}}}}
    spec:
      terminationGracePeriodSeconds: 1
      nodeSelector: {{kubernetes.io/hostname: node-1}}
      containers: [{{name: main, image: "web:1"}}]
{more}"""


class Workloads(KubectlCase):
    def roll_and_undo(self, kind: str) -> None:
        self.k(f"rollout status {kind}/web --timeout=30s")
        for change in (f"set image {kind}/web main=web:2", f"set resources {kind}/web --limits=cpu=100m"):
            self.k(change)
            self.k(f"rollout status {kind}/web --timeout=30s")
        self.says(f"rollout history {kind}/web --revision=2", "web:2")
        self.k(f"rollout undo {kind}/web --to-revision=1")
        self.k(f"rollout status {kind}/web --timeout=30s")
        self.assertEqual({"web:1"}, set(self.field("pods", ".items[*].spec.containers[0].image").split()))
        before = self.field("pods", ".items[*].metadata.uid").split()
        self.k(f"rollout restart {kind}/web")
        self.k(f"rollout status {kind}/web --timeout=30s")
        self.assertFalse(set(before) & set(self.field("pods", ".items[*].metadata.uid").split()))

    def test_a_statefulset_rolls_and_scales(self) -> None:
        self.k("apply -f -", stdin=workload("StatefulSet", "  serviceName: web\n"))
        self.roll_and_undo("statefulset")
        self.k("scale statefulset/web --replicas=2")
        self.k("wait --for=jsonpath='{.status.readyReplicas}'=2 statefulset/web --timeout=30s")

    def test_a_daemonset_rolls_and_cannot_be_scaled(self) -> None:
        self.k("apply -f -", stdin=workload("DaemonSet"))
        self.roll_and_undo("daemonset")
        self.refused("scale daemonset/web --replicas=10", "could not find the requested resource")

    def test_a_job_from_a_cronjob(self) -> None:
        self.k("create cronjob backup --image=web:1 --schedule='0 0 29 2 *' -- exit 0")
        self.k("create job now --from=cronjob/backup")
        self.k("wait --for=condition=Complete job/now --timeout=30s")
        self.says("get all", "cronjob.batch/backup", "job.batch/now", "pod/now-")
        self.says("cluster-info dump", '"kind": "DaemonSetList"', '"kind": "ReplicationControllerList"')

    def test_apply_prunes(self) -> None:
        label = self.namespace
        self.k("apply -f -", stdin=config_map("a", label, k="v") + config_map("b", label, k="v"))
        self.says(f"apply --prune -l app={label} -f -", "configmap/b pruned", stdin=config_map("a", label, k="v"))

    def test_an_approved_certificate_names_its_user(self) -> None:
        key, certificate = (os.path.join(self.cluster.home, self.namespace + end) for end in (".key", ".crt"))
        request = subprocess.run(["openssl", "req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                                  "-nodes", "-keyout", key, "-subj", "/CN=robin"], capture_output=True, check=True)
        self.k("create -f -", stdin=json.dumps({
            "apiVersion": "certificates.k8s.io/v1", "kind": "CertificateSigningRequest",
            "metadata": {"name": self.namespace},
            "spec": {"request": base64.b64encode(request.stdout).decode(), "usages": ["client auth"],
                     "signerName": "kubernetes.io/kube-apiserver-client"}}))
        self.says(f"certificate approve {self.namespace}", "approved")
        self.assertTrue(wait_until(lambda: self.field(f"csr {self.namespace}", ".status.certificate"), 30))
        with open(certificate, "wb") as file:
            file.write(base64.b64decode(self.field(f"csr {self.namespace}", ".status.certificate")))
        self.says(f"--user=robin --client-certificate={certificate} --client-key={key} auth whoami", "robin",
                  KUBECONFIG=self.with_user("robin"))

    def with_user(self, name: str) -> str:
        """The list of kubeconfigs with one more user, who has no credentials."""
        path = os.path.join(self.cluster.home, self.namespace + ".json")
        with open(path, "w", encoding="utf-8") as file:
            json.dump({"users": [{"name": name, "user": {}}]}, file)
        return f"{self.cluster.kubeconfig}:{path}"
