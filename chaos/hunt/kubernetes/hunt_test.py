#!/usr/bin/env python3
"""`kubeproof hunt kubernetes` finds a real bug of Kubernetes, raises no false alarm, and refuses bad input."""

import argparse
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

KNOWN = Path(__file__).parent / "known"
EARLIER = Path(__file__).parent / "earlier_release"
MODEL, MODEL_MUTANT = "properties/api/label-selectors", "selector-notin-needs-label"
program = ""
os.environ["KUBEPROOF_KUBERNETES_MIRROR"] = "off"


def named(version, kind, name="web", **fields):
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name}, **fields}


class Hunt(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory(prefix="kp-hunt-")
        self.addCleanup(scratch.cleanup)
        self.directory = Path(scratch.name)

    def hunt(self, code, *arguments, mutant=None, enter=()):
        command = [*enter, program, *(["--mutant", mutant] if mutant else []), "hunt", "kubernetes", *arguments]
        done = subprocess.run(command, cwd=self.directory, text=True, check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        if done.returncode == 3 and "micromamba" in done.stdout:
            self.skipTest("not run: " + done.stdout)
        self.assertEqual(done.returncode, code, done.stdout)
        return done.stdout

    def replay(self, code, signature, objects, steps, *arguments, mutant=None, **trial):
        trial |= {"objects": [{"manifest": each} for each in objects],
                  "steps": [{"verb": "create", "target": index} for index in range(len(objects))] + steps}
        (self.directory / "own.yaml").write_text(json.dumps({"signature": signature, "trial": trial}))
        return self.hunt(code, "--replay=own.yaml", *arguments, mutant=mutant)

    def test_finds_a_known_bug_of_kubernetes_which_the_bundled_one_lacks(self):
        output = self.hunt(1, "--kubernetes=1.34.3", "--only=daemonset", "--rounds=1", "--no-faults")
        again = re.search(r"resembles daemonset-with-the-longest-name.*\n(?: {9}.*\n)*? +replay: (.*)", output)
        self.assertTrue(again, output)
        words = shlex.split(again[1])[3:]
        self.assertIn("v1.34.3: reproduced: ", self.hunt(1, *words))
        self.assertIn("k create -f object-0.yaml", (self.directory / words[1] / "report.md").read_text())
        self.assertIn("not reproduced", self.hunt(0, *words[:2]))

    def test_a_seed_repeats_a_hunt_of_the_simulator_that_finds_nothing_new(self):
        summaries = [re.findall("(?m)^.* findings in .*", self.hunt(0, "--rounds=3", "--skip-known"))[-1]
                     for _ in range(2)]
        self.assertRegex(summaries[0], "0 findings in 96 trials; [0-3] of 3 rounds had an effective fault")
        self.assertEqual(*summaries)

    def test_the_rounds_of_a_range_of_seeds_do_not_depend_on_each_other(self):
        def states(first, count):
            self.hunt(0, "--only=deployment", "--skip-known", f"--seed={first}", f"--seeds={count}")
            return set(json.loads((self.directory / "runs/hunt-kubernetes/checkpoint.json").read_text())["states"])

        first, second = states(1, 1), states(2, 1)
        self.assertNotEqual(first, second)
        self.assertEqual(states(1, 2), first | second)

    def test_a_comparison_finds_a_patch_that_no_other_oracle_objects_to(self):
        flags = ["--only=service", "--skip-known", "--no-faults", "--rounds=1"]
        self.hunt(0, *flags, "--compare-with=sim")
        self.hunt(0, *flags, mutant="pod-mounts-one-token")
        output = self.hunt(1, *flags, "--compare-with=sim", mutant="pod-mounts-one-token")
        again = re.search(r"replay: .* --replay (\S+/differs-\S+)", output)
        self.assertTrue(again, output)
        self.assertIn("it needs --compare-with", self.hunt(4, "--replay", again[1]))
        self.assertIn("not reproduced", self.hunt(0, "--replay", again[1], "--compare-with=sim"))

    def test_a_comparison_finds_a_missing_rule_of_validation(self):
        flags = ["--only=samples", "--skip-known", "--no-faults", "--rounds=2", "--compare-with=sim"]
        self.hunt(0, *flags)
        output = self.hunt(1, *flags, mutant="apiserver-takes-any-config-key")
        self.assertIn("POST ConfigMap, causes.data[Not valid!] is null", output)

    def test_derived_trials_find_a_mutant(self):
        flags = ["--only=derived", "--skip-known", "--no-faults", "--rounds=1", "--seed=2"]
        self.hunt(0, *flags)
        self.assertIn("found: converges/", self.hunt(1, *flags, mutant="apiserver-lists-every-namespace"))

    def test_a_failed_model_is_a_finding_that_conform_replays(self) -> None:
        flags = [f"--only={MODEL}", "--rounds=1"]
        self.assertRegex(self.hunt(0, *flags), r"models: \d\d+ trials in 1 tests, 1 of which met a fault")
        output = self.hunt(1, *flags, "--resume", mutant=MODEL_MUTANT)
        again = re.search(r"replay: kubeproof (.* --experiment \S+ .*--seed 2)\n", output)
        self.assertTrue(again, output)
        self.assertEqual(1, subprocess.call([program, *shlex.split(again[1])], cwd=self.directory,
                                            stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
        self.assertIn("kind: ", (self.directory / re.search(r"counterexample: (\S+)", output)[1]).read_text())
        self.assertIn(MODEL, self.hunt(1, *flags, "--resume"))
        self.assertIn("\n  models\n", self.hunt(0, "--dry-run"))
        self.assertIn("models cannot be used with", self.hunt(2, "--only=models", "--compare-with=sim"))

    def test_a_resumed_hunt_adds_its_rounds_to_the_earlier_ones(self):
        flags = ["--only=job", "--skip-known", "--rounds=2"]
        self.assertIn("checkpoint.json", self.hunt(2, *flags, "--resume"))
        self.assertIn(" of 2 rounds", self.hunt(0, *flags))
        self.assertRegex(self.hunt(0, *flags, "--resume"), "; [1-4] of 4 rounds had an effective fault")
        self.assertIn('is from a hunt with "--backend sim --only job"', self.hunt(2, "--resume"))

    def test_the_files_of_an_earlier_release_still_load(self):
        shutil.copytree(EARLIER, self.directory / "old")
        self.assertIn("not reproduced", self.hunt(0, "--replay=old/finding.yaml"))
        output = self.hunt(1, "--only=replicaset", "--no-faults", "--rounds=1", "--resume", "--out=old")
        self.assertIn(" of 2 rounds", output)
        self.assertIn("FAIL: 1 finding from before --resume", output)

    def test_an_interrupted_hunt_has_a_report_but_no_verdict(self):
        command = [program, "hunt", "kubernetes", "--only=pod", "--skip-known", "--rounds=1000", "--out=out"]
        with subprocess.Popen(command, cwd=self.directory, stdout=subprocess.PIPE, text=True) as process:
            while process.poll() is None and not (self.directory / "out/checkpoint.json").exists():
                time.sleep(0.05)
            process.send_signal(signal.SIGINT)
            self.assertRegex(process.stdout.read(), "\nNO VERDICT: the search was interrupted")
        self.assertEqual(process.returncode, 4)
        self.assertIn("<error", (self.directory / "out/junit.xml").read_text())

    def test_the_bugs_that_it_found_in_the_bundled_controllers_stay_fixed(self):
        for name in ("statefulset-negative-history-limit", "daemonset-with-the-longest-name",
                     "autoscaler-renews-the-time-of-a-refusal"):
            self.assertIn("not reproduced", self.hunt(0, "--replay", name))

    def test_a_finding_is_tolerated_by_its_suggested_entry_and_by_a_baseline(self):
        flags = ["--only=replicaset", "--no-faults", "--rounds=1"]
        mutant = "replicaset-makes-one-pod"
        self.hunt(1, *flags, "--out=first", mutant=mutant)
        findings = json.loads((self.directory / "first/results.json").read_text())["findings"]
        (self.directory / "accepted.yaml").write_text("".join(finding["patch"] for finding in findings))
        for flag, excuse in ("--accept=accepted.yaml", "accepted: WHY"), ("--baseline=first", "in the baseline too"):
            output = self.hunt(1, *flags, flag, mutant=mutant)
            self.assertIn(excuse, output)
            self.assertIn("FAIL: accepted failures still fail", output, "only the mutant fails the run")

    def test_a_known_finding_with_a_common_signature_does_not_hide_other_bugs(self):
        flags = ["--replay", "dependent-of-a-replaced-owner-is-kept"]
        self.hunt(0, *flags)
        self.hunt(1, *flags, mutant="informer-takes-a-namesake-for-the-object")
        output = self.hunt(1, "--only=deployment", "--skip-known", "--no-faults", "--rounds=2",
                           mutant="deployment-ignores-max-surge")
        self.assertRegex(output, r"\[invariant\]\n +at surge of Deployment\n +not in the track record")

    def test_unfinished_work_is_described_as_it_is_at_the_end(self):
        pod = named("v1", "Pod", spec={"containers": [{"name": "main", "image": "main"}]})
        held = named("v1", "ConfigMap") | {"metadata": {"name": "held", "finalizers": ["example.test/other"]}}
        objects, steps = [pod, held, named("v1", "Namespace", "hunt-namespace")], [{"verb": "delete", "target": 2}]
        output = self.replay(1, "converges/Namespace deletion", objects, steps, "--kubernetes=1.34.3")
        self.assertIn("reproduced: ConfigMap ", output)

    def test_a_volume_is_attached_so_that_the_controller_can_detach_it(self):
        size = {"storage": "1Gi"}
        common = {"accessModes": ["ReadWriteOnce"], "storageClassName": "hunt-namespace"}
        volume = named("v1", "PersistentVolume", spec=common | {
            "capacity": size, "csi": {"driver": "disks.example.test", "volumeHandle": "hunt-namespace"}})
        volume["metadata"] = {"name": "hunt-namespace", "labels": {"hunt": "hunt-namespace"}}
        claim = named("v1", "PersistentVolumeClaim", spec=common | {"resources": {"requests": size}})
        pod = named("v1", "Pod", spec={"nodeName": "hunt-namespace", "containers": [{"name": "main", "image": "main"}],
                                       "volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "web"}}]})
        trial = ("converges/VolumeAttachment detachment", [volume, claim, pod], [{"verb": "delete", "target": 2}])
        self.replay(0, *trial, "--kubernetes=1.34.3", pause="3s")
        self.replay(1, *trial, mutant="attachment-outlives-its-pod", pause="3s")

    def test_a_panic_of_the_api_server_is_a_finding(self):
        flags = ["--replay", "success-policy-without-completions-panics"]
        self.assertIn("reproduced: The API server aborts a POST Job", self.hunt(1, *flags, "--kubernetes=1.34.3"))
        self.assertIn("not reproduced", self.hunt(0, *flags))

    def test_needs_no_tun_device(self):
        hide = 'test ! -d /dev/net || mount -t tmpfs tmpfs /dev/net && exec "$@"'
        enter = ["unshare", "--map-root-user", "--mount", "sh", "-c", hide, "-"]
        if subprocess.call([*enter, "true"]) != 0:
            self.skipTest("not run: this user cannot create namespaces")
        output = self.hunt(0, "--replay", "daemonset-with-the-longest-name", "--backend=process", enter=enter)
        self.assertIn("not reproduced", output)
        self.assertNotIn("shares this host's network", output)

    def test_a_replay_says_when_its_objects_were_not_created(self):
        text = (EARLIER / "finding.yaml").read_text()
        for old, new, code, words in (
                ("kind: ReplicaSet", "kind: Replicaset", 4, "does not serve the kind Replicaset in apps/v1"),
                ("apps/v1", "apps/v2", 4, "does not serve the kind ReplicaSet in apps/v2"),
                ("apps/v1", "example.test/v1", 4, "no verdict: POST ReplicaSet got the status 404"),
                ("replicas: 2", 'replicas: "2"', 4, "no verdict: POST ReplicaSet got the status 400"),
                ("replicas: 2", "replicas: -2", 0, "not reproduced, but POST ReplicaSet got the status 422")):
            (self.directory / "edited.yaml").write_text(text.replace(old, new))
            self.assertIn(words, self.hunt(code, "--replay=edited.yaml"))

    def test_a_replay_that_shows_other_unfinished_work_or_does_nothing_has_no_verdict(self):
        text = (EARLIER / "finding.yaml").read_text()
        (self.directory / "typo.yaml").write_text(re.sub("signature: .*", "signature: converges/Replicaset", text))
        self.assertIn("converges has no rule with this signature", self.hunt(4, "--replay=typo.yaml"))
        output = self.hunt(4, "--replay=typo.yaml", mutant="replicaset-makes-one-pod")
        self.assertIn("it shows converges/ReplicaSet", output)
        (self.directory / "idle.yaml").write_text(text.replace("verb: create", "verb: write-back"))
        self.assertIn("no step creates an object", self.hunt(4, "--replay=idle.yaml"))

    def test_the_finding_of_the_manual_says_what_it_saw_and_what_it_did_not_judge(self):
        manual = (KNOWN.parents[3] / "docs/reference/kubernetes-findings.md").read_text()
        text = manual.split("```")[1].removeprefix("yaml")
        finding, mutant = self.directory / "apart.yaml", "scheduler-ignores-anti-affinity"
        rule = "invariant/anti-affinity"
        finding.write_text(text)
        self.assertNotIn("not judged", self.hunt(0, "--replay=apart.yaml", "--out=out"))
        self.assertIn("Pod web created", (self.directory / "out/replay-timeline.txt").read_text())
        self.hunt(1, "--replay=apart.yaml", mutant=mutant)
        last = "  - {verb: create, target: 1}"
        relabelled = text.replace(last, "  - {verb: patch, body: {metadata: {labels: {a: b}}}}\n" + last)
        finding.write_text(relabelled)
        self.assertIn("no verdict: its rule was not judged: anti-affinity: a pod or a node has got other labels",
                      self.hunt(4, "--replay=apart.yaml", mutant=mutant))
        self.assertNotIn("not judged", self.hunt(0, "--replay=apart.yaml"))
        finding.write_text(relabelled.replace(rule, "invariant/capacity of a node"))
        self.assertIn(f"other labels ({rule})", self.hunt(0, "--replay=apart.yaml", mutant=mutant))
        finding.write_text(text.replace(rule, "final/Pod spec.nodeName"))
        self.assertIn(f"another oracle objects: {rule}", self.hunt(0, "--replay=apart.yaml", mutant=mutant))
        node_step = "  steps:\n  - {verb: patch-node, body: {spec: {%s: [{key: a, effect: NoSchedul}]}}}\n"
        for old, new, words in (("verb: create, target: 1", "verb: report-pod, body: Failed", "with podAntiAffinity"),
                                ("  steps:\n", "  steps:\n  - {verb: report-pod, body: Failed}\n", "found a pod"),
                                ("  steps:\n", node_step % "taints", "step 0 does not change the node"),
                                ("  steps:\n", node_step % "taint", "unknown field"),
                                ("verb: create", "verb: wait", "no step creates an object"),
                                ("        containers:", "        serviceAccountName: a\n        containers:", "403"),
                                (rule, "invariant/scheduling gates", "has no Pod with schedulingGates"),
                                (rule, "converges/Job pods", "has no Job"),
                                ("invariant/", "recovers/", "it needs a fault")):
            finding.write_text(text.replace(old, new))
            self.assertIn(words, self.hunt(4, "--replay=apart.yaml"))

    def test_a_finding_of_a_retired_rule_opens_but_has_no_verdict(self) -> None:
        config = named("v1", "ConfigMap")
        for signature in ("related/repeat ConfigMap owners", "related/list in pages", "invariant/taint"):
            self.assertIn("this rule is retired", self.replay(4, signature, [config], [], relation="repeat"))
        self.replay(0, "answers/POST ConfigMap", [config], [], relation="repeat")

    def test_a_replay_has_no_verdict_if_its_trial_lacks_what_the_signature_names(self):
        config = named("v1", "ConfigMap")
        for signature, words in (("refused/PUT nonsense x", "has no nonsense"),
                                 ("refused/pods", "has no write of this form"),
                                 ("refused/PUT jobs/status status.ready", "has no jobs"),
                                 ("verbs/apply 422 Job spec", "no step has created such an object"),
                                 ("answers/PATCH ConfigMap", "no such request"),
                                 ("answers/POST Config", "no such request"),
                                 ("status-code/DELETE json", "no request with this method"),
                                 ("response/warning for Service", "no step has created such an object")):
            self.assertIn(words, self.replay(4, signature, [config], []))
        for signature in ("verbs/apply 422 ConfigMap data", "answers/POST ConfigMap", "status-code/POST broken",
                          "response/warning for ConfigMap"):
            self.replay(0, signature, [config], [])
        self.assertIn('kind "Job"', self.replay(4, "resync/Job status.active", [config], [], resync=True))
        role = named("rbac.authorization.k8s.io/v1", "Role")
        self.assertIn("no watched object", self.replay(4, "resync/Role rules", [role], [], resync=True))
        self.replay(0, "resync/ConfigMap data", [config], [], resync=True)
        for signature in ("resync/Event creation", "resync/Node spec.taints"):
            self.replay(4, signature, [config], [], resync=True)
        self.replay(4, "differs/Event Job Completed", [config], [], "--compare-with=sim", pause="2s")
        policy = named("networking.k8s.io/v1", "NetworkPolicy", spec={"podSelector": {}})
        self.replay(0, "refused/PUT networkpolicies spec", [policy], [])

    def test_an_object_that_only_a_bug_creates_may_be_missing(self):
        trial = ("differs/Secret number", [named("v1", "ServiceAccount")], [], "--compare-with=sim")
        self.replay(1, *trial, mutant="serviceaccount-gets-a-secret", pause="2s")
        self.replay(0, *trial, pause="2s")
        # Earlier releases shrank this finding to no steps at all.
        self.replay(1, trial[0], [], [], "--compare-with=sim", mutant="serviceaccount-gets-a-secret", pause="2s")

    def test_a_job_may_count_a_pod_again_that_it_has_adopted_again(self):
        pod = {"restartPolicy": "Never", "nodeSelector": {"hunt": "hunt-namespace"},
               "containers": [{"name": "main", "image": "main"}]}
        job = named("batch/v1", "Job", spec={"completions": 3, "template": {"spec": pod}})
        steps = [{"verb": "report-pod", "body": "Succeeded"},
                 {"verb": "patch-pod", "body": {"metadata": {"ownerReferences": None}}}]
        self.replay(0, "invariant/Job status.succeeded", [job], steps, "--out=out", "--kubernetes=1.34.3", pause="3s")
        self.assertIn('"succeeded":2', (self.directory / "out/replay-timeline.txt").read_text())

    def test_only_a_refusal_that_is_printed_excuses_what_a_trial_lacks(self):
        config, signature = named("v1", "ConfigMap"), "converges/Job pods"
        late = [{"verb": "delete"}, {"verb": "patch", "body": {"data": {"a": "b"}}}]
        self.assertIn("has no Job", self.replay(4, signature, [config], late))
        forbidden = [{"verb": "probe", "body": {"method": "GET", "path": "/web"}, "user": {"name": "nobody"}}]
        self.assertIn("has no Job", self.replay(4, signature, [config], forbidden))
        invalid = [{"verb": "patch", "body": {"data": {"Not valid": "b"}}}]
        self.assertIn("but PATCH ConfigMap got the status 422", self.replay(0, signature, [config], invalid))

    def test_a_response_that_its_oracle_does_not_judge_is_no_pass(self):
        config = named("v1", "ConfigMap")
        apply = {"method": "PATCH", "path": "/web", "type": "application/apply-patch+yaml",
                 "query": {"fieldManager": "test"}, "body": config | {"unknown": 1}}
        steps = [{"verb": "request", "body": apply}]
        signature = "status-code/PATCH failed to create typed patch object "
        self.replay(1, signature, [config], steps, "--kubernetes=1.34.3")
        self.assertIn("got the status 500", self.replay(4, signature, [config], steps, "--kubernetes=1.34.3", nodes=0))

    def test_a_replay_has_no_verdict_if_its_rule_was_not_judged(self):
        replay = self.replay
        pod = {"nodeSelector": {"hunt": "hunt-namespace"}, "containers": [{"name": "main", "image": "main"}]}
        web = named("apps/v1", "Deployment", spec={"selector": {"matchLabels": {"app": "web"}}, "template": {
            "metadata": {"labels": {"app": "web"}}, "spec": pod}})
        available = "converges/Deployment status.availableReplicas"
        replay(0, available, [web], [])
        self.assertIn("a pod is not ready", replay(4, available, [web], [{"verb": "report-pod", "body": "Unready"}]))
        invalid = named("v1", "ConfigMap", "Not_Valid")
        replay(4, available, [web, invalid], [{"verb": "report-pod", "body": "Unready"}])
        long_name = named("apps/v1", "StatefulSet", "n" * 63, spec=web["spec"])
        self.assertIn("keeps refusing", replay(4, "converges/ReplicaSet pods", [
            web | {"spec": web["spec"] | {"replicas": 2}}, long_name], [], mutant="replicaset-makes-one-pod"))
        self.assertIn("needs a pending pod", replay(4, "converges/Pod pending", [
            web | {"spec": web["spec"] | {"replicas": 2}}], [], nodeCapacity=1))
        self.assertIn("has no nodes", replay(4, "invariant/anti-affinity", [web], [], nodes=0))
        self.assertIn("has no pods", replay(4, "invariant/anti-affinity", [named("v1", "ConfigMap")], []))
        self.assertIn("has no Pod with podAntiAffinity", replay(4, "invariant/anti-affinity", [web], []))
        anywhere = named("v1", "Pod", spec={"containers": pod["containers"], "affinity": {"nodeAffinity": {
            "requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": [{"matchExpressions": [
                {"key": "hunt", "operator": "NotIn", "values": ["hunt-namespace"]}]}]}}}})
        self.assertIn("not one of the trial's", replay(4, "invariant/capacity of a node", [anywhere], []))
        status = [{"verb": "patch", "body": {"status": {"observedGeneration": 7}}}]
        self.assertIn("the status of a Deployment",
                      replay(4, "final/Deployment status.observedGeneration", [web], status))
        self.assertIn("deletes its namespace",
                      replay(4, "invariant/surge of Deployment", [web, named("v1", "Namespace", "hunt-namespace")],
                             [{"verb": "delete", "target": 1}]))

        recreated = web | {"spec": web["spec"] | {"strategy": {"type": "Recreate"}}}
        replay(0, "invariant/surge of Deployment", [recreated], [])
        self.assertIn("does not delete its namespace", replay(4, "converges/Namespace deletion", [web], []))
        written = "round-trip/Deployment in v1 changed spec.replicas"
        self.assertIn("no step has listed or written back", replay(4, written, [web], []))
        replay(0, written, [web], [{"verb": "write-back"}])
        role = named("rbac.authorization.k8s.io/v1", "Role")
        self.assertIn("seen twice", replay(4, "response/version of Role rules", [role], []))
        replay(0, "response/version of Role rules", [role], [{"verb": "list"}])
        message = "response/message of the status 422 for metadata.name"
        self.assertIn("no such message", replay(4, message, [web], []))
        replay(0, message, [invalid], [])

        service = named("v1", "Service", spec={"selector": {"app": "web"}, "ports": [{"port": 80}]})
        timer = named("v1", "Pod", spec=pod | {"activeDeadlineSeconds": 150})
        restart = ("resync/EndpointSlice creation", [service, timer], [{"verb": "disturb", "body": "Deleted"}])
        replay(0, *restart, resync=True)
        self.assertIn("an object has a timer", replay(4, *restart, mutant="endpointslice-trusts-others", resync=True))

    def test_a_suspicion_is_not_lost_if_its_examination_is_interrupted(self):
        command = [program, "--mutant", "replicaset-makes-one-pod", "hunt", "kubernetes", "--only=replicaset",
                   "--no-faults", "--rounds=1", "--out=out"]
        with subprocess.Popen(command, cwd=self.directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True) as process:
            signature = next(line for line in process.stdout if ": examining " in line).split(": examining ")[1].strip()
            process.send_signal(signal.SIGINT)
            output = process.stdout.read()
        # The examination may have ended before the signal came.
        saved = re.search(rf"(?:not examined|found): {signature}\n(?:.*\n)*?  .* --replay (\S+)", output)
        self.assertTrue(saved, output)
        self.assertIn(": reproduced: ", self.hunt(1, "--replay", saved[1], mutant="replicaset-makes-one-pod"))

    def test_the_verdict_names_a_scenario_on_which_no_controller_acted(self):
        flags = ["--skip-known", "--no-faults", "--rounds=1"]
        self.assertNotIn("a controller acted for", self.hunt(0, "--only=job", *flags))
        self.assertIn("a controller acted for service-types", self.hunt(0, "--only=job,service-types", *flags))

    def test_lists_every_known_finding(self):
        listed = re.findall(r"^  (\S+)", self.hunt(0, "--list"), re.MULTILINE)
        self.assertEqual(listed, sorted(path.stem for path in KNOWN.glob("*.yaml")))

    def test_refuses_bad_input(self):
        text = (KNOWN / "daemonset-with-the-longest-name.yaml").read_text()
        for old, new, words in (("verb: create", "verb: make", "verb: expected one of"),
                                ("target: 0", "target: 7", "target: expected the index"),
                                ("verb: create", "verb: create\n    user: {name: a}", "user: expected either"),
                                ("steps:", "stpes:", 'unknown key "stpes"'),
                                ("  steps:", "  steps: []\n  steps:", "trial.steps: occurs twice"),
                                ("trial:", "nodes: 2\ntrial:", 'unknown key "nodes"'),
                                ("signature: refused", "signature: odd", "signature: expected")):
            (self.directory / "wrong.yaml").write_text(text.replace(old, new))
            self.assertIn(words, self.hunt(2, "--replay=wrong.yaml"))
        for arguments, words in ((["--only=jbo"], "expected one of"), (["--replay=missing"], "--list"),
                                 (["--kubernetes="], "--kubernetes must not be empty"),
                                 (["--kubernetes=1.30,1.32"], "--replay"),
                                 (["--kubernetes=1.34.3", "--backend=sim"], "--backend process"),
                                 (["--seeds=0"], "at least 1"), (["--seeds=2", "--rounds=1"], "cannot be used"),
                                 (["--upgrade-to=1.34.3"], "needs --kubernetes"), (["--patience=1m"], "needs --replay"),
                                 (["--real-containers"], "--real-containers needs --replay"),
                                 (["--compare-with="], "--compare-with must not be empty")):
            self.assertIn(words, self.hunt(2, *arguments))


if __name__ == "__main__":
    parser = argparse.ArgumentParser()
    parser.add_argument("--kubeproof", required=True)
    options, rest = parser.parse_known_args()
    program = os.path.abspath(options.kubeproof)
    unittest.main(argv=[sys.argv[0], *rest])
