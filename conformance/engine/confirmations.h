// The releases of Kubernetes that have confirmed each behaviour, as conformance/releases/matrix.py recorded them.
#pragma once

#include <string>
#include <vector>

#include "conformance/catalogue.h"

namespace kp::conformance {

struct Confirmation {
  enum class State : unsigned char {
    kConfirmed,
    kStore,  // it describes etcd
    kRoadmap,
    kNewer,
    kAddOn,
    kSimulatedTime,
    kSimulator,  // it scripts containers, or makes the network lose a single request
    kDeviation,  // the releases that ran it have a known bug
    kUnconfirmed,
  };
  State state = State::kUnconfirmed;
  std::vector<std::string> releases;  // on which its test passed
  std::string reason;                 // if there are none
};

// "confirmed", "needs-add-on" and so on.
std::string_view NameOf(Confirmation::State state);

class Confirmations {
 public:
  // Each line is an ID and the releases that confirmed it, separated by spaces. A release after "!" has a known
  // deviation instead.
  explicit Confirmations(std::string_view table);
  static const Confirmations& Builtin();

  Confirmation Of(const Entry& entry) const;

 private:
  std::map<std::string, std::vector<std::string>, std::less<>> releases_;
  int64_t newest_ = 0;  // the minor number
};

}  // namespace kp::conformance
