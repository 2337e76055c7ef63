#include "reference/apiserver/kinds/hooks.h"

namespace kp::apiserver {

KindHooks ComponentStatusHooks() { return {.deprecation = "v1 ComponentStatus is deprecated in v1.19+"}; }

}  // namespace kp::apiserver
