#include "chaos/hunt/store/watch_probe.h"

#include "reference/store/etcd.pb.h"

namespace kp::chaos {

class WatchProbe::Handler : public transport::GrpcClientStreamHandler {
 public:
  explicit Handler(WatchProbe& probe) : probe_(probe) {}

  void OnMessage(std::string_view bytes) override {
    etcdserverpb::WatchResponse reply;
    if (!reply.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()))) return;
    WatchReply seen{.watch_id = reply.watch_id(),
                    .revision = reply.header().revision(),
                    .created = reply.created(),
                    .canceled = reply.canceled(),
                    .compact_revision = reply.compact_revision(),
                    .events = {}};
    for (const mvccpb::Event& event : reply.events()) {
      seen.events.push_back({event.kv().mod_revision(), event.kv().key(), event.type() == mvccpb::Event::DELETE});
    }
    probe_.replies_.push_back(std::move(seen));
    probe_.session_.Record(history::EventType::kInfo, probe_.member_, "Watch reply", ToValue(reply));
  }
  void OnEnd(const Status& status) override {
    probe_.ended_ = true;
    probe_.session_.Record(history::EventType::kInfo, probe_.member_, "Watch end", status.message());
  }

 private:
  WatchProbe& probe_;
};

WatchProbe::WatchProbe(Session& session, int member, const std::string& token)
    : session_(session), member_(member), handler_(std::make_unique<Handler>(*this)) {
  transport::Headers metadata;
  if (!token.empty()) metadata.Add("token", token);
  stream_ = session.Channel(member).OpenStream("/etcdserverpb.Watch/Watch", metadata, handler_.get());
}

WatchProbe::~WatchProbe() = default;

void WatchProbe::Create(const WatchRequest& request) {
  etcdserverpb::WatchRequest message;
  auto* create = message.mutable_create_request();
  create->set_key(request.key);
  create->set_range_end(request.range_end);
  create->set_start_revision(request.start_revision);
  create->set_progress_notify(request.progress_notify);
  session_.Record(history::EventType::kInfo, member_, "Watch request", ToValue(message));
  stream_->Send(message.SerializeAsString());
}

void WatchProbe::RequestProgress() {
  etcdserverpb::WatchRequest message;
  message.mutable_progress_request();
  session_.Record(history::EventType::kInfo, member_, "Watch request", ToValue(message));
  stream_->Send(message.SerializeAsString());
}

std::vector<SeenEvent> WatchProbe::Events() const {
  std::vector<SeenEvent> events;
  for (const WatchReply& reply : replies_) events.insert(events.end(), reply.events.begin(), reply.events.end());
  return events;
}

}  // namespace kp::chaos
