#!/usr/bin/env python3
"""Runs `.ci/arm64` on a machine that is made up: compilers, the emulator and what they make are stand-ins."""

import os
import shutil
import subprocess
import tempfile
import unittest

HERE = os.path.dirname(os.path.abspath(__file__))

TOOLS = ("bash", "cat", "chmod", "cp", "diff", "dirname", "env", "grep", "mkdir", "nproc", "readlink", "rm",
         "sha256sum", "wc")

STAND_INS = {
    "apt-get": '''echo "apt-get $*" >> "$LOG"
for package; do case $package in *-dev) [[ " $* " != *" download "* ]] || : > "$package.deb" ;; esac; done''',
    "dpkg": '''echo "dpkg $1 ${2##*/}" >> "$LOG"''',
    "patchelf": "",
    "cmake": '''echo "cmake $*" >> "$LOG"; mkdir -p build/arm64''',
    "ninja": '''for name; do case $name in kubeproof-static) cp "$PROGRAM" build/arm64/ ;;
  kp_*) printf '#!/bin/bash\\nexit 0\\n' > "build/arm64/$name"; chmod +x "build/arm64/$name" ;; esac; done''',
    "qemu-aarch64-static": '''echo "emulated ${1##*/}" >> "$LOG"; HASH=$EMULATED exec "$@"''',
}

PROGRAM = '''#!/bin/bash
[ "$1" = conform ] || exit 0
echo "a seed 1: 123 after 9 entries, pass"
echo "b seed 1: ${HASH:-456} after 9 entries, pass"
'''


class Arm64(unittest.TestCase):
    def setUp(self) -> None:
        self.root = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, self.root)
        os.makedirs(self.root + "/.ci")
        os.makedirs(self.root + "/bin")
        shutil.copy(HERE + "/arm64", self.root + "/.ci")
        for name in TOOLS:
            os.symlink(str(shutil.which(name)), f"{self.root}/bin/{name}")
        for name, script in STAND_INS.items():
            self.write(f"bin/{name}", "#!/bin/bash\n" + script + "\n")
        self.write(".ci/arm64-compiler", "#!/bin/bash\n")
        self.write("kubeproof-static", PROGRAM)

    def write(self, name: str, text: str) -> None:
        with open(f"{self.root}/{name}", "w", encoding="utf-8") as file:
            file.write(text)
        os.chmod(f"{self.root}/{name}", 0o755)

    def run_it(self, emulated: str = "") -> "tuple[subprocess.CompletedProcess[str], list[str]]":
        program, log = self.root + "/kubeproof-static", self.root + "/log"
        environment = {"PATH": self.root + "/bin", "LOG": log, "PROGRAM": program, "KUBEPROOF_PROGRAM": program,
                       "EMULATED": emulated}
        self.write("log", "")
        run = subprocess.run([self.root + "/.ci/arm64"], env=environment, capture_output=True, text=True, check=False)
        with open(log, encoding="utf-8") as file:
            return run, file.read().splitlines()

    def test_equal_transcripts_pass(self) -> None:
        run, calls = self.run_it()
        self.assertEqual((run.returncode, run.stderr), (0, ""), run.stdout)
        self.assertIn("2 transcripts are the same\n", run.stdout)
        self.assertIn("dpkg -x zlib1g-dev.deb", calls)
        self.assertIn("emulated kp_reference_api_test", calls)

    def test_libraries_are_fetched_once(self) -> None:
        self.run_it()
        _, calls = self.run_it()
        self.assertFalse([call for call in calls if call.startswith("apt-get")])

    def test_only_binaries_that_have_passed_are_not_tested_again(self) -> None:
        self.assertEqual([self.run_it(emulated)[0].returncode for emulated in ("789", "789", "")], [1, 1, 0])
        self.assertNotIn("emulated kubeproof-static", self.run_it()[1])
        self.write("kubeproof-static", PROGRAM + "# changed\n")
        self.assertIn("emulated kubeproof-static", self.run_it()[1])

    def test_another_transcript_fails(self) -> None:
        run, _ = self.run_it("789")
        self.assertEqual(run.returncode, 1, run.stderr)
        self.assertIn("1 of 2 transcripts differ", run.stderr)

    def test_a_failed_unit_test_does_not_hide_the_simulator(self) -> None:
        self.write("bin/ninja", "#!/bin/bash\n" + STAND_INS["ninja"].replace("exit 0", "exit 1") + "\n")
        run, _ = self.run_it()
        self.assertEqual(run.returncode, 1, run.stderr)
        self.assertIn("kp_reference_wire_test failed", run.stderr)
        self.assertIn("2 transcripts are the same\n", run.stdout)

    def test_a_missing_emulator_is_installed(self) -> None:
        emulator = self.root + "/bin/qemu-aarch64-static"
        self.write("bin/apt-get",
                   f'#!/bin/bash\n{STAND_INS["apt-get"]}\n[ "$1" != install ] || cp "$LOG.emulator" {emulator}\n')
        shutil.move(emulator, self.root + "/log.emulator")
        run, calls = self.run_it()
        self.assertEqual(run.returncode, 0, run.stderr)
        self.assertEqual(calls[0], "apt-get install -q -y --no-install-recommends qemu-user-static")


if __name__ == "__main__":
    unittest.main()
