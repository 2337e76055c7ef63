// Whether the image of a container is pulled, and how a failure is reported.
#pragma once

#include <string>

#include "reference/api/views/pod.h"
#include "reference/base/status.h"
#include "reference/kubelet/runtime/images.h"

namespace kp::kubelet {

enum class ImageWay : unsigned char {
  kPresent,  // it is on the node
  kPull,
  kStandIn,  // another takes its place: see stand_in.h
  kMissing,  // it may not be pulled
};

enum class StandIns : unsigned char { kNone, kForMissingImages };

// By imagePullPolicy. `present`: the node has it.
ImageWay WayToImage(const api::PodView& pod, const api::ContainerView& container, bool present, StandIns stand_ins);

// In upstream's words.
struct PullFailure {
  std::string reason;   // of the event
  std::string message;  // of the event
  std::string waiting;  // for the container's status: "ErrImagePull: ..."
};
PullFailure ExplainPull(const std::string& image, const Status& status, ImageWay way);

// The error for an image that the node lacks and may not pull. It is kInvalidArgument if the name is malformed.
Status WhyMissing(const ImageService& images, const std::string& image);

}  // namespace kp::kubelet
