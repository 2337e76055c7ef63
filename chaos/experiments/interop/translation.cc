#include "chaos/experiments/interop/translation.h"

#include <algorithm>

#include "chaos/experiments/interop/chaos_mesh.h"
#include "chaos/experiments/interop/litmus.h"
#include "chaos/experiments/runner/plan/experiment.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {

using api::Obj;
using api::Value;

namespace {

constexpr std::string_view kMeshGroup = "chaos-mesh.org";
constexpr std::string_view kLitmusGroup = "litmuschaos.io";

std::string_view GroupOf(const Value& object) {
  const std::string_view version = object["apiVersion"].AsString();
  return version.substr(0, version.find('/'));
}

// Litmus' portal saves workflows of Argo.
bool IsForeign(const Value& object) {
  return GroupOf(object) == kMeshGroup || GroupOf(object) == kLitmusGroup ||
         (GroupOf(object) == "argoproj.io" && object["kind"].AsString().ends_with("Workflow"));
}

// As `kubectl get -o yaml` prints several objects.
std::vector<Value> WithoutLists(const std::vector<Value>& documents) {
  std::vector<Value> objects;
  for (const Value& document : documents) {
    if (document["kind"].AsString() != "List") objects.push_back(document);
    if (document["kind"].AsString() == "List")
      std::ranges::copy(document["items"].items(), std::back_inserter(objects));
  }
  return objects;
}

std::string NameOf(const Value& object) {
  const Value& metadata = object["metadata"];
  const std::string prefix = metadata["generateName"].str();
  return std::string(metadata["name"].AsString(std::string_view(prefix).substr(0, prefix.find_last_not_of('-') + 1)));
}

Reading ReadObject(const Value& object, Draft& draft) {
  Reading reading;
  const Field root(reading, object, "");
  if (GroupOf(object) != kMeshGroup && GroupOf(object) != kLitmusGroup) {
    root["kind"].Refuse("Argo workflows are not supported: extract the ChaosEngine from this one");
    return reading;
  }
  root["apiVersion"].RefuseUnless(std::string(GroupOf(object)) + "/v1alpha1", "only v1alpha1 is supported");
  const Field metadata = root["metadata"];
  if (NameOf(object).empty()) metadata["name"].Refuse("is required");
  metadata["annotations"]["experiment.chaos-mesh.org/pause"].RefuseUnless("false", "the experiment is paused");
  metadata["annotations"]["probeRef"].RefuseIfGiven("the probes of Litmus' portal cannot be read");
  const std::string ns = metadata["namespace"].Text();
  // Labels, annotations and what a server adds.
  for (const char* key : {"name", "generateName", "labels", "annotations", "uid", "resourceVersion", "generation",
                          "creationTimestamp", "finalizers", "managedFields", "ownerReferences", "selfLink"}) {
    metadata[key].Skip();
  }
  root["status"].Skip();
  if (GroupOf(object) == kMeshGroup && !draft.given.empty()) {
    root["kind"].Refuse("names its own targets: --pods and --nodes are for Litmus");
  }
  (GroupOf(object) == kMeshGroup ? ReadChaosMesh : ReadLitmus)(root, ns, draft);
  root.RefuseRest();
  return reading;
}

// The file's own Experiment, or a new one, with the file's other objects.
Result<Value> FrameOf(const std::vector<Value>& objects) {
  const Value& first = *std::ranges::find_if(objects, IsForeign);
  const std::string tool = GroupOf(first) == kMeshGroup ? "Chaos Mesh" : "Litmus";
  Value frame = Obj({{"apiVersion", "chaos.kubeproof/v1"},
                     {"kind", "Experiment"},
                     {"metadata", Obj({{"name", NameOf(first)}})},
                     {"spec", Obj({{"about", "From a " + first["kind"].str() + " of " + tool + "."}})}});
  const auto is_own = [](const Value& object) { return GroupOf(object) == "chaos.kubeproof"; };
  if (std::ranges::count_if(objects, is_own) > 1)
    return Status(Code::kInvalidArgument, "expected one Experiment in the file");
  if (const auto own = std::ranges::find_if(objects, is_own); own != objects.end()) frame = *own;
  const auto follows_context = [](const Value& object) {
    return IsForeign(object) && object["metadata"]["namespace"].empty();
  };
  if (!frame["spec"].Has("namespace") && std::ranges::any_of(objects, follows_context)) {
    frame = frame.With({"spec", "namespace"}, kNamespaceOfContext);
  }
  for (const Value& object : objects) {
    if (IsForeign(object) || is_own(object)) continue;
    frame = frame.With({"spec", "objects"}, frame["spec"]["objects"].Append(object));
  }
  return frame;
}

}  // namespace

Result<std::optional<Translation>> Translate(std::string_view text, const GivenTargets& given) {
  std::vector<std::string> repeated;
  const auto documents = api::ParseYamlDocuments(text, {.duplicate_keys = &repeated});
  if (!documents.ok()) return documents.status();
  const std::vector<Value> objects = WithoutLists(*documents);
  if (std::ranges::none_of(objects, IsForeign)) return std::optional<Translation>();
  if (!repeated.empty()) return Status(Code::kInvalidArgument, repeated.front() + ": occurs twice");
  Draft draft;
  draft.given = draft.unused = given;
  Translation translation;
  std::vector<std::string> refusals;
  for (const Value& object : objects) {
    if (!IsForeign(object)) continue;
    const Reading reading = ReadObject(object, draft);
    const std::string name = object["kind"].str() + " " + NameOf(object) + ": ";
    for (const std::string& line : reading.refusals) refusals.push_back(name + line);
    for (const std::string& line : reading.differences) translation.differences.push_back(name + line);
  }
  if (refusals.empty() && !draft.unused.empty()) {
    refusals.emplace_back(draft.unused.pods.empty() ? "--nodes: no fault hits nodes" : "--pods: no fault hits pods");
  }
  if (!refusals.empty()) return Status(Code::kInvalidArgument, "cannot be run:\n  " + Join(refusals, "\n  "));
  const Result<Value> frame = FrameOf(objects);
  if (!frame.ok()) return frame.status();
  translation.experiment = draft.AddedTo(*frame);
  translation.schedule = draft.schedule;
  return std::optional(translation);
}

}  // namespace kp::chaos::interop
