#include "chaos/experiments/interop/litmus.h"

#include <algorithm>

#include "chaos/experiments/interop/litmus_faults.h"
#include "reference/api/codecs/json.h"
#include "reference/base/strings.h"

namespace kp::chaos::interop {

using api::Obj;
using api::Value;

namespace {

constexpr char kNoRunner[] = "there are no runner pods";
constexpr char kAnyOwner[] = "pods are selected by their labels, whatever owns them";

// Litmus splits the text at commas, and takes the pods that match any part. A text without "=" has names of workloads.
// Source: GetTargets in pkg/types/types.go of litmus-go.
std::string LitmusSelector(const Field& field) {
  std::string text = field.Text();
  if (field.given() && text.find('=') == std::string::npos) {
    field.Differs("it is read as a label selector, and not as names of workloads");
    return text;
  }
  const std::vector<std::string> labels = Listed(text);
  if (labels.size() < 2) return text;
  const std::string key = labels.front().substr(0, labels.front().find_first_of("!="));
  std::vector<std::string> values;
  for (std::string_view label : labels) {
    if (ConsumePrefix(label, key + "==") || ConsumePrefix(label, key + "=")) values.emplace_back(label);
  }
  if (values.size() == labels.size()) return key + " in (" + Join(values, ",") + ")";
  field.Differs("pods must have all of these labels, while Litmus takes those with any of them");
  return text;
}

std::optional<Targets> SelectedBy(const Field& selectors) {
  const std::vector<Field> workloads = selectors["workloads"].Items();
  const std::vector<Field> pods = selectors["pods"].Items();
  if (workloads.size() + pods.size() != 1) {
    selectors.Refuse("expected one workload, or pods of one namespace");
    return Targets();
  }
  if (!pods.empty()) {
    const Targets named{.ns = pods[0]["namespace"].Required(), .names = Listed(pods[0]["names"].Required())};
    if (named.names.empty()) pods[0]["names"].RefuseIfGiven("names no pod");
    return named;
  }
  workloads[0]["names"].RefuseIfGiven("give the labels of the pods");
  workloads[0].WithoutEffect({"kind"}, kAnyOwner);
  workloads[0]["labels"].Required();
  return Targets{.ns = workloads[0]["namespace"].Required(), .selector = LitmusSelector(workloads[0]["labels"])};
}

std::optional<Targets> ApplicationOf(const Field& spec, const std::string& ns) {
  if (spec["selectors"].given()) {
    spec.WithoutEffect({"appinfo"}, "there are selectors");
    return SelectedBy(spec["selectors"]);
  }
  const Field info = spec["appinfo"];
  if (!info["appns"].given() && !info["applabel"].given() && !info["appkind"].given()) return std::nullopt;
  if (info["appkind"].given()) info["applabel"].Required();
  info.WithoutEffect({"appkind"}, kAnyOwner);
  return Targets{.ns = info["appns"].Text(ns), .selector = LitmusSelector(info["applabel"])};
}

// In the form that Litmus has for other applications: NAMESPACE:LABELS.
Targets GivenPods(const std::string& text, const std::string& ns) {
  const size_t colon = text.find(':');
  if (colon == std::string::npos) return {.ns = ns, .selector = text};
  return {.ns = text.substr(0, colon), .selector = text.substr(colon + 1)};
}

// A Service is reached through the API server, because the probe does not run in a pod.
// "/api/v1/namespaces/shop/services/web:80/proxy/health" of "http://web.shop.svc.cluster.local/health"; else "".
std::string ProxyPathOf(std::string_view url) {
  if (!ConsumePrefix(url, "http://")) return "";
  const std::string_view authority = url.substr(0, url.find('/'));
  const std::vector<std::string_view> address = Split(authority, ':');
  const std::vector<std::string_view> labels = Split(address[0], '.');
  if (labels.size() < 3 || labels[2] != "svc") return "";
  return "/api/v1/namespaces/" + std::string(labels[1]) + "/services/" + std::string(labels[0]) + ":" +
         std::string(address.size() > 1 ? address[1] : "80") + "/proxy" +
         (url == authority ? "/" : std::string(url.substr(authority.size())));
}

std::string ReachedUrl(const Field& field) {
  const std::string url = field.Required();
  const std::string path = ProxyPathOf(url);
  if (field.given() && !url.starts_with("http://") && !url.starts_with("https://")) field.Refuse("expected a URL");
  field.Differs(path.empty() ? "the request is sent from where kubeproof runs"
                             : "the request is sent through the API server");
  return path.empty() ? url : path;
}

Value HttpProbe(const Field& inputs) {
  inputs["insecureSkipVerify"].RefuseUnless("false", "certificates are always verified");
  inputs.WithoutEffect({"responseTimeout"}, "the timeout is 3s");
  if (inputs["method"]["post"].given()) {
    inputs.Skip();
    inputs["method"]["post"].Refuse("probes send only GET requests");
    return {};
  }
  const Field get = inputs["method"]["get"];
  get["criteria"].RefuseUnless("==", "expected ==");
  get["responseCode"].Required();
  const int64_t status = get["responseCode"].Integer(200, 100, 599);
  const std::string url = ReachedUrl(inputs["url"]);
  if (!url.starts_with('/')) return Obj({{"http", Obj({{"url", url}, {"status", status}})}});
  if (status != 200) get["responseCode"].Refuse("a Service must answer with 200");
  return Obj({{"path", url}});
}

Value PromProbe(const Field& inputs) {
  inputs["queryPath"].RefuseIfGiven("give the query itself");
  const Field comparator = inputs["comparator"];
  comparator["type"].RefuseUnless("float", "expected float");
  const std::string relation = comparator["criteria"].Required();
  const std::set<std::string> relations = {"==", "!=", "<", "<=", ">", ">="};
  if (!relations.contains(relation)) comparator["criteria"].Refuse("expected ==, !=, <, <=, > or >=");
  const std::string limit = comparator["value"].Required();
  if (const auto number = api::ParseJson(limit); !number.ok() || !number->is_number()) {
    comparator["value"].Refuse("expected a number");
  }
  return Obj({{"prometheus", Obj({{"url", ReachedUrl(inputs["endpoint"])}, {"query", inputs["query"].Required()}})},
              {"expect", "self.size() == 1 && self[0].value " + relation + " double('" + limit + "')"}});
}

Value K8sProbe(const Field& inputs) {
  const std::string operation = Lower(inputs["operation"].Required());
  if (operation != "present" && operation != "absent") inputs["operation"].Refuse("probes are read-only");
  inputs["resourceNames"].RefuseIfGiven("use fieldSelector: metadata.name=NAME");
  const std::string group = inputs["group"].Text();
  const std::string ns = inputs["namespace"].Text();
  const std::string path = (group.empty() ? "/api/" : "/apis/" + group + "/") + inputs["version"].Required() +
                           (ns.empty() ? "" : "/namespaces/" + ns) + "/" + inputs["resource"].Required() +
                           "?fieldSelector=" + PercentEncode(inputs["fieldSelector"].Text()) +
                           "&labelSelector=" + PercentEncode(inputs["labelSelector"].Text());
  return Obj({{"path", path}, {"expect", operation == "absent" ? "self.items.size() == 0" : "self.items.size() > 0"}});
}

// How long a probe fails until all its attempts have. Older releases have seconds without a unit.
Duration PatienceOf(const Field& properties) {
  const int64_t attempts = properties["attempt"].Integer(0, 0, 1000);
  const int64_t retries = properties["retry"].Integer(0, 0, 1000);
  const std::optional<int64_t> seconds = ParseInt(properties["interval"].Text("0"));
  const Duration interval = seconds ? std::chrono::seconds(properties["interval"].Integer(0, 0, 86'400))
                                    : properties["interval"].Time().value_or(1s);
  return interval * std::max<int64_t>((attempts > 0 ? attempts : retries) - 1, 0);
}

void ReadProbe(const Field& text, Draft& draft) {
  const std::string type = text["type"].Required();
  const Field inputs = text[type + "/inputs"];
  if (type != "httpProbe" && type != "promProbe" && type != "k8sProbe") {
    text.Skip();
    return text["type"].Refuse(type == "cmdProbe" ? "the command would run on this machine, and not in a pod: an "
                                                    "Experiment in the same file can have it as a probe"
                                                  : "expected httpProbe, promProbe or k8sProbe");
  }
  Value probe = type == "httpProbe" ? HttpProbe(inputs) : type == "promProbe" ? PromProbe(inputs) : K8sProbe(inputs);
  text["data"].RefuseIfGiven("probes are read-only");
  const Field properties = text["runProperties"];
  properties.WithoutEffect({"probeTimeout", "probePollingInterval", "initialDelay", "initialDelaySeconds", "verbosity"},
                           "probes are polled from the start, every 50ms, and the timeout is 3s");
  properties.WithoutEffect({"stopOnFailure"}, "a probe that fails always ends the faults");
  const Duration patience = PatienceOf(properties);
  const std::string mode = Lower(text["mode"].Required());
  if (mode == "continuous" || mode == "onchaos") probe = probe.With("mayFailFor", FormatDuration(patience));
  if (mode == "sot" || mode == "eot" || mode == "onchaos") {
    text["mode"].Differs("the probe must hold both before and after the faults");
  } else if (mode != "continuous" && mode != "edge") {
    text["mode"].Refuse("expected SOT, EOT, Edge, Continuous or OnChaos");
  }
  draft.AddProbe(probe.With("name", text["name"].Required()));
}

void ReadOtherApplications(const Field& field, Draft& draft) {
  for (const std::string& each : Listed(field.Text())) {
    const size_t colon = each.find(':');
    if (colon == std::string::npos) return field.Refuse("expected NAMESPACE:LABEL, got " + Quote(each));
    draft.ExpectReady({.ns = each.substr(0, colon), .selector = each.substr(colon + 1)});
  }
}

}  // namespace

void ReadLitmus(const Field& object, const std::string& ns, Draft& draft) {
  const Field spec = object["spec"];
  if (object["kind"].Text() != "ChaosEngine") {
    spec.Skip();
    object["description"].Skip();
    return object["kind"].Refuse("ChaosEngine is the only supported Litmus kind");
  }
  spec["engineState"].RefuseUnless("active", "the engine is not active");
  spec["annotationCheck"].RefuseUnless("false", "pods are selected by namespace, labels and names only");
  spec.WithoutEffect({"chaosServiceAccount"}, "faults are injected with the permissions of the kubeconfig");
  spec.WithoutEffect({"components", "jobCleanUpPolicy", "terminationGracePeriodSeconds", "monitoring"}, kNoRunner);
  spec.WithoutEffect({"defaultHealthCheck"}, "the steady state is always checked");
  LitmusPlace place{ns, ApplicationOf(spec, ns)};
  if (!draft.given.pods.empty()) {
    if (place.application) spec["appinfo"].Refuse("the engine names its own pods: leave --pods out");
    place.application = GivenPods(draft.given.pods, ns);
    if (draft.given.pods.starts_with(':') || Trim(place.application->selector).empty()) {
      spec["appinfo"].Refuse("--pods: expected labels like app=web, or shop:app=web");
    }
  }
  if (place.application) draft.ExpectReady(*place.application);
  ReadOtherApplications(spec["auxiliaryAppInfo"], draft);
  const std::vector<Field> experiments = spec["experiments"].Items();
  if (experiments.empty()) spec["experiments"].Refuse("is required");
  for (const Field& experiment : experiments) {
    const Field components = experiment["spec"]["components"];
    components.WithoutEffect({"configMaps", "secrets", "experimentAnnotations", "experimentImage",
                              "experimentImagePullSecrets", "nodeSelector", "resources", "tolerations"},
                             kNoRunner);
    const Field checks = components["statusCheckTimeouts"];
    checks.WithoutEffect({"delay"}, "probes are polled every 50ms");
    if (checks["timeout"].given()) draft.recover_within = std::chrono::seconds(checks["timeout"].Integer(1, 1, 86'400));
    place.at += ReadLitmusFault(experiment["name"], components["env"].Variables(), place, draft);
    const Field probes = experiment["spec"]["probe"];
    for (const Field& probe : probes.Items()) ReadProbe(probe, draft);
    if (probes.given() && experiments.size() > 1)
      probes.Refuse("would apply to all experiments: put each in its own file");
  }
}

}  // namespace kp::chaos::interop
