// What the programs of the test image find and leave in a simulated container.
#include "reference/kubelet/simulated/sim_program.h"

#include <gtest/gtest.h>

namespace kp::kubelet {
namespace {

using Words = std::vector<std::string>;

// One container with two volumes: "v" at /v, and a part of "w" at /w/ that is there for reading only.
class SimProgramTest : public testing::Test {
 protected:
  // "goes on", or its exit code and its last words: "0 text\n".
  std::string Run(const Words& args) {
    ContainerConfig config;
    config.command = {"/testpod"};
    config.args = args;
    config.environment = {{"A", "old"}, {"A", "new"}, {"B", "b"}};
    config.mounts.push_back({.volume = "v", .place = {}, .container_path = "/v", .sub_path = "", .read_only = false});
    config.mounts.push_back({.volume = "w", .place = {}, .container_path = "/w/", .sub_path = "p", .read_only = true});
    const auto outcome = RunSimProgram(config, "uid", files_, memory_);
    return outcome ? std::to_string(outcome->exit_code) + " " + outcome->words : "goes on";
  }
  std::string Written(const std::string& path) {
    const std::string* text = files_.Read(path);
    return text == nullptr ? "(none)" : *text;
  }

  SimFiles files_;
  std::optional<std::string> memory_;
};

TEST_F(SimProgramTest, TellsVariablesAndFiles) {
  files_.Write("/pods/uid/v/f", "text");
  files_.Write("/pods/uid/w/p/f", "part");
  EXPECT_EQ(Run({"tell", "env", "A", "B"}), "0 new\nb\n") << "the last of two that have one name";
  EXPECT_EQ(Run({"tell", "env", "B", "none", "A"}), "1 b\n");
  EXPECT_EQ(Run({"tell", "cat", "/v/f", "/w/f"}), "0 text\npart\n");
  for (const char* missing : {"/v", "/vf", "/v/g", "/f", "/w"})
    EXPECT_EQ(Run({"tell", "cat", missing}), "1 ") << missing;
}

TEST_F(SimProgramTest, WritesWhereItMay) {
  EXPECT_EQ(Run({"write", "/v/f", "text"}), "0 ");
  EXPECT_EQ(Written("/pods/uid/v/f"), "text");
  EXPECT_EQ(Run({"write", "/w/f", "text"}), "1 ");
  EXPECT_EQ(Written("/pods/uid/w/p/f"), "(none)");
  EXPECT_EQ(Run({"write", "/tmp/f", "text"}), "0 ") << "it goes with the container";
  EXPECT_EQ(Run({"write", "/v/f"}), "goes on") << "there is nothing to write";
  EXPECT_EQ(Run({"write", "/v/g", "text", "0666"}), "0 ");
  EXPECT_EQ(Run({"tell", "files", "/v/g", "/v"}),
            "0 /v/g: mode 100666 owner 0:0 size 4\ntext\n"
            "/v: mode 40777 owner 0:0 size 0\n");
  EXPECT_EQ(Run({"hold", "/v/f", "held"}), "goes on");
  EXPECT_EQ(Written("/pods/uid/v/f"), "held");
  EXPECT_EQ(Run({"hold", "/v/f"}), "goes on");
  EXPECT_EQ(Written("/pods/uid/v/f"), "held");
}

TEST_F(SimProgramTest, AMarkIsFoundTheSecondTime) {
  EXPECT_EQ(Run({"mark", "/v/m"}), "1 ");
  EXPECT_EQ(Run({"mark", "/v/m"}), "0 ");
}

TEST_F(SimProgramTest, AwaitsTheFirstFileAndThenWantsAll) {
  const Words await = {"await", "/v/a", "new", "/v/b", "new"};
  EXPECT_EQ(Run(await), "goes on");
  files_.Write("/pods/uid/v/a", "old");
  EXPECT_EQ(Run(await), "goes on");
  files_.Write("/pods/uid/v/a", "new");
  files_.Write("/pods/uid/v/b", "old");
  EXPECT_EQ(Run(await), "1 ");
  files_.Write("/pods/uid/v/b", "new");
  EXPECT_EQ(Run(await), "0 ");
}

TEST_F(SimProgramTest, EndsOnceAFileHasChanged) {
  const Words changed = {"changed", "/v/f"};
  EXPECT_EQ(Run(changed), "1 ") << "there is none";
  files_.Write("/pods/uid/v/f", "one");
  EXPECT_EQ(Run(changed), "goes on");
  EXPECT_EQ(Run(changed), "goes on");
  files_.Write("/pods/uid/v/f", "two");
  EXPECT_EQ(Run(changed), "0 ");
}

TEST(SimProgram, KnowsWhomItAsksAndWhomItSeeks) {
  const auto config = [](const Words& args) {
    ContainerConfig made;
    made.args = args;
    return made;
  };
  EXPECT_EQ(AskedHost(config({"tell", "get", "web:80"})), "web:80");
  for (const Words& args : {Words{"tell", "get"}, Words{"tell", "env", "A"}, Words{"ask", "get", "web:80"}})
    EXPECT_EQ(AskedHost(config(args)), "");
  EXPECT_EQ(Repetitions(config({"tell", "get", "web:80"})), 1);
  EXPECT_EQ(AskedHost(config({"tell", "repeat", "7", "send", "web:80"})), "udp://web:80");
  EXPECT_EQ(Repetitions(config({"tell", "repeat", "7", "send", "web:80"})), 7);
  EXPECT_EQ(SoughtWord(config({"meet", "w"})), "w");
  for (const Words& args : {Words{"meet"}, Words{"meet", "w", "x"}, Words{"http", "w"}})
    EXPECT_EQ(SoughtWord(config(args)), "");
  EXPECT_TRUE(HasWord(config({"http", "a-word-in-it"}), "word"));
  EXPECT_FALSE(HasWord(config({"http"}), "word"));
}

TEST(SimProgram, VolumesLieWhereTheirKindSays) {
  EXPECT_EQ(SimPathOf("uid", "v", {}), "/pods/uid/v");
  EXPECT_EQ(SimPathOf("uid", "v", {.kind = VolumePlace::Kind::kHost, .path = "/srv"}), "/srv");
  EXPECT_EQ(SimPathOf("uid", "v", {.kind = VolumePlace::Kind::kKept, .path = "data"}), "/kept/data");
}

TEST(SimFiles, AFolderIsWhatWasMadeOrHasFiles) {
  SimFiles files;
  files.MakeFolder("/made");
  files.Write("/a/f", "12345");
  files.Write("/a/b/g", "67");
  files.Write("/ab", "8");
  for (const char* folder : {"/made", "/a", "/a/b"}) EXPECT_TRUE(files.HasFolder(folder)) << folder;
  for (const char* none : {"/a/f", "/ab", "/b", "/mad"}) EXPECT_FALSE(files.HasFolder(none)) << none;
  EXPECT_EQ(files.BytesIn("/a"), 7);
  EXPECT_EQ(files.BytesIn("/ab"), 0);
  files.Remove("/a");
  files.Remove("/made");
  EXPECT_FALSE(files.HasFolder("/a") || files.HasFolder("/made"));
  EXPECT_TRUE(files.HasFile("/ab"));
}

}  // namespace
}  // namespace kp::kubelet
