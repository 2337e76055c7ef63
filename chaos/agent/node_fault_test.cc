#include "chaos/agent/node_fault.h"

#include <gtest/gtest.h>

#include "chaos/agent/manifest.h"
#include "chaos/agent/orders.h"
#include "reference/api/codecs/json.h"
#include "reference/api/codecs/yaml.h"

namespace kp::chaos {
namespace {

TEST(Fault, SurvivesTheWayToAnAgent) {
  const Fault fault{.kind = FaultKind::kHttpError,
                    .containers = {"a1", "b2"},
                    .peer = "10.0.0.0/8",
                    .port = 80,
                    .probability = 0.25,
                    .lasts = 1500ms,
                    .path = "/cart/*",
                    .status = 429,
                    .headers = {{"Retry-After", "1"}}};
  const Order order{.name = "fault-1", .run = "x", .faults = {{"node-1", fault}}};
  const auto received = OrderFor("node-1", order.ToObject());
  ASSERT_TRUE(received.ok()) << received.status().message();
  EXPECT_EQ(*received, fault);
  EXPECT_EQ(OrderFor("node-2", order.ToObject()).status().code(), Code::kNotFound);
}

TEST(Fault, IsRefusedWithTheReason) {
  const std::vector<std::string> pod = {"a1"};
  const std::vector<std::pair<Fault, std::string>> wrong = {
      {{.kind = FaultKind::kKill}, "kill needs pods, or a component of the node"},
      {{.kind = FaultKind::kCpu, .component = "kubelet"}, "cpu cannot target a node component"},
      {{.kind = FaultKind::kMemory, .containers = pod}, "memory needs a size"},
      {{.kind = FaultKind::kPause, .containers = pod, .port = 80}, "pause has no port"},
      {{.kind = FaultKind::kFullDisk, .containers = pod, .folder = "data"},
       "full-disk needs an absolute path in `folder`"},
      {{.kind = FaultKind::kPartition, .containers = pod, .port = 65616}, "partition needs a port between 1 and 65535"},
      {{.kind = FaultKind::kFullDisk, .containers = pod, .folder = "/data", .size = -1},
       "full-disk needs a size that is not negative"},
      {{.kind = FaultKind::kClockSkew, .containers = pod}, "clock-skew needs an amount"},
      {{.kind = FaultKind::kSyscallError, .containers = pod, .calls = {"conect"}},
       "syscall-error does not support the system call \"conect\""},
      {{.kind = FaultKind::kSyscallError, .containers = pod, .calls = {"exit_group"}},
       "syscall-error cannot hit exit_group, which never fails"},
      {{.kind = FaultKind::kIoError, .containers = pod, .calls = {"connect"}},
       "io-error needs calls among open, read, write and sync"},
      {{.kind = FaultKind::kIoError, .containers = pod, .error = "EOI"}, "io-error does not support the error \"EOI\""},
      {{.kind = FaultKind::kHttpError, .port = 80}, "http-error needs pods"},
      {{.kind = FaultKind::kHttpRewrite, .containers = pod, .port = 80},
       "http-rewrite needs a status, headers or a body"},
      {{.kind = FaultKind::kWrongDns, .answer = "shop"},
       "wrong-dns needs an answer that is an address, NXDOMAIN or SERVFAIL"},
  };
  for (const auto& [fault, message] : wrong) EXPECT_EQ(CheckNodeFault(fault).message(), message);
}

TEST(Fault, WithAWrongFieldHitsNothing) {
  const std::vector<std::pair<std::string, std::string>> wrong = {
      {R"({"fault":"full-disk","folder":"/data","size":"1Gi"})", "size must be a whole number"},
      {R"({"fault":"partition","port":"5432"})", "port must be a whole number"},
      {R"({"fault":"partition","port":4294967376})", "partition needs a port between 1 and 65535"},
      {R"({"fault":"cpu","containers":"3f2a"})", "containers must be a list of IDs"},
      {R"({"fault":"cpu","containers":[7]})", "containers must be a list of IDs"},
      {R"({"fault":"partition","peer":null})", "peer must be a string"},
      {R"({"fault":"partition","ports":5432})", "no field \"ports\""},
      {R"(["partition"])", "a fault must be an object"},
  };
  for (const auto& [text, message] : wrong)
    EXPECT_EQ(ToNodeFault(*api::ParseJson(text)).status().message(), message) << text;
}

TEST(Fault, ByHandHasNoEmptyValueThatMeansAll) {
  for (const char* field :
       {R"("size":0)", R"("containers":[])", R"("peer":"")", R"("probability":0.0)", R"("for":"0s")"}) {
    EXPECT_FALSE(CheckNothingIsEmpty(*api::ParseJson("{" + std::string(field) + "}")).ok()) << field;
  }
  EXPECT_TRUE(CheckNothingIsEmpty(*api::ParseJson(R"({"size":1,"after":0,"for":"1s","peer":"10.0.0.1"})")).ok());
}

TEST(Fault, ReportSurvivesTheWayToTheController) {
  const AgentReport report{.faults = {{"fault-1", {FaultState::kOver, "hit 3 packets"}}},
                           .lacks = {{"delay", "the node's kernel has no netem"}}};
  const AgentReport received = ToAgentReport(ToLease("node-1", report, WallTime()));
  EXPECT_EQ(received.faults, report.faults);
  EXPECT_EQ(received.lacks, report.lacks);
}

TEST(AgentManifest, AsksForNoMoreThanItsFaultsNeed) {
  EXPECT_EQ(CapabilitiesFor({FaultKind::kPause}), std::vector<std::string>{"SYS_PTRACE"});
  const auto objects = api::ParseYamlDocuments(AgentManifest("kubeproof:1", {FaultKind::kKill}), {});
  ASSERT_TRUE(objects.ok()) << objects.status().message();
  const api::Value& pod = objects->back()["spec"]["template"]["spec"];
  EXPECT_EQ(pod["containers"][0]["image"].AsString(), "kubeproof:1");
  const api::Value& capabilities = pod["containers"][0]["securityContext"]["capabilities"];
  EXPECT_EQ(capabilities["add"].size(), 1U);
  EXPECT_EQ(capabilities["add"][0].AsString(), "KILL");
}

TEST(Fault, AnUnattendedOneNeedsADuration) {
  Fault fault{.kind = FaultKind::kReset,
              .containers = {"3f2a"},
              .lasts = 1s,
              .follows = {"uid/web"},
              .ports = {6443},
              .unattended = true,
              .spares_node = true};
  EXPECT_EQ(*ToNodeFault(ToValue(fault)), fault);
  fault.lasts = 0s;
  EXPECT_EQ(ToNodeFault(ToValue(fault)).status().message(), "reset needs a duration if it is unattended");
}

TEST(Fault, AnOrderOfAnEarlierVersionKeepsItsForm) {
  const api::Value order = *api::ParseJson(R"({"fault":"kill","containers":["3f2a"],"for":"10s"})");
  EXPECT_EQ(ToValue(*ToNodeFault(order)), order);
}

}  // namespace
}  // namespace kp::chaos
