#include "reference/metrics/process_stats.h"

#include <gtest/gtest.h>

#include "reference/runtime/sim/world.h"

namespace kp::metrics {
namespace {

class ProcessStatsTest : public testing::Test {
 protected:
  void Write(const std::string& name, const std::string& text) {
    ASSERT_TRUE(disk.MakeDirectories("/proc/self/fd").ok());
    const auto file = disk.Open("/proc/self/" + name, runtime::Disk::OpenMode::kCreate);
    ASSERT_TRUE(file.ok() && (*file)->Write(0, text).ok());
  }

  runtime::sim::World world{{.seed = 1}};
  runtime::Disk& disk = world.Spawn("a", "10.0.0.1").disk();
};

TEST_F(ProcessStatsTest, AreReadFromProc) {
  EXPECT_FALSE(ReadProcessStats(disk).has_value()) << "there is no /proc";
  Write("stat",
        "42 (a name) R 2) S 3 4 5 6 7 8 9 10 11 12 250 150 16 17 18 19 20 21 22 123456789 1000 25 26 27 28 29\n");
  const auto without = ReadProcessStats(disk);
  ASSERT_TRUE(without.has_value());
  EXPECT_EQ(without->open_files, 0U);
  EXPECT_EQ(without->most_files, 0U);
  Write("limits",
        "Limit                     Soft Limit           Hard Limit           Units     \n"
        "Max processes             77                   78                   processes \n"
        "Max open files            1024                 4096                 files     \n");
  for (const char* file : {"fd/0", "fd/1", "fd/2"}) Write(file, "");
  const auto stats = ReadProcessStats(disk);
  ASSERT_TRUE(stats.has_value());
  EXPECT_DOUBLE_EQ(stats->cpu_seconds, 4);
  EXPECT_EQ(stats->virtual_bytes, 123456789U);
  EXPECT_EQ(stats->resident_bytes, 4096000U);
  EXPECT_EQ(stats->open_files, 3U);
  EXPECT_EQ(stats->most_files, 1024U);
}

TEST_F(ProcessStatsTest, WhatIsCutShortCountsAsNothing) {
  Write("stat", "42 (name) S 3");
  Write("limits", "Max open files            unlimited");
  const auto stats = ReadProcessStats(disk);
  ASSERT_TRUE(stats.has_value());
  EXPECT_EQ(stats->cpu_seconds, 0);
  EXPECT_EQ(stats->virtual_bytes, 0U);
  EXPECT_EQ(stats->most_files, 0U);
  Write("stat", std::string(13, 'x'));
  EXPECT_FALSE(ReadProcessStats(disk).has_value());
}

}  // namespace
}  // namespace kp::metrics
