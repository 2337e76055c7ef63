// The rules of a node for many Services: as long as it takes from the API to the kernel.
#include <algorithm>
#include <set>

#include "bindings/tools/bench/bench.h"
#include "bindings/tools/bench/create_all.h"
#include "fixtures/backends/processes/process_cluster.h"
#include "reference/client/resources.h"
#include "reference/containers/network/network_visit.h"
#include "reference/proxy/kernel/modes.h"
#include "reference/proxy/proxy.h"

namespace kp::cli {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

constexpr Duration kPatience = 60s;
constexpr uint32_t kPodAddress = 10U << 24 | 244U << 16 | 9U << 8 | 9U;

// Tells what the kernel has of it once it has it.
class WatchedBackend : public proxy::Backend {
 public:
  explicit WatchedBackend(std::unique_ptr<proxy::Backend> backend) : backend_(std::move(backend)) {}

  void Replace(const proxy::Rules& rules, Completion<Status> done) override {
    backend_->Replace(rules, Then(std::move(done), [this, size = rules.targets.size()] { size_ = size; }));
  }
  void Change(const proxy::RuleBook& book, const proxy::Difference& difference, Completion<Status> done) override {
    std::vector<api::Ip> added;
    std::vector<api::Ip> gone;
    for (const auto& [frontend, entry] : difference.targets) {
      for (const auto& [side, list] : {std::pair(&entry.before, &gone), {&entry.after, &added}}) {
        if (!*side) continue;
        for (const proxy::Endpoint& endpoint : (*side)->endpoints) list->push_back(endpoint.address);
      }
    }
    backend_->Change(book, difference, Then(std::move(done), [this, added, gone] {
                       for (const api::Ip& address : gone) endpoints_.erase(address);
                       endpoints_.insert(added.begin(), added.end());
                     }));
  }

  size_t size() const { return size_; }  // of the first rules
  // Whether a change has brought the endpoint, and none has taken it away.
  bool Has(uint32_t endpoint) const { return endpoints_.contains(endpoint); }

 private:
  static Completion<Status> Then(Completion<Status> done, std::function<void()> note) {
    return [done = std::move(done), note = std::move(note)](const Status& status) {
      if (status.ok()) note();
      done(status);
    };
  }

  std::unique_ptr<proxy::Backend> backend_;
  size_t size_ = 0;
  std::set<api::Ip> endpoints_;
};

Value ServiceOf(const std::string& name, const Value& selector = Value()) {
  Value spec = Obj({{"ports", Arr({Obj({{"port", 80}, {"targetPort", 8080}})})}});
  if (!selector.is_null()) spec = spec.With("selector", selector);
  return Obj({{"metadata", Obj({{"name", name}})}, {"spec", spec}});
}

// Of somebody else than the controller, which leaves it alone. Its endpoints are `first` and the next address.
Value SliceOf(const std::string& service, uint32_t first) {
  std::vector<Value> endpoints;
  for (uint32_t address : {first, first + 1}) {
    endpoints.push_back(Obj({{"addresses", Arr({FormatIpv4(address)})}, {"conditions", Obj({{"ready", true}})}}));
  }
  return Obj({{"metadata", Obj({{"name", service}, {"labels", Obj({{"kubernetes.io/service-name", service}})}})},
              {"addressType", "IPv4"},
              {"ports", Arr({Obj({{"name", ""}, {"port", 8080}})})},
              {"endpoints", Value::Array(std::move(endpoints))}});
}

class ProxyBench {
 public:
  explicit ProxyBench(fixtures::ProcessCluster& cluster) : cluster_(cluster) {}

  // Each Service with its slice.
  Status MakeServices(int count) {
    constexpr uint32_t kFirst = 10U << 24 | 128U << 16;
    return CreateAll(cluster_, 2 * count, [](int i) {
      const std::string name = "s" + std::to_string(i / 2);
      if (i % 2 == 0) return NewObject{client::kServices, ServiceOf(name)};
      return NewObject{client::kEndpointSlices, SliceOf(name, kFirst + static_cast<uint32_t>(i))};
    });
  }

  // Milliseconds from `act` until the kernel is as `followed` wants it.
  Result<double> Clocked(const std::function<Status()>& act, const std::function<bool()>& followed) {
    const Time begin = cluster_.env().Now();
    if (Status status = act(); !status.ok()) return status;
    if (!cluster_.Pump(followed, kPatience)) return Status(Code::kDeadlineExceeded, "the rules do not follow");
    return 1000 * Seconds(cluster_.env().Now() - begin);
  }

  Result<double> FirstSync(int services) {
    auto network = containers::MakeNetwork();
    if (!network.ok()) return network.status();
    network_ = std::move(*network);
    auto backend = proxy::MakeBackend(cluster_.env(), "nftables", "/proc/self/fd/" + std::to_string(network_.get()));
    if (!backend.ok()) return Status(Code::kNotFound, "needs nftables: " + backend.status().message());
    auto watched = std::make_unique<WatchedBackend>(std::move(*backend));
    backend_ = watched.get();
    const fixtures::RemoteClusterOptions connection = cluster_.ForWorkers();
    const auto create = [&] {
      auto made = proxy::Proxy::Create(cluster_.env(), connection.client, {.name = "bench"}, std::move(watched));
      if (!made.ok()) return made.status();
      proxy_ = std::move(*made);
      return Status::Ok();
    };
    return Clocked(create, [&] { return backend_->size() >= static_cast<size_t>(services); });
  }

  Result<double> OneChange(int round) {
    const uint32_t first = 11U << 24 | static_cast<uint32_t>(round);
    const Value slice = SliceOf("s0", first);
    const auto patch = [&] {
      cluster_.client().Patch({client::kEndpointSlices, "default", "s0", ""}, client::PatchType::kMerge,
                              Obj({{"endpoints", slice["endpoints"]}}), {}, [](const api::ApiResult<Value>&) {});
      return Status::Ok();
    };
    return Clocked(patch, [&] { return backend_->Has(first); });
  }

  // A Service with one pod, on a Node without a kubelet, so that only the benchmark writes the pod's status. A pod
  // whose Node does not exist gets no endpoint. Each round needs a new Node, because a silent one is soon considered
  // lost.
  Status MakePod(int round) {
    name_ = "ready-" + std::to_string(round);
    const Value labels = Obj({{"app", name_}});
    const Value container = Obj({{"name", "main"}, {"image", "kubeproof/testpod"}});
    const Value node = Obj({{"metadata", Obj({{"name", name_}})}});
    const Value pod = Obj({{"metadata", Obj({{"name", name_}, {"labels", labels}})},
                           {"spec", Obj({{"nodeName", name_}, {"containers", Arr({container})}})}});
    for (const NewObject& object :
         {NewObject{client::kNodes, node}, NewObject{client::kServices, ServiceOf(name_, labels)},
          NewObject{client::kPods, pod}}) {
      if (Status made = CreateAll(cluster_, 1, [&](int) { return object; }); !made.ok()) return made;
    }
    return {};
  }

  Result<double> Readiness(bool ready) {
    const std::string address = FormatIpv4(kPodAddress);
    const Value condition = Obj({{"type", "Ready"}, {"status", ready ? "True" : "False"}});
    const Value status = Obj({{"phase", "Running"},
                              {"podIP", address},
                              {"podIPs", Arr({Obj({{"ip", address}})})},
                              {"conditions", Arr({condition})}});
    const auto patch = [&] {
      cluster_.client().Patch({client::kPods, "default", name_, "status"}, client::PatchType::kMerge,
                              Obj({{"status", status}}), {}, [](const api::ApiResult<Value>&) {});
      return Status::Ok();
    };
    return Clocked(patch, [&] { return backend_->Has(kPodAddress) == ready; });
  }

 private:
  fixtures::ProcessCluster& cluster_;
  std::string name_;  // of the pod, its Service and its Node
  containers::Fd network_;
  std::unique_ptr<proxy::Proxy> proxy_;
  WatchedBackend* backend_ = nullptr;  // the proxy's
};

// Of so many changes, each as long as `measure` says. `part` 0.5 gives the median.
Result<double> Percentile(int times, const std::function<Result<double>(int)>& measure, double part) {
  std::vector<double> found;
  for (int i = 0; i < times; ++i) {
    const Result<double> time = measure(i);
    if (!time.ok()) return time;
    found.push_back(*time);
  }
  std::ranges::sort(found);
  return found[static_cast<size_t>(part * static_cast<double>(found.size() - 1) + 0.5)];
}

}  // namespace

Result<Measures> BenchProxy(const BenchOptions& options) {
  if (const auto network = containers::MakeNetwork(); !network.ok()) {
    return Status(Code::kNotFound, "needs a network namespace of its own: " + network.status().message());
  }
  auto cluster = fixtures::ProcessCluster::Start({.program = "/proc/self/exe", .nodes = 0});
  if (!cluster.ok()) return cluster.status();
  if (Status ready = (*cluster)->AwaitReady(kPatience); !ready.ok()) return ready;
  const int services = options.quick ? 100 : 10'000;
  const int changes = options.quick ? 4 : 100;
  const std::string many = std::to_string(services) + " services";
  Measure first{"first rules of " + many, "ms"};
  Measure change{"one change, write to rule, p50", "ms"};
  Measure readiness{"readiness, write to rule, p99", "ms"};
  ProxyBench setup(**cluster);
  if (Status made = setup.MakeServices(services); !made.ok()) return made;
  for (int round = 0; round < options.rounds; ++round) {
    ProxyBench bench(**cluster);
    const auto synced = bench.FirstSync(services);
    if (!synced.ok()) return synced.status();
    const auto change_one = [&](int i) { return bench.OneChange(2 * (changes * round + i)); };
    const auto changed = Percentile(changes, change_one, 0.5);
    if (!changed.ok()) return changed.status();
    if (Status made = bench.MakePod(round); !made.ok()) return made;
    const auto followed = Percentile(
        changes, [&](int i) { return bench.Readiness(i % 2 == 0); }, 0.99);
    if (!followed.ok()) return followed.status();
    first.rounds.push_back(*synced);
    change.rounds.push_back(*changed);
    readiness.rounds.push_back(*followed);
  }
  return Measures{first, change, readiness};
}

}  // namespace kp::cli
