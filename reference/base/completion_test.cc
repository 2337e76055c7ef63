#include "reference/base/completion.h"

#include <gtest/gtest.h>

#include <optional>

namespace kp {
namespace {

TEST(Alive, DropsCallbacksAfterAResetAndAfterItsEnd) {
  std::optional<Alive> alive(std::in_place);
  int calls = 0;
  auto first = alive->Wrap([&] { calls += 1; });
  first();
  alive->Reset();
  auto second = alive->Wrap([&] { calls += 10; });
  first();
  second();
  alive.reset();
  second();
  EXPECT_EQ(calls, 11);
}

TEST(Alive, LaterLivesNeverReviveAnEarlierOne) {
  const Alive::Watcher ended = Alive().Watch();
  for (int i = 0; i < 200'000; ++i) {
    const Alive later;
    ASSERT_TRUE(later.Watch() && !ended) << i;
  }
}

}  // namespace
}  // namespace kp
