"""kubectl and the official Python client work on the same cluster as the test."""

import shutil

import pytest

import kubeproof as kp

kubernetes = pytest.importorskip("kubernetes", reason="not run: the package kubernetes is not installed")


@pytest.mark.skipif(not shutil.which("kubectl"), reason="not run: kubectl is not installed")
@pytest.mark.kubeproof(containers="real", nodes=1, members=1)
def test_other_clients_see_the_same_objects(cluster: kp.Cluster) -> None:
    cluster.kubectl("create", "configmap", "settings", "--from-literal=mode=fast")

    api = kubernetes.client.CoreV1Api(kubernetes.config.new_client_from_config(str(cluster.kubeconfig)))
    assert api.read_namespaced_config_map("settings", cluster.namespace).data == {"mode": "fast"}
    assert cluster.get("configmap", "settings")["data"] == {"mode": "fast"}
