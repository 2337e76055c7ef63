#!/usr/bin/env python3
"""`--on` against a fake API server, which runs the pods of a Job as local processes.
chaos/tests/kubeadm has a real one."""

import argparse
import json
import os
import shlex
import signal
import socket
import subprocess
import sys
import tarfile
import tempfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

Json = dict[str, Any]
CONFORM = ("conform", "--backend=sim", "--id=config/configmap/keys-are-checked", "--seed=5", "--seeds=4", "--out=out")
SAMPLES = Path(__file__).resolve().parents[3] / "chaos/hunt/operators/samples"
# It stands for a statically linked operator, and runs the sample operator. That must not see the outer cluster.
LAUNCHER = """
#include <stdlib.h>
#include <unistd.h>
int main(int count, char** words) { return getenv("KUBERNETES_SERVICE_HOST") ? 9 : execv(words[1], words + 1); }
"""
program = ""


class FakeCluster(ThreadingHTTPServer):
    """`fates` has a list for each Job, with a word for each index: ok, twice, vanishes, fails or hangs. A
    sidecar keeps the pods of held and held-oom running, and so no node has room for one that waits."""

    def __init__(self, *fates: list[str]) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.fates = list(fates)
        self.job: Json | None = None
        self.template: Json = {}
        self.pods: list[Json] = []
        self.logs: dict[str, bytes] = {}
        self.policy: Json = {}
        self.enforces_policies = True
        self.image = Path("image.tar")

    def run_pod(self, words: list[str]) -> bytes:
        """Runs a shard in a directory that has only the operator's layer of the image, if there is one."""
        with tempfile.TemporaryDirectory(prefix="kp-spread-pod-") as root:
            if "--operator=/operator" in words:
                words[words.index("--operator=/operator")] = f"--operator={root}/operator"
                with tarfile.open(self.image) as image:
                    manifest, = json.load(image.extractfile("manifest.json") or sys.exit())
                    with tarfile.open(fileobj=image.extractfile(manifest["Layers"][-1])) as layer:
                        layer.extractall(root)
            with socket.socket() as api_server:  # as the pod sees it
                api_server.bind(("127.0.0.1", 0))
                if not self.enforces_policies:
                    api_server.listen(64)
                host, port = api_server.getsockname()
                environment = {**os.environ, "KUBERNETES_SERVICE_HOST": host, "KUBERNETES_SERVICE_PORT": str(port)}
                return subprocess.check_output([program, "shard", *words], cwd=root, env=environment)

    def run_job(self, job: Json) -> None:
        """The pods of an operator take longer than a client waits for a response, so they run in the background."""
        self.job = {**job, "metadata": {**job["metadata"], "uid": "1"}, "status": {"active": 1}}
        if "--operator=/operator" in job["spec"]["template"]["spec"]["containers"][0]["args"]:
            threading.Thread(target=self.create, args=[self.job], daemon=True).start()
        else:
            self.create(self.job)

    def create(self, job: Json) -> None:
        fates = self.fates.pop(0)
        assert job["spec"]["completions"] == len(fates)
        self.template = job["spec"]["template"]
        is_open = {"hangs", "held", "held-oom"} & set(fates)
        end = "Suspended" if is_open else "Failed" if "fails" in fates else "Complete"
        pods = []
        for index, fate in enumerate(fates):
            words = [word.replace("$(JOB_COMPLETION_INDEX)", str(index))
                     for word in job["spec"]["template"]["spec"]["containers"][0]["args"]]
            phase = {"fails": "Failed", "hangs": "Running", "waits": "Pending"}.get(fate, "Succeeded")
            status: Json = {"phase": phase}
            if fate.startswith("held"):
                ended = {"exitCode": 0} if fate == "held" else {"exitCode": 137, "reason": "OOMKilled"}
                status = {"phase": "Running", "containerStatuses": [
                    {"name": "linkerd-proxy", "state": {"running": {}}},
                    {"name": "shard", "state": {"terminated": ended}}]}
            for copy in range({"twice": 2, "vanishes": 0}.get(fate, 1)):
                name = f"{job['metadata']['name']}-{index}-{copy}"
                pods.append({"status": status, "metadata": {
                    "name": name, "uid": name, "namespace": "default",
                    "annotations": {"batch.kubernetes.io/job-completion-index": str(index)}}})
                if phase == "Succeeded":
                    self.logs[name] = self.run_pod(list(words))
        self.pods = pods
        self.job = {**job, "status": {"active": 1, "conditions": [{"type": end, "status": "True"}]}}


class Handler(BaseHTTPRequestHandler):
    server: FakeCluster

    def reply(self, body: Json | bytes | None) -> None:
        missing = {"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": 404, "message": "not found"}
        data = body if isinstance(body, bytes) else json.dumps(missing if body is None else body).encode()
        self.send_response(404 if body is None else 200)
        self.send_header("content-type", "application/json")
        self.send_header("content-length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def body(self) -> bytes:
        return self.rfile.read(int(self.headers.get("content-length", 0)))

    def do_GET(self) -> None:
        *_, parent, last = self.path.partition("?")[0].split("/")
        if last == "log":
            self.reply(self.server.logs[parent])
        elif last == "pods":
            self.reply({"items": self.server.pods})
        else:
            self.reply(self.server.job if parent == "jobs" else {"gitVersion": "v1"} if last == "version" else None)

    def do_POST(self) -> None:
        created = json.loads(self.body())
        if created["kind"] == "NetworkPolicy":
            self.server.policy = created
            return self.reply(created)
        self.server.run_job(created)
        self.reply(self.server.job)

    def do_DELETE(self) -> None:
        self.body()
        if "/jobs/" in self.path:
            self.server.job = None
        self.reply({})

    def log_message(self, format: str, *args: Any) -> None:
        pass


class OnFakeCluster(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-spread-")))

    def serve(self, *fates: list[str]) -> list[str]:
        self.cluster = FakeCluster(*fates)
        threading.Thread(target=self.cluster.serve_forever, daemon=True).start()
        self.addCleanup(self.cluster.server_close)
        self.addCleanup(self.cluster.shutdown)
        (self.directory / "kubeconfig").write_text(json.dumps({
            "current-context": "a", "contexts": [{"name": "a", "context": {"cluster": "a", "user": "a"}}],
            "users": [{"name": "a", "user": {}}],
            "clusters": [{"name": "a", "cluster": {"server": f"http://127.0.0.1:{self.cluster.server_port}"}}]}))
        return ["--on=kubeconfig", "--pod-image=kubeproof:1", "--build=false", "--shards=2"]

    def start(self, *arguments: str) -> "subprocess.Popen[str]":
        process = self.enterContext(subprocess.Popen([program, *arguments], cwd=self.directory, text=True,
                                                     stdout=subprocess.PIPE, stderr=subprocess.STDOUT))
        self.addCleanup(process.kill)
        return process

    def expect(self, code: int, *arguments: str) -> str:
        process = self.start(*arguments)
        output = process.communicate(timeout=280)[0]
        self.assertEqual(process.returncode, code, output)
        return output

    def read(self, name: str) -> Any:
        return json.loads((self.directory / "out" / name).read_text())


class Spread(OnFakeCluster):
    def results(self) -> list[Json]:
        return [{**result, "duration_ms": 0} for result in self.read("results.json")["results"]]

    def test_equals_a_local_run_although_one_pod_ran_twice_and_another_lost_its_log(self) -> None:
        self.expect(0, *CONFORM, *self.serve(["twice", "vanishes"], ["ok"]))
        self.assertIsNone(self.cluster.job)
        merged = self.results()
        self.expect(0, *CONFORM)
        self.assertEqual(merged, self.results())

    def test_a_sidecar_does_not_delay_the_results(self) -> None:
        jobs = [["held"] + ["waits"] * left for left in (3, 2, 1, 0)]
        self.expect(0, *CONFORM, *self.serve(*jobs)[:-1], "--shards=4", "--timeout=4m")
        self.assertEqual([result["seed"] for result in self.results()], ["5", "6", "7", "8"])
        self.assertIsNone(self.cluster.job)
        self.assertEqual(self.cluster.template["metadata"]["annotations"]["linkerd.io/inject"], "disabled")

    def test_a_sidecar_does_not_hide_that_a_shard_keeps_failing(self) -> None:
        flags = self.serve(["held", "held-oom"], ["held-oom"], ["held-oom"], ["held-oom"])
        self.assertIn("pods kept failing: it ran out of memory", self.expect(4, *CONFORM, *flags, "--timeout=4m"))

    def test_a_shard_that_never_delivers_is_not_a_pass(self) -> None:
        output = self.expect(4, *CONFORM, *self.serve(["ok", "fails"]))
        self.assertIn("no verdict on seeds 7-8", output)
        self.assertRegex(output, "NO VERDICT: .*the run ended early: seeds 7-8")
        self.assertEqual([result["seed"] for result in self.results()], ["5", "6"])

    def test_a_failure_outranks_a_shard_that_never_delivers(self) -> None:
        conform = ("--mutant", "controllers-never-adopt", "conform", "--backend=sim", "--seeds=2", "--out=out",
                   "--id=apps/replicaset/adopts-matching-orphan")
        self.assertIn("FAIL: apps/replicaset/adopts", self.expect(1, *conform, *self.serve(["ok", "fails"])))

    def test_a_hunt_with_a_missing_shard_has_no_verdict_and_cannot_be_resumed(self) -> None:
        hunt = ("hunt", "kubernetes", "--only=pod", "--no-faults", "--skip-known", "--seeds=2", "--out=out")
        self.assertIn("no verdict on seed 1", self.expect(4, *hunt, *self.serve(["fails", "ok"])))
        self.assertEqual(self.read("checkpoint.json")["rounds"], 1)
        self.assertIn("some seeds have no verdict", self.expect(2, *hunt, "--resume"))

    def test_gives_up_if_logs_keep_getting_lost(self) -> None:
        output = self.expect(4, *CONFORM, *self.serve(["ok", "vanishes"], ["vanishes"], ["vanishes"]))
        self.assertIn("the logs of pods kept getting lost", output)

    def test_an_interruption_removes_the_job_and_keeps_the_results(self) -> None:
        process = self.start(*CONFORM, *self.serve(["ok", "hangs"]))
        assert process.stdout
        self.assertTrue(any("delivered" in line for line in process.stdout))
        process.send_signal(signal.SIGINT)
        self.assertEqual(process.wait(60), 4)
        self.assertIsNone(self.cluster.job)
        self.assertIn("seeds 7-8", self.read("results.json")["aborted"])

    def test_a_timeout_removes_the_job(self) -> None:
        self.assertIn("timed out after 1s", self.expect(4, *CONFORM, *self.serve(["hangs", "hangs"]), "--timeout=1s"))
        self.assertIsNone(self.cluster.job)

    def test_needs_an_image(self) -> None:
        self.assertIn("name one to build with --pod-image", self.expect(3, *CONFORM, self.serve()[0]))

    def test_a_pod_refuses_to_run_another_build(self) -> None:
        self.assertIn("another build", self.expect(2, "shard", "--digest=00", "--", "conform"))

    def test_checks_the_flags_before_it_reads_the_kubeconfig(self) -> None:
        for flag, message in (("--backend=process", "--on needs --backend sim"), ("--seeds=0", "and --seeds N"),
                              ("--parallel=0", "expected 1 to 1000"), ("--shards=5", "expected 1 to 4"),
                              ("--pod-memory=2", "at least 128Mi"), ("--pod-image=a:1", "names no registry"),
                              ("--load=true", "need --pod-image"), ("--worlds=a", "cannot be used with --on"),
                              ("--on=", "--on must not be empty"), (f"--seed={2**64 - 2}", "beyond 64 bits"),
                              ("--nodes=-1", "--nodes: expected"), ("--out=/dev/null/a", "cannot write")):
            with self.subTest(flag):
                self.assertIn(message, self.expect(2, *CONFORM, "--on=missing", flag))
        self.assertIn("--parallel needs --on", self.expect(2, *CONFORM, "--parallel=2"))
        self.assertIn("missing", self.expect(3, *CONFORM, "--on=missing"))


class Operator(OnFakeCluster):
    def setUp(self) -> None:
        super().setUp()
        if subprocess.run("cc -static -x c - -o manager", shell=True, input=LAUNCHER, text=True, cwd=self.directory,
                          capture_output=True, check=False).returncode != 0:
            self.skipTest("not run: there is no C compiler with a static C library")
        for name in "crd.json", "note.json":
            (self.directory / name).write_text((SAMPLES / name).read_text())

    def on(self, *fates: str) -> list[str]:
        self.serve(list(fates))
        self.cluster.image = self.directory / "image.tar"
        return ["--on=kubeconfig", "--pod-image=hunt:1", "--load", 'load() { cp "$1" image.tar; }; load',
                f"--parallel={len(fates)}"]

    def hunt(self, code: int, bug: str, *flags: str) -> str:
        return self.expect(code, "hunt", "operator", "--nodes=0", "--crds=crd.json", "--objects=note.json", "--out=out",
                           "--patience=6s", *flags, "--", "./manager", sys.executable, "-B",
                           str(SAMPLES / "note_operator.py"), bug, "{}")

    def test_the_shards_try_each_fault_once_in_isolated_pods(self) -> None:
        self.assertIn("PASS: 3 faults were tried", self.hunt(0, "sound", "--only=missed-events", *self.on("ok", "ok")))
        names = [trial["name"] for trial in self.read("search.json")["trials"]]
        self.assertEqual(len(names), len(set(names)))
        self.assertTrue((self.directory / "out/shard-2/operator.log").exists())
        self.assertEqual(self.cluster.template["spec"]["dnsPolicy"], "None")
        self.assertEqual(self.cluster.policy["spec"]["policyTypes"], ["Ingress", "Egress"])
        selected = self.cluster.policy["spec"]["podSelector"]["matchLabels"]
        self.assertLessEqual(selected.items(), self.cluster.template["metadata"]["labels"].items())

    def test_a_finding_of_both_shards_is_reported_once_and_replays_here(self) -> None:
        output = self.hunt(1, "recovers", "--only=conflict", "--jobs=4", *self.on("ok", "ok"))
        self.assertEqual((self.directory / "out/shards.log").read_text().count("  replay: "), 2)
        finding, = self.read("search.json")["findings"]
        self.assertIn(f"replay: {finding['replay']}\n", output)
        self.assertIn("panics: AttributeError", self.expect(1, *shlex.split(finding["replay"])[1:]))

    def test_a_lost_shard_has_no_verdict_until_it_is_resumed_here(self) -> None:
        output = self.hunt(4, "sound", "--only=missed-events", *self.on("ok", "fails"))
        self.assertRegex(output, "no verdict on shard 2/2: .*\n  again: kubeproof hunt operator --shard 2/2 --nodes=0")
        self.assertIn("PASS: 3 faults were tried", self.hunt(0, "sound", "--only=missed-events", "--resume"))

    def test_says_how_much_is_left(self) -> None:
        (self.directory / "out").mkdir()
        (self.directory / "out/shards.log").write_text("=== shard 1\n")
        output = self.hunt(4, "sound", "--only=missed-events", "--duration=1s", *self.on("ok", "ok"))
        self.assertNotIn("renamed", output)
        self.assertRegex(output, r"(?s)3 trials are left.*0 of 3 faults were tried, because the time was up")

    def test_shows_why_the_operator_does_not_start(self) -> None:
        output = self.expect(3, "hunt", "operator", "--nodes=0", "--crds=crd.json", "--objects=note.json",
                             *self.on("ok"), "--", "./manager", "absent", "--on", "--parallel=x")
        self.assertRegex(output, "in the pods: .*exit")

    def test_the_operator_does_not_start_if_the_policy_is_not_enforced(self) -> None:
        on = self.on("ok")
        self.cluster.enforces_policies = False
        self.assertIn("add --confine=false", self.hunt(3, "sound", *on))

    def test_a_pod_refuses_the_inputs_of_another_hunt(self) -> None:
        (self.directory / "inputs.json").write_text("{}")
        self.assertIn("other inputs", self.expect(2, "shard", "--operator=.", "--operator-digest=00", "--", "hunt"))

    def test_refuses_what_a_pod_cannot_do(self) -> None:
        on = "--on=missing", "--pod-image=hunt:1", "--load=true"
        for flag in ("--allow-host=localhost:1", "--pass-env=PATH", "--real-containers", "--kubernetes=1.34.3",
                     "--resume", "--shard=1/2", "--plan=crash@1.1", "--log=log"):
            with self.subTest(flag):
                self.assertIn(f"{flag.partition('=')[0]} cannot be used with --on", self.hunt(2, "sound", *on, flag))
        (self.directory / "script").write_text("#!/bin/sh\n")
        for flags, message in (((on[0],), "needs --pod-image"), ((*on, "--shards=0"), "expected 1 to 1000"),
                               ((*on, "--upgrade-from=./script"), "./script is a script"),
                               ((*on, "--upgrade-from=env A=B ./manager"), "env is dynamically linked"),
                               ((*on, "--upgrade-from=crd.json"), "is not a binary"),
                               ((*on, "--upgrade-from=./absent"), "cannot read ./absent"),
                               (("--shards=2",), "--shards needs --on")):
            with self.subTest(message):
                self.assertIn(message, self.hunt(2, "sound", *flags))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True, type=Path)
    options, rest = parser.parse_known_args()
    program = str(options.kubeproof.resolve())
    unittest.main(argv=[sys.argv[0], *rest])
