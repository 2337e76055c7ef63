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

// What is wrong with the answer to a bad object; empty when nothing is.
std::string Complaint(const Context::ApiResult& answer, const BadObject& bad) {
  if (answer.ok()) return "accepted";
  const api::ApiStatus& status = answer.error();
  const std::vector<api::FieldCause>& causes = status.causes();
  const std::vector<std::string_view> fields = Split(bad.field, '|');
  const bool named = std::any_of(causes.begin(), causes.end(), [&](const api::FieldCause& cause) {
    const auto is_named = [&](std::string_view field) {
      return cause.field == field || cause.field == FieldAfterInjection(field);
    };
    return std::ranges::any_of(fields, is_named) && (bad.reason.empty() || cause.reason == bad.reason);
  });
  if (status.code() == 422 && named) return {};
  return "expected 422 with a cause " + std::string(bad.reason) + " of " + std::string(bad.field) + ", got " +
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
    try {
      const Context::ApiResult answer = send(good.object);
      if (!answer.ok()) complaints += "\n  " + std::string(good.what) + ": refused: " + answer.error().ToString();
    } catch (const TestEnd& end) {
      if (!IsRejectionAfterValidation(t, end)) throw;
      t.Step("the object is valid, but " + end.message);
    }
  }
  FailWith(t, complaints.empty() ? "" : "must be accepted:" + complaints);
}

template <typename Send>
void ExpectAllRefused(Context& t, const std::vector<BadObject>& objects, Send&& send) {
  std::string complaints;
  for (const BadObject& bad : objects) {
    if (!IsSince(t, bad.since)) continue;
    std::string complaint = "accepted";
    try {
      const Context::ApiResult answer = send(bad.object);
      if (answer.ok() && WasReplaced(t, bad.field)) {
        t.Step("left out, because admission replaces the value: " + std::string(bad.what));
        continue;
      }
      complaint = Complaint(answer, bad);
    } catch (const TestEnd& end) {
      if (!IsRejectionAfterValidation(t, end)) throw;
      t.Step("validation has accepted the object, but " + end.message);
    }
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

void ExpectAccepted(Context& t, const client::Resource& resource, const std::vector<GoodObject>& objects) {
  const auto create = DryCreation(t, resource);
  ExpectAllAccepted(t, objects, [&](const Value& object) -> Context::ApiResult {
    const Context::ApiResult answer = create(object);
    if (!IsRemote(t) || t.creations().empty() || !ExceedsDefaultLimit(t.creations().back())) return answer;
    t.Step("left out, because the default limit of a LimitRange is too low: " + answer.error().message());
    return object;
  });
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

void ExpectWarnings(Context& t, const client::Resource& resource, const std::vector<OddObject>& objects) {
  std::string missing;
  for (const OddObject& odd : objects) {
    if (!IsSince(t, odd.since)) continue;
    const std::string said = WarningsOf(t, resource, odd.object);
    if (t.Says(said, odd.warning)) continue;
    missing += "\n  " + std::string(odd.warning) + ", only: " + said;
  }
  FailWith(t, missing.empty() ? "" : "must be warned of:" + missing);
}

void ExpectAccepted(Context& t, const Changed& changed, const std::vector<GoodObject>& patches) {
  ExpectAllAccepted(t, patches, Change(t, changed));
}

void ExpectRefused(Context& t, const Changed& changed, const std::vector<BadObject>& patches) {
  ExpectAllRefused(t, patches, Change(t, changed));
}

}  // namespace kp::conformance
