"""The test's own programs, behind the API proxy."""
import os
import sys

import pytest

import kubeproof as kp

# Copies each ConfigMap labelled `copy` under a generated name. It does not look whether it has done so before.
COPIER = """
import base64, json, os, ssl, sys, time, urllib.request
config = json.load(open(os.environ["KUBECONFIG"]))
server = config["clusters"][0]["cluster"]
context = ssl.create_default_context(cadata=base64.b64decode(server["certificate-authority-data"]).decode())
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
url = f"{server['server']}/api/v1/namespaces/{config['contexts'][0]['context']['namespace']}/configmaps"
headers = {"Authorization": "Bearer " + config["users"][0]["user"]["token"], "Content-Type": "application/json"}
def call(query, body=None):
    return json.load(opener.open(urllib.request.Request(url + query, body and json.dumps(body).encode(), headers)))
print("started", os.getpid())
done = set()
for _ in range(6000):
    try:
        for item in call("?labelSelector=copy")["items"]:
            name = item["metadata"]["name"]
            if name not in done or "restless" in sys.argv:
                call("", {"metadata": {"generateName": name + "-", "labels": {"of": name}}})
                done.add(name)
    except OSError as error:
        print(error)
    time.sleep(0.05)
"""


@pytest.fixture(scope="module")
def shared():
    with kp.start(nodes=0) as cluster:
        yield cluster


@pytest.fixture
def api(shared):
    shared.namespace = shared.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"generateName": "a-"}}).name
    yield shared
    for program in shared._programs:
        program.kill()


def start(cluster, *arguments):
    program = cluster.program([sys.executable, "-c", COPIER, *arguments])
    program.wait_converged(quiet=0)
    return program


def ask_for_a_copy(cluster):
    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a", "labels": {"copy": "yes"}}})


def copies(cluster):
    return len(cluster.list("configmaps", labels="of=a"))


@pytest.mark.parametrize("fault", ["lost-answer", "crash"])
def test_a_write_without_a_response_is_repeated(api, fault):
    copier = start(api)
    with api.faults.inject(fault, copier):
        ask_for_a_copy(api)
        api.eventually(lambda: copies(api) >= 2)
    api.eventually(lambda: copier.logs().count("started") == (2 if fault == "crash" else 1))


@pytest.mark.parametrize("fault", ["partition", "pause", "kill", "server-error"])
def test_a_program_does_nothing_until_its_fault_ends(api, fault):
    copier = start(api)
    proxy = copier._proxy
    with api.faults.inject(fault, copier):
        # The request that was in progress may still arrive, but only a later one could see the ConfigMap.
        api.eventually(lambda: fault != "partition" or proxy.relay.held)
        api.eventually(lambda: fault != "server-error" or "Error 50" in copier.logs())
        ask_for_a_copy(api)
        api.always(lambda: copies(api) == 0, during=0.5)
    api.eventually(lambda: copies(api) == 1)


def test_a_fault_hits_only_its_program(api):
    idle, _ = start(api), start(api)
    idle.kill()
    with pytest.raises(kp.NoEffect, match="had no effect"), api.faults.inject("lost-answer", idle):
        ask_for_a_copy(api)
        api.eventually(lambda: copies(api) == 1)
    with pytest.raises(kp.UnsupportedFault, match="cannot hit a program"), api.faults.inject("delay", idle):
        pass


def test_a_program_that_does_not_converge_is_explained(api):
    ask_for_a_copy(api)
    with pytest.raises(kp.TimedOut, match="(?s)last write of [0-9]+ was POST /api/v1/.*started"):
        restless = start(api, "restless")
        api.eventually(lambda: copies(api))
        restless.wait_converged(quiet=60, within=0.2)
    with pytest.raises(kp.TimedOut, match="has sent no request"):
        api.program(["sleep", "60"]).wait_converged(quiet=0, within=0.2)
    with pytest.raises(kp.Error, match=r"(?s)exited with 3.*\| no config"):
        api.program(["sh", "-c", "echo no config; exit 3"]).wait_converged()


def test_programs_end_with_their_cluster(shared, sim):
    with kp.connect(shared.kubeconfig) as cluster:
        program = start(cluster)
        pid = int(program.logs().split()[1])
    with pytest.raises(ProcessLookupError):
        os.kill(pid, 0)
    assert not program.kubeconfig.exists()
    with pytest.raises(kp.Unsupported, match='backend="process"'):
        sim.program(["true"])


def test_a_fault_does_not_hit_a_program_with_a_longer_name(api):
    hit, other = (api.program([sys.executable, "-c", COPIER], name=name) for name in ("copier", "copier-standby"))
    with api.faults.inject("server-error", "copier", probability=1):
        api.eventually(lambda: "HTTP Error" in hit.logs())
        ask_for_a_copy(api)
        api.eventually(lambda: copies(api) == 1)
    assert "HTTP Error" not in other.logs()
