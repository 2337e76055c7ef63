#include "reference/containers/runtime/container_spec.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <csignal>
#include <functional>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "reference/containers/seccomp/capabilities.h"
#include "reference/containers/seccomp/seccomp_profile.h"

namespace kp::containers {
namespace {

using kubelet::VolumePlace;
using testing::ElementsAre;

using Words = std::vector<std::string>;

class ContainerSpecTest : public testing::Test {
 protected:
  ContainerSpecTest() { image_.config.entrypoint = {"run"}; }
  ContainerSpec Spec() const {
    const auto spec = SpecOf(config_, image_, "web");
    EXPECT_EQ(spec.status(), Status::Ok());
    return spec.ok() ? *spec : ContainerSpec();
  }
  std::string Refusal() const { return SpecOf(config_, image_, "web").status().message(); }

  kubelet::ContainerConfig config_;
  Image image_;
};

// core/v1 Container: the image's arguments go with its own command alone.
TEST_F(ContainerSpecTest, ThePodsWordsReplaceTheImages) {
  image_.config.command = {"fast"};
  const std::tuple<Words, Words, Words> cases[] = {
      {{}, {}, {"run", "fast"}}, {{"sh"}, {}, {"sh"}}, {{}, {"x"}, {"run", "x"}}, {{"sh"}, {"x"}, {"sh", "x"}}};
  for (const auto& [command, args, words] : cases) {
    config_.command = command;
    config_.args = args;
    EXPECT_EQ(Spec().process.arguments, words);
  }
}

TEST_F(ContainerSpecTest, EachVariableHasItsLastValue) {
  EXPECT_THAT(Spec().process.environment, ElementsAre("HOSTNAME=web"));
  image_.config.environment = {"PATH=/bin:/a=b", "A=image", "EMPTY=", "BARE"};
  config_.environment = {{"A", "pod"}, {"HOSTNAME", "mine"}};
  EXPECT_THAT(Spec().process.environment, ElementsAre("PATH=/bin:/a=b", "EMPTY=", "BARE=", "A=pod", "HOSTNAME=mine"));
}

TEST_F(ContainerSpecTest, TheUserIsThePodsOrTheImages) {
  using Id = std::optional<int64_t>;
  const std::tuple<Id, Id, const char*, const char*> cases[] = {
      {{}, {}, "", ""},      {{}, {}, "nobody", "nobody"}, {1000, {}, "7:8", "1000"}, {{}, 5, "", "0:5"},
      {{}, 5, "7:8", "7:5"}, {1000, 5, "", "1000:5"},      {{}, {}, "7:8", "7"},
  };
  for (const auto& [user, group, by_image, result] : cases) {
    config_.security.user = user;
    config_.security.group = group;
    image_.config.user = by_image;
    EXPECT_EQ(Spec().process.user, result);
  }
}

TEST_F(ContainerSpecTest, RootIsRefusedWhereThePodSaysSo) {
  config_.security.must_not_be_root = true;
  const std::string root = "container has runAsNonRoot and image will run as root";
  const std::pair<const char*, std::string> users[] = {
      {"", root},
      {"0", root},
      {"0:5", root},
      {"root", root},
      {"nobody:5",
       "container has runAsNonRoot and image has non-numeric user (nobody), cannot verify user is non-root"},
      {"1000", ""},
      {"1000:0", ""},
  };
  for (const auto& [user, refusal] : users) {
    image_.config.user = user;
    EXPECT_EQ(Refusal(), refusal) << user;
  }
  image_.config.user = "";
  config_.security.group = 5;
  EXPECT_EQ(Refusal(), root) << "the user is root in any group";
}

TEST_F(ContainerSpecTest, CapabilitiesAreDroppedAndThenAdded) {
  const auto all = static_cast<int64_t>(*ParseCapabilities({"ALL"}));
  const auto usual = static_cast<int64_t>(DefaultCapabilities());
  const auto one = static_cast<int64_t>(*ParseCapabilities({"CHOWN"}));
  EXPECT_EQ(Spec().process.capabilities, usual);
  config_.security.drop_capabilities = {"CHOWN"};
  EXPECT_EQ(Spec().process.capabilities, usual & ~one);
  config_.security.drop_capabilities = {"ALL"};
  config_.security.add_capabilities = {"CHOWN"};
  EXPECT_EQ(Spec().process.capabilities, one);
  config_.security.privileged = true;
  EXPECT_EQ(Spec().process.capabilities, all);
  config_.security.drop_capabilities = {"Fly"};
  EXPECT_EQ(Refusal(), "unknown capability \"Fly\"");
  config_.security = {};
  config_.security.add_capabilities = {"Swim"};
  EXPECT_EQ(Refusal(), "unknown capability \"Swim\"");
}

TEST_F(ContainerSpecTest, NothingRunsWithoutACommand) {
  image_.config.entrypoint.clear();
  EXPECT_EQ(SpecOf(config_, image_, "web").status(), Status(Code::kFailedPrecondition, "no command specified"));
}

TEST_F(ContainerSpecTest, VolumesOfTheImageAreThoseThatThePodLeaves) {
  image_.config.volumes = {"/cache", "/data"};
  EXPECT_THAT(Spec().volumes, ElementsAre("/cache", "/data"));
  config_.mounts = {{.volume = "v", .place = {}, .container_path = "/data", .sub_path = ""}};
  EXPECT_THAT(Spec().volumes, ElementsAre("/cache"));
}

TEST_F(ContainerSpecTest, TheSignalToStopAtIsThePodsOrTheImages) {
  EXPECT_EQ(Spec().stop_signal, 0);
  image_.config.stop_signal = "SIGQUIT";
  EXPECT_EQ(Spec().stop_signal, SIGQUIT);
  config_.stop_signal = "SIGUSR1";
  EXPECT_EQ(Spec().stop_signal, SIGUSR1);
}

TEST_F(ContainerSpecTest, KernelFilesAreHiddenUnlessThePodSaysOtherwise) {
  EXPECT_THAT(Spec().hidden, testing::Contains("/proc/kcore"));
  EXPECT_THAT(Spec().read_only_paths, testing::Contains("/proc/sys"));
  config_.security.sees_kernel_files = true;
  EXPECT_TRUE(Spec().hidden.empty() && Spec().read_only_paths.empty());
}

TEST_F(ContainerSpecTest, MountsAreHeardOfAsThePodSays) {
  const auto propagation = [&](VolumePlace::Kind kind, kubelet::Propagation wanted) {
    kubelet::Mount mount;
    mount.place.kind = kind;
    mount.propagation = wanted;
    config_.mounts = {mount};
    return Spec().mounts.at(0).propagation;
  };
  EXPECT_EQ(propagation(VolumePlace::Kind::kHost, kubelet::Propagation::kNone), "");
  EXPECT_EQ(propagation(VolumePlace::Kind::kHost, kubelet::Propagation::kFromNode), "slave");
  EXPECT_EQ(propagation(VolumePlace::Kind::kHost, kubelet::Propagation::kBothWays), "shared");
  EXPECT_EQ(propagation(VolumePlace::Kind::kMemory, kubelet::Propagation::kBothWays), "") << "the node never sees it";
}

TEST_F(ContainerSpecTest, SystemCallsAreFilteredByCapabilities) {
  EXPECT_EQ(Spec().process.seccomp, "") << "nobody asked for it";
  config_.security.seccomp = kubelet::Seccomp::kRuntimeDefault;
  EXPECT_EQ(Spec().process.seccomp, *DefaultSeccompProgram(DefaultCapabilities()));
  config_.security.add_capabilities = {"SYS_ADMIN"};
  EXPECT_EQ(Spec().process.seccomp, *DefaultSeccompProgram(static_cast<uint64_t>(Spec().process.capabilities)));
  EXPECT_NE(Spec().process.seccomp, *DefaultSeccompProgram(DefaultCapabilities()));
  config_.security.privileged = true;
  EXPECT_EQ(Spec().process.seccomp, "");
  config_.security = {};
  config_.security.seccomp = kubelet::Seccomp::kProfile;
  config_.security.seccomp_profile = "/no/such/profile";
  EXPECT_THAT(Refusal(), testing::StartsWith("cannot load seccomp profile \"/no/such/profile\": "));
}

TEST_F(ContainerSpecTest, AProgramStartsInAFolder) {
  EXPECT_EQ(Spec().process.folder, "/");
  image_.config.folder = "/srv";
  EXPECT_EQ(Spec().process.folder, "/srv");
  config_.folder = "/mine";
  EXPECT_EQ(Spec().process.folder, "/mine");
}

TEST_F(ContainerSpecTest, TheRestIsAsThePodSays) {
  image_.layers = {"/layers/a", "/layers/b"};
  config_.name = "c";
  config_.attempt = 3;
  config_.mounts = {{"v", {VolumePlace::Kind::kHost, "/data", ""}, "/there", "part", true}};
  config_.beside = "other";
  config_.resources = {512, 50'000, 1 << 20, 750};
  config_.message_from_log = true;
  config_.security.groups = {7};
  const ContainerSpec spec = Spec();
  EXPECT_EQ(spec.name, "c");
  EXPECT_EQ(spec.attempt, 3);
  EXPECT_EQ(spec.layers, image_.layers);
  ASSERT_EQ(spec.mounts.size(), 1U);
  EXPECT_EQ(spec.mounts[0].source, "/data");
  EXPECT_EQ(spec.mounts[0].part, "part");
  EXPECT_EQ(spec.mounts[0].target, "/there");
  EXPECT_TRUE(spec.mounts[0].read_only);
  EXPECT_EQ(spec.beside, "other");
  EXPECT_EQ(spec.resources.cpu_shares, 512);
  EXPECT_EQ(spec.resources.cpu_quota_micros, 50'000);
  EXPECT_EQ(spec.resources.memory_bytes, 1 << 20);
  EXPECT_EQ(spec.oom_score_adjustment, 750);
  EXPECT_TRUE(spec.message_from_log);
  EXPECT_THAT(spec.process.groups, ElementsAre(7));
}

TEST_F(ContainerSpecTest, EachSwitchIsItsOwn) {
  const std::pair<bool*, std::function<bool(const ContainerSpec&)>> switches[] = {
      {&config_.security.read_only_root, [](const ContainerSpec& spec) { return spec.read_only_root; }},
      {&config_.security.privileged, [](const ContainerSpec& spec) { return spec.privileged; }},
      {&config_.security.may_gain_privileges,
       [](const ContainerSpec& spec) { return !spec.process.no_new_privileges; }},
      {&config_.terminal, [](const ContainerSpec& spec) { return spec.process.terminal; }},
      {&config_.input, [](const ContainerSpec& spec) { return spec.process.input; }},
      {&config_.input_once, [](const ContainerSpec& spec) { return spec.process.input_once; }},
  };
  for (const auto& [option, shown] : switches) {
    for (const bool on : {true, false}) {
      *option = on;
      EXPECT_EQ(shown(Spec()), on);
    }
  }
}

}  // namespace
}  // namespace kp::containers
