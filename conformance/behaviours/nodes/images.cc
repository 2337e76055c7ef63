#include <algorithm>

#include "conformance/behaviour.h"
#include "conformance/behaviours/pods/pods.h"

namespace kp::conformance {

using client::kPods;

namespace {

// Runtimes add what a name leaves out: "docker.io/", ":latest".
bool Names(const Value& image, std::string_view name) {
  return std::ranges::any_of(image["names"].items(),
                             [&](const Value& known) { return known.AsString().find(name) != std::string_view::npos; });
}

}  // namespace

BEHAVIOUR("nodes/images/are-told-with-the-node") {
  t.MustCreate(kPods, Pod("p"));
  const Value pod = AwaitReadyPod(t, "p");
  const std::string image = ContainerOf(pod, "c")["image"].str();
  t.Cite("095893e88e 621e50cb38");
  t.EventuallyObject(
      client::kNodes, pod["spec"]["nodeName"].str(), "its status names " + image,
      [&](const Value& node) {
        // The default of nodeStatusMaxImages. A kubelet lists the largest images.
        if (node["status"]["images"].size() >= 50) t.NotApplicable("the node has more images than it lists");
        return std::ranges::any_of(node["status"]["images"].items(), [&](const Value& known) {
          return Names(known, image.substr(0, image.rfind(':'))) && known["sizeBytes"].AsInt() > 0;
        });
      },
      60s);
}

}  // namespace kp::conformance
