#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Audits whole repositories: what they declare, how their tools deploy it, and what a branch changes."""

import functools
import http.server
import json
import os
import shutil
import sys
import threading

sys.dont_write_bytecode = True
from audited import budget, claim, job, main, merged, mounting, service, thing, workload  # noqa: E402
from charts_test import BLOCKED, BUDGET, PASSWORD, WIDGETS, Charts, find_helm  # noqa: E402
from harness.peers import Missing, of_conda_forge  # noqa: E402
from manifests_test import database  # noqa: E402

URL = "https://git.example/shop/deploy.git"
QUICK = "--only=ready", "--explore=0s"
READER = workload(container={"env": [{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "shared", "key": "a"}}}]})
SCALER = thing("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec={
    "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 5})


def kustomization(name, path, **spec):
    return thing("kustomize.toolkit.fluxcd.io/v1", "Kustomization", name, metadata={"namespace": "flux-system"}, spec={
        "path": path, "prune": True, "targetNamespace": "shop",
        "sourceRef": {"kind": "GitRepository", "name": "flux-system"}, **spec})


def helm_release(chart, source=("GitRepository", "flux-system"), version=None, **spec):
    reference = {"kind": source[0], "name": source[1]}
    return thing("helm.toolkit.fluxcd.io/v2", "HelmRelease", "shop", metadata={"namespace": "shop"},
                 spec={"chart": {"spec": {"chart": chart, "version": version, "sourceRef": reference}}, **spec})


def application(name, path, options=(), **spec):
    return thing("argoproj.io/v1alpha1", "Application", name, spec=merged({
        "source": {"repoURL": URL, "path": path}, "destination": {"name": "in-cluster", "namespace": "shop"},
        "syncPolicy": {"automated": {"prune": True}, "syncOptions": list(options)}}, spec))


def annotated(subject, **annotations):
    named = {f"argocd.argoproj.io/{key.replace('_', '-')}": value for key, value in annotations.items()}
    return merged(subject, {"metadata": {"annotations": named}})


class Repository(Charts):
    def audit(self, *arguments, **options):
        return super().audit(*arguments, XDG_CACHE_HOME=str(self.root / ".cache"), **options)

    def outcomes(self, audited):
        return {each["name"]: each["outcome"] for each in audited.releases}

    def listed(self, audited, key):
        return {each.get("name", each.get("path")): each["reason"] for each in audited.result[key]}

    def serve_charts(self):
        """Returns the URL of a repository with the archives in .served, and the list of its requests."""
        requests = []

        class Handler(http.server.SimpleHTTPRequestHandler):
            def log_message(self, *_):
                requests.append(self.path)
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0),
                                                 functools.partial(Handler, directory=self.root / ".served"))
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.addCleanup(server.server_close)
        self.addCleanup(server.shutdown)
        return f"http://127.0.0.1:{server.server_port}", requests

    def publish(self, version, *objects, **chart):
        self.run_in_root("helm", "package", self.chart(*objects, path=".source", version=version, **chart), "-d",
                         ".served")
        self.run_in_root("helm", "repo", "index", ".served")


class Files(Repository):
    def test_each_file_is_audited_or_listed(self):
        self.write("kustomization.yaml", {"resources": ["web.yaml"]})
        self.write("web.yaml", workload())
        self.write("nested/kustomization.yaml", {"resources": ["web.yaml"]})
        self.write("nested/web.yaml", workload(), budget(minAvailable=2))
        others = {"old.yaml": workload("old"), "skaffold.yaml": thing("skaffold/v3", "Config", "a"),
                  "part/kustomization.yaml": {"apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component"},
                  "tsconfig.json": '{"a": [1, /* b */ }', "pod.yaml": "apiVersion: v1\nkind: Pod\n%{ if a }\n: [",
                  "broken/web.yaml": workload(replicas=-1)}
        for path, content in others.items():
            self.write(path, content)
        audited = self.expect(self.audit(".", "--only=drain", "--exclude=broken"), BLOCKED)
        self.assertEqual(self.outcomes(audited), {".": "pass", "nested": "fail"})
        self.assertEqual(set(self.listed(audited, "skipped")),
                         {*others} - {"broken/web.yaml"} | {"broken", audited.directory.name})

    def test_a_manifest_that_cannot_be_read_ends_nothing_and_does_not_pass(self):
        self.write("a/web.yaml", workload())
        for text in ("apiVersion: v1\nkind: Service\nspec: [\n", "{apiVersion: v1, kind: Service, metdata: {name: a}}"):
            self.write("a/service.yaml", text)
            audited = self.audit(".", *QUICK)
            self.refuses(audited, 2, "a/service.yaml")
            self.assertEqual(self.outcomes(audited), {".": "pass"})

    def test_environments_are_separate_and_placeholders_get_stand_ins(self):
        self.write("staging/web.yaml", workload(container={"image": "${IMAGE}"}), budget(minAvailable=1))
        self.write("prod/web.yaml", workload(replicas=1), budget(minAvailable=1))
        self.assertEqual(self.outcomes(self.audit(".", "--only=drain")), {"prod": "fail", "staging": "pass"})
        self.expect(self.audit("staging/web.yaml", *QUICK), "ready pod-never-starts Deployment/web")
        self.write("staging/web.yaml", workload(container={"image": "${IMAGE}"}, selector={"matchLabels": {"a": "b"}}))
        self.expect(self.audit("staging", *QUICK), "install refused Deployment/web")

    def test_custom_resources_are_validated_by_the_crds_of_the_repository(self):
        self.write("app/kustomization.yaml", {"resources": ["widget.yaml"]})
        self.write("app/widget.yaml", thing("example.com/v1", "Widget", "a", sepc={"a": 1}))
        self.refuses(self.audit(".", *QUICK), 4, "nothing was validated")
        self.chart(workload())
        self.assertIn("1 object not validated", self.expect(self.audit(".", *QUICK)).output)
        self.write("chart/crds/widgets.yaml", WIDGETS)
        self.expect(self.audit(".", *QUICK), "install refused Widget/a")

    def test_a_chart_that_was_only_found_gets_the_benefit_of_the_doubt(self):
        self.chart(workload(container={"image": ":latest"}), path="blank")
        self.chart('# {{ required "give a host" .Values.host }}\n', workload(), path="demanding")
        account = thing("v1", "ServiceAccount", "web", metadata={"namespace": "tools"})
        self.chart(workload(pod={"serviceAccountName": "web"}), account, path="placed")
        audited = self.expect(self.audit(".", *QUICK))
        self.assertEqual(set(self.listed(audited, "notAudited")), {"blank", "demanding"})
        self.assertIn("ready missing-object Deployment/web", audited.found("risk"))
        self.assertEqual([self.audit(each, *QUICK).code for each in ("blank", "demanding", "placed")], [1, 2, 1])

    def test_found_manifests_get_it_too(self):
        pinned = merged(service(clusterIP="10.43.0.7"), {"metadata": {"namespace": "tools"}})
        self.write("tools/all.yaml", workload(), pinned, thing("v1", "ConfigMap", "__NAME__"))
        self.assertEqual(self.expect(self.audit(".", *QUICK)).found("risk"), {"ready selects-nothing Service/web"})
        self.write("other/all.yaml", workload("other", replicas=-1), thing("core/v1", "Secret", "a"))
        audited = self.expect(self.audit(".", *QUICK), "install refused Deployment/other",
                              "install removed-api Secret/a")
        self.assertEqual(audited.releases[0]["workloads"], 1)

    def test_files_that_nothing_declares_see_the_declared_releases(self):
        self.write("app.yaml", application("web", "web", destination={"namespace": "default"}))
        self.write("web/all.yaml", workload())
        self.write("extra/all.yaml", workload("exporter"), service())
        self.write("extra/agent.yaml", thing("example.com/v1", "Agent", "a", metadata={"owner": "a", "title": "a"}))
        self.chart(workload(container={"image": "shop/web:{{ .Values.tag }}"}), values="tag: ${TAG}")
        audited = self.expect(self.audit(".", *QUICK))
        self.assertEqual(sum(each["workloads"] for each in audited.releases), 3)

    def test_what_is_missing_or_spare_is_said(self):
        self.chart(workload(),
                   dependencies=[{"name": "db", "version": "1.0.0", "repository": "https://charts.example"}])
        self.write("example/kustomization.yaml", {"resources": ["gone.yaml"]})
        self.assertEqual(self.audit(".", "--offline", *QUICK).code, 2)
        self.write("release.yaml", helm_release("other", ("HelmRepository", "undefined")))
        audited = self.expect(self.audit(".", "--offline", *QUICK))
        self.assertEqual(set(self.listed(audited, "notAudited")), {"example", "shop/shop"})
        self.assertIn("1 only in part", audited.output)

    def test_the_file_of_releases(self):
        self.chart(READER, BUDGET, values="kept: 1")
        self.write("shared/map.yaml", thing("v1", "ConfigMap", "shared", data={"b": "c"}))
        self.write("examples/web.yaml", workload(replicas=-1))
        releases = [{"name": "shared", "cluster": "prod", "path": "shared"},
                    {"name": "shop", "cluster": "prod", "path": "chart", "needs": ["shared"]},
                    {"name": "shop", "cluster": "test", "path": "chart", "values": [{"kept": 2}],
                     "apply": "server-side"}]
        self.write(".kubeproof-releases.yaml", {"releases": releases, "exclude": ["examples"]})
        self.expect(self.audit(".", "--only=drain", "--explore=0s"), BLOCKED,
                    "ready missing-key Deployment/web")
        for wrong, words in [({"nmae": "a"}, 'did you mean "name"'), ({"name": "a"}, "either path or chart"),
                             ({"name": "a", "path": "shared", "values": ["a"]}, "need a chart")]:
            self.write(".kubeproof-releases.yaml", {"releases": [wrong]})
            self.refuses(self.audit("."), 2, words)

    def test_the_hook_takes_the_outermost_chart_and_ignores_other_files(self):
        self.chart(workload(), BUDGET, values="{kept: 1, global: {name: a}}")
        self.chart("# {{ .Values.global.name }}\n", path="chart/charts/part", name="part")
        files = [self.write(".github/templates/build.yml", "a: ["), "chart/charts/part/templates/all.yaml"]
        self.assertEqual(self.outcomes(self.expect(self.audit("--charts-of-files", *files, *QUICK))), {"chart": "pass"})
        self.expect(self.audit("--charts-of-files", self.write("chart/values-prod.yaml", "kept: 2"), "--only=drain"),
                    BLOCKED)
        self.refuses(self.audit("--charts-of-files", files[0]), 0, "none of the files")


class Flux(Repository):
    def test_clusters_are_separate_and_their_releases_see_each_other(self):
        self.write("apps/web.yaml", READER)
        for cluster, key in ("prod", "b"), ("staging", "a"):
            self.write(f"config/{cluster}/map.yaml", thing("v1", "ConfigMap", "shared", data={key: "c"}))
            self.write(f"clusters/{cluster}/all.yaml", kustomization("config", f"./config/{cluster}"),
                       kustomization("apps", "./apps", dependsOn=[{"name": "config"}]))
        audited = self.expect(self.audit(".", *QUICK), "ready missing-key Deployment/web")
        self.assertEqual(self.outcomes(audited), {"prod/apps": "fail", "prod/config": "pass", "staging/apps": "pass",
                                                  "staging/config": "pass"})

    def test_variables_and_encrypted_values(self):
        secret = thing("v1", "Secret", "a", data={"a": "ENC[AES256_GCM,data:AAAA,type:str]"}, sops={"mac": "a"})
        pods = workload(replicas="${COUNT:=1}", container={"env": [{"name": "A", "value": "${PORT}"}]})
        self.write("apps/all.yaml", secret, claim(resources={"requests": {"storage": "${SIZE}"}}), pods)

        def substituting(**post_build):
            self.write("cluster/apps.yaml", kustomization("apps", "./apps", postBuild=post_build))
            return self.audit(".", *QUICK)
        self.expect(substituting(substitute={"SIZE": "1Gi", "PORT": "http"}))
        self.expect(substituting(substitute={"SIZE": "1Gi", "PORT": "80"}), "install refused Deployment/web")
        unset = self.expect(substituting(substitute={"SIZE": "1Gi"}))
        self.assertIn("install unset-variable Deployment/web", unset.found("risk"))
        elsewhere = self.expect(substituting(substituteFrom=[{"kind": "Secret", "name": "settings"}]))
        self.assertEqual(elsewhere.releases[0]["workloads"], 1)

    def test_overlays_namespaces_and_order(self):
        self.write("apps/kustomization.yaml",
                   {"resources": ["web.yaml"], "images": [{"name": "shop/web", "newName": "A"}]})
        self.write("apps/web.yaml", workload(pod={"ports": []}))

        def declaring(**spec):
            self.write("cluster/apps.yaml",
                       kustomization("apps", "./apps", images=[{"name": "shop/web", "newName": "b"}], **spec))
            return self.audit(".", *QUICK)
        self.assertIn("install refused Deployment/web", self.expect(declaring()).found("risk"))
        self.expect(declaring(targetNamespace=None), "install refused Deployment/web")
        self.expect(declaring(dependsOn=[{"name": "apps"}]), "install release-order Kustomization/apps")
        self.write("apps/kustomization.yaml", {"resources": ["gone.yaml"]})
        self.expect(declaring(), "install does-not-render Kustomization/apps")

    def test_a_helm_release_has_its_values(self):
        self.chart(workload(), BUDGET, values="kept: 1")
        values = thing("v1", "ConfigMap", "values", metadata={"namespace": "shop"}, data={"values.yaml": "kept: 2"})
        source = {"valuesFrom": [{"kind": "ConfigMap", "name": "values"}]}
        self.write("cluster/shop.yaml", helm_release("./chart", **source), values)
        self.expect(self.audit(".", "--only=drain", "--explore=0s"), BLOCKED)
        self.write("cluster/shop.yaml", helm_release("./chart", values={"kept": 1, "kpet": 1}, **source), values)
        audited = self.expect(self.audit(".", "--only=drain", "--explore=10m"))
        self.assertIn("explore unused-value", audited.found("risk"))

    def test_a_remote_chart_is_fetched_once(self):
        url, requests = self.serve_charts()
        self.publish("1.0.0", workload(), BUDGET, values="kept: 2")
        repository = thing("source.toolkit.fluxcd.io/v1", "HelmRepository", "charts", metadata={"namespace": "shop"},
                           spec={"url": url})
        self.write("shop.yaml", repository, helm_release("shop", ("HelmRepository", "charts"), "1.0.0"))
        self.refuses(self.audit(".", "--offline"), 4, "could not be audited")
        self.refuses(self.audit(".", "--dry-run"), 0, "--dry-run forbids fetching charts")
        self.assertEqual(requests, [])
        for _ in range(2):
            self.assertIn("at shop.yaml:", self.expect(self.audit(".", "--only=drain", "--explore=0s"), BLOCKED).output)
        self.assertEqual(requests.count("/shop-1.0.0.tgz"), 1)


class Argo(Repository):
    def syncing(self, *objects, flags=QUICK, **settings):
        self.write("web/all.yaml", *objects)
        self.write("apps/web.yaml", application("web", "web", **settings))
        return self.audit(".", *flags)

    def test_phases_and_waves(self):
        settings, migration = thing("v1", "ConfigMap", "a"), job(**mounting(configMap={"name": "a"}))
        self.expect(self.syncing(settings, annotated(migration, hook="PreSync")), "install hook-order Job/migrate")
        self.expect(self.syncing(settings, annotated(migration, hook="PostSync")))
        self.expect(self.syncing(annotated(settings, sync_wave="1"), migration), "install hook-order Job/migrate")
        self.expect(self.syncing(annotated(settings, sync_wave="-1"), migration))

    def test_client_side_and_server_side_apply(self):
        large = thing("v1", "ConfigMap", "a", data={"a": "a" * 300_000})
        self.expect(self.syncing(large), "install refused ConfigMap/a")
        self.expect(self.syncing(large, options=["ServerSideApply=true"]))

    def test_ignored_differences(self):
        ignored = [{"group": "apps", "kind": "Deployment", "jsonPointers": ["/spec/replicas"]}]
        self.expect(self.syncing(workload(), SCALER, flags=["--only=reapply"]),
                    "reapply resets-replicas Deployment/web")
        self.expect(self.syncing(workload(), SCALER, flags=["--only=reapply"], ignoreDifferences=ignored))

    def test_a_chart_is_rendered_without_its_cluster(self):
        self.chart(PASSWORD, "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: {{ randAlpha 9 }}}}\n")
        source = {"helm": {"parameters": [{"name": "keeps", "value": "true"}]}}
        self.write("app.yaml", application("shop", "chart", source=source))
        audited = self.expect(self.audit(".", "--only=reapply", "--explore=0s"), "reapply replaces-secret Secret/login")
        self.assertEqual(audited.found("risk"), {"reapply never-in-sync ConfigMap/a"})
        self.write("app.yaml", application("shop", "chart", source=source, ignoreDifferences=[
            {"kind": "Secret", "jqPathExpressions": ['.data["password"]']}]))
        self.expect(self.audit(".", "--only=reapply", "--explore=0s"))

    def test_application_sets(self):
        self.write("teams/a/web.yaml", workload())
        self.write("teams/b/web.yaml", workload(), service(target="none"))
        generators = [{"list": {"elements": [{"cluster": "east"}, {"cluster": "west"}]}},
                      {"git": {"repoURL": URL, "directories": [{"path": "teams/*"}]}}]
        for is_go, cluster, name, path in [(False, "{{cluster}}", "{{path.basename}}", "{{path}}"),
                                           (True, "{{ .cluster }}", "{{ .path.basename | normalize }}",
                                            "{{ .path.path }}")]:
            model = application(name, path, destination={"name": cluster, "namespace": name})
            self.write("set.yaml", thing("argoproj.io/v1alpha1", "ApplicationSet", "teams", spec={
                "goTemplate": is_go, "generators": [{"matrix": {"generators": generators}}],
                "template": {"metadata": model["metadata"], "spec": model["spec"]}}))
            self.assertEqual(self.outcomes(self.audit(".", *QUICK)),
                             {"east/a": "pass", "east/b": "fail", "west/a": "pass", "west/b": "fail"})

    def test_an_application_of_applications_and_a_source_elsewhere(self):
        self.write("root.yaml", application("root", "apps"))
        self.write("apps/other.yaml", application("other", "deploy", source={"repoURL": "https://git.example/a/b"}))
        audited = self.expect(self.syncing(workload()))
        self.assertEqual(self.outcomes(audited), {"root": "pass", "web": "pass"})
        self.assertEqual(self.listed(audited, "notAudited"), {"other": "its source is in a/b"})


class Helmfile(Repository):
    def test_each_environment_is_a_cluster_and_no_hook_runs(self):
        try:
            path = os.pathsep.join([os.environ["PATH"], str(of_conda_forge("helmfile-1.5.2", "helmfile=1.5.2"))])
        except Missing as error:
            self.skipTest(f"helmfile cannot be installed: {error}")
        self.chart(workload(), BUDGET)
        self.write("values.yaml.gotmpl", "kept: {{ .Values.kept }}")
        environments = {"environments": {"prod": {"values": [{"kept": 2}]}, "test": {"values": [{"kept": 1}]}}}
        release = {"name": "shop", "namespace": "a", "chart": "./chart", "values": ["values.yaml.gotmpl"]}
        self.write("helmfile.yaml", environments, {"releases": [release]})
        audited = self.audit(".", "--only=drain", "--explore=0s", PATH=path)
        self.assertEqual(self.outcomes(audited), {"prod/a/shop": "fail", "test/a/shop": "pass"})
        hooks = [{"events": ["prepare"], "command": "touch", "args": ["ran"]}]
        self.write("helmfile.yaml", environments, {"releases": [{**release, "hooks": hooks}]})
        self.assertIn("would run the hooks", self.audit(".", *QUICK, PATH=path).output)
        self.assertFalse((self.root / "ran").exists())
        self.write("helmfile.yaml", "releases: [")
        self.expect(self.audit(".", "--exclude=chart", PATH=path), "install does-not-render helmfile/default")


class Base(Repository):
    def setUp(self):
        super().setUp()
        self.write("cluster/all.yaml", *(kustomization(name, f"./{name}") for name in ("web", "db", "config")))
        self.write("web/all.yaml", READER, budget(minAvailable=2), claim("cache"))
        self.write("db/all.yaml", database(size="10Gi"))
        self.write("config/all.yaml", thing("v1", "ConfigMap", "shared", data={"a": "b"}),
                   thing("v1", "ConfigMap", "other"))
        self.commit()

    def compared(self):
        return self.audit(".", "--base=HEAD")

    def test_nothing_has_changed(self):
        self.assertEqual(self.expect(self.compared()).result["unchanged"], 3)
        self.refuses(self.audit(".", "--base=mian"), 2, "mian is no revision")

    def test_only_new_findings_fail_and_the_effects_are_shown(self):
        self.write("web/all.yaml", merged(READER, {"spec": {"template": {"metadata": {"annotations": {"a": "b"}}}}}),
                   budget(minAvailable=2))
        audited = self.compared()
        self.assertEqual((audited.code, self.outcomes(audited)), (0, {"web": "pass"}), audited.output)
        effects = "deletes PersistentVolumeClaim/cache; restarts 2 pods of Deployment/web"
        self.assertIn(f"| web | {effects} |", (audited.directory / "summary.md").read_text())
        self.assertNotIn('"ruleId": "blocking', (audited.directory / "audit.sarif").read_text())

    def test_a_refusal_has_both_values_and_their_line(self):
        self.write("db/all.yaml", database(size="20Gi"))
        audited = self.expect(self.compared(), "upgrade refused StatefulSet/db")
        line = (self.root / "db/all.yaml").read_text().splitlines().index("          storage: 20Gi") + 1
        self.assertIn(f"storage 10Gi -> 20Gi [refused]\n         at db/all.yaml:{line}", audited.output)

    def test_an_unchanged_release_loses_what_it_needs(self):
        self.write("config/all.yaml", thing("v1", "ConfigMap", "other"))
        audited = self.compared()
        self.assertEqual((audited.code, self.outcomes(audited)), (1, {"config": "pass", "web": "fail"}), audited.output)
        self.assertIn("This change removes it", audited.output)

    def test_a_removed_release(self):
        self.write("cluster/all.yaml", kustomization("web", "./web"), kustomization("config", "./config"))
        self.run_in_root("git", "rm", "-rq", "db")
        self.assertIn("StatefulSet/db", json.dumps(self.compared().result["removed"]))

    def test_a_change_is_not_lost(self):
        self.write("db/all.yaml", database(size="20Gi"))
        self.assertEqual(self.audit(".", "--base=HEAD", PATH=self.only_git()).code, 4, "without kustomize")
        self.write("second/all.yaml", kustomization("db", "./db"))
        self.assertIn("upgrade refused StatefulSet/db", self.compared().found("failure"), "with a second cluster")

    def only_git(self):
        (self.root / ".bin").mkdir()
        (self.root / ".bin/git").symlink_to(shutil.which("git"))
        return str(self.root / ".bin")

    def test_an_old_refusal_leaves_no_verdict(self):
        self.write("db/old.yaml", workload("old", replicas=-1))
        self.commit()
        self.write("db/all.yaml", database(size="20Gi"))
        self.refuses(self.compared(), 4, "an earlier step has failed")

    def test_the_values_and_files_of_undeclared_releases(self):
        self.chart(workload(), BUDGET, values="kept: 1")
        self.write("chart/values-prod.yaml", "kept: 1")
        self.write("plain/a.yaml", thing("v1", "ConfigMap", "a", data={"a": "{{ b }}"}))
        self.commit()
        self.write("chart/values-prod.yaml", "kept: 2")
        self.expect(self.audit(".", "--base=HEAD", "--only=drain"), BLOCKED)
        self.write("chart/values-prod.yaml", "kept: 1")
        self.write("plain/a.yaml", (self.root / "plain/a.yaml").read_text() + " bad: [")
        self.refuses(self.compared(), 2, "plain/a.yaml")


class EarlierVersions(Repository):
    def test_the_lock_file_decides(self):
        url, _ = self.serve_charts()
        self.write(".gitignore", "charts\n.*\n")
        self.chart(dependencies=[{"name": "db", "version": "1.x", "repository": url}])
        for version, label in ("1.0.0", "web"), ("1.1.0", "shop"):
            self.publish(version,
                         workload(selector={"matchLabels": {"app": "web",
                                                            **({"part": label} if label != "web" else {})}}), name="db")
            self.write("chart/Chart.lock", {"dependencies": [{"name": "db", "version": version, "repository": url}]})
            if version == "1.0.0":
                self.commit()
        self.expect(self.audit("chart", "--upgrade-from=HEAD", "--only=upgrade"), "upgrade refused Deployment/web")

    def test_submodules_have_their_commits(self):
        def commit_base(pods):
            self.write("deploy/base/web.yaml", pods)
            for words in ["init", "-q"], ["add", "-A"], ["-c", "user.name=a", "-c", "user.email=a@example.com",
                                                         "commit", "-qm", "a"]:
                self.run_in_root("git", "-C", "deploy/base", *words)
        commit_base(workload())
        self.commit()
        commit_base(workload(selector={"matchLabels": {"part": "shop"}}))
        self.expect(self.audit("deploy", "--upgrade-from=HEAD", "--only=upgrade"), "upgrade refused Deployment/web")
        self.run_in_root("git", "branch", "deploy")
        self.refuses(self.audit("deploy", "--upgrade-from=deploy"), 2, "both a path and a git revision")


if __name__ == "__main__":
    find_helm()
    main()
