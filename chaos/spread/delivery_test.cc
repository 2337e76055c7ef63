#include "chaos/spread/delivery.h"

#include <gtest/gtest.h>

#include "reference/base/random.h"

namespace kp::spread {
namespace {

Delivery SampleDelivery() {
  return {{11, 10}, "", {{"empty", ""}, {std::string(150, 'd') + "/binary", Random(1).Bytes(20'000)}}};
}

TEST(Delivery, SurvivesALogWithOtherOutput) {
  const std::string log = "an unfinished line" + EncodeDelivery(SampleDelivery());
  EXPECT_EQ(*DecodeDelivery(log, {11, 10}), SampleDelivery());
  EXPECT_EQ(OutputIn(log), "an unfinished line");
}

TEST(Delivery, IsLostIfTheLogIsCutOrChanged) {
  const std::string log = EncodeDelivery(SampleDelivery());
  std::string changed = log;
  changed[5000] = changed[5000] == 'A' ? 'B' : 'A';
  for (const std::string& broken :
       {std::string(), log.substr(0, 9000), log.substr(9000), log.substr(0, log.size() - 9), changed}) {
    EXPECT_EQ(DecodeDelivery(broken, {11, 10}).status().code(), Code::kDataLoss);
  }
}

TEST(Delivery, DoesNotCountForOtherSeeds) {
  EXPECT_FALSE(DecodeDelivery(EncodeDelivery(SampleDelivery()), {11, 9}).ok());
}

TEST(Delivery, CannotNameAFileOutsideTheReport) {
  for (const char* path : {"../a", "a/../../b", "/a"}) {
    EXPECT_FALSE(DecodeDelivery(EncodeDelivery({{1, 1}, "", {{path, "x"}}}), {1, 1}).ok()) << path;
  }
}

TEST(Delivery, BecomesAFailureIfItIsTooLarge) {
  const std::string log = EncodeDelivery({{1, 1}, "", {{"a", Random(1).Bytes(kLongestDelivery)}}});
  EXPECT_EQ(DecodeDelivery(log, {1, 1})->failure, "the results are too large for a pod's log; raise --shards");
}

}  // namespace
}  // namespace kp::spread
