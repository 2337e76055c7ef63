#include "chaos/experiments/runner/faults/fault_factory.h"

#include <algorithm>
#include <map>
#include <utility>

#include "chaos/experiments/runner/faults/agent_break.h"
#include "chaos/experiments/runner/faults/component_break.h"
#include "chaos/experiments/runner/faults/kubelet_break.h"
#include "chaos/experiments/runner/faults/object_faults.h"
#include "chaos/experiments/runner/faults/rollout_break.h"
#include "chaos/experiments/runner/faults/simulated_break.h"
#include "chaos/experiments/runner/plan/fault_support.h"
#include "chaos/faults/injector.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos {
namespace {

// As few processes as have part in all of these links.
std::vector<std::string> EndsOf(std::vector<Link> links) {
  std::vector<std::string> ends;
  while (!links.empty()) {
    std::map<std::string, int> counts;
    for (const auto& [from, to] : links) {
      ++counts[from];
      ++counts[to];
    }
    const std::string most =
        std::ranges::max_element(counts, {}, [](const auto& count) { return count.second; })->first;
    std::erase_if(links, [&](const Link& link) { return link.first == most || link.second == most; });
    ends.push_back(most);
  }
  return ends;
}

std::string Shown(const ResolvedFault& fault) {
  const std::string name(InfoOf(fault.kind, Scope::kProcess).name);
  const std::vector<std::string> targets = fault.links.empty() ? fault.processes : EndsOf(fault.links);
  return targets.empty() ? name : name + " " + Join(targets, ", ");
}

std::optional<bool> EffectOf(const Injector& injector, fixtures::FaultPort* port, fixtures::FaultKind kind) {
  const fixtures::FaultInfo& info = InfoOf(kind, Scope::kProcess);
  const auto tally = injector.tallies().find(std::string(info.name));
  const bool bit = tally != injector.tallies().end() && tally->second.bit > 0;
  if (bit || info.needs != fixtures::Needs::kBackEnd) return bit;
  const auto counted = port->Effects();
  const bool counts = std::ranges::any_of(
      counted, [&](const auto& effect) { return std::ranges::find(info.effects, effect.first) != info.effects.end(); });
  return counts ? std::optional<bool>(false) : std::nullopt;
}

class ProcessBreak : public BreakAtWork {
 public:
  // An injector of its own, so that several faults of a kind can be on at once.
  ProcessBreak(fixtures::Cluster& cluster, const FaultSpec& spec, uint64_t seed)
      : port_(cluster.faults()), spec_(spec), injector_(cluster, seed) {}

  void Begin(Duration lasts, Completion<Result<std::string>> done) override {
    spec_.lasts = lasts;
    injector_.Begin(spec_, [done = std::move(done)](const Result<ResolvedFault>& fault) {
      done(fault.ok() ? Result<std::string>(Shown(*fault)) : fault.status());
    });
  }

  void End(std::function<void()> done) override {
    // What a real disk has lost may be counted only when its member starts again.
    const auto lost = [this] {
      return spec_.kind == FaultKind::kPowerCut ? fixtures::CountEffects(*port_, spec_.kind) : 0;
    };
    const uint64_t before = lost();
    injector_.End(spec_.kind);
    had_effect_ = lost() > before ? true : EffectOf(injector_, port_, spec_.kind);
    done();
  }

  std::optional<bool> had_effect() const override { return had_effect_; }
  size_t steps() const override { return spec_.kind == FaultKind::kRestarts ? port_->Processes().size() : 1; }

 private:
  fixtures::FaultPort* port_;
  FaultSpec spec_;
  Injector injector_;
  std::optional<bool> had_effect_;
};

class ObjectBreak : public BreakAtWork {
 public:
  ObjectBreak(const ExperimentGround& ground, const ObjectFault& fault, const Random& random)
      : kind_(fault.kind), objects_(ground, fault, random) {}

  void Begin(Duration, Completion<Result<std::string>> done) override {
    objects_.Begin([name = std::string(InfoOf(kind_, Scope::kObject).name), done = std::move(done)](const auto& names) {
      done(names.ok() ? Result<std::string>(name + " " + Join(*names, ", ")) : names.status());
    });
  }
  void End(std::function<void()> done) override { objects_.End(done); }
  std::optional<bool> had_effect() const override { return objects_.had_effect(); }
  std::string effect() const override { return objects_.effect(); }
  std::string problem() const override { return objects_.problem(); }
  std::string limit() const override { return objects_.limit(); }
  size_t steps() const override { return objects_.steps(); }
  bool in_progress() const override { return objects_.in_progress(); }

 private:
  const FaultKind kind_;
  ActiveObjectFault objects_;
};

class ClientBreak : public BreakAtWork {
 public:
  ClientBreak(const ExperimentGround& ground, const PlannedBreak& plan)
      : ground_(ground), what_(*plan.api), name_(plan.ToString()) {}
  ~ClientBreak() override {
    if (number_ != 0) ground_.api->End(number_);
  }

  void Begin(Duration, Completion<Result<std::string>> done) override {
    if (ground_.api == nullptr) {
      return done(Status(Code::kUnimplemented, "no API client connects through the experiment's proxy"));
    }
    if (what_.kind != FaultKind::kStaleReads) return BeginAt("", done);
    ground_.cluster.client().Raw(
        "GET", "/api/v1/namespaces?limit=1", "", "application/json", "", alive_.Wrap([this, done](const auto& answer) {
          const auto list = answer.ok() ? api::ParseJson(answer->body)
                                        : Result<api::Value>(Status(Code::kUnavailable, answer.error().message()));
          if (!list.ok()) return done(list.status());
          const std::string revision = (*list)["metadata"]["resourceVersion"].str();
          if (answer->status == 200 && !revision.empty()) return BeginAt(revision, done);
          done(Status(Code::kUnavailable, "the API server returned HTTP " + std::to_string(answer->status)));
        }));
  }

  void End(std::function<void()> done) override {
    hits_ = ground_.api->End(std::exchange(number_, 0));
    done();
  }
  std::optional<bool> had_effect() const override { return hits_ > 0; }
  std::string effect() const override {
    return hits_ == 0 ? "" : "hit " + std::to_string(hits_) + " of the requests and events";
  }

 private:
  void BeginAt(const std::string& revision, const Completion<Result<std::string>>& done) {
    number_ = ground_.api->Begin(what_, revision);
    done(name_);
  }

  const ExperimentGround ground_;
  const Fault what_;
  const std::string name_;
  uint64_t number_ = 0;
  uint64_t hits_ = 0;
  Alive alive_;
};

std::unique_ptr<BreakAtWork> MakeNodeBreak(const ExperimentGround& ground, const NodeBreakPlan& plan,
                                           const Random& random) {
  const std::optional<FaultSpec> of_kubelets = WithoutAgents(plan, ground.cluster.backend());
  if (of_kubelets) return MakeKubeletBreak(ground, plan, *of_kubelets, random);
  if (ground.cluster.backend() == fixtures::Backend::kSim) return MakeSimulatedBreak(ground, plan, random);
  return MakeAgentBreak(ground, plan, random);
}

}  // namespace

std::unique_ptr<BreakAtWork> MakeBreak(const ExperimentGround& ground, const PlannedBreak& plan, const Random& random) {
  Random targets = random.Fork("targets");
  if (plan.node) return MakeNodeBreak(ground, *plan.node, targets);
  if (plan.api) return std::make_unique<ClientBreak>(ground, plan);
  if (plan.info().kind == FaultKind::kRestartWorkload) return MakeRolloutBreak(ground, *plan.object);
  if (plan.object) return std::make_unique<ObjectBreak>(ground, *plan.object, targets);
  if (IsComponentBreak(*plan.process, ground.cluster.backend())) {
    return MakeComponentBreak(ground.cluster, *plan.process, targets);
  }
  return std::make_unique<ProcessBreak>(ground.cluster, *plan.process, targets.Next());
}

}  // namespace kp::chaos
