// The image that the tests' pods run: that of fixtures/testpod, by the name under which the nodes can get it, or a
// busybox, whose shell does what it can of the same.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::conformance {

inline constexpr std::string_view kBundledImage = "kubeproof/testpod:latest";

struct ImageSettings {
  std::string name{kBundledImage};
  bool is_named = false;   // The user has named the image, which allows nodes to pull even the bundled one.
  std::string login = {};  // A Docker configuration with the login for the image's registry, or "".
  api::Value nodes = {};   // The labels of the nodes whose platform the image supports. Null selects all nodes.

  // Returns whether this is the bundled image, which nodes must have and may not pull.
  bool IsPreloaded() const { return !is_named && name == kBundledImage; }
  // Returns the name without its tag or digest, because policies that restrict registries allow that repository. For
  // the bundled image, it returns a repository that cannot be pulled.
  std::string Repository() const;
  // Returns a container that runs `args`, which are a command of fixtures/testpod/main.cc. Throws TestEnd if the image
  // has no such command.
  api::Value Container(std::string_view container_name, const std::vector<std::string>& args) const;
  // Returns the spec of a pod with these containers, which has the login and selects the nodes.
  api::Value PodSpec(const api::Value& containers) const;
  // Returns the Secret with the login, which the namespace of such a pod needs unless `login` is empty.
  api::Value PullSecret() const;
};

// "busybox", "mirror.example.com:5000/library/busybox:1.36".
bool IsBusybox(std::string_view image);
// Tests compare only this part of an image, because admission may replace the registry and add a digest.
std::string TagOf(const api::Value& image);

// The following functions are for the bodies of tests. They apply the settings of the running test.

const std::string& TestImage();
bool IsPreloadedImage();
std::string TestRepository();
// Returns an image in that repository, for a container that never runs.
std::string UnusedImage(std::string_view tag);
// Returns an image that cannot be pulled.
std::string MissingImage();
bool TakesTestPods(const api::Value& node);
api::Value TestPodSpec(const api::Value& containers);
api::Value TestContainer(std::string_view name, const std::vector<std::string>& args);

}  // namespace kp::conformance
