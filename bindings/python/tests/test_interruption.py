"""Ctrl-C during a run, sent to the whole process group as a terminal does."""
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

import kubeproof as kp

WORKLOAD = """
import os, signal, threading
import pytest
import kubeproof as kp

signal.signal(signal.SIGINT, signal.default_int_handler)  # a background job of a shell inherits SIG_IGN

def interrupt():
    os.killpg(0, signal.SIGINT)

class Interrupted(kp.workloads.UniqueIds):
    def client(self, cluster, number):
        return cluster

    def generate(self, cluster):
        if (unique := self._unique()) == 30:
            interrupt()
        return unique
"""


def interrupted(directory, code, *arguments):
    """Returns the exit code, and the directory of the report that the output names."""
    (directory / "test_it.py").write_text(WORKLOAD + code)
    done = subprocess.run([sys.executable, *arguments, "test_it.py"], cwd=directory, start_new_session=True,
                          env={**os.environ, "TMPDIR": str(directory)}, capture_output=True, text=True, timeout=120,
                          check=False)
    reports = re.findall(r"was interrupted; .* (\S+)/report.html", done.stderr)
    assert len(reports) == 1, done.stdout + done.stderr
    saved = directory / Path(reports[0])
    assert len(kp.History.read(saved / "history.jsonl")) > 20 and (saved / "report.html").exists()
    assert "NO VERDICT: the run ended early: KeyboardInterrupt" in (saved / "results.json").read_text()
    return done.returncode, saved


@pytest.mark.parametrize("backend", ["sim", "process"])
def test_pytest_saves_the_run(tmp_path, backend):
    test = "@pytest.mark.kubeproof(store_only=True)\ndef test_a(cluster):\n    cluster.run(Interrupted(), seconds=100)"
    assert interrupted(tmp_path, test, "-m", "pytest", "-p", "no:cacheprovider", f"--kubeproof-backend={backend}",
                       "--kubeproof-report=out") == (pytest.ExitCode.INTERRUPTED, tmp_path / "out/test_a")


def test_a_script_saves_the_run(tmp_path):
    code, _ = interrupted(tmp_path, "kp.simulate(store_only=True).run(Interrupted(), seconds=100)")
    assert code != 0


@pytest.mark.parametrize("cluster", ["simulate(store_only=True)", "start_store(members=1)"])
def test_a_named_workload_is_saved(tmp_path, cluster):
    interrupted(tmp_path, f"with kp.{cluster} as cluster:\n    threading.Timer(2, interrupt).start()\n"
                          "    cluster.run('register', seconds=1e6, rate=100)")
