// The duties that all workloads share: they copy their template, can be scaled, replaced and deleted, retry refused
// pods, and leave the pods of others alone.
#include <algorithm>

#include "conformance/properties/workloads/stage.h"
#include "reference/api/patch/merge_patch.h"
#include "reference/base/strings.h"

namespace kp::conformance::workloads {
namespace {

constexpr Rule kPopulation{
    "A workload has the desired number of pods, which are copies of its template. It adopts matching pods and releases "
    "the others. Only a Deployment and a StatefulSet replace pods because the template has changed.",
    "concepts/workloads/controllers/replicaset/#how-a-replicaset-works",
    "ff1e0041dc 0a7277f9ca 54976a27ba d98bcd5d2c 231ead8c86 aeef08647f fbe5bcb86c 792cbafd9e 5a62c1220e 4d18f05bb7 "
    "a4c40f96d8 eff4cfb879 4a8f30c04c b33e43cc80 1ad7597f85 ff7e04b41f 4f9d09b4be e6ca858ac2 efa563808d"};
constexpr Rule kBystanders{"A workload leaves alone the pods of other controllers, other labels and other namespaces.",
                           "concepts/workloads/controllers/replicaset/#pod-selector"};
constexpr Rule kScale{"The subresource scale shows and sets the number of replicas, and shows the selector.",
                      "concepts/workloads/controllers/deployment/#scaling-a-deployment", "d8c3626f21 69ec382fb4"};
constexpr Rule kCascade{"The pods of a deleted workload are deleted, or stay without an owner if it orphans them.",
                        "concepts/workloads/controllers/replicaset/#deleting-a-replicaset-and-its-pods",
                        "01425f998f 615de101e0 e7319637be 5f05eca9df dac2b98945"};
constexpr Rule kRefusedPods{"A Deployment has the condition ReplicaFailure while its pods are refused.",
                            "concepts/workloads/controllers/deployment/#failed-deployment"};
constexpr Rule kCollision{"A workload whose revision's name is taken counts a collision, and uses another name.",
                          "reference/kubernetes-api/workload-resources/deployment-v1/#DeploymentStatus", "d5e2b064ff"};
constexpr Rule kOtherManager{
    "The built-in controller skips a Job that has another manager.",
    "concepts/workloads/controllers/job/#delegation-of-managing-a-job-object-to-external-controller",
    "85822d4977 954802054f"};

// The first three can be changed in a Job that has not started. Admission may add to lists, so there are none.
Value TemplateChange(int64_t number, const std::string& word) {
  if (number == 0) return Value().With({"metadata", "annotations", "kubeproof.test/word"}, word);
  if (number == 1) return Value().With({"metadata", "labels", "word"}, word);
  if (number == 2) return Value().With({"spec", "nodeSelector", "kubeproof.test/word"}, word);
  return Value().With({"spec", "schedulerName"}, "no-such-scheduler-" + word);
}

Value DrawLifecycle(Draw& draw) {
  const auto action = [](Draw& inner) {
    return Obj({{"do", inner.Pick("do", {"scale", "template", "replace", "isolate", "copy"})},
                {"number", inner.Between("number", 0, 3)}});
  };
  return Obj({{"kind", draw.Pick("kind", {"ReplicaSet", "ReplicationController", "Deployment", "Deployment",
                                          "StatefulSet", "StatefulSet", "Job", "Job"})},
              {"replicas", draw.Between("replicas", 1, 3)},
              {"variant", draw.Flag("Indexed or Recreate")},
              {"has expressions", draw.Flag("has expressions")},
              {"is refused", draw.Flag("is refused", 4)},
              {"actions", draw.List("actions", 2, 4, action)},
              {"end", draw.Pick("end", {"Background", "Foreground", "collision"})}});
}

class LifecycleTrial {
 public:
  LifecycleTrial(Trial& t, const Value& input)
      : t_(t), kind_(input["kind"].str()), resource_(ResourceOfKind(kind_)), replicas_(input["replicas"].AsInt()) {}

  void Run(const Value& input, const std::string& twin_namespace) {
    Define(input);
    CreateBystanders(twin_namespace);
    if (input["is refused"].AsBool()) {
      workload_ = workload_.With({"spec", "template", "spec", "serviceAccountName"}, t_.prefix());
    }
    stored_ = t_.MustCreate(resource_, workload_.With("spec", kind_ == "Job" ? workload_["spec"].With("suspend", true)
                                                                             : workload_["spec"]));
    if (kind_ == "Job") {
      Edit(Obj({{"suspend", false}, {"template", TemplateChange(input["actions"][0]["number"].AsInt() % 3, "late")}}));
    }
    if (input["is refused"].AsBool()) {
      AwaitReplicaFailure("True");
      t_.MustCreate(client::kServiceAccounts, Named(t_.prefix()));
      AwaitReplicaFailure("absent");
    }
    AwaitPods(0);
    for (const Value& action : input["actions"].items()) Act(action["do"].str(), action["number"].AsInt());
    End(input["end"].str());
    for (const Value& pod : bystanders_) {
      const Context::ApiResult now = t_.GetAt(client::RefTo(client::kPods, pod));
      const bool is_kept = now.ok() && !IsTerminating(*now) && ControllerOf(*now) == ControllerOf(pod);
      t_.Equal(kBystanders, "the pod " + NameOf(pod), is_kept ? "left alone" : "deleted or adopted", "left alone");
    }
    if (kind_ != "Job") return;
    t_.Equal(kOtherManager, "the presence of a startTime in a Job that has another manager",
             t_.MustGet(resource_, t_.Name("managed"))["status"].Has("startTime"), false);
  }

 private:
  bool Rolls() const { return kind_ == "Deployment" || kind_ == "StatefulSet"; }
  bool IsIndexed() const { return workload_["spec"].Has("completionMode"); }
  const char* SizeField() const { return kind_ == "Job" ? "parallelism" : "replicas"; }
  // Without a policy, a deletion leaves the pods of these two kinds.
  bool OrphansByDefault() const { return kind_ == "Job" || kind_ == "ReplicationController"; }
  std::string Selector() const {
    return (workload_["spec"]["selector"].Has("matchExpressions") ? "app in (a,z),trial=" : "app=a,trial=") +
           t_.prefix();
  }

  void Define(const Value& input) {
    const bool is_variant = input["variant"].AsBool();
    workload_ = Workload(t_, kind_, "a", Obj({{SizeField(), replicas_}}), Obj({{"app", "a"}}));
    const auto add = [&](std::string_view yaml) {
      workload_ = api::ApplyMergePatch(workload_, Obj({{"spec", t_.Filled(Yaml(yaml))}}));
    };
    add("{template: {metadata: {annotations: {kubeproof.test/word: first}}}}");
    if (kind_ == "StatefulSet") add("{serviceName: service, podManagementPolicy: Parallel}");
    if (kind_ == "Deployment") {
      add(is_variant ? "{strategy: {type: Recreate}}" : "{strategy: {rollingUpdate: {maxUnavailable: '100%'}}}");
    }
    if (kind_ == "Job") add("{completions: 9, manualSelector: true, selector: {matchLabels: {app: a, trial: $T}}}");
    if (input["has expressions"].AsBool() && kind_ != "ReplicationController") {
      add("{selector: {matchLabels: {app: null}, matchExpressions: [{key: app, operator: In, values: [a, z]}]}}");
    }
    if (kind_ != "Job") return;
    add("{template: {spec: {restartPolicy: Never}}}");
    if (is_variant) add("{completionMode: Indexed}");
  }

  Value BarePod(const std::string& stem) const {
    return workload_["spec"]["template"].With({"metadata", "name"}, t_.Name(stem));
  }

  void CreateBystanders(const std::string& twin_namespace) {
    const Value owner = t_.MustCreate(client::kConfigMaps, ConfigMap(t_.Name("a")));
    const Value reference = Yaml("{apiVersion: v1, kind: ConfigMap, controller: true}");
    const Value owners = Arr({reference.With("name", NameOf(owner)).With("uid", UidOf(owner))});
    bystanders_.push_back(t_.MustCreate(client::kPods, BarePod("a-7").With({"metadata", "ownerReferences"}, owners)));
    bystanders_.push_back(t_.MustCreate(client::kPods, WithLabels(BarePod("a-8"), Obj({{"app", "aa"}}))));
    bystanders_.push_back(
        t_.Must(t_.CreateAt({client::kPods, twin_namespace, "", ""}, BarePod("a-0")), "create a pod"));
    // The pod of a StatefulSet has exactly the set's name and an ordinal.
    for (const char* stem : {"a-1-0", "ab-0", "a-x"}) {
      if (kind_ == "StatefulSet") bystanders_.push_back(t_.MustCreate(client::kPods, BarePod(stem)));
    }
    if (kind_ != "Job") return;
    const Value managed = Workload(t_, "Job", "managed", Obj({{"managedBy", "kubeproof.test/job-controller"}}));
    t_.MustCreate(resource_, managed.With({"spec", "template", "spec", "restartPolicy"}, "Never"));
  }

  void Edit(const Value& spec) {
    workload_ = api::ApplyMergePatch(workload_, Obj({{"spec", spec}}));
    stored_ = stage_.Edit(resource_, stored_, Obj({{"spec", spec}}));
  }

  void AwaitReplicaFailure(const char* status) {
    if (kind_ != "Deployment") return;
    const auto read = [&] {
      const Value deployment = t_.MustGet(resource_, NameOf(stored_));
      return Value(ConditionOf(deployment, "ReplicaFailure")["status"].AsString("absent"));
    };
    t_.Becomes(kRefusedPods, "the condition ReplicaFailure", read, status);
  }

  Objects ListPods() {
    Objects pods = t_.MustList(client::kPods, {Selector()});
    std::erase_if(pods, [&](const Value& pod) { return std::ranges::count(bystanders_, UidOf(pod), UidOf) > 0; });
    return pods;
  }

  // The first way in which the pods differ from what the workload needs, or "none". `kept` of them must be old ones.
  std::string Flaw(const Objects& pods, int64_t kept) {
    const Value& pattern = workload_["spec"]["template"];
    const Value expected = pattern.With("spec", Obj({{"nodeSelector", pattern["spec"]["nodeSelector"]},
                                                     {"schedulerName", pattern["spec"]["schedulerName"]}}));
    std::set<std::string> indexes;
    for (const Value& pod : pods) {
      const bool is_old = std::ranges::count(pods_, UidOf(pod), UidOf) > 0;
      kept -= is_old ? 1 : 0;
      if (IsTerminating(pod)) return "a terminating pod";
      if (kind_ == "Deployment" ? ControllerOf(pod).is_null() : ControllerOf(pod)["uid"].str() != UidOf(stored_)) {
        return "the controller of " + NameOf(pod);
      }
      if (!NameOf(pod).starts_with(NameOf(stored_) + "-")) return "the name " + NameOf(pod);
      const std::string field = is_old && !Rolls() ? "none" : WrongField(pod, expected);
      if (field != "none") return field + " of " + NameOf(pod);
      const std::string index = pod["metadata"]["annotations"]["batch.kubernetes.io/job-completion-index"].str();
      if (IsIndexed() && !indexes.insert(index).second) return "two pods with the index " + index;
    }
    if (std::ssize(pods) != replicas_) return "their number " + std::to_string(pods.size());
    if (kept > 0) return "a needless replacement";
    const Value now = t_.MustGet(resource_, NameOf(stored_));
    const Value& status = now["status"];
    const char* count = kind_ == "Job" ? "active" : Rolls() ? "updatedReplicas" : "replicas";
    const bool is_seen = kind_ == "Job" || status["observedGeneration"] == now["metadata"]["generation"];
    return is_seen && status[count].AsInt() == replicas_ ? "none" : "status." + std::string(count);
  }

  void AwaitPods(int64_t kept) {
    Objects pods;
    const auto read = [&] {
      pods = ListPods();
      for (const Value& pod : pods) {
        if (kind_ == "StatefulSet" && IsActive(pod) && !IsReady(pod)) stage_.Report(pod, "ready");
      }
      return Value(Flaw(pods, kept));
    };
    // A controller that creates a surplus pod because of a fault or an old cache may then delete an old one.
    if (t_.UnderFaults() || IsRemote(t_)) kept = 0;
    t_.Becomes(kPopulation, "the flaw in the pods of the " + kind_, read, "none");
    pods_ = pods;
    t_.Saw("populated");
  }

  void Act(const std::string& what, int64_t number) {
    const Value pod = Choose(pods_, number, IsActive);
    const Value change = Obj({{"template", TemplateChange(number, "word" + std::to_string(++changes_))}});
    int64_t kept = replicas_;
    if (what == "scale") {
      Scale(1 + (replicas_ + number % 2) % 3, number < 2);
      kept = std::min(kept, replicas_);
    } else if (what == "template" && kind_ != "Job") {
      Edit(change);
      if (Rolls()) kept = 0;
    } else if (what == "replace" || what == "template") {
      Delete(OrphansByDefault() && number % 2 == 0 ? client::Propagation::kDefault : client::Propagation::kOrphan);
      const auto is_orphan = [&](const Value& each) {
        return IsActive(each) && (kind_ == "Deployment" || ControllerOf(each).is_null());
      };
      t_.Becomes(
          kCascade, "the number of orphaned pods", [&] { return Value(Count(ListPods(), is_orphan)); }, replicas_);
      if (!Rolls()) workload_ = api::ApplyMergePatch(workload_, Obj({{"spec", change}}));
      stored_ = t_.MustCreate(resource_, workload_);
    } else if (kind_ == "StatefulSet") {
      stage_.Delete(pod);
      --kept;
    } else if (what == "isolate") {
      stage_.Edit(client::kPods, pod, Value().With({"metadata", "labels", "app"}, "aa"));
      const auto read = [&] { return ControllerOf(t_.MustGet(client::kPods, NameOf(pod))); };
      t_.Becomes(kPopulation, "the controller of a pod that no longer matches", read, nullptr);
      t_.MustDelete(client::kPods, NameOf(pod));
      --kept;
    } else {
      const Value metadata = Obj({{"name", t_.Name("a-copy" + std::to_string(changes_))},
                                  {"labels", pod["metadata"]["labels"]},
                                  {"annotations", pod["metadata"]["annotations"]}});
      pods_.push_back(t_.MustCreate(client::kPods, workload_["spec"]["template"].With("metadata", metadata)));
    }
    AwaitPods(kept);
  }

  void Scale(int64_t replicas, bool patches) {
    const int64_t before = std::exchange(replicas_, replicas);
    if (kind_ == "Job") return Edit(Obj({{"parallelism", replicas}}));
    workload_ = workload_.With({"spec", "replicas"}, replicas);
    const Value scale = t_.Must(t_.Get(resource_, NameOf(stored_), "scale"), "read the scale");
    t_.Equal(kScale, "the replicas and the selector of the scale",
             Arr({scale["spec"]["replicas"], scale["status"]["selector"]}), Arr({before, Selector()}));
    const Value patch = Value().With({"spec", "replicas"}, replicas);
    const Value whole = api::ApplyMergePatch(scale, patch).Without({"metadata", "resourceVersion"});
    const Value answer =
        t_.Must(patches ? t_.Patch(resource_, NameOf(stored_), client::PatchType::kMerge, patch, "scale")
                        : t_.Update(resource_, whole, "scale"),
                "write the scale");
    t_.Equal(kScale, "spec.replicas of the written scale", answer["spec"]["replicas"], replicas);
    const auto read = [&] {
      return t_.Must(t_.Get(resource_, NameOf(stored_), "scale"), "read the scale")["status"]["replicas"];
    };
    t_.Becomes(kScale, "status.replicas of the scale", read, replicas);
  }

  void Delete(client::Propagation propagation) {
    t_.MustDelete(resource_, NameOf(stored_), {propagation});
    t_.EventuallyGone(resource_, NameOf(stored_));
  }

  void End(const std::string& how) {
    const client::Resource history = kind_ == "Deployment" ? client::kReplicaSets : client::kControllerRevisions;
    const std::string revision =
        kind_ == "Deployment" ? ControllerOf(pods_[0])["name"].str() : LabelOf(pods_[0], "controller-revision-hash");
    Delete(how == "Foreground"  ? client::Propagation::kForeground
           : OrphansByDefault() ? client::Propagation::kBackground
                                : client::Propagation::kDefault);
    t_.Becomes(
        kCascade, "the number of pods of the deleted " + kind_, [&] { return Value(ListPods().size()); }, 0);
    if (how != "collision" || !Rolls()) return;
    const auto read = [&] { return Value(t_.MustList(history, {Selector()}).size()); };
    t_.Becomes(kCascade, "the number of its revisions", read, 0);
    const Value squatter = kind_ == "Deployment"
                               ? Workload(t_, "ReplicaSet", "a", Obj({{"replicas", 0}}), Yaml("{app: b}"))
                               : Yaml("{revision: 1, data: {a: 1}}");
    t_.MustCreate(history, squatter.With({"metadata", "name"}, revision));
    stored_ = t_.MustCreate(resource_, workload_);
    AwaitPods(0);
    t_.InRange(kCollision, "status.collisionCount",
               t_.MustGet(resource_, NameOf(stored_))["status"]["collisionCount"].AsInt(), 1, INT32_MAX);
  }

  Trial& t_;
  Stage stage_{t_};
  const std::string kind_;
  const client::Resource resource_;
  int64_t replicas_;
  Value workload_;  // without defaults
  Value stored_;
  Objects pods_;  // before the last action
  Objects bystanders_;
  int changes_ = 0;
};

}  // namespace

BEHAVIOUR("properties/workloads/lifecycle") {
  // The name of the second namespace begins with that of the first.
  const std::string ns = t.ns();
  const std::string twin = NameOf(t.MustCreate(client::kNamespaces, Named(ns + "-" + t.random().NameSuffix(4))));
  t.Eventually("the second namespace has its default ServiceAccount", [&] {
    return t.GetAt({client::kServiceAccounts, twin, "default", ""}).ok();
  });
  CheckModel(t, {.generate = DrawLifecycle,
                 .check = [&](Trial& trial, const Value& input) { LifecycleTrial(trial, input).Run(input, twin); },
                 .outcomes = {"populated"},
                 .trials = Trials(t, 60, 3),
                 .at_once = 6});
}

}  // namespace kp::conformance::workloads
