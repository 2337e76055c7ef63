#include "chaos/experiments/runner/probes/field_check.h"

#include <map>
#include <optional>
#include <vector>

#include "chaos/experiments/runner/cluster/cluster_reads.h"
#include "chaos/experiments/runner/probes/object_schema.h"
#include "chaos/experiments/runner/probes/steady_state.h"
#include "fixtures/backends/awaited_call.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/json.h"
#include "reference/api/openapi/openapi.h"

namespace kp::chaos {
namespace {

using api::GroupVersionKind;
using api::Value;

// An API server publishes the schema of a CRD a moment after it begins to serve the kind.
constexpr Duration kPublishingTime = 5s;

// The value of `self` in a probe of Prometheus.
constexpr char kSamplesSchema[] = R"({"type": "array", "items": {"properties": {
    "metric": {"additionalProperties": {"type": "string"}}, "value": {"type": "number"}}}})";

// An expression or a patch, with the kind of its object.
struct FieldUse {
  std::string where;
  GroupVersionKind kind;
  bool is_list = false;
  std::string expression = {};
  Value patch = {};
};

bool IsBuiltIn(const GroupVersionKind& kind) { return api::BuiltinRegistry().FindKind(kind) != nullptr; }

std::vector<FieldUse> FieldUsesOf(const Experiment& experiment) {
  std::vector<FieldUse> uses;
  for (const std::vector<Probe>* probes : {&experiment.steady_state, &experiment.abort_if}) {
    for (const Probe& probe : *probes) {
      if (probe.object.is_null()) continue;
      const bool is_list = probe.object["metadata"]["name"].empty();
      uses.push_back({probe.name, GroupVersionKind::Of(probe.object), is_list, probe.expected.text});
    }
  }
  for (const PlannedBreak& fault : experiment.faults) {
    if (fault.trigger) {
      uses.push_back({.where = "`when` of " + fault.ToString(),
                      .kind = GroupVersionKind::Of(fault.trigger->object),
                      .expression = fault.trigger->expected.text});
    }
    if (fault.object)
      uses.push_back({.where = fault.ToString(),
                      .kind = GroupVersionKind::Of(fault.object->object),
                      .patch = fault.object->patch});
    // The proxy patches JSON without asking the server, so the fault names only a resource.
    if (const api::Kind* kind = fault.api ? api::BuiltinRegistry().FindByName(fault.api->resource) : nullptr)
      uses.push_back({.where = fault.ToString(), .kind = kind->gvk, .patch = fault.api->patch});
  }
  std::erase_if(uses, [](const FieldUse& use) { return use.expression.empty() && use.patch.empty(); });
  return uses;
}

Status About(const std::string& where, const Status& status) {
  return status.ok() ? status : Status(status.code(), where + ": " + status.message());
}

class FieldCheck {
 public:
  FieldCheck(fixtures::Cluster& cluster, std::vector<Value> own_objects, Duration patience)
      : cluster_(cluster), own_objects_(std::move(own_objects)), patience_(patience) {}

  Status Check(const FieldUse& use) {
    const Result<std::optional<ObjectSchema>> found = SchemaOf(use.kind);
    if (!found.ok() || !*found) return About(use.where, found.status());
    const ObjectSchema schema = use.is_list ? (*found)->AsList() : **found;
    return About(use.where + " (" + use.kind.kind + (use.is_list ? "List)" : ")"),
                 use.expression.empty() ? schema.CheckPatch(use.patch) : schema.CheckExpression(use.expression));
  }

 private:
  Result<std::optional<ObjectSchema>> SchemaOf(const GroupVersionKind& kind) {
    for (const Value& object : own_objects_) {
      if (std::optional<ObjectSchema> schema = ObjectSchema::FromDefinition(object, kind)) return schema;
    }
    Value& document = documents_[kind.group_version()];
    // A simulated server has this document too, and a request for it would change the run of each seed.
    if (document.is_null() && cluster_.backend() == fixtures::Backend::kSim && IsBuiltIn(kind))
      document = api::OpenApiDocument(api::BuiltinRegistry(), kind.group_version());
    std::optional<ObjectSchema> schema = ObjectSchema::FromDocument(document, kind);
    if (schema) return schema;
    Status read;
    PollCluster(cluster_, patience_, [&] {
      read = Fetch(kind.group_version(), document);
      schema = ObjectSchema::FromDocument(document, kind);
      return schema.has_value();
    });
    if (!read.ok()) return read;
    return schema;
  }

  Status Fetch(const api::GroupVersion& group, Value& document) {
    const std::string path = "/openapi/v3/" + api::OpenApiPath(group);
    const auto response = fixtures::AwaitResponse<transport::HttpResponse>(
        cluster_, fixtures::CallBudgetOf(cluster_),
        [&](auto done) { cluster_.client().Raw("GET", path, "", "application/json", "", done); });
    const auto unreadable = [&](const std::string& why) {
      return Status(Code::kUnavailable, "its fields cannot be checked, because " + path + " cannot be read: " + why);
    };
    if (!response.ok()) return unreadable(response.error().message());
    if (response->status == 404) return Status::Ok();
    if (response->status != 200) return unreadable("HTTP " + std::to_string(response->status));
    const Result<Value> parsed = api::ParseJson(response->body);
    if (!parsed.ok()) return unreadable(parsed.status().message());
    document = *parsed;
    return Status::Ok();
  }

  fixtures::Cluster& cluster_;
  const std::vector<Value> own_objects_;
  const Duration patience_;
  std::map<api::GroupVersion, Value> documents_;
};

}  // namespace

Status CheckFields(const Experiment& experiment, fixtures::Cluster& cluster) {
  FieldCheck check(cluster, experiment.objects, 0s);
  for (const FieldUse& use : FieldUsesOf(experiment)) {
    if (Status known = check.Check(use); !known.ok()) return known;
  }
  for (const std::vector<Probe>* probes : {&experiment.steady_state, &experiment.abort_if}) {
    for (const Probe& probe : *probes) {
      if (probe.metrics.empty()) continue;
      const Status known = ObjectSchema(*api::ParseJson(kSamplesSchema)).CheckExpression(probe.expected.text);
      if (!known.ok()) return About(probe.name, known);
    }
  }
  return Status::Ok();
}

Status CheckLateFields(const Experiment& experiment, const SteadyState& steady, fixtures::Cluster& cluster) {
  std::vector<FieldUse> uses = FieldUsesOf(experiment);
  std::erase_if(uses, [](const FieldUse& use) { return IsBuiltIn(use.kind); });
  for (const auto& inquiry : steady.inquiries()) {
    const Probe& probe = inquiry->probe();
    const GroupVersionKind kind = GroupVersionKind::Of(inquiry->answer());
    if (!probe.path.empty() && !probe.expected.text.empty() && !kind.kind.empty() && !kind.version.empty())
      uses.push_back({.where = probe.name, .kind = kind, .expression = probe.expected.text});
  }
  FieldCheck check(cluster, experiment.objects, kPublishingTime);
  for (const FieldUse& use : uses) {
    if (Status known = check.Check(use); !known.ok()) return known;
  }
  return Status::Ok();
}

Status CheckExpressionOf(const GroupVersionKind& kind, const std::string& expression, fixtures::Cluster& cluster) {
  if (expression.empty()) return Status::Ok();
  return FieldCheck(cluster, {}, kPublishingTime).Check({.where = expression, .kind = kind, .expression = expression});
}

}  // namespace kp::chaos
