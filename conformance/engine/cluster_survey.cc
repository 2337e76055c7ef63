#include "conformance/engine/cluster_survey.h"

#include <algorithm>
#include <vector>

#include "conformance/guest/refusal.h"
#include "fixtures/backends/cluster/await.h"
#include "reference/api/codecs/json.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"

namespace kp::conformance {
namespace {

using api::Obj;
using api::Value;
using conformance::TestSettings;
using Answer = api::ApiResult<Value>;

constexpr Duration kPatience = 30s;
constexpr char kCordoned[] = "cordoned";
constexpr char kNotReady[] = "not ready";
constexpr char kTainted[] = "with the taint ";
constexpr char kNotSelected[] = "not selected by --pod-patch";
constexpr std::string_view kNobody = "system:anonymous";

// Asks for something that is computed and not kept.
Answer Review(fixtures::Cluster& cluster, const client::Resource& resource, const char* kind, const Value& spec) {
  const Value bare = Obj({{"apiVersion", resource.GroupVersion()}, {"kind", kind}});
  const Value object = spec.is_null() ? bare : bare.With("spec", spec);
  return fixtures::AwaitResponse(cluster, kPatience, [&](auto done) {
    cluster.client().Create({resource, "", "", ""}, object, {}, std::move(done));
  });
}

// Status and body of a GET; 0 without an answer.
std::pair<int, std::string> Read(fixtures::Cluster& cluster, client::KubeClient& client, const std::string& path) {
  const auto response = fixtures::AwaitResponse<transport::HttpResponse>(
      cluster, kPatience, [&](auto done) { client.Raw("GET", path, "", "application/json", "", done); });
  if (!response.ok()) return {0, ""};
  return {response->status, response->body};
}

// By the API of 1.28, or what it was in the two releases before.
std::string UserOf(fixtures::Cluster& cluster) {
  for (const char* version : {"v1", "v1beta1", "v1alpha1"}) {
    const client::Resource reviews{"authentication.k8s.io", version, "selfsubjectreviews", false};
    const Answer answer = Review(cluster, reviews, "SelfSubjectReview", Value());
    if (answer.ok()) return answer->At({"status", "userInfo", "username"}).str();
    // Whoever is nobody may not even ask.
    if (answer.error().message().find(kNobody) != std::string::npos) return std::string(kNobody);
  }
  return "";
}

// What every test does: it makes a namespace, and removes it.
Status CheckRights(fixtures::Cluster& cluster, const ClusterSurvey& survey) {
  const client::Resource reviews{"authorization.k8s.io", "v1", "selfsubjectaccessreviews", false};
  for (const char* verb : {"create", "delete"}) {
    const Value asked = Obj({{"resourceAttributes", Obj({{"verb", verb}, {"resource", "namespaces"}})}});
    const Answer answer = Review(cluster, reviews, "SelfSubjectAccessReview", asked);
    if (answer.ok() && answer->At({"status", "allowed"}).AsBool()) continue;
    if (!answer.ok() && client::IsUnreachable(answer.error())) return {Code::kUnavailable, answer.error().message()};
    if (!answer.ok() && answer.error().code() == 404) return Status::Ok();  // a server without authorization
    const bool has_failed =
        answer.ok() ? !answer->At({"status", "evaluationError"}).empty() : !IsVerdict(answer.error());
    if (has_failed) continue;  // the first namespace will show it
    if (survey.user == kNobody) {
      return {Code::kUnauthenticated, survey.server +
                                          " does not recognise the user in the kubeconfig: it treats the user as " +
                                          survey.user + ", which may not " + verb + " namespaces"};
    }
    const std::string who = survey.user.empty() ? "the kubeconfig's user" : "user " + Quote(survey.user);
    return {Code::kPermissionDenied,
            who + " may not " + verb + " namespaces at " + survey.server +
                ", which every test requires; `kubeproof conform --print-rbac` prints the required permissions"};
  }
  return Status::Ok();
}

// Of a node that takes no test pods.
std::string WhyClosed(const TestSettings& settings, const Value& node) {
  if (node["spec"]["unschedulable"].AsBool()) return kCordoned;
  if (!api::HasCondition(node, "Ready", "True")) return kNotReady;
  for (const Value& taint : node["spec"]["taints"].items()) {
    if (settings.Tolerates(taint)) continue;
    const std::string value = taint["value"].str();
    return kTainted + taint["key"].str() + (value.empty() ? "" : "=" + value) + ":" + taint["effect"].str();
  }
  return kNotSelected;
}

Status CountNodes(fixtures::Cluster& cluster, const TestSettings& settings, ClusterSurvey& survey) {
  const Answer list = fixtures::AwaitResponse(cluster, fixtures::kListBudget, [&](auto done) {
    cluster.client().List({client::kNodes, "", "", ""}, {}, std::move(done));
  });
  if (list.status().IsForbidden() || list.status().IsNotFound()) return Status::Ok();
  if (!list.ok()) return {Code::kUnavailable, "cannot list the nodes: " + list.error().message()};
  survey.nodes = static_cast<int>((*list)["items"].size());
  for (const Value& node : (*list)["items"].items()) {
    if (!settings.TakesPods(node)) {
      ++survey.closed_nodes[WhyClosed(settings, node)];
      continue;
    }
    ++survey.open_nodes;
    const Value& info = node["status"]["nodeInfo"];
    survey.kubelets.push_back(info["kubeletVersion"].str());
    ++survey.architectures[info["operatingSystem"].str() + "/" + info["architecture"].str()];
  }
  return Status::Ok();
}

// Before 1.33 there is no such object.
bool HasTwoServiceRanges(fixtures::Cluster& cluster) {
  const Answer range = fixtures::AwaitResponse(cluster, kPatience, [&](auto done) {
    cluster.client().Get({client::kServiceCIDRs, "", "kubernetes", ""}, std::move(done));
  });
  return range.ok() && (*range)["spec"]["cidrs"].size() > 1;
}

// Whose requests are answered for whom.
void CheckIdentities(fixtures::Cluster& cluster, ClusterSurvey& survey) {
  const auto stranger = cluster.ClientAs({.bearer_token = "kubeproof-nobody"});
  if (stranger.ok() && Read(cluster, **stranger, "/version").first == 200) {
    survey.no_credentials = "a proxy in front of the API server adds its own credentials to every request";
  }
  const auto other = cluster.ClientAs({.user = "kubeproof-nobody"});
  const auto [status, body] =
      other.ok() ? Read(cluster, **other, "/version") : std::pair(403, other.status().message());
  if (status != 200 && body.find("impersonat") != std::string::npos) {
    survey.no_impersonation = "the kubeconfig's user may not impersonate others";
  }
}

}  // namespace

Result<ClusterSurvey> SurveyCluster(fixtures::Cluster& cluster, const TestSettings& settings) {
  ClusterSurvey survey;
  survey.server = cluster.ServerIdentity();
  survey.user = UserOf(cluster);
  if (Status rights = CheckRights(cluster, survey); !rights.ok()) return rights;
  const Result<Value> version = api::ParseJson(Read(cluster, cluster.client(), "/version").second);
  if (version.ok()) survey.platform = (*version)["platform"].str();
  if (Status counted = CountNodes(cluster, settings, survey); !counted.ok()) return counted;
  survey.dual_stack = HasTwoServiceRanges(cluster);
  CheckIdentities(cluster, survey);
  return survey;
}

std::string ClusterSurvey::ToText() const {
  std::string text = "cluster: " + server + (platform.empty() ? "" : " (" + platform + ")") +
                     (user.empty() ? "" : ", as user " + user) + "\nnodes: ";
  if (nodes < 0) return text + "this user cannot list them";
  std::vector<std::string> kinds;
  for (const auto& [kind, count] : architectures) kinds.push_back(std::to_string(count) + " " + kind);
  text += std::to_string(open_nodes) + " of " + std::to_string(nodes) + " are ready and schedulable";
  text += kinds.empty() ? "" : " (" + Join(kinds, ", ") + ")";
  std::vector<std::string> causes;
  for (const auto& [cause, count] : closed_nodes) causes.push_back(std::to_string(count) + " " + cause);
  return text + (causes.empty() ? "" : "\n  the others: " + Join(causes, ", "));
}

std::string ClusterSurvey::WayToMoreNodes() const {
  if (nodes < 0) return "let the user list nodes";
  if (closed_nodes.contains(kNotSelected)) return "select more nodes in the file of --pod-patch";
  if (closed_nodes.contains(kNotReady)) return "repair the nodes that are not ready";
  std::string taint;
  int most = 0;
  for (const auto& [cause, count] : closed_nodes) {
    // Test pods should go to the control plane only if there is no other choice.
    const bool has_role = cause.find("node-role.kubernetes.io/") != std::string::npos;
    if (has_role && closed_nodes.contains(kCordoned)) continue;
    const int weight = has_role ? 1 : count + 1;
    if (!cause.starts_with(kTainted) || weight <= most) continue;
    most = weight;
    taint = cause.substr(std::string_view(kTainted).size());
  }
  if (!taint.empty()) return "tolerate the taint " + taint + " with --pod-patch FILE";
  return closed_nodes.contains(kCordoned) ? "uncordon nodes" : "add nodes that are ready";
}

}  // namespace kp::conformance
