// The tests of Kubernetes' own conformance suite, and which behaviours cover them.
#pragma once

#include <string>
#include <vector>

#include "conformance/catalogue.h"

namespace kp::conformance {

struct OfficialTest {
  std::string name;
  std::vector<std::string> behaviours;  // that cover it together
  std::string needs;                    // where none does: why not
};

// In the order of their names.
std::vector<OfficialTest> OfficialTests(const Catalogue& catalogue);

// A line for each, and how many are covered, for all and for each group of authors.
std::string OfficialTestsAsText(const std::vector<OfficialTest>& tests);
std::string OfficialTestsAsJson(const std::vector<OfficialTest>& tests);

}  // namespace kp::conformance
