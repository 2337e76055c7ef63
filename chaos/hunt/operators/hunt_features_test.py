#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""`kubeproof hunt operator` reaches an operator's optional features, and the company that its objects have."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from harness.cases import unittest_main
from harness.script import argument_parser, not_run

PROJECT = Path(__file__).resolve().parent / "samples/gadget"
SAMPLE = "--scenario=widget.yaml"
program = ""


class HuntFeatures(unittest.TestCase):
    def setUp(self):
        self.out = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="kp-hunt-features-")))

    def hunt(self, expected, variant, *flags):
        done = subprocess.run([program, "hunt", "operator", "--patience=6s", f"--out={self.out}",
                               "--install=widget/install.yaml", "--samples=widget/widget.yaml", *flags, "--",
                               sys.executable, "-B", "widget_operator.py", variant],
                              cwd=PROJECT, capture_output=True, text=True, check=False, timeout=900)
        self.assertEqual(done.returncode, expected, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def change(self, variant, change):
        return self.hunt(1, variant, "--generate", SAMPLE, f"--change=Widget w {change}")

    def disturb(self, variant, plan):
        return self.hunt(1, variant, SAMPLE, f"--plan={plan}")

    def ends(self):
        trials = json.loads((self.out / "search.json").read_text(encoding="utf-8"))["trials"]
        return {trial["name"]: trial["end"] for trial in trials}

    def test_a_sound_operator_passes_the_disturbances(self):
        kinds = {"stuck-pods", "late-dependencies", "neighbour", "other-namespace", "overlap", "unavailable-api"}
        self.hunt(0, "sound", "--only=" + ",".join(kinds))
        self.assertEqual(set(self.ends().values()), {"passed"}, self.ends())
        self.assertEqual({name.split()[1].partition("@")[0] for name in self.ends()}, kinds)

    def test_a_sound_operator_passes_the_changes_of_a_feature(self):
        self.hunt(0, "sound", "--generate", "--fields=spec.metrics,metadata")
        self.assertEqual(self.ends()["Widget w spec.metrics.port: a typical value"], "passed")

    def test_a_field_is_changed_while_its_feature_is_on(self):
        said = self.change("keeps-port", "spec.metrics.port: a typical value")
        self.assertIn("port stays 8765, but a new object gets 8766", said)
        self.assertIn('beginning with spec.metrics: {"enabled":true,"port":8765}', said)

    def test_the_objects_of_a_feature_go_with_their_owner(self):
        self.assertIn("services default/w-metrics is left behind", self.change("leaks", "spec.metrics.enabled: true"))

    def test_a_valid_value_must_not_make_an_invalid_object(self):
        self.assertRegex(self.change("relabels", "metadata.labels: a typical value"), "refused .*spec.selector")

    def test_a_feature_needs_its_permissions(self):
        self.assertIn("lacks the permission to get poddisruptionbudgets",
                      self.change("needs-budget", "spec.metrics.enabled: true"))

    def test_a_setting_of_pods_has_to_reach_them_if_another_one_does(self):
        flags = "--generate", "--embedded-fields=false", "--skip-fields=spec.nodeSelector.key,spec.tolerations[0]"
        said = self.hunt(1, "drops-setting", *flags, "--fields=spec.tolerations,spec.nodeSelector")
        self.assertIn("spec.tolerations reaches no pod", said)
        self.hunt(0, "drops-setting", *flags, "--fields=spec.tolerations,spec.replicas")

    def test_the_order_of_a_map_must_not_replace_pods(self):
        self.assertRegex(self.change("shuffles", "spec.config: a typical value"),
                         "after a restart of the operator, pods default/w-\\* is needlessly replaced")

    def test_a_service_selects_only_the_pods_of_its_owner(self):
        self.assertIn("services default/w also selects the pods of the Widget w-b",
                      self.disturb("selects-all", "neighbour@1"))

    def test_the_deletion_of_a_neighbour_does_no_harm(self):
        self.assertIn("services default/w is missing", self.disturb("sweeps", "neighbour@1"))

    def test_a_namespace_can_be_deleted(self):
        self.assertIn("widgets neighbour/w is never deleted", self.disturb("needs-secret", "other-namespace@1"))

    def test_the_objects_of_the_user_outlast_the_sample(self):
        self.assertIn("secrets default/password is deleted with the custom resource", self.disturb("adopts", "none"))

    def test_an_annotation_on_an_object_of_another_owner_is_minor(self):
        self.assertRegex(self.hunt(0, "annotates", SAMPLE, "--only=stuck-pods"),
                         "risk .*services default/w-of-another is changed")

    def test_the_plan_none_runs_all_scenarios(self):
        said = self.hunt(0, "sound", "--plan=none")
        self.assertIn("the operator got through: creation, scaling, deletion", said)
        self.assertEqual(self.ends(), {"widget.yaml none": "passed", "widget.yaml:spec.replicas none": "passed"})

    def test_an_error_that_is_only_logged_is_a_finding(self):
        self.assertIn('reports that only in its log: the "sso" is illegal', self.disturb("logs-only", "none"))

    def test_an_operator_may_poll_while_it_waits(self):
        rules = self.out / "pods.yaml"
        rules.write_text("- {pods: {app: widget}, ideal: true, ready: 1h}\n", encoding="utf-8")
        self.assertIn("widget.yaml: not ready", self.hunt(4, "polls", SAMPLE, "--plan=none", f"--pod-rules={rules}"))

    def test_an_operator_that_waits_for_its_database_has_no_verdict(self):
        said = self.hunt(4, "asks-database", SAMPLE, "--plan=none")
        self.assertIn("this is no finding, because the operator is cut off from its pods", said)

    def test_a_dependency_may_come_late(self):
        self.assertIn("the number of ready pods stays 0, not 1", self.disturb("gives-up", "late-dependencies@1"))

    def test_a_status_is_not_ready_before_any_pod(self):
        self.assertIn('status.phase is "Ready", although no pod', self.disturb("optimistic", "stuck-pods@1"))

    def test_a_write_that_fails_is_repeated(self):
        self.assertIn("services default/w is missing", self.disturb("swallows", "server-error@1.create-services"))

    def test_the_same_request_has_one_cause_in_the_creation_and_the_recreation(self):
        # The Service is missing, or lacks its annotation.
        self.assertIn("2 findings in", self.hunt(1, "swallows", SAMPLE, "--only=server-error", "--duration=10m"))
        for step in 1, 3:
            self.assertEqual(self.ends()[f"widget.yaml server-error@{step}.create-services"], "failed")

    def test_a_read_that_fails_is_no_missing_object(self):
        said = self.disturb("regenerates", "server-error@2.get-secrets.2")
        self.assertIn("secrets default/w-token: data.token is generated again", said)
        self.assertIn("get /api/v1/namespaces/default/secrets/w-token fails", said)
        self.assertIn("the only fault of a read", self.hunt(2, "sound", SAMPLE, "--plan=crash@2.get-secrets"))

    def test_each_read_of_a_sound_operator_fails_once(self):
        self.hunt(0, "generates", SAMPLE, "--only=server-error", "--duration=1m")
        self.assertEqual(self.ends()["widget.yaml server-error@2.get-secrets.2"], "passed")
        self.assertNotIn("list-widgets", " ".join(self.ends()))

    def test_an_unrelated_api_may_be_unavailable(self):
        self.assertIn("the operator exits with code 1", self.disturb("discovers", "unavailable-api@1"))

    def test_the_operator_has_the_host_name_of_its_pod(self):
        self.hunt(0, "finds-itself", SAMPLE, "--plan=none")
        self.assertRegex((self.out / "operator.log").read_text(encoding="utf-8"),
                         r"runs in widget-operator-\S+ at 127\.0\.0\.1")

    def test_a_copy_without_pods_shows_nothing(self):
        self.assertIn("gets no objects or pods", self.hunt(4, "serves-one", SAMPLE, "--plan=neighbour@1"))

    def test_the_objects_of_a_feature_are_created_again(self):
        self.assertIn("services default/w-metrics is not created again",
                      self.change("forgets-metrics", "spec.metrics.enabled: true"))

    def test_an_object_that_need_not_be_created_again_is_still_not_left_behind(self):
        accepted = self.out / "accepted.yaml"
        accepted.write_text("- {finding: not-recreated, reason: it is not watched}\n", encoding="utf-8")
        said = self.hunt(1, "loses-metrics", "--generate", SAMPLE, "--change=Widget w spec.metrics.enabled: true",
                         f"--accept={accepted}")
        self.assertIn("services default/w-metrics is left behind", said)

    def test_a_panic_after_the_deletion_of_an_object_is_confirmed(self):
        self.assertIn("the operator panics: KeyError", self.change("misses-metrics", "spec.metrics.enabled: true"))

    def test_an_immutable_value_is_tried_on_a_new_object(self):
        self.assertRegex(self.change("breaks-new", "spec.persistent: true"),
                         "for a new object with the change, the operator panics")

    def test_an_inherited_label_that_stays_is_minor_unless_it_is_selected(self):
        said = self.hunt(0, "inherits", "--generate", "--skip-fields=spec")
        self.assertRegex(said, "risk .*metadata.labels.* is still")
        self.change("inherits", "metadata.labels: a typical value")

    def test_the_reason_is_stored_why_a_feature_was_not_reached(self):
        said = self.hunt(0, "rejects-metrics", "--generate", "--fields=spec.metrics")
        self.assertIn("features-not-reached.txt", said)
        self.assertRegex((self.out / "features-not-reached.txt").read_text(encoding="utf-8"),
                         "Widget spec.metrics.port: widgets default/w has the phase Error")

    def test_a_hunt_stops_if_the_operator_ignores_all_changes(self):
        self.assertIn("the operator ignored its first 24 changes", self.hunt(4, "deaf", "--generate", "--duration=10m"))

    def test_a_change_during_the_work_is_not_lost(self):
        said = self.hunt(1, "overtaken", f"{SAMPLE}:spec.replicas", "--plan=overlap@2")
        self.assertIn("spec.replicas is 2, not 1", said)


if __name__ == "__main__":
    options, rest = argument_parser().parse_known_args()
    program = os.path.abspath(options.kubeproof)
    if subprocess.run(["unshare", "--map-root-user", "--mount", "--net", "true"], check=False).returncode != 0:
        not_run("this machine allows no namespaces")
    unittest_main(rest)
