"""`Cluster.has` accepts exactly the names that a cluster of the package can have."""
import re
from pathlib import Path

import pytest

import kubeproof as kp

ROOT = Path(__file__).resolve().parents[3]


def names_in(source: str, pattern: str) -> set[str]:
    """The core has no list of capabilities, because each backend names its own."""
    names = set(re.findall(r'"([^"]+)"', " ".join(re.findall(pattern, (ROOT / source).read_text()))))
    assert names, source
    return names


@pytest.mark.kubeproof(store_only=True, members=1)
def test_a_misspelled_capability_is_refused(sim: kp.Cluster) -> None:
    assert sim.has("store") and not sim.has("apiserver")
    with pytest.raises(ValueError, match="expected one of .*fast-time.*, got 'fast_time'"):
        sim.has("fast_time")


@pytest.mark.kubeproof(nodes=1, members=1)
def test_the_names_are_those_of_the_backends(sim: kp.Cluster) -> None:
    compared, listed = r'capability == ("[^"]+")', r"capabilities = \{(.*?)\}"
    offered = set(filter(sim._held.has, names_in("fixtures/backends/simulated/sim_cluster.cc", compared)))
    offered |= names_in("fixtures/backends/stores/bare_store.cc", compared)
    offered |= names_in("fixtures/control/controlled_cluster.cc", listed)
    offered |= names_in("bindings/python/core/clusters.cc", listed)
    assert set(kp.core.CAPABILITIES) == offered


def test_local_processes_say_that_their_containers_are_simulated() -> None:
    with kp.start(nodes=1, containers="simulated") as cluster:
        assert cluster.has("simulated-runtime")
