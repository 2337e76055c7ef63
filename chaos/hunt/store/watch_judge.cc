#include "chaos/hunt/store/watch_judge.h"

#include <map>

#include "chaos/hunt/store/load.h"
#include "properties/checkers/store/words.h"

namespace kp::chaos {
namespace {

using checkers::store::WatchChecker;
using checkers::store::WatchEvent;
using checkers::store::WatchViolation;
using history::Operation;

api::Value ToValue(const WatchEvent& event) {
  return api::Obj({{"revision", event.revision}, {"key", event.key}, {"type", event.is_delete ? "delete" : "put"}});
}

WatchChecker Follow(const Operation& watch) {
  WatchChecker checker(watch.input["revision"].AsInt());
  for (const api::Value& response : watch.output["responses"].items()) {
    if (response["created"].AsBool()) checker.TakeCreation(response["revision"].AsInt());
    if (response["progress"].AsBool()) checker.TakeNotice(response["revision"].AsInt());
    checker.TakeResponse(EventsOfResponse(response));
  }
  return checker;
}

// Adds the change, if any, that a put or a deletion of one key has made.
void AddWrite(std::string_view function, const api::Value& request, const api::Value& response, int64_t revision,
              std::set<WatchEvent>& known) {
  const bool has_deleted = function == "delete" && request["end"].empty() && response["deleted"].AsInt() > 0;
  if (function == "put" || has_deleted) known.insert({revision, request["key"].str(), has_deleted});
}

// The log keeps one change for each key and revision. Writers and watchers may disagree about its type, so the result
// also has the version of each of them.
std::set<WatchEvent> KnownChanges(const std::vector<Operation>& operations) {
  std::set<WatchEvent> known;
  const checkers::store::Log log = checkers::store::ReadLog(operations);
  for (const auto& [key, changes] : log.keys()) {
    for (const auto& [revision, change] : changes) known.insert({revision, key, change.deleted});
  }
  for (const Operation& operation : operations) {
    if (operation.outcome != history::EventType::kOk) continue;
    const api::Value& responses = operation.output["responses"];
    const int64_t revision = operation.output["revision"].AsInt();
    if (operation.function == "watch") {
      for (const api::Value& response : responses.items()) {
        for (const WatchEvent& event : EventsOfResponse(response)) known.insert(event);
      }
    } else if (operation.function == "txn") {
      const api::Value& steps = operation.input[operation.output["succeeded"].AsBool() ? "then" : "else"];
      for (size_t i = 0; i < steps.size(); ++i) {
        for (const api::Member& step : steps[i].members()) {
          AddWrite(step.key.text(), step.value, responses[i][step.key.text()], revision, known);
        }
      }
    } else {
      AddWrite(operation.function, operation.input, operation.output, revision, known);
    }
  }
  return known;
}

// Gives a violation its kind, and the known bug that looks like it. `what` is only an addition to its text.
Anomaly Classify(const WatchViolation& violation, const std::set<int64_t>& compactions, bool is_beside_odd_watch) {
  using enum WatchViolation::Kind;
  switch (violation.kind) {
    case kBeforeStart: return {.kind = "event-before-start", .record = "etcd-io/etcd#20221"};
    case kRepeated: return {.kind = "event-repeated", .record = "etcd-io/etcd#15271"};
    case kOutOfOrder: return {.kind = "event-out-of-order", .record = "etcd-io/etcd#15271"};
    case kAfterNotice:
    case kMissingLast: return {.kind = "event-after-notice", .record = "etcd-io/etcd#15220"};
    case kSplit: return {.kind = "revision-split"};
    case kStaleNotice:
    case kNeverHappened:
    case kMissingFirst:
    case kMissing: break;
  }
  if (violation.event.is_delete && compactions.contains(violation.event.revision)) {
    return {"deletion-lost-at-compaction", "; the history was compacted at the missing revision", "etcd-io/etcd#18089"};
  }
  if (!is_beside_odd_watch) return {.kind = "event-lost"};
  return {"event-lost-beside-odd-watch", ", while another client watched from revision -1 on that member",
          "etcd-io/etcd#20693"};
}

}  // namespace

std::vector<Anomaly> JudgeWatches(const std::vector<Operation>& operations, int clients, int members) {
  const std::set<WatchEvent> known = KnownChanges(operations);
  std::set<int64_t> compactions;  // one that failed may have taken effect
  std::set<int64_t> odd_members;
  for (const Operation& operation : operations) {
    const int64_t revision = operation.input["revision"].AsInt();
    if (operation.function == "compact") compactions.insert(revision);
    if (operation.function == "watch" && revision < 0) odd_members.insert(operation.process % clients % members);
  }
  std::map<std::string, Anomaly> by_kind;
  for (const Operation& operation : operations) {
    // No server has to accept a negative start.
    if (operation.function != "watch" || operation.input["revision"].AsInt() < 0) continue;
    const int64_t member = operation.process % clients % members;
    WatchChecker watch = Follow(operation);
    watch.CheckComplete(known);
    for (const WatchViolation& violation : watch.violations()) {
      // A hunt looks for events that a client misses or gets twice, and a late notification causes neither.
      if (violation.kind == WatchViolation::Kind::kStaleNotice) continue;
      Anomaly anomaly = Classify(violation, compactions, odd_members.contains(member));
      anomaly.what = "a watch from revision " + std::to_string(watch.complete_from()) + " at member " +
                     std::to_string(member) + " " + violation.text + anomaly.what;
      anomaly.core = api::Obj({{"member", member},
                               {"start", watch.complete_from()},
                               {"last", violation.last ? ToValue(*violation.last) : api::Value()},
                               {"noticed", violation.noticed},
                               {"event", ToValue(violation.event)}});
      by_kind.try_emplace(anomaly.kind, anomaly);
    }
  }
  std::vector<Anomaly> anomalies;
  anomalies.reserve(by_kind.size());
  for (const auto& [kind, anomaly] : by_kind) anomalies.push_back(anomaly);
  return anomalies;
}

}  // namespace kp::chaos
