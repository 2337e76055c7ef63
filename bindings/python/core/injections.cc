// Any fault that an experiment can have, held for as long as a test wants it.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "chaos/experiments/runner/forecast/harm_forecast.h"
#include "chaos/experiments/runner/forecast/object_forecast.h"
#include "chaos/experiments/runner/held_fault.h"
#include "chaos/experiments/runner/plan/fault_support.h"
#include "fixtures/injection/volumes/write_follower.h"

namespace kp::python {
namespace {

constexpr Duration kPollInterval = 5ms;

// An experiment with one fault, which Python has written.
chaos::Experiment RoutedExperiment(const api::Value& source, const Held& held) {
  return Must(chaos::ParseHeldFault(source, held.cluster().backend()));
}

class Injection : public Object {
 public:
  Injection(const HeldCluster& held, const chaos::Experiment& experiment, uint64_t seed)
      : held_(held),
        fault_(held->cluster(), held->api(), Must(chaos::WithHostingNodes(experiment.faults.front(), held->cluster())),
               experiment.safety, seed),
        poll_(held->cluster().env()) {}

  // Resolves with [FaultCourse::ToValue, ""], or with [null, why it did not begin].
  void Begin(const std::shared_ptr<Pending>& pending) {
    fault_.Begin();
    ResolveWhen(
        pending, [this] { return fault_.is_decided(); },
        [&course = fault_.course()] {
          return course.span() ? api::Arr({course.ToValue(), ""}) : api::Arr({nullptr, course.begun().message()});
        });
  }

  // Resolves with [whether it had an effect, the measured effect, what did not go as planned, whether it
  // hit only the kubelet's probes].
  void End(const std::shared_ptr<Pending>& pending) {
    fault_.End();
    ResolveWhen(
        pending, [this] { return fault_.course().over(); },
        [this, &course = fault_.course()] {
          return api::Arr({fault_.had_effect(), course.effect(), fault_.problem(), course.hit_only_probes()});
        });
  }

 private:
  void ResolveWhen(const std::shared_ptr<Pending>& pending, const std::function<bool()>& done,
                   const std::function<api::Value()>& result) {
    if (done()) return pending->Resolve([value = result()] { return value; });
    poll_.Start(kPollInterval, [=, this] { ResolveWhen(pending, done, result); });
  }

  HeldCluster held_;
  chaos::HeldFault fault_;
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
  Must(chaos::CheckHeldFault(RoutedExperiment(source, *held), held->cluster()));
  return nullptr;
}

api::Value MakeInjection(Session& session, int64_t number, const HeldCluster& held, const api::Value& source,
                         uint64_t seed) {
  const chaos::Experiment experiment = RoutedExperiment(source, *held);
  Must(chaos::CheckDataLoss(experiment, held->cluster()));  // a fault of the API passes no other check
  session.Keep(number, std::make_shared<Injection>(held, experiment, seed));
  return nullptr;
}

template <void (Injection::*kStep)(const std::shared_ptr<Pending>&)>
api::Value StepInjection(Session& session, int64_t number, const std::shared_ptr<Injection>& injection) {
  const auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  ((*injection).*kStep)(pending);
  return nullptr;
}

api::Value StorageFacts(Session&, const std::string& text) {
  const volumes::OutcomeFacts facts = volumes::FactsIn(text);
  return api::Arr({facts.is_unfinished, facts.has_torn_file, facts.surviving_file});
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
  methods["storage_facts"] = MethodOf(StorageFacts);
  methods["fault_rows"] = MethodOf(FaultRows);
  methods["cluster.describe_injection"] = MethodOf(DescribeInjection);
  methods["cluster.check_injection"] = MethodOf(CheckInjection);
  methods["injection"] = MethodOf(MakeInjection);
  methods["injection.begin"] = MethodOf(StepInjection<&Injection::Begin>);
  methods["injection.end"] = MethodOf(StepInjection<&Injection::End>);
}

}  // namespace kp::python
