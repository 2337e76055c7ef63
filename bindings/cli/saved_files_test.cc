// Files that people hand over say the same however an editor or a shell has saved them.
#include <gtest/gtest.h>

#include "bindings/cli/dispatch.h"
#include "fixtures/host/files/test_file.h"
#include "reports/render.h"

namespace kp::cli {
namespace {

std::string WithWindowsLineEnds(const std::string& text) {
  std::string changed;
  for (const char c : text) changed += c == '\n' ? "\r\n" : std::string(1, c);
  return changed;
}

// Of ASCII, with a byte order mark.
std::string InUtf16(const std::string& text) {
  std::string changed = "\xff\xfe";
  for (const char c : text) changed += {c, '\0'};
  return changed;
}

// Exit code and output of `kubeproof WORDS...`, with a file of this content in place of "FILE".
std::string Answer(std::vector<std::string> words, const std::string& content) {
  const fixtures::TestFile file("file", content);
  words.insert(words.begin(), "kubeproof");
  std::vector<char*> argv;
  for (std::string& word : words) {
    if (const size_t at = word.find("FILE"); at != std::string::npos) word.replace(at, 4, file.path());
    argv.push_back(word.data());
  }
  testing::internal::CaptureStdout();
  const int code = Dispatch(static_cast<int>(argv.size()), argv.data());
  std::fflush(stdout);
  return std::to_string(code) + "\n" + testing::internal::GetCapturedStdout();
}

TEST(SavedFiles, SayTheSameInEveryEncoding) {
  const std::string id = "apps/deployment/keeps-within-surge-and-unavailable";
  reports::RunRecord run;
  run.results.push_back({.id = id, .backend = "sim", .outcome = reports::Outcome::kFail});
  struct Case {
    std::vector<std::string> words;
    std::string content;
  };
  for (const Case& c : {Case{{"conform", "--rerun-failed=FILE", "--list"}, reports::RenderJson(run)},
                        Case{{"conform", "--worlds=FILE", "--list"}, "# why\n" + id + " 7\n"}}) {
    const std::string plain = Answer(c.words, c.content);
    EXPECT_TRUE(plain.starts_with("0\n") && plain.find(id) != std::string::npos) << plain;
    EXPECT_EQ(Answer(c.words, "\xef\xbb\xbf" + c.content), plain);
    EXPECT_EQ(Answer(c.words, WithWindowsLineEnds(c.content)), plain);
    EXPECT_EQ(Answer(c.words, InUtf16(c.content)), plain);
  }
}

}  // namespace
}  // namespace kp::cli
