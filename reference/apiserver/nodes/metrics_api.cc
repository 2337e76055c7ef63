#include "reference/apiserver/nodes/metrics_api.h"

#include <optional>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/apiserver/rest/selection.h"
#include "reference/base/strings.h"

namespace kp::apiserver {

using api::ApiResult;
using api::ApiStatus;
using api::Obj;
using api::Value;

namespace {

constexpr Duration kPatience = 5s;

// As metrics-server writes them: billionths of a processor, KiB.
Value UsageOf(const Value& stats) {
  const int64_t memory = stats["memory"]["workingSetBytes"].AsInt();
  return Obj({{"cpu", std::to_string(stats["cpu"]["usageNanoCores"].AsInt()) + "n"},
              {"memory", std::to_string(memory / 1024) + "Ki"}});
}

std::string NodeOf(const Value& object) {
  return (object["kind"].AsString() == "Pod" ? object["spec"]["nodeName"] : object["metadata"]["name"]).str();
}

// In metrics-server's words: podmetrics.metrics.k8s.io "default/web" not found
ApiStatus NoMetrics(const Call& call) {
  const std::string name = call.info.ns.empty() ? call.info.name : call.info.ns + "/" + call.info.name;
  return ApiStatus::NotFound(call.info.group, call.kind->singular, name);
}

Value StatsOfPod(const Value& summary, const Value& uid) {
  for (const Value& pod : summary["pods"].items()) {
    if (pod["podRef"]["uid"] == uid) return pod;
  }
  return {};
}

// A list of points in time, of which there is one. Nothing where the kubelet does not know the pod.
std::optional<Value> ModelOf(const Value& stats, std::string_view metric) {
  constexpr int64_t kNanosOfMilli = 1'000'000;
  if (stats.is_null()) return std::nullopt;
  const bool cpu = metric == "cpu-usage";
  const int64_t value =
      cpu ? stats["cpu"]["usageNanoCores"].AsInt() / kNanosOfMilli : stats["memory"]["workingSetBytes"].AsInt();
  const Value& time = stats[cpu ? "cpu" : "memory"]["time"];
  return Obj({{"metrics", api::Arr({Obj({{"timestamp", time}, {"value", value}})})}, {"latestTimestamp", time}});
}

}  // namespace

Value MetricsOf(const Value& object, const Value& summary) {
  const Value& metadata = object["metadata"];
  const bool is_pod = object["kind"].AsString() == "Pod";
  const Value stats = is_pod ? StatsOfPod(summary, metadata["uid"]) : summary["node"];
  const Value& time = stats["cpu"]["time"];
  if (time.is_null()) return {};
  Value own = Obj({{"name", metadata["name"]}, {"creationTimestamp", time}});
  if (!metadata["labels"].is_null()) own = own.With("labels", metadata["labels"]);
  if (is_pod) own = own.With("namespace", metadata["namespace"]);
  const Value metrics = Obj({{"apiVersion", "metrics.k8s.io/v1beta1"},
                             {"kind", is_pod ? "PodMetrics" : "NodeMetrics"},
                             {"metadata", own},
                             {"timestamp", time},
                             {"window", "1s"}});
  if (!is_pod) return metrics.With("usage", UsageOf(stats));
  std::vector<Value> containers;
  for (const Value& container : stats["containers"].items()) {
    containers.push_back(Obj({{"name", container["name"]}, {"usage", UsageOf(container)}}));
  }
  return metrics.With("containers", Value::Array(std::move(containers)));
}

// A call with the kubelets that are asked for it.
struct MetricsApi::Question {
  SharedCall call;
  std::vector<Value> objects;
  std::string model;
  std::map<std::string, std::unique_ptr<transport::HttpClient>> kubelets;  // by node
  std::map<std::string, Value> summaries;
  size_t missing = 0;
};

MetricsApi::MetricsApi(runtime::Env& env, Storage& storage, const api::Registry& registry, const Kubelets& kubelets)
    : env_(env), storage_(storage), registry_(registry), kubelets_(kubelets) {}

MetricsApi::~MetricsApi() = default;

ApiResult<std::vector<Value>> MetricsApi::Wanted(const Call& call) const {
  const api::Kind& kind = *registry_.FindResource({"", "v1"}, call.info.resource);
  const WatchCache& cache = storage_.Cache(kind);
  const std::string prefix = call.info.ns.empty() ? "" : call.info.ns + "/";
  if (call.info.verb == "get") {
    if (const WatchCache::Entry* entry = cache.Find(prefix + call.info.name)) return std::vector<Value>{entry->object};
    return NoMetrics(call);
  }
  const ApiResult<Selection> selection = Selection::Parse(kind, call.info.ns, call.request);
  if (!selection.ok()) return selection.error();
  std::vector<Value> objects;
  for (const auto& [key, entry] : cache.objects()) {
    if (key.starts_with(prefix) && selection->Matches(entry.object)) objects.push_back(entry.object);
  }
  return objects;
}

void MetricsApi::Serve(const SharedCall& call) {
  if (!call->kind->HasVerb(call->info.verb) || !call->info.subresource.empty()) {
    return call->Answer(ApiStatus::MethodNotAllowed(call->info.group, call->info.resource, call->info.verb));
  }
  ApiResult<std::vector<Value>> objects = Wanted(*call);
  objects.ok() ? Ask(call, std::move(*objects), "") : call->Answer(objects.error());
}

void MetricsApi::ServeModel(const SharedCall& call) {
  // "", "api", "v1", "model", "namespaces", NS, "pod-list", PODS, "metrics", NAME
  const std::vector<std::string_view> parts = Split(call->info.path, '/');
  const bool fits = parts.size() == 10 && parts[4] == "namespaces" && parts[6] == "pod-list" && parts[8] == "metrics" &&
                    (parts[9] == "cpu-usage" || parts[9] == "memory-usage");
  if (!fits) return call->Answer(ApiStatus::PathNotFound());
  const WatchCache& pods = storage_.Cache(api::BuiltinKind("", "v1", "Pod"));
  std::vector<Value> objects;
  for (std::string_view name : Split(parts[7], ',')) {
    const WatchCache::Entry* entry = pods.Find(std::string(parts[5]) + "/" + std::string(name));
    if (entry != nullptr) objects.push_back(entry->object);
  }
  Ask(call, std::move(objects), std::string(parts[9]));
}

void MetricsApi::Ask(const SharedCall& call, std::vector<Value> objects, const std::string& model) {
  const uint64_t id = ++last_question_;
  Question& question = *(questions_[id] = std::make_unique<Question>());
  question.call = call;
  question.objects = std::move(objects);
  question.model = model;
  question.missing = 1;
  auto answered = alive_.Wrap([this, id] {
    const auto at = questions_.find(id);
    if (--at->second->missing > 0) return;
    Answer(*at->second);
    // A kubelet's client may be on the call stack.
    env_.Post(alive_.Wrap([this, id] { questions_.erase(id); }));
  });
  for (const Value& object : question.objects) {
    const std::string node = NodeOf(object);
    const ApiResult<std::string> address = kubelets_.AddressOf(node);
    if (!address.ok() || question.kubelets.contains(node)) continue;
    auto kubelet = transport::HttpClient::Create(
        env_, {.endpoints = {*address}, .tls = kubelets_.tls(), .http2 = false, .dial_timeout = kPatience});
    if (!kubelet.ok()) continue;
    ++question.missing;
    question.kubelets[node] = std::move(*kubelet);
    kubelets_.Reach(*address, [&] {
      question.kubelets[node]->Send(
          {.target = "/stats/summary?only_cpu_and_memory=true", .headers = {}, .body = "", .timeout = kPatience},
          [&question, node, answered](const Result<transport::HttpResponse>& response) mutable {
            const Result<Value> summary = api::ParseJson(response.ok() ? response->body : "");
            if (response.ok() && response->status == 200 && summary.ok()) question.summaries[node] = *summary;
            answered();
          });
    });
  }
  env_.Post(answered);
}

void MetricsApi::Answer(const Question& question) const {
  std::vector<Value> items;
  for (const Value& object : question.objects) {
    const auto summary = question.summaries.find(NodeOf(object));
    if (!question.model.empty()) {
      const Value& all = summary == question.summaries.end() ? Value() : summary->second;
      const auto points = ModelOf(StatsOfPod(all, object["metadata"]["uid"]), question.model);
      if (points) items.push_back(*points);
      continue;
    }
    Value metrics = summary == question.summaries.end() ? Value() : MetricsOf(object, summary->second);
    if (!metrics.is_null()) items.push_back(std::move(metrics));
  }
  Call& call = *question.call;
  if (!question.model.empty()) return call.AnswerValue(200, Obj({{"items", Value::Array(std::move(items))}}));
  if (call.info.verb == "list") return call.AnswerList({.items = std::move(items)}, env_.Wall());
  if (items.empty()) return call.Answer(NoMetrics(call));
  call.AnswerObject(200, *call.kind, items[0], env_.Wall());
}

}  // namespace kp::apiserver
