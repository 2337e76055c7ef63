#include "properties/requests/fields/comparable.h"

#include <algorithm>
#include <functional>

#include "properties/requests/fields/samples.h"
#include "properties/requests/normal_form.h"
#include "reference/api/codecs/json.h"

namespace kp::requests {
namespace {

using api::Value;

// Replaces each value, the innermost first, by what `change` returns for it and its member's name. Null removes it.
Value Rewritten(std::string_view name, const Value& value,
                const std::function<Value(std::string_view, const Value&)>& change) {
  if (value.is_array()) {
    std::vector<Value> items;
    for (const Value& item : value.items()) items.push_back(Rewritten("", item, change));
    return change(name, Value::Array(std::move(items)));
  }
  if (!value.is_object()) return change(name, value);
  std::vector<api::Member> members;
  for (const api::Member& member : value.members()) {
    Value rewritten = Rewritten(member.key.text(), member.value, change);
    if (!rewritten.is_null()) members.push_back({member.key, std::move(rewritten)});
  }
  return change(name, Value::Object(std::move(members)));
}

Value WithoutAllocations(const Value& service) {
  return Rewritten("", service, [](std::string_view name, const Value& value) -> Value {
    if (name == "nodePort" || name == "healthCheckNodePort") return "<port>";
    if (name == "clusterIP" && value != Value("None")) return "<address>";
    return name == "clusterIPs" && value[0] != Value("None") ? Value(value.size()) : value;
  });
}

Value WithoutTokenVolumeName(const Value& pod) {
  constexpr std::string_view kPrefix = "kube-api-access-";
  return Rewritten("", pod, [&](std::string_view name, const Value& value) {
    return name == "name" && value.AsString().starts_with(kPrefix) ? Value(kPrefix) : value;
  });
}

Value ComparableObject(const Value& object) {
  Value plain = object;
  // A dry run may echo selfLink, which is never stored.
  for (std::string_view field : {"managedFields", "resourceVersion", "selfLink"})
    plain = plain.Without({"metadata", field});
  const std::string_view kind = object["kind"].AsString();
  if (kind == "Service") return WithoutAllocations(plain);
  if (kind == "Pod") return WithoutTokenVolumeName(plain);
  if (kind != "CertificateSigningRequest") return plain;
  return plain.With("spec", plain["spec"].Without("username").Without("uid").Without("groups").Without("extra"));
}

NormalForm FormFor(std::string_view ns) {
  return {{Subject{.ns = std::string(kNamespacePlaceholder)}, Subject{.ns = std::string(ns)}}, 1};
}

}  // namespace

Value ComparableAnswer(const Answer& answer, std::string_view ns, const Value& sent) {
  const Value parsed = Parse(answer).Without("headers");
  const Value masked = parsed["body"].is_object() ? parsed.With("body", ComparableObject(parsed["body"])) : parsed;
  return FormFor(ns).Of(masked, sent["metadata"]["generateName"]);
}

Value ControllerResult(const Value& object, std::string_view ns, const std::vector<Value>& others) {
  if (object.is_null()) return "deleted";
  const Value status = Rewritten("", object["status"], [](std::string_view name, const Value& value) -> Value {
    if (name == "message") return {};
    // These end with a hash of the template, which each release computes in its own way.
    if (name == "currentRevision" || name == "updateRevision") return "<revision>";
    if (name != "conditions") return value;
    Value by_type = Value::EmptyObject();
    for (const Value& condition : value.items()) by_type = by_type.With(condition["type"].AsString(), condition);
    return by_type;
  });
  Value dependents = Value::EmptyObject();
  for (const Value& other : others) {
    const auto owns = [&](const Value& owner) { return owner["uid"] == object["metadata"]["uid"]; };
    if (!std::ranges::any_of(other["metadata"]["ownerReferences"].items(), owns)) continue;
    dependents = dependents.With(other["kind"].AsString(), dependents[other["kind"].AsString()].AsInt() + 1);
  }
  const Value result = api::Obj({{"status", status}, {"finalizers", object["metadata"]["finalizers"]}});
  return FormFor(ns).Of(result.With("dependents", dependents));
}

}  // namespace kp::requests
