// Claims and the pods that use them: delayed binding, provisioning, the nodes of volumes, expansion and protection.
// The pods are on Nodes without a machine, and the test acts as the provisioner of a CSI driver that does not exist.
#include <algorithm>
#include <set>

#include "conformance/behaviours/nodes/nodes.h"
#include "conformance/properties/present_objects.h"
#include "conformance/properties/storage/consumer_world.h"

namespace kp::conformance::consumer_model {
namespace {

using client::kPersistentVolumeClaims;
using client::kPersistentVolumes;
using client::kPods;

constexpr Rule kPlacement{
    "A pod is scheduled if, and only if, one of its nodes can reach its bound volumes, and can get an available or a "
    "provisioned volume for each of its other claims. A ReadWriteOncePod claim serves only one pod.",
    "concepts/storage/storage-classes/#volume-binding-mode", "3475b90251 6ef61bf536 311edb428a"};
constexpr Rule kDelay{"A claim is bound or provisioned at once, unless its class waits for the first consumer.",
                      "concepts/storage/storage-classes/#volume-binding-mode", "7bdee12aae f8a53ff348 58fdbb60a5"};
constexpr Rule kProvisioning{
    "A claim that no volume matches names the provisioner of its class and the selected node, and gets the new volume.",
    "concepts/storage/persistent-volumes/#dynamic", "901fb4ae54 a4b78ab4d5 e54ff69f27 0d233d3358 80f7c5468b"};
constexpr Rule kOneToOne{"A second volume that refers to a bound claim is neither bound nor left pending.",
                         "concepts/storage/persistent-volumes/#binding"};
constexpr Rule kExpansion{"A bound claim can grow exactly if its class allows it, and cannot shrink.",
                          "concepts/storage/persistent-volumes/#expanding-persistent-volumes-claims",
                          "eadea1eec5 ecd4db86ef"};
constexpr Rule kProtection{"A deleted claim remains exactly as long as a pod of its namespace uses it.",
                           "concepts/storage/persistent-volumes/#storage-object-in-use-protection", "518edf96f8"};
constexpr char kSelectedNode[] = "volume.kubernetes.io/selected-node";

class ConsumerTrial {
 public:
  ConsumerTrial(Trial& t, const World& world, const Value& input)
      : t_(t),
        world_(world),
        input_(input),
        volume_watch_(t.Watch(kPersistentVolumes, {"trial=" + t.prefix()})),
        claim_watch_(t.Watch(kPersistentVolumeClaims, {"trial=" + t.prefix()})),
        pod_watch_(t.Watch(kPods, {"trial=" + t.prefix()})) {}

  void Run() {
    for (const Value& volume : input_["volumes"].items()) AddVolume(volume);
    AwaitVolumes();
    for (size_t i = 0; i < input_["claims"].size(); ++i) {
      const Value& drawn = input_["claims"][i];
      const std::string name = ClaimName(i);
      state_.claims[name] = drawn;
      if (!drawn["late"].AsBool()) AddClaim(name);
      if (drawn.Has("volume") || drawn["class"] == Value("immediate")) AwaitBinding(name);
    }
    for (const Value& pod : input_["pods"].items()) Consume(pod);
    JudgeClaims();
    DeleteClaims();
  }

 private:
  std::string ClaimName(size_t index) const { return t_.Name(std::string(index + 1, 'c')); }
  Value Latest(const Watcher& watch, const std::string& name) { return PresentObjects(t_, watch)[name]; }
  Value Labelled(const Value& object) { return WithLabels(object, Obj({{"trial", t_.prefix()}})); }

  std::string AddVolume(const Value& drawn, const Value& claim_ref = Value(), const Value& annotations = Value()) {
    std::string name = t_.Name("v" + std::to_string(state_.volumes.size()));
    state_.volumes[name] = drawn;
    const Value volume = VolumeObject(world_, t_.lane(), name, drawn.With("mode", input_["mode"]));
    t_.MustCreate(
        kPersistentVolumes,
        Labelled(volume).With({"spec", "claimRef"}, claim_ref).With({"metadata", "annotations"}, annotations));
    return name;
  }

  void AwaitVolumes() {
    t_.Eventually("all volumes have left the phase Pending", [&] {
      const std::map<std::string, Value> volumes = PresentObjects(t_, *volume_watch_);
      const auto is_pending = [](const auto& each) { return each.second["status"]["phase"] == Value("Pending"); };
      return volumes.size() == state_.volumes.size() && std::ranges::none_of(volumes, is_pending);
    });
  }

  void AddClaim(const std::string& name) {
    const Value drawn = state_.claims[name].Without("late");
    state_.claims[name] = drawn;
    Value claim = ClaimObject(world_, t_.lane(), name, drawn.With("mode", input_["mode"]));
    if (drawn.Has("volume")) {
      const Value volume = drawn["volume"].With("class", drawn["class"]).With("size", drawn["size"]);
      claim = claim.With({"spec", "volumeName"}, AddVolume(volume, Obj({{"namespace", t_.ns()}, {"name", name}})));
      AwaitVolumes();
    }
    t_.MustCreate(kPersistentVolumeClaims, Labelled(claim));
  }

  Value ReferenceTo(const Value& claim) {
    return Obj({{"namespace", t_.ns()}, {"name", NameOf(claim)}, {"uid", UidOf(claim)}});
  }

  void Provision() {
    for (const auto& [name, claim] : PresentObjects(t_, *claim_watch_)) {
      const Value& provisioner = claim["metadata"]["annotations"][kProvisionerAnnotation];
      if (provisioner.is_null() || provisioned_.contains(name) || state_.claims[name]["class"] == Value("static"))
        continue;
      t_.Equal(kProvisioning, "the provisioner of " + name, provisioner, kDriver);
      Value volume = state_.claims[name];
      if (const Value& node = claim["metadata"]["annotations"][kSelectedNode]; !node.is_null()) {
        const Value there = Yaml("{key: kubernetes.io/hostname, operator: In}").With("values", Arr({node}));
        volume = volume.With("terms", Arr({Obj({{"matchExpressions", Arr({there})}})}));
      }
      provisioned_[name] = AddVolume(volume, ReferenceTo(claim), Obj({{"pv.kubernetes.io/provisioned-by", kDriver}}));
      t_.Saw("provisioned");
    }
  }

  void AwaitBinding(const std::string& name) {
    const auto phase = [&] {
      Provision();
      return Latest(*claim_watch_, name)["status"]["phase"];
    };
    t_.Becomes(kDelay, "the phase of " + name, phase, "Bound");
    const std::string volume = Latest(*claim_watch_, name)["spec"]["volumeName"].str();
    t_.Equal(kDelay, "the volume " + volume + " of " + name,
             Fits(state_.claims[name], state_.volumes[volume]) ? "fitting" : "not fitting", "fitting");
    if (provisioned_.contains(name)) t_.Equal(kProvisioning, "the volume of " + name, volume, provisioned_[name]);
    state_.bound[name] = volume;
  }

  // Returns whether the pod has got a node.
  bool AwaitAnswer(const std::string& name, const Value& pod) {
    std::vector<Value> allowed = NodesFor(world_, state_, pod);
    const auto read = [&]() -> Value {
      Provision();
      const Value now = Latest(*pod_watch_, name);
      if (IsBound(now)) return "scheduled";
      return HasCondition(now, "PodScheduled", "False") ? "unschedulable" : "unanswered";
    };
    t_.Becomes(kPlacement, "the pod " + name, read, allowed.empty() ? "unschedulable" : "scheduled");
    t_.Saw(allowed.empty() ? "unschedulable" : "scheduled");
    if (allowed.empty()) return false;
    const Value node = Latest(*pod_watch_, name)["spec"]["nodeName"];
    t_.OneOf(kPlacement, "the node of " + name, node, allowed);
    for (const Value& claim : pod["claims"].items()) {
      const bool was_bound = state_.bound.contains(claim.str());
      AwaitBinding(claim.str());
      t_.Equal(kPlacement, "whether the node of " + name + " reaches the volume of " + claim.str(),
               Reaches(world_, node.str(), state_.volumes[state_.bound[claim.str()]]), true);
      if (was_bound || !provisioned_.contains(claim.str())) continue;
      t_.Equal(kProvisioning, "the selected node of " + claim.str(),
               Latest(*claim_watch_, claim.str())["metadata"]["annotations"][kSelectedNode], node);
    }
    return true;
  }

  Value PodObject(const std::string& name, const Value& pod) {
    Value object = PodForLabel(name, kWorldLabel, world_.name);
    for (const api::Member& label : pod["nodes"].members()) {
      object = object.With({"spec", "nodeSelector", label.key.text()}, label.value);
    }
    Value volumes = Yaml("[{name: scratch, emptyDir: {}}]");
    for (const Value& claim : pod["claims"].items()) {
      volumes = volumes.Append(Obj(
          {{"name", "v" + std::to_string(volumes.size())}, {"persistentVolumeClaim", Obj({{"claimName", claim}})}}));
    }
    return Labelled(object.With({"spec", "volumes"}, volumes));
  }

  void RemovePod(const std::string& name) {
    t_.MustDelete(kPods, name, {.grace_period_seconds = 0});
    state_.users.erase(name);
  }

  void Consume(const Value& drawn) {
    std::set<std::string> names;
    for (const Value& index : drawn["claims"].items()) {
      names.insert(ClaimName(static_cast<size_t>(index.AsInt()) % input_["claims"].size()));
    }
    const Value claims = Value::Array(std::vector<Value>(names.begin(), names.end()));
    const Value pod = drawn.With("claims", claims).With("mode", input_["mode"]);
    const std::string name = t_.Name("p" + std::to_string(pods_++));
    t_.MustCreate(kPods, PodObject(name, pod));
    if (!AwaitAnswer(name, pod)) {
      RemoveObstacles(pod);
      if (!AwaitAnswer(name, pod)) return RemovePod(name);
      t_.Saw("scheduled after waiting");
    }
    state_.users[name] = pod;
  }

  void RemoveObstacles(const Value& pod) {
    for (const Value& claim : pod["claims"].items()) {
      const Value drawn = state_.claims[claim.str()];
      if (drawn["late"].AsBool()) {
        AddClaim(claim.str());
      } else if (!state_.bound.contains(claim.str()) && drawn["class"] == Value("static")) {
        AddVolume(Obj({{"class", "static"}, {"size", 2}}));
      }
    }
    while (pod["mode"] == Value("ReadWriteOncePod") && !state_.users.empty()) {
      RemovePod(std::string(state_.users.begin()->first));
    }
  }

  void JudgeClaims() {
    for (const auto& [name, claim] : PresentObjects(t_, *claim_watch_)) {
      if (!state_.bound.contains(name)) {
        const bool waits =
            !claim["spec"].Has("volumeName") && !claim["metadata"]["annotations"].Has(kProvisionerAnnotation);
        t_.Equal(kDelay, "the claim " + name + " without a consumer", waits ? "waiting" : "served", "waiting");
        continue;
      }
      const Value size = Value().With({"spec", "resources", "requests", "storage"}, input_["resize"]);
      const bool is_allowed = input_["resize"] == Value("3Gi") && state_.claims[name]["class"] == Value("dynamic");
      const bool is_accepted =
          t_.Patch(kPersistentVolumeClaims, name, client::PatchType::kMerge, size, "", {.dry_run = true}).ok();
      t_.Equal(kExpansion, "a request for " + input_["resize"].str() + " in " + name,
               is_accepted ? "accepted" : "rejected", is_allowed ? "accepted" : "rejected");
    }
    if (state_.bound.empty() || !input_.Has("surplus")) return;
    const std::string name =
        AddVolume(Yaml("{class: static, size: 2}"), ReferenceTo(Latest(*claim_watch_, state_.bound.begin()->first)),
                  input_["surplus"]);
    const auto phase = [&] {
      const Value now = Latest(*volume_watch_, name)["status"]["phase"];
      return now == Value("Released") ? Value("Available") : now;
    };
    t_.Becomes(kOneToOne, "the phase of " + name, phase, "Available");
  }

  // The claims that are in use are deleted first, so the removal of another one shows that the controller has seen
  // them.
  void DeleteClaims() {
    if (input_["bystander"].AsBool()) {
      const Value pod = PodObject(t_.Name("other"), Obj({{"claims", Arr({ClaimName(0)})}}));
      t_.Must(
          t_.CreateAt({kPods, world_.other_namespace, "", ""}, pod.With({"spec", "nodeName"}, world_.nodes[0]["name"])),
          "create a pod in another namespace");
    }
    for (const auto& [name, pod] : state_.users) {
      if (pod["terminating"].AsBool()) t_.MustDelete(kPods, name, {.grace_period_seconds = 3600});
    }
    for (const bool is_used : {true, false}) {
      for (const auto& [name, claim] : state_.claims) {
        if (!claim["late"].AsBool() && IsUsed(state_, name) == is_used) t_.MustDelete(kPersistentVolumeClaims, name);
      }
    }
    while (true) {
      if (t_.cluster().backend() == fixtures::Backend::kSim) t_.Sleep(100ms);
      const auto read = [&]() -> Value {
        const std::map<std::string, Value> present = PresentObjects(t_, *claim_watch_);
        for (const auto& [name, claim] : state_.claims) {
          if (present.contains(name) != IsUsed(state_, name)) return name;
        }
        return "none";
      };
      t_.Becomes(kProtection, "the claim that is wrongly present or gone", read, "none");
      if (state_.users.empty()) return;
      t_.Saw("protected");
      RemovePod(std::string(state_.users.begin()->first));
    }
  }

  Trial& t_;
  const World& world_;
  const Value& input_;
  std::unique_ptr<Watcher> volume_watch_;
  std::unique_ptr<Watcher> claim_watch_;
  std::unique_ptr<Watcher> pod_watch_;
  State state_;
  std::map<std::string, std::string> provisioned_;  // the volume of each claim that has asked for one
  int pods_ = 0;
};

}  // namespace

BEHAVIOUR("properties/storage/consumers") {
  Context second(t, t.cluster(), t.random().Next());
  second.UseOwnNamespace();
  const World world = MakeWorld(t, second.ns());
  CheckModel(t, {.generate = DrawConsumers,
                 .check = [&](Trial& trial, const Value& input) { ConsumerTrial(trial, world, input).Run(); },
                 .outcomes = {"scheduled", "unschedulable", "protected"},
                 .trials = t.cluster().backend() == fixtures::Backend::kSim ? 70 : kLanes,
                 .at_once = kLanes});
}

}  // namespace kp::conformance::consumer_model
