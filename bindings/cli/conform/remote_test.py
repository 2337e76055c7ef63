#!/usr/bin/env python3
"""`kubeproof conform --kubeconfig` as people use it: on servers of every kind, by every kind of kubeconfig, on a
cluster of `kubeproof up` as a stranger, interrupted and killed."""

import http.client
import http.server
import json
import os
import re
import shlex
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import unittest

sys.dont_write_bytecode = True
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402
from test_front import Front, creates, refusal  # noqa: E402

PROGRAM = ""
BEHAVIOUR = "api/object/create-answers-201"


class ApiServer(http.server.ThreadingHTTPServer):
    """Knows its version, one node, and the user with the token that it was told."""

    daemon_threads = True

    def __init__(self, version="v1.37.0", token=None, path="", allowed=True, user="jane"):
        super().__init__(("127.0.0.1", 0), Request)
        self.version, self.token, self.path, self.allowed, self.user = version, token, path, allowed, user
        self.url = f"http://127.0.0.1:{self.server_port}{path}"
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()

    def answer(self, path):
        if path == "/version":
            return {"gitVersion": self.version, "platform": "linux/arm64"}
        if path.endswith("/selfsubjectreviews"):
            return {"status": {"userInfo": {"username": self.user}}}
        if path.endswith("/selfsubjectaccessreviews"):
            return {"status": {"allowed": self.allowed}}
        if path.startswith("/api/v1/nodes"):
            info = {"operatingSystem": "linux", "architecture": "arm64"}
            ready = {"conditions": [{"type": "Ready", "status": "True"}], "nodeInfo": info}
            return {"items": [{"metadata": {"name": "a"}, "status": ready}, {"metadata": {"name": "b"}}]}
        return None


class Request(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        self.rfile.read(int(self.headers.get("content-length", 0)))
        server = self.server
        known = server.token is None or self.headers.get("authorization") == "Bearer " + server.token
        inside = self.path.startswith(server.path)
        body = server.answer(self.path[len(server.path):]) if known and inside else None
        text = json.dumps(body or {"kind": "Status", "message": "no"}).encode()
        self.send_response(200 if body else 404 if known else 401)
        self.send_header("content-length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_POST = do_GET

    def log_message(self, *_):
        pass


class Proxy:
    """Forwards requests with absolute URIs to one server. Like Squid, it denies CONNECT."""

    def __init__(self):
        self.asked = []
        self.socket = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.socket.getsockname()[1]}"
        threading.Thread(target=self.serve, daemon=True).start()

    def serve(self):
        while True:
            try:
                client, _ = self.socket.accept()
            except OSError:  # closed
                return
            head = b""
            while not head.endswith(b"\r\n\r\n"):
                head += client.recv(1)
            if head.startswith(b"CONNECT "):
                client.sendall(b"HTTP/1.1 403 Forbidden\r\n\r\n")
                client.close()
                continue
            self.asked.append(head.split()[1].decode().split("/")[2])
            host, port = self.asked[-1].split(":")
            server = socket.create_connection((host, int(port)))
            self.origin = f"http://{self.asked[-1]}".encode()
            server.sendall(head.replace(self.origin, b""))
            for one, other in ((client, server), (server, client)):
                threading.Thread(target=self.pass_on, args=(one, other), daemon=True).start()

    def pass_on(self, source, target):
        try:
            while data := source.recv(65536):
                target.sendall(data.replace(b" " + self.origin, b" "))
            target.shutdown(socket.SHUT_WR)
        except OSError:  # the other side has ended
            source.close()
            target.close()


def config(server, user="", cluster=""):
    return (f"current-context: a\ncontexts: [{{name: a, context: {{cluster: a, user: a}}}}]\n"
            f"clusters: [{{name: a, cluster: {{server: '{server}'{cluster}}}}}]\n"
            f"users: [{{name: a, user: {{{user}}}}}]\n")


class Conform(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="conform-")
        self.addCleanup(folder.cleanup)
        self.folder = folder.name

    def file(self, name, text):
        path = os.path.join(self.folder, name)
        with open(path, "w", encoding="utf-8") as file:
            file.write(text)
        return path

    def conform(self, *flags, **variables):
        """Its exit code, and what it printed on either stream."""
        environment = {"PATH": os.environ["PATH"], "HOME": self.folder, **variables}
        run = subprocess.run([PROGRAM, "conform", *flags], cwd=self.folder, env=environment, stdin=subprocess.DEVNULL,
                             capture_output=True, text=True, timeout=120, check=False)
        return run.returncode, run.stdout, run.stderr

    def outcomes(self, kubeconfig, ids, *flags, code=0):
        """Of a run that must not fail: results by id, and what it printed as errors."""
        ended, out, error = self.conform("--kubeconfig", kubeconfig, "--id", ",".join(ids), "--out=run", *flags)
        self.assertEqual(code, ended, out + error)
        with open(os.path.join(self.folder, "run/results.json"), encoding="utf-8") as file:
            return {each["id"]: each for each in json.load(file)["results"]}, error

    def look(self, text, *flags, **variables):
        """Who sees a cluster need not test it."""
        kubeconfig = self.file("config", text)
        return self.conform("--kubeconfig", kubeconfig, "--dry-run", "--id", BEHAVIOUR, *flags, **variables)


class Servers(Conform):
    def serve(self, **options):
        server = ApiServer(**options)
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return server

    def test_the_cluster_is_introduced(self):
        code, out, error = self.look(config(self.serve(version="v1.29.3-eks-1234", path="/clusters/a").url))
        self.assertEqual(0, code, error)
        self.assertRegex(error, r"cluster: v1\.29\.3-eks-1234 at 127\S+ \(linux/arm64\), as user jane\n"
                                r"nodes: 1 of 2 are ready and schedulable \(1 linux/arm64\)\n")
        self.assertIn("would run       remote", out)

    def test_what_the_release_or_its_makers_do_not_promise_is_left_out(self):
        kubeconfig = self.file("config", config(self.serve(version="v1.18.1+k3s1").url))
        _, out, _ = self.conform("--kubeconfig", kubeconfig, "--dry-run")
        self.assertRegex(out, r"not-applicable .*: new in Kubernetes 1\.\d+\n")
        self.assertRegex(out, r"not-applicable .*: needs disruption\n")
        self.assertNotIn("api/watch/as-server-sent-events", out)
        _, out, _ = self.conform("--kubeconfig", kubeconfig, "--dry-run", "--profile=roadmap", "--allow-disruptive")
        self.assertIn("api/watch/as-server-sent-events", out)
        self.assertNotIn("needs disruption", out)

    def test_a_proxy_stands_in_the_kubeconfig(self):
        server, proxy = self.serve(), Proxy()
        self.addCleanup(proxy.socket.close)
        code, _, error = self.look(config(server.url, cluster=f", proxy-url: '{proxy.url}'"))
        self.assertEqual((0, {server.url[7:]}), (code, set(proxy.asked)), error)

    def test_what_keeps_a_run_from_starting_is_one_message(self):
        with socket.socket() as closed:  # bound, and nobody listens
            closed.bind(("127.0.0.1", 0))
            nobody = f"http://127.0.0.1:{closed.getsockname()[1]}"
            for text, words in (
                    (config(nobody), "connection refused"),
                    (config(self.serve(token="good").url, "token: bad"), "refuses the credentials"),
                    (config(self.serve(path="/elsewhere").url[:-10]),
                     "is not an API server: it answers GET /version with 404"),
                    (config(self.serve(allowed=False).url), 'user "jane" may not create namespaces'),
                    (config(self.serve(allowed=False, user="system:anonymous").url),
                     "does not recognise the user in the kubeconfig"),
                    (config("https://h", "exec: {apiVersion: client.authentication.k8s.io/v1, command: 'false'}"),
                     "false failed with exit code 1"),
                    (config("http://h", cluster=", proxy-url: 'ftp://p'"), "unsupported scheme \"ftp\"")):
                code, out, error = self.look(text)
                self.assertEqual((3, ""), (code, out), error)
                self.assertIn(words, error)
                self.assertEqual(1, error.count("\n"), error)

    def test_the_cluster_may_be_that_of_kubectl(self):
        first = self.file("first", "current-context: b\nusers: [{name: u, user: {token: t}}]\n")
        second = self.file("second", config(self.serve(token="t", user="joe").url))
        third = self.file("third", "contexts: [{name: b, context: {cluster: a, user: u}}]\n")
        flags = ("--backend=remote", "--dry-run", "--id", BEHAVIOUR)
        code, _, error = self.conform(*flags, KUBECONFIG=f"{first}:/no:{second}:{third}")
        self.assertEqual(0, code, error)
        self.assertIn("as user joe", error)
        code, _, error = self.conform(*flags, "--context=a", KUBECONFIG=f"{first}:{second}")
        self.assertEqual(3, code, "without the token")


class Api(Admin):
    def made_by_tests(self, *kinds, going=True):
        """Names; on request without those of what is going."""
        items = [item["metadata"] for kind in kinds or ("namespaces", "persistentvolumes")
                 for item in self.call("/api/v1/" + kind)["items"]]
        return [item["name"] for item in items
                if item["name"].startswith("kubeproof-") and (going or "deletionTimestamp" not in item)]


class Stranger(Conform):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(PROGRAM, "--nodes=1")
        cls.api = Api(cls.cluster.kubeconfig)

    @classmethod
    def tearDownClass(cls):
        cls.cluster.end()

    def kubeconfig(self, user):
        """The cluster's, with another user."""
        return re.sub(r"\nusers:.*?(?=\n\w|\Z)", "\nusers: [{name: kubeproof, user: {" + user + "}}]", self.api.text,
                      flags=re.S)

    def token(self, account):
        accounts = "/api/v1/namespaces/default/serviceaccounts"
        self.api.call(accounts, {"metadata": {"name": account}})
        return self.api.call(f"{accounts}/{account}/token", {"spec": {}})["status"]["token"]

    def test_faults_need_agents(self) -> None:
        for flag in ("--allow-disruptive", "--dry-run"):
            code, out, error = self.conform("--kubeconfig", self.cluster.kubeconfig, "--faults", flag)
            self.assertEqual((3, ""), (code, out), error)
            self.assertIn("--faults: the cluster's nodes have no agents", error)

    def test_a_login_program_gives_a_certificate_or_a_token(self):
        log = os.path.join(self.folder, "log")
        status = {"clientCertificateData": self.api.data("client-certificate").decode(),
                  "clientKeyData": self.api.data("client-key").decode()}
        credential = {"apiVersion": "client.authentication.k8s.io/v1", "kind": "ExecCredential"}
        for answers, asked in (([status], 1), ([{"token": "wrong"}, status], 2)):
            names = [self.file(str(i), json.dumps({**credential, "status": each})) for i, each in enumerate(answers, 1)]
            script = self.file("login", f"#!/bin/sh\necho \"$A $*\" >> {shlex.quote(log)}\n"
                                        f"cat {self.folder}/$(wc -l < {shlex.quote(log)})\n")
            os.chmod(script, 0o755)
            user = (f"exec: {{apiVersion: client.authentication.k8s.io/v1, command: {script}, args: [b, c], "
                    "env: [{name: A, value: a}], interactiveMode: IfAvailable}")
            kubeconfig = self.file("config", self.kubeconfig(user))
            code, out, error = self.conform("--kubeconfig", kubeconfig, "--id", BEHAVIOUR)
            self.assertEqual(0, code, out + error)
            self.assertIn("1 pass", out)
            with open(log, encoding="utf-8") as file:
                self.assertEqual(["a b c\n"] * asked, file.readlines(), names)
            os.remove(log)

    def test_an_expected_failure_applies_only_to_its_target(self):
        for target, code, remark in ("v1.20-1.99", 1, "was expected to fail"), ("1.19", 0, "on 1.19, not on 1."):
            entry = {"id": BEHAVIOUR, "target": target, "reason": "r", "link": "l", "expires": "9999-12-31"}
            expected = self.file("expected.yaml", json.dumps([entry]))
            results, error = self.outcomes(self.cluster.kubeconfig, [BEHAVIOUR], "--expected-failures", expected,
                                           code=code)
            self.assertIn(remark, error + results[BEHAVIOUR].get("message", ""))

    def test_a_user_without_rights_is_told_which(self):
        code, out, error = self.look(self.kubeconfig("token: " + self.token("weak")))
        self.assertEqual((3, ""), (code, out), error)
        self.assertIn('user "system:serviceaccount:default:weak" may not create namespaces', error)
        code, out, error = self.look(self.kubeconfig(""))
        self.assertEqual((3, ""), (code, out), error)
        self.assertIn("does not accept the credentials", error)

    def test_what_nobody_can_see_is_not_called_removed(self):
        kubeconfig = self.file("config", self.kubeconfig("token: " + self.token("blind")))
        code, out, error = self.conform("--kubeconfig", kubeconfig, "--clean-up")
        self.assertEqual((3, ""), (code, out), error)
        self.assertIn("cannot list the cluster's namespaces; to delete the objects that the tests created, run: ",
                      error)

    def test_rights_that_single_tests_need_are_no_failures(self):
        account = {"kind": "ServiceAccount", "name": "builder", "namespace": "default"}
        rbac = "/apis/rbac.authorization.k8s.io/v1/"
        rule = {"apiGroups": [""], "resources": ["namespaces", "configmaps", "serviceaccounts"], "verbs": ["*"]}
        self.api.call(rbac + "clusterroles", {"metadata": {"name": "builder"}, "rules": [rule]})
        self.api.call(rbac + "clusterrolebindings", {
            "metadata": {"name": "builder"}, "subjects": [account],
            "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "builder"}})
        kubeconfig = self.file("config", self.kubeconfig("token: " + self.token("builder")))
        ids = [BEHAVIOUR, "scheduling/priority/comes-with-the-class", "auth/rbac/denies-what-nothing-allows"]
        results, _ = self.outcomes(kubeconfig, ids, code=4)  # their areas have no other test
        self.assertEqual(["pass", "not-applicable", "not-applicable"], [results[each]["outcome"] for each in ids])
        self.assertIn("create priorityclasses.scheduling.k8s.io", results[ids[1]]["message"])
        self.assertRegex(results[ids[2]]["message"], "may not .*impersonate")

    def test_what_runs_pods_does_not_wait_for_an_image_that_nobody_has(self):
        ids = ["apps/replicaset/replaces-a-deleted-pod", "scheduling/assign/picks-up-pods-without-node"]
        for image, outcomes in (("kubeproof/missing:v1", ["not-applicable", "pass"]),
                                ("mirror.local/testpod", ["pass"] * 2)):
            results, error = self.outcomes(self.cluster.kubeconfig, ids, "--image", image,
                                           code=0 if outcomes[0] == "pass" else 4)
            self.assertEqual(outcomes, [results[each]["outcome"] for each in ids], error)
            self.assertEqual(outcomes[0] == "not-applicable", "kubeproof image push" in error)
            if outcomes[0] == "not-applicable":
                self.assertIn("the nodes cannot run kubeproof/missing:v1: ErrImagePull", results[ids[0]]["message"])

    def stand_before(self, judge):
        """The kubeconfig of the same cluster behind a server that has its own mind."""
        front = Front(self.api, judge)
        self.addCleanup(front.server_close)
        self.addCleanup(front.shutdown)
        return config(front.url, "token: t")

    def test_a_busy_server_and_credentials_that_expire_fail_nothing(self):
        asked, token = [], self.file("token", "first")
        one_at_a_time = threading.Lock()

        def judge(_method, _path, headers, _body):
            with one_at_a_time:
                asked.append(headers.get("authorization"))
                if len(asked) % 10 == 0:
                    return 429, ["retry-after: 1"], "Too many requests, please try again later.\n"
                if asked.count("Bearer first") == 15:
                    os.replace(self.file("new-token", "second"), token)
                with open(token, encoding="utf-8") as file:
                    return None if asked[-1] == "Bearer " + file.read() else refusal("Unauthorized", 401)

        text = self.stand_before(judge).replace("token: t", f"tokenFile: {token}")
        results, _ = self.outcomes(self.file("config", text), [BEHAVIOUR])
        self.assertEqual("pass", results[BEHAVIOUR]["outcome"])
        self.assertIn("Bearer second", asked)

    def test_what_admission_makes_of_pods_is_no_failure(self):
        def judge(method, path, _headers, body):
            if not creates("pods", method, path):
                return None
            pod = json.loads(body)
            for container in pod["spec"]["containers"]:
                container["imagePullPolicy"] = "Always"
            return json.dumps(pod).encode()

        kubeconfig = self.file("config", self.stand_before(judge))
        ids = ["pods/defaults/of-containers", BEHAVIOUR]
        results, error = self.outcomes(kubeconfig, ids)
        self.assertEqual(["pass", "pass"], [results[each]["outcome"] for each in ids])
        self.assertIn("admission on this cluster changes pods: spec.containers[c].imagePullPolicy", error)

    def test_policies_are_told_before_the_first_test_or_by_it(self):
        def judge(method, path, _headers, body):
            if creates("namespaces", method, path) and "team" not in json.loads(body)["metadata"]["labels"]:
                return refusal('admission webhook "labels" denied the request: want label team')
            if creates("pods", method, path):
                return refusal('admission webhook "pods" denied the request: no pods')
            return None

        kubeconfig = self.file("config", self.stand_before(judge))
        code, out, error = self.conform("--kubeconfig", kubeconfig, "--id", BEHAVIOUR)
        self.assertEqual((3, ""), (code, out), error)
        self.assertIn("denied the request: want label team; if a policy requires labels, set them with "
                      "--namespace-labels", error)
        ids = [BEHAVIOUR, "pods/defaults/of-containers", "apps/replicaset/replaces-a-deleted-pod"]
        results, _ = self.outcomes(kubeconfig, ids, "--namespace-labels=team=a", "--allow-no-pods", code=4)
        self.assertEqual(["pass", "not-applicable", "not-applicable"], [results[each]["outcome"] for each in ids])
        for each in ids[1:]:
            self.assertIn('admission webhook "pods" denied the request', results[each]["message"])

    def test_pod_security_that_refuses_a_restricted_pod_is_no_policy(self):
        def judge(method, path, _headers, _body):
            message = 'pods "p" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot'
            return refusal(message) if creates("pods", method, path) else None

        ids = [BEHAVIOUR, "pods/defaults/of-containers"]
        results, _ = self.outcomes(self.file("config", self.stand_before(judge)), ids, code=4)
        self.assertIn("a sound cluster does not refuse this", results[ids[1]]["message"])

    def test_the_policies_of_tests_are_not_taken_for_the_clusters(self):
        ids = ["api/policy/refuses-what-breaks-a-rule", "pods/standards/refuse-what-their-level-forbids"]
        results, _ = self.outcomes(self.file("config", self.stand_before(lambda *_: None)), ids)
        self.assertEqual(["pass", "pass"], [results[each]["outcome"] for each in ids], results)

    def test_many_inconclusive_tests_are_no_pass(self) -> None:
        def judge(method: str, path: str, _headers: dict[str, str], _body: bytes) -> object:
            return refusal("Unauthorized", 401) if creates("configmaps", method, path) else None

        kubeconfig = self.file("config", self.stand_before(judge))
        code, out, error = self.conform("--kubeconfig", kubeconfig, "--only", "api/object/")
        self.assertEqual(4, code, out + error)
        self.assertRegex(out, r"\d+ of \d+ tests are inconclusive, and a run passes with at most 5 %\n")
        self.assertRegex(out, r"remote: +\d+ pass")
        self.assertNotIn("failed:", out)

    def test_a_run_shares_namespaces_and_leaves_none(self) -> None:
        created = []

        def judge(method: str, path: str, _headers: dict[str, str], _body: bytes) -> None:
            if creates("namespaces", method, path):
                created.append(path)

        kubeconfig = self.file("config", self.stand_before(judge))
        code, out, error = self.conform("--kubeconfig", kubeconfig, "--only", "api/object/", "--jobs=2")
        self.assertEqual(0, code, out + error)
        self.assertLess(len(created), int(re.search(r"(\d+) pass", out).group(1)))
        self.assertRegex(out, r"median reaction times: a write .*\npeak load: \d+ terminating namespaces")
        self.assertEqual([], self.api.made_by_tests())

    def test_a_cluster_that_mishandles_a_used_namespace_passes_with_fresh_namespaces(self) -> None:
        used = set()

        def judge(method: str, path: str, _headers: dict[str, str], body: bytes) -> object:
            if not creates("configmaps", method, path) or "dryRun" in path:
                return None
            is_used = path in used
            used.add(path)
            return body.replace(b'"name":"', b'"name":"!', 1) if is_used else None

        ids = "--id=api/object/uid-and-creation-time-never-change,api/object/no-op-update-keeps-the-version"
        words = "--kubeconfig", self.file("config", self.stand_before(judge)), ids, "--jobs=1"
        code, out, error = self.conform(*words)
        self.assertEqual(1, code, out + error)
        self.assertRegex(out, "failed in a namespace of an earlier test: 1; .* add --fresh-namespaces")
        code, out, error = self.conform(*words, "--fresh-namespaces")
        self.assertEqual(0, code, out + error)

    def test_a_failure_on_a_healthy_cluster_explains_itself(self) -> None:
        def judge(method: str, path: str, _headers: dict[str, str], body: bytes) -> object:
            is_of_test = creates("pods", method, path) and json.loads(body)["metadata"]["name"] == "p"
            return body.replace(b'"name":"c"', b'"name":"other"') if is_of_test else None

        kubeconfig = self.file("config", self.stand_before(judge))
        code, out, error = self.conform("--kubeconfig", kubeconfig, "--id", "pods/status/of-a-running-pod")
        self.assertEqual(1, code, out + error)
        self.assertRegex(out, r"pods:\n +Pod p: Running on \S+\n +container other: running, ready\n")
        self.assertNotIn("the cluster is broken", out)

    def test_streams_refuse_a_client_that_accepts_only_json_as_in_kubernetes(self) -> None:
        pods = "/api/v1/namespaces/default/pods"
        self.api.call(pods, {"metadata": {"name": "echo"}, "spec": {"containers": [{"name": "c", "image": "i"}]}})
        self.assertTrue(wait_until(lambda: self.api.call(pods + "/echo")["status"]["phase"] == "Running", 30))
        for version, accept, status in ((4, "application/json", 406), (4, "application/json, */*", 101),
                                        (5, "application/json", 101)):
            connection = http.client.HTTPSConnection(self.api.server[8:], context=self.api.context, timeout=30)
            self.addCleanup(connection.close)
            connection.request("GET", pods + "/echo/exec?stdout=true&command=true", headers={
                "accept": accept, "connection": "Upgrade", "upgrade": "websocket", "sec-websocket-version": "13",
                "sec-websocket-key": "A" * 22 + "==", "sec-websocket-protocol": f"v{version}.channel.k8s.io"})
            self.assertEqual(status, connection.getresponse().status, (version, accept))

    def start(self):
        """A run whose tests have made something."""
        process = subprocess.Popen([PROGRAM, "conform", "--kubeconfig", self.cluster.kubeconfig, "--area=apps,storage"],
                                   cwd=self.folder, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                   stderr=subprocess.STDOUT, text=True, preexec_fn=die_with_parent)
        self.assertTrue(wait_until(lambda: len(self.api.made_by_tests("namespaces", going=False)) > 3, 30))
        return process

    def test_an_interrupted_run_removes_what_it_has_made(self):
        with self.start() as process:
            process.send_signal(signal.SIGINT)
            out = process.communicate(timeout=90)[0]
            self.assertEqual(4, process.returncode, out)
            self.assertEqual([], self.api.made_by_tests(), out)

    def test_a_crd_whose_conversion_webhook_is_gone_is_removed(self):
        mark, definitions = "kubeproof-b2c4d5", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
        group = f"{mark}-a.example.com"
        versions = [{"name": name, "served": True, "storage": name == "v1",
                     "schema": {"openAPIV3Schema": {"type": "object"}}} for name in ("v1", "v2")]
        metadata = {"name": f"things.{group}", "labels": {"kubeproof.test/run": mark}}
        self.api.call(definitions, {"metadata": metadata, "spec": {
            "group": group, "scope": "Cluster", "names": {"kind": "Thing", "plural": "things"}, "versions": versions}})
        self.assertTrue(wait_until(lambda: group in json.dumps(self.api.call("/apis")), 30))
        self.api.call(f"/apis/{group}/v1/things", {"apiVersion": f"{group}/v1", "kind": "Thing",
                                                   "metadata": {"name": "old"}})
        definition = self.api.call(f"{definitions}/things.{group}")
        definition["spec"]["versions"] = [version | {"storage": not version["storage"]} for version in versions]
        definition["spec"]["conversion"] = {"strategy": "Webhook", "webhook": {
            "conversionReviewVersions": ["v1"], "clientConfig": {"service": {"namespace": "default", "name": "gone"}}}}
        self.api.call(f"{definitions}/things.{group}", definition, "PUT")
        code, out, error = self.conform("--kubeconfig", self.cluster.kubeconfig, f"--clean-up={mark}")
        self.assertEqual(0, code, out + error)
        self.assertNotIn(group, json.dumps(self.api.call(definitions)))

    def test_a_killed_run_says_before_how_to_remove_what_it_has_made(self):
        with self.start() as process:
            process.kill()
            out = process.communicate()[0]
        command = re.search(r"clean up with: kubeproof (conform .*--clean-up=\S+)", out).group(1)
        # Two more with the run's mark: its last deletions may still be on their way.
        held, finalized = (command.rsplit("=", 1)[1] + name for name in ("-held", "-finalized"))
        for name in (held, finalized):
            self.api.call("/api/v1/namespaces", {"metadata": {"name": name}})
        self.api.call(f"/api/v1/namespaces/{held}/configmaps",
                      {"metadata": {"name": "held", "finalizers": ["kubeproof.test/hold"]}})
        namespace = self.api.call(f"/api/v1/namespaces/{finalized}")
        namespace["spec"]["finalizers"].append("kubeproof.test/hold")
        self.api.call(f"/api/v1/namespaces/{finalized}/finalize", namespace, "PUT")
        code, out, error = self.conform(*shlex.split(command)[1:])
        self.assertEqual(0, code, out + error)
        self.assertEqual([], self.api.made_by_tests())


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    PROGRAM = os.path.realpath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
