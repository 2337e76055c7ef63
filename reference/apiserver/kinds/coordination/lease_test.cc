#include <gtest/gtest.h>

#include "reference/apiserver/kinds/test_rules.h"

namespace kp::apiserver {
namespace {

using api::Obj;
using api::Value;

// A server whose feature CoordinatedLeaderElection is off forgets the fields that came with it.
TEST(Lease, LosesTheStrategyUnlessItIsStored) {
  const Value with = Obj({{"spec", Obj({{"holderIdentity", "a"}, {"strategy", "OldestEmulationVersion"}})}});
  const Value without = Obj({{"spec", Obj({{"holderIdentity", "a"}})}});
  const KindHooks hooks = HooksFor("Lease", "coordination.k8s.io");
  EXPECT_EQ(hooks.prepare_create({}, with), without);
  EXPECT_EQ(hooks.prepare_update({}, with, without), without);
  EXPECT_EQ(hooks.prepare_update({}, with, with), with);
}

}  // namespace
}  // namespace kp::apiserver
