// Counts how often each exemption keeps an oracle from judging an object. One that often does should be narrowed.
#pragma once

#include <cstdint>
#include <map>
#include <string>

namespace kp::hunt {

class Exemptions {
 public:
  struct Count {
    int64_t asked = 0;
    int64_t applied = 0;
  };

  // Returns `applies`.
  bool Ask(const std::string& name, bool applies) {
    ++counts_[name].asked;
    counts_[name].applied += applies ? 1 : 0;
    return applies;
  }

  void Add(const Exemptions& other) {
    for (const auto& [name, count] : other.counts_) {
      counts_[name].asked += count.asked;
      counts_[name].applied += count.applied;
    }
  }

  const std::map<std::string, Count>& counts() const { return counts_; }

 private:
  std::map<std::string, Count> counts_;
};

}  // namespace kp::hunt
