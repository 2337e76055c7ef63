// Source: kubernetes pkg/apis/storage/validation ValidateStorageClass.
#include <set>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/storage/storage_rules.h"
#include "reference/apiserver/kinds/warnings.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

// The values that a term allows by label, as a text that is equal for equal terms.
std::string CheckTerm(const Value& term, const std::string& path, FieldCauses& causes) {
  std::set<std::string> keys;
  std::set<std::string> texts;
  const Value& labels = term["matchLabelExpressions"];
  for (size_t i = 0; i < labels.size(); ++i) {
    const std::string at = api::IndexPath(path, i);
    const Value& key = labels[i]["key"];
    const Value& values = labels[i]["values"];
    std::set<std::string> seen;
    if (values.empty()) causes.push_back(api::RequiredCause(at + ".values"));
    for (size_t j = 0; j < values.size(); ++j) {
      if (seen.insert(api::ToJson(values[j])).second) continue;
      causes.push_back(api::DuplicateCause(api::IndexPath(at + ".values", j), values[j]));
    }
    CheckText(key, at + ".key", api::CheckQualifiedName, causes);
    if (!keys.insert(key.str()).second) causes.push_back(api::DuplicateCause(at + ".key", key));
    texts.insert(key.str() + "=" + Join({seen.begin(), seen.end()}, ","));
  }
  return Join({texts.begin(), texts.end()}, ";");
}

FieldCauses Validate(const Value& object) {
  FieldCauses causes;
  const Checked root(object, "", causes);
  CheckDriverField(root["provisioner"]);
  CheckDriverParameters(root["parameters"]);
  const Checked policy = root["reclaimPolicy"];
  if (!policy.empty() && policy.text() != "Delete" && policy.text() != "Retain")
    policy.NotSupported({"Delete", "Retain"});
  // An empty term is taken for a twin as well.
  std::set<std::string> terms = {""};
  const Value& topologies = object["allowedTopologies"];
  for (size_t i = 0; i < topologies.size(); ++i) {
    const std::string path = api::IndexPath("allowedTopologies", i) + ".matchLabelExpressions";
    if (!terms.insert(CheckTerm(topologies[i], path, causes)).second) causes.push_back(api::DuplicateCause(path, ""));
  }
  return causes;
}

}  // namespace

KindHooks StorageClassHooks() { return {.validate = Validate, .warn = WarnOfStorageClass, .returns_deleted = true}; }

}  // namespace kp::apiserver
