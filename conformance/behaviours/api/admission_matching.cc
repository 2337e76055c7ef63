// The requests that reach admission webhooks and policies, and the way in which several results are combined.
#include <span>

#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/api/webhooks.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kServices;
using client::kValidatingAdmissionPolicies;
using client::kValidatingAdmissionPolicyBindings;
using client::PatchType;
using things::Parsed;

namespace {

struct RuleCase {
  const char* fields;   // replace those of a rule for all operations on Services
  const char* matched;  // as DeniedRequests returns them
};

// The last case matches, so it shows when all are in effect.
constexpr RuleCase kRuleCases[] = {
    {"{operations: [UPDATE]}", "update "},
    {"{operations: [DELETE, CREATE]}", "create delete "},
    {"{resources: [secrets, services/status]}", "status "},
    {"{resources: ['*']}", "create update delete "},
    {"{resources: ['*/status']}", "status "},
    {"{resources: ['*/scale']}", ""},
    {"{resources: ['*/*']}", "create update status delete "},
    {"{apiGroups: [apps]}", ""},
    {"{apiVersions: [v2]}", ""},
    {"{scope: Cluster}", ""},
    {"{scope: Namespaced, apiGroups: ['*'], apiVersions: ['*']}", "create update delete "},
};

// The first rule matches no request of the tests.
Value ServiceRules(std::string_view yaml) {
  Value rule = Parsed("{operations: ['*'], apiGroups: [''], apiVersions: [v1], resources: [services]}");
  const Value unrelated = rule.With("resources", Arr({"podtemplates"}));
  const Value fields = Parsed(yaml);
  for (const api::Member& field : fields.members()) rule = rule.With(field.key.text(), field.value);
  return Arr({unrelated, rule});
}

std::string CaseName(size_t index) { return "case-" + std::to_string(index); }

// The label has the name of the namespace, so that a wildcard rule matches no object of other users.
Value CaseLabels(Context& t, size_t index) { return Obj({{CaseName(index), t.ns()}}); }

// Creates the Service of a case, and returns an objectSelector for it.
Value CreateCase(Context& t, size_t index) {
  const Value labels = CaseLabels(t, index);
  t.MustCreate(kServices, WithLabels(HeadlessService(CaseName(index)), labels));
  return Obj({{"matchLabels", labels}});
}

// The default codes of a webhook's denial and of a policy's.
bool IsDenial(int code) { return code == 400 || code == 422; }

bool WasDenied(Context& t, const Context::ApiResult& result) {
  if (!result.ok() && IsDenial(result.error().code())) return true;
  t.Must(result, "a request that admission does not deny");
  return false;
}

std::string DeniedRequests(Context& t, size_t index) {
  const std::string name = CaseName(index);
  const Value fresh = WithLabels(HeadlessService("new"), CaseLabels(t, index));
  const Value patch = Parsed("{metadata: {annotations: {a: b}}}");
  std::string denied;
  if (WasDenied(t, t.Create(kServices, fresh, {.dry_run = true}))) denied += "create ";
  if (WasDenied(t, t.Patch(kServices, name, PatchType::kMerge, patch, "", {.dry_run = true}))) denied += "update ";
  if (WasDenied(t, t.Patch(kServices, name, PatchType::kMerge, patch, "status", {.dry_run = true})))
    denied += "status ";
  const Exchange deleted = Send(t, "DELETE", PathTo(t, kServices, name) + "?dryRun=All");
  if (IsDenial(deleted.status)) return denied + "delete ";
  t.ExpectEq(deleted.status, 200, "the status of a deletion that admission does not deny");
  return denied;
}

void CheckRuleCases(Context& t, std::span<const RuleCase> cases) {
  t.Eventually("the last case is in effect", [&] { return !DeniedRequests(t, cases.size() - 1).empty(); });
  t.Once([&] {
    for (size_t i = 0; i < cases.size(); ++i) t.ExpectEq(DeniedRequests(t, i), cases[i].matched, cases[i].fields);
  });
}

// Completes the spec of a policy so that it matches the creation of labelled ConfigMaps in the test's namespace.
Value LocalPolicy(Context& t, std::string_view yaml) {
  return Parsed(yaml)
      .With({"matchConstraints", "namespaceSelector", "matchLabels", "kubernetes.io/metadata.name"}, t.ns())
      .With({"matchConstraints", "objectSelector", "matchLabels", "checked"}, "always")
      .With({"matchConstraints", "resourceRules"}, ServiceRules("{operations: [CREATE], resources: [configmaps]}"));
}

Value CheckedMap(std::string_view data, std::string_view name = "probe") {
  return WithLabels(ConfigMap(name, Parsed(data)), Obj({{"checked", "always"}}));
}

Value CheckedHook(const OwnWebhook& server, std::string_view name) {
  return server.Hook(name, Arr({"*"}), Arr({"configmaps"}))
      .With({"objectSelector", "matchLabels", "checked"}, "always");
}

void CreateDenyBinding(Context& t, const std::string& name, const std::string& policy, const Value& spec) {
  t.MustCreate(kValidatingAdmissionPolicyBindings,
               Named(name).With("spec", spec.With("policyName", policy).With("validationActions", Arr({"Deny"}))));
}

// Returns the name of both the policy and its binding.
std::string Enforce(Context& t, const Value& policy, const Value& binding = Obj({})) {
  const std::string name = t.UniqueName("policy");
  t.MustCreate(kValidatingAdmissionPolicies, Named(name).With("spec", policy));
  CreateDenyBinding(t, name, name, binding);
  return name;
}

constexpr char kDenyAll[] = "{validations: [{expression: 'false'}]}";

// Returns the status code. In the message, the server's `words` come before the text that the test has supplied.
int AwaitDenied(Context& t, const std::string& data, const std::string& own_text, std::string_view words = "") {
  api::ApiStatus denial;
  t.Eventually(data + " is denied with: " + std::string(words) + own_text, [&] {
    denial = RefusalOf(t, kConfigMaps, CheckedMap(data));
    return !denial.ok() && denial.message().find(own_text) != std::string::npos &&
           t.Says(denial.message(), std::string(words) + own_text);
  });
  return denial.code();
}

void AwaitAdmitted(Context& t, const std::string& data) {
  t.Eventually(data + " is admitted", [&] { return RefusalOf(t, kConfigMaps, CheckedMap(data)).ok(); });
}

// Writes data.key with each method as a dry run. The ConfigMap "old" must exist.
void WriteWithEachMethod(Context& t, FunctionRef<void(const Context::ApiResult&, std::string_view operation)> check) {
  const client::WriteOptions dry_run = {.dry_run = true, .field_manager = "test"};
  const Value changed = CheckedMap("{key: new}", "old");
  t.Step("create by POST and by server-side apply");
  check(t.Create(kConfigMaps, CheckedMap("{key: new}"), dry_run), "CREATE");
  check(t.Patch(kConfigMaps, "probe", PatchType::kApply, CheckedMap("{key: new}"), "", dry_run), "CREATE");
  t.Step("update by PUT and by each type of patch");
  check(t.Update(kConfigMaps, changed, "", dry_run), "UPDATE");
  check(t.Patch(kConfigMaps, "old", PatchType::kJson, SetKey("key", "new"), "", dry_run), "UPDATE");
  for (const PatchType type : {PatchType::kMerge, PatchType::kStrategic, PatchType::kApply}) {
    check(t.Patch(kConfigMaps, "old", type, changed, "", dry_run), "UPDATE");
  }
}

// Appends a letter to data.calls, unless data.quiet contains the letter.
OwnWebhook::Decide AppendLetter(char letter) {
  return [letter](const Value& review) {
    const Value& data = review["request"]["object"]["data"];
    if (data["quiet"].AsString().find(letter) != std::string_view::npos) return Allow(review);
    return Change(review, SetKey("calls", data["calls"].str() + letter));
  };
}

}  // namespace

BEHAVIOUR("api/webhook/rules-match-by-every-field") {
  const OwnWebhook server(t, [](const Value& review) { return Deny(review); });
  Value hooks;
  for (size_t i = 0; i < std::size(kRuleCases); ++i) {
    const Value selector = CreateCase(t, i);
    hooks = hooks.Append(CheckedHook(server, CaseName(i))
                             .With("rules", ServiceRules(kRuleCases[i].fields))
                             .With("objectSelector", selector));
  }
  Configure(t, WebhookKind::kValidating, hooks);
  t.Cite(
      "0eef2b303f 161787a2d1 1de946c03f 2027d63771 337cb17c68 35c769d185 3b8dd313dc 519d99f17a 5e00db2798 7090191ee6 "
      "ab4b57e008 d904dc10b4 eb1c1fef03 f1dca0d652 fae6af3667");
  CheckRuleCases(t, kRuleCases);
}

BEHAVIOUR("api/policy/rules-match-by-every-field") {
  for (size_t i = 0; i < std::size(kRuleCases); ++i) {
    const Value selector = CreateCase(t, i);
    Enforce(t, LocalPolicy(t, kDenyAll)
                   .With({"matchConstraints", "objectSelector"}, selector)
                   .With({"matchConstraints", "resourceRules"}, ServiceRules(kRuleCases[i].fields)));
  }
  t.Cite("1b85364e5e 3fa783f8d4 a676083181 b2b4d13801");
  CheckRuleCases(t, kRuleCases);
}

BEHAVIOUR("api/policy/exclusions-take-precedence") {
  constexpr RuleCase kExcluded[] = {{"{resourceNames: [other, case-0]}", "create "},
                                    {"{resourceNames: [new]}", "update delete "},
                                    {"{resources: [services/status]}", "create update delete "},
                                    {"{operations: [UPDATE]}", "create delete "}};
  for (size_t i = 0; i < std::size(kExcluded); ++i) {
    const Value selector = CreateCase(t, i);
    const Value policy = LocalPolicy(t, kDenyAll)
                             .With({"matchConstraints", "objectSelector"}, selector)
                             .With({"matchConstraints", "resourceRules"}, ServiceRules("{}"));
    const Value excluded = ServiceRules(kExcluded[i].fields);
    // The binding also names subresources, but it cannot widen the policy.
    const Value binding = Obj({}).With({"matchResources", "resourceRules"}, ServiceRules("{resources: ['*/*']}"));
    if (i % 2 == 0) {
      Enforce(t, policy.With({"matchConstraints", "excludeResourceRules"}, excluded), binding);
    } else {
      Enforce(t, policy, binding.With({"matchResources", "excludeResourceRules"}, excluded));
    }
  }
  CheckRuleCases(t, kExcluded);
}

BEHAVIOUR("api/policy/checks-every-write-method") {
  t.MustCreate(kConfigMaps, CheckedMap("{was: old}", "old"));
  const Value policy = LocalPolicy(t, R"yaml({validations: [{expression: 'false',
      messageExpression: "request.operation + (oldObject == null ? '-of-nothing' : '-of-old')"}]})yaml");
  Enforce(t, policy.With({"matchConstraints", "resourceRules"}, ServiceRules("{resources: [configmaps]}")));
  AwaitDenied(t, "{}", "CREATE");
  t.Cite("da4f1f36b7");
  t.Once([&] {
    WriteWithEachMethod(t, [&](const Context::ApiResult& result, std::string_view operation) {
      t.ExpectErrorWithOwnText(result, 422, "Invalid", operation == "CREATE" ? "CREATE-of-nothing" : "UPDATE-of-old");
    });
    for (const char* target : {"/old", "?labelSelector=checked", "?labelSelector=checked&dryRun=All"}) {
      const Exchange denied = MustSend(t, "DELETE", PathTo(t, kConfigMaps) + target, 422);
      t.Expect(denied.text.find("DELETE-of-old") != std::string::npos, "the policy denies it: " + denied.text);
    }
  });
  t.EndCitation();
  t.MustGet(kConfigMaps, "old");
}

BEHAVIOUR("api/webhook/mutates-every-write-method") {
  t.MustCreate(kConfigMaps, CheckedMap("{was: old}", "old"));
  const OwnWebhook server(t, [](const Value& review) {
    const Value& request = review["request"];
    if (request["object"].is_null()) return Allow(review);
    return Change(review, SetKey("key", request["operation"].str() + " " + request["options"]["kind"].str() + " " +
                                            request["oldObject"]["data"]["was"].str() + ">" +
                                            request["object"]["data"]["key"].str()));
  });
  Configure(t, WebhookKind::kMutating, Arr({CheckedHook(server, "describe")}));
  AwaitChange(t, CheckedMap("{key: new}"));
  t.Once([&] {
    WriteWithEachMethod(t, [&](const Context::ApiResult& result, std::string_view operation) {
      t.ExpectEq(t.Must(result, "write")["data"]["key"],
                 operation == "CREATE" ? "CREATE CreateOptions >new" : "UPDATE UpdateOptions old>new", "data.key");
    });
  });
}

BEHAVIOUR("api/webhook/is-reinvoked-once-and-only-after-a-change") {
  const OwnWebhook first(t, AppendLetter('a'));
  const OwnWebhook second(t, AppendLetter('b'));
  const OwnWebhook third(t, AppendLetter('c'));
  Configure(t, WebhookKind::kMutating,
            Arr({CheckedHook(first, "z").With("reinvocationPolicy", "IfNeeded"), CheckedHook(second, "y"),
                 CheckedHook(third, "x").With("reinvocationPolicy", "IfNeeded")}));
  t.Cite("35ea30b4c6 4f3456f3a8 7d18938a1c 8ec4ecc1ed e450613f0d e9f649a1b7 f9bce32f3f");
  for (const auto& [quiet, calls] : {std::pair("none", "abcac"), {"bc", "a"}, {"c", "aba"}, {"a", "bc"}}) {
    const Value changed = AwaitChange(t, CheckedMap("{}").With({"data", "quiet"}, quiet));
    t.ExpectEq(changed["data"]["calls"], calls, std::string("the mutations if these webhooks make none: ") + quiet);
  }
}

BEHAVIOUR("api/webhook/a-denial-is-never-ignored") {
  const OwnWebhook allowing(t, Allow);
  const OwnWebhook denying(t, [](const Value& review) {
    return Deny(review, Parsed(review["request"]["object"]["data"]["status"].AsString("{}")));
  });
  const Value hooks =
      Arr({CheckedHook(allowing, "before"), CheckedHook(denying, "deny").With("failurePolicy", "Ignore"),
           CheckedHook(allowing, "after")});
  for (const WebhookKind kind : {WebhookKind::kValidating, WebhookKind::kMutating}) {
    const std::string name = Configure(t, kind, hooks);
    t.Cite("8bcf943729 e9f1c9e80e");
    t.ExpectEq(AwaitDenied(t, "{}", "", "without explanation"), 400, "the default code");
    t.EndCitation();
    t.ExpectEq(AwaitDenied(t, "{status: '{code: 200, reason: Why}'}", "Why", "request: "), 400, "the code for 200");
    t.Cite("3f77da99e2");
    t.ExpectEq(AwaitDenied(t, "{status: '{code: 402, reason: Why, message: pay}'}", "pay", "request: "), 402,
               "the code");
    t.EndCitation();
    t.MustDelete(kind == WebhookKind::kMutating ? client::kMutatingWebhookConfigurations
                                                : client::kValidatingWebhookConfigurations,
                 name);
    AwaitAdmitted(t, "{}");
  }
}

BEHAVIOUR("api/webhook/a-false-condition-outweighs-an-error") {
  const OwnWebhook server(t, [](const Value& review) { return Deny(review); });
  const auto hook = [&](const std::string& key, const char* failure_policy) {
    const Value conditions = Arr({Obj({{"name", "first"}, {"expression", "object.data.first == 'x'"}}),
                                  Obj({{"name", "second"}, {"expression", "'" + key + "' in object.data"}})});
    return CheckedHook(server, key).With("matchConditions", conditions).With("failurePolicy", failure_policy);
  };
  Configure(t, WebhookKind::kValidating, Arr({hook("lenient", "Ignore"), hook("strict", "Fail")}));
  t.Cite("02359743a6 31f87be9c0 41b5ab19d4 9a4868e7bb");
  AwaitDenied(t, "{first: x, lenient: x}", "lenient.example.com");
  AwaitDenied(t, "{first: x, strict: x}", "strict.example.com");
  t.Cite("02359743a6 0e68b281cc 41b5ab19d4 9a4868e7bb");
  AwaitDenied(t, "{strict: x}", "", "no such key: first");
  t.Cite("02359743a6 03711cd29f 41b5ab19d4 56578d5d95 9a4868e7bb e7fa5a3dea f63a8567cf");
  for (const char* data : {"{first: x}", "{first: z, strict: x}", "{other: x}", "{lenient: x}"}) AwaitAdmitted(t, data);
}

BEHAVIOUR("api/policy/a-false-condition-outweighs-an-error") {
  for (const std::string key : {"Ignore", "Fail"}) {
    const Value conditions = Arr({Obj({{"name", "first"}, {"expression", "object.data.first == 'x'"}}),
                                  Obj({{"name", "second"}, {"expression", "'" + key + "' in object.data"}})});
    Enforce(t, LocalPolicy(t, kDenyAll).With("matchConditions", conditions).With("failurePolicy", key));
  }
  t.Cite("2336e87ee7 498b3c4eb9 4a42c7cd0a");
  for (const char* data : {"{first: x, Ignore: x}", "{first: x, Fail: x}"})
    AwaitDenied(t, data, "", "failed expression");
  t.Cite("2336e87ee7 498b3c4eb9 4a42c7cd0a 71e6f8d0ed");
  AwaitDenied(t, "{Fail: x}", "", "no such key: first");
  for (const char* data : {"{first: x}", "{first: z, Fail: x}", "{other: x}", "{Ignore: x}"}) AwaitAdmitted(t, data);
}

BEHAVIOUR("api/policy/messages-fall-back-in-order") {
  Enforce(t, LocalPolicy(t, R"(
    variables:
    - {name: unused, expression: object.data.missing}
    - {name: data, expression: object.data}
    - {name: text, expression: string(variables.data.text)}
    validations:
    - {expression: '!has(object.data.a)', messageExpression: variables.text, message: static}
    - {expression: '!has(object.data.b)', reason: RequestEntityTooLarge}
  )"));
  t.Cite("5c1b814048 c5183556ef f6406bbe68");
  AwaitDenied(t, "{a: x, text: computed}", "computed", "request: ");
  t.Cite("257bdb8669");
  for (const char* data : {"{a: x}", "{a: x, text: ' '}", R"({a: x, text: "two\nlines"})", "{a: x, b: x}"}) {
    t.ExpectEq(AwaitDenied(t, data, "static", "request: "), 422, "the default code");
  }
  t.Cite("257bdb8669 6b457b7d06 7d8908b2bb");
  t.ExpectEq(AwaitDenied(t, "{b: x}", "", "failed expression: !has(object.data.b)"), 413, "the code of the reason");
  t.Cite("6b457b7d06 7d8908b2bb");
  AwaitAdmitted(t, "{c: x}");
}

BEHAVIOUR("api/policy/edits-replace-the-old-effect") {
  const std::string name = Enforce(t, LocalPolicy(t, "{validations: [{expression: '!has(object.data.a)'}]}"));
  AwaitDenied(t, "{a: x}", name);
  t.Step("change the expression");
  t.MustPatch(kValidatingAdmissionPolicies, name, PatchType::kMerge,
              Parsed("{spec: {validations: [{expression: '!has(object.data.b)'}]}}"));
  AwaitDenied(t, "{b: x}", name);
  AwaitAdmitted(t, "{a: x}");
  t.Step("let the binding only warn, and add one that selects namespaces by a label");
  CreateDenyBinding(t, name + "-2", name,
                    Parsed("{matchResources: {namespaceSelector: {matchLabels: {tier: strict}}}}"));
  t.MustPatch(kValidatingAdmissionPolicyBindings, name, PatchType::kMerge,
              Parsed("{spec: {validationActions: [Warn]}}"));
  AwaitAdmitted(t, "{b: x}");
  t.MustPatch(client::kNamespaces, t.ns(), PatchType::kMerge, Parsed("{metadata: {labels: {tier: strict}}}"));
  t.Cite("f9d469d3b5");
  AwaitDenied(t, "{b: x}", name + "-2");
  t.Step("delete the policy, and keep its bindings");
  t.MustDelete(kValidatingAdmissionPolicies, name);
  AwaitAdmitted(t, "{b: x}");
}

BEHAVIOUR("api/policy/checks-every-selected-parameter") {
  const things::OwnKind kind = things::Define(t, Arr({things::VersionWith("{type: object}")}));
  const std::string other = NameOf(t.MustCreate(client::kNamespaces, Named(t.UniqueName("kp-other"))));
  const auto selected = [&](const char* name) { return WithLabels(kind.Object(name, "{}"), Obj({{"app", "web"}})); };
  t.Must(t.CreateAt({kind.resource, other, "", ""}, selected("foreign")), "create a parameter in another namespace");
  for (const Value& each : {kind.Object("unlabelled", "{}"), selected("a"), selected("b")})
    t.MustCreate(kind.resource, each);
  const Value policy = LocalPolicy(t, "{validations: [{expression: '!(params.metadata.name in object.data)'}]}")
                           .With("paramKind", Obj({{"apiVersion", kind.resource.GroupVersion()}, {"kind", "Thing"}}));
  const std::string name =
      Enforce(t, policy, Parsed("{paramRef: {selector: {matchLabels: {app: web}}, parameterNotFoundAction: Deny}}"));
  t.Cite("46115a144f");
  for (const char* data : {"{a: x}", "{b: x}"}) AwaitDenied(t, data, "", "failed expression");
  AwaitAdmitted(t, "{foreign: x, unlabelled: x}");
  t.EndCitation();
  for (const char* each : {"a", "b"}) t.MustDelete(kind.resource, each);
  t.Cite("b1ca386490 d524539491");
  AwaitDenied(t, "{c: x}", "", "no params found");
  t.Cite("b1ca386490");
  const auto refer = [&](const char* field, const std::string& value) {
    t.MustPatch(kValidatingAdmissionPolicyBindings, name, PatchType::kMerge,
                Obj({}).With({"spec", "paramRef", field}, value));
  };
  refer("parameterNotFoundAction", "Allow");
  AwaitAdmitted(t, "{a: x}");
  t.Cite("9168d0d2dd");
  refer("namespace", other);
  AwaitDenied(t, "{foreign: x}", "", "failed expression");
}

BEHAVIOUR("api/policy/sees-no-name-when-a-collection-is-deleted") {
  t.MustCreate(kConfigMaps, CheckedMap("{}"));
  const Value rules = ServiceRules("{operations: [DELETE], resources: [configmaps], resourceNames: [probe]}");
  Enforce(t, LocalPolicy(t, kDenyAll).With({"matchConstraints", "resourceRules"}, rules));
  t.Eventually("the deletion by name is denied",
               [&] { return Send(t, "DELETE", PathTo(t, kConfigMaps, "probe") + "?dryRun=All").status == 422; });
  t.Once([&] { MustSend(t, "DELETE", PathTo(t, kConfigMaps) + "?labelSelector=checked", 200); });
  t.EventuallyGone(kConfigMaps, "probe");
}

}  // namespace kp::conformance
