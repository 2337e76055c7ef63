"""The same on real processes, and beside other clients."""
import json
import os
import shutil
import socket
import subprocess
import sys
import time
from urllib.request import urlopen

import pytest

import _kubeproof
import kubeproof as kp

HERE = __file__.rsplit("/", 1)[0]


def pytest_with(*arguments):
    done = subprocess.run([sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", *arguments], text=True,
                          capture_output=True, timeout=200, check=False)
    return done.returncode, done.stdout + done.stderr


def test_a_cluster_of_processes_serves_others_as_well(tmp_path, monkeypatch):
    client = pytest.importorskip("kubernetes")
    with kp.start(nodes=1) as cluster:
        assert cluster.backend == "process" and cluster.list("nodes").names == ["node-1"]
        assert 0 <= cluster._held.now - cluster._held._ask("cluster.now") + 5 < 10  # one clock for both
        client.config.load_kube_config(str(cluster.kubeconfig))
        client.client.CoreV1Api().create_namespaced_config_map("default", {"metadata": {"name": "theirs"}})
        assert cluster.get("configmap", "theirs").name == "theirs"
        folder = cluster.kubeconfig.parent
        monkeypatch.setenv("KUBECONFIG", f"{tmp_path}/here:{tmp_path}/none:{cluster.kubeconfig}")
        (tmp_path / "here").write_text("current-context: kubeproof", encoding="utf-16")  # as PowerShell writes it
        with kp.connect() as same:
            assert same.backend == "remote" and same.get("configmap", "theirs").name == "theirs"
    assert not folder.exists()
    with pytest.raises(kp.Error, match="--nodes: expected 0 to 100"):
        kp.start(nodes=1000)


REMOTE = """
def test_by_hand(chaos):
    chaos.kill("store-0")

def test_its_image(cluster):
    assert cluster.image == "registry.example.com/testpod"
"""


def test_tests_run_on_every_back_end(tmp_path):
    code, output = pytest_with("--kubeproof-backend=process", "-k", "comes_up or refusals or surge",
                               f"{HERE}/test_kube.py", f"{HERE}/../examples/test_rollout.py")
    assert code == 0 and "3 passed" in output, output
    with kp.start(nodes=1) as cluster:
        code, output = pytest_with("--kubeproof-backend=remote", f"--kubeproof-kubeconfig={cluster.kubeconfig}",
                                   f"{HERE}/test_kube.py", "-k", "comes_up or watch")
        assert code == 0 and "2 passed" in output, output
        (tmp_path / "test_it.py").write_text(REMOTE)
        code, output = pytest_with("--kubeproof-backend=remote", f"--kubeproof-kubeconfig={cluster.kubeconfig}", "-rs",
                                   "--kubeproof-image=registry.example.com/testpod", str(tmp_path))
        assert code == 0 and "1 passed, 1 skipped" in output and "injection is not allowed" in output, output


@pytest.mark.parametrize("mutant, file, name", [
    ("store-txn-ignores-compares", "test_store.py", "transaction"),
    ("apiserver-ignores-resource-version", "test_kube.py", "refusals"),
])
def test_a_mutant_is_on_in_every_process(mutant, file, name):
    code, output = pytest_with("--kubeproof-backend=process", f"--kubeproof-mutant={mutant}", f"{HERE}/{file}",
                               "-k", name)
    assert code == 1 and "1 failed" in output, output


OWN_AND_ETCD = pytest.mark.parametrize("etcd", ["", pytest.param("etcd", marks=pytest.mark.skipif(
    not shutil.which("etcd"), reason="not run: needs the package etcd-server"))])


def members_seen_by_others(cluster):
    return [json.load(urlopen(f"{endpoint}/version"))["etcdserver"] for endpoint in cluster.endpoints]


@OWN_AND_ETCD
def test_a_whole_cluster_is_broken_and_judged(etcd):
    with kp.start(nodes=1, members=3, etcd=etcd) as cluster:
        assert len(members_seen_by_others(cluster)) == 3
        run = cluster.run(workload="kube-register", seconds=4, clients=5,
                          nemesis="kill:apiserver:every=2s:for=300ms,partition:leader:every=2s:for=500ms")
        assert run.check(), run.explain()
        assert {"start-kill", "start-partition"} <= {what.split()[0] for _, what in run.faults}
        run = cluster.run(workload=kp.workloads.register(keys=2), seconds=3, nemesis=kp.nemesis.kill("leader", every=1))
        assert run.check(), run.explain()
        with pytest.raises(kp.Unsupported, match="the clock of scheduler-0"):
            cluster.faults.skew_clock("scheduler-0", 5)


@OWN_AND_ETCD
def test_a_store_of_processes_is_broken_and_judged(etcd):
    with kp.start_store(members=3, etcd=etcd) as cluster:
        assert len(members_seen_by_others(cluster)) == 3
        with pytest.raises(kp.Unsupported, match="a store has `endpoints`, and no kubeconfig"):
            print(cluster.kubeconfig)
        run = cluster.run(workload=kp.workloads.register(keys=2), seconds=3, nemesis=kp.nemesis.kill("leader", every=1))
        assert run.check(), run.explain()
        assert [what.split()[0] for _, what in run.faults][:2] == ["start-kill", "stop-kill"]
        assert all(cluster.faults.running(process) for process in cluster.faults.processes)


@pytest.mark.skipif(os.geteuid() != 0, reason="not run: only root can hide a device")
def test_a_store_without_a_network_of_its_own_can_still_be_killed(tmp_path, monkeypatch):
    program = tmp_path / "kubeproof"
    program.write_text("#!/bin/sh\nexec unshare --mount sh -c 'mount -t tmpfs none /dev/net && exec \"$0\" \"$@\"' "
                       f"{_kubeproof.find_program()} \"$@\"\n")
    program.chmod(0o755)
    monkeypatch.setenv("KUBEPROOF_PROGRAM", str(program))
    with kp.start_store(members=2) as cluster:
        assert len(members_seen_by_others(cluster)) == 2
        with pytest.raises(kp.Unsupported, match="links"):
            cluster.faults.cut("store-0", "store-1")
        with cluster.faults.broken("store-1"):
            assert not cluster.faults.running("store-1")
        cluster.eventually(lambda: cluster.store.put("a", "1"))


@pytest.fixture
def ports():
    """Two ports that stay bound, so that only a server with SO_REUSEADDR that asks for them gets them."""
    with socket.socket() as first, socket.socket() as second:
        for holder in (first, second):
            holder.bind(("127.0.0.1", 0))
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        yield first.getsockname()[1], second.getsockname()[1]


@pytest.mark.skipif(not shutil.which("etcd"), reason="not run: needs the package etcd-server")
def test_a_stock_etcd_is_judged_by_the_same_tests(tmp_path, ports):
    client, peer = f"127.0.0.1:{ports[0]}", f"http://127.0.0.1:{ports[1]}"
    etcd = subprocess.Popen(["etcd", f"--data-dir={tmp_path}", f"--listen-client-urls=http://{client}",
                             f"--advertise-client-urls=http://{client}", f"--listen-peer-urls={peer}",
                             f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}"],
                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    try:
        for _ in range(100):
            try:
                cluster = kp.connect_store(client)
                break
            except kp.Unreachable:
                time.sleep(0.1)
        run = cluster.run(workload=kp.workloads.register(keys=2), seconds=2, rate=50)
        assert run.check(kp.linearizable()), run.explain()
        assert len(run.history) > 20 and cluster.endpoints == [f"http://{client}"]
        with pytest.raises(kp.Unsupported):
            cluster.faults.kill("store-0")
        code, output = pytest_with(f"--kubeproof-store={client}", f"{HERE}/test_store.py", "-k", "past or transaction")
        assert code == 0 and "2 passed" in output, output
    finally:
        etcd.kill()
        etcd.wait()


def test_real_time_cannot_be_skipped():
    with kp.start_store(members=1) as cluster, pytest.raises(kp.errors.Unsupported):
        cluster.skip_time(1)
