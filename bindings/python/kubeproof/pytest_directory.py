"""The part of the pytest plugin that owns the directory of a session's report, as the commands own theirs."""

from __future__ import annotations

import json
import os
from contextlib import suppress
from typing import Any

import pytest

import _kubeproof

from .claim import Claim
from .errors import Error
from .report import Report

_IS_TAKEN = pytest.StashKey[bool]()
_LATEST = "runs/latest-python"
_MODES_WITHOUT_TESTS = ("collectonly", "setuponly", "setupplan", "help", "version", "markers", "showfixtures",
                        "show_fixtures_per_test", "cacheshow")


def take_early(config: pytest.Config) -> None:
    """Takes the directory before a conftest.py or a wrong option can end the session. `take` reports errors."""
    options = config.known_args_namespace
    # The controller of pytest-xdist has the directory, and so has `kubeproof conform`.
    if "PYTEST_XDIST_WORKER" not in os.environ and not hasattr(options, "kubeproof_exchange"):
        with suppress(Error):
            take(config, options)


def take(config: pytest.Config, options: Any) -> None:
    """Locks the directory, and writes a report without a verdict there. Raises an `Error` if another run has it."""
    wanted = options.kubeproof_report
    # Most sessions have no test of kubeproof, and must not get a directory runs/.
    is_needed = wanted or os.path.islink(_LATEST)
    if not is_needed or _IS_TAKEN in config.stash or any(getattr(options, name, 0) for name in _MODES_WITHOUT_TESTS):
        return
    _kubeproof.take_directory(wanted, json.dumps(Report("").record(Claim(""))))
    config.stash[_IS_TAKEN] = True
    config.add_cleanup(lambda: leave(config, "pytest ended without a result, and its output says why"))


def leave(config: pytest.Config, reason: str = "") -> None:
    """Unlocks the directory. Without a reason, the session had nothing to report, and leaves no trace."""
    if config.stash.get(_IS_TAKEN, False):
        config.stash[_IS_TAKEN] = False
        _kubeproof.leave_directory(reason)
