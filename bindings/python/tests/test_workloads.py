"""The workloads to subclass, each on a correct and on broken implementations in memory."""
import asyncio
import collections
import contextlib
import copy

import pytest

import kubeproof as kp
from kubeproof import workloads

pytestmark = pytest.mark.kubeproof(store_only=True, members=1)


class InMemory:
    """The client is the cluster, whose simulated waits let the calls of several clients overlap."""

    def __init__(self, bug=""):
        self.bug, self.calls = bug, 0
        self.value, self.items = None, []

    def client(self, cluster, number):
        return cluster

    def sometimes(self, bug):
        self.calls += self.bug == bug
        return self.bug == bug and self.calls % 7 == 0

    def acknowledge(self, cluster):
        cluster.sleep(0.01)
        if self.sometimes("answers are lost"):
            raise kp.Unreachable("no answer")

    def begin_write(self, cluster):
        cluster.sleep(0.01)
        if self.bug == "writes are refused":
            raise kp.Refused
        if self.bug == "writes time out":
            raise kp.Unreachable("no answer")


class PlainRegister(InMemory, workloads.Register):
    def read(self, cluster):
        value = self.value
        cluster.sleep(0.01)
        return {"reads None": None, "reads 0": 0, "reads text": str(value)}.get(self.bug, value)

    def write(self, cluster, value):
        self.begin_write(cluster)
        if not self.sometimes("loses writes"):
            self.value = value
        self.acknowledge(cluster)


class Register(PlainRegister):
    def cas(self, cluster, old, new):
        self.begin_write(cluster)
        if self.value != old or self.bug == "cas always declines":
            return False
        if self.bug == "cas is not atomic":
            cluster.sleep(0.05)
        self.value = new
        self.acknowledge(cluster)
        return None if self.bug == "cas returns nothing" else True


class Counter(InMemory, workloads.Counter):
    def add(self, cluster, amount):
        self.begin_write(cluster)
        before = self.value or 0
        if self.bug == "add is not atomic":
            cluster.sleep(0.05)
        self.value = before + amount * (2 if self.sometimes("adds twice") else 1)
        self.acknowledge(cluster)

    def read(self, cluster):
        return {"reads None": None, "reads 0": 0}.get(self.bug, self.value or 0)


class Set(InMemory, workloads.Set):
    def add(self, cluster, element):
        self.begin_write(cluster)
        if not self.sometimes("loses writes"):
            self.items.append((cluster.now + (1 if self.bug == "lags" else 0), element))
        self.acknowledge(cluster)

    def read(self, cluster):
        if self.bug == "reads fail later" and len(self.items) > 50:
            raise kp.Unreachable("no answer")
        elements = {element for visible, element in self.items if visible <= cluster.now}
        return {"reads None": None, "reads nothing": set(), "reads text": [b"1"]}.get(self.bug, elements)


class Queue(InMemory, workloads.Queue):
    def enqueue(self, cluster, item):
        self.begin_write(cluster)
        if not self.sometimes("loses writes"):
            self.items.append(item)
        self.acknowledge(cluster)

    def dequeue(self, cluster):
        if self.bug == "reads 0":
            return 0
        if self.items and self.bug == "the drain is interrupted" and cluster.now > self.end and self.calls < 2:
            self.calls += 1
            if self.calls == 2:
                raise kp.Refused
        if not self.items:
            return None
        return self.items[0] if self.sometimes("redelivers") or self.bug == "never removes" else self.items.pop(0)

    def final(self, cluster):
        self.end = cluster.now - 1
        return super().final(cluster)

    end = float("inf")


class Lock(InMemory, workloads.Lock):
    def acquire(self, cluster, owner):
        self.begin_write(cluster)
        if self.value and not self.sometimes("expires"):
            if self.bug == "refuses when held":
                raise kp.Refused
            return False
        if self.bug == "acquire is not atomic":
            cluster.sleep(0.05)
        self.value = owner
        self.acknowledge(cluster)
        return True

    def release(self, cluster, owner):
        if self.sometimes("releases time out"):
            raise kp.Unreachable("no answer")
        if self.bug != "never releases" and (self.value == owner or self.bug == "refuses when held"):
            self.value = None
        self.acknowledge(cluster)


class Lists(workloads.ListAppend):
    """Optimistic transactions on snapshots. `validates` names the accesses that must not have been overwritten."""

    def __init__(self, isolation, validates):
        super().__init__(isolation)
        self.validates, self.lists = validates, collections.defaultdict(list)

    def client(self, cluster, number):
        return {"cluster": cluster}

    @contextlib.contextmanager
    def transaction(self, session):
        snapshot = copy.deepcopy(self.lists)
        session.update(view=copy.deepcopy(snapshot), reads=[], appends=[])
        yield
        session["cluster"].sleep(0.05)
        if any(self.lists[key] != snapshot[key] for kind in self.validates for key, _ in session[kind]):
            raise kp.Refused
        for key, value in session["appends"]:
            self.lists[key].append(value)

    def append(self, session, key, value):
        session["appends"].append((key, value))
        session["view"][key].append(value)

    def read(self, session, key):
        session["reads"].append((key, None))
        return session["view"][key] or None


def run_of(cluster, workload, clients=4, **attributes):
    vars(workload).update(attributes)
    return cluster.run(workload=workload, clients=clients, seconds=4, rate=20)


def results(run, f):
    return [event.get("value") for event in run.history if event["type"] == "ok" and event["f"] == f]


@pytest.mark.parametrize("bug", ["", "answers are lost"])
@pytest.mark.parametrize("kind", [PlainRegister, Register, Counter, Set, Queue, Lock])
def test_a_correct_implementation_passes(cluster, kind, bug):
    run = run_of(cluster, kind(bug))
    assert run.check(), run.explain()
    assert any(event["type"] == "info" for event in run.history) == bool(bug)


@pytest.mark.parametrize("kind, bug, words", [
    (PlainRegister, "loses writes", "not linearizable"),
    (Register, "reads None", "read null"),
    (Register, "reads 0", "read 0"),
    (Register, "cas is not atomic", "not linearizable"),
    (Register, "cas always declines", "refused cas"),
    (Counter, "add is not atomic", "but the counter was between"),
    (Counter, "adds twice", "but the counter was between"),
    (Counter, "reads 0", "read 0"),
    (Set, "loses writes", "lost ("),
    (Set, "reads nothing", "lost ("),
    (Queue, "loses writes", "lost ("),
    (Queue, "never removes", "lost ("),
    (Queue, "reads 0", "0 was dequeued, but never enqueued"),
    (Lock, "acquire is not atomic", "acquired the lock (event"),
    (Lock, "expires", "acquired the lock (event"),
])
def test_a_broken_implementation_fails(cluster, kind, bug, words):
    verdict = run_of(cluster, kind(bug)).check()
    assert verdict.valid is False and words in verdict.explanation, verdict


@pytest.mark.parametrize("bug", ["writes are refused", "writes time out"])
@pytest.mark.parametrize("kind", [Register, Counter, Set, Queue, Lock])
def test_there_is_no_verdict_without_a_successful_write(cluster, kind, bug):
    workload = kind(bug)
    run = run_of(cluster, workload)
    assert run.check().valid is None
    verdict = workload.check(run.history)
    assert verdict.valid is None and " succeeded, so the history proves nothing" in verdict.explanation, verdict


@pytest.mark.parametrize("kind, bug, clients, words", [
    (Set, "reads fail later", 4, "no read succeeded after the last add"),
    (Lock, "never releases", 4, "acquired only once"),
    (Lock, "", 1, "no client asked for the lock while another held it"),
])
def test_there_is_no_verdict_if_an_anomaly_could_not_have_shown(cluster, kind, bug, clients, words):
    verdict = run_of(cluster, kind(bug), clients).check()
    assert verdict.valid is None and words in verdict.explanation, verdict


@pytest.mark.parametrize("kind, bug, words", [
    (Register, "reads text", r"Register.read returned '\d+'; expected an int"),
    (Register, "cas returns nothing", "Register.cas returned None; expected True or False"),
    (Counter, "reads None", "Counter.read returned None; expected an int"),
    (Set, "reads None", "Set.read returned None; expected a list"),
    (Set, "reads text", r"Set.read returned \[b'1'\]; expected a list of ints"),
])
def test_a_result_of_the_wrong_type_is_an_error_and_not_an_anomaly(cluster, kind, bug, words):
    with pytest.raises(TypeError, match=words):
        run_of(cluster, kind(bug))


@pytest.mark.parametrize("kind, methods", [
    (workloads.Register, "read.*write"), (workloads.Counter, "add.*read"), (workloads.Set, "add.*read"),
    (workloads.Queue, "dequeue.*enqueue"), (workloads.Lock, "acquire.*release"),
    (workloads.ListAppend, "append.*read.*transaction"),
])
def test_missing_methods_are_named_before_the_run(kind, methods):
    with pytest.raises(TypeError, match=f"Mine.*{methods}"):
        type("Mine", (kind,), {})()


def test_a_register_writes_unique_values_and_may_start_with_any(cluster):
    run = run_of(cluster, Register(), value=-5)
    assert run.check(), run.explain()
    written = results(run, "write") + [swap[1] for swap in results(run, "cas") if swap]
    assert len(set(written)) == len(written) > len(results(run, "write"))


def test_a_set_may_lag_unless_it_is_linearizable(cluster):
    assert run_of(cluster, Set("lags"), settle=1.5).check()
    verdict = run_of(cluster, Set("lags"), settle=1.5, linearizable=True).check()
    assert verdict.valid is False and verdict.details["stale"]["count"] and not verdict.details["lost"]["count"]


def test_a_queue_may_redeliver_unless_it_is_exactly_once(cluster):
    assert run_of(cluster, Queue("redelivers")).check()
    verdict = run_of(cluster, Queue("redelivers"), exactly_once=True).check()
    assert verdict.valid is False and verdict.details["duplicated"]["count"]


def test_an_interrupted_drain_keeps_what_it_has_taken(cluster):
    run = run_of(cluster, Queue("the drain is interrupted"))
    assert [event["type"] for event in run.history if event["f"] == "drain"] == ["invoke", "fail", "invoke", "ok"]
    assert run.check(), run.explain()


@pytest.mark.parametrize("bug", ["releases time out", "refuses when held"])
def test_a_lock_is_released_by_its_holder_until_that_succeeds(cluster, bug):
    verdict = run_of(cluster, Lock(bug)).check()
    assert verdict and verdict.details["acquired"] > 14, verdict


@pytest.mark.parametrize("validates, satisfied, violated, anomaly", [
    (["reads", "appends"], "strict-serializable", None, None),
    (["appends"], "snapshot isolation", "serializable", "G2-item"),
    ([], None, "snapshot-isolation", "G-single-item"),
])
def test_transactions_are_held_to_the_chosen_level(cluster, validates, satisfied, violated, anomaly):
    if satisfied:
        run = run_of(cluster, Lists(satisfied, validates))
        assert run.check(), run.explain()
    if violated:
        verdict = run_of(cluster, Lists(violated, validates)).check()
        assert verdict.valid is False and anomaly in verdict.details["anomalies"], verdict


def test_an_unknown_isolation_level_is_refused_before_the_run():
    with pytest.raises(ValueError, match='unknown consistency level "serialisable"'):
        Lists("serialisable", [])


def test_there_is_no_verdict_if_every_append_aborts(cluster):
    class ReadOnly(Lists):
        def append(self, session, key, value):
            raise kp.Refused

    verdict = run_of(cluster, ReadOnly("serializable", [])).check()
    assert verdict.valid is None and "no transaction with an append succeeded" in verdict.explanation


def test_there_is_no_verdict_if_no_append_is_ever_read(cluster):
    class Blind(Lists):
        def read(self, session, key):
            return []

        def final(self, cluster):  # a final read would find that everything is lost
            return []

    verdict = run_of(cluster, Blind("read-committed", []), steps=1).check()
    assert verdict.valid is None and "no transaction read what another one appended" in verdict.explanation


def test_a_transaction_must_not_suppress_exceptions():
    class Quiet(Lists):
        def transaction(self, session):
            return contextlib.suppress(KeyError)

    with pytest.raises(TypeError, match="Quiet.transaction suppressed an exception"):
        Quiet("serializable", []).invoke({}, kp.Op("txn", [["r", 0, None]]))


def test_the_calls_may_be_coroutines():
    class AsyncRegister(workloads.Register):
        async def read(self, values):
            await asyncio.sleep(0)
            return values[-1]

        async def write(self, values, value):
            values.append(value)

    class AsyncLists(workloads.ListAppend):
        @contextlib.asynccontextmanager
        async def transaction(self, values):
            yield
            values.append("commit")

        async def append(self, values, key, value):
            values.append(value)

        async def read(self, values, key):
            return values

    values = []
    try:
        AsyncRegister().invoke(values, kp.Op("write", 1))
        assert AsyncRegister().invoke(values, kp.Op("read")) == 1
        assert AsyncLists().invoke(values, kp.Op("txn", [["append", 0, 2], ["r", 0, None]]))[1] == ["r", 0, [1, 2]]
        assert values == [1, 2, "commit"]
    finally:
        kp.workload.close_event_loop()
