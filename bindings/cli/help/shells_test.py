#!/usr/bin/env python3
"""Types command lines into shells, with a Tab at the end: shells_test.py --kubeproof PROGRAM.

A shell that is not installed is left out; bash is there.
"""

import argparse
import os
import pty
import re
import select
import shutil
import signal
import sys
import tempfile
import time
import unittest

LIMIT = 30
SHELLS = {
    "bash": (["bash", "--norc", "--noprofile", "-i"], "source <(kubeproof completion bash)"),
    "zsh": (["zsh", "-f", "-i"], "autoload -U compinit; compinit -u -D; source <(kubeproof completion zsh)"),
    "fish": (["fish", "--no-config", "-i"], "kubeproof completion fish | source"),
}
# What is typed, and the line after Tab.
LINES = {
    "kubeproof confo": "kubeproof conform",
    "kubeproof conform --area stora": "kubeproof conform --area storage",
    "kubeproof conform --backend=remo": "kubeproof conform --backend=remote",
    "kubeproof history record --workload cas": "kubeproof history record --workload cas-register",
    "kubeproof history record --nemesis kill:leader:ev": "kubeproof history record --nemesis kill:leader:every=",
    "kubeproof history check hist": "kubeproof history check history.jsonl",
}


class Terminal:
    """An interactive shell, and all that it has written."""

    def __init__(self, command: list[str], folder: str):
        self.text = ""
        self.pid, self.fd = pty.fork()
        if self.pid == 0:
            os.chdir(folder)
            os.execvpe(command[0], command, {"PATH": f"{folder}:{os.environ['PATH']}", "HOME": folder, "TERM": "dumb",
                                             "LANG": "C.UTF-8"})

    def type(self, text: str) -> None:
        """Keys are kept until the shell reads them."""
        os.write(self.fd, text.encode())

    def wait_for(self, pattern: str) -> str:
        """The first group of the pattern, which the shell writes from now on."""
        end = time.monotonic() + LIMIT
        while time.monotonic() < end:
            found = re.search(pattern, self.text)
            if found:
                self.text = ""
                return found[1]
            try:
                if select.select([self.fd], [], [], 0.2)[0]:
                    self.text += os.read(self.fd, 1 << 16).decode(errors="replace")
            except OSError:  # the shell has ended
                break
        raise AssertionError(f"no {pattern} in {self.text!r}")

    def close(self) -> None:
        """Ends the shell."""
        os.kill(self.pid, signal.SIGKILL)
        os.waitpid(self.pid, 0)
        os.close(self.fd)


class Completion(unittest.TestCase):
    program = ""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        os.symlink(self.program, f"{self.folder}/kubeproof")
        open(f"{self.folder}/history.jsonl", "w", encoding="utf-8").close()

    def complete(self, name):
        command, setup = SHELLS[name]
        if not shutil.which(command[0]):
            self.skipTest(f"not run: no {name}")
        terminal = Terminal(command, self.folder)
        self.addCleanup(terminal.close)
        terminal.type(f"{setup}; echo rea''dy\n")
        terminal.wait_for("(ready)")
        for line, wanted in LINES.items():
            # Ctrl-A and Ctrl-E go to the start and the end of the line, which `echo` then prints. Before that,
            # fish 4 returns the cursor, and may set the title of the terminal.
            terminal.type(f"{line}\t\x01echo '<' \x05 '>'\n")
            self.assertEqual(terminal.wait_for(r"(?m)(?:^\r?|\a\r)< (kubeproof [^\r\n]*?) >"), wanted)

    def test_bash(self):
        self.complete("bash")

    def test_zsh(self):
        self.complete("zsh")

    def test_fish(self):
        self.complete("fish")


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    known, rest = parser.parse_known_args()
    Completion.program = os.path.abspath(known.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
