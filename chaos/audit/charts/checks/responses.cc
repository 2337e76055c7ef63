#include "chaos/audit/charts/checks/responses.h"

#include <re2/re2.h>

#include <algorithm>
#include <array>

#include "chaos/audit/charts/checks/changes.h"
#include "chaos/audit/charts/inputs/result_or.h"
#include "fixtures/host/secrets/sources.h"
#include "fixtures/suggestion.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"
#include "reports/literal_text.h"

namespace kp::chaos::charts {
namespace {

using api::Value;

constexpr size_t kLongestMessage = 400;

bool Contains(std::string_view text, std::string_view part) { return text.find(part) != std::string_view::npos; }

std::string Between(std::string_view text, std::string_view start, std::string_view ends) {
  const size_t at = text.find(start);
  if (at == std::string_view::npos) return "";
  text.remove_prefix(at + start.size());
  return std::string(text.substr(0, text.find_first_of(ends)));
}

const Entry* TargetOf(const Manifest& manifest, const Write& write) {
  const Value body = Or(api::ParseJson(write.body));
  const std::string ns = Between(write.path, "/namespaces/", "/");
  if (body.Has("kind") && body.Has("metadata"))
    return manifest.Find(body["kind"].AsString(), body["kind"] == Value("Namespace") ? "" : ns,
                         body["metadata"]["name"].AsString());
  const std::vector<std::string_view> parts = Split(write.path, '/');
  for (const Entry& entry : manifest.entries) {
    const std::string stem = Lower(entry.kind()).substr(0, entry.kind().size() - 1);  // "networkpolic" of its plural
    const std::string_view plural = parts[parts.size() - 2];
    if (entry.name() == parts.back() && plural.starts_with(stem) && plural.size() <= stem.size() + 3) return &entry;
  }
  return nullptr;
}

// Messages about immutable fields quote the whole value. The rest of a secret could not be recognized after the cut.
std::string Shortened(const Entry& entry, const std::string& whole) {
  fixtures::Redaction settings;
  fixtures::HideSettingsIn(entry.object, settings);
  std::string message = fixtures::RedactedExcerpt(whole, settings);
  if (message.size() <= kLongestMessage) return message;
  return message.substr(0, reports::CharacterStart(message, kLongestMessage / 2)) + " ... " +
         message.substr(reports::CharacterStart(message, message.size() - kLongestMessage / 2));
}

// text of: the API server
Finding ExplainStatus(const Entry& entry, const Value& status) {
  const Value& cause = status["details"]["causes"][0];
  const std::string message = status["message"].str();
  std::string field = cause["field"].str();
  if (cause["reason"].AsString() == "FieldManagerConflict" && field == ".spec.replicas")
    return entry.Found("resets-replicas",
                       "the server refuses the update with a conflict, because an autoscaler has changed its replicas",
                       "spec.replicas", kReplicasFix);
  if (field.empty())
    field =
        Contains(message, "unknown field") ? Between(message, "unknown field \"", "\"") : Between(message, " .", ": ");
  if (field.starts_with('.')) field.erase(0, 1);
  if (cause["reason"].AsString() == "FieldManagerConflict") {
    return entry.Found("refused",
                       "the server refuses the update, because a controller has changed " + field + " (" +
                           cause["message"].str() + ")",
                       field, "Leave this field out of the manifest.");
  }
  const bool is_immutable = Contains(message, "immutable") || Contains(message, "may not change") ||
                            Contains(message, "updates to statefulset spec");
  if (is_immutable) {
    return entry.Found("refused", "the server refuses the update, because " + field + " cannot change", field,
                       "Keep this field as it was. Otherwise users must delete the object before they upgrade.");
  }
  if (Contains(message, "can not be less than")) {
    return entry.Found(
        "refused", "the server refuses the update, because a volume cannot shrink", field,
        "Keep its size. If only the rollback fails, accept this finding for the release that enlarges it.");
  }
  const bool is_unknown = Contains(message, "unknown field") || Contains(message, "not declared in schema");
  const size_t start = message.find(" is invalid: ");
  return entry.Found(
      "refused",
      "the server refuses it: " + Shortened(entry, start == std::string::npos ? message : message.substr(start + 13)),
      field,
      is_unknown ? "Correct the name or the indentation of this field." : "Correct the value that the server names.");
}

}  // namespace

// text of: the API server
Findings ExplainRefusals(const Manifest& manifest, const std::vector<Write>& writes) {
  Findings found;
  for (const Write& write : writes) {
    const Value status = Or(api::ParseJson(write.refusal));
    if (write.status < 400 || write.method == "DELETE" || status["message"].empty()) continue;
    const Entry* entry = TargetOf(manifest, write);
    const bool is_repeated = status["reason"].AsString() == "Conflict" && status["details"]["causes"].empty();
    // The program behind a conversion webhook does not run.
    if (is_repeated || Contains(status["message"].AsString(), "conversion webhook")) continue;
    if (entry != nullptr) {
      found.push_back(ExplainStatus(*entry, status));
    } else if (const Value body = Or(api::ParseJson(write.body));
               body.Has("kind") && status["reason"] != Value("AlreadyExists")) {
      found.push_back(
          ExplainStatus({body, body["kind"] == Value("CustomResourceDefinition") ? "crds" : "", ""}, status));
    }
  }
  return found;
}

// text of: the API server
Findings ExplainWarnings(const Manifest& manifest, const std::vector<Write>& writes, const Deployment& deployment) {
  Findings found;
  for (const Write& write : writes) {
    const Entry* entry = write.warnings.empty() || write.status >= 400 ? nullptr : TargetOf(manifest, write);
    for (const std::string& header : entry == nullptr ? std::vector<std::string>() : write.warnings) {
      const std::string text = Or(api::ParseJson(header.substr(std::min(header.find('"'), header.size())))).str();
      if (text.starts_with("unknown field")) {
        found.push_back(
            entry->Found("refused", "the server drops a field: " + text, Between(text, "\"", "\""),
                         "Correct the name or the indentation of this field.",
                         deployment.tool == Deployment::Tool::kUnknown ? Severity::kFailure : Severity::kRisk));
      } else if (!text.empty() && !text.ends_with("has no effect in this cluster") &&
                 !(entry->is_custom() && text.starts_with("metadata.finalizers"))) {
        const bool has_field = text.starts_with("spec.") || text.starts_with("metadata.");
        found.push_back(entry->Found("server-warning", Shortened(*entry, text),
                                     has_field ? text.substr(0, text.find_first_of(": ")) : "",
                                     "Change it as the server advises.", Severity::kRisk));
      }
    }
  }
  return found;
}

Findings CheckNamespaces(ReleaseCluster& cluster, const Manifest& manifest) {
  std::vector<const Entry*> without;
  size_t with = 0;
  if (!manifest.is_chart()) return {};
  for (const Entry& entry : manifest.entries) {
    const auto resource = entry.is_test() || entry.is_custom() ? std::nullopt : cluster.ResourceOf(entry.object);
    if (!resource || !resource->namespaced || entry.file.starts_with("charts/")) continue;
    entry.object["metadata"]["namespace"].empty() ? without.push_back(&entry) : void(++with);
  }
  Findings found;
  for (const Entry* entry : with > without.size() ? without : std::vector<const Entry*>()) {
    found.push_back(entry->Found(
        "namespace-omitted",
        "unlike most objects of the chart, it has no namespace, so `helm template | kubectl apply` puts it elsewhere",
        "metadata", "Set its namespace as the other templates do.", Severity::kRisk));
  }
  return found;
}

// text of: the API server
bool LacksContent(const Finding& finding) {
  const std::string& image = finding.actual;
  if (finding.field.ends_with(".image") && finding.rule == "pod-never-starts")
    return image.starts_with(':') || image.starts_with('/') || image.ends_with(':') || image.ends_with('/') ||
           image.ends_with('@') || Contains(image, "/:") || Contains(image, "<nil>");
  if (HasPlaceholder(finding)) return true;
  return std::ranges::any_of(std::array{"Required value", "Invalid value: \"\"", "Invalid value: 0",
                                        "Invalid value: null", "Unsupported value: \"\"", "must be specified",
                                        "must specify", "must have at least", "may not be empty", "name is required"},
                             [&](const char* text) { return Contains(finding.message, text); });
}

// text of: the API server
bool HasPlaceholder(const Finding& finding) {
  static const RE2 kPlaceholder(R"(Invalid value: "[^"]*<[\w -]+>|nothing creates .*<[\w -]+>)");
  return RE2::PartialMatch(finding.message, kPlaceholder) && !Contains(finding.message, "<nil>");
}

// text of: the API server
bool NeedsOtherNetwork(const Finding& finding) {
  return Contains(finding.message, "not configured on this cluster") ||
         Contains(finding.message, "not configured for dual-stack") ||
         Contains(finding.message, "does not match the current range");
}

Findings FindDuplicates(const Manifest& manifest) {
  Findings found;
  std::map<std::string, const Entry*> seen;
  for (const Entry& entry : manifest.entries) {
    if (!entry.hook().empty() || entry.name().empty()) continue;
    const auto [first, is_new] = seen.emplace(entry.group() + "/" + entry.ns + "/" + entry.ToString(), &entry);
    if (is_new) continue;
    found.push_back(entry.Found(
        "duplicate-object", "it is also defined in " + first->second->file, "metadata.name",
        "Give each of them its own name, or remove one.",
        first->second->object == entry.object && !manifest.is_chart() ? Severity::kRisk : Severity::kFailure));
  }
  return found;
}

bool IsMisspeltKind(ReleaseCluster& cluster, const Entry& entry) {
  std::vector<std::string> groups;
  const Value served = cluster.applier().At("/apis");
  for (const Value& group : served["groups"].items()) {
    if (IsBuiltInGroup(group["name"].AsString())) groups.push_back(group["name"].str());
  }
  const std::string meant = fixtures::ClosestName(entry.group(), groups);
  const std::string version = entry.object["apiVersion"].str().substr(entry.group().size());
  return !meant.empty() && cluster.ResourceOf(entry.object.With("apiVersion", meant + version)).has_value();
}

bool DefinesKind(const Manifest& manifest, const Entry& entry) {
  return std::ranges::any_of(manifest.OfKind("CustomResourceDefinition"), [&](const Entry* definition) {
    const Value& spec = definition->object["spec"];
    return spec["group"].str() == entry.group() && spec["names"]["kind"].str() == entry.kind();
  });
}

Finding ExplainUnknownKind(const Manifest& manifest, const Entry& entry, int release) {
  if (entry.kind().empty() || entry.object["apiVersion"].empty())
    return entry.Found("refused", "it lacks an apiVersion or a kind", "",
                       "Look for a comment or a trimmed line before it.");
  const std::string kind = entry.kind() + " in " + entry.object["apiVersion"].str();
  if (manifest.is_chart() && DefinesKind(manifest, entry)) {
    return entry.Found("hook-order",
                       "the first install fails, because the CRD of " + kind + " is a template of the same release",
                       "apiVersion", "Move the CRD to the crds directory, or to a chart of its own.");
  }
  return entry.Found(
      "removed-api",
      (DefinesKind(manifest, entry) ? "its CRD has" : "Kubernetes 1." + std::to_string(release) + " has") +
          std::string(" no ") + kind,
      "apiVersion", "Use an API version that is served.");
}

}  // namespace kp::chaos::charts
