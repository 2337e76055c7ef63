#include "conformance/guest/foreign_writers.h"

#include <algorithm>
#include <set>
#include <vector>

#include "conformance/guest/direct_call.h"
#include "conformance/guest/foreign_mutations.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;

constexpr Duration kReaction = 3s;
constexpr size_t kMostKinds = 4;
// Behaviours that follow the versions, generations or managers of their objects, which one more write changes. So do
// all those of watches.
constexpr std::string_view kOfVersions[] = {"api/apply/custom-objects-again-change-nothing",
                                            "api/apply/empty-maps-again-change-nothing",
                                            "api/apply/the-same-again-changes-nothing",
                                            "api/custom/subresources-write-and-own-only-their-fields",
                                            "api/delete/waits-for-all-finalizers-and-the-grace-period",
                                            "api/object/no-op-update-keeps-the-version",
                                            "api/streams/watch-by-websocket-goes-on-from-a-version",
                                            "api/streams/watch-by-websocket-tells-the-same",
                                            "api/write/strict-validation-is-for-changes-too",
                                            "apps/deployment/an-annotation-makes-a-new-generation",
                                            "services/slices/a-label-makes-a-new-generation"};

struct Probe {
  client::Resource resource;
  Value made;
};

bool Has(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

// A refusal begins with the reason of its Status. The conflicts of server-side apply are between managers.
bool EndsWithConflict(const std::vector<Write>& writes) {
  return !writes.empty() && !writes.back().is_apply && writes.back().refusal.starts_with("Conflict");
}

bool HasMetadata(const Value& value) {
  return value.Has("metadata") || value.Has("resourceVersion") || std::ranges::any_of(value.items(), HasMetadata);
}

std::set<std::string> KeysOf(const Value& object, const char* field) {
  const Value& keys = object["metadata"][field];
  std::set<std::string> names;
  for (const api::Member& member : keys.members()) names.emplace(member.key.text());
  for (const Value& item : keys.items()) names.insert(item.str());
  return names;
}

// "" if the field has gained nothing but what Kubernetes adds.
std::string AddedKey(const Value& before, const Value& now, const char* field) {
  const std::set<std::string> known = KeysOf(before, field);
  for (const std::string& key : KeysOf(now, field)) {
    if (!known.contains(key) && !IsKeyOfKubernetes(key)) return key;
  }
  return "";
}

// One object of each kind that the test has created. Tests of the API also apply ConfigMaps, which leaves no record.
std::vector<Probe> CreateProbes(Context& t) {
  std::vector<Creation> models = t.creations();
  std::erase_if(models, [](const Creation& each) { return !each.resource.namespaced || each.dry_run; });
  if (t.id().starts_with("api/")) models.push_back({client::kConfigMaps, Value::EmptyObject(), {}, ""});
  std::vector<Probe> probes;
  if (t.id().starts_with("namespaces/")) {
    const Value empty = Obj({{"metadata", Obj({{"name", t.UniqueName("kp")}})}});
    probes.push_back({client::kNamespaces, t.MustCreate(client::kNamespaces, empty)});
  }
  for (const Creation& model : models) {
    if (probes.size() == kMostKinds || std::ranges::count(probes, model.resource, &Probe::resource) > 0) continue;
    const Value metadata =
        Obj({{"name", "probe-" + t.random().NameSuffix(5)}, {"labels", model.sent["metadata"]["labels"]}});
    try {
      const Context::ApiResult made = t.Create(model.resource, model.sent.With("metadata", metadata));
      if (made.ok()) probes.push_back({model.resource, *made});
    } catch (const TestEnd&) {
      continue;  // a policy has rejected it, and the other kinds may still show the controller
    }
  }
  return probes;
}

// The CronJob controller forgets a new Job if its update of the status meets a conflict. That is the known deviation
// batch/cronjob/records-a-job-that-already-exists.
bool HasForgottenJob(Context& t) {
  if (!t.id().starts_with("batch/cronjob/") || t.id().ends_with("/records-a-job-that-already-exists")) return false;
  const Value events = ReadDirectly(t.cluster(), client::PathOf({client::kEvents, t.ns(), "", ""}));
  return std::ranges::any_of(events["items"].items(),
                             [](const Value& event) { return event["reason"] == Value("UnexpectedJob"); });
}

}  // namespace

std::span<const std::string_view> BehavioursThatFollowVersions() { return kOfVersions; }

bool MayBeOfForeignWrite(std::string_view id, const TestEnd& failure, const std::vector<Write>& writes) {
  return Has(id, "/watch/") || std::ranges::count(kOfVersions, id) > 0 || EndsWithConflict(writes) ||
         HasMetadata(failure.actual);
}

bool MayBeOfForeignFinalizer(const TestEnd& failure, const std::vector<Write>& writes, const std::string& plural,
                             const std::string& finalizer) {
  const auto was_delayed = [&](const Write& write) {
    const bool is_raw = write.ref.resource.plural.empty();  // its answer is not recorded
    return write.method == "DELETE" && write.refusal.empty() && (is_raw || !write.is_gone) &&
           Has(write.target, "/" + plural) && (plural != "namespaces" || is_raw || write.ref.resource.plural == plural);
  };
  return std::ranges::any_of(writes, was_delayed) || std::ranges::count(failure.actual.items(), Value(finalizer)) > 0;
}

std::string ForeignWriterAgainst(Context& t, const TestEnd& failure) {
  const bool is_timeout = failure.IsTimeout();
  const std::vector<Write> writes = t.writes();  // without those of the probes
  const bool may_be_write = is_timeout ? HasForgottenJob(t) : MayBeOfForeignWrite(t.id(), failure, writes);
  const bool has_deleted = std::ranges::count(writes, "DELETE", &Write::method) > 0;
  if (!may_be_write && (is_timeout || !(has_deleted || failure.actual.is_array() || failure.actual.is_object())))
    return "";
  const std::vector<Probe> probes = CreateProbes(t);
  const Time end = t.cluster().env().Now() + kReaction;
  while (!probes.empty() && t.cluster().env().Now() < end) {
    t.Sleep(250ms);
    for (const auto& [resource, made] : probes) {
      const std::string name = made["metadata"]["name"].str();
      const Value now =
          ReadDirectly(t.cluster(), client::PathOf({resource, made["metadata"]["namespace"].str(), name, ""}));
      for (const char* field : {"finalizers", "labels", "annotations"}) {
        const std::string key = AddedKey(made, now, field);
        const bool is_finalizer = std::string_view(field) == "finalizers";
        const bool explains =
            may_be_write ||
            (is_finalizer ? MayBeOfForeignFinalizer(failure, writes, resource.plural, key) : failure.actual.Has(key));
        if (!key.empty() && explains) {
          return "a controller of the cluster changes new " + resource.plural + ": it adds " + key + " to their " +
                 field;
        }
      }
    }
  }
  return "";
}

}  // namespace kp::conformance
