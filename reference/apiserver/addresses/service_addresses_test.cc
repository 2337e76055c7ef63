#include "reference/apiserver/addresses/service_addresses.h"

#include <gtest/gtest.h>

#include <set>

#include "reference/apiserver/test_server.h"

namespace kp::apiserver {
namespace {

using api::Value;

constexpr char kServices[] = "/api/v1/namespaces/default/services";

class ServiceAddressesTest : public testing::Test {
 protected:
  std::shared_ptr<FakeResponder> Create(const std::string& name, const std::string& spec) {
    return t_.Do("POST", kServices, R"({"metadata":{"name":")" + name + R"("},"spec":{)" + spec + "}}");
  }
  // One with port 80.
  std::shared_ptr<FakeResponder> CreatePlain(const std::string& name, const std::string& more = "") {
    return Create(name, R"("ports":[{"port":80}])" + more);
  }
  static uint32_t NumberOf(const Value& service) {
    return *IpRange::Parse("10.96.0.0/16")->NumberOf(service["spec"]["clusterIP"].AsString());
  }

  TestServer t_;
};

// https://kubernetes.io/docs/reference/networking/virtual-ips/#avoiding-collisions
TEST_F(ServiceAddressesTest, TheLowOnesAreLeftToThoseWhoAskForThem) {
  for (int i = 0; i < 20; ++i) {
    const Value service = CreatePlain("s" + std::to_string(i), R"(,"type":"NodePort")")->Json();
    EXPECT_GE(NumberOf(service), 256U + 1) << "of 65536 addresses 256 are kept";
    EXPECT_GE(service["spec"]["ports"][0]["nodePort"].AsInt(), 30000 + 86) << "of 2768 ports 86 are kept";
  }
}

TEST(ServiceAddresses, OfASmallNetworkTheLowHalfIsGivenOutLast) {
  const std::string network = "10.96.0.0/27";
  TestServer t({.service_cidr = network});
  const auto create = [&](int i) {
    const std::string meta = R"({"metadata":{"name":"s)" + std::to_string(i) + R"("},)";
    const Value service = t.Do("POST", kServices, meta + R"("spec":{"ports":[{"port":80}]}})")->Json();
    return IpRange::Parse(network)->NumberOf(service["spec"]["clusterIP"].AsString()).value_or(0);
  };
  for (int i = 17; i <= 30; ++i) EXPECT_GE(create(i), 17U) << "16 are kept";
  const uint32_t next = create(31);
  EXPECT_GE(next, 2U) << "the first is the API server's";
  EXPECT_LE(next, 16U);
}

TEST(ServiceAddresses, OfIpv6AreAllUsedAndReturnedWhenTheOtherFamilyIsFull) {
  TestServer t({.service_cidr = "fd00::/126,10.96.0.0/30"});
  const auto create = [&](const std::string& name, const std::string& more) {
    return t.Do("POST", kServices,
                R"({"metadata":{"name":")" + name + R"("},"spec":{"ports":[{"port":80}])" + more + "}}");
  };
  EXPECT_EQ(create("own", R"(,"clusterIP":"fd00::1")")->status, 422) << "it is the API server's";
  EXPECT_EQ(create("first", R"(,"clusterIP":"fd00::")")->status, 422);
  for (const char* name : {"a", "b"}) EXPECT_EQ(create(name, R"(,"ipFamilies":["IPv4"])")->status, 201) << name;
  EXPECT_EQ(create("both", R"(,"ipFamilyPolicy":"RequireDualStack")")->status, 500);
  std::set<std::string> given;
  for (const char* name : {"c", "d"}) given.insert(create(name, "")->Json()["spec"]["clusterIP"].str());
  EXPECT_EQ(given, (std::set<std::string>{"fd00::2", "fd00::3"}));
  EXPECT_EQ(create("e", "")->status, 500);
}

TEST(ServiceAddresses, ComeFromFurtherRangesWhenTheOwnOneIsFull) {
  TestServer t({.service_cidr = "10.96.0.0/30"});
  const auto create = [&](const std::string& name, const std::string& address = "") {
    return t.Do(
        "POST", kServices,
        R"({"metadata":{"name":")" + name + R"("},"spec":{"clusterIP":")" + address + R"(","ports":[{"port":80}]}})");
  };
  const auto address_of = [](const std::shared_ptr<FakeResponder>& made) {
    return made->Json()["spec"]["clusterIP"].str();
  };
  EXPECT_EQ(address_of(create("a")), "10.96.0.2");
  EXPECT_EQ(create("b")->status, 500);
  const std::string ranges = "/apis/networking.k8s.io/v1/servicecidrs";
  t.Do("POST", ranges, R"({"metadata":{"name":"more"},"spec":{"cidrs":["10.96.0.0/29"]}})");
  EXPECT_EQ(create("b")->status, 500) << "it is not ready";
  const Value range = t.Do("GET", ranges + "/more")->Json();
  const Value ready = api::Obj({{"type", "Ready"},
                                {"status", "True"},
                                {"reason", "Test"},
                                {"message", ""},
                                {"lastTransitionTime", "2025-01-01T00:00:00Z"}});
  EXPECT_EQ(t.Do("PUT", ranges + "/more/status",
                 api::ToJson(range.With("status", api::Obj({{"conditions", api::Arr({ready})}}))))
                ->status,
            200);
  EXPECT_EQ(address_of(create("b", "10.96.0.5")), "10.96.0.5");
  EXPECT_EQ(create("c", "10.96.0.5")->status, 422);
  std::set<std::string> others = {address_of(create("d")), address_of(create("e"))};
  EXPECT_EQ(others, (std::set<std::string>{"10.96.0.4", "10.96.0.6"})) << "none of the first range again";
  EXPECT_EQ(create("f")->status, 500);
  t.Do("DELETE", std::string(kServices) + "/b");
  EXPECT_EQ(address_of(create("f")), "10.96.0.5");
}

TEST(ServiceAddresses, ASmallRangeIsUsedUpToTheLast) {
  TestServer t({.node_port_first = 30000, .node_port_last = 30002});
  std::set<int64_t> ports;
  const auto create = [&](int i) {
    return t.Do(
        "POST", kServices,
        R"({"metadata":{"name":"s)" + std::to_string(i) + R"("},"spec":{"type":"NodePort","ports":[{"port":80}]}})");
  };
  for (int i = 0; i < 3; ++i) ports.insert(create(i)->Json()["spec"]["ports"][0]["nodePort"].AsInt());
  EXPECT_EQ(ports, (std::set<int64_t>{30000, 30001, 30002}));
  EXPECT_EQ(create(3)->status, 500);
}

TEST_F(ServiceAddressesTest, OnlyALoadBalancerWithLocalTrafficAsksForHealth) {
  const auto asks = [&](const std::string& name, const std::string& type, const std::string& policy) {
    const auto made = CreatePlain(name, R"(,"type":")" + type + R"(","externalTrafficPolicy":")" + policy + R"(")");
    EXPECT_EQ(made->status, 201) << made->body;
    return made->Json()["spec"]["healthCheckNodePort"].AsInt() > 0;
  };
  EXPECT_TRUE(asks("a", "LoadBalancer", "Local"));
  EXPECT_FALSE(asks("b", "LoadBalancer", "Cluster"));
  EXPECT_FALSE(asks("c", "NodePort", "Local"));
}

TEST_F(ServiceAddressesTest, PortsOfOneNumberShareThatOfTheNode) {
  const Value ports = Create("dns", R"("type":"NodePort","ports":[{"name":"a","port":53,"nodePort":30053},
      {"name":"b","port":53,"protocol":"UDP"},{"name":"c","port":54}])")
                          ->Json()["spec"]["ports"];
  EXPECT_EQ(ports[0]["nodePort"], Value(30053));
  EXPECT_EQ(ports[1]["nodePort"], Value(30053));
  EXPECT_NE(ports[2]["nodePort"], Value(30053));
}

// kubectl replace of a file that says none of what the server handed out.
TEST_F(ServiceAddressesTest, AnUpdateKeepsWhatItDoesNotSay) {
  const std::string ports = R"("ports":[{"name":"a","port":80},{"name":"b","port":81}])";
  const std::string balanced = R"("type":"LoadBalancer","externalTrafficPolicy":"Local",)";
  const Value made = Create("a", balanced + ports)->Json()["spec"];
  const auto update = [&](const std::string& spec) {
    const auto reply =
        t_.Do("PUT", std::string(kServices) + "/a", R"({"metadata":{"name":"a"},"spec":{)" + spec + "}}");
    EXPECT_EQ(reply->status, 200) << reply->body;
    return reply->Json()["spec"];
  };
  const Value same = update(balanced + ports);
  for (const char* field :
       {"clusterIP", "clusterIPs", "healthCheckNodePort", "ipFamilies", "ipFamilyPolicy", "ports"}) {
    EXPECT_EQ(same[field], made[field]) << field;
  }
  const Value turned = update(balanced + R"("ports":[{"name":"b","port":81},{"name":"c","port":80}])");
  EXPECT_EQ(turned["ports"][0]["nodePort"], made["ports"][1]["nodePort"]) << "by the name of the port";
  EXPECT_GT(turned["ports"][1]["nodePort"].AsInt(), 0);
  const Value plain = update(ports);
  EXPECT_EQ(plain["clusterIP"], made["clusterIP"]);
  EXPECT_FALSE(plain["ports"][0].Has("nodePort"));
  EXPECT_FALSE(plain.Has("healthCheckNodePort"));
  EXPECT_EQ(Create("b", R"("type":"NodePort","ports":[{"port":80,"nodePort":)" +
                            std::to_string(made["healthCheckNodePort"].AsInt()) + "}]")
                ->status,
            201)
      << "it is free again";
}

TEST_F(ServiceAddressesTest, AnUpdateGivesBackWhatItDropsAndNothingElse) {
  const std::string path = std::string(kServices) + "/a";
  const std::string first = R"({"name":"a","port":80,"nodePort":30100})";
  const auto made = Create("a", R"("type":"LoadBalancer","externalTrafficPolicy":"Local","clusterIP":"10.96.0.7",)"
                                R"("healthCheckNodePort":30102,"ports":[)" +
                                    first + R"(,{"name":"b","port":81,"nodePort":30101}])");
  EXPECT_EQ(made->status, 201) << made->body;
  // A dry run takes none.
  const auto free_ports = [&] {
    std::string free;
    for (const char* port : {"30100", "30101", "30102", "30103"}) {
      const std::string spec = std::string(R"("type":"NodePort","ports":[{"port":80,"nodePort":)") + port + "}]";
      const auto reply = t_.Do("POST", std::string(kServices) + "?dryRun=All",
                               R"({"metadata":{"name":"other"},"spec":{)" + spec + "}}");
      if (reply->status == 201) free += std::string(port) + " ";
    }
    return free;
  };
  EXPECT_EQ(free_ports(), "30103 ");
  const auto change = [&](const std::string& spec) {
    const auto reply = t_.Patch(path, R"({"spec":{)" + spec + "}}");
    EXPECT_EQ(reply->status, 200) << reply->body;
    return free_ports();
  };
  EXPECT_EQ(change(R"("externalTrafficPolicy":"Cluster")"), "30102 30103 ") << "nobody asks for its health";
  EXPECT_EQ(change(R"("ports":[)" + first + R"(,{"name":"b","port":81,"nodePort":30103}])"), "30101 30102 ");
  EXPECT_EQ(change(R"("ports":[)" + first + "]"), "30101 30102 30103 ");
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.7")")->status, 422);
  EXPECT_EQ(change(R"("type":"ExternalName","externalName":"example.com")"), "30100 30101 30102 30103 ");
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.7")")->status, 201);
}

TEST_F(ServiceAddressesTest, WhatIsRefusedKeepsNoAddress) {
  EXPECT_EQ(CreatePlain("a", R"(,"clusterIP":"10.96.0.7")")->status, 201);
  const std::string wanted = R"(,"clusterIP":"10.96.0.8","type":"NodePort")";
  EXPECT_EQ(CreatePlain("a", wanted)->status, 409) << "the name is taken";
  EXPECT_EQ(Create("b", R"("clusterIP":"10.96.0.8","type":"NodePort","ports":[{"port":80,"nodePort":80}])")->status,
            422)
      << "the port is outside of the range";
  EXPECT_EQ(CreatePlain("b", wanted)->status, 201) << "the address is free";
}

TEST_F(ServiceAddressesTest, WhatIsOutsideOfTheRangesIsRefused) {
  const char* no_address = "the provided network does not match the current range";
  const char* no_port = "provided port is not in the valid range. The range of valid ports is 30000-32767";
  for (const auto& [asked, why] : {std::pair(R"("clusterIP":"10.97.0.1","ports":[{"port":80}])", no_address),
                                   {R"("clusterIP":"10.96.0.0","ports":[{"port":80}])", no_address},
                                   {R"("clusterIP":"10.96.255.255","ports":[{"port":80}])", no_address},
                                   {R"("type":"NodePort","ports":[{"port":80,"nodePort":29999}])", no_port},
                                   {R"("type":"NodePort","ports":[{"port":80,"nodePort":32768}])", no_port}}) {
    const auto reply = Create("a", asked);
    EXPECT_EQ(reply->status, 422) << asked;
    EXPECT_NE(reply->body.find(why), std::string::npos) << reply->body;
  }
  EXPECT_EQ(
      Create("a", R"("type":"NodePort","clusterIP":"10.96.255.254","ports":[{"port":80,"nodePort":32767}])")->status,
      201);
}

// Source: kubernetes pkg/registry/core/service/portallocator/operation.go.
TEST_F(ServiceAddressesTest, ADryRunLooksOnlyForPortsThatAreTaken) {
  const auto try_port = [&](const std::string& port) {
    return t_.Do(
        "POST", std::string(kServices) + "?dryRun=All",
        R"({"metadata":{"name":"b"},"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":)" + port + "}]}}");
  };
  EXPECT_EQ(Create("a", R"("type":"NodePort","ports":[{"port":80,"nodePort":30100}])")->status, 201);
  EXPECT_EQ(try_port("30100")->status, 422);
  const auto outside = try_port("80");
  EXPECT_EQ(outside->status, 201) << outside->body;
  EXPECT_EQ(outside->Json()["spec"]["ports"][0]["nodePort"], Value(80));
}

// The update that takes the last finalizer may say what it likes of the ports.
TEST_F(ServiceAddressesTest, ADeletedServiceGivesBackWhatWasStored) {
  const auto with_port = [](int port) {
    return R"("type":"NodePort","ports":[{"port":80,"nodePort":)" + std::to_string(port) + "}]";
  };
  const std::string path = std::string(kServices) + "/a";
  EXPECT_EQ(Create("a", with_port(30100))->status, 201);
  EXPECT_EQ(Create("b", with_port(30200))->status, 201);
  EXPECT_EQ(t_.Patch(path, R"({"metadata":{"finalizers":["example.com/x"]}})")->status, 200);
  t_.Do("DELETE", path);
  const auto last =
      t_.Patch(path, R"({"metadata":{"finalizers":null},"spec":{"ports":[{"port":80,"nodePort":30200}]}})");
  EXPECT_EQ(last->status, 200) << last->body;
  EXPECT_EQ(t_.Do("GET", path)->status, 404);
  EXPECT_EQ(Create("c", with_port(30200))->status, 422) << "b has it";
  EXPECT_EQ(Create("c", with_port(30100))->status, 201) << "nobody has it";
}

TEST_F(ServiceAddressesTest, ATrialGivesNothingBack) {
  const std::string wanted = R"(,"type":"NodePort","clusterIP":"10.96.0.7")";
  const std::string path = std::string(kServices) + "/a?dryRun=All";
  const int64_t port = CreatePlain("a", wanted)->Json()["spec"]["ports"][0]["nodePort"].AsInt();
  EXPECT_EQ(t_.Patch(path, R"({"spec":{"type":"ClusterIP"}})")->status, 200);
  EXPECT_EQ(t_.Do("DELETE", path)->status, 200);
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.7")")->status, 422);
  EXPECT_EQ(Create("b", R"("type":"NodePort","ports":[{"port":80,"nodePort":)" + std::to_string(port) + "}]")->status,
            422);
}

// Source: kubernetes pkg/registry/core/service/portallocator/operation.go.
TEST_F(ServiceAddressesTest, ATrialNamesPortsByWayOfExample) {
  const Value spec = t_.Do("POST", std::string(kServices) + "?dryRun=All", R"({"metadata":{"name":"a"},"spec":{
      "type":"LoadBalancer","externalTrafficPolicy":"Local","ports":[{"name":"a","port":1},{"name":"b","port":2}]}})")
                         ->Json()["spec"];
  EXPECT_EQ(spec["ports"][0]["nodePort"], Value(32769));
  EXPECT_EQ(spec["ports"][1]["nodePort"], Value(32770));
  EXPECT_EQ(spec["healthCheckNodePort"], Value(32771));
  EXPECT_EQ(spec["clusterIP"], Value("10.96.0.0"));
}

TEST_F(ServiceAddressesTest, ChangesThatMeetAreBothMade) {
  CreatePlain("a");
  const std::string path = std::string(kServices) + "/a";
  const transport::Headers patch{{"content-type", "application/merge-patch+json"}};
  const auto first =
      t_.Send("PATCH", path, R"({"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30100}]}})", patch);
  const auto second = t_.Send("PATCH", path, R"({"metadata":{"labels":{"a":"b"}}})", patch);
  t_.env.Run();
  EXPECT_EQ(first->status, 200) << first->body;
  EXPECT_EQ(second->status, 200) << second->body;
  const Value after = t_.Do("GET", path)->Json();
  EXPECT_EQ(after["metadata"]["labels"]["a"], Value("b"));
  EXPECT_EQ(after["spec"]["ports"][0]["nodePort"], Value(30100));
}

TEST_F(ServiceAddressesTest, ADeletionThatMeetsAFinalizerGivesNothingBack) {
  CreatePlain("a", R"(,"clusterIP":"10.96.0.7")");
  const std::string key = "/registry/services/specs/default/a";
  const auto deletion = t_.Send("DELETE", std::string(kServices) + "/a");
  const Value held = api::ParseJson(t_.store->Find(key)->value)->With({"metadata", "finalizers"}, api::Arr({"x/y"}));
  t_.store->Set(key, api::ToJson(held));
  t_.env.Run();
  EXPECT_EQ(deletion->status, 200) << deletion->body;
  EXPECT_EQ(t_.Do("GET", std::string(kServices) + "/a")->status, 200);
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.7")")->status, 422);
}

TEST_F(ServiceAddressesTest, ANodePortIsForTheProtocolsOfOnePort) {
  const auto create = [&](const std::string& other) {
    const std::string first = R"({"name":"a","port":80,"nodePort":30100})";
    return Create("a", R"("type":"NodePort","ports":[)" + first + R"(,{"name":"b","nodePort":30100,)" + other + "}]");
  };
  const auto refused = create(R"("port":81,"protocol":"UDP")");
  EXPECT_EQ(refused->status, 422);
  const Value cause = refused->Json()["details"]["causes"][0];
  EXPECT_EQ(cause["field"], Value("spec.ports[1].nodePort"));
  EXPECT_EQ(cause["message"], Value("Invalid value: 30100: provided port is already allocated"));
  EXPECT_EQ(create(R"("port":80,"protocol":"UDP")")->status, 201);
}

TEST_F(ServiceAddressesTest, AHealthCheckHasAPortOfItsOwn) {
  const std::string balanced = R"("type":"LoadBalancer","externalTrafficPolicy":"Local","ports":[{"port":80}])";
  EXPECT_EQ(Create("a", balanced + R"(,"healthCheckNodePort":30100)")->Json()["spec"]["healthCheckNodePort"],
            Value(30100));
  const auto taken = Create("b", balanced + R"(,"healthCheckNodePort":30100)");
  EXPECT_EQ(taken->status, 422);
  EXPECT_EQ(taken->Json()["details"]["causes"][0]["field"], Value("spec.healthCheckNodePort")) << taken->body;
  EXPECT_EQ(taken->Json()["details"]["causes"][0]["message"],
            Value("Invalid value: 30100: provided port is already allocated"));
}

TEST_F(ServiceAddressesTest, AnotherServersChoiceCounts) {
  EXPECT_EQ(CreatePlain("a", R"(,"clusterIP":"10.96.0.7")")->status, 201);
  t_.store->Set("/registry/ranges/serviceips", R"({"allocated":[7,8]})");
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.8")")->status, 422);
  t_.store->Set("/registry/ranges/serviceips", R"({"allocated":[7]})");
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.9")")->status, 201);
  EXPECT_EQ(t_.store->Find("/registry/ranges/serviceips")->value,
            R"({"allocated":[7,9],"apiVersion":"v1","kind":"RangeAllocation"})");
}

TEST_F(ServiceAddressesTest, AreAskedForAgainWhenTheStoreWasAway) {
  t_.store->failure = Status(Code::kUnavailable, "connection lost");
  EXPECT_EQ(CreatePlain("a")->status, 503);
  EXPECT_EQ(t_.Patch(std::string(kServices) + "/kubernetes", R"({"metadata":{"labels":{"a":"b"}}})")->status, 503);
  t_.store->failure.reset();
  EXPECT_EQ(CreatePlain("a")->status, 201);
  t_.store->failure = Status(Code::kUnavailable, "connection lost");
  EXPECT_EQ(CreatePlain("b")->status, 503);
  t_.store->Set("/registry/ranges/serviceips", R"({"allocated":[7]})");
  t_.store->failure.reset();
  EXPECT_EQ(CreatePlain("b", R"(,"clusterIP":"10.96.0.7")")->status, 422) << "it may have changed meanwhile";
}

TEST(IpRange, HoldsFromTwoAddressesToAMillion) {
  for (const char* good : {"10.0.0.0/30", "10.0.0.0/12", "10.0.0.9/29"}) EXPECT_TRUE(IpRange::Parse(good).ok()) << good;
  for (const char* bad :
       {"10.0.0.0/31", "10.0.0.0/11", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0", "10.0.0/24", "::/112"})
    EXPECT_FALSE(IpRange::Parse(bad).ok()) << bad;
  const IpRange range = *IpRange::Parse("10.0.0.9/29");
  EXPECT_EQ(range.size(), 8U);
  EXPECT_EQ(range.At(1), "10.0.0.9");
  EXPECT_TRUE(range.Contains("10.0.0.15"));
  EXPECT_FALSE(range.Contains("10.0.0.16"));
  EXPECT_FALSE(range.Contains("10.0.0.7"));
}

}  // namespace
}  // namespace kp::apiserver
