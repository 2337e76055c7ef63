#include "reference/containers/kernel/files.h"

#include <fcntl.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/fsuid.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <utility>

#include "reference/containers/images/test_folder.h"

namespace kp::containers {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

TEST(Files, AFolderIsListedInOrderWithoutWhatIsHidden) {
  const TestFolder folder;
  for (const char* name : {"b", "a", ".c"}) ASSERT_TRUE(WriteFile(folder / name, "").ok());
  ASSERT_TRUE(MakeFolders(folder / "d/e").ok());
  EXPECT_THAT(NamesIn(folder.path()), ElementsAre("a", "b", "d"));
  EXPECT_THAT(FoldersIn(folder.path()), ElementsAre("d"));
  EXPECT_THAT(NamesIn(folder / "none"), IsEmpty());
}

// Kubelets do all of this again and again.
TEST(Files, NothingStaysOpen) {
  const TestFolder folder;
  const auto count = [] { return NamesIn("/proc/self/fd").size(); };
  const size_t before = count();
  ASSERT_TRUE(WriteFile(folder / "a", "text").ok());
  EXPECT_EQ(*ReadFile(folder / "a"), "text");
  EXPECT_TRUE(WriteSetting(folder / "a", "more").ok());
  EXPECT_FALSE(WriteSetting(folder / "b", "").ok()) << "a setting is there, or the kernel has none";
  ASSERT_TRUE(MakeFolders(folder / "c/d").ok());
  EXPECT_TRUE(RemoveTree(folder / "c").ok());
  EXPECT_EQ(count(), before);
}

TEST(Files, WhatALinkLeadsToIsNotRemovedWithIt) {
  const TestFolder outside;
  ASSERT_TRUE(WriteFile(outside / "kept", "").ok());
  const TestFolder folder;
  ASSERT_TRUE(MakeFolders(folder / "tree").ok());
  ASSERT_EQ(symlink(outside.path().c_str(), (folder / "tree/link").c_str()), 0);
  EXPECT_TRUE(RemoveTree(folder / "tree").ok());
  EXPECT_TRUE(RemoveTree(folder / "tree").ok()) << "a missing one is fine";
  EXPECT_THAT(NamesIn(folder.path()), IsEmpty());
  EXPECT_THAT(NamesIn(outside.path()), ElementsAre("kept"));
}

TEST(Files, AFileIsReplacedWhole) {
  const TestFolder folder;
  ASSERT_TRUE(WriteFile(folder / "a", "longer than the next", 0600).ok());
  ASSERT_TRUE(WriteFile(folder / "a", "next", 0600).ok());
  EXPECT_EQ(*ReadFile(folder / "a"), "next");
  struct stat found {};
  ASSERT_EQ(stat((folder / "a").c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777, 0600U);
  EXPECT_THAT(NamesIn(folder.path()), ElementsAre("a"));
  EXPECT_EQ(ReadFile(folder / "b").status(),
            Status(Code::kNotFound, "open " + folder / "b: no such file or directory"));
  EXPECT_EQ(WriteFile(folder / "b/c", "").message(), "create " + folder / "b/c.new: no such file or directory");
}

TEST(Files, AFolderIsNoFile) {
  const TestFolder folder;
  ASSERT_EQ(MakeFolders(folder / "a", 0700), Status::Ok());
  EXPECT_EQ(ReadFile(folder / "a").status().message(), "read " + folder / "a: is a directory");
  EXPECT_EQ(WriteFile(folder / "a", "").message(), "rename " + folder / "a.new: is a directory");
  ASSERT_EQ(WriteFile(folder / "b", ""), Status::Ok());
  EXPECT_EQ(MakeFolders(folder / "b/c").message(), "make folder " + folder / "b/c: not a directory");
  struct stat found {};
  ASSERT_EQ(stat((folder / "a").c_str(), &found), 0);
  EXPECT_EQ(found.st_mode & 0777, 0700U);
}

TEST(Files, ErrorsOfTheSystemHaveCodes) {
  const std::pair<int, Code> errors[] = {
      {ENOENT, Code::kNotFound},          {EEXIST, Code::kAlreadyExists},     {EPERM, Code::kPermissionDenied},
      {EACCES, Code::kPermissionDenied},  {ENOSPC, Code::kResourceExhausted}, {EDQUOT, Code::kResourceExhausted},
      {ENOMEM, Code::kResourceExhausted}, {EINVAL, Code::kInvalidArgument},   {EIO, Code::kUnavailable},
  };
  for (const auto& [error, code] : errors) EXPECT_EQ(SystemError("x", error).code(), code) << error;
}

TEST(Files, TheKernelSaysWhichSettingItDoesNotTake) {
  EXPECT_EQ(WriteSetting("/proc/self/oom_score_adj", "x").message(),
            "write x to /proc/self/oom_score_adj: invalid argument");
}

TEST(Files, ATreeGoesWithAllThatIsInIt) {
  const TestFolder folder;
  ASSERT_EQ(MakeFolders(folder / "a/.hidden/b"), Status::Ok());
  ASSERT_EQ(WriteFile(folder / "a/.hidden/b/file", ""), Status::Ok());
  EXPECT_EQ(RemoveTree(folder / "a"), Status::Ok());
  ASSERT_EQ(WriteFile(folder / "file", ""), Status::Ok());
  EXPECT_EQ(RemoveTree(folder / "file"), Status::Ok()) << "a tree without branches";
  EXPECT_THAT(NamesIn(folder.path()), IsEmpty());
}

TEST(Files, WhatMayNotBeRemovedIsNamed) {
  const TestFolder folder;
  ASSERT_EQ(MakeFolders(folder / "a"), Status::Ok());
  ASSERT_EQ(WriteFile(folder / "a/file", ""), Status::Ok());
  ASSERT_EQ(chmod(folder.path().c_str(), 0755), 0);
  ASSERT_EQ(chmod((folder / "a").c_str(), 0555), 0);
  setfsuid(65534);  // root may do all
  const Status refused = RemoveTree(folder / "a");
  setfsuid(geteuid());
  ASSERT_EQ(chmod((folder / "a").c_str(), 0755), 0);
  EXPECT_EQ(refused, Status(Code::kPermissionDenied, "remove " + folder / "a: remove file: permission denied"));
}

TEST(Files, WhatIsMountedStays) {
  if (geteuid() != 0) GTEST_SKIP() << "mounts need root";
  const TestFolder folder;
  ASSERT_EQ(MakeFolders(folder / "a/b"), Status::Ok());
  ASSERT_EQ(mount("tmpfs", (folder / "a/b").c_str(), "tmpfs", 0, nullptr), 0);
  EXPECT_EQ(WriteFile(folder / "a/b/file", ""), Status::Ok());
  EXPECT_EQ(RemoveTree(folder / "a"), Status(Code::kFailedPrecondition, "remove " + folder / "a: b is mounted"));
  EXPECT_THAT(NamesIn(folder / "a/b"), ElementsAre("file"));
  EXPECT_EQ(umount((folder / "a/b").c_str()), 0);
}

// Of a container's files: who fills them may have put links anywhere.
class FilesInRoot : public testing::Test {
 protected:
  void SetUp() override {
    ASSERT_EQ(MakeFolders(folder_ / "real"), Status::Ok());
    ASSERT_EQ(symlink("/real", (folder_ / "link").c_str()), 0);
    ASSERT_EQ(symlink("/etc", (folder_ / "out").c_str()), 0);
  }
  // Its place below the root, or why there is none.
  std::string Make(const std::string& path, Missing last) {
    const auto made = MakeInRoot(root_.get(), path, last);
    if (!made.ok()) return made.status().message();
    const std::string place = std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(made->get()));
    return place.substr(folder_.path().size());
  }

  const TestFolder folder_;
  const Fd root_{open(folder_.path().c_str(), O_PATH | O_CLOEXEC)};
};

TEST_F(FilesInRoot, MakesWhatIsMissing) {
  EXPECT_EQ(Make("/a//b/./c/", Missing::kFolder), "/a/b/c");
  EXPECT_EQ(Make("a/d/file", Missing::kFile), "/a/d/file");
  EXPECT_EQ(*ReadFile(folder_ / "a/d/file"), "");
  EXPECT_THAT(FoldersIn(folder_ / "a"), ElementsAre("b", "d"));
  EXPECT_EQ(Make("a/d/file", Missing::kFolder), "/a/d/file") << "what is there is taken as it is";
  EXPECT_EQ(Make("a/d/file/x", Missing::kFolder), "make a/d/file/x: not a directory");
}

TEST_F(FilesInRoot, LinksLeadNowhereElse) {
  EXPECT_EQ(Make("link/new", Missing::kFolder), "/real/new");
  EXPECT_EQ(Make("../../up", Missing::kFolder), "/up");
  EXPECT_EQ(Make("out/passwd", Missing::kFile), "make out/passwd: file exists");
}

TEST(Files, RemovalDoesNotEnterABindMountOfTheSameFileSystem) {
  if (geteuid() != 0) GTEST_SKIP() << "mounts need root";
  const TestFolder folder;
  for (const char* name : {"a/b", "volume"}) ASSERT_EQ(MakeFolders(folder / name), Status::Ok());
  ASSERT_EQ(WriteFile(folder / "volume/file", ""), Status::Ok());
  ASSERT_EQ(mount((folder / "volume").c_str(), (folder / "a/b").c_str(), nullptr, MS_BIND, nullptr), 0);
  for (const char* name : {"a", "a/b"}) EXPECT_EQ(RemoveTree(folder / name).code(), Code::kFailedPrecondition);
  EXPECT_THAT(NamesIn(folder / "volume"), ElementsAre("file"));
  EXPECT_EQ(umount((folder / "a/b").c_str()), 0);
}

}  // namespace
}  // namespace kp::containers
