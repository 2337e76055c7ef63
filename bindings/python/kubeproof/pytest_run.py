"""The run of one test, from its cluster to its result."""

# mypy: allow-untyped-decorators

from __future__ import annotations

from collections.abc import Generator
from typing import Any

import pytest

from .injection import Injection
from .pending import Scope, most_serious
from .pytest_results import add_result, begin_test, cluster_of, decide_outcome


@pytest.hookimpl(wrapper=True, trylast=True)
def pytest_runtest_call(item: pytest.Item) -> Generator[None, Any, Any]:
    """Runs a test. pytest passes its error, if any, to the next function."""
    __tracebackhide__ = True
    # 1. Get the cluster. The fixture `cluster` in pytest_plugin.py has started it, or has connected to it.
    begin_test(item, cluster_of(item))

    # 2. Run the test. Its calls leave checks in the scope: faults that are still held, runs that are not asserted yet,
    #    and denials without a control. A test that has failed needs no further reason, and its fixtures end its faults.
    scope = Scope()
    try:
        with scope.collecting():
            result = yield
    except BaseException:
        scope.discard()
        raise

    # 3. End the faults that are still held; `Injector._stop` has already ended those of `with` blocks. The core judges
    #    each fault, and one that is no evidence is an error.
    errors = scope.run_checks_of(Injection)

    # 4. Judge the rest of the evidence. A failure counts more than a missing verdict.
    errors += scope.close()
    if errors:
        raise most_serious(errors)
    return result


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Any, None]:
    """5. Report. This runs after the test, and also after its setup and its teardown."""
    report = (yield).get_result()
    has_failed = decide_outcome(item, call, report)
    add_result(item, call, report, has_failed=has_failed)
