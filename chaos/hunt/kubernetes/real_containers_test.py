#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof hunt kubernetes --replay FINDING --real-containers` runs its pods on a stock kubelet."""

import argparse
import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.releases import newest_or_not_run

program = release = ""
os.environ["KUBEPROOF_KUBERNETES_MIRROR"] = "off"
POD = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
       "spec": {"nodeSelector": {"hunt": "hunt-namespace"},
                "containers": [{"name": "main", "image": "example.test/main:1"}]}}
FINDING = {"signature": "final/Pod status.phase",
           "trial": {"realContainers": True, "pause": "10s", "objects": [{"manifest": POD}],
                     "steps": [{"verb": "create"}]}}


class RealContainers(unittest.TestCase):
    def test_a_stock_kubelet_runs_the_pods_of_a_replay(self) -> None:
        with tempfile.TemporaryDirectory(prefix="kp-hunt-") as directory:
            (Path(directory) / "finding.yaml").write_text(json.dumps(FINDING))
            done = subprocess.run([program, "hunt", "kubernetes", "--kubernetes", release, "--real-containers",
                                   "--replay=finding.yaml", "--out=out"], cwd=directory,
                                  text=True, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            if done.returncode == 3 and "needs root" in done.stdout:
                self.skipTest("not run: " + done.stdout)
            self.assertEqual(done.returncode, 0, done.stdout)
            timeline = (Path(directory) / "out/replay-timeline.txt").read_text()
        # A played kubelet does not report this condition.
        self.assertIn("PodReadyToStartContainers", timeline)
        self.assertIn('"phase":"Running"', timeline)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    release = newest_or_not_run(program)
    unittest.main(argv=[sys.argv[0], *rest])
