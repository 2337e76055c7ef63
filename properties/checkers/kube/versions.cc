// "kube-versions": a write returns the resourceVersion at which it was stored, which is above all that were seen before
// it began. A get, a list or a streaming list is as new as its options demand. Versions are compared only within one
// resource.
//
// details: {writes, reads, broken: {NAME: {count, examples}}, witness}
#include <algorithm>
#include <map>

#include "properties/checkers/kube/kinds.h"
#include "properties/checkers/kube/objections.h"
#include "properties/checkers/kube/words.h"

namespace kp::checkers {

namespace kube {
namespace {

using api::Value;

constexpr const char* kOfReads = "semantics-for-get-and-list";
constexpr Promise kOwnVersion = {"write", "The resourceVersion of an object is the one at which it was last modified.",
                                 "resourceversion-in-metadata"};
constexpr Promise kGrowing = {"growing", "The resourceVersions of one resource type only increase.",
                              "resource-versions"};
constexpr Promise kMostRecent = {"most-recent", "A read without a resourceVersion returns the most recent data.",
                                 kOfReads};
constexpr Promise kNotOlderThan = {"not-older-than",
                                   "A read with a resourceVersion returns data that is at least as new.", kOfReads};
constexpr Promise kExact = {"exact", "A list of an exact resourceVersion has that version, or fails.", kOfReads};

struct Sighting {
  int64_t version = 0;
  const Operation* by = nullptr;
  std::string uid = {};  // "" for a deletion, and for a collection
};

bool IsWrite(const Operation& operation) {
  return operation.function == "create" || operation.function == "update" || operation.function == "patch";
}

std::string Named(const Operation& operation) {
  return Who(operation) + "'s " + operation.function + " of " + operation.key.str();
}

// Calls `visit` with each object of the operation's output, and with the type of its event if it has one.
template <typename Visit>
void ForEachObject(const Operation& operation, const Visit& visit) {
  for (const Value& item : operation.output["items"].items()) visit(item, "");
  for (const Value& event : operation.output["events"].items()) {
    const std::string_view type = event["type"].AsString();
    if (type != "BOOKMARK" && type != "ERROR") visit(event["object"], type);
  }
  if (operation.function != "delete" && VersionOf(operation.output) > 0) visit(operation.output, "");
}

class Versions {
 public:
  explicit Versions(const std::vector<Operation>& operations) : log_(ReadLog(operations)), objections_(operations) {
    for (const Operation& operation : operations) {
      if (operation.outcome != history::EventType::kOk) continue;
      by_call_.push_back(&operation);
      Index(operation);
    }
  }

  Verdict Take() {
    for (const Operation* operation : by_call_) {
      if (operation->function == "create") CheckCreation(*operation);
    }
    std::vector<const Operation*> by_completion = by_call_;
    std::ranges::stable_sort(by_completion, {}, &Operation::completion);
    auto ended = by_completion.begin();
    for (const Operation* operation : by_call_) {
      for (; ended != by_completion.end() && (*ended)->completion < operation->call; ++ended) Learn(**ended);
      if (IsWrite(*operation)) CheckGrowth(*operation);
      if (operation->function == "get") CheckGet(*operation);
      if (operation->function == "list") CheckCollection(*operation, NumberOf(operation->output["resourceVersion"]));
      if (!operation->input["sendInitialEvents"].AsBool()) continue;
      for (const Value& event : operation->output["events"].items()) {
        if (EndsInitialEvents(event)) CheckCollection(*operation, VersionOf(event["object"]));
      }
    }
    Verdict verdict{Valid::kTrue, api::Obj({{"writes", writes_}, {"reads", reads_}}),
                    std::to_string(writes_) + " writes, " + std::to_string(reads_) + " reads\n"};
    verdict.Observed(writes_ + reads_, "versions were compared", "no two versions could be compared");
    return objections_.AddTo(std::move(verdict), log_.contradictions());
  }

 private:
  void Index(const Operation& operation) {
    const bool adds_only_new = !HasSelector(operation.input) && !BeginsWithState(operation.input);
    ForEachObject(operation, [&](const Value& object, std::string_view type) {
      const Sighting sighting{VersionOf(object), &operation, object["metadata"]["uid"].str()};
      if (sighting.uid.empty()) return;
      const auto oldest = oldest_.try_emplace(sighting.uid, sighting).first;
      if (sighting.version < oldest->second.version) oldest->second = sighting;
      if (type == "ADDED" && adds_only_new) added_.emplace(sighting.uid, sighting);
      const bool is_current = operation.function != "watch" && operation.input["resourceVersion"].empty();
      if (is_current) last_alive_[sighting.uid] = &operation;
    });
  }

  void Learn(const Operation& operation) {
    const auto raise = [](Sighting& known, const Sighting& seen) {
      if (seen.version > known.version) known = seen;
    };
    Sighting& of_resource = newest_of_resource_[std::string(ResourceOf(operation.key.AsString()))];
    raise(of_resource, {NumberOf(operation.output["resourceVersion"]), &operation});
    ForEachObject(operation, [&](const Value& object, std::string_view type) {
      const Sighting seen{VersionOf(object), &operation, type == "DELETED" ? "" : object["metadata"]["uid"].str()};
      raise(of_resource, seen);
      raise(newest_[KeyOf(operation.key.AsString(), object)], seen);
    });
  }

  void CheckCreation(const Operation& create) {
    const int64_t version = VersionOf(create.output);
    const std::string uid = create.output["metadata"]["uid"].str();
    if (uid.empty()) return;
    const Sighting& first = added_.contains(uid) ? added_.at(uid) : oldest_.at(uid);
    writes_ += first.by != &create;
    if (first.version == version) return;
    objections_.Add(kOwnVersion,
                    Named(create) + " returned version " + std::to_string(version) + ", but " + Named(*first.by) +
                        " shows that this object began with version " + std::to_string(first.version),
                    {&create, first.by});
  }

  void CheckGrowth(const Operation& write) {
    const int64_t version = VersionOf(write.output);
    // A write that changes nothing keeps the version.
    const int64_t replaced = VersionOf(write.input);
    const bool has_changed = write.function == "create" || (replaced > 0 && replaced != version);
    const Sighting& before =
        has_changed ? newest_of_resource_[std::string(ResourceOf(write.key.AsString()))] : newest_[write.key.str()];
    if (version == 0 || !before.by) return;
    ++writes_;
    if (version < before.version || (has_changed && version == before.version)) Stale(kGrowing, write, version, before);
  }

  void Stale(const Promise& promise, const Operation& operation, int64_t version, const Sighting& before) {
    objections_.Add(promise,
                    Named(operation) + " returned version " + std::to_string(version) + ", although " +
                        Named(*before.by) + " had returned version " + std::to_string(before.version) +
                        " before it began",
                    {&operation, before.by});
  }

  void CheckGet(const Operation& get) {
    const std::string key = get.key.str();
    const bool wants_newest = get.input["resourceVersion"].empty();
    Sighting least = wants_newest ? newest_[key] : Sighting();
    const int64_t wanted = NumberOf(get.input["resourceVersion"]);
    if (const Change* change = log_.At(key, wanted)) {
      least = {change->revision, objections_.Source(change->event),
               change->deleted ? "" : change->value["metadata"]["uid"].str()};
    }
    if (!least.by) return;
    ++reads_;
    const Promise& promise = wants_newest ? kMostRecent : kNotOlderThan;
    const int64_t version = VersionOf(get.output);
    if (get.output["reason"] == Value("NotFound")) {
      const auto alive = last_alive_.find(least.uid);
      if (alive == last_alive_.end() || alive->second->call < get.completion) return;
      return objections_.Add(promise,
                             Named(get) + " found nothing, although the object of version " +
                                 std::to_string(least.version) + " still existed afterwards",
                             {&get, least.by, alive->second});
    }
    if (version == 0 || version >= least.version) return;
    if (wants_newest) return Stale(promise, get, version, least);
    objections_.Add(promise,
                    Named(get) + " asked for version " + std::to_string(wanted) + " and returned version " +
                        std::to_string(version) + ", which had ended by version " + std::to_string(least.version),
                    {&get, least.by});
  }

  void CheckCollection(const Operation& read, int64_t version) {
    if (read.input["resourceVersion"].empty()) {
      Sighting least;
      const std::string prefix = read.key.str() + "/";
      for (auto at = newest_.lower_bound(prefix); at != newest_.end() && at->first.starts_with(prefix); ++at) {
        if (at->second.version > least.version) least = at->second;
      }
      reads_ += least.by != nullptr;
      if (version < least.version) Stale(kMostRecent, read, version, least);
      return;
    }
    const int64_t wanted = NumberOf(read.input["resourceVersion"]);
    if (wanted == 0) return;
    ++reads_;
    const Value& match = read.input["resourceVersionMatch"];
    const bool is_exact = match == Value("Exact") || (match.empty() && read.input["limit"].AsInt() > 0);
    if (is_exact ? version == wanted : version >= wanted) return;
    objections_.Add(is_exact ? kExact : kNotOlderThan,
                    Named(read) + " asked for version " + std::to_string(wanted) + " and returned version " +
                        std::to_string(version),
                    {&read});
  }

  Log log_;
  Objections objections_;
  std::vector<const Operation*> by_call_;  // those that succeeded
  // By UID, of the whole history.
  std::map<std::string, Sighting> oldest_;
  std::map<std::string, Sighting> added_;
  std::map<std::string, const Operation*> last_alive_;  // the object existed at some time during this operation
  // Of the operations that had ended when the one under examination began.
  std::map<std::string, Sighting> newest_;  // by key
  std::map<std::string, Sighting> newest_of_resource_;
  size_t writes_ = 0, reads_ = 0;
};

}  // namespace
}  // namespace kube

Made MakeKubeVersions(std::string_view argument) {
  if (Status status = CheckArgument("kube-versions", argument, {}); !status.ok()) return status;
  return FromFunction([](const std::vector<Event>& events) -> Result<Verdict> {
    Result<std::vector<Operation>> operations = history::Pair(events);
    if (!operations.ok()) return operations.status();
    return kube::Versions(*operations).Take();
  });
}

}  // namespace kp::checkers
