"""Faults on a cluster that is known only by its kubeconfig."""
import json
import os
import shutil
import signal
import subprocess
import sys
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import _kubeproof
import kubeproof as kp


@pytest.fixture(scope="module")
def remote():
    with kp.start(nodes=1) as local, kp.connect(local.kubeconfig, allow_disruptive=True) as cluster:
        yield cluster


def is_cordoned(cluster):
    return bool(cluster.get("node", "node-1").at("spec.unschedulable"))


def test_a_fault_lasts_as_long_as_its_block(remote):
    with remote.faults.inject("cordon"):
        assert is_cordoned(remote)
    assert not is_cordoned(remote)
    with pytest.raises(KeyError), remote.faults.inject("cordon"):
        raise KeyError
    assert not is_cordoned(remote)


def test_a_fault_without_evidence_is_an_error(remote):
    with pytest.raises(kp.Error, match="drain had no effect"), remote.faults.inject("drain"):
        pass
    with pytest.raises(kp.Error, match="while it was held"), remote.faults.inject("cordon", limit=0.1):
        remote.eventually(lambda: not journals(remote))
    with pytest.raises(kp.Error, match="agent"):
        remote.faults.pause("kubelet-node-1")


def journals(cluster):
    return cluster.list("configmaps", labels="chaos.kubeproof/journal")


def chaos(cluster, verb):
    command = [_kubeproof.find_program(), "chaos", verb, f"--kubeconfig={cluster.kubeconfig}"]
    return subprocess.run(command, capture_output=True, text=True, check=True, timeout=120).stdout


def test_chaos_stop_ends_a_fault_while_its_block_goes_on(remote):
    with pytest.raises(kp.NoEffect, match="it was stopped by"), remote.faults.inject("cordon"):
        assert "python-cordon has ended" in chaos(remote, "stop")
        assert not is_cordoned(remote) and not journals(remote)
    assert "not ended" not in chaos(remote, "history")


def simulate_forever():
    with kp.simulate(store_only=True) as other:
        other.sleep(1e8)


def check_forever():
    """The search tries every subset of the additions, because none has an odd sum."""
    additions = [{"process": process, "f": "add", "value": 2 << process} for process in range(40)]
    read = [{"process": 40, "f": "read", "type": "invoke"}, {"process": 40, "f": "read", "type": "ok", "value": 12345}]
    calls, returns = ([{**each, "type": kind} for each in additions] for kind in ("invoke", "ok"))
    kp.check(calls + read + returns, kp.linearizable("counter", steps=10**15))


@pytest.mark.parametrize("keep_busy", [simulate_forever, check_forever])
def test_chaos_stop_ends_a_fault_while_the_core_is_busy(remote, keep_busy):
    class Woken(Exception):
        pass

    def wake(*_):
        raise Woken

    def stop():
        try:
            return chaos(remote, "stop")
        finally:
            signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)

    previous = signal.signal(signal.SIGUSR1, wake)
    try:
        with ThreadPoolExecutor() as pool:
            with pytest.raises(kp.NoEffect, match="it was stopped by"), remote.faults.inject("cordon"):
                with pytest.raises(Woken):
                    stopping = pool.submit(stop)
                    keep_busy()
                assert "python-cordon has ended" in stopping.result()
    finally:
        signal.signal(signal.SIGUSR1, previous)


def test_a_fault_that_nobody_renewed_is_no_evidence(remote):
    script = """
import pytest, signal, time
cluster = kp.connect(sys.argv[1], allow_disruptive=True)
core = _kubeproof.current.get().transport.process
with pytest.raises(kp.NoEffect, match="did not renew it"), cluster.faults.inject("cordon"):
    core.send_signal(signal.SIGSTOP)
    time.sleep(8.5)  # the pause is the input of this test
    core.send_signal(signal.SIGCONT)
"""
    assert run_script(script, remote.kubeconfig, KUBEPROOF_TRANSPORT="socket") == 0
    assert not is_cordoned(remote) and not journals(remote)


def test_a_fault_is_undone_when_its_test_is_killed(remote):
    test = ("import os, sys, kubeproof as kp\n"
            "with kp.connect(sys.argv[1], allow_disruptive=True).faults.inject('cordon'):\n"
            "    os.killpg(0, 9)")
    ended = subprocess.run([sys.executable, "-c", test, remote.kubeconfig], start_new_session=True, timeout=120)
    assert ended.returncode == -signal.SIGKILL
    remote.eventually(lambda: "interrupted" in chaos(remote, "history"))
    assert not is_cordoned(remote) and not journals(remote)


ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts"


def write_credential(cluster, account, path):
    """Writes the token of a new administrator as an exec plugin prints it. Deleting the account ends the token."""
    cluster.request("POST", ACCOUNTS, {"metadata": {"name": account}})
    cluster.create({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding",
                    "metadata": {"name": f"test-{account}"},
                    "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole",
                                "name": "cluster-admin"},
                    "subjects": [{"kind": "ServiceAccount", "namespace": "default", "name": account}]})
    issued = cluster.request("POST", f"{ACCOUNTS}/{account}/token",
                             {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": {}})
    path.write_text(json.dumps({"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential",
                                "status": {"token": issued["status"]["token"]}}))
    return path


def write_plugin_kubeconfig(cluster, path):
    """Writes a kubeconfig whose exec plugin prints the file that $CREDENTIAL names."""
    config = _kubeproof.current.get().ask("parse_yaml", cluster.kubeconfig.read_text(), "")[0]
    config["users"][0]["user"] = {"exec": {"apiVersion": "client.authentication.k8s.io/v1", "interactiveMode": "Never",
                                           "command": "sh", "args": ["-c", 'cat "$CREDENTIAL"']}}
    path.write_text(json.dumps(config))
    return path


def run_script(script, *arguments, **environment):
    """Returns the exit code of a test that has a process and a core of its own."""
    command = [sys.executable, "-c", f"import os, sys, _kubeproof, kubeproof as kp\n{script}", *arguments]
    return subprocess.run(command, env={**os.environ, **environment}, start_new_session=True, timeout=120).returncode


def test_a_fault_is_undone_after_its_token_has_expired(remote, tmp_path):
    script = f"""
administrator, cluster = (kp.connect(path, allow_disruptive=True) for path in sys.argv[1:3])

def is_refused():
    try:
        cluster.request("GET", "/api/v1/nodes")
    except kp.ApiError as error:
        return error.code == 401
    return False

with cluster.faults.inject("cordon"):
    os.replace(sys.argv[3], os.environ["CREDENTIAL"])
    administrator.request("DELETE", "{ACCOUNTS}/expiring")
    administrator.eventually(is_refused)
"""
    first, second = (write_credential(remote, name, tmp_path / name) for name in ("expiring", "renewed"))
    kubeconfig = write_plugin_kubeconfig(remote, tmp_path / "kubeconfig")
    assert run_script(script, remote.kubeconfig, kubeconfig, second, CREDENTIAL=str(first)) == 0
    assert not is_cordoned(remote) and not journals(remote)


def test_a_fault_is_refused_if_the_login_fails(remote, tmp_path, monkeypatch):
    credential = write_credential(remote, "logged-out", tmp_path / "credential")
    monkeypatch.setenv("CREDENTIAL", str(credential))
    with kp.connect(write_plugin_kubeconfig(remote, tmp_path / "kubeconfig"), allow_disruptive=True) as cluster:
        credential.unlink()
        with pytest.raises(kp.Error, match="cordon was not injected"), cluster.faults.inject("cordon"):
            pytest.fail("the block must not run")
    assert not is_cordoned(remote) and not journals(remote)


def test_the_guard_logs_in_with_the_current_environment_of_the_test(remote, tmp_path):
    script = """
_kubeproof.current.get().ask("version")  # the core starts without the variable
os.environ["CREDENTIAL"] = sys.argv[2]
with kp.connect(sys.argv[1], allow_disruptive=True).faults.inject("cordon"):
    os.killpg(0, 9)
"""
    credential = write_credential(remote, "late", tmp_path / "credential")
    kubeconfig = write_plugin_kubeconfig(remote, tmp_path / "kubeconfig")
    assert run_script(script, kubeconfig, credential, KUBEPROOF_TRANSPORT="socket") == -signal.SIGKILL
    remote.eventually(lambda: not is_cordoned(remote) and not journals(remote))
    remote.eventually(lambda: "not ended" not in chaos(remote, "history"))


def test_delete_object_is_refused_before_anything_is_deleted(remote):
    remote.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kept"}})
    with pytest.raises(kp.UnsupportedFault, match="kp.Experiment"):
        with remote.faults.inject("delete-object", "configmap/kept"):
            pytest.fail("the block must not run")
    assert remote.get("configmap", "kept")


def test_a_fault_that_may_destroy_data_needs_consent(remote, monkeypatch):
    remote.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "bare"},
                   "spec": {"terminationGracePeriodSeconds": 0, "containers": [{"name": "a", "image": remote.image}]}})
    with pytest.raises(kp.Error, match="no controller would replace.*allow_data_loss"):
        with remote.faults.inject("delete-pods", "pod/bare"):
            pytest.fail("the block must not run")
    monkeypatch.setattr(remote.faults, "allow_data_loss", True)
    with remote.faults.inject("delete-pods", "pod/bare"):
        remote.eventually(lambda: "bare" not in [pod.name for pod in remote.list("pods")])


def test_a_nemesis_works_on_it(remote):
    class Looking(kp.Workload):
        def client(self, cluster, number):
            return cluster

        def operations(self, random, client):
            while not (yield kp.Op("read")):
                pass

        def invoke(self, cluster, op):
            return is_cordoned(cluster)

    run = remote.run(workload=Looking(), clients=1, seconds=120,
                     nemesis=kp.nemesis.fault("cordon", "node/node-1", every=0.2, lasting=120))
    assert [what for _, what in run.faults] == ["start-cordon node-1", "stop-cordon node-1"]
    assert run.check(lambda history: None) and not is_cordoned(remote)
    with pytest.raises(kp.Error, match="agent"):
        remote.run(workload=Looking(), nemesis=kp.nemesis.kill("kubelet-node-1", every=0.1))


def test_an_experiment_works_through_the_runner(remote):
    experiment = kp.Experiment("stays-schedulable", settle=0).fault("cordon", "node/node-1", lasting=60)
    result = experiment.probe("node-1 takes pods", "node/node-1", expect="!has(self.spec.unschedulable)").run(remote)
    assert result.outcome == "fail" and "node-1 takes pods" in result.message and not is_cordoned(remote)


@pytest.mark.skipif(not shutil.which("kubectl"), reason="not run: kubectl is not installed")
def test_an_experiment_keeps_its_secret_out_of_the_result(remote):
    secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "stringData": {"a": "hunter2-hunter2"}}
    experiment = kp.Experiment("leaks", objects=[secret], settle=0).fault("cordon", "node/node-1", lasting=60)
    check = "echo hunter2-hunter2; ! kubectl get node node-1 | grep SchedulingDisabled"
    result = experiment.probe("prints it", command=["sh", "-c", check]).run(remote)
    assert result.outcome == "fail" and "REDACTED" in json.dumps(result._record)
    assert "hunter2" not in json.dumps(result._record)


def test_no_node_may_pull_the_test_image(remote):
    container = {"name": "c", "image": remote.image}
    pod = remote.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "unpulled"},
                         "spec": {"containers": [container, {"name": "d", "image": "example.test/d"}]}})
    assert [each["imagePullPolicy"] for each in pod["spec"]["containers"]] == ["Never", "Always"]
    assert container == {"name": "c", "image": remote.image}
