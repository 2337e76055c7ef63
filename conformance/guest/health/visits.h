// The nodes on which a health check runs pods, and the state of these pods.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "conformance/guest/health/examination.h"

namespace kp::conformance::health {

// The commands that the image has on a node.
enum class Tools : unsigned char {
  kNone,     // commands cannot be run, or the containers are simulated
  kPlain,    // busybox
  kMeasure,  // the test image
};

struct Visit {
  api::Value node;
  // The node is of the control plane, and takes no ordinary pods. It need not accept or be able to run these.
  bool is_extra = false;
  // The pods that run; the others are null.
  api::Value server = {};
  api::Value client = {};
  api::Value host = {};      // in the node's network namespace
  api::Value exposed = {};   // a server with a hostPort
  bool has_volumes = false;  // the client has, and also a token
  bool has_pulled = false;   // the node has pulled the image
  Tools tools = Tools::kNone;
  bool has_started = false;  // its pods run, or never will
  bool is_prepared = false;  // `tools` is known, too
  bool may_stop = false;     // the checks of the network need its pods no longer

  std::string name() const { return NameOf(node); }
  Weight weight() const { return is_extra ? Weight::kFurther : Weight::kEssential; }
};

struct Visits {
  std::vector<Visit> all;
  bool sees_control_plane = false;  // some nodes have its role
};

// At most `most` nodes. Each zone, pool, role and version gets one before any gets a second, and suspects come first.
std::vector<api::Value> SampleNodes(std::vector<api::Value> nodes, const std::set<std::string>& suspects, size_t most);

Visits PlanVisits(Examination& exam, const std::vector<api::Value>& nodes, const std::set<std::string>& suspects);

}  // namespace kp::conformance::health
