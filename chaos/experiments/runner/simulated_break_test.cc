// Each fault is seen from outside: by a client of the pod, or in the API.
#include "chaos/experiments/runner/faults/simulated_break.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <list>
#include <set>

#include "chaos/experiments/runner/experiment_run.h"
#include "fixtures/backends/simulated/sim_cluster.h"
#include "fixtures/install/applier.h"
#include "reference/api/codecs/yaml.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::chaos {
namespace {

using api::Value;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::StartsWith;

constexpr char kWeb[] = "image: kubeproof/testpod, args: [http]";
constexpr char kLimits[] = "resources: {limits: {cpu: 1500m, memory: 100Mi}}";

Experiment OfWebPods(const std::string& fault) {
  const std::string objects = fault.find("objects") == std::string::npos ? ", objects: {selector: app=web}" : "";
  auto experiment = Experiment::Parse(
      "{apiVersion: chaos.kubeproof/v1, kind: Experiment, metadata: {name: x}, spec: {steadyState: [{name: a, path: "
      "/readyz}], faults: [{fault: " +
      fault + objects + "}]}}");
  CHECK(experiment.ok()) << fault << ": " << experiment.status().message();
  return *std::move(experiment);
}

// What a client sees of one request. Times count from its dial.
struct Exchange : runtime::StreamHandler {
  explicit Exchange(runtime::Env& its_env) : env(its_env) {}
  void OnData(std::string_view bytes) override {
    text += bytes;
    ++parts;
    last_byte = env.Now() - begun;
  }
  void OnClose(const Status& reason) override {
    end = reason;
    ended = env.Now() - begun;
  }
  bool IsNormal() const { return text.starts_with("HTTP/1.1 200") && text.ends_with("web\n") && end && ended < 50ms; }
  bool IsReset() const { return end && !end->ok(); }

  runtime::Env& env;
  const Time begun = env.Now();
  std::unique_ptr<runtime::Stream> stream;
  std::string text;
  int parts = 0;
  std::optional<Status> end;
  Duration last_byte{};
  Duration ended{};
};

class SimulatedBreakTest : public testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(cluster_.AwaitReady()); }

  void StartPod(const std::string& name, const std::string& container, const std::string& more = "") {
    ASSERT_TRUE(
        fixtures::Applier(cluster_)
            .Apply(*api::ParseYaml("{apiVersion: v1, kind: Pod, metadata: {name: " + name + ", labels: {app: " + name +
                                   "}}, spec: {containers: [{name: c, " + container + "}], " + more + "}}"))
            .ok());
    Wait(3s);
    ASSERT_TRUE(IsReady(name)) << name;
  }

  void Wait(Duration time) {
    cluster_.Pump([] { return false; }, time);
  }
  Value Pod(const std::string& name = "web") {
    return fixtures::Applier(cluster_).At("/api/v1/namespaces/default/pods/" + name);
  }
  Value Container(const std::string& name = "web") { return Pod(name)["status"]["containerStatuses"][0]; }
  bool IsReady(const std::string& name) { return Container(name)["ready"].AsBool(); }
  Value Usage() {
    return fixtures::Applier(cluster_).At("/api/v1/nodes/node-1/proxy/stats/summary")["pods"][0]["containers"][0];
  }

  Status Begin(const std::string& fault) {
    const Experiment experiment = OfWebPods(fault);
    if (Status able = CheckExperiment(experiment, cluster_); !able.ok()) return able;
    break_ = MakeFault({cluster_, radius_, ""}, experiment.faults[0], Random(1));
    std::optional<Status> begun;
    break_->Begin(1h, [&](const Result<std::string>& what) { begun = what.status(); });
    CHECK(cluster_.Pump([&] { return begun.has_value(); }, 10s));
    return *begun;
  }

  // Returns what was measured.
  std::string End() {
    break_->End([] {});
    return break_->Effect().description;
  }

  const Exchange& Ask(const std::string& pod = "web") {
    const std::string address = Pod(pod)["status"]["podIP"].str() + ":80";
    Exchange& exchange = exchanges_.emplace_back(cluster_.env());
    cluster_.env().network().Dial(address, 1s, [&](Result<std::unique_ptr<runtime::Stream>> stream) {
      CHECK(stream.ok()) << stream.status().message();
      exchange.stream = std::move(*stream);
      exchange.stream->SetHandler(&exchange);
      exchange.stream->Write("GET /cart HTTP/1.1\r\nhost: web\r\nconnection: close\r\n\r\n");
    });
    cluster_.Pump([&] { return exchange.end.has_value(); }, 5s);
    return exchange;
  }

  fixtures::SimCluster cluster_{{.seed = 1, .members = 1, .nodes = 1}};
  BlastRadius radius_{Safety()};
  std::unique_ptr<ActiveFault> break_;
  std::list<Exchange> exchanges_;
};

TEST_F(SimulatedBreakTest, AClientSeesEachFaultOfConnections) {
  using Seen = bool (*)(const Exchange&);
  const Seen hangs = [](const Exchange& seen) { return seen.text.empty() && !seen.end; };
  const Seen is_reset = [](const Exchange& seen) { return seen.text.empty() && seen.IsReset(); };
  const Seen is_late = [](const Exchange& seen) { return seen.text.ends_with("web\n") && seen.last_byte >= 200ms; };
  const std::vector<std::pair<std::string, Seen>> cases = {
      {"pause", hangs},
      {"partition", hangs},
      {"partition, direction: out, port: 80", hangs},
      {"no-descriptors", hangs},
      {"syscall-error, calls: [accept4], error: EMFILE", hangs},
      {"reset", is_reset},
      {"http-abort, port: 80, path: /ca*, method: GET",
       [](const Exchange& seen) { return seen.text.empty() && seen.end; }},
      {"syscall-error, calls: [write]", is_reset},
      {"loss, probability: 0.7", is_late},
      {"corrupt, probability: 0.7", is_late},
      {"delay, amount: 100ms", is_late},  // the handshake and the response
      {"jitter, amount: 2s", is_late},
      {"reorder, amount: 200ms, probability: 1", is_late},
      {"bandwidth, size: 200", is_late},
      {"http-delay, port: 80, amount: 200ms", is_late},
      {"syscall-delay, calls: [read], amount: 200ms", is_late},
      {"http-error, port: 80",
       [](const Exchange& seen) { return seen.text.starts_with("HTTP/1.1 503") && !seen.text.ends_with("web\n"); }},
      {"http-rewrite, port: 80, status: 429, headers: {Retry-After: '7'}",
       [](const Exchange& seen) {
         return testing::Value(seen.text, AllOf(StartsWith("HTTP/1.1 429"), HasSubstr(": 7\r\n"), EndsWith("web\n")));
       }},
      {"cut-stream, port: 80, size: 10",
       [](const Exchange& seen) { return seen.text == "HTTP/1.1 2" && seen.IsReset(); }},
      {"slice-stream, port: 80, size: 4, amount: 10ms",
       [](const Exchange& seen) { return seen.text.ends_with("web\n") && seen.parts * 4 >= std::ssize(seen.text); }},
      {"slow-close, port: 80, amount: 1s",
       [](const Exchange& seen) { return seen.last_byte < 50ms && seen.ended >= 1s && !seen.IsReset(); }}};
  StartPod("web", kWeb);
  StartPod("otherweb", kWeb);
  for (const auto& [fault, holds] : cases) {
    ASSERT_TRUE(Begin(fault).ok()) << fault;
    const Exchange& seen = Ask();
    EXPECT_TRUE(holds(seen)) << fault << ": " << seen.text << " after " << FormatDuration(seen.last_byte);
    EXPECT_TRUE(Ask("otherweb").IsNormal()) << fault;
    EXPECT_THAT(End(), StartsWith("node-1 ")) << fault;
    EXPECT_TRUE(Ask().IsNormal()) << fault;
  }
}

TEST_F(SimulatedBreakTest, WhatAFaultDoesNotSelectPassesAndIsNoEffect) {
  StartPod("web", kWeb);
  for (const char* fault :
       {"partition, port: 81", "http-error, port: 80, path: /a", "http-abort, port: 80, method: PUT",
        "syscall-error, calls: [read], after: 1", "cut-stream, port: 80, size: 1Ki"}) {
    ASSERT_TRUE(Begin(fault).ok()) << fault;
    EXPECT_TRUE(Ask().IsNormal()) << fault;
    EXPECT_EQ(End(), "") << fault;
  }
}

TEST_F(SimulatedBreakTest, WhatAPartitionHasHeldArrivesAfterIt) {
  StartPod("web", kWeb);
  ASSERT_TRUE(Begin("partition").ok());
  const Exchange& seen = Ask();
  End();
  Wait(1s);
  EXPECT_THAT(seen.text, EndsWith("web\n"));
}

// A probe of TCP needs the kernel alone.
TEST_F(SimulatedBreakTest, ProbesOfAnyImageNoticeWhatRealOnesWould) {
  for (const std::string kind : {"httpGet", "grpc", "tcpSocket"}) {
    StartPod(Lower(kind), "image: nginx, readinessProbe: {periodSeconds: 1, " + kind + ": {port: 8080}}");
  }
  for (const auto& [fault, ready] :
       std::vector<std::pair<std::string, std::string>>{{"partition", ""},
                                                        {"delay, amount: 600ms", "tcpsocket "},
                                                        {"pause", "tcpsocket "},
                                                        {"http-error, port: 8080", "grpc tcpsocket "},
                                                        {"delay, amount: 300ms", "httpget grpc tcpsocket "}}) {
    ASSERT_TRUE(Begin(fault + ", objects: {}, count: all").ok());
    Wait(10s);
    std::string seen;
    for (const std::string name : {"httpget", "grpc", "tcpsocket"}) seen += IsReady(name) ? name + " " : "";
    EXPECT_EQ(seen, ready) << fault;
    EXPECT_NE(End(), "");
    Wait(5s);
    EXPECT_TRUE(IsReady("httpget") && IsReady("grpc") && IsReady("tcpsocket")) << fault;
  }
}

TEST_F(SimulatedBreakTest, ContainersAreKilledAndRestarted) {
  StartPod("web", std::string(kWeb) + ", " + kLimits);
  int restarts = 0;
  for (const auto& [fault, reason] : std::vector<std::pair<std::string, std::string>>{
           {"kill", "Error"}, {"oom-kill", "OOMKilled"}, {"memory, size: 100%", "OOMKilled"}}) {
    ASSERT_TRUE(Begin(fault).ok()) << fault;
    Wait(1min);
    EXPECT_EQ(Container()["restartCount"], Value(++restarts)) << fault;
    EXPECT_EQ(Container()["lastState"]["terminated"]["reason"].str(), reason) << fault;
    EXPECT_NE(End(), "") << fault;
  }
}

TEST_F(SimulatedBreakTest, APausedProgramEndsOnlyAfterwards) {
  StartPod("web", "image: busybox, command: [sleep, '10']", "restartPolicy: Never");
  ASSERT_TRUE(Begin("pause").ok());
  Wait(20s);
  EXPECT_EQ(Pod()["status"]["phase"].str(), "Running");
  End();
  Wait(5s);
  EXPECT_EQ(Pod()["status"]["phase"].str(), "Succeeded");
}

TEST_F(SimulatedBreakTest, TheKubeletMeasuresLoads) {
  StartPod("web", std::string(kWeb) + ", " + kLimits);
  ASSERT_TRUE(Begin("cpu, size: 2").ok());
  Wait(1min);
  EXPECT_THAT(End(), StartsWith("node-1 used 1m30")) << "the limit is 1.5 CPUs";
  Wait(1min);
  EXPECT_EQ(Usage()["cpu"]["usageCoreNanoSeconds"].AsInt() / 1'000'000'000, 90);
  const int64_t before = Usage()["memory"]["workingSetBytes"].AsInt();
  ASSERT_TRUE(Begin("memory, size: 50%").ok());
  Wait(1min);
  EXPECT_EQ(Usage()["memory"]["workingSetBytes"].AsInt(), before + (50 << 20));
  EXPECT_EQ(End(), "node-1 used 50 MiB");
  Wait(1min);
  EXPECT_EQ(Usage()["memory"]["workingSetBytes"].AsInt(), before);
}

TEST_F(SimulatedBreakTest, ANodeComesUnderPressure) {
  const auto has = [this](const std::string& type) {
    const Value node = fixtures::Applier(cluster_).At("/api/v1/nodes/node-1");
    return std::ranges::any_of(node["status"]["conditions"].items(), [&](const Value& condition) {
      return condition["type"].str() == type && condition["status"].str() == "True";
    });
  };
  for (const auto& [fault, condition] :
       {std::pair("memory, size: 100%", "MemoryPressure"), std::pair("full-disk, folder: /var", "DiskPressure")}) {
    ASSERT_TRUE(Begin(std::string(fault) + ", objects: {kind: Node}").ok());
    Wait(30s);
    EXPECT_TRUE(has(condition));
    EXPECT_NE(End(), "");
    Wait(6min);
    EXPECT_FALSE(has(condition));
  }
}

TEST_F(SimulatedBreakTest, TheClockOfAKubeletJumpsBackAndForth) {
  const auto offset = [this] { return cluster_.world().env("kubelet-node-1").Wall() - cluster_.world().TrueWall(); };
  ASSERT_TRUE(Begin("clock-strobe, amount: -1h, objects: {kind: Node}, component: kubelet").ok());
  std::set<Duration> offsets;
  for (int look = 0; look < 10; ++look) {
    Wait(70ms);
    offsets.insert(offset());
  }
  EXPECT_THAT(offsets, ::testing::ElementsAre(-1h, 0s));
  EXPECT_THAT(End(), HasSubstr(" of a clock"));
  Wait(1s);
  EXPECT_EQ(offset(), 0s);
}

TEST_F(SimulatedBreakTest, AShareOfNoLimitIsNotEverything) {
  StartPod("web", kWeb);
  EXPECT_EQ(Begin("memory, size: 80%").message(), "size is a percentage of memory, and web has no limit of it");
}

TEST_F(SimulatedBreakTest, RefusesWhatItCannotDo) {
  for (const auto& [fault, lacking] : std::vector<std::pair<std::string, std::string>>{
           {"io-error", "io-error of pods and nodes"},
           {"full-disk, folder: /data", "full-disk of pods"},
           {"partition, peer: 10.0.0.0/8", "partition with peers"},
           {"http-error, port: 80, direction: out", "http-error with direction: out"},
           {"syscall-error, calls: [read, chdir]", "syscall-error of the call chdir"},
           {"kill, objects: {kind: Node}, component: runtime", "kill of a runtime"}}) {
    EXPECT_THAT(Begin(fault).message(), StartsWith("the simulator has no " + lacking + ": "));
  }
}

TEST_F(SimulatedBreakTest, AFaultFollowsItsPodToNewContainers) {
  StartPod("web", std::string(kWeb) + ", " + kLimits);
  ASSERT_TRUE(Begin("memory, size: 200Mi").ok());
  Wait(2min);
  EXPECT_GE(Container()["restartCount"].AsInt(), 3);
  EXPECT_EQ(break_->Progress().problem, "");
  End();
  Wait(6min);
  EXPECT_TRUE(IsReady("web"));
}

TEST_F(SimulatedBreakTest, AFaultEndsWithItsPodAndSaysSo) {
  StartPod("web", kWeb, "terminationGracePeriodSeconds: 0");
  ASSERT_TRUE(Begin("delay").ok());
  cluster_.client().Delete({client::kPods, "default", "web", ""}, {}, [](const auto&) {});
  Wait(10s);
  EXPECT_THAT(break_->Progress().problem, ::testing::MatchesRegex("ended after .*s: the pod web was deleted"));
}

TEST_F(SimulatedBreakTest, SidecarsAreContainers) {
  StartPod("web", kWeb,
           "initContainers: [{name: proxy, image: busybox, command: [sleep, '999'], restartPolicy: Always}]");
  ASSERT_TRUE(Begin("pause, objects: {selector: app=web, container: proxy}").ok());
  EXPECT_EQ(End(), "node-1 1 container stood still");
  ASSERT_TRUE(Begin("kill").ok());
  EXPECT_EQ(End(), "node-1 killed 2 containers");
}

}  // namespace
}  // namespace kp::chaos
