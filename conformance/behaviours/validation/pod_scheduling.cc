#include "conformance/behaviour.h"
#include "conformance/behaviours/validation/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

Value Tolerating(std::string_view toleration) { return PodWith(In(R"({"tolerations": [%]})", toleration)); }

constexpr char kNodes[] = R"({"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": {
    "nodeSelectorTerms": [%]}}}})";
constexpr char kNear[] = R"({"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution": [%]}}})";

Value OnNodes(std::string_view term) { return PodWith(In(kNodes, term)); }
Value Labelled(std::string_view expression) { return OnNodes(In(R"({"matchExpressions": [%]})", expression)); }
Value Near(std::string_view term) { return PodWith(In(kNear, term)); }
Value Spread(std::string_view constraints) { return PodWith(In(R"({"topologySpreadConstraints": [%]})", constraints)); }

}  // namespace

BEHAVIOUR("validation/pods/tolerations") {
  ExpectAccepted(t, kPods,
                 {{"all taints", Tolerating(R"({"operator": "Exists"})")},
                  {"a key and no value", Tolerating(R"({"key": "example.com/a"})")},
                  {"a value of a label", Tolerating(R"({"key": "a", "operator": "Equal", "value": "b"})")},
                  {"a duration", Tolerating(R"({"key": "a", "effect": "NoExecute", "tolerationSeconds": -1})")}});
  t.Cite("020ac7d463 5ea947dcc8 a8ceaaca48");
  ExpectRefused(
      t, kPods,
      {{"no key, and a value", Tolerating(R"({"operator": "Equal", "value": "b"})"), "spec.tolerations[0].operator"},
       {"a key with a space", Tolerating(R"({"key": "a b"})"), "spec.tolerations[0].key"},
       {"a value with a space", Tolerating(R"({"key": "a", "value": "b c"})"), "spec.tolerations[0].operator"},
       {"Exists with a value", Tolerating(R"({"key": "a", "operator": "Exists", "value": "b"})"),
        "spec.tolerations[0].operator"},
       {"tolerationSeconds without NoExecute",
        Tolerating(R"({"key": "a", "effect": "NoSchedule", "tolerationSeconds": 1})"), "spec.tolerations[0].effect"},
       {"tolerationSeconds without an effect", Tolerating(R"({"key": "a", "tolerationSeconds": 1})"),
        "spec.tolerations[0].effect"},
       {"an unknown operator", Tolerating(R"({"key": "a", "operator": "Like"})"), "spec.tolerations[0].operator",
        kNotSupported},
       {"an unknown effect", Tolerating(R"({"key": "a", "effect": "Never"})"), "spec.tolerations[0].effect",
        kNotSupported}});
}

BEHAVIOUR("validation/pods/node-affinity") {
  const std::string terms =
      "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms";
  const std::string label = terms + "[0].matchExpressions[0]";
  const std::string field = terms + "[0].matchFields[0]";
  constexpr char kPreferred[] =
      R"({"affinity": {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
          {"weight": %, "preference": {}}]}}})";
  const std::string preferred = "spec.affinity.nodeAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight";
  ExpectAccepted(t, kPods,
                 {{"a label of two values", Labelled(R"({"key": "a", "operator": "In", "values": ["b", ""]})")},
                  {"a label that is there", Labelled(R"({"key": "a", "operator": "Exists"})")},
                  {"a number", Labelled(R"({"key": "a", "operator": "Gt", "values": ["3"]})")},
                  {"a name", OnNodes(R"({"matchFields": [
                      {"key": "metadata.name", "operator": "NotIn", "values": ["n"]}]})")},
                  {"a term that matches nothing", OnNodes("{}")},
                  {"a preference", PodWith(In(kPreferred, "100"))}});
  t.Cite("b7e3adea0c ce03bd65ca");
  ExpectRefused(
      t, kPods,
      {{"no term", OnNodes(""), terms, kRequired},
       {"In without a value", Labelled(R"({"key": "a", "operator": "In"})"), label + ".values", kRequired},
       {"Exists with a value", Labelled(R"({"key": "a", "operator": "Exists", "values": ["b"]})"), label + ".values",
        kForbidden},
       {"Lt with two values", Labelled(R"({"key": "a", "operator": "Lt", "values": ["1", "2"]})"), label + ".values",
        kRequired},
       {"an unknown operator", Labelled(R"({"key": "a", "operator": "Is"})"), label + ".operator"},
       {"a key with a space", Labelled(R"({"key": "a b", "operator": "Exists"})"), label + ".key"},
       {"another field than the name",
        OnNodes(R"({"matchFields": [{"key": "spec.x", "operator": "In", "values": ["n"]}]})"), field + ".key"},
       {"two names", OnNodes(R"({"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["a", "b"]}]})"),
        field + ".values", kRequired},
       {"a name that exists", OnNodes(R"({"matchFields": [{"key": "metadata.name", "operator": "Exists"}]})"),
        field + ".operator"},
       {"a preference without weight", PodWith(In(kPreferred, "0")), preferred},
       {"a preference of too much weight", PodWith(In(kPreferred, "101")), preferred}});
}

BEHAVIOUR("validation/pods/pod-affinity") {
  const std::string term = "spec.affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution[0]";
  constexpr char kAway[] =
      R"({"affinity": {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [
          {"weight": 0, "podAffinityTerm": {"topologyKey": "a"}}]}}})";
  ExpectAccepted(
      t, kPods,
      {{"no pods at all", Near(R"({"topologyKey": "a"})")},
       {"pods of namespaces",
        Near(R"({"topologyKey": "a/b", "namespaces": ["x"], "labelSelector": {"matchLabels": {"c": "d"}}})")},
       {"pods of the same version", Near(R"({"topologyKey": "a", "labelSelector": {}, "matchLabelKeys": ["v"],
                            "mismatchLabelKeys": ["w"]})")}});
  ExpectRefused(
      t, kPods,
      {{"no topology", Near("{}"), term + ".topologyKey", kRequired},
       {"a topology key with a space", Near(R"({"topologyKey": "a b"})"), term + ".topologyKey"},
       {"a namespace with a space", Near(R"({"topologyKey": "a", "namespaces": ["a b"]})"), term + ".namespace"},
       {"an unknown operator",
        Near(R"({"topologyKey": "a", "labelSelector": {"matchExpressions": [{"key": "a", "operator": "Is"}]}})"),
        term + ".labelSelector.matchExpressions[0].operator"},
       {"own labels without a selector", Near(R"({"topologyKey": "a", "matchLabelKeys": ["v"]})"),
        term + ".matchLabelKeys", kForbidden, 31},
       {"a label that is equal and differs",
        Near(R"({"topologyKey": "a", "labelSelector": {}, "matchLabelKeys": ["v"], "mismatchLabelKeys": ["v"]})"),
        term + ".matchLabelKeys[0]", "FieldValueInvalid", 31},
       {"a preference without weight", PodWith(kAway),
        "spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution[0].weight"}});
}

BEHAVIOUR("validation/pods/topology-spread") {
  const std::string first = "spec.topologySpreadConstraints[0]";
  constexpr char kSound[] = R"({"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule"})";
  ExpectAccepted(
      t, kPods,
      {{"one constraint", Spread(kSound)},
       {"a hard and a soft one of one topology",
        Spread(std::string(kSound) + R"(, {"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "ScheduleAnyway"})")},
       {"a least number of domains", Spread(R"({"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule",
                                                "minDomains": 2, "nodeTaintsPolicy": "Honor"})")}});
  t.Cite("07f925fbc6 5cd74bbeca 6d2c09f979 9f4d2ade45 bdf659fba3 f7ca41badb");
  ExpectRefused(
      t, kPods,
      {{"no skew", Spread(R"({"topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule"})"), first + ".maxSkew"},
       {"no topology", Spread(R"({"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"})"), first + ".topologyKey",
        kRequired},
       {"no answer", Spread(R"({"maxSkew": 1, "topologyKey": "a"})"), first + ".whenUnsatisfiable", kNotSupported},
       {"twins", Spread(std::string(kSound) + ", " + kSound), first + ".{topologyKey, whenUnsatisfiable}", kDuplicate},
       {"a least number that is soft",
        Spread(R"({"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "ScheduleAnyway", "minDomains": 2})"),
        first + ".minDomains"},
       {"no domain", Spread(R"({"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule",
                                "minDomains": 0})"),
        first + ".minDomains"},
       {"an unknown policy", Spread(R"({"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule",
                                        "nodeAffinityPolicy": "Some"})"),
        first + ".nodeAffinityPolicy", kNotSupported},
       {"own labels without a selector",
        Spread(R"({"maxSkew": 1, "topologyKey": "a", "whenUnsatisfiable": "DoNotSchedule", "matchLabelKeys": ["v"]})"),
        first + ".matchLabelKeys", kForbidden}});
}

BEHAVIOUR("validation/pods/gates") {
  ExpectAccepted(t, kPods, {{"gates", PodWith(R"({"schedulingGates": [{"name": "a.b/c"}, {"name": "d"}],
                                        "readinessGates": [{"conditionType": "a.b/c"}]})")}});
  t.Cite("d085d25624");
  ExpectRefused(t, kPods,
                {{"a gate without a name", PodWith(R"({"schedulingGates": [{}]})"), "spec.schedulingGates[0]"},
                 {"twins", PodWith(R"({"schedulingGates": [{"name": "a"}, {"name": "a"}]})"), "spec.schedulingGates[1]",
                  kDuplicate},
                 {"a gated pod with a node", PodWith(R"({"schedulingGates": [{"name": "a"}], "nodeName": "n"})"),
                  "spec.nodeName", kForbidden},
                 {"a condition type with a space", PodWith(R"({"readinessGates": [{"conditionType": "a b"}]})"),
                  "spec.readinessGates[0].conditionType"},
                 {"a node selector with a space", PodWith(R"({"nodeSelector": {"a": "b c"}})"), "spec.nodeSelector"},
                 {"a node name with a space", PodWith(R"({"nodeName": "a b"})"), "spec.nodeName"}});
}

}  // namespace kp::conformance
