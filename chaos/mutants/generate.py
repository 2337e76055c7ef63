#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""How many random one-line changes of the sources do the tests notice? `kubeproof tool mutants --generate` runs this.

Draws the changes, builds a program that has them all, each to be switched on by its name, and runs with each the test
programs, then the behaviours in the simulator, as far as they run the code that was changed, until one notices.
"""

import argparse
import concurrent.futures
import dataclasses
import itertools
import json
import math
import os
import re
import subprocess
import sys
import tempfile
import time
from typing import Any, Optional

import yaml

import draw

ROOT = os.path.dirname(os.path.dirname(os.path.dirname(os.path.abspath(__file__))))
EQUIVALENT = os.path.join(ROOT, "chaos", "mutants", "drawn", "equivalent.yaml")
BUILD = os.path.join(ROOT, "build", "drawn")
DESCRIPTIONS = os.path.join(BUILD, "drawn.yaml")
PROGRAM = os.path.join(BUILD, "kubeproof")
SHARED = os.path.join(BUILD, "shared")
# Changed code deletes, kills and calls what it should not.
SANDBOX = [sys.executable, "-B", os.path.join(ROOT, "chaos", "mutants", "sandbox.py"), SHARED]
# A test with a change on may hang. It is given so much more processor time than without, and of real time still more,
# for others may use the machine as well.
PATIENCE = 4
LEAST_PATIENCE_S = 10
REAL_TIME_PATIENCE = 5
LONG_S = 15


class Stop(Exception):
    """What ends the command, and its exit code: 2 usage, 3 the environment."""

    def __init__(self, message: str, code: int = 3) -> None:
        super().__init__(message)
        self.code = code


@dataclasses.dataclass(frozen=True)
class Test:
    """A test program, or the command of the user."""
    name: str
    command: list[str]
    environment: dict[str, str]
    cpu_s: float = 0.0
    real_s: float = 0.0
    reached: frozenset[str] = frozenset()


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def equivalents() -> dict[tuple[str, str, str], str]:
    """Changes that make no difference to anybody, with the reason."""
    with open(EQUIVALENT, encoding="utf-8") as file:
        items = yaml.safe_load(file) or []
    return {(item["in"], item["replace"], item.get("with", "")): item["because"] for item in items}


def describe(drawn: dict[str, draw.Drawn]) -> None:
    """In the form of the other mutants, for the weaver."""
    items = []
    for name, change in drawn.items():
        item = {"name": name, "breaks": str(change), "in": change.source, "function": change.function,
                "replace": change.replace}
        if change.replacement:
            item["with"] = change.replacement
        items.append(item)
    os.makedirs(SHARED, exist_ok=True)
    with open(DESCRIPTIONS, "w", encoding="utf-8") as file:
        yaml.safe_dump(items, file, sort_keys=False, width=1000)


def configure() -> None:
    command = ["cmake", "--preset", "release", "-B", BUILD, f"-DKP_DRAWN={DESCRIPTIONS}"]
    run = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False)
    if run.returncode != 0:
        raise Stop("configuring failed:\n" + (run.stdout + run.stderr)[-2000:])


def failing(output: str, drawn: dict[str, draw.Drawn]) -> set[str]:
    """The changes that the compiler or the weaver refuses."""
    named = set(re.findall(r"\bmutant (drawn-\d+)\b", output)) & drawn.keys()
    # What is missing at the end of a function is said of the source.
    sources = set(re.findall(r"^([\w/.]+):\d+:\d+: error:", output, re.M))
    return named or {name for name, change in drawn.items() if change.source in sources}


def build(number: int, seed: int, folder: str, known: set[tuple[str, str, str]]) -> dict[str, draw.Drawn]:
    """Those that compile, of which there are `number` if the folder has that many."""
    names = (f"drawn-{count}" for count in itertools.count(1))
    changes = draw.draw(ROOT, folder, seed, known)
    drawn = dict(zip(names, itertools.islice(changes, number)))
    if not drawn:
        raise Stop(f"no C++ below {folder} that could be changed", 2)
    while True:
        describe(drawn)
        configure()
        say(f"building {len(drawn)} changes in {os.path.relpath(BUILD, ROOT)}; the first time takes minutes")
        run = subprocess.run(["ninja", "-C", BUILD, "-k", "0"], capture_output=True, text=True, check=False)
        if run.returncode == 0:
            return drawn
        refused = failing(run.stdout + run.stderr, drawn)
        if not refused:
            raise Stop("the build failed:\n" + run.stdout[-4000:])
        say(f"{len(refused)} do not compile; others are drawn in their place")
        for name in refused:
            del drawn[name]
        drawn.update(zip(names, itertools.islice(changes, len(refused))))


def test_programs() -> list[Test]:
    """The unit tests, as ctest starts them."""
    run = subprocess.run(["ctest", "--show-only=json-v1"], cwd=BUILD, capture_output=True, text=True, check=True)
    found = []
    for test in json.loads(run.stdout)["tests"]:
        if not re.search(r"/kp_\w+_test$", test["command"][0]):
            continue
        properties = {item["name"]: item["value"] for item in test.get("properties", [])}
        environment = dict(entry.split("=", 1) for entry in properties.get("ENVIRONMENT", []))
        found.append(Test(test["name"], [*test["command"], "--gtest_fail_fast", "--gtest_brief=1"], environment))
    return found


def run_test(test: Test, environment: dict[str, str], limit: list[str]) -> tuple[bool, float]:
    """Whether it passes, and the processor time that it took."""
    with subprocess.Popen([*SANDBOX, *limit, *test.command], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL, env={**os.environ, **test.environment, **environment}) as process:
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
    return process.returncode == 0, usage.ru_utime + usage.ru_stime


def passes_with(change: str, test: Test) -> bool:
    cpu_s = max(LEAST_PATIENCE_S, math.ceil(PATIENCE * test.cpu_s))
    real_s = REAL_TIME_PATIENCE * max(LEAST_PATIENCE_S, PATIENCE * test.real_s)
    limit = ["prlimit", f"--cpu={cpu_s}", "timeout", "--signal=KILL", str(real_s)]
    return run_test(test, {"KUBEPROOF_MUTANT": change}, limit)[0]


def meet(test: Test) -> Optional[Test]:
    """Runs it without a change, to learn how long it takes and what code it runs. None when it fails."""
    with tempfile.NamedTemporaryFile("r", encoding="utf-8", dir=SHARED) as file:
        start = time.monotonic()
        passed, cpu_s = run_test(test, {"KUBEPROOF_REACHED": file.name}, [])
        if not passed:
            say(f"left out, for it fails without a change: {test.name}")
            return None
        return dataclasses.replace(test, cpu_s=cpu_s, real_s=time.monotonic() - start,
                                   reached=frozenset(file.read().split()))


def meet_all(tests: list[Test]) -> list[Test]:
    """Those that pass without a change."""
    say(f"running {len(tests)} tests without a change")
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as workers:
        sound = [test for test in workers.map(meet, tests) if test]
    if not sound:
        raise Stop("no test passes without a change")
    return sound


def by_tests(drawn: dict[str, draw.Drawn], tests: list[Test]) -> dict[str, str]:
    """What noticed each, as far as tests did: those of its own folder first, then the short ones."""
    say(f"running {len(tests)} tests for {len(drawn)} changes")

    def notice(name: str) -> Optional[str]:
        folder = os.path.dirname(drawn[name].source)
        for test in sorted(tests, key=lambda test: (not folder.startswith(test.name), test.cpu_s)):
            if name in test.reached and not passes_with(name, test):
                return test.name
        return None

    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as workers:
        found = zip(drawn, workers.map(notice, drawn))
        return {name: test for name, test in found if test}


def by_behaviours(names: list[str]) -> dict[str, str]:
    """What noticed each, as far as behaviours did."""
    if not names:
        return {}
    say(f"running the behaviours for the {len(names)} that are left")
    run = subprocess.run([*SANDBOX, PROGRAM, "tool", "mutants", "--crashes", "-o", "json", "--only", ",".join(names)],
                         stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, check=False)
    if run.returncode not in (0, 1):
        raise Stop(f"`kubeproof tool mutants` ended with {run.returncode}:\n{run.stderr[-2000:]}")
    return {row["name"]: (row["by"] or row["crashed"])[0]
            for row in json.loads(run.stdout)["mutants"] if row["by"] or row["crashed"]}


def by_all(drawn: dict[str, draw.Drawn], tests: list[Test]) -> dict[str, str]:
    """What noticed each. Tests that take long, mostly of whole clusters, are for what nothing else notices."""
    quick = [test for test in tests if test.real_s < LONG_S]
    noticed = by_tests(drawn, quick)
    noticed |= by_behaviours([name for name in drawn if name not in noticed])
    left = {name: change for name, change in drawn.items() if name not in noticed}
    return noticed | by_tests(left, [test for test in tests if test not in quick])


def report(drawn: dict[str, draw.Drawn], noticed: dict[str, str], arguments: argparse.Namespace) -> None:
    if arguments.output == "json":
        rows: list[dict[str, Any]] = [
            {"name": name, "in": change.source, "line": change.line, "replace": change.replace,
             "with": change.replacement, "noticed": noticed.get(name)} for name, change in drawn.items()]
        print(json.dumps({"seed": arguments.seed, "folder": arguments.folder, "changes": rows}, indent=2))
        return
    for name, change in drawn.items():
        if name not in noticed:
            print(f"survived  {change}")
    share = 100 * len(noticed) / len(drawn)
    print(f"{len(noticed)} of {len(drawn)} changes of {arguments.folder} were noticed ({share:.0f} %)")


def main() -> int:
    parser = argparse.ArgumentParser(prog="kubeproof tool mutants", description=__doc__.split("\n")[0])
    parser.add_argument("--generate", type=int, required=True, metavar="N", help="how many changes")
    parser.add_argument("--seed", type=int, default=1, help="by which they are drawn")
    parser.add_argument("--folder", default="reference", help="of the sources that are changed, from the root")
    parser.add_argument("--suite", metavar="COMMAND", help="another test, for the shell: it passes by exiting with 0; "
                        "KUBEPROOF_PROGRAM is the program with the changes")
    parser.add_argument("-o", "--output", choices=["json"])
    arguments = parser.parse_args()
    arguments.folder = os.path.relpath(os.path.join(ROOT, arguments.folder), ROOT)
    arguments.folder = re.sub(r"^reference/(?=(balancer|bgp|dns|federation|firewall|ingress)\b)", "reference/addons/",
                              arguments.folder)  # their earlier place
    try:
        if arguments.generate < 1:
            raise Stop("--generate: want at least 1", 2)
        if arguments.folder.startswith("..") or not os.path.isdir(os.path.join(ROOT, arguments.folder)):
            raise Stop(f"--folder: there is no {arguments.folder} in {ROOT}", 2)
        drawn = build(arguments.generate, arguments.seed, arguments.folder, set(equivalents()))
        if arguments.suite:
            suite = Test(arguments.suite, ["sh", "-c", arguments.suite], {"KUBEPROOF_PROGRAM": PROGRAM})
            noticed = by_tests(drawn, meet_all([suite]))
        else:
            noticed = by_all(drawn, meet_all(test_programs()))
    except Stop as stop:
        say(f"kubeproof tool mutants: {stop}")
        return stop.code
    report(drawn, noticed, arguments)
    return 0


if __name__ == "__main__":
    sys.exit(main())
