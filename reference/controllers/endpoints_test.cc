#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/controllers/endpoints/test_service.h"

namespace kp::controllers {
namespace {

using api::Arr;
using api::Obj;
using api::Value;
using client::kEndpoints;
using client::kPods;
using client::kServices;
using testing::ElementsAre;
using testing::IsEmpty;

const auto* const kController = MakeEndpointsController({}).release();
constexpr char kManagedBy[] = "endpoints.kubernetes.io/managed-by";
constexpr char kLater[] = "2025-01-01T00:00:00Z";

Value AddressOf(std::string_view name, std::string_view ip) {
  return Obj(
      {{"ip", ip}, {"targetRef", Obj({{"kind", "Pod"}, {"namespace", "default"}, {"name", name}, {"uid", name}})}});
}

TEST(Endpoints, AreMadeWithTheAddressesThatAreThere) {
  ServiceWorld world;
  world.Put(kServices, ServiceOfWeb().With({"metadata", "labels"}, Obj({{"a", "b"}})));
  const Plan empty = world.Reconcile(*kController);
  ASSERT_EQ(empty.writes.size(), 1U);
  EXPECT_EQ(empty.writes[0].verb, Write::Verb::kCreate);
  const Value bare = Obj({{"apiVersion", "v1"},
                          {"kind", "Endpoints"},
                          {"metadata", Obj({{"name", "s"},
                                            {"namespace", "default"},
                                            {"labels", Obj({{"a", "b"}, {kManagedBy, "endpoint-controller"}})}})}});
  EXPECT_EQ(empty.writes[0].body, bare);
  const Value named = PodOfWeb("named", 1).With({"spec", "nodeName"}, "n").With({"spec", "subdomain"}, "s");
  world.Put(kPods, named.With({"spec", "hostname"}, "h"));
  world.Put(kPods, PodOfWeb("plain", 2).Without("spec"));
  world.Put(kPods, PodOfWeb("unready", 3).Without({"status", "conditions"}));
  world.Put(kPods, PodOfWeb("ending", 4).With({"metadata", "deletionTimestamp"}, kLater));
  const Plan filled = world.Reconcile(*kController);
  ASSERT_EQ(filled.writes.size(), 1U);
  const Value subset =
      Obj({{"addresses", Arr({AddressOf("named", "10.0.0.1").With("nodeName", "n").With("hostname", "h"),
                              AddressOf("plain", "10.0.0.2")})},
           {"notReadyAddresses", Arr({AddressOf("unready", "10.0.0.3").With("nodeName", "plain")})},
           {"ports", Arr({Obj({{"name", ""}, {"port", 80}, {"protocol", "TCP"}})})}});
  EXPECT_EQ(filled.writes[0].body, bare.With("subsets", Arr({subset})));
}

TEST(Endpoints, FollowTheirPods) {
  ServiceWorld world;
  world.Put(kPods, PodOfWeb());
  const Value made = world.Reconcile(*kController).writes.at(0).body;
  world.Put(kEndpoints, made);
  EXPECT_TRUE(world.Reconcile(*kController).empty());
  world.Put(kEndpoints, made.With({"metadata", "labels"}, Obj({})));
  EXPECT_EQ(world.Reconcile(*kController).writes.at(0).body, made) << "an edit is undone";
  world.Put(kEndpoints, made);
  world.Remove(kPods, "default/p");
  const Plan emptied = world.Reconcile(*kController);
  ASSERT_EQ(emptied.writes.size(), 1U);
  EXPECT_EQ(emptied.writes[0].verb, Write::Verb::kUpdate);
  EXPECT_EQ(emptied.writes[0].body, made.Without("subsets"));
  world.Put(kEndpoints, made.With("subsets", Value::EmptyArray()));
  EXPECT_TRUE(world.Reconcile(*kController).empty()) << "an empty list says the same";
}

TEST(Endpoints, PodsWithOtherPortsAreAnotherSubset) {
  ServiceWorld world;
  world.Put(kServices, ServiceOfWeb().With({"spec", "ports"}, Arr({Obj({{"port", 80}, {"targetPort", "http"}})})));
  const Value exposed = Arr({Obj({{"ports", Arr({Obj({{"name", "http"}, {"containerPort", 8080}})})}})});
  world.Put(kPods, PodOfWeb("a", 1).With({"spec", "containers"}, exposed));
  const Value other = Arr({Obj({{"ports", Arr({Obj({{"name", "http"}, {"containerPort", 9090}})})}})});
  world.Put(kPods, PodOfWeb("b", 2).With({"spec", "containers"}, other));
  world.Put(kPods, PodOfWeb("c", 3).With({"spec", "containers"}, exposed));
  world.Put(kPods, PodOfWeb("without-the-port", 4));
  const Value subsets = world.Reconcile(*kController).writes.at(0).body["subsets"];
  ASSERT_EQ(subsets.size(), 2U);
  EXPECT_EQ(subsets[0]["addresses"].size(), 2U);
  EXPECT_EQ(subsets[0]["ports"][0]["port"], Value(8080));
  EXPECT_EQ(subsets[1]["ports"][0]["port"], Value(9090));
}

TEST(Endpoints, HoldAThousandAddressesReadyOnesFirst) {
  constexpr std::string_view kOver = "endpoints.kubernetes.io/over-capacity";
  const Value unready = Arr({Obj({{"type", "Ready"}, {"status", "False"}})});
  ServiceWorld world;
  for (int i = 0; i < 1001; ++i) {
    const Value pod = PodOfWeb("p" + std::to_string(i), i);
    world.Put(kPods, i < 600 ? pod : pod.With({"status", "conditions"}, unready));
  }
  Value made = world.Reconcile(*kController).writes.at(0).body;
  EXPECT_EQ(made["subsets"][0]["addresses"].size(), 600U);
  EXPECT_EQ(made["subsets"][0]["notReadyAddresses"].size(), 400U);
  EXPECT_EQ(made["metadata"]["annotations"][kOver], Value("truncated"));
  world.Put(kEndpoints, made);
  EXPECT_TRUE(world.Reconcile(*kController).empty());
  world.Remove(kPods, "default/p600");
  made = world.Reconcile(*kController).writes.at(0).body;
  EXPECT_EQ(made["subsets"][0]["notReadyAddresses"].size(), 400U);
  EXPECT_FALSE(made["metadata"]["annotations"].Has(kOver));
  for (int i = 1001; i < 1500; ++i) world.Put(kPods, PodOfWeb("p" + std::to_string(i), i));
  made = world.Reconcile(*kController).writes.at(0).body;
  EXPECT_EQ(made["subsets"][0]["addresses"].size(), 1000U);
  EXPECT_FALSE(made["subsets"][0].Has("notReadyAddresses"));
}

// Source: k8s.io/endpointslice/util/trigger_time_tracker_test.go.
TEST(Endpoints, SayWhenTheChangeHappenedThatLedToThem) {
  constexpr std::string_view kTime = "endpoints.kubernetes.io/last-change-trigger-time";
  const auto since = [](const Value& pod, std::string_view time) {
    return pod.With({"status", "conditions"},
                    Arr({Obj({{"type", "Ready"}, {"status", "True"}, {"lastTransitionTime", time}})}));
  };
  ServiceWorld world;
  world.Put(kServices, ServiceOfWeb().With({"metadata", "creationTimestamp"}, "2025-01-01T00:00:00Z"));
  const auto next = [&] {
    const Value written = world.Reconcile(*kController).writes.at(0).body;
    world.Put(kEndpoints, written);
    return written["metadata"]["annotations"][kTime];
  };
  world.Put(kPods, since(PodOfWeb("a", 1), "2025-01-01T00:00:07Z"));
  EXPECT_EQ(next(), Value("2025-01-01T00:00:00Z")) << "that of the Service, when they are new";
  world.Put(kPods, since(PodOfWeb("b", 2), "2025-01-01T00:00:09Z"));
  world.Put(kPods, since(PodOfWeb("c", 3), "2025-01-01T00:00:08Z"));
  EXPECT_EQ(next(), Value("2025-01-01T00:00:08Z")) << "the first of several";
  world.Remove(kPods, "default/a");
  EXPECT_EQ(next(), Value()) << "nobody knows when a pod was deleted";
}

TEST(Endpoints, ThoseOfAServiceThatIsGoneGoUnlessSomebodyElseMadeThem) {
  ServiceWorld world;
  const Value ours = world.Reconcile(*kController).writes.at(0).body.With({"metadata", "uid"}, "e");
  world.Remove(kServices, "default/s");
  world.Put(kEndpoints, ours);
  const Plan plan = world.Reconcile(*kController);
  ASSERT_EQ(plan.writes.size(), 1U);
  EXPECT_EQ(plan.writes[0].verb, Write::Verb::kDelete);
  EXPECT_EQ(plan.writes[0].delete_options.precondition_uid, "e");
  ASSERT_EQ(plan.guards.size(), 1U);
  EXPECT_EQ(client::PathOf(RefOf(plan.guards[0])), "/api/v1/namespaces/default/services/s");
  world.Put(kEndpoints, ours.With({"metadata", "deletionTimestamp"}, kLater));
  EXPECT_TRUE(world.Reconcile(*kController).empty()) << "they go already";
  world.Put(kEndpoints, ours.Without({"metadata", "labels"}));
  EXPECT_TRUE(world.Reconcile(*kController).empty());
  world.Put(kServices, ServiceOfWeb().With({"metadata", "deletionTimestamp"}, kLater));
  world.Put(kPods, PodOfWeb());
  world.Remove(kEndpoints, "default/s");
  EXPECT_TRUE(world.Reconcile(*kController).empty()) << "nor are those of a Service that goes made anew";
}

TEST(Endpoints, WakeByTheirServiceAndItsPods) {
  ServiceWorld world;
  const Value pod = PodOfWeb();
  const Value other = pod.With({"metadata", "labels", "app"}, "x");
  const Value endpoints = world.Reconcile(*kController).writes.at(0).body;
  const auto woken = [&](const client::Resource& resource, const Value& old, const Value& now) {
    return world.Woken(*kController, resource, old, now);
  };
  EXPECT_THAT(woken(kPods, other, pod), ElementsAre("default/s"));
  EXPECT_THAT(woken(kPods, pod, other), ElementsAre("default/s"));
  EXPECT_THAT(woken(kServices, Value(), ServiceOfWeb()), ElementsAre("default/s"));
  EXPECT_THAT(woken(kEndpoints, endpoints, Value()), ElementsAre("default/s"));
  EXPECT_THAT(woken(kEndpoints, Value(), endpoints), IsEmpty()) << "an edit stays for a while";
  world.Remove(kServices, "default/s");
  EXPECT_THAT(woken(kEndpoints, Value(), endpoints), ElementsAre("default/s")) << "left over while nobody looked";
  EXPECT_THAT(woken(kEndpoints, endpoints, endpoints), IsEmpty());
}

}  // namespace
}  // namespace kp::controllers
