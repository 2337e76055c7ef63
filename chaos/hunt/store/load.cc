#include "chaos/hunt/store/load.h"

#include <algorithm>
#include <optional>

#include "chaos/hunt/search/time_budget.h"
#include "chaos/run/driver.h"

namespace kp::chaos {
namespace {

using history::Event;
using history::EventType;

constexpr Duration kLongestRecovery = 10s;

// Unlike in WorkloadSource, a client that waits never holds up another one, so the members that are up stay under
// full load and leave the others behind.
class ClosedLoop final : public Source {
 public:
  ClosedLoop(const StoreLoad& load, const std::function<bool()>& is_healed)
      : load_(load), is_healed_(is_healed), random_(load.seed), clients_(static_cast<size_t>(load.clients)) {}

  Proposal Next(const Moment& moment) override {
    if (!healed_at_ && is_healed_()) healed_at_ = moment.now;
    const bool has_recovered = std::ranges::all_of(clients_, &Client::has_recovered);
    if (has_recovered || (healed_at_ && moment.now > *healed_at_ + kLongestRecovery) || search::IsInterrupted())
      return {.kind = Proposal::Kind::kDone};
    for (const int64_t thread : moment.free) {
      if (thread == kNemesisThread || At(thread).waits_until > moment.now) continue;
      return {Proposal::Kind::kOperation, thread, moment.now, load_.next({thread, count_++, random_, At(thread).last})};
    }
    return {.kind = Proposal::Kind::kPending};
  }

  void OnEvent(int64_t thread, const Event& event) override {
    if (event.type == EventType::kInvoke) return;
    At(thread).last = event;
    At(thread).waits_until = Duration(event.time) + load_.on_completion(thread, event);
    At(thread).has_recovered |= healed_at_ && event.type == EventType::kOk;
  }

 private:
  struct Client {
    Event last;
    Duration waits_until{};
    bool has_recovered = false;
  };
  Client& At(int64_t thread) { return clients_[static_cast<size_t>(thread)]; }

  const StoreLoad& load_;
  const std::function<bool()>& is_healed_;
  Random random_;
  std::vector<Client> clients_;
  int64_t count_ = 0;
  std::optional<Duration> healed_at_;
};

}  // namespace

std::vector<Event> RunLoad(fixtures::Cluster& cluster, const StoreLoad& load, const std::function<bool()>& is_healed) {
  Injector unused(cluster, load.seed);
  const auto goes_on = [](const std::vector<Event>&) { return !search::IsInterrupted(); };
  Driver driver(cluster,
                {.clients = load.clients, .open = workloads::OpenStore, .timeout = load.timeout, .observe = goes_on},
                unused);
  ClosedLoop source(load, is_healed);
  driver.Play(source);
  return driver.TakeEvents();
}

std::vector<checkers::store::WatchEvent> EventsOfResponse(const api::Value& response) {
  std::vector<checkers::store::WatchEvent> events;
  for (const api::Value& event : response["events"].items())
    events.push_back({event["kv"]["mod"].AsInt(), event["kv"]["key"].str(), event["type"].AsString() == "delete"});
  return events;
}

}  // namespace kp::chaos
