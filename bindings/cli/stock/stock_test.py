#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Clusters with binaries of real Kubernetes releases: stock_test.py --kubeproof PROGRAM [CLASS...]

Exits with 77 where a release cannot be installed, or stock kubelets cannot run.
"""

import contextlib
import glob
import json
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import unittest
import urllib.request
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

sys.dont_write_bytecode = True
from harness.cases import unittest_main  # noqa: E402
from harness.cluster import Admin  # noqa: E402
from harness.processes import die_with_parent  # noqa: E402
from harness.script import NOT_RUN, argument_parser  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

RELEASE = "1.34.3"
PREVIOUS = "1.33.4"
CONTROL_PLANE = ("kube-apiserver", "kube-controller-manager", "kube-scheduler")
PATIENCE = 300
PODS = "/api/v1/namespaces/default/pods"
SAMPLE = ("api/object/create-answers-201,apps/replicaset/adopts-matching-orphan,"
          "apps/deployment/rolls-out-a-new-template")
program = ""


def not_run(why):
    print("not run:", why, flush=True)
    os._exit(NOT_RUN)


def pod(name, *args):
    container = {"name": "c", "image": "kubeproof/testpod", "imagePullPolicy": "IfNotPresent", "args": list(args)}
    return {"metadata": {"name": name, "labels": {"app": name}},
            "spec": {"containers": [container], "restartPolicy": "OnFailure"}}


class Stock(unittest.TestCase):
    """Each test has its own temporary directory, and checks that no file or process of it is left."""

    def setUp(self):
        directory = tempfile.TemporaryDirectory(prefix="stock-test-")
        self.addCleanup(directory.cleanup)
        self.directory = Path(directory.name)
        self.temporary = self.directory / "tmp"
        self.temporary.mkdir()
        self.environment = {**os.environ, "TMPDIR": str(self.temporary), "KUBEPROOF_KUBERNETES_MIRROR": "off"}

    def tearDown(self):
        wait_until(lambda: not self.left(), 60)
        self.assertEqual(self.left(), [])

    def processes(self):
        found = {}
        for path in glob.glob("/proc/[0-9]*"):
            with contextlib.suppress(OSError):
                if f"TMPDIR={self.temporary}".encode() in Path(path, "environ").read_bytes().split(b"\0"):
                    found[int(path[6:])] = Path(path, "cmdline").read_bytes().replace(b"\0", b" ").decode()
        return found

    def left(self):
        return [*self.processes().values(), *(name for name in os.listdir(self.temporary) if "kubeproof" in name)]

    def kubeproof(self, *arguments, code=0, **environment):
        run = subprocess.run([program, *arguments], cwd=self.directory, env={**self.environment, **environment},
                             stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=4 * PATIENCE)
        self.check_installed(run.stdout, code)
        self.assertEqual(run.returncode, code, run.stdout)
        return run.stdout

    @staticmethod
    def check_installed(output, code=0):
        lacks = ("install micromamba", "micromamba could not", "kubelets need")
        if code != 3 and any(text in output for text in lacks):
            not_run(output.strip())

    @contextlib.contextmanager
    def up(self, *flags, end=signal.SIGINT):
        with subprocess.Popen([program, "up", *flags], env=self.environment, stdout=subprocess.PIPE, text=True,
                              stderr=subprocess.STDOUT, preexec_fn=die_with_parent) as process:
            try:
                self.output = ""
                for line in process.stdout:
                    self.output += line
                    if line.startswith("export KUBECONFIG="):
                        break
                self.check_installed(self.output)
                self.assertIn("export KUBECONFIG=", self.output)
                self.kubeconfig = self.output.strip().rpartition("=")[2]
                yield Admin(self.kubeconfig)
            finally:
                process.send_signal(end)

    def await_phase(self, admin, name, phase):
        reached = wait_until(lambda: admin.call(f"{PODS}/{name}")["status"]["phase"] == phase, PATIENCE)
        self.assertTrue(reached, admin.call(f"{PODS}/{name}")["status"])

    @staticmethod
    def log(admin, name):
        with urllib.request.urlopen(f"{admin.server}{PODS}/{name}/log", context=admin.context, timeout=60) as answer:
            return answer.read().decode()

    def results(self):
        return json.loads((self.directory / "runs/latest/results.json").read_text())


class Errors(Stock):
    def binaries(self, version="v1.34.3", names=CONTROL_PLANE, then="exit 1"):
        directory = self.directory / "bin"
        directory.mkdir(exist_ok=True)
        for name in names:
            script = f'#!/bin/sh\n[ "$1" != --version ] || exec echo Kubernetes {version}\n{then}\n'
            (directory / name).write_text(script)
            (directory / name).chmod(0o755)
        return str(directory)

    def test_a_missing_binary_is_named_by_each_command(self):
        directory = self.binaries(names=CONTROL_PLANE[:2])
        for command in (["up"], ["conform"], ["history", "record", "--workload=kube-register"], ["chaos", "run",
                                                                                                 "pod-loss"],
                        ["upgrade", "--to=1.35.0"], ["conform", "compare", "--with=1.35.0"]):
            output = self.kubeproof(*command, "--kubernetes", directory, code=3)
            self.assertIn("has no executable kube-scheduler", output)

    def test_an_old_release_is_refused_before_it_is_installed(self):
        for release in ("1.24.3", self.binaries("v1.24.3")):
            self.assertIn("v1.24.3 is not supported", self.kubeproof("up", "--kubernetes", release, code=3))

    def test_binaries_of_different_releases_are_refused(self):
        self.binaries("v1.33.4", ["kube-scheduler"])
        output = self.kubeproof("up", "--kubernetes", self.binaries(names=CONTROL_PLANE[:2]), code=3)
        self.assertIn("kube-scheduler is v1.33.4, but the binaries beside it are v1.34.3", output)

    def test_a_component_that_dies_at_start_shows_its_last_lines(self):
        directory = self.binaries(then="echo loading; echo 'Error: no such plugin' >&2; exit 7")
        for component in ("apiserver", "scheduler", "controller-manager"):
            output = self.kubeproof("up", "--kubernetes", directory, "--stock", component, code=3)
            self.assertIn(f"{component}-0 ended with exit status 7:\n  loading\n  Error: no such plugin", output)

    def test_a_panic_shows_its_cause_and_not_the_last_stack(self):
        directory = self.binaries(then="echo 'panic: nil map'; seq 500; exit 2")
        self.assertIn(":\n  panic: nil map\n  1\n", self.kubeproof("up", "--kubernetes", directory, code=3))

    def test_without_micromamba_it_says_how_to_get_the_binaries(self):
        output = self.kubeproof("up", "--kubernetes", RELEASE, code=3, PATH="/nonexistent",
                                XDG_CACHE_HOME=str(self.directory))
        self.assertIn("install micromamba", output)
        self.assertIn("server binaries", output)

    def test_a_failed_installation_is_not_taken_for_a_release_later(self):
        tools = self.binaries(names=["micromamba"], then='mkdir -p "$5/bin"; exit 1')
        for _ in range(2):
            output = self.kubeproof("up", "--kubernetes", "1.31.99", code=3, PATH=tools + ":/usr/bin:/bin",
                                    XDG_CACHE_HOME=str(self.directory))
            self.assertIn("micromamba could not install Kubernetes 1.31.99", output)
        self.assertEqual(os.listdir(self.directory / "kubeproof/kubernetes"), ["lock"])

    def test_wrong_flags_are_usage_errors(self):
        for arguments, expected in (
                (["up", "--kubernetes="], "expected a version"),
                (["up", "--stock=scheduler"], "--stock needs --kubernetes"),
                (["up", "--kubernetes=1.34.3", "--stock=etcd"], "expected some of apiserver"),
                (["up", "--kubernetes=1.34.3", "--stock=kubelet"], "needs --real-containers"),
                (["up", "--kubernetes=1.34.3", "--emulated-version=1.33"], "--emulated-version cannot be used"),
                (["conform", "--kubernetes=1.34.3", "--backend=sim"], "only with --backend process"),
                (["conform", "--kubernetes=1.34.3", "--kubeconfig=a"], "only with --backend process"),
                (["history", "record", "--kubernetes=1.34.3"], "uses only the store"),
                (["upgrade", "--kubernetes=1.34.3"], "needs --to")):
            self.assertIn(expected, self.kubeproof(*arguments, code=2))

    def test_an_upgrade_skips_no_minor_release(self):
        directory = self.binaries()
        output = self.kubeproof("upgrade", "--kubernetes", directory, "--to", directory, code=2)
        self.assertIn("one minor release at a time", output)

    def test_a_kept_cluster_keeps_its_kind_of_api_server(self):
        data = str(self.directory / "data")
        self.kubeproof("up", "--runtime=simulated", "--data-dir", data, "--", "true")
        output = self.kubeproof("up", "--kubernetes", self.binaries(), "--data-dir", data, code=3)
        self.assertIn("needs the bundled API server", output)

    def test_bundled_api_servers_stand_in_for_each_other(self):
        with self.up("--runtime=simulated", "--apiservers=2") as admin:
            servers = [pid for pid, line in self.processes().items() if " apiserver " in line]
            self.assertEqual(len(servers), 2)
            for server in servers:
                os.kill(server, signal.SIGSTOP)  # unlike a killed one, it is not started again
                self.assertTrue(wait_until(lambda: all(self.answers(admin) for _ in range(4)), PATIENCE))
                os.kill(server, signal.SIGCONT)

    @staticmethod
    def answers(admin):
        with contextlib.suppress(OSError):
            return urllib.request.urlopen(admin.server + "/readyz", context=admin.context, timeout=3).read() == b"ok"


class ControlPlane(Stock):
    def test_up_runs_a_pod_on_a_simulated_node_and_reaches_its_kubelet(self):
        with self.up("--kubernetes", RELEASE) as admin:
            self.assertIn(f"kube-controller-manager v{RELEASE}", self.output)
            self.assertTrue(admin.call("/version")["gitVersion"].startswith("v" + RELEASE))
            admin.call(PODS, pod("idle"))
            self.await_phase(admin, "idle", "Running")
            [seen] = admin.call("/api/v1/nodes/node-1/proxy/pods")["items"]
            self.assertEqual(seen["metadata"]["name"], "idle")
            accounts = admin.call("/api/v1/namespaces/kube-system/serviceaccounts")["items"]
            self.assertIn("node-controller", [each["metadata"]["name"] for each in accounts])

    def test_a_sample_passes_and_the_results_name_the_releases(self):
        self.assertIn("process: 3 pass", self.kubeproof("conform", "--kubernetes", RELEASE, "--id", SAMPLE))
        for name in CONTROL_PLANE:
            self.assertIn(f"{name} v{RELEASE}", self.results()["server"])
        self.assertIn(f"--kubernetes {RELEASE}", self.results()["results"][0]["recipe"])

    def test_stock_managers_work_on_the_bundled_api_server(self):
        self.kubeproof("conform", "--kubernetes", RELEASE, "--stock", "scheduler,controller-manager", "--id", SAMPLE)
        self.assertNotIn("kube-apiserver", self.results()["server"])


class Commands(Stock):
    def test_bundled_managers_work_on_two_stock_api_servers(self):
        self.kubeproof("conform", "--kubernetes", RELEASE, "--stock=apiserver", "--apiservers=2", "--id", SAMPLE)

    def test_bundled_add_ons_serve_a_stock_cluster(self):
        self.assertIn("process: 1 pass", self.kubeproof("conform", "--kubernetes", RELEASE, "--id",
                                                        "storage/volume/goes-with-its-claim-when-made-for-it"))
        script = ("kubectl create service loadbalancer web --tcp=80 && for i in $(seq 300); do kubectl get service web "
                  "-o 'jsonpath={.status.loadBalancer.ingress}' | grep ip && exit; sleep 0.2; done; exit 1")
        self.assertIn("10.242.0.", self.kubeproof("up", "--kubernetes", RELEASE, "--load-balancers", "--", "sh", "-c",
                                                  script))

    def test_the_oldest_supported_release_accepts_the_agents(self):
        script = (f"{program} chaos agent install --image kubeproof:1 --load true --kubeconfig $KUBECONFIG "
                  "--timeout 5s; kubectl get daemonsets --all-namespaces -o yaml")
        self.assertIn("container.apparmor.security.beta.kubernetes.io/agent: unconfined",
                      self.kubeproof("up", "--kubernetes", "1.29.4", "--", "sh", "-c", script))

    def test_etcd_is_the_store(self):
        self.kubeproof("conform", "--kubernetes", RELEASE, "--etcd", shutil.which("etcd") or not_run("no etcd"),
                       "--id", SAMPLE)
        self.assertIn("etcd 3.", self.results()["server"])

    def test_faults_are_injected(self):
        self.kubeproof("conform", "--kubernetes", RELEASE, "--faults", "--id", "apps/replicaset/adopts-matching-orphan")
        [result] = self.results()["results"]
        self.assertIn("fault", [entry["object"] for entry in result["timeline"]])

    def test_run(self):
        for workload in ("kube-register", "kube-objects", "kube-binding", "kube-list"):
            output = self.kubeproof("history", "record", "--kubernetes", RELEASE, f"--workload={workload}",
                                    "--duration=6s", "--rate=50", "--nemesis=pause:apiserver:every=2s:for=500ms")
            self.assertIn("valid: true", output)

    def test_experiments_break_processes_and_the_api(self):
        # The tests on kubeadm run those that work on a user's cluster.
        names = [line.split()[0] for line in self.kubeproof("chaos", "library").splitlines() if line.endswith("stock]")]
        self.assertIn("api-conflicts", names)
        with ThreadPoolExecutor(2) as threads:
            list(threads.map(lambda name: self.kubeproof("chaos", "run", name, "--kubernetes", RELEASE,
                                                         "--out", name), ["scheduler-loss", *names]))

    def test_upgrade_changes_the_binaries(self):
        test = f'kubectl get --raw /version | grep gitVersion >> {self.directory}/versions'
        self.kubeproof("upgrade", "--kubernetes", PREVIOUS, "--to", RELEASE, "--rollback=false", "--", "sh", "-c", test)
        versions = (self.directory / "versions").read_text().splitlines()
        self.assertIn(PREVIOUS, versions[0])
        self.assertIn(RELEASE, versions[-1])

    def test_compare_starts_both_releases(self):
        (self.directory / "requests.yaml").write_text("- {method: GET, path: /missing}\n")
        output = self.kubeproof("conform", "compare", "--kubernetes", PREVIOUS, "--with", RELEASE,
                                "--requests=requests.yaml")
        self.assertIn(PREVIOUS, output)
        self.assertIn(RELEASE, output)

    def test_pytest(self):
        (self.directory / "test_it.py").write_text(
            f"def test_release(cluster):\n    assert cluster.server.startswith('v{RELEASE}')\n"
            "    assert 'scheduler-0' in cluster.faults.processes\n")
        self.assertIn("1 passed", self.kubeproof("python", "-m", "pytest", "--kubeproof-kubernetes", RELEASE))


class Kubelets(Stock):
    @staticmethod
    def machine():
        """What a kubelet, containerd or kube-proxy would change."""
        sysctls = ("vm/overcommit_memory", "kernel/panic", "kernel/panic_on_oops", "net/ipv4/ip_forward")
        paths = ("/var/lib/kubelet", "/var/lib/cni", "/var/log/pods", "/usr/libexec/kubernetes", "/made-by-a-pod")
        rules = subprocess.run(["iptables-save"], capture_output=True, text=True).stdout
        return ([Path("/proc/sys", name).read_text() for name in sysctls], [os.path.exists(path) for path in paths],
                "KUBE-" in rules, glob.glob("/sys/fs/cgroup/*/kubepods") + glob.glob("/sys/fs/cgroup/kubepods"))

    @staticmethod
    def node_cgroups():
        return {path for path, _, _ in os.walk("/sys/fs/cgroup") if "/kubeproof-" in path and "-node-" in path}

    def check_services(self, admin):
        server = pod("web", "http")
        server["spec"]["nodeName"] = "node-1"
        if "kubelet v" in self.output:
            server["spec"]["volumes"] = [
                {"name": "v", "hostPath": {"path": "/made-by-a-pod", "type": "DirectoryOrCreate"}}]
            server["spec"]["containers"][0]["volumeMounts"] = [{"name": "v", "mountPath": "/v"}]
        admin.call(PODS, server)
        admin.call("/api/v1/namespaces/default/services",
                   {"metadata": {"name": "web"}, "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})
        self.await_phase(admin, "web", "Running")
        client = pod("client", "get", "web.default.svc.cluster.local:80")
        client["spec"]["nodeName"] = "node-2"
        admin.call(PODS, client)
        self.await_phase(admin, "client", "Succeeded")
        self.assertIn("web", self.log(admin, "client"))

    def setUp(self):
        if os.geteuid() != 0:
            not_run("stock kubelets need root")
        super().setUp()

    def test_nodes_run_pods_and_change_nothing_outside_even_when_killed(self):
        before, cgroups = self.machine(), self.node_cgroups()
        with self.up("--kubernetes", RELEASE, "--real-containers", "--nodes=2", end=signal.SIGKILL) as admin:
            runtime = admin.call("/api/v1/nodes/node-1")["status"]["nodeInfo"]["containerRuntimeVersion"]
            self.assertIn("containerd://", runtime)
            self.check_services(admin)
            self.assertEqual(self.machine(), before)
            own = self.node_cgroups() - cgroups
            self.assertTrue(any("/kubepods" in path for path in own))
        self.assertTrue(wait_until(lambda: not own & self.node_cgroups(), 60))

    def test_a_stock_kubelet_works_with_the_bundled_rest(self):
        # Another cluster holds the machine's route to the addresses of the nodes.
        other = subprocess.Popen([program, "up", "--real-containers", "--nodes=2"],
                                 stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.addCleanup(other.communicate)
        self.addCleanup(other.terminate)
        self.assertTrue(any("export KUBECONFIG=" in line for line in other.stdout))
        with self.up("--kubernetes", RELEASE, "--real-containers", "--nodes=2", "--stock=kubelet") as admin:
            self.check_services(admin)

    def test_the_images_of_stock_kubelets_replace_no_directory_of_the_user(self):
        mine = self.directory / "data/image-archives/mine.tar"
        mine.parent.mkdir(parents=True)
        mine.touch()
        self.kubeproof("up", "--kubernetes", RELEASE, "--real-containers", "--stock=kubelet",
                       "--data-dir", str(self.directory / "data"), "--", "true")
        self.assertEqual(list((self.directory / "data").glob("*image-archives/*")), [mine])

    def test_bundled_kubelets_work_with_the_stock_rest(self):
        with self.up("--kubernetes", RELEASE, "--real-containers", "--nodes=2",
                     "--stock=apiserver,controller-manager,scheduler,proxy") as admin:
            self.check_services(admin)


if __name__ == "__main__":
    parser = argument_parser()
    known, rest = parser.parse_known_args()
    program = os.path.abspath(known.kubeproof)
    unittest_main(rest)
