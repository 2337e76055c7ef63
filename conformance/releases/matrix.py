#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Runs the catalogue on real releases of Kubernetes, and prints tables of the outcomes.

Each release runs as a stock control plane with simulated nodes. The newest one also runs with stock kubelets, and as
kubeadm clusters that have no kubeproof component; these need root. The exit code is 1 if a run misses its target, and
otherwise 3 if a run was left out because a program cannot be installed.
"""

import argparse
import os
import sys
from collections.abc import Callable, Iterable
from pathlib import Path

from breakages import BREAKAGES, named_causes, was_found
from confirmations import AREAS_OF_NODES, CONFIRMED, record_confirmations
from harness.releases import ETCD, RELEASES
from harness.repository import ROOT
from jobs import Ended, Job, Runner
from setups import BREAKAGE_SETUPS, PLAIN, ROWS
from tables import OUTCOMES, minutes, outcome_cells, outcomes, print_table, read, score

# The flags of `conform` for each setup.
STOCK_SETUPS = {"control-plane": ("--slow",),
                "kubelets": ("--slow", "--real-containers", "--area", ",".join(AREAS_OF_NODES))}
KUBEADM_SETUPS = {"kubeadm": (), "disruptive": ("--slow", "--allow-disruptive"),
                  "dual-stack": ("--slow", "--only", "services/dual-stack/*")}
SETUPS = [*STOCK_SETUPS, *KUBEADM_SETUPS, "corporate", "broken"]

# The cells of a job's row after its name, and whether it met its target.
Judge = Callable[[Job, Ended], tuple[list[str], bool]]


def release_jobs(options: argparse.Namespace) -> list[Job]:
    newest = options.versions[-1]
    jobs = [Job(options.out / f"{release}-{name}", release, (*flags, *options.flags))
            for name, flags in STOCK_SETUPS.items() if name in options.setups
            for release in (options.versions if name == "control-plane" else [newest])]
    # The corporate rows are compared with the plain cluster.
    names = options.setups + ["kubeadm"] * ("corporate" in options.setups)
    return jobs + [Job(options.out / f"{newest}-{name}", newest, (*flags, *options.flags), PLAIN,
                       dual_stack=name == "dual-stack") for name, flags in KUBEADM_SETUPS.items() if name in names]


def corporate_jobs(options: argparse.Namespace) -> list[Job]:
    newest = options.versions[-1]
    return [Job(options.out / f"{newest}-corporate-{row}", newest, tuple(options.flags), setup)
            for row, setup in ROWS.items() if row in options.rows and "corporate" in options.setups]


def broken_jobs(options: argparse.Namespace) -> list[Job]:
    """A healthy run comes first under each setup, to show that the setup is not what fails."""
    newest = options.versions[-1]
    chosen = [None, *(breakage for breakage in BREAKAGES if breakage.name in options.breakages)]
    return [Job(options.out / f"{newest}-broken-{name}" / (breakage.name if breakage else "healthy"), newest,
                ("--quick",), setup, breakage)
            for name, setup in BREAKAGE_SETUPS.items() if name in options.under and "broken" in options.setups
            for breakage in chosen]


def judge_release(job: Job, ended: Ended) -> tuple[list[str], bool]:
    return outcome_cells(read(job.out)), ended.code == 0


def judge_corporate(plain: Path, ended: dict[Path, Ended]) -> Judge:
    def judge(job: Job, _: Ended) -> tuple[list[str], bool]:
        assert job.setup is not None
        if ended[plain].code is None:
            return [str(job.setup), "the plain cluster has no results to compare with"], False
        record = read(job.out)
        found = score(job.setup, record, read(plain))
        problems = "; ".join(filter(None, [", ".join(found.false_failures), *found.doubts])) or "none"
        return [str(job.setup), problems, f"{found.inconclusive:.1%}", f"{found.verdicts:.1%}",
                minutes(record)], found.is_good()
    return judge


def judge_broken(job: Job, ended: Ended) -> tuple[list[str], bool]:
    assert ended.code is not None
    cells = [job.breakage.cause if job.breakage else "none", ", ".join(named_causes(job.out)) or "none",
             f"{ended.seconds:.0f} s"]
    return cells, was_found(job.breakage, ended.code, job.out) if job.breakage else ended.code == 0


def report(out: Path, ended: dict[Path, Ended], heads: list[str], jobs: list[Job], judge: Judge) -> set[str]:
    """Prints a table, and returns the words of its column "result"."""
    rows = []
    for job in jobs:
        end = ended[job.out]
        if end.code is None:
            word, cells = "not run" if end.is_missing else "ERROR", [" ".join(end.problem.split())]
        else:
            cells, is_good = judge(job, end)
            word = "ok" if is_good else "MISSED"
        rows.append([str(job.out.relative_to(out)), word, *cells])
    print_table(["run", "result", *heads], rows)
    return {row[1] for row in rows}


def add_choice(parser: argparse.ArgumentParser, flag: str, names: Iterable[str], what: str) -> None:
    known = list(names)

    def parse(text: str) -> list[str]:
        if unknown := [name for name in text.split(",") if name not in known]:
            raise argparse.ArgumentTypeError(f"expected some of {', '.join(known)}, got {', '.join(unknown)!r}")
        return text.split(",")
    parser.add_argument(flag, type=parse, metavar="NAME,...", help=f"{what}: some of {', '.join(known)} (default: all)")


def parse_arguments(arguments: list[str]) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--kubeproof", default=str(ROOT / "build/release/kubeproof"), help="the binary")
    parser.add_argument("--versions", default=",".join(RELEASES), help="the oldest first (default: %(default)s)")
    add_choice(parser, "--setups", SETUPS, "the parts of the matrix")
    add_choice(parser, "--rows", ROWS, "the rows of the setup corporate")
    add_choice(parser, "--breakages", (each.name for each in BREAKAGES), "the breakages of the setup broken")
    add_choice(parser, "--under", BREAKAGE_SETUPS, "the policies under which they are tried")
    parser.add_argument("--etcd", type=Path, help=f"of the kubeadm clusters (default: {ETCD}, built with Go)")
    parser.add_argument("--binaries", type=Path, metavar="DIR",
                        help="the newest release and CoreDNS, for the kubeadm clusters (default: installed once)")
    parser.add_argument("--out", default="runs/matrix", help="directory for the reports (default: runs/matrix)")
    parser.add_argument("--again", action="store_true", help="also repeat the runs that have results for this binary")
    parser.add_argument("--record", action="store_true", help=f"update {CONFIRMED.name}")
    parser.add_argument("--from", dest="earlier", nargs="+", default=[], metavar="DIR", type=Path,
                        help="take the results of these runs instead of running anything")
    parser.add_argument("flags", nargs="*",
                        help="after --: flags for `kubeproof conform` in all setups but broken, such as --area apps")
    options = parser.parse_args(arguments)
    implied = ["corporate"] * bool(options.rows) + ["broken"] * bool(options.breakages or options.under)
    options.setups = options.setups or implied or SETUPS
    if absent := set(implied) - set(options.setups):
        parser.error(f"--setups must have {' and '.join(sorted(absent))} for --rows, --breakages or --under")
    options.rows, options.under = options.rows or list(ROWS), options.under or list(BREAKAGE_SETUPS)
    options.breakages = options.breakages or [each.name for each in BREAKAGES]
    options.versions, options.out = options.versions.split(","), Path(options.out).resolve()
    return options


def main() -> int:
    options = parse_arguments(sys.argv[1:])
    if options.earlier:
        records = [read(directory) for directory in options.earlier]
        print_table(["run", *OUTCOMES, "time"],
                    [[directory.name, *outcome_cells(record)] for directory, record in zip(options.earlier, records)])
        if options.record:
            record_confirmations(records, CONFIRMED)
        return int(any("fail" in outcomes(record).values() for record in records))
    if options.setups != ["control-plane"] and os.geteuid() != 0:
        print("matrix: all setups but control-plane need root; use --setups control-plane", file=sys.stderr)
        return 2
    runner = Runner(os.path.realpath(options.kubeproof), options.binaries, options.etcd)
    releases, corporate, broken = release_jobs(options), corporate_jobs(options), broken_jobs(options)
    runner.run(releases + broken + corporate, options.again)
    plain = options.out / f"{options.versions[-1]}-kubeadm"
    words = report(options.out, runner.ended, [*OUTCOMES, "time"], releases, judge_release)
    words |= report(options.out, runner.ended, ["setup", "false failures", "inconclusive", "verdicts", "time"],
                    corporate, judge_corporate(plain, runner.ended))
    words |= report(options.out, runner.ended, ["expected cause", "named", "time"], broken, judge_broken)
    if options.record:
        record_confirmations([read(job.out) for job in releases if runner.ended[job.out].code is not None], CONFIRMED)
    return 1 if words & {"MISSED", "ERROR"} else 3 if "not run" in words else 0


if __name__ == "__main__":
    sys.exit(main())
