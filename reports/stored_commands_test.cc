#include "reports/stored_commands.h"

#include <gtest/gtest.h>

#include <utility>

namespace kp::reports {
namespace {

TEST(StoredCommands, GetTheCurrentNames) {
  const std::pair<std::string, std::string> cases[] = {
      {"run --time 5s --output out --seed 2", "history record --duration 5s --out out --seed 2"},
      {"--mutant wal-skip-checksum run --replay r.jsonl", "--mutant wal-skip-checksum history record --replay r.jsonl"},
      {"check history.jsonl --model register", "history check history.jsonl --model register"},
      {"compare --kubeconfig a --with b", "conform compare --kubeconfig a --with b"},
      {"chaos compare a b --output=c", "report compare a b --out=c"},
      {"chaos audit chart --checks=drain", "audit chart --only=drain"},
      {"chaos audit deploy/web --context=a --plan", "chaos audit deploy/web --context=a --dry-run"},
      {"conform '--focus=gc/*' --id a", "conform '--only=gc/*' --id a"},
      {"hunt etcd --binary ./etcd --seconds 90", "hunt etcd --etcd ./etcd --duration 90s"},
      {"hunt operator --plan none --seconds=9 -- op --seconds 1",
       "hunt operator --plan none --duration=9s -- op --seconds 1"},
      {"torture store --cycles 3", "hunt store --soak --cycles 3"},
      {"explore raft --terms 1", "tool explore raft --terms 1"},
      {"mutants --name a --id b --output json", "tool mutants --only a --id b -o json"},
      {"properties --id properties/wal/recovers --seed 3", "tool properties --only properties/wal/recovers --seed 3"},
      {"scenario missing-config", "tool scenario missing-config"},
      {"upgrade --plan", "upgrade --dry-run"}};
  for (const auto& [stored, current] : cases) {
    EXPECT_EQ(WithCurrentNames("kubeproof " + stored), "kubeproof " + current);
    EXPECT_EQ(WithCurrentNames("kubeproof " + current), "kubeproof " + current);
  }
}

TEST(StoredCommands, IncludeTheSettingsOfHunts) {
  EXPECT_EQ(WithCurrentNames("hunt kubernetes --backend sim --focus job"), "hunt kubernetes --backend sim --only job");
}

TEST(StoredCommands, KeepOtherProgramsAndQuotedTextAsTheyAre) {
  for (const char* line :
       {"", "run --time 5s", "pytest --output x", "kubeproof python -m pytest --output x", "kubeproof chaos audit",
        "kubeproof conform --only 'it'\\''s --focus a'", "kubeproof --mutant"}) {
    EXPECT_EQ(WithCurrentNames(line), line);
  }
}

}  // namespace
}  // namespace kp::reports
