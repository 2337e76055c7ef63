#include "reference/store/services/contest.h"

#include <cinttypes>
#include <cstdio>

#include "reference/store/messages/errors.h"

namespace kp::store {
namespace {

// etcd's session default, for callers that bring no lease.
constexpr int64_t kSessionSeconds = 60;
// A key that could not be deleted for want of a quorum is tried again. Longer than a request takes to fail.
constexpr Duration kClearAgain = 10s;

std::string Hex(LeaseId lease) {
  char text[24];
  std::snprintf(text, sizeof(text), "%" PRIx64, static_cast<uint64_t>(lease));
  return text;
}

}  // namespace

RangeRequest OldestOf(const std::string& prefix) {
  return {.key = prefix,
          .range_end = EndOfPrefix(prefix),
          .limit = 1,
          .order = RangeRequest::Order::kAscend,
          .target = RangeRequest::Target::kCreate};
}

Status WithoutCode(const Status& status) {
  switch (status.code()) {
    case Code::kOk:
    case Code::kCancelled:
    case Code::kDeadlineExceeded:
    case Code::kUnavailable:
    case Code::kInternal: return status;  // the last is gRPC's own, for a malformed request
    default: return {Code::kUnknown, status.message()};
  }
}

transport::GrpcUnaryMethod WithoutCodes(transport::GrpcUnaryMethod method) {
  return [method = std::move(method)](const CallContext& context, std::string_view request, const Reply& reply) {
    method(context, request, [reply](Result<std::string> result) {
      reply(result.ok() ? std::move(result) : Result<std::string>(WithoutCode(result.status())));
    });
  };
}

void Contests::ProposeTxn(const TxnRequest& txn, const Caller& caller, Completion<Result<TxnResponse>> done) {
  member_.Propose(CommandKind::kTxn, EncodeRequest(txn), txn, caller,
                  alive_.Wrap([done = std::move(done)](const Result<Response>& result) {
                    done(result.ok() ? Result<TxnResponse>(std::get<TxnResponse>(*result)) : result.error());
                  }));
}

// Deletes the key of that contest only: a later one may have the same name. The client was allowed to put it, and a
// change of users or roles since must not keep it there.
void Contests::ClearPlace(const Place& place) {
  left_places_.insert(place);
  const auto& [key, created] = place;
  const TxnRequest txn{.compares = {Compare{.target = Compare::Target::kCreate, .key = key, .number = created}},
                       .success = {DeleteRangeRequest{.key = key}}};
  ProposeTxn(txn, Caller::Cluster(), [this, place](const Result<TxnResponse>& done) {
    if (done.ok()) left_places_.erase(place);
  });
  if (clear_again_.pending()) return;
  clear_again_.Start(kClearAgain, [this] {
    for (const Place& left : left_places_) ClearPlace(left);
  });
}

ContestCall::~ContestCall() {
  if (watch_) contests_.member_.CloseWatch(*watch_);
}

void ContestCall::Enter(const std::string& prefix, LeaseId lease, const std::string& value) {
  if (std::exchange(entered_, true)) return;  // one request a call
  const Result<Caller> caller = contests_.gate_.Identify(stream_->context());
  if (!caller.ok()) return Fail(caller.error());
  caller_ = *caller;
  prefix_ = prefix;
  value_ = value;
  lease_ = lease;
  if (lease_ != 0) return PutKey();
  const LeaseGrantRequest grant = contests_.leases_.Complete({.ttl = kSessionSeconds});
  contests_.member_.Propose(CommandKind::kLeaseGrant, EncodeRequest(grant), grant, caller_,
                            alive_.Wrap([this, grant](const Result<Response>& result) {
                              if (!result.ok()) return Fail(result.error());
                              lease_ = grant.id;
                              PutKey();
                            }));
}

// A second request with the same lease finds its key, and keeps its place. The same transaction reads the oldest key: a
// client that holds the place already need not wait, and so cannot lose it by waiting in vain.
void ContestCall::PutKey() {
  key_ = prefix_ + Hex(lease_);
  Compare absent{.target = Compare::Target::kCreate, .key = key_};
  TxnRequest txn{.compares = {absent},
                 .success = {PutRequest{.key = key_, .value = value_, .lease = lease_}, RangeRequest{.key = key_},
                             OldestOf(prefix_)},
                 .failure = {RangeRequest{.key = key_}, RangeRequest{.key = key_}, OldestOf(prefix_)}};
  contests_.ProposeTxn(txn, caller_, alive_.Wrap([this](const Result<TxnResponse>& result) { OnEntered(result); }));
}

void ContestCall::OnEntered(const Result<TxnResponse>& result) {
  if (!result.ok()) return Fail(result.error());
  const auto& found = std::get<RangeResponse>(result->responses[1]);
  if (found.kvs.empty()) return Fail(ErrorSessionExpired());
  const KeyValue& kv = *found.kvs[0];
  created_ = kv.create_revision();
  const bool first = std::get<RangeResponse>(result->responses[2]).kvs[0]->key() == key_;
  if (kv.value() == value_) return WaitUnless(first, result->revision);
  // There already with another value: the new one is proclaimed.
  const PutRequest put{.key = key_, .value = value_, .lease = lease_};
  const TxnRequest txn{.compares = {Compare{.target = Compare::Target::kCreate, .key = key_, .number = created_}},
                       .success = {put}};
  contests_.ProposeTxn(txn, caller_, alive_.Wrap([this, first](const Result<TxnResponse>& changed) {
    if (!changed.ok()) return Fail(changed.error());
    if (!changed->succeeded) return Fail(ErrorSessionExpired());
    WaitUnless(first, changed->revision);
  }));
}

void ContestCall::WaitUnless(bool first, Revision revision) {
  if (first) return OnWon(contests_.member_.Header(revision));
  Watch();
  LookAgain();
}

void ContestCall::Watch() {
  if (watch_) contests_.member_.CloseWatch(*watch_);
  watch_ = contests_.member_.OpenWatch(this);
  contests_.member_.HandleWatch(*watch_,
                                WatchCreate{.key = prefix_, .range_end = EndOfPrefix(prefix_), .no_put = true});
}

// A watch that compaction has cut off, behind a received snapshot say, may have missed the deletion we wait for.
void ContestCall::OnReply(const WatchReply& reply) {
  if (reply.created) return;
  contests_.env_.Post(alive_.Wrap([this, cut_off = reply.canceled] {
    if (answered_) return;
    if (cut_off) Watch();
    LookAgain();
  }));
}

void ContestCall::LookAgain() {
  if (answered_) return;
  contests_.member_.ReadBarrier(alive_.Wrap([this](const Status& status) {
    if (answered_) return;
    if (!status.ok()) return Fail(status);
    const Mvcc& store = contests_.member_.store();
    const auto own = store.Range({.key = key_});
    if (own->kvs.empty() || own->kvs[0]->create_revision() != created_) return Fail(ErrorSessionExpired());
    const auto oldest = store.Range(OldestOf(prefix_));
    if (oldest->kvs[0]->key() != key_) return;
    OnWon(contests_.member_.Header(store.revision()));
  }));
}

void ContestCall::Answer(std::string message) {
  answered_ = true;
  stream_->Send(std::make_shared<const std::string>(std::move(message)));
  stream_->Finish({});
}

// A client that got an error does not come back for the place.
void ContestCall::Fail(const Status& status) {
  Withdraw();
  answered_ = true;
  stream_->Finish(WithoutCode(status));
}

void ContestCall::OnEnd() {
  if (!answered_) Withdraw();
  alive_.Reset();
}

void ContestCall::Withdraw() {
  if (created_ != 0) contests_.ClearPlace({key_, created_});
}

}  // namespace kp::store
