// Source: kubernetes plugin/pkg/admission/runtimeclass; pkg/util/tolerations MergeTolerations.
#include "reference/apiserver/kinds/core/pod/pod_runtime.h"

#include <algorithm>
#include <vector>

#include "reference/api/quantity.h"
#include "reference/apiserver/kinds/core/pod/pod_resources.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Quantity;
using api::Value;

namespace {

bool AreEqual(const Value& amounts, const Value& others) {
  return amounts.size() == others.size() && std::ranges::all_of(amounts.members(), [&](const api::Member& amount) {
           const Value& other = others[amount.key.text()];
           return !other.is_null() && Quantity::OrZero(amount.value) == Quantity::OrZero(other);
         });
}

// Whether whoever tolerates `wide` tolerates `narrow` too.
bool Covers(const Value& wide, const Value& narrow) {
  if (wide == narrow) return true;
  const bool exists = wide["operator"].AsString() == "Exists";
  if (wide["key"].AsString() != narrow["key"].AsString() && !(wide["key"].empty() && exists)) return false;
  const std::string_view effect = wide["effect"].AsString();
  if (!effect.empty() && effect != narrow["effect"].AsString()) return false;
  const Value& limit = wide["tolerationSeconds"];
  const Value& wanted = narrow["tolerationSeconds"];
  if (effect == "NoExecute" && !limit.is_null() && (wanted.is_null() || wanted.AsInt() > limit.AsInt())) return false;
  return exists || (narrow["operator"].AsString() == "Equal" && narrow["value"].AsString() == wide["value"].AsString());
}

// Those that another one covers are left out; of equal ones the first stays.
Value Merged(const Value& own, const Value& added) {
  std::vector<Value> all(own.items().begin(), own.items().end());
  all.insert(all.end(), added.items().begin(), added.items().end());
  std::vector<Value> merged;
  for (auto each = all.begin(); each != all.end(); ++each) {
    const bool known = std::ranges::any_of(merged, [&](const Value& other) { return Covers(other, *each); });
    const bool covered =
        std::any_of(each + 1, all.end(), [&](const Value& other) { return other != *each && Covers(other, *each); });
    if (!known && !covered) merged.push_back(*each);
  }
  return Value::Array(std::move(merged));
}

}  // namespace

ObjectKey RuntimeClassKey(const Value& name) {
  static const api::Kind& kind = api::BuiltinKind("node.k8s.io", "v1", "RuntimeClass");
  return {&kind, "", name.str()};
}

ApiResult<Value> WithRuntimeClass(const HookContext& context, std::string_view name, const Value& spec) {
  const auto refuse = [&](const std::string& why) { return ApiStatus::Forbidden("", "pods", name, why); };
  Value runtime;
  if (const Value& wanted = spec["runtimeClassName"]; !wanted.is_null()) {
    runtime = context.Find(RuntimeClassKey(wanted));
    if (runtime.is_null()) return refuse("pod rejected: RuntimeClass " + Quote(wanted.AsString()) + " not found");
  }
  Value out = spec;
  const Value& overhead = runtime["overhead"];
  // Kubernetes checks this after validation, which reports an invalid overhead.
  api::FieldCauses invalid;
  CheckOverhead(Checked(spec["overhead"], "spec.overhead", invalid), spec["overhead"]);
  if (overhead.is_null() && spec.Has("overhead") && invalid.empty()) {
    return refuse("pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead");
  }
  if (!overhead.is_null()) {
    if (spec.Has("overhead") && !AreEqual(spec["overhead"], overhead["podFixed"])) {
      return refuse("pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead");
    }
    if (!overhead["podFixed"].empty()) out = out.With("overhead", overhead["podFixed"]);
  }
  const Value& scheduling = runtime["scheduling"];
  for (const api::Member& label : scheduling["nodeSelector"].members()) {
    const std::string key(label.key.text());
    const Value& own = out["nodeSelector"][key];
    if (!own.is_null() && own != label.value) {
      return refuse("conflict: runtimeClass.scheduling.nodeSelector[" + key + "] = " + label.value.str() +
                    "; pod.spec.nodeSelector[" + key + "] = " + own.str());
    }
    out = out.With({"nodeSelector", key}, label.value);
  }
  if (scheduling.is_null()) return out;
  const Value tolerations = Merged(out["tolerations"], scheduling["tolerations"]);
  return tolerations.empty() ? out : out.With("tolerations", tolerations);
}

}  // namespace kp::apiserver
