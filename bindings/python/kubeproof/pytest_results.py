"""The part of the pytest plugin that turns the end of each test into a result, as results.json has it.

The results are attributes of pytest's reports, which pytest-xdist carries to the controller.
"""

# mypy: allow-untyped-decorators

from __future__ import annotations

import linecache
import re
import sys
import traceback
import zlib
from pathlib import Path
from typing import Any, Generator, Iterator, Optional

import pytest

import _kubeproof

from .again import again
from .assertions import doubt_behind, forget_truth_tests
from .behaviour import Behaviour
from .claim import Claim
from .cluster import Cluster
from .errors import Error, NoEffect, NoVerdict, Unsupported, UnsupportedFault
from .guest import Guest, Unusable
from .obstacles import obstacle_of_failure, obstacle_of_pass
from .pytest_findings import add_findings
from .pytest_redaction import redact_report, redacted_failure
from .pytest_remote import remote_of
from .report import note
from .run import Run

AGAIN = "kubeproof"  # the title of the section that says how to repeat a test
OPENED_CLUSTER = pytest.StashKey[bool]()  # by the test, or by one of its fixtures


def cluster_of(item: pytest.Item) -> Optional[Cluster]:
    """Returns the cluster of a test, which may also get it through a fixture of its own."""
    fixtures = getattr(item, "funcargs", {})
    return next((each for each in map(fixtures.get, ("cluster", "module_cluster")) if isinstance(each, Cluster)), None)


def uses_kubeproof(item: pytest.Item) -> bool:
    """Returns whether a test has one of the plugin's fixtures or markers, and thus gets a result."""
    return bool(behaviour_of(item) or item.get_closest_marker("kubeproof")
                or {"kubeproof_seed", "module_cluster"} & set(getattr(item, "fixturenames", ())))


def uses_cluster(item: pytest.Item) -> bool:
    """Also covers a test that has got a cluster in another way so far, such as from `connect`."""
    return (uses_kubeproof(item) or OPENED_CLUSTER in item.stash
            or any(isinstance(each, Cluster) for each in (getattr(item, "funcargs", None) or {}).values()))


def wishes_of(node: Any) -> dict[str, Any]:
    """Returns the arguments of the markers of a test or a module. The nearest marker wins."""
    wishes: dict[str, Any] = {}
    for marker in node.iter_markers("kubeproof"):
        wishes = {**marker.kwargs, **wishes}
    return wishes


def behaviour_of(item: pytest.Item) -> Optional[Behaviour]:
    """Returns the behaviour that the test declares."""
    return getattr(getattr(item, "function", None), "kubeproof_behaviour", None)


def id_of(item: pytest.Item) -> str:
    """Returns the ID of the test's behaviour, or else one such as "python/test-web/test-survives-a-drain"."""
    behaviour = behaviour_of(item)
    return behaviour.id if behaviour else undeclared_id(item.path, item.nodeid.partition("::")[2] or item.name)


def undeclared_id(file: Path, name: str) -> str:
    """Returns the ID of a test that declares no behaviour."""
    parts = (re.sub(r"[^a-z0-9]+", "-", each.lower()).strip("-") or "test" for each in (file.stem, name))
    return "python/" + "/".join(parts)


def directory_name_of(item: pytest.Item) -> str:
    """Returns the name of the directory for a test's files. No other test of the session has the same one."""
    def name_of(test: pytest.Item) -> str:
        return re.sub(r"[^\w.-]+", "_", test.name)[:100]

    name = name_of(item)
    is_shared = any(other is not item and name_of(other) == name for other in item.session.items)
    suffix = getattr(item, "kubeproof_suffix", "")
    return name + (f"-{zlib.crc32((item.nodeid + suffix).encode()):08x}" if is_shared or suffix else "")


def _guest_of(item: pytest.Item) -> Optional[Guest]:
    cluster = cluster_of(item)
    return None if cluster is None else remote_of(item.config).guests.get(cluster)


def begin_test(item: pytest.Item, used: Optional[Cluster]) -> None:
    """On a shared cluster, the observations of an earlier test must not be taken for this one's."""
    forget_truth_tests()
    guest = _guest_of(item)
    if used is not None and used._last_run is not None and used._last_run._is_reported:
        used._last_run = None
    if guest is not None:
        guest.as_written = bool(wishes_of(item).get("as_written"))


def _seed_of(item: pytest.Item) -> Any:
    used = cluster_of(item)
    return getattr(item, "funcargs", {}).get("kubeproof_seed", used and used._seed)


def decide_outcome(item: pytest.Item, call: pytest.CallInfo[None], report: Any) -> bool:
    """Sets the outcome and the findings of one phase of a test. Returns whether it failed, even if that is accepted."""
    error = call.excinfo.value if call.excinfo else None
    report.uses_kubeproof = uses_kubeproof(item)
    # With pytest-xdist, the process that writes the reports does not know this test's Secrets.
    if uses_cluster(item):
        redact_report(report)
    _skip_if_unsupported(item, report, error)
    _withhold_verdict(item, report, error)
    has_failed: bool = report.failed
    if has_failed and not report.kubeproof_doubt:
        add_findings(report, item, error, behaviour_of(item), _seed_of(item))
        for finding in getattr(report, "kubeproof_findings", ()) if report.uses_kubeproof else ():
            finding["result"] = id_of(item)
    return has_failed


def add_result(item: pytest.Item, call: pytest.CallInfo[None], report: Any, *, has_failed: bool) -> None:
    """Adds to the report of one phase its logs and files, and the test's entry in results.json."""
    behaviour, seed, remote = behaviour_of(item), _seed_of(item), remote_of(item.config)
    report.kubeproof_left, remote.left = remote.left, []
    if report.when != "call" and report.passed:
        return
    steps = list(_failed_step(item, call.excinfo.value if call.excinfo else None))
    if report.when != "teardown":
        if report.failed and seed is not None:
            report.sections.append((AGAIN, f"again: {again(item, seed)}"))
        steps += _describe_cluster(item, report, has_failed)
    if report.uses_kubeproof:
        report.kubeproof_note = note(behaviour) if behaviour else None
        report.kubeproof_result = {
            "id": id_of(item), "test": item.nodeid, "backend": _backend_of(item), "seed": str(seed or 0),
            "outcome": _outcome(report), "duration_ms": report.duration * 1000, "steps": steps, "timeline": [],
            "message": redacted_failure(_message(report, call)), "recipe": again(item, seed)}


def _skip_if_unsupported(item: pytest.Item, report: Any, error: Optional[BaseException]) -> None:
    """A test may want what the cluster of its user's choice does not offer. What a simulated one does not offer, none
    does, so such a test is wrong."""
    option = item.config.getoption
    is_chosen = option("--kubeproof-backend") != "sim" or bool(option("--kubeproof-store"))
    if isinstance(error, UnsupportedFault) and not option("--kubeproof-skip-unsupported-faults"):
        report.sections.append(("kubeproof", "To skip such a test instead, pass --kubeproof-skip-unsupported-faults."))
    elif isinstance(error, UnsupportedFault) or (is_chosen and isinstance(error, Unsupported)):
        report.outcome = "skipped"
        report.longrepr = (str(item.path), (item.location[1] or 0) + 1, f"Skipped: {error}")
        vars(report).pop("wasxfail", None)


def _withhold_verdict(item: pytest.Item, report: Any, error: Optional[BaseException]) -> None:
    """A test without a verdict stays a failure for pytest, so that no other plugin takes it for a success."""
    guest = _guest_of(item) if report.when != "teardown" else None
    doubt = ""
    if report.uses_kubeproof and report.skipped and "got empty parameter set" in str(error):  # text of: pytest
        doubt = "its list of parameters is empty, so it never ran"
    elif error is not None and (report.failed or hasattr(report, "wasxfail")):
        doubt = (str(error) or repr(error)) if isinstance(error, (NoVerdict, NoEffect)) else doubt_behind(error)
        if not doubt and guest is not None:
            doubt = obstacle_of_failure(guest, error)
    elif report.passed and report.when == "call" and guest is not None:
        doubt = obstacle_of_pass(guest)
    # text of: the verdict line of a run
    doubt = doubt.removeprefix("NO VERDICT: ")
    report.kubeproof_doubt = _kubeproof.redacted(doubt) if doubt else ""
    report.kubeproof_unusable = isinstance(error, Unusable)
    if doubt:
        report.outcome, report.uses_kubeproof = "failed", True
        report.longrepr = report.kubeproof_doubt if report.when == "setup" or error is None else report.longrepr
        vars(report).pop("wasxfail", None)


def _describe_cluster(item: pytest.Item, report: Any, has_failed: bool) -> list[dict[str, Any]]:
    """Adds the logs of a failed test's programs, and saves its last run. Returns a step that links to that run."""
    cluster, guest = cluster_of(item), _guest_of(item)
    if survey := remote_of(item.config).survey:
        report.kubeproof_server = survey.server
    if cluster is None:
        return []
    if guest is None and cluster._open is not None:
        report.kubeproof_server = cluster.server
    if guest is not None:
        if report.failed and guest.changed and not report.kubeproof_doubt:
            report.sections.append(("kubeproof: added fields", (
                f"{', '.join(dict.fromkeys(guest.changed))} got the fields of the pod patch or the namespace labels. A "
                "test about these fields needs the marker kubeproof(as_written=True).")))
        guest.changed, guest.unchecked, guest.under_own_label = [], [], []
    for program in cluster._programs if report.failed else ():
        lines = program.logs().splitlines()[-30:]
        report.sections.append((f"kubeproof: log of {program.name}", _kubeproof.redacted("\n".join(lines))))
    steps = _save_last_run(cluster, item, report)
    is_shared = cluster is getattr(item, "funcargs", {}).get("module_cluster")
    if has_failed and is_shared and cluster._faults is not None:
        cluster._faults._heal_all()  # the test did not get to end its faults
    return steps


def _save_last_run(cluster: Cluster, item: pytest.Item, report: Any) -> list[dict[str, Any]]:
    """Saves the run of a failed test, and with --kubeproof-report that of any test."""
    run, wanted = cluster._last_run, item.config.getoption("--kubeproof-report")
    if run is None:
        return []
    run._is_reported = True
    if not (report.failed or wanted) or (run._verdict is None and not run._aborted):
        return []
    page, line = _save(run, item)
    report.sections.append(("kubeproof: run", line))
    return [_step("the report of the test's run", f"{page.parent.name}/{page.name}")] if page and wanted else []


def _save(run: Run, item: pytest.Item) -> tuple[Optional[Path], str]:
    """Returns the page of the report, and a line that says where it is."""
    name, wanted = directory_name_of(item), item.config.getoption("--kubeproof-report")
    try:
        page = run.save(Path(wanted, name) if wanted else getattr(item.config, "_tmp_path_factory").mktemp(name))
    except Error as error:
        return None, f"its report could not be written: {error}"
    return page, f"report: {page}"


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_protocol(item: pytest.Item) -> Generator[None, Any, None]:
    """After Ctrl-C, pytest makes no report of the test."""
    outcome = yield
    error = outcome.excinfo and outcome.excinfo[1]
    if isinstance(error, KeyboardInterrupt) and hasattr(error, "kubeproof_run"):
        line = f"kubeproof: the run of {item.name} was interrupted; {_save(error.kubeproof_run, item)[1]}"
        print(f"\n{line}", file=sys.stderr)


def _step(text: str, detail: str = "", *, ok: bool = True) -> dict[str, Any]:
    return {"at_ms": 0, "text": text, "detail": detail, "ok": ok}


def _failed_step(item: pytest.Item, error: Optional[BaseException]) -> Iterator[dict[str, Any]]:
    """The line of the test tells a baseline whether a failure is still the same one."""
    places = traceback.walk_tb(error.__traceback__) if isinstance(error, (Exception, pytest.fail.Exception)) else ()
    for frame, line in places:
        if frame.f_code.co_filename == str(item.path):
            yield _step(_kubeproof.redacted(linecache.getline(str(item.path), line).strip()), ok=False)


def _backend_of(item: pytest.Item) -> str:
    used = cluster_of(item) or getattr(item, "funcargs", {}).get("sim")
    if isinstance(used, Cluster):
        return used.backend
    return "sim" if wishes_of(item).get("backend") == "sim" else str(item.config.getoption("--kubeproof-backend"))


def _outcome(report: Any) -> str:
    if report.skipped:
        return "expected-failure" if hasattr(report, "wasxfail") and report.when == "call" else "not-applicable"
    claim = Claim("the test passes").needs(report.when == "call", "the test ran to its end", "the test did not run")
    if report.kubeproof_doubt:
        return claim.doubt(report.kubeproof_doubt).decide().outcome
    return (claim.refute("the test failed") if report.failed else claim).decide().outcome


def _message(report: Any, call: pytest.CallInfo[None]) -> str:
    if report.passed:
        return ""
    if report.skipped and isinstance(report.longrepr, tuple):
        return str(report.longrepr[2]).removeprefix("Skipped: ")  # text of: pytest
    own = call.excinfo.exconly() if call.excinfo else str(report.longrepr or "")
    return str(report.kubeproof_doubt or getattr(report, "wasxfail", "") or own)
