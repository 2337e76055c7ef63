// StatefulSets, DaemonSets, ReplicationControllers and PodDisruptionBudgets apart from their pods.
#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kDaemonSets;
using client::kPodDisruptionBudgets;
using client::kReplicationControllers;
using client::kStatefulSets;

namespace {

constexpr char kSet[] = R"({"selector": {"matchLabels": {"a": "b"}}, "template": {"metadata": {"labels": {"a": "b"}},
    "spec": {"containers": [{"name": "c", "image": "i"}], "nodeSelector": {"no": "node"}}}})";

// With `fields` of the spec said otherwise.
Value SetWith(std::string_view fields) {
  Value spec = Json(kSet);
  const Value said = Json(fields);
  for (const api::Member& field : said.members()) spec = spec.With(field.key.text(), field.value);
  return Named("a").With("spec", spec);
}

Value BudgetWith(std::string_view fields) { return Named("a").With("spec", Json(fields)); }

void ExpectFields(Context& t, const Value& spec, std::string_view expected) {
  const Value wanted = Json(expected);
  for (const api::Member& field : wanted.members()) t.ExpectEq(spec[field.key.text()], field.value, field.key.text());
}

}  // namespace

BEHAVIOUR("validation/statefulsets/fields") {
  t.Cite("23bb6330ac 44075fa63b");
  ExpectFields(t, t.MustCreate(kStatefulSets, SetWith("{}"))["spec"],
               R"({"replicas": 1, "podManagementPolicy": "OrderedReady", "revisionHistoryLimit": 10,
                   "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"}})");
  t.EndCitation();
  const Value strategy = t.MustGet(kStatefulSets, "a")["spec"]["updateStrategy"];
  t.ExpectEq(strategy["type"], "RollingUpdate", "the default strategy");
  t.ExpectEq(strategy["rollingUpdate"]["partition"], 0, "its partition");
  const auto b = [](std::string_view fields) { return SetWith(fields).With({"metadata", "name"}, "b"); };
  ExpectAccepted(t, kStatefulSets, {{"numbers from 5 on", b(R"({"ordinals": {"start": 5}})")}});
  ExpectRefused(
      t, kStatefulSets,
      {{"an unknown order", b(R"({"podManagementPolicy": "Random"})"), "spec.podManagementPolicy"},
       {"limits for updates by hand", b(R"({"updateStrategy": {"type": "OnDelete", "rollingUpdate": {}}})"),
        "spec.updateStrategy.rollingUpdate"},
       {"fewer than no pods", b(R"({"replicas": -1})"), "spec.replicas"},
       {"labels of others", b(R"({"selector": {"matchLabels": {"a": "c"}}})"), "spec.template.metadata.labels"},
       {"pods that end",
        b(R"({"template": {"metadata": {"labels": {"a": "b"}}, "spec": {"restartPolicy": "Never", "containers":
            [{"name": "c", "image": "i"}]}}})"),
        "spec.template.spec.restartPolicy", kNotSupported}});
}

BEHAVIOUR("validation/statefulsets/changes") {
  t.MustCreate(kStatefulSets, SetWith(R"({"replicas": 0})"));
  const Changed set{kStatefulSets, "a"};
  const auto with = [](std::string_view fields) { return Json(In(R"({"spec": {%}})", fields)); };
  ExpectAccepted(t, set,
                 {{"replicas", with(R"("replicas": 2)")},
                  {"the template", with(R"("template": {"metadata": {"labels": {"c": "d"}}})")},
                  {"the strategy", with(R"("updateStrategy": {"rollingUpdate": {"partition": 3}})")},
                  {"minReadySeconds", with(R"("minReadySeconds": 3)")}});
  ExpectRefused(
      t, set,
      {{"the service", with(R"("serviceName": "other")"), "spec.serviceName|spec", ""},
       {"the order", with(R"("podManagementPolicy": "Parallel")"), "spec.podManagementPolicy|spec", ""},
       {"the claims",
        with(R"("volumeClaimTemplates": [{"metadata": {"name": "c"}, "spec": {"accessModes": ["ReadWriteOnce"],
                      "resources": {"requests": {"storage": "1Mi"}}}}])"),
        "spec.volumeClaimTemplates|spec", ""}});
}

BEHAVIOUR("validation/daemonsets/fields") {
  const Value spec = t.MustCreate(kDaemonSets, SetWith("{}"))["spec"];
  t.Cite("44940843cb fbb98a03c7");
  ExpectFields(t, spec, R"({"revisionHistoryLimit": 10})");
  t.Cite("1346319552 4ba2776d33");
  ExpectFields(t, spec["updateStrategy"]["rollingUpdate"], R"({"maxUnavailable": 1, "maxSurge": 0})");
  t.EndCitation();
  const auto steps = [](std::string_view fields) {
    return SetWith(In(R"({"updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {%}}})", fields))
        .With({"metadata", "name"}, "b");
  };
  const std::string path = "spec.updateStrategy.rollingUpdate";
  ExpectAccepted(t, kDaemonSets, {{"new pods first", steps(R"("maxUnavailable": 0, "maxSurge": "10%")")}});
  t.Cite("4ba2776d33 68dd56a610 8b08212424 a5bcccb8ae ce8eb554d9");
  ExpectRefused(
      t, kDaemonSets,
      {{"no step", steps(R"("maxUnavailable": 0, "maxSurge": 0)"), path + ".maxUnavailable", kRequired},
       {"both ways at once", steps(R"("maxUnavailable": 1, "maxSurge": 1)"), path + ".maxSurge"},
       {"labels of others", SetWith(R"({"selector": {"matchLabels": {"a": "c"}}})"), "spec.template.metadata.labels"}});
  t.Cite("ea389786b3");
  ExpectRefused(
      t, Changed{kDaemonSets, "a"},
      {{"another selector", Json(R"({"spec": {"selector": {"matchLabels": {"c": "d"}}}})"), "spec.selector"}});
}

BEHAVIOUR("validation/replicationcontrollers/fields") {
  t.LeaveAlone(PodAspect::kMetadata);
  const auto with = [](std::string_view fields) { return SetWith(fields).Without({"spec", "selector"}); };
  const Value made = t.MustCreate(kReplicationControllers, with("{}"));
  t.Cite("2e98c17e29");
  t.ExpectEq(made["spec"]["replicas"], 1, "replicas");
  t.Cite("14717d1e35 68dea3996b");
  t.ExpectEq(made["spec"]["selector"], Obj({{"a", "b"}}), "the selector is the labels of the template");
  t.Cite("8be5d672bf a034d7521f c25f3b2001");
  t.ExpectEq(made["metadata"]["labels"], Obj({{"a", "b"}}), "so are its own labels");
  t.Cite("1e9b062ea8");
  ExpectRefused(
      t, kReplicationControllers,
      {{"labels of others", with("{}").With({"spec", "selector"}, Obj({{"a", "c"}})), "spec.template.metadata.labels"},
       {"fewer than no pods", with(R"({"replicas": -1})"), "spec.replicas"},
       {"pods that end",
        with(R"({"template": {"metadata": {"labels": {"a": "b"}}, "spec": {"restartPolicy": "Never", "containers":
            [{"name": "c", "image": "i"}]}}})"),
        "spec.template.spec.restartPolicy", kNotSupported}});
}

BEHAVIOUR("validation/budgets/fields") {
  ExpectAccepted(
      t, kPodDisruptionBudgets,
      {{"a part", BudgetWith(R"({"minAvailable": "50%"})")}, {"none", BudgetWith(R"({"maxUnavailable": 0})")}});
  ExpectRefused(t, kPodDisruptionBudgets,
                {{"both numbers", BudgetWith(R"({"minAvailable": 1, "maxUnavailable": 1})"), "spec"},
                 {"a negative number", BudgetWith(R"({"minAvailable": -1})"), "spec.minAvailable"},
                 {"more than all", BudgetWith(R"({"maxUnavailable": "101%"})"), "spec.maxUnavailable"},
                 {"an unknown policy", BudgetWith(R"({"minAvailable": 1, "unhealthyPodEvictionPolicy": "Never"})"),
                  "spec.unhealthyPodEvictionPolicy", kNotSupported}});
}

}  // namespace kp::conformance
