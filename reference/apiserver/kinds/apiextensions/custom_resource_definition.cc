// Definitions of kinds (apiextensions.k8s.io/v1).
// Source: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation and pkg/registry/customresourcedefinition.
#include <algorithm>
#include <optional>

#include "reference/api/schema_keywords.h"
#include "reference/apiserver/custom/api_approval.h"
#include "reference/apiserver/custom/defined_versions.h"
#include "reference/apiserver/custom/definition_status.h"
#include "reference/apiserver/kinds/admissionregistration/webhook_rules.h"
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"
#include "reference/custom/schema_check.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Obj;
using api::Value;

namespace {

constexpr char kCleanup[] = "customresourcecleanup.apiextensions.k8s.io";

// The decoder has kept these, because they are an error beside the status subresource. Elsewhere they say nothing.
Value WithoutEmptyRootKeywords(const Value& object) {
  Value versions = object["spec"]["versions"];
  for (size_t i = 0; i < versions.size(); ++i) {
    if (versions[i]["subresources"].Has("status")) continue;
    for (const std::string_view keyword : api::kRootKeywordsKeptEmpty) {
      const Value& schema = versions[i]["schema"]["openAPIV3Schema"];
      if (!schema.Has(keyword) || !schema[keyword].empty()) continue;
      versions = versions.WithItem(i, versions[i].Without({"schema", "openAPIV3Schema", keyword}));
    }
  }
  return versions.SameNode(object["spec"]["versions"]) ? object : object.With({"spec", "versions"}, versions);
}

Value FillDefinition(const Value& object) {
  const Value& names = object["spec"]["names"];
  Value filled = object["spec"]["versions"].empty() ? object : WithoutEmptyRootKeywords(object);
  const std::string kind = names["kind"].str();
  if (names["singular"].empty() && !kind.empty()) filled = filled.With({"spec", "names", "singular"}, Lower(kind));
  if (names["listKind"].empty() && !kind.empty()) filled = filled.With({"spec", "names", "listKind"}, kind + "List");
  if (object["spec"]["conversion"].is_null()) {
    filled = filled.With({"spec", "conversion"}, Obj({{"strategy", "None"}}));
  }
  return filled;
}

// Versions in which objects may be stored from now on, beside those of before.
Value WithStorageVersion(const Value& object, const Value& stored) {
  Value versions = stored;
  for (const Value& version : object["spec"]["versions"].items()) {
    const bool is_known =
        std::ranges::any_of(versions.items(), [&](const Value& name) { return name == version["name"]; });
    if (version["storage"].AsBool() && !is_known) versions = versions.Append(version["name"]);
  }
  return object.With({"status", "storedVersions"}, versions);
}

Value PrepareDefinition(const HookContext&, const Value& object) {
  const Value none = Obj({{"plural", ""}, {"kind", ""}});
  return WithStorageVersion(object.With("status", Obj({{"acceptedNames", none}})), Value());
}
Value PrepareStatusOfDefinition(const HookContext&, const Value& object, const Value& /*old*/) {
  return object["status"]["storedVersions"].empty() ? WithStorageVersion(object, Value()) : object;
}

Value PrepareChange(const HookContext&, const Value& object, const Value& old) {
  return WithStorageVersion(object, old["status"]["storedVersions"]);
}

// Its objects go first.
Value MarkDefinition(const Value& object) {
  const Value& finalizers = object["metadata"]["finalizers"];
  const Value terminating =
      Obj({{"type", "Terminating"},
           {"status", "True"},
           {"reason", "InstanceDeletionPending"},
           {"message", "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"},
           {"lastTransitionTime", object["metadata"]["deletionTimestamp"]}});
  const Value marked = object.With({"status", "conditions"}, object["status"]["conditions"].Append(terminating));
  const bool is_there = std::ranges::count(finalizers.items(), Value(kCleanup)) > 0;
  return is_there ? marked : marked.With({"metadata", "finalizers"}, finalizers.Append(kCleanup));
}

// One error for all that is wrong with a name.
void CheckName(const Checked& name, const api::NameErrors& errors, const std::string& preface = "") {
  if (!errors.empty()) name.Invalid(preface + Join(errors, ","));
}

void CheckNames(const Checked& names) {
  for (const char* field : {"plural", "singular"}) {
    if (!names[field].empty()) CheckName(names[field], api::CheckDns1035Label(names[field].text()));
  }
  for (const char* field : {"kind", "listKind"}) {
    if (names[field].empty()) continue;
    CheckName(names[field], api::CheckDns1035Label(Lower(names[field].text())),
              "may have mixed case, but should otherwise match: ");
  }
  for (const char* field : {"shortNames", "categories"}) {
    for (const Checked& name : names[field]) CheckName(name, api::CheckDns1035Label(name.text()));
  }
  if (!names["kind"].empty() && names["kind"].value() == names["listKind"].value()) {
    names["listKind"].Invalid("kind and listKind may not be the same");
  }
}

void CheckChoice(const Checked& choice, const std::vector<std::string>& allowed) {
  if (choice.empty()) return choice.Required();
  if (std::ranges::find(allowed, choice.text()) == allowed.end()) choice.NotSupported(allowed);
}

// Errors name the fields as Kubernetes has them inside.
void CheckConversion(const Checked& conversion) {
  CheckChoice(conversion["strategy"], {"None", "Webhook"});
  const Value& webhook = conversion.value()["webhook"];
  const Checked server = conversion["webhookClientConfig"].Holding(webhook["clientConfig"]);
  const Checked versions = conversion["conversionReviewVersions"].Holding(webhook["conversionReviewVersions"]);
  if (conversion["strategy"].text() != "Webhook") {
    if (server.is_set()) server.Forbidden("should not be set when strategy is not set to Webhook");
    if (!versions.empty()) versions.Forbidden("should not be set when strategy is not set to Webhook");
    return;
  }
  server.is_set() ? CheckWebhookServer(server) : server.Required("required when strategy is set to Webhook");
  for (const char* field : {"name", "namespace"}) {
    if (server["service"].is_set() && server["service"][field].empty()) server["service"][field].Required();
  }
  versions.empty() ? versions.Required() : CheckReviewVersions(versions);
}

// Objects that are stored in a version could no longer be read without it.
void CheckStoredVersions(const Checked& stored, const Value& versions) {
  for (const Checked& name : stored) {
    const auto is_it = [&name](const Value& version) { return version["name"] == name.value(); };
    if (std::ranges::any_of(versions.items(), is_it)) continue;
    const std::string text(name.text());
    name.Invalid(
        "missing from spec.versions; " + text +
        " was previously a storage version, and must remain in spec.versions until a storage migration ensures "
        "no data remains persisted in " +
        text + " and removes " + text + " from status.storedVersions");
  }
}

void CheckApproval(const Value& object, FieldCauses& causes) {
  const std::optional<Approval> approval = ApprovalOf(object);
  if (!approval) return;
  const Checked annotation = Checked(object["metadata"], "metadata", causes)["annotations"].Entry(kApprovalAnnotation);
  if (approval->reason == kApprovalMissing) annotation.Required(approval->message);
  if (approval->reason == kApprovalInvalid) annotation.Invalid(approval->message);
}

FieldCauses ValidateDefinition(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked group = spec["group"];
  const bool is_stored = !object["metadata"]["resourceVersion"].empty();
  const std::string name = spec["names"]["plural"].value().str() + "." + group.value().str();
  for (const std::string field : {"name", "generateName"}) {
    const Value& given = object["metadata"][field];
    if (given.AsString() == name || (field == "generateName" && (given.empty() || is_stored))) continue;
    causes.push_back(api::InvalidCause("metadata." + field, given, "must be spec.names.plural+\".\"+spec.group"));
  }
  if (group.empty()) {
    group.Required();
  } else if (const api::NameErrors errors = api::CheckDns1123Subdomain(group.text()); !errors.empty()) {
    CheckName(group, errors);
  } else if (group.text().find('.') == std::string_view::npos) {
    group.Invalid("should be a domain with at least one dot");
  }
  CheckChoice(spec["scope"], {"Cluster", "Namespaced"});
  for (const char* field : {"plural", "singular", "kind", "listKind"}) {
    if (spec["names"][field].empty()) spec["names"][field].Required();
  }
  CheckNames(spec["names"]);
  CheckDefinedVersions(spec, causes);
  CheckConversion(spec["conversion"]);
  const Checked stored = Checked(object["status"], "status", causes)["storedVersions"];
  if (stored.empty()) stored.Invalid("must have at least one stored version");
  CheckApproval(object, causes);
  if (spec["preserveUnknownFields"].flag()) {
    spec["preserveUnknownFields"].Invalid(
        "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead");
  }
  return causes;
}

std::vector<std::string> WarningsOf(const Value& definition) {
  std::vector<std::string> warnings;
  for (const Value& version : definition["spec"]["versions"].items()) {
    for (std::string& warning : custom::WarningsOfSchema(version["schema"]["openAPIV3Schema"])) {
      warnings.push_back(std::move(warning));
    }
  }
  return warnings;
}

std::vector<std::string> WarnOfNew(const Value& object, const Value& old) {
  std::vector<std::string> warnings = WarningsOf(object);
  for (const std::string& known : WarningsOf(old)) std::erase(warnings, known);
  return warnings;
}

FieldCauses ValidateStatusOfDefinition(const Value& object, const Value& /*old*/) {
  FieldCauses causes;
  CheckNames(Checked(object["status"], "status", causes)["acceptedNames"]);
  return causes;
}

FieldCauses ValidateChange(const Value& object, const Value& old) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const auto keep = [](const Checked& field, const Value& before) {
    if (field.value() != before) field.Invalid("field is immutable");
  };
  // Until then, a conflict of names can be resolved.
  if (IsEstablished(old)) {
    keep(spec["scope"], old["spec"]["scope"]);
    keep(spec["names"]["kind"], old["spec"]["names"]["kind"]);
  }
  CheckStoredVersions(Checked(object["status"], "status", causes)["storedVersions"], spec["versions"].value());
  keep(spec["group"], old["spec"]["group"]);
  keep(spec["names"]["plural"], old["spec"]["names"]["plural"]);
  return causes;
}

}  // namespace

KindHooks CustomResourceDefinitionHooks() {
  return {.defaults = FillDefinition,
          .prepare_create = PrepareDefinition,
          .prepare_update = PrepareChange,
          .prepare_status = PrepareStatusOfDefinition,
          .validate = ValidateDefinition,
          .validate_update = ValidateChange,
          .validate_status = ValidateStatusOfDefinition,
          .warn = WarnOfNew,
          .mark_deleting = MarkDefinition,
          .validate_ignores_status = true,
          .version_required = true};
}

}  // namespace kp::apiserver
