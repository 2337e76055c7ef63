"""A run owns its report directory, and a write that fails changes the exit code."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

from harness.processes import die_with_parent
from harness.script import argument_parser
from harness.waiting import wait_until

PROGRAM = ""
CONFORM = ("conform", "--backend=sim", "--id=config/configmap/keys-are-checked")
CHECK = ("history", "check", "history.jsonl", "--model=register")
HUNT = ("hunt", "store", "--no-workloads", "--only=watch-loses-delete-at-compaction")
BUG_OF_STORE = "--mutant=store-drop-watch-event-at-compaction"
PYTEST = ("python", "-m", "pytest", "-pno:cacheprovider")
HISTORY = """\
{"type":"invoke","process":0,"f":"write","value":1,"time":0}
{"type":"ok","process":0,"f":"write","value":1,"time":5}
{"type":"invoke","process":1,"f":"read","value":null,"time":6}
{"type":"ok","process":1,"f":"read","value":1,"time":9}
"""
WEB = """\
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: shop/web:1.4}]}
"""
TESTS = """\
import kubeproof

@kubeproof.behaviour("shop/namespace/exists", given="a cluster", when="it starts", then="it has a namespace")
def test_namespace(cluster):
    assert cluster.get("namespace", "default")
"""


class Case(unittest.TestCase):
    def setUp(self) -> None:
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-report-directory-")))
        for name, text in {"history.jsonl": HISTORY, "web.yaml": WEB, "test_shop.py": TESTS}.items():
            (self.directory / name).write_text(text)

    def expect(self, code: int, *words: str, **options: Any) -> str:
        """Returns the standard error, and also the output unless `options` redirect it."""
        options.setdefault("stdout", subprocess.PIPE)
        done = subprocess.run([PROGRAM, *words], cwd=self.directory, stderr=subprocess.PIPE, text=True, timeout=240,
                              check=False, **options)
        self.assertEqual(done.returncode, code, f"{words}: {done.stdout}{done.stderr}")
        return f"{done.stdout or ''}{done.stderr}"

    def hold(self, directory: str, *words: str) -> "subprocess.Popen[bytes]":
        """Starts a run that has taken the directory, and waits for its standard input."""
        process = self.enterContext(subprocess.Popen(
            [PROGRAM, *words, "--accept=/dev/stdin"], cwd=self.directory, stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, preexec_fn=die_with_parent))
        self.addCleanup(process.kill)
        page = self.directory / directory / "report.html"
        self.assertTrue(wait_until(lambda: page.exists() and "still in progress" in page.read_text(), 120))
        return process

    def outcome(self, directory: str) -> str:
        return str(json.loads((self.directory / directory / "results.json").read_text())["verdict"]["outcome"])

    def assert_no_verdict(self, directory: str) -> None:
        path = self.directory / directory
        self.assertEqual(self.outcome(directory), "inconclusive")
        self.assertRegex((path / "summary.md").read_text(), "^# kubeproof: (ABORTED|NO VERDICT)")
        self.assertIn("error", {element.tag for element in ElementTree.parse(path / "junit.xml").iter()})
        self.assertIn("the run ended early", (path / "report.html").read_text())
        self.assertFalse({"audit.json", "audit.sarif", "verdicts.json"} & set(os.listdir(path)))


class EarlierPass(Case):
    def test_a_run_that_cannot_start_replaces_it(self) -> None:
        for directory, flags in (("out", ["--out=out"]), ("runs/latest", [])):
            self.expect(0, *CONFORM, *flags)
            self.assertEqual(self.outcome(directory), "pass")
            self.expect(3, "conform", "--kubeconfig=/dev/null", *flags)
            self.assert_no_verdict(directory)

    def test_bad_input_replaces_it(self) -> None:
        for command in CONFORM, CHECK, HUNT, ("audit", "web.yaml"), ("chaos", "run", "pod-loss"):
            with self.subTest(command):
                self.expect(0, *command, "--out", command[0])
                self.expect(2, *command, "--misspelled", "--out", command[0])
                self.assert_no_verdict(command[0])

    def test_bad_input_replaces_it_in_the_default_directory(self) -> None:
        for command, directory in (HUNT, "runs/hunt"), (CONFORM, "runs/latest"), (("audit", "web.yaml"), "runs/latest"):
            with self.subTest(command):
                self.expect(0, *command)
                self.assertEqual(self.outcome(directory), "pass")
                self.expect(2, *command, "--accept=missing.yaml")
                self.assert_no_verdict(directory)

    def test_a_killed_run_replaces_it_and_unlocks_the_directory(self) -> None:
        experiments = ("chaos", "run", "pod-loss", "store-leader-loss", "--out=out")
        self.expect(0, *experiments)
        process = self.hold("out", *experiments)
        process.kill()
        process.wait()
        self.assert_no_verdict("out")
        self.assertEqual(list(self.directory.rglob("junit.xml")), [self.directory / "out/junit.xml"])
        self.expect(0, *CONFORM, "--out=out")

    def test_a_command_that_judges_nothing_leaves_it(self) -> None:
        self.expect(0, *CONFORM)
        for flag in "--list", "--dry-run":
            self.expect(0, *CONFORM, flag)
        self.expect(0, "audit", "--charts-of-files", "web.yaml")
        self.assertEqual(self.outcome("runs/latest"), "pass")
        self.assertEqual(len(list((self.directory / "runs").iterdir())), 2)

    def test_a_wrong_command_line_creates_nothing(self) -> None:
        for command in CONFORM, HUNT:
            self.expect(2, *command, "--misspelled")
        self.assertFalse((self.directory / "runs").exists())

    def test_a_pytest_session_that_cannot_start_replaces_it(self) -> None:
        for directory, flags in (("out", ["--kubeproof-report=out"]), ("runs/latest-python", [])):
            self.expect(0, *PYTEST, *flags)
            self.assertEqual(self.outcome(directory), "pass")
            self.expect(4, *PYTEST, *flags, "--misspelled")
            self.assert_no_verdict(directory)

    def test_a_pytest_session_without_behaviours_leaves_it(self) -> None:
        (self.directory / "test_other.py").write_text("def test_other():\n    assert True\n")
        self.expect(0, *PYTEST, "test_shop.py")
        self.expect(0, *PYTEST, "test_other.py")
        self.assertEqual(self.outcome("runs/latest-python"), "pass")


class Inputs(Case):
    def test_a_baseline_in_the_directory_stays(self) -> None:
        self.expect(0, *CONFORM, "--out=out")
        report = (self.directory / "out/results.json").read_text()
        self.expect(2, *CONFORM, "--out=out", "--baseline=out")
        self.assertEqual((self.directory / "out/results.json").read_text(), report)
        (self.directory / "out/1").mkdir()
        (self.directory / "out/1/results.json").write_text(report)
        self.expect(0, *CONFORM, "--out=out", "--baseline=out/1")
        self.assertEqual((self.directory / "out/1/results.json").read_text(), report)

    def test_a_run_reads_the_one_that_it_replaces(self) -> None:
        self.expect(1, "--mutant", "replicaset-ignores-deletions", "chaos", "run", "pod-loss")
        self.expect(0, "chaos", "run", "runs/latest/experiment.yaml")
        for failed, again in (([], ["--rerun-failed"]), (["--out=out"], ["--rerun-failed=out", "--out=out"])):
            self.expect(4, *CONFORM, "--timeout=1ns", *failed)
            self.assertIn("PASS: 1 behaviour passed", self.expect(0, "conform", "--backend=sim", *again))

    def test_a_history_with_the_name_of_a_report_is_read(self) -> None:
        (self.directory / "results.json").write_text(HISTORY)
        self.expect(0, "history", "check", "results.json", "--format=jsonl", "--model=register", "--out=.")
        self.assertEqual((self.directory / "results.json.original").read_text(), HISTORY)

    def test_a_drawing_does_not_replace_its_history(self) -> None:
        for flag in "--html", "--svg":
            self.assertIn("would replace the history", self.expect(2, *CHECK, f"{flag}=./history.jsonl"))
        self.assertEqual((self.directory / "history.jsonl").read_text(), HISTORY)

    def test_a_failed_hunt_is_kept_if_it_cannot_be_resumed(self) -> None:
        self.expect(1, *HUNT, BUG_OF_STORE)
        self.expect(2, *HUNT, "--resume")
        self.assert_no_verdict("runs/hunt")
        self.assertEqual(self.outcome("runs/hunt/earlier/0001-hunt-store"), "fail")
        self.expect(1, *HUNT, BUG_OF_STORE, "--resume")


class SimultaneousRuns(Case):
    def test_a_named_directory_is_refused(self) -> None:
        first = self.hold("out", *CONFORM, "--out=out")
        for command in (*CHECK, "--out", "./out/"), (*HUNT, "--out=out"), (*PYTEST, "--kubeproof-report=out"):
            self.assertIn("another run is writing to ", self.expect(3, *command))
        first.communicate(b"[]")
        self.assertEqual((first.returncode, self.outcome("out")), (0, "pass"))

    def test_each_hunt_gets_its_own_directory_and_can_be_resumed(self) -> None:
        sound = self.hold("runs/hunt", *HUNT)
        self.assertIn("report: runs/hunt-2/report.html", self.expect(1, *HUNT, BUG_OF_STORE))
        sound.communicate(b"[]")
        self.assertEqual([self.outcome("runs/hunt"), self.outcome("runs/hunt-2")], ["pass", "fail"])
        self.assertIn("report: runs/hunt/report.html", self.expect(1, *HUNT, BUG_OF_STORE, "--resume"))
        self.assertEqual(self.outcome("runs/hunt/earlier/0001-hunt-store"), "pass")


class FailedWrites(Case):
    def test_lost_output_is_no_success_and_hides_no_failure(self) -> None:
        (self.directory / "stale.jsonl").write_text(HISTORY.replace('"value":1,"time":9', '"value":2,"time":9'))
        commands = [(3, "history", "check", "history.jsonl", "--convert=edn"), (3, "audit", "web.yaml", "-o", "sarif"),
                    (3, "chaos", "run", "pod-loss", "-o", "json"), (3, "--help"),
                    (3, "conform", CONFORM[-1], "--print-rbac"),
                    (3, "chaos", "schedule", "pod-loss", "--cron=0 10 * * *", "--image=example.com/kubeproof"),
                    (1, "history", "check", "stale.jsonl", "--model=register")]
        with open("/dev/full", "wb") as full:
            for code, *words in commands:
                self.assertIn("cannot write to the standard output", self.expect(code, *words, stdout=full))

    def test_a_closed_pipe_is_no_error(self) -> None:
        reading, writing = os.pipe()
        os.close(reading)
        self.addCleanup(os.close, writing)
        self.assertNotIn("cannot write", self.expect(0, *CONFORM, stdout=writing))

    def test_a_default_directory_that_cannot_be_created_is_an_error(self) -> None:
        (self.directory / "runs").touch()
        self.assertIn("cannot write", self.expect(3, "tool", "explore", "raft", "--terms=1", "--commands=0",
                                                  "--messages=2"))

    def test_a_full_disk_keeps_no_earlier_pass(self) -> None:
        if subprocess.run(["unshare", "--map-root-user", "--mount", "true"], check=False).returncode != 0:
            self.skipTest("not run: this user cannot create a mount namespace")
        (self.directory / "broken.yaml").write_text(WEB.replace("{labels: {app: web}}", "{labels: {app: other}}"))
        (self.directory / "disk").mkdir()
        # The FIFO opens when the run reads its input, which is after it has written its report without a verdict.
        script = """mount -t tmpfs -o size=2m tmpfs disk || exit
            for name in broken web; do
              "$0" audit web.yaml --out disk/$name >/dev/null || exit
            done
            mkfifo accepted
            for name in broken web; do
              cat /dev/zero >>disk/filler
              timeout 200 sh -c 'exec >accepted; cat /dev/zero >>disk/filler; echo []' 2>/dev/null &
              "$0" audit $name.yaml --out disk/$name --accept accepted >/dev/null
              echo "$name: $?"
            done
            grep -rlE '"outcome": "pass"|kubeproof: PASS' disk/*/"""
        done = subprocess.run(["unshare", "--map-root-user", "--mount", "bash", "-c", script, PROGRAM], text=True,
                              cwd=self.directory, capture_output=True, timeout=280, check=False)
        self.assertEqual(done.stdout, "broken: 1\nweb: 3\n", done.stderr)


if __name__ == "__main__":
    arguments, rest = argument_parser().parse_known_args()
    PROGRAM = os.path.realpath(arguments.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
