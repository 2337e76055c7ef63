// Why a connection did not come about, in the words of Go's net package: those that people know from events of pods.
#pragma once

#include <string>

#include "reference/base/status.h"

namespace kp::containers {

// "dial 10.0.0.1:80: connection refused" -> "dial tcp 10.0.0.1:80: connect: connection refused". Others stay as they
// are.
std::string DialWords(const Status& failure);

}  // namespace kp::containers
