"""Experiments of kubeproof as activities of Chaos Toolkit, which calls them by a provider of the type `python`:

    provider:
      type: python
      module: kubeproof.chaostoolkit
      func: run_experiment
      arguments: {experiment: pod-loss, kubeconfig: staging.yaml, allow_disruptive: true}

This module does not need Chaos Toolkit itself.
"""

from __future__ import annotations

import json
import logging
import subprocess
import tempfile
from pathlib import Path
from typing import Any, Optional

from _kubeproof.program import find_program

from .errors import Error

__all__ = ["run_experiment", "experiment_passes", "plan_experiment", "clean"]

_LOG = logging.getLogger("chaostoolkit")


def _chaos(*words: str, **flags: object) -> subprocess.CompletedProcess[str]:
    given = [f"--{name.replace('_', '-')}={value}" for name, value in flags.items() if value is not None]
    done = subprocess.run([find_program(), "chaos", *words, *given], stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                          text=True, check=False)
    _LOG.debug("%s", done.stdout)
    return done


def _run(experiment: str, output: Optional[str], **flags: object) -> dict[str, Any]:
    with tempfile.TemporaryDirectory(prefix="kubeproof-") as scratch:
        folder = output or scratch
        done = _chaos("run", experiment, output=folder, **flags)
        # A folder that the caller names may have the results of an earlier run.
        if f"report: {folder}" not in done.stdout:
            raise Error(done.stdout.strip())
        result: dict[str, Any] = json.loads(Path(folder, "results.json").read_text(encoding="utf-8"))["results"][0]
    if result["outcome"] not in ("pass", "fail"):
        raise Error(f"{experiment} has no verdict: {result['message']}")
    return result


def run_experiment(experiment: str, backend: Optional[str] = None, kubeconfig: Optional[str] = None,
                   context: Optional[str] = None, allow_disruptive: bool = False, seed: Optional[int] = None,
                   output: Optional[str] = None) -> dict[str, Any]:
    """An action: runs an experiment, which is a file or a name of the library. The arguments are those of `chaos run`.

    Returns:
        Its result, as results.json has it. Chaos Toolkit keeps that in its journal.

    Raises:
        kubeproof.Error: it did not pass.
    """
    result = _run(experiment, output, backend=backend, kubeconfig=kubeconfig, context=context,
                  allow_disruptive=allow_disruptive, seed=seed)
    if result["outcome"] == "fail":
        raise Error(f"{experiment} failed: {result['message']}")
    return result


def experiment_passes(experiment: str, backend: Optional[str] = None, kubeconfig: Optional[str] = None,
                      context: Optional[str] = None, allow_disruptive: bool = False, seed: Optional[int] = None,
                      output: Optional[str] = None) -> bool:
    """A probe, for `tolerance: true`: runs an experiment as `run_experiment` does, and says whether it passed.

    Raises:
        kubeproof.Error: there is no verdict.
    """
    result = _run(experiment, output, backend=backend, kubeconfig=kubeconfig, context=context,
                  allow_disruptive=allow_disruptive, seed=seed)
    if result["outcome"] == "fail":
        _LOG.warning("%s failed: %s", experiment, result["message"])
    return bool(result["outcome"] == "pass")


def _output_of(done: subprocess.CompletedProcess[str]) -> str:
    if done.returncode != 0:
        raise Error(done.stdout.strip())
    return done.stdout


def plan_experiment(experiment: str, backend: Optional[str] = None, kubeconfig: Optional[str] = None,
                    context: Optional[str] = None) -> str:
    """A probe: returns what an experiment would break, and changes nothing.

    Raises:
        kubeproof.Error: it cannot run there.
    """
    return _output_of(_chaos("plan", experiment, backend=backend, kubeconfig=kubeconfig, context=context))


def clean(kubeconfig: str, context: Optional[str] = None) -> str:
    """A rollback: undoes all experiments that are open on the cluster, also those of other people, and lists them.

    Raises:
        kubeproof.Error: something could not be undone.
    """
    return _output_of(_chaos("clean", kubeconfig=kubeconfig, context=context))
