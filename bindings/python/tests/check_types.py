"""Checks the examples and the code of the guide with mypy --strict, which must also report some deliberate mistakes."""

import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import guide

PACKAGE = Path(__file__).resolve().parent.parent

# With --strict, an ignore comment that suppresses nothing is an error.
MISTAKES = """
import kubeproof as kp

def test_mistakes(cluster: kp.Cluster, chaos: kp.Faults) -> None:
    kp.simulat()  # type: ignore[attr-defined]
    cluster.list("pods")[0].nmae  # type: ignore[attr-defined]
    for line in cluster.events(cluster.get("pod", "a")):
        line.reason  # type: ignore[attr-defined]
    chaos.kill(3)  # type: ignore[arg-type]
    cluster.run(workload=kp.workloads.register(), seconds="ten")  # type: ignore[arg-type]
"""


def main() -> int:
    if not shutil.which("mypy"):
        print("not run: mypy is missing")
        return 77
    with tempfile.TemporaryDirectory() as directory:
        Path(directory, "mistakes.py").write_text(MISTAKES, encoding="utf-8")
        files = [guide.write_module(Path(directory)), Path("mistakes.py"), *sorted(PACKAGE.glob("examples/*.py"))]
        command = ["mypy", "--strict", "--follow-imports=silent", "--cache-dir=/dev/null", *map(str, files)]
        return subprocess.run(command, cwd=directory, env={**os.environ, "MYPYPATH": str(PACKAGE)},
                              check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
