// Requests to an API server that pass through a proxy of ours.
#pragma once

#include <string_view>

#include "reference/transport/http.h"

namespace kp::chaos {

// With a Status, as an API server refuses it.
void Refuse(transport::HttpResponder& responder, int code, std::string_view reason, std::string_view message);

// One by which a client changes what others see: not its leases, events and questions about rights.
bool IsWrite(const transport::HttpRequest& request);

// The headers that are not about one connection alone, and show nobody's credentials.
transport::Headers PassedOn(const transport::Headers& headers);

}  // namespace kp::chaos
