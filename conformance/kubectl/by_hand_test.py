#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""The command lines of the roadmap, flag by flag: as written with their errors, and corrected.

    by_hand_test.py --kubeproof PROGRAM
"""

import base64
import glob
import http.server
import json
import os
import re
import ssl
import subprocess
import sys
import threading
import unittest
import urllib.request
from typing import Any

sys.dont_write_bytecode = True
from by_hand import ByHand  # noqa: E402
from harness.doctor import has_real_containers  # noqa: E402
from harness.ports import free_port, free_ports  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

UNIT = os.path.join(os.path.dirname(os.path.abspath(__file__)),
                    "../../bindings/components/kubeproof-kubelet.service")
PODS = "/api/v1/namespaces/default/pods"
WHO = "/apis/authentication.k8s.io/v1/selfsubjectreviews"

program = ""
plane = ByHand()


def setUpModule() -> None:
    plane.begin(program)
    unittest.addModuleCleanup(plane.end)
    plane.start_apiserver(plane.port)


def pod(name: str, container: dict[str, Any], **spec: Any) -> dict[str, Any]:
    main = {"name": "main", "image": "busybox", "imagePullPolicy": "Never", **container}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name}, "spec": {"containers": [main], **spec}}


def who(**how: Any) -> Any:
    return plane.call(WHO, {"kind": "SelfSubjectReview"}, **how)["status"]["userInfo"]


class Mistakes(unittest.TestCase):
    """RM-1.1-01, RM-5-03"""

    def test_each_gets_one_clear_line(self) -> None:
        store = f"https://127.0.0.1:{plane.store}"
        for flag, said in [(f"--etcd-servers={store}, {store}", "--etcd-servers: spaces around"),
                           ("--service-cluster-ip-range=127.0.0.0/8", "--service-cluster-ip-range: "),
                           ("--service-account-issuer=", "--service-account-issuer: "),
                           ("--service-account-signing-key-file=", "--service-account-signing-key-file: "),
                           (f"--tls-cert-file={plane.folder}/none.crt", "--tls-cert-file: "),
                           ("--enable-admission-plugins=NodeRestrictions", 'plugin "NodeRestrictions" is unknown'),
                           ("--no-such-flag", "unknown flag --no-such-flag")]:
            with self.subTest(flag):
                others = [word for word in plane.apiserver_flags(0) if not word.startswith(flag.split("=")[0] + "=")]
                run = subprocess.run([program, "tool", "component", "apiserver", *others, flag], capture_output=True,
                                     text=True, timeout=30, check=False)
                self.assertEqual((run.returncode, run.stderr.count("\n")), (2, 1), run.stderr)
                self.assertIn(said, run.stderr)


class NamesItsCaller(http.server.BaseHTTPRequestHandler):
    """Plays a kubelet: each log says how it was asked for, and by whom."""

    def do_GET(self) -> None:
        text = f"{self.headers['Host']} {self.connection.getpeercert()['subject'][0][0][1]}".encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_: Any) -> None:
        pass


class ApiserverFlags(unittest.TestCase):
    """RM-1.1-02"""

    def test_addresses(self) -> None:
        self.assertEqual(plane.call("/api/v1/namespaces/default/services/kubernetes")["spec"]["clusterIP"], "10.96.0.1")
        self.assertEqual(plane.call("/apis/networking.k8s.io/v1/servicecidrs/kubernetes")["spec"]["cidrs"],
                         ["10.96.0.0/12"])
        [subset] = plane.call("/api/v1/namespaces/default/endpoints/kubernetes")["subsets"]
        self.assertEqual(subset["addresses"][0]["ip"], "192.0.2.13")

    def test_users_have_certificates_and_roles(self) -> None:
        self.assertEqual(who(user="robin")["username"], "robin")
        self.assertEqual(plane.ask(PODS, user="robin")[0], 403)

    def test_a_node_writes_no_other_node(self) -> None:
        status, text = plane.ask("/api/v1/nodes", {"metadata": {"name": "other"}}, user="node")
        self.assertEqual(status, 403, text)

    def test_bootstrap_tokens(self) -> None:
        plane.call("/api/v1/namespaces/kube-system/secrets", {
            "metadata": {"name": "bootstrap-token-abcdef"}, "type": "bootstrap.kubernetes.io/token",
            "stringData": {"token-id": "abcdef", "token-secret": "0123456789abcdef",
                           "usage-bootstrap-authentication": "true"}})
        headers = {"authorization": "Bearer abcdef.0123456789abcdef"}
        self.assertTrue(wait_until(lambda: plane.ask("/api", user="", headers=headers)[0] == 200, 30))
        self.assertEqual(who(user="", headers=headers)["username"], "system:bootstrap:abcdef")

    def test_the_allowed_proxy_speaks_for_users(self) -> None:
        headers = {"X-Remote-User": "kim", "X-Remote-Group": "ops", "X-Remote-Extra-Floor": "3"}
        user = who(user="front-proxy-client", headers=headers)
        self.assertEqual((user["username"], user["groups"][0], user["extra"]["floor"]), ("kim", "ops", ["3"]))
        self.assertEqual(plane.ask("/api", user="other-proxy", headers=headers)[0], 401)

    def test_tokens_of_service_accounts(self) -> None:
        accounts = "/api/v1/namespaces/default/serviceaccounts"
        plane.call(accounts, {"metadata": {"name": "robot"}})
        token = plane.call(accounts + "/robot/token", {"spec": {}})["status"]["token"]
        claims = json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))
        self.assertEqual(claims["iss"], "https://kubernetes.default.svc.cluster.local")
        self.assertEqual(who(user="", headers={"authorization": "Bearer " + token})["username"],
                         "system:serviceaccount:default:robot")

    def test_kubelets_are_asked_at_the_preferred_address_with_the_certificate(self) -> None:
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=f"{plane.folder}/ca.crt")
        context.verify_mode = ssl.CERT_REQUIRED
        context.load_cert_chain(f"{plane.folder}/node.crt", f"{plane.folder}/node.key")
        kubelet = http.server.HTTPServer(("127.0.0.1", 0), NamesItsCaller)
        kubelet.socket = context.wrap_socket(kubelet.socket, server_side=True)
        threading.Thread(target=kubelet.serve_forever, daemon=True).start()
        self.addCleanup(kubelet.server_close)
        self.addCleanup(kubelet.shutdown)
        plane.call("/api/v1/nodes", {"metadata": {"name": "played"}, "status": {
            "daemonEndpoints": {"kubeletEndpoint": {"Port": kubelet.server_port}},
            "addresses": [{"type": "InternalDNS", "address": "localhost"},
                          {"type": "InternalIP", "address": "127.0.0.1"}]}})
        plane.call(PODS, pod("played", {}, nodeName="played"))
        wait_until(lambda: plane.ask(PODS + "/played/log")[0] == 200, 30)
        self.assertEqual(plane.ask(PODS + "/played/log")[1],
                         f"127.0.0.1:{kubelet.server_port} kube-apiserver-kubelet-client")

    def test_privileged_containers_can_be_refused(self) -> None:
        privileged = pod("privileged", {"securityContext": {"privileged": True}})
        self.assertEqual(plane.ask(PODS + "?dryRun=All", privileged)[0], 201)
        port = free_port()
        strict = plane.start_apiserver(port, "--allow-privileged=false", "--enable-admission-plugins=AlwaysPullImages")
        self.addCleanup(strict.kill)
        status, text = plane.ask(PODS, privileged, port=port)
        self.assertEqual(status, 422, text)
        self.assertIn("spec.containers[0].securityContext.privileged: Forbidden: disallowed by cluster policy", text)
        templates = "/api/v1/namespaces/default/podtemplates"
        plain = plane.call(templates, {"metadata": {"name": "t"}, "template": {"spec": pod("t", {})["spec"]}},
                           port=port)
        changed = {**plain, "template": {"spec": privileged["spec"]}}
        self.assertEqual(plane.ask(templates + "/t", changed, port=port, method="PUT")[0], 422)
        self.assertIn("the admission plugin AlwaysPullImages has no effect here", plane.log())


class ControllerManagerFlags(unittest.TestCase):
    """RM-1.2-01"""

    def test_controllers_can_be_left_out(self) -> None:
        apps = "/apis/apps/v1/namespaces/default"
        for kind, name in (("deployments", "off"), ("replicasets", "on")):
            plane.call(f"{apps}/{kind}", {"metadata": {"name": name}, "spec": {
                "selector": {"matchLabels": {"app": name}},
                "template": {"metadata": {"labels": {"app": name}}, "spec": pod(name, {})["spec"]}}})
        manager = plane.start("controller-manager", "--kubeconfig=" + plane.kubeconfig("admin"),
                              "--controllers=*,-deployment")
        self.addCleanup(manager.kill)
        self.assertTrue(wait_until(lambda: plane.call(apps + "/replicasets/on")["status"]["replicas"] == 1, 30))
        self.assertEqual([each["metadata"]["name"] for each in plane.call(apps + "/replicasets")["items"]], ["on"])


def process_with(word: str) -> tuple[int, int]:
    """The one that has this word on its command line, and its parent; zeros while there is none."""
    for folder in glob.glob("/proc/[0-9]*"):
        try:
            with open(folder + "/cmdline", "rb") as line, open(folder + "/stat", encoding="utf-8") as stat:
                if word.encode() in line.read():
                    return int(folder[6:]), int(stat.read().rsplit(")", 1)[1].split()[1])
        except OSError:  # gone meanwhile
            continue
    return 0, 0


class KubeletUnit(unittest.TestCase):
    """RM-2.1-12, RM-2.1-16, RM-2.2-05, RM-3.1-08"""

    def setUp(self) -> None:
        if os.geteuid() != 0 or not has_real_containers(program):
            self.skipTest("this needs root and real containers")
        self.root = os.path.join(plane.folder, "root")
        os.makedirs(self.root + "/etc/kubernetes/manifests")
        for words in (["export", "busybox", "busybox.tar"], ["import", "busybox.tar"]):
            subprocess.run([program, "image", *words, "--image-store=images"], cwd=self.root, capture_output=True,
                           check=True)
        self.ports = free_ports(3)
        self.lifeline = subprocess.Popen(["sleep", "300"])
        self.addCleanup(self.lifeline.wait)
        self.addCleanup(self.lifeline.kill)

    def start_kubelet(self) -> "subprocess.Popen[bytes]":
        """As the unit does, with its files below a folder of the test."""
        with open(UNIT, encoding="utf-8") as unit:
            [line] = re.findall(r"ExecStart=\S+ tool component (.*) \$KUBELET_FLAGS", unit.read().replace("\\\n", ""))
        words = line.replace("=/", f"={self.root}/").replace("%l", "by-hand").split()
        return plane.start(*words, "--kubeconfig=" + plane.kubeconfig("node"), "--node-ip=127.0.0.1",
                           "--host-network-only", f"--pods-end-with={self.lifeline.pid}", "--eviction-hard=",
                           f"--image-store={self.root}/images", f"--client-ca-file={plane.folder}/ca.crt",
                           f"--port={self.ports[2]}",
                           f"--read-only-port={self.ports[0]}", f"--cadvisor-port={self.ports[1]}")

    def links(self) -> list[str]:
        return glob.glob(self.root + "/var/log/containers/*")

    def shows(self, port: int, path: str, text: str) -> bool:
        try:
            with urllib.request.urlopen(f"http://127.0.0.1:{port}{path}", timeout=30) as answer:
                return text in answer.read().decode()
        except OSError:  # the kubelet does not listen yet
            return False

    def test_a_static_pod_has_a_supervisor_and_a_log_and_outlives_the_kubelet(self) -> None:
        mark = os.path.basename(plane.folder) + "-collector"
        manifest = self.root + "/etc/kubernetes/manifests/collector.json"
        with open(manifest, "w", encoding="utf-8") as file:
            json.dump(pod("collector", {"command": ["sh", "-c", f"echo hello; sleep 300; : {mark}"]}, hostNetwork=True,
                          terminationGracePeriodSeconds=0), file)
        kubelet = self.start_kubelet()
        self.assertTrue(wait_until(lambda: self.links() and os.path.getsize(self.links()[0]), 60), plane.log())
        [link] = self.links()
        self.assertRegex(os.path.basename(link), r"^collector-by-hand_default_main-[0-9a-f]{64}\.log$")
        with open(link, encoding="utf-8") as log:
            self.assertRegex(log.read(), r"^\d{4}-\S+Z stdout F hello\n$")
        container, supervisor = process_with(mark)
        with open(f"/proc/{supervisor}/cmdline", "rb") as line:
            self.assertIn(b"supervisor", line.read())

        kubelet.terminate()
        kubelet.wait()
        self.start_kubelet()
        self.assertTrue(wait_until(lambda: self.shows(self.ports[0], "/stats/summary", '"main"'), 30), plane.log())
        self.assertTrue(self.shows(self.ports[1], "/metrics", 'container="main"'))
        self.assertEqual((process_with(mark), self.links()), ((container, supervisor), [link]))

        os.remove(manifest)
        self.assertTrue(wait_until(lambda: not self.links() and not os.path.exists(f"/proc/{supervisor}/exe"), 60),
                        plane.log())


if __name__ == "__main__":
    parser = argument_parser()
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
