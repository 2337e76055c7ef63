#include "chaos/hunt/store/watch_judge.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace kp::chaos {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

using api::Obj;
using api::Value;
using history::EventType;
using history::Operation;

Value Created(int64_t revision) { return Obj({{"revision", revision}, {"created", true}}); }
Value Notice(int64_t revision) { return Obj({{"revision", revision}, {"progress", true}}); }
Value Puts(const std::vector<int64_t>& revisions) {
  std::vector<Value> events;
  for (const int64_t revision : revisions)
    events.push_back(Obj({{"type", "put"}, {"kv", Obj({{"key", "k"}, {"mod", revision}})}}));
  return Obj({{"revision", revisions.back()}, {"events", Value::Array(events)}});
}

Operation Done(const std::string& function, const Value& input, const Value& output) {
  return {.function = function, .input = input, .output = output, .outcome = EventType::kOk};
}
Operation Write(const std::string& function, int64_t revision) {
  return Done(function, Obj({{"key", "k"}}), Obj({{"revision", revision}, {"deleted", 1}}));
}

std::vector<std::string> Kinds(int64_t start, const std::vector<Value>& responses, std::vector<Operation> all = {}) {
  all.push_back(Done("watch", Obj({{"revision", start}}), Obj({{"responses", Value::Array(responses)}})));
  std::vector<std::string> kinds;
  for (const Anomaly& anomaly : JudgeWatches(all, 1, 1)) kinds.push_back(anomaly.kind);
  return kinds;
}

TEST(JudgeWatches, FindsNothingWrongWithAWholeWatch) {
  EXPECT_THAT(Kinds(2, {Created(5), Puts({2, 3}), Puts({4}), Notice(4), Puts({5})}), IsEmpty());
}

TEST(JudgeWatches, AWatchFromNowNeedNotHaveWhatWasBefore) {
  EXPECT_THAT(Kinds(0, {Created(5), Puts({6})}, {Write("put", 4), Write("put", 5)}), IsEmpty());
}

TEST(JudgeWatches, AWatchFromNowMayHaveWhatCameBeforeItsReply) {
  EXPECT_THAT(Kinds(0, {Created(5), Puts({4, 5, 6})}), IsEmpty());
}

TEST(JudgeWatches, SeesWhatIsLostRepeatedOrDisordered) {
  EXPECT_THAT(Kinds(2, {Created(9), Puts({2, 4})}, {Write("put", 3)}), ElementsAre("event-lost"));
  EXPECT_THAT(Kinds(2, {Created(9), Puts({2}), Puts({2})}), ElementsAre("event-repeated"));
  EXPECT_THAT(Kinds(2, {Created(9), Puts({3}), Puts({2})}), ElementsAre("event-out-of-order"));
  EXPECT_THAT(Kinds(7, {Created(9), Puts({3})}), ElementsAre("event-before-start"));
  EXPECT_THAT(Kinds(2, {Created(9), Notice(5), Puts({2})}), ElementsAre("event-after-notice"));
}

TEST(JudgeWatches, AnEventMustHaveTheTypeOfTheAcknowledgedWrite) {
  const auto judge = [](const char* type, const Operation& write) {
    const Value event = Obj({{"type", type}, {"kv", Obj({{"key", "k"}, {"mod", 3}})}});
    const Value response = Obj({{"revision", 3}, {"events", api::Arr({event})}});
    const Operation watch =
        Done("watch", Obj({{"revision", 2}}), Obj({{"responses", api::Arr({Created(9), response})}}));
    return JudgeWatches({watch, write}, 1, 1).size();
  };
  const Operation txn = Done(
      "txn", Obj({{"then", api::Arr({Obj({{"put", Obj({{"key", "k"}})}})})}}),
      Obj({{"revision", 3}, {"succeeded", true}, {"responses", api::Arr({Obj({{"put", Value::EmptyObject()}})})}}));
  EXPECT_EQ(judge("put", Write("delete", 3)), 1U);
  EXPECT_EQ(judge("delete", Write("put", 3)), 1U);
  EXPECT_EQ(judge("delete", txn), 1U);
  EXPECT_EQ(judge("delete", Write("delete", 3)), 0U);
  EXPECT_EQ(judge("put", Write("put", 3)), 0U);
  EXPECT_EQ(judge("put", txn), 0U);
}

TEST(JudgeWatches, ANoticePromisesThatNothingIsMissing) {
  EXPECT_THAT(Kinds(2, {Created(9), Notice(5)}, {Write("put", 3)}), ElementsAre("event-after-notice"));
  EXPECT_THAT(Kinds(2, {Created(9), Puts({4}), Notice(5)}, {Write("put", 3)}), ElementsAre("event-lost"));
}

TEST(JudgeWatches, NamesTheDeletionThatACompactionSwallowed) {
  const Operation compaction = Done("compact", Obj({{"revision", 3}}), {});
  EXPECT_THAT(Kinds(3, {Created(9), Puts({4, 5})}, {Write("put", 2), Write("delete", 3), compaction}),
              ElementsAre("deletion-lost-at-compaction"));
}

}  // namespace
}  // namespace kp::chaos
