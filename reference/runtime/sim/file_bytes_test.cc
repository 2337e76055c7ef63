#include "reference/runtime/sim/file_bytes.h"

#include <gtest/gtest.h>

#include "reference/base/random.h"

namespace kp::runtime::sim {
namespace {

// At or next to the border of a block, or anywhere.
size_t DrawPosition(Random& random) {
  if (random.Chance(0.3)) return random.Below(4 * FileBytes::kBlock);
  const size_t border = random.Below(4) * FileBytes::kBlock;
  return border + random.Below(3) - (border > 0 ? 1 : 0);
}

TEST(FileBytes, BehavesLikeAString) {
  Random random(1);
  FileBytes file;
  std::string model;
  for (int step = 0; step < 500; ++step) {
    const size_t offset = DrawPosition(random);
    if (random.Chance(0.4)) {
      file.Resize(offset);
      model.resize(offset);
    } else {
      const std::string bytes = random.Bytes(DrawPosition(random));
      file.Write(offset, bytes);
      model.resize(std::max(model.size(), offset + bytes.size()));
      model.replace(offset, bytes.size(), bytes);
    }
    ASSERT_EQ(file.size(), model.size()) << "step " << step;
    const size_t from = DrawPosition(random);
    const size_t count = DrawPosition(random);
    ASSERT_TRUE(file.Read(from, count) == model.substr(std::min(from, model.size()), count)) << "step " << step;
    FileBytes same;
    same.Write(0, model);
    ASSERT_TRUE(file == same) << "step " << step;
  }
}

}  // namespace
}  // namespace kp::runtime::sim
