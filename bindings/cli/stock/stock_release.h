// Finds the binaries of a Kubernetes release: in a directory, or by version in the user's cache.
#pragma once

#include <string>

#include "fixtures/stock/stock_options.h"

namespace kp::cli {

// "1.34.3" for "1.34.3" and "v1.34.3", and "1.34" for "1.34". It is empty for anything else, such as a directory.
std::string VersionNamedBy(std::string_view text);

// `wanted` is a version or a directory. A version that the cache lacks is installed there with micromamba. The
// directory must have the binaries of `components`, all of one release.
Result<fixtures::StockRelease> FindStockRelease(const std::string& wanted, const fixtures::StockComponents& components);

}  // namespace kp::cli
