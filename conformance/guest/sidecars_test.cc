#include "conformance/guest/sidecars.h"

#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"

namespace kp::conformance {
namespace {

Sidecars MeshSidecars() {
  return SidecarsIn(
      *api::ParseYaml("spec: {containers: [{name: c}], initContainers: [{name: i}]}"),
      *api::ParseYaml("spec: {containers: [{name: proxy}, {name: c}], initContainers: [{name: i}, {name: setup}]}"));
}

std::string PhaseBesideProxy(const std::string& policy, const std::string& state, const Sidecars& sidecars) {
  const api::Value pod =
      *api::ParseYaml("{spec: {restartPolicy: " + policy + "}, status: {phase: Running, containerStatuses: " +
                      "[{name: c, state: " + state + "}, {name: proxy, state: {running: {}}}]}}");
  return std::string(OwnPhase(pod, sidecars));
}

TEST(Sidecars, AreTheContainersThatWereNotSent) {
  EXPECT_EQ(MeshSidecars().names, (std::set<std::string>{"proxy", "setup"}));
  EXPECT_EQ(MeshSidecars().ordinary, std::set<std::string>{"proxy"});
}

TEST(Sidecars, ShiftTheIndexesOfContainersAfterThem) {
  EXPECT_EQ(FieldAfterInjection("spec.containers[1].ports[0]", MeshSidecars()), "spec.containers[2].ports[0]");
  EXPECT_EQ(FieldAfterInjection("spec.initContainers[0].name", MeshSidecars()), "spec.initContainers[0].name");
  EXPECT_EQ(FieldAfterInjection("spec.containers", MeshSidecars()), "spec.containers");
}

TEST(Sidecars, DoNotCountForThePhase) {
  const Sidecars mesh = MeshSidecars();
  EXPECT_EQ(PhaseBesideProxy("Never", "{terminated: {exitCode: 0}}", mesh), "Succeeded");
  EXPECT_EQ(PhaseBesideProxy("Never", "{terminated: {exitCode: 1}}", mesh), "Failed");
  EXPECT_EQ(PhaseBesideProxy("Never", "{running: {}}", mesh), "Running");
  EXPECT_EQ(PhaseBesideProxy("OnFailure", "{terminated: {exitCode: 1}}", mesh), "Running");
  EXPECT_EQ(PhaseBesideProxy("Always", "{terminated: {exitCode: 0}}", mesh), "Running");
}

TEST(Sidecars, DoNotHideAWrongPhaseOfAPodWithoutThem) {
  const api::Value pod = *api::ParseYaml(
      "{spec: {restartPolicy: Never}, status: {phase: Running, containerStatuses: [{name: c, state: {terminated: "
      "{}}}]}}");
  EXPECT_EQ(OwnPhase(pod, MeshSidecars()), "Running");
}

}  // namespace
}  // namespace kp::conformance
