#include "reference/scheduler/queue.h"

#include <gtest/gtest.h>

namespace kp::scheduler {
namespace {

using api::Obj;
using api::Value;

const Time kStart{};

std::shared_ptr<const PodInfo> Pod(std::string_view name, int priority = 0) {
  return std::make_shared<const PodInfo>(
      Obj({{"metadata", Obj({{"name", name}, {"namespace", "d"}, {"uid", name}})},
           {"spec", Obj({{"priority", priority}, {"containers", Value::EmptyArray()}})}}));
}

std::string PopName(Queue& queue, Time now) {
  auto pod = queue.Pop(now);
  return pod == nullptr ? "" : pod->uid;
}

void MoveAll(Queue& queue, Time now) {
  queue.MoveIf([](const PodInfo&, const Refusers&) { return true; }, now);
}

std::shared_ptr<const PodInfo> Demanding(std::string_view name) {
  const Value constraint = Obj({{"topologyKey", "zone"}, {"maxSkew", 1}, {"whenUnsatisfiable", "DoNotSchedule"}});
  return std::make_shared<const PodInfo>(
      Pod(name)->pod.With({"spec", "topologySpreadConstraints"}, api::Arr({constraint})));
}

TEST(Queue, GivesTheMostImportantFirstThenTheOldest) {
  Queue queue;
  queue.Add(Pod("old"), kStart);
  queue.Add(Pod("high", 10), kStart);
  queue.Add(Pod("new"), kStart);
  EXPECT_EQ(PopName(queue, kStart), "high");
  EXPECT_EQ(PopName(queue, kStart), "old");
  EXPECT_EQ(PopName(queue, kStart), "new");
  EXPECT_EQ(PopName(queue, kStart), "");
}

TEST(Queue, GivesTheLowestPossiblePriorityLast) {
  Queue queue;
  queue.Add(Pod("lowest", INT32_MIN), kStart);
  queue.Add(Pod("next", INT32_MIN + 1), kStart);
  EXPECT_EQ(PopName(queue, kStart), "next");
}

TEST(Queue, AnUnschedulablePodWaitsForAChange) {
  Queue queue;
  queue.AddUnschedulable(Pod("p"), {}, false, kStart);
  EXPECT_EQ(PopName(queue, kStart + 60s), "");
  MoveAll(queue, kStart + 60s);
  EXPECT_EQ(PopName(queue, kStart + 60s), "p");
}

TEST(Queue, AnUnschedulablePodIsTriedAgainInAnyCase) {
  Queue queue;
  queue.AddUnschedulable(Pod("p"), {}, false, kStart);
  EXPECT_EQ(queue.NextWake(), kStart + 5min);
  EXPECT_EQ(PopName(queue, kStart + 5min), "p");
}

TEST(Queue, BackOffDoublesToItsLimit) {
  Queue queue;
  Time now = kStart;
  std::vector<Duration> waits(70, 10s);
  for (size_t i = 0; i < 4; ++i) waits[i] = 1s * (1 << i);
  for (const Duration wait : waits) {
    queue.AddAfterError(Pod("p"), now);
    EXPECT_EQ(PopName(queue, now + wait - 1ms), "");
    EXPECT_EQ(queue.NextWake(), now + wait);
    EXPECT_EQ(PopName(queue, now + wait), "p");
    now += wait;
  }
}

TEST(Queue, AChangeDoesNotEndABackOff) {
  Queue queue;
  queue.AddUnschedulable(Pod("p"), {}, false, kStart);
  MoveAll(queue, kStart + 300ms);
  queue.Add(Pod("new"), kStart + 300ms);
  EXPECT_EQ(PopName(queue, kStart + 300ms), "new");
  EXPECT_EQ(PopName(queue, kStart + 300ms), "p") << "there is nothing else to do";
}

TEST(Queue, OfThoseThatBackOffTheMostImportantOfASecondGoesFirst) {
  Queue queue;
  queue.AddUnschedulable(Pod("low"), {}, false, kStart + 100ms);
  queue.AddUnschedulable(Pod("high", 1), {}, false, kStart + 200ms);
  queue.AddUnschedulable(Pod("late", 2), {}, false, kStart + 1100ms);
  MoveAll(queue, kStart + 1s);
  EXPECT_EQ(queue.active(), 3U);
  EXPECT_EQ(PopName(queue, kStart + 1s), "high");
  EXPECT_EQ(PopName(queue, kStart + 1s), "low");
  EXPECT_EQ(PopName(queue, kStart + 1s), "late");
}

TEST(Queue, ThoseWithDemandsOnNeighboursCanComeBackAlone) {
  Queue queue;
  queue.AddUnschedulable(Pod("modest"), {}, false, kStart);
  queue.AddUnschedulable(Demanding("helped"), {}, true, kStart);
  queue.AddUnschedulable(Demanding("other"), {}, true, kStart);
  const auto move = [&](std::string_view uid) {
    queue.MoveMindful([&](const PodInfo& pod, const Refusers&) { return pod.uid == uid; }, kStart + 60s);
  };
  move("modest");
  EXPECT_EQ(PopName(queue, kStart + 60s), "");
  move("helped");
  EXPECT_EQ(PopName(queue, kStart + 60s), "helped");
  EXPECT_EQ(PopName(queue, kStart + 60s), "");
  queue.Remove("d/other");
  move("other");
  EXPECT_TRUE(PopName(queue, kStart + 60s).empty());
}

TEST(Queue, APodHasNotTheDemandsOfAFormerOneOfItsName) {
  Queue queue;
  queue.AddUnschedulable(Demanding("p"), {}, true, kStart);
  queue.Remove("d/p");
  queue.AddUnschedulable(Pod("p"), {}, false, kStart);
  queue.MoveMindful([](const PodInfo& pod, const Refusers&) { return pod.neighbours == nullptr; }, kStart + 60s);
  EXPECT_EQ(PopName(queue, kStart + 60s), "");
}

TEST(Queue, AChangedPodKeepsItsPlace) {
  Queue queue;
  queue.Add(Pod("p"), kStart);
  queue.Add(Pod("q"), kStart);
  queue.Add(std::make_shared<const PodInfo>(Pod("p")->pod.With({"metadata", "uid"}, "changed")), kStart);
  EXPECT_EQ(queue.active(), 2U);
  EXPECT_EQ(PopName(queue, kStart), "changed");
  queue.Remove("d/q");
  queue.Remove("d/unknown");
  EXPECT_EQ(PopName(queue, kStart), "");
  // One that was set aside is tried again when it changes, after its back-off.
  queue.AddUnschedulable(Pod("r"), {}, false, kStart);
  queue.Add(Pod("r"), kStart + 100ms);
  EXPECT_EQ(queue.unschedulable(), 0U);
  EXPECT_EQ(PopName(queue, kStart + 1s), "r");
  // It changed while it was decided on.
  queue.Add(Pod("r"), kStart + 1min);
  queue.AddUnschedulable(Pod("r"), {}, false, kStart + 1min);
  EXPECT_EQ(PopName(queue, kStart + 1min), "r");
  EXPECT_TRUE(queue.empty());
  EXPECT_FALSE(queue.NextWake().has_value());
}

TEST(Queue, WakesForWhoIsDueFirst) {
  Queue queue;
  queue.AddUnschedulable(Pod("aside"), {}, false, kStart);
  queue.AddAfterError(Pod("soon"), kStart + 4min);
  EXPECT_EQ(queue.NextWake(), kStart + 4min + 1s);
  queue.AddAfterError(Pod("late"), kStart + 5min);
  queue.Remove("d/soon");
  EXPECT_EQ(queue.NextWake(), kStart + 5min);
  queue.Remove("d/aside");
  EXPECT_EQ(queue.NextWake(), kStart + 5min + 1s);
}

TEST(Queue, APodThatIsRemovedBeginsAnew) {
  Queue queue;
  queue.AddAfterError(Pod("p"), kStart);
  queue.Remove("d/p");
  EXPECT_TRUE(queue.empty());
  queue.Add(Pod("p"), kStart);
  EXPECT_EQ(PopName(queue, kStart), "p");
}

}  // namespace
}  // namespace kp::scheduler
