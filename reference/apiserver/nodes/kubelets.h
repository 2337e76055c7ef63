// Where the kubelets are, and as whom the apiserver comes to them.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/transport/secure.h"

namespace kp::apiserver {

class Kubelets {
 public:
  using Visit = std::function<void(const std::string& address, const runtime::Task& task)>;

  Kubelets(Storage& storage, const api::Registry& registry, const transport::TlsOptions& tls,
           const std::vector<std::string>& address_types, Visit visit)
      : storage_(storage), registry_(registry), tls_(tls), address_types_(address_types), visit_(std::move(visit)) {}

  // Whether there is a certificate to show to them.
  bool enabled() const { return tls_.mode != transport::TlsOptions::Mode::kNone; }
  const transport::TlsOptions& tls() const { return tls_; }
  // "10.0.0.7:10250"
  api::ApiResult<std::string> AddressOf(const std::string& node) const;
  // Of the kubelet that runs `pod`.
  api::ApiResult<std::string> AddressFor(const api::Value& pod) const;
  // Runs `dial` in the network that has the kubelet at `address`.
  void Reach(const std::string& address, const runtime::Task& dial) const { visit_ ? visit_(address, dial) : dial(); }

 private:
  Storage& storage_;
  const api::Registry& registry_;
  const transport::TlsOptions tls_;
  const std::vector<std::string> address_types_;
  const Visit visit_;
};

// The container that a request means: the one it names, or the only one.
api::ApiResult<std::string> ContainerOf(const api::Value& pod, std::string_view named);
// By the first of `types` that the node has an address of; "" while it has none.
std::string KubeletAddress(const api::Value& node, const std::vector<std::string>& types);

}  // namespace kp::apiserver
