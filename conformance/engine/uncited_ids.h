// The statements of the roadmap and of Kubernetes that no entry of the catalogue cites.
#pragma once

#include <string>
#include <vector>

#include "conformance/catalogue.h"

namespace kp::conformance {

struct UncitedId {
  std::string id;
  std::string words;
  std::string test;     // the file of another test that checks it; "": there is none
  std::string missing;  // what is not built, or not checked
};

// Those of conformance/uncited.yaml, and the catalogue's sources that no entry cites; in the order of their IDs.
std::vector<UncitedId> UncitedIds(const Catalogue& catalogue);

std::string UncitedIdsAsText(const std::vector<UncitedId>& ids);
std::string UncitedIdsAsJson(const std::vector<UncitedId>& ids);

}  // namespace kp::conformance
