"""Findings on results and exceptions, in results.json, and under an acceptance file."""
import json
import pickle
import re
import subprocess
import sys
from pathlib import Path

import _kubeproof
import pytest

import kubeproof as kp
from kubeproof.finding import finding_of, record_of

HEADER = Path(__file__).resolve().parents[3] / "reports/finding.h"


def events(*calls):
    return [event for f, argument, result, key in calls
            for event in ({"type": "invoke", "process": 0, "f": f, "value": argument, "key": key},
                          {"type": "ok", "process": 0, "f": f, "value": result, "key": key})]


STALE = events(("write", 1, 1, 0), ("write", 2, 2, 0), ("read", None, 1, 0))


def test_a_finding_has_the_fields_of_the_header_and_passes_through_the_core():
    struct = HEADER.read_text().partition("struct Finding {")[2].partition("bool fails")[0]
    declared = re.findall(r"^  [\w:<>]+ (\w+)[ ;]", struct, re.M)
    assert " ".join(kp.Finding._fields) == " ".join(declared).replace("location", "file line")
    texts = {name: name for name in kp.Finding._fields}
    whole = kp.Finding(**{**texts, "severity": "risk", "line": 3, "evidence": ("a", "b")})
    assert finding_of(_kubeproof.accept("[]", [record_of(whole)])[0][0]) == whole and not whole.fails
    assert str(kp.Finding("differs", object="Service/web", field="port", expected="80", actual="81")) == \
        "Service/web: port is 81, not 80"


def test_only_an_invalid_history_has_findings():
    verdict = kp.check(STALE, model="register")
    assert verdict.valid is False
    finding, = verdict.findings
    assert finding.rule == "invalid-history" and finding.fails and verdict.line == f"FAIL: {finding}"
    assert list(finding.evidence) == verdict.explanation.splitlines()
    empty, own = kp.check([], model="register"), kp.check(STALE, lambda history: kp.Verdict(False, "bad \udcff"))
    assert not kp.check(STALE[:4], lambda history: True).findings and empty.valid is None and not empty.findings
    assert own.valid is False and [str(each) for each in own.findings] == ["bad \\udcff"]


def test_a_log_has_one_finding_for_each_anomaly():
    class Log(kp.workloads.Log):
        send = poll = None

    sends = [("send", value, [value, value], key) for key in (0, 1) for value in (1, 2)]
    history = kp.History(events(*sends, ("read", None, [], 0), ("read", None, [[2, 2], [1, 1]], 1)))
    findings = Log().check(history).findings
    assert [(each.field, len(each.evidence)) for each in findings] == [("lost", 2), ("unordered", 1)]


@pytest.mark.kubeproof(store_only=True)
def test_a_run_has_its_findings_in_the_exception_and_in_its_results(sim, tmp_path):
    run = sim.run(workload=kp.workloads.register(), seconds=1)
    with pytest.raises(kp.Violation) as raised:
        run.assert_valid(lambda history: kp.Verdict(False, "an order was lost"))
    assert pickle.loads(pickle.dumps(raised.value)).findings == run.findings
    run.save(tmp_path)
    results = json.loads((tmp_path / "results.json").read_text())
    assert [(each["rule"], each["message"], each["result"]) for each in results["findings"]] == \
        [("invalid-history", "an order was lost", results["results"][0]["id"])]
    assert results["verdict"]["reasons"] == ["an order was lost"]


def test_an_invariant_and_an_experiment_have_findings(sim):
    with pytest.raises(AssertionError, match="^two nodes did not hold all the time$") as raised:
        sim.always(lambda: False, what="two nodes")
    assert [(each.rule, each.object) for each in raised.value.findings] == [("invariant-broken", "two nodes")]
    experiment = kp.Experiment("stays-schedulable", settle=0).fault("cordon", "node/node-1", lasting=60)
    result = experiment.probe("it takes pods", "node/node-1", expect="!has(self.spec.unschedulable)").run(sim)
    assert result.outcome == "fail"
    assert [(each.rule, each.object, each.check) for each in result.findings] == \
        [("probe-fails", "it takes pods", "stays-schedulable")]


TESTS = f"""
import pytest
import kubeproof as kp

def stale():
    return kp.check({STALE!r}, model="register")

@kp.behaviour("shop/orders/are-current")
def test_asserts_the_verdict():
    verdict = stale()
    assert (
        verdict
    ), str(verdict)

def test_expects_the_violation_and_fails_later():
    assert not stale()
    assert len("a") == 2

def test_expects_the_violation_and_fails_in_the_same_line():
    assert not stale() and len("a") == 2

def test_has_no_verdict():
    assert kp.check([], model="register")

@pytest.fixture
def broken():
    assert stale()

def test_has_a_broken_fixture(broken):
    pass

@pytest.mark.xfail
def test_is_marked():
    assert stale()
"""


def session(directory, acceptance, *arguments):
    (directory / "test_it.py").write_text(TESTS)
    (directory / "accepted.yaml").write_text(json.dumps([{"reason": "It is known.", **each} for each in acceptance]))
    done = subprocess.run([sys.executable, "-m", "pytest", "-p", "no:cacheprovider", "--kubeproof-report=out",
                           "--kubeproof-accept=accepted.yaml", *arguments], cwd=directory, text=True, timeout=60,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    path = directory / "out/results.json"
    return done.returncode, done.stdout, json.loads(path.read_text()) if path.exists() else None


def test_an_accepted_finding_excuses_only_the_test_that_it_has_failed(tmp_path):
    code, output, results = session(tmp_path, [{"finding": "invalid-history"}, {"finding": "probe-fails"}])
    assert code == 1 and "2 failed, 2 xfailed, 1 error, 1 without verdict" in output, output
    assert [(each["check"].partition("::test_")[2], each["rule"], "accepted" in each)
            for each in results["findings"]] == [
        ("asserts_the_verdict", "invalid-history", True),
        ("expects_the_violation_and_fails_later", "test-failed", False),
        ("expects_the_violation_and_fails_in_the_same_line", "test-failed", False),
        ("has_a_broken_fixture", "invalid-history", False)]
    assert re.findall("accepted, but not found: (.*)", output) == ["probe-fails"]


@pytest.mark.parametrize("workers", [[], ["-n1"]], ids=["alone", "xdist"])
def test_a_session_passes_if_all_of_its_findings_are_accepted(tmp_path, workers):
    entry = {"finding": "invalid-history", "file": "test_it.py", "check": "*::test_asserts_*"}
    code, output, results = session(tmp_path, [entry], "-k", "asserts_the", *workers)
    assert code == 0 and results["verdict"]["outcome"] == "pass" and "not found" not in output, output
    assert results["results"][0]["outcome"] == "expected-failure"
    assert results["findings"][0]["accepted"] == "It is known."


def test_an_entry_that_accepts_everything_is_refused(tmp_path):
    code, output, results = session(tmp_path, [{"finding": "*"}])
    assert code == pytest.ExitCode.USAGE_ERROR and "every finding" in output and not results["results"], output


def test_an_expired_entry_accepts_nothing_and_a_wrong_file_is_refused(tmp_path):
    code, output, results = session(tmp_path, [{"finding": "invalid-history", "objetc": "a"}])
    assert code == pytest.ExitCode.USAGE_ERROR and "objetc" in output and not results["results"], output
    code, output, _ = session(tmp_path, [{"finding": "invalid-history", "until": "2020-01-01"}], "-k", "asserts_the")
    assert code == 1 and "only until 2020-01-01" in output, output
