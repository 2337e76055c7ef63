#include "conformance/engine/api_survey.h"

#include <algorithm>
#include <map>

#include "conformance/context.h"
#include "conformance/guest/direct_call.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/schema.h"
#include "reference/api/views/conditions.h"
#include "reference/base/kubernetes_version.h"
#include "reference/base/strings.h"
#include "reference/containers/kernel/interruption.h"

namespace kp::conformance {
namespace {

using api::Value;
using Discovered = std::map<std::string, api::ApiResult<Value>>;  // by group and version

constexpr Duration kDiscoveryBudget = 5s;
constexpr Duration kTimeToRecover = 10s;

// Empty if the user may not read the list of groups.
Discovered Discover(fixtures::Cluster& cluster) {
  const Value groups = ReadDirectly(cluster, "/apis");
  std::map<std::string, fixtures::Pending<api::ApiResult<Value>>> requests;
  for (const Value& group : groups["groups"].items()) {
    for (const Value& version : group["versions"].items()) {
      const std::string name = version["groupVersion"].str();
      StartCall(cluster.client(), {.target = "/apis/" + name}, requests[name]);
    }
  }
  const Time deadline = cluster.env().Now() + kDiscoveryBudget;
  Discovered documents;
  for (const auto& [name, request] : requests) {
    const auto& response = request.Await(cluster, std::max(deadline - cluster.env().Now(), Duration(0)));
    documents.emplace(name, response.value_or(client::Unreachable({Code::kDeadlineExceeded, "no answer"})));
  }
  return documents;
}

std::set<std::string> MissingApis(const Discovered& documents, int64_t release) {
  std::set<std::string> missing;
  const int known = static_cast<int>(std::clamp<int64_t>(release, kOldestRelease, kNewestRelease));
  for (const api::Kind* kind : api::RegistryOf(known).kinds()) {
    const bool is_stable = kind->gvk.version.find_first_of("ab") == std::string::npos;
    if (!kind->served || !is_stable || kind->gvk.group.empty()) continue;
    const std::string name = kind->gvk.group_version().ToString();
    const auto document = documents.find(name);
    const auto is_kind = [&](const Value& resource) { return resource["name"].AsString() == kind->plural; };
    if (document == documents.end()) {
      missing.insert(name);
    } else if (document->second.ok() && std::ranges::none_of((*document->second)["resources"].items(), is_kind)) {
      missing.insert(name + "/" + kind->plural);
    }
  }
  return missing;
}

std::string DescribeUnavailable(const Value& service) {
  const Value& condition = api::ConditionOf(service, "Available");
  const std::string run = service["metadata"]["labels"][kRunLabel].str();
  return "APIService " + service["metadata"]["name"].str() + " (" + condition["reason"].str() + ": " +
         condition["message"].str() + (run.empty() ? "" : "; if its run was killed, use --clean-up=" + run) + ")";
}

// A user who may not list the APIServices still gets 503 from those that are unavailable.
std::vector<std::string> ApisThatAreDown(fixtures::Cluster& cluster, const Discovered& documents) {
  std::map<std::string, std::string> down;
  for (const auto& [name, document] : documents) {
    if (document.ok() || document.error().code() != 503) continue;
    const api::GroupVersion api = api::GroupVersion::Parse(name);
    down[name] = "APIService " + api.version + "." + api.group + " (its discovery document gets 503)";
  }
  const Value services = ReadDirectly(cluster, "/apis/apiregistration.k8s.io/v1/apiservices");
  for (const Value& service : services["items"].items()) {
    if (!api::HasCondition(service, "Available", "False")) continue;
    down[service["spec"]["group"].str() + "/" + service["spec"]["version"].str()] = DescribeUnavailable(service);
  }
  std::vector<std::string> causes;
  causes.reserve(down.size());
  for (const auto& [name, cause] : down) causes.push_back(cause);
  return causes;
}

}  // namespace

ApiSurvey SurveyApis(fixtures::Cluster& cluster, std::optional<int64_t> release) {
  const Time deadline = cluster.env().Now() + kTimeToRecover;
  for (;;) {
    const Discovered documents = Discover(cluster);
    ApiSurvey survey{.down = ApisThatAreDown(cluster, documents)};
    if (release && !documents.empty()) survey.missing = MissingApis(documents, *release);
    if (survey.down.empty() || cluster.env().Now() >= deadline || containers::IsInterrupted()) return survey;
    cluster.Pump([] { return false; }, 2s);
  }
}

std::optional<reports::Lack> ApiSurvey::LackOf(const std::set<std::string>& used) const {
  std::vector<std::string> lacking;
  for (const std::string& api : missing) {
    const auto is_part = [&](const std::string& each) { return each == api || each.starts_with(api + "/"); };
    if (std::ranges::any_of(used, is_part)) lacking.push_back(api);
  }
  if (lacking.empty()) return std::nullopt;
  return reports::Lack(reports::Reason::kApiNotServed, std::string(kNotServed) + Join(lacking, ", "),
                       "api/" + lacking[0]);
}

std::string ApiSurvey::Outage() const {
  return "these aggregated APIs are unavailable, which keeps every namespace from being deleted: " + Join(down, ", ") +
         "; repair their servers (deleting an APIService also frees the namespaces, but takes its API from all "
         "clients)";
}

}  // namespace kp::conformance
