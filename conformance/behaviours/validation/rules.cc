#include "conformance/behaviours/validation/rules.h"

#include <algorithm>
#include <string>

#include "conformance/behaviours/exchange.h"
#include "conformance/guest/admission_changes.h"
#include "conformance/guest/namespace_level.h"
#include "conformance/guest/obstacles.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/guest/refusal.h"
#include "conformance/guest/served_release.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::conformance {
namespace {

// What is wrong with the refusal of a bad object; empty when nothing is.
std::string Complaint(const api::ApiStatus& status, std::string_view fields, std::string_view reason) {
  const bool named = std::ranges::any_of(status.causes(), [&](const api::FieldCause& cause) {
    const auto is_named = [&](std::string_view field) {
      return cause.field == field || cause.field == FieldAfterInjection(field);
    };
    return std::ranges::any_of(Split(fields, '|'), is_named) && (reason.empty() || cause.reason == reason);
  });
  if (status.code() == 422 && status.reason() == "Invalid" && named) return {};
  return "expected 422 with a cause " + std::string(reason) + " of " + std::string(fields) + ", got " +
         api::ToJson(status.ToValue());
}

void FailWith(Context& t, const std::string& complaints) {
  if (!complaints.empty()) t.Fail(complaints);
}

// `field` is like "spec.containers[0].image".
Value ValueOfField(Value object, std::string_view field) {
  for (const std::string_view part : Split(field, '.')) {
    const std::vector<std::string_view> subscripts = Split(part, '[');
    object = object[subscripts[0]];
    if (subscripts.size() == 1) continue;
    const std::string_view key = subscripts[1].substr(0, subscripts[1].find(']'));
    const std::optional<int64_t> index = ParseInt(key);
    object = index ? object[static_cast<size_t>(*index)] : object[key];
  }
  return object;
}

// Whether admission has replaced the invalid value of a pod that the server has just accepted, so that validation never
// saw it. Admission must also change that field of a valid pod. Whatever it only adds is left to the control.
bool WasReplaced(Context& t, std::string_view field) {
  if (!IsRemote(t) || t.creations().empty() || t.creations().back().resource != client::kPods) return false;
  const Creation last = t.creations().back();
  const Value sent = ValueOfField(last.sent, field);
  const Value made = ValueOfField(last.made, FieldAfterInjection(field));
  if (!sent.is_string() || !made.is_string() || sent == made) return false;
  const Value valid = FitProbePod(Pod("valid"));
  const Context::ApiResult probe = DryRunPod(t.cluster(), t.ns(), valid);
  return probe.ok() && std::ranges::any_of(ChangesByAdmission(valid, *probe), [&](const std::string& path) {
           return field.contains(path.substr(path.rfind('.')));
         });
}

// `send` tries one object.
template <typename Send>
void ExpectAllAccepted(Context& t, const std::vector<GoodObject>& objects, Send&& send) {
  std::string complaints;
  for (const GoodObject& good : objects) {
    if (!IsSince(t, good.since)) continue;
    const std::string complaint = CheckAccepted(t, [&] { return send(good.object); });
    if (!complaint.empty()) complaints += "\n  " + std::string(good.what) + ": " + complaint;
  }
  FailWith(t, complaints.empty() ? "" : "must be accepted:" + complaints);
}

template <typename Send>
void ExpectAllRefused(Context& t, const std::vector<BadObject>& objects, Send&& send) {
  std::string complaints;
  for (const BadObject& bad : objects) {
    if (!IsSince(t, bad.since)) continue;
    const auto send_bad = [&] { return send(bad.object); };
    const std::string complaint = CheckRefused(t, send_bad, bad.field, bad.reason);
    if (!complaint.empty()) complaints += "\n  " + std::string(bad.what) + ": " + complaint;
  }
  FailWith(t, complaints.empty() ? "" : "must be refused:" + complaints);
}

auto DryCreation(Context& t, const client::Resource& resource) {
  t.LeaveAlone(PodAspect::kNamespaceLevel);
  return [&](const Value& object) { return t.Create(resource, object, {.dry_run = true}); };
}

auto Change(Context& t, const Changed& changed) {
  return [&](const Value& patch) {
    const auto type = patch.is_array() ? client::PatchType::kJson : client::PatchType::kMerge;
    return t.Patch(changed.resource, changed.name, type, patch, changed.subresource, {.dry_run = true});
  };
}

}  // namespace

bool IsSince(Context& t, int64_t minor) { return ServedRelease(t.cluster().ServerIdentity()).value_or(minor) >= minor; }

std::string CheckAccepted(Context& t, FunctionRef<Context::ApiResult()> send) {
  try {
    const size_t earlier = t.creations().size();
    const Context::ApiResult answer = send();
    if (answer.ok()) return "";
    if (!IsRemote(t) || t.creations().size() == earlier || !ExceedsDefaultLimit(t.creations().back()))
      return "refused: " + answer.error().ToString();
    t.Step("left out, because the default limit of a LimitRange is too low: " + answer.error().message());
  } catch (const TestEnd& end) {
    if (!IsRejectionAfterValidation(t, end)) throw;
    t.Step("the object is valid, but " + end.message);
  }
  return "";
}

std::string CheckRefused(Context& t, FunctionRef<Context::ApiResult()> send, std::string_view field,
                         std::string_view reason) {
  try {
    const Context::ApiResult answer = send();
    if (!answer.ok()) return Complaint(answer.error(), field, reason);
    if (!WasReplaced(t, field)) return "accepted";
    t.Step("left out, because admission replaces the value of " + std::string(field));
    return "";
  } catch (const TestEnd& end) {
    if (!IsRejectionAfterValidation(t, end)) throw;
    t.Step("validation has accepted the object, but " + end.message);
    return "accepted";
  }
}

void ExpectAccepted(Context& t, const client::Resource& resource, const std::vector<GoodObject>& objects) {
  ExpectAllAccepted(t, objects, DryCreation(t, resource));
}

void ExpectRefused(Context& t, const client::Resource& resource, const std::vector<BadObject>& objects) {
  ExpectAllRefused(t, objects, DryCreation(t, resource));
}

std::string WarningsOf(Context& t, const client::Resource& resource, const Value& object) {
  const Exchange answer = MustSend(t, "POST", PathTo(t, resource) + "?dryRun=All", 201,
                                   {.content_type = "application/json", .body = api::ToJson(object)});
  std::string text;
  for (std::string_view warning : answer.headers.All("warning")) text += std::string(warning) + "\n";
  return text;
}

void ExpectAccepted(Context& t, const Changed& changed, const std::vector<GoodObject>& patches) {
  ExpectAllAccepted(t, patches, Change(t, changed));
}

void ExpectRefused(Context& t, const Changed& changed, const std::vector<BadObject>& patches) {
  ExpectAllRefused(t, patches, Change(t, changed));
}

}  // namespace kp::conformance
