#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Repeats the tests of examples/applications/README.md, and prints how often each gave the expected verdict.

A weak variant counts if it finds its anomaly, and a sound one if it is valid. The exit code is 1 if a weak variant was
found in fewer than nine of ten runs, or if a sound one ever failed.
"""

import argparse
import os
import re
import subprocess
import sys
import tempfile
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from xml.etree import ElementTree

sys.dont_write_bytecode = True
from run_applications import EXAMPLES, install_requirements  # noqa: E402

PAGE = EXAMPLES / "README.md"
ROW = re.compile(r"^\| \[[^]]+\]\((test_\w+\.py)\) .*\| `(test_[^`]+)` \| `(test_[^`]+)` \|", re.M)


def run_file(program: str, out: Path, file: str, tests: list[str], number: int) -> list[tuple[str, str, str]]:
    """Returns the file, the name and the outcome of each test."""
    with tempfile.TemporaryDirectory() as scratch, (out / f"{file}-{number}.log").open("w") as log:
        command = [program, "python", "-m", "pytest", "-p", "no:cacheprovider", f"--junitxml={scratch}/results.xml",
                   *(f"{EXAMPLES / file}::{test}" for test in tests)]
        path = os.pathsep.join(filter(None, [str(out / "packages"), os.environ.get("PYTHONPATH")]))
        subprocess.run(command, cwd=out, env={**os.environ, "PYTHONPATH": path, "PYTHONDONTWRITEBYTECODE": "1"},
                       stdout=log, stderr=log, check=False)
        cases = list(ElementTree.parse(f"{scratch}/results.xml").iter("testcase"))
    outcomes = [(file, case.get("name", ""), next((part.tag for part in case if part.tag != "properties"), "expected"))
                for case in cases]
    print(f"{file}, run {number}: {', '.join(outcome for *_, outcome in outcomes)}", file=sys.stderr, flush=True)
    return outcomes


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubeproof", default=str(EXAMPLES.parents[3] / "build/release/kubeproof"))
    parser.add_argument("--runs", type=int, default=10)
    parser.add_argument("--jobs", type=int, default=1, help="the number of clusters at a time")
    parser.add_argument("--out", type=Path, default=Path("runs/track-record"), help="for the logs")
    parser.add_argument("files", nargs="*", help="such as test_etcd.py (default: all)")
    options = parser.parse_args()
    rows = [row for row in ROW.findall(PAGE.read_text(encoding="utf-8")) if row[0] in (options.files or row[:1])]
    if not rows:
        parser.error(f"{PAGE.name} has no such file")
    program, out = os.path.realpath(options.kubeproof), options.out.resolve()
    out.mkdir(parents=True, exist_ok=True)
    install_requirements(program, out / "packages")
    tests = {file: sorted({test for row in rows if row[0] == file for test in row[1:]}) for file, *_ in rows}
    with ThreadPoolExecutor(options.jobs) as pool:
        runs = [pool.submit(run_file, program, out, file, names, number + 1)
                for number in range(options.runs) for file, names in tests.items()]
    counts = Counter(outcome for run in runs for outcome in run.result())
    is_met = True
    for file, weak, sound in rows:
        found, valid = counts[file, weak, "expected"], counts[file, sound, "expected"]
        print(f"{file}::{weak}: found in {found} of {options.runs}; the sound variant was valid in {valid}")
        is_met = is_met and found >= 0.9 * options.runs and valid == options.runs
    return int(not is_met)


if __name__ == "__main__":
    sys.exit(main())
