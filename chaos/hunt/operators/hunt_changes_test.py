#!/usr/bin/env python3
"""`kubeproof hunt operator --generate` finds the bugs of the sample operator, and none in its sound variant."""

import argparse
import shlex
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

SAMPLES = Path(__file__).resolve().parent / "samples"
program = ""


def run(*arguments: str) -> tuple[int, str]:
    with tempfile.TemporaryDirectory(prefix="kp-hunt-changes-") as directory:
        done = subprocess.run([program, *arguments], cwd=directory, capture_output=True, text=True, check=False,
                              timeout=280)
    return done.returncode, done.stdout + done.stderr


class HuntChanges(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-hunt-changes-")))

    def hunt(self, expected: int, bug: str, *flags: str) -> str:
        code, output = run("hunt", "operator", "--generate", "--nodes=0", f"--crds={SAMPLES}/typed_crd.json",
                           f"--objects={SAMPLES}/note.json", f"--log={self.directory}/log", "--patience=5s", *flags,
                           "--", sys.executable, "-B", f"{SAMPLES}/note_operator.py", bug, "{}")
        self.assertEqual(code, expected, output)
        return output

    def test_finds_a_crash_and_prints_a_command_that_repeats_it(self) -> None:
        output = self.hunt(1, "divides", "--fields=spec.size")
        self.assertIn("found with the change Note hello spec.size: 0\n", output)
        self.assertIn("the operator panics: ZeroDivisionError", output)
        code, again = run(*shlex.split(output.partition("replay: kubeproof ")[2].splitlines()[0]))
        self.assertEqual(code, 1, again)
        self.assertIn("1 finding in 1 change;", again)

    def test_finds_a_traceback_that_the_operator_survives(self) -> None:
        output = self.hunt(1, "survives", "--change=Note hello spec.size: 0")
        self.assertRegex(output, r"FAIL +the operator panics: ZeroDivisionError.*\n( {9}.*\n)+.*File .* in put_map")

    def test_finds_a_write_that_is_refused_repeatedly(self) -> None:
        output = self.hunt(1, "mislabels", "--change=Note hello spec.text: 80 characters")
        self.assertRegex(output, "configmaps/hello-note is refused repeatedly with 422: .*metadata.labels")

    def test_finds_an_effect_that_outlasts_its_change(self) -> None:
        output = self.hunt(1, "merges", "--fields=spec.extras.key")
        self.assertIn('configmaps default/hello-note: data.key is still "on", but was unset', output)

    def test_finds_a_change_that_only_a_new_object_gets(self) -> None:
        output = self.hunt(1, "freezes", "--fields=spec.extras.key")
        self.assertRegex(output, r'configmaps default/hello-note: data.key stays unset, but a new object gets "\w+"')

    def test_finds_an_operator_that_never_converges(self) -> None:
        self.assertIn("it never converges: PUT", self.hunt(1, "restless", "--change=Note hello spec.extras: {}"))

    def test_finds_nothing_in_the_sound_operator(self) -> None:
        output = self.hunt(0, "sound", "--skip-fields=spec.text", "--duration=4m")
        self.assertRegex(output, r"0 findings in 9 changes; the operator reacted to 7, 0 had no verdict, .* 0 were not")

    def test_a_named_change_that_the_crd_rejects_passes(self) -> None:
        self.assertIn("the API server rejects the change", self.hunt(0, "sound", "--change=Note hello spec.size: -1"))

    def test_rejects_bad_flags(self) -> None:
        self.assertIn('no custom resource has the field "size"', self.hunt(2, "sound", "--fields=size"))
        self.assertIn("cannot be used with --only", self.hunt(2, "sound", "--only=crash"))
        self.assertIn("need --generate", self.hunt(2, "sound", "--generate=false", "--fields=spec"))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True, type=Path)
    options, rest = parser.parse_known_args()
    program = str(options.kubeproof.resolve())
    unittest.main(argv=[sys.argv[0], *rest])
