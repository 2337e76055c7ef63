// The shared library of bindings/python/routing. It is a part of the binary, so every form of the package has it.
#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "reference/base/embed.h"
#include "reference/base/strings.h"

#ifdef KP_ROUTING
#include KP_ROUTING_CHECKSUM
KP_EMBED(EmbeddedRouting, KP_ROUTING)
#endif

namespace kp::python {
namespace {

api::Value RoutingLibrary(Session&) {
#ifdef KP_ROUTING
  return Base64Encode(EmbeddedRouting());
#else
  return "";
#endif
}

}  // namespace

void AddRoutingLibrary(Methods& methods) { methods["routing_library"] = MethodOf(RoutingLibrary); }

}  // namespace kp::python
