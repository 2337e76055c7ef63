"""Updates confirmed.txt, the table of the releases on which each behaviour's test has passed."""

import functools
import re
import sys
from pathlib import Path

import yaml
from harness.repository import ROOT
from tables import Run, outcomes

CONFIRMED = Path(__file__).resolve().with_name("confirmed.txt")
# The behaviours of these areas that run pods are about the kubelet or the proxy.
AREAS_OF_NODES = ("config", "monitoring", "nodes", "pods", "services", "storage")
NEEDS_OF_NODES = {"nodes", "registered-nodes", "joining-node", "static-pods", "device-driver", "storage-driver", "logs",
                  "real-containers"}
# Beside stock components, bundled ones provide these.
BUNDLED_ADD_ONS = {"dns", "ingress", "network-policies", "simulated-runtime"}


def release_of(record: Run) -> str:
    """The release that a run can speak for. A mix with the bundled control plane speaks for none."""
    server = record["server"]
    whole = all(f"kube-{name} " in server for name in ("apiserver", "controller-manager", "scheduler"))
    found = re.search(r"v(1\.\d+\.\d+)", server)
    if not found or record["mutant"] or not (whole or record["backends"] == ["remote"]):
        sys.exit(f"matrix: this is not a run on stock Kubernetes: {server}")
    return found[1]


@functools.cache
def capabilities() -> dict[str, set[str]]:
    """What each behaviour of the catalogue needs."""
    paths = [*ROOT.glob("conformance/catalogue/*.yaml"), *ROOT.glob("conformance/cases/*.yaml")]
    files = [yaml.safe_load(path.read_text(encoding="utf-8")) for path in paths]
    entries = [entry for file in files if isinstance(file, list) for entry in file if "then" in entry]
    return {entry["id"]: {need.partition(">=")[0] for need in entry.get("needs", [])} for entry in entries}


def speaks_for(record: Run, behaviour: str) -> bool:
    """A test that a bundled component has passed says nothing about Kubernetes."""
    if record["backends"] == ["remote"]:
        return True
    needs = capabilities().get(behaviour, set())
    is_about_nodes = behaviour.partition("/")[0] in (*AREAS_OF_NODES, "documented") and bool(needs & NEEDS_OF_NODES)
    return not needs & BUNDLED_ADD_ONS and (not is_about_nodes or "kubelet " in record["server"])


def record_confirmations(records: list[Run], path: Path) -> None:
    """A pass adds the release to a behaviour, and a failure takes it away. Later runs count over earlier ones."""
    lines = path.read_text(encoding="utf-8").splitlines()
    table = {words[0]: set(words[1:]) for words in (line.split() for line in lines if not line.startswith("#"))}
    for record in records:
        release = release_of(record)
        marks: dict[str, set[str]] = {"pass": {release}, "expected-failure": {"!" + release}, "fail": set()}
        for behaviour, outcome in outcomes(record).items():
            if outcome in marks and speaks_for(record, behaviour):
                table[behaviour] = table.get(behaviour, set()) - {release, "!" + release} | marks[outcome]
    rows = [" ".join([behaviour, *sorted(releases, key=lambda word: word.lstrip("!"))])
            for behaviour, releases in sorted(table.items()) if releases]
    path.write_text("\n".join([*(line for line in lines if line.startswith("#")), *rows, ""]), encoding="utf-8")
