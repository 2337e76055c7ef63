// The API server with its store under common requests for pods, optionally beside kube-apiserver on etcd.
#include <algorithm>

#include "bindings/tools/bench/api_load.h"
#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/control_plane.h"
#include "bindings/tools/bench/store_usage.h"
#include "fixtures/host/processes/cluster_cost.h"
#include "fixtures/host/processes/job_pool.h"
#include "reference/api/codecs/json.h"

namespace kp::cli {
namespace {

using transport::HttpClientRequest;

constexpr char kPodsPath[] = "/api/v1/namespaces/default/pods";
constexpr char kJsonType[] = "application/json";
constexpr char kProtobufType[] = "application/vnd.kubernetes.protobuf";
constexpr int kWriters = 64;
constexpr int kListers = 8;
constexpr int kWatchers = 500;
constexpr int kShards = 100;  // values of the label that lists select by

// About 2.5 kB once the server has added defaults and managed fields.
std::string BenchPod(int64_t number) {
  const std::string id = std::to_string(number);
  return R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":"pod-)" + id + R"(","labels":{"app":"web","shard":"s)" +
         std::to_string(number % kShards) + R"("},"annotations":{"example.test/id":")" + id + R"("}},"spec":{
"containers":[{"name":"main","image":"example.test/web:1.2.3","args":["--port=8080","--id=)" +
         id + R"("],
"env":[{"name":"MODE","value":"production"},{"name":"POD","valueFrom":{"fieldRef":{"fieldPath":"metadata.name"}}}],
"ports":[{"name":"http","containerPort":8080}],"readinessProbe":{"httpGet":{"path":"/ready","port":"http"}},
"resources":{"requests":{"cpu":"100m","memory":"128Mi"},"limits":{"memory":"256Mi"}}}]}})";
}

HttpClientRequest ReadRequest(const std::string& rest, const char* accept) {
  return {.target = kPodsPath + rest, .headers = {{"accept", accept}}};
}

// Measures one server. Each row yields a rate and a CPU time.
class ApiRound {
 public:
  ApiRound(const BenchOptions& options, ControlPlane& plane, ApiLoad& load)
      : pods_(options.pods > 0 ? options.pods
              : options.quick  ? 200
                               : kApiPods),
        duration_(options.quick ? 50ms : 2s),
        watched_changes_(options.quick ? 5 : 200),
        limits_(options.limits),
        plane_(plane),
        load_(load) {}

  Result<Measures> Run() {
    Row("creations, 64 clients", {.count = kWriters, .writes = true}, [this] {
      return load_.Run({Creation, kWriters, pods_});
    });
    Check("?labelSelector=shard%3Ds0", (pods_ + kShards - 1) / kShards);
    Check("?limit=500", std::min<int64_t>(pods_, 500));
    Timed("gets, 64 clients", kWriters, [this](int64_t n) { return ReadRequest("/" + NameOf(n), kJsonType); });
    Timed("pages of 500, JSON", kListers, [](int64_t) { return ReadRequest("?limit=500", kJsonType); });
    Timed("pages of 500, protobuf", kListers, [](int64_t) { return ReadRequest("?limit=500", kProtobufType); });
    Timed("lists of 1% by label", kListers, [](int64_t n) {
      return ReadRequest("?labelSelector=shard%3Ds" + std::to_string(n % kShards), kProtobufType);
    });
    Timed("lists of all, protobuf", 2, [](int64_t) { return ReadRequest("", kProtobufType); });
    // These enlarge more pods on a faster server, so they must follow the lists.
    Timed("strategic merge patches", kWriters, [this](int64_t n) { return Patch(n, "patched"); });
    Timed("server-side applies", kWriters, [this](int64_t n) { return Apply(n); });
    // The output has them after the creations and gets.
    for (Measures* rows : {&rates_, &costs_}) {
      if (status_.ok()) std::rotate(rows->begin() + 2, rows->end() - 2, rows->end());
    }
    Watches();
    const double megabytes =
        fixtures::ProportionalSetSize(plane_.server_pid()) + fixtures::ProportionalSetSize(plane_.store_pid());
    rates_.push_back({"memory with " + std::to_string(pods_) + " pods", "MB", {megabytes}});
    rates_.insert(rates_.end(), costs_.begin(), costs_.end());
    return status_.ok() ? Result<Measures>(rates_) : status_;
  }

 private:
  // Requests or events that can be under way at once.
  struct InFlight {
    int count = 0;
    bool writes = false;
  };

  static HttpClientRequest Creation(int64_t number) {
    return {"POST", kPodsPath, {{"content-type", kJsonType}}, BenchPod(number)};
  }
  std::string NameOf(int64_t number) const { return "pod-" + std::to_string(number % pods_); }

  HttpClientRequest Patch(int64_t number, const std::string& key) const {
    return {"PATCH",
            std::string(kPodsPath) + "/" + NameOf(number),
            {{"content-type", "application/strategic-merge-patch+json"}},
            R"({"metadata":{"annotations":{")" + key + R"(":")" + std::to_string(number) + R"("}}})"};
  }

  HttpClientRequest Apply(int64_t number) const {
    const std::string name = NameOf(number);
    return {"PATCH",
            std::string(kPodsPath) + "/" + name + "?fieldManager=bench",
            {{"content-type", "application/apply-patch+yaml"}},
            R"({"apiVersion":"v1","kind":"Pod","metadata":{"name":")" + name + R"(","annotations":{"applied":")" +
                std::to_string(number) + R"("}}})"};
  }

  // Returns the list's resource version. A fast wrong answer must not count.
  std::string Check(const std::string& query, int64_t expected) {
    if (!status_.ok()) return "";
    const Result<std::string> text = load_.Get(kPodsPath + query);
    const Result<api::Value> list = text.ok() ? api::ParseJson(*text) : text.status();
    status_ = list.status();
    if (list.ok() && static_cast<int64_t>((*list)["items"].size()) != expected) {
      status_ = {Code::kUnknown, "the list " + query + " does not have " + std::to_string(expected) + " pods"};
    }
    return list.ok() ? (*list)["metadata"]["resourceVersion"].str() : "";
  }

  void Watches() {
    const std::string version = Check("?limit=1", 1);
    if (status_.ok())
      status_ = load_.OpenWatches(std::string(kPodsPath) + "?watch=1&resourceVersion=" + version, kWatchers);
    Row("events to 500 watchers", {.count = 4 * kWatchers, .writes = true}, [this]() -> Result<int64_t> {
      const Result<int64_t> changes =
          load_.Run({[this](int64_t n) { return Patch(n, "watched"); }, 4, watched_changes_});
      const Status status = changes.ok() ? load_.AwaitEvents(*changes * kWatchers) : changes.status();
      return status.ok() ? Result<int64_t>(*changes * kWatchers) : status;
    });
  }

  void Timed(const std::string& what, int clients, const std::function<HttpClientRequest(int64_t)>& request) {
    Row(what, {.count = clients, .writes = request(0).method != "GET"}, [&] {
      return load_.Run({request, clients, 0, duration_});
    });
  }

  void Row(const std::string& what, InFlight in_flight, const std::function<Result<int64_t>()>& work) {
    if (!status_.ok()) return;
    const auto cpu = [this] { return CpuSecondsOf(plane_.server_pid()) + CpuSecondsOf(plane_.store_pid()); };
    const size_t bytes_before = load_.received_bytes();
    const double cpu_before = cpu();
    const Time begin = plane_.env().Now();
    const Result<int64_t> done = work();
    if (!done.ok()) {
      status_ = {done.status().code(), what + ": " + done.status().message()};
      return;
    }
    const auto count = static_cast<double>(*done);
    rates_.push_back({what, "/s", {count / Seconds(plane_.env().Now() - begin)}});
    const double bytes = static_cast<double>(load_.received_bytes() - bytes_before) / count;
    const double plain =
        in_flight.writes ? limits_.OfWrites(in_flight.count, bytes) : limits_.OfReads(in_flight.count, bytes);
    rates_.back().limit = std::min(plain, limits_.OfTls(fixtures::Cores(), bytes));
    costs_.push_back({"CPU time: " + what, "us", {1e6 * (cpu() - cpu_before) / count}});
  }

  const int64_t pods_;
  const Duration duration_;
  const int64_t watched_changes_;
  const MachineLimits limits_;
  ControlPlane& plane_;
  ApiLoad& load_;
  Measures rates_, costs_;
  Status status_;
};

Result<Measures> MeasureApi(const BenchOptions& options, const ControlPlane::Programs& programs) {
  auto plane = ControlPlane::Make(true, programs);
  if (!plane.ok()) return plane.status();
  if (Status started = (*plane)->Start(); !started.ok()) return started;
  const client::KubeClientOptions admin = (*plane)->ForAdmin();
  // A server that is busy with a list of all pods may answer pings late.
  const auto load =
      ApiLoad::Create((*plane)->env(), {.endpoints = admin.servers, .tls = admin.tls, .keepalive_timeout = 5min});
  return load.ok() ? ApiRound(options, **plane, **load).Run() : load.status();
}

}  // namespace

Result<Measures> BenchApi(const BenchOptions& options) {
  Measures all;
  for (int round = 0; round < options.rounds; ++round) {
    const Result<Measures> ours = MeasureApi(options, {});
    if (!ours.ok()) return ours.status();
    if (round == 0) all = *ours;
    for (size_t row = 0; row < all.size() && round > 0; ++row) all[row].rounds.push_back((*ours)[row].rounds[0]);
    if (!options.stock.any()) continue;
    const std::string apiserver = options.stock.release.PathOf(fixtures::StockComponent::kApiserver);
    const Result<Measures> peer = MeasureApi(options, {.etcd = options.etcd, .apiserver = apiserver});
    if (!peer.ok()) return Status(peer.status().code(), "kube-apiserver: " + peer.status().message());
    for (size_t row = 0; row < all.size(); ++row) all[row].peer.push_back((*peer)[row].rounds[0]);
  }
  return all;
}

}  // namespace kp::cli
