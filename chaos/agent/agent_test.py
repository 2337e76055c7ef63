#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""An experiment on the bundled cluster as if it were somebody else's: by its kubeconfig and by agents on its nodes."""

import contextlib
import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

import yaml

sys.dont_write_bytecode = True
from harness.cluster import Admin, RealCluster  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

NAMESPACE = "/api/v1/namespaces/kubeproof-agents"
COLLECTIONS = {"Namespace": "/api/v1/namespaces", "ServiceAccount": NAMESPACE + "/serviceaccounts",
               "Role": "/apis/rbac.authorization.k8s.io/v1/namespaces/kubeproof-agents/roles",
               "RoleBinding": "/apis/rbac.authorization.k8s.io/v1/namespaces/kubeproof-agents/rolebindings"}
WEB: dict[str, Any] = {
    "apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
    "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
             "template": {"metadata": {"labels": {"app": "web"}},
                          "spec": {"terminationGracePeriodSeconds": 1,
                                   "volumes": [{"name": "data", "emptyDir": {"medium": "Memory", "sizeLimit": "8Mi"}}],
                                   "containers": [{"name": "web", "image": "busybox",
                                                   "command": ["httpd", "-f", "-p", "8080"],
                                                   "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                                                   "readinessProbe": {"httpGet": {"port": 8080, "path": "/"},
                                                                      "periodSeconds": 1}}]}}}}
# It sends packets through the uplink of node-1, to a closed port on the bridge between the nodes.
SENDER = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "sender"},
          "spec": {"nodeName": "node-1", "terminationGracePeriodSeconds": 0, "containers": [{
              "name": "sender", "image": "busybox",
              "command": ["sh", "-c", "for i in $(seq 1500); do nc -w 1 10.243.0.254 9; sleep 0.2; done"]}]}}
CLIENT = """
  - apiVersion: v1
    kind: Pod
    metadata: {name: NAME, labels: {app: NAME}}
    spec:
      terminationGracePeriodSeconds: 0
      containers:
      - name: client
        image: busybox
        command: [sleep, infinity]
        readinessProbe: {exec: {command: [wget, -qO-, "http://shop"]}, periodSeconds: 1, failureThreshold: 2,
                         successThreshold: 2}"""
BETWEEN_PODS = """
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata: {name: between}
spec:
  action: partition
  direction: from
  duration: 8s
  mode: all
  selector: {labelSelectors: {app: shop}}
  target: {mode: all, selector: {labelSelectors: {app: chosen}}}
---
apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: between}
spec:
  steadyState:
  - {name: the chosen client is served, object: {apiVersion: v1, kind: Pod, name: chosen}, mayFailFor: 30s,
     expect: "self.status.containerStatuses[0].ready"}
  - {name: the other client is served, object: {apiVersion: v1, kind: Pod, name: other},
     expect: "self.status.containerStatuses[0].ready"}
  objects:
  - {apiVersion: v1, kind: Service, metadata: {name: shop}, spec: {selector: {app: shop}, ports: [{port: 80}]}}
  - apiVersion: v1
    kind: Pod
    metadata: {name: shop, labels: {app: shop}}
    spec: {terminationGracePeriodSeconds: 0, containers: [{name: web, image: kubeproof/testpod, args: [http]}]}
""" + CLIENT.replace("NAME", "chosen") + CLIENT.replace("NAME", "other")
program = ""


def command_line(pid: str) -> bytes:
    with contextlib.suppress(OSError), open(f"/proc/{pid}/cmdline", "rb") as file:
        return file.read()
    return b""


def experiment(*faults: dict[str, Any]) -> dict[str, Any]:
    pods = {"apiVersion": "v1", "kind": "Pod", "selector": "app=web"}
    state = {"name": "two pods run", "object": pods, "mayFailFor": "20s",
             "expect": "self.items.size() == 2 && self.items.all(p, p.status.phase == 'Running')"}
    return {"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "own"},
            "spec": {"objects": [WEB], "steadyState": [state], "faults": list(faults), "recoverWithin": "30s"}}


class Agents(unittest.TestCase):
    cluster: RealCluster
    folder: str
    agents: dict[str, subprocess.Popen[bytes]]

    @classmethod
    def setUpClass(cls) -> None:
        cls.folder = tempfile.mkdtemp(prefix="kp-agents-")
        cls.cluster = RealCluster(program, "--nodes=2")
        cls.admin = Admin(cls.cluster.kubeconfig)
        manifest = subprocess.run([program, "chaos", "agent", "--manifest"], capture_output=True, check=True).stdout
        for each in yaml.safe_load_all(manifest):
            cls.admin.call(COLLECTIONS[each["kind"]], each)
        cls.agents = {node: cls.start_agent(node, line) for node, line in cls.kubelets().items()}
        leases = "/apis/coordination.k8s.io/v1/namespaces/kubeproof-agents/leases"
        assert wait_until(lambda: len(cls.admin.call(leases)["items"]) == 2, 20), "the agents do not report"

    @classmethod
    def tearDownClass(cls) -> None:
        for agent in cls.agents.values():
            agent.terminate()
        codes = [agent.wait(20) for agent in cls.agents.values()]
        left = cls.cluster.end()
        shutil.rmtree(cls.folder)
        assert not left and codes == [0, 0], (left, codes)

    @classmethod
    def kubelets(cls) -> dict[str, str]:
        """Their command lines, by node."""
        found = {}
        for line in cls.cluster.processes().values():
            node = re.search("--hostname-override[= ](\\S+)", line)
            if " kubelet " in line and node:
                found[node.group(1)] = line
        return found

    @classmethod
    def start_agent(cls, node: str, kubelet: str) -> subprocess.Popen[bytes]:
        """With the rights that the manifest gives to agents, and no others."""
        network = re.search("--network-namespace[= ](\\S+)", kubelet)
        assert network, kubelet
        token = cls.admin.call(NAMESPACE + "/serviceaccounts/agent/token", {"spec": {"expirationSeconds": 3600}})
        config = yaml.safe_load(cls.admin.text)
        config["users"][0]["user"] = {"token": token["status"]["token"]}
        path = f"{cls.folder}/{node}.kubeconfig"
        with open(path, "w", encoding="utf-8") as file:
            yaml.safe_dump(config, file)
        return subprocess.Popen(
            [program, "chaos", "agent", "--node=" + node, "--kubeconfig=" + path, "--network=" + network.group(1),
             f"--journal={cls.folder}/{node}", "--log-level=warning", "--die-with-parent"])

    def chaos(self, action: str, *faults: dict[str, Any]) -> tuple[int, str]:
        return self.chaos_of_file(action, json.dumps(experiment(*faults)))

    def chaos_of_file(self, action: str, text: str) -> tuple[int, str]:
        path = self.folder + "/own.yaml"
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        flags = ["--allow-disruptive", f"--out={self.folder}/out"] if action == "run" else []
        done = subprocess.run([program, "chaos", action, path, "--kubeconfig=" + self.cluster.kubeconfig, *flags],
                              capture_output=True, text=True, check=False, timeout=200)
        return done.returncode, done.stdout + done.stderr

    def test_conform_has_the_faults_of_nodes_and_withdraws_them_if_it_is_killed(self) -> None:
        def config_maps(label: str) -> list[Any]:
            return self.admin.call(f"/api/v1/configmaps?labelSelector=chaos.kubeproof/{label}")["items"]

        command = [program, "conform", "--kubeconfig=" + self.cluster.kubeconfig, "--faults",
                   "--id=properties/api/label-selectors,api/object/create-answers-201"]
        plan = subprocess.run([*command, "--dry-run"], capture_output=True, text=True, check=True)
        self.assertRegex(plan.stderr, r"kill kubelet for 5s-20s: one of node-1, node-2\n  pause kubelet .*\n"
                                      r"  partition node .*\n  limit: the faults spare apiserver, ")
        self.assertIn("create-answers-201: with --faults, only properties and histories run", plan.stdout)
        with subprocess.Popen([*command, "--allow-disruptive", f"--out={self.folder}/conform"],
                              stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
            was_ordered = wait_until(lambda: config_maps("run"), 60)
            run.kill()
        self.assertTrue(was_ordered)
        self.assertTrue(wait_until(lambda: not config_maps("run") and not config_maps("journal"), 30))

    def test_a_fault_that_breaks_off_gives_no_verdict(self) -> None:
        def injectors() -> list[str]:
            found = []
            for agent in self.agents.values():
                with open(f"/proc/{agent.pid}/task/{agent.pid}/children", encoding="utf-8") as children:
                    found += [pid for pid in children.read().split() if b"\0inject\0" in command_line(pid)]
            return found

        def is_on() -> bool:
            leases = self.admin.call("/apis/coordination.k8s.io/v1/namespaces/kubeproof-agents/leases")
            return "stood still" in json.dumps(leases)

        with ThreadPoolExecutor(1) as thread:
            run = thread.submit(self.chaos, "run", {"fault": "pause", "objects": {"selector": "app=web"}, "for": "8s"})
            self.assertTrue(wait_until(lambda: injectors() and is_on(), 60))
            for pid in injectors():
                os.kill(int(pid), signal.SIGKILL)
            code, said = run.result()
        self.assertEqual(code, 4, said)
        self.assertRegex(said, "did not (go as planned|happen)")

    def test_a_fault_of_all_pods_reaches_a_new_one(self) -> None:
        self.assertTrue(wait_until(lambda: "stood still" not in self.reports(), 30))
        late = {"metadata": {"name": "late", "labels": {"app": "late"}}, "spec": {
            "terminationGracePeriodSeconds": 0,
            "containers": [{"name": "late", "image": "busybox", "command": ["sleep", "600"]}]}}
        with ThreadPoolExecutor(1) as thread:
            fault = {"fault": "pause", "objects": {"selector": "app in (web, late)"}, "count": "all", "for": "15s"}
            run = thread.submit(self.chaos, "run", fault)
            self.assertTrue(wait_until(lambda: "stood still" in self.reports(), 60))
            self.admin.call("/api/v1/namespaces/default/pods", late)
            self.addCleanup(self.admin.call, "/api/v1/namespaces/default/pods/late", method="DELETE")
            said = run.result()[1]
        self.assertRegex(said, "in the new pod late, .*stood still")
        self.assertEqual(self.admin.call(NAMESPACE + "/configmaps?labelSelector=chaos.kubeproof/run")["items"], [])

    def reports(self) -> str:
        return json.dumps(self.admin.call("/apis/coordination.k8s.io/v1/namespaces/kubeproof-agents/leases"))

    def test_a_restarted_agent_ends_the_run_and_keeps_the_effect(self) -> None:
        self.assertTrue(wait_until(lambda: "stood still" not in self.reports(), 30))
        with ThreadPoolExecutor(1) as thread:
            run = thread.submit(self.chaos, "run", {"fault": "pause", "target": "kubelet-node-1", "for": "10m"})
            self.assertTrue(wait_until(lambda: "stood still" in self.reports(), 60))
            self.agents["node-1"].kill()
            self.agents["node-1"].wait()
            self.agents["node-1"] = self.start_agent("node-1", self.kubelets()["node-1"])
            code, said = run.result()
        self.assertEqual(code, 4, said)
        self.assertRegex(said, "ended after .*: on node-1, the agent was restarted")
        self.assertNotIn("no effect", said)

    def test_a_fault_follows_its_pod_to_a_new_container(self) -> None:
        pods = {"objects": {"selector": "app=web"}, "draw": "same"}
        code, said = self.chaos("run", {**pods, "fault": "memory", "size": "8Mi", "for": "15s"},
                                {**pods, "fault": "kill", "at": "1s", "for": "1s"})
        self.assertEqual(code, 0, said)
        self.assertIn("followed the pod to 1 new container (most recently: used ", said)

    def test_an_unattended_order_waits_for_one_renewal_and_ends_by_itself(self) -> None:
        def report() -> dict[str, Any]:
            lease = self.admin.call("/apis/coordination.k8s.io/v1/namespaces/kubeproof-agents/leases/node-1")
            return dict(json.loads(lease["metadata"]["annotations"]["chaos.kubeproof/faults"]).get("alone", {}))

        fault = {"fault": "pause", "component": "kubelet", "for": "12s", "unattended": True}
        order: dict[str, Any] = {"metadata": {"name": "alone", "labels": {"chaos.kubeproof/run": "none"}},
                                 "data": {"node-1": json.dumps(fault)}}
        self.admin.call(NAMESPACE + "/configmaps", order)
        self.addCleanup(self.admin.call, NAMESPACE + "/configmaps/alone", method="DELETE")
        self.assertTrue(wait_until(report, 30))
        self.assertFalse(wait_until(self.stopped_kubelets, 1))
        order["metadata"]["annotations"] = {"chaos.kubeproof/renewals": "1"}
        self.admin.call(NAMESPACE + "/configmaps/alone", order, method="PUT")
        self.assertTrue(wait_until(lambda: report()["state"] == "over", 60), report())
        self.assertGreaterEqual(report()["endedMs"] - report()["beganMs"], 12000)
        self.assertEqual(self.stopped_kubelets(), [])

    def test_plans_refuse_what_cannot_work(self) -> None:
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "host"},
               "spec": {"hostNetwork": True, "containers": [{"name": "c", "image": "busybox"}]}}
        cases: list[tuple[dict[str, Any], str]] = [
            ({"fault": "pause", "objects": {"selector": "app=typo"}}, "no running pods in default with app=typo"),
            ({"fault": "kill", "target": "kubelet-node-3"}, "there are no nodes named node-3"),
            ({"fault": "loss", "objects": {"names": ["host"]}}, "loss 1 of the pods: host uses hostNetwork"),
            ({"fault": "full-disk", "objects": {"selector": "app=web"}, "folder": "/tmp"}, "add `force: true`")]
        for fault, reason in cases:
            file = experiment(fault)
            file["spec"]["objects"].append(pod)
            code, said = self.chaos_of_file("plan", json.dumps(file))
            self.assertEqual(code, 2, said)
            self.assertIn(reason, said)

    def test_runs_a_partition_of_chaos_mesh_between_pods(self) -> None:
        code, said = self.chaos_of_file("run", BETWEEN_PODS)
        self.assertEqual(code, 0, said)
        self.assertRegex(said, "the chosen client is served: failed for")

    def test_breaks_pods_and_nodes_and_tells_what_it_did(self) -> None:
        pods = {"objects": {"selector": "app=web"}, "count": "all", "for": "2s"}
        node = {"objects": {"kind": "Node", "selector": "kubernetes.io/hostname=node-1"}, "for": "2s"}
        self.admin.call("/api/v1/namespaces/kube-public/pods", SENDER)
        code, said = self.chaos(
            "run", {**pods, "fault": "partition", "port": 8080, "optional": True},
            {**pods, "fault": "pause", "at": "3s"},
            {**pods, "fault": "full-disk", "folder": "/data"}, {**pods, "fault": "memory", "size": "16Mi"},
            {**node, "fault": "partition", "at": "6s"}, {**node, "fault": "pause", "component": "kubelet", "at": "9s"},
            {**node, "fault": "kill", "component": "kubelet", "at": "12s"},
            {**pods, "fault": "cpu", "size": 1})
        self.assertEqual(code, 0, said)
        for effect in ("partition all of the pods: node-. hit [0-9]+ packets? of the pod's own node only",
                       "pause all of the pods: .*stood still",
                       "full-disk all of the pods: .*took 8 MiB, left 0 KiB",
                       "memory all of the pods: .*used [12]. MiB",
                       "partition 1 of the nodes: node-1 hit [0-9]+ packet",
                       "pause the kubelet of 1 of the nodes: .*stood still",
                       "kill the kubelet of 1 of the nodes: node-1 killed",
                       "cpu all of the pods: node-. used .* of CPU time"):
            self.assertRegex(said, effect)
        self.assertIn("nothing is left of the experiment", said)
        self.assertEqual(self.admin.call(NAMESPACE + "/configmaps?labelSelector=chaos.kubeproof/run")["items"], [])

    def test_runs_an_experiment_of_the_library(self) -> None:
        done = subprocess.run([program, "chaos", "run", "node-frozen", "--kubeconfig=" + self.cluster.kubeconfig,
                               "--allow-disruptive", f"--out={self.folder}/out"], capture_output=True, text=True,
                              check=False, timeout=200)
        self.assertEqual(done.returncode, 0, done.stdout + done.stderr)
        self.assertRegex(done.stdout, "node-. [0-9]+ threads? stood still")

    def test_plans_say_what_agents_need_and_lack(self) -> None:
        nodes = {"objects": {"kind": "Node"}, "fault": "loss"}
        code, said = self.chaos("plan", nodes)
        self.assertEqual(code, 0, said)
        self.assertIn("chosen among: node-1, node-2", said)
        self.assertIn("exact: packet filter rules", said)
        self.assertIn("agents need: NET_ADMIN, SETGID, SYS_ADMIN, SYS_PTRACE", said)
        code, said = self.chaos("plan", {"objects": {"selector": "app=web"}, "fault": "jvm"})
        self.assertEqual(code, 2, said)
        self.assertIn("jvm is not supported: ", said)

    def test_ends_when_the_controller_is_killed(self) -> None:
        path = self.folder + "/killed.yaml"
        fault = {"objects": {"kind": "Node"}, "count": "all", "fault": "pause", "component": "kubelet", "for": "10m"}
        with open(path, "w", encoding="utf-8") as file:
            json.dump(experiment(fault), file)
        run = subprocess.Popen([program, "chaos", "run", path, "--kubeconfig=" + self.cluster.kubeconfig,
                                "--allow-disruptive", "--allow-data-loss"], cwd=self.folder, stdout=subprocess.DEVNULL)
        stopped = self.stopped_kubelets
        try:
            self.assertTrue(wait_until(lambda: len(stopped()) == 2, 60))
        finally:
            run.kill()
            run.wait()
        self.assertTrue(wait_until(lambda: not stopped(), 20), stopped())

    def stopped_kubelets(self) -> list[int]:
        found = []
        for pid, line in self.cluster.processes().items():
            with contextlib.suppress(OSError), open(f"/proc/{pid}/stat", encoding="utf-8") as file:
                if " kubelet " in line and file.read().rpartition(") ")[2].startswith("t"):
                    found.append(pid)
        return found


class OnThisMachine(unittest.TestCase):
    """`--backend process` starts real containers and agents by itself."""

    def chaos(self, action: str, file: dict[str, Any]) -> tuple[int, str]:
        with tempfile.TemporaryDirectory(prefix="kp-agents-") as folder:
            with open(folder + "/own.yaml", "w", encoding="utf-8") as output:
                json.dump(file, output)
            done = subprocess.run([program, "chaos", action, "own.yaml", "--backend=process"], cwd=folder,
                                  capture_output=True, text=True, check=False, timeout=200)
        return done.returncode, done.stdout + done.stderr

    def test_cuts_the_pods_of_a_node_off(self) -> None:
        file = experiment({"fault": "partition", "target": "kubelet-node-1", "for": "10s"})
        file["spec"]["objects"] = [WEB, SENDER]
        code, said = self.chaos("run", file)
        self.assertEqual(code, 0, said)
        self.assertRegex(said, "node-1 hit [0-9]+ packet")

    def test_cuts_a_pod_off_as_the_simulator_does(self) -> None:
        with open(os.path.join(os.path.dirname(__file__), "../experiments/pod-partition.yaml"), "rb") as file:
            code, said = self.chaos("run", yaml.safe_load(file))
        self.assertEqual(code, 0, said)
        self.assertRegex(said, "node-. hit [0-9]+ packet")

    def test_breaks_requests_calls_and_memory(self) -> None:
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "labels": {"app": "web"}},
               "spec": {"terminationGracePeriodSeconds": 1, "containers": [
                   {"name": "web", "image": "busybox",
                    "command": ["sh", "-c", "mkdir -p /www; echo open > /www/door; exec httpd -f -p 8080 -h /www"]}]}}
        web = {"objects": {"selector": "app=web"}, "for": "3s"}
        file = experiment({**web, "fault": "http-error", "port": 8080, "status": 418},
                          {**web, "fault": "io-error", "folder": "/www", "at": "4s"},
                          {**web, "fault": "oom-kill", "at": "8s"})
        file["spec"].update(cluster={"members": 1, "nodes": 1}, objects=[pod], steadyState=[
            {"name": "the door", "path": "/api/v1/namespaces/default/pods/web:8080/proxy/door", "mayFailFor": "60s"},
            # The server can answer before the kubelet has reported the pod as running, and faults choose running pods.
            {"name": "the pod", "path": "/api/v1/namespaces/default/pods/web", "mayFailFor": "60s",
             "expect": "self.status.phase == 'Running'"}])
        code, said = self.chaos("run", file)
        self.assertEqual(code, 0, said)
        for effect in ("returned HTTP 418", "http-error .*hit [0-9]+ connection", "io-error .*hit [0-9]+ call",
                       "ran 1 container out of memory"):
            self.assertRegex(said, effect)

    def test_spares_what_nodes_share_with_this_machine(self) -> None:
        file = experiment({"objects": {"kind": "Node"}, "fault": "cpu"})
        file["spec"]["cluster"] = {"members": 1, "nodes": 1}
        code, said = self.chaos("plan", file)
        self.assertEqual(code, 2, said)
        self.assertIn("cpu of a node would hit this machine", said)


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if os.geteuid() != 0:
        not_run("needs root")
    unittest.main(argv=[sys.argv[0], *rest])
