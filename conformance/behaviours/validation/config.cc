// ConfigMaps, Secrets, and what bounds the use of a namespace.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kLimitRanges;
using client::kResourceQuotas;
using client::kSecrets;

BEHAVIOUR("validation/configmaps/entries") {
  const auto with = [](std::string_view fields) {
    Value map = Named("a");
    const Value said = Json(fields);
    for (const api::Member& field : said.members()) map = map.With(field.key.text(), field.value);
    return map;
  };
  ExpectAccepted(t, kConfigMaps, {{"a file with a dot first", with(R"({"data": {".a_B-c": ""}})")}});
  ExpectRefused(t, kConfigMaps,
                {{"a space in a key", with(R"({"data": {"a b": ""}})"), "data[a b]"},
                 {"a path that leads outside", with(R"({"binaryData": {"..": ""}})"), "binaryData[..]"},
                 {"one key as text and as bytes", with(R"({"data": {"a": ""}, "binaryData": {"a": ""}})"), "data[a]"},
                 {"more than 1 MiB", ConfigMap("a", Obj({{"a", std::string(1024 * 1024 + 1, 'a')}})), "[]", kTooLong}});
}

BEHAVIOUR("validation/secrets/types") {
  const auto of = [](std::string_view type, std::string_view entries) {
    return Named("a").With("type", type).With("stringData", Json(entries));
  };
  t.Cite("609069b951 7c0c5e3ede");
  ExpectAccepted(t, kSecrets,
                 {{"a user without a password", of("kubernetes.io/basic-auth", R"({"username": "a"})")},
                  {"credentials of registries", of("kubernetes.io/dockerconfigjson", R"({".dockerconfigjson": "{}"})")},
                  {"a custom type", of("example.com/any", "{}")}});
  t.Cite("f4429340df");
  ExpectRefused(
      t, kSecrets,
      {{"neither user nor password", of("kubernetes.io/basic-auth", "{}"), "data[username]", kRequired},
       {"a certificate without a key", of("kubernetes.io/tls", R"({"tls.crt": ""})"), "data[tls.key]", kRequired},
       {"an empty key", of("kubernetes.io/ssh-auth", R"({"ssh-privatekey": ""})"), "data[ssh-privatekey]", kRequired},
       {"no credentials", of("kubernetes.io/dockercfg", "{}"), "data[.dockercfg]", kRequired},
       {"credentials that are a list", of("kubernetes.io/dockercfg", R"({".dockercfg": "[]"})"), "data[.dockercfg]"},
       {"a token of no account", of("kubernetes.io/service-account-token", "{}"),
        "metadata.annotations[kubernetes.io/service-account.name]", kRequired},
       {"a space in a key", of("Opaque", R"({"a b": ""})"), "data[a b]"}});
}

BEHAVIOUR("validation/secrets/key-pairs") {
  const auto of = [](std::string_view certificate) {
    return Named("a")
        .With("type", "kubernetes.io/tls")
        .With("stringData", Obj({{"tls.crt", certificate}, {"tls.key", ""}}));
  };
  ExpectWarnings(t, kSecrets,
                 {{of(""), "tls: failed to find any PEM data in certificate input"},
                  {of("-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n"),
                   "but did find a private key; PEM inputs may have been switched"}});
}

BEHAVIOUR("validation/quotas/resources") {
  const auto of = [](std::string_view hard) { return Named("a").With({"spec", "hard"}, Json(hard)); };
  ExpectAccepted(t, kResourceQuotas, {{"requests, counts and devices", of(R"({"requests.cpu": "1500m", "pods": "1",
                      "count/deployments.apps": "2", "requests.example.com/gpu": "1"})")}});
  ExpectRefused(t, kResourceQuotas,
                {{"an unknown one", of(R"({"gpu": "1"})"), "spec.hard[gpu]"},
                 {"one of volumes alone", of(R"({"storage": "1"})"), "spec.hard[storage]"},
                 {"a space", of(R"({"example.com/a b": "1"})"), "spec.hard[example.com/a b]"},
                 {"a negative amount", of(R"({"cpu": "-1"})"), "spec.hard[cpu]"},
                 {"half a pod", of(R"({"pods": "500m"})"), "spec.hard[pods]"}});
}

BEHAVIOUR("validation/quotas/scopes") {
  const auto scoped = [](std::string_view scopes, std::string_view resource) {
    return Named("a").With({"spec", "hard", resource}, "1").With({"spec", "scopes"}, Json(scopes));
  };
  const auto selecting = [](std::string_view requirement) {
    return Named("a")
        .With({"spec", "hard", "pods"}, "1")
        .With({"spec", "scopeSelector", "matchExpressions"}, Json(In("[{%}]", requirement)));
  };
  const std::string path = "spec.scopeSelector.matchExpressions";
  ExpectAccepted(
      t, kResourceQuotas,
      {{"pods that end", scoped(R"(["Terminating"])", "cpu")},
       {"pods of a priority", selecting(R"("scopeName": "PriorityClass", "operator": "In", "values": ["a"])")}});
  ExpectRefused(
      t, kResourceQuotas,
      {{"an unknown one", scoped(R"(["Idle"])", "pods"), "spec.scopes"},
       {"two that exclude each other", scoped(R"(["BestEffort", "NotBestEffort"])", "pods"), "spec.scopes"},
       {"processors of pods without requests", scoped(R"(["BestEffort"])", "cpu"), "spec.scopes"},
       {"things that are no pods", scoped(R"(["Terminating"])", "configmaps"), "spec.scopes"},
       {"a value of one that has none", selecting(R"("scopeName": "Terminating", "operator": "In", "values": ["a"])"),
        path + ".operator"},
       {"no value", selecting(R"("scopeName": "PriorityClass", "operator": "In")"), path + ".values", kRequired},
       {"a value too many", selecting(R"("scopeName": "PriorityClass", "operator": "Exists", "values": ["a"])"),
        path + ".values"}});
}

BEHAVIOUR("validation/limits/resources") {
  const auto of = [](std::string_view type, std::string_view fields) {
    return Named("a").With({"spec", "limits"}, Json(In(R"([{"type": "@", %}])", fields).replace(11, 1, type)));
  };
  const std::string first = "spec.limits[0]";
  ExpectAccepted(t, kLimitRanges,
                 {{"devices of containers", of("Container", R"("max": {"example.com/gpu": "1"})")},
                  {"storage of claims", of("PersistentVolumeClaim", R"("max": {"storage": "1Gi"})")}});
  ExpectRefused(
      t, kLimitRanges,
      {{"an unknown type", of("Node", R"("max": {"cpu": "1"})"), first + ".type"},
       {"storage of containers", of("Container", R"("max": {"storage": "1"})"), first + ".max[storage]"},
       {"requests as a resource", of("Container", R"("min": {"requests.cpu": "1"})"), first + ".min[requests.cpu]"},
       {"a default of pods", of("Pod", R"("default": {"cpu": "1"})"), first + ".default", kForbidden},
       {"the least above the most", of("Pod", R"("min": {"cpu": "2"}, "max": {"cpu": "1"})"), first + ".min[cpu]"},
       {"half of the huge pages", of("Container", R"("default": {"hugepages-2Mi": "4Mi"},
            "defaultRequest": {"hugepages-2Mi": "2Mi"})"),
        first + ".defaultRequest[hugepages-2Mi]"},
       {"one type twice", of("Pod", R"("max": {"cpu": "1"}}, {"type": "Pod", "max": {"cpu": "2"})"),
        "spec.limits[1].type", kDuplicate}});
}

}  // namespace kp::conformance
