// The faults of a test, which are those of experiments.
#include <exception>

#include "bindings/cpp/library/cluster_state.h"
#include "reports/verdict.h"

namespace kubeproof {
namespace {

namespace api = kp::api;
namespace chaos = kp::chaos;

constexpr char kUsualTimeLimit[] = "10m";
// The fault restart-workload lasts for up to ten minutes.
constexpr Duration kStepTimeout = std::chrono::minutes(11);

// The object that delete-object creates again.
api::Value Recreatable(Cluster& cluster, const api::Value& object) {
  const Ref ref{object["apiVersion"].str(), object["kind"].str(), object["name"].str(),
                std::string(object["namespace"].AsString("default"))};
  const api::Value found = ValueAccess::Unwrap(cluster.Get(ref));
  if (found.is_null()) throw Error("delete-object: there is no " + ref.kind + " " + ref.name);
  api::Value metadata;
  for (const char* field : {"name", "namespace", "labels", "annotations"}) {
    if (found["metadata"].Has(field)) metadata = metadata.With(field, found["metadata"][field]);
  }
  return found.Without("status").With("metadata", metadata);
}

chaos::Experiment ExperimentWith(const api::Value& fault, const api::Value& objects) {
  const api::Value probe = api::Obj({{"name", "the cluster answers"}, {"path", "/version"}, {"mayFailFor", "24h"}});
  const api::Value spec = api::Obj(
      {{"settle", "0s"}, {"objects", objects}, {"faults", api::Arr({fault})}, {"steadyState", api::Arr({probe})}});
  const api::Value source = api::Obj({{"apiVersion", "chaos.kubeproof/v1"},
                                      {"kind", "Experiment"},
                                      {"metadata", api::Obj({{"name", "test"}})},
                                      {"spec", spec}});
  return Must(chaos::ParseHeldFault(source, kp::fixtures::Backend::kSim));
}

chaos::Experiment ExperimentOf(Cluster& cluster, std::string_view text) {
  const api::Value fault = ValueAccess::Unwrap(Value::Parse(text));
  if (!fault.Has("fault")) {
    throw Error("expected a fault such as {fault: kill, target: leader}, but got " + std::string(text));
  }
  const bool deletes = fault["fault"].AsString() == "delete-object" && fault.Has("object");
  const api::Value objects = deletes ? api::Arr({Recreatable(cluster, fault["object"])}) : api::Value::EmptyArray();
  if (fault.Has("for")) return ExperimentWith(fault, objects);
  chaos::Experiment limited = ExperimentWith(fault.With("for", kUsualTimeLimit), objects);
  return limited.faults.front().has_duration() ? limited : ExperimentWith(fault, objects);
}

void ThrowUnlessEffective(const InjectedFault& fault) {
  kp::reports::Claim claim("the fault has had an effect");
  RequireEffect(fault, claim);
  const kp::reports::Verdict verdict = kp::reports::Decide(claim);
  if (!verdict.passed()) throw NoEffect(verdict.Line());
}

}  // namespace

void RequireEffect(const InjectedFault& fault, kp::reports::Claim& claim) {
  const chaos::TimedFault& timed = fault.held->fault();
  const chaos::FaultVerdict verdict = timed.Judge();
  const std::string subject = "the fault " + fault.name + " ";
  if (timed.span() && !timed.over()) {
    claim.Doubt(subject + "has not ended, so its effect is unknown");
    return;
  }
  claim.Needs(verdict.objection.empty(), subject + "had an effect", subject + verdict.objection);
  for (const std::string& limit : verdict.limits) claim.Limit(subject + limit);
}

void Cluster::Inject(std::string_view fault, const std::function<void()>& body) {
  if (!body) throw Error("Inject needs a function to run while the fault is held");
  kp::fixtures::Cluster& cluster = *state_->cluster;
  if (cluster.backend() != kp::fixtures::Backend::kSim) throw Error("Inject works only on a simulated cluster");
  const chaos::Experiment experiment = ExperimentOf(*this, fault);
  const chaos::PlannedBreak& plan = experiment.faults.front();
  if (plan.api && !state_->options.api_faults) throw Error(plan.ToString() + " needs ClusterOptions::api_faults");
  Must(chaos::CheckHeldFault(experiment, cluster));
  const uint64_t step = ++state_->steps;
  const uint64_t seed = kp::Random(state_->options.seed).Fork("fault " + std::to_string(state_->faults.size())).Next();
  auto held = Must(chaos::HeldFault::Make(cluster, *state_->api, experiment, seed));
  const InjectedFault& injected = state_->faults.emplace_back(InjectedFault{plan.ToString(), step, std::move(held)});

  injected.held->Begin();
  cluster.Pump([&] { return injected.held->is_decided(); }, kStepTimeout);
  std::exception_ptr failure;
  try {
    if (injected.held->fault().span()) body();
  } catch (...) {
    failure = std::current_exception();
  }
  injected.held->fault().Release();
  cluster.Pump([&] { return injected.held->fault().over(); }, kStepTimeout);
  if (failure) std::rethrow_exception(failure);
  ThrowUnlessEffective(injected);
}

}  // namespace kubeproof
