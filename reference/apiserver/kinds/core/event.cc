// Events live where the object lives that they are about; those of cluster-wide objects in "default".
// Source: kubernetes pkg/apis/core/validation/events.go, which names most fields as the older form does.
#include "reference/api/stored_form.h"
#include "reference/apiserver/kinds/field_checks.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

using api::FieldCauses;
using api::Value;

namespace {

constexpr size_t kMaxWord = 128;
constexpr size_t kMaxMessage = 1024;

void CheckWord(const Value& word, const std::string& field, FieldCauses& causes) {
  if (word.empty()) causes.push_back(api::RequiredCause(field));
  if (word.AsString().size() > kMaxWord) {
    causes.push_back(api::InvalidCause(field, "", "can have at most 128 characters"));
  }
}

// Only events with an eventTime, which came later, say all of this.
void CheckReporter(const Value& event, const std::string& reporter_field, FieldCauses& causes) {
  const Value& reporter = event["reportingComponent"];
  if (reporter.empty()) causes.push_back(api::RequiredCause(reporter_field));
  CheckText(reporter, reporter_field, api::CheckQualifiedName, causes);
  for (const char* field : {"reportingInstance", "action", "reason"}) CheckWord(event[field], field, causes);
  if (event["message"].AsString().size() > kMaxMessage) {
    causes.push_back(api::InvalidCause("message", "", "can have at most 1024 characters"));
  }
}

FieldCauses ValidateBoth(const Value& event, const std::string& reporter_field) {
  FieldCauses causes;
  const std::string_view ns = event["metadata"]["namespace"].AsString();
  const Value& about = event["involvedObject"]["namespace"];
  const bool timed = !event["eventTime"].empty();
  const bool fits = about.empty() ? ns == "default" || (timed && ns == "kube-system") : timed || about.AsString() == ns;
  if (!fits) {
    causes.push_back(
        api::InvalidCause("involvedObject.namespace", Value(about.AsString()), "does not match event.namespace"));
  }
  if (timed) CheckReporter(event, reporter_field, causes);
  return causes;
}

FieldCauses ValidateCore(const Value& event) { return ValidateBoth(event, "reportingComponent"); }

const api::Kind& NewKind() { return api::BuiltinKind("events.k8s.io", "v1", "Event"); }

FieldCauses ValidateNew(const Value& object) {
  const Value event = api::ToStoredForm(NewKind(), object);
  FieldCauses causes = ValidateBoth(event, "reportingController");
  if (event["eventTime"].empty()) causes.push_back(api::RequiredCause("eventTime"));
  const Value& series = event["series"];
  if (!series.is_null() && series["count"].AsInt() < 2) {
    causes.push_back(api::InvalidCause("series.count", "", "should be at least 2"));
  }
  if (!series.is_null() && series["lastObservedTime"].empty()) {
    causes.push_back(api::RequiredCause("series.lastObservedTime"));
  }
  if (event["type"] != Value("Normal") && event["type"] != Value("Warning")) {
    causes.push_back(api::InvalidCause("type", "", "has invalid value: " + event["type"].str()));
  }
  for (const char* field : {"firstTimestamp", "lastTimestamp", "count", "source"}) {
    if (event[field].empty()) continue;
    causes.push_back(api::InvalidCause(field, "", "needs to be unset"));
  }
  return causes;
}

// All but the series.
FieldCauses ValidateNewUpdate(const Value& object, const Value& old) {
  FieldCauses causes;
  const Value event = api::ToStoredForm(NewKind(), object);
  const Value before = api::ToStoredForm(NewKind(), old);
  for (const char* field : {"involvedObject", "reason", "message", "source", "firstTimestamp", "lastTimestamp", "count",
                            "type", "eventTime", "action", "related", "reportingComponent", "reportingInstance"}) {
    if (event[field] == before[field]) continue;
    const std::string_view name = field == std::string_view("reportingComponent") ? "reportingController" : field;
    causes.push_back(api::InvalidCause(std::string(name), event[field], "field is immutable"));
  }
  return causes;
}

}  // namespace

KindHooks CoreEventHooks() {
  return {.check_name = api::CheckPathSegment,
          .validate = ValidateCore,
          .create_on_update = true,
          .lifetime_seconds = 3600};
}

KindHooks EventHooks() {
  return {.validate = ValidateNew,
          .validate_update = ValidateNewUpdate,
          .create_on_update = true,
          .lifetime_seconds = 3600};
}

}  // namespace kp::apiserver
