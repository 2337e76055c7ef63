// One watch stream to one member, with every reply kept as it came. Rawer than EtcdWatch: several watches on a stream,
// any start revision, replies before they are joined to whole revisions.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "chaos/hunt/store/session.h"
#include "properties/checkers/store/watch_checker.h"

namespace kp::chaos {

struct WatchRequest {
  std::string key = std::string(1, '\0');  // with the range end below: every key
  std::string range_end = std::string(1, '\0');
  int64_t start_revision = 0;  // 0: from now
  bool progress_notify = false;
};

using SeenEvent = checkers::store::WatchEvent;

struct WatchReply {
  int64_t watch_id = 0;  // -1: for all of the stream
  int64_t revision = 0;  // of the header
  bool created = false;
  bool canceled = false;
  int64_t compact_revision = 0;
  std::vector<SeenEvent> events;  // none, and neither created nor canceled: a progress notice
};

class WatchProbe {
 public:
  WatchProbe(Session& session, int member, const std::string& token = "");
  ~WatchProbe();

  void Create(const WatchRequest& request);
  void RequestProgress();

  const std::vector<WatchReply>& replies() const { return replies_; }
  // Of all replies, in the order of arrival.
  std::vector<SeenEvent> Events() const;
  bool ended() const { return ended_; }

 private:
  class Handler;
  Session& session_;
  const int member_;
  std::vector<WatchReply> replies_;
  bool ended_ = false;
  std::unique_ptr<Handler> handler_;
  std::unique_ptr<transport::GrpcClientStream> stream_;
};

}  // namespace kp::chaos
