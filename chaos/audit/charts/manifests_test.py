#!/usr/bin/env -S sh -c 'exec "${0%/*}/../../../.ci/python" "$0" "$@"'
"""Audits plain manifests: each kind of finding, and the sound variant beside it."""

import json
import sys
from xml.etree import ElementTree

sys.dont_write_bytecode = True
from audited import (AuditTest, budget, claim, job, main, merged, mounting, service, text_of, thing,  # noqa: E402
                     workload)

APART = {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [
    {"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "web"}}}]}}}
WITH_CLAIM = mounting(persistentVolumeClaim={"claimName": "data"})


def database(name="db", size="1Gi"):
    claims = [{"metadata": {"name": "v"}, "spec": claim(resources={"requests": {"storage": size}})["spec"]}]
    return workload(name, "StatefulSet", {"volumeMounts": [{"name": "v", "mountPath": "/v"}]},
                    volumeClaimTemplates=claims)


class Files(AuditTest):
    def of(self, *objects, flags=()):
        return self.audit(self.write("all.yaml", *objects), *flags)

    def upgrade(self, old, new):
        return self.of(*new, flags=["--upgrade-from", self.write("old.yaml", *old), "--only=rollback"])


class Life(Files):
    def test_a_sound_release_passes_each_step(self):
        objects = [workload(), service(), budget(maxUnavailable=1), database(), workload("agent", "DaemonSet"), job()]
        audited = self.expect(self.of(*objects, flags=["--upgrade-from", self.write("old.yaml", workload())]))
        self.assertEqual(set(audited.outcomes.values()), {"pass"})
        self.assertEqual(audited.found("risk"), set())
        self.assertIn("the containers' programs did not run", audited.output)

    def test_steps_without_pods_do_not_count(self):
        audited = self.expect(self.of(thing("v1", "ConfigMap", "a")))
        self.assertEqual([audited.outcomes[step] for step in ("rollout", "drain", "node-loss")], ["not-applicable"] * 3)
        self.assertIn("not checked: drain, node-loss", audited.output)

    def test_a_pod_that_waits_for_another_program_gives_no_verdict(self):
        audited = self.of(workload(pod={"schedulingGates": [{"name": "example.com/wait"}]}))
        self.refuses(audited, 4, "Deployment/web does not become ready")
        self.assertEqual(audited.outcomes["drain"], "inconclusive")

    def test_refused_objects(self):
        self.expect(self.of(workload(container={"imagePullPolicy": "Sometimes"})), "install refused Deployment/web")
        self.expect(self.of(workload(pod={"ports": []})), "install refused Deployment/web")
        self.expect(self.of(thing("batch/v1beta1", "CronJob", "old")), "install removed-api CronJob/old")
        self.expect(self.of(workload(), workload(replicas=3)), "install duplicate-object Deployment/web")

    def test_pods_that_never_start(self):
        key = {"env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "web", "key": "password"}}}]}
        cases = {"pod-never-starts": [{"image": "shop/web:"}, {"resources": {"requests": {"cpu": "500"}}},
                                      {"securityContext": {"runAsNonRoot": True, "runAsUser": 0}}],
                 "missing-port": [{"readinessProbe": {"httpGet": {"port": "health"}}}],
                 "missing-key": [key]}
        for finding, containers in cases.items():
            for container in containers:
                with self.subTest(container):
                    objects = workload(container=container), thing("v1", "Secret", "web", stringData={"pass": "a"})
                    self.expect(self.of(*objects), f"ready {finding} Deployment/web")

    def test_a_cronjob_is_run_once(self):
        spec = {"schedule": "0 3 1 7 *", "jobTemplate": {"spec": job(container={"image": "A:b"})["spec"]}}
        self.expect(self.of(thing("batch/v1", "CronJob", "nightly", spec=spec)),
                    "ready pod-never-starts CronJob/nightly")

    def test_scripts_and_probes_are_not_read(self):
        container = {"image": "shop/missing-link:V1", "command": ["sh", "-c", "exit 1"],
                     "readinessProbe": {"exec": {"command": ["false"]}, "initialDelaySeconds": 600}}
        self.expect(self.of(workload(container=container)))

    def test_selectors(self):
        policy = thing("networking.k8s.io/v1", "NetworkPolicy", "web",
                       spec={"podSelector": {"matchLabels": {"part": "shop", "a": "b"}}})
        nothing = self.of(workload(), service(selector={"app": "wed"}), policy,
                          budget(maxUnavailable=1, selector={"matchLabels": {"app": "wed"}}))
        self.expect(nothing, *(f"ready selects-nothing {kind}/web"
                               for kind in ("Service", "NetworkPolicy", "PodDisruptionBudget")))
        worker = workload("worker", container={"image": "shop/worker", "ports": None})
        wrong = self.of(workload(), worker, service(target=8080, selector={"part": "shop"}),
                        budget(maxUnavailable=1, selector={"matchLabels": {"part": "shop"}}))
        self.expect(wrong, "ready selects-wrong-pods Service/web", "ready selects-wrong-pods PodDisruptionBudget/web")
        self.expect(self.of(workload(), worker, service(selector={"part": "shop"})))
        self.expect(self.of(workload(replicas=0), service()))

    def test_ports(self):
        for target in ("web", 80):
            self.expect(self.of(workload(), service(target=target)), "ready missing-port Service/web")
        self.expect(self.of(workload(container={"args": ["--listen=:9000"]}), service(target=9000)))
        ports = [*service()["spec"]["ports"], {"name": "metrics", "port": 9100, "targetPort": "metrics"}]
        audited = self.expect(self.of(workload(), service(ports=ports)))
        self.assertIn("ready missing-port Service/web", audited.found("risk"))

    def test_references(self):
        def ingress(name, port):
            backend = {"service": {"name": name, "port": {"number": port}}}
            return thing("networking.k8s.io/v1", "Ingress", "web", spec={"defaultBackend": backend})

        def monitor(port):
            return thing("monitoring.coreos.com/v1", "ServiceMonitor", "web",
                         spec={"selector": {}, "endpoints": [{"port": port}]})
        self.expect(self.of(workload(), service(), ingress("web", 80), monitor("web")))
        self.expect(self.of(workload(), service(), ingress("web", 8080), monitor("http")),
                    "ready missing-port Ingress/web", "ready missing-port ServiceMonitor/web")
        unresolved = self.expect(self.of(workload(), service(), ingress("shop-web", 80)))
        self.assertEqual(unresolved.found("risk"), {"ready missing-object Ingress/web"})

    def test_unresolved_references_are_settled_once(self):
        pods = workload(container={"envFrom": [{"secretRef": {"name": "login"}}, {"secretRef": {"name": "tpyo"}}]})
        generated = (self.expect(self.of(pods, flags=["--only=ready"])).directory / "provided.yaml").read_text()
        self.write(".kubeproof-provided.yaml", generated)
        self.assertEqual(self.expect(self.audit("all.yaml", "--only=ready")).releases[0]["unresolved"], [])
        self.write(".kubeproof-provided.yaml", generated.replace('- object: "Secret/default/tpyo"', ""))
        self.expect(self.audit("all.yaml", "--only=ready"), "ready missing-object Deployment/web")
        self.write(".kubeproof-provided.yaml", "- Secret/default/login")
        self.refuses(self.audit("all.yaml"), 2, ".kubeproof-provided.yaml: entry 1")

    def test_network_policies_let_traffic_reach_a_backend(self):
        def under(**rule):
            backend = {"service": {"name": "web", "port": {"name": "web"}}}
            return self.of(workload(), service(),
                           thing("networking.k8s.io/v1", "Ingress", "web", spec={"defaultBackend": backend}),
                           thing("networking.k8s.io/v1", "NetworkPolicy", "web",
                                 spec={"podSelector": {}, "ingress": [rule]}), flags=["--only=ready"])
        self.expect(under(ports=[{"port": 80}]), "ready blocks-traffic NetworkPolicy/web")
        self.assertEqual(self.expect(under(ports=[{"port": "http"}])).found("risk"), set())
        self.assertEqual(self.expect(under(**{"from": [{"podSelector": {}}]})).found("risk"),
                         {"ready blocks-traffic NetworkPolicy/web"})

    def test_the_method_of_applying_decides_about_a_second_protocol(self):
        def adding_tcp(*flags):
            udp, tcp = ({"name": name.lower(), "port": 53, "protocol": name} for name in ("UDP", "TCP"))
            old = self.write("old.yaml", service(selector=None, ports=[udp]))
            return self.of(service(selector=None, ports=[udp, tcp]),
                           flags=["--upgrade-from", old, "--only=upgrade", *flags])
        self.assertEqual(self.expect(adding_tcp()).found("risk"), {"upgrade never-in-sync Service/web"})
        self.expect(adding_tcp("--apply=client-side"), "upgrade never-in-sync Service/web")
        self.assertEqual(self.expect(adding_tcp("--apply=server-side")).found("risk"), set())

    def test_the_replicas_of_an_autoscaler(self):
        scaler = thing("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec={
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
            "minReplicas": 2, "maxReplicas": 5})
        self.expect(self.of(workload(), scaler), "reapply resets-replicas Deployment/web")
        self.expect(self.of(workload(replicas=None), scaler))
        metric = {"name": "cpu", "container": "mian", "target": {"type": "AverageValue", "averageValue": "1"}}
        metrics = {"spec": {"metrics": [{"type": "ContainerResource", "containerResource": metric}]}}
        self.expect(self.of(workload(replicas=None), merged(scaler, metrics)),
                    "ready missing-metric HorizontalPodAutoscaler/web")

    def test_a_rollout_without_room(self):
        full = workload(replicas=3, pod=APART)
        self.expect(self.of(full), "rollout rollout-has-no-room Deployment/web")
        self.expect(self.of(full, flags=["--nodes=4"]))
        self.expect(self.of(merged(full, {"spec": {"strategy": {"rollingUpdate": {"maxUnavailable": 1}}}})))

    def test_a_volume_attaches_to_one_node(self):
        single = workload(replicas=1, **WITH_CLAIM)
        self.expect(self.of(single, claim()), "rollout volume-in-use Deployment/web")
        self.expect(self.of(single, claim(mode="ReadWriteMany")))
        self.expect(self.of(merged(single, {"spec": {"strategy": {"type": "Recreate"}}}), claim()))

    def test_outages(self):
        self.expect(self.of(workload(strategy={"rollingUpdate": {"maxUnavailable": "100%"}}), service()),
                    "rollout rollout-stops-all-pods Deployment/web")
        audited = self.expect(self.of(workload(replicas=1), service()))
        self.assertEqual(audited.found("risk"), {"drain one-replica Deployment/web"})

    def test_the_loss_of_a_node_that_has_all_pods(self):
        pinned = workload(pod={"nodeSelector": {"kubernetes.io/hostname": "big"}})
        audited = self.expect(self.of(pinned, service(), flags=["--only=node-loss"]))
        self.assertEqual(audited.found("risk"), {"node-loss all-pods-on-one-node Deployment/web"})

    def test_drains(self):
        blocked = "drain blocking-disruption-budget PodDisruptionBudget/"
        self.expect(self.of(workload(), budget(minAvailable=2)), blocked + "web")
        self.expect(self.of(workload(), budget("a", maxUnavailable=1), budget("b", maxUnavailable=1)), blocked + "a")
        self.expect(self.of(thing("v1", "Pod", "alone", spec=workload()["spec"]["template"]["spec"])),
                    "drain unmanaged-pod Pod/alone")

    def test_upgrades(self):
        self.expect(self.upgrade([database()], [database(size="2Gi")]), "upgrade refused StatefulSet/db")
        self.expect(self.upgrade([database()], [database("store")]), "upgrade loses-volume StatefulSet/db")
        self.expect(self.upgrade([workload()], [workload(strategy={"type": "Recreate"})]))
        labelled = workload(template={"metadata": {"labels": {"tier": "front"}}})
        self.expect(self.upgrade([workload(), service()], [labelled, service(selector={"tier": "front"})]),
                    "upgrade no-endpoints Service/web")

    def test_an_upgrade_that_takes_something_from_the_pods(self):
        pods = workload(replicas=1, strategy={"type": "Recreate"}, **WITH_CLAIM)
        flags = ["--upgrade-from", self.write("old.yaml", pods, claim()), "--only=upgrade"]
        moved = [merged(each, {"metadata": {"namespace": "other"}}) for each in (pods, claim())]
        for new in ([pods], moved, [workload(**mounting(emptyDir={})), claim()]):
            self.expect(self.of(*new, flags=flags), "upgrade loses-volume Deployment/web")
        account = workload(pod={"serviceAccountName": "web"}), thing("v1", "ServiceAccount", "web")
        audited = self.expect(self.upgrade(account, [workload()]), "upgrade missing-object Deployment/web")
        self.assertIn("Set serviceAccountName to default", audited.output)

    def test_an_upgrade_that_hides_data(self):
        def remounted(**mount):
            changed = database()
            pod = changed["spec"]["template"]["spec"]
            pod["containers"][0]["volumeMounts"][0].update(mount)
            pod["volumes"] = [{"name": "scratch", "emptyDir": {}}]
            return self.of(changed, flags=["--upgrade-from", self.write("old.yaml", database()), "--only=upgrade"])
        self.expect(remounted(name="scratch"), "upgrade loses-volume StatefulSet/db")
        self.expect(remounted(subPath="data"), "upgrade loses-volume StatefulSet/db")
        self.expect(remounted())

    def test_an_upgrade_that_renames_a_port(self):
        renamed = workload(container={"ports": [{"name": "main", "containerPort": 8080}]}), service(target="main")
        self.expect(self.of(*renamed, flags=["--upgrade-from", self.write("old.yaml", workload(), service()),
                                             "--only=upgrade"]), "upgrade no-endpoints Service/web")

    def test_an_autoscaler_whose_second_pod_cannot_start(self):
        scaler = thing("autoscaling/v2", "HorizontalPodAutoscaler", "web", spec={
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"}, "maxReplicas": 5})
        pods = workload(replicas=None, container=WITH_CLAIM["container"], pod={**WITH_CLAIM["pod"], **APART})
        self.expect(self.of(pods, claim(), scaler, flags=["--only=reapply"]), "reapply volume-in-use Deployment/web")

    def test_secrets_that_controllers_write(self):
        reader = workload(container={"env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "a", "key": "b"}}}]})
        generated = {"annotations": {"secret-generator.v1.mittwald.de/autogenerate": "b"}}
        self.expect(self.of(reader, thing("v1", "Secret", "a", metadata=generated)))
        old = self.write("old.yaml", reader, thing("v1", "Secret", "a", stringData={"b": "c"}))
        self.expect(self.of(reader, thing("external-secrets.io/v1", "ExternalSecret", "a"),
                            flags=["--upgrade-from", old, "--only=upgrade"]))

    def test_a_misspelt_pull_secret(self):
        login = thing("v1", "Secret", "reg-cred", type="kubernetes.io/dockerconfigjson",
                      stringData={".dockerconfigjson": "{}"})
        pods = workload(pod={"imagePullSecrets": [{"name": "regcred"}]})
        self.assertEqual(self.expect(self.of(pods, login)).found("risk"), {"ready missing-object Deployment/web"})
        self.assertEqual(self.expect(self.of(pods)).found("risk"), set())

    def test_a_job_changes_only_if_it_has_expired(self):
        new = {"container": {"image": "shop/web:2"}}
        self.expect(self.upgrade([job()], [job(**new)]), "upgrade refused Job/migrate")
        self.expect(self.upgrade([job(ttlSecondsAfterFinished=60)], [job(ttlSecondsAfterFinished=60, **new)]))

    def test_local_and_shared_volumes(self):
        single = workload(replicas=1, **WITH_CLAIM)
        unknown = self.expect(self.of(single, claim(storageClassName="fast")))
        self.assertEqual(unknown.found("risk"), {"ready volume-in-use Deployment/web"})
        self.write(".kubeproof-provided.yaml", "- {object: StorageClass/fast, attaches: true}")
        self.expect(self.audit("all.yaml"), "rollout volume-in-use Deployment/web")
        term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["nas"]}]}
        volume = thing("v1", "PersistentVolume", "a", spec={
            "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "own",
            "local": {"path": "/a"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}})
        self.expect(self.of(single, claim(storageClassName="own"), volume))

    def test_namespaces_and_kinds_that_are_mistaken(self):
        away = {"metadata": {"namespace": "other"}}
        self.expect(self.of(workload(), merged(service(), away)), "ready selects-nothing Service/web")
        monitor = thing("monitoring.coreos.com/v1", "ServiceMonitor", "web",
                        spec={"selector": {"matchLabels": {"a": "b"}}})
        self.expect(self.of(workload(), merged(service(), {"metadata": {"labels": {"a": "b"}}}), merged(monitor, away)),
                    "ready selects-nothing ServiceMonitor/web")
        self.expect(self.of(thing("networking.k8.io/v1", "Ingress", "a")), "install removed-api Ingress/a")

    def test_a_rollback_that_is_refused(self):
        pods = workload(replicas=1, strategy={"type": "Recreate"}, **WITH_CLAIM)
        larger = claim(resources={"requests": {"storage": "2Gi"}})
        self.expect(self.upgrade([pods, claim()], [pods, larger]), "rollback refused PersistentVolumeClaim/data")

    def test_an_earlier_version_that_is_refused_gives_no_verdict(self):
        self.refuses(self.upgrade([workload(replicas=-1)], [workload()]), 4, "the earlier version cannot be installed")


class Assumptions(Files):
    def test_the_cluster_gets_what_the_pods_ask_for(self):
        volumes = mounting(hostPath={"path": "/run/a.sock", "type": "Socket"})
        pod = {**volumes["pod"], **APART, "nodeSelector": {"pool": "gpu"}, "priorityClassName": "high",
               "serviceAccountName": "deployer", "schedulerName": "default-scheduler"}
        container = {**volumes["container"], "resources": {"limits": {"example.com/gpu": 1}},
                     "env": [{"name": "A", "valueFrom": {"secretKeyRef": {"name": "login", "key": "a"}}}]}
        audited = self.expect(self.of(
            workload(replicas=5, container=container, pod=pod), claim(storageClassName="fast"),
            workload("batch", pod={"schedulerName": "volcano"}), thing("example.com/v1", "Widget", "a"),
            thing("v1", "ConfigMap", "a", metadata={"namespace": "other"})))
        for words in ("pool=gpu, example.com/gpu", "/run/a.sock", "PriorityClass high", "ServiceAccount deployer",
                      "Secret login", "StorageClass fast", "CRD of Widget", "namespace other", "scheduler volcano",
                      "an additional node"):
            self.assertIn(words, audited.assumptions)

    def test_webhooks_are_not_called(self):
        webhook = {"name": "a.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None",
                   "clientConfig": {"service": {"namespace": "default", "name": "web", "port": 80}},
                   "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources": ["widgets"]}]}
        self.expect(self.of(workload(), service(), thing("example.com/v1", "Widget", "a"), thing(
            "admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration", "a", webhooks=[webhook])))

    def test_the_platform_applies_and_is_not_judged(self):
        def under(*platform):
            return self.of(workload(), flags=["--with", self.write("platform.yaml", *platform)])
        self.expect(under(workload("other"), service("other", "wrong")))
        self.expect(under(thing("v1", "ResourceQuota", "a", spec={"hard": {"pods": "2"}})),
                    "rollout rollout-has-no-room Deployment/web")
        labels = {"pod-security.kubernetes.io/enforce": "restricted"}
        self.expect(under(thing("v1", "Namespace", "default", metadata={"labels": labels})),
                    "ready pod-refused Deployment/web")
        group = "admissionregistration.k8s.io/v1"
        rule = {"apiGroups": ["apps"], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["deployments"]}
        self.expect(under(
            thing(group, "ValidatingAdmissionPolicy", "a", spec={
                "matchConstraints": {"resourceRules": [rule]},
                "validations": [{"expression": "object.spec.replicas > 2"}]}),
            thing(group, "ValidatingAdmissionPolicyBinding", "a",
                  spec={"policyName": "a", "validationActions": ["Deny"]})),
            "install refused Deployment/web")
        self.refuses(under(workload("other", replicas=-1)), 2, "--with: platform.yaml: Deployment/other")

    def test_the_emulated_version_decides_which_kinds_exist(self):
        kind = thing("resource.k8s.io/v1", "DeviceClass", "a", spec={})
        self.expect(self.of(kind))
        self.expect(self.of(kind, flags=["--emulated-version", "1.33"]), "install removed-api DeviceClass/a")


class Inputs(Files):
    def test_standard_input(self):
        self.expect(self.audit("-", text=text_of([workload(), service(target="web")])),
                    "ready missing-port Service/web")

    def test_a_directory_is_one_release(self):
        self.write("deploy/a/web.yaml", workload())
        self.write("deploy/service.json", json.dumps(service()))
        self.write("deploy/settings.yaml", "colour: blue\n")
        self.assertIn("2 objects installed", self.expect(self.audit("deploy")).output)

    def test_bad_input(self):
        self.refuses(self.audit("missing"), 2, "missing: no such file")
        self.refuses(self.of("# nothing\n"), 2, "found no installable chart, kustomization or Kubernetes object")
        self.refuses(self.of("a: [\n"), 2, "all.yaml: line")
        for flag, words in [("--kubeconfig=a", "a cluster of their own"), ("--set=a=b", "need a Helm chart"),
                            ("--only=upgrade", "need --upgrade-from"), ("--only=pod-loss", "no check \"pod-loss\""),
                            ("--upgrade-from=main", "not in a git repository"), ("--nodes=1", "--nodes: expected")]:
            self.refuses(self.of(workload(), flags=[flag]), 2, words)

    def test_a_missing_helm(self):
        self.write("chart/Chart.yaml", "name: a\n")
        self.refuses(self.audit("chart", PATH="/nonexistent"), 3, "needs Helm")


class Reports(Files):
    def test_a_finding_has_its_place_in_each_format(self):
        audited = self.of(workload(), budget(minAvailable=2))
        line = (self.root / "all.yaml").read_text().splitlines().index("  minAvailable: 2") + 1
        self.assertIn(f"at all.yaml:{line}, spec.minAvailable\n", audited.output)
        run = json.loads((audited.directory / "audit.sarif").read_text())["runs"][0]
        (result,) = run["results"]
        self.assertEqual((result["ruleId"], result["level"]), ("blocking-disruption-budget", "error"))
        self.assertIn({"artifactLocation": {"uri": "all.yaml"}, "region": {"startLine": line}},
                      result["locations"][0].values())
        self.assertIn(result["ruleId"], [rule["id"] for rule in run["tool"]["driver"]["rules"]])
        (failure,) = ElementTree.parse(audited.directory / "junit.xml").iter("failure")
        self.assertIn("maxUnavailable: 1", ElementTree.tostring(failure, encoding="unicode"))

    def test_accepted_findings(self):
        def accepting(*objects, **entry):
            self.write(".kubeproof-accepted.yaml", json.dumps([{"reason": "It is a test.", **entry}]))
            return self.of(*objects)
        blocked = workload(), budget(minAvailable=2)
        known = accepting(*blocked, finding="blocking-disruption-budget", object="*/web")
        self.assertEqual((known.code, known.outcomes["drain"]), (0, "expected-failure"))
        self.assertEqual(json.loads((known.directory / "audit.sarif").read_text())["runs"][0]["results"], [])
        self.refuses(accepting(*blocked, finding="blocking-disruption-budget", object="*/db"), 1, "but not found")
        self.refuses(accepting(*blocked, finding="left-behing"), 2, 'did you mean "left-behind"')
        self.refuses(accepting(workload(replicas=-1), finding="refused"), 4, "an earlier step has failed")
        self.assertEqual(accepting(workload(), finding="no-prestop").code, 0, "the rule of another command")

    def test_a_baseline_excuses_only_its_own_findings(self):
        blocked = workload(), budget(minAvailable=2)
        baseline = str(self.of(*blocked).directory)
        known = self.audit("all.yaml", "--baseline", baseline)
        self.assertEqual((known.code, known.outcomes["drain"]), (0, "expected-failure"), known.output)
        worse = self.audit(self.write("all.yaml", *blocked, service(target="htpp")), "--baseline", baseline)
        self.assertEqual(worse.code, 1, worse.output)
        (new,) = [each for each in worse.releases[0]["findings"] if each["id"] == "missing-port"]
        self.assertEqual((new["actual"], "accepted" in new), ("htpp", False))


if __name__ == "__main__":
    main()
