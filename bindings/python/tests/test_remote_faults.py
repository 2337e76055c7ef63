"""Faults on a cluster that is known only by its kubeconfig."""
import pytest

import kubeproof as kp


@pytest.fixture(scope="module")
def remote():
    with kp.start(nodes=1) as local, kp.connect(local.kubeconfig, allow_disruptive=True) as cluster:
        yield cluster


def is_cordoned(cluster):
    return bool(cluster.get("node", "node-1").at("spec.unschedulable"))


def test_a_fault_lasts_as_long_as_its_block(remote):
    with remote.faults.inject("cordon"):
        assert is_cordoned(remote)
    assert not is_cordoned(remote)
    with pytest.raises(KeyError), remote.faults.inject("cordon"):
        raise KeyError
    assert not is_cordoned(remote)


def test_a_fault_without_evidence_is_an_error(remote):
    with pytest.raises(kp.Error, match="no fault had an effect"), remote.faults.inject("drain"):
        pass
    with pytest.raises(kp.Error, match="while it was held"), remote.faults.inject("cordon", limit=0.1):
        remote.eventually(lambda: not remote.list("configmaps", labels="chaos.kubeproof/journal"))
    with pytest.raises(kp.Error, match="agent"):
        remote.faults.pause("kubelet-node-1")
