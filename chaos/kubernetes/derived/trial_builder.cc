#include "chaos/kubernetes/derived/trial_builder.h"

#include <algorithm>

#include "chaos/kubernetes/arena.h"
#include "chaos/kubernetes/scenario.h"
#include "reference/api/patch/merge_patch.h"

namespace kp::hunt {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using Steps = std::vector<Step>;

constexpr size_t kMostObjects = 6;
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
    for (int64_t left = random_.Between(1, 3); left > 0; --left) {
      const std::vector<std::string>& beside = WordsOf(random_.Below(trial_.objects.size())).beside;
      if (!beside.empty()) AddObject(Pick(beside));
    }
    is_complete_ = true;
    for (size_t i = 0; i < trial_.objects.size(); ++i) trial_.steps.push_back({Verb::kCreate, i});
    if (!has_owners_) random_.Shuffle(trial_.steps);
    while (trial_.steps.size() < kDerivedSteps) {
      for (const Step& step : Episode(choice.at("history"))) {
        if (trial_.slow_kubelets && random_.Chance(0.4)) trial_.steps.push_back({Verb::kSyncPods});
        trial_.steps.push_back(step);
      }
    }
    trial_.steps.resize(kDerivedSteps);
    return trial_;
  }

  Trial Vary() {
    is_complete_ = true;
    const size_t first = trial_.objects.size();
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

  void AddObject(const std::string& kind) {
    if (trial_.objects.size() == kMostObjects) return;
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
    const Value plain = Pick(words.objects).With("metadata", metadata);
    trial_.objects.push_back({plain});
    Value manifest = Connect(plain);
    if (words.has_scale) manifest = manifest.With({"spec", "replicas"}, Replicas());
    trial_.objects[index].manifest = manifest;
    for (int64_t left = random_.Between(0, 3); left > 0 && !words.features.empty(); --left) {
      const Value feature = Connect(Pick(words.features));
      trial_.objects[index].edits.push_back(feature);
    }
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
    if (!usual.empty() && random_.Chance(0.45)) {
      edit = Pick(usual);
    } else if (!words.features.empty() && random_.Chance(0.92)) {
      edit = EditOf(Connect(Pick(words.features)), object);
    }
    return {{Verb::kPatch, index, edit.patch}, {Verb::kPatch, index, edit.inverse}};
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
                        both(zone("north"), zone("east"))});
  }

  Steps AnyChange() {
    const uint64_t draw = random_.Below(100);
    return draw < 45 ? ChangeOfObject() : draw < 72 ? EventOfPod() : draw < 85 ? EventOfNode() : Deletion();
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
    if (history == "burst") {
      const Steps change = AnyChange();
      Steps burst;
      for (size_t i = 0; i < 5; ++i) burst.push_back(change[i % change.size()]);
      for (size_t i = 0; i < burst.size() && change.size() == 1; ++i) burst[i].target += i;  // one pod after the other
      return burst;
    }
    return {random_.Chance(0.05) ? Step{Verb::kWriteBack, AnyObject()} : AnyChange().front()};
  }

  const Vocabulary& vocabulary_;
  Trial trial_;
  Random& random_;
  bool is_large_ = false;
  bool has_owners_ = false;
  bool is_complete_ = false;  // no object is added any more
};

}  // namespace

const std::vector<std::string>& Histories() {
  static const std::vector<std::string> kAll = {"random", "updates", "undo", "recreate", "overlap", "burst"};
  return kAll;
}

const std::vector<std::string>& Environments() {
  static const std::vector<std::string> kAll = {"one node", "three nodes", "full node", "slow kubelets", "many pods"};
  return kAll;
}

Trial BuildTrial(const Vocabulary& vocabulary, const Choice& choice, Random& random) {
  return Builder(vocabulary, {}, random).Build(choice);
}

Trial VaryTrial(const Vocabulary& vocabulary, Trial trial, Random& random) {
  return Builder(vocabulary, std::move(trial), random).Vary();
}

}  // namespace kp::hunt
