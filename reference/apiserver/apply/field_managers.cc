#include "reference/apiserver/apply/field_managers.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "reference/api/codecs/json.h"
#include "reference/api/custom_schema.h"
#include "reference/apiserver/apply/field_set.h"
#include "reference/apiserver/apply/managed_fields.h"
#include "reference/apiserver/apply/typed_check.h"
#include "reference/apiserver/apply/typed_fields.h"
#include "reference/apiserver/apply/typed_merge.h"
#include "reference/apiserver/apply/typed_place.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Member;
using api::Value;

namespace {

constexpr std::string_view kLastApplied = "kubectl.kubernetes.io/last-applied-configuration";

// The writer's own entry, which may be new.
ManagerEntry& Own(ManagerEntries& entries, const FieldWriter& writer, std::string_view operation) {
  ManagerEntry own{.manager = writer.manager.empty() ? "unknown" : writer.manager,
                   .operation = std::string(operation),
                   .subresource = writer.subresource,
                   .api_version = writer.kind->api_version(),
                   .time = {},
                   .fields = {}};
  const auto found = std::ranges::find_if(entries, [&](const ManagerEntry& entry) { return entry.IsSame(own); });
  return found != entries.end() ? *found : entries.emplace_back(std::move(own));
}

bool IsServers(std::string_view field) {
  static constexpr std::string_view kServers[] = {
      ".",     "f:name",       "f:namespace",     "f:creationTimestamp", "f:selfLink",
      "f:uid", "f:generation", "f:managedFields", "f:resourceVersion"};
  return std::ranges::find(kServers, field) != std::end(kServers);
}

// Nobody owns what the server itself writes, nor what the subresource does not let through.
Value Ownable(const FieldWriter& writer, const Value& fields) {
  const bool status = writer.subresource == "status";
  std::vector<Member> kept;
  for (const Member& member : fields.members()) {
    const std::string_view name = member.key.text();
    if (status ? name == "f:spec" : name == "f:status" && writer.kind->HasStatus()) continue;
    if (status && name == "f:metadata" && api::CustomMessageOf(*writer.kind) != nullptr) continue;
    if (name != "f:metadata") {
      kept.push_back(member);
      continue;
    }
    std::vector<Member> metadata;
    for (const Member& field : member.value.members()) {
      if (!IsServers(field.key.text())) metadata.push_back(field);
    }
    kept.push_back({member.key, MakeNode(false, std::move(metadata))});
  }
  return MakeNode(false, std::move(kept));
}

FieldChanges Ownable(const FieldWriter& writer, const FieldChanges& changes) {
  return {.written = Ownable(writer, changes.written), .removed = Ownable(writer, changes.removed)};
}

FieldChanges Changes(const FieldWriter& writer, const Value& old, const Value& now) {
  return Ownable(writer, CompareFields(*writer.kind->message, old, now));
}

const api::Kind& KindOf(const FieldWriter& writer, const ManagerEntry& entry) {
  return writer.convert ? KindInVersion(*writer.kind, entry.api_version) : *writer.kind;
}

// `fields`, in which the parts of each atomic value are replaced by that value.
Value InPresentTopology(const Place& place, const Value& fields) {
  if (fields.empty()) return fields;
  if (place.form == Place::Form::kWhole) return Value::EmptyObject();
  Value result = fields;
  for (const Member& member : fields.members()) {
    const std::string_view name = member.key.text();
    if (member.value.empty() || name.size() < 2) continue;
    const std::optional<Place> below = place.form == Place::Form::kStruct
                                           ? Place::OfMember(*place.message, name.substr(2))
                                           : Place::ElementOf(*place.field);
    const Value now = below ? InPresentTopology(*below, member.value) : member.value;
    if (!now.SameNode(member.value)) result = result.With(name, now);
  }
  return result;
}

// An edit of a CRD can make a value atomic, which then belongs to the managers of its parts. Source: "Compatibility
// across topology changes" in https://kubernetes.io/docs/reference/using-api/server-side-apply/.
ManagerEntries PresentManagers(const FieldWriter& writer, const Value& managers) {
  ManagerEntries entries = ReadManagers(managers);
  if (api::CustomMessageOf(*writer.kind) == nullptr) return entries;
  for (ManagerEntry& entry : entries)
    entry.fields = InPresentTopology(Place::Root(*KindOf(writer, entry).message), entry.fields);
  return entries;
}

// What a write changes, as each manager sees it in its own version.
class VersionedChanges {
 public:
  VersionedChanges(const FieldWriter& writer, const FieldChanges& own) : writer_(writer), own_(own) {}

  // Compares the objects in the other versions of `entries`.
  ApiStatus Compare(const ManagerEntries& entries, const Value& old, const Value& now) {
    for (const ManagerEntry& entry : entries) {
      const api::Kind& kind = KindOf(writer_, entry);
      if (&kind == writer_.kind || old.is_null() || others_.contains(entry.api_version)) continue;
      const ApiResult<Value> before = writer_.convert(old, *writer_.kind, kind);
      if (!before.ok()) return before.error();
      const ApiResult<Value> after = writer_.convert(now, *writer_.kind, kind);
      if (!after.ok()) return after.error();
      FieldWriter there = writer_;
      there.kind = &kind;
      others_[entry.api_version] = Changes(there, *before, *after);
    }
    return {};
  }
  const FieldChanges& For(const ManagerEntry& entry) const {
    const auto found = others_.find(entry.api_version);
    return found == others_.end() ? own_ : found->second;
  }

 private:
  const FieldWriter& writer_;
  const FieldChanges& own_;
  std::map<std::string, FieldChanges> others_;
};

// `merged` without what the writer applied `before`, and what nobody owns now.
ApiResult<Value> Pruned(const FieldWriter& writer, const Value& merged, const ManagerEntry& before, const Value& asked,
                        const ManagerEntries& entries) {
  // With the name, which nobody owns: the metadata stay for it when all else of them is given up.
  Value owned = asked;
  FieldsByVersion others;
  for (const ManagerEntry& entry : entries) {
    Value& fields = &KindOf(writer, entry) == writer.kind ? owned : others[entry.api_version];
    fields = Union(fields, entry.fields);
  }
  const api::Kind& last = KindOf(writer, before);
  if (others.empty() && &last == writer.kind) return RemoveFields(*last.message, merged, before.fields, owned);
  others[writer.kind->api_version()] = owned;
  return RemoveFieldsInAllVersions(*writer.kind, merged, {last, before.fields}, others, writer.convert);
}

struct Conflict {
  const ManagerEntry* entry;
  Value fields;
};

ApiStatus ConflictsOf(std::vector<Conflict> conflicts) {
  std::ranges::sort(conflicts, {}, [](const Conflict& conflict) { return conflict.entry->Identifier(); });
  api::FieldCauses causes;
  std::vector<std::string> lines;
  for (const Conflict& conflict : conflicts) {
    const std::string name = conflict.entry->Name();
    lines.push_back("conflicts with " + name + ":");
    for (const std::string& path : PathsOf(conflict.fields)) {
      causes.push_back({.reason = "FieldManagerConflict", .field = path, .message = "conflict with " + name});
      lines.push_back("- " + path);
    }
  }
  if (causes.size() == 1) {
    const std::string message = "Apply failed with 1 conflict: " + causes[0].message + ": " + causes[0].field;
    return ApiStatus::ApplyConflict(causes, message);
  }
  const std::string count = std::to_string(causes.size());
  return ApiStatus::ApplyConflict(std::move(causes), "Apply failed with " + count + " conflicts: " + Join(lines, "\n"));
}

// What `kubectl apply` set without --server-side and nobody changed since belongs to kubectl: its first server-side
// apply may take it.
Value FieldsOfLastApplied(const FieldWriter& writer, const Value& live) {
  if (writer.manager != "kubectl") return {};
  const Result<Value> last = api::ParseJson(live["metadata"]["annotations"][kLastApplied].AsString());
  if (!last.ok()) return {};
  const FieldChanges since = CompareFields(*writer.kind->message, *last, live);
  return Difference(FieldsOf(*writer.kind->message, *last), Union(since.written, since.removed));
}

// 409 for fields of others that `changes` would write.
ApiStatus CheckConflicts(const FieldWriter& writer, const Value& live, const ManagerEntries& entries,
                         const ManagerEntry& own, const VersionedChanges& changes) {
  std::vector<Conflict> conflicts;
  for (const ManagerEntry& entry : entries) {
    if (&entry == &own) continue;
    Value fields = Intersection(entry.fields, changes.For(entry).written);
    if (!fields.is_null()) conflicts.push_back({&entry, std::move(fields)});
  }
  const Value kubectls = conflicts.empty() ? Value() : FieldsOfLastApplied(writer, live);
  for (Conflict& conflict : conflicts) conflict.fields = Difference(conflict.fields, kubectls);
  std::erase_if(conflicts, [](const Conflict& conflict) { return conflict.fields.is_null(); });
  return conflicts.empty() ? ApiStatus() : ConflictsOf(std::move(conflicts));
}

void GiveUp(ManagerEntry& entry, const VersionedChanges& all) {
  const FieldChanges& changes = all.For(entry);
  entry.fields = Difference(Difference(entry.fields, changes.written), changes.removed);
}

ApiStatus CheckTypes(const FieldWriter& writer, const Value& configuration) {
  const std::vector<std::string> mistakes = MistakesOf(*writer.kind->message, configuration);
  if (mistakes.empty()) return {};
  const Value& meta = configuration["metadata"];
  const api::GroupVersionKind& gvk = writer.kind->gvk;
  std::string message = "failed to create typed patch object (" + meta["namespace"].str() + "/" + meta["name"].str() +
                        "; " + gvk.group + "/" + gvk.version + ", Kind=" + gvk.kind + "): ";
  message += mistakes.size() == 1 ? mistakes[0] : "errors:\n  " + Join(mistakes, "\n  ");
  return {500, "", std::move(message)};
}

// What a request's own managedFields say.
enum class Told : unsigned char { kNothing, kNobody, kManagers };

Told WhatIsTold(const Value& sent) {
  if (sent.empty()) return Told::kNothing;
  if (sent.size() == 1 && sent[0].empty()) return Told::kNobody;
  const bool valid = std::ranges::all_of(sent.items(), [](const Value& entry) {
    return (entry["operation"] == Value(kApplyOperation) || entry["operation"] == Value(kUpdateOperation)) &&
           !entry["apiVersion"].empty() && entry["fieldsType"] == Value("FieldsV1");
  });
  return valid ? Told::kManagers : Told::kNothing;
}

}  // namespace

Value WithManagers(const Value& object, const Value& managers) {
  return managers.is_null() ? object.Without({"metadata", "managedFields"})
                            : object.With({"metadata", "managedFields"}, managers);
}

ApiResult<Applied> ApplyConfiguration(const FieldWriter& writer, const Value& live, const Value& configuration,
                                      bool force, const Decode& decode) {
  if (ApiStatus status = CheckTypes(writer, configuration); !status.ok()) return status;
  const api::Message& type = *writer.kind->message;
  ManagerEntries entries = PresentManagers(writer, live["metadata"]["managedFields"]);
  if (entries.empty()) {
    entries.push_back({.manager = "before-first-apply",
                       .operation = std::string(kUpdateOperation),
                       .subresource = writer.subresource,
                       .api_version = writer.kind->api_version(),
                       .time = FormatRfc3339(writer.now),
                       .fields = Changes(writer, Value(), live).written});
  }
  const ManagerEntry before = Own(entries, writer, kApplyOperation);
  const Value asked = FieldsOf(type, configuration);
  ManagerEntry& own = Own(entries, writer, kApplyOperation);
  own.fields = Ownable(writer, asked);
  own.api_version = writer.kind->api_version();
  const ApiResult<Value> merged = Pruned(writer, MergeConfiguration(type, live, configuration), before, asked, entries);
  if (!merged.ok()) return merged.error();
  const ApiResult<Value> decoded = decode(*merged);
  const Value& wanted = decoded.ok() ? *decoded : *merged;
  const FieldChanges all = CompareFields(type, live, wanted);
  const FieldChanges ownable = Ownable(writer, all);
  VersionedChanges changes(writer, ownable);
  if (ApiStatus status = changes.Compare(entries, live, wanted); !status.ok()) return status;
  if (!force) {
    if (ApiStatus status = CheckConflicts(writer, live, entries, own, changes); !status.ok()) return status;
  }
  if (!decoded.ok()) return decoded.error();
  for (ManagerEntry& entry : entries) {
    if (&entry != &own) GiveUp(entry, changes);
  }
  // Also for what the server will not let through.
  if (!all.written.is_null() || !all.removed.is_null()) own.time = FormatRfc3339(writer.now);
  Value object = *decoded;
  if (writer.manager == "kubectl" && !object["metadata"]["annotations"][kLastApplied].empty()) {
    const Value bare = configuration.Without({"metadata", "annotations", kLastApplied});
    object = object.With({"metadata", "annotations", kLastApplied}, ToJson(bare) + "\n");
  }
  return Applied{.object = std::move(object), .managers = WriteManagers(std::move(entries))};
}

Value TrackUpdate(const FieldWriter& writer, const Value& live, const Value& requested, const Value& sent) {
  const Value& held = live["metadata"]["managedFields"];
  const Told told = writer.subresource.empty() ? WhatIsTold(sent) : Told::kNothing;
  const bool nobody = told == Told::kNobody || (told == Told::kNothing && held.empty());
  if (nobody && !live.is_null()) return {};
  const FieldChanges changes = Changes(writer, live, requested);
  if (told == Told::kNothing && changes.written.is_null() && changes.removed.is_null()) return held;
  ManagerEntries entries = nobody ? ManagerEntries() : PresentManagers(writer, told == Told::kManagers ? sent : held);
  VersionedChanges versioned(writer, changes);
  // As upstream's UpdateNoErrors: a conversion that fails here does not fail the write.
  if (!versioned.Compare(entries, live, requested).ok()) return held;
  for (ManagerEntry& entry : entries) GiveUp(entry, versioned);
  if (!changes.written.is_null()) {
    ManagerEntry& own = Own(entries, writer, kUpdateOperation);
    own.fields = Union(own.fields, changes.written);
    // Upstream loses the time of who scales.
    own.time = writer.subresource == "scale" ? "" : FormatRfc3339(writer.now);
    CapUpdaters(entries);
  }
  return WriteManagers(std::move(entries));
}

}  // namespace kp::apiserver
