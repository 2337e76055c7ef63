#include "bindings/cli/envtest/assets_folder.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "bindings/cli/envtest/upstream_programs.h"
#include "fixtures/host/files/whole_file.h"
#include "reference/containers/kernel/files.h"

namespace kp::cli {
namespace {

namespace fs = std::filesystem;

class AssetsFolderTest : public ::testing::Test {
 protected:
  AssetsFolderTest() {
    std::string name = (fs::temp_directory_path() / "kp-assets-XXXXXX").string();
    folder_ = mkdtemp(name.data());
  }
  ~AssetsFolderTest() override { fs::remove_all(folder_); }

  fs::path folder_;
};

TEST_F(AssetsFolderTest, HasLinksThatFollowTheProgram) {
  ASSERT_TRUE(MakeAssets(folder_ / "a", {.program = "/opt/kubeproof", .kubectl = "/usr/bin/kubectl"}).ok());
  EXPECT_EQ(fs::read_symlink(folder_ / "a/etcd"), "/opt/kubeproof");
  EXPECT_EQ(fs::read_symlink(folder_ / "a/kube-apiserver"), "/opt/kubeproof");
  EXPECT_EQ(fs::read_symlink(folder_ / "a/kubectl"), "/usr/bin/kubectl");
  ASSERT_TRUE(MakeAssets(folder_ / "a", {.program = "/opt/kubeproof"}).ok());
  EXPECT_EQ(fs::read_symlink(folder_ / "a/kubectl"), "/opt/kubeproof") << "which says that there is none";
}

TEST_F(AssetsFolderTest, StartsTheServerWithWhatWasAskedFor) {
  const Assets assets = {.program = "/it's/kubeproof", .flags = {"--controllers", "--nodes=3"}};
  ASSERT_TRUE(MakeAssets(folder_, {.program = "/opt/kubeproof"}).ok());
  ASSERT_TRUE(MakeAssets(folder_, assets).ok()) << "in place of a link";
  EXPECT_EQ(*fixtures::ReadFile(folder_ / "kube-apiserver"),
            "#!/bin/sh\nexec '/it'\\''s/kubeproof' envtest kube-apiserver '--controllers' '--nodes=3' -- \"$@\"\n");
  EXPECT_EQ(fs::status(folder_ / "kube-apiserver").permissions() & fs::perms::others_exec, fs::perms::others_exec);
  ASSERT_TRUE(MakeAssets(folder_, {.program = "/opt/kubeproof"}).ok());
  EXPECT_EQ(fs::read_symlink(folder_ / "kube-apiserver"), "/opt/kubeproof") << "and back";
  EXPECT_FALSE(fs::exists(folder_ / "kube-apiserver.original"));
}

TEST_F(AssetsFolderTest, KeepsTheProgramsThatWereThere) {
  for (const char* name : {"etcd", "etcd.original", "kube-apiserver", "kubectl"}) {
    ASSERT_TRUE(fixtures::WriteFile(folder_ / name, name).ok());
  }
  const Assets assets = {.program = "/opt/kubeproof", .kubectl = folder_ / "kubectl", .flags = {"--controllers"}};
  for (int run = 0; run < 2; ++run) ASSERT_TRUE(MakeAssets(folder_, assets).ok());
  EXPECT_EQ(fs::read_symlink(folder_ / "etcd"), "/opt/kubeproof");
  ASSERT_EQ(containers::NamesIn(folder_).size(), 6U);
  EXPECT_EQ(*fixtures::ReadFile(folder_ / "etcd.original"), "etcd.original");
  EXPECT_EQ(*fixtures::ReadFile(folder_ / "etcd.original.original"), "etcd");
  EXPECT_EQ(*fixtures::ReadFile(folder_ / "kube-apiserver.original"), "kube-apiserver");
  EXPECT_EQ(*fixtures::ReadFile(folder_ / "kubectl"), "kubectl");
}

TEST_F(AssetsFolderTest, SaysWhatItCannotWrite) {
  ASSERT_TRUE(fixtures::WriteFile(folder_ / "file", "").ok());
  const Status made = MakeAssets(folder_ / "file", {.program = "/opt/kubeproof"});
  EXPECT_NE(made.message().find((folder_ / "file").string()), std::string::npos) << made.message();
}

TEST(AssetsFolder, IsApartForEachProgramAndItsFlags) {
  const std::string plain = AssetsFolder("/data", {.program = "/a"}, "1.37.0");
  EXPECT_TRUE(plain.starts_with("/data/envtest/")) << plain;
  EXPECT_NE(plain.find("/k8s/1.37.0-linux-"), std::string::npos) << plain;
  EXPECT_NE(plain, AssetsFolder("/data", {.program = "/b"}, "1.37.0"));
  EXPECT_NE(plain, AssetsFolder("/data", {.program = "/a", .flags = {"--controllers"}}, "1.37.0"));
  EXPECT_EQ(plain, AssetsFolder("/data", {.program = "/a", .kubectl = "/k"}, "1.37.0"));
}

// An update changes where such a link leads.
TEST_F(AssetsFolderTest, TheProgramIsKnownAsItWasCalled) {
  ASSERT_TRUE(fixtures::WriteFile(folder_ / "kubeproof-1", "").ok());
  fs::create_symlink(folder_ / "kubeproof-1", folder_ / "kubeproof");
  const std::string program = folder_ / "kubeproof-1";
  const std::string link = folder_ / "kubeproof";
  EXPECT_EQ(LastingPath(link, "", program), link);
  EXPECT_EQ(LastingPath("kubeproof", "/nonexistent::" + folder_.string(), program), link);
  EXPECT_EQ(LastingPath("kubeproof", "/nonexistent", program), program);
  ASSERT_TRUE(fixtures::WriteFile(folder_ / "other", "").ok());
  EXPECT_EQ(LastingPath((folder_ / "other").string(), "", program), program);
  EXPECT_EQ(LastingPath("/proc/self/exe", "", program), program);
}

TEST_F(AssetsFolderTest, KubectlIsNeverThisProgram) {
  fs::create_directories(folder_ / "assets");
  fs::create_symlink("/proc/self/exe", folder_ / "assets/kubectl");
  const std::string path = (folder_ / "assets").string() + ":" + folder_.string();
  EXPECT_EQ(FindKubectl(path), "");
  ASSERT_TRUE(fixtures::WriteFile(folder_ / "kubectl", "#!/bin/sh\n").ok());
  EXPECT_EQ(FindKubectl(path), "") << "it cannot be run";
  fs::permissions(folder_ / "kubectl", fs::perms::owner_all);
  EXPECT_EQ(FindKubectl(path), folder_ / "kubectl");
}

TEST(UpstreamProgram, GoesByTheLastPartOfItsName) {
  EXPECT_NE(UpstreamProgram("/usr/local/kubebuilder/bin/etcd"), nullptr);
  EXPECT_NE(UpstreamProgram("kube-apiserver"), nullptr);
  EXPECT_EQ(UpstreamProgram("/etcd/kubeproof"), nullptr);
  EXPECT_EQ(UpstreamProgram("kubeproof"), nullptr);
}

}  // namespace
}  // namespace kp::cli
