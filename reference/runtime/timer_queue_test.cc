#include "reference/runtime/timer_queue.h"

#include <gtest/gtest.h>

#include <map>
#include <string>

#include "reference/base/random.h"

namespace kp::runtime {
namespace {

TEST(TimerQueue, AgreesWithAnOrderedMapUnderRandomUse) {
  Random random(5);
  TimerQueue<int> queue;
  std::map<std::pair<Time, int>, TimerId> model;  // the number is also the order of adding
  for (int i = 0; i < 20000; ++i) {
    uint64_t choice = random.Below(10);
    if (choice < 5) {
      // Some are due soon after the last item that was popped, and others much later.
      Time when = Time(static_cast<int64_t>(random.Below(50)) * 10ms);
      model[{when, i}] = queue.Add(when, i);
    } else if (choice < 7 && !model.empty()) {
      auto victim = std::next(model.begin(), static_cast<long>(random.Below(model.size())));
      ASSERT_TRUE(queue.Remove(victim->second));
      ASSERT_FALSE(queue.Remove(victim->second));
      model.erase(victim);
    } else if (!model.empty()) {
      ASSERT_EQ(queue.NextTime(), model.begin()->first.first);
      auto item = queue.Pop();
      ASSERT_EQ(item.payload, model.begin()->first.second);
      ASSERT_EQ(item.when, model.begin()->first.first);
      ASSERT_FALSE(queue.Remove(model.begin()->second));
      model.erase(model.begin());
    }
    ASSERT_EQ(queue.size(), model.size());
  }
}

TEST(TimerQueue, AnOldIdIsNotThatOfTheNextItem) {
  TimerQueue<int> queue;
  const TimerId first = queue.Add(Time(1ns), 1);
  EXPECT_TRUE(queue.Remove(first));
  const TimerId second = queue.Add(Time(1ns), 2);
  for (const TimerId unknown : {first, TimerId{}, TimerId{7}}) EXPECT_FALSE(queue.Remove(unknown)) << unknown.value;
  EXPECT_FALSE(queue.Unpark(second, Time(2ns))) << "it is not parked";
  EXPECT_EQ(queue.size(), 1U);
  EXPECT_EQ(*queue.Get(second), 2);
  EXPECT_EQ(queue.Get(first), nullptr);
}

TEST(TimerQueue, RemovesAllThatMatchParkedOnesToo) {
  TimerQueue<int> queue;
  for (int i = 1; i <= 7; ++i) queue.Add(Time(Duration(i)), i);
  EXPECT_EQ(queue.Pop().payload, 1);
  const TimerId parked = queue.ParkNext();
  int asked = 0;
  queue.RemoveIf([&](int number) {
    ++asked;
    return number % 2 == 0;
  });
  EXPECT_EQ(asked, 6) << "of those that are left";
  EXPECT_FALSE(queue.Unpark(parked, Time(9ns)));
  for (const int left : {3, 5, 7}) EXPECT_EQ(queue.Pop().payload, left);
  EXPECT_TRUE(queue.empty());
}

TEST(TimerQueue, ParkedItemIsCancelledByItsOldId) {
  TimerQueue<std::string> queue;
  TimerId kept = queue.Add(Time(1ns), "kept");
  TimerId removed = queue.Add(Time(2ns), "removed");
  EXPECT_EQ(queue.ParkNext().value, kept.value);
  EXPECT_EQ(queue.ParkNext().value, removed.value);
  EXPECT_TRUE(queue.empty());
  EXPECT_TRUE(queue.Remove(removed));
  EXPECT_FALSE(queue.Unpark(removed, Time(9ns)));
  EXPECT_TRUE(queue.Unpark(kept, Time(9ns)));
  EXPECT_EQ(queue.Pop().payload, "kept");
}

}  // namespace
}  // namespace kp::runtime
