#!/usr/bin/python3
"""Runs the cases of all modules NAME_cases.py on one kubeadm cluster. Exits with 77 where no cluster can start."""

import argparse
import fnmatch
import importlib
import itertools
import signal
import sys
import time
import traceback
from pathlib import Path

sys.dont_write_bytecode = True
from harness.script import not_run  # noqa: E402
from shared_cluster import Case, Cluster, existing_cluster, missing_peers, new_cluster  # noqa: E402


def all_cases() -> dict[str, Case]:
    return {f"{path.stem.removesuffix('_cases')}/{name}": case
            for path in sorted(Path(__file__).parent.glob("*_cases.py"))
            for name, case in importlib.import_module(path.stem).CASES.items()}


def passes(name: str, case: Case, cluster: Cluster) -> bool:
    start, failure = time.monotonic(), ""
    try:
        case(cluster)
    except Exception:
        failure = "\n" + traceback.format_exc(limit=-2)
    print(f"{'FAIL' if failure else 'ok  '} {name} ({time.monotonic() - start:.1f} s){failure}", flush=True)
    return not failure


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubeproof", required=True, type=Path)
    parser.add_argument("--cluster", type=Path, metavar="DIRECTORY", help="use this running cluster and its agents")
    parser.add_argument("--list", action="store_true", help="print the names of the cases")
    parser.add_argument("patterns", nargs="*", default=["*"], help="select cases, such as 'fault/pod/*'")
    options = parser.parse_args()
    cases = all_cases()
    for pattern in options.patterns:
        if not fnmatch.filter(cases, pattern):
            parser.error(f"no case matches {pattern}")
    names = [name for name in cases if any(fnmatch.fnmatch(name, pattern) for pattern in options.patterns)]
    if options.list:
        print("\n".join(names))
        return 0
    if missing := missing_peers():
        not_run(f"a kubeadm cluster needs {', '.join(missing)}")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    program = options.kubeproof.resolve()
    with existing_cluster(options.cluster.resolve(), program) if options.cluster else new_cluster(program) as cluster:
        results: list[bool] = []
        for _, of_module in itertools.groupby(names, lambda name: name.partition("/")[0]):
            with cluster.until_next_module:
                results += [passes(name, cases[name], cluster) for name in of_module]
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())
