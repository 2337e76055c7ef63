#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""The histories must find the bug of kine that README.md describes, and blame nothing else."""

import ctypes
import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from pathlib import Path

sys.dont_write_bytecode = True
import peers  # noqa: E402
from harness import releases  # noqa: E402
from harness.cluster import Cluster  # noqa: E402
from harness.peers import Missing  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import argument_parser, not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

CLONE_NEWNET = 0x40000000


def kine_listens() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", 2379)) == 0


def finds_the_bug(program: str, kubeconfig: str, out: Path) -> None:
    code = subprocess.call([program, "conform", "--kubeconfig", kubeconfig, "--only", "histories", f"--out={out}"])
    results = json.loads((out / "results.json").read_text(encoding="utf-8"))["results"]
    others = {result["id"]: result["outcome"] for result in results if result["id"] not in peers.KINE_DEVIATIONS}
    assert set(others.values()) == {"pass"}, others
    assert code == 1, f"the run ended with {code}"
    saved, = out.glob(f"counterexample-{peers.KINE_BUG.replace('/', '-')}-*.yaml")
    lines = saved.read_text(encoding="utf-8").splitlines()
    (out / "history.jsonl").write_text("".join(line[3:] + "\n" for line in lines if line.startswith("#| ")), "utf-8")
    judged = subprocess.run([program, "history", "check", out / "history.jsonl", "--checker", "kube-versions",
                             f"--out={out}/again"], capture_output=True, text=True, check=False)
    assert judged.returncode == 1 and "create of configmaps/" in judged.stdout, judged.stdout + judged.stderr


def main() -> None:
    program = os.path.realpath(argument_parser(description=__doc__).parse_args().kubeproof)
    if missing := ["root"] * (os.geteuid() != 0) + [peer for peer in ("go", "cc", "ip") if not shutil.which(peer)]:
        not_run(f"kine in a network of its own needs {', '.join(missing)}")
    try:
        kine, binaries = peers.kine(), releases.components(program, releases.NEWEST)
    except Missing as error:
        not_run(str(error))
    if ctypes.CDLL(None).unshare(CLONE_NEWNET) != 0:
        not_run("there are no network namespaces")
    subprocess.check_call(["ip", "link", "set", "lo", "up"])
    with tempfile.TemporaryDirectory(prefix="conform-kine-") as folder, subprocess.Popen(
            [kine, "--data-dir", f"{folder}/kine"], stderr=subprocess.DEVNULL, preexec_fn=die_with_parent) as store:
        try:
            assert wait_until(kine_listens, 60), "kine does not start"
            cluster = Cluster(program, f"--kubernetes={binaries}", "--etcd-servers=http://127.0.0.1:2379", "--nodes=1")
            try:
                finds_the_bug(program, cluster.kubeconfig, Path(folder, "out"))
            finally:
                cluster.end()
        finally:
            store.kill()


if __name__ == "__main__":
    main()
