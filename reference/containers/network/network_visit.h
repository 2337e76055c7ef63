// The calling thread's stay in another network: a namespace, or one that is played on the loopback range.
#pragma once

#include <optional>
#include <string>

#include "reference/containers/kernel/files.h"
#include "reference/runtime/address_map.h"

namespace kp::containers {

class NetworkVisit {
 public:
  // "" stays where it is. A folder is a LoopbackNetwork: there the addresses mean others while this lasts.
  explicit NetworkVisit(const std::string& path);
  explicit NetworkVisit(const Fd& network);
  ~NetworkVisit();
  NetworkVisit(const NetworkVisit&) = delete;
  NetworkVisit& operator=(const NetworkVisit&) = delete;

  // Why it did not get there.
  const Status& status() const { return status_; }

 private:
  void Enter(int network);

  Fd home_;
  std::optional<runtime::AddressMap> map_;
  const runtime::AddressMap* map_at_home_ = nullptr;
  Status status_;
};

Result<Fd> OurNetwork();
// A new one, which lasts as long as something holds it.
Result<Fd> MakeNetwork();

}  // namespace kp::containers
