#include "chaos/experiments/install/agent_states.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "chaos/agent/manifest.h"
#include "chaos/agent/orders.h"
#include "chaos/experiments/install/stuck_agents.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

using ::testing::HasSubstr;
using Obstacle = NodeAgent::Obstacle;

api::Value Yaml(const std::string& text) { return api::ParseYamlDocuments(text)->back(); }

AgentObjects OneNode() {
  return {.nodes = {Yaml("{metadata: {name: a, labels: {kubernetes.io/os: linux}}, "
                         "status: {conditions: [{type: Ready, status: 'True'}]}}")},
          .daemon_set = Yaml(AgentManifest("a", {}, {"shop"})).With({"metadata", "uid"}, "set"),
          .now = WallTime() + 1h};
}

NodeAgent AgentWith(const std::string& status, const std::string& warning = "") {
  AgentObjects objects = OneNode();
  if (!status.empty()) objects.pods = {Yaml("{metadata: {uid: pod}, spec: {nodeName: a}, status: " + status + "}")};
  const api::Value event = Yaml(status.empty() ? "involvedObject: {uid: set}" : "involvedObject: {uid: pod}");
  if (!warning.empty()) objects.warnings = {event.With("message", warning)};
  return AgentsOf(objects).front();
}

std::string Waiting(const std::string& reason) {
  return "{containerStatuses: [{name: agent, state: {waiting: {reason: " + reason + "}}}]}";
}

TEST(AgentStates, TheUsualStepsOfAStartAreNoObstacles) {
  EXPECT_EQ(AgentWith("").obstacle, Obstacle::kNone);
  EXPECT_EQ(AgentWith(Waiting("ContainerCreating"), "failed to sync configmap cache").obstacle, Obstacle::kNone);
  EXPECT_EQ(AgentWith(Waiting("ImagePullBackOff"), "Failed to pull image: pull QPS exceeded").obstacle,
            Obstacle::kNone);
  EXPECT_EQ(
      AgentWith("{nominatedNodeName: a, conditions: [{type: PodScheduled, status: 'False', reason: Full}]}").obstacle,
      Obstacle::kNone);
}

TEST(AgentStates, AnObstacleComesWithItsEvidence) {
  const std::pair<NodeAgent, const char*> cases[] = {
      {AgentWith("", "violates PodSecurity"), "created no pod: violates PodSecurity"},
      {AgentWith(Waiting("ImagePullBackOff"), "Failed to pull image: not found"), "not found"},
      {AgentWith(Waiting("ContainerCreating"), "hostPath type check failed"), "hostPath"},
      {AgentWith("{conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable}]}"), "Unschedulable"},
      {AgentWith("{containerStatuses: [{name: agent, restartCount: 1, state: {terminated: {exitCode: 2}}}]}"),
       "exited with code 2"}};
  for (const auto& [agent, evidence] : cases) {
    EXPECT_EQ(agent.obstacle, Obstacle::kFailure) << evidence;
    EXPECT_THAT(agent.reason, HasSubstr(evidence));
  }
}

TEST(StuckAgents, ASandboxGetsTimeForAnotherAttempt) {
  const NodeAgent agent = AgentWith(Waiting("ContainerCreating"), "Failed to create pod sandbox: no cgroups");
  StuckAgents stuck({});
  for (const Time now : {Time(), Time() + 15s}) EXPECT_FALSE(stuck.Observe({agent}, now));
  EXPECT_TRUE(stuck.Observe({agent}, Time() + 20s));
}

TEST(AgentStates, ARunningAgentWithoutALeaseIsSilent) {
  EXPECT_EQ(AgentWith("{conditions: [{type: Ready, status: 'True'}]}").obstacle, Obstacle::kSilence);
}

TEST(AgentStates, AnAgentThatIsTooOldIsNamedWithItsRemedy) {
  AgentObjects objects = OneNode();
  objects.daemon_set = {};
  objects.leases = {ToLease("a", {}, objects.now)};
  EXPECT_EQ(AgentsOf(objects).front().state, NodeAgent::State::kReady);
  objects.leases[0] = objects.leases[0].With({"metadata", "annotations", "chaos.kubeproof/node"}, R"({"clockMs": 5})");
  EXPECT_EQ(AgentsOf(objects).front().reason, "the agent is too old; run `kubeproof chaos agent install` again");
}

TEST(AgentStates, ADaemonSetWithAnUnknownCommandIsNamedWithItsRemedy) {
  AgentObjects objects = OneNode();
  objects.pods = {
      Yaml("{spec: {nodeName: a, containers: [{name: agent, command: [kubeproof, agent]}]}, status: "
           "{containerStatuses: [{name: agent, restartCount: 1, state: {terminated: {exitCode: 2}}}]}}")};
  EXPECT_THAT(AgentsOf(objects).front().reason, HasSubstr("is too old; run `kubeproof chaos agent install` again"));
}

TEST(AgentStates, AnUnlimitedAgentCountsEvenOnANodeThatIsNotReady) {
  AgentObjects objects = OneNode();
  objects.nodes[0] = objects.nodes[0].Without("status");
  EXPECT_EQ(AgentsOf(objects).front().state, NodeAgent::State::kExcluded);
  objects.leases = {ToLease("a", {}, objects.now)};
  EXPECT_EQ(AgentsOf(objects).front().state, NodeAgent::State::kNotReady);
  objects.leases.clear();
  objects.pods = {Yaml("{metadata: {name: old}, spec: {nodeName: a}}")};
  EXPECT_THAT(AgentsOf(objects).front().reason, HasSubstr("delete the pod old"));
}

TEST(StuckAgents, AnObstacleMustLastWhileNoOtherOneGoesAway) {
  const NodeAgent first{.node = "a", .obstacle = Obstacle::kFailure};
  const NodeAgent second{.node = "b", .obstacle = Obstacle::kFailure};
  StuckAgents stuck({});
  EXPECT_FALSE(stuck.Observe({first, second}, Time()));
  EXPECT_FALSE(stuck.Observe({second}, Time() + 4s));
  EXPECT_FALSE(stuck.Observe({second}, Time() + 8s));
  EXPECT_TRUE(stuck.Observe({second}, Time() + 9s));
}

TEST(StuckAgents, WaitsForAnImageThatTheUserIsToLoad) {
  StuckAgents stuck({.awaits_image = true});
  for (const Time now : {Time(), Time() + 1h})
    EXPECT_FALSE(stuck.Observe({AgentWith(Waiting("ErrImageNeverPull"))}, now));
}

}  // namespace
}  // namespace kp::chaos
