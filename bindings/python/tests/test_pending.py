"""A check that could not have failed never passes. Each case is a test of a session in another process."""
import json
import subprocess
import sys
import textwrap
from pathlib import Path

import pytest

import kubeproof as kp

PREAMBLE = '''
import asyncio, contextlib, copy, json, pickle, threading
from concurrent.futures import ThreadPoolExecutor
import pytest
import kubeproof as kp

pytestmark = pytest.mark.kubeproof(nodes=1, members=1)
POD = "{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: c, image: kubeproof/testpod}]}}"
INVALID = POD.replace("name: c", "name: C")
STALE = [{"type": kind, "process": 0, "f": f, "value": value} for f, value in (("write", 1), ("read", 2))
         for kind in ("invoke", "ok")]

def bind(cluster, role, kind="Group", name="developers"):
    cluster.apply({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "payments"}})
    cluster.apply({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
                   "metadata": {"name": role, "namespace": "payments"}, "subjects": [{"kind": kind, "name": name}],
                   "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": role}})
    return cluster.as_user("dev", groups=["developers"])

def denied(call, *arguments):
    with pytest.raises(kp.Forbidden):
        call(*arguments)

def start_pod(cluster):
    cluster.apply(POD)
    return cluster.wait_for("pod/web")

def restrict(cluster):
    cluster.patch("namespace/default", {"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}})
    cluster.sleep(2)

def forbid_pods(cluster):
    head = {"apiVersion": "admissionregistration.k8s.io/v1", "metadata": {"name": "no-pods"}}
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}
    cluster.apply([{**head, "kind": "ValidatingAdmissionPolicy",
                    "spec": {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "false"}]}},
                   {**head, "kind": "ValidatingAdmissionPolicyBinding",
                    "spec": {"policyName": "no-pods", "validationActions": ["Deny"]}}])
    cluster.sleep(5)

@contextlib.contextmanager
def any_refusal():
    with pytest.raises(kp.ApiError):
        yield

def serve(cluster):
    cluster.apply(POD.replace("testpod", "testpod, args: [http, --port=8080]"))
    cluster.wait_for("pod/web")
    cluster.sleep(1)
    return cluster.traffic("pod/web:8080")

def interrupted(cluster):
    with serve(cluster) as seen:
        cluster.sleep(1)
        assert seen.failures == 0
        cluster.delete("pod/web", grace=0)
        cluster.sleep(1)
    return seen

def from_pod(request, failed):
    """The results are given, because the simulator cannot run the pod."""
    figures = {"requests": 10, "failed": failed, "outageMs": 100, "p99Ms": 1, "error": "refused"}
    results = contextlib.nullcontext({"request": "GET /", "doubts": [], "traffic": figures})
    request.getfixturevalue("monkeypatch").setattr("_kubeproof.pod_traffic", lambda *arguments: results)
    with kp.pod_traffic.hold_traffic("service/web:80", "default", {}, ("", "")) as seen:
        return seen

@pytest.fixture
def live(cluster):
    with serve(cluster) as seen:
        cluster.delete("pod/web", grace=0)
        cluster.sleep(1)
        yield seen

class Forgetful(kp.workloads.Set):
    def client(self, cluster, number): return cluster
    def add(self, cluster, value): cluster.sleep(0.1)
    def read(self, cluster): return []

class Unchecked(kp.Workload):
    def client(self, cluster, number): return cluster
    def operations(self, random, client): return [kp.Op("wait")] * 3
    def invoke(self, cluster, op): cluster.sleep(0.1)

def lossy(cluster):
    return cluster.run(Forgetful(), seconds=1, patience=0)

def idle(cluster):
    return cluster.run("register", seconds=1, nemesis="kill:every=1h")

def outage():
    return kp.Experiment("outage", recover_within=1).probe(
        "it exists", "pod/web", expect="self.metadata.name == 'web'").fault("delete-pods", "pod/web", at=1)

@pytest.fixture
def lost(cluster):
    return lossy(cluster)

def has_nodes(cluster, count):
    nodes = cluster.nodes
    def check():
        assert nodes == count, "the number of nodes"
    return check

async def call(function):
    function()

def in_thread(function, *arguments):
    thread = threading.Thread(target=function, args=arguments)
    thread.start()
    thread.join()
'''

PASS, FAIL, NONE = "pass", "fail", "inconclusive"
# The body of a test, its outcome, and words of its message.
CASES = [
    ('bind(cluster, "view"); denied(cluster.as_user("dev", groups=["developer"]).list, "secrets", "payments")',
     NONE, "no binding names the group developer"),
    ('bind(cluster, "view", "User", "ann"); denied(cluster.as_user("anne").list, "secrets", "payments")',
     NONE, "no binding names the user anne"),
    ('denied(bind(cluster, "admin").list, "secrets", "payment")', NONE, "namespaces/payment does not exist"),
    ('denied(bind(cluster, "admin").watch("secrets", "payment").next)', NONE, "payment"),
    ('assert not bind(cluster, "admin").can("list", "secrets")', NONE, "allowed in the namespace payments"),
    ('denied(bind(cluster, "view").get, "secret", "typo", "payments")', NONE, "secrets/typo in the namespace payments"),
    ('denied(bind(cluster, "view").request, "GET", "/api/v1/namespaces/payments/secrest")', NONE, "no resource"),
    ('assert not bind(cluster, "view").can("get", "/metrcis")', NONE, "no path /metrcis"),
    ('denied(bind(cluster, "veiw").list, "secrets", "payments")', NONE, "grant nothing"),
    ('denied(cluster.as_user("system:serviceaccount:default:defualt").list, "secrets")',
     NONE, "serviceaccounts/defualt"),
    ('''bind(cluster, "view")
        denied(cluster.as_user("system:serviceacount:default:default", groups=["developers"]).list, "secrets")''',
     NONE, "no binding names the user system:serviceacount"),
    ('bind(cluster, "view"); denied(cluster.as_user("system:node:nod-1", groups=["developers"]).list, "secrets")',
     NONE, "nodes/nod-1 does not exist"),
    ('bind(cluster, "view"); denied(cluster.as_user("system:node:node-1", groups=["developers"]).list, "secrets")',
     PASS, ""),
    ('''bind(cluster, "view")
        denied(cluster.as_user("system:serviceaccount:default:default", groups=["developers"]).list, "secrets")''',
     PASS, ""),
    ('bind(cluster, "view").can("list", "secrets")', FAIL, "the result of can(...) is dropped"),
    ('denied(bind(cluster, "view").list, "secrets", "payments")', PASS, ""),
    ('denied(bind(cluster, "view").list, "secrets")', PASS, ""),
    ('denied(bind(cluster, "admin").list, "secrets", "default")', PASS, ""),
    ('denied(bind(cluster, "view").apply, POD)', PASS, ""),
    ('denied(cluster.as_user("ann", groups=["system:authenticated"]).list, "secrets")', PASS, ""),
    ('denied(cluster.as_user().list, "secrets")', PASS, ""),
    ('start_pod(cluster); denied(cluster.as_user("system:serviceaccount:default:default").delete, "pod/web")',
     PASS, ""),
    ('''dev = bind(cluster, "admin")
        cluster.eventually(lambda: dev.can("list", "pods", namespace="payments"))
        cluster.delete("rolebinding", "admin", "payments")
        cluster.eventually(lambda: not dev.can("list", "secrets", namespace="payments"))''', PASS, ""),

    ('cluster.wait_gone("namespace", "paymnets")', NONE, "nothing shows that namespaces/paymnets ever existed"),
    ('start_pod(cluster); cluster.wait_gone("pod/web", namespace="kube-system")', NONE, "ever existed"),
    ('start_pod(cluster); cluster.delete("po", "web", grace=0); cluster.sleep(5); cluster.wait_gone("pod/web")',
     PASS, ""),
    ('assert cluster.list("pods", "paymnets") == []', NONE, "the namespace paymnets"),
    ('assert cluster.list("pods", "payments") == []; bind(cluster, "view")', PASS, ""),
    ('cluster.eventually(lambda: not cluster.list("pods", labels={"app": "wbe"}))', NONE, "has the label app=wbe"),
    ('''cluster.apply(POD.replace("name: web", "name: web, labels: {app: web}"))
        cluster.delete("pod/web", grace=0)
        assert not cluster.list("pods", labels="app=web,tier!=db")''', PASS, ""),
    ('start_pod(cluster); assert "ADDED" not in dict(cluster.watch("pods", labels="app=wbe"))',
     NONE, "has the label app=wbe"),
    ('''watch = cluster.watch("pods", labels="app=web")
        cluster.apply(POD.replace("name: web", "name: web, labels: {app: web}"))
        assert watch.next()''', PASS, ""),
    ('cluster.always(lambda: False, during=0)', FAIL, "during"),
    ('start_pod(cluster); cluster.always(lambda: all(pod.node for pod in cluster.list("pods", labels="app=wbe")))',
     NONE, "there have been no pods in default app=wbe"),
    ('cluster.eventually(lambda: all(pod.node for pod in cluster.list("pods")), within=1)', FAIL, "had no element"),
    ('start_pod(cluster); cluster.always(lambda: all(pod.node for pod in cluster.list("pods")), during=0.1)', PASS, ""),
    ('assert start_pod(cluster).at("status.containerStatuses.0.restartCont", 0) == 0',
     NONE, "did you mean restartCount"),
    ('assert not start_pod(cluster).at("spec.containers.securityContext")', NONE, "an index must follow"),
    ('''pod = pickle.loads(pickle.dumps(copy.deepcopy(start_pod(cluster))))
        assert not pod.at("metadata.labels.a.b/c") and not pod.at("spec.containers.3.securityContext.privileged")
        assert not pod.at("spec.podCIDRs.5") and not cluster.get("node/node-1").at("spec.podCIDRs.5")''', PASS, ""),
    ('with pytest.raises(kp.ApiError): cluster.create(POD.replace("image", "imaeg"))', NONE, "accepts any refusal"),
    ('with pytest.raises(kp.ApiError, match="imaeg"): cluster.create(POD.replace("image", "imaeg"))', PASS, ""),
    ('with pytest.raises(kp.ApiError): cluster.create(INVALID)', PASS, ""),
    ('with pytest.raises(kp.ApiError): cluster.get("namespace/absent")', PASS, ""),
    ('with pytest.raises(kp.Error): cluster.create(POD.replace("Pod", "Pdo"))', NONE, "has no Pdo"),
    ('with pytest.raises(Exception): cluster.list("secrest")', NONE, "no resource 'secrest'"),
    ('''dev = bind(cluster, "admin")
        with pytest.raises(kp.ApiError): dev.get("secret", "typo", "payments")''', NONE, "does not deny this user"),
    ('''dev = bind(cluster, "admin")
        with pytest.raises(kp.NotFound): dev.get("secret", "absent", "payments")''', PASS, ""),
    ('''dev = bind(cluster, "view")
        with pytest.raises(kp.ApiError): dev.list("secrets", "payments")''', PASS, ""),
    ('with pytest.raises(kp.ApiError): cluster.as_user(token="wrong").list("secrets")', PASS, ""),
    ('''restrict(cluster)
        with pytest.raises(kp.Forbidden): cluster.create(POD.replace("spec: {", "spec: {priorityClassName: hihg, "))''',
     NONE, "comes from no policy"),
    ('''restrict(cluster)
        with pytest.raises(kp.Forbidden): cluster.create(POD)''', PASS, ""),
    ('''restrict(cluster)
        with pytest.raises(kp.Invalid): cluster.create("{apiVersion: v1, kind: Secret, metadata: {name: A}}")''',
     PASS, ""),
    *((f'''forbid_pods(cluster)
        with {block}: cluster.create({pod})
        {after}''', outcome, "comes from no policy" * (outcome == NONE)) for block, pod, after, outcome in [
        ("pytest.raises(kp.ApiError)", "INVALID", "", NONE),
        ("pytest.raises(kp.Invalid)", "INVALID", "", NONE),
        ("pytest.raises((kp.Forbidden, kp.Invalid))", "INVALID", "", NONE),
        ("pytest.raises(kp.ApiError) as refusal", "INVALID", "", NONE),
        ("any_refusal()", "INVALID", "", NONE),
        ("pytest.raises(kp.ApiError) as refusal", "INVALID", 'assert "RFC 1123" in refusal.value.message', PASS),
        ('pytest.raises(kp.ApiError, match="RFC 1123")', "INVALID", "", PASS),
        ("contextlib.suppress(kp.ApiError)", "INVALID", "", PASS),
        ("pytest.raises(kp.ApiError)", "POD", "", PASS)]),
    ('with pytest.raises(kp.TimedOut): cluster.wait_for("pod/wbe", within=1)', NONE, "an object does not exist"),
    ('with pytest.raises(kp.TimedOut, match="not found"): cluster.wait_for("pod/absent", within=1)', PASS, ""),
    ('''start_pod(cluster)
        with pytest.raises(kp.TimedOut): cluster.wait_for("pod/web", lambda pod: pod.ending, within=1)''', PASS, ""),

    ('cluster.faults.lose_node("node-1"); cluster.sleep(5)', NONE, "lose_node(...) at test_it.py:"),
    ('cluster.faults.inject("kill", start_pod(cluster))', NONE, "never entered"),
    ('cluster.faults.partition("pod/a", "pod/b")', NONE, "never entered"),
    ('kept = cluster.faults.broken("store-0")', NONE, "never entered"),
    ('cluster.faults.record("failover")', NONE, "never entered"),
    ('cluster.traffic("service/web:80")', NONE, "never entered"),
    ('with kp.simulate(store_only=True) as own: own.faults.broken("store-0")', NONE, "never entered"),
    ('own = kp.simulate(store_only=True); own.faults.broken("store-0"); own.close()', NONE, "never entered"),
    ('cluster.faults.broken("store-0"); assert cluster.nodes == 7', FAIL, "assert"),
    ('with cluster.faults.inject("kill", start_pod(cluster)): cluster.sleep(1)', PASS, ""),
    ('cluster.faults.isolate(start_pod(cluster)); cluster.sleep(1)', NONE, "partition had no effect"),
    ('cluster.faults.kill(start_pod(cluster)); cluster.sleep(1)', PASS, ""),
    ('cluster.faults.begin("fail-sync:one"); cluster.faults.end("fail-sync")', NONE, "fail-sync had no effect"),
    ('kp.nemesis.kill("leader")', FAIL, "the result of kill(...) is dropped"),

    ('lossy(cluster)', FAIL, "did not assert"),
    ('print(lossy(cluster).check().line)', FAIL, "did not assert"),
    ('if not lossy(cluster).check().valid: print("lost")', FAIL, "did not assert"),
    ('lossy(cluster); cluster.run("register", seconds=1, rate=200).assert_valid()', FAIL, "did not assert"),
    ('run = lossy(cluster); run.assert_valid(lambda history: True); run.check()', FAIL, "did not assert"),
    ('request.getfixturevalue("lost")', FAIL, "did not assert"),
    ('request.getfixturevalue("lost").assert_invalid("lost")', PASS, ""),
    ('run = lossy(cluster); print(run.check()); run.assert_invalid()', PASS, ""),
    ('assert lossy(cluster).check().valid is False', PASS, ""),
    ('assert not lossy(cluster)', PASS, ""),
    ('cluster.run("register", seconds=1, rate=200)', PASS, ""),
    ('idle(cluster)', NONE, "never took effect"),
    ('assert not idle(cluster).check()', NONE, "never took effect"),
    ('assert not idle(cluster).check().valid', NONE, "never took effect"),
    ('assert kp.check(idle(cluster).history, model="cas-register")', NONE, "never took effect"),
    ('assert idle(cluster).check().valid is None', PASS, ""),
    ('assert idle(cluster).check(require_evidence=False)', PASS, ""),
    ('cluster.run(Unchecked(), seconds=1)', NONE, "its workload has no checker"),
    ('kp.check(STALE, model="register")', FAIL, "did not assert"),
    ('assert kp.check(STALE, lambda history: not kp.check(history, model="register"))', PASS, ""),
    ('interrupted(cluster)', FAIL, "did not assert the result of the traffic at test_it.py:"),
    ('assert interrupted(cluster).requests > 0', FAIL, "did not assert"),
    ('print(interrupted(cluster).failures)', FAIL, "did not assert"),
    ('interrupted(cluster).failures == 0', FAIL, "did not assert"),
    ('assert interrupted(cluster).longest_outage < 5', PASS, ""),
    ('assert not interrupted(cluster)', PASS, ""),
    ('outage = interrupted(cluster).longest_outage; assert outage < 5', PASS, ""),
    ('if interrupted(cluster).failures > 100: pytest.fail("too many")', PASS, ""),
    ('request.getfixturevalue("live")', FAIL, "did not assert"),
    ('assert request.getfixturevalue("live").errors', PASS, ""),
    ('with serve(cluster): cluster.sleep(1)', PASS, ""),
    ('assert from_pod(request, 3).p99 < 1', FAIL, "3 of 10 failed"),
    ('assert from_pod(request, 3).success_rate > 0.5', PASS, ""),
    ('assert from_pod(request, 0).p99 < 1', PASS, ""),
    ('start_pod(cluster); outage()', NONE, "its experiment did not run"),
    ('start_pod(cluster); outage().run(cluster)', FAIL, "did not assert"),
    ('start_pod(cluster); assert outage().run(cluster).outcome == "fail"', PASS, ""),

    ('call(has_nodes(cluster, 7))', NONE, "call(...) at test_it.py:"),
    ('kept = asyncio.sleep(1)', NONE, "was never awaited"),
    ('asyncio.run(call(has_nodes(cluster, 1)))', PASS, ""),
    ('exec(compile("call(print)", "/site-packages/library.py", "exec"))', PASS, ""),
    ('in_thread(has_nodes(cluster, 7))', FAIL, "the number of nodes"),
    ('in_thread(lambda: pytest.fail("too few"))', FAIL, "too few"),
    ('in_thread(lambda: {}["typo"])', FAIL, "KeyError"),
    ('in_thread(cluster.has, "typo")', FAIL, "capability"),
    ('in_thread(has_nodes(cluster, 1))', PASS, ""),
    ('in_thread(json.loads, "the error of a library")', PASS, ""),
    ('with ThreadPoolExecutor() as pool: pool.submit(has_nodes(cluster, 7))', FAIL, "the number of nodes"),
    ('with ThreadPoolExecutor() as pool: pool.submit(has_nodes(cluster, 1))', PASS, ""),
    ('with ThreadPoolExecutor() as pool: assert pool.submit(has_nodes(cluster, 7)).exception()', PASS, ""),
    ('with ThreadPoolExecutor() as pool, pytest.raises(AssertionError): pool.submit(has_nodes(cluster, 7)).result()',
     PASS, ""),
    ('return cluster.nodes == 7', FAIL, "instead of `return`"),
    ('cluster.eventually(lambda: [True, False], within=1)', FAIL, "did not hold"),
    ('cluster.always(lambda: (True, None))', FAIL, "did not hold"),
    ('cluster.wait_for("node/node-1", lambda node: [node.condition("DiskPressure")], within=5)', FAIL, "did not hold"),
    ('cluster.eventually(lambda: [node.condition("Ready") == "True" for node in cluster.list("nodes")])', PASS, ""),
    ('for value in [None], [0], ("row", False): assert cluster.eventually(lambda: value) == value', PASS, ""),
]


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    directory = tmp_path_factory.mktemp("session")
    tests = [f"def test_{number}(cluster, request):\n{textwrap.indent(textwrap.dedent(' ' * 8 + body), '    ')}\n"
             for number, (body, _, _) in enumerate(CASES)]
    (directory / "test_it.py").write_text("\n".join([PREAMBLE, *tests]))
    subprocess.run([sys.executable, "-m", "pytest", "-q", "--tb=line", "--kubeproof-report=out"], cwd=directory,
                   check=False, timeout=600)
    return {each["id"]: each for each in json.loads((directory / "out/results.json").read_bytes())["results"]}


@pytest.mark.parametrize("number", range(len(CASES)))
def test_the_outcome_follows_the_evidence(results, number):
    body, outcome, words = CASES[number]
    result = results[f"python/test-it/test-{number}"]
    assert result["outcome"] == outcome and words in result["message"], f"{body}: {result['message']}"


OWN_CLUSTERS = """
import threading
import pytest
import kubeproof as kp

def mistakes():
    thread = threading.Thread(target=lambda: pytest.fail("in a thread"))
    thread.start()
    thread.join()

@pytest.fixture(scope="module")
def own():
    with kp.simulate(store_only=True) as cluster:
        yield cluster

def test_opens_a_cluster():
    with kp.simulate(store_only=True):
        mistakes()

def test_first_user(own): pass
def test_second_user(own): return False

def test_unrelated():
    mistakes()
    return False

@pytest.mark.parametrize("file", [])
def test_unrelated_list(file): pass

@pytest.mark.parametrize("file", [])
def test_empty_list(cluster, file): pass

@pytest.mark.skipif(True, reason="there are no files")
@pytest.mark.parametrize("file", [])
def test_expected_empty_list(cluster, file): pass
"""


@pytest.mark.parametrize("selection, code, summary", [
    ("opens or user or unrelated", 1, "2 failed, 2 passed, 1 skipped"),
    ("first_user or test_empty_list", 4, "its list of parameters is empty"),
    ("first_user or unrelated or expected", 0, "2 passed, 2 skipped")])
def test_only_tests_with_a_cluster_are_held_to_these_rules(tmp_path: Path, selection: str, code: int,
                                                           summary: str) -> None:
    (tmp_path / "test_it.py").write_text(OWN_CLUSTERS)
    done = subprocess.run([sys.executable, "-m", "pytest", "-q", "-k", selection], cwd=tmp_path, capture_output=True,
                          text=True, check=False, timeout=120)
    assert done.returncode == code and summary in done.stdout, done.stdout


def test_a_script_learns_of_a_dropped_fault_when_its_cluster_closes():
    script = "import kubeproof as kp\nwith kp.simulate(store_only=True) as cluster: cluster.faults.broken('store-0')"
    done = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=False, timeout=60)
    assert done.returncode == 1 and "NoVerdict: broken(...)" in done.stderr, done.stderr


def test_a_bad_result_is_false_in_a_condition():
    pod = kp.Object(status={"conditions": [{"type": "Ready", "status": "False"}, {"type": "Up", "status": "True"}]})
    assert pod.condition("Up") and not pod.condition("Ready") and pod.condition("Ready") == "False"
    assert kp.Response(204, "", "") and not kp.Response(503, "unavailable", "text/plain")
    assert kp.commands.run_command(["true"]) and not kp.commands.run_command(["false"], check=False)


def test_a_condition_that_gives_a_method_is_refused(cluster):
    with pytest.raises(TypeError, match="which is always true: call it"):
        cluster.wait_for("node", "node-1", lambda node: node.condition)
