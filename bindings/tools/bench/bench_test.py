"""Every benchmark measures something, and `kubeproof tool bench` says when it has measured or compared nothing. The
first argument is the program."""
import functools
import json
import os
import re
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.cases import unittest_main

PROGRAM = sys.argv.pop(1)
# These take long even with --quick, or need third-party programs. All others in the table are in the routine suite.
LONG = {"cel", "check", "conform", "deployment", "dns", "network", "node", "scale", "statefulset", "traffic"}


class Bench(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-bench-")))

    def bench(self, code, *arguments):
        done = subprocess.run([PROGRAM, "tool", "bench", *arguments, "--rounds=1"], capture_output=True, text=True,
                              check=False, cwd=self.directory)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def record(self, *arguments):
        (self.directory / "before").write_text(self.bench(0, *arguments, "-o", "json").stdout)

    def test_a_missing_peer_is_an_error(self):
        self.assertIn("missing", self.bench(3, "--quick", f"--etcd={self.directory}/missing").stderr)

    def test_runs_with_different_options_are_not_compared(self):
        self.record("api", "--quick", "--pods=100")
        self.assertIn("the earlier one had 100", self.bench(2, "api", "--quick", "--compare=before").stderr)
        self.assertIn("both runs need --quick", self.bench(2, "api", "--pods=100", "--compare=before").stderr)

    def test_json_output_does_not_hide_that_nothing_was_compared(self):
        self.record("api", "--quick")
        done = self.bench(0, "api", "--quick", "--compare=before", "-o", "json")
        self.assertIn(f"Rows that were not compared: {len(json.loads(done.stdout)['measures'])}.", done.stderr)


class Benchmarks(unittest.TestCase):
    def names(self):
        tools = os.path.join(os.path.dirname(PROGRAM), "kubeproof-tools")
        listed = subprocess.run([tools, "completion", "--", "tool", "bench", ""], capture_output=True, text=True,
                                check=True)
        names = {line.split()[0] for line in listed.stdout.splitlines()}
        self.assertLess(LONG, names)
        return names

    def measure(self, names):
        for name in sorted(names):
            with self.subTest(name), tempfile.TemporaryDirectory(prefix="kp-bench-") as directory:
                done = subprocess.run([PROGRAM, "tool", "bench", name, "--quick", "--rounds=1", "-o", "json"],
                                      cwd=directory, capture_output=True, text=True, check=False)
                if done.returncode == 3 and re.search(r"install Debian's|: needs ", done.stderr):
                    self.skipTest(done.stderr.strip())
                self.assertEqual(done.returncode, 0, done.stderr)
                measures = json.loads(done.stdout)["measures"]
                self.assertEqual({row["bench"] for row in measures}, {name})
                self.assertTrue(all(row["rounds"] for row in measures), measures)


class QuickBenchmarks(Benchmarks):
    def test_each_measures(self):
        self.measure(self.names() - LONG)


class LongBenchmarks(Benchmarks):
    pass


for benchmark in LONG:
    setattr(LongBenchmarks, f"test_{benchmark}", functools.partialmethod(Benchmarks.measure, {benchmark}))

if __name__ == "__main__":
    unittest_main(sys.argv[1:])
