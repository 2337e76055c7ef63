#!/usr/bin/env python3
"""Clusters with real containers where namespaces and mounts are forbidden, as in most containers of CI services.

It is started in such a container: fixtures/ordinary_container.py traced_test.py --kubeproof PROGRAM
"""

import os
import shutil
import subprocess
import sys
import unittest

sys.dont_write_bytecode = True
from harness.script import argument_parser, not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402
from rootless_test import OfRoot, page  # noqa: E402

program = ""
SERVER = "echo hello > /tmp/index.html; echo began; exec httpd -f -p 80 -h /tmp"
OLDER_KERNEL = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "fixtures", "older_kernel.py")
# Without CAP_SYS_ADMIN, only a process that cannot gain privileges may filter its system calls.
WITHOUT_TRACING = ["setpriv", "--no-new-privs", sys.executable, "-B", OLDER_KERNEL, "ptrace"]


class Traced(unittest.TestCase):
    def setUp(self) -> None:
        self.cluster = OfRoot(program, "--nodes=2")
        self.addCleanup(lambda: self.assertEqual(self.cluster.end(), []))

    def test_pods_and_the_machine_reach_a_web_server(self) -> None:
        kubectl = self.cluster.kubectl
        self.assertIn("containers have no limits", self.cluster.words())
        kubectl("run", "web", "--image=busybox", "--port=80", "--", "sh", "-c", SERVER)
        kubectl("expose", "pod", "web", "--type=NodePort")
        kubectl("run", "client", "--image=busybox", "--", "sh", "-c",
                "until wget -qO- http://web/; do sleep 0.1; done; sleep 1000")
        kubectl("wait", "--for=condition=Ready", "pod/web", "pod/client", "--timeout=30s")
        self.assertTrue(wait_until(lambda: kubectl("logs", "web") == "began\n", 30), kubectl("logs", "web"))
        self.assertEqual(kubectl("exec", "web", "--", "cat", "/tmp/index.html"), "hello\n")
        self.assertTrue(wait_until(lambda: kubectl("logs", "client").endswith("hello\n"), 20), self.cluster.words())
        port = kubectl("get", "service", "web", "-o", "jsonpath={.spec.ports[0].nodePort}")
        self.assertTrue(wait_until(lambda: page(port) == "hello\n", 10), self.cluster.words())


class WithoutTracing(unittest.TestCase):
    def test_pods_are_simulated_only_on_request(self) -> None:
        def up(*flags: str) -> subprocess.CompletedProcess[str]:
            return subprocess.run([*WITHOUT_TRACING, program, "up", *flags, "--", "echo", "ran"], capture_output=True,
                                  text=True, timeout=120, check=False)

        refused = up()
        self.assertEqual((refused.returncode, refused.stdout), (3, ""), refused.stderr)
        self.assertIn("--runtime simulated", refused.stderr)
        self.assertEqual(up("--runtime=simulated").stdout, "ran\n")


def main() -> int:
    global program
    parser = argument_parser()
    arguments, rest = parser.parse_known_args()
    program = arguments.kubeproof
    if shutil.which("kubectl") is None:
        not_run("kubectl is not installed")
    if not os.path.exists("/bin/busybox"):
        not_run("the package busybox-static is missing")
    verdict = subprocess.run([program, "doctor"], stdout=subprocess.PIPE, text=True, check=True).stdout.splitlines()[-1]
    if "by tracing" not in verdict:
        not_run(verdict)
    return 0 if unittest.main(argv=[sys.argv[0], *rest], exit=False).result.wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
