#include "chaos/audit/charts/inputs/manifest.h"

#include <algorithm>

#include "fixtures/host/secrets/sources.h"
#include "fixtures/install/manifests.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/client/gzip.h"

namespace kp::chaos::charts {

using api::Value;

namespace {

// Helm begins each path with the name of the chart.
std::string InChart(std::string_view source) { return std::string(source.substr(source.find('/') + 1)); }

Status AddDocument(std::string_view text, std::string_view source, const std::string& ns, Manifest& manifest) {
  // A missing --- in a template is a finding of the chart, and not an error of the input.
  const auto documents = api::ParseYamlDocuments(text);
  if (!documents.ok()) return {Code::kInvalidArgument, InChart(source) + ": " + documents.status().message()};
  for (const Value& document : *documents) {
    for (const Value& object : fixtures::ObjectsOf(document)) {
      fixtures::HideSecretsIn(object);
      const Value& own = object["metadata"]["namespace"];
      if (object.is_object()) manifest.entries.push_back({object, InChart(source), own.empty() ? ns : own.str()});
    }
  }
  return Status::Ok();
}

}  // namespace

Value Merged(const Value& base, const Value& over) {
  if (!base.is_object() || !over.is_object()) return over;
  Value merged = base;
  for (const auto& [key, value] : over.members()) merged = merged.With(key.text(), Merged(base.Get(key), value));
  return merged;
}

bool IsBuiltInGroup(std::string_view group) {
  if (group.find('.') == std::string_view::npos) return true;
  for (const std::string_view name :
       {"admissionregistration", "apiextensions", "apiregistration", "authentication", "authorization", "certificates",
        "coordination", "discovery", "events", "flowcontrol.apiserver", "networking", "node", "rbac.authorization",
        "resource", "scheduling", "storage"}) {
    if (group == std::string(name) + ".k8s.io") return true;
  }
  return false;
}

std::string Entry::group() const {
  const std::string version = object["apiVersion"].str();
  return version.find('/') == std::string::npos ? "" : version.substr(0, version.find('/'));
}

bool Entry::is_test() const {
  const std::string events = hook();
  if (phase) return events == "test";
  return !events.empty() && events.find("pre-") == std::string::npos && events.find("post-") == std::string::npos;
}

bool Entry::is_custom() const { return !IsBuiltInGroup(group()); }

const Value& Entry::pod_template() const {
  static const Value kNone;
  const std::string_view of = object["kind"].AsString();
  if (is_custom()) return kNone;
  if (of == "Pod") return object;
  if (of == "CronJob") return object["spec"]["jobTemplate"]["spec"]["template"];
  const bool has_pods = of == "Deployment" || of == "StatefulSet" || of == "DaemonSet" || of == "Job" ||
                        of == "ReplicaSet" || of == "ReplicationController";
  return has_pods ? object["spec"]["template"] : kNone;
}

std::string Entry::pod_field() const {
  return kind() == "Pod" ? "spec" : kind() == "CronJob" ? "spec.jobTemplate.spec.template.spec" : "spec.template.spec";
}

bool Entry::is_task() const { return pod_template()["spec"]["restartPolicy"].AsString("Always") != "Always"; }

Finding Entry::Found(std::string id, std::string message, std::string field, std::string fix, Severity level) const {
  return {.rule = std::move(id),
          .severity = level,
          .object = ToString(),
          .field = std::move(field),
          .location = {file},
          .message = std::move(message),
          .fix = std::move(fix)};
}

const Entry* Manifest::Find(std::string_view kind, std::string_view ns, std::string_view name) const {
  const Entry* found = nullptr;
  for (const Entry& entry : entries) {
    const bool matches = entry.object["kind"].AsString() == kind && entry.object["metadata"]["name"].AsString() == name;
    // A hook may be an early copy of an ordinary object.
    if (matches && (ns.empty() || entry.ns == ns) && !entry.is_test() && (found == nullptr || entry.hook().empty()))
      found = &entry;
  }
  return found;
}

std::vector<const Entry*> Manifest::OfKind(std::string_view kind) const {
  std::vector<const Entry*> found;
  for (const Entry& entry : entries) {
    if (entry.object["kind"].AsString() == kind && !entry.is_test()) found.push_back(&entry);
  }
  return found;
}

std::vector<const Entry*> Manifest::WithPods() const {
  std::vector<const Entry*> found;
  for (const Entry& entry : entries) {
    if (!entry.pod_template().is_null() && !entry.is_test()) found.push_back(&entry);
  }
  return found;
}

Result<Manifest> ParseRendered(std::string_view text, const std::string& ns) {
  constexpr std::string_view kStart = "---\n# Source: ";
  Manifest manifest{.values = Value::EmptyObject()};
  for (size_t at = text.find(kStart); at != std::string_view::npos;) {
    const size_t begin = at + kStart.size();
    at = text.find("\n" + std::string(kStart), begin);
    if (at != std::string_view::npos) ++at;
    const std::string_view part = text.substr(begin, at - begin);
    const size_t end = std::min(part.find('\n'), part.size());
    if (Status added = AddDocument(part.substr(end), part.substr(0, end), ns, manifest); !added.ok()) return added;
  }
  return manifest;
}

// Source: helm pkg/storage/driver/util.go.
Result<Manifest> ParseStoredRelease(const Value& secret) {
  const std::string encoded = Base64Decode(secret["data"]["release"].AsString()).value_or("");
  transport::HttpResponse packed{.body = Base64Decode(encoded).value_or("")};
  packed.headers.Set("content-encoding", "gzip");
  const auto unpacked = client::Decompressed(packed);
  const auto release = unpacked.ok() ? api::ParseJson(unpacked->body) : unpacked.status();
  if (!release.ok()) return Status(Code::kUnavailable, "cannot read Helm's release: " + release.status().message());
  const std::string ns = (*release)["namespace"].str();
  auto manifest = ParseRendered((*release)["manifest"].AsString(), ns);
  if (!manifest.ok()) return manifest;
  for (const Value& hook : (*release)["hooks"].items()) {
    const Status added = AddDocument(hook["manifest"].AsString(), hook["path"].AsString(), ns, *manifest);
    if (!added.ok()) return added;
  }
  for (Entry& entry : manifest->entries) entry.revision = (*release)["version"].AsInt();
  const Value& chart = (*release)["chart"];
  for (const Value* values : {&chart["values"], &(*release)["config"]}) {
    if (values->is_object()) manifest->values = Merged(manifest->values, *values);
  }
  manifest->release = (*release)["name"].str();
  manifest->chart = chart["metadata"]["name"].str();
  return manifest;
}

}  // namespace kp::chaos::charts
