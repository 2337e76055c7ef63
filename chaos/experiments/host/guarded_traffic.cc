#include "chaos/experiments/host/guarded_traffic.h"

#include "chaos/experiments/host/local_runs.h"
#include "chaos/experiments/runner/cluster/cluster_reads.h"

namespace kp::chaos {

using api::Arr;
using api::Obj;
using api::Value;

Result<OpenRun> OpenJournalOfPod(fixtures::Cluster& cluster, const std::string& name, const Value& pod,
                                 const std::string& id) {
  // A journal holds an experiment, and that needs a probe.
  const Value probe = Obj({{"name", "the pod runs"},
                           {"object", Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"name", pod["metadata"]["name"]}})},
                           {"expect", "self.status.phase == 'Running'"}});
  const Value spec =
      Obj({{"namespace", pod["metadata"]["namespace"]}, {"objects", Arr({pod})}, {"steadyState", Arr({probe})}});
  const auto owner = Experiment::FromValue(Obj({{"apiVersion", "chaos.kubeproof/v1"},
                                                {"kind", "Experiment"},
                                                {"metadata", Obj({{"name", name}})},
                                                {"spec", spec}}));
  return owner.ok() ? OpenJournal(cluster, *owner, id) : owner.status();
}

GuardedTraffic::GuardedTraffic(fixtures::Cluster& cluster, const Ground& ground, const TrafficRoute& route,
                               Duration lifetime, const std::vector<std::string>& avoided_nodes)
    : cluster_(cluster),
      avoided_nodes_(avoided_nodes),
      id_(cluster.env().random().NameSuffix(8)),
      guard_(ground, id_, route.spec.ns),
      pod_(cluster, route, {"kubeproof-traffic-" + id_, "kubeproof-traffic-" + id_, lifetime, avoided_nodes},
           [this] { return !stopped_by_.empty(); }),
      stop_(cluster, LocalRun::StoppedBy, [this](const std::string& who) { stopped_by_ = who; }) {}

Status GuardedTraffic::Start(const std::string& name, const std::vector<Objective>& objectives,
                             const ReadVariable& variable) {
  const Status opened = Open(name);
  return opened.ok() ? pod_.Start(objectives, variable) : opened;
}

Status GuardedTraffic::Launch(const std::string& name, const ReadVariable& variable) {
  const Status opened = Open(name);
  return opened.ok() ? pod_.Launch(variable) : opened;
}

Status GuardedTraffic::Open(const std::string& name) {
  const auto journal = OpenJournalOfPod(cluster_, name, pod_.manifest(), id_);
  if (!journal.ok()) return journal.status();
  journal_ = *journal;
  stop_.ReadJournal(JournalOf(id_, journal->ns));
  return Status::Ok();
}

Status GuardedTraffic::Remove() {
  if (!journal_) return Status::Ok();
  stop_.ReadJournal({});
  Status removed = Undo(cluster_, *journal_);
  if (removed.ok() && stopped_by_.empty()) removed = AwaitRemoval(cluster_, pod_.ref(), 45s);
  if (removed.ok()) return removed;
  return {removed.code(),
          "left behind: " + removed.message() + "; see `kubeproof chaos clean -n " + pod_.ref().ns + "`"};
}

}  // namespace kp::chaos
