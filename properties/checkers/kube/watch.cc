// "kube-watch": who lists and then watches misses nothing. Each list is the state of its version, also in pages, and so
// are the initial events of a watch. Each watch has every change of the selected objects after the version that it
// began with, once and in order. After 410 Gone, a client lists before it watches again.
//
// The history need not show all changes. That an object did not change is concluded only from a watch without a
// selector.
//
// details: {lists, watches, events, broken: {NAME: {count, examples}}, witness}
#include <algorithm>
#include <map>
#include <optional>

#include "properties/checkers/kube/kinds.h"
#include "properties/checkers/kube/objections.h"
#include "properties/checkers/kube/words.h"

namespace kp::checkers {

namespace kube {
namespace {

using api::Value;
using Core = std::vector<const Operation*>;

constexpr const char* kOfWatches = "efficient-detection-of-changes";
constexpr Promise kSnapshot = {
    "list", "A list, like the initial events of a watch, has exactly the selected objects as of its resourceVersion.",
    "resourceversion-in-metadata"};
constexpr Promise kPages = {
    "pages",
    "All pages of a list have one resourceVersion, repeat no object, and respect the limit. The "
    "last page has no remainingItemCount, and neither has a list with a selector.",
    "retrieving-large-results-sets-in-chunks"};
constexpr Promise kComplete = {"complete", "A watch delivers every change up to its last event or bookmark.",
                               kOfWatches};
constexpr Promise kOrder = {"order", "A watch delivers only the changes after its resourceVersion, in their order.",
                            kOfWatches};
constexpr Promise kUnique = {"unique", "A watch delivers each change once.", kOfWatches};
constexpr Promise kType = {"type", "An event says whether its object has entered the selection, changed, or left it.",
                           kOfWatches};
constexpr Promise kInitialEnd = {"initial-end", "A bookmark marks the end of the initial events of a streaming list.",
                                 "streaming-lists"};
constexpr Promise kRelist = {"relist", "After 410 Gone, a client lists before it watches again.", kOfWatches};

// A watch after its initial events, if it has any.
struct Stream {
  const Operation* watch;
  std::optional<int64_t> start;  // nothing if the initial events may be incomplete
  int64_t last = 0;
  std::vector<Value> state = {};  // the objects of the initial events
  std::vector<Value> events = {};
};

// An event other than ADDED shows that the initial events are over. Creations since their snapshot count among them.
Stream StreamOf(const Operation& watch) {
  Stream stream{&watch, NumberOf(watch.input["resourceVersion"])};
  const bool has_state = BeginsWithState(watch.input);
  if (has_state || *stream.start == 0) stream.start.reset();
  for (const Value& event : watch.output["events"].items()) {
    const std::string_view type = event["type"].AsString();
    if (type == "ERROR") continue;
    if (!stream.start && has_state && type == "ADDED") {
      stream.state.push_back(event["object"]);
      continue;
    }
    const int64_t version = VersionOf(event["object"]);
    if (!stream.start) stream.start = type == "BOOKMARK" ? version : version - 1;
    stream.last = std::max(stream.last, version);
    stream.events.push_back(event);
  }
  return stream;
}

class Watches {
 public:
  explicit Watches(const std::vector<Operation>& operations)
      : operations_(operations), log_(ReadLog(operations)), objections_(operations) {}

  Verdict Take() {
    for (const Operation& operation : operations_) {
      const bool is_ok = operation.outcome == history::EventType::kOk;
      if (operation.function == "watch" && is_ok) streams_.push_back(StreamOf(operation));
      CheckRelist(operation);
    }
    // Those without a selector come first, because the other checks rely on them.
    std::ranges::stable_partition(streams_, [](const Stream& stream) { return !HasSelector(stream.watch->input); });
    for (const Stream& stream : streams_) CheckWatch(stream);
    for (const Operation& operation : operations_) {
      if (operation.function == "list" && operation.outcome == history::EventType::kOk) CheckList(operation);
    }
    Verdict verdict{events_ > 0 ? Valid::kTrue : Valid::kUnknown};
    verdict.Observed(events_, "watch events were checked", "no watch received an event");
    verdict.details = api::Obj({{"lists", lists_}, {"watches", streams_.size()}, {"events", events_}});
    verdict.explanation = std::to_string(lists_) + " lists, " + std::to_string(streams_.size()) + " watches, " +
                          std::to_string(events_) + " events\n";
    return objections_.AddTo(std::move(verdict), log_.contradictions());
  }

 private:
  void Broken(const Promise& promise, const Operation& operation, const std::string& key, int64_t version,
              const std::string& why, Core others = {}) {
    others.push_back(&operation);
    objections_.Add(promise,
                    Who(operation) + "'s " + operation.function + " of " + operation.key.str() + " (event " +
                        std::to_string(operation.call) + "): " + key + " at version " + std::to_string(version) + " " +
                        why,
                    others);
  }

  const Operation* Source(const Change& change) const { return objections_.Source(change.event); }

  template <typename Visit>
  void ForEachKey(const Operation& operation, const Visit& visit) const {
    const store::KeyRange range = store::Prefix(operation.key.str() + "/");
    for (auto key = log_.keys().lower_bound(range.start); key != log_.keys().end() && range.Has(key->first); ++key) {
      visit(key->first, key->second);
    }
  }

  // The operations which show that the change is still its object's last one at version `at`; none if that is unknown.
  Core ProofThatItLasts(const Value& collection, const Change& change, int64_t at) const {
    Core proof = {Source(change)};
    for (int64_t reached = change.revision; reached < at;) {
      const auto next = std::ranges::find_if(streams_, [&](const Stream& stream) {
        return stream.start && *stream.start <= reached && reached < stream.last && stream.watch->key == collection &&
               !HasSelector(stream.watch->input);
      });
      if (next == streams_.end()) return {};
      proof.push_back(next->watch);
      reached = next->last;
    }
    return proof;
  }

  struct Membership {
    bool is_selected = false;
    Core proof = {};  // empty if it is unknown
  };

  Membership MembershipAt(const Operation& operation, const std::string& key, int64_t at) const {
    const Change* change = log_.At(key, at);
    if (!change) return {};
    return {!change->deleted && Selects(operation.input, change->value), ProofThatItLasts(operation.key, *change, at)};
  }

  template <typename Items>
  void CheckSnapshot(const Operation& operation, const Items& items, int64_t at) {
    const std::string version = "version " + std::to_string(at);
    std::set<std::string> found;
    for (const Value& item : items) {
      const std::string key = KeyOf(operation.key.str(), item);
      const auto broken = [&](const std::string& why, Core others = {}) {
        Broken(kSnapshot, operation, key, VersionOf(item), why, std::move(others));
      };
      if (!found.insert(key).second) broken("occurs twice");
      if (!Selects(operation.input, item)) broken("does not match the selector");
      const Change* truth = log_.At(key, at);
      if (VersionOf(item) > at || !truth) {
        broken("is newer than the snapshot, which has " + version);
      } else if (truth->revision != VersionOf(item) || truth->deleted) {
        broken("is in the snapshot of " + version + ", but was " + (truth->deleted ? "deleted" : "replaced") +
                   " at version " + std::to_string(truth->revision),
               {Source(*truth)});
      }
    }
    ForEachKey(operation, [&](const std::string& key, const auto&) {
      if (found.contains(key)) return;
      Membership member = MembershipAt(operation, key, at);
      if (!member.is_selected) return;
      const Change* truth = log_.At(key, at);
      const Change* next = log_.After(key, at);
      // It was there before and is there, or is deleted, later: the same object, so it was there in between.
      const api::Path uid = {"metadata", "uid"};
      if (next && next->value.At(uid) == truth->value.At(uid) && operation.input["labels"].empty())
        member.proof = {Source(*truth), Source(*next)};
      if (member.proof.empty()) return;
      Broken(kSnapshot, operation, key, truth->revision, "is missing from the snapshot of " + version, member.proof);
    });
  }

  void CheckList(const Operation& list) {
    ++lists_;
    const int64_t at = NumberOf(list.output["resourceVersion"]);
    const auto broken = [&](const std::string& why) { Broken(kPages, list, "the list", at, why); };
    for (const Value& page : list.output["pages"].items()) {
      const bool continues = page["continue"].AsBool();
      if (NumberOf(page["resourceVersion"]) != at) broken("has a page of version " + page["resourceVersion"].str());
      // A server may ignore the limit, and return everything at once.
      const bool ignores_limit = !continues && list.output["pages"].size() == 1;
      if (!ignores_limit && page["items"].AsInt() > list.input["limit"].AsInt(INT64_MAX))
        broken("has a page of " + std::to_string(page["items"].AsInt()) + " items, which is above the limit");
      if (!page["remainingItemCount"].is_null() && (!continues || HasSelector(list.input)))
        broken("has a remainingItemCount on its last page, or in spite of a selector");
    }
    CheckSnapshot(list, list.output["items"].items(), at);
  }

  void CheckRelist(const Operation& operation) {
    const std::pair client(operation.process, operation.key.str());
    if (operation.function == "list" && operation.outcome == history::EventType::kOk) expired_.erase(client);
    if (operation.function != "watch") return;
    if (expired_.contains(client)) {
      Broken(kRelist, operation, client.second, NumberOf(operation.input["resourceVersion"]),
             "is watched again after 410 Gone, without a list", {expired_.at(client)});
    }
    if (operation.output["expired"].AsBool()) expired_[client] = &operation;
  }

  void CheckWatch(const Stream& stream) {
    const Operation& watch = *stream.watch;
    events_ += stream.state.size();
    std::set<std::pair<int64_t, std::string>> seen;
    for (const Value& object : stream.state) {
      const std::string key = KeyOf(watch.key.str(), object);
      if (!seen.emplace(VersionOf(object), key).second)
        Broken(kUnique, watch, key, VersionOf(object), "was delivered twice");
    }
    if (!stream.start) return;
    const bool wants_end = watch.input["sendInitialEvents"].AsBool() && watch.input["allowWatchBookmarks"].AsBool();
    if (wants_end && !EndsInitialEvents(stream.events.front()))
      Broken(kInitialEnd, watch, "the state", *stream.start, "is not followed by the bookmark that marks its end");
    if (BeginsWithState(watch.input)) CheckSnapshot(watch, stream.state, *stream.start);
    int64_t last = *stream.start;
    int64_t promised = last;  // by the start or by a bookmark
    for (const Value& event : stream.events) {
      const int64_t version = VersionOf(event["object"]);
      const bool is_bookmark = event["type"] == Value("BOOKMARK");
      const std::string key = is_bookmark ? "a bookmark" : KeyOf(watch.key.str(), event["object"]);
      events_ += !is_bookmark;
      if (!is_bookmark && !seen.emplace(version, key).second) {
        Broken(kUnique, watch, key, version, "was delivered twice");
      } else if (version < last || (!is_bookmark && version == promised)) {
        Broken(kOrder, watch, key, version, "was delivered after the watch had reached " + std::to_string(last));
      }
      last = std::max(last, version);
      if (is_bookmark) promised = last;
    }
    CheckGaps(stream, seen);
    for (const Value& event : stream.events) {
      if (event["type"] != Value("BOOKMARK")) CheckType(watch, event["type"].str(), event["object"]);
    }
  }

  void CheckGaps(const Stream& stream, const std::set<std::pair<int64_t, std::string>>& seen) {
    const Operation& watch = *stream.watch;
    ForEachKey(watch, [&](const std::string& key, const std::map<int64_t, Change>& changes) {
      for (auto at = changes.upper_bound(*stream.start); at != changes.end() && at->first <= stream.last; ++at) {
        const auto& [version, change] = *at;
        if (seen.contains({version, key})) continue;
        Core proof;
        if (!HasSelector(watch.input) || (!change.deleted && Selects(watch.input, change.value))) {
          proof = {Source(change)};
        } else if (const Membership before = MembershipAt(watch, key, version - 1); before.is_selected) {
          proof = before.proof;
        }
        if (proof.empty()) continue;
        proof.push_back(Source(change));
        Broken(kComplete, watch, key, version, "was never delivered", proof);
      }
    });
  }

  void CheckType(const Operation& watch, const std::string& type, const Value& object) {
    const std::string key = KeyOf(watch.key.str(), object);
    const int64_t version = VersionOf(object);
    const auto broken = [&](const char* why, Core proof) {
      Broken(kType, watch, key, version, "was delivered as " + type + ", although " + why, std::move(proof));
    };
    if (type != "DELETED" && !Selects(watch.input, object)) broken("it does not match the selector", {});
    const Change* after = log_.At(key, version);
    const bool stays = after && after->revision == version && !after->deleted && Selects(watch.input, after->value);
    if (type == "DELETED" && stays) broken("it still exists and matches", {Source(*after)});
    const Membership before = MembershipAt(watch, key, version - 1);
    if (before.proof.empty() || before.is_selected != (type == "ADDED")) return;
    broken(before.is_selected ? "it was already selected" : "it was not selected before", before.proof);
  }

  const std::vector<Operation>& operations_;
  Log log_;
  Objections objections_;
  std::vector<Stream> streams_;
  std::map<std::pair<int64_t, std::string>, const Operation*> expired_;  // by process and collection
  size_t lists_ = 0, events_ = 0;
};

}  // namespace
}  // namespace kube

Made MakeKubeWatch(std::string_view argument) {
  if (Status status = CheckArgument("kube-watch", argument, {}); !status.ok()) return status;
  return FromFunction([](const std::vector<Event>& events) -> Result<Verdict> {
    Result<std::vector<Operation>> operations = history::Pair(events);
    if (!operations.ok()) return operations.status();
    return kube::Watches(*operations).Take();
  });
}

}  // namespace kp::checkers
