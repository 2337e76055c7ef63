// The admission webhooks of the cluster: all of its MutatingWebhookConfigurations and
// ValidatingWebhookConfigurations, in the order in which they are asked.
// Source: k8s.io/apiserver/pkg/admission/configuration and plugin/webhook/generic.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/admission/admission_request.h"
#include "reference/apiserver/admission/policy_program.h"
#include "reference/apiserver/admission/settings.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/apiserver/webhooks/webhook_client.h"
#include "reference/base/random.h"
#include "reference/metrics/page.h"

namespace kp::apiserver {

struct Webhook {
  api::Value spec;            // one of the configuration's `webhooks`
  std::string configuration;  // its name
  std::string id;             // unlike that of any other
  PolicyProgram conditions;

  std::string name() const { return spec["name"].str(); }
  bool ignores_failure() const { return spec["failurePolicy"].AsString() == "Ignore"; }
};
using WebhookList = std::vector<std::shared_ptr<const Webhook>>;

class Webhooks {
 public:
  // Other kinds that have the same objects as one: its other versions, above all.
  using Equivalents = std::function<std::vector<const api::Kind*>(const api::Kind&)>;

  Webhooks(runtime::Env& env, Storage& storage, WebhookClient& client, Equivalents equivalents,
           const AdmissionSettings& settings);

  // Whether one could have a say about this kind. Those that say who may do what, and which webhooks there are, are
  // for none: a mistake in a webhook must not keep anybody from mending it.
  bool MayConcern(const api::Kind& kind);
  std::shared_ptr<const WebhookList> mutating() { return ListOf(mutating_); }
  std::shared_ptr<const WebhookList> validating() { return ListOf(validating_); }

  // The kind as which a webhook is to be asked about a request; null when it is not. An error is one of its conditions
  // that could not be evaluated.
  api::ApiResult<const api::Kind*> Match(const Webhook& webhook, const AdmissionRequest& request) const;

  void CountRejection(const std::string& labels) { ++rejections_[labels]; }
  void WriteMetrics(metrics::Page& page) const;

  runtime::Env& env() { return env_; }
  void Post(runtime::Task task) { env_.Post(alive_.Wrap(std::move(task))); }
  std::string NewUid() { return random_.Uuid(); }
  WebhookClient& client() { return client_; }

 private:
  struct Configurations {
    const api::Kind* kind = nullptr;
    bool is_enabled = true;
    std::shared_ptr<const WebhookList> list;  // null: to be read again
  };

  const std::shared_ptr<const WebhookList>& ListOf(Configurations& configurations);

  runtime::Env& env_;
  Storage& storage_;
  WebhookClient& client_;
  const Equivalents equivalents_;
  Random random_;
  Configurations mutating_;
  Configurations validating_;
  std::map<std::string, uint64_t> rejections_;  // by the labels of the metric
  Alive alive_;
};

}  // namespace kp::apiserver
