#include "chaos/hunt/store/workloads.h"

#include <algorithm>

#include "chaos/faults/await_healthy.h"
#include "chaos/faults/nemesis.h"
#include "chaos/hunt/search/time_budget.h"
#include "chaos/hunt/store/odd_requests.h"
#include "chaos/hunt/store/traffic.h"
#include "properties/checkers/checker.h"
#include "reference/store/etcd.pb.h"

namespace kp::chaos {
namespace {

using history::Event;
using history::EventType;

constexpr Duration kCatchUp = 2s;  // for watchers, after the last fault

// Of processes and links; and of the power, where the host can cut it.
std::vector<Choice> MostFaults(fixtures::FaultPort& port) {
  std::vector<Choice> choices = ChoicesOf(port);
  // Failing disks and wrong clocks are not a part of this recipe.
  std::erase_if(choices, [](const Choice& choice) {
    return InfoOf(choice.kind, Scope::kProcess).Has(fixtures::kOnDisk) || choice.kind == FaultKind::kClockSkew;
  });
  if (port.Can({FaultKind::kPowerCut}).ok()) choices.push_back({FaultKind::kPowerCut});
  return choices;
}

// Runs the load, with faults for so long, and then waits for a healthy cluster. The session records every fault.
RoundEnd UnderFaults(Session& session, const StoreLoad& load, NemesisOptions options, Duration time,
                     std::vector<Event>& events) {
  Nemesis nemesis(session.cluster(), std::move(options));
  nemesis.Start();
  runtime::Timer end(session.cluster().env());
  end.Start(time, [&] { nemesis.Stop(); });
  events = RunLoad(session.cluster(), load, [&] { return !nemesis.active(); });
  if (search::IsInterrupted()) return {{}, search::End::kNotRun, "interrupted"};
  const bool recovered = AwaitHealthy(session.cluster(), 60s);
  for (const reports::TimelineEntry& entry : nemesis.log()) {
    session.Note(entry.event + " " + entry.detail, std::chrono::duration<double>(entry.at).count());
  }
  if (!recovered) return {{}, search::End::kNotRun, "the store did not recover from its faults in time"};
  const bool was_hit = std::ranges::any_of(nemesis.tallies(), [](const auto& tally) { return tally.second.bit > 0; });
  return was_hit ? RoundEnd() : RoundEnd{{}, search::End::kNoEffect, "no fault had an effect"};
}

int64_t CountSuccesses(const std::vector<Event>& events, std::initializer_list<std::string_view> functions) {
  return std::ranges::count_if(events, [&](const Event& event) {
    return event.type == EventType::kOk && std::ranges::contains(functions, event.function);
  });
}

std::optional<Anomaly> Ended(Session& session) {
  const std::vector<std::string> crashes = session.cluster().Crashes();
  if (crashes.empty()) return std::nullopt;
  return Anomaly{.kind = "server-ended", .what = crashes.front(), .record = "", .core = crashes.front()};
}

// Asked when nobody writes any more.
std::optional<Anomaly> MembersDiffer(Session& session, bool past_reads) {
  std::string first;
  for (int i = 0; i < static_cast<int>(session.cluster().endpoints().size()); ++i) {
    etcdserverpb::RangeRequest request;
    request.set_key(std::string(1, '\0'));
    request.set_range_end(std::string(1, '\0'));
    etcdserverpb::RangeResponse reply;
    if (!session.Call(i, "KV/Range", request, &reply).ok()) return std::nullopt;
    std::string content = "revision " + std::to_string(reply.header().revision());
    for (const mvccpb::KeyValue& kv : reply.kvs()) content += " " + kv.key() + "@" + std::to_string(kv.mod_revision());
    if (i == 0) first = content;
    if (content == first) continue;
    return Anomaly{.kind = "members-differ",
                   .what = "members 0 and " + std::to_string(i) + " answer the same linearizable read differently",
                   .record = past_reads ? "etcd-io/etcd#18667" : "",
                   .core = api::Obj({{"member 0", first}, {"member " + std::to_string(i), content}})};
  }
  return std::nullopt;
}

RoundEnd RunTraffic(Session& session, Random random, Duration time) {
  TrafficPlan plan;
  plan.compactions = random.Chance(0.6);
  plan.past_reads = random.Chance(0.2);
  plan.notices = random.Chance(0.4);
  plan.future_starts = random.Chance(0.3);
  plan.negative_starts = !plan.compactions && random.Chance(0.5);
  session.Note("plan", api::Obj({{"compactions", plan.compactions},
                                 {"past_reads", plan.past_reads},
                                 {"notices", plan.notices},
                                 {"future_starts", plan.future_starts},
                                 {"negative_starts", plan.negative_starts}}));
  const StoreLoad load = Traffic(plan, time + kCatchUp, random.Next());
  // A fault may last long enough for a member to fall behind the log that the others keep.
  const NemesisOptions faults{
      .seed = random.Next(),
      .schedule = {.choices = MostFaults(session.faults()), .most_gap = 3s, .most_duration = 6s}};
  std::vector<Event> events;
  RoundEnd end = UnderFaults(session, load, faults, time, events);
  const int64_t writes = CountSuccesses(events, {"put", "delete", "txn"});
  session.Note("traffic", api::Obj({{"writes", writes}, {"streams", CountSuccesses(events, {"watch"})}}));
  if (auto ended = Ended(session)) return {{*ended}};
  if (end.otherwise == search::End::kNotRun) return end;
  // What watchers are to see has no answer when members differ.
  if (auto differ = MembersDiffer(session, plan.past_reads)) return {{*differ}};
  if (writes == 0) end = {{}, search::End::kNoEffect, "no write was acknowledged"};
  end.anomalies =
      JudgeWatches(*history::Pair(events), load.clients, static_cast<int>(session.cluster().endpoints().size()));
  return end;
}

RoundEnd RunLeases(Session& session, Random random, Duration time) {
  const NemesisOptions faults{.seed = random.Next(),
                              .schedule = {.choices = {{FaultKind::kPause}, {FaultKind::kPartition}},
                                           .least_gap = 500ms,
                                           .most_gap = 3s,
                                           .least_duration = 1s,
                                           .most_duration = 8s}};
  std::vector<Event> events;
  const RoundEnd end = UnderFaults(session, LeaseTraffic(random.Next()), faults, time, events);
  const int64_t renewals = CountRenewals(events);
  session.Note("traffic", api::Obj({{"renewals", renewals}}));
  const Result<checkers::Verdict> verdict = (*checkers::FindChecker("lease"))->Check(events);
  CHECK(verdict.ok()) << verdict.status().message();
  if (verdict->valid == checkers::Valid::kFalse) {
    const api::Value& early = verdict->details["early"];
    return {{{"lease-ended-early", early["examples"][0].str(), "etcd-io/etcd#15247", early}}};
  }
  if (renewals == 0) return {{}, search::End::kNoEffect, "no lease was renewed"};
  // A store that is slow to recover has still kept its leases until then.
  return end.otherwise == search::End::kNotRun ? RoundEnd{{}, search::End::kUndecided, end.note} : end;
}

RoundEnd RunRequests(Session& session, Random random, Duration time) {
  if (auto anomaly = SendOddRequests(session, random, time)) return {{*anomaly}};
  const bool was_served = std::ranges::count(session.history(), history::EventType::kOk, &history::Event::type) > 0;
  return was_served ? RoundEnd() : RoundEnd{{}, search::End::kNoEffect, "no request succeeded"};
}

}  // namespace

const std::vector<Workload>& Workloads() {
  static const std::vector<Workload> kAll = {
      {"traffic", "writes, transactions, compactions and watches", 3, {"--snapshot-count=100"}, RunTraffic},
      {"leases", "leases that are renewed in time", 3, {}, RunLeases},
      {"requests", "any request that the API can express", 1, {}, RunRequests},
  };
  return kAll;
}

}  // namespace kp::chaos
