// No checker or model finds a history valid that showed nothing to it.
#include <gtest/gtest.h>

#include "properties/checkers/kinds.h"
#include "properties/checkers/linearizable.h"
#include "properties/checkers/test_recorder.h"

namespace kp::checkers {
namespace {

TEST(Evidence, ACheckerThatCountsNothingCannotPass) {
  const auto forgetful = FromFunction([](const std::vector<Event>&) -> Result<Verdict> { return Verdict(); });
  const Verdict verdict = *forgetful->Check({});
  EXPECT_EQ(verdict.valid, Valid::kUnknown);
  EXPECT_EQ(verdict.details["reason"], api::Value("the history shows nothing to check"));
}

TEST(Evidence, EveryCheckerGivesItsOwnReasonForAnEmptyHistory) {
  std::vector<std::string> names;
  for (const CheckerKind& kind : CheckerKinds()) {
    if (kind.name != "linearizable") names.push_back(kind.name);
  }
  for (const linearizability::ModelKind& kind : linearizability::ModelKinds()) {
    names.push_back("linearizable:" + kind.name);
  }
  for (const std::string& name : names) {
    const Verdict verdict = Recorder().Judge(name);
    EXPECT_EQ(verdict.valid, Valid::kUnknown) << name;
    EXPECT_NE(verdict.lacking, Verdict().lacking) << name;
    EXPECT_NE(verdict.explanation.find(verdict.lacking), std::string::npos) << name << ": " << verdict.explanation;
  }
}

TEST(Evidence, OneKindOfOperationShowsNothing) {
  const struct {
    std::vector<const char*> checkers;
    const char* function;
    const char* input;
    const char* output;
  } cases[] = {
      {{"linearizable:register", "sequential", "causal", "long-fork"}, "write", "1", "1"},
      {{"linearizable:register", "linearizable:knossos-register", "sequential", "causal"}, "read", "null", "null"},
      {{"linearizable:counter", "linearizable:set", "counter", "set-full"}, "add", "1", "1"},
      {{"linearizable:counter", "counter"}, "read", "null", "0"},
      {{"linearizable:set", "linearizable:append-list", "set-full"}, "read", "null", "[]"},
      {{"linearizable:fifo-queue", "linearizable:priority-queue", "total-queue"}, "enqueue", "1", "1"},
      {{"linearizable:unordered-queue", "total-queue"}, "dequeue", "null", "null"},
      {{"linearizable:mutex", "linearizable:semaphore:2"}, "acquire", "null", "false"},
      {{"linearizable:multi-register", "rw-register"}, "txn", R"([["w", 1, 1]])", R"([["w", 1, 1]])"},
      {{"list-append"}, "txn", R"([["append", 1, 1]])", R"([["append", 1, 1]])"},
      {{"list-append"}, "txn", R"([["r", 1, null]])", R"([["r", 1, []]])"},
      {{"long-fork"}, "txn", "[]", R"([["r", 1, 1], ["r", 2, null]])"},
      {{"bank", "bank:100"}, "read", "null", R"({"a": 100})"},
      {{"unique-ids"}, "generate", "null", "1"},
      {{"revisions", "lease", "watch"}, "grant", R"({"ttl": 5})", R"({"lease": 1, "ttl": 5})"},
      {{"kube-binding", "kube-quota", "kube-watch", "kube-concurrency", "kube-identity", "kube-versions"},
       "create",
       "{}",
       R"({"metadata": {"name": "a", "uid": "a", "resourceVersion": "2"}})"},
  };
  for (const auto& each : cases) {
    for (const char* checker : each.checkers) {
      const Verdict verdict = Recorder().Do(0, each.function, each.input, each.output, "pods/a").Judge(checker);
      EXPECT_EQ(verdict.valid, Valid::kUnknown) << checker << " " << each.function;
      EXPECT_EQ(verdict.observations, 0) << checker << " " << each.function;
    }
  }
}

TEST(Evidence, AWriteAndAReadOfOneObjectAreEnough) {
  Recorder written;
  written.Do(0, "write", "1", "1", "x");
  EXPECT_EQ(Recorder(written).Do(1, "read", "null", "null", "y").Judge("linearizable:register").valid, Valid::kUnknown);
  const Verdict verdict = written.Do(1, "read", "null", "1", "x").Judge("linearizable:register");
  EXPECT_EQ(verdict.valid, Valid::kTrue);
  EXPECT_EQ(verdict.observations, 2);
}

}  // namespace
}  // namespace kp::checkers
