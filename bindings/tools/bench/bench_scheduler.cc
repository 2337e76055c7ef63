// The scheduler's core by upstream's scheduler_perf templates SchedulingBasic, SchedulingPodAntiAffinity,
// SchedulingPodAffinity and PreemptionBasic: pods read, queued, decided on and assumed; the API is left out.
//
// Source: https://github.com/kubernetes/kubernetes/tree/v1.37.0/test/integration/scheduler_perf
#include <functional>

#include "bindings/tools/bench/bench.h"
#include "reference/api/value.h"
#include "reference/base/check.h"
#include "reference/runtime/posix/posix_env.h"
#include "reference/scheduler/preemption.h"
#include "reference/scheduler/queue.h"

namespace kp::cli {
namespace {

using api::Arr;
using api::Obj;
using api::Value;

struct Size {
  int nodes;
  int init_pods;
  int pods;
};

Value Node(int i) {
  const std::string name = "scheduler-perf-" + std::to_string(i);
  const Value labels =
      Obj({{"kubernetes.io/hostname", name}, {"topology.kubernetes.io/zone", "zone-" + std::to_string(i % 3)}});
  const Value capacity = Obj({{"pods", "110"}, {"cpu", "4"}, {"memory", "32Gi"}});
  const Value condition = Obj({{"type", "Ready"}, {"status", "True"}});
  return Obj({{"apiVersion", "v1"},
              {"kind", "Node"},
              {"metadata", Obj({{"name", name}, {"labels", labels}})},
              {"status", Obj({{"capacity", capacity},
                              {"allocatable", capacity},
                              {"phase", "Running"},
                              {"conditions", Arr({condition})}})}});
}

const Value& Labels() {
  static const auto* labels = new Value(Obj({{"app", "web"}}));
  return *labels;
}

// One of a ReplicaSet, whose pods are spread over nodes and three zones.
Value Owned(const Value& pod) {
  const Value owner = Obj({{"apiVersion", "apps/v1"}, {"kind", "ReplicaSet"}, {"name", "web"}, {"controller", true}});
  return pod.With({"metadata", "labels"}, Labels()).With({"metadata", "ownerReferences"}, Arr({owner}));
}

Value Pod(int i) {
  const Value amounts = Obj({{"cpu", "100m"}, {"memory", "500Mi"}});
  const Value container = Obj({{"name", "pause"},
                               {"image", "registry.k8s.io/pause:3.10"},
                               {"ports", Arr({Obj({{"containerPort", 80}, {"protocol", "TCP"}})})},
                               {"resources", Obj({{"limits", amounts}, {"requests", amounts}})}});
  const std::string name = "pod-" + std::to_string(i);
  return Obj({{"apiVersion", "v1"},
              {"kind", "Pod"},
              {"metadata", Obj({{"name", name}, {"namespace", "default"}, {"uid", "uid-" + name}})},
              {"spec", Obj({{"containers", Arr({container})},
                            {"priority", 0},
                            {"restartPolicy", "Always"},
                            {"schedulerName", "default-scheduler"}})},
              {"status", Obj({{"phase", "Pending"}})}});
}

Value Asking(const Value& pod, std::string_view cpu) {
  const Value amounts = Obj({{"cpu", cpu}, {"memory", "500Mi"}});
  const Value container = pod["spec"]["containers"][0].With("resources", Obj({{"requests", amounts}}));
  return pod.With({"spec", "containers"}, Arr({container}));
}

// pod-with-pod-affinity.yaml and pod-with-pod-anti-affinity.yaml: `side` is podAffinity or podAntiAffinity.
Value Neighbourly(const Value& pod, std::string_view side, std::string_view topology_key) {
  const Value labels = Obj({{"color", side}});
  const Value term = Obj({{"labelSelector", Obj({{"matchLabels", labels}})}, {"topologyKey", topology_key}});
  return pod.With({"metadata", "labels"}, labels)
      .With({"spec", "affinity", side, "requiredDuringSchedulingIgnoredDuringExecution"}, Arr({term}));
}

// A scheduler without an API: what it decides happens at once.
class Desk {
 public:
  explicit Desk(const Size& size) : env_({.name = "bench", .seed = 1}), cycle_(env_.random().Fork("bench/ties")) {
    for (int i = 0; i < size.nodes; ++i) cluster_.SetNode(Node(i));
  }

  scheduler::Profile& profile() { return profile_; }
  scheduler::ClusterState& cluster() { return cluster_; }

  // Places the pods; how many in a second of processor time, which others on the machine do not change.
  double Place(const std::vector<Value>& pods) {
    const double begin = CpuSeconds();
    for (const Value& pod : pods) queue_.Add(std::make_shared<const scheduler::PodInfo>(pod), env_.Now());
    while (std::shared_ptr<const scheduler::PodInfo> pod = queue_.Pop(env_.Now())) {
      const scheduler::Decision decision = cycle_.Decide(*pod, cluster_, profile_);
      if (decision.node.empty()) {
        MakeRoom(pod, decision);
      } else {
        cluster_.Nominate(pod, "");
        cluster_.AddPod(std::move(pod), decision.node);
      }
    }
    return static_cast<double>(pods.size()) / (CpuSeconds() - begin);
  }

 private:
  void MakeRoom(const std::shared_ptr<const scheduler::PodInfo>& pod, const scheduler::Decision& decision) {
    const scheduler::Candidates found = scheduler::FindRooms(*pod, cluster_, profile_, decision, offset_++);
    CHECK(!found.rooms.empty()) << decision.message << " " << found.message;
    const scheduler::Room& room = scheduler::CheapestOf(found.rooms);
    cluster_.Nominate(pod, room.node);
    for (const auto& victim : room.victims) cluster_.RemovePod(victim->key);
    queue_.Add(pod, env_.Now());
  }

  runtime::posix::PosixEnv env_;
  scheduler::Profile profile_ = scheduler::DefaultProfile();
  scheduler::ClusterState cluster_;
  scheduler::Queue queue_;
  scheduler::Cycle cycle_;
  size_t offset_ = 0;
};

std::vector<Value> PodsFrom(int first, int count, const std::function<Value(int)>& make) {
  std::vector<Value> pods;
  for (int i = first; i < first + count; ++i) pods.push_back(make(i));
  return pods;
}

double PodsPerSecond(const Size& size, const std::function<Value(int)>& make, bool sample = true) {
  Desk desk(size);
  if (!sample) desk.profile().percentage_of_nodes = 100;
  const Value selector = Obj({{"matchLabels", Labels()}});
  desk.cluster().workloads().Set("ReplicaSet", Obj({{"metadata", Obj({{"name", "web"}, {"namespace", "default"}})},
                                                    {"spec", Obj({{"selector", selector}})}}));
  desk.Place(PodsFrom(0, size.init_pods, make));
  return desk.Place(PodsFrom(size.init_pods, size.pods, make));
}

// Each node is full of four unimportant pods, three of which leave for one that matters (PreemptionBasic).
double PreemptionsPerSecond(const Size& size) {
  Desk desk(size);
  desk.Place(PodsFrom(0, size.nodes * 4, [](int i) { return Asking(Pod(i), "900m"); }));
  return desk.Place(PodsFrom(size.nodes * 4, size.nodes, [](int i) {
    return Asking(Pod(i), "3").With({"spec", "priority"}, 10);
  }));
}

Value Avoiding(int i) { return Neighbourly(Pod(i), "podAntiAffinity", "kubernetes.io/hostname"); }
Value Joining(int i) { return Neighbourly(Pod(i), "podAffinity", "topology.kubernetes.io/zone"); }
Value OfReplicaSet(int i) { return Owned(Pod(i)); }

struct Row {
  std::string_view part;
  Measure measure;
  std::function<double()> pods_per_second;
};

std::vector<Row> Rows(bool quick) {
  const Size size = quick ? Size{200, 20, 200} : Size{5000, 1000, 50000};
  // No node takes two of those that avoid each other.
  const Size apart = quick ? Size{200, 20, 100} : Size{5000, 1000, 3000};
  const Size near = quick ? Size{200, 20, 200} : Size{5000, 5000, 5000};
  const std::string nodes = std::to_string(size.nodes) + " nodes, ";
  const std::string name = nodes + std::to_string(size.pods) + " pods";
  const auto row = [&](std::string_view part, const std::string& what, std::function<double()> run) {
    return Row{part, {what, "pods/s"}, std::move(run)};
  };
  return {
      row("basic", name + ", sampling nodes", [=] { return PodsPerSecond(size, Pod); }),
      row("basic", name + ", all nodes", [=] { return PodsPerSecond(size, Pod, false); }),
      row("basic", name + ", of a ReplicaSet", [=] { return PodsPerSecond(size, OfReplicaSet); }),
      row("affinity", nodes + "required anti-affinity by node", [=] { return PodsPerSecond(apart, Avoiding); }),
      row("affinity", nodes + "required affinity by zone", [=] { return PodsPerSecond(near, Joining); }),
      row("preemption", nodes + "each pod preempts others", [=] { return PreemptionsPerSecond(size); }),
  };
}

}  // namespace

Result<Measures> BenchScheduler(const BenchOptions& options) {
  std::vector<Row> rows = Rows(options.quick);
  std::erase_if(rows, [&](const Row& row) { return !options.part.empty() && row.part != options.part; });
  for (int i = 0; i < options.rounds; ++i) {
    for (Row& row : rows) row.measure.rounds.push_back(row.pods_per_second());
  }
  Measures measures;
  for (Row& row : rows) measures.push_back(std::move(row.measure));
  return measures;
}

}  // namespace kp::cli
