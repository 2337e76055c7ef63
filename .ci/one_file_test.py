#!/usr/bin/env python3
"""The program as one file, in a root file system that holds nothing else, as that of a container of an empty image.

    one_file_test.py --kubeproof PROGRAM
"""

import argparse
import ctypes
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))
NOT_RUN = 77
# Mounts and processes of its own, which end with it.
APART = ["unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]
# What a container runtime gives to every container.
DEVICES = ("null", "zero", "full", "random", "urandom", "tty")
FILES = {"hosts": "127.0.0.1 localhost\n", "hostname": "empty\n", "resolv.conf": ""}
SIMULATED = "apps/deployment/rolls-out-a-new-template"
ON_PROCESSES = "apps/replicaset/makes-the-asked-number-of-pods"

LIBC = ctypes.CDLL(None, use_errno=True)
CLONE_NEWNS, MNT_DETACH = 0x20000, 2
program = ""


def enter(root: bytes) -> None:
    """As container runtimes do it: unlike behind chroot, user namespaces can be made there."""
    os.chdir(root)
    if LIBC.unshare(CLONE_NEWNS) or LIBC.pivot_root(b".", b".") or LIBC.umount2(b".", MNT_DETACH):
        raise OSError(ctypes.get_errno(), "cannot enter the root file system")


class OneFile(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.root = tempfile.mkdtemp(prefix="one-file-")
        cls.addClassCleanup(shutil.rmtree, cls.root, ignore_errors=True)
        subprocess.run(["mount", "--bind", cls.root, cls.root], check=True)
        cls.addClassCleanup(subprocess.run, ["umount", "--recursive", "--lazy", cls.root], check=True)
        for folder in ("dev", "etc", "proc", "sys"):
            os.mkdir(os.path.join(cls.root, folder))
        for name, text in FILES.items():
            with open(os.path.join(cls.root, "etc", name), "w", encoding="utf-8") as file:
                file.write(text)
        for device in DEVICES:
            place = os.path.join(cls.root, "dev", device)
            with open(place, "w", encoding="utf-8"):
                pass
            subprocess.run(["mount", "--bind", "/dev/" + device, place], check=True)
        subprocess.run(["mount", "-t", "proc", "proc", cls.root + "/proc"], check=True)
        subprocess.run(["mount", "--rbind", "/sys", cls.root + "/sys"], check=True)
        shutil.copy(program, cls.root + "/kubeproof")

    def start(self, *arguments: str) -> "subprocess.Popen[str]":
        root = self.root.encode()
        return subprocess.Popen(["/kubeproof", *arguments], env={}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT, text=True, preexec_fn=lambda: enter(root))

    def run_it(self, *arguments: str, code: int = 0) -> str:
        process = self.start(*arguments)
        words, _ = process.communicate(timeout=120)
        self.assertEqual(process.returncode, code, words)
        return words

    def test_it_needs_no_library(self) -> None:
        run = subprocess.run(["ldd", program], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.assertIn("not a dynamic executable", run.stdout)

    def test_the_simulator(self) -> None:
        self.assertIn("1 pass", self.run_it("conform", "--backend", "sim", "--id", SIMULATED))
        self.assertTrue(os.path.exists(self.root + "/runs/latest/report.html"))

    def test_a_history(self) -> None:
        shutil.copy(os.path.join(HERE, "../fixtures/testing/histories/stale-read.jsonl"), self.root + "/history")
        self.run_it("history", "check", "/history", "--model", "register", code=1)

    def test_a_cluster_with_real_containers(self) -> None:
        self.assertIn("runs real containers here", self.run_it("doctor"))
        up = self.start("up", "--kubeconfig", "/kubeconfig")
        try:
            deadline = time.monotonic() + 60
            while up.poll() is None and not os.path.exists(self.root + "/kubeconfig") and time.monotonic() < deadline:
                time.sleep(0.1)
            self.assertIn("1 pass", self.run_it("conform", "--kubeconfig", "/kubeconfig", "--id", ON_PROCESSES))
        finally:
            up.send_signal(signal.SIGINT)
            words, _ = up.communicate(timeout=30)
        self.assertEqual(up.returncode, 0, words)


def main() -> int:
    global program
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    arguments, rest = parser.parse_known_args()
    program = arguments.kubeproof
    if os.getpid() != 1:
        if subprocess.run([*APART, "true"], stderr=subprocess.DEVNULL, check=False).returncode != 0:
            print("not run: mounts are forbidden here")
            return NOT_RUN
        os.execvp(APART[0], [*APART, sys.executable, "-B", os.path.abspath(__file__), *sys.argv[1:]])
    return 0 if unittest.main(argv=[sys.argv[0], *rest], exit=False).result.wasSuccessful() else 1


if __name__ == "__main__":
    sys.exit(main())
