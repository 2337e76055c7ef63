// Source: kubernetes plugin/pkg/admission/priority; pkg/apis/scheduling/v1/helpers.go.
#include "reference/apiserver/kinds/core/pod/pod_priority.h"

#include "reference/apiserver/storage/storage.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Obj;
using api::Value;

namespace {

constexpr std::string_view kGroup = "scheduling.k8s.io";

Value SystemClass(std::string_view name, int64_t value, std::string_view description) {
  return Obj({{"apiVersion", "scheduling.k8s.io/v1"},
              {"kind", "PriorityClass"},
              {"metadata", Obj({{"name", name}})},
              {"value", value},
              {"description", description}});
}

const WatchCache& Classes(const Storage& storage) {
  return storage.Cache(api::BuiltinKind(kGroup, "v1", "PriorityClass"));
}

Value ClassNamed(const Storage& storage, std::string_view name) {
  for (const Value& known : SystemPriorityClasses()) {
    if (known["metadata"]["name"].AsString() == name) return known;
  }
  const WatchCache::Entry* cached = Classes(storage).Find(name);
  return cached == nullptr ? Value() : cached->object;
}

}  // namespace

const std::vector<Value>& SystemPriorityClasses() {
  static const auto* classes = new std::vector<Value>{
      SystemClass("system-node-critical", 2000001000, "For pods without which their node does not work."),
      SystemClass("system-cluster-critical", 2000000000, "For pods without which the cluster does not work."),
  };
  return *classes;
}

Value DefaultPriorityClass(const Storage& storage) {
  Value found;
  for (const auto& [key, entry] : Classes(storage).objects()) {
    if (!entry.object["globalDefault"].AsBool()) continue;
    if (found.is_null() || entry.object["value"].AsInt() < found["value"].AsInt()) found = entry.object;
  }
  return found;
}

ApiResult<Value> WithPriority(const HookContext& context, std::string_view name, const Value& spec) {
  const auto refuse = [&](const std::string& what, const std::string& given, const std::string& computed) {
    return ApiStatus::Forbidden("", "pods", name,
                                what + " (" + given + ") must not be provided in pod spec; priority admission " +
                                    "controller computed " + computed + " from the given PriorityClass name");
  };
  const Value& wanted = spec["priorityClassName"];
  const Value found =
      wanted.empty() ? DefaultPriorityClass(*context.storage) : ClassNamed(*context.storage, wanted.AsString());
  if (!wanted.empty() && found.is_null()) {
    return ApiStatus::Forbidden("", "pods", name, "no PriorityClass with name " + wanted.str() + " was found");
  }
  const int64_t priority = found["value"].AsInt();
  if (spec.Has("priority") && spec["priority"] != Value(priority)) {
    return refuse("the integer value of priority", std::to_string(spec["priority"].AsInt()), std::to_string(priority));
  }
  const std::string policy(found["preemptionPolicy"].AsString("PreemptLowerPriority"));
  if (spec.Has("preemptionPolicy") && spec["preemptionPolicy"].AsString() != policy) {
    return refuse("the string value of PreemptionPolicy", spec["preemptionPolicy"].str(), policy);
  }
  const Value out = spec.With("priority", priority).With("preemptionPolicy", policy);
  return found.is_null() ? out : out.With("priorityClassName", found["metadata"]["name"]);
}

}  // namespace kp::apiserver
