// What the clients of a member call, how that ends, and how much of it there is: grpc_server_* and
// etcd_network_client_grpc_* of the metrics.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <string>

#include "reference/metrics/histogram.h"
#include "reference/runtime/env.h"
#include "reference/transport/grpc.h"

namespace kp::store {

struct CallCount {
  std::string type;  // "unary", "server_stream", "bidi_stream"
  uint64_t started = 0;
  std::array<uint64_t, 17> handled{};  // by gRPC's codes
  // The buckets are those that Prometheus' libraries begin with.
  metrics::Histogram seconds{{5ms, 10ms, 25ms, 50ms, 100ms, 250ms, 500ms, 1s, 2500ms, 5s, 10s}};
};

class CallCounters {
 public:
  explicit CallCounters(runtime::Env& env) : env_(env) {}
  CallCounters(const CallCounters&) = delete;
  CallCounters& operator=(const CallCounters&) = delete;

  // Makes each method count; must outlive them. May be called for several sets of the same methods.
  void Watch(transport::GrpcServices& services);

  const std::map<std::string, CallCount, std::less<>>& calls() const { return calls_; }  // "/etcdserverpb.KV/Range"
  uint64_t sent_bytes() const { return sent_bytes_; }                                    // of messages, as etcd counts
  uint64_t received_bytes() const { return received_bytes_; }

 private:
  class Stream;
  class StreamHandler;

  void OnHandled(CallCount& count, Code code, Time started);

  runtime::Env& env_;
  std::map<std::string, CallCount, std::less<>> calls_;
  uint64_t sent_bytes_ = 0;
  uint64_t received_bytes_ = 0;
};

}  // namespace kp::store
