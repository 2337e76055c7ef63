"""Clean-ups spare the runs that renew their Leases, and remove the objects of the others."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from pathlib import Path
from typing import Any

from harness.cluster import Admin, Cluster
from harness.processes import die_with_parent
from harness.script import argument_parser
from harness.waiting import poll, wait_until

PROGRAM = ""
LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
# It keeps its ConfigMap until the file `go` exists.
TESTS = """\
import pathlib, time

def test_keeps_its_objects(cluster):
    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kept"}})
    pathlib.Path("waiting").touch()
    for _ in range(4000):
        if pathlib.Path("go").exists():
            break
        time.sleep(0.05)
    assert cluster.get("configmap", "kept")
"""
EXPERIMENT = {"apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "cordon"},
              "spec": {"steadyState": [{"name": "the API answers", "path": "/version"}],
                       "faults": [{"fault": "cordon", "for": "4m"}]}}


class Leases(unittest.TestCase):
    cluster: Cluster
    api: Admin

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = Cluster(PROGRAM, "--nodes=2", "--ingress=false")
        cls.addClassCleanup(cls.cluster.end)
        cls.api = Admin(cls.cluster.kubeconfig)

    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-leases-")))
        self.where = f"--kubeconfig={self.cluster.kubeconfig}"
        (self.directory / "test_wait.py").write_text(TESTS)
        (self.directory / "cordon.yaml").write_text(json.dumps(EXPERIMENT))

    def start(self, *words: str) -> "subprocess.Popen[str]":
        process = self.enterContext(subprocess.Popen(
            [PROGRAM, *words], cwd=self.directory, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT, text=True, preexec_fn=die_with_parent))
        self.addCleanup(process.kill)
        return process

    def finish(self, code: int, process: "subprocess.Popen[str]") -> str:
        output = process.communicate(timeout=240)[0]
        self.assertEqual(process.returncode, code, output)
        return output

    def leases(self) -> list[str]:
        return [each["metadata"]["name"] for each in self.api.call(LEASES)["items"]]

    def await_test(self) -> str:
        """Returns the name of the run."""
        self.assertTrue(wait_until((self.directory / "waiting").exists, 120))
        return poll(self.leases, 60)[0]

    def namespaces_of(self, run: str) -> list[Any]:
        return list(self.api.call(f"/api/v1/namespaces?labelSelector=kubeproof.test/run%3D{run}")["items"])

    def is_cordoned(self) -> bool:
        return any(node["spec"].get("unschedulable") for node in self.api.call("/api/v1/nodes")["items"])

    def shorten(self, lease: str) -> None:
        """Makes the Lease of a run that renews it no more expire after a second, instead of half a minute."""
        request = urllib.request.Request(f"{self.api.server}{LEASES}/{lease}", b'{"spec": {"leaseDurationSeconds": 1}}',
                                         {"content-type": "application/merge-patch+json"}, method="PATCH")
        urllib.request.urlopen(request, context=self.api.context, timeout=30).close()

    def assert_is_spared(self, process: "subprocess.Popen[str]") -> None:
        run = self.await_test()
        of_all, of_one = (self.start("conform", self.where, flag) for flag in ("--clean-up", f"--clean-up={run}"))
        self.assertIn(f"which are in progress: {run}", self.finish(0, of_all))
        self.assertIn("is still in progress", self.finish(3, of_one))
        (self.directory / "go").touch()
        self.assertIn("\nPASS: ", self.finish(0, process))
        self.assertEqual(self.leases(), [])

    def test_conform_is_spared(self) -> None:
        self.assert_is_spared(self.start("conform", self.where, "--tests=test_wait.py", "--only=keeps-its-objects"))

    def test_pytest_is_spared(self) -> None:
        self.assert_is_spared(self.start("python", "-m", "pytest", "-pno:cacheprovider", "--kubeproof-backend=remote",
                                         f"--kubeproof-kubeconfig={self.cluster.kubeconfig}"))

    def test_a_killed_run_is_removed_when_its_lease_has_expired(self) -> None:
        process = self.start("conform", self.where, "--tests=test_wait.py", "--only=keeps-its-objects")
        run = self.await_test()
        process.kill()
        process.communicate(timeout=60)
        self.assertTrue(self.namespaces_of(run))
        self.shorten(run)
        self.assertRegex(self.finish(0, self.start("conform", self.where, "--clean-up")), "is left on the cluster\n$")
        self.assertEqual((self.namespaces_of(run), self.leases()), ([], []))

    def test_an_experiment_is_undone_only_when_it_no_longer_renews_its_lease(self) -> None:
        process = self.start("chaos", "run", "cordon.yaml", self.where, "--allow-disruptive", "--run-id=a")
        self.assertTrue(wait_until(self.is_cordoned, 120))
        of_all, of_one = (self.start("chaos", "clean", self.where, *flags) for flags in ([], ["--run-id=a"]))
        for code, clean in (0, of_all), (3, of_one):
            self.assertIn("not undone, because it is in progress", self.finish(code, clean))
        self.assertTrue(self.is_cordoned())
        process.send_signal(signal.SIGSTOP)
        self.shorten("kubeproof-chaos-a")
        # A renewal that was already sent can still arrive during the first attempt.
        self.assertTrue(wait_until(lambda: ": undone" in self.finish(0, self.start("chaos", "clean", self.where)), 60))
        self.assertEqual((self.is_cordoned(), self.leases()), (False, []))
        process.send_signal(signal.SIGCONT)
        self.assertIn("NO VERDICT", self.finish(4, process))


if __name__ == "__main__":
    arguments, rest = argument_parser().parse_known_args()
    PROGRAM = os.path.realpath(arguments.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
