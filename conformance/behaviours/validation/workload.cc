// Deployments and ReplicaSets apart from their pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kDeployments;
using client::kReplicaSets;

namespace {

const Value& Labels() {
  static const Value kLabels = Obj({{"a", "b"}});
  return kLabels;
}

// With `fields` of the spec said otherwise.
Value With(Value workload, std::string_view fields) {
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) workload = workload.With({"spec", field.key.text()}, field.value);
  return workload;
}

Value DeploymentWith(std::string_view fields) { return With(Deployment("a", 0, Labels()), fields); }

}  // namespace

BEHAVIOUR("validation/deployments/roll-outs") {
  const auto in_steps = [](std::string_view steps) {
    return DeploymentWith(In(R"({"strategy": {"rollingUpdate": {%}}})", steps));
  };
  const std::string path = "spec.strategy.rollingUpdate";
  t.Cite("051f0cb441");
  ExpectAccepted(t, kDeployments,
                 {{"numbers", in_steps(R"("maxSurge": 0, "maxUnavailable": 1)")},
                  {"parts, the new ones above the whole", in_steps(R"("maxSurge": "150%", "maxUnavailable": "100%")")},
                  {"all at once", DeploymentWith(R"({"strategy": {"type": "Recreate"}})")}});
  t.Cite("e06fa053a7");
  ExpectRefused(
      t, kDeployments,
      {{"a word", in_steps(R"("maxUnavailable": "abc")"), path + ".maxUnavailable"},
       {"a number as text", in_steps(R"("maxSurge": "25")"), path + ".maxSurge"},
       {"a negative number", in_steps(R"("maxSurge": -1)"), path + ".maxSurge"},
       {"more than all", in_steps(R"("maxUnavailable": "101%")"), path + ".maxUnavailable"},
       {"no step", in_steps(R"("maxSurge": 0, "maxUnavailable": "0%")"), path + ".maxUnavailable"},
       {"steps of all at once", DeploymentWith(R"({"strategy": {"type": "Recreate", "rollingUpdate": {}}})"), path,
        kForbidden},
       {"failed before a pod can be available",
        DeploymentWith(R"({"minReadySeconds": 5, "progressDeadlineSeconds": 5})"), "spec.progressDeadlineSeconds"},
       {"fewer than no old sets", DeploymentWith(R"({"revisionHistoryLimit": -1})"), "spec.revisionHistoryLimit"},
       {"fewer than no pods", DeploymentWith(R"({"replicas": -1})"), "spec.replicas"}});
}

BEHAVIOUR("validation/workloads/selectors") {
  for (const client::Resource& resource : {kDeployments, kReplicaSets}) {
    const auto selecting = [](std::string_view selector) {
      return DeploymentWith(In(R"({"selector": %})", selector)).Without("kind");
    };
    const std::string field = "spec.selector";
    t.Cite("d6205bc91c");
    ExpectAccepted(t, resource,
                   {{"by a condition", selecting(R"({"matchExpressions": [{"key": "a", "operator": "Exists"}]})")}});
    t.Cite("7ad72b4fa0 d6205bc91c f2164289a6");
    ExpectRefused(
        t, resource,
        {{"none", selecting("null"), field, kRequired},
         {"everything", selecting("{}"), field},
         {"others than its own", selecting(R"({"matchLabels": {"a": "c"}})"), "spec.template.metadata.labels"},
         {"a space in a value", selecting(R"({"matchLabels": {"a": "b c"}})"), field + ".matchLabels"},
         {"an unknown condition", selecting(R"({"matchExpressions": [{"key": "a", "operator": "Like"}]})"),
          field + ".matchExpressions[0].operator"}});
    t.EndCitation();
  }
}

BEHAVIOUR("validation/workloads/status") {
  const auto counting = [](std::string_view counts) { return Json(In(R"({"status": {%}})", counts)); };
  t.MustCreate(kDeployments, DeploymentWith(R"({"paused": true})"));
  t.MustCreate(kReplicaSets, ReplicaSet("a", 0, Obj({{"c", "d"}})));
  for (const client::Resource& resource : {kDeployments, kReplicaSets}) {
    const Changed status{resource, "a", "status"};
    ExpectAccepted(t, status, {{"some are ready", counting(R"("replicas": 3, "readyReplicas": 2)")}});
    ExpectRefused(
        t, status,
        {{"more ready than there are", counting(R"("replicas": 1, "readyReplicas": 2)"), "status.readyReplicas"},
         {"more available than ready", counting(R"("replicas": 3, "readyReplicas": 1, "availableReplicas": 2)"),
          "status.availableReplicas"},
         {"a negative number", counting(R"("replicas": -1)"), "status.replicas"}});
  }
}

}  // namespace kp::conformance
