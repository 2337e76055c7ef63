#include "conformance/guest/health/cluster_records.h"

#include <algorithm>
#include <map>

#include "conformance/context.h"
#include "conformance/guest/health/evidence.h"
#include "fixtures/servers/tls_from_pod.h"
#include "reference/api/views/conditions.h"
#include "reference/base/strings.h"
#include "reference/client/client_options.h"
#include "reference/client/resources.h"

namespace kp::conformance::health {
namespace {

using api::Value;

constexpr Duration kExpiresSoon = 30 * 24h;
constexpr Duration kRecentEvent = 5min;
constexpr size_t kMostEventWarnings = 5;
constexpr size_t kMostPodsOfEvents = 30;
constexpr int64_t kRepeatedEvent = 3;
// Nobody removes the Lease of a program that has been uninstalled.
constexpr Duration kAbandonedLease = 24h;

void ReadCertificates(Examination& exam) {
  if (const client::KubeClientOptions* own = client::OptionsOf(exam.cluster().client())) {
    if (const auto expiry = fixtures::ExpiryOf(own->tls.certificate_pem)) {
      WarnOfExpiry(exam, "the kubeconfig's client certificate", *expiry);
    }
    WarnOfBundle(exam, "the cluster's CA", own->tls.ca_pem);
  }
  const Value trusted =
      ReadDirectly(exam.cluster(), "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication");
  WarnOfBundle(exam, "the CA of clients", trusted["data"]["client-ca-file"].str());
  WarnOfBundle(exam, "the CA of the front proxy", trusted["data"]["requestheader-client-ca-file"].str());
}

void ReadLeaderLeases(Examination& exam) {
  for (const Value& lease :
       exam.List("the Leases of leaders", "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases")) {
    const bool is_abandoned = exam.AgeOf(lease["spec"]["renewTime"]).value_or(0s) > kAbandonedLease;
    // An API server that has been replaced leaves its identity behind for an hour.
    if (is_abandoned || lease["metadata"]["labels"].Has("apiserver.kubernetes.io/identity")) continue;
    if (const std::string text = ExpiredLease(exam, lease); !text.empty()) exam.Warn({"leases", text});
  }
}

// A kubelet needs these to keep its credentials. Nobody approves its serving certificate by default.
void ReadSigningRequests(Examination& exam) {
  std::vector<Value> open;
  const auto is_due = [](const Value& request) {
    return api::HasCondition(request, "Approved", "True") ||
           (request["spec"]["signerName"] == Value("kubernetes.io/kube-apiserver-client-kubelet") &&
            request["spec"]["username"].AsString().starts_with("system:node:"));
  };
  const auto are_served = [&] {
    open = exam.List("the CertificateSigningRequests", "/apis/certificates.k8s.io/v1/certificatesigningrequests");
    std::erase_if(open, [](const Value& request) {
      const std::string_view signer = request["spec"]["signerName"].AsString();
      const bool is_of_kubelet =
          signer == "kubernetes.io/kube-apiserver-client-kubelet" || signer == "kubernetes.io/kubelet-serving";
      return !is_of_kubelet || request["metadata"]["labels"].Has(kRunLabel) ||
             !request["status"]["certificate"].empty() || api::HasCondition(request, "Denied", "True") ||
             api::HasCondition(request, "Failed", "True");
    });
    return std::ranges::none_of(open, is_due);
  };
  exam.AwaitFor(are_served, exam.patience());
  std::map<std::string, std::vector<std::string>> pending;  // the requestors, by signer
  for (const Value& request : open) {
    const std::string user = request["spec"]["username"].str();
    if (api::HasCondition(request, "Approved", "True")) {
      exam.Fail({"certificates", "approved CertificateSigningRequests are not signed for", user});
    } else if (std::ranges::count(pending[request["spec"]["signerName"].str()], user) == 0) {
      pending[request["spec"]["signerName"].str()].push_back(user);
    }
  }
  for (const auto& [signer, users] : pending) {
    exam.Warn({"certificates", "nobody has approved the requests for " + signer + " of " + Enumerate(users)});
  }
}

// Whether the Event is history, or the check of the system pods reports the pod's state. `pod` is null if it is gone.
bool IsSettled(const Value& event, const Value& pod) {
  const bool is_mirror = pod["metadata"]["annotations"].Has("kubernetes.io/config.mirror");
  if (pod.is_null() || (!is_mirror && pod["metadata"]["uid"] != event["involvedObject"]["uid"])) return true;
  if (!api::HasCondition(pod, "Ready", "True")) {
    return pod["metadata"]["namespace"].AsString().starts_with("kube-") &&
           pod["spec"]["restartPolicy"] == Value("Always");
  }
  return TimeOfEvent(event).str() <= api::ConditionOf(pod, "Ready")["lastTransitionTime"].str();
}

// Events of pods that cannot be read stay.
void ForgetSettledPods(Examination& exam, std::vector<Value>& events) {
  std::map<std::string, Response> pods;  // by path
  std::erase_if(events, [&](const Value& event) {
    const Value& object = event["involvedObject"];
    if (object["kind"] != Value("Pod")) return false;
    const std::string path = client::PathOf({client::kPods, object["namespace"].str(), object["name"].str(), ""});
    if (!pods.contains(path) && pods.size() == kMostPodsOfEvents) return false;
    if (!pods.contains(path)) pods.emplace(path, CallDirectly(exam.cluster(), {.target = path}));
    const Response& pod = pods.at(path);
    return (pod.ok() || pod.error().IsNotFound()) && IsSettled(event, pod.ok() ? *pod : Value());
  });
}

// Single warnings are usual while pods start, but not for nodes. A notice of deprecation is no trouble.
// text of: the kubelet
void ReadEvents(Examination& exam) {
  std::map<std::string, std::vector<Value>> by_reason;
  std::vector<Value> events = exam.List("the Events", "/api/v1/events?limit=2000&fieldSelector=type%3DWarning");
  std::erase_if(events, [&](const Value& event) {
    const Value& object = event["involvedObject"];
    const bool is_repeated = std::max(event["count"].AsInt(), event["series"]["count"].AsInt()) >= kRepeatedEvent;
    const bool is_notice = event["message"].AsString().find(" is deprecated") != std::string_view::npos;
    return exam.AgeOf(TimeOfEvent(event)).value_or(kRecentEvent) >= kRecentEvent || is_notice ||
           object["namespace"].AsString().starts_with("kubeproof-") ||
           (!is_repeated && object["kind"] != Value("Node"));
  });
  ForgetSettledPods(exam, events);
  for (const Value& event : events) {
    by_reason[event["involvedObject"]["kind"].str() + " " + event["reason"].str()].push_back(event);
  }
  std::vector<std::vector<Value>> groups;
  groups.reserve(by_reason.size());
  for (const auto& [reason, group] : by_reason) groups.push_back(group);
  std::ranges::stable_sort(groups, std::greater(), &std::vector<Value>::size);
  groups.resize(std::min(groups.size(), kMostEventWarnings));
  for (const std::vector<Value>& group : groups) {
    std::vector<std::string> names;
    for (const Value& event : group) {
      const Value& object = event["involvedObject"];
      const std::string name =
          (object["namespace"].empty() ? "" : object["namespace"].str() + "/") + object["name"].str();
      if (std::ranges::count(names, name) == 0) names.push_back(name);
    }
    const Value& last = group.back();
    exam.Warn({"events",
               "recent Event " + last["reason"].str() + " for " + last["involvedObject"]["kind"].str() + " " +
                   Enumerate(names, 3),
               {"its message: " + fixtures::PrivateText(last["message"].str() + "\n").Reference("events.log")}});
  }
}

}  // namespace

void WarnOfExpiry(Examination& exam, const std::string& what, WallTime expiry) {
  const Duration left = expiry - exam.ServerTime();
  if (left >= kExpiresSoon) return;
  exam.Warn({"certificates", what + (left < Duration(0) ? " expired at " : " expires at ") + FormatRfc3339(expiry)});
}

void WarnOfBundle(Examination& exam, const std::string& what, const std::string& pem) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  std::optional<WallTime> latest;
  for (size_t at = pem.find(kBegin); at != std::string::npos; at = pem.find(kBegin, at + 1)) {
    latest = std::max(latest, fixtures::ExpiryOf(std::string_view(pem).substr(at)));
  }
  if (latest) WarnOfExpiry(exam, what, *latest);
}

std::string ExpiredLease(Examination& exam, const Value& lease) {
  const Value& spec = lease["spec"];
  const Duration age = exam.AgeOf(spec["renewTime"]).value_or(0s);
  if (spec["holderIdentity"].empty() || age <= std::chrono::seconds(spec["leaseDurationSeconds"].AsInt()) + 5s)
    return "";
  return "the Lease " + NameOf(lease) + " has expired; " + spec["holderIdentity"].str() + " last renewed it " +
         HumanDuration(age) + " ago";
}

void ReadClusterRecords(Examination& exam) {
  ReadEvents(exam);
  ReadCertificates(exam);
  ReadLeaderLeases(exam);
  ReadSigningRequests(exam);
}

}  // namespace kp::conformance::health
