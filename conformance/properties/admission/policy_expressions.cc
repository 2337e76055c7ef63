// Most validations here fail, and report a value as "[[name=value]]" in their message. One response thus shows many.
#include "conformance/properties/admission/policy_expressions.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "conformance/properties/access/policy_rules.h"
#include "conformance/trials/model.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {
namespace {

constexpr Rule kSeenValues{
    "Expressions see the request, its objects in the matched version, its user's permissions, and the present "
    "namespace "
    "and parameters. A failed validation gives its computed message if that is one line, or else its static one. The "
    "first failure gives the reason of a denial, and a missing paramKind is a failure.",
    "reference/access-authn-authz/validating-admission-policy/#validation-expression",
    "8c2a34aed8 0084d59d0d 3af08465c0 4d579655a3 6f0565e16f fa95432c66 3012e6b701 ca5140d733 a1793fbafb fddca82265 "
    "a1cf7feef2 327cb363d3 78eca57d1e 3dd22b1863 e5a28c6735 7c47cf87b1 b5a79006fa 0d0f3b2d64 827df90bb7 66cf4c1fa5 "
    "b813b872ab bef6ed60e8 008a178840 5462d3b58f 2311caccee 5a83907eac"};
constexpr Rule kExemptKinds{
    "No policy applies to policies and their bindings.",
    "reference/access-authn-authz/validating-admission-policy/#api-kinds-exempt-from-admission-validation"};

constexpr char kReportedFacts[] = R"yaml(
- [request, "request.operation + ' ' + request.name + ' ' + (has(request.namespace) ? request.namespace : '') + ' ' +
    (has(request.subResource) ? request.subResource : '') + ' ' + (request.dryRun ? 'dry' : 'wet')"]
- [type, "request.resource.group + ' ' + request.resource.resource + ' ' + request.kind.kind + ' ' +
    request.resource.version + request.kind.version + request.requestResource.version + request.requestKind.version"]
- [tag, variables.tag]
- [user, "request.userInfo.username + (request.userInfo.groups.exists(g, g == '$T-group') ? ' member' : '')"]
- [object, "object == null ? 'null' : object.apiVersion + ' ' + object.kind + ' ' + object.metadata.labels.colour"]
- [old, "oldObject == null ? 'null' : oldObject.apiVersion + ' ' + oldObject.metadata.labels.colour"]
- [namespace, "namespaceObject == null ? 'null' : namespaceObject.metadata.name + ' ' +
    ('$T' in namespaceObject.metadata.labels ? namespaceObject.metadata.labels['$T'] : '')"]
- [params, "params == null ? 'null' : params.metadata.name + ' ' + params.metadata.labels.colour"]
)yaml";

// Those with `gives` fail with that message.
constexpr char kPlainValidations[] = R"yaml(
- {expression: 'true'}
- {expression: 'true || int(request.name) > 0'}
- {expression: 'int(request.name) > 0', errs: true}
- {expression: 'false', gives: static}
- {expression: 'false', gives: computed, messageExpression: "'[[computed]]'"}
- {expression: 'false', gives: static, messageExpression: 'string(int(request.name))'}
- {expression: 'false', gives: static, messageExpression: "''"}
- {expression: 'false', gives: static, messageExpression: "'  '"}
- {expression: 'false', gives: static, messageExpression: "'[[two]]\\n[[lines]]'"}
)yaml";

// The user and a ServiceAccount may bless the stored object or its status in the first namespace. Each of these
// validations fails if the check is allowed.
Value DrawAccessCheck(Draw& draw, const PolicyWorld& world, const std::string& subresource) {
  const std::string wrong =
      draw.Text("wrong", {"", "", "", "who", "group", "namespace", "name", "subresource", "verb"});
  const auto call = [&](const std::string& name, const std::string& right, const std::string& other) {
    return "." + name + "('" + (wrong == name ? other : right) + "')";
  };
  const std::string check = wrong == "verb" ? ".check('curse').allowed()" : ".check('bless').allowed()";
  if (draw.Flag("path", 5)) {
    const std::string path =
        "!authorizer" + call("path", "/" + world.marker + (wrong == "name" ? "/a" : ""), "") + check;
    return Obj({{"expression", path}, {"gives", wrong == "name" || wrong == "verb" ? Value() : "static"}});
  }
  const std::string who = wrong == "who"                ? ".serviceAccount('$NS', '$T-other')"
                          : draw.Flag("ServiceAccount") ? ".serviceAccount('$NS', '$T')"
                                                        : "";
  return Obj({{"expression", "!authorizer" + who + call("group", world.group, "$T.test") +
                                 call("resource", kLocals, "") + call("subresource", subresource, "scale") +
                                 call("namespace", "$NS", "$NS-2") + call("name", "$T-old", "$T-new") + check},
              {"gives", wrong.empty() ? "static" : Value()}});
}

Value DrawExpressionTrial(Draw& draw, const PolicyWorld& world) {
  const std::string blessed = draw.Text("blessed subresource", {"", "", "status"});
  const auto validation = [&](Draw& in) {
    const Value plain = Yaml(kPlainValidations);
    Value drawn = in.Flag("checks access") ? DrawAccessCheck(in, world, blessed)
                                           : in.Pick("plain", std::vector(plain.items().begin(), plain.items().end()));
    in.Set(drawn, "reason", {nullptr, "Invalid", "Forbidden", "RequestEntityTooLarge"});
    return drawn;
  };
  const auto labels = [](Draw& in) { return Obj({{"trial", "$T"}, {"colour", in.Pick("colour", {"red", "blue"})}}); };
  const Value stored = Obj({{"resource", draw.Pick("resource", {kLocals, kLocals, kLocals, kGlobals})},
                            {"namespace", draw.Pick("namespace", {0, 0, 0, 1})},
                            {"old", draw.One("old", labels)}});
  const auto request = [&](Draw& in) {
    const std::string operation = in.Text("operation", {"CREATE", "UPDATE", "status", "DELETE"});
    const Value drawn = operation == "CREATE" ? stored.Without("old") : stored;
    return (operation == "DELETE" ? drawn
                                  : drawn.With("new", operation == "status" ? stored["old"] : in.One("new", labels)))
        .With("operation", operation == "status" ? "UPDATE" : operation)
        .With("subresource", operation == "status" ? "/status" : "")
        .With("name", operation == "CREATE" ? "$T-new" : "$T-old")
        .With("version", in.Pick("version", {"v1", "v2"}));
  };
  // A step gives a colour to a parameter or to the namespace. Null deletes the parameter or the label.
  const auto step = [&](Draw& in) {
    return Obj({{"of", in.Pick("of", {"$T-a", "$T-a", "$T-b", "$T-c", "namespace", "namespace"})},
                {"colour", in.Pick("colour", {"green", "green", "blue", "unselected", nullptr})},
                {"request", in.One("request", request)}});
  };
  return Obj({{"stored", stored},
              {"blessed", blessed},
              {"validations", draw.List("validations", 3, 8, validation)},
              {"in variables", draw.Flag("in variables")},
              {"skips", draw.Pick("skips", {"nothing", "blue"})},
              {"tag", "first"},
              {"paramKind", "Local"},
              {"edit", draw.Pick("edit", {Arr({"tag", "second"}), Arr({"skips", "red"})})},
              {"version", draw.Pick("version", {"*", "v1", "v2"})},
              {"failurePolicy", draw.Pick("failurePolicy", {"Fail", "Ignore"})},
              {"action", draw.Pick("action", {"Warn", "Warn", "Deny"})},
              {"parameters", draw.Pick("parameters", {"selector", "selector", "selector", "name", "none"})},
              {"first", draw.One("first", request)},
              {"steps", draw.List("steps", 3, 6, step)}});
}

Value ReportingPolicy(Trial& t, const Value& input, const PolicyWorld& world) {
  Value validations;
  for (const Value& each : input["validations"].items()) {
    const std::string message = "[[static " + std::to_string(validations.size()) + "]]";
    validations =
        validations.Append(each.Has("errs") ? each.Without("errs") : each.Without("gives").With("message", message));
  }
  Value variables = Arr({Obj({{"name", "tag"}, {"expression", "'" + input["tag"].str() + "'"}})});
  const Value facts = t.Filled(Yaml(kReportedFacts));
  for (const Value& fact : facts.items()) {
    std::string text = fact[1].str();
    if (input["in variables"].AsBool()) {
      variables = variables.Append(Obj({{"name", "of_" + fact[0].str()}, {"expression", text}}));
      text = "variables.of_" + fact[0].str();
    }
    validations = validations.Append(
        Obj({{"expression", "false"}, {"messageExpression", "'[[" + fact[0].str() + "=' + (" + text + ") + ']]'"}}));
  }
  validations = validations.Append(
      Yaml(R"y({expression: "!authorizer.requestResource.check('bless').allowed()", message: '[[blessed]]'})y"));
  const Value rule = Yaml("{operations: ['*'], resources: ['*/*']}").With("apiVersions", Arr({input["version"]}));
  const Value exempt = Yaml(R"({operations: [UPDATE], apiGroups: [admissionregistration.k8s.io], apiVersions: [v1],
      resources: [validatingadmissionpolicies, validatingadmissionpolicybindings]})");
  const Value match = Obj({{"resourceRules", Arr({rule.With("apiGroups", Arr({world.group})), exempt})}});
  const std::string condition = "params == null || params.metadata.labels.colour != '" + input["skips"].str() + "'";
  return Obj({{"matchConstraints", match.With({"objectSelector", "matchLabels", "trial"}, t.prefix())},
              {"matchConditions", Arr({Obj({{"name", "a"}, {"expression", condition}})})},
              {"paramKind", Obj({{"apiVersion", world.group + "/v1"}, {"kind", input["paramKind"]}})},
              {"failurePolicy", input["failurePolicy"]},
              {"variables", variables},
              {"validations", validations}});
}

// The status, followed by the sorted reports.
Value Summary(int status, const std::set<std::string>& reports) {
  Value summary = Arr({status});
  for (const std::string& report : reports) summary = summary.Append(report);
  return summary;
}

Value SummaryOf(const Exchange& answer) {
  std::string text = answer.status < 300 ? "" : answer.body["message"].str();
  for (const std::string_view warning : answer.headers.All("warning")) text += warning;
  std::set<std::string> reports;
  for (size_t at = text.find("[["); at != std::string::npos; at = text.find("[[", at + 2))
    reports.insert(text.substr(at + 2, text.find("]]", at) - at - 2));
  return Summary(std::max(answer.status, 201) == 201 ? 200 : answer.status, reports);
}

class ExpressionTrial {
 public:
  ExpressionTrial(Trial& t, Value input, const PolicyWorld& world) : t_(t), input_(std::move(input)), world_(world) {}

  void Run() {
    Prepare();
    Check(input_["first"]);
    Edit(Value(input_["edit"]));  // changes only a variable or only a condition
    for (const Value& step : input_["steps"].items()) {
      Paint(step["of"].str(), step["colour"]);
      Check(step["request"]);
    }
    const Value patch = Value().With({"metadata", "labels", "trial"}, t_.prefix());
    for (const auto& resource : {client::kValidatingAdmissionPolicies, client::kValidatingAdmissionPolicyBindings}) {
      const Exchange answer = Send(t_, "PATCH", PathTo(t_, resource, t_.prefix()) + "?dryRun=All",
                                   {.content_type = "application/merge-patch+json", .body = api::ToJson(patch)});
      t_.Equal(kExemptKinds, "the result of an update of " + resource.plural, SummaryOf(answer), Summary(200, {}));
    }
    if (input_["action"] == Value("Deny") && of_namespace_ != "unselected") Edit(Arr({"paramKind", "Missing"}));
  }

 private:
  void Prepare() {
    const Value stored = input_["stored"].With("version", "v1").With("name", t_.Name("old"));
    t_.Must(t_.CreateAt(world_.RefOf(stored), world_.ObjectOf(stored, stored["old"])), "create an object");
    const Value rule = Obj({{"verbs", Arr({"bless"})},
                            {"apiGroups", Arr({world_.group})},
                            {"resources", Arr({kLocals + std::string(input_["blessed"].empty() ? "" : "/status")})},
                            {"resourceNames", Arr({t_.Name("old")})}});
    t_.MustCreate(client::kRoles, Named(t_.prefix()).With("rules", Arr({rule})));
    const Value subjects =
        t_.Filled(Yaml("[{kind: User, name: $T}, {kind: ServiceAccount, name: $T, namespace: $NS}]"));
    t_.MustCreate(client::kRoleBindings, BindingOf(t_.prefix(), "Role", t_.prefix(), {}).With("subjects", subjects));
    Paint(t_.Name("a"), "red");
    Paint(t_.Name("b"), input_["edit"][0] == Value("skips") ? "green" : "red");
    // The binding must not find this parameter, which is in the other namespace.
    const Value elsewhere = stored.With("resource", kLocals).With("namespace", 1).With("name", t_.Name("a"));
    t_.Must(t_.CreateAt(world_.RefOf(elsewhere),
                        world_.ObjectOf(elsewhere, Obj({{"of", t_.prefix()}, {"colour", "grey"}}))),
            "create a parameter");
    t_.MustCreate(client::kValidatingAdmissionPolicies,
                  Named(t_.prefix()).With("spec", ReportingPolicy(t_, input_, world_)));
    Value binding = Yaml(R"({policyName: $T, paramRef: {namespace: $NS, parameterNotFoundAction: Allow},
        matchResources: {namespaceSelector: {matchExpressions: [{key: $T, operator: NotIn, values: [unselected]}]}}})");
    binding = input_["parameters"] == Value("none") ? binding.Without("paramRef")
              : input_["parameters"] == Value("name")
                  ? binding.With({"paramRef", "name"}, "$T-a")
                  : binding.With({"paramRef", "selector", "matchLabels", "of"}, "$T");
    t_.MustCreate(
        client::kValidatingAdmissionPolicyBindings,
        Named(t_.prefix()).With("spec", t_.Filled(binding).With("validationActions", Arr({input_["action"]}))));
    AwaitCompilation(t_);
  }

  // `edit` is a key of the input and its new value.
  void Edit(const Value& edit) {
    input_ = input_.With(edit[0].AsString(), edit[1]);
    t_.MustPatch(client::kValidatingAdmissionPolicies, t_.prefix(), client::PatchType::kMerge,
                 Obj({{"spec", ReportingPolicy(t_, input_, world_)}}));
    AwaitCompilation(t_);
    Check(input_["first"]);
  }

  void Paint(const std::string& name, const Value& colour) {
    const client::Resource locals{world_.group, "v1", kLocals, true};
    if (name == "namespace") {
      t_.MustPatch(client::kNamespaces, NameOf(world_.NamespaceOf(input_["stored"])), client::PatchType::kMerge,
                   Value().With({"metadata", "labels", t_.prefix()}, colour));
      of_namespace_ = colour.str();
    } else if (colour.is_null()) {
      if (parameters_.erase(name) > 0) t_.MustDelete(locals, name);
    } else {
      const Value labels = Obj({{"colour", colour}, {"of", colour == Value("unselected") ? "nobody" : t_.prefix()}});
      const Value object =
          WithLabels(Named(name), labels).With("apiVersion", locals.GroupVersion()).With("kind", "Local");
      parameters_.contains(name) ? t_.MustPatch(locals, name, client::PatchType::kMerge, object)
                                 : t_.MustCreate(locals, object);
      parameters_[name] = colour.str();
    }
  }

  // One for each evaluation of the policy.
  std::set<std::string> ReportsOfParameters() const {
    if (input_["parameters"] == Value("none")) return {"params=null"};
    std::set<std::string> reports;
    for (const auto& [name, colour] : parameters_) {
      const bool is_found = input_["parameters"] == Value("name") ? name == t_.Name("a") : colour != "unselected";
      if (is_found && colour != input_["skips"].str()) reports.insert("params=" + name + " " + colour);
    }
    return reports;
  }

  std::vector<std::string> Facts(const Value& request) const {
    const bool is_local = request["resource"] == Value(kLocals);
    const std::string ns = is_local ? NameOf(world_.NamespaceOf(request)) : "";
    const std::string kind = is_local ? "Local" : "Global";
    const std::string sent = request["version"].str();
    const std::string matched = input_["version"] == Value("*") ? sent : input_["version"].str();
    const std::string version = world_.group + "/" + matched + " ";
    const std::string subresource = request["subresource"].empty() ? "" : "status";
    std::vector<std::string> facts = {
        "request=" + request["operation"].str() + " " + request["name"].str() + " " + ns + " " + subresource + " dry",
        "type=" + world_.group + " " + request["resource"].str() + " " + kind + " " + matched + matched + sent + sent,
        "tag=" + input_["tag"].str(),
        "user=" + t_.prefix() + " member",
        "object=" + (request.Has("new") ? version + kind + " " + request["new"]["colour"].str() : "null"),
        "old=" + (request.Has("old") ? version + request["old"]["colour"].str() : "null"),
        "namespace=" + (is_local ? ns + " " + of_namespace_ : "null")};
    if (ns == NameOf(world_.namespaces[0]) && request.Has("old") && subresource == input_["blessed"].str())
      facts.emplace_back("blessed");
    return facts;
  }

  std::vector<Value> Allowed(const Value& request) const {
    if (input_["paramKind"] == Value("Missing"))
      return {Summary(input_["failurePolicy"] == Value("Fail") ? 422 : 200, {})};
    std::set<std::string> reports = ReportsOfParameters();
    if (reports.empty() || (of_namespace_ == "unselected" && request["resource"] == Value(kLocals)))
      return {Summary(200, {})};
    const bool denies = input_["action"] == Value("Deny");
    for (size_t i = 0; i < input_["validations"].size(); ++i) {
      const Value& validation = input_["validations"][i];
      const Value& reason = validation["reason"];
      const int status = reason == Value("Forbidden") ? 403 : reason == Value("RequestEntityTooLarge") ? 413 : 422;
      if (denies && validation.Has("errs") && input_["failurePolicy"] == Value("Fail"))
        return {Summary(422, {}), Summary(status, {})};
      if (validation["gives"].is_null()) continue;
      const std::string report = validation["gives"] == Value("static") ? "static " + std::to_string(i) : "computed";
      if (denies) return {Summary(status, {report})};
      reports.insert(report);
    }
    const std::vector<std::string> facts = Facts(request);
    reports.insert(facts.begin(), facts.end());
    return {denies ? Summary(422, {facts[0]}) : Summary(200, reports)};
  }

  void Check(const Value& request) {
    t_.As({.user = t_.prefix(), .groups = {world_.marker, t_.Name("group")}}, [&] {
      const Value result = Judge(t_).Await(
          kSeenValues, "the result of " + api::ToJson(request), [&] { return SummaryOf(world_.Try(t_, request)); },
          [&](const Reading&) { return Allowed(request); });
      if (result.size() > 1) t_.Saw(result[0] == Value(200) ? "reported in warnings" : "reported in a denial");
    });
  }

  Trial& t_;
  Value input_;
  const PolicyWorld& world_;
  std::map<std::string, std::string> parameters_;  // their colours
  std::string of_namespace_;                       // the value of the trial's own label
};

}  // namespace

void CheckPolicyExpressions(Context& t, const PolicyWorld& world) {
  const Value rules =
      Arr({Yaml("{verbs: [create, patch, delete], resources: ['*']}").With("apiGroups", Arr({world.group})),
           Obj({{"verbs", Arr({"bless"})}, {"nonResourceURLs", Arr({"/" + world.marker})}})});
  t.MustCreate(client::kClusterRoles, Named(world.marker).With("rules", rules));
  t.MustCreate(client::kClusterRoleBindings,
               BindingOf(world.marker, "ClusterRole", world.marker, Obj({{"kind", "Group"}, {"name", world.marker}})));
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawExpressionTrial(draw, world); },
                 .check = [&](Trial& trial, const Value& input) { ExpressionTrial(trial, input, world).Run(); },
                 .outcomes = {"reported in warnings", "reported in a denial"},
                 .trials = 16,
                 .at_once = 16});
}

}  // namespace kp::conformance
