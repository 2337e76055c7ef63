// The surroundings of the tests on a user's cluster: what its owner's admission and controllers add to namespaces and
// objects. They are observed on probes that no test has touched, so a bug that one test provokes is not part of them.
#pragma once

#include <string>
#include <vector>

#include "conformance/context.h"
#include "conformance/guest/probe_site.h"

namespace kp::conformance {

struct ForeignObject {
  client::Resource resource;  // if it is namespaced, every new namespace gets the object
  api::Value object;          // without the fields that the server has set
};

// A label, an annotation or a finalizer that a controller adds to new objects.
struct ForeignWrite {
  client::Resource resource;
  std::string field;  // of the metadata
  std::string key;
};

struct Surroundings {
  std::string level = {};  // of Pod Security, in a new namespace; "" if every pod is allowed
  std::vector<ForeignObject> objects = {};
  api::Value pod_additions = {};  // see pod_additions.h; null unless a mutating webhook or policy matches pods
  // The changes to pods that a control cannot imitate, such as "spec.runtimeClassName".
  std::vector<std::string> other_pod_changes = {};
  std::vector<ForeignWrite> writes = {};

  bool Has(const client::Resource& resource) const;
  // One phrase for each part, such as "the LimitRange defaults". It is empty on a plain cluster.
  std::vector<std::string> Describe() const;
};

// Reads the surroundings from the run's probe namespace. `t` is a test that has just ended, and whose namespace still
// exists. Anything that the user may not read is missing from the result.
Surroundings ObserveSurroundings(Context& t, const ProbeSite& site);

// Creates one object of each kind that the test has used, and watches it for three seconds.
std::vector<ForeignWrite> ObserveForeignWrites(Context& t);

}  // namespace kp::conformance
