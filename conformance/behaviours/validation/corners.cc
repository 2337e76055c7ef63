// Rules that some releases of Kubernetes did not enforce, enforced twice, or reported for valid objects.
#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/validation/pods.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kPods;
using client::kStatefulSets;
using client::PatchType;

namespace {

// It gets no pods: nothing asks for replicas, and no node has the label.
Value Workload(std::string_view kind) {
  const Value workload = Deployment("a", 0, Obj({{"app", "a"}}))
                             .With("kind", kind)
                             .With({"spec", "template", "spec", "nodeSelector"}, Obj({{"example.com/absent", "a"}}));
  return kind == "DaemonSet" ? workload.Without({"spec", "replicas"}) : workload;
}

Value JobSpecWithRule(std::string_view rule) {
  return Obj({{"template", PodTemplate(Obj({{"app", "a"}})).With({"spec", "restartPolicy"}, "Never")},
              {"podFailurePolicy", Obj({{"rules", Arr({Json(rule)})}})}});
}

// Creates `object`, and sends a merge patch that has one error, in `field`.
void ExpectReportedOnce(Context& t, const client::Resource& resource, const Value& object, std::string_view patch,
                        std::string_view field) {
  t.MustCreate(resource, object);
  const api::ApiStatus refusal =
      t.MustFail(t.Patch(resource, NameOf(object), PatchType::kMerge, Json(patch)), 422, "Invalid");
  const int64_t count = std::ranges::count(refusal.causes(), field, &api::FieldCause::field);
  t.ExpectEq(count, 1, "the number of causes that name " + std::string(field));
}

// The response as the server wrote it.
Exchange CreateDry(Context& t, const client::Resource& resource, const Value& object) {
  return Send(t, "POST", PathTo(t, resource) + "?dryRun=All",
              {.content_type = "application/json", .body = api::ToJson(object)});
}

}  // namespace

BEHAVIOUR("validation/pods/qos-class-is-immutable") {
  t.MustCreate(kPods, Pod("p").With({"spec", "schedulerName"}, "none"));
  ExpectRefused(t, Changed{kPods, "p", "status"},
                {{"another class", Json(R"({"status": {"qosClass": "Guaranteed"}})"), "status.qosClass"}});
}

BEHAVIOUR("validation/pods/required-node-affinity-has-label-values") {
  constexpr char kAffinity[] = R"({"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
      "nodeSelectorTerms": [{"matchExpressions": [{"key": "zone", "operator": "In", "values": ["%"]}]}]}}}})";
  ExpectAccepted(t, kPods, {{"a label value", PodWith(In(kAffinity, "a-b"))}});
  ExpectRefused(t, kPods,
                {{"a value with a space", PodWith(In(kAffinity, "a b")),
                  "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0]"
                  ".matchExpressions[0].values[0]"}});
}

BEHAVIOUR("validation/pods/empty-runtime-class-is-no-server-error") {
  t.Once([&] {
    const Exchange answer = CreateDry(t, kPods, Pod("p").With({"spec", "runtimeClassName"}, ""));
    t.Expect(answer.status < 500, "the response is no server error: " + answer.text);
  });
}

BEHAVIOUR("validation/pods/projected-token-does-not-overlap-itself") {
  const Value pod = PodWith(R"({"volumes": [{"name": "v", "projected": {"sources": [
      {"serviceAccountToken": {"path": "token"}}, {"configMap": {"name": "settings"}},
      {"downwardAPI": {"items": [{"path": "labels", "fieldRef": {"fieldPath": "metadata.labels"}}]}}]}}]})");
  const std::string warnings = WarningsOf(t, kPods, pod);
  t.Expect(warnings.find("overlapping paths") == std::string::npos, "no paths overlap: " + warnings);
}

BEHAVIOUR("validation/services/plain-headless-service-causes-no-warning") {
  const Value service = Service("a", Obj({{"app", "a"}})).With({"spec", "clusterIP"}, "None");
  t.ExpectEq(WarningsOf(t, client::kServices, service), "", "the warnings");
}

BEHAVIOUR("validation/services/a-repeated-port-is-invalid-in-an-update") {
  const std::string port = R"({"port": 80, "protocol": "TCP"})";
  t.MustCreate(
      client::kServices,
      Service("a", Obj({{"app", "a"}})).With({"spec", "type"}, "NodePort").With({"spec", "ports"}, Arr({Json(port)})));
  const Value patch = Value().With({"spec", "ports"}, Arr({Json(port), Json(port)}));
  t.ExpectError(t.Patch(client::kServices, "a", PatchType::kMerge, patch), 422, "Invalid");
}

BEHAVIOUR("validation/services/a-health-check-port-outside-the-range-is-invalid") {
  const Value service = Service("a", Obj({{"app", "a"}}))
                            .With({"spec", "type"}, "LoadBalancer")
                            .With({"spec", "externalTrafficPolicy"}, "Local")
                            .With({"spec", "healthCheckNodePort"}, 1);
  t.ExpectError(t.Create(client::kServices, service), 422, "Invalid");
}

BEHAVIOUR("validation/statefulsets/service-name-is-a-dns-label") {
  const auto set = [](std::string_view name) { return Workload("StatefulSet").With({"spec", "serviceName"}, name); };
  ExpectAccepted(t, kStatefulSets, {{"a DNS label", set("a-b")}});
  ExpectRefused(t, kStatefulSets, {{"a name with an underscore", set("a_b"), "spec.serviceName"}});
}

BEHAVIOUR("validation/statefulsets/pod-template-is-validated") {
  const Value containers = Json(R"([{"name": "a_b", "image": "a"}])");
  ExpectRefused(t, kStatefulSets,
                {{"a container name with an underscore",
                  Workload("StatefulSet").With({"spec", "template", "spec", "containers"}, containers),
                  "spec.template.spec.containers[0].name"}});
}

BEHAVIOUR("validation/controllerrevisions/data-is-an-object") {
  const Value revision = Json(R"({"apiVersion": "apps/v1", "kind": "ControllerRevision", "metadata": {"name": "a"},
                                  "revision": 1, "data": {"spec": {}}})");
  ExpectAccepted(t, client::kControllerRevisions, {{"an object", revision}});
  const Exchange answer = CreateDry(t, client::kControllerRevisions, revision.With("data", "text"));
  t.Expect(answer.status == 400 || answer.status == 422, "a string is rejected: " + answer.text);
}

BEHAVIOUR("validation/cronjobs/pod-conditions-default-to-true") {
  const Value job = JobSpecWithRule(R"({"action": "Ignore", "onPodConditions": [{"type": "DisruptionTarget"}]})");
  const Value cron_job =
      Named("a").With("spec", Obj({{"schedule", "0 0 1 1 *"}, {"jobTemplate", Obj({{"spec", job}})}}));
  const Value made = t.Must(t.Create(client::kCronJobs, cron_job, {.dry_run = true}), "create the CronJob");
  const Value& rule = made.At({"spec", "jobTemplate", "spec", "podFailurePolicy", "rules"})[0];
  t.ExpectEq(rule["onPodConditions"][0]["status"], "True", "the status of the condition");
}

BEHAVIOUR("validation/jobs/failure-policy-omits-unset-fields") {
  const Value spec = JobSpecWithRule(R"({"action": "Ignore", "onExitCodes": {"operator": "In", "values": [1]}})");
  const Exchange made = CreateDry(t, client::kJobs, Named("a").With("spec", spec));
  t.ExpectEq(made.status, 201, "the status, of: " + made.text);
  const Value& rule = made.body.At({"spec", "podFailurePolicy", "rules"})[0];
  t.Expect(!rule.Has("onPodConditions") && !rule["onExitCodes"].Has("containerName"),
           "the rule has no null fields: " + api::ToJson(rule));
}

BEHAVIOUR("validation/claims/errors-name-allocated-resource-statuses") {
  t.MustCreate(client::kPersistentVolumeClaims, Named("a").With("spec", Json(R"({"storageClassName": "absent",
      "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}})")));
  ExpectRefused(t, Changed{client::kPersistentVolumeClaims, "a", "status"},
                {{"an unknown state", Json(R"({"status": {"allocatedResourceStatuses": {"storage": "Unknown"}}})"),
                  "status.allocatedResourceStatuses", kNotSupported}});
}

BEHAVIOUR("validation/replicasets/update-errors-are-reported-once") {
  ExpectReportedOnce(t, client::kReplicaSets, Workload("ReplicaSet"), R"({"spec": {"minReadySeconds": -1}})",
                     "spec.minReadySeconds");
}

BEHAVIOUR("validation/daemonsets/update-errors-are-reported-once") {
  ExpectReportedOnce(t, client::kDaemonSets, Workload("DaemonSet"), R"({"spec": {"minReadySeconds": -1}})",
                     "spec.minReadySeconds");
}

}  // namespace kp::conformance
