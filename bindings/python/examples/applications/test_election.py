"""A leader that is cut off from the API server must step down before its Lease expires, or there are two leaders."""

import re
import sys
from pathlib import Path

import pytest

import kubeproof as kp

CANDIDATE = [sys.executable, str(Path(__file__).parent / "election/candidate.py")]


@pytest.mark.kubeproof(backend="process", nodes=1, members=1)
@pytest.mark.parametrize("flags", [[], ["--never-step-down"]], ids=["sound", "split-brain"])
@pytest.mark.usefixtures("kubernetes")
def test_there_is_one_leader_at_a_time(cluster: kp.Cluster, flags: list[str]) -> None:
    old = cluster.program([*CANDIDATE, "old", cluster.namespace, *flags])
    cluster.eventually(lambda: "leader at" in old.logs(), within=60)
    with cluster.faults.inject("partition", old):
        new = cluster.program([*CANDIDATE, "new", cluster.namespace, *flags])
        takeover = float(cluster.eventually(lambda: re.findall(r"leader at (.+)\n", new.logs()), within=60)[0])
        cluster.eventually(lambda: float(re.findall(r" at (.+)\n", old.logs())[-1]) > takeover)
        assert cluster.get("lease", "leader").at("spec.holderIdentity") == "new"
        last_led = float(re.findall(r"leader at (.+)\n", old.logs())[-1])
    assert (last_led > takeover) is bool(flags), f"the old leader led until {last_led}, the new one from {takeover}"
