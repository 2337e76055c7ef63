// Objects of a custom kind in all its versions, where a webhook of the cluster converts them.
//
// Whoever reads an object does so in one step, and cannot wait. So objects are learnt first: from then on, they are
// known in that version, for a while.
// Source: k8s.io/apiextensions-apiserver/pkg/apiserver/conversion.
#pragma once

#include <string>
#include <vector>

#include "reference/api/api_status.h"
#include "reference/api/custom_schema.h"
#include "reference/api/schema.h"
#include "reference/api/value.h"
#include "reference/apiserver/webhooks/webhook_client.h"
#include "reference/base/completion.h"
#include "reference/base/random.h"
#include "reference/base/text_hash.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

class Conversion : public api::CustomVersions {
 public:
  using Objects = std::vector<api::Value>;

  // `definition` has one with strategy Webhook.
  Conversion(runtime::Env& env, WebhookClient& client, const api::Value& definition);

  api::Value In(const api::Kind& kind, const api::Value& stored) const override;
  bool Knows(const api::Kind& kind, const Objects& stored) const;
  // Asks for those that are not known in the version of `kind`. Afterwards all are, or the webhook failed.
  void Learn(const api::Kind& kind, const Objects& stored, Completion<api::ApiStatus> done);
  // Objects that are not stored.
  void Convert(const Objects& objects, const std::string& api_version, const Completion<api::ApiResult<Objects>>& done);

 private:
  const api::Value* Find(const std::string& content) const;

  runtime::Env& env_;
  WebhookClient& client_;
  const api::Value settings_;
  Random random_;
  // By version and content. When the newer ones are many, the older ones are forgotten.
  TextMap<api::Value> newer_;
  TextMap<api::Value> older_;
  Alive alive_;
};

// Fails with 500 for an object that is stored in a version which its definition no longer has. `stored` may be null.
api::ApiStatus CheckStoredVersion(const api::Kind& kind, const api::Value& stored);

// Null for a kind without.
Conversion* ConversionOf(const api::Kind& kind);

}  // namespace kp::apiserver
