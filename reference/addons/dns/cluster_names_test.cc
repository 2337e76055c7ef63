#include "reference/addons/dns/cluster_names.h"

#include <gtest/gtest.h>

#include "reference/client/test_kube.h"
#include "reference/runtime/sim/world.h"

namespace kp::dns {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::EventType;

Value Named(const std::string& name, const std::string& ns = "") {
  return Obj({{"metadata", Obj({{"name", name}, {"namespace", ns}, {"resourceVersion", "5"}})}});
}

// A headless Service.
Value Service(const std::string& name) { return Named(name, "shop").With("spec", Obj({{"clusterIP", "None"}})); }

Value Slice(const std::string& name, const std::string& service, const std::string& address) {
  return Named(name, "shop")
      .With({"metadata", "labels"}, Obj({{"kubernetes.io/service-name", service}}))
      .With("endpoints", Arr({Obj({{"addresses", Arr({address})}})}));
}

class ClusterNamesTest : public testing::Test {
 protected:
  void List(std::vector<Value> items) {
    kube_.Answer(Obj({{"metadata", Obj({{"resourceVersion", "5"}})}, {"items", Value::Array(std::move(items))}}));
    world_.RunFor(1s);
  }
  void Tell(const std::string& resource, EventType type, const Value& object) {
    for (const auto& [id, watch] : kube_.watches) {
      if (watch.path.ends_with("/" + resource)) return watch.handler->OnEvent(type, object);
    }
    FAIL() << "nobody watches " << resource;
  }
  // What the name stands for.
  std::string Find(const std::string& name) {
    const Answer answer = names_.zone().Find({*Name::Parse(name + ".cluster.local"), Type::kA});
    std::string text = answer.rcode == Rcode::kNameError ? "no such name" : "";
    for (const Record& record : answer.answers) text += DataText(record) + " ";
    return text;
  }

  runtime::sim::World world_{{}};
  client::TestKube kube_;
  ClusterNames names_{world_.Spawn("dns", "10.0.0.1"), kube_, *Name::Parse("cluster.local")};
};

TEST(ClusterNames, AreReadyWhenAllWasRead) {
  const Value nothing = Obj({{"metadata", Obj({{"resourceVersion", "5"}})}, {"items", Arr({})}});
  for (int last = 0; last < 3; ++last) {
    runtime::sim::World world({});
    client::TestKube kube;
    const ClusterNames names(world.Spawn("dns", "10.0.0.1"), kube, Name());
    ASSERT_EQ(kube.requests.size(), 3);
    std::swap(kube.requests[2], kube.requests[last]);
    kube.Answer(nothing);
    kube.Answer(nothing);
    world.RunFor(1s);
    EXPECT_FALSE(names.ready()) << last;
    kube.Answer(nothing);
    world.RunFor(1s);
    EXPECT_TRUE(names.ready()) << last;
  }
}

TEST_F(ClusterNamesTest, FollowServicesAndTheirSlices) {
  List({Service("a"), Service("b")});
  List({Slice("a-1", "a", "10.0.0.1"), Slice("b-1", "b", "10.0.0.2")});
  List({Named("shop")});
  EXPECT_EQ(Find("a.shop.svc"), "10.0.0.1 ");
  EXPECT_EQ(Find("10-0-0-9.shop.pod"), "10.0.0.9 ");
  Tell("endpointslices", EventType::kAdded, Slice("a-2", "a", "10.0.0.3"));
  EXPECT_EQ(Find("a.shop.svc"), "10.0.0.1 10.0.0.3 ");
  Tell("endpointslices", EventType::kModified, Slice("a-2", "b", "10.0.0.3"));
  EXPECT_EQ(Find("a.shop.svc"), "10.0.0.1 ") << "the slice went to another Service";
  EXPECT_EQ(Find("b.shop.svc"), "10.0.0.2 10.0.0.3 ");
  Tell("endpointslices", EventType::kDeleted, Slice("a-2", "b", "10.0.0.3"));
  EXPECT_EQ(Find("b.shop.svc"), "10.0.0.2 ");
  Tell("services", EventType::kDeleted, Service("b"));
  EXPECT_EQ(Find("b.shop.svc"), "no such name");
  Tell("services", EventType::kAdded, Service("b"));
  EXPECT_EQ(Find("b.shop.svc"), "10.0.0.2 ") << "whichever comes first";
  Tell("namespaces", EventType::kDeleted, Named("shop"));
  EXPECT_EQ(Find("10-0-0-9.shop.pod"), "no such name");
}

}  // namespace
}  // namespace kp::dns
