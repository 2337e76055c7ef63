#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""A company's own tests in Python, under pytest and under `kubeproof conform --tests`, on one `kubeproof up`."""

import os
import socket
import sys
import tempfile
import unittest
from pathlib import Path

sys.dont_write_bytecode = True
from both_runners import OWNER_PATCH, Runners, check_company  # noqa: E402
from harness.cluster import Admin, Cluster, RealCluster  # noqa: E402
from harness.script import argument_parser  # noqa: E402

PROGRAM = ""
UP_FLAGS: list[str] = []
CLASSES = "/apis/scheduling.k8s.io/v1/priorityclasses"
BUILT_IN = "api/object/create-answers-201"
HEAD = """
import os, pathlib, pytest
import kubeproof as kp

def pod(cluster, **spec):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p"},
            "spec": {"containers": [{"name": "c", "image": cluster.image}], **spec}}

def priority(name, **metadata):
    return {"apiVersion": "scheduling.k8s.io/v1", "kind": "PriorityClass", "metadata": {"name": name, **metadata},
            "value": 1}
"""

POLICY_TESTS = """
HOST_PATH = [{"name": "v", "hostPath": {"path": "/nothing"}}]

def test_accepts_any_refusal(cluster):
    with pytest.raises(kp.Invalid):
        cluster.create(pod(cluster, volumes=HOST_PATH))

def test_accepts_any_refusal_elsewhere(cluster):
    labels = {"pod-security.kubernetes.io/enforce": "restricted"}
    tenant = cluster.create({"apiVersion": "v1", "kind": "Namespace",
                             "metadata": {"generateName": "tenant-", "labels": labels}}).name
    cluster.eventually(lambda: cluster.get("serviceaccount", "default", tenant))
    with pytest.raises(kp.Forbidden):
        cluster.create({**pod(cluster, containers=[{"name": "web", "image": "web:latest"}]),
                        "metadata": {"name": "p", "namespace": tenant}})

def test_expects_admission(cluster):
    cluster.create(pod(cluster, volumes=HOST_PATH))

def test_workload(cluster):
    template = {"metadata": {"labels": {"app": "a"}}, "spec": pod(cluster)["spec"]}
    cluster.create({"apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": {"name": "a"},
                    "spec": {"selector": {"matchLabels": {"app": "a"}}, "template": template}})
    cluster.eventually(lambda: cluster.list("events"))
    cluster.eventually(lambda: cluster.list("pods"), within=0)

def test_asks_about_the_label(cluster):
    with pytest.raises(kp.Invalid, match="label owner"):
        cluster.create(pod(cluster))

@pytest.mark.kubeproof(as_written=True)
def test_as_written(cluster):
    test_asks_about_the_label(cluster)
"""

LABEL_TESTS = """
def test_is_refused(cluster):
    with pytest.raises(kp.Forbidden, match="hostNetwork"):
        cluster.create(pod(cluster, hostNetwork=True))
"""

NETWORK_TESTS = """
import urllib.request

def test_reaches(cluster):
    server = pod(cluster, containers=[{"name": "c", "image": cluster.image, "args": ["http", "--port=8080"],
                                       "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1}}])
    cluster.create({**server, "metadata": {"name": "server", "namespace": "default"}})
    address = cluster.wait_for("pod", "server", namespace="default").ip
    cluster.create({"apiVersion": "v1", "kind": "ResourceQuota", "metadata": {"name": "q"},
                    "spec": {"hard": {"limits.memory": "1Gi"}}})
    cluster.wait_for("resourcequota", "q", lambda quota: quota.at("status.hard"))
    cluster.client_pod()
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    assert opener.open(f"http://{address}:8080/", timeout=30).status == 200
"""

TOLERATED_TESTS = """
@kp.behaviour("company/quota/is-set", source="https://company.example/rules")
def test_known(cluster):
    assert cluster.list("resourcequotas")

@kp.behaviour("company/nodes/answer")
def test_flaky(cluster):
    is_repeated = pathlib.Path("attempted").exists()
    pathlib.Path("attempted").touch()
    assert is_repeated
"""
EXPECTED = "- {id: company/quota/is-set, target: ours, reason: not yet, link: none, expires: '2999-01-01'}\n"

LEAVING_TESTS = """
def test_leaves(cluster):
    cluster.apply(priority("theirs"))
    cluster.apply(priority("ours"))
    cluster.apply(priority("ours"))
    cluster.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "ours", "namespace": "default"}})

def test_is_held(cluster):
    cluster.create(priority("held", finalizers=["kubeproof.test/held"]))
    kp.guest._TIME_TO_GO = 0

def test_dies(cluster):
    cluster.apply(priority("theirs"))
    cluster.create(priority("orphan"))
    os._exit(9)
"""


class OnOneCluster(unittest.TestCase):
    kind = Cluster
    cluster: Cluster

    @classmethod
    def setUpClass(cls) -> None:
        cls.cluster = cls.kind(PROGRAM, "--nodes=1", *UP_FLAGS)
        cls.addClassCleanup(cls.cluster.end)

    def setUp(self) -> None:
        directory = tempfile.TemporaryDirectory(prefix="company-")
        self.addCleanup(directory.cleanup)
        self.runners = Runners([PROGRAM], Path(self.cluster.kubeconfig), Path(directory.name))
        self.api = Admin(self.cluster.kubeconfig)

    def write(self, name: str, text: str) -> None:
        (self.runners.directory / name).write_text(HEAD * name.endswith(".py") + text, "utf-8")

    def names(self, path: str) -> set[str]:
        return {each["metadata"]["name"] for each in self.api.call(path)["items"]}


class BothRunners(OnOneCluster):
    def test_they_give_the_same_verdicts(self) -> None:
        check_company(self.runners, with_dns=False)


class Network(OnOneCluster):
    kind = RealCluster

    def test_a_client_pod_reaches_other_namespaces_under_a_quota(self) -> None:
        self.write("test_it.py", NETWORK_TESTS)
        ended = self.runners.pytest()
        self.assertEqual((ended.code, ended.outcomes), (0, {"test_reaches": "pass"}), ended.output)


class Rules(OnOneCluster):
    def test_a_refusal_is_a_verdict_only_if_it_is_about_the_tests_own_pod(self) -> None:
        self.write("test_it.py", POLICY_TESTS)
        self.write("patch.yaml", OWNER_PATCH)
        with self.runners.policies():
            plain = self.runners.pytest("--kubeproof-namespace-labels=owner=a")
            patched = self.runners.pytest("--kubeproof-namespace-labels=owner=a", "--kubeproof-pod-patch=patch.yaml")
        self.assertEqual({name: (outcome, patched.outcomes[name]) for name, outcome in plain.outcomes.items()}, {
            "test_accepts_any_refusal": ("inconclusive", "pass"), "test_expects_admission": ("inconclusive", "fail"),
            "test_workload": ("inconclusive", "pass"), "test_asks_about_the_label": ("pass", "fail"),
            "test_accepts_any_refusal_elsewhere": ("inconclusive", "inconclusive"),
            "test_as_written": ("pass", "pass")}, plain.output + patched.output)
        self.assertEqual((plain.code, patched.code), (4, 1))
        self.assertIn("Pod/p got the fields of the pod patch", patched.output)

    def test_a_refusal_by_the_runs_own_label_is_no_verdict(self) -> None:
        self.write("test_it.py", LABEL_TESTS)
        ended = self.runners.pytest("--kubeproof-namespace-labels=pod-security.kubernetes.io/enforce=baseline")
        self.assertEqual((ended.code, ended.outcomes), (4, {"test_is_refused": "inconclusive"}), ended.output)

    def test_one_report_has_the_catalogue_and_tolerates_the_same_failures(self) -> None:
        self.write("test_it.py", TOLERATED_TESTS)
        self.write("expected.yaml", EXPECTED)
        flags = ["--tests=.", f"--only=company/,{BUILT_IN}"]
        first = self.runners.conform(*flags, "--retries=1", "--extra-expected-failures=expected.yaml")
        self.assertEqual((first.code, first.outcomes),
                         (0, {BUILT_IN: "pass", "test_known": "expected-failure", "test_flaky": "pass"}), first.output)
        self.assertTrue(first.results["test_flaky"]["flaky"])
        self.assertIn("https://company.example/rules", str(first.record["behaviours"]))

        (self.runners.directory / "out").rename(self.runners.directory / "baseline")
        second = self.runners.conform(*flags, "--baseline=baseline")
        self.assertEqual((second.code, second.results["test_known"]["change"]), (0, "same-failure"), second.output)

    def test_objects_of_the_tests_are_removed_or_named(self) -> None:
        self.write("test_it.py", LEAVING_TESTS)
        self.api.call(CLASSES, {"metadata": {"name": "theirs"}, "value": 1})
        before = self.names(CLASSES)
        ended = self.runners.pytest("-k", "not dies")
        self.assertEqual((ended.code, self.names(CLASSES)), (0, before | {"held"}), ended.output)
        self.assertIn("could not be removed: PriorityClass/held", ended.output.splitlines()[-1])
        self.assertNotIn("ours", self.names("/api/v1/namespaces/default/configmaps"))

        ended = self.runners.conform("--tests=test_it.py", "--only=test-dies")
        self.assertEqual((ended.code, self.names(CLASSES)), (4, before | {"held"}), ended.output)
        self.assertIn("pytest ended with exit code 9", ended.output)

    def test_a_cluster_that_does_not_answer_is_an_unsuitable_environment(self) -> None:
        self.write("test_it.py", "def test_a(cluster): assert cluster.list('nodes')")
        with socket.socket() as closed:
            closed.bind(("127.0.0.1", 0))
            self.write("closed", self.api.text.replace(self.api.server, f"https://127.0.0.1:{closed.getsockname()[1]}"))
            away = self.runners._replace(kubeconfig=Path("closed"))
            for ended in away.pytest(), away.conform("--tests=.", "--area=python"):
                self.assertEqual(ended.code, 3, ended.output)
                self.assertIn("NO VERDICT", ended.record["verdict"]["line"])


if __name__ == "__main__":
    parser = argument_parser(description=__doc__)
    parser.add_argument("--kubernetes", help="a release to start instead of the bundled cluster")
    options, rest = parser.parse_known_args()
    PROGRAM = os.path.realpath(options.kubeproof)
    UP_FLAGS = [f"--kubernetes={options.kubernetes}"] if options.kubernetes else []
    unittest.main(argv=[sys.argv[0], *rest])
