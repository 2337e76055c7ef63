// A trial of `kubeproof hunt kubernetes`: a few objects, the steps that act on them, and at most one fault. Each trial
// runs in a namespace of its own, with nodes of its own.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"
#include "reference/base/status.h"
#include "reference/base/time.h"

namespace kp::hunt {

// In any text of a trial, this stands for the name of its namespace, which is also the name of its first node.
inline constexpr std::string_view kOwnNamespace = "hunt-namespace";
// With this suffix, it is the name of the trial's second namespace, which shares the nodes of the first.
inline constexpr std::string_view kNeighbour = "-neighbour";
// Followed by an index, this stands for the UID of one of the trial's objects.
inline constexpr std::string_view kUidOf = "uid-of-";
// This stands for the last token that a request of the trial has got.
inline constexpr std::string_view kLastToken = "hunt-token";
// A cluster-scoped object other than a CRD is only stored if this label has the name of the trial's namespace. It must
// have no effect on other trials.
inline constexpr std::string_view kOwnerLabel = "hunt";
// No controller removes this finalizer.
inline constexpr std::string_view kHold = "example.test/hold";

struct Subject {
  api::Value manifest;
  std::vector<api::Value> edits = {};  // JSON merge patches

  api::Value Edited() const;
};

enum class Verb : unsigned char {
  kWait,
  kCreate,
  kPatch,      // the body is a JSON merge patch, which goes to the subresource if it has a status
  kDelete,     // the body is a DeleteOptions
  kWriteBack,  // reads the object in each version, and writes it back as a dry run
  kRequest,    // to the collection of the object's kind; the body is a request as in properties/requests/request.h
  kProbe,      // like kRequest, but a write is always a dry run, and a collection has only the trial's objects
  kList,       // lists the object's kind
  kReportPod,  // as its kubelet; the body is "Ready", "Unready", "Restarted", "Succeeded", "Failed" or "Disrupted"
  kPatchPod,
  kDeletePod,
  kEvictPod,
  kPatchNode,
  kSilenceNode,  // its kubelet stops for good; the next step waits until the node is reported as unreachable
  kSyncPods,     // slow kubelets start the new pods, and end those that are being deleted
  kDeleteNode,   // only its object; the kubelet keeps running
  kAddNode,      // its kubelet registers it again
  // Acts on an object other than a pod that a controller has made. The body is "Deleted", "Unlabelled", "Orphaned" or
  // "Emptied".
  kDisturb,
  kWriteBackAll,  // like kWriteBack, for the trial's watched objects, and for one of each kind that controllers have
                  // made
};

struct Step {
  Verb verb = Verb::kWait;
  // The index of an object, or of a node or a pod in the order of creation, modulo their number.
  size_t target = 0;
  api::Value body = {};
  // The sender of a kRequest or kProbe: {name, groups, as}, where `as` is impersonated, or {token}. Null is the admin.
  api::Value user = {};
  std::string subresource = {};  // to which a kPatch or kPatchPod goes, as a strategic merge patch
  bool races = false;            // the next step does not wait for the response

  bool NamesObject() const { return verb >= Verb::kCreate && verb <= Verb::kList; }
  bool IsDryRun() const {
    return verb == Verb::kProbe || (verb == Verb::kRequest && body["query"]["dryRun"].AsString() == "All");
  }
};

enum class Pace : unsigned char {
  kQuiet,  // the next step begins when nothing has changed for the length of the pause
  kClock,  // there is one step in each minute of the clock, so schedules, backoffs and timeouts can be compared
};

// Trials can share a round only if these are equal, because a fault hits all namespaces.
struct Conditions {
  // A fault of the API; "crash", right after a write of the resource; "restart" or "upgrade", after the step `until`;
  // "failover", a crash after which a standby takes over; "stale-server", where the component restarts after the step
  // `until` and reads from an API server whose cache has stood still since `from`; or "" for none.
  std::string fault;
  std::string component = {};
  std::string resource = {};
  size_t from = 0;         // the fault begins before this step
  size_t until = 0;        // and ends after this one
  Duration pause = 150ms;  // the next step begins when nothing has changed for so long
  Pace pace = Pace::kQuiet;
  // When the cluster has come to rest, the controller manager and the scheduler restart. See rest.h.
  bool resyncs = false;

  bool Crashes() const { return fault == "crash" || fault == "failover"; }
  bool NeedsSpare() const { return fault == "failover" || fault == "stale-server"; }
  // A controller may lose track of its own writes. A lagging watch or a conflict is no excuse for that.
  bool MisleadsControllers() const {
    return !fault.empty() && component != "scheduler" && fault != "stale-reads" && fault != "conflict";
  }
  bool Restarts() const { return fault == "restart" || fault == "upgrade"; }
};

struct Trial {
  std::vector<Subject> objects;
  std::vector<Step> steps = {};
  Conditions conditions = {};
  int64_t node_capacity = 30;  // in pods
  bool real_containers = false;
  int64_t nodes = 1;
  // Until the last step has ended, the kubelets act only in the steps kSyncPods. This holds rollouts in their
  // intermediate states.
  bool slow_kubelets = false;

  bool Has(Verb verb) const;
  bool HasNeighbour() const;
  // Its own admission policy may refuse any request, also those of controllers.
  bool HasPolicy() const;
  // Its stored custom resources may then be invalid, even if a controller writes them.
  bool ChangesSchema() const;
  // Whether it has no nodes, and is about requests or probes of its own. Then only the responses are judged.
  bool OnlyAsks() const;
  Trial WithoutFault() const;
};

api::Value ToValue(const Trial& trial);
// Returns kInvalidArgument with the part that is wrong.
Result<Trial> ParseTrial(const api::Value& value);
Result<Step> ParseStep(const api::Value& value, const std::string& path, size_t objects);

// The names of the nodes of the namespace `ns`.
std::string NodeName(const std::string& ns, size_t index);

// The first namespace of the trial to which `ns` belongs.
std::string FirstNamespace(std::string_view ns);

// Returns whether `from` occurred.
bool ReplaceIn(std::string& text, std::string_view from, std::string_view to);
api::Value Replaced(const api::Value& value, std::string_view from, std::string_view to);

}  // namespace kp::hunt
