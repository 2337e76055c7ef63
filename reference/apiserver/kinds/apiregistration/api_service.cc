// Source: k8s.io/kube-aggregator v0.37.2 pkg/apis/apiregistration/validation and pkg/registry/apiservice/strategy.go.
#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::Arr;
using api::FieldCauses;
using api::Obj;
using api::Value;

namespace {

constexpr int64_t kMaxGroupPriority = 20000;
constexpr int64_t kMaxVersionPriority = 1000;

Value PrepareApiService(const HookContext& context, const Value& object) {
  if (!object["spec"]["service"].is_null()) return object.Without("status");
  const Value local = Obj({{"type", "Available"},
                           {"status", "True"},
                           {"lastTransitionTime", FormatRfc3339(context.now)},
                           {"reason", "Local"},
                           {"message", "Local APIServices are always available"}});
  return object.With("status", Obj({{"conditions", Arr({local})}}));
}

void CheckApiGroup(const Checked& spec) {
  const Checked group = spec["group"];
  if (!group.empty()) return group.Invalid(api::CheckDns1123Subdomain(group.text()));
  if (spec["version"].text() != "v1") {
    group.Required("only v1 may have an empty group and it better be legacy kube");
  }
}

void CheckPlace(const Checked& priority, int64_t max) {
  if (priority.number() > 0 && priority.number() <= max) return;
  priority.Invalid("must be positive and less than " + std::to_string(max));
}

void CheckBackend(const Checked& spec) {
  const Checked service = spec["service"];
  const Checked bundle = spec["caBundle"];
  const Checked insecure = spec["insecureSkipTLSVerify"];
  if (!service.is_set()) {
    const size_t size = Base64Decode(bundle.text()).value_or("").size();
    if (size > 0) {
      bundle.Holding(Value(std::to_string(size) + " bytes")).Invalid("local APIServices may not have a caBundle");
    }
    if (insecure.flag()) insecure.Invalid("local APIServices may not have insecureSkipTLSVerify");
    return;
  }
  if (service["namespace"].empty()) service["namespace"].Required();
  if (service["name"].empty()) service["name"].Required();
  const Checked port = service["port"];
  if (port.number() < 1 || port.number() > 65535) {
    port.Invalid("port is not valid: must be between 1 and 65535, inclusive");
  }
  if (insecure.flag() && !bundle.empty()) insecure.Invalid("may not be true if caBundle is present");
}

FieldCauses ValidateApiService(const Value& object) {
  FieldCauses causes;
  const Checked spec(object["spec"], "spec", causes);
  const Checked name(object["metadata"]["name"], "metadata.name", causes);
  const std::string expected = spec["version"].value().str() + "." + spec["group"].value().str();
  if (name.text() != expected) name.Invalid("must be `spec.version+\".\"+spec.group`: " + Quote(expected));
  const Checked prefix(object["metadata"]["generateName"], "metadata.generateName", causes);
  if (!prefix.empty() && prefix.text() != expected)
    prefix.Invalid("must be `spec.version+\".\"+spec.group`: " + Quote(expected));
  CheckApiGroup(spec);
  const Checked version = spec["version"];
  version.Invalid(api::CheckDns1035Label(version.text()));
  CheckPlace(spec["groupPriorityMinimum"], kMaxGroupPriority);
  CheckPlace(spec["versionPriority"], kMaxVersionPriority);
  CheckBackend(spec);
  return causes;
}

FieldCauses ValidateApiServiceStatus(const Value& object, const Value&) {
  FieldCauses causes;
  const Checked status(object["status"], "status", causes);
  for (const Checked& condition : status["conditions"]) {
    const Checked state = condition["status"];
    if (state.text() != "True" && state.text() != "False" && state.text() != "Unknown") {
      state.NotSupported({"True", "False", "Unknown"});
    }
  }
  return causes;
}

}  // namespace

KindHooks ApiServiceHooks() {
  return {.prepare_create = PrepareApiService,
          .check_name = api::CheckPathSegment,
          .validate = ValidateApiService,
          .validate_status = ValidateApiServiceStatus,
          .version_required = true};
}

}  // namespace kp::apiserver
