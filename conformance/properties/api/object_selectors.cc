// Label selectors in the fields of objects. All trials select among the same pods, which no scheduler handles.
#include <algorithm>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kValidSelector{
    "In and NotIn need values, Exists and DoesNotExist take none, and there are no other operators. Keys and values "
    "are those of labels. The selector of a workload must match the labels of its template.",
    "reference/kubernetes-api/common-definitions/label-selector/",
    "cb640634ad a40d2da0e5 1ae59d295b 5f57bab32a 9d62cdf785 1b4079bec8 0981fcb02d"};
constexpr Rule kMatching{
    "A selector matches the objects that meet all of matchLabels and matchExpressions. An empty selector matches all "
    "objects, and a null selector matches none.",
    "reference/kubernetes-api/common-definitions/label-selector/",
    "ff249565f0 f2e3b1badd 2d6e42e74a 8fe277ad30 5fd28b0e64 3827bfa49c ddd4965f3c"};
constexpr Rule kScaleSelector{"The status of a Scale has the selector of its workload, in the syntax of a query.",
                              "concepts/overview/working-with-objects/labels/#set-references-in-api-objects"};

constexpr char kPodLabels[] = "[{}, {a: x}, {a: x, b: x}, {a: x, b: xy}, {a: xy, b: ''}, {a: '', b: x}, {b: x}]";

// The places of selectors. SET stands for a LabelSelector, MAP for its matchLabels, and POD for a pod template.
constexpr char kPlaces[] = R"(
  replicasets: {group: apps, spec: {replicas: 0, selector: SET, template: POD}}
  statefulsets: {group: apps, spec: {replicas: 0, serviceName: a, selector: SET, template: POD}}
  replicationcontrollers: {spec: {replicas: 0, selector: MAP, template: POD}}
  deployments: {group: apps, spec: {selector: SET, template: POD}}
  daemonsets: {group: apps, spec: {selector: SET, template: POD}}
  jobs: {group: batch, spec: {manualSelector: true, selector: SET, template: POD}}
  services: {spec: {clusterIP: None, selector: MAP}}
  poddisruptionbudgets: {group: policy, spec: {selector: SET}}
  persistentvolumeclaims: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}, selector: SET}}
  networkpolicies: {group: networking.k8s.io, spec: {podSelector: SET}}
  networkpolicies ingress:
    {group: networking.k8s.io, spec: {podSelector: {}, ingress: [{from: [{podSelector: {}}, {podSelector: SET}]}]}}
  networkpolicies egress:
    {group: networking.k8s.io, spec: {podSelector: {}, egress: [{}, {to: [{namespaceSelector: SET}]}]}}
  podtemplates spread:
    spec:
      topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, labelSelector: SET}]
  podtemplates required:
    spec:
      affinity:
        podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: a, labelSelector: SET}]}
  podtemplates preferred:
    spec:
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - {weight: 1, podAffinityTerm: {topologyKey: a, namespaceSelector: SET}}
)";

Value DrawExpression(Draw& draw) {
  const std::string op = draw.Text("operator", {"In", "NotIn", "Exists", "DoesNotExist"});
  const Value expression = Obj({{"key", draw.Pick("key", {"a", "b"})}, {"operator", op}});
  return op.ends_with("In") ? expression.With("values", draw.Subset("values", {"x", "xy", ""}, 1)) : expression;
}

Value DrawLabelSelector(Draw& draw) {
  Value selector = Obj({{"matchExpressions", draw.List("matchExpressions", 0, 3, DrawExpression)}});
  draw.Set(selector, "matchLabels",
           {nullptr, nullptr, nullptr, Yaml("{a: x}"), Yaml("{b: x}"), Yaml("{a: ''}"), Yaml("{a: x, b: xy}")});
  return selector;
}

// The flaw is a label or an expression.
Value DrawUse(Draw& draw) {
  const Value places = Yaml(kPlaces);
  std::vector<Value> names = {"replicasets", "deployments"};
  for (const api::Member& place : places.members()) names.emplace_back(place.key.text());
  const Value flaws = Yaml(R"([{key: c, operator: NotIn}, {key: c, operator: NotIn, values: []}, {key: a, operator: In},
      {key: a, operator: Exists, values: [x]}, {key: c, operator: DoesNotExist, values: ['']}, {key: c},
      {key: c, operator: notin, values: [x]}, {key: a, operator: Gt, values: ['1']}, {operator: DoesNotExist},
      {key: c/d/e, operator: DoesNotExist}, {key: c, operator: NotIn, values: [x, -x]}, {c_: x}, {c: x_}])");
  return Obj({{"place", draw.Pick("place", names)},
              {"selector", draw.One("selector", DrawLabelSelector)},
              {"labels", draw.Between("labels", 0, 6)},
              {"flaw", draw.Flag("flawed") ? draw.Pick("flaw", std::vector(flaws.items().begin(), flaws.items().end()))
                                           : Value()}});
}

Value DrawObjectSelectors(Draw& draw) {
  const auto budget = [](Draw& inner) { return inner.Flag("null", 6) ? Value() : DrawLabelSelector(inner); };
  return Obj({{"placements", draw.List("placements", 6, 14, DrawUse)},
              {"budget", draw.List("budget", 2, 3, budget)},
              {"workload", draw.Pick("workload", {"replicasets", "statefulsets", "replicationcontrollers"})},
              {"selector", draw.One("selector", DrawLabelSelector)}});
}

bool SelectorMatches(const Value& selector, const Value& labels) {
  const auto has = [&](const api::Member& label) { return labels.Get(label.key) == label.value; };
  const auto meets = [&](const Value& expression) {
    const Value& label = labels[expression["key"].AsString()];
    const std::string op = expression["operator"].str();
    if (!op.ends_with("In")) return label.is_null() == (op == "DoesNotExist");
    return (std::ranges::count(expression["values"].items(), label) > 0) == (op == "In");
  };
  return !selector.is_null() && std::ranges::all_of(selector["matchLabels"].members(), has) &&
         std::ranges::all_of(selector["matchExpressions"].items(), meets);
}

// The names of the pods, which are their places in kPodLabels.
std::vector<Value> MatchingPods(const Value& selector) {
  std::vector<Value> names;
  for (size_t i = 0; i < Yaml(kPodLabels).size(); ++i) {
    if (SelectorMatches(selector, Yaml(kPodLabels)[i])) names.emplace_back(std::to_string(i));
  }
  return names;
}

Value Substituted(Value value, const Value& parts) {
  if (value.is_string()) return parts.Has(value.AsString()) ? parts[value.AsString()] : value;
  for (size_t i = 0; i < value.items().size(); ++i) value = value.WithItem(i, Substituted(value[i], parts));
  for (const Value object = value; const api::Member& member : object.members())
    value = value.With(member.key.text(), Substituted(member.value, parts));
  return value;
}

struct Place {
  explicit Place(const std::string& name)
      : spec(Yaml(kPlaces)[name]["spec"]),
        resource{Yaml(kPlaces)[name]["group"].str(), "v1", name.substr(0, name.find(' '))} {}

  bool TakesMap() const { return spec["selector"] == Value("MAP"); }
  // The part of a selector that the place takes.
  Value Taken(const Value& selector) const { return TakesMap() ? selector.Without("matchExpressions") : selector; }

  Value Object(const std::string& name, const Value& selector, const Value& labels) const {
    Value pod = PodTemplate(labels);
    if (resource == client::kJobs) pod = pod.With({"spec", "restartPolicy"}, "Never");
    const Value filled = Substituted(spec, Obj({{"SET", selector}, {"MAP", selector["matchLabels"]}, {"POD", pod}}));
    if (resource != client::kPodTemplates) return Named(name).With("spec", filled);
    return Named(name).With({"template", "spec"}, filled.With("containers", pod["spec"]["containers"]));
  }

  Value spec;
  client::Resource resource;
};

bool SelectsAll(const Value& selector) {
  return selector["matchLabels"].empty() && selector["matchExpressions"].empty();
}

void CheckUse(Trial& t, const Value& use) {
  const Place place(use["place"].str());
  const Value labels = Yaml(kPodLabels)[static_cast<size_t>(use["labels"].AsInt())];
  const Value& flaw = use["flaw"];
  const bool is_expression = flaw.Has("key") || flaw.Has("operator");
  Value selector = use["selector"];
  if (is_expression) selector = selector.With("matchExpressions", selector["matchExpressions"].Append(flaw));
  if (!is_expression && !flaw.is_null())
    selector = selector.With({"matchLabels", flaw.members()[0].key.text()}, flaw.members()[0].value);
  selector = place.Taken(selector);
  const bool is_workload = place.spec.Has("template");
  // The meaning of an empty selector depends on its place.
  if (is_workload && SelectsAll(selector)) return;
  const bool is_flawed = !flaw.is_null() && !(is_expression && place.TakesMap());
  const bool is_valid = !is_flawed && (!is_workload || SelectorMatches(selector, labels));
  const Context::ApiResult result =
      t.Create(place.resource, place.Object(t.Name("a"), selector, labels), {.dry_run = true});
  t.Equal(kValidSelector,
          "in " + use["place"].str() + ", the selector " + api::ToJson(selector) +
              (is_workload ? " for the labels " + api::ToJson(labels) : ""),
          result.ok()                    ? "accepted"
          : result.error().code() == 422 ? "rejected"
                                         : result.error().ToString(),
          is_valid ? "accepted" : "rejected");
  t.Saw(is_valid ? "accepted" : is_flawed ? "invalid" : "unmatched");
}

Value CountingBudget(const std::string& name, const Value& selector) {
  return Named(name).With("apiVersion", "policy/v1").With("spec", Obj({{"minAvailable", 0}, {"selector", selector}}));
}

// Null until the controller has seen the spec.
Value CountedPods(Context& t, const std::string& name) {
  const Value budget = t.MustGet(client::kPodDisruptionBudgets, name);
  const bool is_seen = budget["status"]["observedGeneration"] == budget["metadata"]["generation"];
  return is_seen ? Value(budget["status"]["expectedPods"].AsInt()) : Value();
}

void CheckBudget(Trial& t, const Value& selectors) {
  const std::string name = t.Name("budget");
  for (size_t i = 0; i < selectors.size(); ++i) {
    const Value budget = CountingBudget(name, selectors[i]);
    const Value patch = Arr({Obj({{"op", "add"}, {"path", "/spec"}, {"value", budget["spec"]}})});
    if (i == 0) t.MustCreate(client::kPodDisruptionBudgets, budget);
    if (i > 0) t.MustPatch(client::kPodDisruptionBudgets, name, client::PatchType::kJson, patch);
    t.Becomes(
        kMatching, "the number of pods of a PodDisruptionBudget with the selector " + api::ToJson(selectors[i]),
        [&] { return CountedPods(t, name); }, MatchingPods(selectors[i]).size());
  }
}

void CheckScale(Trial& t, const Place& place, const Value& selector) {
  const std::vector<Value> expected = MatchingPods(selector);
  if (expected.empty() || SelectsAll(selector)) return;
  const Value labels = Yaml(kPodLabels)[static_cast<size_t>(expected[0].str()[0] - '0')];
  t.MustCreate(place.resource, place.Object(t.Name("scaled"), selector, labels));
  const std::string text =
      t.Must(t.Get(place.resource, t.Name("scaled"), "scale"), "get the Scale")["status"]["selector"].str();
  std::vector<Value> listed;
  for (const Value& pod : t.MustList(client::kPods, {text})) listed.emplace_back(NameOf(pod));
  std::ranges::sort(listed, {}, &Value::str);
  t.Equal(kScaleSelector, "the list of pods for \"" + text + "\", which stands for " + api::ToJson(selector) + ",",
          Value::Array(listed), Value::Array(expected));
  t.Saw("serialized");
}

void CheckObjectSelectors(Trial& t, const Value& input) {
  for (const Value& use : input["placements"].items()) CheckUse(t, use);
  CheckBudget(t, input["budget"]);
  const Place scaled(input["workload"].str());
  CheckScale(t, scaled, scaled.Taken(input["selector"]));
}

}  // namespace

BEHAVIOUR("properties/api/object-selectors") {
  // No workload adopts a pod that has a controller.
  const Value owner = t.MustCreate(client::kConfigMaps, ConfigMap("owner"));
  const Value reference =
      Yaml("{apiVersion: v1, kind: ConfigMap, name: owner, controller: true}").With("uid", UidOf(owner));
  const Value pods = Yaml(kPodLabels);
  for (size_t i = 0; i < pods.size(); ++i) {
    const Value pod = Pod(std::to_string(i), pods[i]).With({"spec", "schedulerName"}, t.ns());
    t.MustCreate(client::kPods, pod.With({"metadata", "ownerReferences"}, Arr({reference})));
  }
  t.MustCreate(client::kPodDisruptionBudgets, CountingBudget("all", Value::EmptyObject()));
  t.Eventually(
      "an empty selector matches all pods", [&] { return CountedPods(t, "all") == Value(pods.size()); }, 90s);
  t.MustDelete(client::kPodDisruptionBudgets, "all");
  CheckModel(t, {.generate = DrawObjectSelectors,
                 .check = CheckObjectSelectors,
                 .outcomes = {"accepted", "invalid", "unmatched", "serialized"},
                 .trials = 22});
}

}  // namespace kp::conformance
