// Fills the Secrets that people create for a lasting token of a ServiceAccount, and deletes those whose account is
// gone. When such a Secret is deleted, its account no longer lists it.
// Source: kubernetes pkg/controller/serviceaccount/tokens_controller.go.
#include "reference/api/codecs/json.h"
#include "reference/api/policy/account_token.h"
#include "reference/base/strings.h"
#include "reference/client/resources.h"
#include "reference/controllers/all.h"

namespace kp::controllers {
namespace {

using api::AccountToken;
using api::MetadataView;
using api::Obj;
using api::Value;
using client::kSecrets;
using client::kServiceAccounts;

// Such a token does not expire: it ends with its Secret.
Value ClaimsOf(const AccountToken& secret, const MetadataView& account) {
  const std::string subject =
      "system:serviceaccount:" + std::string(account.Namespace()) + ":" + std::string(account.Name());
  return Obj({{"iss", api::kAccountTokenIssuer},
              {"sub", subject},
              {api::kNamespaceClaim, account.Namespace()},
              {api::kSecretClaim, secret.Name()},
              {api::kAccountClaim, account.Name()},
              {api::kAccountUidClaim, account.Uid()}});
}

class AccountTokens : public Controller {
 public:
  explicit AccountTokens(const ControllerOptions& options)
      : signer_(options.token_signer), certificate_(Base64Encode(options.root_ca_pem)) {}

  std::string_view name() const override { return "serviceaccount-token"; }

  std::vector<Watch> watches() const override {
    if (signer_ == nullptr) return {};
    return {{kSecrets, WakeToken}, {kServiceAccounts, WakeTokensOfAccount}};
  }

  Plan Reconcile(const ClusterView& view, const std::string& key, WallTime) const override {
    if (const auto parts = Split(key, '/'); parts.size() == 3) return Unlist(view, parts[0], parts[1], parts[2]);
    Plan plan;
    const AccountToken secret(view.Get(kSecrets, key));
    if (!secret.IsOne() || secret.IsBeingDeleted()) return plan;
    const std::string ns(secret.Namespace());
    const std::string name(secret.Account());
    const MetadataView account(view.Get(kServiceAccounts, ns, name));
    if (account.IsAbsent() || !secret.IsOf(account)) {
      plan.guards.push_back(ObjectIsAbsent{{kServiceAccounts, ns, name, ""}, std::string(secret.AccountUid())});
      plan.writes.push_back(Write::DeleteThis(kSecrets, secret.object()));
      return plan;
    }
    const Value filled = Filled(secret, account);
    if (filled != secret.object()) plan.writes.push_back(Write::Update(client::RefTo(kSecrets, filled), filled));
    return plan;
  }

 private:
  // The key of a deleted Secret is "namespace/name/account", since nothing else records whose token it was.
  static void WakeToken(const Change& change, const ClusterView& view, Keys& keys) {
    const AccountToken secret(change.object());
    if (!secret.IsOne()) return;
    const std::string key = client::KeyOf(secret.object());
    keys.insert(key);
    if (!change.now.is_null()) return;
    const MetadataView account(view.Get(kServiceAccounts, secret.Namespace(), secret.Account()));
    if (!account.IsAbsent() && secret.IsOf(account)) keys.insert(key + "/" + std::string(account.Name()));
  }

  static Plan Unlist(const ClusterView& view, std::string_view ns, std::string_view secret, std::string_view name) {
    Plan plan;
    const Value& account = view.Get(kServiceAccounts, ns, name);
    std::vector<Value> others;
    for (const Value& listed : account["secrets"].items()) {
      if (listed["name"].AsString() != secret) others.push_back(listed);
    }
    if (others.size() == account["secrets"].size() || !view.Get(kSecrets, ns, secret).is_null()) return plan;
    const Value next = others.empty() ? account.Without("secrets") : account.With("secrets", Value::Array(others));
    plan.guards.emplace_back(ObjectIsAbsent{{kSecrets, std::string(ns), std::string(secret), ""}});
    plan.writes.push_back(Write::Update(client::RefTo(kServiceAccounts, account), next));
    return plan;
  }

  static void WakeTokensOfAccount(const Change& change, const ClusterView& view, Keys& keys) {
    const MetadataView account(change.object());
    for (const AccountToken& secret : view.List<AccountToken>(kSecrets, account.Namespace())) {
      if (secret.IsOne() && secret.Account() == account.Name()) keys.insert(client::KeyOf(secret.object()));
    }
  }

  // What somebody has written there stays, but for the certificate.
  Value Filled(const AccountToken& secret, const MetadataView& account) const {
    const Value& had = secret.object()["data"];
    Value data = had.is_null() ? Value::EmptyObject() : had;
    if (!certificate_.empty()) data = data.With("ca.crt", certificate_);
    if (data["namespace"].empty()) data = data.With("namespace", Base64Encode(account.Namespace()));
    if (data["token"].empty()) {
      data = data.With("token", Base64Encode(signer_->Sign(api::ToJson(ClaimsOf(secret, account)))));
    }
    if (data == had) return secret.object();
    return secret.object()
        .With("data", data)
        .With({"metadata", "annotations", api::kAccountUidAnnotation}, account.Uid());
  }

  const std::shared_ptr<const wire::JwtSigner> signer_;
  const std::string certificate_;  // as in a Secret
};

}  // namespace

std::unique_ptr<Controller> MakeAccountTokens(const ControllerOptions& options) {
  return std::make_unique<AccountTokens>(options);
}

}  // namespace kp::controllers
