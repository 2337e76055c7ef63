// The other end of a fault of packets, given as pods or nodes instead of addresses.
#pragma once

#include <optional>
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
  std::string service = {};  // in place of the selector

  // Of the field `peers`, which the schema has checked.
  static Result<PeerChoice> Parse(const api::Value& text);
  // The Service that a name such as db.shop.svc.cluster.local stands for. Nodes do not use the cluster's DNS.
  static std::optional<PeerChoice> OfHostName(std::string_view name);
  // What has to be listed.
  client::ObjectRef Collection() const;
  // Draws among `objects`, and returns their addresses as the `peer` of a fault. kNotFound when none has one.
  // They include the cluster IPs of those `services` that select only drawn pods.
  Result<std::string> Draw(const api::Value& objects, Random& random, const api::Value& services = {}) const;
  // "all of the pods in default with app=db"
  std::string ToString() const;
};

}  // namespace kp::chaos
