#include "reference/kubelet/server/stats.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/base/strings.h"
#include "reference/kubelet/simulated/sim_runtime.h"
#include "reference/runtime/sim/world.h"

namespace kp::kubelet {
namespace {

using testing::HasSubstr;

// Containers whose use a test sets.
class Measured : public SimRuntime {
 public:
  using SimRuntime::SimRuntime;
  Result<ContainerUsage> Usage(const std::string& id) override {
    const auto at = usage.find(id);
    return at == usage.end() ? Result<ContainerUsage>(Status(Code::kNotFound, "")) : at->second;
  }
  std::map<std::string, double> MetricsOf(const std::string& id) const override {
    const auto at = served.find(id);
    return at == served.end() ? std::map<std::string, double>() : at->second;
  }
  std::map<std::string, ContainerUsage> usage;
  std::map<std::string, std::map<std::string, double>> served;
};

class StatsTest : public testing::Test, public ServedPods {
 protected:
  const std::string& NodeName() const override { return node_; }
  std::vector<RunningPod> ListRunning() const override { return pods_; }
  std::vector<api::Value> ListPods() const override { return {}; }
  api::ApiResult<ContainerLog> FindLog(const std::string&, const std::string&, const std::string&, bool) override {
    return api::ApiStatus::PathNotFound();
  }
  api::ApiResult<std::string> FindContainer(const std::string&, const std::string&, const std::string&) override {
    return api::ApiStatus::PathNotFound();
  }
  api::ApiResult<std::string> FindSandbox(const std::string&, const std::string&) override {
    return api::ApiStatus::PathNotFound();
  }
  ContainerRuntime& runtime() override { return runtime_; }
  api::Value VolumesOf(const std::string& uid) const override {
    const auto at = volumes_.find(uid);
    return at == volumes_.end() ? api::Value() : at->second;
  }

  void Pass(Duration time) {
    (void)world_.RunUntil([] { return false; }, time);
  }

  const std::string node_ = "n1";
  runtime::sim::World world_{runtime::sim::WorldOptions{.seed = 1}};
  runtime::Env& env_ = world_.Spawn("kubelet", "10.0.0.1");
  Measured runtime_{env_, "10.0.0.1"};
  std::vector<RunningPod> pods_ = {{"n", "p", "uid", {{"a", "main", env_.Wall()}, {"b", "other", env_.Wall()}}}};
  std::map<std::string, api::Value> volumes_;
  Stats stats_{env_, *this};
};

TEST_F(StatsTest, CountsProcessorsSinceTheLookBefore) {
  Pass(10s);
  runtime_.usage = {{"a", {5'000'000'000, 1000}}, {"b", {0, 24}}};
  api::Value summary = stats_.Summary();
  EXPECT_EQ(summary.At({"node", "cpu", "usageNanoCores"}).AsInt(), 500'000'000);  // since its start
  EXPECT_EQ(summary.At({"node", "memory", "workingSetBytes"}).AsInt(), 1024);
  Pass(2s);
  runtime_.usage["a"].cpu_nanos += 4'000'000'000;
  summary = stats_.Summary();
  EXPECT_EQ(summary["pods"][0]["containers"][0]["cpu"]["usageNanoCores"].AsInt(), 2'000'000'000);
  Pass(100ms);  // too soon for a new number
  EXPECT_EQ(stats_.Summary()["pods"][0]["cpu"]["usageNanoCores"].AsInt(), 2'000'000'000);
}

TEST_F(StatsTest, MeasuresAnewAfterASecond) {
  const auto cores = [&] { return stats_.Summary()["pods"][0]["containers"][0]["cpu"]["usageNanoCores"].AsInt(); };
  runtime_.usage = {{"a", {1'000'000'000, 1}}};
  cores();
  Pass(1s);
  runtime_.usage["a"].cpu_nanos += 500'000'000;
  EXPECT_EQ(cores(), 500'000'000);
  Pass(1s);
  runtime_.usage["a"].cpu_nanos = 0;
  EXPECT_EQ(cores(), 0) << "its counter has begun anew";
}

TEST_F(StatsTest, ShowsTheMetricsOfSimulatedContainers) {
  runtime_.usage = {{"a", {1, 1}}, {"b", {1, 1}}};
  runtime_.served = {{"a", {{"jobs", 2.5}}}};
  const api::Value containers = stats_.Summary()["pods"][0]["containers"];
  const api::Value& metric = containers[0]["userDefinedMetrics"][0];
  EXPECT_EQ(metric["name"], api::Value("jobs"));
  EXPECT_EQ(metric["value"], api::Value(2.5));
  EXPECT_FALSE(containers[1].Has("userDefinedMetrics"));
}

std::vector<std::string> Samples(const std::string& text) {
  std::vector<std::string> samples;
  for (std::string_view line : Split(text, '\n')) {
    if (!line.empty() && !line.starts_with("#")) samples.emplace_back(line);
  }
  return samples;
}

TEST_F(StatsTest, HasSamplesOfContainersPodsAndNode) {
  runtime_.usage = {{"a", {2'500'000'000, 1000}}, {"b", {1'000'000'000, 24}}};
  EXPECT_THAT(
      Samples(stats_.ResourceMetrics()),
      testing::ElementsAre(R"(container_cpu_usage_seconds_total{container="main",namespace="n",pod="p"} 2.5)",
                           R"(container_cpu_usage_seconds_total{container="other",namespace="n",pod="p"} 1)",
                           R"(container_memory_working_set_bytes{container="main",namespace="n",pod="p"} 1000)",
                           R"(container_memory_working_set_bytes{container="other",namespace="n",pod="p"} 24)",
                           R"(container_start_time_seconds{container="main",namespace="n",pod="p"} 1735689600)",
                           R"(container_start_time_seconds{container="other",namespace="n",pod="p"} 1735689600)",
                           "node_cpu_usage_seconds_total 3.5", "node_memory_working_set_bytes 1024",
                           R"(pod_cpu_usage_seconds_total{namespace="n",pod="p"} 3.5)",
                           R"(pod_memory_working_set_bytes{namespace="n",pod="p"} 1024)"));
  EXPECT_THAT(Samples(stats_.Metrics()),
              testing::ElementsAre(R"(kubelet_node_name{node="n1"} 1)", "kubelet_running_pods 1",
                                   R"(kubelet_running_containers{container_state="running"} 2)"));
}

TEST_F(StatsTest, ShowsVolumesAndTheirClaims) {
  const api::Value claim = api::Obj({{"name", "data"}, {"namespace", "n"}});
  const api::Value volume = api::Obj({{"name", "v"}, {"usedBytes", 30}, {"capacityBytes", 100}});
  volumes_["uid"] = api::Arr({volume, volume.With("pvcRef", claim)});
  pods_.push_back({"n", "other", "twin", {{"c", "main", env_.Wall()}}});
  volumes_["twin"] = api::Arr({volume.With("pvcRef", claim)});
  EXPECT_EQ(stats_.Summary()["pods"][0]["volume"], volumes_["uid"]);
  const std::vector<std::string> samples = Samples(stats_.Metrics());
  EXPECT_THAT(samples,
              testing::Contains(R"(kubelet_volume_stats_used_bytes{namespace="n",persistentvolumeclaim="data"} 30)"));
  EXPECT_EQ(std::ranges::count_if(samples, [](const auto& sample) { return sample.find("volume_stats") == 8; }), 6)
      << "each claim once";
}

TEST_F(StatsTest, ANodesProcessorTimeOnlyGrows) {
  runtime_.usage = {{"a", {1'500'000'000, 1000}}, {"b", {1'000'000'000, 24}}};
  EXPECT_THAT(stats_.ResourceMetrics(), HasSubstr("\nnode_cpu_usage_seconds_total 2.5\n"));
  runtime_.usage["a"].cpu_nanos = 2'000'000'000;
  EXPECT_THAT(stats_.ResourceMetrics(), HasSubstr("\nnode_cpu_usage_seconds_total 3\n"));
  runtime_.usage.erase("a");
  const std::string text = stats_.ResourceMetrics();
  EXPECT_THAT(text, HasSubstr("\nnode_cpu_usage_seconds_total 3\n"));
  EXPECT_EQ(stats_.Summary().At({"node", "cpu", "usageCoreNanoSeconds"}).AsInt(), 3'000'000'000);
  EXPECT_THAT(text,
              HasSubstr("container_memory_working_set_bytes{container=\"other\",namespace=\"n\",pod=\"p\"} 24\n"));
  EXPECT_THAT(stats_.Metrics(), HasSubstr("kubelet_running_containers{container_state=\"running\"} 2\n"));
}

TEST_F(StatsTest, ANodeWithoutPodsUsesWhatItsOwnProgramsDo) {
  pods_.clear();
  Stats stats(env_, *this, [] { return ContainerUsage{1'000'000'000, 7}; });
  Pass(10s);
  const api::Value node = stats.Summary()["node"];
  EXPECT_EQ(node.At({"cpu", "usageNanoCores"}).AsInt(), 100'000'000);
  EXPECT_EQ(node.At({"memory", "workingSetBytes"}).AsInt(), 7);
  EXPECT_THAT(stats.ResourceMetrics(), HasSubstr("\nnode_cpu_usage_seconds_total 1\n"));
}

}  // namespace
}  // namespace kp::kubelet
