#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../.ci/python" "$0" "$@"'
"""The parts of the matrix that need no cluster: its coverage, its targets, resuming, and the recorded tables."""

import contextlib
import io
import itertools
import json
import os
import re
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

sys.dont_write_bytecode = True
import breakages  # noqa: E402
import confirmations  # noqa: E402
import jobs  # noqa: E402
import matrix  # noqa: E402
import peers  # noqa: E402
import quick_selection  # noqa: E402
import setups  # noqa: E402
import tables  # noqa: E402
from harness import go_builds, releases  # noqa: E402
from harness.lab import LabError  # noqa: E402
from harness.releases import NEWEST  # noqa: E402

STOCK = "kube-apiserver v1.32.3, kube-controller-manager v1.32.3, kube-scheduler v1.32.3; the rest: kubeproof"


def run(server=STOCK, backend="process", mutant="", **results):
    return {"server": server, "backends": [backend], "mutant": mutant,
            "results": [{"id": name, "outcome": each} for name, outcomes in results.items() for each in outcomes]}


class Confirmations(unittest.TestCase):
    def recorded(self, before, *runs):
        with tempfile.NamedTemporaryFile("w") as file:
            path = Path(file.name)
            path.write_text(before)
            confirmations.record_confirmations(list(runs), path)
            return path.read_text()

    def test_only_a_pass_of_all_tests_confirms(self):
        record = run(a=["pass"], b=["pass", "fail"], c=["inconclusive"], d=["not-applicable"], e=["expected-failure"])
        self.assertEqual(self.recorded("# head\n", record), "# head\na 1.32.3\ne !1.32.3\n")

    def test_a_failure_takes_away_only_its_own_release(self):
        self.assertEqual(self.recorded("a 1.30.3 1.32.3\nb 1.32.3\n", run(a=["fail"], b=["not-applicable"])),
                         "a 1.30.3\nb 1.32.3\n")

    def test_bundled_nodes_and_add_ons_confirm_nothing_about_themselves(self):
        pod, name, rollout = ("pods/deadline/is-told-once-nothing-runs", "services/dns/resolves-a-service",
                              "apps/deployment/rolls-out-a-new-template")
        passes = {each: ["pass"] for each in (pod, name, rollout)}
        for record, confirmed in ((run(**passes), [rollout]),
                                  (run(STOCK.replace(";", ", kubelet v1.32.3;"), **passes), [rollout, pod]),
                                  (run("v1.32.3 at 192.0.2.1:6443", "remote", **passes), [rollout, pod, name])):
            self.assertEqual(self.recorded("", record).split()[::2], confirmed)

    def test_a_remote_cluster_speaks_for_its_release(self):
        self.assertEqual(confirmations.release_of(run("v1.34.3 at 192.0.2.1:6443, as user a", "remote")), "1.34.3")

    def test_mixed_and_bundled_clusters_confirm_nothing(self):
        for record in (run("kube-scheduler v1.34.3"), run("v1.34.0 of kubeproof"), run(mutant="m")):
            with self.assertRaises(SystemExit):
                confirmations.release_of(record)

    def test_the_table_names_only_behaviours_of_the_catalogue(self):
        catalogue = "".join(path.read_text() for directory in ("catalogue", "cases")
                            for path in (matrix.ROOT / "conformance" / directory).glob("*.yaml"))
        listed = {line.split()[0] for line in matrix.CONFIRMED.read_text().splitlines() if not line.startswith("#")}
        self.assertEqual(listed - set(re.findall(r"^- id: (\S+)", catalogue, re.M)), set())


class Coverage(unittest.TestCase):
    def test_each_pair_of_values_occurs(self):
        for (a, values_of_a), (b, values_of_b) in itertools.combinations(setups.FACTORS.items(), 2):
            self.assertEqual({(getattr(row, a), getattr(row, b)) for row in setups.ROWS.values()},
                             set(itertools.product(values_of_a, values_of_b)), f"{a} and {b}")

    def test_each_sidecar_meets_restricted_pods_with_required_limits(self):
        self.assertLessEqual({"ordinary", "native"},
                             {row.sidecar for row in setups.ROWS.values() if row.restricted and row.limits})

    def test_each_breakage_meets_each_kind_of_policy(self):
        planned = matrix.broken_jobs(matrix.parse_arguments([]))
        self.assertGreaterEqual(len(breakages.BREAKAGES), 12)
        for breakage, factor in itertools.product(breakages.BREAKAGES, (
                "sidecar", "added", "restricted", "limits", "labels", "priority", "pool", "proxy")):
            self.assertEqual({getattr(job.setup, factor) for job in planned if job.breakage == breakage},
                             set(setups.FACTORS[factor]), f"{breakage.name} and {factor}")

    def test_a_row_brings_only_the_plain_cluster_with_it(self):
        options = matrix.parse_arguments(["--rows", "2"])
        planned = matrix.release_jobs(options) + matrix.corporate_jobs(options) + matrix.broken_jobs(options)
        self.assertEqual([job.out.name for job in planned], [f"{NEWEST}-kubeadm", f"{NEWEST}-corporate-2"])

    def test_unknown_and_idle_choices_are_refused(self):
        for arguments in ["--rows", "13"], ["--breakages", ""], ["--setups", "kubeadm", "--under", "strict"]:
            with self.assertRaises(SystemExit), contextlib.redirect_stderr(io.StringIO()):
                matrix.parse_arguments(arguments)


class Targets(unittest.TestCase):
    def score(self, changes, setup=setups.PLAIN, doubts=()):
        plain = {f"b{number}": ["pass"] for number in range(200)}
        record = run(**plain | changes) | {"aborted": "", "claim": {"evidence": [], "doubts": doubts}}
        return tables.score(setup, record, run(**plain))

    def test_the_limits_are_one_percent_and_ninety_percent(self):
        for outcome, most in ("inconclusive", 2), ("not-applicable", 20), ("fail", 0):
            for count in most, most + 1:
                found = self.score({f"b{number}": [outcome] for number in range(count)})
                self.assertEqual(found.is_good(), count == most, f"{count} {outcome}")

    def test_tests_of_add_ons_make_up_for_no_lost_verdict(self):
        changes = {f"b{number}": ["skipped"] for number in range(50)} | {f"a{number}": ["pass"] for number in range(50)}
        self.assertEqual(self.score(changes).verdicts, 0.75)

    def test_a_deviation_of_traefik_is_right_only_with_traefik_and_hides_no_doubt(self):
        changes, traefik = {min(tables.TRAEFIK_DEVIATIONS): ["fail"]}, setups.Setup(traefik=True)
        self.assertTrue(self.score(changes, traefik).is_good())
        self.assertFalse(self.score(changes).is_good())
        self.assertFalse(self.score(changes, traefik, ["no pod ran"]).is_good())

    def test_the_bug_of_kine_must_be_found_with_kine_and_only_there(self):
        kine = setups.Setup(store="kine")
        self.assertTrue(self.score({peers.KINE_BUG: ["fail"]}, kine).is_good())
        self.assertFalse(self.score({peers.KINE_BUG: ["pass"]}, kine).is_good())
        self.assertFalse(self.score({peers.KINE_BUG: ["fail"]}).is_good())

    def test_a_breakage_is_found_only_with_its_cause_and_its_node(self):
        breakage, = (each for each in breakages.BREAKAGES if each.name == "one-node-rejects-dns")
        for code, causes, expected in ((1, {"dns": "from node-2"}, True), (4, {"dns": "from node-2"}, False),
                                       (1, {"dns": "from node-1, node-2"}, False), (1, {}, False),
                                       (1, {"dns": "from node-2", "kubelet": ""}, False)):
            with tempfile.TemporaryDirectory() as out:
                results = [{"id": f"cluster/health/{name}", "message": text} for name, text in causes.items()]
                Path(out, "results.json").write_text(json.dumps({"results": results}))
                self.assertEqual(breakages.was_found(breakage, code, Path(out)), expected, causes)


class Running(unittest.TestCase):
    """The binary is a script that counts its calls, and the cluster is a mock."""

    def setUp(self):
        self.directory = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.enterContext(contextlib.redirect_stdout(io.StringIO()))
        self.enterContext(mock.patch.dict(os.environ, XDG_CACHE_HOME=str(self.directory)))
        self.job = jobs.Job(self.directory / "out", "1.34.3", ())
        (self.directory / "kubeproof/kubernetes/1.34.3").mkdir(parents=True)
        (self.directory / "kubeproof/kubernetes/1.34.3/complete").touch()

    def program(self, name, code):
        path = self.directory / name
        path.write_text(f"#!/bin/sh\ncd {self.directory}; echo {name} >> calls; mkdir -p out; "
                        f"[ {code} = 3 ] || touch out/results.json; exit {code}\n")
        path.chmod(0o755)
        return str(path)

    def codes(self, program, planned, **options):
        runner = jobs.Runner(program, self.directory, self.directory)
        runner.run(planned, **options)
        return [runner.ended[job.out].code for job in planned]

    def test_a_result_counts_only_for_the_same_binary_and_flags(self):
        old, new = self.program("old", 1), self.program("new", 0)
        self.assertEqual(self.codes(old, [self.job]) + self.codes(old, [self.job]), [1, 1])
        self.assertEqual(self.codes(new, [self.job]), [0])
        self.codes(new, [self.job], again=True)
        self.codes(new, [self.job._replace(flags=("--slow",))])
        self.assertEqual((self.directory / "calls").read_text().split(), ["old", "new", "new", "new"])

    def test_a_run_without_a_report_loses_only_the_earlier_results(self):
        self.codes(self.program("old", 0), [self.job])
        (self.job.out / "notes.txt").touch()
        self.assertEqual(self.codes(self.program("new", 3), [self.job]), [None])
        self.assertEqual([path.name for path in self.job.out.iterdir()], ["notes.txt"])

    def test_a_peer_that_cannot_be_installed_gives_not_run(self):
        job, runner = self.job._replace(setup=setups.Setup(store="kine")), jobs.Runner(self.program("old", 0))
        with mock.patch.dict(os.environ, PATH=str(self.directory)):
            runner.run([job])
            self.assertRaisesRegex(peers.Missing, "kine.* cannot be installed", peers.kine)
        self.assertEqual(matrix.report(self.directory, runner.ended, ["a"], [job], matrix.judge_release), {"not run"})

    def test_a_release_that_kubeproof_cannot_install_is_built_once(self):
        def build(module, *names):
            (module.directory / "bin").mkdir()
            builds.append(names)
        builds, program = [], self.program("old", 3)
        self.enterContext(mock.patch.object(go_builds, "go", lambda directory, *_: str(directory / "go.mod")))
        self.enterContext(mock.patch.object(go_builds.KubernetesModule, "build_commands", build))
        for _ in range(2):
            self.assertEqual(releases.components(program, NEWEST),
                             self.directory / f"kubeproof/kubernetes/{NEWEST}/bin")
        self.assertEqual(builds, [releases.COMPONENTS])

    def test_a_failed_build_leaves_no_entry_and_gives_not_run(self):
        job, runner = self.job._replace(release=NEWEST), jobs.Runner(self.program("old", 3))
        with mock.patch.dict(os.environ, PATH=str(self.directory)):
            runner.run([job])
        self.assertTrue(runner.ended[job.out].is_missing)
        entries = [path.name for path in (self.directory / "kubeproof/kubernetes").iterdir() if path.is_dir()]
        self.assertEqual(entries, ["1.34.3"])

    def test_the_staged_modules_of_a_candidate_have_its_version(self):
        upstream = "module k8s.io/kubernetes\ngo 1.27.0\nreplace (\n\tk8s.io/api => ./staging/src/k8s.io/api\n)\n"
        self.assertEqual(go_builds.module_file("1.38.0-rc.0", upstream).splitlines()[1:],
                         ["go 1.27.0", "require k8s.io/kubernetes v1.38.0-rc.0",
                          "replace k8s.io/api => k8s.io/api v0.38.0-rc.0"])

    def test_a_setup_that_is_not_in_effect_has_no_result_and_the_next_gets_a_new_cluster(self):
        program = self.program("old", 0)
        lab = mock.Mock(conform=lambda *_: os.system(program))
        cluster = self.enterContext(mock.patch("jobs.kubeadm_cluster", return_value=contextlib.nullcontext(lab)))
        self.enterContext(mock.patch("jobs.verify"))
        self.enterContext(mock.patch("jobs.in_effect", side_effect=[LabError("no"), contextlib.nullcontext([])]))
        first = self.job._replace(out=self.directory / "first", setup=setups.Setup(limits=True))
        self.assertEqual(self.codes(program, [first, self.job._replace(setup=setups.PLAIN)]), [None, 0])
        self.assertEqual(cluster.call_count, 2)


class QuickSelection(unittest.TestCase):
    """If one of these fails, run quick_selection.py."""

    @classmethod
    def setUpClass(cls):
        cls.cover = quick_selection.Cover()
        cls.chosen = set(quick_selection.read_lines(quick_selection.SELECTION))

    def test_has_only_behaviours_of_a_default_run(self):
        self.assertEqual(self.chosen - self.cover.usual, set())

    def test_has_a_behaviour_for_each_add_on(self):
        needs = set().union(*(quick_selection.needs_of(self.cover.entries[name]) for name in self.chosen))
        self.assertEqual(quick_selection.ADD_ONS - needs, set())

    def test_keeps_its_budget_and_is_nearly_as_good_as_a_new_one(self):
        self.assertLessEqual(self.cover.cost_s(self.chosen), quick_selection.BUDGET_S)
        old, new = (self.cover.weight(self.cover.detected(names)) for names in (self.chosen, self.cover.derive()))
        self.assertGreaterEqual(old, 0.95 * new)


if __name__ == "__main__":
    unittest.main()
