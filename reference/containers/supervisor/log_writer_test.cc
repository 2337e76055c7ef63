#include "reference/containers/supervisor/log_writer.h"

#include <gtest/gtest.h>
#include <stdlib.h>
#include <unistd.h>

namespace kp::containers {
namespace {

constexpr int64_t kNow = 1'735'689'600'123'456'789;

TEST(LogWriter, WritesLinesInTheCriFormat) {
  std::string rest;
  EXPECT_EQ(LogLines("stdout", "one\ntwo\nthr", kNow, rest),
            "2025-01-01T00:00:00.123456789Z stdout F one\n2025-01-01T00:00:00.123456789Z stdout F two\n");
  EXPECT_EQ(LogLines("stdout", "ee\n", kNow, rest), "2025-01-01T00:00:00.123456789Z stdout F three\n");
  EXPECT_EQ(LastLogLine("stdout", kNow, rest), "");
}

TEST(LogWriter, KeepsALastLineWithoutItsEnd) {
  std::string rest;
  EXPECT_EQ(LogLines("stderr", "end", kNow, rest), "");
  EXPECT_EQ(LastLogLine("stderr", kNow, rest), "2025-01-01T00:00:00.123456789Z stderr P end\n");
}

TEST(LogWriter, CutsLongLinesIntoParts) {
  std::string rest;
  const std::string lines = LogLines("stdout", std::string(20'000, 'x') + "\n", kNow, rest);
  const size_t second = lines.find('\n') + 1;
  EXPECT_EQ(lines.find(" P xxx"), 37U);
  EXPECT_EQ(second, 40U + 16'384 + 1);
  EXPECT_EQ(lines.substr(second + 38, 3), "F x");
  EXPECT_EQ(lines.size(), second + 40 + (20'000 - 16'384) + 1);
}

TEST(LogWriter, OneEarlierRunKeepsItsLog) {
  char made[] = "/tmp/kubeproof-log-XXXXXX";
  ASSERT_NE(mkdtemp(made), nullptr);
  const std::string folder = made;
  for (const char* name : {"8.log", "8.log.20160102-150405", "8.log.message", "9.log", "other"}) {
    ASSERT_TRUE(WriteFile(folder + "/" + name, "text").ok());
  }
  EXPECT_TRUE(LogWriter::Open(folder + "/10.log").ok());
  EXPECT_EQ(NamesIn(folder), (std::vector<std::string>{"10.log", "9.log", "other"}));
  EXPECT_TRUE(RemoveTree(folder).ok());
}

TEST(LogWriter, PutsALongLogAside) {
  char folder[] = "/tmp/kubeproof-log-XXXXXX";
  ASSERT_NE(mkdtemp(folder), nullptr);
  const std::string path = std::string(folder) + "/c/0.log";
  auto log = LogWriter::Open(path, 100);
  ASSERT_TRUE(log.ok());
  log->Write("stdout", std::string(100, 'a') + "\n");
  log->Write("stdout", "b\n");
  std::vector<std::string> names = NamesIn(std::string(folder) + "/c");
  ASSERT_EQ(names.size(), 2U);
  EXPECT_EQ(names[0], "0.log");
  EXPECT_EQ(names[1].size(), std::string("0.log.20160102-150405").size()) << names[1];
  EXPECT_TRUE(ReadFile(path)->ends_with(" stdout F b\n"));
  EXPECT_LT(ReadFile(path)->size(), 50U);
  // The oldest go.
  for (const char* old : {"20200101-000000", "20210101-000000", "20220101-000000", "20230101-000000"}) {
    ASSERT_TRUE(WriteFile(path + "." + old, "old").ok());
  }
  ASSERT_TRUE(WriteFile(path + ".message", "last words").ok());
  log = LogWriter::Open(path, 1);
  unlink((std::string(folder) + "/c/" + names[1]).c_str());
  log->Write("stdout", "c\n");
  names = NamesIn(std::string(folder) + "/c");
  EXPECT_EQ(names.size(), 1 + 1 + (kMostLogFiles - 1));
  EXPECT_EQ(names[1], "0.log.20210101-000000");
  EXPECT_TRUE(RemoveTree(folder).ok());
}

}  // namespace
}  // namespace kp::containers
