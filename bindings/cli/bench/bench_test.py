"""`kubeproof bench` says when it has measured or compared nothing. The first argument is the program."""
import json
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

PROGRAM = sys.argv.pop(1)


class Bench(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-bench-")))

    def bench(self, code, *arguments):
        done = subprocess.run([PROGRAM, "bench", *arguments, "--rounds=1"], capture_output=True, text=True,
                              check=False, cwd=self.directory)
        self.assertEqual(done.returncode, code, done.stderr)
        return done

    def record(self, *arguments):
        (self.directory / "before").write_text(self.bench(0, *arguments, "-o", "json").stdout)

    def test_a_missing_peer_is_an_error(self):
        self.assertIn("missing", self.bench(1, "--quick", f"--etcd={self.directory}/missing").stderr)

    def test_runs_with_different_options_are_not_compared(self):
        self.record("api", "--quick", "--pods=100")
        self.assertIn("the earlier one had 100", self.bench(2, "api", "--quick", "--compare=before").stderr)
        self.assertIn("both runs need --quick", self.bench(2, "api", "--pods=100", "--compare=before").stderr)

    def test_json_output_does_not_hide_that_nothing_was_compared(self):
        self.record("api", "--quick")
        done = self.bench(0, "api", "--quick", "--compare=before", "-o", "json")
        self.assertIn(f"Rows that were not compared: {len(json.loads(done.stdout)['measures'])}.", done.stderr)


if __name__ == "__main__":
    unittest.main()
