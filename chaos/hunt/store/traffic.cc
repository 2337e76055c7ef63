#include "chaos/hunt/store/traffic.h"

#include <algorithm>
#include <map>
#include <memory>

namespace kp::chaos {
namespace {

using api::Obj;
using api::Value;
using history::Event;
using history::EventType;
using workloads::Turn;

// The clients after these watch, except for the last one of a plan with compactions.
constexpr int kWriters = 24;
constexpr int kWatchers = 6;
constexpr uint64_t kKeys = 10;
constexpr int64_t kFarAhead = 1'000'000;
constexpr Duration kRest = 200ms;  // after an error, because the member may be down

class TrafficScript {
 public:
  TrafficScript(const TrafficPlan& plan, Duration end) : plan_(plan), end_(end) {}

  Event Next(const Turn& turn) {
    if (turn.thread < kWriters) return Write(turn);
    if (turn.thread < kWriters + kWatchers) return Watch(turn);
    compaction_pause_ = std::chrono::milliseconds(turn.random.Between(200, 1000));
    const int64_t revision = std::max(compacted_ + 1, revision_ - turn.random.Between(0, 49));
    return {.function = "compact", .value = Obj({{"revision", revision}})};
  }

  Duration OnCompletion(int64_t, const Event& end) {
    if (end.type != EventType::kOk || end.function == "watch") return kRest;
    int64_t& highest = end.function == "compact" ? compacted_ : revision_;
    highest = std::max(highest, end.value["revision"].AsInt());
    return end.function == "compact" ? compaction_pause_ : 0s;
  }

 private:
  Event Write(const Turn& turn) const {
    const std::string key = "k" + std::to_string(turn.random.Below(kKeys));
    const Value put = Obj({{"key", key}, {"value", turn.number}});
    const uint64_t draw = turn.random.Below(10);
    if (draw < 3) return {.function = "delete", .value = Obj({{"key", key}})};
    if (draw > 3) return {.function = "put", .value = put};
    // Two keys change at one revision.
    std::vector<Value> steps = {Obj({{"put", put}}), Obj({{"put", put.With("key", key + "-too")}})};
    const int64_t past = std::max<int64_t>(1, revision_ - turn.random.Between(0, 499));
    if (plan_.past_reads) steps.push_back(Obj({{"range", Obj({{"key", key}, {"revision", past}})}}));
    return {.function = "txn", .value = Obj({{"then", Value::Array(std::move(steps))}})};
  }

  int64_t DrawStart(Random& random) const {
    if (plan_.negative_starts && random.Chance(0.2)) return -1;
    if (plan_.future_starts && random.Chance(0.3)) return revision_ + kFarAhead;
    if (random.Chance(0.3)) return 0;
    if (compacted_ > 0 && random.Chance(0.5)) return compacted_;
    return compacted_ + 1 + random.Between(0, std::max<int64_t>(revision_ - compacted_, 0));
  }

  // A watch lasts two and a half seconds on average, and a few outlast a whole fault.
  Event Watch(const Turn& turn) const {
    Duration time = 350ms;
    while (Duration(turn.last.time) + time < end_ && turn.random.Chance(0.86)) time += 350ms;
    return {.function = "watch",
            .value = Obj({{"key", "k"},
                          {"end", "l"},
                          {"revision", DrawStart(turn.random)},
                          {"progress", plan_.notices},
                          {"for", time.count()}})};
  }

  const TrafficPlan plan_;
  const Duration end_;
  int64_t revision_ = 1;  // the highest that was acknowledged
  int64_t compacted_ = 0;
  Duration compaction_pause_{};
};

}  // namespace

StoreLoad Traffic(const TrafficPlan& plan, Duration end, uint64_t seed) {
  const auto script = std::make_shared<TrafficScript>(plan, end);
  return {.clients = kWriters + kWatchers + (plan.compactions ? 1 : 0),
          .seed = seed,
          .next = std::bind_front(&TrafficScript::Next, script),
          .on_completion = std::bind_front(&TrafficScript::OnCompletion, script)};
}

StoreLoad LeaseTraffic(uint64_t seed) {
  // The reads between two renewals take up to 2.8 of the lease's 4 seconds.
  constexpr int64_t kTtlSeconds = 4;
  constexpr int64_t kMostReads = 7;
  constexpr Duration kPause = 400ms;
  struct Holder {
    int64_t lease = 0;
    int64_t reads_left = 0;
  };
  auto next = [=, holders = std::map<int64_t, Holder>()](const Turn& turn) mutable -> Event {
    auto& [lease, reads_left] = holders[turn.thread];
    const Event& last = turn.last;
    const bool is_ok = last.type == EventType::kOk;
    const bool is_gone = last.function == "keep-alive" ? is_ok && last.value["ttl"].AsInt() <= 0
                         : last.function == "range"    ? is_ok && last.value["kvs"].empty()
                                                       : !is_ok;
    if (lease == 0 || is_gone) {
      lease = turn.number + 1;
      reads_left = 0;
      return {.function = "grant", .value = Obj({{"lease", lease}, {"ttl", kTtlSeconds}})};
    }
    const Value key = Obj({{"key", "leased-" + std::to_string(lease)}});
    if (last.function == "grant") return {.function = "put", .value = key.With("value", "v").With("lease", lease)};
    if (last.function == "keep-alive" && is_ok) reads_left = turn.random.Between(1, kMostReads);
    if (reads_left-- > 0) return {.function = "range", .value = key};
    return {.function = "keep-alive", .value = Obj({{"lease", lease}})};
  };
  const auto pause = [=](int64_t, const Event& end) {
    return end.function == "range" || end.type != EventType::kOk ? kPause : 0s;
  };
  return {.clients = 12, .timeout = 2s, .seed = seed, .next = next, .on_completion = pause};
}

int64_t CountRenewals(const std::vector<Event>& events) {
  return std::ranges::count_if(events, [](const Event& event) {
    return event.type == EventType::kOk && event.function == "keep-alive" && event.value["ttl"].AsInt() > 0;
  });
}

}  // namespace kp::chaos
