// Chooses among the endpoints of a backend, and keeps idle connections to them.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/addons/ingress/table.h"
#include "reference/runtime/env.h"

namespace kp::ingress {

class Endpoint {
 public:
  explicit Endpoint(std::string address);
  ~Endpoint();

  const std::string& address() const { return address_; }

  // The connection that was used last; null if there is none. If that was before `oldest`, all of them are closed.
  std::unique_ptr<runtime::Stream> TakeIdle(Time oldest);
  // For a connection that is between two requests.
  void KeepIdle(std::unique_ptr<runtime::Stream> stream, Time now);
  // It has left the table. Requests under way go on, and their connections are closed afterwards.
  void Retire();

  void AvoidUntil(Time time) { avoided_until_ = time; }
  bool IsAvoided(Time now) const { return now < avoided_until_; }

 private:
  struct Idle;
  void CloseIdle();

  const std::string address_;
  std::vector<std::unique_ptr<Idle>> idle_;  // the newest last
  Time avoided_until_ = Time::min();
  bool retired_ = false;
};

class Balancer {
 public:
  void Update(const Table& table);

  // Round robin. An endpoint that is avoided is chosen only if all are. Null if the backend has none.
  std::shared_ptr<Endpoint> Pick(std::string_view backend, Time now);
  bool AvoidsAll(std::string_view backend, Time now) const;

 private:
  struct Rotation {
    std::vector<std::shared_ptr<Endpoint>> endpoints;
    size_t turn = 0;
  };

  ByName<Rotation> rotations_;                   // by backend
  ByName<std::shared_ptr<Endpoint>> endpoints_;  // by address
};

}  // namespace kp::ingress
