// Kinds of the cluster's own: each CustomResourceDefinition becomes kinds that are served like the built-in ones.
// Source: k8s.io/apiextensions-apiserver/pkg/apiserver and pkg/controller.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/api/schema.h"
#include "reference/apiserver/custom/conversion.h"
#include "reference/apiserver/custom/definition_status.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/apiserver/webhooks/webhook_client.h"
#include "reference/base/random.h"
#include "reference/custom/custom_kind.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

class CustomKinds {
 public:
  // `builtin` are the kinds that are served besides.
  CustomKinds(runtime::Env& env, Storage& storage, WebhookClient& webhooks, const api::Registry& builtin);

  // Serves what is defined already; then `done` runs. The storage is ready.
  void Start(runtime::Task done);
  // Null when no such version is served. When its definition changes, a kind is freed with its last holder.
  std::shared_ptr<const custom::CustomKind> Find(const api::GroupVersion& group_version, std::string_view plural) const;
  // Built-in and custom ones, for documents. `generation` tells when there are others.
  const api::Registry& all();
  uint64_t generation() const { return generation_; }

 private:
  // What is made of one state of a definition.
  struct Form {
    api::Value uid;
    api::Value spec;  // with the names that are accepted
    std::vector<std::unique_ptr<custom::CustomKind>> kinds;
    std::unique_ptr<Conversion> conversion;
  };
  struct Definition {
    std::shared_ptr<const Form> form;
    Naming naming;
    bool has_names = false;  // all, or all at an earlier time
    bool is_ready = false;   // the copies of its objects are filled
    bool is_ending = false;
    bool is_served() const { return has_names && is_ready; }
  };

  void Follow(const std::string& name);
  void FollowRivals(const std::string& name);
  Naming NamingOf(const std::string& name, const api::Value& object) const;
  void Prepare(const std::string& name, const api::Value& object);
  void Retire(const std::shared_ptr<const Form>& form);
  void OnReady(const std::string& name);
  void WriteStatus(const std::string& name);
  void RemoveObjects(const std::string& name);
  void ReleaseIfEmpty(const std::string& name, const std::shared_ptr<const Form>& form, const api::Kind& kind);
  void Release(const std::string& name);

  runtime::Env& env_;
  Storage& storage_;
  WebhookClient& webhooks_;
  const api::Registry& builtin_;
  const api::Kind& definitions_kind_;
  Random random_;
  std::map<std::string, Definition> definitions_;  // by name
  std::unique_ptr<api::Registry> all_;
  uint64_t listed_ = 0;  // the generation of all_
  uint64_t generation_ = 1;
  size_t starting_ = 0;  // definitions whose copies Start waits for
  runtime::Task started_;
  Alive alive_;
};

}  // namespace kp::apiserver
