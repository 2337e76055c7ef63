#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Plants random passwords in the inputs of commands, and searches all their outputs for them.

    secrets_test.py --kubeproof PROGRAM [--seeds FIRST-LAST]
"""

import base64
import json
import os
import random
import re
import shlex
import string
import subprocess
import sys
from pathlib import Path
from unittest import mock
from urllib.parse import quote
from xml.etree import ElementTree

import yaml

sys.dont_write_bytecode = True
from audited import COMMAND, AuditTest, main, service, text_of, thing, workload  # noqa: E402
from harness.cluster import Admin, Cluster  # noqa: E402
from harness.peers import Missing, kustomize_and_helm  # noqa: E402
from harness.script import not_run  # noqa: E402
from harness.waiting import wait_until  # noqa: E402

SEEDS = [1, 2]
FORMS = (lambda text: ["--db-password", text], lambda text: [f"--api-token={text}"],
         lambda text: [f"postgres://shop:{quote(text, safe='')}@db/shop"], lambda text: ["mysql", f"-p{text}"],
         lambda text: ["sh", "-c", f"redis-cli -a {shlex.quote(text)} ping"], lambda text: [text],
         lambda text: [f"LICENSE={text}"])
PIECE = 6  # A leak of so many consecutive letters counts.


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def secret(**fields):
    return thing("v1", "Secret", "db", **fields)


class Password:
    """Words of random letters, between characters that some format escapes."""

    def __init__(self, seed, punctuation="!\"#$%&'()*+-./:;<=>?@[]^_`{|}~ \\é"):
        draw = random.Random(seed)
        self.words = ["".join(draw.choices(string.ascii_letters, k=draw.randint(8, 40)))
                      for _ in range(draw.randint(1, 3))]
        self.text = self.words[0] + "".join(draw.choice(punctuation) + word for word in self.words[1:])

    def leaks_in(self, output):
        pieces = [word[at:at + PIECE] for word in self.words for at in range(len(word) - PIECE + 1)]
        return [form for piece in pieces for form in (piece, encoded(piece)) if form in output]


class Planted(AuditTest):
    def setUp(self):
        super().setUp()
        self.private = self.root / ".private"
        self.enterContext(mock.patch.dict(os.environ, KUBEPROOF_PRIVATE_DIR=str(self.private)))

    def run_plainly(self, *arguments):
        done = subprocess.run([COMMAND[0], *arguments], cwd=self.root, text=True, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, check=False, timeout=900)
        return done.returncode, done.stdout

    def linked_text(self, output):
        """Returns the text of the private files that the output names."""
        paths = re.findall(re.escape(str(self.private)) + r"/[\w.-]+\w", output)
        return "".join(Path(path).read_text() for path in paths)

    def outputs_of(self, code, *arguments, text=""):
        """Runs a command, and returns the text of the terminal and of each file that it has written."""
        out = self.root / f".out-{len(list(self.root.iterdir()))}"
        own = arguments.index("--") if "--" in arguments else len(arguments)
        done = subprocess.run([COMMAND[0], *arguments[:own], "--out", out, *arguments[own:]], cwd=self.root, input=text,
                              capture_output=True, text=True, check=False, timeout=900)
        self.assertIn(done.returncode, [0, 1, 3, 4] if code is None else [code], done.stdout + done.stderr)
        outputs = {path.name: path.read_text() for path in out.rglob("*") if path.is_file()}
        for name, content in outputs.items():
            if name.endswith((".json", ".sarif")):
                json.loads(content)
            if name.endswith(".xml"):
                ElementTree.fromstring(content)
        return {**outputs, "stdout": done.stdout, "stderr": done.stderr}

    def check(self, run, is_quoted=True, **alphabet):
        """With `is_quoted`, the case is one in which some output would have the password. None allows both."""
        for seed in SEEDS:
            with self.subTest(seed=seed):
                password = Password(f"{self.id()} {seed}", **alphabet)
                outputs = run(password.text)
                self.assertEqual([name for name, text in outputs.items() if password.leaks_in(text)], [],
                                 f"{password.text!r}\n{outputs['stdout']}{outputs['stderr']}")
                self.assertIn(is_quoted, (None, any(re.search("REDACTED|PRIVATE-", text) for text in outputs.values())),
                              outputs["stdout"])

    def chart(self, template, values="{}"):
        self.write("chart/Chart.yaml", {"apiVersion": "v2", "name": "shop", "version": "1.0.0"})
        self.write("chart/values.yaml", values)
        self.write("chart/templates/all.yaml", template)
        return "chart"


class Manifests(Planted):
    def test_data_that_is_not_base64(self):
        self.check(lambda text: self.outputs_of(
            1, "audit", self.write("new.yaml", secret(data={"password": text + "!"}))), is_quoted=False)

    def test_an_update_that_the_server_quotes(self):
        def run(text):
            old = self.write("old.yaml", secret(stringData={"password": text}))
            new = self.write("new.yaml", secret(stringData={"password": text, "port": 5432}))
            return self.outputs_of(1, "audit", new, "--upgrade-from", old, "--only=upgrade", "-o", "json")
        self.check(run)

    def test_a_password_in_a_file_of_a_secret(self):
        def run(text):
            old = self.write("old.yaml", secret())
            new = self.write("new.yaml", secret(stringData={"a.ini": f"password={text[:5]}@{text[5:]}\n", "port": 1}))
            return self.outputs_of(1, "audit", new, "--upgrade-from", old, "--only=upgrade")
        self.check(run, punctuation="!#$%&()*+,-./:;=?@^_|~")

    def test_a_value_that_is_also_in_an_invalid_field(self):
        def run(text):
            label = thing("v1", "ConfigMap", "a", metadata={"labels": {"a": text + "!"}})
            file = self.write("new.yaml", secret(data={"url": encoded(f"first line\n{text}\n")}), label)
            return self.outputs_of(1, "audit", file)
        self.check(run, punctuation="-_.#$%*+/?^|~")

    def test_the_literals_of_a_secret_that_kustomize_cannot_generate(self):
        def run(text):
            self.write("base/kustomization.yaml", {"secretGenerator": [{"name": "a", "literals": [f"a={text}", "b"]}]})
            self.write("overlay/kustomization.yaml", {"resources": ["../base"]})
            return self.outputs_of(2, "audit", "overlay")
        self.check(run)

    def test_names_and_the_reports_own_words_stay(self):
        values = {"database": "wordpress", "state": "not-applicable", "dashboard": '{\n  "schemaVersion": 1,\n}'}
        audited = self.audit(self.write("new.yaml", secret(stringData=values), workload(), service("wordpress-web")))
        self.expect(audited, "ready selects-nothing Service/wordpress-web")
        self.assertNotIn("REDACTED", audited.output + (audited.directory / "audit.json").read_text())


class Charts(Planted):
    SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: db}\nstringData: {a: {{ .Values.a | quote }} }\n"

    def test_a_setting_that_ends_in_a_secret_whatever_its_name(self):
        self.check(lambda text: self.outputs_of(0, "audit", self.chart(self.SECRET), "--only=ready",
                                                "--set", f"a={text}"), punctuation="!#$%&'()*+-/:;<>?@^_`|~ é")

    def test_a_password_of_a_chart_that_cannot_be_rendered(self):
        def run(text):
            chart = self.chart('{{ fail (print "too weak: " .Values.license) }}')
            values = self.write("mine.yaml", {"license": text})
            outputs = self.outputs_of(2, "audit", chart, "--values", values)
            self.assertIn(text, self.linked_text(outputs["stderr"]))
            return outputs
        self.check(run)

    def test_a_password_that_yaml_takes_for_an_alias(self):
        unquoted = self.SECRET.replace(".Values.a | quote", ".Values.password")
        self.check(lambda text: self.outputs_of(2, "audit", self.chart(unquoted, f"password: '*{text}'")),
                   punctuation="-_")
        self.check(lambda text: self.outputs_of(2, "audit", self.chart(unquoted), "--values",
                                                self.write("mine.yaml", f"password: *{text}")), punctuation="-_")

    def test_a_generated_password(self):
        template = """apiVersion: v1
kind: Secret
metadata: {name: db, labels: {a: "{{ .Values.a | sha1sum }}!"}}
stringData: {a: "{{ .Values.a | sha1sum }}"}
"""
        outputs = self.outputs_of(1, "audit", self.chart(template, "a: a"))
        self.assertIn('"REDACTED!"', outputs["stdout"])
        self.assertNotIn("86f7e437faa5a7fce15d1ddcb9eaeaea377667b8", "".join(outputs.values()))

    def test_settings_of_any_name_and_length_are_private_and_are_replayed(self):
        names = "JWT_SECRET SECRET_KEY_BASE ENCRYPTION_KEY SENTRY_DSN DB_PASSWORD LICENSE_KEY AWS_CREDENTIALS".split()
        settings = [f"--set=env.{name}=Canary{name[:3]}aaaaa" for name in names] + ["--set", "pin=Cnry,port=https"]
        chart = self.chart(text_of([workload(), service(target="PORT")]).replace("PORT", "{{ .Values.port }}"),
                           "port: http")
        for form in "text", "json", "sarif":
            outputs = self.outputs_of(1, "audit", chart, "--only=ready", "--explore=0s", "-o", form, *settings)
            self.assertEqual([name for name, text in outputs.items() if re.search("Canary|Cnry", text)], [])
        self.assertRegex(json.loads(outputs["results.json"])["command"], r" pin=PRIVATE-\w+,port=PRIVATE-\w+")
        self.write("run/results.json", outputs["results.json"])
        self.assertEqual(self.run_plainly("report", "replay", "run")[0], 1)
        self.write("old/results.json", re.sub(r"PRIVATE-\w+", "https", outputs["results.json"]))
        self.private.rename(self.root / ".elsewhere")
        code, output = self.run_plainly("report", "replay", "run")
        self.assertEqual(code, 2, output)
        self.assertIn(f"is not in the private directory {self.private}", output)
        self.assertEqual(self.run_plainly("report", "replay", "old")[0], 1)


class Experiments(Planted):
    def test_the_copies_of_an_experiment_that_fails(self):
        def run(text):
            probe = {"name": "ready", "object": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
                     "expect": "self.status.availableReplicas == 2"}
            experiment = thing("chaos.kubeproof/v1", "Experiment", "loss", spec={
                "objects": [secret(data={"a": encoded(text)}), workload(minReadySeconds=2)], "steadyState": [probe],
                "faults": [{"fault": "delete-pods", "objects": {"selector": "app=web"}}]})
            outputs = self.outputs_of(1, "chaos", "run", "/dev/stdin", text=yaml.safe_dump(experiment))
            self.assertIn("input.yaml", outputs)
            self.assertIn(encoded(text), self.linked_text(json.loads(outputs["results.json"])["results"][0]["recipe"]))
            self.outputs_of(1, "chaos", "run", self.write("again.yaml", outputs["experiment.yaml"]))
            return outputs
        self.check(run)

    def test_the_arguments_and_the_output_of_programs(self):
        def run(text):
            experiment = thing("chaos.kubeproof/v1", "Experiment", "own", spec={
                "programs": [{"name": "a", "command": ["sh", "-c", "cat password; touch done", text]}],
                "steadyState": [{"name": "b", "command": ["sh", "-c", "test -e done", text]}],
                "faults": [{"fault": "throttle", "for": "1s"}]})
            self.write("password", text[::-1])
            outputs = self.outputs_of(None, "chaos", "run", self.write("own.yaml", experiment), "--backend=process")
            self.assertIn(text[::-1], self.linked_text(outputs["stdout"]))
            self.assertNotIn(text[::-1], "".join(outputs.values()))
            return outputs
        self.check(run, is_quoted=None)

    def test_the_patch_of_a_secret(self):
        def run(text):
            named = {"apiVersion": "v1", "kind": "Secret", "name": "db"}
            experiment = thing("chaos.kubeproof/v1", "Experiment", "rotation", spec={
                "objects": [secret()], "steadyState": [{"name": "a", "object": named, "expect": "!has(self.data)"}],
                "faults": [{"fault": "change-object", "object": named, "patch": {"stringData": {"a": text}},
                            "for": "1s"}]})
            return self.outputs_of(1, "chaos", "run", self.write("rotation.yaml", experiment))
        self.check(run)


class Commands(Planted):
    def test_the_arguments_of_an_operator(self):
        definition = thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", "widgets.example.com", spec={
            "group": "example.com", "scope": "Namespaced", "names": {"kind": "Widget", "plural": "widgets"},
            "versions": [{"name": "v1", "served": True, "storage": True,
                          "schema": {"openAPIV3Schema": {"type": "object"}}}]})
        hunt = ["hunt", "operator", "--crds", os.path.dirname(self.write("crds/crd.yaml", definition)),
                "--objects", self.write("widget.yaml", thing("example.com/v1", "Widget", "a")), "--", "false"]
        for form in FORMS:
            self.check(lambda text, form=form: self.outputs_of(3, *hunt, *form(text)))

    def test_the_command_of_an_upgrade(self):
        self.check(lambda text: self.outputs_of(4, "upgrade", "--", "false", *random.Random(text).choice(FORMS)(text)))

    def test_the_address_of_a_store(self):
        self.check(lambda text: self.outputs_of(
            2, "history", "record", "--etcd-endpoints", f"http://root:{quote(text, safe='')}@127.0.0.1:1"),
                   is_quoted=False)


class OnACluster(Planted):
    @classmethod
    def setUpClass(cls):
        cls.cluster = Cluster(COMMAND[0])
        cls.addClassCleanup(cls.cluster.end)

    def test_the_command_of_a_workload_audit(self):
        admin, deployments = Admin(self.cluster.kubeconfig), "/apis/apps/v1/namespaces/default/deployments"
        admin.call(deployments, workload())
        self.assertTrue(wait_until(lambda: admin.call(deployments + "/web")["status"].get("availableReplicas") == 2,
                                   60))
        for form in FORMS:
            self.check(lambda text, form=form: self.outputs_of(
                0, "chaos", "audit", "deploy/web", "--kubeconfig", self.cluster.kubeconfig, "--image=a", "--dry-run",
                "--", "env", *form(text)), is_quoted=False)

    def test_the_last_words_and_the_events_of_pods_that_nobody_has_named(self):
        admin, password = Admin(self.cluster.kubeconfig), Password(self.id(), punctuation="-")
        container = {"name": "a", "image": "kubeproof/testpod", "args": ["sh", "-c", f"echo {password.text}; exit 1"],
                     "terminationMessagePolicy": "FallbackToLogsOnError"}
        pod = "/api/v1/namespaces/kube-system/pods/agent"
        admin.call(os.path.dirname(pod), thing("v1", "Pod", "agent", spec={"containers": [container]}))
        self.addCleanup(admin.call, pod, method="DELETE")
        admin.call("/api/v1/namespaces/default/events", thing(
            "v1", "Event", "a", involvedObject={"kind": "Node", "name": "node-1"}, type="Warning", reason="Login",
            message=f"refused {password.text}", lastTimestamp=admin.call(pod)["metadata"]["creationTimestamp"]))
        self.assertTrue(wait_until(lambda: "terminated" in json.dumps(admin.call(pod)["status"]), 60))
        outputs = self.outputs_of(0, "conform", "--kubeconfig", self.cluster.kubeconfig, "--quick",
                                  "--only=validation/leases/fields")
        self.assertEqual([name for name, text in outputs.items() if password.leaks_in(text)], [])
        self.assertIn("kube-system/agent is not ready", outputs["stdout"])
        for start in "Error: ", "refused ":
            self.assertIn(start + password.text, self.linked_text(outputs["results.json"]))

    def kubeconfig_with(self, token):
        config = yaml.safe_load(Admin(self.cluster.kubeconfig).text)
        config["users"][0]["user"]["token"] = token
        return self.write("kubeconfig", config)

    def test_the_credentials_of_conform(self):
        def run(text):
            login = {"auths": {"example.com": {"auth": encoded("ci:" + text)}}}
            return self.outputs_of(None, "conform", "--kubeconfig", self.kubeconfig_with(encoded(text)),
                                   "--id=api/object/create-answers-201", "--image=example.com/testpod",
                                   "--docker-config", self.write("docker.json", json.dumps(login)))
        self.check(run, is_quoted=None)

    def test_the_manifest_of_a_comparison(self):
        def run(text):
            return self.outputs_of(None, "conform", "compare", "--kubeconfig", self.cluster.kubeconfig, "--with",
                                   self.kubeconfig_with(encoded(text)), "--seeds=2", "--manifest",
                                   self.write("secret.yaml", secret(stringData={"a": text})))
        self.check(run, is_quoted=None)


class ForeignText(AuditTest):
    def test_a_long_message_is_cut_between_characters(self):
        for padding in "", "a", "aa":
            label = thing("v1", "ConfigMap", "a", metadata={"labels": {"a": padding + "設定" * 100}})
            self.expect(self.audit(self.write("new.yaml", label)), "install refused ConfigMap/a")

    def test_a_name_is_no_command_and_no_link(self):
        name = "a\n::error::b ##[error]c [d](https://example.com)"
        audited = self.audit(self.write("new.yaml", thing("v1", "ConfigMap", name)))
        self.assertEqual(audited.code, 1, audited.output)
        self.assertIn("ConfigMap/a ::error::b", audited.output)
        self.assertNotRegex(audited.output, r"(?m)^\s*::|##\[")
        results = json.loads((audited.directory / "audit.sarif").read_text())["runs"][0]["results"]
        texts = [each["message"]["text"] for each in results]
        self.assertEqual([("[d] (https" in text, "](" in text) for text in texts], [(True, False)])


if __name__ == "__main__":
    if "--seeds" in sys.argv:
        first, last = map(int, sys.argv.pop(sys.argv.index("--seeds") + 1).split("-"))
        sys.argv.remove("--seeds")
        SEEDS[:] = range(first, last + 1)
    try:
        os.environ["PATH"] = os.pathsep.join([str(kustomize_and_helm()), os.environ["PATH"]])
    except Missing as error:
        not_run(f"Helm cannot be installed: {error}")
    main()
