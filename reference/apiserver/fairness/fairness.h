// Priority and fairness: a server that is asked too much does first what is important, and leaves nobody out.
//
// FlowSchemas sort requests into flows, PriorityLevelConfigurations say how many of them run at a time. Who has to wait
// too long, or finds no place to wait, is told to come back.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "reference/api/value.h"
#include "reference/apiserver/fairness/seats.h"
#include "reference/apiserver/rest/call.h"
#include "reference/apiserver/storage/storage.h"
#include "reference/base/text_hash.h"
#include "reference/metrics/page.h"
#include "reference/runtime/env.h"

namespace kp::apiserver {

class Fairness {
 public:
  Fairness(runtime::Env& env, Storage& storage, size_t seats);

  // Runs `then` when it is the turn of `call`, or refuses it.
  void Admit(const SharedCall& call, runtime::Task then);
  void WriteMetrics(metrics::Page& page) const;

 private:
  // The metrics of one schema at one level.
  struct Counts {
    int64_t executing_requests = 0;
    int64_t executing_seats = 0;
    int64_t queued_requests = 0;
    int64_t queued_seats = 0;
    int64_t dispatched = 0;
  };
  struct Guest {
    SharedCall call;
    std::string level;
    int seats = 1;
    runtime::Task then;
    Counts* counts = nullptr;
  };

  void Learn();
  void TellOfMissingLevels();
  const api::Value* SchemaFor(const Call& call);
  int SeatsFor(const Call& call) const;
  void Start(const Guest& guest);
  void Leave(const std::string& level, int seats, Counts& counts);
  Guest Dequeue(uint64_t number);
  void GiveUp(uint64_t number);

  runtime::Env& env_;
  Storage& storage_;
  Seats seats_;
  bool changed_ = true;
  std::vector<api::Value> schemas_;  // in the order in which they count
  std::map<std::string, std::string, std::less<>> level_uids_;
  TextMap<const api::Value*> matched_;  // the schemas of recent requests, by all that a schema can select
  std::string key_;
  std::map<uint64_t, Guest> waiting_;
  std::map<std::pair<std::string, std::string>, Counts> counts_;  // by schema and level; never erased
  uint64_t last_ = 0;
  Alive alive_;
};

}  // namespace kp::apiserver
