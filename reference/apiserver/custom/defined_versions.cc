#include "reference/apiserver/custom/defined_versions.h"

#include <algorithm>
#include <optional>
#include <set>
#include <string>

#include "reference/base/strings.h"
#include "reference/custom/field_path.h"
#include "reference/custom/schema_check.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr size_t kMostSelectableFields = 8;
constexpr size_t kLongestDeprecationWarning = 256;

bool IsCommon(const Checked& spec, const char* part) {
  const Value& versions = spec["versions"].value();
  return std::ranges::all_of(versions.items(),
                             [&](const Value& version) { return version[part] == versions[0][part]; });
}

// A part that is equal in all versions is checked once, and errors name it as `spec.common_name`, as Kubernetes has it
// inside. Nothing for the other versions then.
std::optional<Checked> PartOf(const Checked& spec, size_t index, const char* name, const char* common_name) {
  const Checked part = spec["versions"].Item(index)[name];
  if (!IsCommon(spec, name)) return part;
  return index == 0 ? std::optional(spec[common_name].Holding(part.value())) : std::nullopt;
}

bool IsPath(const Checked& path) {
  if (path.empty()) {
    path.Required();
  } else if (!path.text().starts_with('.')) {
    path.Invalid("must be a simple json path starting with .");
  }
  return path.text().starts_with('.');
}

void CheckScale(const Checked& scale) {
  if (!scale.is_set()) return;
  for (const std::string part : {"spec", "status"}) {
    const std::string name = part + "ReplicasPath";
    const Checked path = scale[name];
    if (IsPath(path) && !path.text().starts_with("." + part + "."))
      path.Invalid("should be a json path under ." + part);
  }
  const Checked selector = scale["labelSelectorPath"];
  if (selector.empty() || !IsPath(selector)) return;
  if (!selector.text().starts_with(".spec.") && !selector.text().starts_with(".status.")) {
    selector.Invalid("should be a json path under either .spec or .status");
  }
}

void CheckColumn(const Checked& column) {
  const auto one_of = [](const Checked& field, const std::string& allowed) {
    const std::vector<std::string_view> words = Split(allowed, ',');
    if (std::ranges::find(words, field.text()) != words.end()) return;
    field.empty() ? field.Required("must be one of " + allowed) : field.Invalid("must be one of " + allowed);
  };
  if (column["name"].empty()) column["name"].Required();
  one_of(column["type"], "boolean,date,integer,number,string");
  if (!column["format"].empty()) one_of(column["format"], "byte,date,date-time,double,float,int32,int64,password");
  IsPath(column["JSONPath"].Holding(column.value()["jsonPath"]));
}

void CheckSelectableFields(const Checked& fields, const Value& schema, FieldCauses& causes) {
  std::set<std::string> seen;
  for (const Checked& field : fields) {
    const Checked path = field["jsonPath"];
    const Result<custom::NamedField> found = custom::FindField(schema, path.text());
    if (path.empty()) {
      path.Required();
    } else if (path.text().find('[') != std::string_view::npos) {
      path.Invalid("is an invalid path: array notation is not allowed");
    } else if (!found.ok()) {
      path.Invalid("is an invalid path: " + found.status().message());
    } else {
      if ((found->path + ".").starts_with("metadata.")) path.Invalid("must not point to fields in metadata");
      const std::string_view type = found->schema["type"].AsString();
      if (type != "string" && type != "boolean" && type != "integer") {
        path.Invalid(
            "must point to a field of type string, boolean or integer. Enum string fields and strings with formats are "
            "allowed.");
      }
      if (!seen.insert(found->path).second) path.Duplicate();
    }
  }
  if (seen.size() > kMostSelectableFields) {
    causes.push_back(api::TooManyCause(fields.path(), static_cast<int64_t>(seen.size()), kMostSelectableFields));
  }
}

void CheckDeprecation(const Checked& version) {
  const Checked warning = version["deprecationWarning"];
  if (!warning.is_set()) return;
  if (!version["deprecated"].flag()) return warning.Invalid("can only be set for deprecated versions");
  if (warning.text().size() > kLongestDeprecationWarning) warning.Invalid("must be <= 256 characters long");
  if (warning.empty()) warning.Invalid("must not be an empty string");
  const std::string_view text = warning.text();
  const auto* control = std::ranges::find_if(text, [](char c) { return (c >= 0 && c < ' ') || c == '\x7f'; });
  if (control == text.end()) return;
  warning.Invalid("must only contain printable UTF-8 characters; non-printable character found at index " +
                  std::to_string(control - text.begin()));
}

void CheckSchemaOfVersion(const Checked& spec, size_t index, FieldCauses& causes) {
  const Checked version = spec["versions"].Item(index);
  const Checked own = version["schema"]["openAPIV3Schema"];
  if (!own.is_set()) return own.Required();
  const std::optional<Checked> part = PartOf(spec, index, "schema", "validation");
  if (!part) return;
  const std::string path = (*part)["openAPIV3Schema"].path();
  const bool is_common = IsCommon(spec, "schema");
  const bool has_status = std::ranges::any_of(spec["versions"].value().items(), [&](const Value& other) {
    return (is_common || other["name"] == version.value()["name"]) && other["subresources"].Has("status");
  });
  FieldCauses found = has_status ? custom::CheckRootForStatus(own.value(), path) : FieldCauses();
  causes.insert(causes.end(), found.begin(), found.end());
  found = custom::CheckSchema(own.value(), path);
  causes.insert(causes.end(), found.begin(), found.end());
}

void CheckVersion(const Checked& spec, size_t index, FieldCauses& causes) {
  const Checked version = spec["versions"].Item(index);
  const api::NameErrors errors = api::CheckDns1035Label(version["name"].text());
  if (!errors.empty()) version["name"].Invalid(Join(errors, ","));
  // Kubernetes repeats the first name in its internal field spec.version.
  if (!errors.empty() && index == 0 && !version["name"].empty()) {
    spec["version"].Holding(version["name"].value()).Invalid(Join(errors, ","));
  }
  CheckDeprecation(version);
  CheckSchemaOfVersion(spec, index, causes);
  if (const auto subresources = PartOf(spec, index, "subresources", "subresources"))
    CheckScale((*subresources)["scale"]);
  if (const auto columns = PartOf(spec, index, "additionalPrinterColumns", "additionalPrinterColumns")) {
    for (const Checked& column : *columns) CheckColumn(column);
  }
  if (const auto fields = PartOf(spec, index, "selectableFields", "selectableFields")) {
    // Kubernetes does not find the common schema for fields that only some versions have.
    const bool has_own_schema = !IsCommon(spec, "schema");
    if (fields->empty() || has_own_schema || IsCommon(spec, "selectableFields")) {
      return CheckSelectableFields(*fields, version.value()["schema"]["openAPIV3Schema"], causes);
    }
    causes.push_back(
        api::InvalidCause(fields->path(), "", "may only be set when `version.schema.openAPIV3Schema` is not included"));
  }
}

}  // namespace

void CheckDefinedVersions(const Checked& spec, FieldCauses& causes) {
  const Checked versions = spec["versions"];
  std::set<std::string_view> names;
  size_t stored = 0;
  for (size_t i = 0; i < versions.size(); ++i) {
    CheckVersion(spec, i, causes);
    names.insert(versions.value()[i]["name"].AsString());
    stored += versions.value()[i]["storage"].AsBool() ? 1 : 0;
  }
  if (names.size() < versions.size()) versions.InvalidAsWhole("must contain unique version names");
  if (stored != 1) versions.InvalidAsWhole("must have exactly one version marked as storage version");
}

}  // namespace kp::apiserver
