#include "reference/apiserver/rest/selection.h"

#include <algorithm>

#include "reference/api/object_rules.h"
#include "reference/api/stored_form.h"
#include "reference/apiserver/rest/list_options.h"
#include "reference/apiserver/rest/request_info.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

// One value without the map of all: this runs for every watcher of every change. `number` holds the text of a number.
std::string_view FieldOf(const api::Kind& kind, const Value& object, std::string_view label, std::string& number) {
  if (label == "metadata.name") return object["metadata"]["name"].AsString();
  if (label == "metadata.namespace") return object["metadata"]["namespace"].AsString();
  for (const api::SelectableField& field : kind.selectable) {
    if (field.label != label) continue;
    const Value& value = api::AtDottedPath(object, field.path);
    // Source: kubernetes pkg/registry/core/event/strategy.go, ToSelectableFields.
    if (field.path == "source.component" && value.empty() && kind.gvk.group.empty())
      return object["reportingComponent"].AsString();
    if (field.is_bool || value.is_bool()) return value.AsBool() ? "true" : "false";
    if (!value.is_int() && !field.is_number) return value.AsString();
    number = std::to_string(value.AsInt());
    return number;
  }
  return {};
}

// Of the kinds without a namespace only these two say so.
// Source: pkg/apis/core/v1/conversion.go, addConversionFuncs.
bool IsOffered(const api::Kind& kind, std::string_view label) {
  const bool core = kind.gvk.group.empty();
  const bool strict = core && (kind.gvk.kind == "Node" || kind.gvk.kind == "Namespace");
  // Taken, though no pod has a value for it.
  if (core && kind.gvk.kind == "Pod" && label == "status.podIPs") return true;
  return !(strict && label == "metadata.namespace") && api::IsSelectable(kind, label);
}

}  // namespace

ApiResult<Selection> Selection::Parse(const api::Kind& kind, std::string ns, const transport::HttpRequest& request) {
  Selection selection{.kind = &kind, .ns = std::move(ns)};
  // Source of the order: k8s.io/apiserver/pkg/endpoints/handlers, listOpts.
  for (std::string_view name : {"timeoutSeconds", "limit"}) {
    if (const auto number = QueryNumber(request, name); !number.ok()) return number.error();
  }
  Result<api::Selector> labels = api::Selector::Parse(request.Query("labelSelector"));
  if (!labels.ok()) return ApiStatus::BadRequest(labels.status().message());
  Result<api::FieldSelector> fields = api::FieldSelector::Parse(request.Query("fieldSelector"));
  if (!fields.ok()) return ApiStatus::BadRequest(fields.status().message());
  if (ApiStatus status = CheckListOptions(request); !status.ok()) return status;
  for (const api::FieldRequirement& term : fields->requirements()) {
    if (!IsOffered(kind, term.field)) return ApiStatus::BadRequest("field label not supported: " + term.field);
  }
  selection.labels = std::move(*labels);
  selection.fields = std::move(*fields);
  return selection;
}

std::string Selection::OneKey() const {
  const std::string* name = fields.Pinned("metadata.name");
  if (name == nullptr || name->empty()) return "";
  if (!kind->namespaced) return *name;
  const std::string* elsewhere = ns.empty() ? fields.Pinned("metadata.namespace") : &ns;
  return elsewhere == nullptr || elsewhere->empty() ? "" : *elsewhere + "/" + *name;
}

bool Selection::Matches(const Value& stored) const {
  if (!narrowed()) return true;
  const Value object = api::FromStoredForm(*kind, stored);
  if (!labels.selects_everything() && !labels.Matches(object["metadata"]["labels"])) return false;
  std::string number;
  return fields.empty() ||
         fields.Matches([&](std::string_view field) { return FieldOf(*kind, object, field, number); });
}

}  // namespace kp::apiserver
