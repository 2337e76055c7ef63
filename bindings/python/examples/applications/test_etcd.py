"""etcd stays linearizable while its members are killed and cut off, unless reads are serializable."""

import base64
from pathlib import Path
from typing import Any, Optional

import pytest

import kubeproof as kp

requests = pytest.importorskip("requests", reason="not run: the module requests is not installed")


def encode(value: object) -> str:
    return base64.b64encode(str(value).encode()).decode()


def call(url: str, method: str, **fields: Any) -> Any:
    answer = requests.post(f"{url}/{method}", json=fields, timeout=1)
    answer.raise_for_status()
    return answer.json()


KEY = encode("x")


class Etcd(kp.workloads.Register):
    """Each client stays with one member, and uses etcd's JSON gateway."""

    def __init__(self, serializable: bool):
        self.serializable = serializable

    def client(self, cluster: kp.Cluster, number: int) -> str:
        return cluster.url(f"pod/etcd-{number % 3}:2379/v3/kv")

    def read(self, url: str) -> Optional[int]:
        found = call(url, "range", key=KEY, serializable=self.serializable).get("kvs")
        return int(base64.b64decode(found[0]["value"])) if found else None

    def write(self, url: str, value: int) -> None:
        call(url, "put", key=KEY, value=encode(value))

    def cas(self, url: str, old: int, new: int) -> bool:
        answer = call(url, "txn", compare=[{"key": KEY, "target": "VALUE", "value": encode(old)}],
                      success=[{"requestPut": {"key": KEY, "value": encode(new)}}])
        return bool(answer.get("succeeded"))


def run_under_faults(cluster: kp.Cluster, image: Path, workload: Etcd) -> kp.Run:
    cluster.load_image(image)
    cluster.apply(Path(__file__).parent / "etcd")
    cluster.rollout("statefulset/etcd")
    pods = kp.pods("app=etcd")
    nemesis = [kp.nemesis.partition.isolate(pods, every=4, lasting=3), kp.nemesis.kill(pods, every=7)]
    return cluster.run(workload=workload, clients=6, rate=10, seconds=20, nemesis=nemesis)


@pytest.mark.kubeproof(containers="real", nodes=3, members=1)
def test_etcd_is_linearizable(cluster: kp.Cluster, etcd_image: Path) -> None:
    run = run_under_faults(cluster, etcd_image, Etcd(serializable=False))
    assert run.check(), run.explain()


@pytest.mark.kubeproof(containers="real", nodes=3, members=1)
def test_serializable_reads_are_stale(cluster: kp.Cluster, etcd_image: Path) -> None:
    run = run_under_faults(cluster, etcd_image, Etcd(serializable=True))
    assert run.check().valid is False, run.explain()
    print(run.explain())
    updates = [event for event in run.history if event["f"] != "read"]
    assert kp.check(updates, model="register"), "only the reads should be at fault"
