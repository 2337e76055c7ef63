// The certificates of one pod for its own keys: asks whoever signs them by PodCertificateRequests, and renews them.
//
// Keys are never stored: a kubelet that starts again makes others.
// Source: kubernetes pkg/kubelet/podcertificate/podcertificatemanager.go.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>

#include "reference/client/informer.h"
#include "reference/kubelet/runner/pod_context.h"
#include "reference/kubelet/sources/pod_sources.h"

namespace kp::kubelet {

class PodCertificates {
 public:
  // `changed` is called when the pod has to get other files.
  PodCertificates(const PodContext& pod, std::function<void()> changed);

  static bool HasAny(const api::Value& pod);
  PodCredentials Credentials() const;

 private:
  using Key = std::pair<std::string, size_t>;  // the volume, and the source's place in it
  struct Certificate {
    api::Value source;  // the podCertificate of the pod's volume
    // What the pod has.
    wire::Credential credential = {};
    WallTime renew_at{};
    WallTime until{};
    bool is_late_told = false;
    bool is_end_told = false;
    // What has been asked for.
    bool is_asking = false;
    std::string request = {};  // its name; "": there is none
    std::string key_pem = {};
    WallTime lost_at{};  // the request has been deleted if it is not to be seen then
    Status refused = {};
  };

  void Look();
  void Look(const Key& key, Certificate& certificate);
  void TellOfAge(Certificate& certificate);
  void OnRequest(Certificate& certificate, const api::Value& request);
  void OnIssued(Certificate& certificate, const api::Value& status);

  void Ask(const Key& key);
  void AskForNode(const Key& key, const api::Value& account);
  void MakeKey(const Key& key, const api::Value& account, const api::Value& node);
  void Create(const Key& key, const api::Value& account, const api::Value& node, const Result<std::string>& key_pem);
  void OnNotAsked(const Key& key, const std::string& why);
  Duration Jitter() { return std::chrono::duration_cast<Duration>(random_.Unit() * 5min); }

  const PodContext& pod_;
  std::function<void()> changed_;
  Random random_;
  client::Informer requests_;
  std::map<Key, Certificate> certificates_;
  runtime::Timer look_;
  Alive alive_;
};

}  // namespace kp::kubelet
