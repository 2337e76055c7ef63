"""Registers in a store stay linearizable while its leader is killed and its network falls apart."""

import pytest

import kubeproof as kp


@pytest.mark.kubeproof(store_only=True, members=5)
def test_register_survives_kill(cluster: kp.Cluster) -> None:
    run = cluster.run(
        clients=10, seconds=20,
        workload=kp.workloads.register(keys=5),
        nemesis=kp.nemesis.mix(kp.nemesis.kill("leader", every=5), kp.nemesis.partition.majority_ring(every=7)),
    )
    assert run.check(kp.linearizable()), run.explain()
