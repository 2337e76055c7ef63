#include "reference/containers/kernel/path_walk.h"

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>

#include "reference/containers/images/test_folder.h"
#include "reference/containers/kernel/test_older_kernel.h"

namespace kp::containers {
namespace {

// Where it leads on the machine, or the error.
std::string PlaceOf(const Fd& found) {
  if (!found) return std::to_string(errno);
  return std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(found.get()));
}

TEST(PathWalk, LeadsToWhereTheKernelDoes) {
  const TestFolder folder;
  ASSERT_EQ(MakeFolders(folder / "a/b"), Status::Ok());
  ASSERT_EQ(WriteFile(folder / "a/file", "text"), Status::Ok());
  for (const auto& [target, link] :
       {std::pair("/a/b", "absolute"), std::pair("a/../a/b", "relative"), std::pair("../../../../a", "up"),
        std::pair("loop", "loop"), std::pair("/etc", "out"), std::pair("none", "nowhere")}) {
    ASSERT_EQ(symlink(target, (folder / link).c_str()), 0);
  }
  const Fd root(open(folder.path().c_str(), O_PATH | O_CLOEXEC));
  for (const char* path : {"/", ".", "..", "a", "/a/./b//", "a/b/..", "absolute/..", "relative", "relative/../file",
                           "up/b", "loop", "loop/a", "out", "out/passwd", "nowhere", "none", "a/file", "a/file/x"}) {
    for (const int flags : {O_PATH, O_PATH | O_NOFOLLOW, O_PATH | O_DIRECTORY, O_RDONLY, O_RDONLY | O_DIRECTORY}) {
      const std::string walked = PlaceOf(WalkInRoot(root.get(), path, flags));
      EXPECT_EQ(walked, PlaceOf(OpenInRoot(root.get(), path, flags))) << path << " " << flags;
    }
  }
}

TEST(PathWalk, IsTheWayOfOlderKernels) {
  const TestFolder folder;
  const Fd root(open(folder.path().c_str(), O_PATH | O_CLOEXEC));
  EXPECT_TRUE(HoldsWithout({SYS_openat2}, [&] {
    EXPECT_EQ(MakeInRoot(root.get(), "a/b", Missing::kFolder).status(), Status::Ok());
    EXPECT_EQ(PlaceOf(OpenInRoot(root.get(), "a/b/../..", O_PATH)), folder.path());
  }));
  EXPECT_EQ(NamesIn(folder / "a"), std::vector<std::string>{"b"});
}

TEST(PathWalk, TakesOverWhenARenameInterruptsTheKernel) {
  const TestFolder folder;
  ASSERT_EQ(MakeFolders(folder / "a/b"), Status::Ok());
  const Fd root(open(folder.path().c_str(), O_PATH | O_CLOEXEC));
  const auto opens = [&] { EXPECT_EQ(PlaceOf(OpenInRoot(root.get(), "a/b/..", O_PATH)), folder / "a"); };
  EXPECT_TRUE(HoldsWithout({SYS_openat2}, opens, EAGAIN));
}

}  // namespace
}  // namespace kp::containers
