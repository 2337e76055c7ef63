#!/usr/bin/env -S python3 -B
"""Runs the cases of both tiers, and records the result of each with its commit.

The exit code is 1 if a case failed or, with --status, if the record is incomplete. It is 2 for wrong arguments.
"""

import argparse
import math
import os
import re
import sys
import time
from pathlib import Path

import record as records
import selection
from history import History, status
from record import FAIL, NOT_RUN, PASS, BadInput, Record, Result
from schedule import Schedule
from suites import Suite, all_suites, declared

ROOT = Path(__file__).resolve().parents[2]
SELECTORS = {"-R": "--tests-regex", "-E": "--exclude-regex", "-L": "--label-regex", "-LE": "--label-exclude"}


def duration(text: str) -> float:
    if not (match := re.fullmatch(r"([0-9]*[1-9][0-9]*)([smh])", text)):
        raise argparse.ArgumentTypeError(f"expected a duration such as 30m or 2h, but found {text!r}")
    return float(match[1]) * {"s": 1, "m": 60, "h": 3600}[match[2]]


def fraction(text: str) -> tuple[int, int]:
    if not (match := re.fullmatch(r"([0-9]+)/([0-9]+)", text)) or not 1 <= int(match[1]) <= int(match[2]):
        raise argparse.ArgumentTypeError(f"expected I/N with I from 1 to N, but found {text!r}")
    return int(match[1]), int(match[2])


def parser_of_arguments() -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(prog="./kubeproof test --all", description=__doc__, allow_abbrev=False)
    parser.add_argument("--core", action="store_true", help=f"take only the cases of {selection.CORE}")
    parser.add_argument("--resume", action="store_true", help="skip the cases whose inputs are as at their last pass")
    parser.add_argument("--since", metavar="COMMIT", help="let passes at this commit and at later ones count instead")
    parser.add_argument("--shard", metavar="I/N", type=fraction, help="run only the Ith of N parts")
    parser.add_argument("--budget", type=duration, help="run the stalest cases, and start none after this time")
    parser.add_argument("--case", metavar="REGEX", default="", help="take only the cases whose name has a match")
    parser.add_argument("--list", action="store_true", help="print the selected cases, and run nothing")
    parser.add_argument("--status", action="store_true", help="say why passes are missing or stale, and run nothing")
    parser.add_argument("--merge", metavar="FILE", nargs="+", type=Path, help="add other records, and run nothing")
    parser.add_argument("--record", metavar="FILE", type=Path, help=f"default: {records.COMMITTED}")
    for short, long in SELECTORS.items():
        parser.add_argument(short, long, dest=short, metavar="REGEX", action="append", default=[], help="as for ctest")
    parser.add_argument("-j", "--parallel", type=int, default=6, metavar="N", help="tests at a time (default: 6)")
    parser.add_argument("--build", type=Path, default=ROOT / "build/release", help=argparse.SUPPRESS)
    parser.add_argument("--root", type=Path, default=ROOT, help=argparse.SUPPRESS)
    return parser


def narrowed(options: argparse.Namespace, record: Record) -> Record:
    """Returns the part of the record that --core and --case select."""
    cases = selection.core(options.root, record) if options.core else record
    return {case: record[case] for case in cases if re.search(options.case, case)}


def summary(options: argparse.Namespace, record: Record, history: History) -> tuple[bool, str]:
    subject = "selection" if options.case else "core" if options.core else "record"
    return status(narrowed(options, record), history, subject)


def chosen_cases(options: argparse.Namespace, suites: list[Suite], wanted: Record) -> list[str]:
    selectors = [word for short in SELECTORS for pattern in vars(options)[short] for word in (short, pattern)]
    names = {test["name"] for test in declared(options.build, selectors)}
    suites = [suite for suite in suites if suite.name in names]
    cases = [case for suite in suites for case in suite.cases if case in wanted]
    if not cases:
        raise BadInput("no case is selected")
    part = selection.shard(suites, *options.shard) if options.shard else set(cases)
    return [case for case in cases if case in part]


def run(options: argparse.Namespace, record: Record, history: History) -> int:
    suites = all_suites(options.root, options.build)
    suite_of = {case: suite for suite in suites for case in suite.cases}
    record = {case: record.get(case, Result()) for case in suite_of}
    cases = [case for case in chosen_cases(options, suites, narrowed(options, record))
             if not options.resume or history.gap(record[case])]
    if options.budget:
        cases = selection.stalest_first(cases, record)
    if options.list:
        print(*cases, sep="\n")
        return 0
    records.write(options.record, record)
    schedule = Schedule(options.build, options.record, record, history, options.parallel,
                        time.time() + (options.budget or math.inf))
    if any(history.changed_input(schedule.changes, suite_of[case].command) for case in cases):
        print("warning: inputs of these cases have uncommitted changes, so some results will not count")
    costs = {case: selection.cost(record[case], suite_of[case], options.parallel, os.cpu_count() or 1)
             for case in cases}
    while batch := selection.within(schedule.deadline - time.time(), cases, costs):
        cases = cases[len(batch):]
        order = list(dict.fromkeys(suite_of[case] for case in batch))
        if not options.budget:
            order.sort(key=lambda suite: (suite.is_alone, -sum(costs.get(case, 0) for case in suite.cases)))
        schedule.run([(suite, [case for case in suite.cases if case in batch]) for suite in order])
    passed, failed, skipped = map(list(schedule.outcomes.values()).count, (PASS, FAIL, NOT_RUN))
    print(summary(options, record, History(options.root, options.since))[1])
    print(f"This run: {passed} passed, {failed} failed, {skipped} not run.")
    return int(failed > 0)


def main() -> int:
    parser = parser_of_arguments()
    options, others = parser.parse_known_args()
    if others:
        if any(word.partition("=")[0] in ("--resume", "--since", "--shard", "--budget", "--case", "--list", "--status",
                                          "--merge", "--record", "--core") for word in sys.argv):
            parser.error(f"{others[0]} is not known, and other arguments of ctest cannot be combined with the record")
        print(f"warning: with {others[0]}, ctest runs the tests by itself, and no result is recorded", flush=True)
        os.chdir(options.build)
        os.execvp("ctest", ["ctest", "-j6", "--output-on-failure",
                            *(word for word in sys.argv[1:] if not word.startswith("--build="))])
    if options.parallel < 1:
        parser.error("-j must be at least 1")
    if options.since and not (options.resume or options.status):
        parser.error("--since applies only to --resume and --status")
    options.root, options.build = options.root.resolve(), options.build.resolve()
    options.record = options.record or options.root / records.COMMITTED
    try:
        history = History(options.root, options.since)
        record = records.read(options.record) if options.record.exists() else {}
        if options.merge:
            added = list(map(records.read, options.merge))  # each lists all cases, so the others no longer exist
            record = {case: result for case, result in records.merged([record, *added]).items()
                      if any(case in each for each in added)}
            records.write(options.record, record)
        if not (options.merge or options.status):
            return run(options, record, history)
        is_complete, text = summary(options, record, history)
        print(text)
        return int(options.status and not is_complete)
    except (BadInput, OSError, re.error) as error:
        print(f"kubeproof test: {error}", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print("The run was interrupted. Add --resume to continue it.", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main())
