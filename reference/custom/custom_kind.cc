#include "reference/custom/custom_kind.h"

#include "reference/api/openapi/version_order.h"
#include "reference/api/tables/custom_cell.h"
#include "reference/base/strings.h"
#include "reference/custom/apply_types.h"
#include "reference/custom/structural_schema.h"

namespace kp::custom {

using api::Value;

namespace {

std::vector<std::string> Texts(const Value& list) {
  std::vector<std::string> texts;
  for (const Value& item : list.items()) texts.push_back(item.str());
  return texts;
}

// As upstream names them in documents: "com.example.stable.v1.CronTab".
std::string OpenApiName(const api::GroupVersionKind& gvk) {
  const std::vector<std::string_view> parts = Split(gvk.group, '.');
  std::string name;
  for (size_t left = parts.size(); left > 0; --left) name.append(parts[left - 1]).append(".");
  return name + gvk.version + "." + gvk.kind;
}

std::vector<api::PrinterColumn> Columns(const Value& version) {
  std::vector<api::PrinterColumn> columns = {
      {"Name", "string", "name", 0, ".metadata.name", "", "Name of the object."}};
  for (const Value& column : version["additionalPrinterColumns"].items()) {
    const std::string path = column["jsonPath"].str();
    const std::string usual = "Custom resource definition column (in JSONPath format): " + path;
    columns.push_back({column["name"].str(), column["type"].str(), column["format"].str(),
                       static_cast<int>(column["priority"].AsInt()), path, api::kCustomCell,
                       std::string(column["description"].AsString(usual))});
  }
  if (columns.size() == 1) {
    columns.push_back(
        {"Age", "date", "", 0, ".metadata.creationTimestamp", api::kCustomCell, "Time since the creation."});
  }
  return columns;
}

void SetFields(const Value& schema, bool has_status, CustomKind& made) {
  api::CustomMessage& message = made.message;
  message.name = made.kind.gvk.kind;
  message.openapi_name = OpenApiName(made.kind.gvk);
  message.is_kind = true;
  message.schema = ReadSchema(schema);
  made.types = DescribeFields(schema, message);
  if (has_status && !schema["properties"].Has("status")) {
    message.fields.emplace_back(UndescribedField()).name = "status";
  }
  for (api::Field& field : message.fields) field.status_only = has_status && field.name == "status";
  message.Link();
}

// Names the version that clients should use, if there is a later one.
std::string DeprecationOf(const api::Kind& kind, const Value& versions) {
  std::string best = kind.gvk.version;
  for (const Value& other : versions.items()) {
    const bool is_usable = other["served"].AsBool() && !other["deprecated"].AsBool();
    if (is_usable && api::IsPreferredVersion(other["name"].AsString(), best)) best = other["name"].str();
  }
  const std::string warning = kind.api_version() + " " + kind.gvk.kind + " is deprecated";
  return best == kind.gvk.version ? warning : warning + "; use " + kind.gvk.group + "/" + best + " " + kind.gvk.kind;
}

}  // namespace

std::unique_ptr<CustomKind> MakeKind(const Value& definition, const Value& version) {
  const Value& spec = definition["spec"];
  const Value& names = spec["names"];
  auto made = std::make_unique<CustomKind>();
  api::Kind& kind = made->kind;
  kind.gvk = {spec["group"].str(), version["name"].str(), names["kind"].str()};
  kind.plural = names["plural"].str();
  kind.singular = names["singular"].empty() ? Lower(kind.gvk.kind) : names["singular"].str();
  kind.short_names = Texts(names["shortNames"]);
  kind.categories = Texts(names["categories"]);
  kind.namespaced = spec["scope"].AsString() == "Namespaced";
  kind.verbs = {"delete", "deletecollection", "get", "list", "patch", "create", "update", "watch"};
  kind.storage = kind.gvk.group + "/" + kind.plural;
  kind.has_generation = true;
  for (const Value& other : spec["versions"].items()) {
    if (other["storage"].AsBool() && other["name"] != version["name"]) {
      kind.stored_as = {kind.gvk.group, other["name"].str(), kind.gvk.kind};
    }
  }
  const Value& subresources = version["subresources"];
  const bool has_status = subresources.Has("status");
  if (has_status) kind.subresources.push_back({"status", kind.gvk, {"get", "patch", "update"}});
  if (subresources.Has("scale")) {
    kind.subresources.push_back({"scale", {"autoscaling", "v1", "Scale"}, {"get", "patch", "update"}});
  }
  for (const Value& field : version["selectableFields"].items()) {
    std::string path = field["jsonPath"].str();
    if (path.starts_with('.')) path.erase(0, 1);
    kind.selectable.push_back({path, path});
  }
  kind.columns = Columns(version);
  SetFields(version["schema"]["openAPIV3Schema"], has_status, *made);
  kind.message = &made->message;
  kind.served = version["served"].AsBool();
  made->message.list_kind = names["listKind"].AsString(kind.ListKind());
  const Value& scale = subresources["scale"];
  made->message.scale = {scale["specReplicasPath"].str(), scale["statusReplicasPath"].str(),
                         scale["labelSelectorPath"].str()};
  if (version["deprecated"].AsBool()) {
    const Value& warning = version["deprecationWarning"];
    made->deprecation = warning.empty() ? DeprecationOf(kind, spec["versions"]) : warning.str();
  }
  return made;
}

}  // namespace kp::custom
