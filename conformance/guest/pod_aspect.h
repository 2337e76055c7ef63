// The groups of fields that a run adds to test pods on a user's cluster. A test that is about one of them calls
// Context::LeaveAlone before it writes a pod.
#pragma once

namespace kp::conformance {

enum class PodAspect : unsigned {
  kSecurity = 1U << 0U,  // the security contexts of the pod and its containers
  kCpu = 1U << 1U,
  kMemory = 1U << 2U,
  kEphemeralStorage = 1U << 3U,
  kResources = kCpu | kMemory | kEphemeralStorage,  // also the runtime class, which may have an overhead
  kScheduling = 1U << 4U,  // node selector, affinity, tolerations, priority class and runtime class
  kMetadata = 1U << 5U,    // labels and annotations
  kPullSecrets = 1U << 6U,
  kNamespaceLevel = 1U << 7U,  // not a field: the namespace's Pod Security level is not raised for a pod
};

class PodAspects {
 public:
  void Add(PodAspect aspect) { bits_ |= static_cast<unsigned>(aspect); }
  bool Has(PodAspect aspect) const { return (bits_ & static_cast<unsigned>(aspect)) == static_cast<unsigned>(aspect); }

 private:
  unsigned bits_ = 0;
};

}  // namespace kp::conformance
