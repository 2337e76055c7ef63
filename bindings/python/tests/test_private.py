"""The text that the plugin adds to pytest's output, and its reports, have no secrets."""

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


def test_the_message_of_a_command_has_only_names() -> None:
    command = ["helm", "install", "web", "--set", "license=x7", "-n", "y8"]
    error = kp.CommandFailed(subprocess.CompletedProcess(command, 1, "", "cannot reach https://u:z9@example.com"))
    assert str(error) == ("`helm install web --set REDACTED -n REDACTED` exited with code 1: "
                          "cannot reach https://REDACTED@example.com")
