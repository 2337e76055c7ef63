#include "chaos/experiments/drawn/drawn_faults.h"

#include <algorithm>

#include "chaos/agent/orders.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "fixtures/backends/awaited_call.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::Value;

// Each costs a recovery, so a test that settles often would otherwise never end.
constexpr size_t kMostRounds = 3;
constexpr Duration kLeastOverlap = 1s;
constexpr Duration kOrderDelay = 1s;
constexpr Duration kTimeToBegin = 30s;
// The agent's report may not arrive before the end of a fault that makes the API unavailable.
constexpr Duration kTimeToBeginUnseen = 2s;

bool MayCutOffAgent(const FaultOffer& offer) {
  return offer.target == "apiserver" || offer.target == "etcd" || offer.target == "node";
}

}  // namespace

Result<std::vector<std::string>> OwnOrders(fixtures::Cluster& cluster, const std::string& run) {
  const auto orders = AwaitList(cluster, OrderRef(""), {.label_selector = kOrderLabel});
  if (!orders.ok()) return orders.status();
  std::vector<std::string> names;
  for (const Value& order : orders->items()) {
    if (order["metadata"]["labels"][kOrderLabel].AsString() != run) {
      return Status(Code::kFailedPrecondition,
                    "another experiment is using the agents; see `kubeproof chaos list` and `kubeproof chaos clean`");
    }
    names.push_back(order["metadata"]["name"].str());
  }
  return names;
}

DrawnFaults::DrawnFaults(fixtures::Cluster& cluster, const FaultMenu& menu, Options options)
    : cluster_(cluster),
      menu_(menu),
      options_(std::move(options)),
      random_(Random(options_.seed).Fork("drawn faults")),
      radius_(menu.experiment.safety.On(cluster.backend())) {}

const FaultOffer& DrawnFaults::DrawOffer() {
  std::vector<const FaultOffer*> offers;
  for (const FaultOffer& offer : menu_.offers) {
    if (menu_.pods.empty() || !options_.idle_targets.contains(offer.target)) offers.push_back(&offer);
  }
  return offers.empty() ? menu_.offers[random_.Below(menu_.offers.size())] : *offers[random_.Below(offers.size())];
}

// A standby instance does no work. The identity of a leader begins with the name of its host.
const Candidate& DrawnFaults::DrawVictim(const FaultOffer& offer) {
  const Candidate& drawn = offer.victims[random_.Below(offer.victims.size())];
  if (std::ranges::count(menu_.leases, "kube-" + offer.target) == 0) return drawn;
  const auto lease = FetchObject(cluster_, {client::kLeases, "kube-system", "kube-" + offer.target, ""});
  const std::string holder = lease.ok() ? (*lease)["spec"]["holderIdentity"].str() : "";
  const auto leader = std::ranges::find(offer.victims, holder.substr(0, holder.find('_')), &Candidate::node);
  return leader == offer.victims.end() ? drawn : *leader;
}

std::string DrawnFaults::Prepare(const Candidate& victim) {
  aftermath_ = {.node = victim.node};
  const auto orders = OwnOrders(cluster_, options_.run);
  if (!orders.ok()) return orders.status().message();
  // These are left by a test that was killed.
  for (const std::string& order : *orders) {
    const auto deleted =
        AwaitCall(cluster_, [&](auto done) { cluster_.client().Delete(OrderRef(order), {}, std::move(done)); });
    if (!deleted.ok() && deleted.status().code() != Code::kNotFound) return deleted.status().message();
  }
  if (!orders->empty() || !FindTrouble(cluster_, menu_).empty())
    trouble_ = AwaitRecovery(cluster_, menu_, {}, kTimeToRecover);
  // A node may fail for reasons of its own, which says nothing about the faults.
  return trouble_.empty() ? FindTrouble(cluster_, menu_, aftermath_) : trouble_;
}

void DrawnFaults::Order(const FaultOffer& offer, Timing timing) {
  const Candidate& victim = DrawVictim(offer);
  round_ = {.name = offer.name(), .began = cluster_.env().Now(), .problem = Prepare(victim)};
  plan_ = offer.plan;
  plan_.node->names = {victim.name};
  if (timing == Timing::kSoon) plan_.at = {kOrderDelay, kOrderDelay};
  if (round_.problem.empty() && !plan_.node->on_nodes && plan_.info().kind == FaultKind::kKill) {
    const auto pod = FetchObject(cluster_, {client::kPods, plan_.node->ns, victim.name, ""});
    round_.problem = pod.status().message();
    if (pod.ok()) aftermath_ = {victim.node, victim.name, (*pod)["status"]["containerStatuses"]};
  }
  if (!round_.problem.empty()) {
    round_.ended = cluster_.env().Now();
    return rounds_.push_back(round_);
  }
  course_ = std::make_unique<FaultCourse>(ExperimentGround{cluster_, radius_, options_.run}, plan_,
                                          Random(random_.Next()), [](const std::string&, bool) {});
  course_->Start({});
  if (timing != Timing::kBefore) return;
  cluster_.Pump([this] { return course_->span() || course_->over(); },
                MayCutOffAgent(offer) ? kTimeToBeginUnseen : kTimeToBegin);
}

void DrawnFaults::Start(Timing timing) {
  CHECK(course_ == nullptr);
  if (timing != Timing::kNever && rounds_.size() < kMostRounds && trouble_.empty()) Order(DrawOffer(), timing);
  working_since_ = cluster_.env().Now();
}

void DrawnFaults::EndRound() {
  const Time work_ended = cluster_.env().Now();
  course_->Stop();
  if (course_->over() && course_->begun().code() == Code::kAborted) return;  // it was not due yet
  const bool is_over = cluster_.Pump([this] { return course_->over(); }, kTimeToRecover);
  round_.span = course_->span();
  round_.effect = course_->Effect().description;
  round_.problem = course_->begun().ok() ? course_->Progress().problem : course_->begun().message();
  const bool had_effect = course_->Judge().effect == FaultVerdict::Effect::kShown;
  if (had_effect && round_.problem.empty()) {
    round_.overlap = std::min(round_.span->to, work_ended) - std::max(round_.span->from, *working_since_);
  }
  if (!had_effect) aftermath_.killed_pod.clear();
  trouble_ = is_over ? AwaitRecovery(cluster_, menu_, aftermath_, kTimeToRecover)
                     : "the end of the fault could not be confirmed through the API server";
  round_.ended = cluster_.env().Now();
  rounds_.push_back(round_);
}

bool DrawnFaults::Settle() {
  if (working_since_) worked_ += cluster_.env().Now() - *working_since_;
  if (course_ != nullptr) EndRound();
  course_.reset();
  working_since_.reset();
  return trouble_.empty();
}

bool DrawnFaults::Overlapped(Time since) const {
  return course_ != nullptr || (!rounds_.empty() && rounds_.back().ended >= since);
}

bool DrawnFaults::WasMet(const Round& round) const {
  return round.overlap > Duration(0) && round.overlap >= std::min(kLeastOverlap, worked_ / 2);
}

}  // namespace kp::chaos
