"""The part of the pytest plugin that keeps a test with a cluster from passing if Python has dropped its check.

pytest only warns of such mistakes. Its filters cannot tell the test's threads and coroutines from those of a library.
"""

# mypy: allow-untyped-decorators

from __future__ import annotations

import os
import sys
import sysconfig
import threading
import traceback
import warnings
from collections.abc import Callable, Generator
from concurrent.futures import Future
from contextlib import ExitStack
from types import CoroutineType
from typing import Any

import pytest

from .assertions import is_own_frame
from .cluster import Cluster
from .errors import NoVerdict
from .pending import defer_error, withdraw_error
from .pytest_results import OPENED_CLUSTER, uses_cluster
from .verbs import cluster_observers

_FAILURES = (AssertionError, pytest.fail.Exception)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, Any, Any]:
    """The plugin is loaded wherever the package is installed, so it changes nothing until a test has a cluster."""
    with ExitStack() as undo:
        undo.enter_context(warnings.catch_warnings())
        watcher = item.stash[_WATCHER] = _Watcher(item, undo)
        cluster_observers.append(watcher.on_open)
        undo.callback(cluster_observers.remove, watcher.on_open)
        watcher.begin()
        return (yield)


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """A fixture may have provided a cluster that was opened for an earlier test."""
    item.stash[_WATCHER].has_ended = False  # another plugin may repeat the test
    item.stash[_WATCHER].begin()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item) -> None:
    """A thread that the test leaves behind may now lose its cluster."""
    item.stash[_WATCHER].has_ended = True


class _Watcher:
    """The hooks of one test. Each adds a pending check, and leaves the behavior of Python as it is."""

    def __init__(self, item: pytest.Item, undo: ExitStack):
        self.has_ended = False
        self._item, self._undo = item, undo
        self._has_begun = False
        self._earlier_threads = threading.enumerate()

    def on_open(self, _: Cluster) -> None:
        self._item.stash[OPENED_CLUSTER] = True
        self.begin()

    def begin(self) -> None:
        if self._has_begun or not uses_cluster(self._item):
            return
        self._has_begun = True
        warnings.simplefilter("error", pytest.PytestReturnNotNoneWarning)
        self._undo.callback(_track_coroutines, sys.get_coroutine_origin_tracking_depth())
        _track_coroutines(1)
        self._observe(warnings, "_warn_unawaited_coroutine", self._on_unawaited)
        self._observe(threading, "excepthook", self._on_thread_exception)
        self._observe(Future, "set_exception", self._on_future_exception)
        for reader in "result", "exception":
            self._observe(Future, reader, _on_future_read, after=True)

    def _observe(self, owner: object, name: str, observer: Callable[..., None], *, after: bool = False) -> None:
        original = getattr(owner, name)

        def call(*arguments: Any, **options: Any) -> Any:
            __tracebackhide__ = True
            if not after:
                observer(*arguments, **options)
            try:
                return original(*arguments, **options)
            finally:
                if after:
                    observer(arguments[0])

        self._undo.enter_context(pytest.MonkeyPatch.context()).setattr(owner, name, call)

    def _on_unawaited(self, coroutine: CoroutineType[Any, Any, Any]) -> None:
        for file, line, _ in (coroutine.cr_origin or ())[:1]:
            if not self._is_of_library(file) and os.path.dirname(file) != os.path.dirname(__file__):
                defer_error(NoVerdict(f"{coroutine.__name__}(...) at {os.path.basename(file)}:{line} was never "
                                      "awaited, so none of its code has run"))

    def _on_thread_exception(self, raised: threading.ExceptHookArgs) -> None:
        """Any exception ends a thread before its later assertions."""
        error = raised.exc_value
        is_in_test = not self.has_ended and raised.thread not in self._earlier_threads
        if (isinstance(error, _FAILURES) or (isinstance(error, Exception) and is_in_test)) and self._is_of_test(error):
            defer_error(error)

    def _on_future_exception(self, _: Future[Any], exception: BaseException | None) -> None:
        """A test may leave other exceptions unread on purpose, such as those of requests during a fault."""
        if isinstance(exception, _FAILURES) and self._is_of_test(exception):
            defer_error(exception)

    def _is_of_test(self, error: BaseException) -> bool:
        """The threads of this package begin in its private functions."""
        for frame, _ in traceback.walk_tb(error.__traceback__):
            if is_own_frame(frame):
                return not frame.f_code.co_name.startswith("_")
            if not self._is_of_library(frame.f_code.co_filename):
                return True
        return False

    def _is_of_library(self, file: str) -> bool:
        # text of: CPython
        return file != str(self._item.path) and (file.startswith((sysconfig.get_path("stdlib") + os.sep, "<frozen "))
                                                 or "/site-packages/" in file or "/dist-packages/" in file)


_WATCHER = pytest.StashKey[_Watcher]()


def _on_future_read(future: Future[Any]) -> None:
    withdraw_error(future._exception)


def _track_coroutines(depth: int) -> None:
    """The setting belongs to a thread, and only the main one can restore it."""
    if threading.current_thread() is threading.main_thread():
        sys.set_coroutine_origin_tracking_depth(depth)
