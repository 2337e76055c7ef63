// The store's etcd v3 API: the usual operations in a short form, and any method by its name, with messages in the JSON
// form of etcd's gateway. kubeproof/store.py makes plain calls of them.
#include <algorithm>
#include <deque>
#include <map>

#include "bindings/python/core/held_cluster.h"
#include "bindings/python/core/method.h"
#include "bindings/python/core/store_operation.h"
#include "reference/store/gateway/gateway_json.h"

namespace kp::python {
namespace {

// Unless it `stays` with one member, a client goes to the next one after a call without a response: a member that is
// silent keeps its connections.
class Store : public Object {
 public:
  // `member` below 0: any.
  Store(HeldCluster held, int member, bool stays) : held_(std::move(held)), member_(member), stays_(stays) {
    Client(member_);
    streams_ = Connect(member_);
  }

  transport::GrpcChannel& channel() { return Client(member_).channel(); }
  // Apart from the calls.
  transport::GrpcChannel& streams() const { return streams_->channel(); }
  const HeldCluster& held() const { return held_; }

  void AvoidMember() {
    if (stays_) return Client(member_).channel().Reset();
    const int next = std::max(member_, 0) + 1;  // "any" has begun with the first
    member_ = held_->cluster().StoreClientOf(next).ok() ? next : -1;
  }

 private:
  std::unique_ptr<client::EtcdClient> Connect(int member) const {
    fixtures::Cluster& cluster = held_->cluster();
    return Must(member < 0 ? cluster.StoreClient() : cluster.StoreClientOf(member));
  }
  // Kept: others may wait for responses to calls that went to a member before.
  client::EtcdClient& Client(int member) {
    std::unique_ptr<client::EtcdClient>& client = clients_[member];
    if (!client) client = Connect(member);
    return *client;
  }

  HeldCluster held_;
  int member_;
  bool stays_;
  std::map<int, std::unique_ptr<client::EtcdClient>> clients_;
  std::unique_ptr<client::EtcdClient> streams_;
};

std::string RequestBytes(const std::string& method, const std::string& json) {
  std::vector<std::string> messages = Must(store::RequestsFromJson(method, json));
  if (messages.size() != 1) Raise({Code::kInvalidArgument, "one request message is expected"});
  return std::move(messages[0]);
}

class Stream : public Awaited, public transport::GrpcClientStreamHandler {
 public:
  Stream(const Store& store, std::string method) : held_(store.held()), method_(std::move(method)) {
    stream_ = store.streams().OpenStream(method_, {}, this);
  }
  void OnMessage(std::string_view message) override {
    messages_.emplace_back(message);
    Notify();
  }
  void OnEnd(const Status& status) override {
    end_ = status;
    Notify();
  }
  bool ready() const override { return !messages_.empty() || end_; }

  void Send(const std::string& json) {
    std::string bytes = RequestBytes(method_, json);
    if (!stream_ || end_) return;
    stream_->Send(std::move(bytes));
    // Go's gRPC calls such a method when it knows that there is no other request.
    if (store::TakesOneRequest(method_)) stream_->CloseSend();
  }
  // The next message, or null when the stream has ended without an error.
  api::Value Take() override {
    if (messages_.empty()) {
      if (end_ && !end_->ok()) RaiseStoreError(*end_);
      return nullptr;
    }
    const std::string message = std::move(messages_.front());
    messages_.pop_front();
    return Must(store::ReplyToJson(method_, message));
  }
  void Cancel() { stream_.reset(); }

 private:
  HeldCluster held_;
  std::string method_;
  std::deque<std::string> messages_;
  std::optional<Status> end_;
  std::unique_ptr<transport::GrpcClientStream> stream_;
};

api::Value MakeStore(Session& session, int64_t number, const HeldCluster& held, int member, bool stays) {
  session.Keep(number, std::make_shared<Store>(held, member, stays));
  return nullptr;
}

api::Value Call(Session& session, int64_t number, const std::shared_ptr<Store>& store, const std::string& method,
                const std::string& json, double timeout) {
  auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  store->channel().Unary(method, RequestBytes(method, json), {}, FromSeconds(timeout),
                         Into<Result<std::string>>(pending, [method](const auto& reply) -> api::Value {
                           if (!reply.ok()) RaiseStoreError(reply.error());
                           return Must(store::ReplyToJson(method, *reply));
                         }));
  return nullptr;
}

api::Value Operate(Session& session, int64_t number, const std::shared_ptr<Store>& store, double timeout,
                   const api::Value& operation) {
  StoreRequest request = RequestOf(session, operation);
  auto pending = std::make_shared<Pending>();
  session.Keep(number, pending);
  store->channel().Unary(request.method, std::move(request.message), {}, FromSeconds(timeout),
                         Into<Result<std::string>>(pending, [method = request.method](const auto& reply) -> api::Value {
                           if (!reply.ok()) RaiseStoreError(reply.error());
                           return Must(ResultOf(method, *reply));
                         }));
  return nullptr;
}

api::Value AvoidMember(Session&, const std::shared_ptr<Store>& store) {
  store->AvoidMember();
  return nullptr;
}

api::Value OpenStream(Session& session, int64_t number, const std::shared_ptr<Store>& store,
                      const std::string& method) {
  session.Keep(number, std::make_shared<Stream>(*store, method));
  return nullptr;
}

api::Value Send(Session&, const std::shared_ptr<Stream>& stream, const std::string& json) {
  stream->Send(json);
  return nullptr;
}

api::Value CancelStream(Session&, const std::shared_ptr<Stream>& stream) {
  stream->Cancel();
  return nullptr;
}

}  // namespace

void AddStores(Methods& methods) {
  methods["store"] = MethodOf(MakeStore);
  methods["store.call"] = MethodOf(Call);
  methods["store.operate"] = MethodOf(Operate);
  methods["store.avoid_member"] = MethodOf(AvoidMember);
  methods["store.stream"] = MethodOf(OpenStream);
  methods["stream.send"] = MethodOf(Send);
  methods["stream.cancel"] = MethodOf(CancelStream);
}

}  // namespace kp::python
