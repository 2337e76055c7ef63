"""A run passes only if it has shown something."""
import itertools

import pytest

import kubeproof as kp
from kubeproof.recurring import sides

store_only = pytest.mark.kubeproof(store_only=True)


class InMemory(kp.Workload):
    """It never waits for the cluster, so the simulator runs one call after another."""

    checker = "linearizable:register"

    def operations(self, random, client):
        return (kp.Op("write", number) for number in itertools.count())

    def invoke(self, store, op):
        pass


@store_only
def test_clients_that_never_overlap_get_no_verdict(cluster):
    run = cluster.run(workload=InMemory(), seconds=2)
    assert run.check().valid is None
    assert "never overlapped" in run.explain() and "require_evidence=False" in run.explain()
    assert run.check(require_evidence=False)
    assert cluster.run(workload=InMemory(), seconds=2, clients=1).check()


@store_only
@pytest.mark.parametrize("error, words", [
    (kp.Refused(), "no operation succeeded"),
    (kp.Unreachable("down"), r"the outcome of every write is unknown (down)"),
])
def test_operations_that_never_succeed_get_no_verdict(cluster, error, words):
    class Failing(InMemory):
        def invoke(self, store, op):
            raise error

    run = cluster.run(workload=Failing(), seconds=3, clients=1)
    assert run.check().valid is None and words in run.explain()


@store_only
@pytest.mark.parametrize("refused, valid", [("write", None), ("cas", True)])
def test_each_kind_of_operation_must_succeed(cluster, refused, valid):
    class ReadOnly(InMemory):
        def operations(self, random, client):
            return itertools.cycle([kp.Op("read"), kp.Op(refused, [1, 2])])

        def invoke(self, store, op):
            if op.f == refused:
                raise kp.Refused

    run = cluster.run(workload=ReadOnly(), seconds=5, clients=1)
    assert run.check().valid is valid
    assert ("calls of write succeeded" in run.explain()) is (valid is None)


def test_a_client_that_never_connected_is_the_reason_for_no_verdict(cluster):
    class Lost(InMemory):
        def client(self, cluster, number):
            return cluster.get("pod", "missing")

    verdict = cluster.run(workload=Lost(), seconds=1).check()
    assert verdict.valid is None and "could not connect" in str(verdict) and "overlapped" not in str(verdict)


@store_only
def test_faults_after_the_last_operation_get_no_verdict(cluster):
    class Short(InMemory):
        def operations(self, random, client):
            return [kp.Op("write", 1)]

    class Reading(Short):
        def final(self, cluster):
            return [kp.Op("write", 2)]

    arguments = {"seconds": 10, "clients": 1, "rate": 1000, "nemesis": kp.nemesis.kill(every=3)}
    run = cluster.run(workload=Short(), **arguments)
    assert run.check().valid is None and "after the last operation" in run.explain()
    assert cluster.run(workload=Reading(), **arguments).check()


@store_only
@pytest.mark.parametrize("workload, nemesis, words", [
    (kp.workloads.register(), kp.nemesis.kill(every=100), "the nemesis kill injected no fault"),
    ("register", "kill:leader:every=100s", "the fault kill never took effect"),
])
def test_a_fault_that_never_came_gets_no_verdict(cluster, workload, nemesis, words):
    run = cluster.run(workload=workload, seconds=2, nemesis=nemesis)
    assert run.check().valid is None and words in run.explain()


def test_a_fault_without_a_target_gets_no_verdict(cluster):
    run = cluster.run(workload=kp.workloads.register(), seconds=3,
                      nemesis=kp.nemesis.kill(kp.pods("app=none"), every=1))
    assert run.check().valid is None and "no running pods in default with app=none" in run.explain()


def test_the_changes_of_a_users_nemesis_are_recorded(cluster):
    def delete_config(cluster, random):
        cluster.sleep(1)
        cluster.delete("configmap", "a")
        cluster.sleep(100)

    def unseen(cluster, random):
        cluster.sleep(1.5)

    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}})
    run = cluster.run(workload=kp.workloads.register(), seconds=2, nemesis=[delete_config, unseen])
    assert [what for _, what in run.faults] == ["delete configmaps/a", "nemesis unseen"]
    assert run.check(), run.explain()


class ConfigMapRegister(kp.Workload):
    checker = "linearizable:register"

    def setup(self, cluster):
        cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x"}})

    def client(self, cluster, number):
        return cluster

    def operations(self, random, client):
        for number in itertools.count():
            yield kp.Op("read") if random.random() < 0.5 else kp.Op("write", f"{client}-{number}")

    def invoke(self, cluster, op):
        if op.f == "read":
            return cluster.get("configmap", "x").at("data.value")
        cluster.patch("configmap", "x", {"data": {"value": op.value}})


@pytest.mark.kubeproof(nodes=0, seed=1)
def test_a_write_that_got_a_5xx_may_have_happened(cluster):
    run = cluster.run(workload=ConfigMapRegister(), seconds=8, rate=50, nemesis="reset:all:every=100ms")
    assert {event["type"] for event in run.history if "(50" in event.get("error", "")} == {"info"}
    assert run.check(), run.explain()


@pytest.mark.parametrize("size", range(4, 10))
def test_in_a_majority_ring_everybody_reaches_another_majority(size):
    names = [str(number) for number in range(size)]
    cut = {frozenset((one, other)) for side, peers in sides("majority-ring", names) for one in side for other in peers}
    reached = [frozenset(other for other in names if {one, other} not in cut) for one in names]
    assert all(size / 2 < len(each) < size for each in reached) and len(set(reached)) == size
