// Options of a write: dryRun and fieldValidation.
#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/test_image.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kLeases;
using client::kPods;

namespace {

// A pod with unknown fields at three depths and a duplicate key.
std::string SloppyPod() {
  const Value container = Obj({{"name", "c"}, {"image", TestImage()}, {"workingDir", "/j"}, {"imgae", "k"}});
  const Value pod = Obj({{"apiVersion", "v1"},
                         {"kind", "Pod"},
                         {"metadata", Obj({{"name", "a"}, {"colour", "red"}})},
                         {"spek", Value::EmptyObject()},
                         {"spec", Obj({{"containers", Arr({container})}})}});
  std::string text = api::ToJson(CurrentPodRules().enabled ? FitProbePod(pod) : pod);
  return text.insert(text.find(R"("workingDir")"), R"("workingDir":"/i",)");
}

Exchange Sloppy(Context& t, const std::string& query, int status) {
  return MustSend(t, "POST", PathTo(t, kPods) + "?dryRun=All" + query, status,
                  {.content_type = "application/json", .body = SloppyPod()});
}

std::string Warnings(const Exchange& exchange) {
  std::string text;
  for (std::string_view warning : exchange.headers.All("warning")) text += std::string(warning) + "\n";
  return text;
}

}  // namespace

BEHAVIOUR("api/write/dry-run-is-refused-like-the-write") {
  const client::WriteOptions dry{.dry_run = true};
  LimitUse(t, "few", Obj({{"count/leases.coordination.k8s.io", "2"}}));
  t.MustCreate(kLeases, Named("a"));
  t.Once([&] { t.ExpectError(t.Create(kLeases, Named("a"), dry), 409, "AlreadyExists"); });
  t.Cite("01e50f0565");
  t.Must(t.Create(kLeases, Named("b"), dry), "dry create within the quota");
  t.Step("the dry run was not charged");
  t.MustCreate(kLeases, Named("b"));
  t.Cite("381835efc9 da597a1b28");
  t.ExpectError(t.Create(kLeases, Named("c"), dry), 403, "Forbidden", "exceeded quota: few");
}

BEHAVIOUR("api/write/strict-validation-names-unknown-and-duplicate-fields") {
  t.Cite("b9ff2d766f c90e596de8");
  Exchange answer = Sloppy(t, "&fieldValidation=Strict", 400);
  t.ExpectEq(answer.body["reason"], "BadRequest", "the reason");
  t.EndCitation();
  std::string message = answer.body["message"].str();
  for (const char* part :
       {"strict decoding error", "unknown field \"spek\"", "unknown field \"metadata.colour\"",
        "unknown field \"spec.containers[0].imgae\"", "duplicate field \"spec.containers[0].workingDir\""}) {
    t.ExpectSays(message, part);
  }
}

BEHAVIOUR("api/write/unknown-fields-are-warned-of-and-dropped") {
  for (const char* query : {"", "&fieldValidation=Warn"}) {
    t.Cite("28e3f443d3 c90e596de8");
    Exchange answer = Sloppy(t, query, 201);
    std::string warnings = Warnings(answer);
    t.Expect(warnings.find("299 ") == 0 && t.Says(warnings, "unknown field \\\"spek\\\""),
             "a warning about the unknown field: " + warnings);
    t.Cite("101fcc5ab5 8252f2c902");
    t.Expect(!answer.body.Has("spek") && !answer.body["metadata"].Has("colour"), "unknown fields are dropped");
    t.EndCitation();
    t.ExpectEq(ContainerOf(answer.body, "c")["workingDir"], "/j", "the last value of a duplicate key is used");
  }
}

BEHAVIOUR("api/write/ignore-validation-is-silent") {
  t.Cite("88ebf7980f c90e596de8");
  Exchange answer = Sloppy(t, "&fieldValidation=Ignore", 201);
  // A cluster may warn of other things, such as what a pod may do.
  t.Expect(Warnings(answer).find(" field \\\"") == std::string::npos, "no warning about fields: " + Warnings(answer));
  t.Expect(!answer.body.Has("spek"), "unknown fields are dropped");
}

}  // namespace kp::conformance
