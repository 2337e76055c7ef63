// With a program in the place of `kubeproof image pull` that fetches nothing.
#include "reference/containers/runtime/image_pulls.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <signal.h>

#include <cerrno>
#include <optional>

#include "reference/base/strings.h"
#include "reference/containers/images/test_folder.h"
#include "reference/runtime/posix/posix_env.h"

namespace kp::containers {
namespace {

class ImagePullsTest : public testing::Test {
 protected:
  // Knows the image "good". Says what it was called with, and the logins that it was given.
  ImagePullsTest() {
    const std::string calls = folder_ / "calls";
    WriteProgram("echo \"$@ by $HTTPS_PROXY\" >> " + calls + "\n/bin/cat /dev/stdin >> " + calls +
                 "\ncase $3 in\n"
                 "*good) exit 0;;\n"
                 "*silent) kill -9 $$;;\n"
                 "*) echo one thing >&2; echo kubeproof image: another >&2; exit 1;;\nesac\n");
  }
  void WriteProgram(const std::string& lines) {
    EXPECT_EQ(WriteFile(folder_ / "program", "#!/bin/sh\n" + lines, 0700), Status::Ok());
  }
  void Begin(const std::string& image, const std::vector<std::string>& logins = {}) {
    pulls_.Pull(image, logins, [this](const Status& status) { ended_.push_back(status); });
  }
  Status Pull(const std::string& image, const std::vector<std::string>& logins = {}) {
    ended_.clear();
    Begin(image, logins);
    EXPECT_TRUE(env_.RunUntil([&] { return !ended_.empty(); }, 20s).ok());
    return ended_.empty() ? Status(Code::kInternal, "no end") : ended_[0];
  }

  runtime::posix::PosixEnv env_{{.name = "kubelet"}};
  const TestFolder folder_;
  ImagePulls pulls_{env_, {folder_ / "program", "/store", "/hosts", {"HTTPS_PROXY=http://p"}}};
  std::vector<Status> ended_;
};

TEST_F(ImagePullsTest, RunAProgramThatHearsTheLoginsOfTheRegistryAlone) {
  const std::string other = R"({"auths": {"other.example": {"auth": "YTpi"}}})";
  const std::string own = R"({"auths": {"r.example": {"auth": "YTpi"}}})";
  EXPECT_EQ(Pull("r.example/good", {"nonsense", other, own, R"({"auths": {"r.example": {}}})"}), Status::Ok());
  const std::string call =
      "image pull r.example/good --image-store=/store --docker-config=/dev/stdin --hosts-dir=/hosts --die-with-parent "
      "by http://p\n";
  EXPECT_EQ(*ReadFile(folder_ / "calls"), call + "[" + own + "]");
  const std::string late = R"({"auths": {"r.example": {"auth": "eDp5"}}})";
  ASSERT_EQ(WriteFile(folder_ / "calls", ""), Status::Ok());
  EXPECT_EQ(Pull("r.example/good", {own, other, late}), Status::Ok());
  EXPECT_EQ(*ReadFile(folder_ / "calls"), call + "[" + own + "," + late + "]") << "each may be the right one";
  EXPECT_FALSE(pulls_.busy());
}

TEST_F(ImagePullsTest, TellTheLastWordsOfTheProgram) {
  EXPECT_EQ(Pull("bad"), Status(Code::kUnavailable, "another"));
  EXPECT_EQ(Pull("silent"), Status(Code::kUnavailable, "the process that fetched it was killed"));
}

TEST_F(ImagePullsTest, WhoWantsTheSameWaitsForTheSame) {
  const std::string login = R"({"auths": {"r.example": {"auth": "YTpi"}}})";
  for (int time = 0; time < 2; ++time) {
    Begin("r.example/good");
    Begin("r.example/good", {login});
  }
  EXPECT_TRUE(pulls_.busy());
  EXPECT_TRUE(env_.RunUntil([&] { return ended_.size() == 4; }, 20s).ok());
  EXPECT_THAT(ended_, testing::Each(Status::Ok()));
  const std::string calls = *ReadFile(folder_ / "calls");
  EXPECT_EQ(Split(calls, '\n').size(), 3U) << "one for each login: " << calls;
}

TEST_F(ImagePullsTest, SayWhyThereIsNone) {
  EXPECT_EQ(Pull("a b"), Status(Code::kInvalidArgument, "invalid reference format"));
  EXPECT_EQ(RemoveTree(folder_ / "program"), Status::Ok());
  EXPECT_EQ(Pull("good").message(), "start " + folder_ / "program: no such file or directory");
  ImagePulls none(env_, {"", "/store", "", {}});
  std::optional<Status> ended;
  none.Pull("good", {}, [&](const Status& status) { ended = status; });
  EXPECT_TRUE(env_.RunUntil([&] { return ended.has_value(); }, 20s).ok());
  EXPECT_EQ(ended, Status(Code::kUnimplemented, "not on this machine"));
}

TEST_F(ImagePullsTest, NeverAskARegistryForANameOfThisProject) {
  EXPECT_EQ(Pull("kubeproof/good"), Status(Code::kNotFound, "kubeproof/good: not found, and never pulled"));
}

TEST_F(ImagePullsTest, AProgramEndsWithWhoWantedIt) {
  WriteProgram("echo $$ > " + folder_ / "pid.new; /bin/mv " + folder_ / "pid.new " +
               folder_ / "pid\nexec /bin/sleep 1000\n");
  auto process = PullProcess::Start({folder_ / "program", "/store", "", {}}, "good", "");
  ASSERT_TRUE(process.ok());
  for (int tries = 0; tries < 1000 && !ReadFile(folder_ / "pid").ok(); ++tries) env_.RunFor(10ms);
  EXPECT_FALSE((*process)->Outcome().has_value());
  const auto pid = ParseInt(Trim(*ReadFile(folder_ / "pid")));
  ASSERT_TRUE(pid.has_value());
  process->reset();
  EXPECT_EQ(kill(static_cast<int>(*pid), 0), -1);
  EXPECT_EQ(errno, ESRCH);
}

}  // namespace
}  // namespace kp::containers
