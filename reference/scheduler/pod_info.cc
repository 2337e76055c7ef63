#include "reference/scheduler/pod_info.h"

#include <algorithm>

#include "reference/api/codecs/json.h"
#include "reference/api/policy/quota_use.h"
#include "reference/api/policy/volume_claim.h"
#include "reference/api/recent_results.h"
#include "reference/api/views/pod.h"
#include "reference/client/object_key.h"

namespace kp::scheduler {
namespace {

using api::Value;

constexpr int64_t kDefaultMilliCpu = 100;
constexpr int64_t kDefaultMemory = 200 * 1024 * 1024;

struct Requests {
  Resources asked;
  Resources scored;  // with defaults for what it does not ask for
};

// Of a container; a limit without a request is the request.
Requests RequestsOf(const api::ContainerView& container) {
  Value list = container.Requests();
  if (list.is_null()) list = Value::EmptyObject();
  for (const api::Member& limit : container.Limits().members()) {
    if (!list.Has(limit.key.text())) list = list.With(limit.key.text(), limit.value);
  }
  Requests requests{ResourcesOf(list), {}};
  requests.scored = requests.asked;
  if (!list.Has("cpu")) requests.scored.milli_cpu = kDefaultMilliCpu;
  if (!list.Has("memory")) requests.scored.memory = kDefaultMemory;
  return requests;
}

// The larger of what the containers need together and what any init container needs with the sidecars started before it
// (core/v1 PodSpec.initContainers).
class PodSum {
 public:
  void Add(const Resources& container) { together_.Add(container); }
  void AddInit(const Resources& container, bool sidecar) {
    Resources with = container;
    with.Add(sidecars_);
    most_.Max(with);
    if (!sidecar) return;
    together_.Add(container);
    sidecars_ = std::move(with);
  }
  // `own` has the requests of the pod as a whole, which count in place of what its containers ask for (core/v1
  // PodSpec.resources).
  Resources Total(const Value& own, const Resources& overhead) const {
    Resources total = together_;
    total.Max(most_);
    const Resources whole = ResourcesOf(own);
    if (own.Has("cpu")) total.milli_cpu = whole.milli_cpu;
    if (own.Has("memory")) total.memory = whole.memory;
    total.Max({.scalars = whole.scalars});  // never less than those of the containers
    total.Add(overhead);
    return total;
  }

 private:
  Resources together_;
  Resources sidecars_;
  Resources most_;
};

// Replicas share their labels, and so the text.
Value TextOf(const Value& labels) {
  static auto& recent = *new api::RecentResults<6>();
  if (const Value* known = recent.Find(&recent, labels)) return *known;
  const Value text = api::ToJson(labels);
  recent.Keep(&recent, labels, text);
  return text;
}

}  // namespace

PodInfo::PodInfo(Value object) : pod(std::move(object)) {
  const api::PodView view(pod);
  key = client::KeyOf(pod);
  ns = view.Namespace();
  labels = view.Labels();
  if (!labels.empty()) labels_text = TextOf(labels);
  uid = view.Uid();
  node = view.NodeName();
  priority = static_cast<int32_t>(view.Priority());
  if (const auto start = ParseRfc3339(view.PodStatus()["startTime"].AsString()); start.ok()) {
    started_s = start->time_since_epoch() / 1s;
  }
  is_mirror = view.Annotations().Has("kubernetes.io/config.mirror");
  neighbours = NeighboursOf(pod);
  for (const Value& volume : view.Volumes()) {
    if (std::string claim = api::ClaimOf(pod, volume); !claim.empty()) claims.push_back(std::move(claim));
  }
  PodSum asked;
  PodSum scored;
  host_ports = api::HostPortsOf(pod);
  const api::PodView held(api::WithHeldResources(pod));
  for (const api::ContainerView container : held.Containers()) {
    const Requests own = RequestsOf(container);
    asked.Add(own.asked);
    scored.Add(own.scored);
  }
  for (const api::ContainerView container : held.InitContainers()) {
    const Requests own = RequestsOf(container);
    asked.AddInit(own.asked, container.IsSidecar());
    scored.AddInit(own.scored, container.IsSidecar());
  }
  const Resources overhead = ResourcesOf(view.Overhead());
  const Value pod_level = api::HeldPodLevelRequests(pod);
  requests = asked.Total(pod_level, overhead);
  const Resources score = scored.Total(pod_level, overhead);
  scored_milli_cpu = score.milli_cpu;
  scored_memory = score.memory;
  milli_cpu = requests.milli_cpu;
  memory = requests.memory;
  has_more = requests.ephemeral != 0 || !requests.scalars.empty() || !host_ports.empty();
}

bool OccupiesNode(const Value& object) {
  const api::PodView pod(object);
  return !pod.NodeName().empty() && !pod.HasEnded();
}

}  // namespace kp::scheduler
