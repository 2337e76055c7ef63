// The faults of Scope::kApi, which the proxy injects into the requests and watches of a client for a period.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "chaos/api/broken_api.h"
#include "chaos/faults/timed_fault.h"

namespace kp::chaos {

class ClientFault final : public ActiveFault {
 public:
  // Passes on the resourceVersion that stale reads are to show. It is not called for other faults.
  using FindRevision = std::function<void(Completion<Result<std::string>>)>;

  // `api` must outlive the fault. If it is null, the fault fails to begin. `name` is the description that Begin
  // returns.
  ClientFault(BrokenApi* api, Fault what, std::string name, FindRevision find_revision);
  // Undoes the fault, so the event loops of the proxies must still exist.
  ~ClientFault() override;

  void Begin(Duration duration, Completion<Result<std::string>> done) override;
  void End(std::function<void()> done) override;
  FaultEffect Effect() const override;

 private:
  BrokenApi* const api_;
  const Fault what_;
  const std::string name_;
  const FindRevision find_revision_;
  uint64_t number_ = 0;  // It is 0 unless the fault is in force.
  uint64_t hits_ = 0;
  Alive alive_;
};

// These two are for a hunt, which holds a fault from one of its steps to another. Neither needs the event loop to run.
// The first returns a fault that is in force. The second ends it, and returns whether it was shown to have had an
// effect, which is false for null.
std::unique_ptr<TimedFault> BeginClientFault(runtime::Env& env, BrokenApi& api, const Fault& what,
                                             const std::string& revision = "");
bool EndClientFault(std::unique_ptr<TimedFault> fault);

}  // namespace kp::chaos
