"""The output of pytest and the plugin's reports have no secrets."""

import base64
import os
import subprocess
import sys
from pathlib import Path

import kubeproof as kp

CONFTEST = """
def pytest_addoption(parser):
    parser.addoption("--license")
"""

TESTS = """
from pathlib import Path

import kubeproof as kp

@kp.behaviour("shop/login/works")
def test_fails_for_another_reason(cluster):
    cluster.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"},
                    "stringData": {"a": Path("password").read_text()}})
    variable = {"name": "A", "valueFrom": {"secretKeyRef": {"name": "db", "key": "a"}}}
    literal = {"name": "B", "value": Path("password").read_text()[::-1]}
    container = {"name": "web", "image": "kubeproof/testpod", "env": [variable, literal],
                 "args": ["sh", "-c", "echo connecting with $(A) and $(B); sleep 9999"]}
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
                    "spec": {"containers": [container]}})
    cluster.eventually(lambda: cluster.get("pod", "web").condition("Ready") == "True")
    assert cluster.list("services", "kube-public")
"""


def test_no_output_has_a_secret_or_the_value_of_an_option(tmp_path: Path) -> None:
    password, option = os.urandom(9).hex(), os.urandom(9).hex()
    for name, text in {"password": password, "conftest.py": CONFTEST, "test_it.py": TESTS}.items():
        (tmp_path / name).write_text(text)
    done = subprocess.run([sys.executable, "-m", "pytest", "-p", "no:cacheprovider", "--junitxml=runs/pytest.xml",
                           f"--license={option}"], cwd=tmp_path, capture_output=True, text=True, timeout=120,
                          check=False)
    assert "connecting with REDACTED and REDACTED" in done.stdout
    written = "".join(path.read_text() for path in (tmp_path / "runs").rglob("*") if path.is_file())
    assert "pytest -p no:cacheprovider" in written and "--license=REDACTED" in written
    assert not [each for each in (password, password[::-1], option) if each in done.stdout + done.stderr + written]


ASSERTIONS = """
import json
from pathlib import Path

import kubeproof as kp

def create(cluster, file):
    return cluster.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"},
                           "stringData": {"a": Path(file).read_text()}})["data"]

def create_unseen(cluster, file):
    text = json.dumps({"metadata": {"name": "db"}, "stringData": {"a": Path(file).read_text()}})
    cluster._answer(cluster._kube.request("POST", "/api/v1/namespaces/default/secrets", "application/json", "*/*",
                                          text), "as an operator")

def test_whole(cluster):
    data = create(cluster, "short")
    print(data)
    assert "x" in data

def test_shortened(cluster):
    assert create(cluster, "long")["a"] == "other"

def test_own_cluster():
    with kp.simulate(nodes=1, members=1) as cluster:
        assert "x" in create(cluster, "own")

def test_listed(cluster):
    create_unseen(cluster, "listed")
    assert "x" in cluster.list("secrets")[0]["data"]

def test_watched(cluster):
    watch = cluster.watch("secrets")
    create_unseen(cluster, "watched")
    assert "x" in next(each for kind, each in watch if kind == "ADDED")["data"]

def test_harmless(cluster):
    assert "x" in {"mode": "a readable value"}
"""


def test_the_text_of_an_assertion_has_no_part_of_a_secret(tmp_path: Path) -> None:
    secrets = {name: os.urandom(300 if name == "long" else 9).hex()
               for name in ("short", "long", "own", "listed", "watched")}
    for name, text in {**secrets, "test_it.py": ASSERTIONS}.items():
        (tmp_path / name).write_text(text)
    done = subprocess.run([sys.executable, "-m", "pytest", "--showlocals", "--junitxml=runs/pytest.xml", "-o",
                           "junit_logging=all", "--kubeproof-report=runs/report"], cwd=tmp_path, capture_output=True,
                          text=True, timeout=120, check=False)
    assert done.stdout.count("  AssertionError: assert 'x' in {'a': 'REDACTED") == 4, done.stdout
    assert "6 failed" in done.stdout and "assert 'x' in {'mode': 'a readable value'}" in done.stdout
    written = done.stdout + "".join(path.read_text() for path in (tmp_path / "runs").rglob("*") if path.is_file())
    for name, secret in secrets.items():
        for text in secret, base64.b64encode(secret.encode()).decode():
            assert not any(text[start:start + 10] in written for start in range(len(text) - 9)), name


def test_the_message_of_a_command_has_only_names() -> None:
    command = ["helm", "install", "web", "--set", "license=x7", "-n", "y8"]
    error = kp.CommandFailed(subprocess.CompletedProcess(command, 1, "", "cannot reach https://u:z9@example.com"))
    assert str(error) == ("`helm install web --set REDACTED -n REDACTED` exited with code 1: "
                          "cannot reach https://REDACTED@example.com")
