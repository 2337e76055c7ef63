// The end of a test's conversion webhook. Objects that nobody can read would block the deletion of their CRD and of
// their namespace, and delay the garbage collector of the whole cluster.
#pragma once

#include <string>

#include "fixtures/backends/cluster/await.h"
#include "reference/api/value.h"
#include "reference/client/resources.h"

namespace kp::conformance {

// A merge patch for a CRD.
inline api::Value NoConversionPatch() {
  using api::Obj;
  return Obj({{"spec", Obj({{"conversion", Obj({{"strategy", "None"}, {"webhook", nullptr}})}})}});
}

// An error is ignored, because the clean-up of the run tries again.
inline void EndConversion(fixtures::Cluster& cluster, const std::string& definition) {
  (void)fixtures::AwaitResponse(cluster, 10s, [&](auto done) {
    cluster.client().Patch({client::kCustomResourceDefinitions, "", definition, ""}, client::PatchType::kMerge,
                           NoConversionPatch(), {}, done);
  });
}

}  // namespace kp::conformance
