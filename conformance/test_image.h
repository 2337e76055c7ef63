// The image that the tests' pods run: that of fixtures/testpod, by the name under which the nodes can get it, or a
// busybox, whose shell does what it can of the same.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::conformance {

class Context;

inline constexpr std::string_view kBundledImage = "kubeproof/testpod:latest";

const std::string& TestImage();
// For this process and those that it makes, before a test runs.
void UseTestImage(std::string name);
// Whether it is the bundled image, which nodes must have and may not pull. Naming that one with --image allows pulls.
bool IsPreloadedImage();
void AllowPullsOfTestImage();
// The test image without its tag or digest, because policies that restrict registries allow its repository. In place of
// that of a preloaded image, one that cannot be pulled.
std::string TestRepository();
// An image in that repository, for a container that never runs.
std::string UnusedImage(std::string_view tag);
// An image that cannot be pulled.
std::string MissingImage();
// Tests compare only this part of an image, because admission may replace the registry and add a digest.
std::string TagOf(const api::Value& image);
// "busybox", "mirror.example.com:5000/library/busybox:1.36".
bool IsBusybox(std::string_view image);

// A Docker configuration with the login for the image's registry, "" for none.
const std::string& TestImageLogin();
void UseTestImageLogin(std::string docker_config);
// Brings it into the test's namespace, where the tests' pods name it.
void GiveImageLogin(Context& t);

// Labels of the nodes whose platform the image is for, where others are among them; null: it runs on all.
const api::Value& TestNodes();
void UseTestNodes(api::Value labels);
// Whether a pod without tolerations may go to the node, and finds the image there.
bool TakesTestPods(const api::Value& node);

// The spec of a pod with these containers: with the login, and held to the nodes that can run them.
api::Value TestPodSpec(const api::Value& containers);

// A container of the image that does what `args` say: see the commands of fixtures/testpod/main.cc. Ends the test as
// not applicable where the image has no such command.
api::Value TestContainer(std::string_view name, const std::vector<std::string>& args);

}  // namespace kp::conformance
