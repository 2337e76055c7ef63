"""The workloads on several keys, on logs and on IDs, each on a correct and on broken implementations in memory."""
import collections
import contextlib

import pytest
from test_workloads import InMemory, run_of

import kubeproof as kp
from kubeproof import workloads

pytestmark = pytest.mark.kubeproof(store_only=True, members=1)


class Bank(InMemory, workloads.Bank):
    def setup(self, cluster):
        self.balances = [8] * self.accounts

    def transfer(self, cluster, source, target, amount):
        self.begin_write(cluster)
        if self.balances[source] < amount and self.bug != "overdraws":
            return False
        self.balances[source] -= amount
        if self.bug == "is not atomic":
            cluster.sleep(0.02)
        self.balances[target] += amount
        self.acknowledge(cluster)
        return True

    def read(self, cluster):
        return dict(enumerate(self.balances)) if self.bug == "answers are lost" else list(self.balances)


class Replicated(InMemory):
    """Each client has a replica. A write reaches the others after `lag`, which may differ from write to write."""

    def client(self, cluster, number):
        return cluster, number

    def put(self, client, key, value):
        cluster, number = client
        self.begin_write(cluster)
        lag = {"lags": 0.3, "reorders": 0.5 * (len(self.items) % 3 > 0)}.get(self.bug, 0)
        self.items.append((cluster.now + lag, number if self.bug == "reorders" else None, key, value))
        self.acknowledge(cluster)

    def replica(self, client):
        cluster, number = client
        return {key: value for visible, writer, key, value in self.items if visible <= cluster.now or writer == number}


class LongFork(Replicated, workloads.LongFork):
    def write(self, client, key):
        self.put(client, key, 1)

    def read(self, client, keys):
        return self.replica(client).keys() & keys


class Registers(Replicated, workloads.Registers):
    def __init__(self, bug="", consistency="linearizable"):
        super().__init__(bug)
        self.consistency = consistency

    def write(self, client, key, value):
        self.put(client, key, value)

    def read(self, client, key):
        return self.replica(client).get(key)


class UniqueIds(InMemory, workloads.UniqueIds):
    def generate(self, cluster):
        self.begin_write(cluster)
        self.value = mine = (self.value or 1 << 63) + (not self.sometimes("repeats"))
        self.acknowledge(cluster)
        return mine


class RwRegister(InMemory, workloads.RwRegister):
    """Optimistic transactions on snapshots. With "skews", they do not validate their reads."""

    def setup(self, cluster):
        self.values = {}

    def client(self, cluster, number):
        return {"cluster": cluster}

    @contextlib.contextmanager
    def transaction(self, session):
        snapshot = dict(self.values)
        session.update(snapshot=snapshot, reads=set(), writes={})
        yield
        self.begin_write(session["cluster"])
        session["cluster"].sleep(0.04)
        used = {*session["writes"], *(() if self.bug == "skews" else session["reads"])}
        if any(self.values.get(key) != snapshot.get(key) for key in used):
            raise kp.Refused
        self.values.update(session["writes"])
        self.acknowledge(session["cluster"])

    def write(self, session, key, value):
        session["writes"][key] = value

    def read(self, session, key):
        session["reads"].add(key)
        return {**session["snapshot"], **session["writes"]}.get(key)


class Log(InMemory, workloads.Log):
    """Its offsets have gaps."""

    keys = 2

    def setup(self, cluster):
        self.logs = collections.defaultdict(list)

    def send(self, cluster, key, value):
        self.begin_write(cluster)
        log = self.logs[key + self.sometimes("misroutes")]
        if self.sometimes("truncates"):
            del log[-1:]
        log += [value] * (2 if self.sometimes("duplicates") else 1)
        offset = 2 * len(log)
        if self.sometimes("refuses after the write"):
            raise kp.Refused
        self.acknowledge(cluster)
        return offset

    def poll(self, cluster, key, offset):
        records = [(2 * place, value) for place, value in enumerate(self.logs[key], 1)]
        if self.bug == "drops its tail":
            records = records[:20]
        records = [each for each in records if each[0] >= offset or self.bug == "ignores the offset"][:5]
        if len(records) > 1 and self.sometimes("skips"):
            del records[0]
        return records[::-1] if self.sometimes("reverses") else [5] if self.bug == "returns values" else records


@pytest.mark.parametrize("bug", ["", "answers are lost"])
@pytest.mark.parametrize("kind", [Bank, LongFork, Registers, UniqueIds, RwRegister, Log])
def test_a_correct_implementation_passes(cluster, kind, bug):
    run = run_of(cluster, kind(bug))
    run.assert_valid()
    assert any(event["type"] == "info" for event in run.history) == bool(bug)


@pytest.mark.parametrize("kind, bug, anomaly", [
    (Bank, "is not atomic", "errors"), (Bank, "overdraws", "errors"), (LongFork, "reorders", "forks"),
    (UniqueIds, "repeats", "duplicated"), (RwRegister, "skews", "G2-item"), (Log, "drops its tail", "lost"),
    (Log, "truncates", "conflicting"), (Log, "skips", "skipped"), (Log, "reverses", "unordered"),
    (Log, "ignores the offset", "unordered"), (Log, "misroutes", "unexpected"),
    (Log, "refuses after the write", "unexpected")])
def test_a_broken_implementation_fails(cluster, kind, bug, anomaly):
    run_of(cluster, kind(bug)).assert_invalid(anomaly)


def test_keys_that_vanish_are_lost_although_they_make_no_fork(cluster):
    class Forgetful(LongFork):
        def final(self, cluster):
            self.lost = range(2, 40)
            return super().final(cluster)

        def read(self, client, keys):
            assert keys == sorted(keys)
            return super().read(client, keys) - set(self.lost)

    run_of(cluster, Forgetful(), lost=()).assert_invalid("lost")
    run_of(cluster, Forgetful(), lost=range(2, 40), settle=0).assert_invalid("lost")


def test_weaker_guarantees_allow_what_they_do_not_promise(cluster):
    run_of(cluster, RwRegister("skews"), isolation="snapshot-isolation").assert_valid()
    run_of(cluster, LongFork("lags")).assert_valid()
    run_of(cluster, Log("duplicates")).assert_valid()
    run_of(cluster, Log("duplicates"), exactly_once=True).assert_invalid("duplicated")


@pytest.mark.parametrize("consistency", ["sequential", "causal"])
def test_a_client_must_not_go_back_in_time(cluster, consistency):
    class Cached(Registers):
        """A client reads the state as of its own last write. If it `forgets`, it sometimes reads an older one."""

        has_caught_up = False

        def final(self, cluster):
            self.has_caught_up = True
            return super().final(cluster)

        def client(self, cluster, number):
            return {"cluster": cluster, "seen": 0}

        def write(self, client, key, value):
            self.items.append((key, value))
            client["seen"] = len(self.items)
            client["cluster"].sleep(0.01)

        def read(self, client, key):
            if self.has_caught_up:
                return dict(self.items).get(key)
            return dict(self.items[:client["seen"] // (2 if self.sometimes("forgets") else 1)]).get(key)

    sound, broken = (cluster.run(Cached(bug, consistency), clients=3, seconds=1, rate=25) for bug in ("", "forgets"))
    sound.assert_valid()
    sound.assert_invalid(checker="linearizable:register")
    broken.assert_invalid()


@pytest.mark.parametrize("kind, attributes, anomaly", [
    (Registers, {"consistency": "causal"}, "lost"), (RwRegister, {}, "lost"), (UniqueIds, {}, "duplicated")])
def test_a_loss_of_everything_after_the_last_operation_is_found(cluster, kind, attributes, anomaly):
    class Wiped(kind):
        def final(self, cluster):
            self.items, self.values, self.value = [], {}, None
            return super().final(cluster)

    run_of(cluster, Wiped(), **attributes).assert_invalid(anomaly)


def test_a_record_must_keep_its_offset(cluster):
    class Moved(Log):
        def final(self, cluster):
            self.logs[0][-1:] = [self.logs[0][0], self.logs[0][-1]]
            return super().final(cluster)

    run = run_of(cluster, Moved())
    run.assert_invalid("lost")
    with pytest.raises(AssertionError, match="expected duplicated, but found lost"):
        run.assert_invalid("duplicated")


def test_a_bank_needs_balances_that_change_but_not_at_once(cluster):
    class Frozen(Bank):
        def read(self, cluster):
            return [8] * self.accounts

    class Late(Bank):
        def read(self, cluster):
            self.calls += 1
            return self.balances[:self.calls - 1]

    verdict = run_of(cluster, Frozen()).check()
    assert verdict.valid is None and "NO VERDICT: no read saw a transfer" in verdict.line
    run_of(cluster, Late()).assert_valid()


def test_mistakes_are_named(cluster):
    with pytest.raises(TypeError, match=r"Log.poll returned \[5\]; expected a list of pairs"):
        run_of(cluster, Log("returns values"))
    with pytest.raises(ValueError, match="expected one of linearizable, sequential, causal"):
        workloads.Registers.__init__(Registers(), "eventual")


def test_the_assertions_tell_the_three_verdicts_apart(cluster):
    sound, broken, idle = (run_of(cluster, Log(bug)) for bug in ("", "drops its tail", "writes are refused"))
    for assertion, words in ((broken.assert_valid, "FAIL: lost"), (idle.assert_valid, "NO VERDICT: "),
                             (sound.assert_invalid, "expected a violation, but: PASS"),
                             (idle.assert_invalid, "expected a violation, but: NO VERDICT"),
                             (lambda: broken.assert_invalid("skipped"), "expected skipped, but found lost")):
        with pytest.raises(AssertionError, match=f"^{words}"):
            assertion()


def test_a_function_classifies_errors(cluster):
    class Coded(UniqueIds):
        def generate(self, cluster):
            if self.sometimes("fails"):
                raise kp.Unreachable(f"code {self.calls % 2}")
            return super().generate(cluster)

        def is_refused(self, error):
            return str(error) == "code 1"

    errors = {(event["type"], event["error"][-6:]) for event in run_of(cluster, Coded("fails")).history
              if "error" in event}
    assert errors == {("fail", "code 1"), ("info", "code 0")}
