#include "bindings/tools/bench/workloads.h"

#include "reference/api/views/workload.h"

namespace kp::cli {

using api::Arr;
using api::Obj;
using api::Value;

Value TemplateOf(const std::string& app, const std::vector<std::string>& arguments) {
  Value container = Obj({{"name", "main"}, {"image", "kubeproof/testpod"}});
  if (!arguments.empty()) {
    container = container.With("args", Value::Array(std::vector<Value>(arguments.begin(), arguments.end())));
  }
  return Obj({{"metadata", Obj({{"labels", Obj({{"app", app}})}})},
              {"spec", Obj({{"containers", Arr({container})}, {"terminationGracePeriodSeconds", 1}})}});
}

Value ReplicatedWorkload(const std::string& kind, const std::string& name, int replicas) {
  return Obj({{"apiVersion", "apps/v1"},
              {"kind", kind},
              {"metadata", Obj({{"name", name}})},
              {"spec", Obj({{"replicas", replicas},
                            {"selector", Obj({{"matchLabels", Obj({{"app", name}})}})},
                            {"template", TemplateOf(name)}})}});
}

Value WithoutPull(const Value& workload) {
  const Value& containers = workload.At({"spec", "template", "spec", "containers"});
  const Value container = containers[0].With("imagePullPolicy", "IfNotPresent");
  return workload.With({"spec", "template", "spec", "containers"}, Arr({container}));
}

int64_t ReadyReplicasOf(const Value& workload) { return api::WorkloadView(workload).ReadyReplicas(); }

WorkloadWatch::WorkloadWatch(fixtures::ProcessCluster& cluster, const client::Resource& resource, Count count)
    : cluster_(cluster),
      resource_(resource.plural),
      count_(count),
      watch_(cluster.client().Watch({resource, "default", "", ""}, {.send_initial_events = true}, this)) {}

Status WorkloadWatch::Await(int64_t wanted, Duration budget) {
  const bool reached = cluster_.Pump([&] { return sum_ >= wanted || ended_; }, budget);
  if (reached && !ended_) return Status::Ok();
  return {Code::kDeadlineExceeded, resource_ + ": " + std::to_string(sum_) + " of " + std::to_string(wanted) +
                                       " are there; see " + cluster_.folder()};
}

void WorkloadWatch::OnEvent(client::EventType type, Value object) {
  if (type == client::EventType::kBookmark || type == client::EventType::kError) return;
  int64_t& known = counts_[std::string(api::MetadataView(object).Name())];
  const int64_t now = type == client::EventType::kDeleted ? 0 : count_(object);
  sum_ += now - known;
  known = now;
}

}  // namespace kp::cli
