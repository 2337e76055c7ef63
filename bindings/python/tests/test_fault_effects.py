"""A fault is evidence only if it can have affected what the test observes."""
import os
import urllib.request

import pytest
from test_injection import deploy, ready

import kubeproof as kp

ONLY_PROBES = "hit only the kubelet's probes"
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="not run: agents need root")


class Served(kp.workloads.Register):
    """A correct register, each of whose calls needs a response from a pod."""

    value = None

    def __init__(self, ask):
        self.ask = ask

    def client(self, cluster, number):
        return cluster

    def read(self, cluster):
        self.ask()
        return self.value

    def write(self, cluster, value):
        self.ask()
        self.value = value


@pytest.mark.kubeproof(nodes=1, members=1)
@pytest.mark.parametrize("fault, fields", [("partition", {}), ("reset", {}), ("delay", {"amount": 0.01}),
                                           ("http-delay", {"port": 80, "amount": 0.01})])
def test_a_fault_that_only_probes_felt_is_no_evidence_for_a_run(sim, fault, fields):
    pod = deploy(sim)[0]
    arguments = {"clients": 1, "seconds": 15, "rate": 2,
                 "nemesis": kp.nemesis.fault(fault, pod, every=8, lasting=6, **fields)}
    verdict = sim.run(workload=Served(lambda: sim.sleep(0.01)), **arguments).check()
    assert verdict.valid is None and ONLY_PROBES in verdict.line

    def ask():
        if sim.http(f"pod/{pod.name}:80", within=1).status != 200:
            raise kp.Unreachable("an error")

    run = sim.run(workload=Served(ask), **arguments)
    assert run.check(), run.explain()


@pytest.mark.kubeproof(nodes=1, members=1)
def test_outside_of_a_run_probes_count_if_the_pod_reacts(sim):
    pod = deploy(sim)[0]
    with pytest.raises(kp.NoEffect, match=ONLY_PROBES), sim.faults.inject("delay", pod, amount=0.01):
        sim.sleep(5)
    with sim.faults.inject("partition", pod):
        sim.eventually(lambda: len(ready(sim)) == 2)
    sim.eventually(lambda: len(ready(sim)) == 3)
    with pytest.raises(kp.NoEffect, match=ONLY_PROBES), sim.faults.inject("partition", pod):
        sim.run(workload=Served(lambda: sim.sleep(0.01)), seconds=6)


@pytest.mark.kubeproof(nodes=1, members=1)
def test_a_part_of_a_larger_fault_is_no_evidence_if_it_hit_only_probes(sim):
    part = sim.faults._prepare("delay", deploy(sim)[0], {"amount": 0.01})
    part.needs_effect = False  # like the partition of lose_node, which needs real containers
    with pytest.raises(kp.NoEffect, match=ONLY_PROBES), sim.faults._holding(part):
        sim.sleep(5)


@pytest.mark.kubeproof(nodes=1, members=1)
@pytest.mark.parametrize("fault, fields, expect, outcome, says", [
    ("delay", {"amount": 0.01}, "self.spec.replicas == 3", "inconclusive", True),
    ("delay", {"amount": 0.01}, "self.status.availableReplicas >= 2", "pass", False),
    ("partition", {}, "self.spec.replicas == 3", "pass", False)])
def test_in_an_experiment_probes_count_if_the_pod_reacts_or_they_are_the_subject(sim, fault, fields, expect, outcome,
                                                                                 says):
    deploy(sim)
    experiment = kp.Experiment("web").probe("steady", "deployment/web", expect=expect)
    result = experiment.fault(fault, kp.pods("app=web", count=1), lasting=6, **fields).run(sim)
    assert result.outcome == outcome and (ONLY_PROBES in result.explain()) is says, result.explain()


@needs_root
@pytest.mark.kubeproof(containers="real", nodes=1, members=1)
def test_agents_distinguish_probes_from_the_traffic_of_other_pods(cluster):
    first, second, third = deploy(cluster)
    url = cluster.url(f"pod/{first.name}:80/")

    def await_probe(pod=first):
        """Every probe of the pod fails under these faults, and the kubelet reports each failure."""
        def failures():
            events = cluster.list("events")
            return sum(event.get("count", 1) for event in events
                       if event["reason"] == "Unhealthy" and event.at("involvedObject.name") == pod.name)

        before = failures()
        cluster.eventually(lambda: failures() > before + 1, within=60)

    # The mechanisms are filter rules, a packet queue and a proxy.
    for fault, fields in ("reset", {}), ("corrupt", {"probability": 1}), ("http-abort", {"port": 80}):
        with pytest.raises(kp.NoEffect, match=f"{ONLY_PROBES}; port_forward and url bypass packet faults"):
            with cluster.faults.inject(fault, first, **fields):
                assert urllib.request.urlopen(url, timeout=30).status == 200
                await_probe()
        with cluster.faults.inject(fault, first, **fields):
            assert cluster.exec(second, "/testpod", "get", f"{first.at('status.podIP')}:80", check=False).returncode

    with pytest.raises(kp.NoEffect, match="lying-sync"), cluster.faults.inject("lying-sync", first):
        pass

    # A user's cluster has the same facts. No other pod has called the third one.
    with kp.connect(cluster.kubeconfig, allow_disruptive=True) as remote:
        said = []
        remote.faults.listener = said.append
        with pytest.raises(kp.NoEffect, match=f"^reset had no effect: it {ONLY_PROBES}; port_forward and url bypass"):
            with remote.port_forward(third, 80), remote.faults.inject("reset", third):
                await_probe(third)
        with remote.faults.inject("reset", first, peers=second):
            assert cluster.exec(second, "/testpod", "get", f"{first.at('status.podIP')}:80", check=False).returncode
        assert said[-1] == f"stop-reset {first.name} with {second.name}"


def test_lying_syncs_of_a_pod_are_no_evidence_even_if_they_hit(sim):
    class Hitting(kp.injection.Injection):
        name = "lying-sync"

        def begin(self):
            return "db-0"

        def end(self):
            return {"felt": True, "needs_power_cut": True}

    with pytest.raises(kp.NoEffect, match="without a power cut"), sim.faults._holding(Hitting()):
        pass


def test_every_way_to_cut_the_power_of_a_pod_asks_for_its_volume(sim):
    words = "power-cut needs the directory of a volume"
    with pytest.raises(ValueError, match=words):
        sim.faults.cut_power("pod/web")
    with pytest.raises(ValueError, match=words), sim.faults.inject("power-cut", "pod/web"):
        pytest.fail("the block must not run")
    with pytest.raises(ValueError, match=words):
        sim.run(workload=kp.workloads.register(), nemesis=kp.nemesis.cut_power(kp.pods("app=web")))
    with pytest.raises(ValueError, match="vanish cannot hit pods"), sim.faults.inject("vanish", "pod/web"):
        pytest.fail("the block must not run")


@pytest.mark.parametrize("start", [lambda: kp.simulate(store_only=True, members=3, seed=5), kp.start_store],
                         ids=["sim", "process"])
def test_a_correct_store_passes_under_clock_skew(start):
    for workload, nemesis, rate in ((kp.workloads.register(keys=2), kp.nemesis.skew_clock(by=3600, every=2), 20),
                                    ("register", "clock-skew:one:every=1s:for=1s", 400)):
        with start() as cluster:
            run = cluster.run(workload=workload, seconds=4, rate=rate, nemesis=nemesis)
        assert run.check(), run.explain()
    with start() as cluster:
        experiment = kp.Experiment("skew", settle=0).probe("the store answers", key="a")
        result = experiment.fault("clock-skew", "all", amount="1h", lasting=2).run(cluster)
        assert result, result.explain()


@pytest.mark.kubeproof(store_only=True)
def test_a_clock_skew_of_an_idle_store_has_no_effect(cluster):
    with pytest.raises(kp.NoEffect), cluster.faults.inject("clock-skew", "all", amount="1h"):
        cluster.sleep(0.5)
    with cluster.faults.inject("clock-skew", "all", amount="1h"):
        cluster.store.put("a", "1")
