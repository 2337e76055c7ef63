#!/usr/bin/python3
"""Runs Kubernetes's own end-to-end tests, unmodified, on a new cluster with real containers.

The first run builds them from Go modules. The exit code is 0 if each selected test passes or is listed in
exceptions.yaml, 1 if not, and 77 if the tests cannot run on this machine.
"""

import argparse
import collections
import json
import os
import re
import shutil
import subprocess
import sys
import time
from pathlib import Path

from harness import releases
from harness.doctor import has_real_containers
from harness.peers import Missing
from harness.script import argument_parser, not_run
from images import substitutes
from lab import KUBEADM, kubeadm_cluster
from programs import suite_programs
from specs import Spec, all_specs, first_reason, focus_flags, read_report, rules

CONFINE = Path(__file__).resolve().with_name("confine")
# The bundled cluster starts with an empty image store. Its arguments are the program, the images and the command.
IMPORT_AND_RUN = 'for archive in "$1"/*.tar; do "$0" image import "$archive" > /dev/null || exit 3; done; shift; "$@"'


def parse_arguments() -> argparse.Namespace:
    parser = argument_parser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tests", choices=("conformance", "others"), default="conformance")
    parser.add_argument("--cluster", choices=("bundled", "kubeadm"), default="bundled")
    parser.add_argument("--focus", metavar="REGEX", default="", help="run only the tests whose name has a match")
    parser.add_argument("--skip", metavar="REGEX", help="leave out the tests whose name has a match")
    parser.add_argument("--failed-in", metavar="DIR", type=Path, help="run only the tests that failed in that run")
    parser.add_argument("--mutant", metavar="NAME", help="enable this deliberate bug of the bundled cluster")
    parser.add_argument("--jobs", type=int, default=12, help="tests at a time (default: %(default)s)")
    parser.add_argument("--list", action="store_true", help="print the selection, and why other tests are left out")
    parser.add_argument("--out", metavar="DIR", type=Path, help="for reports (default: runs/official/TESTS-CLUSTER)")
    parser.add_argument("flags", nargs="*", help="after --: flags for Ginkgo, such as --fail-fast")
    options = parser.parse_args()
    if options.mutant and options.cluster != "bundled":
        parser.error("--mutant works only with --cluster bundled")
    for pattern in options.focus, options.skip or "":
        try:
            re.compile(pattern)
        except re.error as error:
            parser.error(f"{pattern!r} is not a regular expression: {error}")
    if options.failed_in and not (options.failed_in / "results.json").is_file():
        parser.error(f"--failed-in: {options.failed_in} has no results.json")
    options.kubeproof = os.path.realpath(options.kubeproof)
    options.out = (options.out or Path("runs/official", f"{options.tests}-{options.cluster}")).resolve()
    return options


def select(specs: list[Spec], options: argparse.Namespace) -> list[Spec]:
    chosen = [spec for spec in specs if ("Conformance" in spec.labels) == (options.tests == "conformance")
              and re.search(options.focus, spec.name) and not (options.skip and re.search(options.skip, spec.name))]
    if options.tests == "others":
        left_out = rules("left-out")
        reasons = {spec: first_reason(left_out, spec) for spec in chosen}
        for reason, count in collections.Counter(filter(None, reasons.values())).items():
            print(f"left out: {count} tests that {reason}")
        chosen = [spec for spec in chosen if not reasons[spec]]
    if options.failed_in:
        earlier = json.loads((options.failed_in / "results.json").read_text(encoding="utf-8"))
        failed = {result["name"] for result in earlier if result["state"] not in ("passed", "skipped")}
        chosen = [spec for spec in chosen if spec.name in failed]
    return chosen


def run_tests(specs: list[Spec], programs: Path, options: argparse.Namespace) -> None:
    images = substitutes(releases.NEWEST, programs)
    ginkgo = ["env", f"KUBE_TEST_REPO_LIST={images}/registries.yaml", programs / "ginkgo", "--no-color",
              "--silence-skips", f"--procs={options.jobs}", "--timeout=8h", f"--output-dir={options.out}",
              "--json-report=ginkgo.json", *options.flags, *focus_flags(specs), programs / "e2e.test", "--",
              "--provider=skeleton", f"--kubectl-path={programs}/kubectl", "--disable-log-dump",
              "--dump-logs-on-failure=false"]
    with open(options.out / "log", "wb") as log:
        if options.cluster == "bundled":
            mutant = ["--mutant", options.mutant] if options.mutant else []
            up = [options.kubeproof, *mutant, "up", "--nodes=3", "--real-containers", "--", *ginkgo]
            subprocess.run([CONFINE, "sh", "-c", IMPORT_AND_RUN, options.kubeproof, images, *up], stdout=log,
                           stderr=log, check=False)
            return
        binaries = releases.kubeadm_programs(options.kubeproof, releases.NEWEST)
        with kubeadm_cluster(options.kubeproof, binaries, releases.etcd()) as lab:
            subprocess.run([KUBEADM, "load", lab.directory, *images.glob("*.tar")], check=True)
            subprocess.run(lab.client(*ginkgo), stdout=log, stderr=log, check=False)


def results_of(specs: list[Spec], report: Path) -> list[Spec]:
    """Ginkgo also calls a test skipped if it has never started it, but only a test that skips itself says why."""
    ended = {spec.name: spec for spec in read_report(report) if spec.state != "skipped" or spec.message}
    return [ended.get(spec.name, spec._replace(state="not run")) for spec in specs]


def judge(results: list[Spec], options: argparse.Namespace) -> bool:
    """Prints what did not pass. A conformance test has no excuse, not even if it skips itself."""
    is_strict = options.tests == "conformance"
    not_in_target = [] if is_strict else rules("fail-on-kubeadm")
    known = [] if is_strict or options.cluster == "kubeadm" else rules("fail-on-bundled")
    counts: collections.Counter[str] = collections.Counter()
    for spec in results:
        if spec.state == "passed":
            counts["passed"] += 1
        elif first_reason(not_in_target, spec):
            counts["fail on kubeadm too"] += 1
        elif first_reason(known, spec):
            counts["are known to fail"] += 1
        elif spec.has_failed or is_strict:
            counts["failed"] += 1
            print(f"{spec.state.upper()} {spec.name}\n    {' '.join(spec.message.split())[:300]}")
        else:
            counts["skipped themselves"] += 1
    has_passed = counts["passed"] > 0 and counts["failed"] == 0
    others = "".join(f"; {count} {what}" for what, count in counts.items() if what != "passed" and count)
    print(f"{'PASS' if has_passed else 'FAIL'}: {counts['passed']} of {len(results)} official tests of Kubernetes "
          f"{releases.NEWEST} passed on the {options.cluster} cluster{others}")
    return has_passed


def main() -> int:
    options = parse_arguments()
    if os.geteuid() != 0 or not has_real_containers(options.kubeproof):
        not_run("the official tests need root and real containers")
    if missing := [name for name in ("go", "cc", "ip", "openssl", "apt-get") if not shutil.which(name)]:
        not_run(f"the official tests need {', '.join(missing)}")
    try:
        programs = suite_programs(releases.NEWEST)
        specs = select(all_specs(programs), options)
        if options.list or not specs:
            print("\n".join(spec.name for spec in specs) or "no test is selected")
            return 0 if specs else 2
        options.out.mkdir(parents=True, exist_ok=True)
        report = options.out / "ginkgo.json"
        report.unlink(missing_ok=True)
        print(f"running {len(specs)} tests; log: {options.out}/log", flush=True)
        began = time.monotonic()
        run_tests(specs, programs, options)
    except Missing as error:
        not_run(str(error))
    if not report.exists():
        print(f"FAIL: the tests have written no report; see {options.out}/log")
        return 1
    results = results_of(specs, report)
    rows = [{**spec._asdict(), "labels": sorted(spec.labels)} for spec in results]
    (options.out / "results.json").write_text(json.dumps(rows, indent=1), encoding="utf-8")
    print(f"the run took {(time.monotonic() - began) / 60:.0f} min")
    return int(not judge(results, options))


if __name__ == "__main__":
    sys.exit(main())
