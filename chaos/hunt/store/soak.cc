#include "chaos/hunt/store/soak.h"

#include <algorithm>
#include <optional>

#include "chaos/faults/injector.h"
#include "chaos/hunt/store/load.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/start_cluster.h"

namespace kp::chaos {
namespace {

using api::Obj;
using api::Value;
using checkers::store::WatchChecker;
using checkers::store::WatchEvent;
using history::Event;
using history::EventType;

constexpr const char* kTargets[] = {"one", "minority", "majority", "all"};
constexpr char kEndOfKeys[] = "torture0";
constexpr Duration kPatience = 20s;  // of a healed store

std::string NumberedKey(int64_t number) { return "torture/" + std::to_string(10'000'000'000 + number).substr(1); }

struct Watcher {
  // Continues where the last watch has ended.
  Event Resume(Duration time) const {
    const int64_t start = std::max<int64_t>(checker.last_revision(), 1) + 1;
    return {.function = "watch",
            .value = Obj({{"key", NumberedKey(0)}, {"end", kEndOfKeys}, {"revision", start}, {"for", time.count()}})};
  }
  void Take(const Event& completion) {
    for (const Value& response : completion.value["responses"].items()) {
      checker.TakeResponse(EventsOfResponse(response));
      events += std::ssize(response["events"].items());
      if (response.Has("compact")) compacted = "compacted at " + std::to_string(response["compact"].AsInt());
    }
  }
  std::string Violation() const { return checker.violations().empty() ? compacted : checker.violations()[0].text; }

  WatchChecker checker{2};  // an empty store is at revision 1
  int64_t events = 0;
  std::string compacted;
};

class Soak {
 public:
  Soak(const SoakOptions& options, const SoakObserver& observer, fixtures::StoreCluster& cluster,
       search::Campaign& campaign)
      : options_(options), observer_(observer), cluster_(cluster), campaign_(campaign) {}

  Status Run() {
    search::Coverage coverage{.planned = options_.cycles};
    campaign_.Count(coverage);
    for (int cycle = 1; cycle <= options_.cycles && campaign_.budget().Remains(); ++cycle) {
      const std::string name = "cycle " + std::to_string(cycle);
      const std::string first_key = NumberedKey(next_key_);
      std::map<std::string, int64_t> acknowledged;
      const Result<bool> had_effect = InjectUnderLoad(name, acknowledged);
      if (search::IsInterrupted()) return {};
      if (!had_effect.ok()) return campaign_.Record({name, search::End::kNotRun, had_effect.status().message()});
      const std::string violation = FindViolation(first_key, acknowledged);
      if (search::IsInterrupted()) return {};
      ++coverage.tried;
      coverage.effective += *had_effect && !acknowledged.empty() ? 1 : 0;
      campaign_.Count(coverage);
      if (violation.empty()) continue;
      campaign_.claim().Doubt("the run ended at its first finding");
      const reports::Finding finding{
          .rule = "soak", .message = name + ": " + violation, .evidence = {"data and logs: " + cluster_.folder()}};
      return campaign_.Report({name, {finding}, options_.replay_command});
    }
    Summarize(coverage.tried);
    return {};
  }

 private:
  // The first clients put each key once. The others watch, and keep their first stream open until `fault_end`.
  StoreLoad LoadUntil(Duration fault_end) {
    const auto next = [this, fault_end](const workloads::Turn& turn) -> Event {
      if (turn.thread >= options_.writers)
        return WatcherOf(turn.thread).Resume(std::max(fault_end - Duration(turn.last.time), 0ns) + 100ms);
      const std::string key = NumberedKey(next_key_++);
      return {.function = "put", .value = Obj({{"key", key}, {"value", "value of " + key}})};
    };
    const auto on_completion = [this](int64_t client, const Event& end) -> Duration {
      if (client >= options_.writers) WatcherOf(client).Take(end);
      return client < options_.writers && end.type == EventType::kOk ? 0ms : 10ms;
    };
    return {options_.writers + options_.watchers, 8s, options_.seed, next, on_completion};
  }
  Watcher& WatcherOf(int64_t client) { return watchers_[static_cast<size_t>(client - options_.writers)]; }

  // Returns whether the fault had an effect, and adds the revisions of the writes that were acknowledged.
  Result<bool> InjectUnderLoad(const std::string& cycle, std::map<std::string, int64_t>& acknowledged) {
    const Duration delay = std::chrono::milliseconds(20 + random_.Below(120));
    const FaultSpec fault{.kind = options_.faults[random_.Below(options_.faults.size())],
                          .target = kTargets[random_.Below(std::size(kTargets))]};
    // A pause is long enough for another leader, or only for a few heartbeats.
    const Duration length = std::chrono::milliseconds(fault.kind != FaultKind::kPause ? random_.Below(200)
                                                      : random_.Chance(0.3)           ? 2500
                                                                                      : 50 + random_.Below(400));
    std::optional<Result<bool>> had_effect;
    runtime::Timer timer(cluster_.env());
    Alive alive;
    const auto on_begun = [&](const Result<ResolvedFault>& begun) {
      if (!begun.ok()) return timer.Start(0s, [&, error = begun.status()] { had_effect = error; });
      std::string name = fault.name();
      std::ranges::replace(name, '-', ' ');
      observer_.on_fault(cycle + ": " + name + " of " + std::to_string(begun->processes.size()) + " members");
      timer.Start(length, [&] { had_effect = injector_.End(fault.kind); });
    };
    timer.Start(delay, [&] {
      timer.Start(10s, [&] { had_effect = Status(Code::kDeadlineExceeded, "no fault was injected"); });
      injector_.Begin(fault, alive.Wrap(on_begun));
    });
    const auto operations =
        history::Pair(RunLoad(cluster_, LoadUntil(delay + length), [&] { return had_effect.has_value(); }));
    for (const history::Operation& operation : *operations) {
      if (operation.function != "put") continue;
      ++(operation.outcome == EventType::kOk ? acknowledged_ : unacknowledged_);
      if (operation.outcome == EventType::kOk)
        acknowledged[operation.input["key"].str()] = operation.output["revision"].AsInt();
    }
    return had_effect.value_or(false);
  }

  // `member` is -1 for any.
  Event Call(int member, const Event& call) {
    const auto client = workloads::OpenStore(cluster_, {.member = member, .timeout = kPatience});
    CHECK(client.ok()) << client.status().ToString();
    const auto end = fixtures::Await<Event>(cluster_, 2 * kPatience, [&](auto done) { (*client)->Invoke(call, done); });
    return end.value_or(workloads::Refuse(call, "no response"));
  }

  // Returns "" if the store has recovered and has lost nothing. The keys before `first_key` were judged earlier.
  std::string FindViolation(const std::string& first_key, const std::map<std::string, int64_t>& acknowledged) {
    // Ctrl-C also ends the members, so no wait for them may go on.
    runtime::Timer timer(cluster_.env());
    const std::function<void()> poll = [&] {
      search::IsInterrupted() ? cluster_.posix_env().Stop(0) : timer.Start(100ms, poll);
    };
    poll();
    if (Status ready = cluster_.group().AwaitReady(30s); !ready.ok()) return ready.message();
    if (const std::vector<std::string> crashes = cluster_.Crashes(); !crashes.empty()) return crashes.front();
    std::map<std::string, int64_t> found;
    for (bool has_more = true; has_more;) {
      const std::string from = found.empty() ? first_key : found.rbegin()->first + '\0';
      const Event read =
          Call(-1, {.function = "range", .value = Obj({{"key", from}, {"end", kEndOfKeys}, {"limit", 2000}})});
      if (read.type != EventType::kOk) return "the keys cannot be read: " + read.error;
      for (const Value& pair : read.value["kvs"].items()) found[pair["key"].str()] = pair["mod"].AsInt();
      has_more = read.value["more"].AsBool();
    }
    for (const auto& [key, revision] : acknowledged) {
      const auto there = found.find(key);
      if (there != found.end() && there->second == revision) continue;
      return key + " was acknowledged at revision " + std::to_string(revision) + " but is " +
             (there == found.end() ? "lost" : "at " + std::to_string(there->second));
    }
    std::set<WatchEvent> changes;
    for (const auto& [key, revision] : found) changes.insert({revision, key});
    for (int index = 0; index < options_.watchers; ++index) {
      const std::string violation = JudgeWatcher(options_.writers + index, changes);
      if (!violation.empty()) return "watcher " + std::to_string(index) + ": " + violation;
    }
    return "";
  }

  std::string JudgeWatcher(int client, const std::set<WatchEvent>& changes) {
    Watcher& watcher = WatcherOf(client);
    const int64_t newest = changes.empty() ? 0 : changes.rbegin()->revision;
    const Time deadline = cluster_.env().Now() + kPatience;
    while (watcher.checker.last_revision() < newest && watcher.Violation().empty() && cluster_.env().Now() < deadline &&
           !search::IsInterrupted()) {
      Event watch = watcher.Resume(deadline - cluster_.env().Now());
      watch.value = watch.value.With("until", newest);
      watcher.Take(Call(client % options_.members, watch));
    }
    if (watcher.Violation().empty()) watcher.checker.CheckExactly(changes);
    return watcher.Violation();
  }

  void Summarize(int64_t cycles) const {
    std::map<std::string, Tally> faults = injector_.tallies();
    int64_t events = 0;
    for (const Watcher& watcher : watchers_) events += watcher.events;
    using std::to_string;
    observer_.on_result(to_string(cycles) + " cycles with " + to_string(options_.members) +
                        " members: " + to_string(faults["kill"].begun) + " kills, " + to_string(faults["pause"].begun) +
                        " pauses, " + to_string(faults["power-cut"].begun) + " power cuts of one or more members;");
    observer_.on_result(to_string(acknowledged_) + " writes acknowledged and all found, " + to_string(unacknowledged_) +
                        " of unknown outcome, " + to_string(events) + " events seen by " +
                        to_string(options_.watchers) + " watchers, none lost, duplicated or out of order");
    reports::Claim& claim = campaign_.claim();
    claim.Needs("acknowledged writes were found", {.count = acknowledged_});
    if (options_.watchers > 0) claim.Needs("watch events were checked", {.count = events});
    if (faults["power-cut"].begun > 0 && fixtures::CountEffects(*cluster_.faults(), FaultKind::kPowerCut) == 0)
      claim.Limit("the power cuts killed members, but no unsynced write was lost");
    if (options_.watchers == 0) claim.Limit("no watch was checked");
  }

  const SoakOptions& options_;
  const SoakObserver& observer_;
  fixtures::StoreCluster& cluster_;
  search::Campaign& campaign_;
  Random random_ = Random(options_.seed).Fork("torture");
  Injector injector_{cluster_, options_.seed};
  std::vector<Watcher> watchers_ = std::vector<Watcher>(static_cast<size_t>(options_.watchers));
  int64_t next_key_ = 0;
  int64_t acknowledged_ = 0;
  int64_t unacknowledged_ = 0;
};

}  // namespace

Status RunSoak(const SoakOptions& options, const SoakObserver& observer, search::Campaign& campaign) {
  const Result<std::string> folder = fixtures::MakeTemporaryFolder("kubeproof-torture-");
  if (!folder.ok()) return {Code::kUnavailable, folder.status().message()};
  const Status status = [&] {
    const auto cluster = fixtures::StartCluster<fixtures::StoreCluster>(
        fixtures::StoreClusterOptions{.members = options.members,
                                      .folder = *folder,
                                      // These are small, so that segments and snapshots come and go every few cycles.
                                      .flags = {"--snapshot-count=500", "--wal-segment-kib=256"},
                                      .mutant = options.mutant,
                                      .enclosed = false,
                                      .volatile_disks = true});
    return cluster.ok() ? Soak(options, observer, **cluster, campaign).Run() : cluster.status();
  }();
  if ((status.ok() || search::IsInterrupted()) && campaign.ledger().findings.empty())
    fixtures::RemoveTemporaryFolder(*folder);
  return status.ok() ? status : Status(Code::kUnavailable, status.message() + "; data and logs: " + *folder);
}

}  // namespace kp::chaos
