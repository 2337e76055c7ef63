// The certificates of a proxy, ready for handshakes.
#pragma once

#include <memory>
#include <string>

#include "reference/addons/ingress/table.h"
#include "reference/api/value.h"
#include "reference/transport/secure.h"

namespace kp::ingress {

// The certificate and key of a Secret, of any type. The error says why no handshake is possible with it; a null
// `secret` does not exist.
Result<wire::Credential> CredentialOf(const api::Value& secret);

// For hosts without a certificate. No client trusts it.
wire::Credential MakeFallbackCredential(WallTime now);

class Certificates {
 public:
  // Forgets those that the table no longer has. Handshakes under way and open connections go on.
  void Update(const Table& table);
  // `table` is that of the last Update, and `key` one of its certificates, or null for the fallback.
  std::shared_ptr<transport::TlsContext> For(const Table& table, const std::string* key, WallTime now);

 private:
  struct Loaded {
    wire::Credential credential;
    std::shared_ptr<transport::TlsContext> context;
  };

  ByName<Loaded> loaded_;  // when they are first asked for
  std::shared_ptr<transport::TlsContext> fallback_;
};

}  // namespace kp::ingress
