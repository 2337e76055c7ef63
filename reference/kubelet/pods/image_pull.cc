#include "reference/kubelet/pods/image_pull.h"

#include <algorithm>

#include "reference/base/strings.h"

namespace kp::kubelet {

using api::ContainerView;
using api::PodView;
using api::Value;

namespace {

// By `kubectl debug`: whoever adds a container wants its programs.
bool IsAdded(const PodView& pod, const ContainerView& container) {
  const auto added = pod.EphemeralContainers();
  return std::any_of(added.begin(), added.end(),
                     [&](const Value& spec) { return ContainerView(spec).Name() == container.Name(); });
}

}  // namespace

ImageWay WayToImage(const PodView& pod, const ContainerView& container, bool present, StandIns stand_ins) {
  const std::string_view policy = container.ImagePullPolicy();
  const bool has_stand_ins = stand_ins == StandIns::kForMissingImages;
  if (has_stand_ins && !present && !IsAdded(pod, container)) return ImageWay::kStandIn;
  // With stand-ins, an image that is here is taken as it is, whatever its registry has by now.
  const bool asks = policy == "Always" && !has_stand_ins;
  if (asks || (policy != "Never" && !present)) return ImageWay::kPull;
  return present ? ImageWay::kPresent : ImageWay::kMissing;
}

Status WhyMissing(const ImageService& images, const std::string& image) {
  const Status named = images.CheckImageName(image);
  return named.ok() ? Status(Code::kNotFound, "no such image") : named;
}

PullFailure ExplainPull(const std::string& image, const Status& status, ImageWay way) {
  if (way != ImageWay::kPull && status.code() != Code::kInvalidArgument) {
    const std::string words = "Container image " + Quote(image) + " is not present with pull policy of Never";
    return {"ErrImageNeverPull", words, "ErrImageNeverPull: " + words};
  }
  if (status.code() == Code::kInvalidArgument) {
    const std::string words = "Failed to apply default image tag " + Quote(image) + ": couldn't parse image name " +
                              Quote(image) + ": " + status.message();
    return {"InspectFailed", words, "InvalidImageName: " + words};
  }
  return {"Failed", "Failed to pull image " + Quote(image) + ": " + status.message(),
          "ErrImagePull: " + status.message()};
}

}  // namespace kp::kubelet
