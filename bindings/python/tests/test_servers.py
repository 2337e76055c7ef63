"""`cluster.stateful` and `cluster.client_pod`, on one cluster with real containers."""
import asyncio
import contextlib
import os
import socket
from http.client import HTTPConnection

import pytest

import kubeproof as kp

pytestmark = pytest.mark.kubeproof(backend="process", nodes=2, members=1)
needs_root = pytest.mark.skipif(os.geteuid() != 0, reason="not run: packet faults need root")


@pytest.fixture(scope="module")
def cluster(module_cluster):
    if module_cluster.get("node", "node-1").at("status.nodeInfo.containerRuntimeVersion").startswith("simulated"):
        pytest.skip("not run: this host cannot run real containers")
    return module_cluster


@pytest.fixture(scope="module")
def web(cluster):
    return cluster.stateful(cluster.image, ["/testpod", "http", "--port=8080"], name="web", replicas=2, port=8080,
                            env={"PRICE": "$$(POD_NAME)"})


def get(host, port=8080, path="/", timeout=30):
    connection = HTTPConnection(host, port, timeout=timeout)
    try:
        connection.request("GET", path)
        return connection.getresponse().read().decode().strip()
    finally:
        connection.close()


class Names(kp.workloads.UniqueIds):
    """An ID begins with the name of the pod that has answered."""

    def connect(self, server):
        return server

    def generate(self, server):
        return f"{get(server.host, server.port, timeout=1)}/{self._unique()}"


def test_servers_have_their_names_and_variables(cluster, web):
    assert [get(server.host, server.port) for server in web.servers] == ["web-0", "web-1"]
    assert web.server("web-1.web:8080").exec("/testpod", "env", "POD_NAME", "ORDINAL", "PRICE").stdout.split() == [
        "web-1", "1", "$$(POD_NAME)"]
    assert web.where(lambda server: get(server.host, server.port) == "web-1")() is web.servers[1]
    with cluster.faults.inject("kill", web.servers[0]):
        assert web.where(lambda server: get(server.host, server.port) == "web-0")() is None
    assert web.where(lambda server: server.exec("/testpod", "false"))() is None


def test_sockets_reach_names_and_addresses_of_the_cluster(cluster, web):
    addresses = [pod.ip for pod in cluster.rollout("statefulset/web").pods]
    assert sorted(entry[4][0] for entry in socket.getaddrinfo("web", 80, type=socket.SOCK_STREAM)) == sorted(addresses)
    assert socket.gethostbyname("web-0.web") == addresses[0]
    assert [get("web-1.web"), get(addresses[0])] == ["web-1", "web-0"]
    assert get("web-0.web", path="/client") == "client " + cluster.get("pod", "client").ip

    async def first_line():
        reader, writer = await asyncio.open_connection("web-0.web", 8080)
        writer.write(b"GET / HTTP/1.1\r\n\r\n")
        line = await reader.readline()
        writer.close()
        return line

    assert asyncio.run(first_line()).startswith(b"HTTP/1.1 200")
    with socket.socket(type=socket.SOCK_DGRAM) as datagrams, pytest.raises(OSError, match="only TCP"):
        datagrams.connect((addresses[0], 8080))


def test_a_killed_server_stays_down_and_needs_no_back_off(cluster, web):
    for _ in range(3):
        with cluster.faults.inject("kill", web.servers[0]):
            with pytest.raises(ConnectionError):
                get("web-0.web")
            assert get("web-1.web") == "web-1"
        assert get("web-0.web") == "web-0"
    assert cluster.get("pod", "web-0").at("status.containerStatuses.0.restartCount") == 0


def test_a_kill_ends_at_its_limit(cluster, web):
    def answers():
        with contextlib.suppress(OSError):
            return get("web-0.web")

    with pytest.raises(kp.NoEffect, match="reached its limit"), cluster.faults.inject("kill", "pod/web-0", limit=0.2):
        cluster.eventually(answers)


def test_a_run_knows_its_servers_and_keeps_their_logs(cluster, web, tmp_path):
    said = []
    cluster.faults.listener = said.append

    class UntilAfterTheKill(Names):
        final = kp.Workload.final

        def operations(self, random, client):
            while "stop-kill web-1" not in said or not (yield kp.Op("generate")):
                yield kp.Op("generate")

    run = cluster.run(UntilAfterTheKill(), on=web, clients=3, seconds=120, rate=50,
                      nemesis=kp.nemesis.once(kp.nemesis.kill(web.servers[1], lasting=0.2), after=0.2))
    answers = [event for event in run.history if event["type"] == "ok"]
    assert answers and all(event["value"].startswith(run.server_of(event["process"]) + "/") for event in answers)
    assert [what for _, what in run.faults] == ["start-kill web-1", "stop-kill web-1"]
    verdict = run.check(lambda history: kp.Verdict(False, "process 4 erred"))
    assert verdict.valid is False and verdict.explanation == "process 4 (on web-1) erred"
    run.save(tmp_path)
    assert "kubeproof: killed the server" in (tmp_path / "logs/web-1.log").read_text()


def test_each_operation_records_the_pod_that_it_asked(cluster, web, tmp_path):
    class Discovering(Names):
        def generate(self, server):
            return f"{get(f'web-{self._unique() % 2}.web')}/{self._unique()}"

    for workload in Names(), Discovering():
        cluster.run(workload, on=web, clients=2, seconds=1).save(tmp_path)
        answers = [event for event in kp.History.parse((tmp_path / "history.jsonl").read_text(), "jsonl")
                   if event["type"] == "ok"]
        assert answers and [event["node"] for event in answers] == [event["value"][:5] for event in answers]


def test_the_logs_outlast_a_mistake(cluster, web):
    class Mistaken(Names):
        def generate(self, server):
            return int("garbled")

    with pytest.raises(ValueError) as raised:
        cluster.run(Mistaken(), on=web)
    assert sorted(raised.value.kubeproof_run.logs) == ["web-0", "web-1"]


def test_initialize_is_repeated_until_the_system_is_ready(cluster, web):
    class Forming(Names):
        errors = [ConnectionError(), kp.Refused()]

        def initialize(self, server):
            if self.errors:
                raise self.errors.pop()

    # So short a run need not have overlapping operations.
    assert cluster.run(Forming(), on=web, seconds=0.1).check(require_evidence=False)
    assert not Forming.errors


def test_mistakes_are_refused_before_the_run(cluster, web):
    with pytest.raises(ValueError, match="each of the 2 servers needs one"):
        cluster.run(Names(), on=web, clients=1)
    with pytest.raises(TypeError, match=r"needs connect\(self, server\)"):
        cluster.run(kp.workloads.register(), on=web)
    with pytest.raises(TypeError, match="defines connect, so the run needs on="):
        cluster.run(Names())
    with pytest.raises(TypeError, match="expected the result of cluster.stateful"):
        cluster.run(Names(), on="statefulset/web")


@needs_root
def test_a_partition_separates_one_client_pod_and_not_another(cluster, web):
    other = cluster.client_pod("other").forward("web-0.web", 8080)
    said = []
    cluster.faults.listener = said.append
    with cluster.faults.partition(web.servers[0], [web.client_pod, web.servers[1]]):
        with pytest.raises(OSError):
            get("web-0.web", timeout=1)
        assert get(other.host, other.port) == "web-0"
    assert get("web-0.web") == "web-0"
    assert said[0] == "start-partition web-0 cut off from client, web-1"


def test_a_deleted_client_pod_is_created_again_with_its_ports(cluster, web):
    cluster.delete("pod", "client")
    cluster.wait_gone("pod", "client")
    assert get("web-0.web", path="/client") == "client " + cluster.get("pod", "client").ip
    assert [get(server.host, server.port) for server in web.servers] == ["web-0", "web-1"]


def delete_client_pod(cluster):
    cluster.delete("pod", "client")


def kill_client_pod(cluster):
    with cluster.faults.inject("kill", "pod/client"):
        pass


@pytest.mark.parametrize("end", [delete_client_pod, pytest.param(kill_client_pod, marks=needs_root)])
def test_a_run_goes_on_after_its_client_pod_has_ended(cluster, web, end):
    first = cluster.get("pod", "client").at("metadata.uid")

    class UntilAnotherPodAnswers(Names):
        def operations(self, random, client):
            yield kp.Op("generate")
            end(cluster)
            while (yield kp.Op("generate")):
                pass
            while not (yield kp.Op("generate")):
                pass

        def client(self, cluster, number):
            return web.servers[0]

    run = cluster.run(UntilAnotherPodAnswers(), clients=1, seconds=60)
    assert run.history[-1]["type"] == "ok" and cluster.get("pod", "client").at("metadata.uid") != first
    assert "the pod client ended and was created again" in str(run)


def test_a_client_pod_that_cannot_be_created_again_is_named_before_the_run(cluster, web):
    cluster.delete("pod", "client")
    cluster.wait_gone("pod", "client")
    cluster.create({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "client"},
                    "spec": {"containers": [{"name": "other", "image": cluster.image, "args": ["http"]}]}})
    with pytest.raises(kp.Unreachable, match="client, from which the clients call, has ended .* another pod has its"):
        cluster.run(Names(), on=web)
    cluster.delete("pod", "client", grace=0)
    assert cluster.client_pod().resolve("web-0.web")
