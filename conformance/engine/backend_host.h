// The interface between a run and the clusters of one backend. Each host gets its clusters from fixtures::StartCluster.
#pragma once

#include <algorithm>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"
#include "chaos/faults/nemesis.h"
#include "conformance/engine/left_out.h"
#include "conformance/engine/release_survey.h"
#include "conformance/guest/health_check.h"
#include "conformance/job_scheduler.h"
#include "conformance/runner.h"
#include "conformance/selection.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/backends/releases/stock_release.h"
#include "fixtures/backends/stores/foreign_store.h"
#include "reference/base/kubernetes_version.h"
#include "reports/reason.h"

namespace kp::chaos {
class BrokenApi;
}

namespace kp::conformance {

struct Schedule;  // conformance/engine/job_order.h
struct ScheduleRequest;

// Whether simulated connections are real TLS: a handshake costs more than most tests, so one world in ten has it.
enum class TlsChoice : unsigned char { kDrawn, kAlways, kNever };

// The description of the clusters that a run tests, and of what it may do there.
struct ClusterShape {
  int members = 1;
  int nodes = 3;
  bool faults = false;
  std::string experiment;  // a file or a name of the library: its faults instead of drawn ones
  TlsChoice tls = TlsChoice::kDrawn;
  runtime::Severity log_level = runtime::Severity::kWarning;  // of simulated components
  bool slow = false;                                          // waits over 5 s also where time is real
  bool quick = false;                                         // a health check and a small selection
  bool allow_disruptive = false;                              // faults on a cluster that is not ours
  std::string kubeconfig;                                     // path, for remote; "": that of kubectl
  std::string context;                                        // of it; "": the current one
  ImageSettings image;                                        // that the tests' pods run
  api::Value namespace_labels = api::Value::EmptyObject();    // of those that tests make elsewhere
  api::Value pod_patch;                                       // as ParsePodPatch returns it
  int release = kNewestRelease;                               // that clusters of our own play
  int upgrade_to = 0;                                 // the release that they are upgraded to meanwhile; 0: none
  std::string etcd_servers;                           // a foreign store under the process cluster
  bool real_containers = false;                       // on processes
  bool traced = false;                                // these, without namespaces
  std::optional<fixtures::ForeignStoreOptions> etcd;  // a foreign store and nothing around it
  std::string etcd_binary;                            // one that is started for each behaviour of the store
  std::string ip_family = "ipv4";                     // or "dual"
  std::string cni;                                    // of real containers: as ProcessClusterOptions has it
  fixtures::StockRequest stock;                       // on processes; `etcd_binary` is their store then
  int apiservers = 1;                                 // on processes

  std::vector<std::string> required_add_ons;  // of a remote cluster: their behaviours run without detection
  bool fresh_namespaces = false;              // no test on a remote cluster reuses the namespace of another
  std::vector<std::string> reach;             // "HOST:PORT" or URLs that the pods of a quick run must reach
  bool allow_no_pods = false;                 // a run may pass although a remote cluster keeps its pods from running
  bool dry_run = false;                       // nothing is created on a remote cluster

  // Returns whether the cluster is a foreign store without Kubernetes around it.
  bool IsStoreAlone() const { return etcd || (!etcd_binary.empty() && !stock.given()); }

  // The commands that reports and messages show to the user. Only the front end knows how to spell them.
  std::function<std::string(const Job&)> replay_command = [](const Job&) { return ""; };
  std::function<std::string(const std::string& mark)> clean_up_command = [](const std::string&) { return ""; };
};

// The knowledge that a host has gained about its cluster so far. Empty fields mean that there is nothing to report.
struct ClusterFacts {
  std::string server;   // The identity of the server, for the report.
  std::string version;  // The version of a server that is not ours, such as "3.4.23". It selects the known deviations.
  std::string introduction;         // Lines for the user about the findings of Survey.
  std::string remarks;              // Lines for the user about the findings of Start and Lacks.
  std::vector<std::string> limits;  // Clauses about what a run on this cluster cannot show.

  // These are set only for a user's cluster, which outlives the run and therefore needs a clean-up.
  bool is_external = false;
  std::optional<ClusterRelease> release;
  std::optional<LeftOutOptions> left_out;
  std::function<Result<std::string>()> kubeconfig;  // Returns one with current credentials, for another program.
  std::string lack_of_nodes;                        // The way to a node that takes test pods, if there is none.

  // These are set only for a cluster whose health the run checks.
  std::vector<reports::TestResult> outages;  // One failure for each broken component.
  std::function<bool(const Entry&)> is_blocked = [](const Entry&) { return false; };
  std::optional<HealthReport> health;
  std::string load;  // Lines about the reaction times and the load, after the last job.
};

// A run calls the methods in the order of their declarations. All but Run are called in the parent process.
class BackendHost {
 public:
  BackendHost(fixtures::Backend backend, const ClusterShape& shape)
      : shape_(shape), settings_{.image = shape.image}, backend_(backend) {}
  virtual ~BackendHost() = default;

  // Reads what an existing cluster is, or finds the binaries of one that is to be started. It creates nothing.
  virtual Status Survey() { return Status::Ok(); }
  // Returns the capabilities that the cluster of this behaviour would have.
  virtual Capabilities Offers(const Entry& entry) const = 0;
  // Starts or probes the cluster that the tests of the `planned` behaviours share. It is called at most once.
  virtual Status Start(const std::vector<const Entry*>& /*planned*/) { return Status::Ok(); }
  // Returns why the behaviour cannot be tested in spite of the offers. It may probe the cluster.
  virtual std::optional<reports::Lack> Lacks(const Entry&) { return std::nullopt; }
  // Returns the order and the concurrency of the jobs. By default, they run in the order of the plan.
  virtual Schedule MakeSchedule(const ScheduleRequest& request);
  // Runs one test in a worker, which is a fork of the parent. It reports every error in the result.
  virtual JobReport Run(const Job& job, const Entry& entry) = 0;
  // Removes what the run has left on an external cluster, and waits until that is gone. The error says what is still
  // there, and how it can be removed later.
  virtual Status CleanUp() { return Status::Ok(); }

  // May be called at any time, and sends no request.
  virtual ClusterFacts Facts() const { return facts_; }
  // After Survey or Start has failed, returns the evidence that the API server is broken, or "" if there is none.
  virtual std::string Diagnose() { return ""; }

  fixtures::Backend backend() const { return backend_; }
  std::string_view name() const { return fixtures::BackendName(backend_); }
  const ClusterShape& shape() const { return shape_; }
  // The settings that jobs get. Start and Lacks may change them.
  const TestSettings& settings() const { return settings_; }

 protected:
  const ClusterShape shape_;
  TestSettings settings_;
  ClusterFacts facts_;

 private:
  const fixtures::Backend backend_;
};

using Hosts = std::vector<std::unique_ptr<BackendHost>>;

std::unique_ptr<BackendHost> MakeSimHost(const ClusterShape& shape);
std::unique_ptr<BackendHost> MakeProcessHost(const ClusterShape& shape);
std::unique_ptr<BackendHost> MakeRemoteHost(const ClusterShape& shape);
// For the behaviours of the store, on `shape.etcd` or else on members of `shape.etcd_binary`.
std::unique_ptr<BackendHost> MakeStoreHost(const ClusterShape& shape);
// Upgrades a cluster of each job's own to `shape.upgrade_to` and back, while the job runs. `usual` is the host of the
// simulator or that of processes.
std::unique_ptr<BackendHost> MakeUpgradeHost(std::unique_ptr<BackendHost> usual);

// Removes from the remote cluster what a killed run has left, by the mark in its names; "" for that of all runs that
// have ended. Returns the line that reports this.
Result<std::string> RemoveRun(const ClusterShape& shape, const std::string& mark);

// Lets the nemesis work while a test runs. It must outlive the test.
Disturbance DisturbanceOf(chaos::Nemesis& nemesis);

// That of the shape; nothing if it has none. The error says what is wrong with it.
Status ReadExperimentOf(const ClusterShape& shape, std::optional<chaos::Experiment>& experiment);
// The faults of the experiment while the job runs. The cluster's components go through the doors of `api`, if it
// breaks the API.
reports::TestResult RunUnderExperiment(const chaos::Experiment& experiment, fixtures::Cluster& cluster,
                                       chaos::BrokenApi* api, const Job& job);

// How many of a capability the behaviour needs: 0 where it does not say.
int64_t Needed(const Entry& entry, std::string_view capability);
// Whether they run the tests' pods or not.
inline int64_t NeededNodes(const Entry& entry) {
  return std::max(Needed(entry, "nodes"), Needed(entry, "registered-nodes"));
}

inline bool HasTwoFamilies(const ClusterShape& shape, const Entry& entry) {
  return shape.ip_family == "dual" || Needed(entry, "dual-stack") > 0;
}

// Such a behaviour says what fails and when; a nemesis beside it would mend what it has broken.
inline bool BreaksByItself(const Entry& entry) { return Needed(entry, "faults") > 0; }

// Behaviours of this area need the store alone: no Kubernetes is started around it.
inline constexpr std::string_view kStoreArea = "store";

// Worlds that one process plays, one after another.
inline constexpr size_t kWorldsOfAProcess = 10;

// A setup that failed is no verdict on the behaviour.
inline reports::TestResult FailedSetup(const Job& job, const std::string& why) {
  reports::TestResult result = ResultOf(job);
  result.outcome = reports::Outcome::kFail;
  result.reason = reports::Reason::kSetupFailed;
  result.message = "the cluster did not come up: " + why;
  return result;
}
// The objects under which a result's timeline counts faults: kind by event, number by detail. Injected, those of them
// that had an effect, and the effects.
inline constexpr std::string_view kFaultsInjected = "faults injected";
inline constexpr std::string_view kFaultsBit = "faults that bit";
inline constexpr std::string_view kFaultEffects = "effects of faults";
// What kind of simulated world it was: "tls" where its connections were.
inline constexpr std::string_view kWorld = "world";

}  // namespace kp::conformance
