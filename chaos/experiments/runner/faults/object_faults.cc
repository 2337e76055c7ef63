#include "chaos/experiments/runner/faults/object_faults.h"

#include <algorithm>
#include <set>
#include <utility>

#include "chaos/experiments/runner/cluster/workload_status.h"
#include "chaos/experiments/runner/faults/experiment_journal.h"
#include "chaos/experiments/runner/faults/fault_factory.h"
#include "chaos/experiments/runner/faults/object_edits.h"
#include "chaos/experiments/runner/faults/shortfall.h"
#include "fixtures/backends/drain.h"
#include "fixtures/backends/node_pods.h"
#include "fixtures/install/applier.h"
#include "reference/api/selectors/selector.h"
#include "reference/base/strings.h"
#include "reference/client/object_key.h"
#include "reference/client/paging.h"
#include "reference/client/resources.h"

namespace kp::chaos {

using api::ApiResult;
using api::Value;

namespace {

// Until an undo is tried again.
constexpr Duration kRetry = 1s;
constexpr char kBlocked[] = "a PodDisruptionBudget blocked the eviction of";

Status StatusOf(const api::ApiStatus& status) { return {Code::kUnavailable, status.message()}; }

bool ToleratesOurTaint(const Value& pod) {
  return std::ranges::any_of(pod["spec"]["tolerations"].items(), [](const Value& toleration) {
    const bool has_key = toleration["key"].empty() || toleration["key"].AsString() == kTaintKey;
    const bool has_effect = toleration["effect"].empty() || toleration["effect"].AsString() == "NoExecute";
    return has_key && has_effect && toleration["value"].empty() && !toleration.Has("tolerationSeconds");
  });
}

bool IsOver(const Value& pod) {
  const std::string_view phase = pod["status"]["phase"].AsString();
  return !pod["metadata"]["deletionTimestamp"].is_null() || phase == "Succeeded" || phase == "Failed";
}

bool IsHosted(const Value& pod, const Value& hosting) {
  if (hosting.is_null()) return true;
  const auto selector = api::Selector::Parse(hosting["selector"].AsString());
  return pod["metadata"]["namespace"] == hosting["namespace"] && selector.ok() &&
         selector->Matches(pod["metadata"]["labels"]);
}

}  // namespace

bool EmptiesNodes(const ObjectFault& fault) {
  return fault.kind == FaultKind::kDrain || (fault.kind == FaultKind::kTaint && fault.effect == "NoExecute");
}

PodFate FateOf(const Value& pod, const ObjectFault& fault, const Safety& safety) {
  if (IsOver(pod) || (fault.kind == FaultKind::kTaint ? ToleratesOurTaint(pod) : fixtures::StaysOnNode(pod)))
    return PodFate::kStays;
  if (safety.Protects(pod)) return PodFate::kProtected;
  const bool is_replaced = std::ranges::any_of(pod["metadata"]["ownerReferences"].items(),
                                               [](const Value& owner) { return owner["controller"].AsBool(); });
  return is_replaced || fault.force || fault.own_pods.contains(client::KeyOf(pod)) ? PodFate::kEvicted
                                                                                   : PodFate::kWithoutOwner;
}

Result<std::vector<Value>> CandidatesOf(const ObjectFault& fault, const Safety& safety, const Value& objects) {
  const auto selector = api::Selector::Parse(fault.selector);
  if (!selector.ok()) return selector.status();
  std::vector<Value> able;
  for (const Value& object : objects.items()) {
    const bool is_out = (fault.on_nodes() ? object["spec"]["unschedulable"].AsBool() : IsOver(object)) ||
                        !selector->Matches(object["metadata"]["labels"]) || !IsNamedIn(fault.names, object);
    if (!is_out && !safety.Protects(object)) able.push_back(object);
  }
  if (!able.empty()) return able;
  return Status(Code::kNotFound, "there are no " + (fault.on_nodes() ? "nodes" : "pods in " + fault.ns) +
                                     (fault.selector.empty() ? "" : " with " + fault.selector) +
                                     (fault.names.empty() ? "" : " named " + Join(fault.names, " or ")));
}

// Kept by the calls that are under way.
class ActiveObjectFault::Work : public std::enable_shared_from_this<Work> {
 public:
  Work(const ExperimentGround& ground, ObjectFault fault, const Random& random)
      : cluster_(ground.cluster),
        radius_(ground.radius),
        fault_(std::move(fault)),
        random_(random),
        run_(ground.run),
        retry_(ground.cluster.env()),
        drain_(cluster_, {.evicts = [this](const Value& pod) { return TakeForEviction(pod); },
                          .on_answer = std::bind_front(&Work::OnEvicted, this)}) {
    if (!fault_.of_one()) return;
    // Nothing may pump once the fault begins.
    fixtures::Applier applier(cluster_);
    for (const Value& object : fault_.recreated.empty() ? std::vector{fault_.object} : fault_.recreated) {
      refs_.push_back(applier.RefTo(object));
    }
  }

  void Begin(Completion<Result<std::string>> done) {
    const bool on_nodes = fault_.on_nodes();
    const client::ObjectRef all =
        on_nodes ? client::ObjectRef{client::kNodes, "", "", ""} : client::ObjectRef{client::kPods, fault_.ns, "", ""};
    const auto begun = [self = shared_from_this(), done = std::move(done)](const Result<Names>& hit) {
      if (hit.ok()) return done(std::string(self->fault_.info().name) + " " + Join(*hit, ", "));
      if (self->ended_) return done(hit.status());
      // What was done without an answer is undone first.
      self->End([done, hit] { done(hit.status()); });
    };
    if (!refs_.empty()) return ChooseNamed(begun);
    cluster_.client().List(all, {}, [self = shared_from_this(), begun](const ApiResult<Value>& list) {
      if (!list.ok()) return begun(StatusOf(list.error()));
      self->Choose((*list)["items"], begun);
    });
  }

  // Until it has worked: whatever else is broken, nodes are not left cordoned.
  void End(const std::function<void()>& done) {
    ended_ = true;
    drain_.Stop();
    if (!undos_.empty()) {
      return undos_.back()([self = shared_from_this(), done](const Status& undone) {
        if (!undone.ok()) return self->retry_.Start(kRetry, [self = self.get(), done] { self->End(done); });
        self->undos_.pop_back();
        self->End(done);
      });
    }
    if (cordoned_.empty()) {
      if (!abandoned_) radius_.GiveBackNodes(std::exchange(nodes_, {}));
      return done();
    }
    const std::string node = cordoned_.back();
    Mark(node, false, [self = shared_from_this(), done](const ApiResult<Value>& result) {
      const bool is_gone = !result.ok() && result.error().code() == 404;
      if (result.ok() || is_gone) {
        self->cordoned_.pop_back();
        return self->End(done);
      }
      self->retry_.Start(kRetry, [self = self.get(), done] { self->End(done); });
    });
  }

  FaultEffect Effect() const {
    std::map<std::string, Names> pods;
    for (const auto& [pod, fate] : fates_) pods[fate].push_back(pod);
    Names parts;
    for (const auto& [fate, names] : pods) parts.push_back(fate + " " + Join(names, ", "));
    Names limits;
    if (const auto spared = refused_ + std::ssize(pods[kBlocked]); spared > 0)
      limits.push_back("spared " + std::to_string(spared) + " of its pods, whose eviction was refused");
    if (!shortfall_.empty()) limits.push_back(shortfall_);
    return {.felt = fault_.kind != FaultKind::kDrain || has_evicted_,
            .description = Join(parts, "; "),
            .limit = Join(limits, ", and ")};
  }

  FaultProgress Progress() const {
    using enum FaultProgress::Pending;
    return {.problem = problem_,
            .steps = std::max<size_t>(drained_.size(), 1),
            .pending = victims_serve_ ? kConsequences : kNothing};
  }

  // No call that is still under way goes on.
  void Abandon() {
    ended_ = abandoned_ = true;
    retry_.Stop();
    drain_.Stop();
  }

 private:
  using Names = std::vector<std::string>;

  void ChooseNamed(const Completion<Result<Names>>& done) {
    for (const auto& ref : refs_) {
      if (!ref.ok()) return done(ref.status());
    }
    cluster_.client().Get(*refs_.front(), [self = shared_from_this(), done](const ApiResult<Value>& object) {
      if (self->abandoned_) return;
      if (!object.ok()) return done(StatusOf(object.error()));
      if (!self->radius_.safety().Protects(*object)) return self->HitAll({*object}, done);
      done(Status(Code::kFailedPrecondition, (*object)["metadata"]["name"].str() + " is protected"));
    });
  }

  void Edit(const client::ObjectRef& ref, const Completion<Status>& done) {
    client::KubeClient& client = cluster_.client();
    const std::string owner = run_ + "/" + random_.NameSuffix(8);
    undos_.emplace_back(
        [&client, ref, owner](Completion<Status> undone) { UndoEdit(client, ref, owner, std::move(undone)); });
    // This runs before the undo.
    undos_.emplace_back([this, ref, owner](const Completion<Status>& checked) {
      cluster_.client().Get(ref, [self = shared_from_this(), ref, owner, checked](const ApiResult<Value>& object) {
        const bool is_lost = object.ok() ? !IsEditedBy(*object, owner) : object.error().code() == 404;
        if (is_lost && self->problem_.empty()) self->problem_ = ref.name + " was deleted or replaced before the end";
        checked(Status::Ok());
      });
    });
    EditObject(client, ref, fault_, owner, done);
  }

  // One that is still being deleted has to be gone first.
  void DeleteNamed(Completion<Status> done) {
    client::KubeClient& client = cluster_.client();
    for (size_t left = refs_.size(); left > 0; --left) {
      undos_.emplace_back(
          [&client, ref = *refs_[left - 1], object = fault_.recreated[left - 1]](const Completion<Status>& undone) {
            client.Patch(ref, client::PatchType::kApply, object, {.field_manager = "kubeproof-chaos", .force = true},
                         [undone](const ApiResult<Value>& made) {
                           const bool is_back = made.ok() && (*made)["metadata"]["deletionTimestamp"].is_null();
                           undone(is_back ? Status::Ok() : Status(Code::kUnavailable, "not yet"));
                         });
          });
    }
    client.Delete(*refs_.front(), {}, [done = std::move(done)](const ApiResult<Value>& result) {
      done(result.ok() ? Status::Ok() : StatusOf(result.error()));
    });
  }

  void Choose(const Value& objects, const Completion<Result<Names>>& done) {
    if (abandoned_) return;
    auto candidates = CandidatesOf(fault_, radius_.safety(), objects);
    if (!candidates.ok()) return done(candidates.status());
    std::vector<Value> able = *std::move(candidates);
    random_.Shuffle(able);
    able.resize(fault_.share.Of(able.size()));
    shortfall_ = DescribeShortfall(fault_.share, able.size());
    if (Status allowed = Take(able, objects.size()); !allowed.ok()) return done(allowed);
    if (!EmptiesNodes(fault_)) return HitAll(able, done);
    client::CountObjects(cluster_.client(), {client::kPods, "", "", ""},
                         [self = shared_from_this(), able, done](const ApiResult<int64_t>& count) {
                           if (self->abandoned_) return;
                           if (!count.ok()) return done(StatusOf(count.error()));
                           self->all_pods_ = static_cast<size_t>(*count);
                           self->TakePodsAndHit(able, done);
                         });
  }

  void TakePodsAndHit(const std::vector<Value>& nodes, const Completion<Result<Names>>& done) {
    if (ended_) return done(Status(Code::kAborted, "the experiment has ended"));
    fixtures::ListPodsOnNodes(cluster_.client(), nodes_,
                              [self = shared_from_this(), nodes, done](const ApiResult<Value>& pods) {
                                if (self->abandoned_) return;
                                if (!pods.ok()) return done(StatusOf(pods.error()));
                                const Status allowed = self->fault_.kind == FaultKind::kTaint
                                                           ? self->TakeTainted(*pods)
                                                           : self->TakeDrained(self->PodsOn(self->nodes_, *pods));
                                allowed.ok() ? self->HitAll(nodes, done) : done(allowed);
                              });
  }

  void HitAll(const std::vector<Value>& able, const Completion<Result<Names>>& done) {
    if (ended_) return done(Status(Code::kAborted, "the experiment has ended"));
    const auto hit = std::make_shared<Names>();
    const auto left = std::make_shared<size_t>(able.size());
    const auto last = std::make_shared<Status>();
    for (const Value& object : able) {
      const std::string name = object["metadata"]["name"].str();
      Hit(object, [self = shared_from_this(), hit, left, last, name, done](const Status& status) {
        // A disruption budget may refuse an eviction.
        if (!status.ok() && self->fault_.kind != FaultKind::kEvictPods) self->problem_ = name + ": " + status.message();
        if (!status.ok() && self->fault_.kind == FaultKind::kEvictPods) ++self->refused_;
        status.ok() ? hit->push_back(name) : void(*last = status);
        if (--*left > 0) return;
        std::ranges::sort(*hit);
        if (!self->fault_.info().Has(fixtures::kLasts)) self->AwaitTermination(*hit);
        done(hit->empty() ? Result<Names>(*last) : Result<Names>(*hit));
      });
    }
  }

  // A deleted pod can stay ready during its preStop hook and its grace period. It is only lost afterwards.
  void AwaitTermination(const Names& victims) {
    victims_serve_ = true;
    cluster_.client().List(
        {client::kPods, fault_.ns, "", ""}, {.label_selector = fault_.selector},
        [self = shared_from_this(), victims](const ApiResult<Value>& pods) {
          const auto serves = [&](const Value& pod) {
            return IsNamedIn(victims, pod) && IsOver(pod) && HasReadyCondition(pod);
          };
          self->victims_serve_ = !self->ended_ && (!pods.ok() || std::ranges::any_of((*pods)["items"].items(), serves));
          if (self->victims_serve_)
            self->retry_.Start(200ms, [self = self.get(), victims] { self->AwaitTermination(victims); });
        });
  }

  // As far as the limits of the experiment allow it.
  Status Take(const std::vector<Value>& chosen, size_t all) {
    if (!fault_.on_nodes()) return radius_.TakePods(chosen.size(), all);
    Names names;
    for (const Value& node : chosen) names.push_back(node["metadata"]["name"].str());
    const Status taken = radius_.TakeNodes(names, all);
    if (taken.ok()) nodes_ = names;
    return taken;
  }

  // Those that a drain of these nodes evicts.
  std::vector<Value> PodsOn(const Names& nodes, const Value& pods) {
    std::vector<Value> found;
    for (const Value& pod : pods.items()) {
      const bool is_there = std::ranges::find(nodes, pod["spec"]["nodeName"].str()) != nodes.end();
      const PodFate fate = is_there ? FateOf(pod, fault_, radius_.safety()) : PodFate::kStays;
      if (fate == PodFate::kEvicted) found.push_back(pod);
      if (fate == PodFate::kWithoutOwner) fates_[client::KeyOf(pod)] = "skipped pods without an owner:";
    }
    return found;
  }

  // The same for pods that are evicted from nodes. Each counts once, however often it is tried.
  Status TakeDrained(const std::vector<Value>& pods) {
    std::set<std::string> added;
    for (const Value& pod : pods) {
      const std::string uid = pod["metadata"]["uid"].str();
      if (!drained_.contains(uid)) added.insert(uid);
    }
    if (added.empty()) return Status::Ok();
    const Status taken = radius_.TakePods(added.size(), all_pods_);
    if (taken.ok()) drained_.merge(added);
    return taken;
  }

  // Unlike a drain, a taint cannot spare a pod.
  Status TakeTainted(const Value& pods) {
    std::vector<Value> evicted;
    for (const Value& pod : pods.items()) {
      const std::string node = pod["spec"]["nodeName"].str();
      const PodFate fate = FateOf(pod, fault_, radius_.safety());
      if (std::ranges::find(nodes_, node) == nodes_.end() || fate == PodFate::kStays) continue;
      if (fate == PodFate::kWithoutOwner) {
        return {Code::kFailedPrecondition, "it would permanently delete " + client::KeyOf(pod) +
                                               ", which has no owner; `force: true` allows that"};
      }
      if (fate == PodFate::kProtected) {
        return {Code::kFailedPrecondition, "it would evict the protected pod " + client::KeyOf(pod) + " from " + node};
      }
      evicted.push_back(pod);
      fates_[client::KeyOf(pod)] = "marked for eviction";
    }
    return TakeDrained(evicted);
  }

  void Hit(const Value& object, Completion<Status> done) {
    const std::string name = object["metadata"]["name"].str();
    switch (fault_.kind) {
      case FaultKind::kDeletePods:
        return cluster_.client().Delete(
            client::RefTo(client::kPods, object),
            {.grace_period_seconds = fault_.grace_period_seconds, .precondition_uid = object["metadata"]["uid"].str()},
            [done = std::move(done)](const ApiResult<Value>& result) {
              done(result.ok() ? Status::Ok() : StatusOf(result.error()));
            });
      case FaultKind::kEvictPods:
        return fixtures::Evict(cluster_.client(), object, [done = std::move(done)](const ApiResult<Value>& result) {
          done(result.ok() ? Status::Ok() : StatusOf(result.error()));
        });
      case FaultKind::kTaint: return Edit(client::RefTo(client::kNodes, object), done);
      case FaultKind::kFailPods: return Edit(client::RefTo(client::kPods, object), done);
      case FaultKind::kChangeObject: return Edit(*refs_.front(), done);
      case FaultKind::kDeleteObject: return DeleteNamed(std::move(done));
      default: break;  // cordon and drain
    }
    Mark(name, true, [self = shared_from_this(), name, done = std::move(done)](const ApiResult<Value>& result) {
      // Without an answer it may have been done.
      if (result.ok() || client::IsUnreachable(result.error())) self->cordoned_.push_back(name);
      if (result.ok() && self->fault_.kind == FaultKind::kDrain) self->drain_.Start(self->cordoned_);
      done(result.ok() ? Status::Ok() : StatusOf(result.error()));
    });
  }

  void Mark(const std::string& node, bool cordoned, client::ObjectDone done) {
    const Value owner = cordoned ? Value(run_) : Value();
    const Value patch = api::Obj({{"metadata", api::Obj({{"annotations", api::Obj({{kCordonedBy, owner}})}})},
                                  {"spec", api::Obj({{"unschedulable", cordoned ? Value(true) : Value()}})}});
    cluster_.client().Patch({client::kNodes, "", node, ""}, client::PatchType::kMerge, patch, {}, std::move(done));
  }

  // A pod that has come since the beginning may be one too many.
  bool TakeForEviction(const Value& pod) {
    const std::vector<Value> evicted = PodsOn(cordoned_, api::Arr({pod}));
    return !evicted.empty() && TakeDrained(evicted).ok();
  }

  void OnEvicted(const Value& pod, const ApiResult<Value>& result) {
    if (!result.ok() && result.error().code() != 429) return;
    fates_[client::KeyOf(pod)] = result.ok() ? "evicted" : kBlocked;
    if (result.ok() && IsHosted(pod, fault_.hosting)) has_evicted_ = true;
  }

  fixtures::Cluster& cluster_;
  BlastRadius& radius_;
  const ObjectFault fault_;
  Random random_;
  const std::string run_;
  runtime::Timer retry_;
  fixtures::Drain drain_;
  std::string shortfall_;
  std::vector<Result<client::ObjectRef>> refs_;  // of the one that it names, and of what is created again with it
  std::vector<std::function<void(Completion<Status>)>> undos_;  // the last one first
  Names cordoned_;
  Names nodes_;                    // that count as broken
  std::set<std::string> drained_;  // the same for pods: their UIDs
  size_t all_pods_ = 0;            // of the cluster, when the fault began
  bool ended_ = false;
  bool abandoned_ = false;  // `radius_` may be gone
  bool has_evicted_ = false;
  int64_t refused_ = 0;  // evictions of evict-pods
  bool victims_serve_ = false;
  std::map<std::string, std::string> fates_;  // by pod
  std::string problem_;
};

ActiveObjectFault::ActiveObjectFault(const ExperimentGround& ground, ObjectFault fault, const Random& random)
    : work_(std::make_shared<Work>(ground, std::move(fault), random)) {}

ActiveObjectFault::~ActiveObjectFault() { work_->Abandon(); }

void ActiveObjectFault::Begin(Duration, Completion<Result<std::string>> done) { work_->Begin(std::move(done)); }
void ActiveObjectFault::End(std::function<void()> done) { work_->End(done); }
FaultEffect ActiveObjectFault::Effect() const { return work_->Effect(); }
FaultProgress ActiveObjectFault::Progress() const { return work_->Progress(); }

}  // namespace kp::chaos
