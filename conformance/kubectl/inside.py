"""A client inside of a pod, which knows nothing but what every pod has: variables, a token, a certificate."""

import json
import re
import subprocess

from harness.kubectl import KubectlCase
from harness.waiting import wait_until

# The program itself stands in for a client library: without a kubeconfig it uses the same things.
POD = """
apiVersion: v1
kind: Pod
metadata: {{name: {name}}}
spec:
  restartPolicy: Never
  containers:
  - name: main
    image: busybox
    command: [/tools/kubectl, --cache-dir=/tmp, get, pods, {name}, -o, name]
    volumeMounts: {mounts}
  volumes: {volumes}
"""

ACCOUNT = "/var/run/secrets/kubernetes.io/serviceaccount"

ROLE = """
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {{name: reader}}
rules: [{{apiGroups: [""], resources: [pods], verbs: [get]}}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {{name: reader}}
roleRef: {{apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}}
subjects: [{{kind: ServiceAccount, name: default, namespace: {namespace}}}]
"""


def pod_with(kubectl, name):
    """A pod that mounts kubectl and its shared libraries. Debian's kubectl is linked dynamically."""
    libraries = subprocess.run(["ldd", kubectl], capture_output=True, text=True, check=False).stdout
    files = [(str(kubectl), "/tools/kubectl"), *((path, path) for path in re.findall(r"(/\S+) \(0x", libraries))]
    mounts = [{"name": f"file-{i}", "mountPath": inside, "readOnly": True} for i, (_, inside) in enumerate(files)]
    volumes = [{"name": f"file-{i}", "hostPath": {"path": outside}} for i, (outside, _) in enumerate(files)]
    return POD.format(name=name, mounts=json.dumps(mounts), volumes=json.dumps(volumes))


class Inside(KubectlCase):
    def run_pod(self, name):
        """What it said in the end."""
        self.k("create -f -", stdin=pod_with(self.program.path, name))
        phase = f"get pod {name} -o jsonpath={{.status.phase}}"
        self.assertTrue(wait_until(lambda: self.k(phase) in ("Succeeded", "Failed"), 30, interval_s=0.1),
                        "the pod does not end")
        return self.k(f"logs {name}")

    def test_reads_the_api_as_its_account(self):
        account = f'User "system:serviceaccount:{self.namespace}:default" cannot get resource "pods"'
        self.assertIn(account, self.run_pod("stranger"))
        self.k("create -f -", stdin=ROLE.format(namespace=self.namespace))
        self.assertEqual("pod/reader\n", self.run_pod("reader"))

    def test_reads_the_metrics_of_its_kubelet_as_metrics_server_does(self):
        node = self.k("get nodes -o jsonpath={.items[0].metadata.name}")
        address = self.field(f"node/{node}", ".status.addresses[0].address")
        port = self.field(f"node/{node}", ".status.daemonEndpoints.kubeletEndpoint.Port")
        pod = pod_with(self.program.path, "scraper")
        self.k("create -f -", stdin=re.sub("command: .*", "command: [sleep, infinity]", pod))
        self.k("wait --for=condition=Ready pod/scraper --timeout=30s")
        own = self.k(f"exec scraper -- cat {ACCOUNT}/token")

        def scrape(path, token=own):
            answer = self.run_kubectl(f"exec scraper -- /tools/kubectl --cache-dir=/tmp --token={token} "
                                      f"--server=https://{address}:{port} --certificate-authority={ACCOUNT}/ca.crt "
                                      f"get --raw {path}")
            return answer.out + answer.error

        self.assertIn("Unauthorized", scrape("/metrics/resource", "forged"))
        self.assertIn("Forbidden", scrape("/metrics/resource"))
        name = f"scraper-{self.namespace}"
        self.k(f"create clusterrole {name} --verb=get --resource=nodes/metrics")
        self.addCleanup(self.k, f"delete clusterrole,clusterrolebinding {name}")
        self.k(f"create clusterrolebinding {name} --clusterrole={name} --serviceaccount={self.namespace}:default")
        self.assertTrue(wait_until(lambda: "\nnode_cpu_usage_seconds_total " in scrape("/metrics/resource"), 30))
        self.assertIn("Forbidden", scrape("/pods"))
