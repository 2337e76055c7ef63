// The victims that the documentation allows for one pod, on three nodes. The first two share a zone, and the last has a
// taint.
//
// A pod has a `priority`, a `size`, an `app` and a `port`, and the terms that it `avoids` and `needs`. It may be
// `barred` from a node by its affinity, be `intolerant`, and have a `spread` constraint with `apps`, a `key`, a
// `maxSkew` and a `nodeAffinityPolicy`. A budget has `apps` and `minAvailable`.
#pragma once

#include <vector>

#include "conformance/behaviours/objects.h"

namespace kp::conformance::scheduling {

inline constexpr int64_t kRoom = 4;    // of each node
inline constexpr int64_t kPlaces = 5;  // for pods, on each node

// The number of the pods that the budget or the spread constraint selects.
int64_t Covered(const Value& budget, const std::vector<Value>& pods);

class Choices {
 public:
  using Pods = std::vector<Value>;
  // `residents` includes other people's pods, with a priority above all others.
  Choices(Pods residents, Value pod, std::vector<Value> budgets)
      : residents_(std::move(residents)), pod_(std::move(pod)), budgets_(std::move(budgets)) {}

  int64_t RoomWithout(int64_t node, const Pods& gone) const;
  int64_t PlacesWithout(int64_t node, const Pods& gone) const;
  // The nodes on which the pod fits once these pods have gone.
  std::vector<int64_t> NodesWithout(const Pods& gone) const;
  // The nodes on which it fits without their pods of lower priority.
  std::vector<int64_t> Candidates() const;
  std::vector<Pods> AllowedVictims() const;

 private:
  bool Fits(int64_t node, const Pods& gone) const;
  bool KeepsSkew(int64_t node, const Pods& gone) const;
  Pods Lower(int64_t node) const;
  std::vector<Pods> Sufficient(int64_t node) const;
  int64_t Spare(const Value& budget) const;
  int64_t Protected(const Pods& victims) const;
  int64_t Excess(const Pods& victims) const;

  Pods residents_;
  Value pod_;
  std::vector<Value> budgets_;
};

}  // namespace kp::conformance::scheduling
