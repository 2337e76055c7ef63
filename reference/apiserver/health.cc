// Source of the texts: k8s.io/apiserver/pkg/server/healthz.
#include "reference/apiserver/health.h"

#include <set>

#include "reference/base/strings.h"
#include "reference/metrics/page.h"

namespace kp::apiserver {

namespace {

constexpr std::string_view kText = "text/plain; charset=utf-8";

// What the query asks to leave out and is no check.
std::string WarningOf(const std::set<std::string>& unknown) {
  std::string names;
  for (const std::string& name : unknown) names += (names.empty() ? "" : ",") + Quote(name);
  return names.empty() ? "" : "warn: some health checks cannot be excluded: no matches for " + names + "\n";
}

}  // namespace

struct Health::Run {
  SharedCall call;
  std::string endpoint;  // "readyz"
  std::string warning;
  std::vector<std::string> lines;  // one for each check, in order
  bool well = true;
  size_t left = 1;

  void Finish() {
    if (--left > 0) return;
    const std::string report = Join(lines, "") + warning + endpoint;
    if (!well) return call->AnswerText(500, kText, report + " check failed\n");
    call->AnswerText(200, kText, call->request.HasQuery("verbose") ? report + " check passed\n" : "ok");
  }
};

void Health::Add(std::string name, Check check, bool ready_only) {
  checks_.push_back({std::move(name), std::move(check), ready_only});
}

// Source: https://kubernetes.io/docs/reference/instrumentation/slis/
std::string Health::Indicators() const {
  metrics::Page page;
  page.Gauge("kubernetes_healthcheck", "Whether each health check passed when it last ran.");
  for (const Named& named : checks_) {
    for (const auto& [endpoint, results] : named.by_endpoint) {
      page.Add(results.is_healthy, metrics::Labels({{"name", named.name}, {"type", endpoint}}));
    }
  }
  page.Counter("kubernetes_healthchecks_total", "The runs of each health check by result.");
  for (const Named& named : checks_) {
    for (const auto& [endpoint, results] : named.by_endpoint) {
      for (const auto& [status, count] : results.by_status) {
        page.Add(count, metrics::Labels({{"name", named.name}, {"status", status}, {"type", endpoint}}));
      }
    }
  }
  page.Gauge("process_start_time_seconds", "The Unix time at which these counts began.")
      .Add(std::chrono::duration<double>(started_.time_since_epoch()).count());
  return page.Take();
}

bool Health::Serve(const SharedCall& call) {
  if (call->info.path == "/metrics/slis") {
    call->AnswerText(200, metrics::kContentType, Indicators());
    return true;
  }
  std::string_view path = std::string_view(call->info.path).substr(1);
  const std::string endpoint(path.substr(0, path.find('/')));
  if (endpoint != "healthz" && endpoint != "livez" && endpoint != "readyz") return false;
  path.remove_prefix(endpoint.size());
  if (ConsumePrefix(path, "/")) return ServeOne(call, endpoint, path);
  std::set<std::string> excluded;
  for (const auto& [key, value] : call->request.query) {
    if (key == "exclude") excluded.insert(value);
  }
  auto run = std::make_shared<Run>();
  run->call = call;
  run->endpoint = endpoint;
  for (Named& named : checks_) {
    if (named.ready_only && endpoint != "readyz") continue;
    const size_t at = run->lines.size();
    run->lines.push_back("[+]" + named.name + " excluded: ok\n");
    if (excluded.erase(named.name) > 0) continue;
    ++run->left;
    named.check([run, at, &named](const std::string& failure) {
      const std::string& name = named.name;
      Results& results = named.by_endpoint[run->endpoint];
      results.is_healthy = failure.empty();
      ++results.by_status[failure.empty() ? "success" : "error"];
      run->well = run->well && failure.empty();
      run->lines[at] = failure.empty() ? "[+]" + name + " ok\n" : "[-]" + name + " failed: reason withheld\n";
      run->Finish();
    });
  }
  run->warning = WarningOf(excluded);
  run->Finish();
  return true;
}

bool Health::ServeOne(const SharedCall& call, std::string_view endpoint, std::string_view name) {
  for (const Named& named : checks_) {
    if (named.name != name || (named.ready_only && endpoint != "readyz")) continue;
    named.check([call](const std::string& failure) {
      if (failure.empty()) return call->AnswerText(200, kText, "ok");
      call->AnswerText(500, kText, "internal server error: " + failure + "\n");
    });
    return true;
  }
  return false;
}

}  // namespace kp::apiserver
