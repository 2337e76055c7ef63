#include "chaos/kubernetes/derived/trial_builder.h"

#include <algorithm>

#include "chaos/kubernetes/arena.h"
#include "chaos/kubernetes/scenario.h"
#include "properties/requests/request.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::hunt {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using Steps = std::vector<Step>;

constexpr size_t kMostObjects = 7;
constexpr int64_t kManyPods = 14;

class Builder {
 public:
  Builder(const Vocabulary& vocabulary, Trial trial, Random& random)
      : vocabulary_(vocabulary), trial_(std::move(trial)), random_(random) {}

  Trial Build(const Choice& choice) {
    const std::string& environment = choice.at("environment");
    is_large_ = environment == "many pods";
    trial_.nodes = environment == "one node" || environment == "full node" ? 1 : 3;
    trial_.slow_kubelets = environment == "slow kubelets";
    if (environment == "full node") trial_.node_capacity = 3;
    AddObject(choice.at("objects"));
    for (int64_t left = random_.Between(1, environment == "two namespaces" ? 2 : 4); left > 0; --left) {
      AddCompanion(random_.Below(trial_.objects.size()));
    }
    is_complete_ = true;
    if (environment == "two namespaces") AddNeighbours();
    for (size_t i = 0; i < trial_.objects.size(); ++i) trial_.steps.push_back({Verb::kCreate, i});
    if (!has_owners_ && NamesOf(kDefinitionKind).empty()) random_.Shuffle(trial_.steps);
    while (trial_.steps.size() < kDerivedSteps) {
      for (const Step& step : Episode(choice.at("history"))) {
        if (trial_.slow_kubelets && random_.Chance(0.4)) trial_.steps.push_back({Verb::kSyncPods});
        trial_.steps.push_back(step);
      }
    }
    trial_.steps.resize(kDerivedSteps - 2);
    trial_.steps.back().races = false;
    const Verb reading = Pick<Verb>({Verb::kList, Verb::kWriteBack, Verb::kWriteBackAll});
    trial_.steps.push_back({reading, reading == Verb::kWriteBackAll ? 0 : AnyObject()});
    trial_.steps.push_back(AnyChange().front());
    if (choice.at("history") == "teardown") AddTeardown();
    return trial_;
  }

  Trial Vary() {
    is_complete_ = true;
    const size_t first = trial_.objects.size();
    if (trial_.objects.back().manifest["kind"] == Value("Namespace")) return trial_;
    for (int64_t left = random_.Between(1, 2); left > 0; --left) {
      size_t at = first + random_.Below(trial_.steps.size() - first);
      for (const Step& step : Episode(Pick(Histories()))) {
        if (at < trial_.steps.size()) trial_.steps[at++] = step;
      }
    }
    return trial_;
  }

 private:
  template <typename T>
  const T& Pick(const std::vector<T>& choices) {
    return choices[random_.Below(choices.size())];
  }

  const KindVocabulary& WordsOf(size_t index) const {
    return vocabulary_.at(trial_.objects[index].manifest["kind"].str());
  }
  size_t AnyObject() { return random_.Chance(0.4) ? 0 : random_.Below(trial_.objects.size()); }

  std::vector<std::string> NamesOf(const std::string& kind) const {
    std::vector<std::string> names;
    for (const Subject& subject : trial_.objects) {
      if (subject.manifest["kind"].AsString() == kind) names.push_back(subject.manifest["metadata"]["name"].str());
    }
    return names;
  }

  // A reference mostly leads to an object of the trial, which is added if there is none.
  Value Connect(const Value& value) {
    return Connected(Confined(value), random_.Chance(0.9) ? "web" : "other", [this](const std::string& kind) {
      if (!vocabulary_.contains(kind)) return NameOfObject(/*is_namespaced=*/false, 0);
      if (NamesOf(kind).empty() && !is_complete_ && random_.Chance(0.9)) AddObject(kind);
      const std::vector<std::string> names = NamesOf(kind);
      return names.empty() ? NameOfObject(vocabulary_.at(kind).is_namespaced, 0) : Pick(names);
    });
  }

  // What belongs with pods also belongs with the kinds that make them.
  void AddCompanion(size_t index) {
    const KindVocabulary& words =
        WordsOf(index).makes_pods && random_.Chance(0.6) ? vocabulary_.at("Pod") : WordsOf(index);
    if (words.beside.empty()) return;
    std::vector<std::string> kinds = {Pick(words.beside)};
    if (kinds[0] == "Pod" && random_.Chance(0.4)) {
      for (const auto& [kind, other] : vocabulary_) kinds.insert(kinds.end(), other.makes_pods ? 1 : 0, kind);
    }
    AddObject(Pick(kinds));
  }

  // The second namespace has objects with the same names and labels.
  void AddNeighbours() {
    for (size_t i = 0, count = trial_.objects.size(); i < count && trial_.objects.size() < kMostObjects + 2; ++i) {
      if (!WordsOf(i).is_namespaced) continue;
      Subject copy = trial_.objects[i];
      copy.manifest = copy.manifest.Without({"metadata", "ownerReferences"})
                          .With({"metadata", "namespace"}, std::string(kOwnNamespace) + std::string(kNeighbour));
      trial_.objects.push_back(copy);
    }
  }

  void AddTeardown() {
    const size_t index = trial_.objects.size();
    trial_.objects.push_back(
        {Obj({{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", Obj({{"name", kOwnNamespace}})}})});
    trial_.steps[kDerivedSteps - 2] = {Verb::kCreate, index};
    trial_.steps.back() = {Verb::kDelete, index, Obj({{"propagationPolicy", "Background"}})};
  }

  // The patch is empty if the change would take the object out of the trial.
  Edit BoundaryEdit(size_t index) {
    const Value object = trial_.objects[index].Edited();
    const Edit edit = boundaries_.try_emplace(index, WordsOf(index).document, object).first->second.Draw(random_);
    const Value changed = api::ApplyMergePatch(object, edit.patch);
    const bool leaves = Confined(changed) != changed || changed["spec"]["group"] != object["spec"]["group"] ||
                        changed["spec"]["scope"] != object["spec"]["scope"];
    return leaves ? Edit{Value::EmptyObject(), Value::EmptyObject()} : edit;
  }

  void AddEdits(size_t index) {
    const KindVocabulary& words = WordsOf(index);
    const bool is_custom = trial_.objects[index].manifest["kind"] == Value(kCustomKind);
    const bool is_definition = trial_.objects[index].manifest["kind"] == Value(kDefinitionKind);
    if (is_custom && !instances_.empty()) trial_.objects[index].edits.push_back(Pick(instances_));
    for (int64_t left = is_custom || is_definition ? 0 : random_.Between(0, 4); left > 0 && !words.features.empty();
         --left) {
      const Value feature = Connect(Pick(words.features));
      trial_.objects[index].edits.push_back(feature);
    }
    if (Value usual = Pick(Resting(trial_.objects[index].manifest)); !usual.is_null() && random_.Chance(0.2))
      trial_.objects[index].edits.push_back(usual);
    // The server refuses more than half of these, and DropInvalidEdits then removes them.
    for (int64_t left = random_.Chance(index == 0 ? 0.6 : 0.25) ? random_.Between(1, is_custom ? 1 : 5) : 0; left > 0;
         --left) {
      const Edit edit = BoundaryEdit(index);
      if (!edit.patch.empty()) trial_.objects[index].edits.push_back(edit.patch);
    }
    if (words.is_namespaced && random_.Chance(0.04)) {
      const std::string name(Pick<size_t>({52, 63, 253}), static_cast<char>('m' + index));
      trial_.objects[index].edits.push_back(Value().With({"metadata", "name"}, name));
    }
    if (!is_definition && random_.Chance(0.06))
      trial_.objects[index].edits.push_back(Value().With({"metadata", "finalizers"}, Arr({kHold})));
  }

  // The patches that scale an object to zero, suspend or pause it, or one null if it has none.
  static std::vector<Value> Resting(const Value& manifest) {
    std::vector<Value> patches;
    for (const Edit& edit : LifecycleEdits(manifest, 0)) patches.push_back(edit.patch);
    return patches.empty() ? std::vector<Value>{{}} : patches;
  }

  void AddObject(const std::string& kind) {
    if (trial_.objects.size() == kMostObjects || (kind == kDefinitionKind && !NamesOf(kind).empty())) return;
    const KindVocabulary& words = vocabulary_.at(kind);
    Value metadata =
        Obj({{"name", NameOfObject(words.is_namespaced, NamesOf(kind).size())},
             {"labels", words.is_namespaced ? Obj({{"app", "web"}}) : Obj({{kOwnerLabel, kOwnNamespace}})}});
    const size_t index = trial_.objects.size();
    if (index > 0 && words.is_namespaced && random_.Chance(0.15)) {
      // The oracles would take an owner that they cannot see for a missing one.
      const size_t owner = random_.Below(index);
      if (IsWatched(trial_.objects[owner].manifest["kind"].AsString()))
        metadata = metadata.With("ownerReferences", OwnedBy(owner));
    }
    const Value drawn = Pick(words.objects);
    if (kind == kDefinitionKind) {
      metadata = metadata.With("name", "things." + drawn["spec"]["group"].str());
      instances_.assign(drawn["instances"].items().begin(), drawn["instances"].items().end());
    }
    const Value plain = drawn.Without("instances").With("metadata", metadata);
    trial_.objects.push_back({plain});
    Value manifest = Connect(plain);
    if (words.has_scale) manifest = manifest.With({"spec", "replicas"}, Replicas());
    trial_.objects[index].manifest = manifest;
    AddEdits(index);
  }

  int64_t Replicas() { return is_large_ && random_.Chance(0.7) ? kManyPods : random_.Between(1, 4); }

  // Any object may own any other. The garbage collector would delete one that names a missing owner.
  Value OwnedBy(size_t owner) {
    has_owners_ = true;
    const Value& manifest = trial_.objects[owner].manifest;
    return Arr({Obj({{"apiVersion", manifest["apiVersion"]},
                     {"kind", manifest["kind"]},
                     {"name", manifest["metadata"]["name"]},
                     {"uid", std::string(kUidOf) + std::to_string(owner)},
                     {"blockOwnerDeletion", random_.Chance(0.5)}})});
  }

  // The functions that follow return a change, and the step that takes it back.
  Steps ChangeOfObject() {
    const size_t index = AnyObject();
    const KindVocabulary& words = WordsOf(index);
    const Value object = trial_.objects[index].Edited();
    std::vector<Edit> usual = LifecycleEdits(object, random_.Chance(0.2) ? 0 : Replicas());
    Edit edit = EditOf(Value().With({"metadata", "finalizers"}, Arr({kHold})), object);
    if (!words.subresources.empty() && random_.Chance(0.12)) return {ChangeOfSubresource(index)};
    if (!usual.empty() && random_.Chance(0.4)) {
      edit = Pick(usual);
    } else if (random_.Chance(0.25)) {
      edit = BoundaryEdit(index);
    } else if (random_.Chance(0.1) && words.is_namespaced) {
      edit = EditOf(Value().With({"metadata", "labels", "app"}, "other"), object);
    } else if (object["kind"] == Value(kCustomKind) && !instances_.empty() && random_.Chance(0.7)) {
      edit = EditOf(Pick(instances_), object);
    } else if (!words.features.empty() && random_.Chance(0.92)) {
      edit = EditOf(Connect(Pick(words.features)), object);
    }
    if (random_.Chance(0.15)) return {Application(index, edit.patch), Application(index, Value::EmptyObject())};
    return {{Verb::kPatch, index, edit.patch}, {Verb::kPatch, index, edit.inverse}};
  }

  // One of two field managers applies the whole object with the patch. The UID keeps that from creating it.
  Step Application(size_t index, const Value& patch) {
    const Value object = api::ApplyMergePatch(trial_.objects[index].Edited(), patch)
                             .With({"metadata", "uid"}, std::string(kUidOf) + std::to_string(index));
    return {Verb::kRequest, index,
            requests::ToValue({"PATCH",
                               "/" + object["metadata"]["name"].str(),
                               {{"fieldManager", random_.Chance(0.7) ? "first" : "second"}, {"force", "true"}},
                               "application/apply-patch+yaml",
                               "",
                               object})};
  }

  std::pair<std::string, Value> AnySubresource(const KindVocabulary& words) {
    const auto& [name, patches] =
        *std::next(words.subresources.begin(), static_cast<ptrdiff_t>(random_.Below(words.subresources.size())));
    return {name, Pick(patches)};
  }

  // A status that its controller does not expect would be the trial's fault, so it is only a dry run.
  Step ChangeOfSubresource(size_t index) {
    const auto [name, patch] = AnySubresource(WordsOf(index));
    if (name != "status") return {Verb::kPatch, index, patch, {}, name};
    const std::string path = "/" + trial_.objects[index].Edited()["metadata"]["name"].str() + "/status";
    return {Verb::kRequest, index, requests::ToValue({"PATCH", path, {{"dryRun", "All"}}, kMergePatch, "", patch})};
  }

  // One value of the step's body gets another JSON type.
  Value Mistyped(const Value& value) {
    if (value.members().empty()) return value.is_string() ? Value(1) : Value("text");
    const api::Member& member = value.members()[random_.Below(value.size())];
    return value.With(member.key.text(), Mistyped(member.value));
  }

  Steps Deletion() {
    const size_t index = AnyObject();
    const Value options = Obj({{"propagationPolicy", Pick<std::string>({"Background", "Foreground", "Orphan"})}});
    return {{Verb::kDelete, index, options}, {Verb::kCreate, index}};
  }

  // The transitions of a pod's life, as its kubelet or a user causes them.
  Steps EventOfPod() {
    const size_t pod = random_.Below(6);
    const auto labelled = [pod](const char* app) {
      return Step{Verb::kPatchPod, pod, Value().With({"metadata", "labels", "app"}, app)};
    };
    const Step ready{Verb::kReportPod, pod, "Ready"};
    if (const KindVocabulary& words = vocabulary_.at("Pod"); !words.subresources.empty() && random_.Chance(0.15)) {
      if (const auto [name, patch] = AnySubresource(words); name != "status")
        return {{Verb::kPatchPod, pod, patch, {}, name}};
    }
    const auto held = [pod](const Value& finalizers) {
      return Step{Verb::kPatchPod, pod, Value().With({"metadata", "finalizers"}, finalizers)};
    };
    if (NamesOf("Job").empty() && NamesOf("CronJob").empty() && random_.Chance(0.05))  // their pods have a finalizer
      return {held(Arr({kHold})), {Verb::kDeletePod, pod}, held(nullptr)};
    return Pick<Steps>({{{Verb::kReportPod, pod, "Unready"}, ready},
                        {{Verb::kReportPod, pod, "Restarted"}, ready},
                        {{Verb::kReportPod, pod, "Succeeded"}},
                        {{Verb::kReportPod, pod, "Succeeded"}},
                        {{Verb::kReportPod, pod, "Failed"}},
                        {{Verb::kReportPod, pod, "Disrupted"}},
                        {{Verb::kDeletePod, pod}},
                        {{Verb::kDeletePod, pod, Obj({{"gracePeriodSeconds", 0}})}},
                        {{Verb::kEvictPod, pod}},
                        {labelled("other"), labelled("web")},
                        {{Verb::kPatchPod, pod, SpecPatch("schedulingGates", nullptr)}}});
  }

  // The transitions of a node.
  Steps EventOfNode() {
    const size_t node = random_.Below(static_cast<uint64_t>(trial_.nodes));
    const auto both = [node](const Value& patch, const Value& back) {
      return Steps{{Verb::kPatchNode, node, patch}, {Verb::kPatchNode, node, back}};
    };
    const auto condition = [](const std::string& type, const char* status) {
      return Value().With({"status", "conditions"}, Arr({Obj({{"type", type}, {"status", status}})}));
    };
    const Value taint =
        Obj({{"key", "example.test/taint"}, {"effect", Pick<std::string>({"NoSchedule", "NoExecute"})}});
    const std::string pressure = Pick<std::string>({"MemoryPressure", "DiskPressure", "NetworkUnavailable"});
    const auto zone = [](const Value& name) {
      return Value().With({"metadata", "labels", "topology.kubernetes.io/zone"}, name);
    };
    return Pick<Steps>({both(SpecPatch("unschedulable", true), SpecPatch("unschedulable", nullptr)),
                        both(SpecPatch("taints", Arr({taint})), SpecPatch("taints", nullptr)),
                        both(condition("Ready", "False"), condition("Ready", "True")),
                        both(condition(pressure, "True"), condition(pressure, "False")),
                        both(zone("north"), zone("east")),
                        {{Verb::kDeleteNode, node}, {Verb::kAddNode, node}}});
  }

  Steps AnyChange() {
    const uint64_t draw = random_.Below(100);
    if (draw < 6)
      return {
          {Verb::kDisturb, random_.Below(8), Pick<Value>({"Deleted", "Deleted", "Unlabelled", "Orphaned", "Emptied"})}};
    const bool has_pods = std::ranges::any_of(trial_.objects, [this](const Subject& subject) {
      return vocabulary_.at(subject.manifest["kind"].str()).makes_pods;
    });
    if (has_pods && draw < 48) return draw < 34 ? EventOfPod() : EventOfNode();
    Steps steps = random_.Chance(0.75) ? ChangeOfObject() : Deletion();
    if (steps[0].verb != Verb::kRequest && random_.Chance(0.02)) steps[0].body = Mistyped(steps[0].body);
    return steps;
  }

  Steps Episode(const std::string& history) {
    if (history == "updates") return {ChangeOfObject().front()};
    if (history == "undo") return AnyChange();
    if (history == "recreate" && random_.Chance(0.5)) return Deletion();
    if (history == "overlap") {
      Steps outer = AnyChange();
      const Steps inner = AnyChange();
      outer.insert(outer.begin() + 1, inner.begin(), inner.end());
      return outer;
    }
    if (history == "race") {
      // Changes of one object race with each other, with their own undoing, or with copies of themselves.
      Steps race = AnyChange();
      for (int64_t left = random_.Between(1, 3); left > 0; --left)
        race.push_back(random_.Chance(0.3) ? race[0] : AnyChange().front());
      for (size_t i = 0; i + 1 < race.size(); ++i) race[i].races = true;
      return race;
    }
    if (history == "burst") {
      const Steps change = AnyChange();
      Steps burst;
      for (size_t i = 0; i < 5; ++i) burst.push_back(change[i % change.size()]);
      for (size_t i = 0; i < burst.size() && change.size() == 1 && !change[0].NamesObject(); ++i)
        burst[i].target += i;  // one pod after the other
      return burst;
    }
    return {random_.Chance(0.05) ? Step{Verb::kWriteBack, AnyObject()} : AnyChange().front()};
  }

  const Vocabulary& vocabulary_;
  Trial trial_;
  Random& random_;
  std::map<size_t, BoundaryValues> boundaries_;  // by the index of the object
  std::vector<Value> instances_;                 // that fit the trial's CRD
  bool is_large_ = false;
  bool has_owners_ = false;
  bool is_complete_ = false;  // no object is added any more
};

}  // namespace

const std::vector<std::string>& Histories() {
  static const std::vector<std::string> kAll = {"random",  "updates", "undo", "recreate",
                                                "overlap", "burst",   "race", "teardown"};
  return kAll;
}

const std::vector<std::string>& Environments() {
  static const std::vector<std::string> kAll = {"one node",      "three nodes", "full node",
                                                "slow kubelets", "many pods",   "two namespaces"};
  return kAll;
}

Trial BuildTrial(const Vocabulary& vocabulary, const Choice& choice, Random& random) {
  return Builder(vocabulary, {}, random).Build(choice);
}

Trial VaryTrial(const Vocabulary& vocabulary, Trial trial, Random& random) {
  return Builder(vocabulary, std::move(trial), random).Vary();
}

}  // namespace kp::hunt
