// API faults for components whose proxies are in another process, `kubeproof up --control SOCKET --api-faults`.
//
// The control socket gets two more verbs. {"verb": "begin-api", "fault": {...}, "revision": "12"} is answered with
// {"number": 1}, and {"verb": "end-api", "number": 1} with {"effects": 3}.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>

#include "chaos/api/broken_api.h"
#include "fixtures/control/control_line.h"

namespace kp::chaos {

// Each fault holds for the proxies of this process, and for those of the other one.
class ForwardedApi : public BrokenApi {
 public:
  explicit ForwardedApi(std::shared_ptr<fixtures::ControlLine> line) : line_(std::move(line)) {}

  uint64_t Begin(const Fault& what, const std::string& revision) override;
  uint64_t End(uint64_t number) override;

 private:
  std::shared_ptr<fixtures::ControlLine> line_;
  std::map<uint64_t, api::Value> remote_numbers_;
};

// The other end of a ForwardedApi.
class ApiFaultReceiver {
 public:
  explicit ApiFaultReceiver(std::shared_ptr<BrokenApi> api) : api_(std::move(api)) {}

  // Returns null for another verb.
  api::Value Answer(const api::Value& question);
  void EndAll();

 private:
  std::shared_ptr<BrokenApi> api_;
  std::set<uint64_t> begun_;
};

}  // namespace kp::chaos
