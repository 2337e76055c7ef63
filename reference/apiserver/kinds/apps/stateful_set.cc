// Source: kubernetes pkg/apis/apps/validation, ValidateStatefulSetSpec; pkg/apis/apps/v1/defaults.go, conversion.go;
// pkg/registry/apps/statefulset/strategy.go.
#include <set>

#include "reference/apiserver/kinds/apps/replicas.h"
#include "reference/apiserver/kinds/core/pod/pod_spec.h"
#include "reference/apiserver/kinds/core/pod/pod_warnings.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

Value DefaultStrategy(Value strategy) {
  if (strategy["type"].empty()) {
    strategy = strategy.With("type", "RollingUpdate");
    if (!strategy.Has("rollingUpdate")) strategy = strategy.With("rollingUpdate", Value::EmptyObject());
  }
  const Value& rolling = strategy["rollingUpdate"];
  if (strategy["type"] != Value("RollingUpdate") || !rolling.is_object()) return strategy;
  Value limits = rolling;
  if (!rolling.Has("partition")) limits = limits.With("partition", 0);
  if (!rolling.Has("maxUnavailable")) limits = limits.With("maxUnavailable", 1);
  return strategy.With("rollingUpdate", limits);
}

Value Defaults(const Value& object) {
  Value out =
      DefaultTemplate(object).With({"spec", "updateStrategy"}, DefaultStrategy(object["spec"]["updateStrategy"]));
  std::vector<Value> claims;
  for (const Value& claim : object["spec"]["volumeClaimTemplates"].items()) {
    claims.push_back(claim.With("apiVersion", "v1").With("kind", "PersistentVolumeClaim"));
  }
  return claims.empty() ? out : out.With({"spec", "volumeClaimTemplates"}, Value::Array(std::move(claims)));
}

// With what the controller gives to each pod: its host name, and volumes with its claims.
Value Completed(const Value& object) {
  const Value& spec = object["spec"];
  Value pod = spec["template"]["spec"].Without("subdomain").Without("hostname");
  std::vector<Value> volumes;
  std::set<std::string> claimed;
  for (const Value& claim : spec["volumeClaimTemplates"].items()) {
    const Value& name = claim["metadata"]["name"];
    if (!claimed.insert(name.str()).second) continue;
    volumes.push_back(api::Obj({{"name", name}, {"persistentVolumeClaim", api::Obj({{"claimName", name}})}}));
  }
  if (!claimed.empty()) {
    for (const Value& volume : pod["volumes"].items()) {
      if (!claimed.contains(volume["name"].str())) volumes.push_back(volume);
    }
    pod = pod.With("volumes", Value::Array(std::move(volumes)));
  }
  return object.With({"spec", "template", "spec"}, pod);
}

// The name of a claim template becomes that of a volume, and is reported there.
void CheckClaimNames(const Checked& spec) {
  for (const Checked& volume : spec["template"]["spec"]["volumes"].Holding(spec["volumeClaimTemplates"].value())) {
    const Checked name = volume["name"].Holding(volume.value()["metadata"]["name"]);
    if (name.empty()) {
      name.Required();
      volume["persistentVolumeClaim"]["claimName"].Required();
    } else {
      name.Invalid(api::CheckDns1123Label(name.text()));
    }
  }
}

void CheckStrategy(const Checked& strategy) {
  const std::string_view type = strategy["type"].text();
  const Checked rolling = strategy["rollingUpdate"];
  if (type == "OnDelete") {
    if (rolling.is_set()) rolling.Invalid("only allowed for updateStrategy 'RollingUpdate'");
  } else if (type != "RollingUpdate") {
    strategy.Invalid("must be 'RollingUpdate' or 'OnDelete'");
  } else if (const Checked unavailable = rolling["maxUnavailable"]; unavailable.is_set()) {
    CheckAmount(unavailable);
    if (AmountOf(unavailable.value()) == 0) unavailable.Invalid("cannot be 0");
    CheckAtMostWhole(unavailable);
  }
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes = CheckWorkload(Completed(object), "statefulset", "StatefulSet");
  const Checked spec(object["spec"], "spec", causes);
  const Checked policy = spec["podManagementPolicy"];
  if (policy.text() != "OrderedReady" && policy.text() != "Parallel") {
    policy.Invalid("must be 'OrderedReady' or 'Parallel'");
  }
  CheckStrategy(spec["updateStrategy"]);
  for (const Checked& claim : spec["volumeClaimTemplates"]) CheckClaimSpec(claim["spec"]);
  CheckClaimNames(spec);
  const Checked service = spec["serviceName"];
  if (!service.empty()) service.Invalid(api::CheckDns1123Label(service.text()));
  return causes;
}

FieldCauses ValidateStatus(const Value& object, const Value& old) {
  constexpr const char* kAll = "status.replicas";
  FieldCauses causes = CheckCounts(object["status"], {{"readyReplicas", "replicas", kAll},
                                                      {"currentReplicas", "replicas", kAll},
                                                      {"updatedReplicas", "replicas", kAll},
                                                      {"availableReplicas", "replicas", kAll},
                                                      {"availableReplicas", "readyReplicas", "status.readyReplicas"}});
  CheckCollisions(object, old, causes);
  return causes;
}

std::vector<std::string> Warn(const Value& object, const Value& old) {
  Warnings out{WarnOfTemplate(object, old)};
  api::FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  for (const Checked& claim : spec["volumeClaimTemplates"]) WarnOfClaimSpec(claim["spec"], out);
  if (spec["revisionHistoryLimit"].number() < 0) {
    out.Say(spec["revisionHistoryLimit"],
            "a negative value retains all historical revisions; a value >= 0 is recommended");
  }
  return out.texts;
}

}  // namespace

KindHooks StatefulSetHooks() {
  return {.defaults = Defaults,
          .check_name = api::CheckDns1123Label,
          .validate = Validate,
          .validate_status = ValidateStatus,
          .warn = Warn,
          // The controller replaces them in each pod.
          .unvalidated = {"spec.template.spec.hostname", "spec.template.spec.subdomain"}};
}

}  // namespace kp::apiserver
