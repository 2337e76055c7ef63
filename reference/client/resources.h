// The resources of the built-in kinds, by name: kPods, kDeployments, kEndpointSlices.
//
// There is one for each kind in reference/api/schemas whose objects are stored. CMake writes them
// (.ci/cmake/resources.cmake), so a new kind has its own as soon as its schema is there.
#pragma once

#include "reference/client/stored_resources.h"  // generated
