"""Behaviours that a test file declares, from pytest to the reports."""
import base64
import json
import os
import subprocess
import sys

import pytest

import _kubeproof
import kubeproof as kp

TEST = """
import kubeproof as kp, pytest

pytestmark = pytest.mark.kubeproof(store_only=True)

@kp.behaviour("shop/orders/are-kept", source="https://shop.example/docs")
def test_kept(cluster):
    '''an order is found again'''
    cluster.store.put("order", "1")
    assert cluster.store.get("order")

@kp.behaviour("shop/orders/have-a-price", level="should")
def test_price(cluster):
    assert cluster.store.get("price")

@kp.behaviour("store/kv/no-such-fact")
@pytest.mark.skip(reason="no price list")
def test_skipped(cluster):
    pass
"""


@pytest.mark.parametrize("workers", [[], ["-p", "xdist", "-n", "2"]])
def test_results_are_in_the_reports_and_in_the_catalogue(tmp_path, workers):
    if workers:
        pytest.importorskip("xdist")
    (tmp_path / "test_shop.py").write_text(TEST)
    done = subprocess.run([sys.executable, "-m", "pytest", "-p", "no:cacheprovider", *workers], cwd=tmp_path, text=True,
                          capture_output=True, timeout=120, check=False)
    assert done.returncode == 1 and "kubeproof: behaviours in runs/" in done.stdout, done.stdout + done.stderr
    record = json.loads((tmp_path / "runs/latest-python/results.json").read_text())
    found = {result["id"]: result for result in record["results"]}
    assert {id: result["outcome"] for id, result in found.items()} == {
        "shop/orders/are-kept": "pass", "shop/orders/have-a-price": "fail", "store/kv/no-such-fact": "not-applicable"}
    assert "price" in found["shop/orders/have-a-price"]["message"]
    assert record["behaviours"][0]["then"] == "an order is found again"

    listed = subprocess.run([_kubeproof.find_program(), "conform", "list", "-o", "json"], cwd=tmp_path, text=True,
                            capture_output=True, timeout=60, check=True)
    rows = {row["id"]: row for row in json.loads(listed.stdout)["behaviours"]}
    assert rows["shop/orders/are-kept"]["results"]["sim"] == "pass"
    assert rows["shop/orders/have-a-price"]["level"] == "should"


@pytest.mark.parametrize("arguments, words", [
    ({"id": "orders"}, "area/topic/claim"), ({"id": "a/b/c", "level": "always"}, "must, should or may")])
def test_a_wrong_declaration_is_a_value_error(arguments, words):
    with pytest.raises(ValueError, match=words):
        kp.behaviour(**arguments)


LEAKING = """
import kubeproof as kp

@kp.behaviour("shop/login/works")
def test_login(cluster):
    password = open("password").read()
    cluster.create({"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "a"}, "stringData": {"a": password}})
    raise AssertionError(f"cannot log in with {password}: {cluster.get('Secret', 'a')['data']}")
"""


@pytest.mark.parametrize("workers", [[], ["-p", "xdist", "-n", "1"]])
def test_reports_do_not_have_the_values_of_secrets(tmp_path, workers):
    if workers:
        pytest.importorskip("xdist")
    password = os.urandom(9).hex()
    (tmp_path / "password").write_text(password)
    (tmp_path / "test_login.py").write_text(LEAKING)
    subprocess.run([sys.executable, "-m", "pytest", "-p", "no:cacheprovider", *workers], cwd=tmp_path,
                   capture_output=True, timeout=120, check=False)
    written = "".join(path.read_text() for path in (tmp_path / "runs/latest-python").iterdir())
    assert "cannot log in with REDACTED" in written
    assert password not in written and base64.b64encode(password.encode()).decode() not in written
