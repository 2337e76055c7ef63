#!/usr/bin/python3
"""Power cuts of the store's disks on local processes.

No other test may run at the same time. When a container reaches its memory limit, the kernel can write back the dirty
pages of all disks, and a cut then has nothing to lose.
"""

import os
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

import chaos_test
import yaml
from harness.repository import ROOT
from harness.script import argument_parser, not_run


class PowerCut(chaos_test.ChaosCase):
    def test_loses_a_write_however_short_the_stall_is(self):
        with open(f"{ROOT}/chaos/experiments/store-power-loss.yaml", encoding="utf-8") as file:
            spec = yaml.safe_load(file)["spec"]
        spec["faults"][0]["amount"] = "1ms"
        with ThreadPoolExecutor() as threads:
            short = threads.submit(self.chaos, "run", self.write("short", **spec), "--backend=process")
            self.passes("store-power-loss", "--backend=process")
        code, said = short.result()
        self.assertEqual(code, 0, said)


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    if os.geteuid() != 0 or not os.path.exists("/sbin/mke2fs"):
        not_run("power cuts need root and the package e2fsprogs")
    unittest.main(argv=[sys.argv[0], *rest])
