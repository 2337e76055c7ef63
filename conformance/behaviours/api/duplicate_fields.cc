// Field validation of duplicate keys, in each form in which a request can have them.
#include "conformance/behaviour.h"
#include "conformance/behaviours/api/custom.h"
#include "conformance/behaviours/exchange.h"

namespace kp::conformance {
namespace {

struct Write {
  std::string method;
  std::string content_type;
  std::string body;
  int refusal = 400;
};

// `field` is a map of strings that is valid in the object "a", which exists.
std::vector<Write> WritesWithDuplicate(const Value& object, const std::string& field) {
  const std::string version = object["apiVersion"].str();
  const std::string kind = object["kind"].str();
  const std::string part = "\"" + field + R"(": {"k": "1", "k": "2"})";
  const auto json = [&](const std::string& name) {
    return R"({"apiVersion": ")" + version + R"(", "kind": ")" + kind + R"(", "metadata": {"name": ")" + name +
           "\"}, " + part + "}";
  };
  const auto yaml = [&](const std::string& name) {
    return "apiVersion: " + version + "\nkind: " + kind + "\nmetadata:\n  name: " + name + "\n" + field +
           ":\n  k: '1'\n  k: '2'\n";
  };
  return {{"POST", "application/json", json("b")},
          {"POST", "application/yaml", yaml("b")},
          {"PATCH", "application/merge-patch+json", "{" + part + "}", 422},
          {"PATCH", "application/apply-patch+yaml", yaml("a")},
          {"PATCH", "application/apply-patch+yaml", json("a")}};
}

void ExpectDuplicatesFound(Context& t, const client::Resource& resource, const Value& object,
                           const std::string& field) {
  for (const Write& write : WritesWithDuplicate(object, field)) {
    t.Step(write.method + " as " + write.content_type + ": " + write.body);
    const std::string target =
        PathTo(t, resource, write.method == "POST" ? "" : "a") + "?dryRun=All&fieldManager=test&fieldValidation=";
    const ExchangeOptions options{.content_type = write.content_type, .body = write.body};
    const std::string words = write.content_type.ends_with("yaml") ? "already set in map" : "duplicate field";
    const Exchange strict = MustSend(t, write.method, target + "Strict", write.refusal, options);
    t.ExpectSays(strict.body["message"].AsString(), words);
    const int success = write.method == "POST" ? 201 : 200;
    const Exchange warned = MustSend(t, write.method, target + "Warn", success, options);
    t.ExpectSays(warned.headers.Get("warning"), words);
    t.ExpectEq(warned.body[field]["k"], "2", "the value that is kept");
    const Exchange silent = MustSend(t, write.method, target + "Ignore", success, options);
    t.ExpectEq(silent.headers.Get("warning"), "", "the warning with fieldValidation=Ignore");
  }
}

}  // namespace

BEHAVIOUR("api/write/duplicate-fields-are-found-in-each-form") {
  t.Cite("29feac3175 4929c37c2d 88ebf7980f b9ff2d766f");
  ExpectDuplicatesFound(t, client::kConfigMaps, t.MustCreate(client::kConfigMaps, ConfigMap("a")), "data");
}

BEHAVIOUR("api/custom/duplicate-fields-are-found-where-unknown-ones-are-kept") {
  const things::OwnKind kind =
      things::Define(t, Arr({things::VersionWith("{type: object, x-kubernetes-preserve-unknown-fields: true}")}));
  ExpectDuplicatesFound(t, kind.resource, t.MustCreate(kind.resource, kind.Object("a", "{}")), "spec");
}

BEHAVIOUR("api/write/strict-validation-reports-fields-in-the-order-of-the-request") {
  const std::string body = R"({"zebra": {"a": 1, "a": 2}, "metadata": {"name": "a", "name": "b", "name": "c",
      "ownerReferences": [{}, {"colour": "red"}]}, "ape": 1, "ape": 2})";
  const Exchange answer = MustSend(t, "POST", PathTo(t, client::kConfigMaps) + "?fieldValidation=Strict", 400,
                                   {.content_type = "application/json", .body = body});
  t.ExpectSays(answer.body["message"].AsString(),
               R"(strict decoding error: unknown field "zebra", duplicate field "metadata.name", )"
               R"(unknown field "metadata.ownerReferences[1].colour", unknown field "ape")");
}

}  // namespace kp::conformance
