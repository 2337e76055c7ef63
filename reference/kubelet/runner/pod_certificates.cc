#include "reference/kubelet/runner/pod_certificates.h"

#include <algorithm>

#include "reference/api/views/volume.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/wire/pod_credentials.h"

namespace kp::kubelet {

using api::ApiResult;
using api::Obj;
using api::Value;
using client::kPodCertificateRequests;

namespace {

constexpr Duration kLookPeriod = 1min;
constexpr Duration kAskRetry = 1s;
constexpr Duration kLostAfter = 10min;
constexpr Duration kLateAfter = 10min;

WallTime WallTimeOf(const Value& time) {
  const Result<WallTime> parsed = ParseRfc3339(time.AsString());
  return parsed.ok() ? *parsed : WallTime();
}

std::string NameOfAccount(const api::PodView& pod) {
  return pod.ServiceAccountName().empty() ? "default" : std::string(pod.ServiceAccountName());
}

client::InformerOptions RequestsOf(const PodContext& pod) {
  const api::PodView& view = pod.worker.view();
  client::InformerOptions options;
  options.ns = view.Namespace();
  options.field_selector =
      "spec.nodeName=" + pod.kubelet.options.node.name + ",spec.podName=" + std::string(view.Name());
  return options;
}

Value RequestOf(const api::PodView& pod, const Value& source, const Value& account, const Value& node,
                const std::string& stub) {
  const Value owner = Obj({{"apiVersion", "v1"}, {"kind", "Pod"}, {"name", pod.Name()}, {"uid", pod.Uid()}});
  Value spec = Obj({{"signerName", source["signerName"]},
                    {"podName", pod.Name()},
                    {"podUID", pod.Uid()},
                    {"serviceAccountName", account["metadata"]["name"]},
                    {"serviceAccountUID", account["metadata"]["uid"]},
                    {"nodeName", node["metadata"]["name"]},
                    {"nodeUID", node["metadata"]["uid"]},
                    {"stubPKCS10Request", Base64Encode(stub)}});
  if (source.Has("maxExpirationSeconds")) spec = spec.With("maxExpirationSeconds", source["maxExpirationSeconds"]);
  if (!source["userAnnotations"].empty()) spec = spec.With("unverifiedUserAnnotations", source["userAnnotations"]);
  return Obj({{"apiVersion", "certificates.k8s.io/v1"},
              {"kind", "PodCertificateRequest"},
              {"metadata", Obj({{"generateName", "req-"}, {"ownerReferences", api::Arr({owner})}})},
              {"spec", spec}});
}

}  // namespace

bool PodCertificates::HasAny(const Value& pod) {
  const auto volumes = api::PodView(pod).Volumes();
  return std::any_of(volumes.begin(), volumes.end(), [](const api::VolumeView& volume) {
    const auto sources = volume.Projected()["sources"].items();
    return std::any_of(sources.begin(), sources.end(),
                       [](const Value& source) { return source.Has("podCertificate"); });
  });
}

PodCertificates::PodCertificates(const PodContext& pod, std::function<void()> changed)
    : pod_(pod),
      changed_(std::move(changed)),
      random_(pod.kubelet.env.random().Fork("kubelet/pod-certificates/" + pod.uid)),
      requests_(pod.kubelet.env, pod.kubelet.client, kPodCertificateRequests, RequestsOf(pod)),
      look_(pod.kubelet.env) {
  for (api::VolumeView volume : pod.worker.view().Volumes()) {
    size_t place = 0;
    for (api::VolumeProjectionView source : volume.Projected()["sources"].items()) {
      const Key key(volume.Name(), place++);
      if (!source.PodCertificate().is_null()) certificates_[key].source = source.PodCertificate();
    }
  }
  requests_.AddHandler([this](const Value&, const Value&) { Look(); });
  requests_.Start();
  Look();
}

PodCredentials PodCertificates::Credentials() const {
  PodCredentials credentials;
  for (const auto& [key, certificate] : certificates_) {
    const bool has_one = !certificate.credential.key_pem.empty();
    if (!certificate.refused.ok()) {
      credentials.emplace(key, certificate.refused);
    } else if (has_one) {
      credentials.emplace(key, certificate.credential);
    }
  }
  return credentials;
}

void PodCertificates::Look() {
  look_.Start(kLookPeriod, [this] { Look(); });
  for (auto& [key, certificate] : certificates_) Look(key, certificate);
}

void PodCertificates::Look(const Key& key, Certificate& certificate) {
  if (!certificate.refused.ok() || certificate.is_asking) return;
  const WallTime now = pod_.kubelet.env.Wall();
  if (!certificate.request.empty()) {
    const std::string ns(pod_.worker.view().Namespace());
    const Value& request = requests_.Get(client::MakeKey(ns, certificate.request));
    if (!request.is_null()) {
      OnRequest(certificate, request);
    } else if (now >= certificate.lost_at) {
      certificate.request.clear();
    }
  }
  TellOfAge(certificate);
  if (certificate.refused.ok() && certificate.request.empty() && now >= certificate.renew_at) Ask(key);
}

void PodCertificates::TellOfAge(Certificate& certificate) {
  if (certificate.credential.key_pem.empty()) return;
  const WallTime now = pod_.kubelet.env.Wall();
  const Value& pod = pod_.worker.pod();
  if (now > certificate.renew_at + kLateAfter && !std::exchange(certificate.is_late_told, true))
    pod_.kubelet.events.Warning(pod, "CertificateOverdueForRefresh", "PodCertificate refresh overdue");
  if (now > certificate.until && !std::exchange(certificate.is_end_told, true))
    pod_.kubelet.events.Warning(pod, "CertificateExpired", "PodCertificate expired");
}

void PodCertificates::OnRequest(Certificate& certificate, const Value& request) {
  const Value& meta = request["metadata"];
  for (const Value& condition : request["status"]["conditions"].items()) {
    const std::string type = condition["type"].str();
    if (type == "Issued") return OnIssued(certificate, request["status"]);
    if (type != "Denied" && type != "Failed") continue;
    const std::string why =
        "reason=" + Quote(condition["reason"].AsString()) + " message=" + Quote(condition["message"].AsString());
    certificate.refused =
        Status(Code::kPermissionDenied, "PodCertificateRequest was permanently " + Lower(type) + ": " + why);
    pod_.kubelet.events.Warning(pod_.worker.pod(), type,
                                "PodCertificateRequest " + meta["namespace"].str() + "/" + meta["name"].str() +
                                    (type == "Denied" ? " was denied, " : " failed, ") + why);
    return;
  }
}

void PodCertificates::OnIssued(Certificate& certificate, const Value& status) {
  certificate.credential = {.certificate_pem = wire::CleanCertificates(status["certificateChain"].AsString()),
                            .key_pem = std::exchange(certificate.key_pem, "")};
  certificate.renew_at = WallTimeOf(status["beginRefreshAt"]) + Jitter();
  certificate.until = WallTimeOf(status["notAfter"]);
  certificate.is_late_told = false;
  certificate.is_end_told = false;
  certificate.request.clear();
  changed_();
}

// ---- a new one ----

void PodCertificates::Ask(const Key& key) {
  certificates_.at(key).is_asking = true;
  const api::PodView& pod = pod_.worker.view();
  pod_.kubelet.client.Get({client::kServiceAccounts, std::string(pod.Namespace()), NameOfAccount(pod), ""},
                          alive_.Wrap([this, key](const ApiResult<Value>& account) {
                            account.ok() ? AskForNode(key, *account) : OnNotAsked(key, account.error().ToString());
                          }));
}

void PodCertificates::AskForNode(const Key& key, const Value& account) {
  pod_.kubelet.client.Get({client::kNodes, "", pod_.kubelet.options.node.name, ""},
                          alive_.Wrap([this, key, account](const ApiResult<Value>& node) {
                            node.ok() ? MakeKey(key, account, *node) : OnNotAsked(key, node.error().ToString());
                          }));
}

// An RSA key takes seconds, in which the kubelet's loop has other work.
void PodCertificates::MakeKey(const Key& key, const Value& account, const Value& node) {
  const auto key_pem = std::make_shared<Result<std::string>>(std::string());
  pod_.kubelet.env.Compute([key_pem, make = pod_.kubelet.options.make_pod_key,
                            type = certificates_.at(key).source["keyType"].str()] { *key_pem = make(type); },
                           alive_.Wrap([this, key, account, node, key_pem] { Create(key, account, node, *key_pem); }));
}

void PodCertificates::Create(const Key& key, const Value& account, const Value& node,
                             const Result<std::string>& key_pem) {
  const Value& source = certificates_.at(key).source;
  const auto stub = key_pem.ok() ? wire::MakeStubRequest(*key_pem) : key_pem;
  if (!stub.ok()) return OnNotAsked(key, stub.status().message());
  const api::PodView& pod = pod_.worker.view();
  pod_.kubelet.client.Create({kPodCertificateRequests, std::string(pod.Namespace()), "", ""},
                             RequestOf(pod, source, account, node, *stub), {},
                             alive_.Wrap([this, key, key_pem](const ApiResult<Value>& made) {
                               if (!made.ok()) return OnNotAsked(key, made.error().ToString());
                               Certificate& certificate = certificates_.at(key);
                               certificate.is_asking = false;
                               certificate.key_pem = *key_pem;
                               certificate.request = (*made)["metadata"]["name"].str();
                               certificate.lost_at = pod_.kubelet.env.Wall() + kLostAfter + Jitter();
                               // It may have been answered before this came.
                               Look(key, certificate);
                             }));
}

void PodCertificates::OnNotAsked(const Key& key, const std::string& why) {
  pod_.kubelet.Log(runtime::Severity::kInfo, "pod " + pod_.uid + ": no certificate: " + why);
  pod_.kubelet.env.After(kAskRetry, alive_.Wrap([this, key] {
    Certificate& certificate = certificates_.at(key);
    certificate.is_asking = false;
    Look(key, certificate);
  }));
}

}  // namespace kp::kubelet
