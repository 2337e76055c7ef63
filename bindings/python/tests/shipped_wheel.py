#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Runs the package's tests with the wheel of a release, in a virtual environment: shipped_wheel.py PROGRAM

Each file of tests is a case. The environment takes pytest and the other modules from the Python that runs this script.
"""

import functools
import os
import subprocess
import sys
import sysconfig
import tempfile
from pathlib import Path

from harness import cases

PACKAGE = Path(__file__).resolve().parent.parent
ENVIRONMENT = {name: value for name, value in os.environ.items()
               if not name.startswith(("PYTHON", "KP_")) and name not in ("KUBEPROOF_PROGRAM", "KUBEPROOF_TRANSPORT")}


def install(program: str, directory: Path) -> None:
    wheel = subprocess.check_output([program, "python", "-m", "kubeproof.wheel", directory, program], text=True).strip()
    assert "manylinux" in wheel, f"{wheel} is not the wheel of a release"
    subprocess.run([sys.executable, "-m", "venv", "--without-pip", "--system-site-packages", directory], check=True)
    # This Python is usually in a virtual environment itself, whose packages the new one does not inherit.
    packages = Path(sysconfig.get_path("purelib", "venv", {"base": str(directory)}))
    (packages / "outer.pth").write_text(sysconfig.get_path("purelib") + "\n", encoding="utf-8")
    python = directory / "bin/python"
    subprocess.run([python, "-m", "pip", "install", "--quiet", "--no-index", wheel], env=ENVIRONMENT, check=True)
    script = "import _kubeproof; print(_kubeproof.__file__, _kubeproof.find_program())"
    used = subprocess.check_output([python, "-c", script], cwd=directory, env=ENVIRONMENT, text=True).split()
    assert all(Path(path).is_relative_to(directory) for path in used), used


def run(directory: Path, name: str) -> None:
    code = subprocess.call([directory / "bin/python", "-B", "-m", "pytest", "-q", "-p", "no:cacheprovider", "-rs",
                            PACKAGE / name], cwd=directory, env=ENVIRONMENT)
    if code == 4:
        raise cases.NotRun("every test was skipped")
    assert code == 0, f"pytest exited with {code}"


def main(program: str) -> int:
    files = [*PACKAGE.glob("tests/test_*.py"), *PACKAGE.glob("examples/test_*.py")]
    names = cases.selected(sorted(str(path.relative_to(PACKAGE)) for path in files))
    with tempfile.TemporaryDirectory(prefix="kubeproof-wheel-") as scratch:
        directory = Path(scratch).resolve()
        directory.chmod(0o755)
        install(program, directory)
        return cases.conclude(cases.run(name, functools.partial(run, directory, name)) for name in names)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1]))
