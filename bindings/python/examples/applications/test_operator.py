"""An operator on kopf creates one ConfigMap for each Note under API faults, if its handler is idempotent."""

import sys
from pathlib import Path

import pytest

import kubeproof as kp

NOTES = Path(__file__).parent / "notes"


@pytest.mark.kubeproof(backend="process", nodes=1, members=1)
@pytest.mark.parametrize("naming, fault, duplicates", [
    ("name", "lost-answer", False), ("name", "throttle", False), ("name", "server-error", False),
    ("generateName", "lost-answer", True)])
@pytest.mark.usefixtures("kopf")
def test_one_configmap_for_each_note(cluster: kp.Cluster, naming: str, fault: str, duplicates: bool) -> None:
    cluster.apply(NOTES / "crd.yaml")
    cluster.wait_for("crd", "notes.example.com", "Established")
    operator = cluster.program([sys.executable, "-m", "kopf", "run", "--standalone", "--namespace", cluster.namespace,
                                str(NOTES / "notes_operator.py")], env={"NAMING": naming})
    with cluster.faults.inject(fault, operator, resource="configmaps", probability=1):
        cluster.apply(NOTES / "note.yaml")
        cluster.eventually(lambda: "ApiException" in operator.logs(), within=60)
    cluster.eventually(lambda: str(cluster.get("note", "first").at("status.create_configmap.phase")) == "Done")
    operator.wait_converged(within=30)
    configmaps = cluster.list("configmaps", labels="note=first").names
    assert len(configmaps) > 1 if duplicates else configmaps == ["note-first"]
