// Webhooks, admission policies and flow control: what upstream's validation takes and refuses.
#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kGroup[] = "admissionregistration.k8s.io";
constexpr char kRule[] = "{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [pods]}";

std::string HookComplaints(const std::string& fields) {
  const Value object = FromYaml("webhooks: [{" + fields + "}]");
  return Listed(HooksFor("ValidatingWebhookConfiguration", kGroup).validate(object), "webhooks[0].");
}

TEST(WebhookConfiguration, SaysWhereTheServerIs) {
  const auto judge = [](const std::string& server) { return HookComplaints("name: a.b.c, clientConfig: {" + server); };
  const std::string service = "service: {name: a, namespace: b, port: ";
  ExpectComplaints(judge, {{"url: 'https://a/b'}", ""},
                           {"url: 'http://a/b'}", "clientConfig.url Invalid"},
                           {"url: 'https://a@b'}", "clientConfig.url Invalid"},
                           {"url: 'https://a?b'}", "clientConfig.url Invalid"},
                           {"url: 'https://a#b'}", "clientConfig.url Invalid"},
                           {"url: 'https://a', " + service + "1}}", "clientConfig Required"},
                           {"}", "clientConfig Required"},
                           {service + "443, path: /a/b}}", ""},
                           {service + "0}}", "clientConfig.service.port Invalid"},
                           {service + "443, path: ab}}", "clientConfig.service.path Invalid"},
                           {service + "443, path: /a//b}}", "clientConfig.service.path Invalid"}});
}

TEST(WebhookConfiguration, HasNamesVersionsAndTimes) {
  const std::string at = ", clientConfig: {url: 'https://a'}";
  ExpectComplaints(HookComplaints,
                   {{"name: a.b.c" + at, ""},
                    {"name: a.b" + at, "name Invalid"},
                    {"name: a.b.c, timeoutSeconds: 30" + at, ""},
                    {"name: a.b.c, timeoutSeconds: 31" + at, "timeoutSeconds Invalid"},
                    {"name: a.b.c, failurePolicy: Maybe" + at, "failurePolicy NotSupported"},
                    {"name: a.b.c, sideEffects: Some" + at, "sideEffects NotSupported"},
                    {"name: a.b.c, admissionReviewVersions: [v2]" + at, "admissionReviewVersions Invalid"}});
}

TEST(WebhookConfiguration, NamesResources) {
  const auto judge = [](const std::string& resources) {
    const std::string rule =
        "{operations: [CREATE], apiGroups: [''], apiVersions: [v1], resources: [" + resources + "]}";
    return HookComplaints("name: a.b.c, clientConfig: {url: 'https://a'}, rules: [" + rule + "]");
  };
  ExpectComplaints(judge, {{"pods, pods/status", ""},
                           {"'*', pods/status", ""},
                           {"'*', pods", "rules[0].resources Invalid"},
                           {"'*/*', pods", "rules[0].resources Invalid"},
                           {"'pods/*', pods/status", "rules[0].resources[1] Invalid"},
                           {"'*/status', pods/status", "rules[0].resources[1] Invalid"},
                           {"", "rules[0].resources Required"}});
}

TEST(AdmissionPolicy, HasRulesForSomeRequests) {
  const auto judge = [](const std::string& fields) {
    const Value object = FromYaml("{metadata: {name: a}, spec: {failurePolicy: Fail, " + fields + "}}");
    return Listed(HooksFor("ValidatingAdmissionPolicy", kGroup).validate(object), "spec.");
  };
  const std::string requests = "matchConstraints: {resourceRules: [" + std::string(kRule) + "]}, ";
  const std::string rule = "validations: [{expression: 'true'";
  ExpectComplaints(
      judge, {{requests + rule + "}]", ""},
              {rule + "}]", "matchConstraints Required"},
              {requests + "validations: []", "validations Required, auditAnnotations Required"},
              {requests + rule + ", reason: Odd}]", "validations[0].reason NotSupported"},
              {requests + rule + ", message: ' '}]", "validations[0].message Invalid"},
              {requests + rule + "}], variables: [{name: in, expression: a}]", "variables[0].name Invalid"},
              {requests + rule + "}], paramKind: {apiVersion: v1, kind: Pod}", ""},
              {requests + rule + "}], paramKind: {apiVersion: v1}", "paramKind.kind Required"},
              {requests + "auditAnnotations: [{key: a b, valueExpression: c}]", "auditAnnotations[0].key Invalid"}});
}

TEST(AdmissionPolicy, ChangesNothingThatGoes) {
  const auto judge = [](const std::string& given) {
    const size_t slash = given.find(" / ");
    const std::string rule =
        "{operations: [" + given.substr(0, slash) + "], apiGroups: [''], apiVersions: [v1], resources: [pods]}";
    const Value object = FromYaml(
        "{metadata: {name: a}, spec: {failurePolicy: Fail, reinvocationPolicy: Never, matchConstraints: "
        "{resourceRules: [" +
        rule + "]}, mutations: [{" + given.substr(slash + 3) + "}]}}");
    return Listed(HooksFor("MutatingAdmissionPolicy", kGroup).validate(object), "spec.");
  };
  const std::string patch = "patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{}]'}";
  ExpectComplaints(
      judge, {{"CREATE / " + patch, ""},
              {"DELETE / " + patch, "matchConstraints.resourceRules.operations NotSupported"},
              {"CREATE / patchType: JSONPatch", "mutations[0].jsonPatch Required"},
              {"CREATE / applyConfiguration: {expression: a}, " + patch, "mutations[0].applyConfiguration Invalid"}});
}

TEST(AdmissionPolicyBinding, FindsItsParameters) {
  const auto judge = [](const std::string& fields) {
    const Value object = FromYaml("spec: {policyName: a, " + fields + "}");
    return Listed(HooksFor("ValidatingAdmissionPolicyBinding", kGroup).validate(object), "spec.");
  };
  const std::string deny = "validationActions: [Deny]";
  ExpectComplaints(judge, {{deny, ""},
                           {"validationActions: [Deny, Warn]", "validationActions Invalid"},
                           {deny + ", paramRef: {name: a, parameterNotFoundAction: Deny}", ""},
                           {deny + ", paramRef: {parameterNotFoundAction: Deny}", "paramRef Required"},
                           {deny + ", paramRef: {name: a}", "paramRef.parameterNotFoundAction Required"},
                           {deny + ", paramRef: {name: a, selector: {}, parameterNotFoundAction: Deny}",
                            "paramRef.name Forbidden, paramRef.selector Forbidden"}});
}

TEST(FlowSchema, MatchesRequestsOfSubjects) {
  const auto judge = [](const std::string& fields) {
    const Value object =
        FromYaml("{metadata: {name: a}, spec: {priorityLevelConfiguration: {name: b}, " + fields + "}}");
    return Listed(HooksFor("FlowSchema", "flowcontrol.apiserver.k8s.io").validate(object), "spec.");
  };
  const std::string at = "matchingPrecedence: 2, rules: [{subjects: [{kind: User, user: {name: a}}], ";
  const std::string pods = "resourceRules: [{verbs: ['*'], apiGroups: [''], resources: [pods]";
  ExpectComplaints(judge, {{"matchingPrecedence: 1", "matchingPrecedence Invalid"},
                           {"matchingPrecedence: 10000", ""},
                           {"matchingPrecedence: 10001", "matchingPrecedence Invalid"},
                           {at + pods + ", namespaces: ['*']}]}]", ""},
                           {at + pods + "}]}]", "rules[0].resourceRules[0].namespaces Required"},
                           {at + pods + ", clusterScope: true}]}]", ""},
                           {at + "resourceRules: []}]", "rules[0] Required"},
                           {at + "nonResourceRules: [{verbs: [get], nonResourceURLs: [/a/*]}]}]", ""},
                           {at + "nonResourceRules: [{verbs: [get], nonResourceURLs: [/a*]}]}]",
                            "rules[0].nonResourceRules[0].nonResourceURLs[0] Invalid"},
                           {at + "nonResourceRules: [{verbs: [jump], nonResourceURLs: [/]}]}]",
                            "rules[0].nonResourceRules[0].verbs NotSupported"},
                           {"matchingPrecedence: 2, rules: [{subjects: [{kind: Group, user: {name: a}}], " + pods +
                                ", clusterScope: true}]}]",
                            "rules[0].subjects[0].group Required, rules[0].subjects[0].user Forbidden"}});
}

TEST(PriorityLevel, IsLimitedOrExempt) {
  const auto judge = [](const std::string& fields) {
    const Value object = FromYaml("{metadata: {name: a}, spec: {" + fields + "}}");
    return Listed(HooksFor("PriorityLevelConfiguration", "flowcontrol.apiserver.k8s.io").validate(object), "spec.");
  };
  const std::string queues = "type: Limited, limited: {limitResponse: {type: Queue, queuing: {queueLengthLimit: 1, ";
  ExpectComplaints(judge, {{"type: Limited, limited: {limitResponse: {type: Reject}}", ""},
                           {"type: Limited", "limited Required"},
                           {"type: Exempt", "type Invalid"},
                           {queues + "queues: 64, handSize: 8}}}", ""},
                           {queues + "queues: 64, handSize: 11}}}", "limited.limitResponse.queuing.handSize Invalid"},
                           {queues + "queues: 4, handSize: 8}}}", "limited.limitResponse.queuing.handSize Invalid"},
                           {"type: Limited, limited: {limitResponse: {type: Reject}, lendablePercent: 101}",
                            "limited.lendablePercent Invalid"}});
}

}  // namespace
}  // namespace kp::apiserver
