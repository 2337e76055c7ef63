#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""On a user's cluster, `kubeproof chaos` does nothing irreversible without consent, and reports lost data."""

import json
import os
import subprocess
import sys
import unittest
from typing import Any

import yaml

sys.dont_write_bytecode = True
import chaos_test  # noqa: E402
from chaos_test import ChaosCase  # noqa: E402
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

Json = dict[str, Any]
CLAIM: Json = {"metadata": {"name": "data"},
               "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}}
DB = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db"}
DELETE = {"fault": "delete-pods", "objects": {"selector": "app=db"}}
HARMLESS = {"fault": "change-object", "object": DB, "patch": {"spec": {"minReadySeconds": 1}}, "for": "100ms"}
RBAC = "rbac.authorization.k8s.io"


class Consent(ChaosCase):
    cluster: Cluster
    admin: Admin

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = Cluster(chaos_test.program, "--nodes=1")
        cls.addClassCleanup(cls.cluster.end)
        cls.admin = Admin(cls.cluster.kubeconfig)

    def setUp(self) -> None:
        super().setUp()
        self.ns = self.admin.call("/api/v1/namespaces", {"metadata": {"generateName": "shop-"}})["metadata"]["name"]
        self.core, self.apps = f"/api/v1/namespaces/{self.ns}/", f"/apis/apps/v1/namespaces/{self.ns}/"
        self.kubeconfig = self.cluster.kubeconfig

    def deploy(self, path: str = "", annotations: Json | None = None, volumes: Any = (), **spec: Any) -> None:
        container = {"name": "db", "image": "db", "volumeMounts": [{"name": "data", "mountPath": path}] if path else []}
        pod = {"terminationGracePeriodSeconds": 0, "containers": [container], "volumes": list(volumes)}
        self.admin.call(self.apps + "statefulsets", {"metadata": {"name": "db", "annotations": annotations}, "spec": {
            "selector": {"matchLabels": {"app": "db"}},
            "template": {"metadata": {"labels": {"app": "db"}}, "spec": pod}, **spec}})
        self.assertTrue(wait_until(
            lambda: self.admin.call(self.apps + "statefulsets/db").get("status", {}).get("readyReplicas"), 60))

    def become(self, *resources: str) -> None:
        """Continues as a user who has all verbs for these resources of the namespace, and nothing else."""
        rbac = f"/apis/{RBAC}/v1/namespaces/{self.ns}/"
        self.admin.call(self.core + "serviceaccounts", {"metadata": {"name": "team"}})
        self.admin.call(rbac + "roles", {"metadata": {"name": "team"}, "rules": [
            {"apiGroups": ["", "apps"], "resources": ["configmaps", *resources], "verbs": ["*"]}]})
        self.admin.call(rbac + "rolebindings", {
            "metadata": {"name": "team"}, "subjects": [{"kind": "ServiceAccount", "name": "team"}],
            "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": "team"}})
        config = yaml.safe_load(self.admin.text)
        token = self.admin.call(self.core + "serviceaccounts/team/token", {"spec": {}})["status"]["token"]
        config["users"][0]["user"] = {"token": token}
        self.kubeconfig = self.folder + "/team"
        with open(self.kubeconfig, "w", encoding="utf-8") as file:
            json.dump(config, file)
        self.assertTrue(wait_until(
            lambda: self.chaos("list", "-n", self.ns, "--kubeconfig", self.kubeconfig) == (0, ""), 30))

    def arguments(self, fault: Json, *flags: str, **spec: Any) -> list[str]:
        spec = {"steadyState": [{"name": "the API answers", "path": "/readyz"}], "settle": "0s", **spec}
        return ["run", self.write("own", namespace=self.ns, faults=[fault], **spec), "--kubeconfig", self.kubeconfig,
                "--allow-disruptive", *flags]

    def expect(self, wanted: int, fault: Json, *flags: str, **spec: Any) -> str:
        code, said = self.chaos(*self.arguments(fault, *flags, **spec))
        self.assertEqual(code, wanted, said)
        return said

    def test_a_patch_of_an_autoscaler_needs_consent_and_so_does_a_new_one(self) -> None:
        self.deploy("/data", volumeClaimTemplates=[CLAIM],
                    persistentVolumeClaimRetentionPolicy={"whenScaled": "Delete"})
        kind = {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler"}
        autoscaler = {**kind, "metadata": {"name": "db"}, "spec": {"scaleTargetRef": DB, "maxReplicas": 5}}
        self.assertIn("would scale your workload db", self.expect(2, HARMLESS, objects=[autoscaler]))
        self.admin.call(f"/apis/autoscaling/v2/namespaces/{self.ns}/horizontalpodautoscalers", autoscaler)
        fault = {**HARMLESS, "object": {**kind, "name": "db"}, "patch": {"spec": {"maxReplicas": 1}}}
        self.assertIn("changes spec.maxReplicas, and it is not known whether", self.expect(2, fault))
        self.assertIn("nothing is left of the experiment", self.expect(0, fault, "--allow-data-loss"))

    def test_pods_with_claims_may_be_deleted_but_not_given_another_program(self) -> None:
        self.deploy("/data", volumeClaimTemplates=[CLAIM])
        patch = {"spec": {"template": {"spec": {"containers": [{"name": "db", "image": "db:2"}]}}}}
        self.assertIn("pods that write to persistent volumes", self.expect(2, {**HARMLESS, "patch": patch}))
        self.assertIn("nothing is left of the experiment", self.expect(0, DELETE))

    def test_a_volume_of_unknown_size_has_data(self) -> None:
        self.deploy("/var/cache/queue", {"chaos.kubeproof/scratch-volumes": "/"}, [{"name": "data", "emptyDir": {}}])
        self.become("pods", "statefulsets")
        self.assertIn("data (/var/cache/queue; its size is unknown)", self.expect(2, DELETE))

    def test_a_stateful_set_without_a_claim_has_data(self) -> None:
        self.deploy()
        before = self.admin.call(self.core + "pods/db-0")["metadata"]["uid"]
        self.assertIn(f"may destroy all data of {self.ns}/db-0 in the volumes /", self.expect(2, DELETE))
        self.assertEqual(self.admin.call(self.core + "pods/db-0")["metadata"]["uid"], before)

    def test_an_annotation_declares_that_it_has_none(self) -> None:
        self.deploy(annotations={"chaos.kubeproof/scratch-volumes": "/"})
        self.assertIn("delete-pods db-0", self.expect(0, DELETE))

    def test_a_pod_without_a_controller_is_not_deleted(self) -> None:
        self.admin.call(self.core + "pods", {"metadata": {"name": "bare", "labels": {"app": "db"}},
                                             "spec": {"containers": [{"name": "a", "image": "a"}]}})
        self.assertIn("bare, which no controller would replace", self.expect(2, DELETE))

    def test_a_role_that_cannot_read_pods_or_secrets_claims_nothing_about_them(self) -> None:
        self.deploy()
        self.become("statefulsets")
        self.assertIn("unknown without the permission", self.expect(2, {"fault": "restart-workload", "object": DB}))
        said = self.expect(0, HARMLESS)
        self.assertIn(f"it is not known whether all persistentvolumeclaims in {self.ns} and secrets in {self.ns}", said)
        self.assertNotIn("nothing is left", said)

    def lose_objects(self, *flags: str) -> list[str]:
        """Plays a controller that deletes objects during a run. Returns the objects of the findings."""
        self.deploy()
        owner = {**DB, "uid": self.admin.call(self.apps + "statefulsets/db")["metadata"]["uid"], "controller": True}
        for name in "gone", "recreated", "owned", "kept":
            self.admin.call(self.core + "secrets",
                            {"metadata": {"name": name, "ownerReferences": [owner] if name == "owned" else []}})
        self.admin.call(self.core + "persistentvolumeclaims", CLAIM)
        self.admin.call(self.core + "configmaps", {"metadata": {"name": "done"}})
        # The second fault keeps the run going until the objects are deleted.
        done = {"apiVersion": "v1", "kind": "ConfigMap", "name": "done", "expect": "has(self.data)"}
        faults = [{"fault": "cordon", "for": "100ms"}, {**HARMLESS, "when": done}]
        path = self.write("own", namespace=self.ns, faults=faults, settle="0s",
                          steadyState=[{"name": "the API answers", "path": "/readyz"}])
        with subprocess.Popen([chaos_test.program, "chaos", "run", path, "--kubeconfig", self.kubeconfig, "--out=out",
                               "--allow-disruptive", *flags], cwd=self.folder, stdout=subprocess.PIPE,
                              text=True) as run:
            assert run.stdout
            self.assertTrue(any("cordon node-1" in line for line in run.stdout))
            for each in "secrets/gone", "secrets/recreated", "secrets/owned", "persistentvolumeclaims/data":
                self.admin.call(self.core + each, method="DELETE")
            self.assertTrue(wait_until(lambda: not self.admin.call(self.core + "persistentvolumeclaims")["items"], 30))
            self.admin.call(self.core + "secrets", {"metadata": {"name": "recreated"}})
            self.admin.call(self.core + "persistentvolumeclaims", CLAIM)
            self.admin.call(self.core + "configmaps/done", {"metadata": {"name": "done"}, "data": {"a": ""}}, "PUT")
            said = run.stdout.read()
        self.assertEqual(run.returncode, 1, said)
        self.assertIn(f"this is lost: PersistentVolumeClaim {self.ns}/data, Secret {self.ns}/gone\n", said)
        with open(self.folder + "/out/results.json", encoding="utf-8") as file:
            return [each["object"] for each in json.load(file)["findings"] if each["rule"] == "data-lost"]

    def test_a_deleted_secret_and_a_replaced_claim_are_findings(self) -> None:
        self.assertEqual(self.lose_objects(), [f"PersistentVolumeClaim {self.ns}/data", f"Secret {self.ns}/gone"])

    def test_consent_covers_only_the_replaced_claim(self) -> None:
        self.assertEqual(self.lose_objects("--allow-data-loss"), [f"Secret {self.ns}/gone"])


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
