#include "bindings/cli/image_export.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "fixtures/user/test_file.h"

namespace kp::cli {
namespace {

TEST(ImageExport, ThatFailsRemovesNothingButWhatItMade) {
  const TestFile place("place", "");
  const std::string link = place.path() + ".tar";
  ASSERT_EQ(symlink("/dev/full", link.c_str()), 0);
  const auto made = ExportImage({place.path() + ".images", "kubeproof/testpod"}, "", link);
  EXPECT_EQ(made.status().code(), Code::kResourceExhausted) << made.status().ToString();
  EXPECT_TRUE(std::filesystem::is_symlink(link));
}

}  // namespace
}  // namespace kp::cli
