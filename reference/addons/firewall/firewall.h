// Keeps what a node lets pass as the API has its NetworkPolicies.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "reference/addons/firewall/policy_book.h"
#include "reference/client/informer.h"

namespace kp::firewall {

// What makes a node's kernel follow the rules.
class Filter {
 public:
  virtual ~Filter() = default;
  // These and no others. After an error it has to be told everything again.
  virtual Status Follow(const NodeRules& rules) = 0;
};

class Firewall {
 public:
  // `client` is of somebody who may list pods, namespaces and NetworkPolicies, which a node may not.
  static Result<std::unique_ptr<Firewall>> Create(runtime::Env& env, const client::KubeClientOptions& client,
                                                  std::string node, std::unique_ptr<Filter> filter);

  // A new pod of this node, with its addresses, which the API does not know yet. `then` is called when the rules count
  // for it; after a while also when that cannot be known.
  void Admit(const api::Value& pod, runtime::Task then);

 private:
  api::Value WithAddress(const api::Value& pod);
  Firewall(runtime::Env& env, std::unique_ptr<client::KubeClient> client, std::string node,
           std::unique_ptr<Filter> filter);
  void Wake();
  void Work();

  runtime::Env& env_;
  std::unique_ptr<client::KubeClient> client_;
  const std::string node_;
  std::unique_ptr<Filter> filter_;
  PolicyBook book_;
  client::Informer policies_;
  // Most clusters have no policies, and do without these.
  client::Informer namespaces_;
  client::Informer pods_;
  bool looks_at_pods_ = false;
  bool follows_ = false;  // what has been listed
  bool posted_ = false;
  std::map<std::string, api::Value> addresses_;  // status of pods that the API has none for, by UID
  std::map<int, runtime::Task> waiting_;         // for the first rules
  int last_waiting_ = 0;
  runtime::Timer retry_;
  Alive alive_;
};

}  // namespace kp::firewall
