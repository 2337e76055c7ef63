"""The verdicts and files of `history record`, and `history check` on what it recorded. The first argument is the
program. fixtures/testing/controls/histories.yaml has the controls of each workload and fault."""
import json
import os
import socket
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.terminal import verdict_of

PROGRAM = sys.argv.pop(1)
SHORT = ["--duration=1s", "--rate=300"]
RECIPE = "watch-loses-delete-at-compaction"


class Run(unittest.TestCase):
    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-run-")))

    def kubeproof(self, code, *arguments):
        done = subprocess.run([PROGRAM, *arguments], capture_output=True, text=True, check=False, cwd=self.directory,
                              timeout=120)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done

    def last_line(self, code, *arguments):
        return verdict_of(self.kubeproof(code, *arguments).stdout)

    def test_a_dry_run_refuses_a_fault_that_its_backend_lacks(self):
        for fault, able, unable in ("lying-sync", "sim", "process"), ("duplicate", "process", "sim"):
            command = ["history", "record", f"--nemesis={fault}", "--dry-run"]
            self.kubeproof(0, *command, f"--backend={able}")
            self.assertIn(f"does not work with --backend {unable}",
                          self.kubeproof(2, *command, f"--backend={unable}").stderr)

    def read(self, name):
        return json.loads((self.directory / name).read_text(encoding="utf-8"))

    def test_results_keep_the_fields_of_earlier_releases(self):
        self.kubeproof(0, "history", "record", *SHORT, "--nemesis=kill:follower:every=500ms:for=100ms", "--seed=7",
                       "--out=out")
        results = self.read("out/results.json")
        expected = {"valid": "true", "recovered": True, "workload": "register", "backend": "sim", "clients": 10,
                    "members": 3, "seed": 7, "mutant": "", "nemesis": "kill:follower:every=500ms:for=100ms"}
        self.assertEqual({name: results[name] for name in expected}, expected)
        self.assertLessEqual({"checkers", "explanation", "recipe"}, set(results))
        self.assertGreater(results["faults"]["kill"]["bit"], 0)
        self.assertEqual([each["checker"] for each in self.read("out/verdicts.json")["checkers"]], ["register"])

    def test_runs_on_one_store_do_not_read_each_others_keys(self):
        # The second seed starts after the first has written its keys.
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            port = free.getsockname()[1]
        url = f"http://127.0.0.1:{port}"
        reader, writer = os.pipe()
        store = self.enterContext(subprocess.Popen(
            [PROGRAM, "tool", "component", "store", "--data-dir=data", f"--listen-client-urls={url}",
             f"--advertise-client-urls={url}", "--listen-peer-urls=http://127.0.0.1:0", f"--ready-fd={writer}"],
            cwd=self.directory, pass_fds=[writer], stderr=subprocess.DEVNULL))
        self.addCleanup(store.kill)
        os.close(writer)
        with os.fdopen(reader) as ready:
            self.assertTrue(ready.readline())
        for workload in ("counter", "list-append"):
            self.kubeproof(0, "history", "record", "--duration=500ms", "--seeds=2", f"--workload={workload}",
                           f"--etcd-endpoints={url}")

    def test_an_empty_value_does_not_select_another_subject(self):
        for command in (["history", "record", "--etcd="], ["history", "record", "--etcd-endpoints="], ["conform",
                                                                                                       "--kubeconfig="],
                        ["conform", "--context", " "], ["hunt", "kubernetes", "--replay="],
                        ["conform", "--require-add-ons="], ["conform", "--tests="], ["history", "record", "--nemesis="],
                        ["audit", ".", "--upgrade-from="]):
            self.assertIn("must not be empty", self.kubeproof(2, *command).stderr)
        self.assertIn("warning: --id is empty", self.kubeproof(0, "conform", "--list", "--id=").stderr)

    def test_a_history_whose_reads_cannot_have_seen_a_change_has_no_verdict(self):
        transfer = {"from": "a", "to": "b", "amount": 5}
        for judge, operations in (
                ("--checker=list-append", [("txn", [["append", "x", 1]], "ok"), ("txn", [["r", "y", []]], "ok")]),
                ("--checker=rw-register", [("txn", [["w", "x", 1]], "ok"), ("txn", [["r", "y", None]], "ok")]),
                ("--checker=sequential", [("write", 1, "info"), ("read", None, "ok")]),
                ("--checker=causal", [("write", 1, "info"), ("read", None, "ok")]),
                ("--checker=bank:100", [("read", {"a": 100, "b": 0}, "ok"), ("transfer", transfer, "ok")]),
                ("--model=register", [("read", None, "ok"), ("write", 1, "ok")]),
                ("--model=mutex", [("acquire", 1, "ok")])):
            events = [{"type": kind, "process": process, "f": function, "value": value}
                      for process, (function, value, end) in enumerate(operations) for kind in ("invoke", end)]
            (self.directory / "history.jsonl").write_text("".join(json.dumps(event) + "\n" for event in events))
            self.kubeproof(4, "history", "check", "history.jsonl", judge)

    def test_a_fault_without_effect_is_named_by_every_command_and_file(self):
        idle = "the fault kill had no effect (the run ended before it was injected)"
        faults = "--nemesis=kill:every=1m,pause:follower:every=300ms:for=100ms"
        self.assertEqual(self.last_line(4, "history", "record", *SHORT, faults, "--out=out"), "NO VERDICT: " + idle)
        self.assertEqual(self.read("out/results.json")["valid"], "true")
        self.assertEqual(self.read("out/verdicts.json")["valid"], "unknown")
        for flags in ([], ["--format=jsonl"]):
            self.assertIn(idle, self.last_line(0, "history", "check", "out/history.jsonl", "--model=register", *flags))
        lint = self.kubeproof(1, "history", "check", "out/history.jsonl", "--lint", "-o", "json")
        self.assertEqual(json.loads(lint.stdout)["mistakes"], [{"rule": "toothless", "message": idle}])
        self.assertEqual(lint.stderr.splitlines()[-1], "FAIL: toothless: " + idle)

    def test_faults_that_the_user_did_not_name_need_no_effect(self):
        self.assertIn("none of the random faults had an effect", self.last_line(0, "history", "record",
                                                                                "--duration=50ms"))
        self.kubeproof(4, "history", "record", "--duration=50ms", "--nemesis=swarm")

    def test_a_seed_without_effect_does_not_end_a_search(self):
        line = self.last_line(0, "history", "record", *SHORT, "--nemesis=kill:follower", "--duration=1500ms",
                              "--seeds=12")
        self.assertRegex(line, r"^PASS: 12 histories are valid; .*no fault had an effect in \d+ of")
        results = json.loads(max(Path(self.directory).glob("runs/*/results.json")).read_text())
        self.assertIn("kill had an effect", results["verdict"]["line"])

    def test_one_client_needs_no_overlap(self):
        self.assertIn("one client cannot show a race", self.last_line(0, "history", "record", *SHORT, "--clients=1"))

    def test_a_sequential_history_passes_with_that_limit(self):
        self.assertIn("no race could show",
                      self.last_line(0, "history", "record", "--workload=register", "--nemesis=none", "--rate=100"))

    def test_probes_count_only_if_the_steady_state_reads_their_result(self):
        container = {"name": "web", "image": "kubeproof/testpod", "args": ["http"],
                     "readinessProbe": {"httpGet": {"port": 80}, "periodSeconds": 1}}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "labels": {"app": "web"}},
               "spec": {"containers": [container]}}
        ready, runs = "self.status.containerStatuses[0].ready", "self.status.phase == 'Running'"
        other = {**pod, "metadata": {"name": "we"}}
        for name, expect, amount, code in (("web", ready, "200ms", 0), ("web", ready, "2s", 1),
                                           ("web", runs, "200ms", 4), ("we", ready, "200ms", 4)):
            probe = {"name": "a", "object": {"apiVersion": "v1", "kind": "Pod", "name": name}, "expect": expect}
            fault = {"fault": "delay", "objects": {"selector": "app=web"}, "amount": amount, "for": "30s"}
            (self.directory / "delay.yaml").write_text(json.dumps({
                "apiVersion": "chaos.kubeproof/v1", "kind": "Experiment", "metadata": {"name": "delay"},
                "spec": {"objects": [pod, other], "steadyState": [probe], "faults": [fault]}}))
            line = self.last_line(code, "chaos", "run", "delay.yaml")
            self.assertEqual("shows nothing about clients" in line, code == 0, line)

    def test_a_run_keeps_the_files_of_another_kind_and_the_findings_of_a_hunt(self):
        hunt = ["hunt", "store", "--no-workloads", "--only", RECIPE]
        broken = [*hunt, "--mutant", "store-drop-watch-event-at-compaction"]
        self.kubeproof(1, *broken)
        found = (self.directory / "runs/hunt/search.json").read_text()
        self.assertIn("runs/hunt/earlier/0001-hunt-store", self.kubeproof(0, *hunt).stderr)
        self.assertEqual((self.directory / "runs/hunt/earlier/0001-hunt-store/search.json").read_text(), found)
        self.assertNotIn("earlier", self.kubeproof(0, *hunt).stderr)
        self.assertIn("0002-hunt-store", self.kubeproof(0, "history", "record", *SHORT, "--out=runs/hunt").stderr)
        self.assertNotIn("earlier", self.kubeproof(0, "history", "record", *SHORT, "--out=runs/hunt").stderr)
        self.assertIn("0003-history-record", self.kubeproof(1, *broken, "--resume").stderr)
        self.assertEqual(self.read("runs/hunt/search.json")["findings"], json.loads(found)["findings"])
        self.assertIn("kubeproof history record",
                      self.read("runs/hunt/earlier/0003-history-record/results.json")["command"])

    def test_a_failed_run_and_an_edited_experiment_are_kept(self):
        failing = ["--mutant", "replicaset-ignores-deletions", "chaos", "run", "pod-loss", "--out", "out"]
        self.kubeproof(1, *failing)
        self.assertNotIn("earlier", self.kubeproof(1, *failing).stderr)
        saved = self.directory / "out/experiment.yaml"
        edited = saved.read_text() + "# mine\n"
        saved.write_text(edited)
        self.kubeproof(1, *failing[:4], "out/experiment.yaml", "--out", "out")
        self.assertIn(edited, [path.read_text() for path in saved.parent.glob("experiment.yaml*")])
        self.kubeproof(0, "chaos", "run", "pod-loss", "--out", "out", "--seed=2")
        self.assertEqual(self.read("out/earlier/0002-chaos-run/results.json")["verdict"]["outcome"], "fail")
        self.assertFalse(saved.exists())

    def test_a_failure_is_kept_from_a_combined_run_and_from_the_same_words_elsewhere(self):
        failing = ["--mutant", "replicaset-ignores-deletions", "chaos", "run", "pod-loss", "--out"]
        self.kubeproof(1, *failing, "out/1")
        self.kubeproof(0, "chaos", "run", "pod-loss", "node-loss", "--out", "out")
        self.assertEqual(self.read("out/1/earlier/0001-chaos-run/results.json")["verdict"]["outcome"], "fail")
        for name in "a", "b":
            (self.directory / name).mkdir()
            subprocess.run([PROGRAM, *failing, "../both"], cwd=self.directory / name, capture_output=True, check=False)
        self.assertEqual(self.read("both/earlier/0001-chaos-run/results.json")["verdict"]["outcome"], "fail")

    def test_a_conversion_warns_about_a_model(self):
        history = Path(__file__).resolve().parents[3] / "fixtures/testing/histories/stale-read.jsonl"
        done = self.kubeproof(0, "history", "check", history, "--model=register", "--convert=edn")
        self.assertIn("--model has no effect", done.stderr)
        self.assertIn(":invoke", done.stdout)

    def test_a_power_cut_that_only_kills_the_member_has_an_effect(self):
        self.assertRegex(self.last_line(0, "hunt", "store", "--soak", "--members=1", "--cycles=1", "--writers=2",
                                        "--watchers=1", "--seed=2"), "^PASS: .*1 cycle had a fault with an effect")

    def test_a_fault_with_an_effect_needs_no_overlap(self):
        self.assertIn("no race could show", self.last_line(0, "history", "record", "--nemesis=clock-skew", "--rate=20"))

    def test_a_shrunk_run_passes_once_its_bug_is_fixed(self):
        lines = [{"workload": "cas-register", "members": 1},
                 *({"type": kind, "process": 0, "f": "cas", "key": 3, "value": [1, 1]} for kind in ("invoke", "ok"))]
        (self.directory / "replay").write_text("".join(json.dumps(line) + "\n" for line in lines), encoding="utf-8")
        self.assertIn("1 step of an invalid run was answered", self.last_line(0, "history", "record",
                                                                              "--replay=replay"))

    def test_faults_without_a_target_are_refused(self):
        for fault in ("kill:follower", "partition", "move-leader", "move-leader:one", "defrag:nonesuch"):
            self.assertIn("has no target", self.kubeproof(2, "history", "record", "--members=1", "--nemesis",
                                                          fault).stderr)

    def test_a_flag_that_would_change_the_check_is_never_ignored(self):
        for flag, command in (
                ("--tolerate", ["chaos", "audit", "--kubeconfig=none", "--tolerate=1s"]),
                ("--ip-family", ["conform", "--kubeconfig=none", "--ip-family=dual"]),
                ("--strict", ["conform", "--kubeconfig=none", "--quick", "--strict"]),
                ("--duration", ["hunt", "kubernetes", "--rounds=1", "--duration=1h"]),
                ("--workload", ["history", "record", "--replay=none", "--workload=queue"]),
                ("--backend sim", ["history", "record", "--backend=sim", "--etcd=none"]),
                ('"for=1s"', ["history", "record", "--nemesis=compact:for=1s"])):
            with self.subTest(command):
                self.assertIn(flag + " cannot be used", self.kubeproof(2, *command).stderr)
        self.assertIn("--only replicsaet matches no behaviour",
                      self.kubeproof(2, "conform", "--backend=sim", "--only=gc/,replicsaet").stderr)
        self.assertIn("warning: --slow has no effect",
                      self.kubeproof(0, "conform", "--backend=sim", "--slow", "--list").stderr)

    def test_options_of_a_fault_work(self):
        self.kubeproof(0, "history", "record", *SHORT, "--out=out",
                       "--nemesis=delay:every=300ms:probability=0.5,compact:every=500ms")
        lines = (self.directory / "out/history.jsonl").read_text(encoding="utf-8").splitlines()
        begun = [json.loads(line) for line in lines[1:] if "start-delay" in line]
        self.assertEqual(begun[1]["value"]["probability"], 0.5)

    def test_check_writes_files_only_with_out(self):
        self.kubeproof(0, "history", "record", *SHORT, "--out=out")
        self.kubeproof(0, "history", "check", "out/history.jsonl", "--model=register")
        self.assertEqual([each.name for each in self.directory.iterdir()], ["out"])

    @unittest.skipUnless(Path("/usr/bin/etcd").exists(), "etcd is not installed")
    def test_a_stock_etcd_is_recorded_as_processes(self):
        self.kubeproof(0, "history", "record", "--etcd=/usr/bin/etcd", "--members=1", "--duration=1s", "--out=out")
        self.assertEqual(self.read("out/results.json")["backend"], "process")


if __name__ == "__main__":
    unittest.main()
