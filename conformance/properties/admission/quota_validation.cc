// The combinations of scopes, operators and resources that a ResourceQuota may have, in dry runs.
#include <algorithm>

#include "conformance/behaviours/objects.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kValidQuota{
    "A quota is valid exactly if its scopes support its resources and their operators, only In and NotIn have values, "
    "and extended resources have the prefix requests.",
    "concepts/policy/resource-quotas/#quota-scopes"};
constexpr std::string_view kNeedsOperator = "quota-scope-needs-its-operator";
constexpr std::string_view kRejectsStorage = "priority-class-quota-rejects-ephemeral-storage";
constexpr std::string_view kAcceptsForeign = "scoped-quota-accepts-unsupported-resources";
constexpr std::string_view kAcceptsLimits = "quota-accepts-limits-of-extended-resources";

Value DrawQuotaSpec(Draw& draw, int64_t release) {
  std::vector<Value> scopes = {nullptr,         "Terminating",   "NotTerminating",
                               "BestEffort",    "NotBestEffort", "CrossNamespacePodAffinity",
                               "PriorityClass", "PriorityClass"};
  if (release >= 34) scopes.emplace_back("VolumeAttributesClass");
  const Value scope = draw.Pick("scope", scopes);
  const Value usual = scope == Value("VolumeAttributesClass") ? "persistentvolumeclaims" : "pods";
  const Value key =
      !draw.Flag("other key")
          ? usual
          : draw.Pick("key", {"cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu", "limits.memory",
                              "ephemeral-storage", "limits.ephemeral-storage", "pods", "services", "secrets",
                              "count/secrets", "requests.storage", "persistentvolumeclaims",
                              "requests.kubeproof.test/device", "limits.kubeproof.test/device"});
  const Value spec = Value().With({"hard", key.AsString()}, "1");
  if (scope.is_null()) return spec;
  if (draw.Flag("in scopes", 4)) return spec.With("scopes", Arr({scope}));
  Value requirement = Obj({{"scopeName", scope}});
  draw.Set(requirement, "operator", {"Exists", "Exists", "Exists", "In", "NotIn", "DoesNotExist", "Equal", nullptr});
  if (requirement["operator"].AsString().ends_with("In") != draw.Flag("wrong values", 4))
    requirement = requirement.With("values", Arr({"a"}));
  return spec.With({"scopeSelector", "matchExpressions"}, Arr({requirement}));
}

std::vector<Value> ValidityOf(const Value& spec, const Reading& reading) {
  const std::string_view key = spec["hard"].members()[0].key.text();
  const Value& requirement = spec["scopeSelector"]["matchExpressions"][0];
  const std::string scope = (spec.Has("scopes") ? spec["scopes"][0] : requirement["scopeName"]).str();
  const auto is_among = [](std::string_view word, std::string_view words) {
    return std::ranges::count(Split(words, ' '), word) > 0;
  };
  if (key == "limits.kubeproof.test/device" && !reading.contains(kAcceptsLimits)) return {"invalid"};
  if (scope.empty()) return {"admitted"};
  const bool is_implied = scope == "BestEffort" && !reading.contains(kNeedsOperator);
  const std::string_view op = requirement["operator"].AsString(spec.Has("scopes") || is_implied ? "Exists" : "");
  // The text does not say which operators suit this scope.
  const bool is_open = scope == "CrossNamespacePodAffinity";
  const bool has_all_operators = scope.ends_with("Class") || is_open;
  if (!is_among(op, has_all_operators ? "In NotIn Exists DoesNotExist" : "Exists")) return {"invalid"};
  if (requirement.Has("values") != op.ends_with("In")) return {"invalid"};
  const bool is_compute = is_among(key, "pods cpu memory requests.cpu requests.memory limits.cpu limits.memory");
  const bool is_storage = key.ends_with("ephemeral-storage");
  const bool is_supported = scope == "VolumeAttributesClass" ? is_among(key, "persistentvolumeclaims requests.storage")
                                                             : is_compute || (scope == "PriorityClass" && is_storage &&
                                                                              !reading.contains(kRejectsStorage));
  // These scopes track only pods, but have no list of resources.
  const bool is_unlisted = (is_open || scope.ends_with("BestEffort")) && key != "pods" &&
                           (is_compute || is_storage || key.ends_with("device"));
  const bool is_tolerated = key.find('/') != std::string_view::npos && reading.contains(kAcceptsForeign);
  if (!is_supported && !is_unlisted && !is_tolerated) return {"invalid"};
  if (is_unlisted || (is_open && op != "Exists")) return {"admitted", "invalid"};
  return {"admitted"};
}

void CheckQuotaSpecs(Trial& t, const Value& specs) {
  Judge judge(t, {kNeedsOperator, kRejectsStorage, kAcceptsForeign, kAcceptsLimits});
  for (const Value& spec : specs.items()) {
    const std::string verdict =
        VerdictOf(t.Create(client::kResourceQuotas, Named(t.prefix()).With("spec", spec), {.dry_run = true}));
    judge.Expect(kValidQuota, "the quota " + api::ToJson(spec), verdict,
                 [&](const Reading& reading) { return ValidityOf(spec, reading); });
    t.Saw(verdict);
  }
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/admission/quota-validation") {
  const int64_t release = ReleaseOf(t);
  const auto spec = [&](Draw& draw) { return DrawQuotaSpec(draw, release); };
  CheckModel(t, {.generate = [&](Draw& draw) { return draw.List("quotas", 1, 7, spec); },
                 .check = CheckQuotaSpecs,
                 .outcomes = {"admitted", "invalid"},
                 .trials = 150});
}

}  // namespace kp::conformance
