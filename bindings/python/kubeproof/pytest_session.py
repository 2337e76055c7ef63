"""The part of the pytest plugin that collects all results, and gives the session its verdict and its report."""

# mypy: allow-untyped-decorators

from __future__ import annotations

import shlex
import sys
from typing import Any, Optional

import pytest

import _kubeproof

from . import pytest_directory
from .claim import Decision
from .errors import Error
from .pytest_findings import acceptance_warnings
from .report import Report
from .session_claim import SessionEvidence

_WITHOUT_VERDICT = "without verdict"  # a category of pytest's summary
_UNSUITABLE_ENVIRONMENT = 3


class Reporter:
    """The plugin of the one process, or of the controller of pytest-xdist."""

    def __init__(self, config: pytest.Config):
        self._config = config
        self._report = Report(shlex.join(["kubeproof", "python", "-m", "pytest", *sys.argv[1:]]))
        self._evidence = SessionEvidence()
        self._judges = any([*map(config.getoption, ("--kubeproof-report", "--kubeproof-accept")), _kubeproof.mutant()])
        self._decision: Optional[Decision] = None
        self._folder = ""
        self._trouble = ""  # why the report could not be written

    def pytest_sessionstart(self) -> None:
        """Refuses the directory of another run."""
        try:
            pytest_directory.take(self._config, self._config.option)
        except Error as error:
            pytest.exit(f"kubeproof: {error}", _UNSUITABLE_ENVIRONMENT)

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Takes the report of one phase of a test."""
        self._evidence.add(report)
        # Another plugin may have withdrawn the failure, for example to repeat the test.
        self._report.findings += [each for each in getattr(report, "kubeproof_findings", ())
                                  if report.failed or each.get("accepted")]
        self._judges = self._judges or getattr(report, "uses_kubeproof", False)
        if server := getattr(report, "kubeproof_server", ""):
            self._report.servers.add(server)
        if result := getattr(report, "kubeproof_result", None):
            self._report.add(getattr(report, "kubeproof_note"), result, is_teardown=report.when == "teardown")

    @pytest.hookimpl(tryfirst=True)
    def pytest_report_teststatus(self, report: Any) -> Optional[tuple[str, str, tuple[str, dict[str, bool]]]]:
        """Keeps a test without a verdict out of the failures."""
        if report.failed and getattr(report, "kubeproof_doubt", ""):
            return _WITHOUT_VERDICT, "?", ("NO VERDICT", {"yellow": True})
        return None

    def pytest_keyboard_interrupt(self) -> None:
        """Is also called for `pytest.exit`."""
        self._evidence.was_stopped = True

    def pytest_sessionfinish(self, session: pytest.Session, exitstatus: int) -> None:
        """The plugin is loaded wherever the package is installed, so it leaves sessions without its tests alone."""
        only_lists = any(getattr(self._config.option, name, False) for name in ("collectonly", "setuponly"))
        wanted = self._config.getoption("--kubeproof-report")
        has_report = self._report.has_behaviours or wanted
        if not has_report and exitstatus in (pytest.ExitCode.OK, pytest.ExitCode.TESTS_FAILED):
            pytest_directory.leave(self._config)
        if not self._judges or only_lists:
            return
        status = exitstatus
        if status == pytest.ExitCode.TESTS_FAILED and 0 < session.testsfailed == self._evidence.undecided_phases:
            status = pytest.ExitCode.OK
        claim = self._evidence.claim(status, _kubeproof.mutant())
        self._decision = claim.decide()
        if self._decision.valid is None and self._evidence.had_no_cluster:
            self._decision = self._decision.as_unsuitable_environment()
        if status == pytest.ExitCode.OK:  # pytest's other codes say more than that there is no verdict
            session.exitstatus = self._decision.exit_code
        aborted = "interrupted" if exitstatus == pytest.ExitCode.INTERRUPTED else ""
        try:
            self._folder = self._report.write(wanted, claim, aborted=aborted) if has_report else ""
        except Error as error:
            self._trouble = str(error)
            if session.exitstatus == pytest.ExitCode.OK:
                decision = self._decision.as_unsuitable_environment()
                session.exitstatus = decision.exit_code

    def pytest_terminal_summary(self, terminalreporter: Any) -> None:
        """Explains the tests without a verdict, and names the report."""
        reports = terminalreporter.stats.get(_WITHOUT_VERDICT, ())
        if reports:
            terminalreporter.section("kubeproof: no verdict", yellow=True)
        for doubt in dict.fromkeys(each.kubeproof_doubt for each in reports):
            same = [each for each in reports if each.kubeproof_doubt == doubt]
            for report in same:
                terminalreporter.write_line(report.nodeid, bold=True)
            terminalreporter.write_line("\n".join([doubt, *(text for _, text in same[0].sections), ""]))
        for warning in acceptance_warnings(self._config, self._report.findings) if self._decision else ():
            terminalreporter.write_line(f"kubeproof: warning: {warning}", yellow=True)
        if self._trouble:
            terminalreporter.write_line(f"kubeproof: {self._trouble}", red=True)
        if self._folder:
            content = "behaviours" if self._report.has_behaviours else "report"
            terminalreporter.write_line(f"kubeproof: {content} in {self._folder}/report.html")

    def pytest_unconfigure(self) -> None:
        """The verdict is the last line, after pytest's own summary."""
        terminal = self._config.pluginmanager.get_plugin("terminalreporter")
        if self._decision is not None and terminal is not None and not (self._trouble and self._decision.valid):
            terminal.write_line(self._decision.line)
