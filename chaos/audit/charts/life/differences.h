// The differences between a manifest and a stored object, as Flux and Argo CD see them.
#pragma once

#include <string>
#include <vector>

#include "chaos/audit/charts/inputs/deployment.h"
#include "chaos/audit/charts/inputs/manifest.h"
#include "reference/api/schema.h"

namespace kp::chaos::charts {

// Returns the entry's object, in which the ignored fields are those of `other`.
api::Value WithIgnoredOf(const api::Value& other, const Entry& entry, const std::vector<IgnoredField>& ignored);

// Removes the fields that `type` does not have, and appends their paths to `dropped`.
api::Value WithoutUnknown(const api::Value& value, const api::Message& type, const std::string& path,
                          std::vector<std::string>& dropped);

// The path of the first value of a manifest that the stored object does not have, or "".
std::string FirstLost(const api::Value& wanted, const api::Value& live);

}  // namespace kp::chaos::charts
