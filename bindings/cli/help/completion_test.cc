#include "bindings/cli/help/completion.h"

#include <gtest/gtest.h>

#include "reference/base/strings.h"

namespace kp::cli {
namespace {

// The first words that can follow, and "..." if there are more.
std::string After(const std::vector<std::string>& words) {
  std::vector<std::string> shown;
  for (const Candidate& candidate : Complete(words)) shown.push_back(candidate.word);
  if (shown.size() > 4) {
    shown.resize(4);
    shown.emplace_back("...");
  }
  return Join(shown, " ");
}

TEST(Completion, KnowsSubcommandsFlagsAndValues) {
  const struct {
    std::vector<std::string> words;
    std::string candidates;
  } cases[] = {
      {{"com"}, "completion"},
      {{"h"}, "history hunt help"},
      {{"tool", "com"}, "component"},
      {{"tool", "component", "store", "re"}, "repair-tail restore"},
      {{"history", "record", "--workload", "cas"}, "cas-register"},
      {{"hunt", "store", "--so"}, "--soak"},
      {{"hunt", "store", "--soak", "--cy"}, "--cycles"},
      {{"audit", "--tol"}, ""},
      {{"audit", "--val"}, "--values"},
      {{"chaos", "audit", "--val"}, ""},
      {{"help", "tool", "component", "kub"}, "kubelet"},
      {{"chaos", "au"}, "audit"},
      {{"chaos", "run", "node-los"}, "node-loss"},
      {{"chaos", "run", "--ou"}, "--out"},
      {{"chaos", "audit", "--tol"}, "--tolerate"},
      {{"chaos", "run", "--tol"}, ""},
      {{"help", "hunt", "op"}, "operator"},
      {{"gua"}, ""},  // internal
      {{"conform", "--ar"}, "--area"},
      {{"conform", "--area", "st"}, "storage store"},
      {{"conform", "--area=apps,aut"}, "--area=apps,auth --area=apps,autoscaling"},
      {{"conform", "--backend", ""}, "sim process remote both"},
      {{"conform", "--faults", "--rerun"}, "--rerun-failed"},
      {{"conform", "--kubeconfig", ""}, ""},  // a file
      {{"conform", ""}, "list compare"},
      {{"conform", "--quick", ""}, "--backend --kubeconfig --context --image ..."},
      {{"history", "record", "--nemesis", "kill,pa"}, "kill,pause kill,partition"},
      {{"history", "record", "--nemesis=kill:f"}, "--nemesis=kill:for= --nemesis=kill:follower"},
      {{"history", "check", "--model", "mu"}, "multi-register mutex"},
      {{"history", "check", "history.jsonl", ""}, ""},
      {{"tool", "explore", ""}, "raft trace"},
      {{"image", "p"}, "pull push"},
      {{"tool", "bench", "st"}, "statefulset store"},
      {{"tool", "scenario", "crash"}, "crash-loop"},
      {{"completion", ""}, "bash zsh fish"},
      {{"up", "--", "--no"}, ""},  // another program's
      {{"--mut"}, "--mutant"},
      {{"no-such", ""}, ""},
      {{}, ""},
  };
  for (const auto& [words, candidates] : cases) EXPECT_EQ(After(words), candidates) << Join(words, " ");
}

#ifndef KP_NO_MUTANTS
TEST(Completion, KnowsDeliberateBugs) {
  EXPECT_EQ(After({"--mutant", "wal-skip-ch"}), "wal-skip-checksum");
  EXPECT_EQ(After({"--mutant", "wal-skip-checksum", "conform", "--ar"}), "--area");
}
#endif

}  // namespace
}  // namespace kp::cli
