// The drivers of fixtures/install. Python starts their programs, because only it has the test's current environment.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "fixtures/install/helm.h"
#include "fixtures/install/kustomize.h"
#include "fixtures/install/lockstep.h"
#include "fixtures/install/manifests.h"

namespace kp::python {
namespace {

struct HeldGateway : Object {
  HeldCluster held;
  std::unique_ptr<fixtures::Lockstep> lockstep;
};

api::Value ToValue(const fixtures::HelmEnvironment& environment) {
  api::Value variables = api::Value::EmptyObject();
  for (const auto& [name, value] : environment) variables = variables.With(name, value);
  return variables;
}

api::Value HelmEnvironment(Session&, const Bytes& kubeconfig, const std::string& context, const std::string& ns) {
  return ToValue(fixtures::HelmEnvironmentFor(kubeconfig.text, context, ns));
}

// Returns the environment that leads Helm to it.
api::Value OpenGateway(Session& session, int64_t number, const HeldCluster& held, const Bytes& directory,
                       const std::string& ns) {
  auto* simulated = dynamic_cast<fixtures::SimCluster*>(&held->cluster());
  if (simulated == nullptr || !simulated->Has("apiserver"))
    Raise({Code::kUnimplemented, "this cluster has no simulated API server"});
  const auto gateway = std::make_shared<HeldGateway>();
  gateway->held = held;
  gateway->lockstep = Must(fixtures::Lockstep::Open(*simulated));
  session.Keep(number, gateway);
  return ToValue(Must(fixtures::HelmEnvironmentAt(gateway->lockstep->url(), directory.text, ns)));
}

api::Value NextOfGateway(Session&, const std::shared_ptr<HeldGateway>& gateway, int pid) {
  return Seconds(gateway->lockstep->Next(pid));
}

// The list is empty if the directory has no kustomization.
api::Value KustomizeCommands(Session&, const Bytes& directory) {
  std::vector<api::Value> commands;
  if (fixtures::KustomizationFile(directory.text).empty()) return api::Value::Array(commands);
  for (const std::vector<std::string>& command : fixtures::KustomizeCommands(directory.text))
    commands.push_back(api::Value::Array({command.begin(), command.end()}));
  return api::Value::Array(commands);
}

api::Value ObjectsOf(Session&, const api::Value& document) { return api::Value::Array(fixtures::ObjectsOf(document)); }

}  // namespace

void AddInstalls(Methods& methods) {
  methods["helm_environment"] = MethodOf(HelmEnvironment);
  methods["gateway"] = MethodOf(OpenGateway);
  methods["gateway.next"] = MethodOf(NextOfGateway);
  methods["kustomize_commands"] = MethodOf(KustomizeCommands);
  methods["objects_of"] = MethodOf(ObjectsOf);
}

}  // namespace kp::python
