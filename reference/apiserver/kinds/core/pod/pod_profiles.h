// Profiles of AppArmor and seccomp that a pod names in annotations, as before there were fields for them.
#pragma once

#include "reference/apiserver/kinds/hooks.h"
#include "reference/apiserver/kinds/warnings.h"

namespace kp::apiserver {

// A new pod with the fields that its annotations of AppArmor stand for. Its writer is told of those.
api::Value WithAppArmorFields(const HookContext& context, const api::Value& pod);

void WarnOfPodProfile(const Checked& pod, Warnings& out);
void WarnOfContainerProfile(const Checked& pod, const Checked& container, Warnings& out);

}  // namespace kp::apiserver
