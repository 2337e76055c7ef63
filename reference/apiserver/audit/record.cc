#include "reference/apiserver/audit/record.h"

#include <utility>
#include <vector>

#include "reference/api/codecs/typed_json.h"
#include "reference/api/names.h"
#include "reference/apiserver/auth/user_info.h"
#include "reference/apiserver/rest/write_steps.h"

namespace kp::apiserver {

using api::Obj;
using api::Value;

namespace {

Value WithoutManagers(const Value& object) {
  return object["metadata"]["managedFields"].is_null() ? object : object.Without({"metadata", "managedFields"});
}

// Of the object itself, of the items of a list, and of the objects in a table.
Value WithoutAnyManagers(const Value& document) {
  Value shown = WithoutManagers(document);
  for (const char* list : {"items", "rows"}) {
    if (!shown[list].is_array()) continue;
    std::vector<Value> items;
    for (const Value& item : shown[list].items()) {
      const bool is_row = item["object"].is_object();
      items.push_back(is_row ? item.With("object", WithoutManagers(item["object"])) : WithoutManagers(item));
    }
    shown = shown.With(list, Value::Array(std::move(items)));
  }
  return shown;
}

}  // namespace

AuditRecord::AuditRecord(AuditExtent extent, Course course, const Value& event, Publish publish, Await await)
    : extent_(std::move(extent)),
      course_(course),
      event_(event.With("level", NameOf(extent_.level))),
      publish_(std::move(publish)),
      await_(std::move(await)) {}

bool AuditRecord::Tell(AuditStage stage) {
  published_ = extent_.Has(stage);
  return !published_ || publish_(event_, stage);
}

void AuditRecord::Receive(const std::function<void(bool)>& then) {
  const bool is_taken = Tell(AuditStage::kRequestReceived);
  const auto decide = [this, then](bool goes_on) {
    ended_ = !goes_on;
    published_ = false;
    then(goes_on);
  };
  is_taken&& published_ ? await_(decide) : decide(is_taken);
}

void AuditRecord::Afterwards(const std::function<void()>& then) {
  std::exchange(published_, false) ? await_([then](bool) { then(); }) : then();
}

Value AuditRecord::Shown(const Value& document) const {
  return extent_.omits_managed_fields ? WithoutAnyManagers(document) : document;
}

void AuditRecord::Annotate(std::string_view key, std::string_view value, AuditLevel least) {
  if (extent_.level >= least && !event_["annotations"].Has(key)) event_ = event_.With({"annotations", key}, value);
}

void AuditRecord::AnnotateForeign(const std::string& key, std::string_view value) {
  if (key.find('/') != std::string::npos && api::CheckQualifiedName(key).empty()) Annotate(key, value);
}

void AuditRecord::SetDecision(bool is_allowed, std::string_view reason) {
  event_ = event_.With({"annotations", "authorization.k8s.io/decision"}, is_allowed ? "allow" : "forbid")
               .With({"annotations", "authorization.k8s.io/reason"}, reason);
}

void AuditRecord::SetImpersonated(const User& user, std::string_view mode) {
  event_ = event_.With("impersonatedUser", UserInfo(user));
  if (mode.empty()) return;
  event_ = event_.With({"authenticationMetadata", "impersonationConstraint"}, "impersonate:" + std::string(mode));
}

void AuditRecord::SetRequest(const api::Kind& kind, const Value& object) {
  const Value& meta = object["metadata"];
  for (const char* field : {"namespace", "name", "uid", "resourceVersion"}) {
    const bool is_new = event_["objectRef"][field].empty() && !meta[field].empty();
    if (is_new) event_ = event_.With({"objectRef", field}, meta[field]);
  }
  if (extent_.level < AuditLevel::kRequest) return;
  event_ = event_.With("requestObject", Shown(api::AsTyped(kind, WithDefaults(kind, object))));
}

void AuditRecord::SetPatch(const Value& patch) {
  if (extent_.level >= AuditLevel::kRequest) event_ = event_.With("requestObject", patch);
}

void AuditRecord::SetStatus(const Value& status) {
  event_ = event_.With("responseStatus",
                       status.Without("apiVersion").Without("kind").With("metadata", Value::EmptyObject()));
}

void AuditRecord::SetResponse(const Value& document) {
  if (has_response()) event_ = event_.With("responseObject", Shown(document));
}

void AuditRecord::Begin(int code) {
  if (ended_) return;
  if (event_["responseStatus"].is_null()) event_ = event_.With({"responseStatus", "metadata"}, Value::EmptyObject());
  event_ = event_.With({"responseStatus", "code"}, code);
  if (course_ != Course::kUsual) Tell(AuditStage::kResponseStarted);
  if (course_ == Course::kRefused) ended_ = true;
}

// In the words of Kubernetes, whose proxies end such an answer with a panic.
void AuditRecord::Abort() {
  if (std::exchange(ended_, true)) return;
  SetStatus(Obj({{"status", "Failure"},
                 {"reason", "InternalError"},
                 {"message", "APIServer panic'd: net/http: abort Handler"},
                 {"code", 500}}));
  Tell(AuditStage::kPanic);
}

void AuditRecord::End() {
  if (std::exchange(ended_, true) || course_ == Course::kRefused) return;
  if (event_["responseStatus"].is_null()) {
    SetStatus(Obj({{"status", "Success"}, {"message", "Connection closed early"}, {"code", 200}}));
    if (course_ == Course::kLasting) Tell(AuditStage::kResponseStarted);
  }
  Tell(AuditStage::kResponseComplete);
}

}  // namespace kp::apiserver
