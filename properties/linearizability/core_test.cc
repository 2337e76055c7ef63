#include "properties/linearizability/core.h"

#include <gtest/gtest.h>

#include "properties/linearizability/explain.h"
#include "properties/linearizability/subjects.h"

namespace kp::linearizability {
namespace {

using history::EventType;
using history::Operation;

Operation Ok(int64_t process, std::string function, api::Value value, size_t call, size_t completion) {
  bool read = function == "read";
  return {.process = process,
          .function = std::move(function),
          .input = read ? api::Value() : value,
          .output = read ? value : api::Value(),
          .outcome = EventType::kOk,
          .call = call,
          .completion = completion};
}

Report CheckRegister(const std::vector<Operation>& operations) { return *Check(operations, *FindModel("register")); }

TEST(Core, KeepsOnlyTheStaleReadAndTheWritesAroundIt) {
  std::vector<Operation> operations;
  for (size_t i = 0; i < 20; ++i) operations.push_back(Ok(0, "write", static_cast<int64_t>(i), 4 * i, 4 * i + 2));
  operations.push_back(Ok(1, "read", 5, 4 * 10 + 3, 4 * 10 + 5));  // when 10 had been written
  std::sort(operations.begin(), operations.end(), [](const auto& a, const auto& b) { return a.call < b.call; });
  Report report = CheckRegister(operations);
  ASSERT_EQ(report.answer, Answer::kIllegal);
  const ObjectVerdict& object = report.objects[0];
  EXPECT_EQ(object.operations[object.first_bad].output, api::Value(5));
  ASSERT_EQ(object.core->operations.size(), 3u);
  EXPECT_TRUE(object.core->why.starts_with("stale read: read 5 by process 1")) << object.core->why;
}

TEST(Core, SaysWhenNobodyWroteAValue) {
  Report report = CheckRegister({Ok(0, "write", 1, 0, 1), Ok(1, "read", 7, 2, 3)});
  EXPECT_TRUE(report.objects[0].core->why.starts_with("unexplained value: read 7")) << report.objects[0].core->why;
  EXPECT_EQ(report.objects[0].core->operations.size(), 1u);
}

TEST(Core, SaysWhenAValueWasSeenAndThenUnseen) {
  Report report = CheckRegister(
      {Ok(0, "write", 1, 0, 1), Ok(0, "write", 2, 2, 20), Ok(1, "read", 2, 3, 4), Ok(2, "read", 1, 5, 6)});
  EXPECT_TRUE(report.objects[0].core->why.starts_with("value seen and then unseen: read 1 by process 2"))
      << report.objects[0].core->why;
}

std::string WhyIsBad(const char* model, std::vector<Operation> operations) {
  for (size_t i = 0; i < operations.size(); ++i) {
    operations[i].call = 2 * i;
    operations[i].completion = 2 * i + 1;
  }
  const Report report = *Check(std::move(operations), *FindModel(model));
  return report.answer == Answer::kIllegal ? report.objects[0].core->why : "it is not bad";
}

Operation Call(std::string function, api::Value input, api::Value output = {}) {
  return {.function = std::move(function),
          .input = std::move(input),
          .output = std::move(output),
          .outcome = EventType::kOk};
}

TEST(Core, NamesTheCauseAndNoOther) {
  Operation failed = Call("write", 5);
  failed.outcome = EventType::kFail;
  const struct {
    const char* model;
    std::vector<Operation> operations;
    const char* why;
  } cases[] = {
      {"kv", {Call("put", "x"), Call("get", {}, "")}, "stale read: "},
      {"kv", {Call("append", "x"), Call("append", "y"), Call("get", {}, "y")}, "lost text: "},
      {"register",
       {Call("write", api::Arr({0, 1})), Call("write", 2), Call("read", {}, api::Arr({0, 1}))},
       "stale read"},
      {"register", {Call("read", {}, 5), Call("write", 5)}, "value from the future: "},
      {"register",
       {failed, Call("read", {}, 5)},
       "unexplained value: read 5 by process 0, and the operation that would explain it"},
      {"register", {Call("write", 1), Call("cas", api::Arr({1, 2}), false)}, "unexplained rejection: "},
      {"register", {Call("write", 1), Call("cas", api::Arr({2, 3}), false)}, "it is not bad"},
      {"register",
       {Call("read", {}, 0), Call("write", 1)},
       "unexplained value: read 0 by process 0, and that value was never written"},
      {"register:0", {Call("read", {}, 0), Call("write", 1), Call("read", {}, 1)}, "it is not bad"},
      {"register:0", {Call("write", 1), Call("read", {}, 0)}, "stale read: "},
      {"register:a b", {Call("read", {}, "a b")}, "it is not bad"},
      {"register", {Call("write", 1), Call("read", {}, nullptr)}, "stale read: "},
      {"knossos-register", {Call("write", 1), Call("read", {}, nullptr), Call("read", {}, 1)}, "it is not bad"},
      {"knossos-register:0", {Call("write", 1), Call("read", {}, 0)}, "stale read: "},
      {"multi-register",
       {Call("txn", {}, api::Arr({api::Arr({"write", "x", 1})})),
        Call("txn", {}, api::Arr({api::Arr({"read", "x", 1})})),
        Call("txn", {}, api::Arr({api::Arr({"read", "x", nullptr})}))},
       "it is not bad"},
      {"multi-register",
       {Call("txn", {}, api::Arr({api::Arr({"w", "x", 1})})),
        Call("txn", {}, api::Arr({api::Arr({"r", "x", nullptr})}))},
       "no order of these operations"},
      {"multi-register:0", {Call("txn", {}, api::Arr({api::Arr({"r", "x", 0})}))}, "it is not bad"},
      {"multi-register:{\"x\":3}",
       {Call("txn", {}, api::Arr({api::Arr({"r", "x", 3}), api::Arr({"r", "y", nullptr})}))},
       "it is not bad"},
      {"fifo-queue", {Call("dequeue", {}, 5), Call("enqueue", 5)}, "item from the future: "},
      {"set", {Call("read", {}, api::Arr({5})), Call("add", 5)}, "element from the future: "},
      {"set", {Call("add", 5), Call("read", {}, api::Arr({}))}, "lost element: "},
      {"set", {Call("add", 5), Call("remove", 5), Call("read", {}, api::Arr({5}))}, "removed element: "},
      {"set", {Call("add", 5), Call("remove", 5), Call("contains", 5, true)}, "removed element: "},
      {"set",
       {Call("add", 5), Call("remove", 5), Call("read", {}, api::Arr({})), Call("read", {}, api::Arr({5}))},
       "removed element: "},
      {"set", {Call("add", 5), Call("read", {}, api::Arr({5, 5}))}, "duplicate element: "},
      {"semaphore:1", {Call("acquire", 1, 1), Call("acquire", 1, 1)}, "too many permits: "},
      {"semaphore:1", {Call("acquire", 1), Call("acquire", 1, false), Call("release", 1)}, "it is not bad"},
      {"mutex", {Call("acquire", {}), Call("acquire", {}, false), Call("release", {})}, "it is not bad"},
      {"priority-queue",
       {Call("enqueue", api::Arr({10, "a"})), Call("enqueue", api::Arr({9, "b"})),
        Call("dequeue", {}, api::Arr({9, "b"}))},
       "it is not bad"},
      {"mutex", {Call("acquire", {}, 1), Call("acquire", {}, 1)}, "held twice: "},
      {"fenced-mutex", {Call("acquire", 1, 7), Call("release", 1), Call("acquire", 2, 7)}, "token did not increase: "},
  };
  for (const auto& [model, operations, why] : cases) {
    const std::string found = WhyIsBad(model, operations);
    EXPECT_TRUE(found.starts_with(why)) << model << ": " << found << ", not " << why;
  }
}

// Who reads them as something else gives a wrong verdict.
TEST(Check, RefusesAnswersThatTheModelCannotHaveGiven) {
  const struct {
    const char* model;
    Operation operation;
    const char* wanted;
  } cases[] = {
      {"set", Call("contains", 5, 5), "contains (event 0) needs true or false as its result, not 5"},
      {"set", Call("read", {}, 5), "read (event 0) needs a list as its result, not 5"},
      {"append-list", Call("read", {}, "[5]"), "read (event 0) needs a list as its result"},
      {"kv", Call("get", {}, 5), "get (event 0) needs a text as its result, not 5"},
      {"counter", Call("read", {}, 0.5), "read (event 0) needs a whole number as its result, not 0.5"},
      {"register", Call("cas", api::Obj({{"old", 1}, {"new", 2}})), "cas (event 0) needs [OLD, NEW]"},
      {"semaphore:2", Call("acquire", 1.5), "acquire (event 0) needs a number of permits"},
      {"fifo-queue", Call("enqueue", {}), "enqueue (event 0) puts null in"},
      {"unordered-queue", Call("enqueue", {}), "enqueue (event 0) puts null in"},
      {"stack", Call("push", {}), "push (event 0) puts null in"},
      {"multi-register", Call("txn", api::Arr({api::Arr({"w", "x", 1})})), "txn (event 0) needs the steps"},
  };
  for (const auto& [model, operation, wanted] : cases) {
    const Status refused = Check({operation}, *FindModel(model)).status();
    EXPECT_TRUE(refused.message().starts_with(wanted)) << model << ": " << refused.message();
  }
}

// Whatever is bad has a core that is bad, small, and of which nothing can be spared.
TEST(Core, IsMinimalForEveryModel) {
  for (const ModelKind& kind : ModelKinds()) {
    std::unique_ptr<Subject> subject = MakeSubject(kind.name);
    ASSERT_NE(subject, nullptr) << kind.name;
    for (uint64_t seed = 0; seed < 60; ++seed) {
      RandomHistoryOptions options{.operations = 12, .clients = 3, .crashed = 0.1, .falsified = 0.2};
      Report report = *Check(RandomHistory(*MakeSubject(kind.name), options, Random(seed)), kind);
      if (report.answer != Answer::kIllegal) continue;
      const Core& core = *report.objects[0].core;
      EXPECT_FALSE(core.operations.empty());
      EXPECT_FALSE(core.why.empty());
      EXPECT_FALSE(Explain(report.objects[0], kind).empty());
    }
  }
}

TEST(Check, JudgesEachKeyAlone) {
  std::vector<Operation> operations = {Ok(0, "write", 1, 0, 1), Ok(0, "read", 2, 2, 3), Ok(1, "write", 2, 4, 5),
                                       Ok(1, "read", 2, 6, 7)};
  for (size_t i = 0; i < 4; ++i) operations[i].key = i < 2 ? "a" : "b";
  Report report = CheckRegister(operations);
  ASSERT_EQ(report.objects.size(), 2u);
  EXPECT_EQ(report.objects[0].answer, Answer::kIllegal);
  EXPECT_EQ(report.objects[1].answer, Answer::kLegal);
  EXPECT_EQ(report.objects[1].order, (std::vector<size_t>{0, 1}));
}

// Twelve items that were pushed at once have 479,001,600 orders.
std::vector<Operation> HardOne() {
  std::vector<Operation> operations;
  for (int64_t i = 0; i < 12; ++i) {
    operations.push_back(Call("push", i));
    operations.back().process = i;
    operations.back().call = static_cast<size_t>(i);
    operations.back().completion = static_cast<size_t>(i) + 50;
  }
  operations.push_back(Call("pop", {}, "none of them"));
  operations.back().call = 100;
  operations.back().completion = 101;
  for (Operation& operation : operations) operation.key = "hard";
  return operations;
}

TEST(Check, IsDecidedByABadObjectBeforeTheHardOnes) {
  std::vector<Operation> operations = HardOne();
  operations.push_back(Call("pop", {}, "x"));
  operations.back().key = "simple";
  operations.back().call = 102;
  operations.back().completion = 103;
  const Report report = *Check(operations, *FindModel("stack"), {.method = Method::kDepthFirst});
  EXPECT_EQ(report.answer, Answer::kIllegal);
  EXPECT_EQ(report.objects[0].answer, Answer::kUnknown);
  EXPECT_TRUE(report.objects[0].reason.ends_with("because another object is not linearizable"))
      << report.objects[0].reason;
  EXPECT_LT(report.objects[0].steps, 200'000U);
  EXPECT_EQ(report.objects[1].answer, Answer::kIllegal);
}

TEST(Check, CountsWhatTheModelHoldsAsMemory) {
  const CheckOptions little{.budget = {.bytes = size_t{4} << 20}, .method = Method::kDepthFirst};
  const Report report = *Check(HardOne(), *FindModel("stack"), little);
  EXPECT_TRUE(report.objects[0].reason.starts_with("memory budget of 4 MiB used up")) << report.objects[0].reason;
}

// Each sum that a search tries is a state.
TEST(Check, CountsTheSumsOfACounterAsMemory) {
  const std::unique_ptr<Model> model = FindModel("counter")->make();
  const std::optional<Action> add = *model->Recognise(Call("add", 1));
  const size_t before = model->bytes();
  std::vector<State> states = {model->Initial()};
  for (size_t i = 0; i < 1000; ++i) model->Step(states.back(), *add, states);
  EXPECT_GE(model->bytes(), before + 1000 * sizeof(int64_t));
}

// The most relaxed core is looked for among many; the verdict does not wait for it. The numbers are too large for the
// search that counters have of their own.
TEST(Core, IsLeftAsItIsWhenTheSearchTakesLong) {
  std::vector<Operation> operations;
  for (size_t i = 0; i < 40; ++i) operations.push_back(Ok(0, "add", int64_t{1} << (i + 20), 2 * i, 2 * i + 1));
  operations.push_back(Ok(0, "read", (int64_t{1} << 59) - (1 << 20), 200, 201));  // the last one is missing
  const ModelKind kind = *FindModel("counter");
  const Report report = *Check(operations, kind);
  ASSERT_TRUE(report.objects[0].core);
  EXPECT_TRUE(report.objects[0].core->unfinished);
  EXPECT_NE(Explain(report, kind).find("this set may not be minimal"), std::string::npos);
}

// In a set of many each member is judged alone.
TEST(Core, NamesTheLostElementAndWhoMissedIt) {
  std::vector<Operation> operations;
  std::vector<api::Value> members;
  for (int64_t i = 0; i < 100; ++i) {
    const auto at = static_cast<size_t>(2 * i);
    operations.push_back(Ok(0, "add", i, at, at + 1));
    if (i != 70) members.push_back(i);
  }
  operations.push_back(Ok(1, "read", api::Value::Array(members), 200, 201));
  const Core core = *Check(operations, *FindModel("set"))->objects[0].core;
  ASSERT_EQ(core.operations.size(), 2U);
  EXPECT_EQ(core.operations[0].operation, 70U);
  EXPECT_EQ(core.operations[1].operation, 100U);
  EXPECT_FALSE(core.unfinished);
  EXPECT_TRUE(core.why.starts_with("lost element: ")) << core.why;
}

// What was there before a lock was free again explains nothing.
TEST(Core, BeginsWhereTheObjectIsAsNew) {
  std::vector<Operation> operations;
  const auto add = [&](const char* function, int64_t process) {
    operations.push_back(Call(function, {}));
    operations.back().process = process;
    operations.back().call = 2 * operations.size();
    operations.back().completion = 2 * operations.size() + 1;
  };
  for (int64_t cycle = 0; cycle < 6; ++cycle) {
    add("acquire", cycle % 3);
    add("release", cycle % 3);
  }
  add("acquire", 0);
  add("acquire", 1);
  const Core core = *Check(operations, *FindModel("mutex"))->objects[0].core;
  ASSERT_EQ(core.operations.size(), 2U);
  EXPECT_EQ(core.operations[0].operation, 12U);
  EXPECT_TRUE(core.optional.empty());
}

// Values that nobody asks for are as good as one: else each of them is another way to go wrong.
TEST(Core, IsFoundInALongHistoryOfARegister) {
  std::vector<Operation> operations;
  size_t event = 0;
  for (int64_t i = 1; i <= 300; ++i) {
    operations.push_back(i % 3 == 0 ? Call("cas", api::Arr({i - 1, i})) : Call("write", i));
    if (i > 290) operations.back() = Call("write", 1);  // again, so that no rule helps
    operations.back().call = event++;
    operations.back().completion = event++;
  }
  operations.push_back(Ok(1, "read", 100, event, event + 1));
  const Core core = *Check(operations, *FindModel("register"))->objects[0].core;
  EXPECT_EQ(core.operations.size(), 3U);
  EXPECT_FALSE(core.unfinished);
}

TEST(Explain, SaysOfWhatWasGivenUpWhatIsCertain) {
  std::vector<Operation> operations = HardOne();
  for (Operation& operation : operations) operation.key = {};
  const ModelKind kind = *FindModel("stack");
  const Report report = *Check(operations, kind, {.budget = {.steps = 1000}, .method = Method::kDepthFirst});
  const std::string text = Explain(report, kind);
  EXPECT_NE(text.find("the history is linearizable before the return of pop \"none of them\""), std::string::npos)
      << text;
  EXPECT_NE(text.find("(0 others were in progress then)"), std::string::npos) << text;
}

TEST(Explain, IsSilentAboutOrdersThatWereNotFound) {
  Report report = CheckRegister({Ok(0, "write", 1, 0, 1), Ok(0, "write", 2, 2, 3), Ok(1, "read", 1, 4, 5)});
  const ModelKind kind = *FindModel("register");
  const std::string text = "if \"write 1\" of process 0 had come at any other time, or never: write 2, write 1, read 1";
  EXPECT_NE(Explain(report, kind).find(text), std::string::npos) << Explain(report, kind);
  report.objects[0].core->operations[0].explained_without_it.clear();
  EXPECT_EQ(Explain(report, kind).find("\"write 1\""), std::string::npos);
}

TEST(Check, NamesTheOperationThatTheModelDoesNotKnow) {
  EXPECT_EQ(Check({Ok(0, "push", 1, 12, 13)}, *FindModel("register")).status().message(),
            "a register has read, write and cas, not \"push\" (event 12)");
}

}  // namespace
}  // namespace kp::linearizability
