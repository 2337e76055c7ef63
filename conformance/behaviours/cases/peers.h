// The programs that a case plays itself, such as an extension API server or a CSI driver.
#pragma once

#include <memory>
#include <string>

#include "conformance/behaviours/cases/variables.h"

namespace kp::conformance::cases {

// A peer runs until it is destroyed, at the end of its case.
class Peer {
 public:
  virtual ~Peer() = default;
};

// Each function sets the variable that the step's verb names. `own` begins the name of each cluster-scoped object.
std::unique_ptr<Peer> StartServer(Context& t, Variables& variables, const std::string& own, const Value& step);
std::unique_ptr<Peer> StartRegistry(Context& t, Variables& variables, const std::string& own, const Value& step);
std::unique_ptr<Peer> StartPlugin(Context& t, Variables& variables, const std::string& own, const Value& step);

}  // namespace kp::conformance::cases
