#include "chaos/experiments/runner/stop_listener.h"

#include <utility>

#include "chaos/experiments/runner/faults/experiment_journal.h"

namespace kp::chaos {
namespace {

constexpr Duration kBetweenLooks = 100ms;
constexpr Duration kBetweenReads = 200ms;

}  // namespace

StopListener::StopListener(fixtures::Cluster& cluster, Local local, std::function<void(const std::string&)> on_stop)
    : cluster_(cluster), local_(std::move(local)), on_stop_(std::move(on_stop)), next_(cluster.env()) {
  Look();
}

void StopListener::Look() {
  if (!local_) return;
  const std::string who = local_();
  if (!who.empty()) return Stop(who);
  if (!journal_.name.empty() && cluster_.env().Now() - asked_ >= kBetweenReads) AskJournal();
  next_.Start(kBetweenLooks, [this] { Look(); });
}

void StopListener::AskJournal() {
  asked_ = cluster_.env().Now();
  cluster_.client().Get(journal_, alive_.Wrap([this](const api::ApiResult<api::Value>& journal) {
    if (journal_.name.empty()) return;  // the run itself is deleting it
    if (!journal.ok()) {
      if (journal.error().code() == 404) Stop("by `kubeproof chaos clean`");
      return;
    }
    const api::Value& who = (*journal)["data"][kStoppedBy];
    if (!who.empty()) Stop("by " + who.str());
  }));
}

void StopListener::Stop(const std::string& who) {
  next_.Stop();
  if (on_stop_) std::exchange(on_stop_, nullptr)(who);
}

}  // namespace kp::chaos
