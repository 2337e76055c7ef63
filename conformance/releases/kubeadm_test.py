#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""Runs the default `kubeproof conform` on a kubeadm cluster of the newest release, and then with a broken runtime."""

import functools
import json
import os
import shutil
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
from both_runners import Runners, check_company  # noqa: E402
from breakages import POD_TEST, broken_runtime, named_causes  # noqa: E402
from harness import cases, releases  # noqa: E402
from harness.lab import kubeadm_cluster  # noqa: E402
from harness.peers import Missing  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from policies import conform_flags  # noqa: E402
from setups import PLAIN  # noqa: E402

PEERS = ("micromamba", "go", "containerd", "runc", "conntrack", "iptables", "busybox", "ip", "cc",
         "/usr/lib/cni/bridge")
SHARDS = 4


def passes(lab, program, out, shard):
    code = lab.conform(program, f"--out={out}", f"--shard={shard}/{SHARDS}", *conform_flags(lab.directory, PLAIN))
    assert code == 0, f"the healthy cluster did not pass: exit code {code}"
    results = json.loads(Path(out, "results.json").read_text(encoding="utf-8"))["results"]
    passed = [result["id"] for result in results if result["outcome"] == "pass"]
    assert any(each.startswith("pods/kernel/") for each in passed), "the tests with pods were left out"


def company_checks(lab, program, out):
    check_company(Runners(lab.client(program), lab.kubeconfig, Path(out)), with_dns=True)


def names_the_kubelet(lab, program, out, flags):
    with broken_runtime(lab):
        code = lab.conform(program, f"--out={out}", *flags)
        causes = list(named_causes(Path(out)))
        assert (code, causes) == (1, ["kubelet"]), f"with a broken runtime, {flags} names {causes}"


CASES = {**{f"shard-{shard}": functools.partial(passes, shard=shard) for shard in range(1, SHARDS + 1)},
         "company-checks": company_checks,
         "broken-runtime/one": functools.partial(names_the_kubelet, flags=["--id", POD_TEST]),
         "broken-runtime/quick": functools.partial(names_the_kubelet, flags=["--quick"])}


def main():
    parser = argument_parser(description=__doc__)
    parser.add_argument("--etcd", type=Path, help="default: built with Go")
    options = parser.parse_args()
    program = os.path.realpath(options.kubeproof)
    names = cases.selected(CASES)
    if missing := ["root"] * (os.geteuid() != 0) + [peer for peer in PEERS if not shutil.which(peer)]:
        not_run(f"a kubeadm cluster needs {', '.join(missing)}")
    try:
        binaries, etcd = releases.kubeadm_programs(program, releases.NEWEST), options.etcd or releases.etcd()
    except Missing as error:
        not_run(str(error))
    with kubeadm_cluster(program, binaries, etcd) as lab:
        def run(name):
            with tempfile.TemporaryDirectory(prefix="conform-kubeadm-") as out:
                CASES[name](lab, program, out)
        return cases.conclude(cases.run(name, functools.partial(run, name)) for name in names)


if __name__ == "__main__":
    sys.exit(main())
