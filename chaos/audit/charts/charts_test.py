#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Audits charts with the real Helm, and kustomizations. With --helm-3, it uses that version."""

import os
import subprocess
import sys

import yaml

sys.dont_write_bytecode = True
from audited import AuditTest, budget, claim, hook, job, main, merged, mounting, service, thing, workload  # noqa: E402
from audited import COMMAND  # noqa: E402
from harness.peers import Missing, kustomize_and_helm, of_conda_forge  # noqa: E402
from harness.repository import ROOT  # noqa: E402
from harness.script import not_run  # noqa: E402

PASSWORD = """apiVersion: v1
kind: Secret
metadata: {name: login}
data:
  {{- $old := lookup "v1" "Secret" .Release.Namespace "login" }}
  password: {{ if and .Values.keeps $old }}{{ $old.data.password }}{{ else }}{{ randAlpha 9 | b64enc }}{{ end }}
"""
WIDGETS = thing("apiextensions.k8s.io/v1", "CustomResourceDefinition", "widgets.example.com", spec={
    "group": "example.com", "scope": "Namespaced", "names": {"kind": "Widget", "plural": "widgets"},
    "versions": [{"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": {"type": "object"}}}]})
BUDGET = yaml.safe_dump(budget(minAvailable="N")).replace("N\n", "{{ .Values.kept }}\n")
BLOCKED = "drain blocking-disruption-budget PodDisruptionBudget/web"
RBAC = "rbac.authorization.k8s.io/v1"


def annotated(text):
    return yaml.safe_dump(workload(template={"metadata": {"annotations": {"a": "A"}}})).replace("A\n", text + "\n")


class Charts(AuditTest):
    def chart(self, *objects, path="chart", values="{}", **metadata):
        self.write(f"{path}/Chart.yaml", {"apiVersion": "v2", "name": "shop", "version": "1.0.0", **metadata})
        self.write(f"{path}/values.yaml", values)
        self.write(f"{path}/templates/all.yaml", *objects)
        return path

    def of(self, *objects, flags=(), **chart):
        return self.audit(self.chart(*objects, **chart), *flags)

    def run_in_root(self, *command):
        subprocess.run(command, cwd=self.root, check=True, stdout=subprocess.DEVNULL)

    def commit(self):
        self.run_in_root("git", "init", "-q")
        self.run_in_root("git", "add", "-A")
        self.run_in_root("git", "-c", "user.name=a", "-c", "user.email=a@example.com", "commit", "-qm", "a")


class Life(Charts):
    def test_a_sound_chart_passes_each_step(self):
        hooks = hook("pre-install,post-upgrade,pre-rollback,pre-delete", job(ttlSecondsAfterFinished=0))
        test = hook("test", thing("v1", "Pod", "test", spec=job(container={"image": "A"})["spec"]["template"]["spec"]))
        pod = hook("post-install", thing("v1", "Pod", "once", spec=job()["spec"]["template"]["spec"]))
        audited = self.expect(self.of(workload(), service(), hooks, pod, test, flags=["--upgrade-from=chart"]))
        self.assertEqual(set(audited.outcomes.values()), {"pass"})

    def test_a_chart_without_objects_gives_no_verdict(self):
        self.refuses(self.of("# nothing\n"), 4, "render no object")

    def test_the_server_refuses_an_object(self):
        audited = self.expect(self.of(workload(replicas=-1)), "install refused Deployment/web")
        self.assertIn("at chart/templates/all.yaml:6, spec.replicas", audited.output)
        self.expect(self.of(workload(pod={"ports": []})), "install refused Deployment/web")
        self.expect(self.of(thing("batch/v1beta1", "CronJob", "old")), "install removed-api CronJob/old")

    def test_capabilities_are_those_of_the_cluster(self):
        text = ('{{ if or (.Capabilities.APIVersions.Has "policy/v1beta1") '
                '(not (.Capabilities.APIVersions.Has "policy/v1/PodDisruptionBudget")) }}{{ fail "no" }}{{ end }}\n')
        self.expect(self.of(text, workload()))

    def test_passwords(self):
        self.expect(self.of(PASSWORD), "reapply replaces-secret Secret/login")
        self.expect(self.of(PASSWORD, flags=["--set", "keeps=true"]))

    def test_restarts(self):
        self.expect(self.of(annotated("{{ randAlpha 9 | quote }}")), "reapply restarts-pods Deployment/web")
        once = self.expect(self.of(annotated("{{ .Release.IsUpgrade | quote }}")))
        self.assertEqual(once.found("risk"), {"reapply restarts-pods Deployment/web"})

    def test_the_replicas_of_an_autoscaler(self):
        scaler = thing("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec={
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 5})
        self.expect(self.of(workload(), scaler), "reapply resets-replicas Deployment/web")
        self.expect(self.of(workload(replicas=None), scaler))

    def test_an_upgrade_that_does_not_render(self):
        wanting = self.expect(self.of('{{ if .Release.IsUpgrade }}{{ fail "give it" }}{{ end }}\n', workload()))
        self.assertEqual(wanting.outcomes["reapply"], "not-applicable")
        self.expect(self.of("{{ if .Release.IsUpgrade }}{{ .Values.a.b }}{{ end }}\n", workload()), "reapply refused")

    def test_an_immutable_field(self):
        old = self.chart(workload(), path="old")
        new = workload(selector={"matchLabels": {"part": "shop"}})
        audited = self.expect(self.of(new, flags=["--upgrade-from", old]), "upgrade refused Deployment/web")
        self.assertIn("spec.selector cannot change", audited.output)

    def test_the_order_of_hooks(self):
        settings = thing("v1", "ConfigMap", "settings")
        migration = job(**mounting(configMap={"name": "settings"}))
        self.expect(self.of(settings, hook("pre-install", migration)), "install hook-order Job/migrate")
        self.expect(self.of(settings, hook("post-install", migration)))
        self.expect(self.of(settings, hook("post-delete", migration)), "uninstall hook-order Job/migrate")
        reader = workload(**mounting(configMap={"name": "settings"}))
        self.expect(self.of(hook("post-install", settings), reader), "ready hook-order Deployment/web")

    def test_a_volume_that_is_kept_for_its_claim(self):
        volume = thing("v1", "PersistentVolume", "a", spec={
            "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "own",
            "hostPath": {"path": "/a"}, "claimRef": {"namespace": "audit", "name": "data"}})
        self.expect(self.of(volume, claim(storageClassName="own"), flags=["--only=reapply"]))

    def test_a_loopback_interface_that_is_down_is_not_blamed_on_the_input(self):
        apart = ["unshare", "--map-root-user", "--net"]
        if subprocess.run([*apart, "true"], check=False).returncode != 0:
            self.skipTest("not run: this user cannot create a network namespace")
        source = {"chart": "./chart", "sourceRef": {"kind": "GitRepository", "name": "flux-system"}}
        self.write("release.yaml", thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "web",
                                         spec={"interval": "10m", "chart": {"spec": source}}))
        for path in self.chart(workload()), ".":
            done = subprocess.run([*apart, COMMAND[0], "audit", path, "--out=.out"], cwd=self.root, text=True,
                                  capture_output=True, check=False)
            self.assertEqual(done.returncode, 3, done.stdout + done.stderr)
            self.assertIn("the loopback interface may be down", done.stderr)

    def test_leftovers(self):
        self.expect(self.of(hook("pre-install", workload())), "uninstall left-behind Deployment/web")
        kept = merged(service(), {"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}})
        audited = self.expect(self.of(workload(), kept, hook("pre-install", thing("v1", "ConfigMap", "a"))))
        self.assertEqual(audited.found("risk"), {"uninstall left-behind ConfigMap/a"})

    def test_hooks_that_pile_up(self):
        numbered = hook("pre-install,pre-upgrade", job(ttlSecondsAfterFinished=86400))
        text = yaml.safe_dump(numbered).replace("name: migrate", "name: migrate-{{ .Release.Revision }}")
        self.expect(self.of(text), "uninstall left-behind Job/migrate-*")
        self.expect(self.of(numbered, merged(numbered, {"metadata": {"name": "other"}})))

    def test_an_object_that_lookup_hides(self):
        text = '{{ if not (lookup "v1" "ConfigMap" .Release.Namespace "a") }}\n%s{{ end }}\n'
        self.expect(self.of(text % yaml.safe_dump(thing("v1", "ConfigMap", "a"))), "reapply deletes-object ConfigMap/a")

    def test_a_rollback_without_an_earlier_version(self):
        self.expect(self.of(hook("pre-rollback", job(container={"image": "A"}))),
                    "rollback pod-never-starts Job/migrate")

    def test_settings_that_do_not_reach_the_pods(self):
        def version(colour, **spec):
            reader = workload(container={"envFrom": [{"configMapRef": {"name": "a"}}]}, **spec)
            return thing("v1", "ConfigMap", "a", data={"COLOUR": colour}), reader
        flags = ["--upgrade-from", self.chart(*version("red"), path="old")]
        self.expect(self.of(*version("blue"), flags=flags), "upgrade stale-settings Deployment/web")
        self.expect(self.of(*version("blue", template={"metadata": {"annotations": {"sum": "1"}}}), flags=flags))

    def test_a_service_account_whose_name_is_another_value(self):
        objects = workload(pod={"serviceAccountName": "shop"}), thing("v1", "ServiceAccount", "other")
        self.expect(self.of(*objects, values="cluster: shop"), "ready missing-object Deployment/web")
        self.expect(self.of(*objects, values="serviceAccount: {name: shop}"))

    def test_custom_resources(self):
        widget = thing("example.com/v1", "Widget", "a")
        self.refuses(self.of(widget), 4, "nothing was validated")
        self.assertIn("the CRD of Widget", self.expect(self.of(widget, workload())).assumptions)
        self.expect(self.of(widget, WIDGETS), "install hook-order Widget/a")
        self.write("chart/crds/widgets.yaml", WIDGETS)
        self.assertEqual(self.expect(self.of(widget)).assumptions, "")
        self.assertEqual(self.expect(self.of(widget, flags=["--skip-crds"])).releases[0]["unvalidated"], 0)

    def test_who_provides_a_secret(self):
        self.assertIn("fixed in the chart",
                      self.expect(self.of(workload(**mounting(secret={"secretName": "tls"})))).assumptions)
        reader = workload(**mounting(secret={"secretName": "audit-tls"}))
        self.expect(self.of(reader), "ready missing-object Deployment/web")
        self.assertIn("the values name", self.expect(self.of(reader, values="existingSecret: audit-tls")).assumptions)
        certificate = thing("cert-manager.io/v1", "Certificate", "a", spec={"secretName": "audit-tls"})
        self.assertIn("Certificate/a", self.expect(self.of(reader, certificate)).assumptions)
        role = thing(RBAC, "Role", "a", rules=[{"apiGroups": [""], "resources": ["secrets"], "verbs": ["create"]}])
        binding = thing(RBAC, "RoleBinding", "a", subjects=[{"kind": "ServiceAccount", "name": "default"}],
                        roleRef={"apiGroup": "rbac.authorization.k8s.io", "kind": "Role", "name": "a"})
        writer = hook("post-install", job())
        self.expect(self.of(reader, writer), "ready missing-object Deployment/web")
        self.assertIn("Job/migrate would write", self.expect(self.of(reader, writer, role, binding)).assumptions)


class Inputs(Charts):
    def test_values_files(self):
        self.chart(workload(), BUDGET, values="kept: 1")
        self.write("chart/ci/all-values.yaml", "kept: 2")
        both = self.expect(self.audit("chart"), BLOCKED)
        self.assertEqual([(each["name"], each["outcome"]) for each in both.releases],
                         [("chart", "pass"), ("chart with ci/all-values.yaml", "fail")])
        self.expect(self.audit("chart", "--ci-values=false"))
        self.expect(self.audit("chart", "-f", self.write("prod.yaml", "kept: 0")))

    def test_a_chart_that_needs_values(self):
        self.refuses(self.of('# {{ required "give a host" .Values.host }}\n', workload()), 2, "give a host")
        self.write("chart/ci/host-values.yaml", "host: a")
        self.assertEqual(len(self.expect(self.audit("chart")).releases), 1)

    def test_a_missing_dependency(self):
        self.refuses(self.of(workload(), dependencies=[{"name": "db", "version": "1.0.0"}]), 2, "missing in charts/")

    def test_an_archive(self):
        self.run_in_root("helm", "package", self.chart(workload(), budget(minAvailable=2)))
        self.expect(self.audit("shop-1.0.0.tgz"), BLOCKED)

    def test_several_charts_of_which_one_does_not_render(self):
        self.chart(workload(), path="charts/a")
        self.chart("{{ broken }}", path="charts/b")
        audited = self.audit("charts")
        self.refuses(audited, 2, "charts/b")
        self.assertEqual([each["outcome"] for each in audited.releases], ["pass", "inconclusive"])

    def test_the_pre_commit_hook_audits_the_charts_of_changed_files(self):
        self.chart(workload(), budget(minAvailable=2), path="charts/a")
        self.chart("{{ broken }}", path="charts/b")
        (entry,) = yaml.safe_load((ROOT / ".pre-commit-hooks.yaml").read_text())
        self.assertEqual(entry["entry"].split()[:2], ["kubeproof", "audit"])
        audited = self.audit(*entry["entry"].split()[3:], "charts/a/values.yaml", "charts/a/templates/all.yaml")
        self.assertEqual(len(self.expect(audited, BLOCKED).releases), 1)

    def test_a_git_revision_with_its_values(self):
        self.chart(yaml.safe_dump(service(clusterIP="IP")).replace("IP\n", "{{ .Values.ip | quote }}\n"), workload())
        self.write("prod.yaml", "ip: ''")
        self.commit()
        self.expect(self.audit("chart", "-f", "prod.yaml", "--upgrade-from", "HEAD"))
        self.write("prod.yaml", "ip: None")
        self.expect(self.audit("chart", "-f", "prod.yaml", "--upgrade-from", "HEAD"), "upgrade refused Service/web")
        self.refuses(self.audit("chart", "--upgrade-from", "mian"), 2, "neither a path nor a revision")
        new = self.expect(self.audit(self.chart(workload(), path="new"), "--upgrade-from", "HEAD"))
        self.assertIn("it does not exist at HEAD", new.output)

    def test_a_chart_that_has_moved_is_upgraded(self):
        self.chart(workload(), service(), path="old")
        self.commit()
        self.run_in_root("git", "mv", "old", "chart")
        moved = self.of(workload(), service(clusterIP="None"), flags=["--upgrade-from=HEAD"])
        self.expect(moved, "upgrade refused Service/web")
        self.write(".kubeproof-accepted.yaml", "- {finding: refused, reason: It is a new major version.}")
        accepted = self.audit("chart", "--upgrade-from=HEAD")
        self.assertEqual((accepted.code, accepted.outcomes["upgrade"]), (0, "expected-failure"), accepted.output)

    def test_an_upgrade_does_not_install_a_new_crd(self):
        self.chart(workload(), path="old")
        self.write("chart/crds/widgets.yaml", WIDGETS)
        self.expect(self.of(workload(), thing("example.com/v1", "Widget", "one"), flags=["--upgrade-from=old"]),
                    "upgrade hook-order Widget/one")
        self.expect(self.audit("chart", "--upgrade-from=old", "--with=chart/crds"))

    def test_a_values_file_as_the_argument(self):
        self.chart(workload(), BUDGET, values="kept: 1")
        self.expect(self.audit(self.write("chart/values-prod.yaml", "kept: 2")), BLOCKED)

    def test_a_library_stands_for_its_users(self):
        for path in ("charts/common", "charts/web/charts/common"):
            self.chart("", path=path, name="common", type="library")
        self.refuses(self.audit("charts/common"), 2, "found no installable chart")
        self.chart(workload(), path="charts/web", dependencies=[{"name": "common", "version": "1.0.0"}])
        for argument in ("charts", "charts/common/templates/all.yaml"):
            self.assertEqual([each["name"] for each in self.expect(self.audit(argument)).releases], ["charts/web"])

    def test_the_version_of_the_server_is_a_valid_tag(self):
        text = yaml.safe_dump(workload()).replace("web:1", "web:{{ .Capabilities.KubeVersion.Version }}")
        self.expect(self.of(text))

    def test_a_proxy_does_not_declare_its_ports(self):
        self.expect(self.of(workload(container={"image": "auto"}), service(target=80)))
        self.expect(self.of(workload(), service(ports=[{"name": "a", "port": 80}, {"name": "b", "port": 443}])))

    def test_the_service_of_a_conversion_webhook(self):
        def converted_by(name):
            client = {"service": {"name": name, "namespace": "audit", "port": 80}}
            (first,) = WIDGETS["spec"]["versions"]
            return merged(WIDGETS, {"spec": {
                "versions": [first, {**first, "name": "v2", "storage": False}],
                "conversion": {"strategy": "Webhook",
                               "webhook": {"conversionReviewVersions": ["v1"], "clientConfig": client}}}})
        self.expect(self.of(workload(), service(), converted_by("web")))
        self.expect(self.of(workload(), service(), converted_by("hooks")),
                    "ready missing-object CustomResourceDefinition/widgets.example.com")

    def test_the_chart_and_the_kubeconfig_are_left_alone(self):
        self.chart(workload())
        before = sorted((self.root / "chart").rglob("*"))
        os.mkfifo(self.root / "kubeconfig")  # a reader would wait forever
        variables = {"KUBECONFIG": str(self.root / "kubeconfig"), "HELM_KUBEAPISERVER": "https://127.0.0.1:1",
                     "HELM_KUBECONTEXT": "prod", "HELM_NAMESPACE": "prod", "HELM_DRIVER": "sql"}
        self.expect(self.audit(".", cwd="chart", **variables))
        self.assertEqual(sorted((self.root / "chart").rglob("*")), before)

    def test_kustomizations(self):
        self.write("deploy/base/kustomization.yaml", {"resources": ["web.yaml"]})
        self.write("deploy/base/web.yaml", workload(), budget(minAvailable=1))
        self.write("deploy/prod/kustomization.yaml", {"resources": ["../base"]})
        self.commit()
        self.write("deploy/prod/kustomization.yaml", {"resources": ["../base"],
                                                      "replicas": [{"name": "web", "count": 1}],
                                                      "labels": [{"pairs": {"a": "b"}, "includeSelectors": True}]})
        audited = self.expect(self.audit("deploy", "--upgrade-from=HEAD"), BLOCKED, "upgrade refused Deployment/web")
        self.assertEqual([each["name"] for each in audited.releases], ["deploy/prod"])
        self.assertIn("at deploy/base/web.yaml:", audited.output)


def find_helm() -> None:
    try:
        directories = [kustomize_and_helm()]
        if "--helm-3" in sys.argv:
            sys.argv.remove("--helm-3")
            directories.insert(0, of_conda_forge("helm-3.19.0", "kubernetes-helm=3.19.0"))
    except Missing as error:
        not_run(f"Helm cannot be installed: {error}")
    os.environ["PATH"] = os.pathsep.join([*map(str, directories), os.environ["PATH"]])
    # Each Helm lives for a moment, and would spend a third of its CPU time on its threads and on collecting garbage.
    os.environ.update(GOGC="800", GOMAXPROCS="1")


if __name__ == "__main__":
    find_helm()
    main()
