"""cordon, uncordon, taint, drain: all on node-2, so one test for all. And why a pod is where it is."""

import json
import subprocess
import tempfile

from harness.kubectl import TIMEOUT, KubectlCase
from harness.waiting import wait_until


class Nodes(KubectlCase):
    def nodes_of_pods(self):
        return self.field("pods", ".items[*].spec.nodeName").split()

    def test_cordon_taint_and_drain(self):
        self.since(23)
        # A name that no other test has: drain selects pods of all namespaces.
        self.roll_out("drained", 4)
        self.assertEqual({"node-1", "node-2"}, set(self.nodes_of_pods()))
        self.assertEqual("node/node-2 cordoned\n", self.k("cordon node-2"))
        self.assertEqual("Ready,SchedulingDisabled", self.columns("get node node-2")[1][1])
        self.k("create poddisruptionbudget drained --selector=app=drained --min-available=4")
        self.k("wait --for=jsonpath='{.status.currentHealthy}'=4 pdb/drained --timeout=30s")
        drain = "drain node-2 --ignore-daemonsets --pod-selector=app=drained"
        self.refused(f"{drain} --timeout=1s", "Cannot evict pod as it would violate the pod's disruption budget")
        self.k("patch pdb drained --type=merge -p '{\"spec\":{\"minAvailable\":3}}'")
        out = self.k(f"{drain} --timeout=60s")
        self.assertIn("node/node-2 drained", out)
        self.k("rollout status deployment/drained --timeout=30s")
        self.k("wait --for=jsonpath='{.status.readyReplicas}'=4 deployment/drained --timeout=30s")
        self.assertEqual({"node-1"}, set(self.nodes_of_pods()))
        self.assertEqual("node/node-2 uncordoned\n", self.k("uncordon node-2"))
        self.assertEqual("", self.field("node node-2", ".spec.unschedulable"))

        self.assertEqual("node/node-2 tainted\n", self.k("taint node node-2 example.com/only=me:NoSchedule"))
        self.refused("taint node node-2 example.com/only=you:NoSchedule", "already has example.com/only taint")
        self.k("rollout restart deployment/drained")
        self.k("rollout status deployment/drained --timeout=30s")
        self.assertEqual("example.com/only", self.field("node node-2", ".spec.taints[*].key"))
        self.assertEqual("node/node-2 untainted\n", self.k("taint node node-2 example.com/only:NoSchedule-"))
        self.k("label node node-2 disk=fast")
        self.says("get nodes -l disk=fast -o name", "node/node-2")
        self.k("label node node-2 disk-")


class Explain(KubectlCase):
    def explain(self, pod):
        """What `kubeproof tool explain scheduling` says; the cluster is the one of $KUBECONFIG."""
        return subprocess.run([self.cluster.program, "tool", "explain", "scheduling", pod],
                              env=self.environment, capture_output=True, text=True, timeout=TIMEOUT, check=True).stdout

    def test_why_a_pod_is_where_it_is(self):
        self.k("run small --image=web:1")
        self.k("wait --for=condition=Ready pod/small --timeout=30s")
        self.assertRegex(self.explain(f"{self.namespace}/small"), rf"pod {self.namespace}/small is on node-[12]")
        self.k("run large --image=web:1 --overrides='{\"spec\":{\"containers\":[{\"name\":\"large\",\"image\":\"a\","
               "\"resources\":{\"requests\":{\"cpu\":\"999\"}}}]}}'")
        self.assertIn("node-1: refused by NodeResourcesFit: Insufficient cpu", self.explain(f"{self.namespace}/large"))

    def test_who_may_connect_to_whom(self):
        self.k("run web --image=web:1 --labels=app=web --expose --port=80")
        self.k("run client --image=web:1")
        self.k("wait --for=condition=Ready pod/web pod/client --timeout=30s")

        def explain(target):
            words = [self.cluster.program, "tool", "explain", "network", f"{self.namespace}/client", target]
            return subprocess.run(words, env=self.environment, capture_output=True, text=True, timeout=TIMEOUT,
                                  check=False)
        page = f"{self.namespace}/web:80"
        self.assertEqual(explain(page).returncode, 0)
        policy = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "closed"},
                  "spec": {"podSelector": {"matchLabels": {"app": "web"}}}}
        self.k("apply -f -", stdin=json.dumps(policy))
        self.k("expose pod web --name=outer --type=NodePort --port=80 --external-ip=198.51.100.9")
        address, port = self.k("get service outer -o jsonpath='{.spec.clusterIP} {.spec.ports[0].nodePort}'").split()
        nodes = self.k("get nodes -o jsonpath='{..addresses[?(@.type==\"InternalIP\")].address}'").split()
        self.assertTrue(wait_until(lambda: explain(address + ":80").stdout and explain("svc/" + page).stdout, TIMEOUT))
        self.assertRegex(explain(address + ":80").stdout, rf"service {self.namespace}/outer on .*tcp {address}:80 -> ")
        self.assertEqual(explain(address + ":81").returncode, 3)
        self.assertIn("ingress: denied", explain(address + ":80").stdout)
        for target in ["198.51.100.9:80", *[f"{node}:{port}" for node in nodes]]:
            self.assertIn(f"to pod {self.namespace}/web, tcp port 80: denied", explain(target).stdout)
        for target in (page, "svc/" + page):
            said = explain(target)
            self.assertEqual(said.returncode, 1, said.stderr)
            self.assertIn(f"ingress: denied: isolated by {self.namespace}/closed,", said.stdout)
        self.assertEqual(explain("web").returncode, 2)

    def test_cluster_and_namespace_are_those_of_kubectl(self):
        self.k("run small --image=web:1")
        self.k("wait --for=condition=Ready pod/small --timeout=30s")
        place = {"cluster": "kubeproof", "user": "kubeproof", "namespace": self.namespace}
        with tempfile.NamedTemporaryFile("w", encoding="utf-8") as mine:
            json.dump({"current-context": "here", "contexts": [{"name": "here", "context": place}]}, mine)
            mine.flush()
            self.environment["KUBECONFIG"] = f"{mine.name}:/none:{self.cluster.kubeconfig}"
            self.assertIn(f"pod {self.namespace}/small is on", self.explain("small"))
