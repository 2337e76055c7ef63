#include "reference/store/services/election_service.h"

#include <map>
#include <optional>
#include <utility>

#include "reference/store/election.pb.h"
#include "reference/store/messages/errors.h"
#include "reference/store/messages/proto_messages.h"

namespace kp::store {
namespace {

namespace pb = v3electionpb;

std::string DescribeLeader(const ReplyHeader& header, const KeyValue& kv) {
  pb::LeaderResponse response;
  SetHeader(response, header);
  response.mutable_kv()->set_key(std::string(kv.key()));
  response.mutable_kv()->set_value(std::string(kv.value()));
  response.mutable_kv()->set_create_revision(kv.create_revision());
  response.mutable_kv()->set_mod_revision(kv.mod_revision);
  response.mutable_kv()->set_version(kv.version);
  response.mutable_kv()->set_lease(kv.lease());
  return response.SerializeAsString();
}

// A change that happens only while the leader still has the key that it won with.
TxnRequest OfLeader(const pb::LeaderKey& leader, RequestOp change) {
  const Compare held{.target = Compare::Target::kCreate, .key = leader.key(), .number = leader.rev()};
  return {.compares = {held}, .success = {std::move(change)}};
}

class CampaignCall : public ContestCall {
 public:
  using ContestCall::ContestCall;

  void OnMessage(std::string_view bytes) override {
    pb::CampaignRequest request;
    if (!Parse(request, bytes)) return Fail(ErrorMalformed());
    name_ = request.name();
    Enter(name_ + "/", request.lease(), request.value());
  }

 private:
  void OnWon(const ReplyHeader& header) override {
    pb::CampaignResponse response;
    SetHeader(response, header);
    pb::LeaderKey& leader = *response.mutable_leader();
    leader.set_name(name_);
    leader.set_key(key());
    leader.set_rev(created());
    leader.set_lease(lease());
    Answer(response.SerializeAsString());
  }

  std::string name_;
};

// Every proclamation of every leader, in order: the keys of the election are followed revision by revision.
class ObserveStream : public transport::GrpcServerStreamHandler, private WatchSink {
 public:
  ObserveStream(Member& member, CallGate& gate, StreamPtr stream)
      : member_(member), gate_(gate), stream_(std::move(stream)) {}
  ~ObserveStream() override {
    if (watch_) member_.CloseWatch(*watch_);
  }

  void OnMessage(std::string_view bytes) override {
    if (watch_) return;
    pb::LeaderRequest request;
    if (!Parse(request, bytes)) return stream_->Finish(ErrorMalformed());
    const std::string prefix = request.name() + "/";
    member_.ReadBarrier(alive_.Wrap([this, prefix](const Status& status) {
      if (!status.ok()) return stream_->Finish(status);
      Begin(prefix);
    }));
  }
  void OnEnd() override { alive_.Reset(); }

 private:
  void Begin(const std::string& prefix) {
    const Result<Caller> caller = gate_.Identify(stream_->context());
    if (!caller.ok()) return stream_->Finish(WithoutCode(caller.error()));
    const RangeRequest all{.key = prefix, .range_end = EndOfPrefix(prefix)};
    if (Status allowed = gate_.AccessOf(*caller).Check(all); !allowed.ok()) {
      return stream_->Finish(WithoutCode(allowed));
    }
    const Mvcc& store = member_.store();
    const Result<RangeResponse> found = store.Range(all);
    for (const KeyValuePtr& kv : found->kvs) keys_[std::string(kv->key())] = kv;
    ReportIfNew(store.revision());
    watch_ = member_.OpenWatch(this);
    const Revision next = store.revision() + 1;
    member_.HandleWatch(*watch_, WatchCreate{.key = prefix, .range_end = EndOfPrefix(prefix), .start_revision = next});
  }

  void OnReply(const WatchReply& reply) override {
    if (reply.canceled) return stream_->Finish(ErrorCompacted());
    const std::vector<Event>& events = reply.events();
    for (size_t i = 0; i < events.size(); ++i) {
      const Event& event = events[i];
      if (event.is_delete()) {
        keys_.erase(std::string(event.kv->key()));
      } else {
        keys_[std::string(event.kv->key())] = event.kv;
      }
      // Between the changes of one revision nobody has led.
      const bool whole = i + 1 == events.size() || events[i + 1].revision() != event.revision();
      if (whole) ReportIfNew(event.revision());
    }
  }
  bool Ready() const override { return stream_->BufferedBytes() < (1 << 20); }

  void ReportIfNew(Revision revision) {
    const KeyValue* leader = nullptr;
    for (const auto& [key, kv] : keys_) {
      if (leader == nullptr || kv->create_revision() < leader->create_revision()) leader = kv.get();
    }
    if (leader == nullptr) return;
    if (leader->key() == reported_key_ && leader->mod_revision == reported_revision_) return;
    reported_key_ = leader->key();
    reported_revision_ = leader->mod_revision;
    stream_->Send(std::make_shared<const std::string>(DescribeLeader(member_.Header(revision), *leader)));
  }

  Member& member_;
  CallGate& gate_;
  StreamPtr stream_;
  std::optional<WatchHub::StreamId> watch_;
  std::map<std::string, KeyValuePtr> keys_;
  std::string reported_key_;
  Revision reported_revision_ = 0;
  Alive alive_;
};

}  // namespace

void ElectionService::Register(transport::GrpcServices& services) {
  const std::string prefix = "/v3electionpb.Election/";
  services.streams[prefix + "Campaign"] = gate_.StreamWithLeader(
      [this](StreamPtr stream) { return std::make_unique<CampaignCall>(contests_, std::move(stream)); });
  services.streams[prefix + "Observe"] = gate_.StreamWithLeader(
      [this](StreamPtr stream) { return std::make_unique<ObserveStream>(member_, gate_, std::move(stream)); });
  services.unary[prefix + "Proclaim"] =
      WithoutCodes(gate_.WithCaller(std::bind_front(&ElectionService::Proclaim, this)));
  services.unary[prefix + "Leader"] = WithoutCodes(gate_.WithLeader(std::bind_front(&ElectionService::Leader, this)));
  services.unary[prefix + "Resign"] = WithoutCodes(gate_.WithCaller(std::bind_front(&ElectionService::Resign, this)));
}

void ElectionService::Proclaim(const Caller& caller, std::string_view bytes, const Reply& reply) {
  pb::ProclaimRequest request;
  if (!Parse(request, bytes)) return reply(ErrorMalformed());
  if (!request.has_leader()) return reply(ErrorMissingLeaderKey());
  if (request.leader().key().empty()) return reply(ErrorEmptyKey());
  const PutRequest put{.key = request.leader().key(), .value = request.value(), .lease = request.leader().lease()};
  contests_.ProposeTxn(OfLeader(request.leader(), put), caller, [this, reply](const Result<TxnResponse>& result) {
    if (!result.ok()) return reply(result.error());
    if (!result->succeeded) return reply(ErrorElectionNotLeader());
    pb::ProclaimResponse response;
    SetHeader(response, member_.Header(result->revision));
    reply(response.SerializeAsString());
  });
}

void ElectionService::Leader(const CallContext& context, std::string_view bytes, Reply reply) {
  pb::LeaderRequest request;
  if (!Parse(request, bytes)) return reply(ErrorMalformed());
  const RangeRequest oldest = OldestOf(request.name() + "/");
  gate_.Read(context, {}, std::move(reply), [this, oldest](const Caller& caller) -> Result<std::string> {
    if (Status status = gate_.AccessOf(caller).Check(oldest); !status.ok()) return status;
    const Result<RangeResponse> found = member_.store().Range(oldest);
    if (found->kvs.empty()) return ErrorElectionNoLeader();
    return DescribeLeader(member_.Header(found->revision), *found->kvs[0]);
  });
}

// To resign without leading is no error: nothing changes.
void ElectionService::Resign(const Caller& caller, std::string_view bytes, const Reply& reply) {
  pb::ResignRequest request;
  if (!Parse(request, bytes)) return reply(ErrorMalformed());
  if (!request.has_leader()) return reply(ErrorMissingLeaderKey());
  if (request.leader().key().empty()) return reply(ErrorEmptyKey());
  const DeleteRangeRequest erase{.key = request.leader().key()};
  contests_.ProposeTxn(OfLeader(request.leader(), erase), caller, [this, reply](const Result<TxnResponse>& result) {
    if (!result.ok()) return reply(result.error());
    pb::ResignResponse response;
    SetHeader(response, member_.Header(result->revision));
    reply(response.SerializeAsString());
  });
}

}  // namespace kp::store
