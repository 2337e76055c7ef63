// The table of all calls that Python can make, for both the extension module and the socket.
#pragma once

#include <string_view>

#include "bindings/python/core/session.h"

namespace kp::python {

// `version` must outlive the table.
Methods AllMethods(std::string_view version);

}  // namespace kp::python
