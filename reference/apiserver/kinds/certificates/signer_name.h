// Names of signers, such as kubernetes.io/kube-apiserver-client, and who may act for them.
// Source: kubernetes pkg/apis/core/validation, ValidateSignerName; plugin/pkg/admission/certificates.
#pragma once

#include <string_view>

#include "reference/apiserver/kinds/checked.h"
#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

void CheckSignerName(const Checked& name);

// `verb` is "approve", "sign" or "attest".
bool MayActForSigner(const HookContext& context, std::string_view verb, std::string_view signer);

}  // namespace kp::apiserver
