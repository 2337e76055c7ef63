// The cluster of a hunt, with the watches, the played kubelets and the API proxies through which it is observed.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/api/api_door.h"
#include "chaos/api/client_fault.h"
#include "chaos/hunt/kubernetes/calls.h"
#include "chaos/hunt/kubernetes/observation.h"
#include "chaos/hunt/kubernetes/played_kubelets.h"
#include "chaos/hunt/kubernetes/played_servers.h"
#include "chaos/hunt/kubernetes/spares.h"
#include "chaos/hunt/kubernetes/symptom.h"
#include "chaos/hunt/kubernetes/trial.h"
#include "fixtures/backends/stock/stock_options.h"
#include "reference/base/kubernetes_version.h"

namespace kp::hunt {

struct ArenaOptions {
  bool simulated = true;
  fixtures::StockOptions stock = {};
  std::string etcd = {};  // a binary; "" for the bundled store
  uint64_t seed = 1;
  bool real_containers = false;  // all trials share one node with a real kubelet
  // Without proxies, there are no faults, but the cluster also works while this process does something else.
  bool has_proxies = true;
  int release = kNewestRelease;  // of the bundled control plane
  bool has_spares = false;       // a simulated cluster must know this from its start

  bool has_upgrade() const { return !stock.next.directory.empty(); }
};

// Whether an Observation has the objects of this kind.
bool IsWatched(std::string_view kind);

class Arena {
 public:
  static Result<std::unique_ptr<Arena>> Start(const ArenaOptions& options);
  ~Arena();

  const ArenaOptions& options() const { return options_; }
  fixtures::Cluster& cluster() { return *cluster_; }
  Calls& calls() { return *calls_; }
  PlayedKubelets& kubelets() { return *kubelets_; }
  // These start their servers at the first call. The first returns null after a failure, which is a trouble.
  const fixtures::WebhookServer* Webhooks();
  void ServeMetrics();

  // Starts to create a namespace, with its ServiceAccount and the trial's nodes, and returns its name.
  std::string OpenNamespace(const Trial& trial);
  const Observation& seen(const std::string& ns) const { return observations_.at(ns); }
  // Notes in its observation that the next step begins.
  void MarkStep(const std::string& ns);
  void NoteOwnKind(const std::string& ns, const api::Value& object) {
    observations_.at(ns).own_kinds.insert(object["kind"].str());
  }
  void NoteOwnWrite(const std::string& ns, const std::string& what) { observations_.at(ns).own_writes.insert(what); }
  void NoteOwnStatus(const std::string& ns, const std::string& kind) { observations_.at(ns).own_statuses.insert(kind); }
  // Starts to delete its objects and its nodes. The namespace stays, because deleting it costs more than a trial.
  void CloseNamespace(const std::string& ns);

  // Waits until no request is in flight and no object has changed for `quiet`, but not much longer if objects keep
  // changing.
  void Settle(Duration quiet);

  // Waits until the clock next shows this second of a minute.
  void AwaitSecond(Duration second);

  void SilenceNode(const std::string& ns);
  // Waits until all silent nodes are reported as unreachable, or until an ordered crash has happened.
  void AwaitSilentNodes();

  void BeginFault(const Conditions& conditions);
  // Is called after the first step of the fault.
  void DeepenFault();
  // Returns whether the fault had an effect.
  bool EndFault();

  // Restarts the controller manager and the scheduler, and waits until they work again.
  void RestartControllers();

  // A component has exited by itself.
  const std::optional<Symptom>& crash() const { return crash_; }
  // The reason why nothing can be judged here any more, or "".
  const std::string& trouble() const { return trouble_; }
  bool IsBroken() const { return crash_ || !trouble_.empty(); }
  bool IsWornOut() const;
  // The next round needs a new cluster.
  void Retire() { is_retired_ = true; }
  // The relevant end of each component's log, by file name.
  std::map<std::string, std::string> Logs() const;

 private:
  class KindWatch;

  explicit Arena(ArenaOptions options);
  Status StartCluster();
  void CreateNamespace(const std::string& ns);
  // Starts or ends the watches of the hunt.
  void SetWatching(bool watches);
  // These are in arena_faults.cc.
  void AwaitUntil(const std::string& what, const std::function<bool()>& holds);
  void Kill(const std::string& process);
  void StartLeaders(const std::vector<std::string>& components);
  void AwaitControllers();
  std::string LeaderOf(const std::string& component);
  void StartSpare();
  bool RestartOnStaleServer();
  void RestartControlPlane();
  void RestartKubelet();

  chaos::Interception Intercept(const std::string& process, const transport::HttpRequest& request);
  void OnEvent(const api::Value& event);
  void OnObject(const api::Value& object, bool deleted);
  void OnExit(const std::string& process, const std::string& how);

  const ArenaOptions options_;
  std::shared_ptr<chaos::BrokenApi> broken_ = std::make_shared<chaos::BrokenApi>();
  std::shared_ptr<Routing> routing_ = std::make_shared<Routing>();
  std::map<std::string, Observation> observations_;  // by namespace
  int namespaces_ = 0;
  int64_t nodes_ = 0;
  bool is_retired_ = false;
  Time last_change_{};
  Time budget_checked_{};
  Conditions fault_ = {};
  std::string old_leader_;
  enum class Crash : unsigned char { kNone, kArmed, kDue, kDone } ordered_crash_ = Crash::kNone;
  std::optional<Symptom> crash_;
  std::string trouble_;
  std::string directory_;  // of a cluster of processes
  // The cluster calls back into the members above, and those below use it.
  std::unique_ptr<fixtures::Cluster> cluster_;
  std::unique_ptr<chaos::TimedFault> api_fault_;
  std::unique_ptr<Calls> calls_;
  std::unique_ptr<Spares> spares_;
  std::unique_ptr<PlayedKubelets> kubelets_;
  std::unique_ptr<fixtures::WebhookServer> webhooks_;
  std::unique_ptr<PlayedMetrics> metrics_;
  std::vector<std::unique_ptr<KindWatch>> watches_;
};

}  // namespace kp::hunt
