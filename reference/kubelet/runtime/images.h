// The images that a node has, and those that it can get (CRI ImageService).
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "reference/base/completion.h"
#include "reference/base/status.h"

namespace kp::kubelet {

struct NodeImage {
  std::vector<std::string> names;
  int64_t bytes = 0;
};

class ImageService {
 public:
  virtual ~ImageService() = default;
  virtual void HasImage(const std::string& image, Completion<bool> done) = 0;
  // kInvalidArgument if the name is malformed.
  virtual Status CheckImageName(const std::string& image) const = 0;
  virtual void ListImages(Completion<std::vector<NodeImage>> done) = 0;
  // `logins` are Docker configurations, which may name the image's registry. kInvalidArgument: no image has such a
  // name.
  virtual void PullImage(const std::string& image, const std::vector<std::string>& logins, Completion<Status> done) = 0;
  // To make room. Those that have just come stay: their containers may be next.
  virtual void RemoveUnused(std::function<void()> done) = 0;
};

}  // namespace kp::kubelet
