#include "reference/metrics/page.h"

#include <gtest/gtest.h>

namespace kp::metrics {
namespace {

TEST(Page, DescribesAMetricOnceAndOnlyWithSamples) {
  Page page;
  page.Gauge("nothing", "Has no samples.");
  page.Counter("a_total", "As.").Add(uint64_t{1} << 40, Labels({{"b", "c"}})).Add(0.25);
  EXPECT_EQ(page.Take(), "# HELP a_total As.\n# TYPE a_total counter\na_total{b=\"c\"} 1099511627776\na_total 0.25\n");
}

TEST(Page, EscapesTheValuesOfLabels) { EXPECT_EQ(Labels({{"a", "x\"y\\z\n"}, {"b", ""}}), R"(a="x\"y\\z\n",b="")"); }

TEST(Page, CountsEachBucketWithThoseBelowIt) {
  Histogram times = Histogram::Doubling(100us, 2);
  for (const Duration took : {100us, 150us, 1000us}) times.Observe(took);
  EXPECT_EQ(Page().Times("t").Add(times, Labels({{"a", "b"}})).Take(), R"(# TYPE t histogram
t_bucket{a="b",le="0.0001"} 1
t_bucket{a="b",le="0.0002"} 2
t_bucket{a="b",le="+Inf"} 3
t_sum{a="b"} 0.00125
t_count{a="b"} 3
)");
}

}  // namespace
}  // namespace kp::metrics
