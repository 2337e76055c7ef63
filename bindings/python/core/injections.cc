// Any fault that an experiment can have, held for as long as a test wants it.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/experiments/runner/experiment_run.h"
#include "chaos/experiments/runner/faults/fault_course.h"
#include "chaos/experiments/runner/forecast/object_forecast.h"
#include "chaos/experiments/runner/plan/fault_support.h"

namespace kp::python {
namespace {

constexpr Duration kPollInterval = 5ms;

// An experiment with one fault, which Python has written.
chaos::Experiment RoutedExperiment(const api::Value& source, const Held& held) {
  chaos::Experiment experiment = Must(chaos::Experiment::FromValue(source));
  if (experiment.faults.size() != 1) Raise({Code::kInvalidArgument, "expected one fault"});
  if (held.cluster().backend() == fixtures::Backend::kProcess) experiment.UseAgentsForKubeletLinks();
  return experiment;
}

// Dropping a fault of processes ends all faults of processes, so Python keeps it until all have ended.
class Injection : public Object {
 public:
  Injection(const HeldCluster& held, const chaos::Experiment& experiment, uint64_t seed)
      : held_(held),
        plan_(Must(chaos::WithHostingNodes(experiment.faults.front(), held->cluster()))),
        radius_(experiment.safety.On(held->cluster().backend())),
        course_({held->cluster(), radius_, "", &held->api()}, plan_, Random(seed), [](const std::string&, bool) {}),
        poll_(held->cluster().env()) {}

  // Resolves with [what it hit, ""], or with [null, why it did not begin].
  void Begin(const std::shared_ptr<Pending>& pending) {
    course_.Start({});
    ResolveWhen(
        pending, [this] { return course_.span() || course_.over(); },
        [this] {
          return course_.span() ? api::Arr({course_.span()->what, ""}) : api::Arr({nullptr, course_.begun().message()});
        });
  }

  // Resolves with [whether it had an effect, the measured effect, what did not go as planned, whether it
  // hit only the kubelet's probes].
  void End(const std::shared_ptr<Pending>& pending) {
    const bool expired = plan_.has_duration() && course_.over();
    if (plan_.has_duration() || !course_.span()) course_.Stop();
    ResolveWhen(
        pending, [this] { return course_.over(); },
        [this, expired] {
          const bool stops = plan_.process && plan_.info().Has(fixtures::kEnds);
          const bool had_effect = course_.span() && (stops || course_.had_effect().value_or(true));
          const std::string problem = expired ? "it reached its time limit while it was held" : course_.problem();
          return api::Arr({had_effect, course_.effect(), problem, course_.hit_only_probes()});
        });
  }

 private:
  void ResolveWhen(const std::shared_ptr<Pending>& pending, const std::function<bool()>& done,
                   const std::function<api::Value()>& result) {
    if (done()) return pending->Resolve([value = result()] { return value; });
    poll_.Start(kPollInterval, [=, this] { ResolveWhen(pending, done, result); });
  }

  HeldCluster held_;
  chaos::PlannedBreak plan_;
  chaos::BlastRadius radius_;
  chaos::FaultCourse course_;
  runtime::Timer poll_;
};

// {"name", "lasts", "of_api", "of_processes", "of_network", "needs_agents"}
api::Value DescribeInjection(Session&, const HeldCluster& held, const api::Value& source) {
  const chaos::Experiment experiment = RoutedExperiment(source, *held);
  const chaos::PlannedBreak& plan = experiment.faults.front();
  const fixtures::Backend backend = held->cluster().backend();
  const bool of_processes = plan.process || (plan.node && chaos::WithoutAgents(*plan.node, backend));
  return api::Obj({{"name", plan.fault()},
                   {"lasts", plan.has_duration()},
                   {"of_api", plan.api.has_value()},
                   {"of_processes", of_processes},
                   {"of_network", plan.node && chaos::HitsNetwork(plan.node->fault.kind)},
                   {"needs_agents", backend != fixtures::Backend::kSim && experiment.NeedsAgents(backend)}});
}

api::Value CheckInjection(Session&, const HeldCluster& held, const api::Value& source) {
  chaos::Experiment experiment = RoutedExperiment(source, *held);
  experiment.allows_data_loss = true;  // a test that deletes a pod checks the data itself
  const chaos::PlannedBreak& plan = experiment.faults.front();
  if (plan.trigger) Raise({Code::kInvalidArgument, "`when` is for experiments; a test waits for the event itself"});
  if (plan.process && chaos::IsComponentBreak(*plan.process, held->cluster().backend())) {
    Raise({Code::kUnimplemented, plan.ToString() + " needs the simulator, or `kubeproof chaos run --backend process`"});
  }
  Must(chaos::CheckIdleFields(experiment.idle_fields, fixtures::Backend::kRemote));  // no field is ignored
  Must(chaos::CheckExperiment(experiment, held->cluster()));
  return nullptr;
}

api::Value MakeInjection(Session& session, int64_t number, const HeldCluster& held, const api::Value& source,
                         uint64_t seed) {
  session.Keep(number, std::make_shared<Injection>(held, RoutedExperiment(source, *held), seed));
  return nullptr;
}

template <void (Injection::*kStep)(const std::shared_ptr<Pending>&)>
api::Value StepInjection(Session& session, int64_t number, const std::shared_ptr<Injection>& injection) {
  const auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  ((*injection).*kStep)(pending);
  return nullptr;
}

// One {"name", "scope", "summary", "backends", "one_object"} for each row of the table.
api::Value FaultRows(Session&) {
  using enum fixtures::Scope;
  std::vector<api::Value> rows;
  for (const auto& [scope, scope_name] :
       {std::pair(kProcess, "process"), {kObject, "object"}, {kApi, "api"}, {kNode, "node"}}) {
    for (const fixtures::FaultInfo& info : FaultsIn(scope)) {
      std::vector<api::Value> backends;
      if (!info.sim.how.empty()) backends.emplace_back("sim");
      if (!info.local.how.empty()) backends.emplace_back("process");
      if (!info.remote.how.empty()) backends.emplace_back("remote");
      rows.push_back(api::Obj({{"name", info.name},
                               {"scope", scope_name},
                               {"summary", info.summary},
                               {"backends", api::Value::Array(std::move(backends))},
                               {"one_object", info.Has(fixtures::kOnOneObject)}}));
    }
  }
  return api::Value::Array(std::move(rows));
}

}  // namespace

void AddInjections(Methods& methods) {
  methods["fault_rows"] = MethodOf(FaultRows);
  methods["cluster.describe_injection"] = MethodOf(DescribeInjection);
  methods["cluster.check_injection"] = MethodOf(CheckInjection);
  methods["injection"] = MethodOf(MakeInjection);
  methods["injection.begin"] = MethodOf(StepInjection<&Injection::Begin>);
  methods["injection.end"] = MethodOf(StepInjection<&Injection::End>);
}

}  // namespace kp::python
