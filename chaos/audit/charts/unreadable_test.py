#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Input that cannot be read never passes, and the same input without the mistake does."""

import itertools
import json
import os
import subprocess
import sys

sys.dont_write_bytecode = True
from audited import COMMAND, Object, main, service, thing, workload  # noqa: E402
from charts_test import find_helm  # noqa: E402
from repositories_test import QUICK, URL, Repository, application, helm_release, kustomization  # noqa: E402

LIMIT = 256 << 20
RULES = """apiVersion: v1
kind: ConfigMap
metadata: {name: rules}
data:
  summary: "{{ $labels.instance }} is down"
  severity: page
"""
EXPERIMENT = """apiVersion: chaos.kubeproof/v1
kind: Experiment
metadata: {name: typo}
spec:
  faults:
  - {fault: delete-pods, objects: {selector: app=web}, at: 15s}
  steadyState:
  - path: /readyz
    name: "the API answers
  - name: a pod is available
    object: {apiVersion: apps/v1, kind: Deployment, name: web}
    expect: self.status.?availableReplicas.orValue(0) >= 1
"""


def application_set(generator: Object, **spec: object) -> Object:
    template = {"metadata": {"name": "{{name}}"}, "spec": application("a", "web")["spec"]}
    return thing("argoproj.io/v1alpha1", "ApplicationSet", "all",
                 spec={"generators": [generator], "template": template, **spec})


class Audits(Repository):
    def contrast(self, path: str, sound: Object | str, broken: Object | str, words: str) -> None:
        self.write(path, sound)
        self.expect(self.audit(".", *QUICK))
        self.write(path, broken)
        self.refuses(self.audit(".", *QUICK), 2, words)

    def test_a_file_that_looks_like_a_template_must_parse_or_be_excluded(self) -> None:
        self.write("web.yaml", workload())
        self.contrast("rules.yaml", RULES, RULES.replace("  severity", " severity"), "rules.yaml: line 6")
        for content in (b"name: {{ name }}\n", b" apiVersion: v1\nkind: Pod\n", b"a: Gr\xfc\xdf\n", b'{"a": [1,'):
            (self.root / "rules.yaml").write_bytes(content)
            self.refuses(self.audit(".", *QUICK), 2, "leave it out with --exclude")
        self.expect(self.audit(".", *QUICK, "--exclude=rules.yaml"))

    def test_each_document_of_a_manifest_must_be_an_object(self) -> None:
        for document in ("- apiVersion: v1\n  kind: Service\n", "apiVersion:v1\nkind:Service\n"):
            self.refuses(self.audit(self.write("web.yaml", workload(), document), *QUICK), 2, "each document")

    def test_objects_need_a_separator(self) -> None:
        first, second = ("".join(f"{key}: {json.dumps(value)}\n" for key, value in each.items())
                         for each in (workload(), service()))
        self.refuses(self.audit(self.write("web.yaml", first + second), *QUICK), 2, "no --- separates them")
        self.expect(self.audit(self.write("web.yaml", first + "---\n" + second), *QUICK))

    def test_a_link_to_nothing_is_an_error(self) -> None:
        self.write("web.yaml", workload())
        (self.root / "service.yaml").symlink_to("gone.yaml")
        self.refuses(self.audit(".", *QUICK), 2, "cannot read service.yaml")

    def test_a_merge_replaces_the_keys_before_it(self) -> None:
        text = json.dumps(workload()).replace('"part": "shop"', '"part": "shop", <<: {app: other}')
        self.expect(self.audit(self.write("web.yaml", text), *QUICK), "install refused Deployment/web")

    def test_a_stream_of_json_objects_is_read_to_its_end(self) -> None:
        text = "".join(json.dumps(each) + "\n" for each in (service(), workload(replicas=-1)))
        self.expect(self.audit("-", "--only=install", text=text), "install refused Deployment/web")

    def test_other_releases_do_not_excuse_a_file_that_nothing_deploys(self) -> None:
        self.write("web/web.yaml", workload())
        self.write("apps/web.yaml", application("web", "web"))
        self.contrast("apps/more.yaml", application("more", "web"), "name: '{{name}}'\n  path: web\n", "apps/more.yaml")
        self.write("apps/more.yaml", application("more", "web"))
        self.write("spare/web.yaml", workload("spare"))
        self.contrast("spare/kustomization.yaml", "resources: [web.yaml]", "resources: [", "spare/kustomization.yaml")

    def test_an_application_may_exclude_a_template(self) -> None:
        self.write("web/web.yaml", workload())
        self.write("web/template.yaml", "name: {{ name }}\n")
        self.write("app.yaml", application("web", "web", source={"directory": {"exclude": "template.yaml"}}))
        self.expect(self.audit(".", *QUICK))
        self.write("app.yaml", application("web", "web"))
        self.refuses(self.audit(".", *QUICK), 1, "web/template.yaml: line 1")

    def test_a_generator_may_read_a_file_that_is_not_yaml(self) -> None:
        self.write("web.yaml", workload())
        self.write("settings.yaml", "name: {{ name }}\n")
        self.write("kustomization.yaml",
                   {"resources": ["web.yaml"], "configMapGenerator": [{"name": "a", "files": ["settings.yaml"]}]})
        self.expect(self.audit(".", *QUICK))

    def test_flux_reads_each_file_of_a_directory(self) -> None:
        self.write("flux/shop.yaml", kustomization("shop", "./web", targetNamespace="default"))
        self.write("web/web.yaml", workload())
        self.write("web/rules.yaml", RULES.replace("  severity", " severity"))
        self.refuses(self.audit(".", *QUICK), 1, "rules.yaml")

    def test_the_values_of_a_helm_release_must_parse(self) -> None:
        self.chart(workload())
        references = [{"kind": "ConfigMap", "name": "values"}, {"kind": "Secret", "name": "made-elsewhere"}]
        self.write("release.yaml", helm_release("chart", valuesFrom=references))

        def values(text: str) -> Object:
            return thing("v1", "ConfigMap", "values", metadata={"namespace": "shop"}, data={"values.yaml": text})
        self.contrast("values.yaml", values("a: 1"), values("a: [1"), "ConfigMap/values: its values are not valid YAML")
        self.write("values.yaml", values("a:1"))
        self.refuses(self.audit(".", *QUICK), 2, "its values are not a mapping")

    def test_the_texts_of_argo_cd_must_parse(self) -> None:
        self.write("web/web.yaml", workload())
        sound = {"list": {"elementsYaml": "[{name: a}]"}}
        for broken, words in ((application_set({"list": {"elementsYaml": "[{name: a"}}), "elementsYaml: line"),
                              (application_set(sound, templatePatch="spec: ["), "templatePatch: line")):
            self.contrast("set.yaml", application_set(sound, templatePatch="spec: {}"), broken, words)
        self.write("set.yaml", application_set({"git": {"repoURL": URL, "files": [{"path": "settings/*.conf"}]}}))
        self.contrast("settings/a.conf", "name: a", "name: 'a", "settings/a.conf: line")
        self.write("settings/a.conf", "name: a")
        self.contrast("web/.argocd-source.yaml", "directory: {}", "directory: {", ".argocd-source.yaml: line")
        self.write("web/.argocd-source.yaml", "{}")

        def settings(rule: str) -> Object:
            return thing("v1", "ConfigMap", "argocd-cm", data={"resource.customizations.ignoreDifferences.all": rule})
        self.contrast("cm.yaml", settings("jsonPointers: [/a]"), settings("jsonPointers: ["), "ConfigMap/argocd-cm")

    def test_a_misspelled_declaration_is_an_error(self) -> None:
        self.write("web/web.yaml", workload())
        self.write("project.yaml", thing("argoproj.io/v1alpha1", "AppProject", "shop", spec={}))
        sound = application("web", "web")
        self.contrast("app.yaml", sound, {**sound, "kind": "APPLICATION"}, "argoproj.io has no kind APPLICATION")
        for broken, words in (({**helm_release("chart"), "kind": "Release"}, "has no kind Release"),
                              (json.dumps(sound).replace("apiVersion", "apiversion"), "needs an apiVersion")):
            self.write("app.yaml", broken)
            self.refuses(self.audit(".", *QUICK), 2, words)


class Readers(Repository):
    READERS = (("audit", "FILE"), ("audit", "web.yaml", "--with=FILE"), ("audit", "web.yaml", "--accept=FILE"),
               ("chaos", "run", "FILE"), ("conform", "--kubeconfig=FILE"), ("conform", "--rerun-failed=FILE"),
               ("conform", "--kubeconfig=absent", "--pod-patch=FILE"), ("conform", "--expected-failures=FILE"),
               ("tool", "cel", "true", "--self=FILE"))

    def error_of(self, *words: str) -> str:
        done = subprocess.run([COMMAND[0], *words], cwd=self.root, capture_output=True, text=True, check=False)
        # A kubeconfig belongs to the environment.
        code = 3 if words[-1].startswith("--kubeconfig") else 2
        self.assertEqual(done.returncode, code, (words, done.stdout, done.stderr))
        return done.stderr

    def errors_about(self, file: str) -> list[str]:
        self.write("web.yaml", workload())
        return [self.error_of(*(word.replace("FILE", file) for word in reader)) for reader in self.READERS]

    def test_an_unclosed_quote_does_not_swallow_a_probe(self) -> None:
        self.assertIn("quoted scalar that begins in line 9",
                      self.error_of("chaos", "run", self.write("typo.yaml", EXPERIMENT)))

    def test_a_large_file_is_refused_by_name(self) -> None:
        os.truncate(self.root / self.write("large.yaml", ""), LIMIT + 1)  # It is sparse.
        for error in self.errors_about("large.yaml"):
            self.assertIn("large.yaml is larger than the limit of 256 MiB", error)
        os.truncate(self.root / "large.yaml", 8 * LIMIT + 1)
        self.assertIn("large.yaml is larger than the limit of 2048 MiB",
                      self.error_of("history", "check", "large.yaml", "--model=register"))

    def test_deep_nesting_is_refused_by_name(self) -> None:
        for error in self.errors_about(self.write("deep.yaml", "[" * 100_000 + "]" * 100_000)):
            self.assertRegex(error, "deep.yaml.*exceeded max depth")

    def test_a_pipe_is_not_read_beyond_the_limit(self) -> None:
        with subprocess.Popen([COMMAND[0], "chaos", "run", "/dev/stdin"], cwd=self.root, stdin=subprocess.PIPE,
                              stderr=subprocess.PIPE, bufsize=0) as process:
            assert process.stdin and process.stderr
            with self.assertRaises(BrokenPipeError):
                process.stdin.writelines(itertools.repeat(b"#" * (1 << 20), 2 * (LIMIT >> 20)))
            self.assertIn(b"/dev/stdin is larger than the limit of 256 MiB", process.stderr.read())
        self.assertEqual(process.returncode, 2)


if __name__ == "__main__":
    find_helm()
    main()
