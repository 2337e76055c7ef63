#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/controllers/all.h"
#include "reference/controllers/endpoints/test_service.h"
#include "reference/controllers/framework/ownership.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kEndpointSlices;
using client::kNodes;
using client::kPods;
using client::kServices;
using testing::ElementsAre;
using testing::IsEmpty;

const auto* const kSlices = MakeEndpointSliceController({}).release();

Value WithHints(const Value& service) {
  return service.With({"metadata", "annotations"}, Obj({{"service.kubernetes.io/topology-mode", "Auto"}}));
}

Value OnNode(const Value& pod, std::string_view node) { return pod.With({"spec", "nodeName"}, node); }

// Two slices at once would show a reader an empty one beside the filled one.
TEST(EndpointSlice, TheFirstPodFillsTheEmptySliceAndTheLastLeavesIt) {
  ServiceWorld world;
  const Plan empty = world.Reconcile(*kSlices);
  ASSERT_EQ(empty.writes.size(), 1U);
  world.Carry(empty.writes[0], "s-1");
  EXPECT_TRUE(world.Reconcile(*kSlices).empty());
  world.Put(kEndpointSlices, world.Get(kEndpointSlices, "default/s-1").Without("ports"));
  EXPECT_TRUE(world.Reconcile(*kSlices).empty()) << "as the server stores it";
  world.Put(kPods, PodOfWeb());
  const Plan filled = world.Reconcile(*kSlices);
  ASSERT_EQ(filled.writes.size(), 1U);
  EXPECT_EQ(filled.writes[0].verb, Write::Verb::kUpdate);
  EXPECT_EQ(filled.writes[0].ref.name, "s-1");
  EXPECT_EQ(filled.writes[0].body["ports"][0]["port"], Value(80));
  EXPECT_EQ(filled.writes[0].body["endpoints"].size(), 1U);
  world.Put(kEndpointSlices, filled.writes[0].body);
  world.Remove(kPods, "default/p");
  const Plan emptied = world.Reconcile(*kSlices);
  ASSERT_EQ(emptied.writes.size(), 1U);
  EXPECT_EQ(emptied.writes[0].verb, Write::Verb::kUpdate);
  EXPECT_EQ(emptied.writes[0].body,
            filled.writes[0].body.With("endpoints", Value::EmptyArray()).With("ports", Value::EmptyArray()));
}

TEST(EndpointSlice, APodIsLeftOutUntilItsNodeIsKnown) {
  ServiceWorld world;
  world.Put(kPods, OnNode(PodOfWeb(), "late"));
  const Plan without = world.Reconcile(*kSlices);
  EXPECT_TRUE(without.writes.at(0).body["endpoints"].empty());
  EXPECT_TRUE(without.requeue_after.has_value());
  world.PutNode("late", "east");
  const Plan with = world.Reconcile(*kSlices);
  EXPECT_EQ(with.writes.at(0).body["endpoints"].size(), 1U);
  EXPECT_FALSE(with.requeue_after.has_value());
}

TEST(EndpointSlice, TellsAllOfAnEndpoint) {
  ServiceWorld world;
  world.PutNode("n", "east");
  const Value service =
      ServiceOfWeb()
          .With({"metadata", "labels"}, Obj({{"a", "b"}}))
          .With({"spec", "clusterIP"}, "None")
          .With({"spec", "ports"},
                Arr({Obj({{"name", "web"}, {"port", 80}, {"targetPort", 0}, {"appProtocol", "http"}})}));
  world.Put(kServices, service);
  world.Put(kPods, OnNode(PodOfWeb(), "n").With({"spec", "subdomain"}, "s").With({"spec", "hostname"}, "h"));
  const Plan plan = world.Reconcile(*kSlices);
  ASSERT_EQ(plan.writes.size(), 1U);
  const Value endpoint =
      Obj({{"addresses", Arr({"10.0.0.7"})},
           {"conditions", Obj({{"ready", true}, {"serving", true}, {"terminating", false}})},
           {"targetRef", Obj({{"kind", "Pod"}, {"namespace", "default"}, {"name", "p"}, {"uid", "p"}})},
           {"nodeName", "n"},
           {"zone", "east"},
           {"hostname", "h"}});
  const Value labels = Obj({{"a", "b"},
                            {"kubernetes.io/service-name", "s"},
                            {"endpointslice.kubernetes.io/managed-by", "endpointslice-controller.k8s.io"},
                            {"service.kubernetes.io/headless", ""}});
  EXPECT_EQ(
      plan.writes[0].body,
      Obj({{"apiVersion", "discovery.k8s.io/v1"},
           {"kind", "EndpointSlice"},
           {"metadata", Obj({{"generateName", "s-"},
                             {"namespace", "default"},
                             {"labels", labels},
                             {"ownerReferences", Arr({api::OwnerReference::ToController(service).ToValue()})}})},
           {"addressType", "IPv4"},
           {"endpoints", Arr({endpoint})},
           {"ports", Arr({Obj({{"name", "web"}, {"port", 80}, {"protocol", "TCP"}, {"appProtocol", "http"}})})}}));
}

TEST(EndpointSlice, AnEndpointIsReadyWhileItServesAndStaysUnlessTheServiceSaysOtherwise) {
  const Value unready = PodOfWeb().Without({"status", "conditions"});
  const auto ending = [](const Value& pod) {
    return pod.With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z");
  };
  const struct {
    Value pod;
    bool ready, serving, terminating;
  } cases[] = {
      {PodOfWeb(), true, true, false},
      {unready, false, false, false},
      {ending(PodOfWeb()), false, true, true},
      {ending(unready), false, false, true},
  };
  for (const bool publishes : {false, true}) {
    for (const auto& c : cases) {
      ServiceWorld world;
      world.Put(kServices, ServiceOfWeb().With({"spec", "publishNotReadyAddresses"}, publishes));
      world.Put(kPods, c.pod);
      EXPECT_EQ(world.Reconcile(*kSlices).writes.at(0).body["endpoints"][0]["conditions"],
                Obj({{"ready", publishes || c.ready}, {"serving", c.serving}, {"terminating", c.terminating}}));
    }
  }
}

TEST(EndpointSlice, ASliceHoldsAHundredEndpointsAndKeepsThem) {
  ServiceWorld world;
  for (int i = 0; i < 230; ++i) world.Put(kPods, PodOfWeb("p" + std::to_string(1000 + i)));
  const Plan first = world.Reconcile(*kSlices);
  std::vector<size_t> sizes;
  for (const Write& write : first.writes) {
    sizes.push_back(write.body["endpoints"].size());
    world.Carry(write, "s-" + std::to_string(sizes.size()));
  }
  EXPECT_THAT(sizes, ElementsAre(100, 100, 30));
  EXPECT_TRUE(world.Reconcile(*kSlices).empty());

  // A gap of the first slice is filled; the others stay as they are.
  world.Remove(kPods, "default/p1005");
  world.Put(kPods, PodOfWeb("p0000"));
  const Plan next = world.Reconcile(*kSlices);
  ASSERT_EQ(next.writes.size(), 1U);
  EXPECT_EQ(next.writes[0].ref.name, "s-1");
  EXPECT_EQ(next.writes[0].body["endpoints"].size(), 100U);

  // The slice that is left over goes.
  for (int i = 200; i < 230; ++i) world.Remove(kPods, "default/p" + std::to_string(1000 + i));
  world.Put(kEndpointSlices, next.writes[0].body);
  const Plan last = world.Reconcile(*kSlices);
  ASSERT_EQ(last.writes.size(), 1U);
  EXPECT_EQ(last.writes[0].verb, Write::Verb::kDelete);
  EXPECT_EQ(last.writes[0].ref.name, "s-3");
}

TEST(EndpointSlice, EndpointsStayWhereTheyAreWhenPortsChangePlaces) {
  ServiceWorld world;
  const Value web = Obj({{"name", "web"}, {"port", 80}});
  const Value admin = Obj({{"name", "admin"}, {"port", 81}});
  world.Put(kServices, ServiceOfWeb().With({"spec", "ports"}, Arr({web, admin})));
  for (int i = 0; i < 100; ++i) world.Put(kPods, PodOfWeb("p" + std::to_string(1000 + i)));
  const Plan full = world.Reconcile(*kSlices);
  ASSERT_EQ(full.writes.size(), 1U);
  world.Carry(full.writes[0], "s-1");
  world.Put(kPods, PodOfWeb("first"));
  const Plan further = world.Reconcile(*kSlices);
  ASSERT_EQ(further.writes.size(), 1U);
  world.Carry(further.writes[0], "s-2");
  world.Put(kServices, ServiceOfWeb().With({"spec", "ports"}, Arr({admin, web})));
  const Plan moved = world.Reconcile(*kSlices);
  ASSERT_EQ(moved.writes.size(), 2U);
  EXPECT_EQ(moved.writes[0].body["endpoints"], full.writes[0].body["endpoints"]);
  EXPECT_EQ(moved.writes[1].body["endpoints"], further.writes[0].body["endpoints"]);
}

TEST(EndpointSlice, PodsWithOtherPortsHaveASliceOfTheirOwn) {
  ServiceWorld world;
  const Value port = Obj({{"name", "web"}, {"port", 80}, {"targetPort", "http"}});
  world.Put(kServices, ServiceOfWeb().With({"spec", "ports"}, Arr({port})));
  const auto exposing = [](std::string_view name, int number, std::string_view protocol = "TCP") {
    const Value exposed = Obj({{"name", "http"}, {"containerPort", number}, {"protocol", protocol}});
    return PodOfWeb(name).With({"spec", "containers"}, Arr({Obj({{"ports", Arr({exposed})}})}));
  };
  world.Put(kPods, exposing("a", 8080));
  world.Put(kPods, exposing("b", 9090));
  world.Put(kPods, exposing("c", 53, "UDP"));
  std::map<std::string, int64_t> ports;
  for (const Write& write : world.Reconcile(*kSlices).writes) {
    for (const Value& endpoint : write.body["endpoints"].items())
      ports[endpoint["targetRef"]["name"].str()] = write.body["ports"][0]["port"].AsInt();
  }
  EXPECT_EQ(ports, (std::map<std::string, int64_t>{{"a", 8080}, {"b", 9090}, {"c", 0}}));
}

TEST(EndpointSlice, LeavesWhatIsNotItsOwn) {
  ServiceWorld world;
  world.Put(kPods, PodOfWeb());
  world.Carry(world.Reconcile(*kSlices).writes.at(0), "s-1");
  const Value others = Obj(
      {{"metadata", Obj({{"name", "x"},
                         {"namespace", "default"},
                         {"uid", "x"},
                         {"labels", Obj({{"endpointslice.kubernetes.io/managed-by", "me"}})},
                         {"ownerReferences", Arr({api::OwnerReference::ToController(ServiceOfWeb()).ToValue()})}})}});
  world.Put(kEndpointSlices, others);
  EXPECT_TRUE(world.Reconcile(*kSlices).empty());
  world.Put(kPods, PodOfWeb("q"));
  for (const Value& service :
       {ServiceOfWeb().Without({"spec", "selector"}), ServiceOfWeb().With({"spec", "type"}, "ExternalName")}) {
    world.Put(kServices, service);
    EXPECT_TRUE(world.Reconcile(*kSlices).empty());
  }
}

TEST(EndpointSlice, ATerminatingServiceGetsNoNewSlice) {
  ServiceWorld world;
  world.Put(kPods, PodOfWeb());
  world.Put(kServices, ServiceOfWeb().With({"metadata", "deletionTimestamp"}, "2025-01-01T00:00:00Z"));
  EXPECT_TRUE(world.Reconcile(*kSlices).writes.empty());
}

TEST(EndpointSlice, ZonesShareEndpointsWhereTheServiceAsksForIt) {
  ServiceWorld world;
  world.Put(kServices, WithHints(ServiceOfWeb()));
  world.PutNode("n1", "east");
  world.PutNode("n2", "west");
  for (const char* name : {"p1", "p2"}) world.Put(kPods, OnNode(PodOfWeb(name), "n1"));
  world.Put(kPods, OnNode(PodOfWeb("unready"), "n1").Without({"status", "conditions"}));
  const Plan plan = world.Reconcile(*kSlices);
  ASSERT_EQ(plan.writes.size(), 1U);
  const Value endpoints = plan.writes[0].body["endpoints"];
  ASSERT_EQ(endpoints.size(), 3U);
  std::multiset<std::string> zones;
  for (const Value& endpoint : endpoints.items()) zones.insert(endpoint["hints"]["forZones"][0]["name"].str());
  EXPECT_EQ(zones, (std::multiset<std::string>{"", "east", "west"}));
  ASSERT_EQ(plan.events.size(), 1U);
  EXPECT_EQ(plan.events[0].reason, "TopologyAwareHintsEnabled");
  EXPECT_EQ(plan.events[0].message, "Topology Aware Hints has been enabled, addressType: IPv4");
  world.Carry(plan.writes[0], "s-1");
  for (const char* name : {"p3", "p4"}) world.Put(kPods, OnNode(PodOfWeb(name), "n1"));
  const Plan next = world.Reconcile(*kSlices);
  EXPECT_EQ(next.writes.size(), 1U);
  EXPECT_THAT(next.events, IsEmpty()) << "it had hints before";
}

TEST(EndpointSlice, TellsOnceWhyZonesCannotShare) {
  ServiceWorld world;
  world.Put(kServices, WithHints(ServiceOfWeb()));
  world.PutNode("n1", "east");
  world.PutNode("n2", "west");
  world.Put(kPods, OnNode(PodOfWeb(), "n1"));
  const Plan plan = world.Reconcile(*kSlices);
  ASSERT_EQ(plan.events.size(), 1U);
  EXPECT_EQ(plan.events[0].type, "Warning");
  EXPECT_EQ(plan.events[0].message, "Insufficient number of endpoints (1 endpoints, 2 zones), addressType: IPv4");
  world.Carry(plan.writes.at(0), "s-1");
  EXPECT_TRUE(world.Reconcile(*kSlices).empty()) << "nothing has changed";
}

TEST(EndpointSlice, SaysWhoIsNearWhereTheServicePrefersThat) {
  const auto hints = [](std::string_view wish, const Value& pod) {
    ServiceWorld world;
    world.PutNode("n", "east");
    world.PutNode("m", "");
    world.Put(kServices, ServiceOfWeb().With({"spec", "trafficDistribution"}, wish));
    world.Put(kPods, pod);
    return world.Reconcile(*kSlices).writes.at(0).body["endpoints"][0]["hints"];
  };
  const Value zone = Arr({Obj({{"name", "east"}})});
  const Value pod = OnNode(PodOfWeb(), "n");
  EXPECT_EQ(hints("PreferClose", pod), Obj({{"forZones", zone}}));
  EXPECT_EQ(hints("PreferSameZone", pod), Obj({{"forZones", zone}}));
  EXPECT_EQ(hints("PreferSameNode", pod), Obj({{"forZones", zone}, {"forNodes", Arr({Obj({{"name", "n"}})})}}));
  EXPECT_EQ(hints("PreferSameNode", OnNode(pod, "m")), Obj({{"forNodes", Arr({Obj({{"name", "m"}})})}}));
  EXPECT_TRUE(hints("PreferSameNode", PodOfWeb().Without("spec")).is_null()) << "it is nowhere";
  EXPECT_TRUE(hints("PreferClose", OnNode(pod, "m")).is_null());
  EXPECT_TRUE(hints("PreferClose", pod.Without({"status", "conditions"})).is_null()) << "it takes no connection";
  EXPECT_TRUE(hints("", pod).is_null());
}

TEST(EndpointSlice, WakesByItsServiceAndWhatThatIsMadeOf) {
  ServiceWorld world;
  const Value service = ServiceOfWeb();
  const Value pod = PodOfWeb();
  const Value other = pod.With({"metadata", "labels", "app"}, "x");
  const auto woken = [&](const client::Resource& resource, const Value& old, const Value& now) {
    return world.Woken(*kSlices, resource, old, now);
  };
  EXPECT_THAT(woken(kServices, Value(), service), ElementsAre("default/s"));
  EXPECT_THAT(woken(kServices, service, Value()), ElementsAre("default/s"));
  EXPECT_THAT(woken(kPods, other, pod), ElementsAre("default/s"));
  EXPECT_THAT(woken(kPods, pod, other), ElementsAre("default/s"));
  EXPECT_THAT(woken(kPods, Value(), other), IsEmpty());
  const Value slice = world.Reconcile(*kSlices).writes.at(0).body;
  EXPECT_THAT(woken(kEndpointSlices, slice, Value()), ElementsAre("default/s"));
  EXPECT_THAT(woken(kEndpointSlices, slice, slice.Without({"metadata", "labels"})), ElementsAre("default/s"));
  EXPECT_THAT(woken(kEndpointSlices, Value(), slice.Without({"metadata", "labels"})), IsEmpty());
}

TEST(EndpointSlice, WakesByTheCpuOfNodesWhereZonesShare) {
  ServiceWorld world;
  const Value ready = Obj({{"type", "Ready"}, {"status", "True"}});
  const Value node = Obj({{"metadata", Obj({{"name", "n"}})},
                          {"status", Obj({{"allocatable", Obj({{"cpu", "2"}})}, {"conditions", Arr({ready})}})}});
  const Value larger = node.With({"status", "allocatable", "cpu"}, "4");
  EXPECT_THAT(world.Woken(*kSlices, kNodes, node, larger), IsEmpty());
  world.Put(kServices, WithHints(ServiceOfWeb()));
  EXPECT_THAT(world.Woken(*kSlices, kNodes, node, larger), ElementsAre("default/s"));
  EXPECT_THAT(world.Woken(*kSlices, kNodes, node, node.With({"status", "x"}, 1)), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
