// Calls to the members of a store, one after the other, each put on record: what a hunt asks and what it is told.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "fixtures/backends/stores/store_cluster.h"
#include "properties/history/operation.h"

namespace google::protobuf {
class Message;
}

namespace kp::chaos {

class Session {
 public:
  explicit Session(fixtures::StoreCluster& cluster) : cluster_(cluster), started_(cluster.env().Now()) {}

  fixtures::StoreCluster& cluster() { return cluster_; }
  fixtures::FaultPort& faults() { return *cluster_.faults(); }
  transport::GrpcChannel& Channel(int member);

  // `method` is "KV/Put". With a token as that user.
  Status Call(int member, const std::string& method, const google::protobuf::Message& request,
              google::protobuf::Message* reply, const std::string& token = "");
  // Ctrl-C ends this early, so that the trial's result means nothing.
  void Sleep(Duration time);
  // Polls; false when it does not hold in time.
  bool Until(const std::function<bool()>& holds, Duration budget);

  // For what is too much to record call by call, and for faults.
  void Note(const std::string& what, api::Value detail = {});
  void Record(history::EventType type, int64_t process, const std::string& function, api::Value value);
  const std::vector<history::Event>& history() const { return history_; }

 private:
  fixtures::StoreCluster& cluster_;
  const Time started_;
  std::map<int, std::unique_ptr<client::EtcdClient>> clients_;
  std::vector<history::Event> history_;
};

// As the etcd API has it in JSON, with keys and values as text where they are text.
api::Value ToValue(const google::protobuf::Message& message);

}  // namespace kp::chaos
