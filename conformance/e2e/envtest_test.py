#!/usr/bin/env python3
"""The programs of `kubeproof envtest`, started as controller-runtime (Go) and kube-api-test (Java) start them."""

import glob
import json
import os
import re
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
import unittest
import urllib.error
import urllib.request

sys.dont_write_bytecode = True
from harness.ports import free_port  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

program = ""


def answer(url, context=None, token="", body=None):
    """Status and text; None while nobody answers."""
    headers = {"content-type": "application/json"}
    if token:
        headers["authorization"] = "Bearer " + token
    request = urllib.request.Request(url, body and json.dumps(body).encode(), headers)
    try:
        with urllib.request.urlopen(request, context=context, timeout=10) as response:
            return response.status, response.read().decode()
    except urllib.error.HTTPError as error:
        return error.code, error.read().decode()
    except OSError:
        return None


class ControlPlane:
    """etcd and kube-apiserver of a folder. Whoever has the token is an administrator."""

    def __init__(self, assets, folder, one_dash=False):
        self.assets, self.folder = assets, folder
        self.etcd_port, self.port = free_port(), free_port()
        self.url = f"https://127.0.0.1:{self.port}"
        for name in ("data", "certificates"):
            os.makedirs(os.path.join(folder, name), exist_ok=True)
        with open(os.path.join(folder, "tokens"), "w", encoding="utf-8") as tokens:
            tokens.write("secret,admin,1,system:masters\n")
        peer = f"http://localhost:{free_port()}"
        clients = f"http://127.0.0.1:{self.etcd_port}"
        dash = "-" if one_dash else "--"
        self.etcd = self.start("etcd", f"{dash}data-dir", folder + "/data", f"--listen-client-urls={clients}",
                               f"--advertise-client-urls={clients}", f"--listen-peer-urls={peer}",
                               f"--initial-advertise-peer-urls={peer}", f"--initial-cluster=default={peer}",
                               "--unsafe-no-fsync=true")
        self.wait_for(lambda: answer(clients + "/health"))
        self.server = None
        self.start_server(clients)

    def start_server(self, clients):
        key = os.path.join(self.folder, "signer.key")
        subprocess.run(["openssl", "genrsa", "-out", key, "2048"], check=True, capture_output=True)
        self.server = self.start(
            "kube-apiserver", f"--cert-dir={self.folder}/certificates", f"--secure-port={self.port}",
            "--bind-address=127.0.0.1", f"--etcd-servers={clients}", "--authorization-mode=RBAC",
            f"--service-account-issuer={self.url}/", f"--service-account-signing-key-file={key}",
            f"--service-account-key-file={key}", "--disable-admission-plugins=ServiceAccount",
            "--service-cluster-ip-range=10.0.0.0/24", f"--token-auth-file={self.folder}/tokens", "--allow-privileged")
        self.wait_for(lambda: answer(self.url + "/readyz", self.trust()))

    def start(self, name, *flags):
        log = open(os.path.join(self.folder, name + ".log"), "wb")  # pylint: disable=consider-using-with
        with log:
            return subprocess.Popen([os.path.join(self.assets, name), *flags], stdout=log, stderr=log,
                                    preexec_fn=die_with_parent)

    def trust(self):
        """What the server has put into --cert-dir."""
        try:
            return ssl.create_default_context(cafile=self.folder + "/certificates/apiserver.crt")
        except (OSError, ssl.SSLError):
            return None

    def wait_for(self, ask):
        def healthy():
            got = ask()
            return got is not None and got[0] == 200
        if not wait_until(healthy, 20):
            raise AssertionError(self.logs())

    def call(self, path, body=None):
        status, text = answer(self.url + path, self.trust(), "secret", body)
        if status >= 300:
            raise AssertionError(f"{path}: {status} {text}")
        return json.loads(text)

    def logs(self):
        lines = []
        for name in glob.glob(self.folder + "/*.log"):
            with open(name, encoding="utf-8", errors="replace") as log:
                lines.append(f"{name}:\n{log.read()[-3000:]}")
        return "\n".join(lines)

    def stop(self):
        """How both ended."""
        ends = []
        for process in (self.server, self.etcd):
            if process is not None:
                process.terminate()
                ends.append(process.wait(20))
        return ends


class Envtest(unittest.TestCase):
    def setUp(self):
        self.folder = tempfile.mkdtemp(prefix="kp-envtest-")
        self.addCleanup(shutil.rmtree, self.folder)

    def assets(self, *flags, **environment):
        home = {"HOME": self.folder, "XDG_DATA_HOME": self.folder + "/data of mine", "PATH": os.environ["PATH"]}
        done = subprocess.run([program, "envtest", "--dir", self.folder + "/bin", *flags], env={**home, **environment},
                              capture_output=True, text=True, check=True)
        self.assertEqual(done.stdout.count("\n"), 1, done.stdout)
        return done.stdout.strip()

    def run_program(self, name, *flags, **environment):
        return subprocess.run([os.path.join(self.folder, "bin", name), *flags], capture_output=True, text=True,
                              check=False, env={"PATH": os.environ["PATH"], **environment}, timeout=20)

    def test_serves_what_upstreams_programs_serve(self):
        plane = ControlPlane(self.assets(), self.folder, one_dash=True)
        try:
            names = [each["metadata"]["name"] for each in plane.call("/api/v1/namespaces")["items"]]
            self.assertIn("default", names)
            plane.call("/api/v1/namespaces/default/configmaps", {"metadata": {"name": "a"}, "data": {"k": "v"}})
            self.assertEqual(answer(plane.url + "/healthz", plane.trust()), (200, "ok"))
        finally:
            ends = plane.stop()
        # etcd ends by the signal that it got.
        self.assertEqual(ends, [0, -signal.SIGTERM], plane.logs())
        with open(self.folder + "/certificates/apiserver.key", "rb") as key:
            self.assertEqual(os.fstat(key.fileno()).st_mode & 0o077, 0)

    def test_controllers_bring_pods_to_life(self):
        plane = ControlPlane(self.assets("--controllers", "--nodes=2"), self.folder)
        try:
            self.assertTrue(wait_until(lambda: len(plane.call("/api/v1/nodes")["items"]) == 2, 20), plane.logs())
            template = {"metadata": {"labels": {"a": "b"}}, "spec": {"containers": [{"name": "c", "image": "x"}]}}
            plane.call("/apis/apps/v1/namespaces/default/deployments", {
                "metadata": {"name": "web"},
                "spec": {"replicas": 3, "selector": {"matchLabels": {"a": "b"}}, "template": template}})

            def ready():
                status = plane.call("/apis/apps/v1/namespaces/default/deployments/web")["status"]
                return status.get("readyReplicas") == 3
            self.assertTrue(wait_until(ready, 30), plane.logs())
            pod = plane.call("/api/v1/namespaces/default/pods")["items"][0]["metadata"]["name"]
            # The kubelet answers, and its simulated containers keep no log.
            status, said = answer(f"{plane.url}/api/v1/namespaces/default/pods/{pod}/log", plane.trust(), "secret")
            self.assertEqual(status, 400)
            self.assertIn("has no log", said)
            with open(f"/proc/{plane.server.pid}/task/{plane.server.pid}/children", encoding="utf-8") as children:
                beside = [int(pid) for pid in children.read().split()]
            self.assertTrue(beside)
            plane.server.kill()
            self.assertTrue(wait_until(lambda: not any(os.path.exists(f"/proc/{pid}") for pid in beside), 10))
        finally:
            plane.stop()

    def test_help_lists_flags_and_versions_are_told(self):
        self.assets()
        for name, present, absent in (("etcd", "unsafe-no-fsync", "insecure-port"),
                                      ("kube-apiserver", "disable-admission-plugins", "insecure-port")):
            told = self.run_program(name, "--help")
            self.assertEqual(told.returncode, 0)
            self.assertRegex(told.stdout, rf"(?m)^\s*--{present}\b")
            self.assertNotRegex(told.stdout, rf"(?m)^\s*--{absent}\b")
        self.assertRegex(self.run_program("etcd", "--version").stdout, r"^etcd Version: 3\.")
        self.assertRegex(self.run_program("kube-apiserver", "--version").stdout, r"^Kubernetes v1\.\d+\.\d+\n$")
        self.assets("--emulated-version=1.33", "--controllers")
        self.assertRegex(self.run_program("kube-apiserver", "--help").stdout, r"(?m)^\s*--etcd-servers\b")

    def test_errors_end_as_upstreams_do(self):
        self.assets()
        for name, flags, code, text in (
                ("etcd", ["--no-such-flag"], 2, "no-such-flag"), ("etcd", ["verify"], 2, "verify"),
                ("etcd", ["--data-dir=/proc/none"], 1, "/proc/none"),
                ("kube-apiserver", ["--no-such-flag"], 1, "no-such-flag"),
                ("kube-apiserver", ["--feature-gates=A=true"], 1, "warning: --feature-gates has no effect"),
                ("kube-apiserver", ["--feature-gates=A=false"], 1, "does not support A=false"),
                ("kube-apiserver", ["--runtime-config=api/all=true"], 1, "warning: --runtime-config has no effect"),
                ("kube-apiserver", ["--runtime-config=batch/v1=false"], 1, "does not support batch/v1=false"),
                ("kube-apiserver", ["--enable-admission-plugins=AlwaysDeny"], 1, "does not support AlwaysDeny"),
                ("kube-apiserver", ["--etcd-servers=http://127.0.0.1:1"], 1, "service-account-issuer")):
            done = self.run_program(name, *flags)
            self.assertEqual((name, flags, done.returncode), (name, flags, code), done.stderr)
            self.assertIn(text, done.stderr)

    def test_kubectl_is_that_of_the_machine_or_says_that_there_is_none(self):
        tools = self.folder + "/tools"
        os.mkdir(tools)
        self.assets(PATH=tools)
        without = self.run_program("kubectl", "version", PATH=tools)
        self.assertEqual((without.returncode, without.stdout), (1, ""))
        self.assertIn("not installed", without.stderr)
        with open(tools + "/kubectl", "w", encoding="utf-8") as script:
            script.write('#!/bin/sh\necho "$@"\n')
        os.chmod(tools + "/kubectl", 0o755)
        self.assertEqual(self.run_program("kubectl", "get", "a b", PATH=tools).stdout, "get a b\n", "installed since")
        self.assets(PATH=tools)
        self.assertEqual(os.readlink(self.folder + "/bin/kubectl"), tools + "/kubectl")

    def test_a_folder_follows_updates_and_serves_other_users(self):
        tools = self.folder + "/tools"
        os.mkdir(tools)
        os.symlink(program, tools + "/kubeproof")

        def folder():
            return subprocess.run([tools + "/kubeproof", "envtest"], capture_output=True, text=True, check=True, env={
                "HOME": self.folder, "XDG_DATA_HOME": self.folder + "/data", "PATH": "/usr/bin:/bin"}).stdout.strip()
        first = folder()
        self.assertTrue(re.search(r"/k8s/1\.\d+\.\d+-linux-\w+$", first), first)
        self.assertEqual(os.readlink(first + "/etcd"), tools + "/kubeproof")
        self.assertEqual(folder(), first)
        if os.geteuid() == 0 and os.access("/usr/bin/setpriv", os.X_OK):
            os.chmod(self.folder, 0o755)
            shared = self.assets()
            other = subprocess.run(["setpriv", "--reuid=65534", "--clear-groups", shared + "/etcd", "--version"],
                                   capture_output=True, text=True, check=False, env={})
            if os.stat(program).st_mode & 0o001 and not other.stderr:
                self.assertIn("etcd Version", other.stdout)


def measure(rounds):
    """Milliseconds from the start of etcd to the first answer about objects."""
    for _ in range(rounds):
        with tempfile.TemporaryDirectory(prefix="kp-envtest-") as folder:
            assets = subprocess.run([program, "envtest", "--dir", folder + "/bin"], capture_output=True, text=True,
                                    check=True).stdout.strip()
            started = time.monotonic()
            plane = ControlPlane(assets, folder)
            plane.call("/api/v1/namespaces")
            print(f"{(time.monotonic() - started) * 1000:.0f} ms")
            plane.stop()


if __name__ == "__main__":
    parser = argument_parser()
    parser.add_argument("--measure", type=int, metavar="ROUNDS", help="only print how long a start takes")
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if options.measure:
        measure(options.measure)
        sys.exit(0)
    unittest.main(argv=[sys.argv[0], *rest])
