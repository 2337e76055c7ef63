#include "conformance/guest/health/extensions.h"

#include <algorithm>

#include "conformance/context.h"
#include "conformance/guest/health/cluster_records.h"
#include "conformance/guest/health/evidence.h"
#include "conformance/guest/health/stored_objects.h"
#include "reference/api/codecs/json.h"
#include "reference/api/selectors/selector.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Obj;
using api::Value;

constexpr char kApiServicesPath[] = "/apis/apiregistration.k8s.io/v1/apiservices";
// A webhook's timeout is at most 30 seconds.
constexpr Duration kDryRunBudget = 35s;
constexpr size_t kMostDryRuns = 3;

// A validating webhook sees only valid objects. Kinds that are not here get an object with nothing but a name.
constexpr std::pair<std::string_view, std::string_view> kSpecs[] = {
    {"Service", R"({"clusterIP": "None"})"},
    {"PersistentVolumeClaim", R"({"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}})"},
    {"Ingress", R"({"rules": [{"host": "kubeproof.invalid"}]})"},
    {"NetworkPolicy", R"({"podSelector": {}})"},
};

Value SampleOf(const TestSettings& settings, const ServedResource& served, const std::string& name) {
  Value object = ObjectNamed(name);
  const std::string& kind = served.kind;
  const Value workload = ProbeWorkload(settings, name, Value::EmptyObject());
  const Value job = workload.Without({"spec", "selector"}).With({"spec", "template", "spec", "restartPolicy"}, "Never");
  if (kind == "Pod") object = UnschedulableProbePod(settings, name);
  if (served.resource.group == "apps" && kind != "ControllerRevision") object = workload;
  if (served.resource.group == "batch") {
    const Value schedule = Obj({{"schedule", "0 0 1 1 *"}, {"jobTemplate", job.Without("metadata")}});
    object = kind == "Job" ? job : object.With("spec", schedule);
  }
  for (const auto& [known, spec] : kSpecs) {
    if (known == kind) object = object.With("spec", *api::ParseJson(spec));
  }
  return object.With("apiVersion", served.resource.GroupVersion()).With("kind", kind);
}

bool Names(const Value& list, const std::string& name) {
  return std::ranges::any_of(list.items(), [&](const Value& each) {
    return each == Value(name) || each == Value("*") || each == Value("*/*");
  });
}

bool Selects(const Value& selector, const Value& labels) {
  const Result<api::Selector> parsed = api::Selector::FromLabelSelector(selector);
  return selector.is_null() || (parsed.ok() && parsed->Matches(labels));
}

bool IsOfATest(const Value& object) { return object["metadata"]["labels"].Has(kRunLabel); }

struct Webhook {
  std::string name;  // with that of its configuration
  Value spec;
  std::vector<DirectRequest> dry_runs = {};
  // Whether its rules and selectors leave no doubt that some requests need it.
  bool is_needed = false;
  std::string error = {};  // of the latest dry run that could not call it
  Backends backends = {};

  bool is_broken() const { return !error.empty() || (backends.is_known && backends.ready.empty()); }
};

// Derives the requests from the webhook's own rules.
void PlanDryRuns(Examination& exam, const std::vector<ServedResource>& served, const std::vector<Value>& namespaces,
                 Webhook& webhook) {
  const auto is_selected = [&](const Value& ns) {
    return !ns["metadata"].Has("deletionTimestamp") &&
           Selects(webhook.spec["namespaceSelector"], ns["metadata"]["labels"]);
  };
  const auto selected = std::ranges::find_if(namespaces, is_selected);
  const Value& objects = webhook.spec["objectSelector"];
  for (const ServedResource& each : served) {
    const client::Resource& resource = each.resource;
    if (selected == namespaces.end() && (resource.namespaced || resource.plural == "namespaces")) continue;
    for (const Value& rule : webhook.spec["rules"].items()) {
      if (!Names(rule["apiGroups"], resource.group) || !Names(rule["apiVersions"], resource.version) ||
          !Names(rule["resources"], resource.plural)) {
        continue;
      }
      if (rule["scope"] == Value(resource.namespaced ? "Cluster" : "Namespaced")) continue;
      const bool is_certain = Selects(objects, Value()) && webhook.spec["matchConditions"].empty();
      webhook.is_needed = webhook.is_needed || is_certain;
      const bool can_create = std::ranges::count(each.verbs.items(), Value("watch")) > 0;
      if (!is_certain || !can_create || !Names(rule["operations"], "CREATE") || exam.site().ns.empty()) continue;
      if (webhook.dry_runs.size() == kMostDryRuns) return;
      const std::string path = client::PathOf({resource, resource.namespaced ? NameOf(*selected) : "", "", ""});
      webhook.dry_runs.push_back(
          {"POST", path + "?dryRun=All", SampleOf(exam.settings(), each, exam.site().mark + "-dry-run")});
      break;
    }
  }
}

// text of: the API server
void TryWebhooks(Examination& exam, std::vector<Webhook>& webhooks) {
  std::vector<DirectRequest> requests;
  for (const Webhook& webhook : webhooks)
    requests.insert(requests.end(), webhook.dry_runs.begin(), webhook.dry_runs.end());
  const std::vector<Response> responses = exam.CallAll(requests, 6, kDryRunBudget);
  for (Webhook& webhook : webhooks) {
    const std::string words = "failed calling webhook " + Quote(webhook.spec["name"].AsString()) + ": ";
    webhook.error.clear();
    for (const Response& response : responses) {
      const size_t at = response.ok() ? std::string::npos : response.error().message().find(words);
      if (at != std::string::npos) webhook.error = response.error().message().substr(at + words.size());
    }
    const Value& service = webhook.spec["clientConfig"]["service"];
    if (!service.is_null()) webhook.backends = BackendsOf(exam, service["namespace"].str(), service["name"].str());
  }
}

bool FailsRequests(const Webhook& webhook) {
  return !webhook.error.empty() || (webhook.is_needed && webhook.spec["failurePolicy"] != Value("Ignore"));
}

void ReportWebhook(Examination& exam, const Webhook& webhook) {
  const Evidence& evidence = webhook.backends.evidence;
  const std::string cause = evidence.cause.empty() ? RootCause(webhook.error) : evidence.cause;
  std::vector<std::string> details = evidence.lines;
  if (!webhook.error.empty()) details.insert(details.begin(), "a dry run failed: " + Condense(webhook.error));
  if (FailsRequests(webhook)) {
    return exam.Fail({"webhooks", "requests fail at the admission webhook", webhook.name, cause, details});
  }
  const bool is_skipped = webhook.spec["failurePolicy"] == Value("Ignore");
  exam.Warn({"webhooks",
             "the admission webhook " + webhook.name + " is down, " +
                 (is_skipped ? "so requests skip it: " : "but may match no request: ") + cause,
             details});
}

std::vector<Webhook> ListWebhooks(Examination& exam) {
  std::vector<Webhook> webhooks;
  for (const std::string kind : {"mutating", "validating"}) {
    const std::string path = "/apis/admissionregistration.k8s.io/v1/" + kind + "webhookconfigurations";
    for (const Value& configuration : exam.List("the admission webhooks", path)) {
      if (IsOfATest(configuration)) continue;
      for (const Value& spec : configuration["webhooks"].items()) {
        webhooks.push_back({spec["name"].str() + " of " + NameOf(configuration), spec});
        WarnOfBundle(exam, "the caBundle of the webhook " + webhooks.back().name,
                     Base64Decode(spec["clientConfig"]["caBundle"].AsString()).value_or(""));
      }
    }
  }
  return webhooks;
}

}  // namespace

void CheckWebhooks(Examination& exam) {
  std::vector<Webhook> webhooks = ListWebhooks(exam);
  exam.report().coverage["webhooks"] = CountOf(std::ssize(webhooks), "admission webhook");
  if (webhooks.empty()) return;
  std::vector<Value> namespaces = exam.List("the namespaces of webhooks", "/api/v1/namespaces");
  std::stable_partition(namespaces.begin(), namespaces.end(),
                        [&](const Value& ns) { return NameOf(ns) == exam.site().ns; });
  const std::vector<ServedResource> served = DiscoverResources(exam);
  for (Webhook& webhook : webhooks) PlanDryRuns(exam, served, namespaces, webhook);
  const auto called = std::ranges::count_if(webhooks, [](const Webhook& each) { return !each.dry_runs.empty(); });
  exam.report().coverage["webhooks"] += ", " + std::to_string(called) + " of them with a dry run";
  exam.AwaitFor(
      [&] {
        TryWebhooks(exam, webhooks);
        std::erase_if(webhooks, [](const Webhook& webhook) { return !webhook.is_broken(); });
        return std::ranges::none_of(webhooks, FailsRequests);
      },
      exam.patience() / 2);
  for (const Webhook& webhook : webhooks) ReportWebhook(exam, webhook);
}

void CheckApiServices(Examination& exam) {
  std::vector<Value> down;
  const auto are_available = [&] {
    down = exam.List("the APIServices", kApiServicesPath);
    exam.report().coverage["apiservices"] = std::to_string(down.size()) + " APIServices";
    std::erase_if(down, [&](const Value& each) {
      const std::string& mark = exam.site().mark;
      const bool is_own = !mark.empty() && (NameOf(each).find(mark) != std::string::npos ||
                                            each["spec"]["service"]["namespace"].AsString().starts_with(mark));
      return is_own || !api::HasCondition(each, "Available", "False");
    });
    return down.empty();
  };
  exam.AwaitFor(are_available, exam.patience());
  const bool is_known = std::ranges::count(exam.troubles(), "aggregated-api", &Trouble::component) > 0;
  for (const Value& each : down) {
    const Value& service = each["spec"]["service"];
    Evidence evidence;
    if (exam.options().is_thorough)
      evidence = BackendsOf(exam, service["namespace"].str(), service["name"].str()).evidence;
    if (is_known) {
      Trouble& known = *std::ranges::find(exam.troubles(), "aggregated-api", &Trouble::component);
      known.details.insert(known.details.end(), evidence.lines.begin(), evidence.lines.end());
      continue;
    }
    exam.Fail({"aggregated-api", "no namespace can be deleted without the aggregated API", NameOf(each),
               Condense(api::ConditionOf(each, "Available")["message"].AsString()), evidence.lines});
  }
}

}  // namespace kp::conformance::health
