#include "reference/apiserver/webhooks/admission_review.h"

#include <gtest/gtest.h>

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

Value Question(std::string_view version) {
  return Obj({{"apiVersion", "admission.k8s.io/" + std::string(version)},
              {"kind", "AdmissionReview"},
              {"request", Obj({{"uid", "1-2"}})}});
}

Value AnswerTo(const Value& question, const Value& response) {
  return question.Without("request").With("response", response);
}

std::string ProblemOf(const Value& review, ReviewPurpose purpose, std::string_view version = "v1") {
  return ReadReview(review, Question(version), purpose).status().message();
}

TEST(AdmissionReview, MustAnswerItsQuestion) {
  const Value question = Question("v1");
  const Value fine = Obj({{"uid", "1-2"}, {"allowed", true}});
  const std::string invalid = "received invalid webhook response: ";
  EXPECT_EQ(ProblemOf(AnswerTo(question, fine), ReviewPurpose::kValidate), "");
  EXPECT_EQ(ProblemOf(question, ReviewPurpose::kValidate), invalid + "webhook response was absent");
  EXPECT_EQ(ProblemOf(AnswerTo(question, fine.With("uid", "3")), ReviewPurpose::kValidate),
            invalid + R"(expected response.uid="1-2", got "3")");
  EXPECT_EQ(ProblemOf(AnswerTo(question, fine).Without("apiVersion"), ReviewPurpose::kValidate),
            invalid +
                "expected webhook response of admission.k8s.io/v1, Kind=AdmissionReview, got /, "
                "Kind=AdmissionReview");
  // The old version was not so strict.
  EXPECT_EQ(ProblemOf(AnswerTo(Question("v1beta1"), fine.With("uid", "3")), ReviewPurpose::kValidate, "v1beta1"), "");
}

TEST(AdmissionReview, HasAPatchWithItsTypeOrNone) {
  const Value question = Question("v1");
  const Value fine = Obj({{"uid", "1-2"}, {"allowed", true}});
  const Value patch = fine.With("patch", Base64Encode("[]"));
  const std::string invalid = "received invalid webhook response: ";
  EXPECT_EQ(ProblemOf(AnswerTo(question, patch), ReviewPurpose::kMutate),
            invalid + "webhook returned response.patch but not response.patchType");
  EXPECT_EQ(ProblemOf(AnswerTo(question, fine.With("patchType", "JSONPatch")), ReviewPurpose::kMutate),
            invalid + "webhook returned response.patchType but not response.patch");
  EXPECT_EQ(ProblemOf(AnswerTo(question, patch), ReviewPurpose::kValidate),
            invalid + "validating webhook may not return response.patch");
  const Value whole = AnswerTo(question, patch.With("patchType", "JSONPatch"));
  const auto answer = ReadReview(whole, question, ReviewPurpose::kMutate);
  ASSERT_TRUE(answer.ok()) << answer.status().ToString();
  EXPECT_TRUE(answer->patch.is_null()) << "an empty patch is none";
}

TEST(AdmissionReview, HasItsPatchInBase64OrAsAListOfBytes) {
  const auto read = [](const Value& patch) {
    const Value response = Obj({{"uid", "1-2"}, {"allowed", true}, {"patchType", "JSONPatch"}, {"patch", patch}});
    return ReadReview(AnswerTo(Question("v1"), response), Question("v1"), ReviewPurpose::kMutate);
  };
  for (const Value& patch : {Value(Base64Encode("[1]")), Arr({91, 49, 93})}) {
    const auto answer = read(patch);
    ASSERT_TRUE(answer.ok()) << answer.status().ToString();
    EXPECT_EQ(answer->patch, Arr({1}));
  }
  EXPECT_FALSE(read(Arr({91, 256 + 49, 93})).ok());
  EXPECT_FALSE(read(Arr({91, "1", 93})).ok());
}

TEST(AdmissionReview, RefusesWithTheWordsOfTheWebhook) {
  const std::string denied = "admission webhook \"a.b.c\" denied the request";
  EXPECT_EQ(Refused("a.b.c", Value()).message(), denied + " without explanation");
  EXPECT_EQ(Refused("a.b.c", Value()).code(), 400);
  EXPECT_EQ(Refused("a.b.c", Obj({{"reason", "Forbidden"}})).message(), denied + ": Forbidden");
  const api::ApiStatus status = Refused("a.b.c", Obj({{"code", 409}, {"message", "taken"}, {"status", "Success"}}));
  EXPECT_EQ(status.message(), denied + ": taken");
  EXPECT_EQ(status.code(), 409);
  EXPECT_EQ(Refused("a.b.c", Obj({{"code", 200}})).code(), 400);
}

}  // namespace
}  // namespace kp::apiserver
