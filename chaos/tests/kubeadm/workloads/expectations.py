"""The results that a case can expect of an audit. Each function raises an AssertionError for any other result."""

from collections.abc import Callable

from workloads.audit import Result

Expectation = Callable[[Result], None]
CHECKS_OF_PODS = ("container-crash", "pod-loss", "eviction", "rollout")


def _expect_outcome(result: Result, outcome: str, exit_code: int) -> None:
    found = result.report.get("outcome"), result.exit_code
    assert found == (outcome, exit_code), f"expected {outcome} with the exit code {exit_code}"


def passes(*more_checks: str, of_pods: tuple[str, ...] = CHECKS_OF_PODS) -> Expectation:
    """These checks must really have passed, rather than have been left out."""
    def expect(result: Result) -> None:
        _expect_outcome(result, "pass", 0)
        missing = {*of_pods, *more_checks} - {c["name"] for c in result.checks() if c["outcome"] == "pass"}
        assert not missing, f"expected a pass of {sorted(missing)}"
    return expect


def fails(causes: dict[str, str]) -> Expectation:
    """`causes` has all checks that run, each with the IDs of the causes of its failure, separated by commas.

    A check without causes must pass.
    """
    def expect(result: Result) -> None:
        _expect_outcome(result, "fail", 1)
        found = {check["name"]: (check["outcome"], ",".join(cause["id"] for cause in check["causes"]))
                 for check in result.checks()}
        assert found == {name: ("fail" if ids else "pass", ids) for name, ids in causes.items()}, f"expected {causes}"
    return expect


def fails_without_a_fix(causes: dict[str, str]) -> Expectation:
    def expect(result: Result) -> None:
        fails(causes)(result)
        assert not any("command" in each for each in result.causes()), "expected no command in the advice"
    return expect


def has_no_verdict(reason: str) -> Expectation:
    def expect(result: Result) -> None:
        _expect_outcome(result, "inconclusive", 4)
        assert all(check["outcome"] != "pass" for check in result.checks()), "expected that no check passes"
        assert any(reason in check["message"] for check in result.checks()), f"expected the reason {reason!r}"
    return expect


def is_refused_without(consent: str) -> Expectation:
    def expect(result: Result) -> None:
        assert result.exit_code == 2 and f"needs {consent}" in result.log, f"expected a refusal that names {consent}"
    return expect


def lists_risks(risks: dict[str, set[str]]) -> Expectation:
    def expect(result: Result) -> None:
        assert result.exit_code == 0, "expected the exit code 0"
        found = {each["workload"]: {risk["id"] for risk in each["risks"]} for each in result.report["workloads"]}
        assert found == risks, f"expected the risks {risks}, and found {found}"
    return expect
