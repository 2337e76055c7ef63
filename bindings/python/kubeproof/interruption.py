"""Saves the history of a run that Ctrl-C has ended, because the exception usually ends the process too."""

from __future__ import annotations

import sys
import tempfile

from .errors import Error
from .run import Run


def save_interrupted(run: Run) -> None:
    """Writes the reports into a new temporary directory, and prints its path."""
    try:
        outcome = f"its report is {run.save(tempfile.mkdtemp(prefix='kubeproof-run-'))}"
    except (Error, OSError) as error:
        outcome = f"its report could not be written: {error}"
    print(f"kubeproof: the run was interrupted; {outcome}", file=sys.stderr)
