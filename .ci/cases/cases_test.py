#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""`./kubeproof test --all` on a small repository whose tests are scripts that do what their names say."""

import os
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.waiting import wait_until

HERE = Path(__file__).resolve().parent
SUITE = """
import pathlib, sys, time
from harness import cases
def case(name):
    if name == "waits":
        pathlib.Path("waiting").touch()
        while not pathlib.Path("go").exists():
            time.sleep(0.05)
    if name == "slow":
        time.sleep(3.1)
    if name == "lacks":
        raise cases.NotRun("no peer")
    assert name != "fails"
names = cases.selected(word for word in sys.argv[1:] if word not in ("crashes", "leaks"))
with open("starts", "a") as file:
    print(*names, file=file)
assert "crashes" not in sys.argv
code = cases.conclude(cases.run(name, lambda: case(name)) for name in names)
sys.exit(1 if "leaks" in sys.argv else code)
"""
UNITTESTS = """
import unittest
from harness import cases
class A(unittest.TestCase):
    def test_passes(self): pass
    def test_skips(self): self.skipTest("no peer")
    def test_fails_in_part(self):
        with self.subTest(1): self.fail()
class B(unittest.TestCase):
    @classmethod
    def setUpClass(cls): raise OSError
    def test_never_starts(self): pass
cases.unittest_main([])
"""


class Cases(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-cases-test-")))
        self.build, self.record = self.root / "build", self.root / ".ci/cases/record.tsv"
        self.build.mkdir()
        self.record.parent.mkdir(parents=True)
        (self.build / "suite.py").write_text(SUITE)
        (self.build / "unittests.py").write_text(UNITTESTS)
        (self.root / ".gitignore").write_text("/build\n")
        self.git("init")
        self.first = self.commit()

    def git(self, *words):
        return subprocess.check_output(["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *words],
                                       cwd=self.root, env={"PATH": os.environ["PATH"]}, text=True,
                                       stderr=subprocess.DEVNULL).strip()

    def commit(self):
        self.git("add", "--all")
        self.git("commit", "--message=Change")
        return self.git("rev-parse", "--short=10", "HEAD")

    def declare(self, name, command, properties=""):
        with open(self.build / "CTestTestfile.cmake", "a") as file:
            file.write(f"add_test({name} {command})\nset_tests_properties({name} PROPERTIES "
                       f"WORKING_DIRECTORY {self.build} SKIP_RETURN_CODE 77 {properties})\n")

    def suite(self, name, cases, properties=""):
        self.declare(name, f"{sys.executable} -B suite.py {cases}", "LABELS cases " + properties)

    def command(self, *flags):
        return [sys.executable, "-B", HERE / "main.py", f"--build={self.build}", f"--root={self.root}", *flags]

    def run_all(self, *flags, code=0):
        done = subprocess.run(self.command(*flags), capture_output=True, text=True, timeout=120, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def column(self, number):
        return {row[0]: row[number] for row in (line.split("\t") for line in self.record.read_text().splitlines()[1:])}

    def test_each_case_gets_its_own_result_and_the_commit(self):
        self.suite("a", "one fails lacks")
        self.declare("plain", "true")
        self.declare("broken", "false")
        self.declare("absent", 'sh -c "exit 77"')
        self.assertIn("2 passed, 2 failed, 2 not run", self.run_all(code=1))
        self.assertEqual(self.column(1), {"a::one": "pass", "a::fails": "fail", "a::lacks": "not-run", "plain": "pass",
                                          "broken": "fail", "absent": "not-run"})
        self.assertEqual(set(self.column(2).values()), {self.first})
        self.assertEqual((self.build / "starts").read_text(), "one fails lacks\n")
        self.assertIn("2 of 6 cases", self.run_all("--status", code=1))

    def test_the_methods_of_unittest_are_cases(self):
        self.declare("u", f"{sys.executable} -B unittests.py", "LABELS cases")
        self.run_all(code=1)
        self.assertEqual(self.column(1), {"u::A.test_passes": "pass", "u::A.test_skips": "not-run",
                                          "u::A.test_fails_in_part": "fail", "u::B.test_never_starts": "fail"})

    def test_a_broken_fixture_or_cleanup_leaves_no_pass(self):
        self.suite("start", "one crashes")
        self.suite("end", "one leaks")
        self.declare("build", "false", "FIXTURES_SETUP build")
        self.declare("user", "true", "FIXTURES_REQUIRED build")
        self.run_all(code=1)
        self.assertEqual(self.column(1), {"start::one": "fail", "end::one": "fail", "user": "fail"})

    def test_an_interrupted_run_keeps_its_results_and_resumes(self):
        self.suite("a", "one waits two")
        with subprocess.Popen(self.command(), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL) as run:
            self.assertTrue(wait_until((self.build / "waiting").exists, 60))
            run.send_signal(signal.SIGTERM)
        self.assertEqual(run.returncode, 130)
        self.assertEqual(self.column(1), {"a::one": "pass", "a::waits": "never", "a::two": "never"})
        (self.build / "go").touch()
        self.assertIn("is complete: 3 of 3", self.run_all("--resume"))
        self.assertEqual((self.build / "starts").read_text(), "one waits two\nwaits two\n")

    def test_a_pass_of_the_first_tier_counts_only_for_its_sources_unless_since_is_given(self):
        self.declare("plain", "true")
        self.run_all()
        self.commit()
        self.run_all("--status")
        (self.root / "source").touch()
        self.run_all("--status", code=1)
        later = self.commit()
        self.assertEqual(self.run_all("--resume", "--list"), "plain\n")
        self.run_all("--status", "--since", self.first)
        self.run_all("--status", "--since", later, code=1)

    def second_tier(self, name, script, labels="peers"):
        (self.root / f"{name}_test.py").write_text(script)
        self.declare(name, f"{sys.executable} -B {self.root}/{name}_test.py", f'LABELS "{labels}"')

    def test_a_pass_of_the_second_tier_counts_until_one_of_its_inputs_changes(self):
        self.second_tier("reader", 'GUIDE = "guide.md"')
        self.second_tier("other", "")
        self.second_tier("whole", "", "checkout;peers")
        (self.root / "guide.md").touch()
        commit = self.commit()
        self.run_all()
        (self.root / "notes.md").touch()
        self.assertEqual(self.run_all("--resume", "--list"), "whole\n")
        (self.root / "guide.md").rename(self.root / "moved.md")
        self.commit()
        self.assertIn(f"at {commit}, but guide.md has changed: reader, whole\n", self.run_all("--status", code=1))
        self.run_all("--status", "--case=other")
        (self.root / "product.cc").touch()
        self.assertIn("but product.cc has changed: other\n", self.run_all("--status", code=1))

    def test_an_edit_during_a_run_voids_only_the_passes_that_depend_on_it(self):
        self.second_tier("writer", 'open("../" + "notes.md", "w").close()')
        self.second_tier("other", "")
        commit = self.commit()
        self.run_all("--case=writer")
        self.run_all("--case=other")
        self.assertEqual(self.column(2), {"writer": commit + "+", "other": commit})

    def test_a_pass_at_an_unknown_commit_does_not_count(self):
        self.second_tier("other", "")
        commit = self.commit()
        self.run_all()
        self.record.write_text(self.record.read_text().replace(commit, "0123456789"))
        self.assertIn("0123456789, which this clone lacks", self.run_all("--status", code=1))

    def test_the_core_is_run_and_judged_alone(self):
        self.suite("a", "one two fails")
        core = self.record.with_name("core.txt")
        core.write_text("# a comment\n\na::o*  # another\na::two\n")
        self.commit()
        self.run_all("--core", "--case=one")
        self.assertIn("1 never ran: a::two", self.run_all("--core", "--status", code=1))
        self.assertIn("The core is complete: 2 of 2", self.run_all("--core", "--resume"))
        self.assertEqual((self.build / "starts").read_text(), "one\ntwo\n")
        self.run_all("--core", "--status")
        self.run_all("--status", code=1)
        core.write_text("a::one\na::renamed\n")
        for flags in [], ["--status"]:
            self.assertIn("no case matches a::renamed", self.run_all("--core", *flags, code=2))

    def test_a_pass_with_uncommitted_changes_never_counts(self):
        self.declare("edits", "touch ../source")
        self.run_all()
        (self.root / "source").unlink()
        self.assertEqual(self.column(2), {"edits": self.first + "+"})
        self.run_all("--status", "--since", self.first, code=1)

    def test_shards_cover_each_case_once_and_their_records_merge(self):
        self.suite("a", "c1 c2 c3 c4 c5", "TIMEOUT 900")
        self.declare("plain", "true")
        parts = [self.run_all("--list", f"--shard={number}/3").split() for number in (1, 2, 3)]
        self.assertTrue(all(parts))
        self.assertEqual(sum(parts, []), self.run_all("--list").split())
        for number in 1, 2, 3:
            self.run_all(f"--shard={number}/3", f"--record={self.build}/{number}.tsv")
        self.run_all("--status", "--merge", self.build / "1.tsv", self.build / "2.tsv", code=1)
        self.assertIn("6 of 6", self.run_all("--status", "--merge", self.build / "3.tsv"))

    def test_a_budget_goes_to_the_stalest_cases(self):
        self.suite("a", "new old slow failed")
        self.record.write_text("case\toutcome\tcommit\tdate\tseconds\tcpu_seconds\tcommand\n" + "".join(
            f"a::{name}\t{outcome}\tabc\t{year}-01-01T00:00:00Z\t0\t0\n"
            for name, outcome, year in [("new", "pass", 2020), ("old", "pass", 2010), ("failed", "fail", 2021)]))
        self.assertEqual(self.run_all("--budget=1m", "--list").split(), ["a::slow", "a::failed", "a::old", "a::new"])
        self.run_all("--budget=3s")
        self.assertEqual([name for name, commit in self.column(2).items() if commit == "abc"],
                         ["a::failed", "a::new", "a::old"])

    def test_a_test_that_must_run_alone_does(self):
        for name in "abc":
            self.declare(name, 'sh -c "mkdir busy && sleep 0.3 && rmdir busy"', "RUN_SERIAL TRUE" * (name != "b"))
        self.assertIn("3 passed", self.run_all())

    def test_wrong_input_is_refused_and_changes_nothing(self):
        self.declare("plain", "true")
        for flags in (["--shard=4/3"], ["--budget=30"], ["--budget=0m"], ["--resume", "--since=absent"], ["-R", "none"],
                      ["--resume", "--rerun-failed"], ["--case=("], ["--merge", "absent"], ["--since=HEAD"]):
            self.run_all(*flags, code=2)
        self.assertFalse(self.record.exists())
        self.record.write_text("notes\n")
        self.assertIn("is not a record", self.run_all(code=2))
        self.assertEqual(self.record.read_text(), "notes\n")

    def test_other_arguments_go_to_ctest(self):
        self.declare("plain", "true")
        done = subprocess.run(self.command("-N")[:4] + ["-N"], capture_output=True, text=True, check=True)
        self.assertIn("Total Tests: 1", done.stdout)


if __name__ == "__main__":
    unittest.main()
