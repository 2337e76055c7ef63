#!/usr/bin/env python3
"""Drives a cluster of `kubeproof up` with kubectl.

    kubectl_test.py --kubeproof PROGRAM [--all-versions] [--only TEXT] [--keep] [-v]

The version of the baseline runs all tests, and the smoke tests on a stock etcd, where there is one. The oldest and the
newest version on this machine run the smoke tests, and with --all-versions so do those in between. Exits 0 (passed), 1,
or 77 when there is no kubectl at all.
"""

import concurrent.futures
import os
import sys
import threading
import unittest

sys.dont_write_bytecode = True
import changing  # noqa: E402
import creating  # noqa: E402
import custom_test  # noqa: E402
import deleting  # noqa: E402
import identity  # noqa: E402
import inside  # noqa: E402
import logs  # noqa: E402
import names  # noqa: E402
import nodes  # noqa: E402
import published_test  # noqa: E402
import reading  # noqa: E402
import rollouts  # noqa: E402
import sessions  # noqa: E402
import smoke  # noqa: E402
import static_pods  # noqa: E402
import streams  # noqa: E402
import workloads  # noqa: E402
from harness.cluster import Cluster  # noqa: E402
from harness.kubectl import KubectlCase, find_programs  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from harness.stock_etcd import StockEtcd  # noqa: E402

BASELINE = (1, 32)
# The programs wait more than they work.
THREADS = 4


class ParallelSuite(unittest.TestSuite):
    def run(self, result, debug=False):
        with concurrent.futures.ThreadPoolExecutor(THREADS) as pool:
            list(pool.map(lambda test: test.run(result), self))
        return result


class LockedResult(unittest.TextTestResult):
    """One test's outcome at a time."""
    lock = threading.RLock()


def _locked(name):
    method = getattr(unittest.TextTestResult, name)

    def call(self, *arguments):
        with LockedResult.lock:
            return method(self, *arguments)
    return call


for _name in ("startTest", "stopTest", "addSuccess", "addFailure", "addError", "addSkip", "addSubTest"):
    setattr(LockedResult, _name, _locked(_name))


def cases(modules, **attributes):
    for module in modules:
        for base in vars(module).values():
            if isinstance(base, type) and issubclass(base, KubectlCase) and base is not KubectlCase:
                case = type(base.__name__, (base,), {**attributes, "__module__": base.__module__})
                yield from unittest.TestLoader().loadTestsFromTestCase(case)


def tests(programs, cluster, on_etcd, real, static):
    """Slow ones first, so that no thread is left with one at the end."""
    main = next((p for p in programs if p.version == BASELINE), programs[-1])
    full = (rollouts, workloads, deleting, nodes, changing, creating, custom_test, reading, identity)
    yield from cases(full, program=main, cluster=cluster)
    if real:
        yield from cases([inside, logs, names, published_test, sessions], program=main, cluster=real)
        if programs[0] is not main:
            yield from cases([sessions], program=programs[0], cluster=real)
        # Old and new ones speak different protocols.
        for program in programs:
            yield from cases([streams], program=program, cluster=real)
    if static:
        yield from cases([static_pods], program=main, cluster=static)
    if on_etcd:
        yield from cases([smoke], program=main, cluster=on_etcd, store=" on a stock etcd")
    for program in programs:
        if program is not main:
            yield from cases([smoke], program=program, cluster=cluster)


def run(programs, options, kubeproof, clusters):
    """Whether all is well. Every cluster that it starts is in `clusters`."""
    clusters.append(Cluster(kubeproof, "--nodes", "2"))
    on_etcd = real = static = None
    if StockEtcd.program:
        etcd = StockEtcd()
        clusters.append(etcd)
        print("stock etcd: " + etcd.version(), flush=True)
        on_etcd = Cluster(kubeproof, "--nodes", "1", "--etcd-servers", etcd.url)
        clusters.append(on_etcd)
    else:
        print("not run: tests on a stock etcd; the package etcd-server has one")
    try:
        if os.path.exists("/bin/busybox"):
            real = Cluster(kubeproof, "--nodes", "1", "--runtime=process", "--stand-ins")
            clusters.append(real)
            static = Cluster(kubeproof, "--nodes", "1", "--runtime=process", "--static-pods")
            clusters.append(static)
        else:
            print("not run: tests of containers that really run; the package busybox-static is missing")
    except RuntimeError as error:
        if "no real containers on this host" not in str(error):
            raise
        print(f"not run: tests of containers that really run; {error}")
    chosen = [test for test in tests(programs, clusters[0], on_etcd, real, static) if options.only in test.id()]
    if not chosen:
        print(f"no test that can run here matches --only {options.only}", file=sys.stderr)
        return False
    suite = ParallelSuite(chosen)
    runner = unittest.TextTestRunner(resultclass=LockedResult, verbosity=2 if options.v else 1)
    passed = runner.run(suite).wasSuccessful()
    if not passed:
        print("the cluster said:\n" + clusters[0].words() + clusters[0].logs())
    if options.keep:
        print("export KUBECONFIG=" + clusters[0].kubeconfig)
        input("Enter ends the cluster")
    return passed


def main():
    parser = argument_parser()
    parser.add_argument("--all-versions", action="store_true")
    parser.add_argument("--only", default="")
    parser.add_argument("--keep", action="store_true", help="the cluster, until Enter")
    parser.add_argument("-v", action="store_true")
    options = parser.parse_args()
    program = os.path.realpath(options.kubeproof)
    programs = find_programs(os.path.join(os.path.dirname(program), "kubectl-of-debian"))
    if not programs:
        not_run("no kubectl; the package kubernetes-client has one")
    if not options.all_versions:
        programs = [each for each in programs if each in (programs[0], programs[-1]) or each.version == BASELINE]
    print(f"{len(programs)} kubectl: " + ", ".join("%d.%d (%s)" % (*p.version, p.path) for p in programs), flush=True)

    clusters, left = [], []
    try:
        passed = run(programs, options, program, clusters)
    finally:
        for cluster in reversed(clusters):
            left += cluster.end()
    if left:
        print("left behind:\n  " + "\n  ".join(left))
    return 0 if passed and not left else 1


if __name__ == "__main__":
    sys.exit(main())
