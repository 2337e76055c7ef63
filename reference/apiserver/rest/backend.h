// What the handlers of requests share: the verbs in this folder, and the endpoints beside it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "reference/api/schema.h"
#include "reference/apiserver/auth/authn.h"
#include "reference/apiserver/auth/authz.h"
#include "reference/apiserver/auth/rbac_policy.h"
#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/rest/call.h"
#include "reference/apiserver/rest/encoded_items.h"
#include "reference/apiserver/storage/lister.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/apiserver/storage/watch_stream.h"
#include "reference/apiserver/webhooks/reviews.h"
#include "reference/runtime/env.h"
#include "reference/wire/jwt.h"

namespace kp::apiserver {

// What tokens of service accounts are made with.
struct TokenIssuer {
  std::unique_ptr<wire::JwtSigner> signer;  // null: none are
  std::string issuer;
  std::vector<std::string> audiences;  // of tokens that name none
};

struct Backend {
  runtime::Env& env;
  Storage& storage;
  const api::Registry& registry;
  const RbacPolicy& policy;
  const Authorizer& authorizer;
  Authenticator& authenticator;
  Webhooks& webhooks;
  const AdmissionSettings& admission;
  TokenIssuer tokens;
  Random random;
  Lister lister;
  EncodedItems encoded_items;
  std::map<uint64_t, std::unique_ptr<WatchStream>> watches;  // those that are open
  uint64_t last_watch = 0;
  Alive alive;  // for all that a handler waits for

  // The world as the hooks of a kind may see it while they judge `call`.
  HookContext ContextOf(const SharedCall& call);
  // Null when no webhook has a say about what the call writes.
  std::shared_ptr<Reviews> ReviewsOf(const Call& call);
  // How a write of the call is stored.
  StoreOptions OptionsOf(const SharedCall& call);
  // Changes the object that `call` names; a dry run only tries it. The second one answers with the object.
  void Modify(const SharedCall& call, Decide decide, std::function<void(const api::ApiResult<Outcome>&)> then);
  void Modify(const SharedCall& call, Decide decide);
  void Answer(const SharedCall& call, const api::ApiResult<Outcome>& outcome);
};

// The object that `call` names.
ObjectKey KeyOf(const Call& call);

}  // namespace kp::apiserver
