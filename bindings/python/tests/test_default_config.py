"""Code that loads its default configuration reaches the test's cluster. A listener stands for the developer's own."""
import json
import os
import socket
import subprocess
import sys

import pytest

from kubeproof.default_config import single_context

pytest.importorskip("kubernetes", reason="not run: the package kubernetes is not installed")

TESTS = '''
import os, pathlib, subprocess, sys
import kubernetes, pytest
import kubeproof as kp

BEFORE = dict(os.environ)
EARLY = kubernetes.client.CoreV1Api(kubernetes.config.new_client_from_config())
CHILD = """
import os, kubernetes
kubernetes.config.load_kube_config(os.path.expanduser("~/.kube/config"))
print(kubernetes.client.CoreV1Api().read_namespaced_config_map("mark", "default").metadata.uid)
"""

def read_mark():
    kubernetes.config.load_config()
    return kubernetes.client.CoreV1Api().read_namespaced_config_map("mark", "default").metadata.uid

def write_mark(cluster):
    return cluster.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: mark}}").uid

@pytest.mark.kubeproof(backend="process", nodes=0, members=1)
def test_processes(cluster):
    uid = write_mark(cluster)
    assert read_mark() == uid == subprocess.check_output([sys.executable, "-c", CHILD], text=True).strip()
    with kp.connect() as again:
        assert again.get("configmap/mark").uid == uid
    with pytest.raises(kubernetes.config.ConfigException, match="host/port is not set"):
        kubernetes.config.load_incluster_config()
    with pytest.raises(kp.NoVerdict, match="a cluster of your own kubeconfig"):
        EARLY.list_namespace()
    assert (pathlib.Path.home() / "notes").read_text() == "old"
    (pathlib.Path.home() / "created").write_text("new")

@pytest.mark.kubeproof(store_only=True)
def test_simulator(cluster, capsys):
    with pytest.raises(kubernetes.config.ConfigException, match="no cluster that other clients can reach"):
        read_mark()
    assert "use the fixture cluster with the marker" in capsys.readouterr().err

def test_own_start(monkeypatch):
    with kp.start(nodes=0) as cluster:
        assert write_mark(cluster) == read_mark()
        monkeypatch.setenv("KUBECONFIG", str(cluster.kubeconfig))

def test_without_a_cluster():
    assert all(os.environ.get(name) == value for name, value in BEFORE.items() if name != "PYTEST_CURRENT_TEST")
    assert kubernetes.config.kube_config.KUBE_CONFIG_DEFAULT_LOCATION == "~/.kube/config"
    assert "KUBECONFIG" not in os.environ
'''


def kubeconfig(name, server, **user):
    return json.dumps({"apiVersion": "v1", "kind": "Config", "current-context": name,
                       "contexts": [{"name": name, "context": {"cluster": name, "user": name}}],
                       "clusters": [{"name": name, "cluster": {"server": server}}],
                       "users": [{"name": name, "user": user}]})


def test_no_client_reaches_the_cluster_of_the_developer(tmp_path):
    home = tmp_path / "home"
    (home / ".kube").mkdir(parents=True)
    (home / "notes").write_text("old")
    (tmp_path / "test_it.py").write_text(TESTS)
    with socket.create_server(("127.0.0.1", 0)) as own:
        port = str(own.getsockname()[1])
        written = kubeconfig("own", f"http://127.0.0.1:{port}", token="own")
        (home / ".kube/config").write_text(written)
        environment = {**os.environ, "HOME": str(home), "KUBERNETES_SERVICE_HOST": "127.0.0.1",
                       "KUBERNETES_SERVICE_PORT": port}
        environment.pop("KUBECONFIG", None)
        done = subprocess.run([sys.executable, "-m", "pytest", "-q"], cwd=tmp_path, env=environment, text=True,
                              capture_output=True, check=False, timeout=300)
        assert done.returncode == 0 and "4 passed" in done.stdout, done.stdout + done.stderr
        own.setblocking(False)
        with pytest.raises(BlockingIOError):
            own.accept()
    assert (home / ".kube/config").read_text() == written and (home / "created").read_text() == "new"
    assert (home / "notes").read_text() == "old"


def test_only_the_chosen_context_of_several_files_is_passed_on(tmp_path):
    for name in "production", "staging":
        (tmp_path / name).write_text(kubeconfig(name, f"https://{name}.invalid", tokenFile=f"{name}.token"))
    paths = [tmp_path / "production", tmp_path / "staging"]
    assert "staging" not in json.dumps(single_context(paths, "", "default"))
    config = single_context(paths, "staging", "shop")
    assert "production" not in json.dumps(config) and config["contexts"][0]["context"]["namespace"] == "shop"
    assert config["users"][0]["user"] == {"tokenFile": str(tmp_path / "staging.token")}
