// Leads the components of a cluster through doors (api_door.h), one for each.
#pragma once

#include <memory>

#include "chaos/api/broken_api.h"
#include "fixtures/cluster/way_to_api.h"

namespace kp::chaos {

// `guarded` as ApiDoorOptions has it.
fixtures::WayToApi ThroughDoors(std::shared_ptr<BrokenApi> broken, bool guarded);

}  // namespace kp::chaos
