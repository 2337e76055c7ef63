#include "conformance/engine/rehearsal.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "conformance/engine/sim_host.h"
#include "conformance/guest/footprint.h"
#include "conformance/guest/guest_run.h"
#include "fixtures/backends/start_cluster.h"
#include "fixtures/host/processes/job_pool.h"
#include "reference/api/schema.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::conformance {
namespace {

using conformance::Entry;
using fixtures::Backend;

constexpr char kRehearsalMark[] = "kubeproof-r2h4r5";
constexpr size_t kRehearsalsPerProcess = 50;

struct Rehearsal {
  const Entry* entry = nullptr;
  Job job;
  ClusterShape world;
  std::string start_key;
};

struct Rehearsed {
  Demands demands;
  bool is_complete = false;  // the test ran to its end
};

// Each line begins with a letter for its field.
std::string ToText(const Rehearsed& rehearsed) {
  std::string text = rehearsed.is_complete ? "C\n" : "-\n";
  for (const Permission& permission : rehearsed.demands.needed) text += "N" + Serialize(permission) + "\n";
  for (const Permission& permission : rehearsed.demands.granted) text += "G" + Serialize(permission) + "\n";
  for (const std::string& api : rehearsed.demands.apis) text += "A" + api + "\n";
  for (const std::string& level : rehearsed.demands.levels) text += "L" + level + "\n";
  for (const std::string& write : rehearsed.demands.writes) text += "W" + write + "\n";
  return text;
}

Rehearsed FromText(std::string_view text) {
  Rehearsed rehearsed;
  for (std::string_view line : Split(text, '\n')) {
    if (line == "C") {
      rehearsed.is_complete = true;
    } else if (ConsumePrefix(line, "N")) {
      rehearsed.demands.needed.insert(ParsePermission(line));
    } else if (ConsumePrefix(line, "G")) {
      rehearsed.demands.granted.insert(ParsePermission(line));
    } else if (ConsumePrefix(line, "A")) {
      rehearsed.demands.apis.emplace(line);
    } else if (ConsumePrefix(line, "L")) {
      rehearsed.demands.levels.emplace(line);
    } else if (ConsumePrefix(line, "W")) {
      rehearsed.demands.writes.emplace_back(line);
    }
  }
  return rehearsed;
}

std::vector<Rehearsal> PlanRehearsals(const std::vector<const Entry*>& entries, const RehearsalOptions& options) {
  std::multimap<std::string_view, Behaviour> tests;
  for (const Behaviour& test : RegisteredBehaviours()) tests.emplace(test.id, test);
  const TestSettings settings{.mark = kRehearsalMark,
                              .image = {.is_named = options.image.is_named, .login = options.image.login},
                              .rules = {.enabled = true, .level = options.level}};
  std::vector<Rehearsal> rehearsals;
  for (const Entry* entry : entries) {
    const int64_t last = MinorRelease(entry->until).value_or(kNewestRelease);
    ClusterShape world;
    world.tls = TlsChoice::kNever;
    world.release =
        static_cast<int>(std::clamp<int64_t>(std::min(options.release, last), kOldestRelease, kNewestRelease));
    api::RegistryOf(world.release);  // otherwise each worker would parse the schemas
    for (auto [test, end] = tests.equal_range(entry->id); test != end; ++test) {
      const Job job{.behaviour = test->second, .backend = "sim", .settings = settings};
      rehearsals.push_back({entry, job, world, SimStartKey(world, *entry, job)});
    }
  }
  std::ranges::stable_sort(rehearsals, {}, &Rehearsal::start_key);
  return rehearsals;
}

std::unique_ptr<fixtures::SimCluster> StartWorld(const Rehearsal& rehearsal) {
  auto cluster =
      fixtures::StartCluster<fixtures::SimCluster>(SimOptions(rehearsal.world, *rehearsal.entry, rehearsal.job));
  CHECK(cluster.ok()) << cluster.status().message();
  return *std::move(cluster);
}

Rehearsed Play(const Rehearsal& rehearsal, fixtures::SimCluster& world, const RecordingCluster::Options& options) {
  RecordingCluster cluster(world, options);
  Footprint footprint({options.mark, /*shares=*/!RunsPods(*rehearsal.entry)});
  Job job = rehearsal.job;
  job.settings.footprint = &footprint;
  Disturbance none;
  none.end = [&] {
    cluster.EndTest();
    return true;
  };
  const reports::TestResult result = RunJob(job, cluster, none);
  return {cluster.demands(), result.outcome == reports::Outcome::kPass};
}

// The results have the order of `rehearsals`.
std::vector<std::optional<Rehearsed>> PlayAll(runtime::posix::PosixEnv& env, const std::vector<Rehearsal>& rehearsals,
                                              const RecordingCluster::Options& options, Time deadline) {
  std::vector<std::optional<Rehearsed>> results(rehearsals.size());
  std::unique_ptr<fixtures::SimCluster> prepared;  // in a worker
  fixtures::JobPool pool(env, {.workers = fixtures::Cores(),
                               .compute = true,
                               .shared = {.key = [&](size_t index) { return rehearsals[index].start_key; },
                                          .prepare = [&](size_t index) { prepared = StartWorld(rehearsals[index]); },
                                          .batch = kRehearsalsPerProcess}});
  const auto must_end = [&] { return env.Now() >= deadline || containers::IsInterrupted(); };
  size_t started = 0;
  pool.Run([&] { return started < rehearsals.size() && !must_end() ? std::optional(started++) : std::nullopt; },
           [&](size_t index) {
             const auto own = prepared ? nullptr : StartWorld(rehearsals[index]);
             return ToText(Play(rehearsals[index], own ? *own : *prepared, options));
           },
           [&](size_t index, const fixtures::JobEnd& end) {
             if (end.kind == fixtures::JobEnd::Kind::kDone) results[index] = FromText(end.output);
             if (must_end()) pool.Stop();
           });
  return results;
}

template <typename Set>
void KeepCommon(Set& kept, const Set& other) {
  std::erase_if(kept, [&](const auto& item) { return !other.contains(item); });
}

// The first run got only as far as the simulator can imitate a user's cluster, and the second one took other paths.
void Combine(const Entry& entry, Demands& first, const Demands& second) {
  KeepCommon(first.needed, second.needed);
  KeepCommon(first.apis, second.apis);
  first.granted.insert(second.granted.begin(), second.granted.end());
  // The simulator cannot run the relay, which registers a webhook to see that the API server reaches it.
  if (entry.area() != "api" || !first.granted.contains({"get", "", "pods/exec", std::string(kTestNamespace)})) return;
  for (const char* verb : {"create", "list", "delete"}) {
    first.granted.insert({verb, "admissionregistration.k8s.io", "validatingwebhookconfigurations"});
  }
}

void Add(Demands& all, const Demands& more) {
  all.needed.insert(more.needed.begin(), more.needed.end());
  all.granted.insert(more.granted.begin(), more.granted.end());
  all.apis.insert(more.apis.begin(), more.apis.end());
  all.levels.insert(more.levels.begin(), more.levels.end());
}

}  // namespace

std::map<std::string, Demands> Rehearse(const std::vector<const Entry*>& entries, const RehearsalOptions& options) {
  runtime::posix::PosixEnv env({.name = "kubeproof"});
  const Time deadline = env.Now() + options.limit;
  const std::vector<Rehearsal> rehearsals = PlanRehearsals(entries, options);
  RecordingCluster::Options recording{kRehearsalMark, Backend::kRemote, options.slow, options.disruptive,
                                      options.keeps_writes};
  std::vector<std::optional<Rehearsed>> results = PlayAll(env, rehearsals, recording, deadline);
  std::vector<Rehearsal> incomplete;
  for (size_t i = 0; i < results.size(); ++i) {
    if (results[i] && !results[i]->is_complete) incomplete.push_back(rehearsals[i]);
  }
  recording.backend = Backend::kSim;
  const std::vector<std::optional<Rehearsed>> repeated = PlayAll(env, incomplete, recording, deadline);
  std::map<std::string, Demands> demands;
  std::set<std::string> missing;
  auto again = repeated.begin();
  for (size_t i = 0; i < results.size(); ++i) {
    const Entry& entry = *rehearsals[i].entry;
    std::optional<Rehearsed>& result = results[i];
    const std::optional<Rehearsed>* second = result && !result->is_complete ? &*again++ : nullptr;
    if (!result || (second != nullptr && !*second)) {
      missing.insert(entry.id);
      continue;
    }
    const std::vector<std::string>& writes = (second != nullptr ? **second : *result).demands.writes;
    std::ranges::copy(writes, std::back_inserter(demands[entry.id].writes));
    if (second != nullptr) Combine(entry, result->demands, (*second)->demands);
    Add(demands[entry.id], result->demands);
  }
  std::erase_if(demands, [&](const auto& each) { return missing.contains(each.first); });
  return demands;
}

}  // namespace kp::conformance
