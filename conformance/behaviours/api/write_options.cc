// Options of a write (dryRun, fieldValidation) and the subresources status and scale.
#include "conformance/behaviour.h"
#include "conformance/behaviours/config/bounds.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/guest/pod_rules.h"
#include "conformance/test_image.h"
#include "reference/api/codecs/json.h"

namespace kp::conformance {

using client::kConfigMaps;
using client::kLeases;
using client::kPods;
using client::kReplicaSets;
using client::kServices;
using client::PatchType;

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

Value Unschedulable(std::string_view name) { return Pod(name).With({"spec", "nodeSelector"}, Obj({{"no", "node"}})); }

}  // namespace

BEHAVIOUR("api/write/dry-run-stores-nothing") {
  client::WriteOptions dry{.dry_run = true};
  t.Cite("01e50f0565 1787ebf494 3616aa0286 381835efc9");
  Value made = t.Must(t.Create(kServices, Service("a", Obj({{"app", "web"}})), dry), "dry create");
  t.ExpectEq(made.At({"spec", "type"}), "ClusterIP", "defaults in the answer of a dry run");
  t.Expect(!UidOf(made).empty(), "the answer of a dry run has a uid");
  t.ExpectError(t.Get(kServices, "a"), 404, "NotFound");
  t.Cite("01e50f0565 1787ebf494 3616aa0286 381835efc9 da597a1b28");
  t.ExpectError(t.Create(kServices, Service("a", Obj({{"app", "web"}}), 0), dry), 422, "Invalid");
  t.Cite("01e50f0565 1787ebf494 3616aa0286 381835efc9");
  Value stored = t.MustCreate(kConfigMaps, ConfigMap("b", Obj({{"k", "1"}})));
  Value patch = Obj({{"data", Obj({{"k", "2"}})}});
  Value patched = t.Must(t.Patch(kConfigMaps, "b", PatchType::kMerge, patch, "", dry), "dry patch");
  t.ExpectEq(patched["data"], Obj({{"k", "2"}}), "data in the answer of a dry patch");
  t.Must(t.Update(kConfigMaps, stored.With("data", Obj({{"k", "3"}})), "", dry), "dry update");
  MustSend(t, "DELETE", PathTo(t, kConfigMaps, "b") + "?dryRun=All", 200);
  MustSend(t, "DELETE", PathTo(t, kConfigMaps) + "?dryRun=All", 200);
  t.ExpectEq(t.MustGet(kConfigMaps, "b"), stored, "the stored object");
}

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

BEHAVIOUR("api/write/other-dry-runs-are-refused") {
  t.Cite("bceabb24b7");
  Exchange answer = MustSend(t, "POST", PathTo(t, kConfigMaps) + "?dryRun=Some", 422,
                             {.content_type = "application/json", .body = R"({"metadata":{"name":"a"}})"});
  ExpectCause(t, api::ApiStatus::FromValue(answer.body), "dryRun", "FieldValueNotSupported");
  t.ExpectError(t.Get(kConfigMaps, "a"), 404, "NotFound");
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

BEHAVIOUR("api/write/strict-validation-is-for-changes-too") {
  const Value stored = t.MustCreate(kConfigMaps, ConfigMap("a"));
  const std::string target = PathTo(t, kConfigMaps, "a") + "?fieldValidation=Strict";
  const std::string whole =
      api::ToJson(stored.With("apiVersion", "v1").With("kind", "ConfigMap").With("colour", "red"));
  t.Cite("b9ff2d766f");
  const Exchange put = MustSend(t, "PUT", target, 400, {.content_type = "application/json", .body = whole});
  t.ExpectSays(put.body["message"].AsString(), "strict decoding error: unknown field \"colour\"");
  for (const auto& [type, patch] : {std::pair("merge-patch", R"({"colour": "red"})"),
                                    {"strategic-merge-patch", R"({"colour": "red"})"},
                                    {"json-patch", R"([{"op": "add", "path": "/colour", "value": "red"}])"}}) {
    t.Step(type);
    const std::string media = "application/" + std::string(type) + "+json";
    const Exchange patched = MustSend(t, "PATCH", target, 422, {.content_type = media, .body = patch});
    ExpectCause(t, api::ApiStatus::FromValue(patched.body), "patch", "FieldValueInvalid");
  }
  t.EndCitation();
  t.ExpectEq(VersionOf(t.MustGet(kConfigMaps, "a")), VersionOf(stored), "the version of the stored object");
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

BEHAVIOUR("api/subresource/status-and-spec-are-written-apart") {
  t.MustCreate(kPods, Unschedulable("a"));
  Value main =
      t.MustPatch(kPods, "a", PatchType::kMerge,
                  Obj({{"status", Obj({{"message", "no"}})}, {"spec", Obj({{"activeDeadlineSeconds", 1000}})}}));
  t.Expect(main["status"]["message"].is_null(), "a write of the object leaves the status");
  t.ExpectEq(main["spec"]["activeDeadlineSeconds"], 1000, "and changes the spec");
  Value patch = Obj({{"status", Obj({{"message", "yes"}})}, {"spec", Obj({{"activeDeadlineSeconds", 500}})}});
  Value status = t.Must(t.Patch(kPods, "a", PatchType::kMerge, patch, "status"), "patch the status");
  t.ExpectEq(status["status"]["message"], "yes", "a write of the status changes it");
  t.ExpectEq(status["spec"]["activeDeadlineSeconds"], 1000, "and leaves the spec");
  t.ExpectEq(t.Must(t.Get(kPods, "a", "status"), "get the status")["status"]["message"], "yes", "the status read back");
}

BEHAVIOUR("api/subresource/create-ignores-status") {
  Value pod = t.MustCreate(kPods, Unschedulable("a").With("status", Obj({{"message", "hello"}, {"phase", "Running"}})));
  t.ExpectEq(pod["status"]["phase"], "Pending", "the new pod's phase");
  t.Expect(pod["status"]["message"].is_null(), "the new pod has no message");
}

BEHAVIOUR("api/subresource/scale-changes-replicas-only") {
  t.MustCreate(kReplicaSets, ReplicaSet("web", 0, Obj({{"app", "web"}, {"tier", "x"}})));
  t.Cite("053af11b84 88ea7c9344 9fa40b4154");
  Value scale = t.Must(t.Get(kReplicaSets, "web", "scale"), "get the scale");
  t.ExpectEq(scale["apiVersion"], "autoscaling/v1", "the scale's version");
  t.ExpectEq(scale["kind"], "Scale", "its kind");
  t.ExpectEq(scale.At({"spec", "replicas"}).AsInt(), int64_t{0}, "its replicas");
  t.Cite("053af11b84 3681e46184 6dc6db8429 88ea7c9344 9fa40b4154");
  t.ExpectEq(scale.At({"status", "selector"}), "app=web,tier=x", "its selector, as text");
  t.EndCitation();
  Value wanted = scale.With({"spec", "replicas"}, 1).Without({"metadata", "resourceVersion"});
  t.ExpectEq(t.Must(t.Update(kReplicaSets, wanted, "scale"), "put the scale").At({"spec", "replicas"}), 1,
             "replicas in the answer");
  t.ExpectEq(t.MustGet(kReplicaSets, "web").At({"spec", "replicas"}), 1, "replicas of the set");
  Value patch = Obj({{"spec", Obj({{"replicas", 0}})}});
  t.Must(t.Patch(kReplicaSets, "web", PatchType::kMerge, patch, "scale"), "patch the scale");
  t.ExpectEq(t.MustGet(kReplicaSets, "web").At({"spec", "replicas"}), 0, "replicas of the set");
  api::ApiStatus negative =
      t.MustFail(t.Update(kReplicaSets, wanted.With({"spec", "replicas"}, -1), "scale"), 422, "Invalid");
  ExpectCause(t, negative, "spec.replicas");
  t.ExpectSays(negative.message(), "Scale.autoscaling");
  t.ExpectError(t.Get(kReplicaSets, "none", "scale"), 404, "NotFound");
}

}  // namespace kp::conformance
