#include "reference/controllers/framework/collected_resources.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/api/codecs/yaml.h"
#include "reference/client/resources.h"
#include "reference/controllers/framework/test_view.h"

namespace kp::controllers {
namespace {

using testing::Contains;
using testing::Not;

TEST(CollectedResources, AreKnownByTheirGroupInAnyVersion) {
  const ClusterView view;
  EXPECT_EQ(*ResourceOfKind(view, "v1", "Pod"), client::kPods);
  EXPECT_EQ(*ResourceOfKind(view, "apps/v1", "ReplicaSet"), client::kReplicaSets);
  EXPECT_EQ(*ResourceOfKind(view, "apps/v1beta1", "ReplicaSet"), client::kReplicaSets);
  EXPECT_EQ(ResourceOfKind(view, "apps/v1", "Pod"), std::nullopt);
  EXPECT_EQ(ResourceOfKind(view, "v1", "ReplicaSet"), std::nullopt);
}

TEST(CollectedResources, AreAlsoWhatTheClusterDefines) {
  TestView world({client::kCustomResourceDefinitions});
  const api::Value names = api::Obj({{"plural", "jobs"}, {"kind", "Job"}});
  const api::Value version = api::Obj({{"name", "v2"}, {"served", true}});
  const api::Value spec = api::Obj({{"group", "example.com"},
                                    {"names", names},
                                    {"scope", "Namespaced"},
                                    {"versions", api::Arr({api::Obj({{"name", "v1"}}), version})}});
  api::Value definition = api::Obj({{"metadata", api::Obj({{"name", "jobs.example.com"}})}, {"spec", spec}});
  world.Put(client::kCustomResourceDefinitions, definition);
  EXPECT_EQ(ResourceOfKind(world.view(), "example.com/v1", "Job"), std::nullopt) << "it is not served yet";
  const api::Value established = api::Obj({{"type", "Established"}, {"status", "True"}});
  definition = definition.With({"status", "conditions"}, api::Arr({established}));
  world.Put(client::kCustomResourceDefinitions, definition);
  EXPECT_EQ(*ResourceOfKind(world.view(), "example.com/v1", "Job"),
            (client::Resource{"example.com", "v2", "jobs", true}));
  EXPECT_EQ(ResourceOfKind(world.view(), "batch/v1", "Job")->group, "batch");
}

TEST(CollectedResources, AreAllThatAreStoredButEvents) {
  const std::vector<client::Resource>& all = CollectedResources();
  EXPECT_EQ(all.at(0), client::kPods);
  for (const client::Resource& resource : {client::kNodes, client::kEndpointSlices, client::kRoles, client::kLeases}) {
    EXPECT_THAT(all, Contains(resource)) << resource.plural;
  }
  EXPECT_THAT(all, Not(Contains(client::kEvents)));
  const auto has = [&](std::string_view plural) { return std::ranges::count(all, plural, &client::Resource::plural); };
  for (const char* plural : {"nodes", "pods"}) EXPECT_EQ(has(plural), 1) << "their metrics are computed";
  EXPECT_EQ(has("tokenreviews") + has("scales") + has("bindings"), 0);
}

TEST(ResourceOfDefinition, HasThePreferredVersionOfThoseThatAreServed) {
  const api::Value definition = *api::ParseYaml(R"(
spec:
  versions: [{name: v1alpha1, served: true}, {name: v1beta1, served: true}, {name: v1, served: false}]
status:
  conditions: [{type: Established, status: "True"}]
)");
  EXPECT_EQ(ResourceOfDefinition(definition).value_or(client::Resource()).version, "v1beta1");
}

}  // namespace
}  // namespace kp::controllers
