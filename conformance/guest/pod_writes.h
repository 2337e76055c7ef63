// A test's writes of pods and pod templates on a user's cluster. Each gets the fields of FitPod, and the Pod Security
// level of its namespace is raised if the pod needs that.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>

#include "conformance/context.h"
#include "conformance/guest/pod_fit.h"

namespace kp::conformance {

// The methods return what to send instead of their argument. They end the test as not applicable if its pod needs a
// level that the namespace cannot get.
class PodWrites {
 public:
  explicit PodWrites(Context& t) : t_(t) {}

  void LeaveAlone(PodAspect aspect) { left_alone_.Add(aspect); }

  // For a creation or an update of an object of any resource.
  api::Value Object(const client::ObjectRef& ref, const api::Value& object, const client::WriteOptions& options);
  api::Value Patch(const client::ObjectRef& ref, client::PatchType type, const api::Value& patch,
                   const client::WriteOptions& options);
  // Only JSON as ToJson prints it is changed, because any other text has its form on purpose.
  std::string RawBody(const std::string& method, const std::string& target, const std::string& body);

 private:
  FitOptions OptionsFor(const std::string& ns);
  api::Value WithEphemeralContainers(const client::ObjectRef& ref, const api::Value& pod);
  api::Value MergePatch(const client::ObjectRef& ref, client::PatchType type, const api::Value& patch);
  api::Value JsonPatch(const client::ObjectRef& ref, const api::Value& patch);
  void MakeRoomFor(const std::string& ns, const api::Value& pod);

  Context& t_;
  PodAspects left_alone_;
  bool has_own_nodes_ = false;
  std::map<std::string, FitOptions> options_;                // by namespace, as it was at its first pod
  std::set<std::pair<std::string, std::string>> admitting_;  // namespaces, and levels that they are known to allow
};

}  // namespace kp::conformance
