#include "reference/containers/volumes/disk_use.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include "reference/containers/images/test_folder.h"

namespace kp::containers {
namespace {

TEST(DiskUse, HolesAreFreeAndAFileOfTwoNamesCountsOnce) {
  const TestFolder folder;
  EXPECT_EQ(DiskBytesIn(folder / "none"), 0);
  ASSERT_TRUE(MakeFolders(folder / "a/b").ok());
  EXPECT_EQ(DiskBytesIn(folder.path()), 0);
  ASSERT_TRUE(WriteFile(folder / "a/b/file", std::string(20000, 'x')).ok());
  const int64_t bytes = DiskBytesIn(folder.path());
  EXPECT_GE(bytes, 20000);
  ASSERT_EQ(link((folder / "a/b/file").c_str(), (folder / "again").c_str()), 0);
  ASSERT_TRUE(WriteFile(folder / "sparse", "").ok());
  ASSERT_EQ(truncate((folder / "sparse").c_str(), 1 << 30), 0);
  EXPECT_EQ(DiskBytesIn(folder.path()), bytes);
}

}  // namespace
}  // namespace kp::containers
