// A controller: which changes wake which of its keys, and what to do about a key.
//
// ControllerRunner does everything else: it keeps the queue, tries again after failures, and holds a key back until the
// local copies show its last writes.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reference/controllers/framework/cluster_view.h"
#include "reference/controllers/framework/plan.h"

namespace kp::controllers {

// A change of one object. `old` is null when the object is new, `now` when it was deleted.
struct Change {
  const api::Value& old;
  const api::Value& now;
  // The object as it is, or as it was when it was deleted.
  const api::Value& object() const { return now.is_null() ? old : now; }
};

using Keys = std::set<std::string>;

// Adds the keys that a change concerns.
using Wake = std::function<void(const Change& change, const ClusterView& view, Keys& keys)>;

// For objects that are the controller's keys: "namespace/name".
inline void WakeItself(const Change& change, const ClusterView&, Keys& keys) {
  keys.insert(client::KeyOf(change.object()));
}

// Calls `wake` only if the object is new or its labels have changed.
inline Wake OnNewLabels(Wake wake) {
  return [wake = std::move(wake)](const Change& change, const ClusterView& view, Keys& keys) {
    if (change.old.is_null() || change.old["metadata"]["labels"] != change.object()["metadata"]["labels"])
      wake(change, view, keys);
  };
}

// A resource that a controller reads, and the keys that its changes wake: none where `wake` is empty. See also
// WakeOwner in ownership.h.
struct Watch {
  client::Resource resource;
  Wake wake = nullptr;
};

class Controller {
 public:
  virtual ~Controller() = default;
  // As in `--controllers=deployment,replicaset`.
  virtual std::string_view name() const = 0;
  // As events name it.
  virtual std::string reporter() const { return std::string(name()) + "-controller"; }
  // Everything that Reconcile reads.
  virtual std::vector<Watch> watches() const = 0;
  // The keys that changes of objects of custom kinds wake; empty for a controller that has nothing to do with them.
  virtual Wake custom_objects() const { return nullptr; }
  // What to do now about the object that a key stands for, which may be gone. The same view must give the same plan,
  // and an empty one when there is nothing left to do.
  virtual Plan Reconcile(const ClusterView& view, const std::string& key, WallTime now) const = 0;
};

}  // namespace kp::controllers
