#include "reference/scheduler/configuration.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/scheduler/test_cluster.h"

namespace kp::scheduler {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using testing::ElementsAre;
using testing::HasSubstr;

Result<Configuration> Parse(const std::string& rest) {
  const auto read = [](const std::string& path) -> Result<std::string> { return "content of " + path; };
  return ParseConfiguration("apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n" + rest,
                            read);
}

std::string ErrorOf(const std::string& rest) { return Parse(rest).status().message(); }

std::vector<std::string> Filters(const Profile& profile) {
  std::vector<std::string> names;
  for (const auto& filter : profile.filters) names.emplace_back(filter->name());
  return names;
}

// "NodeAffinity 2" and so on.
std::vector<std::string> Scorers(const Profile& profile) {
  std::vector<std::string> names;
  for (const auto& [plugin, weight] : profile.scorers) {
    names.push_back(std::string(plugin->name()) + " " + std::to_string(weight));
  }
  return names;
}

TEST(Configuration, WithoutAWordIsTheDefault) {
  const auto configuration = Parse("");
  ASSERT_TRUE(configuration.ok()) << configuration.status().ToString();
  ASSERT_EQ(configuration->profiles.size(), 1U);
  const Profile& profile = configuration->profiles[0];
  EXPECT_EQ(profile.scheduler_name, "default-scheduler");
  EXPECT_EQ(Filters(profile), Filters(DefaultProfile()));
  EXPECT_EQ(Scorers(profile), Scorers(DefaultProfile()));
  EXPECT_TRUE(profile.preempts);
  EXPECT_TRUE(configuration->leader_elect);
  EXPECT_EQ(configuration->queue.max_backoff, 10s);
}

TEST(Configuration, NamesWhatItDoesNotKnow) {
  EXPECT_EQ(ErrorOf("profile: 1\nprofiles:\n- schedulername: a\n"),
            "unknown field \"profile\"; unknown field \"profiles[0].schedulername\"");
  EXPECT_THAT(ErrorOf("profiles:\n- pluginConfig:\n  - name: NodeResourcesFit\n    args: {scoringStratgy: {}}\n"),
              HasSubstr("unknown field \"profiles[0].pluginConfig[0].args.scoringStratgy\""));
  EXPECT_THAT(ErrorOf("profiles:\n- plugins:\n    filter:\n      enabled: [{name: Nonsense}]\n"),
              HasSubstr("profiles[0].plugins.filter: plugin \"Nonsense\" does not exist"));
  EXPECT_THAT(ErrorOf("profiles:\n- plugins:\n    filter:\n      enabled: [{name: ImageLocality}]\n"),
              HasSubstr("plugin \"ImageLocality\" does not extend this point"));
  const auto other = ParseConfiguration("apiVersion: v1\nkind: Pod\n", {});
  EXPECT_THAT(other.status().message(), HasSubstr("expected a KubeSchedulerConfiguration"));
}

TEST(Configuration, RefusesValuesOutOfRange) {
  EXPECT_THAT(ErrorOf("percentageOfNodesToScore: 101\n"), HasSubstr("percentageOfNodesToScore"));
  EXPECT_THAT(ErrorOf("podInitialBackoffSeconds: 20\n"), HasSubstr("podMaxBackoffSeconds"));
  EXPECT_THAT(ErrorOf("profiles:\n- {}\n- {}\n"), HasSubstr("profiles[0].schedulerName: Required value"));
  EXPECT_THAT(ErrorOf("profiles:\n- schedulerName: a\n- schedulerName: a\n"), HasSubstr("Duplicate value: \"a\""));
  EXPECT_THAT(ErrorOf("profiles:\n- plugins:\n    queueSort:\n      disabled: [{name: '*'}]\n"),
              HasSubstr("one queue sort plugin is needed for profile with scheduler name \"default-scheduler\""));
  const std::string ratio =
      "profiles:\n- pluginConfig:\n  - name: NodeResourcesFit\n    args:\n      scoringStrategy:\n"
      "        type: RequestedToCapacityRatio\n";
  EXPECT_THAT(ErrorOf(ratio), HasSubstr("requestedToCapacityRatio: Required value"));
  const std::string extender = "extenders:\n- urlPrefix: http://a\n  prioritizeVerb: p\n";
  EXPECT_THAT(ErrorOf(extender), HasSubstr("extenders[0].weight: Invalid value: 0"));
}

TEST(Configuration, TurnsPluginsOffAndGivesThemWeights) {
  const auto configuration = Parse(R"(
profiles:
- schedulerName: plain
  plugins:
    score:
      disabled: [{name: '*'}]
      enabled: [{name: ImageLocality, weight: 7}]
    postFilter:
      disabled: [{name: DefaultPreemption}]
- schedulerName: few
  plugins:
    multiPoint:
      disabled: [{name: PodTopologySpread}, {name: InterPodAffinity}]
      enabled: [{name: NodeAffinity, weight: 9}]
    filter:
      disabled: [{name: TaintToleration}]
)");
  ASSERT_TRUE(configuration.ok()) << configuration.status().ToString();
  const Profile& plain = configuration->profiles[0];
  EXPECT_THAT(Scorers(plain), ElementsAre("ImageLocality 7"));
  EXPECT_EQ(Filters(plain), Filters(DefaultProfile()));
  EXPECT_FALSE(plain.preempts);
  const Profile& few = configuration->profiles[1];
  EXPECT_TRUE(few.preempts);
  EXPECT_THAT(Scorers(few), ElementsAre("TaintToleration 3", "NodeAffinity 9", "NodeResourcesFit 1", "VolumeBinding 1",
                                        "DynamicResources 2", "NodeResourcesBalancedAllocation 1", "ImageLocality 1"));
  EXPECT_THAT(Filters(few), testing::Not(testing::Contains("TaintToleration")));
  EXPECT_THAT(Filters(few), testing::Contains("NodeAffinity"));
}

std::string NodeFor(const std::string& config, const Value& pod, const ClusterState& cluster) {
  const auto configuration = Parse("profiles:\n- pluginConfig:\n" + config);
  EXPECT_TRUE(configuration.ok()) << configuration.status().ToString();
  return Cycle(Random(1)).Decide(PodInfo(pod), cluster, configuration->profiles.at(0)).node;
}

TEST(Configuration, StrategiesDecideWhereRoomIsTaken) {
  const ClusterState cluster =
      Holding({Node("empty"), Node("half"), Node("full")}, {Pod("x", "2", "half"), Pod("y", "3", "full")});
  const auto node_for = [&](const std::string& strategy) {
    return NodeFor(
        "  - name: NodeResourcesFit\n    args:\n      scoringStrategy:\n        resources: [{name: cpu, weight: "
        "9}]\n" +
            strategy,
        Pod("p", "1"), cluster);
  };
  EXPECT_EQ(node_for("        type: LeastAllocated\n"), "empty");
  EXPECT_EQ(node_for("        type: MostAllocated\n"), "full");
  EXPECT_EQ(node_for("        type: RequestedToCapacityRatio\n        requestedToCapacityRatio:\n          shape: "
                     "[{utilization: 0, score: 0}, {utilization: 75, score: 10}, {utilization: 100, score: 0}]\n"),
            "half");
}

TEST(Configuration, IgnoredResourcesAreNotCounted) {
  const Value requests = Obj({{"requests", Obj({{"example.com/gpu", "1"}})}});
  const Value pod = Pod("p", "1").With({"spec", "containers"}, Arr({Obj({{"resources", requests}})}));
  const ClusterState cluster = Holding({Node("a")});
  EXPECT_EQ(NodeFor("  - name: ImageLocality\n", pod, cluster), "");
  EXPECT_EQ(NodeFor("  - name: NodeResourcesFit\n    args: {ignoredResources: [example.com/gpu]}\n", pod, cluster),
            "a");
  EXPECT_EQ(NodeFor("  - name: NodeResourcesFit\n    args: {ignoredResourceGroups: [example.com]}\n", pod, cluster),
            "a");
}

TEST(Configuration, AddedAffinityHoldsForAllPods) {
  const ClusterState cluster = Holding({Node("a"), Node("b", "4", Obj({{"pool", "batch"}}))});
  const std::string config =
      "  - name: NodeAffinity\n    args:\n      addedAffinity:\n        "
      "requiredDuringSchedulingIgnoredDuringExecution:\n"
      "          nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: [batch]}]}]\n";
  EXPECT_EQ(NodeFor(config, Pod("p", "1"), cluster), "b");
}

TEST(Configuration, DefaultConstraintsSpreadPodsThatHaveNone) {
  ClusterState cluster = Holding({Node("a", "4", Obj({{"zone", "1"}})), Node("b", "1", Obj({{"zone", "2"}}))});
  const Value labels = Obj({{"app", "web"}});
  const Value service =
      Obj({{"metadata", Obj({{"name", "w"}, {"namespace", "default"}})}, {"spec", Obj({{"selector", labels}})}});
  cluster.workloads().Set("Service", service);
  const auto web = [&](std::string_view name, std::string_view node) {
    return Pod(name, "1", node).With({"metadata", "labels"}, labels);
  };
  cluster.AddPod(std::make_shared<const PodInfo>(web("x", "a")), "a");
  const std::string config =
      "  - name: PodTopologySpread\n    args:\n      defaultingType: List\n      defaultConstraints:\n"
      "      - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}\n";
  EXPECT_EQ(NodeFor(config, web("p", ""), cluster), "b");
  cluster.AddPod(std::make_shared<const PodInfo>(Pod("full", "1", "b")), "b");
  EXPECT_EQ(NodeFor(config, web("p", ""), cluster), "") << "the zone with room has one more already";
  EXPECT_EQ(NodeFor(config, Pod("p", "1"), cluster), "a") << "no Service selects it";
}

TEST(Configuration, ReadsExtendersWithTheirFiles) {
  const auto configuration = Parse(R"(
extenders:
- urlPrefix: https://scheduler.example.com/api/
  filterVerb: filter
  httpTimeout: 200ms
  nodeCacheCapable: true
  ignorable: true
  managedResources: [{name: example.com/gpu, ignoredByScheduler: true}]
  tlsConfig: {caFile: /ca.pem, serverName: s}
leaderElection: {leaderElect: false, resourceName: mine}
clientConnection: {kubeconfig: /k}
enableProfiling: true
)");
  ASSERT_TRUE(configuration.ok()) << configuration.status().ToString();
  const ExtenderOptions& extender = configuration->extenders.at(0);
  EXPECT_EQ(extender.timeout, 200ms);
  EXPECT_TRUE(extender.knows_nodes && extender.ignorable);
  EXPECT_EQ(extender.tls.ca_pem, "content of /ca.pem");
  EXPECT_FALSE(extender.tls.insecure);
  EXPECT_FALSE(configuration->leader_elect);
  EXPECT_EQ(configuration->lease.name, "mine");
  EXPECT_EQ(configuration->kubeconfig, "/k");
  EXPECT_THAT(configuration->without_effect, ElementsAre("enableProfiling"));
  // The extender counts it.
  const Value requests = Obj({{"requests", Obj({{"example.com/gpu", "1"}})}});
  const Value pod = Pod("p", "1").With({"spec", "containers"}, Arr({Obj({{"resources", requests}})}));
  EXPECT_EQ(Cycle(Random(1)).Decide(PodInfo(pod), Holding({Node("a")}), configuration->profiles[0]).node, "a");
}

// The example of README.md.
class NodeNumber : public Plugin {
 public:
  explicit NodeNumber(const Value& args) : reverse_(args["reverse"].AsBool()) {}
  std::string_view name() const override { return "NodeNumber"; }
  std::unique_ptr<ScoreState> PrepareScore(const PodInfo& pod, const ClusterState&, const Nodes&) const override {
    return std::make_unique<Match>(pod.pod["metadata"]["name"].AsString().back(), reverse_);
  }

 private:
  struct Match : ScoreState {
    Match(char last, bool reverse) : last(last), reverse(reverse) {}
    int64_t Score(const NodeInfo& node) const override { return (node.name.back() == last) != reverse ? kMaxScore : 0; }
    char last;
    bool reverse;
  };
  bool reverse_;
};

const PluginRegistrar kNodeNumber({.name = "NodeNumber", .scores = true, .make = [](const Value& args) {
                                     return Made<NodeNumber>(args);
                                   }});

TEST(Configuration, TakesPluginsOfTheUser) {
  const ClusterState cluster = Holding({Node("node-1"), Node("node-2")});
  const auto node_for = [&](const std::string& args) {
    const auto configuration = Parse(
        "profiles:\n- plugins:\n    multiPoint:\n      enabled: [{name: NodeNumber, weight: "
        "100}]\n" +
        args);
    EXPECT_TRUE(configuration.ok()) << configuration.status().ToString();
    return Cycle(Random(1)).Decide(PodInfo(Pod("p-2", "1")), cluster, configuration->profiles.at(0)).node;
  };
  EXPECT_EQ(node_for(""), "node-2");
  EXPECT_EQ(node_for("  pluginConfig: [{name: NodeNumber, args: {reverse: true}}]\n"), "node-1");
  EXPECT_EQ(Scorers(DefaultProfile()).back(), "ImageLocality 1") << "nobody has asked for it";
}

}  // namespace
}  // namespace kp::scheduler
