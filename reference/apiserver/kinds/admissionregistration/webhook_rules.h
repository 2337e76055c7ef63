// What every configuration of a webhook must say: where its server is, and which reviews it understands.
// Source: k8s.io/apiserver/pkg/util/webhook, ValidateWebhookURL and ValidateWebhookService.
#pragma once

#include "reference/apiserver/kinds/checked.h"

namespace kp::apiserver {

// A clientConfig.
void CheckWebhookServer(const Checked& server);
// v1 or v1beta1 must be among them.
void CheckReviewVersions(const Checked& versions);

}  // namespace kp::apiserver
