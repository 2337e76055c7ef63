// Who of the requests that wait comes next: the seats of a server, shared out to priority levels, and in each level to
// flows.
//
// A level can always take the seats that are its own, and beyond that what others do not keep for themselves. A flow
// that sends much fills a few of its level's queues; others find shorter ones. The queue whose requests have had the
// least comes next.
// Source: https://kubernetes.io/docs/concepts/cluster-administration/flow-control/.
#pragma once

#include <cstdint>
#include <deque>
#include <limits>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "reference/api/value.h"

namespace kp::apiserver {

class Seats {
 public:
  explicit Seats(int total) : total_(total) {}

  // The levels from now on, as PriorityLevelConfigurations. Requests of one that is gone keep their seats.
  void Configure(const std::vector<api::Value>& levels);

  enum class Turn : unsigned char { kNow, kLater, kNever };
  // `flow` is the same for all requests of one flow. `number` is what TakeNext gives back.
  Turn Ask(const std::string& level, uint64_t flow, int seats, uint64_t number);
  // A request that had its turn is done.
  void Return(const std::string& level, int seats);
  // The number of a request that waited and has its turn now; 0 if there is none.
  uint64_t TakeNext();
  // It waits no more; false if it does not wait.
  bool Withdraw(uint64_t number);

  // The level must have been configured.
  int NominalOf(const std::string& level) const { return levels_.at(level).own; }

 private:
  struct Waiting {
    uint64_t number = 0;
    int seats = 0;
  };
  struct Queue {
    std::deque<Waiting> requests;
    double served = 0;  // seats that it has had, in the time of its level
  };
  struct Level {
    bool exempt = false;
    bool is_jail = false;  // it queues, and neither has nor borrows seats
    int own = 0;           // seats
    int kept = 0;          // of these, that are not lent
    int most = 0;          // with borrowed ones
    int in_use = 0;
    size_t hand = 1;
    size_t length = 0;  // of a queue, at most
    size_t waiting = 0;
    double time = 0;
    std::vector<Queue> queues;  // none: who has no seat is refused
  };

  bool HasRoom(const Level& level, int seats) const;
  static Queue& ShortestFor(Level& level, uint64_t flow);
  static Queue* NextOf(Level& level);

  const int total_;
  std::map<std::string, Level, std::less<>> levels_;
};

}  // namespace kp::apiserver
