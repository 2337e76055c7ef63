#include "reference/store/services/range_stream.h"

#include <utility>

#include "reference/store/messages/proto_writer.h"
#include "reference/store/messages/validate.h"

namespace kp::store {
namespace {

constexpr size_t kPieceBytes = 512 * 1024;
// A client that does not read holds this much, the pointers, and the values that were read from files.
constexpr size_t kFullBytes = 1 << 20;
constexpr Duration kFullRetry = 5ms;

// True of ranges that cannot be sent in key order as they are read.
bool NeedsTheWhole(const RangeRequest& request) {
  const bool sorted = request.target != RangeRequest::Target::kKey || request.order == RangeRequest::Order::kDescend;
  return sorted || request.min_mod_revision != 0 || request.max_mod_revision != 0 || request.min_create_revision != 0 ||
         request.max_create_revision != 0;
}

}  // namespace

void RangeStream::OnMessage(std::string_view message) {
  if (std::exchange(asked_, true)) return;
  Result<RangeRequest> request = Decode<RangeRequest>(message);
  if (!request.ok()) return stream_->Finish(request.error());
  if (Status status = Validate(*request); !status.ok()) return stream_->Finish(status);
  if (NeedsTheWhole(*request)) {
    return stream_->Finish({Code::kUnimplemented, "etcdserver: RangeStream takes neither sorting nor filters"});
  }
  if (request->serializable) return Begin(*request);
  member_.ReadBarrier(alive_.Wrap([this, request = std::move(*request)](const Status& status) {
    status.ok() ? Begin(request) : stream_->Finish(status);
  }));
}

void RangeStream::Begin(const RangeRequest& request) {
  const Result<Caller> caller = gate_.Identify(stream_->context());
  if (!caller.ok()) return stream_->Finish(caller.error());
  if (Status allowed = gate_.AccessOf(*caller).Check(request); !allowed.ok()) return stream_->Finish(allowed);
  Result<RangeResponse> found = member_.store().Range(request);
  if (!found.ok()) return stream_->Finish(found.error());
  found_ = std::move(*found);
  SendPieces();
}

void RangeStream::SendPieces() {
  while (next_ < found_.kvs.size()) {
    if (stream_->BufferedBytes() >= kFullBytes) return retry_.Start(kFullRetry, [this] { SendPieces(); });
    RangeResponse piece;
    piece.keys_only = found_.keys_only;
    for (size_t size = 0; next_ < found_.kvs.size() && size < kPieceBytes; ++next_) {
      const KeyValue& kv = *found_.kvs[next_];
      size += kv.key().size() + (found_.keys_only ? 0 : kv.value().size()) + 32;
      piece.kvs.push_back(found_.kvs[next_]);
    }
    if (next_ == found_.kvs.size()) return SendLast(std::move(piece));
    ProtoWriter out;
    out.Message(1, EncodePart(piece));
    stream_->Send(std::make_shared<const std::string>(out.Take()));
  }
  SendLast({});
}

void RangeStream::SendLast(RangeResponse piece) {
  piece.keys_only = found_.keys_only;
  piece.more = found_.more;
  piece.count = found_.count;
  ProtoWriter out;
  out.Message(1, Encode(member_.Header(found_.revision), piece));
  stream_->Send(std::make_shared<const std::string>(out.Take()));
  stream_->Finish({});
}

}  // namespace kp::store
