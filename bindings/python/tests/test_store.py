import pytest

import kubeproof as kp
from kubeproof import etcd

pytestmark = pytest.mark.kubeproof(store_only=True)


def test_keys_have_versions_and_a_past(cluster):
    store = cluster.store
    first = store.put("a", "1")
    second = store.put("a", "2")
    assert store.get("a") == etcd.KeyValue("a", "2", first, second, 2, 0)
    assert store.get("a", revision=first).value == "1"
    assert store.get("b") is None
    assert [kv.key for kv in store.list("a")] == ["a"]
    assert (store.delete("a"), store.delete("a")) == (1, 0)
    store.compact(second)
    with pytest.raises(kp.StoreError, match="compacted") as error:
        store.get("a", revision=first)
    assert error.value.code == "OUT_OF_RANGE" and not error.value.maybe_done


def test_bytes_are_stored_as_they_are(cluster):
    cluster.store.put(b"\xff/a", b"x\x00\xfe")
    assert cluster.store.get("\udcff/a").value.encode(errors="surrogateescape") == b"x\x00\xfe"
    assert [kv.key for kv in cluster.store.list(b"\xff/")] == ["\udcff/a"]
    assert cluster.store.transaction([etcd.value(b"\xff/a") == b"x\x00\xfe"], [etcd.put("b", bytearray(b"1"))]).succeeded


@pytest.mark.parametrize("value", [None, 5, ["a"], {"a": 1}])
def test_what_is_neither_text_nor_bytes_is_refused(cluster, value):
    for call in (lambda: cluster.store.put("a", value), lambda: cluster.store.put(value, "a"),
                 lambda: cluster.store.get(value), lambda: cluster.store.list(value), lambda: etcd.value("a") == value):
        with pytest.raises(TypeError, match="keys and values are text or bytes, not "):
            call()
    assert cluster.store.list() == []


def test_prefixes_end_where_they_should(cluster):
    for key in ("a", "a/1", "a/2", "a0", "b", "\udcff\udcff"):
        cluster.store.put(key, "")
    assert [kv.key for kv in cluster.store.list("a/")] == ["a/1", "a/2"]
    assert [kv.key for kv in cluster.store.list("\udcff")] == ["\udcff\udcff"]
    assert len(cluster.store.list()) == 6


def test_a_transaction_does_one_or_the_other(cluster):
    store = cluster.store
    take = ([etcd.version("lock") == 0], [etcd.put("lock", "me")], [etcd.get("lock")])
    assert store.transaction(*take).succeeded
    again = store.transaction(*take)
    assert not again.succeeded and again.answers[0].value == "me"
    assert store.replace("lock", "me", "you") and not store.replace("lock", "me", "them")
    assert store.transaction([etcd.value("lock") > "a", etcd.mod_revision("none") < 1], [etcd.delete("lock")]).answers == [1]


def test_a_lease_takes_its_keys_with_it(cluster):
    lease = cluster.store.lease(5)
    cluster.store.put("a", "1", lease=lease)
    assert cluster.store.keep_alive(lease) == 5
    cluster.sleep(4)
    assert cluster.store.get("a").lease == lease
    cluster.eventually(lambda: cluster.store.get("a") is None, within=10)
    assert cluster.store.keep_alive(lease) == 0


def test_a_watch_gives_each_change_once(cluster):
    with cluster.store.watch(prefix="a") as watch:
        cluster.store.put("b", "0")
        cluster.store.put("a1", "1")
        cluster.store.delete("a1")
        assert [(event.kind, event.kv.key, event.kv.value) for event in watch.take(2)] == [
            ("PUT", "a1", "1"), ("DELETE", "a1", "")]
        with pytest.raises(kp.TimedOut):
            watch.next(within=1)


def test_a_store_has_no_apiserver(cluster):
    with pytest.raises(kp.Unsupported, match="no API server"):
        cluster.list("pods")


def test_a_simulated_store_has_no_address(sim):
    with pytest.raises(kp.Unsupported, match="backend 'sim' has no address for other programs"):
        print(sim.endpoints)


@pytest.mark.kubeproof(members=3)
def test_a_majority_answers_while_one_member_is_away(cluster):
    cluster.store.put("a", "1")
    leader = cluster.store.call("Maintenance/Status")["leader"]
    assert int(leader) > 0
    for process in cluster.faults.processes:
        with cluster.faults.broken(process):
            cluster.eventually(lambda: cluster.store.get("a").value == "1", within=20)
        assert cluster.faults.running(process)
    with pytest.raises(ValueError, match="no process 'store-9'; there are store-0, store-1, store-2"):
        cluster.faults.kill("store-9")


def test_a_client_finds_the_members_that_are_left():
    for seed in range(1, 9):
        with kp.simulate(store_only=True, members=3, seed=seed) as cluster:
            cluster.eventually(lambda: [cluster.store.get("a")])
            for process in cluster.faults.processes:
                cluster.faults.kill(process)
                cluster.eventually(lambda: [cluster.store.get("a")], within=20)
                cluster.faults.heal_all()
