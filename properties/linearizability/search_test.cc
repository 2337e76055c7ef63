#include "properties/linearizability/search.h"

#include <gtest/gtest.h>

#include "properties/linearizability/brute_force.h"
#include "properties/linearizability/check.h"
#include "properties/linearizability/judgement.h"
#include "properties/linearizability/pile.h"
#include "properties/linearizability/subjects.h"

namespace kp::linearizability {
namespace {

using history::EventType;
using history::Operation;

std::vector<Operation> DrawHistory(std::string_view model, const RandomHistoryOptions& options, uint64_t seed) {
  return RandomHistory(*MakeSubject(model), options, Random(seed));
}

std::vector<std::string> Names() {
  std::vector<std::string> names = {"semaphore:2"};
  for (const ModelKind& kind : ModelKinds()) names.push_back(kind.name);
  return names;
}

class JudgementOf : public testing::TestWithParam<std::string> {};

// Campaigns try more: `kubeproof tool properties --only properties/judge/register --seeds 100000`.
TEST_P(JudgementOf, SaysWhatEveryOrderSays) {
  for (uint64_t seed = 0; seed < 2000; ++seed) {
    std::optional<std::string> wrong = Misjudged(GetParam(), seed);
    ASSERT_FALSE(wrong) << "seed " << seed << ": " << *wrong;
  }
}

TEST_P(JudgementOf, SaysWhatEveryOrderSaysThatACoarseClockAllows) {
  for (uint64_t seed = 0; seed < 500; ++seed) {
    std::optional<std::string> wrong = MisjudgedByACoarseClock(GetParam(), seed);
    ASSERT_FALSE(wrong) << "seed " << seed << ": " << *wrong;
  }
}

TEST_P(JudgementOf, IsTheSameByBothSearches) {
  for (uint64_t seed = 0; seed < 60; ++seed) {
    std::optional<std::string> wrong = SearchesDisagree(GetParam(), seed);
    ASSERT_FALSE(wrong) << "seed " << seed << ": " << *wrong;
  }
}

// Else the two above would prove little.
TEST_P(JudgementOf, IsAskedOfGoodAndBadHistories) {
  const ModelKind kind = *FindModel(GetParam());
  size_t good = 0;
  for (uint64_t seed = 0; seed < 500; ++seed) {
    const RandomHistoryOptions options{.operations = 7, .clients = 2 + seed % 4, .crashed = 0.2, .falsified = 0.15};
    good += Check(DrawHistory(GetParam(), options, seed), kind, {.shrink = false})->answer == Answer::kLegal;
  }
  EXPECT_GT(good, 75u);
  // Without results only the refusals could be wrong, and they are not recorded.
  const bool has_results = GetParam().find("mutex") == std::string::npos && !GetParam().starts_with("semaphore");
  if (has_results || GetParam() == "fenced-mutex") {
    EXPECT_LT(good, 488u);
  }
}

INSTANTIATE_TEST_SUITE_P(Models, JudgementOf, testing::ValuesIn(Names()), [](const auto& info) {
  std::string name = info.param;
  for (char& c : name) c = std::isalnum(static_cast<unsigned char>(c)) ? c : '_';
  return name;
});

TEST(Search, NamesTheFirstReturnThatNothingExplains) {
  std::vector<Operation> operations = {
      {.process = 0, .function = "write", .input = 1, .outcome = EventType::kOk, .call = 0, .completion = 1},
      {.process = 0, .function = "write", .input = 2, .outcome = EventType::kOk, .call = 2, .completion = 3},
      {.process = 1, .function = "read", .output = 1, .outcome = EventType::kOk, .call = 4, .completion = 5},
      {.process = 1, .function = "read", .output = 2, .outcome = EventType::kOk, .call = 6, .completion = 7},
  };
  std::unique_ptr<Model> model = FindModel("register")->make();
  Problem problem = *Reduce(*model, operations);
  for (Method method : {Method::kFrontier, Method::kDepthFirst}) {
    Verdict verdict = Search(problem, *model, {}, method);
    EXPECT_EQ(verdict.answer, Answer::kIllegal);
    EXPECT_EQ(verdict.moment, 5u);
  }
}

TEST(Search, SaysThatItDoesNotKnowWhenTheBudgetEnds) {
  std::vector<Operation> operations = DrawHistory("register", {.operations = 400, .clients = 20, .crashed = 0.1}, 1);
  std::unique_ptr<Model> model = FindModel("register")->make();
  Problem problem = *Reduce(*model, operations);
  Verdict verdict = Search(problem, *model, {.steps = 3});
  EXPECT_EQ(verdict.answer, Answer::kUnknown);
  EXPECT_NE(verdict.reason.find("budget of 3 steps"), std::string::npos) << verdict.reason;
  verdict = Search(problem, *model, {.steps = 3, .bytes = verdict.bytes / 8});
  EXPECT_TRUE(verdict.reason.starts_with("memory budget")) << verdict.reason;
}

// Twelve calls at once have 479,001,600 orders; what a read does not show is not told apart.
TEST(Search, TellsApartOnlyWhatIsAskedFor) {
  const struct {
    const char* model;
    const char* put;
    const char* get;
    api::Value wrong;
  } cases[] = {
      {"append-list", "append", "read", api::Arr({3, 7})},
      {"kv", "append", "get", "3;7;"},
      {"set", "add", "read", api::Arr({3, 7})},
  };
  for (const auto& [name, put, get, wrong] : cases) {
    std::vector<Operation> operations;
    for (int64_t i = 0; i < 12; ++i) {
      const auto at = static_cast<size_t>(i);
      const api::Value item = std::string_view(name) == "kv" ? api::Value(std::to_string(i) + ";") : api::Value(i);
      operations.push_back(
          {.process = i, .function = put, .input = item, .outcome = EventType::kOk, .call = at, .completion = at + 50});
    }
    operations.push_back(
        {.process = 0, .function = get, .output = wrong, .outcome = EventType::kOk, .call = 100, .completion = 101});
    std::unique_ptr<Model> model = FindModel(name)->make();
    const Problem problem = *Reduce(*model, operations);
    for (Method method : {Method::kFrontier, Method::kDepthFirst}) {
      const Verdict verdict = Search(problem, *model, {.steps = 2000}, method);
      EXPECT_EQ(verdict.answer, Answer::kIllegal) << name << ": " << verdict.reason;
    }
  }
}

// What cannot end well is left at once, and the return that is to blame is another one.
TEST(Search, NamesTheFirstBadReturnThoughItSeesFurther) {
  std::vector<Operation> operations;
  for (int64_t i = 0; i < 40; ++i) {  // twenty at a time
    const auto at = static_cast<size_t>(i / 20 * 100 + i % 20);
    operations.push_back(
        {.process = i, .function = "append", .input = i, .outcome = EventType::kOk, .call = at, .completion = at + 50});
  }
  std::vector<api::Value> items;
  for (int64_t i = 1; i < 40; ++i) items.push_back(i);
  operations.push_back({.function = "read",
                        .output = api::Value::Array(items),  // the first is missing
                        .outcome = EventType::kOk,
                        .call = 200,
                        .completion = 201});
  std::unique_ptr<Model> model = FindModel("append-list")->make();
  const Problem problem = *Reduce(*model, operations);
  for (Method method : {Method::kFrontier, Method::kDepthFirst}) {
    const Verdict verdict = Search(problem, *model, {.steps = 20'000}, method);
    ASSERT_EQ(verdict.answer, Answer::kIllegal) << verdict.reason;
    EXPECT_EQ(verdict.moment, problem.moments.size() - 1);
  }
}

// Most of what is small is known before a model's own search is asked.
TEST(Search, OfAModelItselfSaysWhatEveryOrderSays) {
  for (const char* name : {"fifo-queue", "stack", "counter"}) {
    size_t good = 0;
    size_t unknown = 0;
    for (uint64_t seed = 0; seed < 4000; ++seed) {
      const std::vector<Operation> operations = DrawHistory(
          name, {.operations = 5 + seed % 4, .clients = 2 + seed / 4 % 4, .crashed = 0.2, .falsified = 0.15}, seed);
      std::unique_ptr<Model> model = FindModel(name)->make();
      const Problem problem = *Reduce(*model, operations);
      const std::optional<Verdict> verdict = model->SearchAlone(problem, {});
      unknown += !verdict;
      if (!verdict) continue;
      const bool is_good = LinearizableByBruteForce(problem, *model);
      ASSERT_EQ(verdict->answer, is_good ? Answer::kLegal : Answer::kIllegal) << name << " " << seed;
      good += is_good;
      if (is_good) {
        ASSERT_EQ(CheckOrder(problem, *model, verdict->order), "") << name << " " << seed;
      } else {
        ASSERT_EQ(verdict->moment, Search(problem, *model, {}, Method::kFrontier).moment) << name << " " << seed;
      }
    }
    EXPECT_GT(good, 1000U);
    EXPECT_LT(good, 3900U);
    EXPECT_LE(unknown, std::string_view(name) == "counter" ? 20U : 0U) << name;
  }
}

// Of each push that overlaps others it is open where its item is.
TEST(Search, KnowsStacksWhoseItemsRepeat) {
  size_t good = 0;
  for (uint64_t seed = 0; seed < 10; ++seed) {
    const std::vector<Operation> operations =
        DrawHistory("stack", {.operations = 1000, .clients = 6, .crashed = 0, .falsified = seed % 2 ? 0.002 : 0}, seed);
    std::unique_ptr<Model> model = FindModel("stack")->make();
    const Problem problem = *Reduce(*model, operations);
    const Verdict verdict = Search(problem, *model, {.steps = 2'000'000});
    EXPECT_NE(verdict.answer, Answer::kUnknown) << seed << ": " << verdict.reason;
    good += verdict.answer == Answer::kLegal;
    if (verdict.answer == Answer::kLegal) {
      EXPECT_EQ(CheckOrder(problem, *model, verdict.order), "") << seed;
    }
  }
  EXPECT_GE(good, 5U);
}

// Adds of unknown outcome, each of another number: which of them took place could be tried for ever.
TEST(Search, KnowsCountersWithManyAddsOfUnknownOutcome) {
  for (const bool is_good : {true, false}) {
    Random random(1);
    std::vector<Operation> operations;
    int64_t value = 0;
    for (size_t i = 0; i < 600; ++i) {
      const int64_t number = random.Between(1, 30);
      const bool reads = i % 3 == 2;
      const bool crashes = i % 3 == 1;
      if (!reads && (!crashes || random.Chance(0.5))) value += number;
      operations.push_back({.process = static_cast<int64_t>(i),
                            .function = reads ? "read" : "add",
                            .input = reads ? api::Value() : api::Value(number),
                            .output = reads ? api::Value(value) : api::Value(),
                            .outcome = crashes ? EventType::kInfo : EventType::kOk,
                            .call = 2 * i,
                            .completion = crashes ? history::kNever : 2 * i + 1});
    }
    if (!is_good) operations.back().output = api::Value(1);  // less than before
    const Report report = *Check(operations, *FindModel("counter"), {.shrink = false});
    EXPECT_EQ(report.answer, is_good ? Answer::kLegal : Answer::kIllegal) << report.objects[0].reason;
    EXPECT_LT(report.objects[0].steps, 100'000U);
  }
}

// With three values in all ways behind each other there are many queues, and few things that can be taken next.
TEST(Search, KnowsQueuesWhoseItemsRepeat) {
  size_t good = 0;
  for (uint64_t seed = 0; seed < 10; ++seed) {
    const std::vector<Operation> operations = DrawHistory(
        "fifo-queue", {.operations = 200, .clients = 16, .crashed = 0.01, .falsified = seed % 2 ? 0.01 : 0}, seed);
    std::unique_ptr<Model> model = FindModel("fifo-queue")->make();
    const Problem problem = *Reduce(*model, operations);
    const Verdict verdict = Search(problem, *model, {.steps = 2'000'000});
    EXPECT_NE(verdict.answer, Answer::kUnknown) << seed << ": " << verdict.reason;
    good += verdict.answer == Answer::kLegal;
    if (verdict.answer == Answer::kLegal) {
      EXPECT_EQ(CheckOrder(problem, *model, verdict.order), "") << seed;
    }
  }
  EXPECT_GE(good, 5U);
}

// Which return is the first that nothing explains is another question, and may be a hard one.
TEST(Search, IsNotNeededWhereAPartIsBad) {
  std::vector<Operation> operations =
      DrawHistory("stack", {.operations = 300, .clients = 20, .crashed = 0, .falsified = 0}, 7);
  const size_t end = 2 * operations.size() + 1;
  operations.push_back(
      {.function = "pop", .output = "nobody's", .outcome = EventType::kOk, .call = end, .completion = end + 1});
  const Report report = *Check(operations, *FindModel("stack"));
  ASSERT_EQ(report.answer, Answer::kIllegal);
  EXPECT_EQ(report.objects[0].operations[report.objects[0].first_bad].output, api::Value("nobody's"));
  EXPECT_LT(report.objects[0].steps, 1'000'000U);
}

TEST(Search, IsGivenUpWhenItComesNoFurther) {
  std::vector<Operation> operations;
  for (int64_t i = 0; i < 14; ++i) {
    const auto at = static_cast<size_t>(i);
    operations.push_back(
        {.process = i, .function = "push", .input = i, .outcome = EventType::kOk, .call = at, .completion = at + 50});
  }
  operations.push_back({.function = "pop", .output = 77, .outcome = EventType::kOk, .call = 100, .completion = 101});
  std::unique_ptr<Model> model = FindModel("stack")->make();
  const Problem problem = *Reduce(*model, operations);
  const Verdict verdict = Search(problem, *model, {.patience = 50'000});
  EXPECT_EQ(verdict.answer, Answer::kUnknown);
  EXPECT_TRUE(verdict.reason.starts_with("gave up after")) << verdict.reason;
  EXPECT_LT(verdict.steps, 500'000U);
}

// A get may have been called before the put that it saw.
TEST(Search, KnowsWhatAPutMayStillMend) {
  std::vector<Operation> operations;
  const auto add = [&](const char* function, const char* text, size_t call, size_t completion) {
    const bool get = std::string_view(function) == "get";
    operations.push_back({.process = static_cast<int64_t>(call),
                          .function = function,
                          .input = get ? api::Value() : api::Value(text),
                          .output = get ? api::Value(text) : api::Value(),
                          .outcome = EventType::kOk,
                          .call = call,
                          .completion = completion});
  };
  add("append", "a", 0, 1);
  add("append", "b", 2, 4);
  add("get", "c", 3, 7);
  add("put", "c", 5, 6);
  std::unique_ptr<Model> model = FindModel("kv")->make();
  const Problem problem = *Reduce(*model, operations);
  for (Method method : {Method::kFrontier, Method::kDepthFirst}) {
    EXPECT_EQ(Search(problem, *model, {}, method).answer, Answer::kLegal);
  }
}

// The one that needs more than its half leaves all to the other.
TEST(Search, EndsOneSearchBeforeBoth) {
  const std::vector<Operation> operations =
      DrawHistory("unordered-queue", {.operations = 60, .clients = 12, .crashed = 0, .falsified = 0.1}, 3);
  std::unique_ptr<Model> model = FindModel("unordered-queue")->make();
  const Problem problem = *Reduce(*model, operations);
  const Verdict frontier = Search(problem, *model, {}, Method::kFrontier);
  const Verdict depth = Search(problem, *model, {}, Method::kDepthFirst);
  ASSERT_NE(frontier.answer, Answer::kUnknown);
  const size_t enough_for_one = 5 * std::min(frontier.bytes, depth.bytes) / 2;
  EXPECT_EQ(Search(problem, *model, {.bytes = enough_for_one}).answer, frontier.answer)
      << frontier.bytes << " " << depth.bytes;
}

TEST(Pile, LeavesWhatItHasWhereItIs) {
  Pile<int> pile;
  pile.push_back(0);
  const int* first = &pile[0];
  for (int i = 1; i < 5000; ++i) pile.push_back(i);
  EXPECT_EQ(&pile[0], first);
  int next = 0;
  for (int each : pile) EXPECT_EQ(each, next++);
  EXPECT_EQ(next, 5000);
  EXPECT_EQ(pile.bytes(), 5000 * sizeof(int));
  pile.clear();
  EXPECT_TRUE(pile.empty());
  EXPECT_EQ(pile.bytes(), 5000 * sizeof(int));  // kept for what comes
}

}  // namespace
}  // namespace kp::linearizability
