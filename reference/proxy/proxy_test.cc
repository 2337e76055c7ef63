// A proxy before an apiserver and a kernel that the test plays.
#include "reference/proxy/proxy.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reference/proxy/test_services.h"
#include "reference/runtime/sim/world.h"
#include "reference/transport/http.h"

namespace kp::proxy {
namespace {

using api::Value;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct Kernel {
  std::vector<std::string> told;  // "!" at the beginning where it had to replace everything
  Status answer;
  bool busy = false;  // it answers when the test does
  Completion<Status> waiting;
};

class PlayedKernel : public Backend {
 public:
  PlayedKernel(runtime::Env& env, Kernel& kernel) : env_(env), kernel_(kernel) {}
  void Replace(const Rules& rules, Completion<Status> done) override { Tell("!" + Text(rules), std::move(done)); }
  void Change(const RuleBook& book, const Difference&, Completion<Status> done) override {
    Tell(Text(book.All()), std::move(done));
  }

 private:
  void Tell(const std::string& rules, Completion<Status> done) {
    kernel_.told.push_back(rules);
    if (kernel_.busy) {
      kernel_.waiting = std::move(done);
    } else {
      env_.Post([done = std::move(done), answer = kernel_.answer] { done(answer); });
    }
  }

  runtime::Env& env_;
  Kernel& kernel_;
};

class ProxyTest : public testing::Test {
 protected:
  using Responder = std::shared_ptr<transport::HttpResponder>;

  void SetUp() override {
    world_.Spawn("node", "10.0.0.1");
    world_.Spawn("apiserver", "10.0.0.2");
    objects_["services"] = {ServiceOf("web", R"("clusterIP":"10.96.0.10","ports":[{"port":80}])")};
    objects_["endpointslices"] = {SliceOf("web", R"("port":8080)", {{"10.244.1.2"}})};
    const auto answer = [this](const transport::HttpRequest& request, Responder responder) {
      const std::string resource = request.path.substr(request.path.rfind('/') + 1);
      selectors_[resource] = request.Query("fieldSelector");
      if (request.HasQuery("watch")) {
        responder->Start(200, {});
        watches_[resource] = std::move(responder);
      } else if (resource == slow_ && !late_) {
        late_ = std::move(responder);
      } else {
        List(resource, *responder);
      }
    };
    server_ = std::move(*transport::HttpServer::Create(world_.env("apiserver"), {}, answer));
    ASSERT_TRUE(server_->Listen("10.0.0.2:0").ok());
  }

  void List(const std::string& resource, transport::HttpResponder& responder) {
    const Value list =
        api::Obj({{"metadata", api::Obj({{"resourceVersion", "5"}})}, {"items", Value::Array(objects_[resource])}});
    responder.Send(200, {{"content-type", "application/json"}}, api::ToJson(list));
  }

  void Start() {
    runtime::Env& env = world_.env("node");
    auto proxy = Proxy::Create(env, {.servers = {server_->Address()}}, {"node-1", {*ParseIpv4("10.243.0.1")}},
                               std::make_unique<PlayedKernel>(env, kernel_));
    ASSERT_TRUE(proxy.ok()) << proxy.status().ToString();
    proxy_ = std::move(*proxy);
    world_.RunFor(1s);
  }

  // An event of the watch on these objects: ADDED, MODIFIED or DELETED.
  void Tell(const std::string& resource, const std::string& what, const Value& object) {
    const Value event = api::Obj(
        {{"type", what}, {"object", object.With({"metadata", "resourceVersion"}, std::to_string(++version_))}});
    watches_.at(resource)->Write(wire::Share(api::ToJson(event) + "\n"));
    world_.RunFor(100ms);
  }
  // What the kernel was told since the last call.
  std::vector<std::string> Told() { return std::exchange(kernel_.told, {}); }

  runtime::sim::World world_{{}};
  std::unique_ptr<transport::HttpServer> server_;
  std::map<std::string, std::vector<Value>> objects_;  // by resource
  std::string slow_;                                   // the first list of these waits for the test
  Responder late_;
  std::map<std::string, Responder> watches_;
  std::map<std::string, std::string> selectors_;
  int version_ = 5;
  Kernel kernel_;
  std::unique_ptr<Proxy> proxy_;
};

constexpr char kPort[] = R"("port":8080)";
const std::string kWeb = "tcp 10.96.0.10:80 -> 10.244.1.2:8080\n";

TEST_F(ProxyTest, ReportsThatItsRulesAreBehindWhileTheKernelRefusesThem) {
  const auto value = [this](const std::string& name) {
    metrics::Page page;
    proxy_->WriteMetrics(page);
    const std::string text = page.Take();
    return std::stod(text.substr(text.find(' ', text.find("\nkubeproxy_sync_proxy_rules_" + name))));
  };
  Start();
  EXPECT_EQ(value("duration_seconds_count"), 1);
  kernel_.answer = {Code::kUnavailable, "no"};
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.3"}}));
  EXPECT_EQ(value("endpoint_changes_total"), 2);
  EXPECT_EQ(value("service_changes_total"), 1);
  EXPECT_LT(value("last_timestamp_seconds"), value("last_queued_timestamp_seconds"));
  kernel_.answer = {};
  world_.RunFor(2s);
  EXPECT_GT(value("last_timestamp_seconds"), value("last_queued_timestamp_seconds"));
}

class FirstRulesTest : public ProxyTest, public testing::WithParamInterface<const char*> {};

// Else a node whose proxy starts again would refuse what works, until the last list is there.
TEST_P(FirstRulesTest, AreWhole) {
  slow_ = GetParam();
  Start();
  ASSERT_NE(late_, nullptr);
  EXPECT_THAT(Told(), IsEmpty());
  List(GetParam(), *late_);
  world_.RunFor(1s);
  EXPECT_THAT(Told(), ElementsAre("!" + kWeb));
}

INSTANTIATE_TEST_SUITE_P(Lists, FirstRulesTest, testing::Values("services", "endpointslices"));

TEST_F(ProxyTest, FollowsServicesAndTheirSlices) {
  Start();
  EXPECT_THAT(Told(), ElementsAre("!" + kWeb));
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.3"}}));
  EXPECT_THAT(Told(), ElementsAre("tcp 10.96.0.10:80 -> 10.244.1.3:8080\n"));
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.3"}, {"10.244.1.4", "node-2", "unready"}}));
  EXPECT_THAT(Told(), IsEmpty()) << "nothing is new for the kernel";
  Tell("endpointslices", "DELETED", SliceOf("web", kPort, {{"10.244.1.3"}}));
  EXPECT_THAT(Told(), ElementsAre("tcp 10.96.0.10:80 -> refused\n"));
  Tell("services", "DELETED", ServiceOf("web", ""));
  EXPECT_THAT(Told(), ElementsAre(""));
}

TEST_F(ProxyTest, ASliceMayGoToAnotherService) {
  objects_["services"].push_back(ServiceOf("api", R"("clusterIP":"10.96.0.11","ports":[{"port":80}])"));
  Start();
  EXPECT_THAT(Told(), ElementsAre("!" + kWeb + "tcp 10.96.0.11:80 -> refused\n"));
  const Value slice = SliceOf("web", kPort, {{"10.244.1.2"}});
  Tell("endpointslices", "MODIFIED", slice.With({"metadata", "labels", "kubernetes.io/service-name"}, "api"));
  EXPECT_THAT(Told(), ElementsAre("tcp 10.96.0.10:80 -> refused\n"
                                  "tcp 10.96.0.11:80 -> 10.244.1.2:8080\n"));
}

TEST_F(ProxyTest, OpensTheHostPortsOfItsNodesPods) {
  Start();
  EXPECT_EQ(selectors_["pods"], "spec.nodeName=node-1");
  Told();
  const Value pod = Json(R"({"metadata":{"namespace":"default","name":"p"},"spec":{"nodeName":"node-1","containers":[
      {"ports":[{"containerPort":80,"hostPort":8000}]}]},"status":{"podIP":"10.244.1.9"}})");
  Tell("pods", "ADDED", pod);
  EXPECT_THAT(Told(), ElementsAre(kWeb + "tcp 10.243.0.1:8000 -> 10.244.1.9:80\n"));
  Tell("pods", "DELETED", pod);
  EXPECT_THAT(Told(), ElementsAre(kWeb));
}

TEST_F(ProxyTest, PrefersTheEndpointsOfItsNodesZone) {
  constexpr char kEndpoints[] = R"([{"addresses":["10.244.1.2"],"hints":{"forZones":[{"name":"east"}]}},
                                    {"addresses":["10.244.2.2"],"hints":{"forZones":[{"name":"west"}]}}])";
  objects_["endpointslices"] = {SliceOf("web", kPort, {}).With("endpoints", Json(kEndpoints))};
  Start();
  EXPECT_EQ(selectors_["nodes"], "metadata.name=node-1");
  EXPECT_THAT(Told(), ElementsAre("!tcp 10.96.0.10:80 -> 10.244.1.2:8080 10.244.2.2:8080\n"));
  const Value node = Json(R"({"metadata":{"name":"node-1","labels":{"topology.kubernetes.io/zone":"west"}}})");
  Tell("nodes", "ADDED", node);
  EXPECT_THAT(Told(), ElementsAre("tcp 10.96.0.10:80 -> 10.244.2.2:8080\n"));
  Tell("nodes", "DELETED", node);
  EXPECT_THAT(Told(), IsEmpty()) << "the machine is still where it was";
}

TEST_F(ProxyTest, KnowsTheNodesPodsByTheirRange) {
  const char* local =
      R"("clusterIP":"10.96.0.10","externalTrafficPolicy":"Local","ports":[{"port":80,"nodePort":30080}])";
  objects_["services"] = {ServiceOf("web", local)};
  Start();
  const std::string rules = kWeb + "tcp 10.243.0.1:30080 -> 10.244.1.2:8080\n";
  const std::string programs = "  from 10.243.0.1/32 -> 10.244.1.2:8080, masquerade\n";
  EXPECT_THAT(Told(), ElementsAre("!" + rules + programs));
  Tell("nodes", "ADDED", Json(R"({"metadata":{"name":"node-1"},"spec":{"podCIDRs":["10.244.1.0/24","fd00::/64"]}})"));
  EXPECT_THAT(Told(), ElementsAre(rules + "  from 10.244.1.0/24 -> 10.244.1.2:8080\n" + programs));
}

TEST_F(ProxyTest, GathersWhatChangesWhileTheKernelIsBusy) {
  kernel_.busy = true;
  Start();
  EXPECT_THAT(Told(), ElementsAre("!" + kWeb));
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.3"}}));
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.4"}}));
  EXPECT_THAT(Told(), IsEmpty());
  kernel_.waiting(Status::Ok());
  world_.RunFor(1ms);
  EXPECT_THAT(Told(), ElementsAre("tcp 10.96.0.10:80 -> 10.244.1.4:8080\n"));
}

TEST_F(ProxyTest, AfterAnErrorTheKernelGetsAllRulesAnewASecondLater) {
  Start();
  Told();
  kernel_.answer = Status(Code::kUnavailable, "the kernel has no memory");
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.3"}}));
  EXPECT_EQ(Told().size(), 1u);
  EXPECT_THAT(world_.log_lines(), Contains(HasSubstr("the kernel has no memory")));
  kernel_.answer = Status::Ok();
  Tell("endpointslices", "MODIFIED", SliceOf("web", kPort, {{"10.244.1.4"}}));
  EXPECT_THAT(Told(), IsEmpty());
  world_.RunFor(1s);
  EXPECT_THAT(Told(), ElementsAre("!tcp 10.96.0.10:80 -> 10.244.1.4:8080\n"));
  world_.RunFor(10s);
  EXPECT_THAT(Told(), IsEmpty());
}

TEST_F(ProxyTest, IsNotMadeWithoutAWayToTheServer) {
  const client::KubeClientOptions options = {
      .servers = {"https://10.0.0.2:1"},
      .tls = {.mode = transport::TlsOptions::Mode::kTls, .ca_pem = "no certificate"}};
  EXPECT_FALSE(Proxy::Create(world_.env("node"), options, {}, nullptr).ok());
}

}  // namespace
}  // namespace kp::proxy
