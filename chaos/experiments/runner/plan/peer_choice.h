// The other end of a fault of packets, given as pods or nodes instead of addresses.
#pragma once

#include <string>
#include <vector>

#include "chaos/experiments/runner/plan/object_fault_plan.h"
#include "reference/base/random.h"
#include "reference/client/kube.h"

namespace kp::chaos {

struct PeerChoice {
  bool are_nodes = false;
  std::string ns;
  std::string selector;
  std::vector<std::string> names;  // none: any
  Share share;

  // Of the field `peers`, which the schema has checked.
  static Result<PeerChoice> Parse(const api::Value& text);
  // What has to be listed.
  client::ObjectRef Collection() const;
  // Draws among `objects`, and returns their addresses as the `peer` of a fault. kNotFound when none has one.
  Result<std::string> Draw(const api::Value& objects, Random& random) const;
  // "all of the pods in default with app=db"
  std::string ToString() const;
};

}  // namespace kp::chaos
