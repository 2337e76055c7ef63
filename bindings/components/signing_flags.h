// --cluster-signing-*: the authorities by which the controller manager signs certificates.
#pragma once

#include <array>
#include <string>

#include "bindings/cli/invocation/flags.h"
#include "reference/controllers/options.h"
#include "reference/runtime/env.h"

namespace kp::cli {

class SigningFlags {
 public:
  void AddTo(Flags& flags);
  // kInvalidArgument names the flag.
  Result<controllers::CertificateOptions> Read(runtime::Disk& disk) const;

 private:
  // Of one signer, or of all for which there is no other.
  struct Files {
    std::string certificate;
    std::string key;
    bool empty() const { return certificate.empty() && key.empty(); }
  };

  Files cluster_;
  std::array<Files, 4> signers_;
  std::string duration_;
};

}  // namespace kp::cli
