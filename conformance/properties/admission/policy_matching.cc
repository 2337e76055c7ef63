// The requests that a ValidatingAdmissionPolicy and its bindings match, in dry runs. A policy names only an invented
// API group, invented resources or names of its trial, and also requires the trial's label or one of its names.
#include <algorithm>

#include "conformance/properties/admission/policy_expressions.h"
#include "conformance/properties/admission/policy_world.h"
#include "conformance/properties/selected_labels.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kMatching{
    "A binding acts on a request exactly if both it and its policy match the request, no match condition is false, and "
    "a validation is false for one of its parameters, or there is a failure and failurePolicy is Fail.",
    "reference/kubernetes-api/policy-resources/validating-admission-policy-binding-v1/"
    "#ValidatingAdmissionPolicyBinding",
    "57e5447003 a8a9043a76 9d8d555637 6239e0ad5d fa8e35ba43 2f98b981dd ec0f74f02c f0903650d8 9b42f2c766 d28c089b05 "
    "5b9e8a5735 c6800a48ce 53f97c4c0f b20c40f5ef b1d091c654 b2eecb8f22 b0edae05e1 be8c3e2f5d e1f4e1d300 8c51f46264 "
    "7007c83849 e8670c968d e07b00226d dbdcc68594 064e66546c 1151dd819d 6a8d7a7762 304efe546f 2d993f47a9 4e601e9317 "
    "dc29f72812 747b4855bc d9cc7ca418 5a012793f8 a995d6037a 921b5fa777 b3b8407f79 5d63f82761 a90fe8dc2e 317cb53e1b "
    "3452f8c295 73ea5e98c1 c9e4fc852e 22682c884e ab4cb190fc 215b2f65ef 12b2d1539a e5dc70007f aed543775c 88d0e85213 "
    "4e01b0de87 6fe211cd8e 468556eb5a e8ad78d74e 5b4f979948 0f718f52bd a51b2b5dba 8a9883e6c4 e2fcff672d 66e0c2b494 "
    "dbc226a0ce 083ed0f2e9 539741b495 61dfa2d593 52c61196e2 2622224a27 d2703f3469 898b1b1093"};
constexpr std::string_view kMatchesParent = "subresource-wildcard-matches-the-resource";
constexpr std::string_view kAlwaysDenies = "misconfigured-binding-ignores-its-actions";
constexpr std::string_view kLacksNamespace = "match-conditions-lack-the-namespace-object";
// The name of a request is never a number.
constexpr const char* kError = "int(request.name) > 0";

bool Lists(const Value& list, const Value& item) { return std::ranges::count(list.items(), item) > 0; }

Value DrawMatchRule(Draw& draw, const PolicyWorld& world) {
  Value rule = Value::EmptyObject();
  const Value all = Arr({"*"});
  draw.Set(rule, "operations",
           {all, all, all, Arr({"CREATE"}), Arr({"UPDATE"}), Arr({"DELETE", "CREATE"}),
            Arr({"CONNECT", "UPDATE", "DELETE"})});
  draw.Set(rule, "apiVersions", {all, all, Arr({"v1"}), Arr({"v2"}), Arr({"v3", "v1"})});
  draw.Set(rule, "scope", {nullptr, nullptr, nullptr, "*", "Namespaced", "Cluster"});
  draw.Set(rule, "resourceNames", {nullptr, nullptr, nullptr, Arr({}), Arr({"$T-new"}), Arr({"$T", "$T-old"})});
  if (draw.Flag("core", 5)) {
    draw.Set(rule, "resources",
             {Arr({"namespaces"}), Arr({"namespaces", "pods"}), Arr({"namespaces", "pods/attach"}), Arr({"pods/*"})});
    return rule.With("apiGroups", Arr({""})).With("resourceNames", Arr({"$T-new"}));
  }
  draw.Set(rule, "resources",
           {Arr({"*/*"}), Arr({"*/*"}), all, Arr({kLocals}), Arr({kGlobals, kLocals}), Arr({"*/status"}),
            Arr({kLocals + std::string("/*")}), Arr({kLocals + std::string("/status"), kGlobals})});
  const std::string groups = draw.Text("apiGroups", {"own", "own", "two", "any", "any", "other"});
  const bool is_any = groups == "any" && !rule["resources"][0].AsString().starts_with('*');
  return rule.With("apiGroups", is_any              ? all
                                : groups == "other" ? Arr({"$T.test"})
                                : groups == "two"   ? Arr({"$T.test", world.group})
                                                    : Arr({world.group}));
}

Value DrawColourSelector(Draw& draw) {
  const Value options =
      Yaml(R"([{}, {matchLabels: {colour: red}}, {matchExpressions: [{key: colour, operator: Exists}]},
      {matchExpressions: [{key: colour, operator: NotIn, values: [red]}]},
      {matchExpressions: [{key: colour, operator: DoesNotExist}]},
      {matchExpressions: [{key: colour, operator: In, values: [blue, red]},
                          {key: colour, operator: NotIn, values: [blue]}]}])");
  return draw.Pick("selector", std::vector(options.items().begin(), options.items().end()));
}

// Each field restricts the requests once in `one_in` times.
Value DrawMatchResources(Draw& draw, const PolicyWorld& world, size_t one_in) {
  const auto rule = [&](Draw& in) { return DrawMatchRule(in, world); };
  Value match = Value::EmptyObject();
  draw.Set(match, "matchPolicy", {nullptr, "Exact", "Exact", "Equivalent"});
  if (draw.Flag("has rules", one_in / 2 + 1))
    match = match.With("resourceRules", draw.List("resourceRules", 1, 3, rule));
  if (draw.Flag("has exclusions", one_in + 1))
    match = match.With("excludeResourceRules", draw.List("excludeResourceRules", 1, 2, rule));
  for (const std::string field : {"namespaceSelector", "objectSelector"}) {
    if (draw.Flag("has " + field, one_in)) match = match.With(field, draw.One(field, DrawColourSelector));
  }
  return match;
}

// A policy that requires the trial's names, instead of its label, can match objects without labels.
Value DrawConstraints(Draw& draw, const PolicyWorld& world, bool is_by_name) {
  Value match = DrawMatchResources(draw, world, 8);
  if (!match.Has("resourceRules")) {
    const Value any = Yaml("{operations: ['*'], apiVersions: ['*']}");
    match =
        match.With("resourceRules", Arr({any.With("apiGroups", Arr({world.group})).With("resources", Arr({"*/*"})),
                                         any.With("apiGroups", Arr({""}))
                                             .With("resources", Arr({"namespaces", "pods/attach", "pods/portforward"}))
                                             .With("resourceNames", Arr({"$T-new"}))}));
  }
  if (!is_by_name) return match.With({"objectSelector", "matchLabels", "trial"}, "$T");
  Value rules;
  for (const Value& rule : match["resourceRules"].items()) {
    rules = rules.Append(rule["resourceNames"].empty() ? rule.With("resourceNames", Arr({"$T-old", "$T-new"})) : rule);
  }
  return match.With("resourceRules", rules);
}

Value DrawPolicy(Draw& draw, const PolicyWorld& world, bool is_by_name) {
  Value policy = Obj({{"matchConstraints", DrawConstraints(draw, world, is_by_name)}});
  draw.Set(policy, "failurePolicy", {nullptr, "Fail", "Ignore"});
  const std::string kind = draw.Text("paramKind", {"", "", "", "Local", "Local", "Global"});
  if (!kind.empty()) policy = policy.With("paramKind", Obj({{"apiVersion", world.group + "/v1"}, {"kind", kind}}));
  Value validation =
      Obj({{"expression", kind.empty() ? draw.Pick("validation", {"false", "false", "false", "false", kError})
                                       : "params != null && params.spec.passes"}});
  draw.Set(validation, "reason", {nullptr, "Forbidden", "RequestEntityTooLarge"});
  if (draw.Flag("has variables", 4)) {
    // A variable is evaluated only if it is used.
    policy = policy.With("variables", Arr({Obj({{"name", "unused"}, {"expression", kError}}),
                                           Obj({{"name", "inner"}, {"expression", validation["expression"]}}),
                                           Obj({{"name", "outer"}, {"expression", "variables.inner"}})}));
    validation = validation.With("expression", "variables.outer == true");
  }
  policy = policy.With("validations", draw.Flag("passing validation") ? Arr({Obj({{"expression", "true"}}), validation})
                                                                      : Arr({validation}));
  if (!draw.Flag("has conditions", 3)) return policy;
  int count = 0;
  return policy.With("matchConditions", draw.List("conditions", 2, 3, [&](Draw& in) {
    return Obj({{"name", "c" + std::to_string(count++)},
                {"expression", in.Pick("expression", {"true", kError, kError, "oldObject == null", "oldObject == null",
                                                      "object != null", "namespaceObject != null"})}});
  }));
}

Value DrawPolicyBinding(Draw& draw, const PolicyWorld& world, const Value& policy) {
  Value binding = Obj({{"policyName", draw.Flag("other policy", 16) ? "$T-missing" : "$T"}});
  const Value warn = Arr({"Warn"});
  draw.Set(
      binding, "validationActions",
      {warn, warn, warn, warn, warn, Arr({"Audit", "Warn"}), Arr({"Deny"}), Arr({"Audit", "Deny"}), Arr({"Audit"})});
  if (!draw.Flag("matches all", 6)) binding = binding.With("matchResources", DrawMatchResources(draw, world, 3));
  if (policy.Has("paramKind") == draw.Flag("lacks or wastes paramRef", 6)) return binding;
  Value ref = Obj({{"parameterNotFoundAction", draw.Pick("parameterNotFoundAction", {"Allow", "Deny"})}});
  ref = draw.Flag("by selector")
            ? ref.With("selector", draw.One("parameters", DrawColourSelector).With({"matchLabels", "parameter"}, "yes"))
            : ref.With("name", draw.Pick("name", {"red", "blue", "plain", "missing"}));
  const size_t ns =
      static_cast<size_t>(draw.Between("namespace", 0, policy["paramKind"]["kind"] == Value("Global") ? 7 : 3));
  return binding.With("paramRef", ns == 1 || ns == 2 ? ref.With("namespace", NameOf(world.namespaces[ns - 1])) : ref);
}

// An edit gives the policy, or the binding with the number `of`, another value in one `field`. Without a field, it
// deletes the object, which is later created again.
Value DrawPolicyEdit(Draw& draw, const PolicyWorld& world, const Value& policy, bool is_by_name) {
  const std::string field = draw.Text("field", {"failurePolicy", "matchConstraints", "matchConditions", "validations",
                                                "", "validationActions", "matchResources", "paramRef", "policyName"});
  if (field.empty()) return Obj({{"of", draw.Pick("of", {nullptr, 0, 1})}});
  const Value edit = Obj({{"field", field}});
  if (field == "failurePolicy") return edit.With("to", policy[field] == Value("Ignore") ? "Fail" : "Ignore");
  if (field == "validations") return edit.With("to", Yaml("[{expression: 'true'}]"));
  if (field == "matchConstraints") return edit.With("to", DrawConstraints(draw, world, is_by_name));
  if (field == "matchConditions")
    return edit.With("to", policy.Has(field) ? Value() : Yaml("[{name: a, expression: oldObject == null}]"));
  return edit.With("of", draw.Between("binding", 0, 1))
      .With("to", field == "policyName" ? "$T-missing" : DrawPolicyBinding(draw, world, policy)[field]);
}

Value DrawPolicyTrial(Draw& draw, const PolicyWorld& world) {
  const auto target = [](Draw& in, const std::vector<Value>& resources) {
    return Obj({{"resource", in.Pick("resource", resources)}, {"namespace", in.Between("namespace", 0, 1)}});
  };
  const bool is_by_name = draw.Flag("by name");
  const auto labels = [&](Draw& in) {
    Value drawn = is_by_name ? Value::EmptyObject() : Obj({{"trial", in.Flag("foreign", 12) ? "$T-other" : "$T"}});
    in.Set(drawn, "colour", {nullptr, nullptr, "red", "red", "blue"});
    return drawn;
  };
  const Value stored = target(draw, {kLocals, kLocals, kGlobals}).With("old", draw.One("old", labels));
  const auto request = [&](Draw& in) {
    if (in.Flag("connects", is_by_name ? 5 : 20)) {
      return Yaml("{resource: pods, operation: CONNECT, name: $T-new, version: v1}")
          .With("namespace", in.Between("namespace", 0, 1))
          .With("subresource", in.Pick("subresource", {"/attach", "/portforward"}));
    }
    const std::string operation =
        in.Text("operation", {"CREATE", "CREATE", "CREATE", "UPDATE", "UPDATE", "status", "DELETE"});
    Value drawn = operation == "CREATE" ? target(in, {kLocals, kLocals, kLocals, kGlobals, "namespaces"}) : stored;
    if (operation != "DELETE") drawn = drawn.With("new", operation == "status" ? stored["old"] : in.One("new", labels));
    return drawn.With("operation", operation == "status" ? "UPDATE" : operation)
        .With("subresource", operation == "status" ? "/status" : "")
        .With("name", operation == "CREATE" ? "$T-new" : "$T-old")
        .With("version", drawn["resource"] == Value("namespaces") ? "v1" : in.Pick("version", {"v1", "v2"}));
  };
  const Value policy = draw.One("policy", [&](Draw& in) { return DrawPolicy(in, world, is_by_name); });
  return Obj(
      {{"policy", policy},
       {"bindings", draw.List("bindings", 2, 5, [&](Draw& in) { return DrawPolicyBinding(in, world, policy); })},
       {"edits", draw.List("edits", 3, 3, [&](Draw& in) { return DrawPolicyEdit(in, world, policy, is_by_name); })},
       {"stored", stored},
       {"requests", draw.List("requests", 3, 13, request)}});
}

bool IsNamespaced(const Value& request) { return Lists(Arr({kLocals, "pods"}), request["resource"]); }

bool Matches(const Value& match, const Value& request, const PolicyWorld& world, const Reading& reading) {
  const std::string resource = request["resource"].str();
  const std::string subresource = request["subresource"].str();
  const bool is_core = resource == "namespaces" || resource == "pods";
  const auto is_matched = [&](const Value& rule) {
    const auto covers = [&](const char* list, const Value& item) {
      return Lists(rule[list], item) || Lists(rule[list], "*");
    };
    const auto names = [&](const std::string& pattern) { return Lists(rule["resources"], pattern); };
    const bool has_equivalent = match["matchPolicy"] != Value("Exact") && !is_core &&
                                (covers("apiVersions", "v1") || covers("apiVersions", "v2"));
    const bool is_below = !subresource.empty() || reading.contains(kMatchesParent);
    return covers("operations", request["operation"]) && covers("apiGroups", is_core ? "" : world.group) &&
           (covers("apiVersions", request["version"]) || has_equivalent) &&
           (names(resource + subresource) || names("*" + subresource) || names("*/*") ||
            (is_below && names(resource + "/*"))) &&
           rule["scope"] != Value(IsNamespaced(request) ? "Cluster" : "Namespaced") &&
           (rule["resourceNames"].empty() || Lists(rule["resourceNames"], request["name"]));
  };
  const auto is_selected = [&](const char* object) {
    return match["objectSelector"].empty() ||
           (request.Has(object) && AreSelectedLabels(request[object], match["objectSelector"]));
  };
  const Value& of_namespace =
      resource == "namespaces" ? request["new"] : world.NamespaceOf(request)["metadata"]["labels"];
  return (!match.Has("resourceRules") || std::ranges::any_of(match["resourceRules"].items(), is_matched)) &&
         std::ranges::none_of(match["excludeResourceRules"].items(), is_matched) &&
         (is_selected("old") || is_selected("new")) &&
         (resource == kGlobals || AreSelectedLabels(of_namespace, match["namespaceSelector"]));
}

enum class Evaluation : unsigned char { kPasses, kFalse, kFailure, kMisconfigured, kUnclear };

Evaluation Evaluate(const Value& policy, const Value& ref, const Value& request, const PolicyWorld& world,
                    const Reading& reading) {
  const bool is_local = IsNamespaced(request);
  bool is_skipped = false;
  bool has_error = false;
  for (const Value& condition : policy["matchConditions"].items()) {
    const std::string text = condition["expression"].str();
    has_error = has_error || text == kError;
    is_skipped = is_skipped || (text == "oldObject == null" && request.Has("old")) ||
                 (text == "object != null" && request["operation"] == Value("DELETE")) ||
                 (text == "namespaceObject != null" && (!is_local || reading.contains(kLacksNamespace)));
  }
  bool passes = false;
  if (policy.Has("paramKind") && !ref.is_null()) {
    const bool is_global = policy["paramKind"]["kind"] == Value("Global");
    const std::string ns = ref.Has("namespace") || is_global ? ref["namespace"].str()
                           : is_local                        ? NameOf(world.NamespaceOf(request))
                                                             : "";
    std::vector<Value> found = world.parameters;
    std::erase_if(found, [&](const Value& each) {
      const Value& metadata = each["metadata"];
      return metadata["namespace"].str() != ns ||
             !(ref.Has("name") ? metadata["name"] == ref["name"]
                               : AreSelectedLabels(metadata["labels"], ref["selector"]));
    });
    // The text does not say whether a namespace is in itself, nor whether conditions come before parameters.
    if (!is_global && ns.empty() && request["resource"] == Value("namespaces")) return Evaluation::kUnclear;
    if (is_global != ns.empty() || (found.empty() && ref["parameterNotFoundAction"] == Value("Deny"))) {
      return is_skipped ? Evaluation::kUnclear : Evaluation::kMisconfigured;
    }
    if (found.empty()) return Evaluation::kPasses;
    passes = std::ranges::all_of(found, [](const Value& each) { return each["spec"]["passes"].AsBool(); });
  }
  if (is_skipped) return Evaluation::kPasses;
  if (!has_error && policy["validations"] == Yaml("[{expression: 'true'}]")) return Evaluation::kPasses;
  const auto is_error = [](const Value& each) { return each["expression"] == Value(kError); };
  if (has_error || is_error(policy["variables"][1]) || std::ranges::any_of(policy["validations"].items(), is_error))
    return Evaluation::kFailure;
  return passes ? Evaluation::kPasses : Evaluation::kFalse;
}

// The status codes of a denial, or the numbers of the bindings that warn. It is empty if the text is unclear.
std::vector<Value> ResultsOf(const Value& input, const Value& request, const PolicyWorld& world,
                             const Reading& reading) {
  const Value& policy = input["policy"];
  std::vector<Value> denials;
  Value warning = Value::EmptyArray();
  const bool is_matched = !policy.is_null() && Matches(policy["matchConstraints"], request, world, reading);
  for (size_t i = 0; is_matched && i < input["bindings"].size(); ++i) {
    const Value& binding = input["bindings"][i];
    if (binding.is_null() || binding["policyName"].AsString().ends_with("-missing") ||
        !Matches(binding["matchResources"], request, world, reading))
      continue;
    const Evaluation evaluation = Evaluate(policy, binding["paramRef"], request, world, reading);
    if (evaluation == Evaluation::kPasses ||
        (evaluation != Evaluation::kFalse && policy["failurePolicy"] == Value("Ignore")))
      continue;
    if (evaluation == Evaluation::kUnclear) return {};
    if (Lists(binding["validationActions"], "Warn")) warning = warning.Append(i);
    if (!Lists(binding["validationActions"], "Deny") &&
        !(evaluation == Evaluation::kMisconfigured && reading.contains(kAlwaysDenies)))
      continue;
    const std::string reason = policy["validations"][policy["validations"].size() - 1]["reason"].str();
    if (evaluation != Evaluation::kFalse) denials.emplace_back(Obj({{"denied with", 422}}));
    denials.push_back(Obj({{"denied with", reason.empty() ? 422 : reason == "Forbidden" ? 403 : 413}}));
  }
  return denials.empty() ? std::vector{Obj({{"warnings of the bindings", warning}})} : denials;
}

std::string NameOfBinding(Trial& t, size_t number) { return t.Name("binding-" + std::to_string(number)); }

void CheckRequest(Trial& t, Judge& judge, const Value& input, const Value& request, const PolicyWorld& world) {
  const bool connects = request["operation"] == Value("CONNECT");
  const auto allowed = [&](const Reading& reading) { return ResultsOf(input, request, world, reading); };
  if ((connects && !world.admits_connections) || allowed({}).empty() || allowed({kMatchesParent}).empty() ||
      allowed({kLacksNamespace}).empty() || allowed({kMatchesParent, kLacksNamespace}).empty())
    return;
  const auto send = [&] {
    const Exchange answer = world.Try(t, request);
    if (answer.status >= 300 && !(connects && answer.status == 404)) return Obj({{"denied with", answer.status}});
    Value warning = Value::EmptyArray();
    for (size_t i = 0; i < input["bindings"].size(); ++i) {
      if (HasWarning(answer, NameOfBinding(t, i))) warning = warning.Append(i);
    }
    return Obj({{"warnings of the bindings", warning}});
  };
  const Value result = judge.Await(kMatching, "the result of " + api::ToJson(request), send, allowed);
  t.Saw(result.Has("denied with") ? "denied" : result["warnings of the bindings"].empty() ? "ignored" : "warned");
}

// Returns false, and does nothing, if the edit would change the result of no request.
bool CheckEdit(Trial& t, Judge& judge, const Value& input, const Value& edit, const PolicyWorld& world) {
  const bool is_policy = edit["of"].is_null();
  const auto number = static_cast<size_t>(edit["of"].AsInt());
  const Value& before = is_policy ? input["policy"] : input["bindings"][number];
  const std::string field = edit["field"].str();
  const Value spec = field.empty()          ? Value()
                     : edit["to"].is_null() ? before.Without(field)
                                            : before.With(field, edit["to"]);
  const Value after =
      is_policy ? input.With("policy", spec) : input.With("bindings", input["bindings"].WithItem(number, spec));
  const auto requests = input["requests"].items();
  const Value* changed = std::ranges::find_if(requests, [&](const Value& request) {
    return ResultsOf(input, request, world, {}) != ResultsOf(after, request, world, {});
  });
  if (changed == requests.end()) return false;
  const auto& resource = is_policy ? client::kValidatingAdmissionPolicies : client::kValidatingAdmissionPolicyBindings;
  const std::string name = is_policy ? t.prefix() : NameOfBinding(t, number);
  if (spec.is_null()) {
    t.MustDelete(resource, name);
  } else {
    t.MustPatch(resource, name, client::PatchType::kJson,
                Arr({Yaml("{op: replace, path: /spec}").With("value", spec)}));
  }
  AwaitCompilation(t);
  CheckRequest(t, judge, after, *changed, world);
  t.Saw("edited");
  if (!spec.is_null()) return true;
  t.MustCreate(resource, Named(name).With("spec", before));
  AwaitCompilation(t);
  CheckRequest(t, judge, input, *changed, world);
  return true;
}

void CheckPolicyTrial(Trial& t, const Value& input, const PolicyWorld& world) {
  const Value stored = input["stored"].With("version", "v1").With("name", t.Name("old"));
  t.Must(t.CreateAt(world.RefOf(stored), world.ObjectOf(stored, stored["old"])), "create an object");
  t.MustCreate(client::kValidatingAdmissionPolicies, Named(t.prefix()).With("spec", input["policy"]));
  for (size_t i = 0; i < input["bindings"].size(); ++i) {
    t.MustCreate(client::kValidatingAdmissionPolicyBindings,
                 Named(NameOfBinding(t, i)).With("spec", input["bindings"][i]));
  }
  world.AwaitBindings(t);
  Judge judge(t, {kMatchesParent, kAlwaysDenies, kLacksNamespace});
  for (const Value& request : input["requests"].items()) CheckRequest(t, judge, input, request, world);
  for (const Value& edit : input["edits"].items()) {
    if (CheckEdit(t, judge, input, edit, world)) break;
  }
  judge.Finish();
}

}  // namespace

BEHAVIOUR("properties/admission/policy-matching") {
  const PolicyWorld world = PreparePolicies(t);
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawPolicyTrial(draw, world); },
                 .check = [&](Trial& trial, const Value& input) { CheckPolicyTrial(trial, input, world); },
                 .outcomes = {"denied", "warned", "ignored", "edited"},
                 .covers = {{client::kValidatingAdmissionPolicies, "spec"},
                            {client::kValidatingAdmissionPolicyBindings, "spec"}},
                 .trials = 50,
                 .at_once = 25});
  if (t.cluster().Has("identities")) CheckPolicyExpressions(t, world);
}

}  // namespace kp::conformance
