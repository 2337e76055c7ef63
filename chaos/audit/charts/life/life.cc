#include "chaos/audit/charts/life/life.h"

#include <algorithm>

#include "chaos/audit/charts/checks/changes.h"
#include "chaos/audit/charts/checks/diagnosis.h"
#include "chaos/audit/charts/checks/effects.h"
#include "chaos/audit/charts/checks/leftovers.h"
#include "chaos/audit/charts/checks/outages.h"
#include "chaos/audit/charts/checks/policies.h"
#include "chaos/audit/charts/checks/references.h"
#include "chaos/audit/charts/checks/selectors.h"
#include "chaos/audit/charts/inputs/paths.h"
#include "chaos/audit/charts/life/disruptions.h"
#include "chaos/audit/charts/life/settling.h"
#include "fixtures/counted.h"
#include "reference/client/resources.h"

namespace kp::chaos::charts {
namespace {

using api::Obj;
using api::Value;
using State = StepReport::State;
using Workloads = std::vector<const Entry*>;

class Life {
 public:
  Life(const Neighbours& neighbours, const LifeOptions& options) : neighbours_(neighbours), options_(options) {}

  LifeReport Live(const Release& release, void (Life::*story)(const Release&)) {
    report_.error = Begin(release);
    if (report_.error.ok()) (this->*story)(release);
    if (cluster_ == nullptr) return report_;
    if (report_.error.ok()) report_.error = cluster_->trouble();
    report_.assumptions = cluster_->assumptions();
    return report_;
  }

  void FromInstall(const Release& release) {
    step_ = Step::kInstall;
    const Applied install = installer_->Install(release.current);
    report_.is_unrendered = install.error.code() == Code::kInvalidArgument;
    if (!install.error.ok() && install.wants_values && !release.is_named && !release.is_declared())
      return void(report_.why_not_audited = "it needs values: " + install.error.message());
    for (const Entry& entry : manifest().entries) report_.namespaces.insert(entry.ns);
    if (!Took(install)) return;
    const auto is_installed = [](const Entry& entry) { return !entry.is_test(); };
    const auto objects = static_cast<size_t>(std::ranges::count_if(manifest().entries, is_installed));
    if (objects == 0 && !release.is_named) return void(report_.why_not_audited = "it has no object");
    if (objects == 0) return Undecided("these values render no object");
    for (const Entry& entry : manifest().entries) {
      if (!entry.is_test()) ++(surroundings_->IsAssumed(entry) ? report_.unvalidated : report_.validated);
    }
    Add(CheckNamespaces(*cluster_, manifest()));
    Ran(Counted(objects, "object") + " installed");
    installed_ = manifest().entries;
    BecomeReady();
    const Manifest first = manifest();
    if (Starts(Step::kReapply)) Reapply(release.current);
    if (Starts(Step::kRollback) && report_.steps.contains(Step::kReapply)) UndoReapply(first);
    if (Starts(Step::kRollout)) RestartAll();
    if (Starts(Step::kDrain)) DrainAll();
    if (Starts(Step::kNodeLoss)) LoseBusiestNode();
    if (Starts(Step::kUninstall)) Uninstall();
  }

  void FromUpgrade(const Release& release) {
    step_ = Step::kUpgrade;
    const Applied earlier = installer_->Install(*release.earlier);
    report_.is_unrendered = earlier.error.code() == Code::kInvalidArgument;
    report_.lacks_earlier = earlier.has_failed;
    if (!earlier.error.ok())
      return void(report_.error = {earlier.error.code(), "--upgrade-from: " + earlier.error.message()});
    if (earlier.has_failed) {
      const auto failure = std::ranges::find_if(earlier.findings, &Finding::fails);
      return Undecided("the earlier version cannot be installed: " + (failure == earlier.findings.end()
                                                                          ? earlier.unexplained
                                                                          : failure->object + ": " + failure->message));
    }
    std::set<Owner> broken_before;
    for (const Entry* stuck : Settle(*cluster_, *surroundings_, Sound())) broken_before.insert(Owner::Of(*stuck));
    const Manifest old = manifest();
    const Snapshot before = TakeSnapshot(*cluster_, old);
    const PodsBefore pods = NotePods(*cluster_, old);
    const bool has_ended = Change([&] { return installer_->Upgrade(release.current); }, "upgraded");
    AddChangedValues(old, manifest(), report_.findings);
    const std::vector<std::string> effects = EffectsOf(*cluster_, old, manifest(), pods, report_.findings);
    report_.effects.insert(report_.effects.begin(), effects.begin(), effects.end());
    if (!has_ended) return;
    if (broken_.empty()) Add(CheckVolumes(*cluster_, old, manifest(), before));
    Add(CheckHandover(old, manifest()));
    Add(CheckSettings(*cluster_, manifest(), before));
    if (!Starts(Step::kRollback)) return;
    broken_ = broken_before;
    Change([&] { return installer_->RollBack(); }, "rolled back");
  }

 private:
  Status Begin(const Release& release) {
    auto cluster = ReleaseCluster::Start(options_.control_plane, neighbours_);
    if (!cluster.ok()) return cluster.status();
    cluster_ = std::move(*cluster);
    report_.server = cluster_->cluster().ServerIdentity();
    surroundings_ = std::make_unique<Surroundings>(*cluster_, options_.nodes);
    if (Status started = surroundings_->nodes().Start(); !started.ok()) return started;
    if (Status applied = ApplyPlatform(); !applied.ok()) return applied;
    if (release.current.form != Version::Form::kChart) {
      installer_ = MakeSync(*cluster_, *surroundings_, release.deployment);
      return Status::Ok();
    }
    auto helm = MakeHelm(*cluster_, *surroundings_, release.deployment, NewDirectoryIn(options_.scratch));
    if (helm.ok()) installer_ = std::move(*helm);
    return helm.status();
  }

  Status ApplyPlatform() {
    // The API server reads new admission policies once a second.
    constexpr Duration kToTakeEffect = 3s;
    const Manifest& platform = options_.platform.manifest;
    if (platform.entries.empty()) return Status::Ok();
    const Applied applied = MakeSync(*cluster_, *surroundings_, {})->Install(options_.platform);
    if (applied.has_failed) {
      const auto failure = std::ranges::find_if(applied.findings, &Finding::fails);
      return {Code::kInvalidArgument,
              "--with: " + (failure == applied.findings.end()
                                ? applied.unexplained
                                : failure->location.file + ": " + failure->object + ": " + failure->message)};
    }
    Settle(*cluster_, *surroundings_, platform.WithPods());
    AwaitProgress(*cluster_, *surroundings_, [&] {
      return std::ranges::all_of(platform.OfKind("ResourceQuota"),
                                 [&](const Entry* quota) { return cluster_->Live(*quota)["status"].Has("hard"); });
    });
    cluster_->Wait(kToTakeEffect);
    of_platform_ = cluster_->unresolved().size();
    return Status::Ok();
  }

  const Manifest& manifest() const { return installer_->manifest(); }

  // The workloads that have not been found to be stuck.
  Workloads Sound() const {
    Workloads workloads = manifest().WithPods();
    std::erase_if(workloads, [this](const Entry* each) { return broken_.contains(Owner::Of(*each)); });
    return workloads;
  }

  bool Starts(Step step) {
    step_ = step;
    return options_.steps.contains(step) && report_.error.ok() && cluster_->trouble().ok();
  }

  void Add(const Findings& findings) {
    for (Finding finding : findings) {
      finding.check = NameOf(step_);
      report_.Add(finding);
    }
  }

  // The first statement about a step stands, so that a doubt is not overwritten.
  void Ran(const std::string& what) { report_.steps.emplace(step_, StepReport{State::kRan, what}); }
  void Undecided(const std::string& why) { report_.steps[step_] = {State::kUndecided, why}; }
  void NotApplicable(const std::string& why) {
    if (!broken_.empty()) return Undecided("the workloads are not ready");
    report_.steps.emplace(step_, StepReport{State::kNotApplicable, why});
  }

  bool Took(const Applied& applied) {
    report_.error = applied.error;
    has_failed_ |= applied.has_failed;
    Add(applied.differences);
    // Later steps would repeat the warnings of the install.
    if (applied.has_failed || step_ == Step::kInstall) Add(applied.findings);
    if (applied.has_failed) {
      const bool is_explained = std::ranges::any_of(applied.findings, &Finding::fails);
      is_explained ? Ran("it did not end")
                   : Undecided("it failed for a reason that may not be the release's: " + applied.unexplained);
    }
    return applied.error.ok() && !applied.has_failed;
  }

  // Returns the workloads that have become stuck.
  Workloads Await() {
    const Workloads stuck = Settle(*cluster_, *surroundings_, Sound());
    for (const Entry* workload : stuck) {
      const Findings causes = Diagnose(*cluster_, manifest(), *workload);
      if (causes.empty())
        Undecided(workload->ToString() + " does not become ready, for a reason that the audit cannot tell");
      Add(causes);
      broken_.insert(Owner::Of(*workload));
    }
    return stuck;
  }

  size_t CountPods(const Workloads& workloads) const {
    size_t count = 0;
    for (const Entry* workload : workloads) count += PodsOf(*cluster_, Owner::Of(*workload)).size();
    return count;
  }

  void BecomeReady() {
    step_ = Step::kReady;
    for (const Entry* cron : manifest().OfKind("CronJob")) {
      const Value live = cluster_->Live(*cron);
      if (live.is_null() || live["spec"]["suspend"].AsBool()) continue;
      const Value owner = Obj({{"apiVersion", "batch/v1"},
                               {"kind", "CronJob"},
                               {"name", cron->name()},
                               {"uid", live["metadata"]["uid"]},
                               {"controller", true}});
      const Value metadata = Obj({{"name", cron->name() + "-manual"}, {"ownerReferences", api::Arr({owner})}});
      (void)cluster_->Create({client::kJobs, cron->ns, "", ""},
                             Obj({{"metadata", metadata}, {"spec", live["spec"]["jobTemplate"]["spec"]}}));
    }
    Await();
    never_ready_ = broken_;
    Add(CheckSelectors(*cluster_, manifest()));
    Add(CheckReferences(*cluster_, manifest()));
    Add(CheckPolicies(manifest(), neighbours_));
    report_.unresolved.assign(cluster_->unresolved().begin() + static_cast<ptrdiff_t>(of_platform_),
                              cluster_->unresolved().end());
    const auto has_run = [this](const Entry* each) {
      const bool is_live = !each->hook().empty() || !cluster_->Live(*each).is_null() || each->name().empty();
      return each->is_task() ? is_live && !each->object["spec"]["suspend"].AsBool() : CountPods({each}) > 0;
    };
    report_.workloads = static_cast<size_t>(std::ranges::count_if(Sound(), has_run));
    Ran(Counted(CountPods(Sound()), "pod") + " ready; selectors and references checked");
  }

  void Reapply(const Version& version) {
    const std::set<Owner> scaled = ScaleUp(*cluster_, manifest());
    if (!scaled.empty()) Await();
    const Snapshot before = TakeSnapshot(*cluster_, manifest());
    const Manifest earlier = manifest();
    ExpireJobs();
    const Applied applied = installer_->Reapply(version);
    if (applied.wants_values) {
      report_.steps[step_] = {State::kNotApplicable,
                              "the chart wants more values for an upgrade: " + applied.unexplained};
      return;
    }
    const bool has_ended = Took(applied);
    cluster_->Sync();
    Findings changes = CheckUnchanged(*cluster_, manifest(), before);
    if (has_ended) CheckDeletions(earlier);
    if (has_ended) Add(CheckKept(*cluster_, earlier, manifest()));
    Add(CheckReplicas(*cluster_, manifest(), before, scaled));
    installed_.insert(installed_.end(), manifest().entries.begin(), manifest().entries.end());
    if (has_ended) Await();
    const auto restarts = [](const Finding& finding) { return finding.rule == "restarts-pods" && finding.fails(); };
    if (has_ended && std::ranges::any_of(changes, restarts)) ExcuseSingleRestarts(version, changes);
    Add(changes);
    Ran("applied again; pods, Secrets and replicas compared");
  }

  // The checksum of a generated password often differs between the install and all later revisions.
  void ExcuseSingleRestarts(const Version& version, Findings& changes) {
    const Snapshot before = TakeSnapshot(*cluster_, manifest());
    ExpireJobs();
    if (!Took(installer_->Reapply(version))) return;
    cluster_->Sync();
    const Findings again = CheckUnchanged(*cluster_, manifest(), before);
    for (Finding& change : changes) {
      const auto is_same = [&](const Finding& each) {
        return each.rule == change.rule && each.object == change.object;
      };
      if (change.rule != "restarts-pods") continue;
      if (const auto lasting = std::ranges::find_if(again, is_same); lasting != again.end()) {
        change = *lasting;
        continue;
      }
      change.severity = Severity::kRisk;
      change.message = "the first upgrade without changes replaces its pods; later ones do not";
    }
    installed_.insert(installed_.end(), manifest().entries.begin(), manifest().entries.end());
    Await();
  }

  // There is something to roll back only if the same values have rendered other objects, or if a hook waits for it.
  void UndoReapply(const Manifest& first) {
    const auto is_new = [&](const Entry& entry) {
      const Entry* old = first.Find(entry.kind(), entry.ns, entry.name());
      return entry.hook().empty() ? old == nullptr || old->object != entry.object
                                  : entry.hook().find("rollback") != std::string::npos;
    };
    if (has_failed_ ||
        (manifest().entries.size() == first.entries.size() && std::ranges::none_of(manifest().entries, is_new)))
      return;
    if (!Took(installer_->RollBack())) return;
    broken_ = never_ready_;
    Await();
    Ran("rolled back to the first revision");
  }

  // Releases are further apart than the audit's steps.
  void ExpireJobs() {
    for (const Entry* job : manifest().OfKind("Job")) {
      const Value live = cluster_->Live(*job);
      if (ExpiresSoon(live) && Holds(live, "Complete"))
        (void)cluster_->Delete(client::RefTo(client::kJobs, live), {.propagation = client::Propagation::kBackground});
    }
  }

  void CheckDeletions(const Manifest& earlier) {
    for (const Finding& finding : CheckNeeds(*cluster_, earlier, manifest())) {
      for (const Entry* workload : Sound()) {
        if (workload->ToString() != finding.object) continue;
        Add({finding});
        broken_.insert(Owner::Of(*workload));
      }
    }
    // A controller may take over what the release has deleted.
    surroundings_->Prepare(manifest());
  }

  bool Change(const std::function<Applied()>& change, const std::string& done) {
    const OutageWatch outages(*cluster_, manifest());
    const Manifest earlier = manifest();
    ExpireJobs();
    if (!Took(change())) return false;
    cluster_->Sync();
    CheckDeletions(earlier);
    Await();
    Add(outages.Explain(manifest(), step_));
    if (step_ == Step::kUpgrade) report_.effects = outages.Effects();
    Ran(done + "; " + Counted(CountPods(Sound()), "pod") + " ready");
    return true;
  }

  void RestartTogether(const Workloads& workloads) {
    const OutageWatch outages(*cluster_, manifest());
    for (const Entry* workload : workloads) Restart(*cluster_, *workload, "audit");
    const Workloads stuck = Await();
    Add(outages.Explain(manifest(), step_));
    if (stuck.empty()) return;
    // The later steps still concern a workload whose old pods are fine.
    for (const Entry* workload : stuck) Restart(*cluster_, *workload, nullptr);
    for (const Entry* workload : stuck) broken_.erase(Owner::Of(*workload));
    for (const Entry* workload : Settle(*cluster_, *surroundings_, stuck)) broken_.insert(Owner::Of(*workload));
  }

  // The scheduler may or may not choose the node that has the volume, so the audit steers it to another one.
  void RestartAll() {
    Workloads workloads = Sound();
    std::erase_if(workloads, [this](const Entry* each) {
      const bool rolls = each->kind() == "Deployment" || each->kind() == "StatefulSet" || each->kind() == "DaemonSet";
      return !rolls || CountPods({each}) == 0;
    });
    if (workloads.empty()) return NotApplicable("no Deployment, StatefulSet or DaemonSet has pods");
    Workloads together;
    for (const Entry* workload : workloads) {
      const std::set<std::string> nodes = NodesWithExclusiveVolumes(*cluster_, *workload);
      if (nodes.empty()) together.push_back(workload);
      for (const std::string& node : nodes) Avoid(*cluster_, node);
      if (!nodes.empty()) RestartTogether({workload});
      for (const std::string& node : nodes) Reopen(*cluster_, node);
    }
    if (!together.empty()) RestartTogether(together);
    Ran(Counted(workloads.size(), "workload") + " restarted");
  }

  void DrainAll() {
    for (const Entry* pod : manifest().OfKind("Pod")) {
      if (CountPods({pod}) == 0) continue;
      Add({pod->Found("unmanaged-pod", "kubectl drain refuses to evict it, because nothing would replace it", "kind",
                      "Run it in a Deployment.")});
    }
    size_t nodes = 0;
    size_t evicted = 0;
    std::set<Owner> blocked;
    for (const std::string& node : surroundings_->nodes().names()) {
      Workloads workloads = Sound();
      std::erase_if(workloads, [&](const Entry* each) { return blocked.contains(Owner::Of(*each)); });
      if (MovablePods(*cluster_, workloads, node).empty()) continue;
      const OutageWatch outages(*cluster_, manifest());
      const Drained drained = Drain(*cluster_, *surroundings_, manifest(), workloads, node);
      Add(drained.findings);
      if (!drained.blocked.empty() && drained.findings.empty()) ExplainWaitingDrain(drained.blocked);
      Reopen(*cluster_, node);
      Await();
      Add(outages.Explain(manifest(), step_));
      blocked.insert(drained.blocked.begin(), drained.blocked.end());
      evicted += drained.evicted;
      ++nodes;
    }
    nodes == 0 ? NotApplicable("there is no pod that a drain would evict")
               : Ran(Counted(nodes, "node") + " drained, " + Counted(evicted, "eviction"));
  }

  // The budget waits for the replacement of a pod that has been evicted.
  void ExplainWaitingDrain(const std::set<Owner>& blocked) {
    for (const Owner& owner : blocked) {
      const Findings causes = Diagnose(*cluster_, manifest(), *manifest().Find(owner.kind, owner.ns, owner.name));
      if (causes.empty())
        Undecided("the pods of " + owner.ToString() + " were not evicted, for a reason that the audit cannot tell");
      Add(causes);
    }
  }

  void LoseBusiestNode() {
    std::map<std::string, size_t> pods;
    for (const Entry* workload : Sound()) {
      for (const Value& pod : PodsOf(*cluster_, Owner::Of(*workload)))
        pods[pod["spec"]["nodeName"].str()] += workload->is_task() ? 0 : 1;
    }
    pods.erase("");
    const auto busiest = std::ranges::max_element(pods, {}, [](const auto& each) { return each.second; });
    if (busiest == pods.end() || busiest->second == 0) return NotApplicable("there is no pod");
    const OutageWatch outages(*cluster_, manifest());
    LoseNode(*cluster_, *surroundings_, busiest->first);
    Await();
    Add(outages.Explain(manifest(), step_));
    Ran("a node with " + Counted(busiest->second, "pod") + " lost");
  }

  void Uninstall() {
    if (!Took(installer_->Uninstall())) return;
    cluster_->Sync();
    std::vector<const Entry*> left = Leftovers(*cluster_, installed_);
    // The garbage collector may still remove those that have an owner.
    if (!left.empty()) {
      AwaitProgress(
          *cluster_, *surroundings_, [] { return false; }, 2s);
      left = Leftovers(*cluster_, installed_);
    }
    // A hook that is stuck has been reported.
    std::erase_if(left, [this](const Entry* each) {
      return each->is_task() && !IsSettled(*cluster_, Owner::Of(*each)) && has_failed_;
    });
    for (const Entry* entry : left) Add({ExplainLeftover(*cluster_, *entry, left)});
    Ran("uninstalled");
  }

  const Neighbours& neighbours_;
  const LifeOptions& options_;
  std::unique_ptr<ReleaseCluster> cluster_;
  std::unique_ptr<Surroundings> surroundings_;
  std::unique_ptr<Installer> installer_;
  LifeReport report_;
  Step step_ = Step::kInstall;
  std::set<Owner> broken_;
  std::set<Owner> never_ready_;
  size_t of_platform_ = 0;        // the number of its unresolved references
  bool has_failed_ = false;       // the installer
  std::vector<Entry> installed_;  // by any revision
};

}  // namespace

LifeReport LiveFromInstall(const Release& release, const Neighbours& neighbours, const LifeOptions& options) {
  return Life(neighbours, options).Live(release, &Life::FromInstall);
}

LifeReport LiveFromUpgrade(const Release& release, const Neighbours& neighbours, const LifeOptions& options) {
  return Life(neighbours, options).Live(release, &Life::FromUpgrade);
}

}  // namespace kp::chaos::charts
