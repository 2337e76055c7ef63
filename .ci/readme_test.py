#!/usr/bin/env python3
"""Runs the examples of all Markdown files: readme_test.py PROGRAM [PAGE...].

A command is a line of a ```sh block; it starts with `./kubeproof`, which stands for PROGRAM. It must exit with 0, or
with the N of a comment `# exits with N` behind it. A block without a language right after it has lines that the last
command must print, in which `...` matches any text. A block after a paragraph that ends in "`NAME`:" is saved as the
file NAME for the commands that follow, and "In `NAME`, change `OLD` to `NEW`" edits it. `up` and `serve` get a Ctrl-C
once they are ready. A command that several pages have runs once, unless it uses such a file.
"""
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import NamedTuple

from pages import ROOT, pages

NOT_RUN = 77
READY = {"up": "export KUBECONFIG=", "serve": "http://"}
# The first would run this test again, the second takes an hour.
LEFT_OUT = ("./kubeproof test", "./kubeproof tool mutants --generate")
IN_CLONE = ("bindings/", "chaos/", "fixtures/")
FILE = r"`(?P<name>[\w-]+\.\w+)`:\n\n```\w+\n(?P<content>.*?)^```"
EDIT = r"In `(?P<edited>[\w.-]+)`, change `(?P<old>[^`]+)` to `(?P<new>[^`]+)`"
COMMANDS = r"^ *```sh\n(?P<commands>.*?)^ *```(?:\n\n```\n(?P<shown>.*?)^```)?"


class Example(NamedTuple):
    command: str
    shown: list[str]  # lines of its output
    files: dict[str, str]  # those that the page has shown up to here


def examples(text: str) -> list[Example]:
    found = []
    files: dict[str, str] = {}
    for block in re.finditer(f"{FILE}|{EDIT}|{COMMANDS}", text, re.S | re.M):
        if block["name"]:
            files = {**files, block["name"]: block["content"]}
        elif block["edited"]:
            files = {**files, block["edited"]: files[block["edited"]].replace(block["old"], block["new"])}
        else:
            lines = [line for line in map(str.strip, block["commands"].splitlines())
                     if line and not line.startswith(LEFT_OUT)]
            found += [Example(line, [], files) for line in lines[:-1]]
            found += [Example(line, (block["shown"] or "").splitlines(), files) for line in lines[-1:]]
    return found


def run(program: str, example: Example, folder: str) -> tuple[int, str]:
    """The exit status and the output of the example's command."""
    for name, content in example.files.items():
        Path(folder, name).write_text(content, encoding="utf-8")
    words = [program if word == "./kubeproof" else str(ROOT / word) if word.startswith(IN_CLONE) else word
             for word in shlex.split(example.command, comments=True)]
    started = subprocess.Popen(words, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    output = ""
    ready = READY.get(words[2] if words[1] == "report" else words[1])
    if ready and "--" not in words:
        for line in started.stdout or ():
            output += line
            if ready in line:
                break
        started.send_signal(signal.SIGINT)
    output += started.communicate()[0]
    return started.returncode, output


def without_times(text: str) -> str:
    """Times such as 1.96 s and 998ms differ between runs and between builds, so a page's output only shows examples."""
    return re.sub(r" *\b\d+(\.\d+ ?s|ms)\b", " TIME", text)


def mismatch(example: Example, status: int, output: str) -> str:
    """How a result differs from what the page says; "" if it does not."""
    said = re.search(r"# exits with (\d+)$", example.command)
    wanted = int(said.group(1)) if said else 0
    if status != wanted:
        return f"exit status {status}, not {wanted}:\n{output[-3000:]}"
    for line in example.shown:
        pattern = ".*".join(map(re.escape, without_times(line).split("...")))
        if not re.search(f"^{pattern}$", without_times(output), re.M):
            return f"does not print {line!r}:\n{output[-3000:]}"
    return ""


def lack_in(output: str) -> str:
    """What a command complains about and this machine does lack; "" if there is no such thing."""
    lacks = {"kubectl: not found": not shutil.which("kubectl"), "kubectl is not installed": not shutil.which("kubectl"),
             "/usr/bin/etcd does not exist": not os.path.exists("/usr/bin/etcd"),
             "needs a static /bin/busybox": not os.path.exists("/bin/busybox"),
             "/dev/net/tun: Permission denied": not os.access("/dev/net/tun", os.W_OK)}
    return next((text for text, is_lacking in lacks.items() if is_lacking and text in output), "")


def main() -> int:
    program = os.path.abspath(sys.argv[1])
    results: dict[tuple[str, ...], tuple[int, str]] = {}
    failed = left_out = 0
    with tempfile.TemporaryDirectory(prefix="kubeproof-readme-") as folder:
        for page in [Path(name).resolve() for name in sys.argv[2:]] or pages():
            for example in examples(page.read_text(encoding="utf-8")):
                words = shlex.split(example.command, comments=True)
                key = (*words, *(example.files.values() if example.files.keys() & set(words) else ()))
                if words[0] != "./kubeproof":
                    why = "a sh block may only run ./kubeproof; use a bash block for other commands"
                else:
                    if key not in results:
                        results[key] = run(program, example, folder)
                    why = mismatch(example, *results[key])
                place = f"{page.relative_to(ROOT)}: {example.command}"
                if why and (lack := lack_in(why)):
                    print(f"not run: {place}: {lack}", flush=True)
                    left_out += 1
                    continue
                print(f"FAIL {place}\n{why}" if why else f"ok   {place}", flush=True)
                failed += bool(why)
    # Pages without commands would prove nothing.
    return 1 if failed or not results else NOT_RUN if left_out else 0


if __name__ == "__main__":
    sys.exit(main())
