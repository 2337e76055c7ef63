#include "reference/containers/volumes/volume_folders.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>
#include <sys/un.h>
#include <unistd.h>

#include <filesystem>
#include <iterator>
#include <string>
#include <vector>

#include "reference/containers/images/test_folder.h"

namespace kp::containers {
namespace {

// What the limit of a volume is compared with.
TEST(VolumeFolders, AVolumeIsAsLargeAsItsFilesHoweverDeepTheyLie) {
  const TestFolder folder;
  EXPECT_EQ(BytesIn(folder / "none"), 0);
  EXPECT_EQ(BytesIn(folder.path()), 0);
  ASSERT_TRUE(MakeFolders(folder / "a/b").ok());
  ASSERT_TRUE(WriteFile(folder / "a/b/c", "12345").ok());
  ASSERT_TRUE(WriteFile(folder / "d", "678").ok());
  EXPECT_EQ(BytesIn(folder.path()), 8);
  ASSERT_EQ(symlink("d", (folder / "link").c_str()), 0);
  EXPECT_EQ(BytesIn(folder.path()), 8) << "a link holds nothing";
}

TEST(VolumeFolders, FilesAreReadAsPodsSeeThem) {
  const TestFolder folder;
  ASSERT_TRUE(MakeFolders(folder / "volume/a").ok());
  ASSERT_TRUE(WriteFile(folder / "outside", "secret").ok());
  ASSERT_TRUE(WriteFile(folder / "volume/a/file", "text").ok());
  ASSERT_EQ(symlink("/a/file", (folder / "volume/link").c_str()), 0);
  ASSERT_EQ(symlink("../outside", (folder / "volume/trap").c_str()), 0);
  ASSERT_EQ(mkfifo((folder / "volume/pipe").c_str(), 0600), 0);
  EXPECT_EQ(*ReadInVolume(folder / "volume", "a/file"), "text");
  EXPECT_EQ(*ReadInVolume(folder / "volume", "link"), "text");
  for (const char* path : {"trap", "../outside", "pipe", "a", "none"}) {
    EXPECT_EQ(ReadInVolume(folder / "volume", path).status().code(), Code::kNotFound) << path;
  }
  EXPECT_FALSE(ReadInVolume(folder / "none", "a").ok());
}

// core/v1 HostPathVolumeSource, type.
TEST(VolumeFolders, APathOfTheNodeIsWhatItsTypeSays) {
  const TestFolder folder;
  const VolumeFolders volumes(folder / "volumes");
  const auto check = [&](const std::string& path, const char* type) {
    const kubelet::VolumePlace place{.kind = kubelet::VolumePlace::Kind::kHost, .path = path, .type = type};
    EXPECT_EQ(volumes.PathOf("uid", "data", place), path);
    return volumes.SetUp(path, place).ok();
  };
  sockaddr_un address{AF_UNIX, ""};
  const std::string socket_path = folder / "Socket";
  socket_path.copy(address.sun_path, sizeof address.sun_path - 1);
  const Fd listener(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
  ASSERT_EQ(bind(listener.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address), 0);
  ASSERT_EQ(MakeFolders(folder / "Directory"), Status::Ok());
  ASSERT_EQ(WriteFile(folder / "File", ""), Status::Ok());
  std::vector<std::string> kinds = {"Socket", "Directory", "File"};
  if (mknod((folder / "CharDevice").c_str(), S_IFCHR | 0600, makedev(1, 3)) == 0) kinds.emplace_back("CharDevice");
  if (mknod((folder / "BlockDevice").c_str(), S_IFBLK | 0600, makedev(7, 0)) == 0) kinds.emplace_back("BlockDevice");
  for (const std::string& kind : kinds) {
    for (const char* type : {"Socket", "Directory", "File", "CharDevice", "BlockDevice"}) {
      EXPECT_EQ(check(folder / kind, type), kind == type) << kind << " as " << type;
    }
    EXPECT_TRUE(check(folder / kind, "")) << "it may be anything";
  }
  EXPECT_TRUE(check(folder / "File", "FileOrCreate"));
  EXPECT_FALSE(check(folder / "File", "DirectoryOrCreate"));
}

TEST(VolumeFolders, WhatIsMissingOfTheNodeIsMadeWhereItsTypeSaysSo) {
  const TestFolder folder;
  const VolumeFolders volumes(folder / "volumes");
  for (const char* type : {"", "Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket"}) {
    const std::string path = folder / ("a" + std::string(type));
    const kubelet::VolumePlace place{.kind = kubelet::VolumePlace::Kind::kHost, .path = path, .type = type};
    const bool made = type == std::string("") || std::string(type).ends_with("OrCreate");
    EXPECT_EQ(volumes.SetUp(path, place).ok(), made) << type;
    EXPECT_EQ(std::filesystem::is_regular_file(path), type == std::string("FileOrCreate"));
    EXPECT_EQ(std::filesystem::is_directory(path), made && type != std::string("FileOrCreate"));
  }
}

TEST(VolumeFolders, AKeptVolumeIsDroppedByItsNameAlone) {
  const TestFolder folder;
  const VolumeFolders volumes(folder.path());
  const kubelet::VolumePlace place{.kind = kubelet::VolumePlace::Kind::kKept, .path = "pvc-1"};
  const std::string path = volumes.PathOf("uid", "data", place);
  ASSERT_EQ(volumes.SetUp(path, place), Status::Ok());
  ASSERT_EQ(MakeFolders(path + "/inside"), Status::Ok());
  for (const char* name : {"", "pvc-1/inside", ".", ".."}) {
    EXPECT_EQ(volumes.DropKept(name).code(), Code::kInvalidArgument) << name;
  }
  EXPECT_THAT(FoldersIn(path), testing::ElementsAre("inside"));
  EXPECT_EQ(volumes.DropKept("pvc-1"), Status::Ok());
  EXPECT_FALSE(std::filesystem::exists(path));
}

// Whoever its containers run as.
TEST(VolumeFolders, APodsOwnVolumeIsOpenToAll) {
  const TestFolder folder;
  const VolumeFolders volumes(folder.path());
  for (const auto kind : {kubelet::VolumePlace::Kind::kPod, kubelet::VolumePlace::Kind::kKept}) {
    const kubelet::VolumePlace place{.kind = kind, .path = "pvc-1"};
    const std::string path = volumes.PathOf("uid", "data", place);
    ASSERT_EQ(volumes.SetUp(path, place), Status::Ok());
    struct stat found {};
    ASSERT_EQ(stat(path.c_str(), &found), 0);
    EXPECT_EQ(found.st_mode & 0777, 0777U);
    ASSERT_EQ(chmod(path.c_str(), 0700), 0);
    ASSERT_EQ(volumes.SetUp(path, place), Status::Ok());
    ASSERT_EQ(stat(path.c_str(), &found), 0);
    EXPECT_EQ(found.st_mode & 0777, 0700U) << "what is there stays as its owner has made it";
  }
}

// The kubelet sets up volumes for as long as it runs.
TEST(VolumeFolders, GivingAVolumeToAGroupLeavesNoFileOpen) {
  const TestFolder folder;
  const VolumeFolders volumes(folder.path());
  const std::string path = folder / "data";
  ASSERT_EQ(MakeFolders(path + "/inside"), Status::Ok());
  const auto open_files = [] {
    using Iterator = std::filesystem::directory_iterator;
    return std::distance(Iterator("/proc/self/fd"), Iterator());
  };
  const auto before = open_files();
  ASSERT_EQ(volumes.SetUp(path, {.group = static_cast<int64_t>(getgid())}), Status::Ok());
  struct stat found {};
  ASSERT_EQ(stat((path + "/inside").c_str(), &found), 0);
  EXPECT_NE(found.st_mode & S_ISGID, 0U) << "its content was given, too";
  EXPECT_EQ(open_files(), before);
}

// core/v1 PodSecurityContext, fsGroupChangePolicy.
TEST(VolumeFolders, BelongToTheirGroupAsAWholeUnlessTheFolderIsTrusted) {
  const TestFolder folder;
  const VolumeFolders volumes(folder.path());
  const std::string path = folder / "data";
  ASSERT_EQ(MakeFolders(path), Status::Ok());
  ASSERT_EQ(WriteFile(path + "/file", "text"), Status::Ok());
  const auto mode_after = [&](bool unless_given) {
    EXPECT_EQ(chmod((path + "/file").c_str(), 0600), 0);
    EXPECT_EQ(volumes.SetUp(path, {.group = static_cast<int64_t>(getgid()), .unless_given = unless_given}),
              Status::Ok());
    struct stat found {};
    EXPECT_EQ(stat((path + "/file").c_str(), &found), 0);
    return found.st_mode & 0777;
  };
  EXPECT_EQ(mode_after(true), 0660U) << "the folder has no group yet";
  EXPECT_EQ(mode_after(true), 0600U);
  EXPECT_EQ(mode_after(false), 0660U);
  ASSERT_EQ(chmod(path.c_str(), S_ISGID | 0700), 0);
  EXPECT_EQ(mode_after(true), 0660U) << "the group cannot use the folder";
}

}  // namespace
}  // namespace kp::containers
