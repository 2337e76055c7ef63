#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Power cuts of the store's disks, and of a pod, on local processes.

No other test may run at the same time. When a container reaches its memory limit, the kernel can write back the dirty
pages of all disks, and a cut then has nothing to lose.
"""

import os
import subprocess
import sys
import unittest
from concurrent.futures import ThreadPoolExecutor

import chaos_test
import yaml
from harness.doctor import has_real_containers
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

    def test_a_pod_of_a_built_image_loses_its_unsynced_writes(self):
        if not os.path.exists("/bin/busybox") or not has_real_containers(chaos_test.program):
            self.skipTest("not run: it needs busybox-static and real containers")
        script = "for i in $(/busybox seq 6000); do echo $i >> /data/log; /busybox usleep 100000; done"
        container = {"name": "writer", "image": "kubeproof/writer:1", "command": ["/busybox", "sh", "-c", script],
                     "volumeMounts": [{"name": "data", "mountPath": "/data"}],
                     # Otherwise the file may be created during the fault, which then also loses that change.
                     "readinessProbe": {"exec": {"command": ["/busybox", "test", "-e", "/data/log"]},
                                        "periodSeconds": 1}}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "writer"}, "spec": {
            "containers": [container], "volumes": [{"name": "data", "emptyDir": {}}],
            "terminationGracePeriodSeconds": 0}}
        runs = {"name": "it runs", "object": {"apiVersion": "v1", "kind": "Pod", "name": "writer"}, "mayFailFor": "1m",
                "expect": "self.status.containerStatuses[0].ready"}
        experiment = self.write("pod", cluster={"members": 1, "nodes": 1}, objects=[pod], steadyState=[runs], faults=[
            {"fault": "power-cut", "objects": {"names": ["writer"]}, "folder": "/data", "amount": "2s", "for": "1s"}])
        # A mount hides the user's images.
        commands = ('mkdir -p images $1 && mount --bind images $1 && "$0" image build kubeproof/writer:1 --add '
                    '/bin/busybox && "$0" chaos run "$2" --backend=process')
        done = subprocess.run(["unshare", "--mount", "sh", "-c", commands, chaos_test.program,
                               "/var/lib/kubeproof/images", experiment], cwd=self.folder, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, timeout=280)
        self.assertEqual(done.returncode, 0, done.stdout)
        self.assertRegex(done.stdout, r"lost \d+ unsynced bytes in 1 file, such as /data/log")


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    chaos_test.program = os.path.abspath(options.kubeproof)
    if os.geteuid() != 0 or not os.path.exists("/sbin/mke2fs"):
        not_run("power cuts need root and the package e2fsprogs")
    unittest.main(argv=[sys.argv[0], *rest])
