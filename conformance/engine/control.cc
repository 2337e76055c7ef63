#include "conformance/engine/control.h"

#include <algorithm>
#include <optional>
#include <set>

#include "conformance/engine/failure_cause.h"
#include "conformance/engine/imitation.h"
#include "conformance/engine/sim_host.h"
#include "conformance/guest/footprint.h"
#include "conformance/guest/guest_run.h"
#include "conformance/guest/obstacles.h"
#include "conformance/test_image.h"
#include "fixtures/backends/start_cluster.h"
#include "reference/base/mutant.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

using fixtures::Backend;
using reports::Outcome;

// Another controller wins its race after one of a test's first waits. Models have too many waits to try each.
constexpr int kMostRaces = 40;

// The assertions that a message reports, without names, numbers and the server's own words.
// text of: the failures of tests
std::set<std::string> AssertionsOf(const Ending& ending) {
  std::string_view message = ending.end.message;
  for (const std::string_view details : {std::string_view("\nlast seen: "), kReceived}) {
    message = message.substr(0, message.find(details));
  }
  std::set<std::string> assertions;
  for (const std::string_view line : Split(message, '\n')) {
    if (line.starts_with("rule: ") || line.starts_with("this rule does not hold: ")) return {std::string(line)};
    if (line.starts_with("self: ") || line.starts_with("shrunk in ") || line.starts_with("not shrunk: ")) continue;
    assertions.insert(WithoutVolatileWords(line.substr(0, std::min(line.find(", got "), line.find(": refused")))));
  }
  return assertions;
}

std::vector<std::string> OwnSteps(const reports::TestResult& result) {
  std::vector<std::string> steps;
  for (const reports::Step& step : result.steps) {
    if (step.detail.empty()) steps.push_back(WithoutVolatileWords(step.text));
  }
  return steps;
}

bool GetsFurther(const Ending& observed, const Ending& control) {
  if (control.result.outcome == Outcome::kPass) return true;
  const std::vector<std::string> own = OwnSteps(observed.result);
  const std::vector<std::string> steps = OwnSteps(control.result);
  // The steps of a model are those of one trial, and a table goes on after a wrong row.
  return !IsGenerated(control.result.id) && !own.empty() && steps.size() > own.size() && steps.back() != own.back() &&
         std::ranges::contains(steps, own.back());
}

// The fields of --pod-patch that name nodes and objects of the user's cluster are left out.
api::Value SimulatedPatch(api::Value patch) {
  for (const char* field : {"affinity", "imagePullSecrets", "nodeSelector", "priorityClassName", "runtimeClassName"}) {
    patch = patch.Without({"spec", field});
  }
  return patch;
}

class ControlRun {
 public:
  ControlRun(Job job, const Entry& entry, int64_t release, const Ending& observed)
      : job_(std::move(job)), entry_(entry), observed_(observed) {
    const int64_t last = std::min(release, MinorRelease(entry.until).value_or(kNewestRelease));
    world_.release = static_cast<int>(std::clamp<int64_t>(last, kOldestRelease, kNewestRelease));
    world_.tls = TlsChoice::kNever;
    job_.exact_messages = false;
    SetActiveMutant("");
    job_.settings.image = {.is_named = job_.settings.image.is_named};
  }

  // Tests take other paths on a user's cluster, and the simulator cannot follow all of them.
  Control Run(const Surroundings& surroundings) {
    const Control as_remote = RunAs(Backend::kRemote, surroundings);
    return as_remote.outcome == ControlOutcome::kUnknown ? RunAs(Backend::kSim, surroundings) : as_remote;
  }

 private:
  Control RunAs(Backend backend, const Surroundings& surroundings) {
    const Ending calm = Play(surroundings, {.backend = backend});
    Control control{.creations = calm.creations};
    bool is_alike = EndsAlike(observed_, calm);
    const int races = surroundings.writes.empty() ? 0 : IsGenerated(entry_.id) ? 1 : kMostRaces;
    for (int wait = 0; wait < races && !is_alike; ++wait) {
      is_alike = control.needs_race =
          EndsAlike(observed_, Play(surroundings, {.backend = backend, .writes_after_wait = wait}));
    }
    if (!is_alike) {
      if (GetsFurther(observed_, calm)) control.outcome = ControlOutcome::kRefuted;
      return control;
    }
    // A refusal names its cause. Any other end may come from a limit of the simulator, or from a poor imitation.
    const bool is_refusal =
        observed_.end.kind == TestEnd::Kind::kInapplicable && observed_.end.reason != reports::Reason::kInferred;
    if (is_refusal || (GetsFurther(observed_, Play({}, {.backend = backend})) && AdmitsPods(surroundings))) {
      control.outcome = ControlOutcome::kReproduced;
    }
    return control;
  }

  PodRules RulesIn(const Surroundings& surroundings) const {
    const PodRules& real = job_.settings.rules;
    PodRules rules{.enabled = true, .patch = SimulatedPatch(real.patch), .omitted = real.omitted};
    rules.level = real.level.empty() ? surroundings.level : real.level;
    if (!surroundings.pod_additions.is_null()) rules.sidecars = real.sidecars;
    if (surroundings.Has(client::kLimitRanges)) rules.defaulted = real.defaulted;
    return rules;
  }

  Ending Play(const Surroundings& surroundings, Imitation::Options options) const {
    const auto world = fixtures::StartCluster<fixtures::SimCluster>(SimOptions(world_, entry_, job_));
    CHECK(world.ok()) << world.status().message();
    options.mark = job_.settings.mark;
    Imitation cluster(**world, surroundings, options);
    Ending ending;
    if (!cluster.Install()) return ending;
    Footprint footprint({job_.settings.mark});
    Job job = job_;
    job.settings.footprint = &footprint;
    job.settings.rules = RulesIn(surroundings);
    job.on_end = [&](Context& t, const TestEnd* end) {
      if (end != nullptr) ending.end = *end;
      ending.creations = t.creations();
    };
    ending.result = RunJob(job, cluster);
    return ending;
  }

  bool AdmitsPods(const Surroundings& surroundings) const {
    if (!RunsPods(entry_) || surroundings.pod_additions.is_null()) return true;
    ControlRun probe = *this;
    probe.job_.behaviour.body = [](Context& t) {
      const api::Value spec = TestPodSpec(api::Arr({TestContainer("c", {})}));
      t.MustCreate(client::kPods, api::Value().With({"metadata", "name"}, "p").With("spec", spec));
      t.EventuallyObject(client::kPods, "p", "it runs",
                         [](const api::Value& pod) { return pod["status"]["phase"].AsString() == "Running"; });
    };
    return probe.Play(surroundings, {}).result.outcome == Outcome::kPass;
  }

  Job job_;
  const Entry& entry_;
  const Ending& observed_;
  ClusterShape world_;
};

}  // namespace

bool EndsAlike(const Ending& observed, const Ending& control) {
  if (observed.result.outcome != control.result.outcome || observed.end.reason != control.end.reason) return false;
  const std::vector<std::string> own = OwnSteps(observed.result);
  const std::vector<std::string> steps = OwnSteps(control.result);
  const bool is_model = !observed.result.exploration.counterexample.empty();
  if (!is_model && (own.empty() ? !steps.empty() : steps.empty() || steps.back() != own.back())) return false;
  if (observed.end.expected == control.end.expected && observed.end.actual != control.end.actual) return false;
  const reports::Exploration& seen = observed.result.exploration;
  const reports::Exploration& other = control.result.exploration;
  if (seen.expected == other.expected && seen.actual != other.actual) return false;
  return std::ranges::includes(AssertionsOf(control), AssertionsOf(observed));
}

Control RunControl(const Job& job, const Entry& entry, int64_t release, const Surroundings& surroundings,
                   const Ending& observed) {
  return ControlRun(job, entry, release, observed).Run(surroundings);
}

}  // namespace kp::conformance
