"""The tests of ctest as suites of cases. fixtures/testing/harness/cases.py is the other side of the exchange."""

import contextlib
import json
import os
import re
import resource
import signal
import subprocess
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any, NamedTuple
from xml.etree import ElementTree

from record import FAIL, NOT_RUN, PASS, BadInput

CLEANUP_SECONDS = 120


class Suite(NamedTuple):
    name: str
    slots: int
    is_alone: bool
    locks: frozenset[str]
    timeout: float
    cases: tuple[str, ...]  # a suite without CASES has one, with the suite's name
    command: str  # as inputs.py needs it

    def full_name(self, case: str) -> str:
        return f"{self.name}::{case}"


def declared(build: Path, selection: list[str]) -> list[dict[str, Any]]:
    """Returns the name, the command and the properties of the tests that these arguments of ctest select."""
    done = subprocess.run(["ctest", "--show-only=json-v1", *selection], cwd=build, capture_output=True, text=True,
                          check=False)
    if done.returncode != 0:
        raise BadInput(f"ctest cannot list the tests: {done.stderr.strip()}")
    tests = [{**test, **{each["name"]: each["value"] for each in test.get("properties", [])}}
             for test in json.loads(done.stdout)["tests"]]
    return [test for test in tests if "FIXTURES_SETUP" not in test]


def replies(directory: Path) -> list[dict[str, Any]]:
    path = directory / "replies"
    return [json.loads(line) for line in path.read_text("utf-8").split("\n")[:-1]] if path.exists() else []


def list_cases(test: dict[str, Any]) -> list[str]:
    """Returns none if the script lacks a module that it needs even for that."""
    with tempfile.TemporaryDirectory(prefix="kp-cases-") as directory:
        Path(directory, "request").write_text('{"list": true}', "utf-8")
        done = subprocess.run(test["command"], cwd=test["WORKING_DIRECTORY"], capture_output=True, text=True,
                              env={**os.environ, "KP_TEST_CASES": directory}, timeout=300, check=False)
        names: list[str] = [name for reply in replies(Path(directory)) for name in reply.get("names", [])]
    if done.returncode == test.get("SKIP_RETURN_CODE"):
        return []
    if not names or len(set(names)) != len(names):
        raise BadInput(f"{test['name']} is declared with CASES, but does not list distinct cases:\n{done.stderr}")
    return names


def portable_command(test: dict[str, Any], root: Path, build: Path) -> str:
    """Returns the command without the paths of this machine, or "" if the test may depend on any file.

    That holds for the first tier, which is cheap and includes the linters, and for tests of the whole checkout.
    """
    if "peers" not in test.get("LABELS", []) or "checkout" in test["LABELS"]:
        return ""
    words, python = test.get("command", []), str(root / ".ci/python")  # ctest omits a program that is not built
    words = words[words.index(python) + 1:] if python in words else words
    return " ".join(" ".join(words).replace(f"{build}/", "BUILD/").replace(f"{root}/", "").split())


def all_suites(root: Path, build: Path) -> list[Suite]:
    suites = []
    for test in declared(build, []):
        suite = Suite(test["name"], test.get("PROCESSORS", 1), test.get("RUN_SERIAL", False),
                      frozenset(test.get("RESOURCE_LOCK", [])), test.get("TIMEOUT", 300), (test["name"],),
                      portable_command(test, root, build))
        cases = list_cases(test) if "cases" in test.get("LABELS", []) else []
        suites.append(suite._replace(cases=tuple(map(suite.full_name, cases)) or suite.cases))
    return suites


def busy_seconds() -> float:
    """The CPU time of the whole machine."""
    user, nice, system = map(int, Path("/proc/stat").read_text("utf-8").split()[1:4])
    return (user + nice + system) / os.sysconf("SC_CLK_TCK")


class Run:
    """One process of ctest, which runs some cases of a suite after the fixtures that the suite needs."""

    def __init__(self, build: Path, suite: Suite, cases: list[str], deadline: float) -> None:
        self.suite, self.cases, self.deadline = suite, cases, deadline
        self.log = build / "Testing/cases" / (suite.name.replace("/", "_") + ".log")
        self.log.parent.mkdir(parents=True, exist_ok=True)
        self.temporary = tempfile.TemporaryDirectory(prefix="kp-cases-")
        self.directory = Path(self.temporary.name)
        self.reported: dict[str, tuple[str, float]] = {}
        self.cpu_seconds = 0.0
        self.busy_before = busy_seconds()
        environment = dict(os.environ)
        if suite.cases != (suite.name,):
            request = {"cases": [case.removeprefix(suite.full_name("")) for case in cases], "deadline": deadline}
            (self.directory / "request").write_text(json.dumps(request), "utf-8")
            environment["KP_TEST_CASES"] = str(self.directory)
        # Processes of ctest in one directory would overwrite each other's logs.
        (self.directory / "CTestTestfile.cmake").write_text(f"subdirs([=[{build}]=])\n", "utf-8")
        pattern = re.sub(r"([][.+*?^$()|\\])", r"\\\1", suite.name)
        with self.log.open("wb") as log:
            self.process = subprocess.Popen(["ctest", "-V", "--output-junit", "junit.xml", "-R", f"^{pattern}$"],
                                            cwd=self.directory, env=environment, stdin=subprocess.DEVNULL, stdout=log,
                                            stderr=log, start_new_session=True)

    def has_ended(self) -> bool:
        pid, status, usage = os.wait4(self.process.pid, os.WNOHANG)
        if pid:
            self.process.returncode = os.waitstatus_to_exitcode(status)
            self.count_cpu_time(usage)
        return pid != 0

    def count_cpu_time(self, usage: resource.struct_rusage | None) -> None:
        """The nodes of a cluster are not children of the test, but suites with such clusters run alone."""
        if self.suite.is_alone:
            self.cpu_seconds = busy_seconds() - self.busy_before
        elif usage:
            self.cpu_seconds = usage.ru_utime + usage.ru_stime

    def news(self) -> Iterator[tuple[str, str, float]]:
        """Yields the name, the outcome and the seconds of each case that has ended since the last call."""
        for reply in replies(self.directory):
            if (name := self.suite.full_name(reply["name"])) not in self.reported:
                self.reported[name] = reply["outcome"], reply["seconds"]
                yield name, reply["outcome"], reply["seconds"]

    def outcome(self) -> tuple[str, float]:
        """Returns the verdict of ctest on the whole suite, and the seconds without those of fixtures."""
        path = self.directory / "junit.xml"
        tests = ElementTree.parse(path).iter("testcase") if path.exists() else iter(())
        own = next((test for test in tests if test.get("name") == self.suite.name), None)
        if own is None:
            return FAIL, 0
        outcome = FAIL if self.process.returncode != 0 else PASS if own.get("status") == "run" else NOT_RUN
        return outcome, float(own.get("time", 0))

    def last_news(self) -> Iterator[tuple[str, str, float]]:
        """Like `news`, for the results that follow from the end of the suite."""
        outcome, seconds = self.outcome()
        if self.suite.cases == (self.suite.name,):
            self.reported[self.suite.name] = outcome, seconds
            yield self.suite.name, outcome, seconds
            return
        silent = [case for case in self.cases if case not in self.reported]
        if outcome == FAIL and all(each != FAIL for each, _ in self.reported.values()):
            # A fixture failed, or its cleanup did. If no case is missing, all of them may have left something behind.
            yield from ((case, FAIL, self.reported.get(case, ("", 0))[1]) for case in silent or self.cases)
        elif time.time() <= self.deadline:
            yield from ((case, FAIL if outcome == FAIL else NOT_RUN, 0) for case in silent)

    def interrupt(self) -> None:
        """Lets the test clean up as after Ctrl-C. It outlives ctest."""
        with contextlib.suppress(ProcessLookupError):
            os.killpg(self.process.pid, signal.SIGINT)
            self.process.wait()
            for _ in range(CLEANUP_SECONDS * 10):
                os.killpg(self.process.pid, 0)
                time.sleep(0.1)
            os.killpg(self.process.pid, signal.SIGKILL)
        self.count_cpu_time(None)
