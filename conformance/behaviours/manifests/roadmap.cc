// Every manifest of the roadmap (fixtures/manifests/roadmap): as written there, with its error, and mended.
#include "conformance/behaviour.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/test_image.h"
#include "reference/api/codecs/yaml.h"
#include "reference/api/schema.h"

namespace kp::conformance {

std::vector<std::pair<std::string_view, std::string_view>> EmbeddedManifests();

namespace {

constexpr Duration kUntilItWorks = 60s;

// "as-written/01-apiserver-pod.yaml".
std::string_view Text(Context& t, const std::string& name) {
  for (const auto& [file, text] : EmbeddedManifests()) {
    if (file.ends_with("/" + name)) return text;
  }
  t.Fail("there is no " + name);
}

struct Row {
  std::string name;
  std::string api_version;
  std::string kind;
  std::string error;
};

std::vector<Row> Table(Context& t) {
  std::vector<Row> rows;
  const Value table = api::ParseYaml(Text(t, "table.yaml")).value();
  for (const Value& each : table.items()) {
    const std::string kind = each["kind"].str();
    const size_t slash = kind.rfind('/');
    rows.push_back({each["name"].str(), kind.substr(0, slash), kind.substr(slash + 1), each["error"].str()});
  }
  return rows;
}

client::Resource ResourceOf(const std::string& api_version, const std::string& kind) {
  const auto version = api::GroupVersion::Parse(api_version);
  const api::Kind& found = api::BuiltinKind(version.group, version.version, kind);
  return {version.group, version.version, found.plural, found.namespaced};
}

// The namespace that a text names is the test's here.
std::string InNamespace(Context& t, std::string_view text) {
  std::string out(text);
  constexpr std::string_view kField = "namespace: ";
  for (size_t at = out.find(kField); at != std::string::npos; at = out.find(kField, at + 1)) {
    const size_t start = at + kField.size();
    out.replace(start, std::min(out.find('\n', start), out.size()) - start, t.ns());
  }
  return out;
}

// The manifests name other people's images, which no node may pull.
std::string WithoutPulls(std::string text) {
  constexpr std::string_view kField = "image: ";
  for (size_t at = text.find(kField); at != std::string::npos; at = text.find(kField, at + 1)) {
    const size_t start = at + kField.size();
    text.replace(start, std::min(text.find('\n', start), text.size()) - start, UnusedImage("v1"));
  }
  return text;
}

void Remove(Context& t, const client::Resource& resource, const Value& object) {
  const std::string name = NameOf(object);
  // Otherwise the controller could create them after the Service is gone, when a later manifest needs the name.
  if (resource == client::kServices && !object["spec"]["selector"].empty()) {
    t.Eventually("the Service has Endpoints", [&] { return t.Get(client::kEndpoints, name).ok(); });
  }
  t.MustDelete(resource, name, {.grace_period_seconds = 0});
  t.EventuallyGone(resource, name);
  // Its controller takes these away a moment later.
  if (resource == client::kServices) t.EventuallyGone(client::kEndpoints, name);
}

bool Works(const Value& object) {
  const std::string_view kind = object["kind"].AsString();
  const Value& status = object["status"];
  if (kind == "Pod") return status["phase"].AsString() == "Running";
  if (kind == "PersistentVolumeClaim") return status["phase"].AsString() == "Bound";
  if (kind == "Deployment") return status["availableReplicas"] == object["spec"]["replicas"];
  return true;
}

}  // namespace

BEHAVIOUR("manifests/roadmap/mistakes-are-named-and-nothing-is-stored") {
  for (const Row& row : Table(t)) {
    const std::string target = PathTo(t, ResourceOf(row.api_version, row.kind)) + "?fieldValidation=Strict";
    t.Step(row.name);
    const auto answer = t.Raw("POST", target, "application/yaml", "application/json",
                              WithoutPulls(InNamespace(t, Text(t, "as-written/" + row.name + ".yaml"))));
    t.Expect(answer.ok(), "a response to " + row.name);
    if (row.error.empty()) {
      t.Expect(answer->status == 201, row.name + " is accepted, not: " + answer->body);
      const Value made = api::ParseYaml(answer->body).value();
      Remove(t, ResourceOf(row.api_version, row.kind), made);
      continue;
    }
    t.Expect(answer->status >= 400 && answer->status < 500, row.name + " is refused");
    t.ExpectSays(answer->body, row.error);
  }
  for (const char* kind : {"Pod", "Deployment", "Service"}) {
    const std::string version = std::string_view(kind) == "Deployment" ? "apps/v1" : "v1";
    t.Eventually(std::string("no ") + kind + " is there",
                 [&] { return t.MustList(ResourceOf(version, kind)).empty(); });
  }
}

BEHAVIOUR("manifests/roadmap/pod-security-policies-name-their-successor") {
  const client::Resource policies{"policy", "v1beta1", "podsecuritypolicies", false};
  t.Cite("926ace0f0b");
  t.ExpectError(t.Create(policies, Named(t.UniqueName("policy"))), 404, "NotFound",
                "pod-security.kubernetes.io/enforce");
}

BEHAVIOUR("manifests/roadmap/mended-they-work") {
  t.KeepContainersAlive();
  for (const Row& row : Table(t)) {
    t.Step(row.name);
    std::vector<std::pair<client::Resource, Value>> made;
    const std::string text = InNamespace(t, Text(t, "mended/" + row.name + ".yaml"));
    const std::vector<Value> objects = api::ParseYamlDocuments(text).value();
    for (const Value& object : objects) {
      const client::Resource resource = ResourceOf(object["apiVersion"].str(), object["kind"].str());
      made.emplace_back(resource, t.MustCreate(resource, object));
    }
    for (const auto& [resource, object] : made)
      t.EventuallyObject(resource, NameOf(object), "it works", Works, kUntilItWorks);
    for (auto at = made.rbegin(); at != made.rend(); ++at) Remove(t, at->first, at->second);
  }
}

}  // namespace kp::conformance
