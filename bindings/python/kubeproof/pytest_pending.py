"""The part of the pytest plugin that runs the pending checks of fixtures and teardowns."""

# mypy: allow-untyped-decorators

from __future__ import annotations

from collections.abc import Generator
from typing import Any

import pytest

from .pending import Scope


@pytest.hookimpl(wrapper=True, trylast=True)
def pytest_runtest_teardown() -> Generator[None, Any, Any]:
    """A teardown that has failed needs no further reason."""
    __tracebackhide__ = True
    scope = Scope()
    try:
        with scope.collecting():
            result = yield
    except BaseException:
        scope.discard()
        raise
    scope.finish()
    return result


@pytest.hookimpl(wrapper=True)
def pytest_fixture_setup(request: pytest.FixtureRequest) -> Generator[None, Any, Any]:
    """Any test that uses a fixture may assert its results, and so may the fixture's own teardown."""
    scope = Scope()
    request.addfinalizer(scope.finish)
    try:
        with scope.collecting():
            return (yield)
    except BaseException:
        scope.checks.clear()
        raise
