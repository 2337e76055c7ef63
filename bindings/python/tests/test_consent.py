"""On a user's cluster, a test changes no object that it did not create, unless the user allows that."""

# mypy: allow-untyped-decorators

import json
import shutil
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

import kubeproof as kp

EXISTING = """
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db, namespace: shop}, stringData: {a: old}}
---
{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: shop},
 spec: {containers: [{name: c, image: kubeproof/testpod}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: api, namespace: shop},
 spec: {selector: {matchLabels: {app: api}},
        template: {metadata: {labels: {app: api}}, spec: {containers: [{name: c, image: kubeproof/testpod}]}}}}
"""
PREAMBLE = f'''
import contextlib, pathlib
import pytest
import kubeproof as kp

NAMESPACE, SECRET, POD, DEPLOYMENT = """{EXISTING}""".split("---")
CHANGED = SECRET.replace("old", "new")
SHOP = "/api/v1/namespaces/shop"
EVICTION = dict(apiVersion="policy/v1", kind="Eviction", metadata=dict(name="web"))
'''
REFUSED = [
    "cluster.apply(CHANGED)",
    "cluster.replace(CHANGED)",
    "cluster.patch('namespace/shop', {'metadata': {'labels': {'a': 'b'}}})",
    "cluster.patch('deployment/api', {'spec': {'replicas': 0}}, namespace='shop', subresource='scale')",
    "cluster.delete('secret', 'db', 'shop')",
    "cluster.delete('namespace/shop')",
    "cluster.request('DELETE', SHOP + '/secrets')",
    "cluster.request('DELETE', SHOP + '/secrets/db?gracePeriodSeconds=0')",
    "cluster.request('POST', SHOP + '/pods/web/eviction', EVICTION)",
    "cluster.as_user('root', groups=['system:masters']).delete('secret', 'db', 'shop')",
    "with contextlib.suppress(kp.Error): cluster.delete('secret', 'db', 'shop')",
    "with kp.connect() as own: own.delete('secret', 'db', 'shop')",
]
ALLOWED = [
    "assert cluster.apply(NAMESPACE + '---' + SECRET).name == 'db'",
    "cluster.request('DELETE', SHOP + '/secrets/db', {'kind': 'DeleteOptions'}, query={'dryRun': 'All'})",
    "with pytest.raises(kp.Forbidden): cluster.as_user('a', groups=['system:authenticated']).delete('secret/db', None, "
    "'shop')",
    "for each in SECRET, CHANGED: cluster.apply(each.replace('db', 'own'))",
    "cluster.apply(SECRET.replace('db', 'own')); kp.connect().delete('secret', 'own', 'shop')",
    "cluster.patch('serviceaccount/default', {'automountServiceAccountToken': False})",
    "cluster.apply(DEPLOYMENT.replace(': api', ': own')); "
    "cluster.delete('pod', cluster.eventually(lambda: cluster.list('pods', 'shop', labels='app=own'))[0].name, 'shop')",
]


@pytest.fixture(scope="module")
def users() -> Iterator[kp.Cluster]:
    with kp.start(nodes=1, members=1, containers="simulated") as cluster:
        cluster.eventually(lambda: cluster.apply(EXISTING.partition("---")[0]) and cluster.get("sa", "default", "shop"))
        cluster.apply(EXISTING)
        yield cluster


def run_tests(users: kp.Cluster, directory: Path, bodies: list[str], *options: str) -> list[dict[str, Any]]:
    tests = [f"def test_{number:02}(cluster):\n    {body}\n" for number, body in enumerate(bodies)]
    (directory / "test_it.py").write_text("\n".join([PREAMBLE, *tests]))
    subprocess.run([sys.executable, "-m", "pytest", "-q", "--kubeproof-report=out", "--kubeproof-backend=remote",
                    f"--kubeproof-kubeconfig={users.kubeconfig}", *options], cwd=directory, check=False, timeout=300)
    return sorted(json.loads((directory / "out/results.json").read_bytes())["results"], key=lambda each: each["id"])


def state_of(users: kp.Cluster) -> list[object]:
    items = [users.get(each["kind"], each.name, "shop") for each in kp.manifests(EXISTING)]
    return [(each.uid, each.ending, each.at("metadata.labels"), each.get("data"), each.at("metadata.generation"))
            for each in items]


def test_without_consent_only_own_objects_change(users: kp.Cluster, tmp_path: Path) -> None:
    before = state_of(users)
    results = run_tests(users, tmp_path, REFUSED + ALLOWED)
    wrong = {body: result["message"] for body, result in zip(REFUSED + ALLOWED, results, strict=True)
             if (result["outcome"], "did not create" in result["message"])
             != (("inconclusive", True) if body in REFUSED else ("pass", False))}
    assert not wrong
    assert state_of(users) == before


@pytest.mark.skipif(not shutil.which("helm"), reason="not run: helm is not installed")
def test_without_consent_only_own_releases_are_upgraded(users: kp.Cluster, tmp_path: Path) -> None:
    (tmp_path / "chart/templates").mkdir(parents=True)
    (tmp_path / "chart/Chart.yaml").write_text("{apiVersion: v2, name: chart, version: 1.0.0}")
    (tmp_path / "chart/templates/a.yaml").write_text("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}")
    users.helm("install", "chart", tmp_path / "chart", "--namespace=shop")
    # After the installation, `deploy` would need real containers.
    install = "kp.application._install(cluster, pathlib.Path('chart'), {}, None, '', 60)"
    theirs, own = run_tests(users, tmp_path, ["cluster.namespace = 'shop'; cluster.deploy('chart')",
                                              f"cluster.namespace = 'default'; {install}; {install}"])
    assert "would upgrade the release chart" in theirs["message"] and own["outcome"] == "pass", (theirs, own)


def test_with_consent_any_object_changes(users: kp.Cluster, tmp_path: Path) -> None:
    [result] = run_tests(users, tmp_path, ["cluster.apply(CHANGED.replace('new', 'now'))"],
                         "--kubeproof-allow-disruptive")
    assert result["outcome"] == "pass" and users.get("secret", "db", "shop")["data"] == {"a": "bm93"}
