#include "reference/kubelet/pods/disk_limits.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/json.h"

namespace kp::kubelet {
namespace {

using api::Obj;
using api::Value;
using testing::ElementsAre;

// Containers a, with a limit of 10 bytes, and b, with one of 1Ki; four volumes.
Value LimitedPod() {
  return *api::ParseJson(R"({"metadata":{"uid":"u"},"spec":{"containers":[
      {"name":"a","resources":{"limits":{"ephemeral-storage":"10"}}},
      {"name":"b","resources":{"limits":{"ephemeral-storage":"1Ki"}}}],
    "volumes":[{"name":"scratch","emptyDir":{"sizeLimit":"100"}},{"name":"memory","emptyDir":{"medium":"Memory"}},
               {"name":"files","configMap":{"name":"c"}},{"name":"key","secret":{"secretName":"s"}}]}})");
}

TEST(DiskLimits, OfContainersAndVolumesAreWatched) {
  const Value pod = LimitedPod();
  EXPECT_TRUE(HasDiskLimits(pod));
  const Value without = pod.With({"spec", "containers"}, api::Arr({Obj({{"name", "a"}})}));
  EXPECT_TRUE(HasDiskLimits(without)) << "a volume has one";
  EXPECT_FALSE(HasDiskLimits(without.With({"spec", "volumes"}, Value())));
  EXPECT_FALSE(HasDiskLimits(pod.With({"spec", "priority"}, 2000001000))) << "critical pods stay";
}

TEST(DiskLimits, WhatLiesInMemoryIsNotMeasured) {
  const DiskParts parts = DiskPartsOf(LimitedPod(), {{"a", "id"}});
  EXPECT_EQ(parts.pod_uid, "u");
  EXPECT_THAT(parts.volumes, ElementsAre("scratch", "files", "pod.hosts"));
  EXPECT_EQ(parts.containers.at("a"), "id");
}

TEST(DiskLimits, TheFirstThatIsExceededIsTold) {
  const auto excess = [](int64_t a, int64_t b, int64_t scratch) {
    return ExceededDiskLimit(LimitedPod(), {{{"scratch", scratch}}, {{"a", a}, {"b", b}}});
  };
  EXPECT_EQ(excess(10, 924, 100), "");
  EXPECT_EQ(excess(11, 0, 101), "Usage of EmptyDir volume \"scratch\" exceeds the limit \"100\". ");
  EXPECT_EQ(excess(11, 0, 0), "Container a exceeded its local ephemeral storage limit \"10\". ");
  EXPECT_EQ(excess(10, 1000, 25), "Pod ephemeral local storage usage exceeds the total limit of containers 1034. ");
}

}  // namespace
}  // namespace kp::kubelet
