// Real pods that the standard CNI plugins connect, with a plugin of the test's own that notes its calls.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "reference/containers/network/network_selection.h"
#include "reference/containers/runtime/test_pods.h"

namespace kp::containers {
namespace {

using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

// Passes the previous result on. It fails while a file has the name of the command, and hangs while one is called hang.
constexpr char kWitness[] = R"sh(#!/bin/sh
here=$(dirname "$0")
request=$(cat)
case $request in *'"prevResult"'*) after=result ;; *) after=nothing ;; esac
echo "$CNI_COMMAND $CNI_IFNAME after $after $([ -e "$CNI_NETNS" ] && echo in || echo without) network" >> "$here/calls"
while [ $CNI_COMMAND = ADD ] && [ -e "$here/hang" ]; do sleep 0.01; done
[ -e "$here/$CNI_COMMAND" ] && { echo '{"code":11,"msg":"told to fail","details":"by the test"}'; exit 1; }
[ $CNI_COMMAND = ADD ] && echo "$request" | sed 's/.*"prevResult":\(.*\),"type":"witness"}/\1/'
exit 0
)sh";
constexpr char kChain[] = R"({"cniVersion": "1.0.0", "name": "test", "plugins": [
  {"type": "ptp", "capabilities": {"ipRanges": true}, "ipam": {"type": "host-local", "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "tuning", "mtu": 1234}, {"type": "witness"}]})";

class CniPods : public ProcessRuntimeTest {
 protected:
  void SetUp() override {
    ProcessRuntimeTest::SetUp();
    if (IsSkipped()) return;
    if (traced_ || access("/usr/lib/cni/ptp", X_OK) != 0)
      GTEST_SKIP() << "not run: namespaces, and containernetworking-plugins";
    runtime_.reset();
    network_ = std::move(*ClusterNetwork::Create(1));  // without the runtime's own bridge
    ASSERT_TRUE(MakeFolders(folder_ / "cni").ok());
    Put("witness", kWitness);
    // The plugin tuning keeps what it has changed in a folder of the machine, unless it is given one.
    std::string chain = kChain;
    Put("10-test.conflist", chain.insert(chain.find(R"("mtu")"), R"("dataDir": ")" + (folder_ / "tuning") + R"(", )"));
    Restart();
  }

  std::vector<kubelet::FoundPod> Restart() {
    runtime_.reset();
    ProcessRuntimeOptions options = Options(folder_ / "node", 1);
    options.cni = {.config_folder = folder_ / "cni", .plugin_folders = {"/usr/lib/cni", folder_ / "cni"}};
    runtime_ = std::move(*ProcessRuntime::Create(env_, options));
    runtime_->containers().OnExit([this](const kubelet::ContainerExit& exit) { exits_[exit.id] = exit; });
    auto found = Await<std::vector<kubelet::FoundPod>>([&](const auto& done) { runtime_->containers().Recover(done); });
    runtime_->SetPodCidr("10.244.1.0/24");
    return found;
  }

  void Put(const std::string& name, const std::string& text = "") {
    ASSERT_TRUE(WriteFile(folder_ / ("cni/" + name), text, 0755).ok());
  }
  void Drop(const std::string& name) { ASSERT_TRUE(RemoveTree(folder_ / ("cni/" + name)).ok()); }
  std::vector<std::string> Calls() {
    const Result<std::string> text = ReadFile(folder_ / "cni/calls");
    std::vector<std::string> lines;
    if (!text.ok() || text->empty()) return lines;
    for (const std::string_view line : Split(Trim(*text), '\n')) lines.emplace_back(line);
    return lines;
  }
  // That host-local has given out.
  std::vector<std::string> Leases() {
    std::vector<std::string> names = NamesIn(folder_ / "node/cni/networks/test");
    std::erase_if(names, [](const std::string& name) { return !name.starts_with("10."); });
    return names;
  }
  void AwaitNothingLeft() {
    EXPECT_TRUE(env_.RunUntil([&] { return NamesIn(folder_ / "node/cni/pods").empty(); }, kPatience).ok());
    EXPECT_THAT(Leases(), IsEmpty());
  }
  std::string TryPod() {
    return Await<Result<kubelet::Sandbox>>([&](const auto& done) { runtime_->containers().RunSandbox(kPod, done); })
        .status()
        .message();
  }

  const kubelet::SandboxConfig kPod{"default", "web", "uid-1", "web"};
};

TEST_F(CniPods, AChainConnectsThePodAndLetsGoOfIt) {
  EXPECT_THAT(OutputOf(Shell("busybox ip address show eth0")),
              testing::AllOf(HasSubstr("mtu 1234"), HasSubstr("inet 10.244.1.2/24")));
  EXPECT_EQ(address_, "10.244.1.2");
  EXPECT_THAT(Leases(), ElementsAre("10.244.1.2"));
  Remove(pods_[0]);
  EXPECT_THAT(Calls(), ElementsAre("ADD eth0 after result in network", "DEL eth0 after result in network"));
  EXPECT_THAT(Leases(), IsEmpty());
}

TEST_F(CniPods, AFailedAddIsUndoneAlsoWhenThatPluginRefusesTheDelete) {
  Put("ADD");
  Put("DEL");
  EXPECT_EQ(TryPod(), "network test: CNI plugin \"witness\" failed (ADD): told to fail; by the test");
  EXPECT_THAT(Calls(), ElementsAre("ADD eth0 after result in network", "DEL eth0 after nothing in network"));
  AwaitNothingLeft();
}

TEST_F(CniPods, AFailedDeleteIsRepeated) {
  RunPod();
  Put("DEL");
  Remove(pods_[0]);
  EXPECT_THAT(Leases(), ElementsAre("10.244.1.2")) << "the plugins before it are not asked yet";
  Drop("DEL");
  AwaitNothingLeft();
}

TEST_F(CniPods, TheNextKubeletFindsThePodAndDeletesItByTheOldConfiguration) {
  RunPod();
  Drop("10-test.conflist");
  const std::vector<kubelet::FoundPod> found = Restart();
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].sandbox.ip, "10.244.1.2");
  Remove(pods_[0]);
  EXPECT_EQ(Calls().back(), "DEL eth0 after result in network");
  AwaitNothingLeft();
}

TEST_F(CniPods, APodThatEndsIsDeletedAlsoWhileNoKubeletRuns) {
  RunPod();
  ASSERT_TRUE(KillSupervisor(folder_ / "node/pods"));
  AwaitNothingLeft();
  RunPod();
  runtime_.reset();
  ASSERT_TRUE(KillSupervisor(folder_ / "node/pods"));
  EXPECT_THAT(Restart(), IsEmpty());
  AwaitNothingLeft();
  EXPECT_EQ(Calls().back(), "DEL eth0 after result without network");
}

TEST_F(CniPods, AnAddThatAKubeletDidNotFinishIsUndone) {
  Put("hang");
  runtime_->containers().RunSandbox(kPod,
                                    [](const Result<kubelet::Sandbox>&) { ADD_FAILURE() << "its kubelet has ended"; });
  ASSERT_TRUE(env_.RunUntil([&] { return !Calls().empty(); }, kPatience).ok());
  EXPECT_THAT(Restart(), IsEmpty());
  Drop("hang");
  AwaitNothingLeft();
}

TEST_F(CniPods, APluginThatHangsIsKilled) {
  Put("hang");
  const CniCall call{
      .command = "ADD", .folders = {folder_ / "cni"}, .request = api::Obj({{"type", "witness"}}), .patience = 20ms};
  EXPECT_EQ(Await<Result<Value>>([&](const auto& done) { CallCniPlugin(env_, call, done); }).status().message(),
            "CNI plugin \"witness\" failed (ADD): no answer within 20ms");
  Drop("hang");
}

TEST_F(CniPods, WhatIsWrongWithTheConfigurationIsSaid) {
  Put("00.conf", R"({"cniVersion": "1.0.0", "name": "first", "type": "missing"})");
  EXPECT_THAT(TryPod(), HasSubstr("network first: no CNI plugin \"missing\" in /usr/lib/cni, "));
  Put("00.conf", R"({"cniVersion": "1.0.0", "name": "first", "type": "../witness"})");
  EXPECT_THAT(TryPod(), HasSubstr("00.conf: type: expected the name of a plugin, got \"../witness\""));
  Drop("00.conf");
  Drop("10-test.conflist");
  EXPECT_THAT(TryPod(), HasSubstr("network is not ready: no CNI configuration"));
}

std::string Selected(std::string_view annotation) {
  const auto selections = ParseNetworkSelections(annotation, "shop");
  if (!selections.ok()) return selections.status().message().substr(selections.status().message().find(": ") + 2);
  std::vector<std::string> words;
  for (const NetworkSelection& each : *selections) words.push_back(each.ns + "/" + each.name + "@" + each.interface);
  return Join(words, " ");
}

TEST(CniNetwork, UsesTheHighestSupportedVersion) {
  const auto chosen = [](const std::string& versions) {
    const auto network = ParseCniNetwork(R"({"name": "a", "plugins": [{"type": "ptp"}], )" + versions + "}");
    return network.ok() ? (*network)["cniVersion"].str() : network.status().message();
  };
  EXPECT_EQ(chosen(R"("cniVersion": "0.3.1", "cniVersions": ["0.4.0", "1.0.0", "1.1.0"])"), "1.0.0");
  EXPECT_EQ(chosen(R"("cniVersions": ["1.1.0"])"), "1.1.0");
  EXPECT_EQ(chosen(R"("cniVersion": "1.1.0")"), "1.1.0");
  EXPECT_EQ(chosen(R"("cniVersions": "1.0.0")"), "cniVersions: expected a list");
}

TEST(NetworkSelection, IsAListOfNamesOrOfObjects) {
  EXPECT_EQ(Selected("a, other/b@fast ,a"), "shop/a@net1 other/b@fast shop/a@net3");
  EXPECT_EQ(Selected(R"([{"name": "a"}, {"name": "b", "namespace": "other", "interface": "fast"}])"),
            "shop/a@net1 other/b@fast");
  EXPECT_EQ(Selected("[]"), "");
  EXPECT_EQ(Selected("a,"), "\"shop/\" is not the name of a network");
  EXPECT_EQ(Selected("a/b/c"), "\"a/b/c\" is not the name of a network");
  EXPECT_EQ(Selected("a@eth0"), "the pod has an interface \"eth0\" already");
  EXPECT_EQ(Selected("a@longer-than-linux-allows"), "\"longer-than-linux-allows\" is not the name of an interface");
  EXPECT_EQ(Selected(R"({"name": "a"})"), "expected a list");
}

TEST(NetworkSelection, WishesGoToThePluginsThatDeclareThem) {
  const auto attach = [](const std::string& wish) {
    const char* config =
        R"({"cniVersion": "1.0.0", "plugins": [{"type": "a", "capabilities": {"ips": true}}, {"type": "b"}]})";
    return AttachmentOf((*ParseNetworkSelections(R"([{"name": "n", )" + wish + "}]", "shop"))[0],
                        api::Obj({{"spec", api::Obj({{"config", config}})}}));
  };
  const CniAttachment attachment = *attach(R"("ips": ["192.0.2.1/24"], "cni-args": {"k": 1})");
  EXPECT_EQ(
      api::ToJson(CniRequest(attachment, 0, Value())),
      R"({"args":{"cni":{"k":1}},"cniVersion":"1.0.0","name":"n","runtimeConfig":{"ips":["192.0.2.1/24"]},"type":"a"})");
  EXPECT_FALSE(CniRequest(attachment, 1, Value()).Has("runtimeConfig"));
  EXPECT_EQ(attach(R"("mac": "02:00:00:00:00:01")").status().message(),
            "network shop/n: none of its plugins has the capability \"mac\"");
}

}  // namespace
}  // namespace kp::containers
