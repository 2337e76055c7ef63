"""Chaos experiments that a test builds, and runs on its own cluster."""

from __future__ import annotations

import copy
import json
import time
from contextlib import ExitStack, closing
from pathlib import Path
from typing import TYPE_CHECKING, Any, Optional, Union

import _kubeproof

from .assertions import note_truth_test, place_of_caller
from .claim import Decision
from .errors import Error, NoVerdict
from .fault_fields import experiment_fields, experiment_source, fault_entry, traffic_entry
from .finding import Finding, finding_of
from .kube import Manifest, manifests
from .pending import defer, withdraw
from .program import ApiProxy
from .remote_faults import RemoteFaults
from .targets import Target, _reference
from .unasserted import Results

if TYPE_CHECKING:
    from .cluster import Cluster


class ExperimentResult:
    """The result of `Experiment.run`. It is true in a condition only if the experiment passed.

    In pytest, an outcome other than a pass becomes that of the test, unless an `assert` statement uses the result's
    truth or its `outcome`.

    Attributes:
        message: the cause of an outcome other than "pass".
        findings: the `Finding` of each failure.
        line: one line that begins with PASS, FAIL or NO VERDICT, and says what was shown.

    Backends: sim, process, remote
    """

    def __init__(self, record: dict[str, Any]):
        self._record = record
        self._result = record["results"][0]
        self._decision = Decision.of(record["verdict"])
        self._results = Results("experiment", 'assert that its `outcome` is "fail"')
        self.findings = [finding_of(each) for each in record.get("findings", ())]
        if self._decision.valid is False:
            covered = set(map(str, self.findings))
            self.findings += [Finding("experiment-failed", message=reason) for reason in self._decision.reasons
                              if reason not in covered]
        self.message: str = self._result["message"] or ("" if self else "; ".join(self._decision.reasons))
        self.line: str = self._decision.line
        self._results.add(self._decision.valid, f"{self.line}\n{self.explain()}", self.findings)

    @property
    def outcome(self) -> str:
        """One of "pass", "fail", and "inconclusive" if the run has shown nothing."""
        self._results.note_use(self._decision.valid, "outcome")
        return self._decision.outcome

    def __bool__(self) -> bool:
        self._results.note_use(self._decision.valid)
        note_truth_test(self.findings if self._decision.valid is False else ())
        return self._decision.valid is True

    def explain(self) -> str:
        """Returns the outcome, its cause and the steps of the run."""
        steps = "".join(f"\n  {step['at_ms'] / 1000:7.2f} s  {step['text']}" for step in self._result["steps"])
        return f"{self.outcome}{self.message and ': ' + self.message}{steps}"

    def save(self, directory: Union[str, Path]) -> Path:
        """Writes the reports of `kubeproof chaos run` into a directory, and returns the path of report.html."""
        return Path(_kubeproof.write_run(str(directory), json.dumps(self._record)), "report.html")


class Experiment:
    """A steady state and the faults to inject, as in the files of `kubeproof chaos run`.

    >>> experiment = kp.Experiment("web-survives-pod-loss", recover_within=30)
    >>> experiment.probe("two pods are available", "deployment/web", expect="self.status.availableReplicas >= 2")
    >>> experiment.fault("delete-pods", kp.pods("app=web", count=1), at=1)
    >>> result = experiment.run(cluster)
    >>> assert result, result.explain()

    Args:
        objects: are created before the experiment begins.
        spec: further keys of the file's `spec`, with `recover_within=30` for `recoverWithin: 30s`.

    Backends: sim, process, remote
    """

    def __init__(self, name: str, *, objects: Optional[Manifest] = None, **spec: Any):
        self._source = experiment_source(name, experiment_fields(spec))
        if objects is not None:
            self._source["spec"]["objects"] = manifests(objects)
        self._probes: list[tuple[Optional[str], dict[str, Any]]] = []
        self._faults: list[tuple[str, Optional[Target], dict[str, Any]]] = []

    @classmethod
    def load(cls, source: Union[str, Path]) -> Experiment:
        """Reads an experiment from a file, or by its name from `kubeproof chaos library`."""
        from_library = "" if isinstance(source, Path) else _kubeproof.library_experiment(source)
        documents = _kubeproof.parse_yaml(from_library or Path(source).read_bytes(), str(source))
        if len(documents) != 1:
            raise ValueError(f"{source}: expected one experiment, found {len(documents)} documents")
        _kubeproof.validate_experiment(documents[0])
        experiment = cls("")
        experiment._source = documents[0]
        return experiment

    def probe(self, name: str, target: Optional[str] = None, **fields: Any) -> Experiment:
        """Adds a probe to the steady state. `target` is an object such as "deployment/web".

        The fields are those of the file, such as `expect`, `path`, `http` and `may_fail_for`.
        """
        self._probes.append((target, {"name": name, **experiment_fields(fields)}))
        return self

    def traffic(self, name: str, service: Optional[str] = None, **fields: Any) -> Experiment:
        """Adds traffic from a pod, with the arguments of `cluster.pod_traffic`. A probe sets its objective.

        >>> experiment.traffic("checkout", "service/api", http={"method": "POST", "path": "/orders"}, rate=200)
        >>> experiment.probe("orders succeed", traffic="checkout", success_rate=">= 99.5%", p99=0.3)

        Backends: remote
        """
        self._source["spec"].setdefault("traffic", []).append(traffic_entry(name, service, fields))
        return self

    def fault(self, fault: str, target: Optional[Target] = None, **fields: Any) -> Experiment:
        """Adds a fault, with the arguments of `faults.inject`, `at` for its start and `lasting` for its duration."""
        self._faults.append((fault, target, fields))
        place = place_of_caller()

        def refuse() -> None:
            raise NoVerdict(f"the fault {fault} at {place} was never injected, because its experiment did not run")

        defer(self, refuse)
        return self

    def source(self, cluster: Cluster) -> dict[str, Any]:
        """Returns the experiment in the form of its file, for the namespace of this cluster."""
        withdraw(self)
        source = copy.deepcopy(self._source)
        spec = source["spec"]
        if spec.get("namespace", ".context") == ".context":
            spec["namespace"] = cluster.namespace
        for target, probe in self._probes:
            spec.setdefault("steadyState", []).append(
                {**probe, "object": _reference(cluster, target)} if target else probe)
        for fault, hit, fields in self._faults:
            spec.setdefault("faults", []).append(fault_entry(cluster, fault, hit, fields))
        return source

    def run(self, cluster: Cluster, *, seed: Optional[int] = None) -> ExperimentResult:
        """Runs the experiment on this cluster, whatever its key `cluster` says.

        Its objects are deleted afterwards on your own cluster, and stay on a simulated or local one.
        """
        source = self.source(cluster)
        if not source["spec"].get("faults"):
            raise ValueError("the experiment has no faults")
        seed = cluster._seed if seed is None else seed
        started = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        if isinstance(cluster.faults, RemoteFaults):
            results = _run_on_user_cluster(source, seed, cluster.faults)
        else:
            results = _run_on_held_cluster(source, seed, cluster)
        tool = f"kubeproof {_kubeproof.version}, Python"
        return ExperimentResult({**json.loads(results), "started": started, "tool": tool})


def _run_on_user_cluster(source: dict[str, Any], seed: int, faults: RemoteFaults) -> str:
    try:
        return _kubeproof.run_experiment(source, seed, *faults._access())
    except (Error, ValueError) as error:  # pytest would skip the test for an Unsupported
        raise Error(str(error)) from None


def _run_on_held_cluster(source: dict[str, Any], seed: int, cluster: Cluster) -> str:
    faults = cluster.faults
    faults._refuse_held_process_faults("an experiment")
    needs_agents, api_clients = cluster._held.experiment_needs(source)
    with faults._naming_backends(""), ExitStack() as stack:
        kubeconfig = str(cluster._kubeconfig or "")
        for_programs = kubeconfig
        if source["spec"].get("programs") and kubeconfig:
            for_programs = str(stack.enter_context(closing(ApiProxy(cluster, "programs"))).kubeconfig)
        elif "load" not in source["spec"]:
            for client in api_clients:
                faults._check_api_client(client)
        if needs_agents:
            faults._start_agents()
        return cluster._held.play_experiment(source, seed, kubeconfig, for_programs)
