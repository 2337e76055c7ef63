// Where the jobs of one back end run: what it offers, started once by the parent; a cluster to test against
// for each job, made in the worker.
#pragma once

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/experiment.h"
#include "chaos/faults/nemesis.h"
#include "conformance/engine/etcd_access.h"
#include "conformance/runner.h"
#include "conformance/selection.h"
#include "fixtures/backends/cluster/cluster.h"
#include "fixtures/options/stock_flags.h"
#include "reference/base/kubernetes_version.h"
#include "reports/reason.h"

namespace kp::chaos {
class BrokenApi;
}

namespace kp::conformance {
class GuestRun;
}

namespace kp::cli {

class ClusterRelease;

// Whether simulated connections are real TLS: a handshake costs more than most tests, so one world in ten has it.
enum class TlsChoice : unsigned char { kDrawn, kAlways, kNever };

// What the command line says about clusters.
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
  std::string image;                                          // what the tests' pods run; "": the bundled one
  std::string docker_config;                                  // file with a login for its registry; "": none
  api::Value namespace_labels = api::Value::EmptyObject();    // of those that tests make elsewhere
  std::string pod_patch_file;
  api::Value pod_patch;            // its content, as ParsePodPatch returns it
  int release = kNewestRelease;    // that clusters of our own play
  int upgrade_to = 0;              // the release that they are upgraded to meanwhile; 0: none
  std::string etcd_servers;        // a foreign store under the process cluster
  bool real_containers = false;    // on processes
  bool traced = false;             // these, without namespaces
  EtcdAccess etcd;                 // a foreign store and nothing around it
  std::string etcd_binary;         // one that is started for each behaviour of the store
  std::string ip_family = "ipv4";  // or "dual"
  std::string cni;                 // of real containers: as ProcessClusterOptions has it
  StockFlags stock;                // on processes; `etcd_binary` is their store then
  int apiservers = 1;              // on processes

  std::vector<std::string> required_add_ons;  // of a remote cluster: their behaviours run without detection
  bool fresh_namespaces = false;              // no test on a remote cluster reuses the namespace of another
  std::vector<std::string> reach;             // "HOST:PORT" or URLs that the pods of a quick run must reach
  bool allow_no_pods = false;                 // a run may pass although a remote cluster keeps its pods from running
};

// The access of another program to a user's cluster during a run.
struct Invitation {
  std::string kubeconfig;  // its text
  std::string mark;        // of the run, by which the clean-up finds the program's objects
  std::string server;
  std::string lack_of_nodes;  // the way to a node that takes test pods; "" if there is one
};

class BackendHost {
 public:
  virtual ~BackendHost() = default;
  virtual fixtures::Backend backend() const = 0;
  std::string_view name() const { return fixtures::BackendName(backend()); }
  // In the parent, before anything is planned: what a cluster that runs already is, and offers.
  virtual Status Look() { return Status::Ok(); }
  // Lines for people about what Look has seen; "" for a cluster of our own.
  virtual std::string Introduction() const { return ""; }
  // In the parent, before Start or Preview: the behaviours that are planned for this host.
  virtual void Expect(const std::vector<const conformance::Entry*>&) {}
  // The host whose cluster the jobs of this one use, and which is started for them; null for most hosts.
  virtual const BackendHost* Underlying() const { return nullptr; }
  // After Start; empty for a cluster of our own.
  virtual Result<Invitation> Invite() const { return Invitation(); }
  // In the parent, before Start: the directory of the run's report.
  virtual void ReportTo(const std::string&) {}
  // In the parent, once, before any job.
  virtual Status Start() { return Status::Ok(); }
  // After Look or Start has failed: evidence that the cluster's API server is broken; "" if there is none.
  virtual std::string DiagnoseStop() { return ""; }
  // In place of Start, for a dry run: prepares Lacks and Remarks as far as that is possible without creating anything.
  virtual Status Preview() { return Status::Ok(); }
  // What a cluster for this behaviour would offer. Known without a start.
  virtual conformance::Capabilities Offers(const conformance::Entry& entry) const = 0;
  // In the parent, after the start: why the behaviour cannot be tested for all that was offered.
  virtual std::optional<reports::Lack> Lacks(const conformance::Entry&) { return std::nullopt; }
  // Lines for people about what Start and Lacks have seen; "" for nothing.
  virtual std::string Remarks() const { return ""; }
  // Lines for people about these results of tests that were left out; "" for a cluster of our own.
  virtual std::string DescribeLeftOut(const std::vector<reports::TestResult>&) const { return ""; }
  // Clauses about what a run on this cluster cannot show.
  virtual std::vector<std::string> Limits() const { return {}; }
  // After Look; null for a cluster of our own.
  virtual const ClusterRelease* Release() const { return nullptr; }
  // In the parent, before a worker starts: what workers are given may have expired.
  virtual void Renew() {}
  // Jobs with the same key, other than "", can start from the same cluster. In a worker, Prepare starts that cluster
  // for the next call of Run. A job has the same result without it.
  virtual std::string StartKey(const conformance::Job&, const conformance::Entry&) const { return ""; }
  virtual void Prepare(const conformance::Job&, const conformance::Entry&) {}
  // In a worker.
  virtual reports::TestResult Run(const conformance::Job& job, const conformance::Entry& entry) = 0;
  // After Start: what paces and judges the tests on a real cluster; null where they need neither.
  virtual conformance::GuestRun* Guest() { return nullptr; }
  // True where one test at a time may run: what it does to the whole store must not meet another one.
  virtual bool OneAtATime() const { return false; }
  // Whose server answers; after Start.
  virtual std::string ServerIdentity() const = 0;
  // Of a server that is not ours, by which its known deviations are found: "3.4.23"; after Start.
  virtual std::string ServerVersion() const { return ""; }
  // In the parent, at the end: removes what tests have left that were killed. With patience it waits until that is
  // gone; the error says what is still there, and how it can be removed later.
  virtual Status CleanUp(Duration /*patience*/) { return Status::Ok(); }
  // The flags of a recipe that make this cluster again: "--backend sim --faults".
  virtual std::string RecipeFlags() const = 0;
};

std::unique_ptr<BackendHost> MakeSimHost(const ClusterShape& shape);
std::unique_ptr<BackendHost> MakeProcessHost(const ClusterShape& shape);
std::unique_ptr<BackendHost> MakeRemoteHost(const ClusterShape& shape);
// Removes from that cluster what a killed run has left, by the mark in its names; "" for that of all runs that
// have ended. Returns the line that reports this.
Result<std::string> RemoveRun(const ClusterShape& shape, const std::string& mark);
// In place of the process host: `shape.etcd`, for behaviours of the store.
std::unique_ptr<BackendHost> MakeStoreHost(const ClusterShape& shape);
// Likewise: `shape.etcd_binary`.
std::unique_ptr<BackendHost> MakeEtcdHost(const ClusterShape& shape);

// Upgrades a cluster of each job's own to `shape.upgrade_to` and back, while the job runs. `usual` is the host of the
// simulator or that of processes.
std::unique_ptr<BackendHost> MakeUpgradeHost(const ClusterShape& shape, std::unique_ptr<BackendHost> usual);

// Lets the nemesis work while a test runs. It must outlive the test.
conformance::Disturbance DisturbanceOf(chaos::Nemesis& nemesis);

// That of the shape; nothing if it has none. The error says what is wrong with it.
Status ReadExperimentOf(const ClusterShape& shape, std::optional<chaos::Experiment>& experiment);
// The faults of the experiment while the job runs. The cluster's components go through the doors of `api`, if it
// breaks the API.
reports::TestResult RunUnderExperiment(const chaos::Experiment& experiment, fixtures::Cluster& cluster,
                                       chaos::BrokenApi* api, const conformance::Job& job);

// How many of a capability the behaviour needs: 0 where it does not say.
int64_t Needed(const conformance::Entry& entry, std::string_view capability);
// Whether they run the tests' pods or not.
inline int64_t NeededNodes(const conformance::Entry& entry) {
  return std::max(Needed(entry, "nodes"), Needed(entry, "registered-nodes"));
}

inline bool HasTwoFamilies(const ClusterShape& shape, const conformance::Entry& entry) {
  return shape.ip_family == "dual" || Needed(entry, "dual-stack") > 0;
}

// Such a behaviour says what fails and when; a nemesis beside it would mend what it has broken.
inline bool BreaksByItself(const conformance::Entry& entry) { return Needed(entry, "faults") > 0; }

// Behaviours of this area need the store alone: no Kubernetes is started around it.
inline constexpr std::string_view kStoreArea = "store";

// Worlds that one process plays, one after another.
inline constexpr size_t kWorldsOfAProcess = 10;

// A setup that failed is no verdict on the behaviour.
inline reports::TestResult FailedSetup(const conformance::Job& job, const std::string& why) {
  reports::TestResult result = conformance::ResultOf(job);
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

}  // namespace kp::cli
