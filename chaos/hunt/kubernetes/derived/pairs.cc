#include "chaos/hunt/kubernetes/derived/pairs.h"

#include <set>

namespace kp::hunt {
namespace {

constexpr int kCandidates = 8;

std::vector<std::string> PairsOf(const Choice& choice) {
  std::vector<std::string> pairs;
  for (auto one = choice.begin(); one != choice.end(); ++one) {
    for (auto other = std::next(one); other != choice.end(); ++other)
      pairs.push_back(one->first + "=" + one->second + " " + other->first + "=" + other->second);
  }
  return pairs;
}

}  // namespace

Choice Pairs::Draw(const Dimensions& dimensions, const Choice& given, Random& random) const {
  Choice best;
  int best_gain = -1;
  for (int i = 0; i < kCandidates; ++i) {
    Choice candidate = given;
    for (const auto& [name, values] : dimensions) candidate.emplace(name, values[random.Below(values.size())]);
    int gain = 0;
    for (const std::string& pair : PairsOf(candidate)) gain += used_.contains(pair) ? 0 : 1;
    if (gain <= best_gain) continue;
    best = candidate;
    best_gain = gain;
  }
  return best;
}

void Pairs::Use(const Choice& choice) {
  for (const std::string& pair : PairsOf(choice)) used_.insert(pair);
}

}  // namespace kp::hunt
