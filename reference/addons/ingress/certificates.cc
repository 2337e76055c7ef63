#include "reference/addons/ingress/certificates.h"

#include "reference/base/strings.h"
#include "reference/wire/key_pair.h"

namespace kp::ingress {
namespace {

Result<std::shared_ptr<transport::TlsContext>> Load(const wire::Credential& credential) {
  return transport::TlsContext::Server({.mode = transport::TlsOptions::Mode::kTls,
                                        .certificate_pem = credential.certificate_pem,
                                        .key_pem = credential.key_pem,
                                        .alpn = {"h2", "http/1.1"}});
}

}  // namespace

Result<wire::Credential> CredentialOf(const api::Value& secret) {
  if (secret.is_null()) return Status(Code::kNotFound, "not found");
  const auto read = [&secret](std::string_view key) {
    return Base64Decode(secret["data"][key].AsString()).value_or("");
  };
  wire::Credential credential{read("tls.crt"), read("tls.key")};
  if (credential.certificate_pem.empty() || credential.key_pem.empty()) {
    return Status(Code::kInvalidArgument, "must have the keys tls.crt and tls.key");
  }
  const std::string fault = wire::FaultOfKeyPair(credential.certificate_pem, credential.key_pem);
  if (!fault.empty()) return Status(Code::kInvalidArgument, fault);
  if (const auto loaded = Load(credential); !loaded.ok()) return loaded.status();
  return credential;
}

wire::Credential MakeFallbackCredential(WallTime now) {
  const std::string name = "kubeproof ingress fallback";
  const WallTime from = now - 1h;
  const WallTime to = now + 365 * 24h;
  return *wire::MakeCertificate(
      wire::MakeAuthority(name + " authority", from, to),
      {.common_name = name, .names = {"ingress.invalid"}, .server = true, .not_before = from, .not_after = to});
}

void Certificates::Update(const Table& table) {
  std::erase_if(loaded_, [&table](const auto& entry) {
    const auto current = table.certificates.find(entry.first);
    const wire::Credential& former = entry.second.credential;
    return current == table.certificates.end() || current->second.certificate_pem != former.certificate_pem ||
           current->second.key_pem != former.key_pem;
  });
}

std::shared_ptr<transport::TlsContext> Certificates::For(const Table& table, const std::string* key, WallTime now) {
  if (key == nullptr) {
    if (fallback_ == nullptr) fallback_ = *Load(MakeFallbackCredential(now));
    return fallback_;
  }
  Loaded& loaded = loaded_[*key];
  if (loaded.context == nullptr) {
    loaded.credential = table.certificates.at(*key);
    loaded.context = *Load(loaded.credential);
  }
  return loaded.context;
}

}  // namespace kp::ingress
