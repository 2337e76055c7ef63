// The labels that workloads get by default, to which the admission of a user's cluster may add its own.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"
#include "conformance/guest/foreign_mutations.h"

namespace kp::conformance {

using client::kJobs;
using client::kReplicationControllers;

namespace {

Value SuspendedJob(std::string_view name) {
  return Named(name).With("spec", Json(R"({"suspend": true, "template": {"spec": {"restartPolicy": "Never",
      "containers": [{"name": "c", "image": "i"}]}}})"));
}

// It has no selector, and no node can run its pods.
Value IdleController() {
  return Named("a").With("spec", Json(R"({"template": {"metadata": {"labels": {"a": "b"}},
      "spec": {"containers": [{"name": "c", "image": "i"}], "nodeSelector": {"no": "node"}}}})"));
}

}  // namespace

BEHAVIOUR("validation/jobs/get-the-generated-labels-unless-they-have-their-own") {
  const Value labels = t.MustCreate(kJobs, SuspendedJob("a"))["metadata"]["labels"];
  if (IsRemote(t) && !labels.Has("job-name") && WithoutAddedKeys(labels, Value(), t.creations()) != labels) {
    t.NotApplicable(reports::Inferred(
        "mutating-admission",
        "the Job has other labels than the generated ones, as when admission gives every Job labels of its own"));
  }
  t.Cite("b5da2b6815");
  t.ExpectEq(t.MustGet(kJobs, "a")["metadata"]["labels"]["job-name"], "a", "the label of a Job that had none");
  t.EndCitation();
  t.MustCreate(kJobs, WithLabels(SuspendedJob("b"), Obj({{"own", "yes"}})));
  t.ExpectEq(t.MustGet(kJobs, "b")["metadata"]["labels"]["job-name"], Value(), "the label of a Job that had another");
}

BEHAVIOUR("validation/replicationcontrollers/fields") {
  t.LeaveAlone(PodAspect::kMetadata);
  const Value controller = IdleController();
  const Value made = t.MustCreate(kReplicationControllers, controller);
  t.Cite("2e98c17e29");
  t.ExpectEq(made["spec"]["replicas"], 1, "replicas");
  t.Cite("14717d1e35 68dea3996b");
  t.ExpectEq(made["spec"]["selector"], Obj({{"a", "b"}}), "the selector is the labels of the template");
  t.Cite("8be5d672bf a034d7521f c25f3b2001");
  t.ExpectEq(made["metadata"]["labels"], Obj({{"a", "b"}}), "so are its own labels");
  t.Cite("1e9b062ea8");
  ExpectRefused(
      t, kReplicationControllers,
      {{"labels of others", controller.With({"spec", "selector"}, Obj({{"a", "c"}})), "spec.template.metadata.labels"},
       {"fewer than no pods", controller.With({"spec", "replicas"}, -1), "spec.replicas"},
       {"pods that end", controller.With({"spec", "template", "spec", "restartPolicy"}, "Never"),
        "spec.template.spec.restartPolicy", kNotSupported}});
}

}  // namespace kp::conformance
