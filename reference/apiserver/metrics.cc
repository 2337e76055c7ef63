#include "reference/apiserver/metrics.h"

#include "reference/base/strings.h"

namespace kp::apiserver {
namespace {

std::string_view ScopeOf(const RequestInfo& info) {
  if (!info.name.empty() || info.verb == "create") return "resource";
  if (!info.ns.empty()) return "namespace";
  return info.is_resource ? "cluster" : "";
}

std::string_view VerbOf(const Call& call) {
  const RequestInfo& info = call.info;
  if (info.verb == "watch") return "WATCH";
  for (const std::string_view stream : {"log", "exec", "portforward", "attach", "proxy"}) {
    if (info.subresource == stream) return "CONNECT";
  }
  if (info.verb == "list") return "LIST";
  const std::string& method = call.request.method;
  if (method == "PATCH" && call.request.headers.Get("content-type").starts_with("application/apply-patch+")) {
    return "APPLY";
  }
  for (const std::string_view known : {"GET", "POST", "PUT", "PATCH", "DELETE"}) {
    if (method == known) return known;
  }
  return method == "HEAD" ? "GET" : "other";
}

std::string LabelsOfRequests(const std::string& key) {
  const std::vector<std::string_view> values = Split(key, '\n');
  return metrics::Labels({{"component", "apiserver"},
                          {"dry_run", values[0]},
                          {"group", values[1]},
                          {"resource", values[2]},
                          {"scope", values[3]},
                          {"subresource", values[4]},
                          {"verb", values[5]},
                          {"version", values[6]}});
}

void AddCaches(metrics::Page& page, const Storage& storage) {
  const auto add = [&](const auto& value_of) {
    for (const auto& [name, cache] : storage.caches())
      page.Add(value_of(*cache), metrics::Labels({{"resource", name}}));
  };
  page.Gauge("apiserver_registered_watchers", "Open watches by resource.");
  add([](const auto& cache) { return cache.watchers(); });
  page.Gauge("apiserver_store_watches", "Watches on the store by resource.");
  add([](const auto& cache) { return cache.watching(); });
  page.Gauge("apiserver_storage_objects", "Objects by resource. Its successor is apiserver_resource_objects.");
  add([](const auto& cache) { return cache.objects().size(); });
  page.Gauge("apiserver_resource_objects", "Objects by group and resource.");
  for (const auto& [name, cache] : storage.caches()) {
    const size_t dot = name.find('.');
    const std::string group = dot == std::string::npos ? "" : name.substr(dot + 1);
    page.Add(cache->objects().size(), metrics::Labels({{"group", group}, {"resource", name.substr(0, dot)}}));
  }
}

}  // namespace

void Metrics::OnAnswered(const Call& call, int code, Duration took) {
  // Clients can name anything. Only what is served gets series of its own.
  static const RequestInfo kUnknown;
  const bool is_served = call.kind != nullptr && (call.info.subresource.empty() ||
                                                  call.kind->FindSubresource(call.info.subresource) != nullptr);
  const RequestInfo& info = is_served ? call.info : kUnknown;
  const std::string_view dry_run = call.request.HasQuery("dryRun") ? "All" : "";
  key_.clear();
  for (const std::string_view value : std::initializer_list<std::string_view>{
           dry_run, info.group, info.resource, ScopeOf(info), info.subresource, VerbOf(call), info.version}) {
    key_.append(value).push_back('\n');
  }
  Requests*& found = found_[key_];
  if (found == nullptr) found = &requests_[key_];
  Requests& requests = *found;
  ++requests.by_code[code];
  requests.times.Observe(took);
}

void Metrics::Write(metrics::Page& page, const Storage& storage) const {
  page.Counter("apiserver_request_total", "Requests by what they asked for and how they were answered.");
  for (const auto& [key, requests] : requests_) {
    const std::string labels = "," + LabelsOfRequests(key);
    for (const auto& [code, count] : requests.by_code) {
      page.Add(count, metrics::Labels({{"code", std::to_string(code)}}) + labels);
    }
  }
  page.Times("apiserver_request_duration_seconds", "Time to answer requests other than watches.");
  for (const auto& [key, requests] : requests_) {
    if (key.find("\nWATCH\n") == std::string::npos) page.Add(requests.times, LabelsOfRequests(key));
  }
  AddCaches(page, storage);
}

}  // namespace kp::apiserver
