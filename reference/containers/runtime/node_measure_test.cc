#include "reference/containers/runtime/node_measure.h"

#include <gtest/gtest.h>

namespace kp::containers {
namespace {

TEST(NodeMeasure, MemoryOfIdleFilesIsFree) {
  const kubelet::Room memory = MemoryOf(
      "MemTotal:        1000 kB\nMemFree:          100 kB\nMemAvailable:     900 kB\n"
      "Inactive:         500 kB\nInactive(file):    20 kB\n");
  EXPECT_EQ(memory.capacity, 1000 * 1024);
  EXPECT_EQ(memory.available, 120 * 1024);
}

TEST(NodeMeasure, ThisMachineHasMoreThanIsLeft) {
  const kubelet::NodeRoom room = MeasureMachine("/");
  for (const kubelet::Room& each : {room.memory, room.disk, room.image_disk, room.processes}) {
    EXPECT_GT(each.capacity, 0);
    EXPECT_GE(each.capacity, each.available);
  }
}

TEST(NodeMeasure, AFolderThatIsNotThereIsNotFull) { EXPECT_EQ(MeasureMachine("/not/there").disk.capacity, 0); }

}  // namespace
}  // namespace kp::containers
