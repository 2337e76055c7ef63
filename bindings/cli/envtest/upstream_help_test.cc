#include "bindings/cli/envtest/upstream_help.h"

#include <gtest/gtest.h>

#include "bindings/cli/envtest/apiserver_other_flags.h"
#include "bindings/components/store/store_flags.h"
#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// As controller-runtime's CheckFlag looks for one: at the start of a line.
bool Lists(const std::string& help, const std::string& flag) {
  for (const std::string_view line : Split(help, '\n')) {
    const std::string_view text = Trim(line);
    if (text == "--" + flag || text.starts_with("--" + flag + " ")) return true;
  }
  return false;
}

TEST(UpstreamHelp, HasALineForEachFlagThatIsAccepted) {
  StoreFlags store;
  Flags flags;
  store.AddTo(flags);
  const std::string help = UpstreamHelp(kEtcd, flags, "tool component store");
  for (const char* flag : {"unsafe-no-fsync", "data-dir", "listen-peer-urls", "key-file", "max-wals"}) {
    EXPECT_TRUE(Lists(help, flag)) << flag;
  }
  EXPECT_FALSE(Lists(help, "discovery-srv")) << "it is refused";
  EXPECT_NE(help.find("--data-dir DIR"), std::string::npos) << help;
}

TEST(UpstreamHelp, HasNoPortWithoutTls) {
  Flags flags;
  AddOtherApiserverFlags(flags);
  const std::string help = UpstreamHelp(kKubeApiserver, flags, "tool component apiserver");
  EXPECT_TRUE(Lists(help, "admission-control"));
  EXPECT_TRUE(Lists(help, "apiserver-count"));
  EXPECT_FALSE(Lists(help, "insecure-port")) << "envtest would set it";
}

}  // namespace
}  // namespace kp::cli
