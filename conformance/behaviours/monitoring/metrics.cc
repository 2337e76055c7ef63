// The metrics of the components, and who may read them. Counters start at zero with their processes, so faults rest
// while a test compares them.
#include <algorithm>
#include <cstdlib>
#include <optional>

#include "conformance/behaviour.h"
#include "conformance/behaviours/auth/grants.h"
#include "conformance/behaviours/exchange.h"
#include "conformance/behaviours/pods/pods.h"
#include "conformance/behaviours/services/resolver.h"
#include "fixtures/backends/cluster/await.h"
#include "fixtures/backends/cluster/metrics_ports.h"
#include "reference/base/strings.h"

namespace kp::conformance {

using client::kPods;
using fixtures::Identity;

namespace {

// The status is 0 where the process does not answer.
transport::HttpResponse Scrape(Context& t, const std::string& process, const Identity& identity = {},
                               const std::string& path = "/metrics") {
  auto* ports = dynamic_cast<fixtures::MetricsPorts*>(&t.cluster());
  if (ports == nullptr) t.NotApplicable("the ports of the components cannot be reached");
  const auto client = ports->ClientOfPort(process, identity);
  if (!client.ok()) t.Fail(client.status().message());
  const auto response = fixtures::AwaitResponse<transport::HttpResponse>(
      t.cluster(), 1min, [&](auto done) { (*client)->Raw("GET", path, "", "*/*", "", done); });
  return response.ok() ? *response : transport::HttpResponse();
}

// The sum of a metric's samples that have these labels, such as code="200".
double SumIn(std::string_view page, std::string_view name, Words labels = {}) {
  double sum = 0;
  for (const std::string_view line : Split(page, '\n')) {
    const auto has = [line](std::string_view label) {
      return line.find("{" + std::string(label)) != line.npos || line.find("," + std::string(label)) != line.npos;
    };
    if (line.substr(0, line.find_first_of("{ ")) != name || !std::ranges::all_of(labels, has)) continue;
    sum += std::strtod(std::string(line.substr(line.rfind(' '))).c_str(), nullptr);
  }
  return sum;
}

void AwaitSum(Context& t, const std::string& process, std::string_view name, Words labels, double expected) {
  const std::string sample = std::string(name) + "{" + Join({labels.begin(), labels.end()}, ",") + "}";
  t.Eventually(sample + " is " + std::to_string(static_cast<int64_t>(expected)),
               [&] { return SumIn(Scrape(t, process).body, name, labels) == expected; });
}

void AwaitStatus(Context& t, const std::string& process, const Identity& identity, int status,
                 const std::string& whom) {
  t.Eventually(process + " answers " + std::to_string(status) + " to " + whom,
               [&] { return Scrape(t, process, identity).status == status; });
}

Identity NewAccount(Context& t) {
  t.MustCreate(client::kServiceAccounts, Named("prometheus"));
  return {.bearer_token = RequestToken(t, "prometheus")["status"]["token"].str()};
}

void GrantAccount(Context& t, const Value& rule) {
  const std::string name = t.UniqueName("metrics");
  t.MustCreate(client::kClusterRoles, Role("ClusterRole", name, Arr({rule})));
  const Value subjects = Arr({AccountSubject(t.ns(), "prometheus")});
  t.MustCreate(client::kClusterRoleBindings, Binding("ClusterRoleBinding", name, "ClusterRole", name, subjects));
}

const Identity kOfMonitoringGroup{.user = "watcher", .groups = {"system:monitoring"}};

}  // namespace

BEHAVIOUR("monitoring/apiserver/counts-requests-by-verb-and-code") {
  t.MustCreate(client::kLimitRanges, Named("a"));
  t.Cite("0f1198c291 5aa9542a6a 7bbad6e4fc fd0ae10945");
  t.Once([&] {
    const std::string before = MustSend(t, "GET", "/metrics", 200, {.accept = "*/*"}).text;
    t.ExpectError(t.Create(client::kLimitRanges, Named("a")), 409, "AlreadyExists");
    t.ExpectError(t.Get(client::kLimitRanges, "b"), 404, "NotFound");
    t.Eventually("both are counted, and their durations", [&] {
      const std::string after = MustSend(t, "GET", "/metrics", 200, {.accept = "*/*"}).text;
      const auto grew = [&](std::string_view name, std::string_view verb, std::string_view other) {
        const Words labels = {R"(resource="limitranges")", R"(scope="resource")", verb, other};
        return SumIn(after, name, labels) > SumIn(before, name, labels);
      };
      return grew("apiserver_request_total", R"(verb="POST")", R"(code="409")") &&
             grew("apiserver_request_total", R"(verb="GET")", R"(code="404")") &&
             grew("apiserver_request_duration_seconds_bucket", R"(verb="POST")", R"(le="+Inf")");
    });
  });
}

BEHAVIOUR("monitoring/scheduler/counts-attempts-and-waiting-pods") {
  t.Cite("7bbad6e4fc 8a213280eb fc6af2b7cf fd0ae10945");
  t.Once([&] {
    AwaitSum(t, "scheduler-0", "leader_election_master_status", {R"(name="kube-scheduler")"}, 1);
    t.MustCreate(kPods, Pod("fits"));
    t.MustCreate(kPods, Pod("too-picky").With({"spec", "nodeSelector"}, Obj({{"disk", "none"}})));
    t.MustCreate(kPods, Pod("gated").With({"spec", "schedulingGates"}, Arr({Obj({{"name", "example.com/wait"}})})));
    const Words scheduled = {R"(result="scheduled")", R"(profile="default-scheduler")"};
    AwaitSum(t, "scheduler-0", "scheduler_schedule_attempts_total", scheduled, 1);
    AwaitSum(t, "scheduler-0", "scheduler_scheduling_attempt_duration_seconds_count", scheduled, 1);
    AwaitSum(t, "scheduler-0", "scheduler_pending_pods", {R"(queue="unschedulable")"}, 1);
    AwaitSum(t, "scheduler-0", "scheduler_pending_pods", {R"(queue="gated")"}, 1);
    const std::string page = Scrape(t, "scheduler-0").body;
    t.Expect(SumIn(page, "scheduler_schedule_attempts_total", {R"(result="unschedulable")"}) >= 1,
             "the attempt that found no node is counted");
    for (const char* name : {"too-picky", "gated"}) t.MustDelete(kPods, name);
    AwaitSum(t, "scheduler-0", "scheduler_pending_pods", {}, 0);
  });
}

BEHAVIOUR("monitoring/controllers/report-their-queues") {
  const std::string manager = "controller-manager-0";
  const Words queue = {R"(name="replicaset")"};
  t.Cite("7634e59d35 7bbad6e4fc fd0ae10945");
  t.Once([&] {
    AwaitSum(t, manager, "leader_election_master_status", {R"(name="kube-controller-manager")"}, 1);
    AwaitSum(t, manager, "workqueue_adds_total", queue, 0);
    t.Step("a ReplicaSet whose pods are refused, for their account is missing");
    const Value set = ReplicaSet("web", 1, Obj({{"app", "web"}}));
    t.MustCreate(client::kReplicaSets, set.With({"spec", "template", "spec", "serviceAccountName"}, "absent"));
    t.Eventually("its queue has counted work and retries", [&] {
      const std::string page = Scrape(t, manager).body;
      const Words counts = {"workqueue_adds_total", "workqueue_retries_total", "workqueue_queue_duration_seconds_count",
                            "workqueue_work_duration_seconds_count"};
      return std::ranges::all_of(counts, [&](std::string_view name) { return SumIn(page, name, queue) >= 2; });
    });
    AwaitSum(t, manager, "workqueue_depth", queue, 0);
  });
}

BEHAVIOUR("monitoring/dns/counts-queries-by-type-and-code") {
  Resolver resolver(t);
  t.Once([&] {
    // A server that has not listed everything yet resolves known names, but answers SERVFAIL for others.
    t.Eventually("the server knows all names",
                 [&] { return resolver.Ask(resolver.NameOf("absent")) == std::vector<std::string>{"NXDOMAIN"}; });
    const std::string before = Scrape(t, "dns-0").body;
    resolver.Ask(resolver.NameOf("absent"), "SRV");
    const auto await_one_more = [&](std::string_view name, Words labels) {
      AwaitSum(t, "dns-0", name, labels, SumIn(before, name, labels) + 1);
    };
    await_one_more("coredns_dns_requests_total", {R"(type="SRV")"});
    await_one_more("coredns_dns_responses_total", {R"(rcode="NXDOMAIN")"});
    await_one_more("coredns_dns_request_duration_seconds_count", {});
  });
}

BEHAVIOUR("monitoring/access/the-api-server-says-who-may-scrape") {
  const Identity account = NewAccount(t);
  const std::vector<std::string> processes = {"scheduler-0", "controller-manager-0"};
  for (const std::string& process : processes) {
    AwaitStatus(t, process, kOfMonitoringGroup, 200, "a certificate of the group system:monitoring");
    AwaitStatus(t, process, {.user = "jane"}, 403, "another certificate");
    AwaitStatus(t, process, {.anonymous = true}, 403, "a request without credentials");
    AwaitStatus(t, process, {.bearer_token = "invented"}, 401, "an unknown token");
    t.Cite("789e1bd4ac");
    AwaitStatus(t, process, account, 403, "an account without permission");
    t.EndCitation();
    t.Eventually("probes need no credentials",
                 [&] { return Scrape(t, process, {.anonymous = true}, "/healthz").status == 200; });
  }
  GrantAccount(t, Obj({{"verbs", Arr({"get"})}, {"nonResourceURLs", Arr({"/metrics"})}}));
  t.Cite("7635fc8902 789e1bd4ac");
  for (const std::string& process : processes) AwaitStatus(t, process, account, 200, "the account with permission");
}

BEHAVIOUR("monitoring/access/kubelets-need-permission-for-their-node") {
  const Identity account = NewAccount(t);
  t.Cite("0d56834056");
  AwaitStatus(t, "kubelet-node-1", kOfMonitoringGroup, 200, "a certificate of the group system:monitoring");
  t.EndCitation();
  AwaitStatus(t, "kubelet-node-1", {.anonymous = true}, 401, "a request without credentials");
  AwaitStatus(t, "kubelet-node-1", account, 403, "an account without permission");
  GrantAccount(t, Rule({"get"}, {""}, {"nodes/metrics"}).With("resourceNames", Arr({"node-1"})));
  AwaitStatus(t, "kubelet-node-1", account, 200, "the account with permission");
  AwaitStatus(t, "kubelet-node-2", account, 403, "the account with permission for another node");
  t.Eventually("that permission is not for its pods", [&] {
    const int status = Scrape(t, "kubelet-node-1", account, "/pods").status;
    return status == 401 || status == 403;
  });
}

BEHAVIOUR("monitoring/access/each-kubelet-path-has-its-subresource") {
  const std::pair<std::string, std::vector<std::string>> grants[] = {{"healthz", {"/healthz"}},
                                                                     {"pods", {"/pods", "/runningpods/"}},
                                                                     {"stats", {"/stats/summary"}},
                                                                     {"metrics", {"/metrics"}},
                                                                     {"configz", {}},
                                                                     {"proxy", {"/healthz", "/pods", "/runningpods/"}}};
  for (const auto& [subresource, allowed] : grants) {
    const std::string name = t.UniqueName(subresource);
    t.MustCreate(client::kServiceAccounts, Named(name));
    t.MustCreate(client::kClusterRoles,
                 Role("ClusterRole", name, Arr({Rule({"get"}, {""}, {"nodes/" + subresource})})));
    const Value subjects = Arr({AccountSubject(t.ns(), name)});
    t.MustCreate(client::kClusterRoleBindings, Binding("ClusterRoleBinding", name, "ClusterRole", name, subjects));
    const Identity account{.bearer_token = RequestToken(t, name)["status"]["token"].str()};
    for (const std::string path : {"/healthz", "/pods", "/runningpods/", "/stats/summary", "/metrics"}) {
      const int status = std::ranges::count(allowed, path) > 0 ? 200 : 403;
      t.Eventually(path + " answers " + std::to_string(status) + " with nodes/" + subresource,
                   [&] { return Scrape(t, "kubelet-node-1", account, path).status == status; });
    }
  }
}

BEHAVIOUR("monitoring/kubelet/counts-terminated-containers") {
  t.Once([&] {
    const Value pod = WithPolicy(PodOf("p", {Container("c", {"exit", "139"})}), "Never");
    t.MustCreate(kPods, pod.With({"spec", "initContainers"}, Arr({Container("first", {"exit", "0"})})));
    const std::string kubelet = "kubelet-" + AwaitPhase(t, "p", "Failed")["spec"]["nodeName"].str();
    constexpr std::string_view kName = "kubelet_terminated_containers_total";
    AwaitSum(t, kubelet, kName, {R"(container_type="container")", R"(exit_code="139")", R"(reason="Error")"}, 1);
    AwaitSum(t, kubelet, kName, {R"(container_type="init_container")", R"(exit_code="0")"}, 1);
  });
}

BEHAVIOUR("monitoring/kubelet/reports-when-its-certificate-expires") {
  const std::string kubelet = "kubelet-node-" + std::to_string(t.cluster().nodes());
  t.Once([&] {
    for (int minutes = 0; minutes <= 30; minutes += 10) {
      t.Eventually("its certificate has some of its 20 minutes left", [&] {
        const double left = SumIn(Scrape(t, kubelet).body, "kubelet_certificate_manager_client_ttl_seconds");
        return left > 0 && left <= 1200;
      });
      if (minutes < 30) t.Sleep(10min);
    }
  });
}

}  // namespace kp::conformance
