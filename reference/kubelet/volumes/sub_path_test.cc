#include "reference/kubelet/volumes/sub_path.h"

#include <gtest/gtest.h>

#include <map>

namespace kp::kubelet {
namespace {

// The volume is /link, which leads to /v. Its file "l" is a link to `target`.
std::string SubPathThrough(const std::string& target, const std::string& sub_path = "l") {
  const std::map<std::string, std::string> files = {
      {"/link", "v"}, {"/v", ""}, {"/v2", ""}, {"/v/d", ""}, {"/v/l", target}};
  const auto resolved = ResolveSubPath(
      {.volume = "v", .sub_path = sub_path}, "/link", "c",
      [&](const std::string& path) { return files.contains(path) ? std::optional(files.at(path)) : std::nullopt; });
  return resolved.ok() ? *resolved : "refused";
}

TEST(SubPath, KeepsLinksThatStayInTheVolume) {
  for (const char* target : {"d", ".", "d/..", "./d/"}) EXPECT_EQ(SubPathThrough(target), "l") << target;
  EXPECT_EQ(SubPathThrough("d", "l/new/directory"), "l/new/directory");
}

TEST(SubPath, ResolvesLinksThatReturnToTheVolume) {
  for (const char* target : {"/v/d", "/link/d", "../v/d", "../../../v/d"})
    EXPECT_EQ(SubPathThrough(target), "./d") << target;
  EXPECT_EQ(SubPathThrough("/v"), ".");
}

TEST(SubPath, RefusesLinksThatLeadOutOrNowhere) {
  for (const char* target : {"/", "..", "../", "/v2", "/d", "d/../..", "missing", "l"}) {
    EXPECT_EQ(SubPathThrough(target), "refused") << target;
    EXPECT_EQ(SubPathThrough(target, "l/new"), "refused") << target;
  }
}

}  // namespace
}  // namespace kp::kubelet
