#!/usr/bin/python3
"""Runs the default `kubeproof conform` on a kubeadm cluster of the newest release, and then with a broken runtime."""

import json
import os
import shutil
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
from breakages import POD_TEST, broken_runtime, named_causes  # noqa: E402
from harness import releases  # noqa: E402
from harness.peers import Missing  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from lab import kubeadm_cluster  # noqa: E402

PEERS = ("micromamba", "go", "containerd", "runc", "conntrack", "iptables", "busybox", "ip", "cc",
         "/usr/lib/cni/bridge")


def main():
    parser = argument_parser(description=__doc__)
    parser.add_argument("--etcd", type=Path, help="default: built with Go")
    options = parser.parse_args()
    program = os.path.realpath(options.kubeproof)
    if missing := ["root"] * (os.geteuid() != 0) + [peer for peer in PEERS if not shutil.which(peer)]:
        not_run(f"a kubeadm cluster needs {', '.join(missing)}")
    try:
        binaries, etcd = releases.kubeadm_programs(program, releases.NEWEST), options.etcd or releases.etcd()
    except Missing as error:
        not_run(str(error))
    with tempfile.TemporaryDirectory(prefix="conform-kubeadm-") as out, kubeadm_cluster(program, binaries, etcd) as lab:
        code = lab.conform(program, f"--out={out}")
        assert code == 0, f"the healthy cluster did not pass: exit code {code}"
        results = json.loads(Path(out, "results.json").read_text(encoding="utf-8"))["results"]
        passed = {result["id"] for result in results if result["outcome"] == "pass"}
        assert "pods/limits/memory-ends-a-container" in passed, "the tests with pods were left out"
        with broken_runtime(lab):
            for name, flags in ("one", ["--id", POD_TEST]), ("quick", ["--quick"]):
                code = lab.conform(program, f"--out={out}/{name}", *flags)
                causes = list(named_causes(Path(out, name)))
                assert (code, causes) == (1, ["kubelet"]), f"with a broken runtime, {flags} names {causes}"
    return 0


if __name__ == "__main__":
    sys.exit(main())
