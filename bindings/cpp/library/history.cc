// The operations of a test's clients, and their verdict.
#include <algorithm>
#include <map>
#include <ostream>

#include "bindings/cpp/library/cluster_state.h"
#include "properties/checkers/checker.h"
#include "properties/history/recording.h"
#include "reports/history_claim.h"
#include "reports/verdict.h"

namespace kubeproof {

using kp::history::Event;
using kp::history::EventType;

struct History::State {
  // Returns the invocation, and forgets it.
  Event TakeInvocation(int client) {
    auto invocation = in_progress.extract(client);
    if (invocation.empty()) throw Error("client " + std::to_string(client) + " has no operation in progress");
    last_completion = ++cluster->steps;
    return std::move(invocation.mapped());
  }

  void Record(EventType type, Event event, const std::string& error = "") {
    event.type = type;
    event.error = error;
    event.time = Duration(cluster->cluster->env().Now() - cluster->start).count();
    // Whoever reads the history as a file takes events of the same time for concurrent.
    if (!recording.events.empty()) event.time = std::max(event.time, recording.events.back().time + 1);
    recording.events.push_back(std::move(event));
  }

  std::shared_ptr<Cluster::State> cluster;
  kp::history::Recording recording = {};
  std::map<int, Event> in_progress = {};
  uint64_t last_completion = 0;  // as Cluster::State::steps counts
};

History::History(const Cluster& cluster) : state_(std::make_unique<State>(State{cluster.state_})) {}
History::~History() = default;

void History::Invoke(int client, const std::string& function, const Value& argument, const Value& key) {
  if (client < 0) throw Error("clients are numbered from 0, but got " + std::to_string(client));
  const Event event{
      .process = client, .function = function, .key = ValueAccess::Unwrap(key), .value = ValueAccess::Unwrap(argument)};
  if (!state_->in_progress.emplace(client, event).second) {
    throw Error("client " + std::to_string(client) + " already has an operation in progress");
  }
  state_->Record(EventType::kInvoke, event);
}

void History::Ok(int client) { state_->Record(EventType::kOk, state_->TakeInvocation(client)); }

void History::Ok(int client, const Value& result) {
  Event event = state_->TakeInvocation(client);
  event.value = ValueAccess::Unwrap(result);
  state_->Record(EventType::kOk, std::move(event));
}

void History::Fail(int client, const std::string& why) {
  state_->Record(EventType::kFail, state_->TakeInvocation(client), why);
}

void History::Unknown(int client, const std::string& why) {
  state_->Record(EventType::kInfo, state_->TakeInvocation(client), why);
}

Verdict History::Check(const std::string& checker) const {
  const kp::checkers::Verdict checked = Must(Must(kp::checkers::FindChecker(checker))->Check(state_->recording.events));
  kp::reports::Claim claim = kp::reports::HistoryClaim(state_->recording, checked);
  for (const InjectedFault& fault : state_->cluster->faults) {
    RequireEffect(fault, claim);
    if (fault.began > state_->last_completion)
      claim.Doubt("no operation ended after the fault " + fault.name + " began");
    if (fault.held->fault().Effect().hit_only_probes)
      claim.Doubt("the fault " + fault.name + " hit only the kubelet's probes");
  }
  const kp::reports::Verdict decided = kp::reports::Decide(claim);
  Verdict verdict;
  verdict.passed_ = decided.passed();
  verdict.failed_ = decided.failed();
  verdict.line_ = decided.Line();
  if (decided.failed()) verdict.explanation_ = "\n" + checked.explanation;
  return verdict;
}

std::string History::ToJsonLines() const {
  return kp::history::WriteHistory(state_->recording.events, Must(kp::history::ParseFormat("jsonl")));
}

std::ostream& operator<<(std::ostream& stream, const Verdict& verdict) {
  return stream << verdict.line_ << verdict.explanation_;
}

}  // namespace kubeproof
