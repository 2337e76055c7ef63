"""A Jepsen test of your own application: kv/server.py is linearizable, unless its lock is broken."""
from pathlib import Path

import pytest

import kubeproof as kp

requests = pytest.importorskip("requests", reason="not run: the module requests is not installed")


class Kv(kp.workloads.Register):
    def client(self, cluster: kp.Cluster, number: int) -> str: return cluster.url(f"pod/kv-{number % 3}:8080/x")
    def read(self, url: str) -> object: return requests.get(url, timeout=1).json()
    def write(self, url: str, value: int) -> None: requests.put(url, json=value, timeout=1).raise_for_status()
    def cas(self, url: str, old: int, new: int) -> object: return requests.post(url, json=[old, new], timeout=1).json()


@pytest.mark.kubeproof(containers="real", nodes=3, members=1)
@pytest.mark.parametrize("racy", [False, True], ids=["sound", "racy"])
def test_kv_is_linearizable(cluster: kp.Cluster, kv_image: Path, racy: bool) -> None:
    cluster.load_image(kv_image)
    cluster.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kv"}, "data": {"RACY": str(racy)}})
    cluster.apply(Path(__file__).parent / "kv")
    cluster.rollout("statefulset/kv")
    pods = kp.pods("app=kv")
    run = cluster.run(workload=Kv(), clients=6, seconds=25, rate=20,
                      nemesis=[kp.nemesis.kill(pods, every=9), kp.nemesis.partition.halves(pods, every=3)])
    assert run.check().valid is (not racy), run.explain()
