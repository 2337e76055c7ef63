// The validation of the fields that direct scheduling, when an object is created and when a pod is updated.
#include "conformance/properties/scheduling/stage.h"
#include "conformance/properties/scheduling/validation_table.h"
#include "reference/api/codecs/json.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::conformance::scheduling {
namespace {

constexpr Rule kCreation{
    "Tolerations, taints, affinity, spread constraints, ports, resources, scheduling gates and PriorityClasses are "
    "accepted exactly if they keep the rules of the API reference, at any place in the object.",
    "reference/kubernetes-api/workload-resources/pod-v1/#scheduling",
    "5af3c52c3c a5e4551144 48e2acb722 0d8cdd458b ab9ac7c2e9 952dfa1e29 d795ee2b31 b5080cd839 a6f2660ea3 23d88aded3 "
    "1878387115 5ff0828470 c6c7289998 0609091b9d 8e891f2b1a 956645ae0b"};
constexpr Rule kUpdate{
    "An update can add tolerations and remove scheduling gates. Only while a pod has gates can it also narrow the "
    "nodeSelector and the required node affinity, and change the preferred node affinity.",
    "concepts/scheduling-eviction/pod-scheduling-readiness/#mutable-pod-scheduling-directives",
    "c4cc115cd6 77af9eda28 0de09fc8b9 1c7fb0af04 c5d791e6cb 93c113e680 2307ec64f7 7f1a319c18"};

// Puts the part where the place has the string "?".
Value Placed(const Value& place, const Value& part) {
  std::string json = api::ToJson(place);
  return *api::ParseJson(json.replace(json.find("\"?\""), 3, api::ToJson(part)));
}

// Each part of the table occurs in one of its places.
Value DrawObjects(Draw& draw, const Value& table) {
  Value objects = Value::EmptyArray();
  for (const Value& group : table.items()) {
    const int64_t last = static_cast<int64_t>(group["places"].size()) - 1;
    for (const std::string verdict : {"accepted", "rejected"}) {
      for (size_t i = 0; i < group[verdict].size(); ++i) {
        const std::string name = group["name"].str() + " " + verdict + " " + std::to_string(i);
        const auto place = static_cast<size_t>(draw.Between(name, 0, last));
        objects = objects.Append(Obj({{"kind", group["kind"]},
                                      {"fields", Placed(group["places"][place], group[verdict][i])},
                                      {"verdict", verdict}}));
      }
    }
  }
  return objects;
}

// No scheduler handles this pod.
Value PodWith(const std::string& name, const Value& spec) {
  Value pod = Pod(name).With({"spec", "schedulerName"}, "kubeproof-absent");
  pod = api::ApplyMergePatch(pod, Obj({{"spec", spec}}));
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (size_t i = 0; i < spec[list].size(); ++i) {
      const Value container = api::ApplyMergePatch(Container(list[0] + std::to_string(i)), spec[list][i]);
      pod = pod.With({"spec", list}, pod["spec"][list].WithItem(i, container));
    }
  }
  return pod;
}

void Compare(Trial& t, const Rule& rule, const std::string& what, const Context::ApiResult& result,
             const std::string& verdict) {
  if (!result.ok() && result.error().code() != 422) t.Must(result, "try " + what);
  t.Equal(rule, what, result.ok() ? "accepted" : "rejected", verdict);
  t.Saw(verdict);
}

void CheckCreation(Trial& t, const Value& object) {
  const std::string name = t.Name("tried");
  const std::string kind(object["kind"].AsString("Pod"));
  const Value manifest =
      kind == "Pod" ? PodWith(name, object["fields"]) : api::ApplyMergePatch(Named(name), object["fields"]);
  const client::Resource resource = kind == "Pod"    ? client::kPods
                                    : kind == "Node" ? client::kNodes
                                                     : client::kPriorityClasses;
  const Context::ApiResult result = t.Create(resource, manifest, {.dry_run = true});
  Compare(t, kCreation, "a " + kind + " with " + api::ToJson(object["fields"]), result, object["verdict"].str());
}

void CheckUpdates(Trial& t, const Value& group) {
  const std::string name = t.Name(group["name"].str());
  t.MustCreate(client::kPods, PodWith(name, group["spec"]));
  for (const std::string verdict : {"accepted", "rejected"}) {
    for (const Value& change : group[verdict].items()) {
      const bool is_json_patch = change.Has("op");
      const Context::ApiResult result =
          t.Patch(client::kPods, name, is_json_patch ? client::PatchType::kJson : client::PatchType::kMerge,
                  is_json_patch ? Arr({change}) : Obj({{"spec", change}}), "", {.dry_run = true});
      Compare(t, kUpdate, "the change " + api::ToJson(change) + " of the pod " + name, result, verdict);
    }
  }
}

}  // namespace

BEHAVIOUR("properties/scheduling/validation") {
  t.LeaveAlone(PodAspect::kResources);
  const Value parts = Yaml(kParts);
  const Value updates = Yaml(kUpdates);
  const auto check = [&](Trial& trial, const Value& input) {
    for (const Value& object : input.items()) CheckCreation(trial, object);
    // These have no drawn parts.
    if (trial.lane() != 0) return;
    for (const Value& group : updates.items()) CheckUpdates(trial, group);
  };
  const int trials = IsUndisturbedSimulation(t) ? 5 : 2;
  CheckModel(t, {.generate = [&](Draw& draw) { return DrawObjects(draw, parts); },
                 .check = check,
                 .outcomes = {"accepted", "rejected"},
                 .trials = trials,
                 .at_once = trials});
}

}  // namespace kp::conformance::scheduling
