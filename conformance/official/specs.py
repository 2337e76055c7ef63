"""The official tests: which there are, which are selected, and how they have ended."""

import functools
import json
import re
import subprocess
import tempfile
from pathlib import Path
from typing import Any, NamedTuple

import yaml

EXCEPTIONS = Path(__file__).with_name("exceptions.yaml")
NAMES_PER_FLAG = 250  # Linux limits an argument to 128 KiB


class Spec(NamedTuple):
    name: str
    labels: frozenset[str]
    state: str = ""  # "passed", "skipped", or one of Ginkgo's words for a failure
    seconds: float = 0
    message: str = ""


class Rule(NamedTuple):
    reason: str
    tests: list[str]  # regular expressions, which are searched in a test's name or in the message of its skip


@functools.cache
def rules(section: str) -> list[Rule]:
    return [Rule(**rule) for rule in yaml.safe_load(EXCEPTIONS.read_text(encoding="utf-8"))[section]]


def first_reason(among: list[Rule], text: str) -> str:
    return next((rule.reason for rule in among if any(re.search(pattern, text) for pattern in rule.tests)), "")


def spec_of(report: dict[str, Any]) -> Spec:
    name = " ".join(filter(None, [*(report["ContainerHierarchyTexts"] or []), report["LeafNodeText"]]))
    groups = [*(report["ContainerHierarchyLabels"] or []), report["LeafNodeLabels"]]
    return Spec(name, frozenset(label for group in groups for label in group or []), report["State"],
                report["RunTime"] / 1e9, report.get("Failure", {}).get("Message", ""))


def read_report(path: Path) -> list[Spec]:
    """Returns the tests of a report of Ginkgo, without its steps for the whole suite."""
    suites = json.loads(path.read_text(encoding="utf-8"))  # there is none if a process of the tests has crashed
    reports = [report for suite in suites for report in suite["SpecReports"] or []]
    return [spec_of(report) for report in reports if report["LeafNodeType"] == "It"]


def all_specs(programs: Path) -> list[Spec]:
    with tempfile.TemporaryDirectory() as directory:
        report = Path(directory, "report.json")
        subprocess.run(["unshare", "--net", programs / "e2e.test", "--ginkgo.dry-run", f"--ginkgo.json-report={report}",
                        "--provider=skeleton", "--kubeconfig=/dev/null"], check=True, capture_output=True)
        return sorted(Spec(spec.name, spec.labels) for spec in read_report(report))


def focus_flags(specs: list[Spec]) -> list[str]:
    """Ginkgo matches the name of the suite and that of the test. One expression for many names is much faster."""
    names = [re.sub(r"[][\\.+*?(){}|^$]", r"\\\g<0>", spec.name) for spec in specs]
    return [f"--focus=^Kubernetes e2e suite (?:{'|'.join(names[first:first + NAMES_PER_FLAG])})$"
            for first in range(0, len(names), NAMES_PER_FLAG)]
