#!/usr/bin/python3
"""Runs the commands of all README files: readme_test.py PROGRAM.

A command is a line of a ```sh block; it starts with `./kubeproof`, which stands for PROGRAM. It must exit with 0, or
with the N of a comment `# exits with N` behind it. A block without a language right after it has lines that the last
command must print. `up` and `serve` get a Ctrl-C once they are ready. A command that several pages have runs once.
"""
import os
import re
import shlex
import signal
import subprocess
import sys
import tempfile
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
LIMIT = 600
READY = {"up": "export KUBECONFIG=", "serve": "Runs of "}
# The first would run this test again, the second takes an hour.
LEFT_OUT = ("./kubeproof test", "./kubeproof mutants --generate")


def pages() -> list[Path]:
    """All README files, the top one first."""
    folders = [path for path in sorted(ROOT.iterdir()) if path.is_dir() and path.name not in ("build", "runs", ".git")]
    return [ROOT / "README.md", *(page for folder in folders for page in sorted(folder.rglob("README.md")))]


def commands(text: str) -> list[tuple[str, list[str]]]:
    """Each command with the lines that the page says it prints."""
    found = []
    for block, shown in re.findall(r"^ *```sh\n(.*?)^ *```(?:\n\n```\n(.*?)^```)?", text, re.S | re.M):
        lines = [line.strip() for line in block.splitlines() if line.strip()]
        found += [(line, []) for line in lines[:-1]] + [(lines[-1], shown.splitlines())]
    return [(line, shown) for line, shown in found if not line.startswith(LEFT_OUT)]


def run(program: str, line: str, shown: list[str], folder: str) -> str:
    """Why the command failed; "" when it did as the page says."""
    words = shlex.split(line, comments=True)
    if words[0] != "./kubeproof":
        return "only ./kubeproof is known here"
    in_clone = ("bindings/", "chaos/", "fixtures/")
    words = [program, *(str(ROOT / word) if word.startswith(in_clone) else word for word in words[1:])]
    started = subprocess.Popen(words, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    try:
        output = ""
        if words[1] in READY:
            for output in started.stdout:
                if output.startswith(READY[words[1]]):
                    break
            started.send_signal(signal.SIGINT)
        rest, _ = started.communicate(timeout=LIMIT)
    except subprocess.TimeoutExpired:
        started.kill()
        started.communicate()
        return f"no end within {LIMIT} s"
    said = re.search(r"# exits with (\d+)$", line)
    wanted = int(said.group(1)) if said else 0
    missing = [text for text in shown if text not in (output + rest).splitlines()]
    if missing:
        return f"does not print {missing[0]!r}:\n{rest[-3000:]}"
    if started.returncode == wanted:
        return ""
    return f"exit status {started.returncode}, not {wanted}:\n{output}{rest[-3000:]}"


def main() -> int:
    program = os.path.abspath(sys.argv[1])
    lines: dict[str, list[str]] = {}
    for page in pages():
        for line, shown in commands(page.read_text(encoding="utf-8")):
            lines[line] = shown or lines.get(line, [])
    failed = 0
    with tempfile.TemporaryDirectory(prefix="kubeproof-readme-") as folder:
        for line, shown in lines.items():
            why = run(program, line, shown, folder)
            print(("FAIL " if why else "ok   ") + line + (("\n" + why) if why else ""), flush=True)
            failed += bool(why)
    # Pages without commands would prove nothing.
    return 1 if failed or len(lines) < 3 else 0


if __name__ == "__main__":
    sys.exit(main())
