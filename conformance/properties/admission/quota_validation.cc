// The combinations of scopes, operators and resources that a ResourceQuota may have, in dry runs.
#include <algorithm>

#include "conformance/behaviours/objects.h"
#include "conformance/properties/admission/judge.h"
#include "conformance/properties/admission/neighbour.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

constexpr Rule kValidQuota{
    "A quota is valid exactly if its scopes support its resources and their operators, only In and NotIn have values, "
    "and extended resources have the prefix requests.",
    "concepts/policy/resource-quotas/#quota-scopes",
    "ef20f542a8 d6084bfce9 3fa3532261 34f8bdbd49 97b96445e4 db3768ec4a"};
constexpr Rule kQuotaName{"The name of a ResourceQuota or a LimitRange must be a DNS subdomain.",
                          "concepts/policy/resource-quotas/#how-kubernetes-resourcequotas-work",
                          "46743c1b5a 6af0f59f30"};
constexpr Rule kQuotaStatus{"Only the status subresource writes the status of a quota, and it writes nothing else.",
                            "reference/kubernetes-api/policy-resources/resource-quota-v1/#ResourceQuotaStatus"};
constexpr const char* kEmptyQuota = "without-limits";
constexpr std::string_view kNeedsOperator = "quota-scope-needs-its-operator";
constexpr std::string_view kRejectsStorage = "priority-class-quota-rejects-ephemeral-storage";
constexpr std::string_view kAcceptsForeign = "scoped-quota-accepts-unsupported-resources";
constexpr std::string_view kAcceptsLimits = "quota-accepts-limits-of-extended-resources";

Value DrawQuotaSpec(Draw& draw, int64_t release) {
  std::vector<Value> scopes = {nullptr,         "Terminating",   "NotTerminating",
                               "BestEffort",    "NotBestEffort", "CrossNamespacePodAffinity",
                               "PriorityClass", "PriorityClass", "terminating"};
  if (release >= 34) scopes.emplace_back("VolumeAttributesClass");
  const Value scope = draw.Pick("scope", scopes);
  const Value usual = scope == Value("VolumeAttributesClass") ? "persistentvolumeclaims" : "pods";
  const Value key = !draw.Flag("other key")
                        ? usual
                        : draw.Pick("key", {"cpu", "memory", "requests.cpu", "requests.memory", "limits.cpu",
                                            "limits.memory", "ephemeral-storage", "limits.ephemeral-storage", "pods",
                                            "services", "secrets", "count/secrets", "count/pods", "services.nodeports",
                                            "configmaps", "requests.storage", "persistentvolumeclaims",
                                            "requests.kubeproof.test/device", "limits.kubeproof.test/device"});
  Value spec = Value().With({"hard", key.AsString()}, "1");
  if (draw.Flag("two keys", 3)) spec = spec.With({"hard", usual.AsString()}, "0");
  if (scope.is_null()) return spec;
  // A valid companion may come before or after the scope, or in the other field.
  const Value other = scope == Value("VolumeAttributesClass") ? scope
                      : scope == Value("PriorityClass")       ? Value("NotTerminating")
                                                              : Value("PriorityClass");
  const std::string place = draw.Text("companion", {"none", "none", "before", "after", "apart"});
  const auto list = [&](const Value& own, const Value& companion) {
    return place == "before" ? Arr({companion, own}) : place == "after" ? Arr({own, companion}) : Arr({own});
  };
  const Value exists = Obj({{"scopeName", other}, {"operator", "Exists"}});
  if (draw.Flag("in scopes", 4)) {
    if (place == "apart") spec = spec.With({"scopeSelector", "matchExpressions"}, Arr({exists}));
    return spec.With("scopes", list(scope, other));
  }
  if (place == "apart") spec = spec.With("scopes", Arr({other}));
  Value requirement = Obj({{"scopeName", scope}});
  draw.Set(requirement, "operator", {"Exists", "Exists", "Exists", "In", "NotIn", "DoesNotExist", "Equal", nullptr});
  if (requirement["operator"].AsString().ends_with("In") != draw.Flag("wrong values", 4))
    requirement = requirement.With("values", Arr({"a"}));
  return spec.With({"scopeSelector", "matchExpressions"}, list(requirement, exists));
}

// The requirement is null for a quota without scopes.
std::vector<Value> ValidityOf(std::string_view key, const Value& requirement, const Reading& reading) {
  const std::string scope = requirement["scopeName"].str();
  const auto is_among = [](std::string_view word, std::string_view words) {
    return std::ranges::count(Split(words, ' '), word) > 0;
  };
  if (key == "limits.kubeproof.test/device" && !reading.contains(kAcceptsLimits)) return {"invalid"};
  if (scope.empty()) return {"admitted"};
  if (scope == "terminating") return {"invalid"};
  const bool is_implied = scope == "BestEffort" && !reading.contains(kNeedsOperator);
  const std::string_view op = requirement["operator"].AsString(is_implied ? "Exists" : "");
  // The text does not say which operators suit this scope.
  const bool is_open = scope == "CrossNamespacePodAffinity";
  const bool has_all_operators = scope.ends_with("Class") || is_open;
  if (!is_among(op, has_all_operators ? "In NotIn Exists DoesNotExist" : "Exists")) return {"invalid"};
  if (requirement.Has("values") != op.ends_with("In")) return {"invalid"};
  const bool is_compute = is_among(key, "pods cpu memory requests.cpu requests.memory limits.cpu limits.memory") ||
                          (key == "count/pods" && scope != "PriorityClass");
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

// Each resource must suit each scope.
std::vector<Value> ValidityOfSpec(const Value& spec, const Reading& reading) {
  Value requirements = spec["scopeSelector"]["matchExpressions"].Append(nullptr);
  for (const Value& scope : spec["scopes"].items())
    requirements = requirements.Append(Obj({{"scopeName", scope}, {"operator", "Exists"}}));
  std::vector<Value> allowed = {"admitted"};
  for (const api::Member& limit : spec["hard"].members()) {
    for (const Value& requirement : requirements.items()) {
      const std::vector<Value> own = ValidityOf(limit.key.text(), requirement, reading);
      if (own == std::vector<Value>{"invalid"}) return {"invalid"};
      if (own.size() > 1) allowed = own;
    }
  }
  return allowed;
}

void CheckQuotaName(Trial& t, const std::string& name) {
  const bool is_valid = name.size() <= 253 && name.find_first_of("A_:") == std::string::npos && !name.ends_with('-');
  const Value range = Named(name).With("spec", Yaml("{limits: [{type: Pod, max: {cpu: 1}}]}"));
  t.Equal(kQuotaName, "a quota with the name " + name,
          VerdictOf(t.Create(client::kResourceQuotas, Named(name), {.dry_run = true})),
          is_valid ? "admitted" : "invalid");
  t.Equal(kQuotaName, "a LimitRange with the name " + name,
          VerdictOf(t.Create(client::kLimitRanges, range, {.dry_run = true})), is_valid ? "admitted" : "invalid");
}

void CheckQuotaStatus(Trial& t, const std::string& through) {
  const Value both = Yaml("{spec: {hard: {pods: '1'}}, status: {hard: {pods: '2'}, used: {pods: '3'}}}");
  const Value made =
      t.Must(through == "create"
                 ? t.Create(client::kResourceQuotas, both.With({"metadata", "name"}, t.prefix()), {.dry_run = true})
                 : t.Patch(client::kResourceQuotas, kEmptyQuota, client::PatchType::kMerge, both,
                           through == "status" ? "status" : "", {.dry_run = true}),
             "write a quota");
  for (const char* part : {"spec", "status"}) {
    const bool is_written = (through == "status") == (part == std::string_view("status"));
    t.Equal(kQuotaStatus, std::string("the ") + part + " after a write through " + through,
            made[part].empty() ? Value() : made[part], is_written ? both[part] : Value());
  }
}

void CheckQuotaSpecs(Trial& t, const Value& input) {
  Judge judge(t, {kNeedsOperator, kRejectsStorage, kAcceptsForeign, kAcceptsLimits});
  for (const Value& spec : input["quotas"].items()) {
    // The field `scopes` is immutable.
    const bool is_update = input["update"].AsBool() && !spec.Has("scopes");
    const Value quota = Obj({{"spec", spec}});
    const std::string verdict = VerdictOf(
        is_update
            ? t.Patch(client::kResourceQuotas, kEmptyQuota, client::PatchType::kMerge, quota, "", {.dry_run = true})
            : t.Create(client::kResourceQuotas, quota.With({"metadata", "name"}, t.prefix()), {.dry_run = true}));
    judge.Expect(kValidQuota, (is_update ? "an update to the quota " : "the quota ") + api::ToJson(spec), verdict,
                 [&](const Reading& reading) { return ValidityOfSpec(spec, reading); });
    t.Saw(verdict);
  }
  if (input.Has("name")) CheckQuotaName(t, input["name"].str());
  if (input.Has("through")) CheckQuotaStatus(t, input["through"].str());
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/admission/quota-validation") {
  const int64_t release = ReleaseOf(t);
  t.MustCreate(client::kResourceQuotas, Named(kEmptyQuota));
  const auto generate = [&](Draw& draw) {
    Value input = Obj({{"quotas", draw.List("quotas", 1, 7, [&](Draw& in) { return DrawQuotaSpec(in, release); })},
                       {"update", draw.Flag("update", 3)}});
    if (draw.Flag("has name", 4))
      draw.Set(input, "name", {"a.b", "0", "A", "a_b", "a:b", "a-", std::string(253, 'a'), std::string(254, 'a')});
    if (draw.Flag("has status", 8)) draw.Set(input, "through", {"create", "patch", "status"});
    return input;
  };
  CheckModel(t, {.generate = generate,
                 .check = CheckQuotaSpecs,
                 .outcomes = {"admitted", "invalid"},
                 .trials = IsCalmSimulation(t) ? 150 : 125});
}

}  // namespace kp::conformance
