// Chooses a value in each of several dimensions, so that all pairs of values soon occur together.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "reference/base/random.h"

namespace kp::hunt {

using Dimensions = std::map<std::string, std::vector<std::string>>;
using Choice = std::map<std::string, std::string>;  // by dimension

class Pairs {
 public:
  // Completes `given` with the one of a few random candidates that has the most new pairs.
  Choice Draw(const Dimensions& dimensions, const Choice& given, Random& random) const;
  void Use(const Choice& choice);

  size_t covered() const { return used_.size(); }

 private:
  std::set<std::string> used_;
};

}  // namespace kp::hunt
