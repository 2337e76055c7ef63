#include "reference/apiserver/webhooks/opinion.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "reference/api/codecs/typed_json.h"
#include "reference/api/object_rules.h"
#include "reference/api/patch/patch.h"
#include "reference/api/stored_form.h"
#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/rest/body.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Value;

namespace {

using Objects = Conversion::Objects;

// The objects in the form of another kind with the same ones. Null ones stay.
void Convert(const api::Kind& from, const api::Kind& to, const Objects& objects,
             const std::function<void(const ApiResult<Objects>&)>& done) {
  if (&from == &to) return done(objects);
  Objects converted;
  if (Conversion* conversion = ConversionOf(from)) {
    for (const Value& object : objects) {
      if (!object.is_null())
        converted.push_back(object.With("apiVersion", from.api_version()).With("kind", from.gvk.kind));
    }
    return conversion->Convert(converted, to.api_version(), [objects, done](const ApiResult<Objects>& found) {
      if (!found.ok()) return done(found.error());
      Objects all = objects;
      auto next = found->begin();
      for (Value& object : all) {
        if (!object.is_null()) object = *next++;
      }
      done(all);
    });
  }
  for (const Value& object : objects) {
    converted.push_back(object.is_null() ? object : api::FromStoredForm(to, api::ToStoredForm(from, object)));
  }
  done(converted);
}

// With all that Kubernetes writes.
Value AsWritten(const api::Kind& kind, const Value& object) {
  if (object.is_null()) return object;
  return api::AsTyped(kind, object.With("apiVersion", kind.api_version()).With("kind", kind.gvk.kind));
}

// One question, through these steps: convert the objects, ask, and convert what the webhook makes of them back.
class Enquiry : public std::enable_shared_from_this<Enquiry> {
 public:
  Enquiry(Webhooks& webhooks, std::shared_ptr<const Webhook> webhook, const AdmissionRequest& request,
          const api::Kind& as, ReviewPurpose purpose, Completion<Opinion> done)
      : webhooks_(webhooks),
        webhook_(std::move(webhook)),
        request_(request),
        as_(as),
        purpose_(purpose),
        done_(std::move(done)) {}

  void Start(Time deadline) {
    const std::string_view effects = webhook_->spec["sideEffects"].AsString();
    if (request_.context.dry_run && effects != "None" && effects != "NoneOnDryRun") {
      return Refuse(
          ApiStatus::BadRequest("admission webhook " + Quote(webhook_->name()) + " does not support dry run"));
    }
    // Objects of no resource, such as the options of a connection, have one form.
    if (!has_kind()) return Ask({request_.object, request_.old}, deadline);
    Convert(*request_.kind, as_, {request_.object, request_.old},
            [self = shared_from_this(), deadline](const ApiResult<Objects>& objects) {
              if (!objects.ok()) return self->Refuse(ApiStatus::InternalError(objects.error().message()));
              self->Ask({AsWritten(self->as_, (*objects)[0]), AsWritten(self->as_, (*objects)[1])}, deadline);
            });
  }

 private:
  bool has_kind() const { return request_.form.kind.empty(); }

  void Ask(const ReviewedObjects& objects, Time deadline) {
    seen_ = objects.object;
    const Result<Value> review = MakeReview(webhook_->spec, request_.Now(), as_, objects, webhooks_.NewUid());
    const Duration own = std::chrono::seconds(webhook_->spec["timeoutSeconds"].AsInt(10));
    const Duration left = std::min<Duration>(own, deadline - webhooks_.env().Now());
    const Status late(Code::kDeadlineExceeded, "context deadline exceeded");
    if (!review.ok() || left <= Duration(0)) return OnAnswer(review.ok() ? late : review.status());
    webhooks_.client().Ask(
        webhook_->spec["clientConfig"], *review, left,
        [self = shared_from_this(), question = *review](const Result<Value>& answer) {
          if (answer.ok()) return self->OnAnswer(ReadReview(*answer, question, self->purpose_));
          self->OnAnswer(Status(answer.status().code(), "failed to call webhook: " + answer.status().message()));
        });
  }

  void OnAnswer(const Result<ReviewAnswer>& answer) {
    if (!answer.ok()) {
      opinion_.is_missing = webhook_->ignores_failure();
      if (opinion_.is_missing) return Finish();
      return Refuse(ApiStatus::InternalError("failed calling webhook " + Quote(webhook_->name()) + ": " +
                                             answer.status().message()),
                    "calling_webhook_error");
    }
    opinion_.warnings = answer->warnings;
    opinion_.audit_annotations = answer->audit_annotations;
    if (!answer->allowed) return Refuse(Refused(webhook_->name(), answer->status), "no_error");
    if (answer->patch.is_null()) return Finish();
    if (seen_.is_null()) {
      return Refuse(
          ApiStatus::InternalError("admission webhook " + Quote(webhook_->name()) +
                                   " attempted to modify the object, which is not supported for this operation"));
    }
    TakePatch(answer->patch);
  }

  void TakePatch(const Value& patch) {
    if (!patch.empty()) opinion_.patch = patch;
    const ApiResult<Value> patched = api::ApplyJsonPatch(seen_, patch);
    if (!patched.ok()) {
      const api::FieldCauses& causes = patched.error().causes();
      return Refuse(ApiStatus::InternalError(causes.empty() ? patched.error().message() : causes[0].message));
    }
    if (!has_kind()) {
      opinion_.object = *patched;
      return Finish();
    }
    api::DecodeReport report;
    const Value object = api::Canonicalize(as_, *patched, report);
    if (!report.type_errors.empty()) return Refuse(ApiStatus::InternalError(WhyUndecodable(report)));
    Convert(as_, *request_.kind, {object}, [self = shared_from_this()](const ApiResult<Objects>& objects) {
      if (!objects.ok()) return self->Refuse(ApiStatus::InternalError(objects.error().message()));
      self->opinion_.object = (*objects)[0];
      self->Finish();
    });
  }

  void Refuse(const ApiStatus& why, std::string_view error_type = "apiserver_internal_error") {
    constexpr int kHighestCode = 600;
    const int code = error_type == "apiserver_internal_error" ? 0 : std::min(why.code(), kHighestCode);
    webhooks_.CountRejection(metrics::Labels({{"error_type", error_type},
                                              {"name", webhook_->name()},
                                              {"operation", request_.operation},
                                              {"rejection_code", std::to_string(code)},
                                              {"type", purpose_ == ReviewPurpose::kMutate ? "admit" : "validating"}}));
    opinion_.refusal = why;
    Finish();
  }

  void Finish() {
    webhooks_.Post([self = shared_from_this()] { self->done_(self->opinion_); });
  }

  Webhooks& webhooks_;
  const std::shared_ptr<const Webhook> webhook_;
  const HeldRequest request_;
  const api::Kind& as_;
  const ReviewPurpose purpose_;
  const Completion<Opinion> done_;
  Value seen_;  // the object as the webhook received it
  Opinion opinion_;
};

}  // namespace

void AskOpinion(Webhooks& webhooks, const std::shared_ptr<const Webhook>& webhook, const AdmissionRequest& request,
                const api::Kind& as, ReviewPurpose purpose, Time deadline, Completion<Opinion> done) {
  std::make_shared<Enquiry>(webhooks, webhook, request, as, purpose, std::move(done))->Start(deadline);
}

}  // namespace kp::apiserver
