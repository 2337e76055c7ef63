// The kinds, namespaces and parameters that all trials of ValidatingAdmissionPolicies share.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conformance/behaviours/exchange.h"
#include "conformance/properties/admission/judge.h"

namespace kp::conformance {

// The resources of the kinds Local, which is namespaced, and Global. Both have a status, and the versions v1 and v2.
inline constexpr const char* kLocals = "kubeprooflocals";
inline constexpr const char* kGlobals = "kubeproofglobals";

// A request has a `resource`, which may also be "namespaces" or "pods", a `version`, the number of a `namespace`, a
// `name`, an `operation`, a `subresource` with its slash, and the labels of the `old` and the `new` object. The only
// operation on pods is CONNECT. It names a pod that does not exist, so the answer is 404 if it is admitted.
struct PolicyWorld {
  std::string group;
  std::vector<Value> namespaces;   // the first has no label `colour`, and the second is red
  std::vector<Value> parameters;   // red, blue and plain in each namespace and in none, each with spec.passes
  std::string marker;              // a policy that shows when a binding is in effect
  bool admits_connections = true;  // unless the cluster's own policies forbid them

  const Value& NamespaceOf(const Value& request) const {
    return namespaces[static_cast<size_t>(request["namespace"].AsInt())];
  }
  client::ObjectRef RefOf(const Value& request) const;  // of the collection
  Value ObjectOf(const Value& request, const Value& labels) const;
  Exchange Try(Context& t, const Value& request) const;  // as a dry run
  // Creates another binding, and waits until it is in effect. Admission learns of bindings in their order.
  void AwaitBindings(Trial& t) const;
};

PolicyWorld PreparePolicies(Context& t);

// Kubernetes compiles policies once a second, so requests that directly follow a change would be wasted.
void AwaitCompilation(Context& t);

bool HasWarning(const Exchange& answer, std::string_view own_text);

}  // namespace kp::conformance
