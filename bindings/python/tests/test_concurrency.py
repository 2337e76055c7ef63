"""Runs on a real cluster: clients with their own libraries work at once, and unknown outcomes stay unknown."""
import asyncio
import itertools
import threading

import pytest

import kubeproof as kp


@pytest.fixture(scope="module")
def real():
    with kp.start_store(members=1) as cluster:
        yield cluster


class Once(kp.Workload):
    """Each client makes one call."""

    checker = "linearizable:cas-register"

    def client(self, cluster, number):
        return number

    def operations(self, random, client):
        yield kp.Op("write", client)


def all_succeeded(history):
    """A history of writes alone shows nothing about a register."""
    return all(event["type"] in ("invoke", "ok") for event in history if event["process"] >= 0)


def run_until_done(cluster, workload, **arguments):
    return cluster.run(workload=workload, seconds=600, rate=100, **arguments)


class RacyRegister(Once):
    """All clients compare before any of them sets."""

    def __init__(self, clients):
        self.value, self.barrier = None, threading.Barrier(clients, timeout=60)

    def operations(self, random, client):
        yield kp.Op("cas", [None, client])

    def invoke(self, client, op):
        matches = self.value == op.value[0]
        self.barrier.wait()
        if not matches:
            raise kp.Refused
        self.value = op.value[1]


def test_blocking_clients_overlap_and_show_a_race(real):
    run = run_until_done(real, RacyRegister(3), clients=3)
    assert [event["type"] for event in run.history] == ["invoke"] * 3 + ["ok"] * 3
    assert run.check().valid is False


def test_asyncio_clients_keep_their_event_loop(real):
    class Asynchronous(Once):
        barrier = threading.Barrier(2, timeout=60)
        closed = []

        async def client(self, cluster, number):
            return asyncio.get_running_loop()

        async def invoke(self, loop, op):
            assert loop is asyncio.get_running_loop()
            await loop.run_in_executor(None, self.barrier.wait)

        async def close(self, loop):
            self.closed.append(loop)

    run = run_until_done(real, Asynchronous(), clients=2)
    assert run.check(all_succeeded), run.explain()
    assert len(set(Asynchronous.closed)) == 2 and all(loop.is_closed() for loop in Asynchronous.closed)
    with kp.simulate(store_only=True) as sim, pytest.raises(kp.Unsupported, match="cannot run asyncio"):
        sim.run(workload=Asynchronous())


def test_the_nemesis_strikes_during_a_blocking_call(real):
    calling, struck = threading.Event(), threading.Event()

    class Waiting(Once):
        def invoke(self, client, op):
            calling.set()
            assert struck.wait(60)

    def failover(cluster, random):
        assert calling.wait(60)
        with cluster.faults.record("failover", "to db-1"):
            pass
        struck.set()
        cluster.sleep(600)

    run = run_until_done(real, Waiting(), clients=1, nemesis=failover)
    events = [(event["f"], event["type"]) for event in run.history]
    assert [event for event in events if event[0] == "write" or event[1] == "info"] == [
        ("write", "invoke"), ("start-failover", "info"), ("stop-failover", "info"), ("write", "ok")]
    assert run.check(all_succeeded), run.explain()


class LibraryError(Exception):
    pass


class Rejected(LibraryError):
    pass


class Failing(Once):
    refused = (Rejected,)

    def __init__(self, error):
        self.error, self.connections = error, itertools.count()

    def client(self, cluster, number):
        return next(self.connections)

    def operations(self, random, client):
        return [kp.Op("write", 1), kp.Op("read")]

    def invoke(self, connection, op):
        if op.f == "write":
            raise self.error
        return connection


@pytest.mark.parametrize("error, outcome, connection", [
    (LibraryError("lost"), "info", 1),
    (TimeoutError(), "info", 1),
    (Rejected(), "fail", 0),
    (kp.ApiError(503, "ServiceUnavailable", "the store cannot be reached"), "info", 0),
    (kp.ApiError(504, "Timeout", "etcdserver: request timed out"), "info", 0),
    (kp.Conflict(409, "Conflict", "the object has been modified"), "fail", 0),
])
def test_an_outcome_is_unknown_unless_the_error_says_otherwise(real, error, outcome, connection):
    run = run_until_done(real, Failing(error), clients=1)
    assert run.check(lambda history: history[1]["type"] == outcome and history[3]["value"] == connection,
                     require_evidence=False)


@pytest.mark.parametrize("error", [KeyError("x"), TypeError(), AssertionError(), kp.Unsupported("no")])
def test_a_mistake_in_the_test_ends_the_run(real, error):
    with pytest.raises(type(error)):
        run_until_done(real, Failing(error), clients=2)


def test_a_client_that_cannot_connect_tries_again(real):
    class Late(Once):
        attempts = itertools.count()

        def client(self, cluster, number):
            if next(self.attempts) < 3:
                raise ConnectionRefusedError("not yet")

        def invoke(self, client, op):
            pass

    run = run_until_done(real, Late(), clients=1)
    assert run.check(all_succeeded) and "could not connect: ConnectionRefusedError: not yet" in run.explain()


def test_any_thread_can_use_a_real_cluster_while_another_waits(real):
    with real.store.watch("wanted") as watch:
        seen = []
        waiter = threading.Thread(target=lambda: seen.append(watch.next(within=60).kv.value))
        waiter.start()
        writers = [threading.Thread(target=real.store.put, args=[f"key-{number}", "1"]) for number in range(20)]
        for writer in writers:
            writer.start()
        for writer in writers:
            writer.join()
        real.store.put("wanted", "it")
        waiter.join()
    assert seen == ["it"] and len(real.store.list("key-")) == 20


def test_a_nemesis_that_outlives_its_run_injects_nothing(real, monkeypatch):
    monkeypatch.setattr(kp.runner, "_PATIENCE", 0.1)
    run_is_over, nemesis_is_over = threading.Event(), threading.Event()

    def blocked(cluster, random):
        run_is_over.wait(60)
        try:
            cluster.faults.pause("store-0")
        finally:
            nemesis_is_over.set()

    run = real.run(workload=kp.workloads.register(), seconds=0.1, nemesis=blocked)
    run_is_over.set()
    assert run.check().valid is None
    assert nemesis_is_over.wait(60) and real.faults.running("store-0")


def test_an_operation_that_waits_beyond_the_end_of_the_run_completes(real):
    class Waiting(Once):
        def invoke(self, client, op):
            real.sleep(1.5)

    run = real.run(Waiting(), clients=2, seconds=1, rate=1000)
    assert [event["type"] for event in run.history] == ["invoke", "invoke", "ok", "ok"]
    run.assert_valid(all_succeeded)
