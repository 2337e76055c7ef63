"""What is late is not lost, and an operation may time out."""
import threading

import pytest

import kubeproof as kp

WORKER = """{apiVersion: apps/v1, kind: Deployment, metadata: {name: worker}, spec: {selector: {matchLabels: {app: w}},
  template: {metadata: {labels: {app: w}}, spec: {containers: [{name: c, image: kubeproof/testpod}]}}}}"""

SLOW_TO_START = {"name": "c", "image": "kubeproof/testpod", "args": ["http", "--port=80"],
                 "readinessProbe": {"tcpSocket": {"port": 80}, "initialDelaySeconds": 10, "periodSeconds": 1}}

pytestmark = pytest.mark.kubeproof(nodes=1, members=1)


class Backlog:
    """Each value becomes visible `lag(value)` seconds after it was acknowledged."""

    def __init__(self, lag):
        self.lag, self.due = lag, []

    def client(self, cluster, number):
        return cluster

    def add(self, cluster, value):
        cluster.sleep(0.05)
        self.due.append((value, cluster.now + self.lag(len(self.due))))

    def done(self, cluster):
        return [value for value, due in self.due if due <= cluster.now]


class Set(Backlog, kp.workloads.Set):
    read = Backlog.done


class Counter(Backlog, kp.workloads.Counter):
    linearizable = False

    def read(self, cluster):
        return sum(self.done(cluster))


class Queue(Backlog, kp.workloads.Queue):
    enqueue = Backlog.add

    def dequeue(self, cluster):
        self.taken = getattr(self, "taken", set())
        value = next((value for value in self.done(cluster) if value not in self.taken), None)
        self.taken.add(value)
        return value


def run_of(cluster, workload, **arguments):
    worker = cluster.deploy(WORKER)["deployment/worker"]
    return cluster.run(workload, nemesis=kp.nemesis.kill(worker, every=3), **{"clients": 3, "seconds": 8, **arguments})


@pytest.mark.parametrize("kind", [Set, Queue, Counter])
def test_a_redelivery_after_a_minute_is_no_loss(sim, kind):
    run = run_of(sim, kind(lambda number: 70 if number == 20 else 0))
    assert run.check() and 55 < run.recovery < 75, run.explain()
    assert "arrived late" in run.explain() and "stale" not in run.explain()


@pytest.mark.parametrize("kind", [Set, Queue, Counter])
def test_what_never_arrives_is_lost(sim, kind):
    run = run_of(sim, kind(lambda number: 1e9 if number == 20 else 0))
    assert run.check().valid is False and run.recovery is None and "raise `patience`" in run.explain()


@pytest.mark.parametrize("patience, valid", [(30, False), (300, True)])
def test_the_patience_can_be_chosen(sim, patience, valid):
    assert run_of(sim, Set(lambda number: 200 if number == 20 else 0), patience=patience).check().valid is valid


def test_a_duplicate_fails_even_while_the_backlog_shrinks(sim):
    class Twice(Set):
        def read(self, cluster):
            return self.done(cluster) + self.done(cluster)[:1]

    run_of(sim, Twice(lambda number: 50 * number), clients=2, rate=4).assert_invalid("duplicated")


def test_a_backlog_that_still_shrinks_gives_no_verdict(sim):
    run = run_of(sim, Set(lambda number: 50 * number), clients=2, rate=4)
    with pytest.raises(kp.NoVerdict, match="still shrinking"):
        run.assert_valid()


@pytest.mark.parametrize("patience, valid", [(None, False), (60, True)])
def test_a_check_of_your_own_is_repeated_on_request(sim, patience, valid):
    class Own(Backlog, kp.Workload):
        def operations(self, random, client):
            return [kp.Op("put", 1)] * 20

        def invoke(self, cluster, op):
            return self.add(cluster, 1) if op.f == "put" else len(self.done(cluster))

        def final(self, cluster):
            return [kp.Op("read")]

        def check(self, history):
            return history[-1]["value"] == 60

    assert run_of(sim, Own(lambda number: 30), patience=patience).check().valid is valid


def test_kills_do_not_wait_for_the_back_off_and_end_when_the_pod_is_back(sim):
    class Jobs(Set):
        def read(self, cluster):
            self.seen = self.done(cluster) if cluster.list("pods")[0].condition("Ready") == "True" else self.seen
            return self.seen

    run = run_of(sim, Jobs(lambda number: 0), seconds=30)
    verbs = [fault.split()[0] for _, fault in run.faults]
    assert run.check() and verbs == ["start-kill", "stop-kill"] * (len(verbs) // 2) and len(verbs) >= 12, run.explain()


def test_the_kills_inside_of_operations_are_counted(sim):
    assert "0 of" not in run_of(sim, Set(lambda number: 2)).explain()

    class Early(Set):
        def operations(self, random, client):
            return [kp.Op("add", client)]

    verdict = run_of(sim, Early(lambda number: 0), rate=100).check()
    assert verdict and "no kill is known to have come during an operation" in str(verdict)


def test_a_search_delays_each_victim_before_it_is_killed(sim):
    worker = sim.deploy(WORKER)["deployment/worker"]
    sim.scale("deployment/worker", 3)
    sim.rollout("deployment/worker")
    run = sim.run(Set(lambda number: 0), seconds=20, nemesis=kp.nemesis.kill(worker, search=True))
    starts = [fault.split()[:2] for _, fault in run.faults if fault.startswith("start-")]
    assert run.check() and len(starts) >= 4, run.explain()
    assert all(delay == ["start-delay", kill[1]] for delay, kill in zip(starts[::2], starts[1::2]))


@pytest.mark.kubeproof(api_faults=True)
@pytest.mark.parametrize("fault", ["delete-pods", "restart-workload"])
def test_a_search_delays_the_pods_and_the_endpoints_during_each_termination(sim, fault):
    worker = sim.deploy(WORKER)["deployment/worker"]
    run = sim.run(Set(lambda number: 0), seconds=20, nemesis=kp.nemesis.fault(fault, worker, search=True))
    verbs = [each.split()[0] for _, each in run.faults]
    assert run.check() and verbs[:3] == ["start-delay", "start-slow-watch", fault], run.explain()
    with pytest.raises(TypeError, match="search needs"):
        kp.nemesis.fault("loss", worker, search=True)


def test_the_patience_does_not_run_out_while_a_pod_is_down(sim):
    class Jobs(Set):
        def final(self, cluster):
            self.due.append((self.due.pop()[0], cluster.now + 11))
            cluster.patch("deployment", "worker", {"spec": {"strategy": {"type": "Recreate", "rollingUpdate": None},
                                                            "template": {"spec": {"containers": [SLOW_TO_START]}}}})
            return super().final(cluster)

    run = run_of(sim, Jobs(lambda number: 0), patience=5)
    assert run.check() and "arrived late" in run.explain(), run.explain()


def test_nothing_is_lost_without_a_final_read(sim):
    class Unreadable(Set):
        is_over = False

        def final(self, cluster):
            self.is_over = True
            return super().final(cluster)

        def read(self, cluster):
            if self.is_over:
                raise kp.Unreachable("the pool is exhausted")
            return self.done(cluster)

    verdict = run_of(sim, Unreadable(lambda number: 1)).check()
    assert verdict.valid is None and "nothing shows a loss" in verdict.line, verdict


@pytest.mark.parametrize("outage, valid", [(60, True), (1e9, False)])
def test_writes_have_to_work_again_after_the_faults(sim, outage, valid):
    class Locked(Set):
        def add(self, cluster, value):
            self.start = getattr(self, "start", cluster.now)
            if 2 < cluster.now - self.start < outage:
                cluster.sleep(0.05)
                raise kp.Unreachable("the registry is locked")
            super().add(cluster, value)

    run = run_of(sim, Locked(lambda number: 0))
    assert run.check().valid is valid, run.explain()
    assert ("add still fails" in run.explain()) is not valid


def test_writes_that_hang_fail_the_run_even_if_few_fit_into_the_patience(sim):
    class Hanging(Set):
        def add(self, cluster, value):
            self.start = getattr(self, "start", cluster.now)
            cluster.sleep(1000 * (cluster.now - self.start > 2))
            super().add(cluster, value)

    run = run_of(sim, Hanging(lambda number: 0), timeout=5, patience=8)
    assert run.check().valid is False and "add still fails" in run.explain(), run.explain()


@pytest.mark.kubeproof(api_faults=True)
def test_a_search_whose_delays_cannot_begin_has_no_verdict(sim, monkeypatch):
    def prepare(fault, *arguments, **options):
        if fault == "slow-watch":
            raise kp.Unreachable("the API server is down")
        return original(fault, *arguments, **options)

    worker, original = sim.deploy(WORKER)["deployment/worker"], sim.faults._prepare
    monkeypatch.setattr(sim.faults, "_prepare", prepare)
    run = sim.run(Set(lambda number: 0), seconds=20, nemesis=kp.nemesis.fault("delete-pods", worker, search=True))
    assert run.check().valid is None, run.explain()


def test_a_duplicate_counts_once_however_often_it_is_read(sim):
    class Twice(Set):
        def read(self, cluster):
            return self.done(cluster) + self.done(cluster)[:2]

    verdict = sim.run(Twice(lambda number: 0), seconds=3).check()
    assert verdict.valid is False and verdict.details["duplicated"]["count"] == 2


def test_a_simulated_operation_times_out(sim):
    class Stuck(Set):
        def add(self, cluster, value):
            cluster.sleep(1000 * (value == 5))
            super().add(cluster, value)

    run = sim.run(Stuck(lambda number: 0), seconds=5, timeout=2)
    assert run.check() and "1 info" in str(run) and "timeout of 2 s" in str(run) and sim.now < 20, run.explain()


def test_a_blocked_client_is_replaced():
    release, closed = threading.Event(), threading.Event()

    class Blocked(kp.workloads.Set):
        members, blocked = [], None

        def client(self, cluster, number):
            return [threading.get_ident()]

        def add(self, client, value):
            assert client == [threading.get_ident()] and client is not self.blocked
            if value == 3:
                self.blocked = client
                release.wait()
            else:
                self.members.append(value)

        def read(self, client):
            return self.members

        def close(self, client):
            if client is self.blocked:
                closed.set()

        def operations(self, random, client):
            return [kp.Op("add", value) for value in range(6)]

    with kp.start_store(members=1) as cluster:
        run = cluster.run(Blocked(), clients=1, seconds=3, rate=100, timeout=1)
    assert run.check() and Blocked.members == [0, 1, 2, 4, 5] and not closed.is_set(), run.explain()
    release.set()
    assert closed.wait(60)
