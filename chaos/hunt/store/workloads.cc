#include "chaos/hunt/store/workloads.h"

#include <algorithm>

#include "chaos/faults/nemesis.h"
#include "chaos/hunt/search/time_budget.h"
#include "chaos/hunt/store/lease_traffic.h"
#include "chaos/hunt/store/odd_requests.h"
#include "chaos/hunt/store/traffic.h"
#include "reference/store/etcd.pb.h"

namespace kp::chaos {
namespace {

constexpr Duration kCatchUp = 1s;  // for watchers, when all is well again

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

// Faults while `work` is done, then a whole cluster again. Every fault is on the record.
RoundEnd Under(Session& session, NemesisOptions options, Duration time) {
  Nemesis nemesis(session.cluster(), std::move(options));
  nemesis.Start();
  session.Sleep(time);
  if (search::IsInterrupted()) return {{}, search::End::kNotRun, "interrupted"};
  const bool recovered = nemesis.Settle();
  for (const reports::TimelineEntry& entry : nemesis.log()) {
    session.Note(entry.event + " " + entry.detail, std::chrono::duration<double>(entry.at).count());
  }
  if (!recovered) return {{}, search::End::kNotRun, "the store did not recover from its faults in time"};
  const bool was_hit = std::ranges::any_of(nemesis.tallies(), [](const auto& tally) { return tally.second.bit > 0; });
  return was_hit ? RoundEnd() : RoundEnd{{}, search::End::kNoEffect, "no fault had an effect"};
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
  Traffic traffic(session, plan, random.Next());
  // Long enough for a member to fall behind the log that the others keep.
  RoundEnd end = Under(session,
                       {.seed = random.Next(),
                        .schedule = {.choices = MostFaults(session.faults()), .most_gap = 3s, .most_duration = 6s}},
                       time);
  traffic.Stop();
  session.Until([&] { return traffic.idle(); }, 5s);
  session.Sleep(kCatchUp);
  session.Note("traffic", api::Obj({{"writes", traffic.writes()}, {"streams", traffic.Streams().size()}}));
  if (auto ended = Ended(session)) return {{*ended}};
  if (end.otherwise == search::End::kNotRun) return end;
  // What watchers are to see has no answer when members differ.
  if (auto differ = MembersDiffer(session, plan.past_reads)) return {{*differ}};
  if (traffic.writes() == 0) end = {{}, search::End::kNoEffect, "no write was acknowledged"};
  end.anomalies = JudgeWatches(traffic.Streams(), traffic.known(), traffic.compactions());
  return end;
}

RoundEnd RunLeases(Session& session, Random random, Duration time) {
  LeaseTraffic traffic(session, 12);
  const RoundEnd end = Under(session,
                             {.seed = random.Next(),
                              .schedule = {.choices = {{FaultKind::kPause}, {FaultKind::kPartition}},
                                           .least_gap = 500ms,
                                           .most_gap = 3s,
                                           .least_duration = 1s,
                                           .most_duration = 8s}},
                             time);
  traffic.Stop();
  session.Note("traffic", api::Obj({{"renewals", traffic.renewals()}}));
  if (traffic.anomaly()) return {{*traffic.anomaly()}};
  if (traffic.renewals() == 0) return {{}, search::End::kNoEffect, "no lease was renewed"};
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
  static const std::vector<Workload> all = {
      {"traffic", "writes, transactions, compactions and watches", 3, {"--snapshot-count=100"}, RunTraffic},
      {"leases", "leases that are renewed in time", 3, {}, RunLeases},
      {"requests", "any request that the API can express", 1, {}, RunRequests},
  };
  return all;
}

}  // namespace kp::chaos
