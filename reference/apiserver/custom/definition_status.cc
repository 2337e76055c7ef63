#include "reference/apiserver/custom/definition_status.h"

#include <algorithm>
#include <set>
#include <string_view>

#include "reference/apiserver/custom/api_approval.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Value;

namespace {

using Names = std::set<std::string, std::less<>>;

// Those of a field that has one or several.
Names NamesIn(const Value& field) {
  Names names;
  if (!field.AsString().empty()) names.insert(field.str());
  for (const Value& name : field.items()) names.insert(name.str());
  return names;
}

// In place of the one of its type; the time of the last change stays where the status does.
Value WithCondition(const Value& definition, std::string_view type, bool holds, std::string_view reason,
                    std::string_view message, WallTime now) {
  const Value condition = api::Obj({{"type", type},
                                    {"status", holds ? "True" : "False"},
                                    {"reason", reason},
                                    {"message", message},
                                    {"lastTransitionTime", FormatRfc3339(now)}});
  const Value& held = definition["status"]["conditions"];
  for (size_t i = 0; i < held.size(); ++i) {
    if (held[i]["type"] != Value(type)) continue;
    const Value& since = (held[i]["status"] == condition["status"] ? held[i] : condition)["lastTransitionTime"];
    return definition.With({"status", "conditions"}, held.WithItem(i, condition.With("lastTransitionTime", since)));
  }
  return definition.With({"status", "conditions"}, held.Append(condition));
}

}  // namespace

Naming AcceptNames(const Value& definition, const std::vector<Value>& others) {
  Names resources;
  Names kinds;
  for (const Value& names : others) {
    for (const char* field : {"plural", "singular", "shortNames"}) resources.merge(NamesIn(names[field]));
    for (const char* field : {"kind", "listKind"}) kinds.merge(NamesIn(names[field]));
  }
  const Value& wanted = definition["spec"]["names"];
  const Value& held = definition["status"]["acceptedNames"];
  Naming naming{.accepted = wanted};
  const auto ask = [&](const char* field, const Names& used, const char* conflict) {
    std::vector<std::string> taken;
    for (const std::string& name : NamesIn(wanted[field])) {
      if (used.contains(name) && !NamesIn(held[field]).contains(name))
        taken.push_back(Quote(name) + " is already in use");
    }
    if (taken.empty()) return;
    naming.accepted = held.Has(field) ? naming.accepted.With(field, held[field]) : naming.accepted.Without(field);
    naming.conflict = conflict;
    naming.message = taken.size() == 1 ? taken[0] : "[" + Join(taken, ", ") + "]";
  };
  ask("plural", resources, "PluralConflict");
  ask("singular", resources, "SingularConflict");
  ask("shortNames", resources, "ShortNamesConflict");
  ask("kind", kinds, "KindConflict");
  ask("listKind", kinds, "ListKindConflict");
  return naming;
}

bool IsEstablished(const Value& definition) {
  return std::ranges::any_of(definition["status"]["conditions"].items(), [](const Value& condition) {
    return condition["type"] == Value("Established") && condition["status"] == Value("True");
  });
}

Value WithStatus(const Value& definition, const Naming& naming, WallTime now) {
  if (!definition["metadata"]["deletionTimestamp"].empty()) {
    return WithCondition(definition, "Terminating", true, "InstanceDeletionInProgress",
                         "CustomResource deletion is in progress", now);
  }
  Value changed = definition.With({"status", "acceptedNames"}, naming.accepted);
  const bool has_names = naming.conflict.empty();
  changed = WithCondition(changed, "NamesAccepted", has_names, has_names ? "NoConflicts" : naming.conflict,
                          has_names ? "no conflicts found" : naming.message, now);
  if (!IsEstablished(definition)) {
    changed = WithCondition(changed, "Established", has_names, has_names ? "InitialNamesAccepted" : "NotAccepted",
                            has_names ? "the initial names have been accepted" : "not all names are accepted", now);
  }
  const std::optional<Approval> approval = ApprovalOf(definition);
  if (!approval) return changed;
  return WithCondition(changed, "KubernetesAPIApprovalPolicyConformant", approval->reason == kApproved,
                       approval->reason, approval->message, now);
}

}  // namespace kp::apiserver
