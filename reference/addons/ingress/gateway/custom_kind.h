// The objects of a kind of the Gateway API, for as long as the cluster has its definition.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "reference/client/informer.h"

namespace kp::ingress::gateway {

class CustomKind {
 public:
  // The resource's version is v1, or v1beta1 where the definition is older.
  CustomKind(runtime::Env& env, client::KubeClient& client, const std::string& plural, std::function<void()> on_change);

  bool is_defined() const { return objects_ != nullptr; }
  // It is known whether it is defined, and which objects it has.
  bool synced() const { return definitions_.synced() && (objects_ == nullptr || objects_->synced()); }
  // None while it is not defined.
  const client::Informer::Objects& objects() const { return objects_ == nullptr ? none_ : objects_->objects(); }
  // While it is defined.
  const client::Resource& resource() const { return objects_->resource(); }

 private:
  void OnDefinition(const api::Value& definition);

  runtime::Env& env_;
  client::KubeClient& client_;
  const std::string plural_;
  const std::function<void()> on_change_;
  const client::Informer::Objects none_;
  client::Informer definitions_;
  std::unique_ptr<client::Informer> objects_;
};

}  // namespace kp::ingress::gateway
