// The stage on which a model of a controller plays the user and the kubelet. No scheduler handles its pods.
//
// A model acts once, and then calls Settle, which waits until the controller has reported the change and has nothing
// left to do. The controller's cache is then as good as current, so each move can be judged in the state before it.
#pragma once

#include <functional>
#include <list>
#include <optional>
#include <set>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"

namespace kp::conformance::workloads {

using Objects = std::vector<Value>;  // in the order of their creation
using Predicate = FunctionRef<bool(const Value&)>;

// The minReadySeconds of the models. A pod that is reported as "available" has been ready for longer, and one that is
// reported as "ready" will not be during a trial.
inline constexpr int kLongReadySeconds = 3600;

class Stage {
 public:
  // Is called before the change is applied. `before` is null for a creation, and `after` for a removal.
  using OnChange = std::function<void(const Value& before, const Value& after)>;

  explicit Stage(Trial& t) : t_(t) {}
  ~Stage();  // releases the pods that are still held
  Stage(const Stage&) = delete;
  Stage& operator=(const Stage&) = delete;

  // Watches the objects with the label trial=PREFIX, of which none may exist yet. The result changes only in Settle.
  const Objects& Follow(const client::Resource& resource, OnChange on_change = {});
  // Passes on the changes until `expect` violates no rule, and the watches of pods and ReplicaSets have caught up.
  void Settle(FunctionRef<void()> expect);

  // Reports a state: "unready", "ready", "available", "Pending", "Succeeded" or "Failed". `status` has further
  // fields. Nothing happens if the pod has changed in the meantime.
  void Report(const Value& pod, std::string_view state, Value status = {});
  // The API server removes an unscheduled pod at once. A pod that is held stays terminating until it is released.
  // The pod garbage collector may set its phase to Failed at any time, so models compute from what they watch.
  void Hold(const Value& pod);
  void Release(const Value& pod);
  void Delete(const Value& pod);
  bool IsDeletedByUser(const Value& pod) const { return deleted_.contains(UidOf(pod)); }
  // Applies a merge patch as the user, and returns the object.
  Value Edit(const client::Resource& resource, const Value& object, const Value& patch);

  // Ends the trial without a verdict under faults, where a controller may repeat a creation whose answer it has lost.
  // The page on Jobs warns that a program may be started twice.
  void ExcuseSurplusPod();

  // Notes a result that a known contradiction explains. The trial goes on, and Finish ends it with the last one.
  void Note(const Rule& rule, std::string what, std::string actual, std::string expected, std::string contradiction);
  void Finish() const;

 private:
  struct Kind {
    client::Resource resource;
    OnChange on_change;
    std::unique_ptr<Watcher> watcher;
    size_t next_event = 0;
    Objects objects = {};
  };

  bool PassOnChanges();
  bool HasCaughtUp();
  void PatchPod(const std::string& name, const Value& patch, const std::string& subresource = "");

  Trial& t_;
  std::list<Kind> kinds_;
  std::set<std::string> held_;     // names
  std::set<std::string> deleted_;  // UIDs
  std::optional<Violation> noted_;
  size_t settled_writes_ = 0;
};

// A workload with these fields in its spec. It and its pods have the label trial=PREFIX, and the pods also `labels`.
Value Workload(Trial& t, std::string_view kind, std::string_view stem, const Value& spec, const Value& labels = {});
client::Resource ResourceOfKind(std::string_view kind);
// A merge patch that sets the label `version` in the pod template.
Value VersionPatch(const Value& version);
std::string StatusText(const Value& object, std::string_view count);
std::string LabelOf(const Value& object, std::string_view key);

// The path of the first field that differs from `expected`, or "none". Further members of objects are ignored, as are
// those that are null in `expected`. An absent field equals false and 0.
std::string WrongField(const Value& actual, const Value& expected);
// Compares the columns that kubectl shows for an object with those that `expected` computes from it, by their titles.
void ExpectColumns(Trial& t, const Rule& rule, const client::ObjectRef& ref, FunctionRef<Value(const Value&)> expected);
// Returns "allowed" or "refused with CODE", and records the outcome "allowed" or "refused".
std::string Evict(Trial& t, const Value& pod, const client::WriteOptions& options, const Value& delete_options = {});

bool IsFinished(const Value& pod);
bool IsActive(const Value& pod);    // neither finished nor terminating
bool IsStopping(const Value& pod);  // terminating, and not finished
bool IsAvailable(const Value& pod, const Value& spec);
// Whether the change is the deletion of an object, which may then still be terminating.
bool IsDeletion(const Value& before, const Value& after);

int64_t Count(const Objects& objects, Predicate test);
// The object at `place` among those that pass the test, counted round; null if none does.
Value Choose(const Objects& objects, const Value& place, Predicate test);
// The number that an integer or a percentage of `total` stands for.
int64_t RoundedUp(const Value& amount, int64_t total);
int64_t RoundedDown(const Value& amount, int64_t total);

// The behaviours that the server's release is known to fail. A model leaves out inputs that would only repeat them.
std::set<std::string> KnownFailures(Context& t);
// Real controllers wait between their steps and limit their requests, so they get fewer trials in the same time.
int Trials(Context& t, int simulated, int real);

// Holds, releases or deletes the pod that `number` chooses. Any other `event` is a state for Stage::Report.
inline void PlayPodEvent(Stage& stage, const Objects& pods, const std::string& event, int64_t number) {
  if (event == "hold") {
    stage.Hold(Choose(pods, number, IsActive));
  } else if (event == "release") {
    stage.Release(Choose(pods, number, IsTerminating));
  } else if (event == "delete") {
    stage.Delete(Choose(pods, number, IsActive));
  } else {
    stage.Report(Choose(pods, number, IsActive), event);
  }
}

}  // namespace kp::conformance::workloads
