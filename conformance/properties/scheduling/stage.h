// The invented Nodes that the trials of a model share, and the pods of one trial on them.
//
// A drawn pod has the members `labels` and `spec`, and optionally `namespace`. Its containers need no name and no
// image. Drawn values may contain $W for a domain that only these Nodes use, $OTHER for a second namespace, $L for
// the number of the lane, and $0 to $9 for the names of the Nodes.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "conformance/behaviours/pods/pods.h"
#include "conformance/trials/model.h"

namespace kp::conformance::scheduling {

// Pods have this priority unless they name a class, so that they cannot preempt the pods of other people.
inline constexpr int kLowestPriority = -2147483647 - 1;
// The answer of the scheduler for a pod that it reports as unschedulable.
inline constexpr char kNowhere[] = "none";

// The key of the taint that BareNode gives to each node.
inline constexpr char kBare[] = "kubeproof.test/bare";

// Whether waiting costs nothing, and all components answer at once.
bool IsUndisturbedSimulation(Context& t);
// Whether the cluster is the bundled one, or a release of Kubernetes in a range such as "1.34-".
bool IsBundledOr(Context& t, std::string_view releases);

struct WorldOptions {
  // Each has optional `labels`, `taints`, `unschedulable`, `capacity` and `allocatable`. The label $W/host is added.
  Value nodes;
  // If it is positive, each of so many lanes gets its own copy of the Nodes.
  int lanes = 0;
  // The labels of the namespace $OTHER. If this is null, there is no such namespace.
  Value other_namespace = {};
};

struct World {
  World(Context& t, const WorldOptions& options);

  bool is_shared;
  std::string domain;
  std::string other_namespace;
  std::string priority_class;
  std::vector<std::vector<Value>> nodes;  // of each lane, as described and with a `name`
  std::string aside;                      // a further Node, which no drawn pod can get
};

// What the documentation says about one pod on one node.
struct Verdict {
  bool is_allowed;
  Rule rule;
  std::string_view contradiction = "";  // if Kubernetes is known to decide otherwise
};

// An order among the nodes that are allowed for one pod.
struct Preference {
  Rule rule;
  // Whether the first node is clearly better, although the scheduler also considers how full the nodes are.
  std::function<bool(const Value& node, const Value& rival)> outranks;
};

class Stage {
 public:
  Stage(Trial& t, const World& world);

  // Replaces the placeholders.
  Value Filled(const Value& value) const;
  const std::vector<Value>& nodes() const { return nodes_; }
  // The pods on the nodes, as drawn and with `name`, `namespace`, `node` (an index), `firstLabels` and `stored`.
  const std::vector<Value>& pods() const { return pods_; }
  const Value& NodeOf(const Value& pod) const { return nodes_[static_cast<size_t>(pod["node"].AsInt())]; }
  // Other people's pods on Nodes that are not shared, as stored.
  const std::vector<Value>& strangers() const { return strangers_; }

  // Creates pods with a `node` there, and lets each meet its `fate`: none, "terminating", "gone", "Succeeded",
  // "Failed", or a map of new labels. Call Sync afterwards.
  void Populate(const Value& pods);
  void Meet(const std::string& name, const Value& fate);
  // Returns when the scheduler has seen all earlier changes of pods, and the Nodes of the world.
  void Sync() { Sync(Value::EmptyObject()); }
  // The same, and also all earlier changes of Nodes.
  void SyncNodes();

  // Lets the pod arrive, and compares its node with the verdicts of `judge`, which has none where the text is silent.
  // The pod may go to all forbidden nodes, which it prefers, and to the allowed one that its `choice` picks. One pod
  // thus checks both directions. It is confined by extended resources, which no other scheduling rule looks at.
  // If `preference` orders any allowed nodes, `choice` picks two of them, and the pod must go to the better one.
  void Place(const Value& pod, FunctionRef<std::optional<Verdict>(const Value& node)> judge,
             const Preference& preference = {});
  // Expects that the API server rejects the pod.
  void Refuse(const Value& pod, const Rule& rule, std::string_view contradiction = "");

  // The parts of Place. Create returns a pod as in pods().
  Value Manifest(const Value& pod, const std::string& name) const;
  Value Create(const Value& pod);
  std::string AwaitAnswer(const std::string& name);
  void Admit(const Value& pod, const std::string& node);
  // The last state of a pod that the watch has shown. A pod of another namespace is read instead.
  Value Latest(const std::string& name);
  void PatchStatus(const std::string& name, const Value& status);

  // Trial::Equal, except that a known contradiction ends the trial only after its other checks.
  void Equal(const Rule& rule, std::string_view what, const Value& actual, const Value& expected,
             std::string_view contradiction);
  void Run(FunctionRef<void()> check);

 private:
  void Sync(const Value& node_labels);
  std::string Ask(const Value& pod, const std::set<size_t>& asked, const Value& preferred, const std::string& name);
  client::ObjectRef RefOf(const std::string& name);
  std::vector<Value> ListStrangers();
  std::string NextName() const { return t_.Name(std::to_string(created_)); }

  Trial& t_;
  const World& world_;
  const std::vector<Value>& nodes_;
  std::vector<Value> pods_;
  std::vector<Value> strangers_;
  std::unique_ptr<Watcher> watch_;
  std::optional<Violation> deferred_;
  int created_ = 0;
};

// CheckModel with a stage for each trial. It sets `check` of the model.
void CheckOnStage(Context& t, const World& world, Model model,
                  const std::function<void(Trial&, Stage&, const Value& input)>& check);

bool HasFinished(const Value& pod);

}  // namespace kp::conformance::scheduling
