#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof chaos init`, `--target`, and `chaos audit` on the bundled cluster."""

import json
import os
import subprocess
import sys
import unittest
from pathlib import Path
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

    def deploy(self, name: str, kind: str = "deployments", pod: Any = (), **spec: Any) -> None:
        labels = {"part": name}
        pod = {"terminationGracePeriodSeconds": 0, "containers": [{"name": "a", "image": "a:1"}], **dict(pod)}
        metadata = {"name": name, "annotations": {"chaos.kubeproof/scratch-volumes": "/"}}
        self.admin.call(APPS + kind, {"metadata": metadata, "spec": {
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
        self.assertIn("\nFAIL: a pod is available", self.expect(1, *run, "deployment/single"))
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
        self.assertIn("no Service selects pods", self.expect(2, *audit))
        self.expose("headless", "cart", clusterIP="None")
        self.assertIn("per second to headless.shop.svc:80", self.expect(2, *audit))
        self.expose("cart", "cart", sessionAffinity="ClientIP")
        self.assertIn("has session affinity, so the audit calls a temporary copy", self.expect(2, *audit))
        before = self.admin.call(CORE + "pods")["items"]

        self.assertRegex(self.expect(2, *audit), r"(?s)pod-loss +deletes one pod.*add --allow-disruptive")
        self.assertIn("--allow-disruptive has no effect", self.expect(0, *audit, "--dry-run", "--allow-disruptive"))
        plan = json.loads(self.expect(0, *audit, "--dry-run", "-o", "json"))
        self.assertEqual([check["name"] for check in plan["checks"] if "experiment" in check],
                         ["pod-loss", "eviction", "rollout"])
        self.assertEqual([risk["id"] for risk in plan["risks"]], ["one-replica", "no-readiness-probe", "no-prestop"])
        self.assertRegex(self.expect(0, *audit, "--dry-run", "--only=drain"), r"evicts .*shop/cart-")
        for flag, message in (("--only=dns-outage", "agent"), ("--port=81", "has no TCP port 81"),
                              ("--dependency=none", "there is no Service none"),
                              ("--dependency=data/db", "there is no Service data/db"),
                              ("--pod-labels=part=cart", "would send requests to the traffic pod"),
                              ("--tls-secret=none", "there is no Secret none"),
                              ("--ingress=none", "there is no Ingress none"),
                              ("--header-from-env=Cookie=UNSET_COOKIE", "environment variable UNSET_COOKIE")):
            self.assertIn(message, self.expect(2, *audit, "--allow-disruptive", flag))
        self.assertIn("needs an image of kubeproof", self.expect(2, *audit[:2]))
        self.expose("second", "cart")
        self.assertIn("choose one of the Services cart, second", self.expect(2, *audit))
        self.assertEqual(self.admin.call(CORE + "pods")["items"], before)

    def test_traffic_through_an_ingress_must_lead_to_the_workload(self) -> None:
        self.deploy("front", replicas=1)
        self.expose("front", "front")
        paths = [{"path": path, "pathType": "Prefix", "backend": {"service": {"name": name, "port": {"number": 80}}}}
                 for path, name in (("/", "front"), ("/api", "other"))]
        ingresses = "/apis/networking.k8s.io/v1/namespaces/shop/ingresses"
        ingress = self.admin.call(ingresses, {"metadata": {"name": "shop"}, "spec": {
            "ingressClassName": "none", "tls": [{"hosts": ["*.shop.invalid"]}],
            "rules": [{"host": "www.shop.invalid", "http": {"paths": paths}}]}})
        audit = ["audit", "deploy/front", "--image=a", "--dry-run", "--ingress=shop"]
        self.assertIn("has no address", self.expect(2, *audit))
        ingress["status"] = {"loadBalancer": {"ingress": [{"ip": "127.0.0.9"}]}}
        self.admin.call(ingresses + "/shop/status", ingress, method="PUT")
        self.assertIn("GET /cart over TLS\n  through the Ingress shop at 127.0.0.9:443",
                      self.expect(0, *audit, "--path=/cart"))
        self.assertIn("no rule of the Ingress shop sends /api/orders", self.expect(2, *audit, "--path=/api/orders"))

    def test_data_is_destroyed_only_with_its_own_consent(self) -> None:
        container = {"name": "a", "image": "a", "volumeMounts": [{"name": "data", "mountPath": "/data"}]}
        self.deploy("redis", "statefulsets", {"containers": [container], "volumes": [{"name": "data", "emptyDir": {}}]},
                    replicas=3)
        self.expose("redis", "redis")
        budgets = "/apis/policy/v1/namespaces/shop/poddisruptionbudgets"
        self.admin.call(budgets, {"metadata": {"name": "redis"}, "spec": {
            "maxUnavailable": 1, "selector": {"matchLabels": {"part": "redis"}}}})
        self.assertTrue(wait_until(lambda: self.admin.call(budgets + "/redis")["status"]["disruptionsAllowed"], 60))
        pods = CORE + "pods?labelSelector=part%3Dredis"
        before = self.admin.call(pods)["items"]

        plan = self.expect(0, "plan", "pod-loss", "--target=sts/redis")
        self.assertIn("loses the data of its volumes data (/data)", plan)
        self.assertIn("exceeds the PodDisruptionBudget redis: it takes 2 of its pods at once, and the budget allows 1",
                      plan)
        run = ["run", "pod-loss", "--target=sts/redis", "--allow-disruptive"]
        self.assertIn("may destroy all data of shop/redis-0", self.expect(2, *run))
        said = self.expect(2, "audit", "sts/redis", "--image=a", "--allow-disruptive")
        self.assertEqual(said.count("may destroy all data of shop/redis-0"), 3, said)
        self.assertIn("nothing was changed; this plan may destroy data, so it needs --allow-data-loss", said)
        self.assertEqual(self.admin.call(pods)["items"], before)
        self.assertIn("delete-pods redis-", self.expect(0, *run, "--allow-data-loss"))

    def test_only_a_declaration_makes_an_unknown_volume_scratch_space(self) -> None:
        mounts = [{"name": "a", "mountPath": "/bitnami/redis/data"}, {"name": "b", "mountPath": "/tmp"}]
        self.deploy("unknown", replicas=3, pod={"containers": [{"name": "a", "image": "a", "volumeMounts": mounts}],
                                                "volumes": [{"name": name, "emptyDir": {}} for name in "ab"]})
        run = ["run", "pod-loss", "--target=deploy/unknown", "--allow-disruptive"]
        self.assertIn("in the volumes a (/bitnami/redis/data). If that", self.expect(2, *run))
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "unknown"}
        path = self.write("scale", steadyState=[{"name": "a", "path": "/readyz"}], faults=[
            {"fault": "change-object", "object": target, "patch": {"spec": {"replicas": 1}}, "for": "1s"}])
        self.assertIn("may destroy all data", self.expect(2, "run", path, "--allow-disruptive"))

        def annotate(names: Any) -> None:
            deployment = self.admin.call(APPS + "deployments/unknown")
            deployment["metadata"]["annotations"]["chaos.kubeproof/scratch-volumes"] = names
            del deployment["metadata"]["resourceVersion"]
            if names is None:
                del deployment["metadata"]["annotations"]["chaos.kubeproof/scratch-volumes"]
            self.admin.call(APPS + "deployments/unknown", deployment, method="PUT")
        annotate("a")
        self.assertIn("delete-pods unknown-", self.expect(0, *run))
        annotate(None)
        self.assertIn("may destroy all data", self.expect(2, *run))

    def test_patches_and_adoptions_that_end_pods_need_the_consent(self) -> None:
        pod = {"containers": [{"name": "a", "image": "a", "volumeMounts": [{"name": "a", "mountPath": "/srv"}]}]}
        scratch = {**pod, "volumes": [{"name": "a", "emptyDir": {}}]}
        claim = {"metadata": {"name": "a"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}}
        self.deploy("claims", "statefulsets", pod, replicas=1, volumeClaimTemplates=[claim],
                    persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"})
        self.deploy("daemon", "daemonsets", scratch)
        daemons = CORE + "pods?labelSelector=part%3Ddaemon"
        self.addCleanup(lambda: self.assertTrue(wait_until(lambda: not self.admin.call(daemons)["items"], 60)))
        self.addCleanup(self.admin.call, APPS + "daemonsets/daemon?propagationPolicy=Background", method="DELETE")
        self.admin.call(CORE + "pods", {"metadata": {"name": "bare", "labels": {"part": "bare"}}, "spec": scratch})
        self.addCleanup(self.admin.call, CORE + "pods/bare?gracePeriodSeconds=0", method="DELETE")

        def run(code: int, version: str, kind: str, name: str, patch: Any, **more: Any) -> str:
            fault = {"fault": "change-object", "object": {"apiVersion": version, "kind": kind, "name": name},
                     "patch": patch, "for": "100ms"}
            path = self.write("patch", steadyState=[{"name": "a", "path": "/readyz"}], faults=[fault], **more)
            return self.expect(code, "run", path, "--allow-disruptive")
        for spec in {"replicas": 0}, {"ordinals": {"start": 3}}:
            self.assertIn("has whenScaled: Delete", run(2, "apps/v1", "StatefulSet", "claims", {"spec": spec}))
        self.assertIn("is not known", run(2, "v1", "Pod", "bare", {"spec": {"activeDeadlineSeconds": 1}}))
        self.assertIn("is not known", run(2, "v1", "Node", "node-1", {"metadata": {"labels": {"a": "b"}}}))
        harmless = "apps/v1", "DaemonSet", "daemon", {"spec": {"minReadySeconds": 1}}
        run(0, *harmless)
        adopter = {"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "own"}, "spec": {
            "selector": {"matchLabels": {"part": "bare"}},
            "template": {"metadata": {"labels": {"part": "bare"}}, "spec": scratch}}}
        self.assertIn("would adopt the pod shop/bare", run(2, *harmless, objects=[adopter]))

        self.admin.call(CORE + "persistentvolumeclaims", {**claim, "metadata": {"name": "a-own-0"}})
        spec = {"selector": {"matchLabels": {"part": "own"}}, "replicas": 0,
                "template": {"metadata": {"labels": {"part": "own"}}, "spec": scratch}}
        for name, policy, code in ("own", "Delete", 2), ("own", "Retain", 0), ("ow", "Delete", 0):
            stateful = {**adopter, "kind": "StatefulSet", "metadata": {"name": name}, "spec": {
                **spec, "volumeClaimTemplates": [claim],
                "persistentVolumeClaimRetentionPolicy": {"whenDeleted": policy}}}
            said = run(code, *harmless, objects=[stateful])
            self.assertEqual("would adopt the PersistentVolumeClaim shop/a-own-0" in said, code == 2, said)
        self.admin.call(APPS + "replicasets", {"metadata": {"name": "left", "labels": {"part": "own"}}, "spec": spec})
        self.addCleanup(self.admin.call, APPS + "replicasets/left", method="DELETE")
        self.assertIn("would adopt the ReplicaSet shop/left",
                      run(2, *harmless, objects=[{**adopter, "kind": "Deployment", "spec": spec}]))

    def test_a_patch_is_reverted_whatever_the_server_makes_of_it(self) -> None:
        self.admin.call(CORE + "secrets", {"metadata": {"name": "patched"}, "stringData": {"a": "old"}})
        self.admin.call(CORE + "services", {"metadata": {"name": "patched"}, "spec": {"ports": [{"port": 80}]}})
        owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": "gone", "uid": "1"}
        for kind, patch, code, *flags in (("Secret", {"stringData": {"a": "new", "b": "added"}}, 0),
                                          ("Service", {"spec": {"type": "NodePort"}}, 0, "--allow-data-loss"),
                                          ("Secret", {"immutable": True}, 2),
                                          ("Secret", {"metadata": {"ownerReferences": [owner]}}, 2)):
            with self.subTest(patch=patch):
                path = f"{CORE}{kind.lower()}s/patched"
                before = self.admin.call(path)
                fault = {"fault": "change-object", "object": {"apiVersion": "v1", "kind": kind, "name": "patched"},
                         "patch": patch, "for": "100ms"}
                file = self.write("patch", steadyState=[{"name": "a", "path": "/readyz"}], faults=[fault])
                self.expect(code, "run", file, "--allow-disruptive", *flags)
                self.assertEqual({**self.admin.call(path), "metadata": None}, {**before, "metadata": None})

    def test_an_audit_takes_no_pod_away_if_a_new_one_lacks_its_secret(self) -> None:
        self.admin.call(CORE + "secrets", {"metadata": {"name": "login"}, "stringData": {"user": "a"}})
        variable = {"name": "A", "valueFrom": {"secretKeyRef": {"name": "login", "key": "user"}}}
        unused = {"name": "unused", "configMap": {"name": "absent"}}
        self.deploy("orphan", "statefulsets",
                    {"containers": [{"name": "a", "image": "a", "env": [variable]}], "volumes": [unused]}, replicas=2)
        self.expose("orphan", "orphan")
        pods = CORE + "pods?labelSelector=part%3Dorphan"
        before = self.admin.call(pods)["items"]
        audit = ["audit", "sts/orphan", "--image=a", "--allow-disruptive"]
        self.admin.call(CORE + "secrets/login", {"metadata": {"name": "login"}}, method="PUT")
        self.assertIn("needs the Secret login to have the key user", self.expect(1, *audit))
        self.admin.call(CORE + "secrets/login", method="DELETE")
        self.assertIn("needs the Secret login, which does not exist", self.expect(1, *audit))
        self.assertEqual(self.admin.call(pods)["items"], before)

    def test_an_audit_takes_no_pod_away_if_no_node_suits_a_new_one(self) -> None:
        def label(**labels: str) -> None:
            node = self.admin.call("/api/v1/nodes/node-1")
            node["metadata"]["labels"].update(labels)
            del node["metadata"]["resourceVersion"]
            self.admin.call("/api/v1/nodes/node-1", node, method="PUT")
        label(pool="old")
        self.deploy("placed", pod={"nodeSelector": {"pool": "old"}}, replicas=2)
        self.expose("placed", "placed")
        label(pool="new")
        said = self.expect(4, "audit", "deploy/placed", "--image=a", "--allow-disruptive", "--recover-within=3s")
        self.assertIn("an additional pod does not become ready: Unschedulable", said)

    def test_a_blocked_rollout_fails_with_its_reason_and_is_reverted(self) -> None:
        apart = {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"part": "stuck"}}}
        self.deploy("stuck", replicas=2, pod={"affinity": {"podAntiAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": [apart]}}})
        template = self.admin.call(APPS + "deployments/stuck")["spec"]["template"]
        target = {"apiVersion": "apps/v1", "kind": "Deployment", "name": "stuck"}
        path = self.write("stuck", steadyState=[{"name": "a", "path": "/readyz", "mayFailFor": "1m"}],
                          recoverWithin="5s", faults=[{"fault": "restart-workload", "object": target}])
        self.assertRegex(self.expect(1, "run", path, "--allow-disruptive"),
                         r"FAIL .*cannot proceed .*anti-affinity.*; the restart was reverted \[rollout-has-no-room\]")
        self.assertEqual(self.admin.call(APPS + "deployments/stuck")["spec"]["template"], template)
        pods = CORE + "pods?labelSelector=part%3Dstuck"
        self.assertTrue(wait_until(lambda: len(self.admin.call(pods)["items"]) == 2, 60))

    def test_lists_the_risks_of_a_namespace_without_an_image_or_a_service(self) -> None:
        self.deploy("worker", replicas=1)
        self.assertRegex(self.expect(0, "audit", "--out=out"), r"deployment/worker +one-replica\n")
        workloads = json.loads(Path(self.folder, "out/audit.json").read_text())["workloads"]
        self.assertEqual([risk["patch"] for each in workloads if each["workload"] == "deployment/worker"
                          for risk in each["risks"]], [{"spec": {"replicas": 2}}])
        self.assertIn("deployment/worker", Path(self.folder, "out/report.html").read_text())
        self.assertIn("the namespace empty has none", self.expect(2, "audit", "-n", "empty"))
        self.assertIn("the command give-job",
                      self.expect(0, "audit", "deploy/worker", "--image=a", "--dry-run", "--", "give-job"))

    def test_a_pod_without_a_controller_fails_and_is_left_alone(self) -> None:
        pod = self.admin.call(CORE + "pods", {"metadata": {"name": "bare", "labels": {"part": "bare"}},
                                              "spec": {"containers": [{"name": "a", "image": "a:1"}]}})
        self.addCleanup(self.admin.call, CORE + "pods/bare?gracePeriodSeconds=0", method="DELETE")
        self.expose("bare", "bare")
        self.assertIn("[no-controller]", self.expect(1, "audit", "pod/bare", "--image=a", "--allow-disruptive"))
        self.assertEqual(self.admin.call(CORE + "pods/bare")["metadata"]["uid"], pod["metadata"]["uid"])
        self.assertRegex(self.expect(0, "audit"), r"pod/bare +no-controller\n")
        self.assertIn("expected deployment/NAME", self.expect(2, "init", "pod/bare"))
        self.deploy("owned", "statefulsets", replicas=1)
        self.assertIn("belongs to the StatefulSet owned", self.expect(2, "audit", "pod/owned-0"))

    def test_a_query_goes_to_a_service_of_any_namespace(self) -> None:
        self.deploy("mailer", replicas=1)
        self.admin.call("/api/v1/namespaces/default/services",
                        {"metadata": {"name": "metrics"}, "spec": {"ports": [{"port": 9090}]}})
        audit = ["audit", "deploy/mailer", "--image=a", "--dry-run", "--query=sum(jobs) < 5"]
        self.assertIn("no Service metrics in the namespace shop", self.expect(2, *audit, "--prometheus=metrics"))
        plan = json.loads(self.expect(0, *audit, "--prometheus=default/metrics", "--protocol=http", "-o", "json"))
        self.assertEqual(plan["url"], "http://metrics.default.svc:9090/api/v1/query?query=sum%28jobs%29%20%3C%205")

    def test_refuses_bad_arguments(self) -> None:
        for words, message in ((["--allow-disruptive"], "expected one workload"),
                               (["job/a"], "expected deployment/NAME"), (["pod/a"], "there is no pod/a"),
                               (["deploy/none"], "there is no deployment/none in the namespace shop"),
                               (["deploy/a", "--only=flood"], "--only: "), (["deploy/a", "--rate=0"], "--rate: "),
                               (["deploy/a", "-n", ""], "-n must not be empty"), (["deploy/a", "--path=a"], "--path: "),
                               (["deploy/a", "--latency=10s", "--duration=2s"], "--latency must be shorter than"),
                               (["deploy/a", "--header=Cookie=a"], "would appear in reports"),
                               (["deploy/a", "--method=POST"], "needs a path"),
                               (["deploy/a", "--protocol=grpc", "--path=/a"], "mix HTTP and gRPC"),
                               (["deploy/a", "--success-rate=99"], "--success-rate: "),
                               (["deploy/a", "--p99=1s", "--tolerate=1s"], "cannot be combined"),
                               (["deploy/a", "--"], "expected a command"),
                               (["deploy/a", "--path=/a", "--", "true"], "--path"),
                               (["deploy/a", "--query=up"], "--query and --prometheus need each other"),
                               (["deploy/a", "--query=up", "--prometheus=a", "--", "true"], "with a command"),
                               (["deploy/a", "--query=up", "--prometheus=a", "--rate=9"], "--rate"),
                               (["deploy/a", "--duration=soon"], "--duration: ")):
            self.assertIn(message, self.expect(2, "audit", *words))


class Audit(ChaosCase):
    def test_measures_an_outage_and_leaves_nothing_even_if_it_is_killed(self) -> None:
        image = f"registry.invalid/kubeproof:test-{os.getpid()}"
        self.addCleanup(subprocess.run, [chaos_test.program, "image", "remove", image], check=True)
        for words in ["chaos", "agent", "install", "--image", image, "--archive=image.tar"], ["image", "import",
                                                                                              "image.tar"]:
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
                 "--only=pod-loss", "--allow-disruptive", "--out=out"]

        def left() -> Any:
            return (admin.call(CORE + "pods?labelSelector=!app")["items"]
                    + admin.call(CORE + "configmaps?labelSelector=chaos.kubeproof/journal")["items"])

        code, said = self.chaos(*audit)
        self.assertEqual(code, 1, said)
        self.assertRegex(said, r"\n  FAIL +pod-loss +\d+ of \d+ .* one-replica\n")
        self.assertRegex(said, r"(?s)pod-loss: deployment/web: outage of .*\[one-replica\].*\n +spec:\n +replicas: 2\n")
        history = self.chaos("history", "-n", "shop", "--kubeconfig", cluster.kubeconfig)[1]
        self.assertRegex(history, r"audit-web-pod-loss +fail")
        self.assertEqual(left(), [])

        Path(self.folder, "known.yaml").write_text("- {finding: one-replica, reason: It is a test.}")
        code, said = self.chaos(*audit, "--accept=known.yaml", "--verbose")
        self.assertEqual(code, 0, said)
        self.assertRegex(said, r"(?s)the additional pod kubeproof-trial-\w+ became ready.*delete-pods")
        self.assertRegex(said, r"\nPASS: 1 check .*accepted.* succeeded .*, and [1-9]\d* failed")

        code, said = self.chaos(*audit, "--path=/status/500")
        self.assertEqual(code, 4, said)
        self.assertIn("requests failed without any fault (HTTP status 500)", said)
        self.assertNotIn("delete-pods", Path(self.folder, "out/results.json").read_text())

        with subprocess.Popen([chaos_test.program, "chaos", *audit], cwd=self.folder, stdout=subprocess.DEVNULL) as run:
            self.assertTrue(wait_until(lambda: len(left()) >= 2, 60))
            run.kill()
        self.assertTrue(wait_until(lambda: not left(), 60), left())
        self.assertTrue(wait_until(lambda: len(admin.call(CORE + "pods")["items"]) == 1, 60))

        # The running pod has read its ConfigMap, and a new one would get a typo.
        admin.call(CORE + "configmaps", {"metadata": {"name": "mode"}, "data": {"MODE": "http"}})
        deployment = admin.call(APPS + "deployments/web")
        del deployment["metadata"]["resourceVersion"]
        deployment["spec"]["template"]["spec"]["containers"][0].update(
            args=["$(MODE)"], envFrom=[{"configMapRef": {"name": "mode"}}])
        admin.call(APPS + "deployments/web", deployment, method="PUT")

        def running() -> Any:
            return [(pod["metadata"]["uid"], pod["spec"]["containers"][0]["args"], pod["status"]["containerStatuses"])
                    for pod in admin.call(CORE + "pods?labelSelector=app")["items"]
                    if "containerStatuses" in pod["status"]]
        self.assertTrue(wait_until(lambda: [args for _, args, _ in running()] == [["$(MODE)"]], 60))
        admin.call(CORE + "configmaps/mode", {"metadata": {"name": "mode"}, "data": {"MODE": "htpp"}}, method="PUT")
        before = running()
        code, said = self.chaos(*audit, "--recover-within=5s")
        self.assertEqual(code, 1, said)
        self.assertRegex(said, r"(?s)\[new-pod-fails\].*last exited with code 2.*log of a: ")
        self.assertIn("no fault was injected, because a lost pod might not come back: an additional pod does not", said)
        self.assertEqual((running(), left()), (before, []))


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
