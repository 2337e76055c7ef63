// ValidatingAdmissionPolicies: rules of a cluster's own. Each is about ConfigMaps in the namespace of its test.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kValidatingAdmissionPolicies;
using client::kValidatingAdmissionPolicyBindings;

namespace {

constexpr std::string_view kVersion = "admissionregistration.k8s.io/v1";

Value Rule(std::string_view expression) { return Obj({{"expression", expression}}); }

// The spec of a policy about writes to ConfigMaps here.
Value PolicySpec(Context& t, const Value& validations) {
  const Value rule = Obj({{"operations", Arr({"CREATE", "UPDATE", "DELETE"})},
                          {"apiGroups", Arr({""})},
                          {"apiVersions", Arr({"v1"})},
                          {"resources", Arr({"configmaps"})}});
  const Value here = Obj({{"matchLabels", Obj({{"kubernetes.io/metadata.name", t.ns()}})}});
  return Obj({{"failurePolicy", "Fail"},
              {"matchConstraints", Obj({{"namespaceSelector", here}, {"resourceRules", Arr({rule})}})},
              {"validations", validations}});
}

Value Object(std::string_view kind, const std::string& name, const Value& spec) {
  return Obj({{"apiVersion", kVersion}, {"kind", kind}, {"metadata", Obj({{"name", name}})}, {"spec", spec}});
}

// Both objects have the name that it returns.
std::string Bind(Context& t, const Value& policy, const Value& binding) {
  const std::string name = t.UniqueName("policy");
  t.MustCreate(kValidatingAdmissionPolicies, Object("ValidatingAdmissionPolicy", name, policy));
  t.MustCreate(kValidatingAdmissionPolicyBindings,
               Object("ValidatingAdmissionPolicyBinding", name, binding.With("policyName", name)));
  return name;
}

const Value kDeny = Obj({{"validationActions", Arr({"Deny"})}});

Value Config(std::string_view name, std::string_view size) {
  return Obj({{"apiVersion", "v1"},
              {"kind", "ConfigMap"},
              {"metadata", Obj({{"name", name}})},
              {"data", Obj({{"size", size}})}});
}

// A policy takes effect a moment after it was created.
api::ApiStatus AwaitRefusal(Context& t, const Value& object) {
  api::ApiStatus refusal;
  t.Eventually("the policy is in effect", [&] {
    const auto tried = t.Create(kConfigMaps, object, {.dry_run = true});
    if (!tried.ok()) refusal = tried.error();
    return !tried.ok();
  });
  return refusal;
}

// The same for a user whose rights are new, too.
api::ApiStatus AwaitRefusalOfPolicy(Context& t, const Value& object) {
  api::ApiStatus refusal;
  t.Eventually("the policy refuses it", [&] {
    const auto tried = t.Create(kConfigMaps, object, {.dry_run = true});
    if (!tried.ok()) refusal = tried.error();
    return t.Says(refusal.message(), "denied request");
  });
  return refusal;
}

}  // namespace

BEHAVIOUR("api/policy/refuses-what-it-cannot-annotate") {
  const Value note = Obj({{"key", "colour"}, {"valueExpression", "string(object.data.colour)"}});
  Bind(t, PolicySpec(t, Arr({Rule("true")})).With("auditAnnotations", Arr({note})),
       Obj({{"validationActions", Arr({"Audit"})}}));
  const api::ApiStatus refusal = AwaitRefusal(t, Config("a", "1"));
  t.ExpectEq(refusal.code(), 422, "code");
  t.ExpectSays(refusal.message(), "no such key: colour");
  t.MustCreate(kConfigMaps, Config("b", "1").With({"data", "colour"}, "red"));
}

BEHAVIOUR("api/policy/refuses-what-breaks-a-rule") {
  const Value rules =
      Arr({Rule("request.operation == 'DELETE' || int(object.data.size) <= 3").With("message", "no-more-than-three"),
           Rule("request.operation != 'DELETE' || oldObject.metadata.name != 'kept'")
               .With("reason", "Forbidden")
               .With("messageExpression", "oldObject.metadata.name + '-stays'")});
  const std::string name = Bind(t, PolicySpec(t, rules), kDeny);
  t.Cite(
      "1a50a8d77f 29fc09c128 7747872ea1 80b38911aa 8a3e9721cb 92c65bc7dd 948704c707 992441923a 9a75e12302 a523e65065 "
      "bfc33990e9 f6f77a757d");
  const api::ApiStatus refusal = AwaitRefusal(t, Config("a", "4"));
  t.ExpectEq(int64_t{refusal.code()}, int64_t{422}, "code");
  t.Cite(
      "1a50a8d77f 29fc09c128 7747872ea1 80b38911aa 92c65bc7dd 948704c707 992441923a 9a75e12302 a523e65065 bfc33990e9 "
      "f6f77a757d");
  t.ExpectSays(refusal.message(), "ValidatingAdmissionPolicy '" + name + "' with binding '" + name +
                                      "' denied request: no-more-than-three");
  t.Step("what keeps the rules");
  t.MustCreate(kConfigMaps, Config("a", "3"));
  t.Cite(
      "1a50a8d77f 29fc09c128 4a91dc1ef9 7747872ea1 80b38911aa 92c65bc7dd 948704c707 992441923a 9a75e12302 a523e65065 "
      "a86b6e60fa bfc33990e9 c1c0725c1c f6f77a757d");
  t.ExpectErrorWithOwnText(t.Patch(kConfigMaps, "a", client::PatchType::kMerge, Obj({{"data", Obj({{"size", "5"}})}})),
                           422, "Invalid", "no-more-than-three");
  t.Cite("74ca88b6d6 79e4ed1873 c1c0725c1c");
  t.MustDelete(kConfigMaps, "a");
  t.Cite("c1c0725c1c");
  t.Step("a deletion that a rule forbids");
  t.MustCreate(kConfigMaps, Config("kept", "1"));
  t.Cite("257bdb8669 7d02a33f35 c1c0725c1c");
  t.ExpectErrorWithOwnText(t.Delete(kConfigMaps, "kept"), 403, "Forbidden", "kept-stays");
  t.EndCitation();
  t.Step("without its binding");
  t.MustDelete(kValidatingAdmissionPolicyBindings, name);
  t.Eventually("everything is accepted again",
               [&] { return t.Create(kConfigMaps, Config("b", "9"), {.dry_run = true}).ok(); });
  t.MustDelete(kConfigMaps, "kept");
}

BEHAVIOUR("api/policy/is-about-the-requests-that-it-names") {
  Value spec = PolicySpec(t, Arr({Rule("false")}));
  spec = spec.With("matchConditions",
                   Arr({Obj({{"name", "sized"}, {"expression", "has(object.data) && 'size' in object.data"}})}));
  const Value labels = Obj({{"matchLabels", Obj({{"strict", "yes"}})}});
  Bind(t, spec, kDeny.With("matchResources", Obj({{"objectSelector", labels}})));
  const Value strict = Config("a", "1").With({"metadata", "labels"}, Obj({{"strict", "yes"}}));
  t.Cite("4f77e2f824 54a496327a");
  (void)AwaitRefusal(t, strict);
  t.MustCreate(kConfigMaps, Config("a", "1"));
  t.EndCitation();
  t.MustCreate(kConfigMaps, strict.With({"metadata", "name"}, "b").With("data", Obj({{"other", "1"}})));
  t.MustCreate(client::kSecrets, Obj({{"apiVersion", "v1"},
                                      {"kind", "Secret"},
                                      {"metadata", Obj({{"name", "a"}, {"labels", Obj({{"strict", "yes"}})}})}}));
}

// Not of a built-in kind: when the last policy with such parameters is deleted, kube-apiserver stops following their
// changes until it restarts, also for the policies of others. Source: kubernetes issue 130887.
BEHAVIOUR("api/policy/takes-parameters") {
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith("{type: object, properties: {most: {type: integer}}}")}));
  t.MustCreate(kind.resource, kind.Object("limits", "{most: 5}"));
  const Value spec = PolicySpec(t, Arr({Rule("variables.size <= params.spec.most")}))
                         .With("paramKind", Obj({{"apiVersion", kind.resource.GroupVersion()}, {"kind", "Thing"}}))
                         .With("variables", Arr({Obj({{"name", "size"}, {"expression", "int(object.data.size)"}})}));
  Bind(t, spec,
       kDeny.With("paramRef", Obj({{"name", "limits"}, {"namespace", t.ns()}, {"parameterNotFoundAction", "Deny"}})));
  t.Cite(
      "06a46d8367 29a3cb3f2a 337b9bb49f 3b14c42205 46154b86f3 4f2833dfa5 8a8f1403c7 9b883d9bdf d3ee5d0ba1 ffdc20d145");
  t.Eventually("the rule refuses too much", [&] {
    const auto tried = t.Create(kConfigMaps, Config("a", "6"), {.dry_run = true});
    return !tried.ok() && t.Says(tried.error().message(), "failed expression");
  });
  t.MustCreate(kConfigMaps, Config("a", "5"));
  t.Cite("29a3cb3f2a 4f2833dfa5 8a8f1403c7 9b883d9bdf d3ee5d0ba1");
  t.Step("other parameters");
  t.MustPatch(kind.resource, "limits", client::PatchType::kMerge, Obj({{"spec", Obj({{"most", 4}})}}));
  t.Eventually("they count", [&] { return !t.Create(kConfigMaps, Config("b", "5"), {.dry_run = true}).ok(); });
}

BEHAVIOUR("api/policy/takes-parameters-of-custom-kinds") {
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith("{type: object, properties: {most: {type: integer}}}")}));
  t.MustCreate(kind.resource, kind.Object("limits", "{most: 5}"));
  const Value spec = PolicySpec(t, Arr({Rule("int(object.data.size) <= params.spec.most")}))
                         .With("paramKind", Obj({{"apiVersion", kind.resource.GroupVersion()}, {"kind", "Thing"}}));
  Bind(t, spec, kDeny.With("paramRef", Obj({{"name", "limits"}, {"parameterNotFoundAction", "Deny"}})));
  t.Eventually("the rule refuses too much", [&] {
    const auto tried = t.Create(kConfigMaps, Config("a", "6"), {.dry_run = true});
    return !tried.ok() && t.Says(tried.error().message(), "failed expression");
  });
  t.MustCreate(kConfigMaps, Config("a", "5"));
}

BEHAVIOUR("api/policy/warns-of-fields-that-do-not-exist") {
  const std::string name = t.UniqueName("policy");
  const Value spec = PolicySpec(t, Arr({Rule("object.data.size != ''"), Rule("object.spec.replicas > 1")}));
  t.Cite("9c2b402aa3");
  t.MustCreate(kValidatingAdmissionPolicies, Object("ValidatingAdmissionPolicy", name, spec));
  t.Cite("1f3a80df97 4c1417fb6e 657b79f52d db0dca7f74 e64011fc5a");
  const Value checked = t.EventuallyObject(kValidatingAdmissionPolicies, name, "its types have been checked",
                                           [](const Value& now) { return now["status"].Has("typeChecking"); });
  t.ExpectEq(checked["status"]["observedGeneration"], 1, "observedGeneration");
  t.Cite("1f3a80df97 64bff220f3 db0dca7f74 e64011fc5a");
  const Value& warnings = checked["status"]["typeChecking"]["expressionWarnings"];
  t.ExpectEq(warnings.size(), 1, "warnings");
  t.Cite("1f3a80df97 3a2eaed55d 64bff220f3 db0dca7f74 e64011fc5a eb5268be70");
  t.ExpectEq(warnings[0]["fieldRef"], "spec.validations[1].expression", "the expression");
  t.Cite("e948ecb7e1");
  const std::string text = warnings[0]["warning"].str();
  t.Expect(text.starts_with("/v1, Kind=ConfigMap: ") && text.find("undefined field 'spec'") != std::string::npos,
           "it names the kind and the field: " + text);
}

BEHAVIOUR("api/policy/checks-the-types-of-message-expressions") {
  const std::string name = t.UniqueName("policy");
  const Value spec = PolicySpec(t, Arr({Rule("true").With("messageExpression", "string(object.spec.replicas)")}));
  t.MustCreate(kValidatingAdmissionPolicies, Object("ValidatingAdmissionPolicy", name, spec));
  const Value checked = t.EventuallyObject(kValidatingAdmissionPolicies, name, "its types have been checked",
                                           [](const Value& now) { return now["status"].Has("typeChecking"); });
  t.ExpectEq(checked["status"]["typeChecking"]["expressionWarnings"][0]["fieldRef"],
             "spec.validations[0].messageExpression", "the expression with a warning");
}

BEHAVIOUR("api/policy/warns-where-the-binding-says-so") {
  const std::string name =
      Bind(t, PolicySpec(t, Arr({Rule("object.data.size == '1'")})), Obj({{"validationActions", Arr({"Warn"})}}));
  const std::string body = api::ToJson(Config("a", "2"));
  std::string warning;
  t.Cite("a523e65065");
  t.Eventually("a warning comes with the answer", [&] {
    const Exchange answer = Send(t, "POST", PathTo(t, kConfigMaps) + "?dryRun=All",
                                 {.accept = "application/json", .content_type = "application/json", .body = body});
    t.ExpectEq(int64_t{answer.status}, int64_t{201}, "status");
    warning = answer.headers.Get("warning");
    return !warning.empty();
  });
  t.ExpectSays(warning, "Validation failed for ValidatingAdmissionPolicy '" + name);
}

BEHAVIOUR("api/policy/decides-about-rules-that-fail") {
  const Value rules = Arr({Rule("object.data.none == 'x'"), Rule("object.data.size != '2'")});
  t.Step("with failurePolicy Ignore, only the other rule counts");
  Bind(t, PolicySpec(t, rules).With("failurePolicy", "Ignore"), kDeny);
  t.Cite("d028d922b8");
  (void)AwaitRefusal(t, Config("a", "2"));
  t.MustCreate(kConfigMaps, Config("a", "1"));
  t.EndCitation();
  t.Step("with failurePolicy Fail");
  Bind(t, PolicySpec(t, rules), kDeny);
  t.Cite("131a9b522b 29fc09c128");
  const api::ApiStatus refusal = AwaitRefusal(t, Config("b", "1"));
  t.ExpectSays(refusal.message(), "no such key: none");
}

BEHAVIOUR("api/policy/asks-what-users-may-do") {
  const Value rules =
      Arr({Rule("authorizer.requestResource.check('create').allowed()"),
           Rule("authorizer.group('').resource('secrets').namespace(request.namespace).check('delete').allowed()")
               .With("message", "for-those-who-may-delete-secrets"),
           Rule("!authorizer.serviceAccount(request.namespace, "
                "'default').group('').resource('secrets').check('get').allowed()")});
  const std::string user = t.UniqueName("user");
  const Value role_rule =
      Obj({{"apiGroups", Arr({""})}, {"resources", Arr({"configmaps"})}, {"verbs", Arr({"create", "get"})}});
  const Value subject = Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "User"}, {"name", user}});
  t.MustCreate(client::kRoles, Named("writer").With("rules", Arr({role_rule})));
  t.MustCreate(
      client::kRoleBindings,
      Named("writer")
          .With("roleRef", Obj({{"apiGroup", "rbac.authorization.k8s.io"}, {"kind", "Role"}, {"name", "writer"}}))
          .With("subjects", Arr({subject})));
  Bind(t, PolicySpec(t, rules), kDeny);
  t.Cite("506cf548f6 b94b9030b6");
  t.As({.user = user}, [&] {
    const api::ApiStatus refusal = AwaitRefusalOfPolicy(t, Config("a", "1"));
    t.Expect(refusal.message().find("for-those-who-may-delete-secrets") != std::string::npos, refusal.message());
  });
  t.MustCreate(kConfigMaps, Config("a", "1"));
}

BEHAVIOUR("api/policy/has-only-valid-expressions") {
  const std::string name = t.UniqueName("policy");
  const auto refused = [&](const Value& spec, std::string_view field) {
    const auto answer = t.Create(kValidatingAdmissionPolicies, Object("ValidatingAdmissionPolicy", name, spec));
    ExpectCause(t, t.MustFail(answer, 422, "Invalid"), field);
  };
  refused(PolicySpec(t, Arr({Rule("true"), Rule("object.size >")})), "spec.validations[1].expression");
  refused(PolicySpec(t, Arr({Rule("'text'")})), "spec.validations[0].expression");
  refused(PolicySpec(t, Arr({Rule("object.immutable")})), "spec.validations[0].expression");
  refused(PolicySpec(t, Arr({Rule("variables.none == 1")})), "spec.validations[0].expression");
  refused(PolicySpec(t, Arr({Rule("true")}))
              .With("matchConditions", Arr({Obj({{"name", "a"}, {"expression", "unknown"}})})),
          "spec.matchConditions[0].expression");
}

}  // namespace kp::conformance
