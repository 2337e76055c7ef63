"""A lock in etcd that its owner loses when he falls silent."""

import pytest

import kubeproof as kp
from kubeproof import etcd


def take(store: kp.Store, owner: str) -> bool:
    lease = store.lease(ttl=5)
    return store.transaction([etcd.version("lock") == 0], [etcd.put("lock", owner, lease)]).succeeded


@pytest.mark.kubeproof(store_only=True, members=3)
def test_a_silent_owner_loses_the_lock(cluster: kp.Cluster) -> None:
    assert take(cluster.store, "ann")
    assert not take(cluster.store, "bob")
    cluster.sleep(10)  # costs nothing: the time is simulated
    assert take(cluster.store, "bob")
