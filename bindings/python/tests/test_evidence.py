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
        return itertools.cycle([kp.Op("write", 1), kp.Op("read")])

    def invoke(self, store, op):
        return 1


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
            return itertools.cycle([kp.Op("write", 1), kp.Op("read"), kp.Op("cas", [1, 2])])

        def invoke(self, store, op):
            if op.f in (refused, "cas"):
                raise kp.Refused
            return None if refused == "write" else 1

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
            return [kp.Op("read")]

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
        cluster.store.put("failover", "now")

    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}})
    run = cluster.run(workload=kp.workloads.register(), seconds=2, nemesis=[delete_config, unseen])
    assert [what for _, what in run.faults] == ["delete configmaps/a", "nemesis unseen"]
    assert run.check(), run.explain()
    assert "the effect of the commands of the nemesis unseen was not measured" in run.check().line


def test_a_nemesis_that_injects_nothing_gets_no_verdict(cluster):
    def kill_the_primary(cluster, random):
        cluster.sleep(1)
        for pod in cluster.list("pods"):  # there are none
            cluster.faults.kill(pod)

    run = cluster.run(workload=kp.workloads.register(), seconds=3, nemesis=kill_the_primary)
    assert run.check().valid is None and "kill_the_primary injected no fault" in run.explain() and not run.faults


class Waiting(InMemory):
    def client(self, cluster, number):
        self.cluster = cluster
        return number

    def invoke(self, number, op):
        self.cluster.sleep(0.05)
        return 1


@store_only
def test_each_client_needs_a_success(cluster):
    class Unjoined(Waiting):
        def invoke(self, number, op):
            if number:
                raise kp.Refused("not joined yet")
            return super().invoke(number, op)

    verdict = cluster.run(workload=Unjoined(), clients=3, seconds=3).check()
    assert verdict.valid is None and "no operation of clients 1, 2 succeeded (Refused: not joined yet)" in verdict.line


@store_only
@pytest.mark.parametrize("goes_down", [False, True])
def test_a_run_in_which_nothing_succeeds_under_faults_has_a_warning(cluster, goes_down):
    class Fragile(Waiting):
        is_down = False

        def invoke(self, number, op):
            if self.is_down:
                raise kp.Unreachable("down")
            return super().invoke(number, op)

        def final(self, cluster):
            self.is_down = False
            return [kp.Op("read")]

        def outage(self, cluster, random):
            cluster.sleep(1)
            with cluster.faults.record("outage"):
                self.is_down = goes_down
            cluster.sleep(100)

    workload = Fragile()
    run = cluster.run(workload=workload, seconds=2, nemesis=workload.outage)
    assert run.check() and ("no operation succeeded between the first fault" in run.check().line) is goes_down
    assert ("note: no operation succeeded" in run.explain()) is goes_down


@store_only
def test_a_run_that_an_exception_has_ended_keeps_its_history_and_has_no_verdict(cluster, tmp_path):
    class Garbled(Waiting):
        def invoke(self, number, op):
            return super().invoke(number, op) if self.cluster.now < end else int("\x00")

    end = cluster.now + 1
    with pytest.raises(ValueError) as raised:
        cluster.run(workload=Garbled(), seconds=5)
    run = raised.value.kubeproof_run
    run.save(tmp_path)
    assert len(kp.History.read(tmp_path / "history.jsonl")) > 20
    assert "NO VERDICT: the run ended early: ValueError" in (tmp_path / "results.json").read_text()
    assert run.check(require_evidence=False).valid is None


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
