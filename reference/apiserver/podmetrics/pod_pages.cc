#include "reference/apiserver/podmetrics/pod_pages.h"

#include <algorithm>
#include <utility>

#include "reference/api/codecs/json.h"
#include "reference/api/views/node.h"
#include "reference/api/views/pod.h"
#include "reference/apiserver/nodes/http_proxy.h"

namespace kp::apiserver {

using api::ApiResult;
using api::PodView;
using api::Value;

namespace {

// As for the resource metrics.
constexpr Duration kPageTimeout = 5s;
// Several metrics are mostly asked for together; and a shorter time says nothing about how fast a counter grows.
constexpr Duration kShortestAge = 1s;
constexpr size_t kMaxPage = 16 << 20;

constexpr std::string_view kAnnotation = "prometheus.io/";

std::string_view Setting(const PodView& pod, std::string_view name) {
  return pod.Annotation(std::string(kAnnotation) + std::string(name));
}

// "10.244.1.7:8080"
ApiResult<std::string> AddressOfPage(const PodView& pod) {
  const ProxyName wanted{.tls = Setting(pod, "scheme") == "https",
                         .name = std::string(pod.Name()),
                         .port = std::string(Setting(pod, "port"))};
  return ProxyAddress(wanted, pod.object());
}

// What a container of a simulated node would serve. The names have labels as in a page.
std::string PageOf(const Value& container) {
  std::string page;
  for (const Value& metric : container["userDefinedMetrics"].items()) {
    page += metric["name"].str() + " " + api::ToJson(metric["value"]) + "\n";
  }
  return page;
}

// A path goes into the request as it is.
bool IsPath(std::string_view text) {
  return text.starts_with('/') && std::ranges::all_of(text, [](char c) { return c > ' ' && c < 0x7f; });
}

}  // namespace

void PodPages::Add(PodPage page) {
  if (page.at - last.at < kShortestAge) return;
  before = std::exchange(last, std::move(page));
  has_before = true;
}

bool ServesMetrics(const Value& object) {
  const PodView pod(object);
  return Setting(pod, "scrape") == "true" && pod.Phase() == "Running" && !pod.PodIp().empty();
}

// One call of Read.
struct PodMetricsReader::Round {
  uint64_t id = 0;
  runtime::Task done;
  size_t missing = 0;
  std::vector<std::unique_ptr<transport::HttpClient>> clients;
  std::vector<std::unique_ptr<Page>> pages;
};

// The page of one pod as it arrives.
class PodMetricsReader::Page : public transport::HttpStreamHandler {
 public:
  Page(PodMetricsReader& reader, uint64_t round, Value pod)
      : reader_(reader), round_(round), pod_(std::move(pod)), timer_(reader.env_) {}

  void Start(transport::HttpClient& client, std::string path) {
    // The timeout of a stream ends with its headers.
    timer_.Start(kPageTimeout, [this] { End(false); });
    call_ = client.Stream(
        {.target = std::move(path), .headers = {{"accept", "text/plain"}}, .body = "", .timeout = kPageTimeout}, this);
  }

 private:
  void OnHeaders(int status, const transport::Headers&) override { status_ = status; }
  void OnData(std::string_view bytes) override {
    if (text_.size() + bytes.size() <= kMaxPage)
      text_ += bytes;
    else
      is_too_long_ = true;
  }
  void OnEnd(const Status& status) override { End(status.ok() && status_ == 200 && !is_too_long_); }
  void End(bool is_whole) {
    if (std::exchange(has_ended_, true)) return;
    timer_.Stop();
    if (is_whole) reader_.Keep(pod_, ParseExposition(text_));
    // This object goes with the last page of the round.
    reader_.env_.Post(reader_.alive_.Wrap([&reader = reader_, round = round_] { reader.OnRead(round); }));
  }

  PodMetricsReader& reader_;
  const uint64_t round_;
  const Value pod_;
  std::string text_;
  int status_ = 0;
  bool is_too_long_ = false;
  bool has_ended_ = false;
  runtime::Timer timer_;
  std::unique_ptr<transport::HttpCall> call_;
};

PodMetricsReader::PodMetricsReader(runtime::Env& env, Storage& storage, const api::Registry& registry,
                                   const Kubelets& kubelets, std::function<void(const runtime::Task&)> visit)
    : env_(env), storage_(storage), registry_(registry), kubelets_(kubelets), visit_(std::move(visit)) {}

PodMetricsReader::~PodMetricsReader() = default;

bool PodMetricsReader::IsSimulated(const std::string& node) const {
  const WatchCache::Entry* entry = storage_.Cache(*registry_.FindResource({"", "v1"}, "nodes")).Find(node);
  if (entry == nullptr) return false;
  const Value& runtime = entry->object["status"]["nodeInfo"]["containerRuntimeVersion"];
  return runtime.AsString().starts_with("simulated://");
}

void PodMetricsReader::Read(const std::vector<Value>& pods, runtime::Task done) {
  ForgetOthers();
  Round& round = *(rounds_[++last_round_] = std::make_unique<Round>());
  round.id = last_round_;
  round.done = std::move(done);
  round.missing = 1;
  std::map<std::string, std::vector<Value>> simulated;  // by node
  for (const Value& object : pods) {
    const PodPages* known = PagesOf(object);
    if (!ServesMetrics(object) || (known != nullptr && env_.Now() - known->last.at < kShortestAge)) continue;
    const std::string node(PodView(object).NodeName());
    if (IsSimulated(node)) {
      simulated[node].push_back(object);
    } else {
      ReadPage(round, object);
    }
  }
  for (const auto& [node, list] : simulated) ReadKubelet(round, node, list);
  env_.Post(alive_.Wrap([this, id = round.id] { OnRead(id); }));
}

void PodMetricsReader::ReadPage(Round& round, const Value& object) {
  const PodView pod(object);
  const ApiResult<std::string> address = AddressOfPage(pod);
  const std::string path = Setting(pod, "path").empty() ? "/metrics" : std::string(Setting(pod, "path"));
  if (!address.ok() || !IsPath(path)) return;
  transport::HttpClientOptions options{
      .endpoints = {*address}, .tls = {}, .http2 = false, .dial_timeout = kPageTimeout};
  // The certificate of a pod is nobody's whom we know.
  if (Setting(pod, "scheme") == "https") options.tls = {.mode = transport::TlsOptions::Mode::kTls, .insecure = true};
  auto client = transport::HttpClient::Create(env_, options);
  if (!client.ok()) return;
  ++round.missing;
  round.clients.push_back(std::move(*client));
  round.pages.push_back(std::make_unique<Page>(*this, round.id, object));
  visit_([&] { round.pages.back()->Start(*round.clients.back(), path); });
}

void PodMetricsReader::ReadKubelet(Round& round, const std::string& node, const std::vector<Value>& pods) {
  const ApiResult<std::string> address = kubelets_.AddressOf(node);
  if (!address.ok()) return;
  auto client = transport::HttpClient::Create(
      env_, {.endpoints = {*address}, .tls = kubelets_.tls(), .http2 = false, .dial_timeout = kPageTimeout});
  if (!client.ok()) return;
  ++round.missing;
  round.clients.push_back(std::move(*client));
  auto done = alive_.Wrap([this, id = round.id, pods](const Result<transport::HttpResponse>& response) {
    if (response.ok() && response->status == 200) KeepSummary(pods, response->body);
    // The client is on the call stack.
    env_.Post(alive_.Wrap([this, id] { OnRead(id); }));
  });
  kubelets_.Reach(*address, [&] {
    round.clients.back()->Send(
        {.target = "/stats/summary?only_cpu_and_memory=true", .headers = {}, .body = "", .timeout = kPageTimeout},
        std::move(done));
  });
}

void PodMetricsReader::KeepSummary(const std::vector<Value>& pods, std::string_view text) {
  const Result<Value> summary = api::ParseJson(text);
  if (!summary.ok()) return;
  std::map<std::string_view, std::string> pages;  // by uid
  for (const Value& stats : (*summary)["pods"].items()) {
    std::string& page = pages[stats["podRef"]["uid"].AsString()];
    for (const Value& container : stats["containers"].items()) page += PageOf(container);
  }
  for (const Value& pod : pods) {
    const auto page = pages.find(pod["metadata"]["uid"].AsString());
    if (page != pages.end()) Keep(pod, ParseExposition(page->second));
  }
}

void PodMetricsReader::OnRead(uint64_t id) {
  const auto at = rounds_.find(id);
  if (--at->second->missing > 0) return;
  const std::unique_ptr<Round> round = std::move(at->second);
  rounds_.erase(at);
  round->done();
}

void PodMetricsReader::Keep(const Value& pod, std::vector<Sample> samples) {
  PodPage page{env_.Now(), env_.Wall(), std::move(samples)};
  const auto [at, is_new] = pages_.try_emplace(pod["metadata"]["uid"].str());
  if (!is_new) return at->second.Add(std::move(page));
  at->second.last = std::move(page);
}

const PodPages* PodMetricsReader::PagesOf(const Value& pod) const {
  const auto at = pages_.find(pod["metadata"]["uid"].AsString());
  // The page of a pod that no longer answers says nothing about the present.
  const bool is_recent = at != pages_.end() && env_.Now() - at->second.last.at <= 2 * kPageTimeout;
  return is_recent ? &at->second : nullptr;
}

// What nobody has asked for in a while is of no use, and its pod may be gone.
void PodMetricsReader::ForgetOthers() {
  constexpr Duration kLongestAge = 5min;
  std::erase_if(pages_, [&](const auto& entry) { return env_.Now() - entry.second.last.at > kLongestAge; });
}

}  // namespace kp::apiserver
