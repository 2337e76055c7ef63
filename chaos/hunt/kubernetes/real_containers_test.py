#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof hunt kubernetes --real-containers` runs its pods on a stock kubelet."""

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


class RealContainers(unittest.TestCase):
    def test_a_stock_kubelet_runs_the_pods_of_a_round(self):
        with tempfile.TemporaryDirectory(prefix="kp-hunt-") as directory:
            done = subprocess.run([program, "hunt", "kubernetes", "--kubernetes", release, "--real-containers",
                                   "--only=pod", "--rounds=1", "--no-faults", "--skip-known", "--out", directory],
                                  text=True, check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
            if done.returncode == 3 and "needs root" in done.stdout:
                self.skipTest("not run: " + done.stdout)
            self.assertEqual(done.returncode, 0, done.stdout)
            states = json.loads((Path(directory) / "checkpoint.json").read_text())["states"]
        # A played kubelet does not report the first condition.
        self.assertTrue(any("PodReadyToStartContainers=True" in state and " Ready=True" in state for state in states),
                        states)


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    release = newest_or_not_run(program)
    unittest.main(argv=[sys.argv[0], *rest])
