// /healthz, /livez and /readyz: named checks, each also a path of its own. /metrics/slis has their results.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/apiserver/rest/call.h"

namespace kp::apiserver {

class Health {
 public:
  explicit Health(WallTime started) : started_(started) {}

  // "" is well; else what is wrong.
  using Check = std::function<void(std::function<void(std::string)> done)>;

  // `ready_only` checks are left out of /livez and /healthz. All checks are added before the first request.
  void Add(std::string name, Check check, bool ready_only = false);
  // False when the path is none of these or names no check.
  bool Serve(const SharedCall& call);

 private:
  struct Results {
    bool is_healthy = false;  // the last one
    std::map<std::string_view, uint64_t> by_status;
  };
  struct Named {
    std::string name;
    Check check;
    bool ready_only;
    std::map<std::string, Results> by_endpoint = {};
  };
  struct Run;
  std::string Indicators() const;
  bool ServeOne(const SharedCall& call, std::string_view endpoint, std::string_view name);

  const WallTime started_;
  std::vector<Named> checks_;
};

}  // namespace kp::apiserver
