#include "conformance/guest/run_census.h"

#include <algorithm>
#include <utility>

#include "conformance/context.h"
#include "conformance/guest/direct_call.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using api::Value;

constexpr Duration kNamespaceCountPeriod = 500ms;
constexpr Duration kPodCountPeriod = 3s;

}  // namespace

RunCensus::RunCensus(fixtures::Cluster& cluster, std::string mark)
    : cluster_(cluster),
      mark_(std::move(mark)),
      last_progress_(cluster.env().Now()),
      namespace_timer_(cluster.env()),
      pod_timer_(cluster.env()) {
  ListNamespaces();
  ListPods();
}

void RunCensus::ExpectDeletion() {
  ++deletions_;
  if (!namespace_timer_.pending()) return;  // a list is in flight
  namespace_timer_.Stop();
  ListNamespaces();
}

int RunCensus::pods() const {
  int sum = 0;
  for (const auto& [ns, count] : pods_) sum += count;
  return sum;
}

void RunCensus::ListNamespaces() {
  const std::string target = "/api/v1/namespaces?labelSelector=" + PercentEncode(std::string(kRunLabel) + "=" + mark_);
  const auto on_listed = [this, deletions = deletions_](const api::ApiResult<Value>& list) {
    if (list.ok() || list.error().code() == 403) {
      listed_deletions_ = deletions;
      OnNamespaces(list.ok() ? *list : Value());
    }
    namespace_timer_.Start(kNamespaceCountPeriod, [this] { ListNamespaces(); });
  };
  StartCall(cluster_.client(), {.target = target, .metadata_only = true}, alive_.Wrap(on_listed));
}

void RunCensus::OnNamespaces(const Value& list) {
  const Time now = cluster_.env().Now();
  std::map<std::string, Time> terminating;
  std::map<std::string, int> pods;
  for (const Value& item : list["items"].items()) {
    const std::string name = item["metadata"]["name"].str();
    pods[name] = pods_[name];
    if (!item["metadata"]["deletionTimestamp"].is_null()) terminating[name] = now;
  }
  if (terminating_.empty()) last_progress_ = now;
  for (const auto& [name, since] : terminating_) {
    if (terminating.contains(name)) {
      terminating[name] = since;
      continue;
    }
    deletion_times_.push_back({Reaction::kNamespaceDeletion, since, now});
    last_progress_ = now;
  }
  terminating_ = std::move(terminating);
  pods_ = std::move(pods);
  most_terminating_ = std::max(most_terminating_, static_cast<int>(terminating_.size()));
}

// One namespace at a time and from the watch cache, because a list of all pods of a large cluster is expensive.
void RunCensus::ListPods() {
  pod_timer_.Start(kPodCountPeriod, [this] { ListPods(); });
  if (pod_lists_in_flight_ > 0) return;
  const Time previous = std::exchange(pods_listed_, cluster_.env().Now());
  for (const auto& entry : pods_) {
    // No pod can be created or bound in a terminating namespace, so one that was empty since then stays empty.
    const auto terminating = terminating_.find(entry.first);
    if (entry.second == 0 && terminating != terminating_.end() && terminating->second < previous) continue;
    const auto on_listed = [this, ns = entry.first](const api::ApiResult<Value>& list) {
      if (list.ok() && pods_.contains(ns)) pods_[ns] = static_cast<int>((*list)["items"].size());
      if (--pod_lists_in_flight_ == 0) most_pods_ = std::max(most_pods_, pods());
    };
    const std::string target = "/api/v1/namespaces/" + entry.first + "/pods?resourceVersion=0&fieldSelector=" +
                               PercentEncode("spec.nodeName!=,status.phase!=Succeeded,status.phase!=Failed");
    ++pod_lists_in_flight_;
    StartCall(cluster_.client(), {.target = target, .metadata_only = true}, alive_.Wrap(on_listed));
  }
}

}  // namespace kp::conformance
