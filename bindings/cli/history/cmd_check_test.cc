#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "bindings/cli/dispatch.h"
#include "fixtures/host/files/test_file.h"

namespace kp::cli {
namespace {

struct Said {
  int code;
  std::string text;  // on both streams
};

Said CheckText(const std::string& history, std::vector<std::string> flags) {
  const fixtures::TestFile file("history", history);
  flags.insert(flags.begin(), {"kubeproof", "history", "check", file.path()});
  std::vector<char*> argv;
  for (std::string& flag : flags) argv.push_back(flag.data());
  testing::internal::CaptureStdout();
  testing::internal::CaptureStderr();
  const int code = Dispatch(static_cast<int>(argv.size()), argv.data());
  std::fflush(stdout);
  const std::string out = testing::internal::GetCapturedStdout();
  return {code, out + testing::internal::GetCapturedStderr()};
}

// Key 0 has 1, key 1 has 2.
constexpr const char* kTuples =
    "{:type :invoke, :process 0, :f :write, :value [0 1]}\n{:type :ok, :process 0, :f :write, :value [0 1]}\n"
    "{:type :invoke, :process 0, :f :write, :value [1 2]}\n{:type :ok, :process 0, :f :write, :value [1 2]}\n"
    "{:type :invoke, :process 0, :f :read, :value [0 nil]}\n{:type :ok, :process 0, :f :read, :value [0 1]}\n";

TEST(CheckCommand, JudgesTuplesOfManyObjects) {
  const Said plain = CheckText(kTuples, {"--model", "register"});
  EXPECT_EQ(plain.code, 1);
  EXPECT_NE(plain.text.find("--independent"), std::string::npos) << plain.text;
  const Said independent = CheckText(kTuples, {"--model", "register", "--independent"});
  EXPECT_EQ(independent.code, 0) << independent.text;
  const Said converted = CheckText(kTuples, {"--independent", "--convert", "porcupine-etcd"});
  EXPECT_EQ(converted.code, 2);
  EXPECT_NE(converted.text.find("line 3: porcupine-etcd supports only one key"), std::string::npos) << converted.text;
}

TEST(CheckCommand, FlagsOfTheSearchAreForEveryWayToAskForIt) {
  const Said cut = CheckText(kTuples, {"--checker", "linearizable:register", "--steps", "0"});
  EXPECT_NE(cut.text.find("--steps must be at least 1"), std::string::npos) << cut.text;
  EXPECT_EQ(CheckText(kTuples, {"--checker", "causal", "--steps", "7"}).code, 2);
}

TEST(CheckCommand, KeepsToItsMemoryOrSaysWhatNeedsMore) {
  const Said little = CheckText(kTuples, {"--checker", "linearizable:register", "--memory", "1"});
  EXPECT_EQ(little.code, 4);
  EXPECT_NE(little.text.find("the program alone takes more than --memory 1 MiB"), std::string::npos) << little.text;
  EXPECT_EQ(CheckText(kTuples, {"--independent", "--checker", "causal", "--memory", "4000"}).code, 0);
  EXPECT_EQ(CheckText(kTuples, {"--model", "register", "--memory", "0"}).code, 2);
}

TEST(CheckCommand, CallsClientsByTheirNames) {
  const Said said =
      CheckText("{:type :invoke, :process \"ann\", :f :read}\n{:type :ok, :process \"ann\", :f :read, :value 7}\n",
                {"--model", "register"});
  EXPECT_NE(said.text.find("read 7 by ann"), std::string::npos) << said.text;
}

TEST(CheckCommand, SaysWhatIsWrongWithAFile) {
  const Said empty = CheckText("", {"--model", "register"});
  EXPECT_EQ(empty.code, 2);
  EXPECT_NE(empty.text.find("is empty"), std::string::npos) << empty.text;
  const Said unknown = CheckText("{:type :invoke, :process 0, :f :push}", {"--model", "register"});
  EXPECT_NE(unknown.text.find("not \"push\" (line 1)"), std::string::npos) << unknown.text;
}

}  // namespace
}  // namespace kp::cli
