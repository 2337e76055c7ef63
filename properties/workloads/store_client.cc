// All of a store's API, in the words of the checkers of revisions, watches and leases. A watch listens for a while and
// tells what it heard. Its call may also have "for", which is that time in nanoseconds, "until", which is a revision
// whose events end it early, and "progress", which requests a progress notification.
#include "properties/workloads/clients.h"
#include "properties/workloads/store_words.h"
#include "reference/store/etcd.pb.h"

namespace kp::workloads {
namespace {

using api::Obj;
using api::Value;
using history::Event;

constexpr Duration kListening = 2s;

// One watch, from its request until its time is over or it is ended.
class Listening final : public client::EtcdWatchHandler {
 public:
  Listening(runtime::Env& env, client::EtcdClient& store, const Event& call, Completion<Event> done)
      : env_(env), call_(call), called_(env.Now()), done_(std::move(done)), end_(env) {
    client::EtcdWatchOptions options{.key = call.value["key"].str(),
                                     .range_end = call.value["end"].str(),
                                     .start_revision = call.value["revision"].AsInt(),
                                     .prev_kv = call.value["prev"].AsBool()};
    watch_ = store.Watch(options, this);
    if (call.value["progress"].AsBool()) watch_->RequestProgress();
    end_.Start(Duration(call.value["for"].AsInt(kListening.count())), [this] { End(); });
  }

  void OnCreated(int64_t revision) override { Hear(revision, {{"created", true}}); }

  void OnEvents(int64_t revision, const std::vector<client::EtcdEvent>& events) override {
    if (events.empty()) return Hear(revision, {{"progress", true}});
    std::vector<Value> heard;
    for (const client::EtcdEvent& event : events) {
      Value told = Obj({{"type", event.is_delete ? "delete" : "put"}, {"kv", PairOf(event.kv)}});
      heard.push_back(event.previous ? told.With("prev", PairOf(*event.previous)) : told);
    }
    Hear(revision, {{"events", Value::Array(std::move(heard))}});
    if (events.back().kv.mod_revision >= call_.value["until"].AsInt(INT64_MAX)) end_.Start(0s, [this] { End(); });
  }

  void OnEnd(const Status&, int64_t compact_revision) override {
    if (compact_revision > 0) Hear(0, {{"canceled", true}, {"compact", compact_revision}});
    // Not from here: the watch is in the middle of its last call.
    end_.Start(Duration(0), [this] { End(); });
  }

 private:
  void Hear(int64_t revision, std::vector<api::Member> members) {
    members.push_back({"revision", revision});
    members.push_back({"time", call_.time + (env_.Now() - called_).count()});
    responses_.push_back(Value::Object(std::move(members)));
  }

  void End() {
    watch_.reset();
    const auto done = std::move(done_);
    done(Succeed(call_, Obj({{"responses", Value::Array(std::move(responses_))}})));
  }

  runtime::Env& env_;
  const Event call_;
  const Time called_;
  Completion<Event> done_;
  std::vector<Value> responses_;
  runtime::Timer end_;
  std::unique_ptr<client::EtcdWatch> watch_;
};

// A renewal is a stream of one request and one answer.
class Renewal final : public transport::GrpcClientStreamHandler {
 public:
  Renewal(runtime::Env& env, client::EtcdClient& store, const Event& call, Duration timeout, Completion<Event> done)
      : call_(call), done_(std::move(done)), end_(env) {
    etcdserverpb::LeaseKeepAliveRequest request;
    request.set_id(call.value["lease"].AsInt());
    stream_ = store.channel().OpenStream("/etcdserverpb.Lease/LeaseKeepAlive", {}, this);
    stream_->Send(request.SerializeAsString());
    end_.Start(timeout, [this] { End(EndBy(call_, Status(Code::kDeadlineExceeded, "no answer"), Effect::kWrites)); });
  }

  void OnMessage(std::string_view message) override {
    etcdserverpb::LeaseKeepAliveResponse reply;
    const bool read = reply.ParseFromArray(message.data(), static_cast<int>(message.size()));
    EndLater(read ? Succeed(call_, Obj({{"ttl", reply.ttl()}}))
                  : EndBy(call_, Status(Code::kInternal, "malformed reply"), Effect::kWrites));
  }
  void OnEnd(const Status& status) override {
    const Status why = status.ok() ? Status(Code::kUnavailable, "the stream ended") : status;
    if (!answered_) EndLater(EndBy(call_, why, Effect::kWrites));
  }

 private:
  // The stream is in the middle of its call.
  void EndLater(Event end) {
    answered_ = true;
    end_.Start(Duration(0), [this, end = std::move(end)] { End(end); });
  }
  void End(const Event& end) {
    stream_.reset();
    const auto done = std::move(done_);
    done(end);
  }

  const Event call_;
  Completion<Event> done_;
  bool answered_ = false;
  runtime::Timer end_;
  std::unique_ptr<transport::GrpcClientStream> stream_;
};

class Store final : public Client {
 public:
  Store(runtime::Env& env, std::unique_ptr<StoreSession> store, Duration timeout)
      : env_(env), timeout_(timeout), store_(std::move(store)) {}

  void Invoke(const Event& call, Completion<Event> done) override {
    // What the last call left is over by now.
    if (call.function == "watch") {
      watch_ = std::make_unique<Listening>(env_, store_->client(), call, std::move(done));
      return;
    }
    if (call.function == "keep-alive") {
      renewal_ = std::make_unique<Renewal>(env_, store_->client(), call, timeout_, std::move(done));
      return;
    }
    WireCall wire = ToWire(call.function, call.value);
    const Effect effect = call.function == "range" ? Effect::kReads : Effect::kWrites;
    store_->Call(wire.method, std::move(wire.request),
                 [call, effect, done = std::move(done)](const Result<std::string>& reply) {
                   if (!reply.ok()) return done(EndBy(call, reply.error(), effect));
                   const Result<Value> seen = FromWire(call.function, call.value, *reply);
                   done(seen.ok() ? Succeed(call, *seen) : EndBy(call, seen.error(), effect));
                 });
  }

 private:
  runtime::Env& env_;
  const Duration timeout_;
  std::unique_ptr<StoreSession> store_;
  std::unique_ptr<Listening> watch_;
  std::unique_ptr<Renewal> renewal_;
};

}  // namespace

Result<std::unique_ptr<Client>> OpenStore(fixtures::Cluster& cluster, const ClientOptions& options) {
  Result<std::unique_ptr<StoreSession>> store = StoreSession::Open(cluster, options);
  if (!store.ok()) return store.error();
  return std::unique_ptr<Client>(std::make_unique<Store>(cluster.env(), std::move(*store), options.timeout));
}

}  // namespace kp::workloads
