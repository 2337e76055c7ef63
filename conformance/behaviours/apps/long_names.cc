// Workloads whose names leave no room for the suffixes that their controllers append.
#include "conformance/behaviour.h"
#include "conformance/behaviours/nodes/open_nodes.h"
#include "conformance/behaviours/pods/reported_status.h"

namespace kp::conformance {
namespace {

constexpr size_t kLongestSubdomain = 253;
constexpr size_t kLongestDnsLabel = 63;

Value WorkloadWithNameOf(size_t length) { return Deployment(std::string(length, 'n'), 1, Obj({{"app", "long"}})); }

}  // namespace

BEHAVIOUR("apps/deployment/may-have-the-longest-name") {
  t.MustCreate(client::kDeployments, WithUnscheduledPods(WorkloadWithNameOf(kLongestSubdomain)));
  AwaitActivePods(t, "app=long", 1);
}

BEHAVIOUR("apps/daemonset/may-have-the-longest-name") {
  const Value pod = PodOnOneOf("p", OpenNodes(t, 1));
  const Value set = WorkloadWithNameOf(kLongestSubdomain).With("kind", "DaemonSet");
  t.MustCreate(client::kDaemonSets,
               set.With("spec", set["spec"].Without("replicas").With({"template", "spec"}, pod["spec"])));
  AwaitActivePods(t, "app=long", 1);
}

BEHAVIOUR("apps/statefulset/may-have-a-long-name") {
  // The name of the pod ends in "-0", and is also its hostname.
  const Value set = WorkloadWithNameOf(kLongestDnsLabel - 2).With("kind", "StatefulSet");
  t.MustCreate(client::kStatefulSets, WithUnscheduledPods(set.With({"spec", "serviceName"}, "long")));
  AwaitActivePods(t, "app=long", 1);
}

}  // namespace kp::conformance
