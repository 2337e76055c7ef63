#include "reports/runs/history_size.h"

#include <gtest/gtest.h>
#include <stdlib.h>

#include <filesystem>
#include <fstream>

#include "properties/history/binary.h"

namespace kp::reports {
namespace {

class HistorySize : public testing::Test {
 protected:
  HistorySize() {
    std::string pattern = std::filesystem::temp_directory_path() / "kubeproof-history-XXXXXX";
    folder_ = mkdtemp(pattern.data());
  }
  ~HistorySize() override { std::filesystem::remove_all(folder_); }
  Status Check(const std::string& content, int64_t most) const {
    const std::string path = folder_ / "history";
    std::ofstream(path, std::ios::binary) << content;
    return CheckHistorySize(path, most);
  }

  std::filesystem::path folder_;
};

TEST_F(HistorySize, IsCountedInLines) {
  EXPECT_TRUE(Check("{}\n{}\n{}\n", 3).ok());
  const Status refused = Check("{}\n{}\n{}\n{}\n", 3);
  EXPECT_EQ(refused.code(), Code::kResourceExhausted);
  EXPECT_NE(refused.message().find("has more than 3 events"), std::string::npos) << refused.message();
}

TEST_F(HistorySize, IsCountedInBlocksOfRecordings) {
  const history::Recording recording{.events = std::vector<history::Event>(20'000, {.function = "read"})};
  const std::string file = history::WriteBinary(recording);
  EXPECT_TRUE(Check(file, 20'000).ok());
  EXPECT_EQ(Check(file, 10'000).code(), Code::kResourceExhausted);
}

}  // namespace
}  // namespace kp::reports
