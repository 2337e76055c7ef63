#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "conformance/histories/bug_report.h"
#include "conformance/histories/servers.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "properties/history/formats.h"
#include "properties/history/outcome.h"
#include "reference/base/strings.h"

namespace kp::conformance::histories {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::KubeClientOptions;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

Value Slices(const std::vector<std::string>& ips) {
  Value endpoints;
  for (const std::string& ip : ips) endpoints = endpoints.Append(Obj({{"addresses", Arr({ip})}}));
  return Obj({{"items", Arr({Obj({{"ports", Arr({Obj({{"port", 6443}})})}, {"endpoints", endpoints}})})}});
}

KubeClientOptions Verifying(std::string server) {
  return {.servers = {std::move(server)}, .tls = {.mode = transport::TlsOptions::Mode::kTls}};
}

std::vector<std::string> Direct(const KubeClientOptions& own, const std::vector<std::string>& ips) {
  std::vector<std::string> addresses;
  for (const KubeClientOptions& each : DirectAddresses(own, Slices(ips))) addresses.push_back(each.servers.at(0));
  return addresses;
}

TEST(DirectAddresses, AreThoseOfTheEndpointsInTheSameNetwork) {
  const std::vector<std::string> ips = {"10.0.0.1", "fd00::2", "127.0.1.1", "127.0.1.2", "169.254.0.1", "name"};
  EXPECT_THAT(Direct(Verifying("api.example:443"), ips), ElementsAre("10.0.0.1:6443", "[fd00::2]:6443"));
  EXPECT_THAT(Direct(Verifying("127.0.0.1:6443"), ips), ElementsAre("127.0.1.1:6443", "127.0.1.2:6443"));
  EXPECT_THAT(Direct(Verifying("api.example:443"), {"10.0.0.1"}), IsEmpty());
}

TEST(DirectAddresses, AreNoneWithAProxyOrWithoutVerification) {
  std::vector<KubeClientOptions> options(3, Verifying("api.example:443"));
  options[0].proxy = "http://proxy.example:3128";
  options[1].tls.insecure = true;
  options[2].tls.mode = transport::TlsOptions::Mode::kNone;
  options.push_back(Verifying("gateway.example:443/clusters/a"));
  for (const KubeClientOptions& own : options) EXPECT_THAT(Direct(own, {"10.0.0.1", "10.0.0.2"}), IsEmpty());
}

TEST(DirectAddresses, GetARequestOnlyWithACertificateOfTheKubeconfigsAuthority) {
  fixtures::SimCluster cluster({.apiservers = 2, .nodes = 1, .tls = true});
  ASSERT_TRUE(cluster.AwaitReady());
  const auto ask = [&](const KubeClientOptions& own) {
    const auto direct = DirectAddresses(own, Slices({"10.0.2.1", "10.0.2.2"}));
    const auto kube = client::KubeClient::Create(cluster.env(), direct.at(1)).value();
    return fixtures::AwaitResponse(cluster, 5s, [&](auto done) {
      kube->Get({client::kNamespaces, "", "default", ""}, done);
    });
  };
  KubeClientOptions own = cluster.AdminOptions();
  EXPECT_TRUE(ask(own).ok());
  own.tls.ca_pem = fixtures::StrangersCertificate("stranger", {}, cluster.env().Wall()).certificate_pem;
  const auto refused = ask(own);
  ASSERT_FALSE(refused.ok());
  EXPECT_EQ(history::OutcomeOf(refused.error(), history::Effect::kWrites), history::EventType::kFail);
  EXPECT_TRUE(client::IsUnreachable(refused.error()));
  EXPECT_EQ(FindServers(cluster, {}).distinct, 2);
}

TEST(BugReport, NamesTheContradictingOperationsAndKeepsThemAsAHistory) {
  std::vector<history::Event> events;
  const auto add = [&](const char* function, const std::string& name, const char* version) {
    const Value object = Obj({{"metadata", Obj({{"name", name}, {"resourceVersion", version}})}});
    events.push_back({.function = function, .key = "nodes/" + name});
    events.push_back({.type = history::EventType::kOk, .function = function, .key = "nodes/" + name, .value = object});
  };
  add("create", "a", "5");
  add("create", "b", "6");
  add("get", "a", "4");
  const BugReport report = ReportOn(events, {"kube-versions"}, "a server");
  for (const char* part : {"create -> a@5", "get -> a@4", "\nrule: A read", "api-concepts/#semantics-for-get-and-list"})
    EXPECT_THAT(report.message, HasSubstr(part));
  std::string lines;
  for (std::string_view line : Split(Trim(report.counterexample), '\n')) {
    EXPECT_TRUE(line.starts_with("#")) << line;
    if (ConsumePrefix(line, "#| ")) lines += std::string(line) + "\n";
  }
  const std::vector<history::Event> saved = history::ReadHistory(lines, history::Format::kJsonl).value();
  EXPECT_EQ(saved.size(), 4);
  EXPECT_EQ(VerdictOn(saved, "kube-versions").valid, checkers::Valid::kFalse);
}

}  // namespace
}  // namespace kp::conformance::histories
