#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof upgrade` in the simulator, on local processes, and beside a cluster that the test upgrades itself."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from typing import Any

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.repository import ROOT  # noqa: E402
from harness.script import argument_parser  # noqa: E402

API = {"name": "the API answers", "path": "/readyz", "mayFailFor": "2m"}
# From 1.36 on, new objects must not have addresses with leading zeros.
OLD_SERVICE = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "db"},
               "spec": {"externalIPs": ["192.0.2.010"], "ports": [{"port": 5432}]}}
# From 1.36 on, the name of a Service may begin with a digit. Once there is one, this test needs a second one.
NEEDS_NEW_NAMES = """
import os
from harness.cluster import Admin
admin, path = Admin(os.environ["KUBECONFIG"]), "/api/v1/namespaces/default/services"
with open("steps", "a") as steps:
    print(os.environ["KUBEPROOF_UPGRADE_STEP"], file=steps)
if admin.call("/version")["minor"] == "36" or len(admin.call(path)["items"]) > 1:
    admin.call(path, {"metadata": {"generateName": "1st-"}, "spec": {"ports": [{"port": 80}]}})
"""
# Ends when the API server is away, as an operator does that loses its lease.
OPERATOR = """
import os, time
from harness.cluster import Admin
admin = Admin(os.environ["KUBECONFIG"])
try:
    while admin.call("/version")["minor"] == "36":
        open("running", "w").close()
        time.sleep(0.05)
finally:
    os._exit(7)
"""
PYTHON = ["env", f"PYTHONPATH={ROOT}/fixtures/testing", sys.executable, "-B"]
SMALL = ["--nodes=1", "--drain=false", "--pause=50ms"]
program = ""


def deployment(replicas: int) -> dict[str, Any]:
    pod = {"terminationGracePeriodSeconds": 1,
           "containers": [{"name": "web", "image": "busybox", "command": ["sleep", "1000000"]}]}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
            "spec": {"replicas": replicas, "minReadySeconds": 2, "selector": {"matchLabels": {"app": "web"}},
                     "template": {"metadata": {"labels": {"app": "web"}}, "spec": pod}}}


AVAILABLE = {"name": "web is available", "object": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
             "expect": "has(self.status.availableReplicas)"}


class UpgradeCase(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = tempfile.mkdtemp(prefix="kp-upgrade-")
        self.addCleanup(shutil.rmtree, self.folder)

    def upgrade(self, code: int, *words: str, mutant: str = "") -> str:
        done = subprocess.run([program, *(["--mutant", mutant] if mutant else []), "upgrade", *words], cwd=self.folder,
                              capture_output=True, text=True, check=False, timeout=280)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def save(self, name: str, content: object) -> str:
        with open(f"{self.folder}/{name}.yaml", "w", encoding="utf-8") as file:
            json.dump(content, file)
        return file.name

    def experiment(self, name: str, **spec: object) -> str:
        return self.save(name, {"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": name},
                                "spec": {"cluster": {"members": 1}, "steadyState": [API], **spec}})


class InTheSimulator(UpgradeCase):
    def test_plans_in_the_order_of_the_skew_policy(self) -> None:
        said = self.upgrade(0, "--dry-run", "--from", "1.35", "--nodes=1", "--apiservers=2")
        components = ["apiserver-0", "apiserver-1", "controller-manager-0", "scheduler-0", "kubelet-node-1"]
        self.assertEqual([line.split()[2:7:2] for line in said.replace(",", "").splitlines()[:-1]],
                         [[name, f"1.{old}", f"1.{old + 1}"] for old in (35, 36) for name in components])

    def test_goes_there_and_back_under_load(self) -> None:
        said = self.upgrade(0, "--out=out")
        self.assertIn("; 12 steps from 1.36 to 1.37 and back were taken", said)
        self.assertRegex(said, r"kube-register, \d+ operations: valid: true")
        with open(self.folder + "/out/results.json", encoding="utf-8") as results:
            timeline = json.load(results)["results"][0]["timeline"]
        steps = [entry["object"] for entry in timeline if entry["event"] == "ends"]
        self.assertEqual((len(steps), steps[6], steps[11]),
                         (12, "step kubelet-node-3 from 1.37 to 1.36", "step apiserver-0 from 1.37 to 1.36"))

    def test_names_the_step_that_breaks_a_probe(self) -> None:
        probe = {"name": "old", "object": {"apiVersion": "v1", "kind": "Node", "name": "node-2"},
                 "expect": "self.status.nodeInfo.kubeletVersion < 'v1.36'"}
        path = self.experiment("own", steadyState=[probe])
        self.assertRegex(self.upgrade(1, path, "--from=1.34"),
                         r"FAIL +at step 11 of 18 \(kubelet-node-2 from 1.35 to 1.36\): old: .* is false "
                         r"\[probe-fails\]\n +after the rollback, all checks pass\n")
        self.assertNotIn("back", self.upgrade(1, path, "--from=1.35", "--rollback=false").partition("replay: ")[0])

    def test_finds_a_manifest_that_a_release_refuses(self) -> None:
        path = self.save("db", OLD_SERVICE)
        self.assertRegex(self.upgrade(1, "--from=1.35", "--manifests", path),
                         r"FAIL +at step 1 of 12 \(apiserver-0 from 1.35 to 1.36\): Service db: would be refused: "
                         r".*externalIPs.* \[refused\]\n +after the rollback, all checks pass\n")
        self.upgrade(0, "--to=1.35", "--manifests", path, "--rollback=false")

    def test_an_accepted_finding_does_not_end_the_upgrade(self) -> None:
        words = ["--from=1.35", "--manifests", self.save("db", OLD_SERVICE), "--accept"]
        entry = {"finding": "refused", "object": "Service db", "reason": "It is a test."}
        self.assertIn("step 12 of 12", self.upgrade(0, *words, self.save("known", [entry])))
        first_step = self.save("known", [{**entry, "check": "at step 1 of *"}])
        self.assertRegex(self.upgrade(1, *words, first_step), "FAIL +at step 2 of 12")

    def test_reads_the_items_of_a_list_of_exported_objects(self) -> None:
        exported = {**OLD_SERVICE, "metadata": {**OLD_SERVICE["metadata"], "resourceVersion": "7", "uid": "1"}}
        path = self.save("list", {"apiVersion": "v1", "kind": "List", "items": [exported]})
        self.assertIn("Service db: would be refused", self.upgrade(1, "--from=1.35", "--manifests", path))

    def test_finds_what_a_drain_breaks_and_what_blocks_it(self) -> None:
        alone = self.experiment("alone", objects=[deployment(1)], steadyState=[AVAILABLE])
        self.assertRegex(self.upgrade(1, alone), r"FAIL +at step \d of 6 \(kubelet-node-\d .*\): web is available")
        budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "web"},
                  "spec": {"minAvailable": 1, "selector": {"matchLabels": {"app": "web"}}}}
        self.upgrade(0, self.experiment("two", objects=[deployment(2), budget], steadyState=[AVAILABLE]))
        strict = self.experiment("strict", objects=[deployment(1), budget], steadyState=[AVAILABLE])
        self.assertRegex(self.upgrade(1, strict, "--drain-timeout=5s"),
                         r"its node is not drained: after 5s, default/web-\S+ cannot be evicted \[step-fails\]\n"
                         r" +after the rollback, all checks pass\n")

    def test_checks_behaviours_at_each_step(self) -> None:
        words = ["conform", "--backend=sim", "--id=apps/replicaset/adopts-matching-orphan", "--nodes=1",
                 "--emulated-version=1.36", "--upgrade-to=1.37", "--out=out"]
        subprocess.run([program, *words], cwd=self.folder, capture_output=True, check=True)
        with open(self.folder + "/out/results.json", encoding="utf-8") as results:
            self.assertEqual(json.load(results)["results"][0]["outcome"], "pass")
        broken = subprocess.run([program, "--mutant", "controllers-never-adopt", *words], cwd=self.folder,
                                capture_output=True, text=True, check=False)
        self.assertRegex(broken.stdout, r"at step \d of 4 \(\S+ from 1.36 to 1.37\): ")

    def test_refuses_flags_that_make_no_sense(self) -> None:
        for words, message in [
                (["--from=1.37"], "--from must be older than --to"), (["--to=1.30"], "no release before 1.30"),
                (["--from", "banana"], "--from: "), (["--pause=5"], "--pause: 5 has no unit; write 5s"),
                (["--during"], "needs a test command"), (["--backend=sim", "--", "true"], "cannot reach the simulator"),
                (["go", "test"], "a test command comes after --"), (["--manifests=nowhere"], "nowhere"),
                (["--manifests", ","], "--manifests must not be empty"),
                (["--kubeconfig=none", "--from=1.35"], "--from has no effect with --kubeconfig"),
                (["--conform=apps", "--rollback=false"], "--rollback has no effect with --conform")]:
            with self.subTest(words):
                self.assertIn(message, self.upgrade(2, *words))


class OnProcesses(UpgradeCase):
    def test_all_at_once(self) -> None:
        """They mostly wait."""
        cases = [self.going_back_breaks_a_test, self.an_operator_ends, self.a_test_fails_from_the_start,
                 self.watches_somebodys_upgrade, self.watches_in_vain, self.watches_all_nodes_go]
        with ThreadPoolExecutor(len(cases)) as threads:
            list(threads.map(lambda case: case(), cases))

    def going_back_breaks_a_test(self) -> None:
        said = self.upgrade(1, self.experiment("back"), "--to=1.36", *SMALL, "--", *PYTHON, "-c",
                            NEEDS_NEW_NAMES)
        self.assertRegex(said, r"FAIL +at step 1 back \(apiserver-0 from 1.36 to 1.35\): the test: exits with 1 .*\n"
                               r" +the upgrade works, but the rollback does not\n"
                               r" +after the rollback, this still fails: the test\n")
        self.assertIn("| urllib.error.HTTPError: HTTP Error 422", said)
        with open(self.folder + "/steps", encoding="utf-8") as file:
            steps = file.read().splitlines()
        self.assertEqual((len(steps), steps[:2]), (9, ["before the upgrade", "apiserver-0 from 1.35 to 1.36"]))

    def an_operator_ends(self) -> None:
        shop = {"name": "shop", "command": [*PYTHON, "-c", OPERATOR]}
        path = self.experiment("operator", programs=[shop],
                               steadyState=[{"name": "it has started", "command": ["test", "-e", "running"]}])
        self.assertRegex(self.upgrade(1, path, *SMALL),
                         r"FAIL +at step 1 of 4 \(apiserver-0 from 1.36 to 1.37\): shop: exited with code 7 .*\n"
                         r" +after the rollback, all checks pass\n")

    def a_test_fails_from_the_start(self) -> None:
        said = self.upgrade(4, self.experiment("never"), *SMALL, "--", "false")
        self.assertIn("\nNO VERDICT: before any fault was injected: the test exits with 1\n", said)

    def watch(self, name: str, releases: list[str], *words: str, deletes_nodes: bool = False) -> tuple[int, str]:
        """The cluster starts again on its data with each next release, when the watch asks for it."""
        def start(*flags: str) -> Cluster:
            return Cluster(program, f"--data-dir={self.folder}/{name}", "--emulated-version=" + releases.pop(0), *flags)

        cluster = start()
        said = ""
        try:
            with subprocess.Popen([program, "upgrade", "--kubeconfig", cluster.kubeconfig, "--pause=50ms",
                                   f"--out={name}-out", *words], cwd=self.folder, text=True,
                                  stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as watch:
                for line in watch.stdout or []:
                    said += line
                    if releases and line.endswith((": begin the upgrade\n", ": begin the rollback\n")):
                        cluster.end()
                        cluster = start(*["--nodes=0"] * deletes_nodes)
                        if deletes_nodes:
                            Admin(cluster.kubeconfig).call("/api/v1/nodes", method="DELETE")
        finally:
            cluster.end()
        return watch.returncode, said

    def watches_somebodys_upgrade(self) -> None:
        code, said = self.watch("good", ["1.36", "1.37", "1.36"], "--rollback", "--timeout=2m")
        self.assertEqual(code, 0, said)
        self.assertIn("kubelet-node-1 from v1.36.0 to v1.37.0\n", said)
        self.assertIn("all components went from 1.36 to 1.37, and rolled back", said)

    def watches_all_nodes_go(self) -> None:
        code, said = self.watch("gone", ["1.36", "1.37"], "--timeout=20s", deletes_nodes=True)
        self.assertEqual(code, 4, said)
        self.assertIn("not finished within 20s: waiting for a node that can run pods", said)

    def watches_in_vain(self) -> None:
        code, said = self.watch("idle", ["1.36"], "--timeout=200ms")
        self.assertEqual(code, 4, said)
        self.assertIn("not finished within 200ms: waiting for apiserver, kubelet-node-1\n", said)
        code, said = self.watch("bad", ["1.35", "1.37"], "--timeout=2m", "--manifests", self.save("db", OLD_SERVICE))
        self.assertEqual(code, 1, said)
        self.assertIn("! Service db: would be refused", said)
        self.assertRegex(said, r'FAIL +after "\S+ from v1.35.0\S* to v1.37.0\S*".*: the version skew policy: the API '
                               r'server has skipped 1.36 \[version-skew\]\n')


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
