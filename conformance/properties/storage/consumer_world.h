// The Nodes, classes and inputs of the model in consumers.cc, and the nodes that the documentation allows for a pod.
//
// Drawn volumes and claims have a `class` and a `size` in GiB. The class "static" has no provisioner, "zoned" has
// allowed topologies, "dynamic" allows expansion, and only "immediate" does not wait for a consumer.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "conformance/behaviours/objects.h"
#include "conformance/trials/model.h"

namespace kp::conformance::consumer_model {

inline constexpr int kLanes = 6;  // each has classes of its own
inline constexpr char kDriver[] = "none.kubeproof.test";
inline constexpr char kWorldLabel[] = "kubeproof.test/world";
inline constexpr char kProvisionerAnnotation[] = "volume.kubernetes.io/storage-provisioner";

struct World {
  std::string name;
  std::string other_namespace;
  std::vector<Value> nodes = {};  // {"name", "labels"}
};

// All values are as drawn, and all keys are names.
struct State {
  std::map<std::string, Value> volumes;
  std::map<std::string, Value> claims;       // those that are `late` do not exist yet
  std::map<std::string, std::string> bound;  // the volume of each bound claim
  std::map<std::string, Value> users;        // the pods that have a node
};

World MakeWorld(Context& t, const std::string& other_namespace);
Value DrawConsumers(Draw& draw);
// `drawn` also has the access `mode`.
Value VolumeObject(const World& world, size_t lane, const std::string& name, const Value& drawn);
Value ClaimObject(const World& world, size_t lane, const std::string& name, const Value& drawn);

bool Fits(const Value& claim, const Value& volume);
bool Reaches(const World& world, const std::string& node, const Value& volume);
bool IsUsed(const State& state, const std::string& claim);
// Returns the names of the nodes on which all claims of the pod can be served.
std::vector<Value> NodesFor(const World& world, const State& state, const Value& pod);

}  // namespace kp::conformance::consumer_model
