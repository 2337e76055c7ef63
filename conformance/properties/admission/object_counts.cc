// The numbers of objects that ResourceQuotas admit and count.
#include <map>
#include <utility>

#include "conformance/properties/admission/neighbour.h"
#include "conformance/properties/admission/quota_trial.h"
#include "conformance/trials/model.h"

namespace kp::conformance {
namespace {

// An object of each resource whose only usage is its number. None of them leads to pods.
std::map<client::Resource, Value> PlainObjects() {
  const Value none = Value::EmptyObject();
  const Value pods = Obj({{"template", PodTemplate(Yaml("{trial: $T}"))}});
  const Value set = pods.With("replicas", 0).With("selector", Yaml("{matchLabels: {trial: $T}}"));
  const Value job = pods.With("suspend", true).With({"template", "spec", "restartPolicy"}, "Never");
  const Value cron = Yaml("{schedule: '@yearly', suspend: true}").With({"jobTemplate", "spec"}, job);
  const auto with_spec = [](const Value& spec) { return Obj({{"spec", spec}}); };
  return {{client::kConfigMaps, none},
          {client::kSecrets, none},
          {client::kResourceQuotas, none},
          {client::kLeases, none},
          {client::kPodTemplates, pods},
          {client::kReplicationControllers, with_spec(pods.With("replicas", 0))},
          {client::kDeployments, with_spec(set.With("paused", true))},
          {client::kReplicaSets, with_spec(set)},
          {client::kStatefulSets, with_spec(set.With("serviceName", "none"))},
          {client::kJobs, with_spec(job)},
          {client::kCronJobs, with_spec(cron)}};
}

Value DrawCount(Draw& draw, const client::Resource& resource, const Value& object) {
  std::vector<Value> keys = {"count/" + resource.QualifiedName()};
  if (resource.group.empty() && resource != client::kPodTemplates) keys.emplace_back(resource.plural);
  const Value input = DrawObjectTrial(
      draw, [&](Draw&) { return object; }, [&](Draw& in) { return DrawQuota(in, keys); }, DrawLabelEdit);
  // One quota could forbid the next. Few steps suffice for a number.
  Value steps = Arr({input["steps"][0]});
  if (input["steps"].size() > 1) steps = steps.Append(input["steps"][1]);
  steps = steps.Append(Yaml("{do: create, fit: 0}").With("object", object)).Append(Yaml("{do: delete}"));
  return input.With("quotas", Arr({input["quotas"][0]})).With("steps", steps);
}

// Kubernetes needs up to 30 seconds to discover the kind, so only simulations use it.
std::pair<client::Resource, Value> DefineWidgets(Context& t) {
  const client::Resource widgets{t.UniqueName("quota") + ".kubeproof.test", "v1", "widgets"};
  const Value spec = Yaml(R"({scope: Namespaced, names: {plural: widgets, kind: Widget},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]})");
  t.MustCreate(client::kCustomResourceDefinitions,
               Named(widgets.QualifiedName()).With("spec", spec.With("group", widgets.group)));
  t.Sleep(35s);
  return {widgets, Obj({{"apiVersion", widgets.GroupVersion()}, {"kind", "Widget"}})};
}

}  // namespace

BEHAVIOUR("properties/admission/object-counts") {
  const bool is_calm = IsCalmSimulation(t);
  std::map<client::Resource, Value> objects = PlainObjects();
  if (is_calm) objects.insert(DefineWidgets(t));
  std::vector<std::string> outcomes = {"admitted", "forbidden", "charged", "released"};
  std::map<std::string, client::Resource> resources;
  std::vector<Value> plurals;
  for (const auto& [resource, object] : objects) {
    resources[resource.plural] = resource;
    plurals.emplace_back(resource.plural);
    if (is_calm) outcomes.push_back(resource.plural);
  }
  const auto generate = [&](Draw& draw) {
    const client::Resource& resource = resources.at(draw.Text("resource", plurals));
    return DrawCount(draw, resource, objects.at(resource)).With("resource", resource.plural);
  };
  const auto check = [&](Trial& trial, const Value& input) {
    trial.Saw(input["resource"].str());
    CheckQuotaTrial(trial, input, CountedObjects(resources.at(input["resource"].str())), {});
  };
  CheckModel(t, {.generate = generate,
                 .check = check,
                 .outcomes = outcomes,
                 .trials = is_calm ? 32 : 12,
                 .at_once = 2,
                 .own_namespaces = true});
}

}  // namespace kp::conformance
