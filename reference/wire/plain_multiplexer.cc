// The streams of HTTP/2 in the simplest frames: a fixed header and a payload, in the order of their submission. Both
// ends are in one process, so numbers are in its byte order.
#include <algorithm>
#include <cstring>
#include <map>
#include <utility>
#include <vector>

#include "reference/wire/http2.h"

namespace kp::wire {
namespace {

enum class FrameType : uint32_t { kHead, kData, kTrailers, kEnd, kReset, kPing, kPong, kGoaway };

struct FrameHeader {
  FrameType type = FrameType::kData;
  int32_t stream = 0;
  uint32_t code = 0;  // a status or an error code
  uint32_t size = 0;
};

// Texts end with a null character, which HTTP does not allow in them.
std::string_view TakeText(std::string_view& payload) {
  const std::string_view text = payload.substr(0, payload.find('\0'));
  payload.remove_prefix(std::min(text.size() + 1, payload.size()));
  return text;
}

Headers ReadFields(std::string_view payload) {
  Headers headers;
  while (!payload.empty()) {
    const std::string_view name = TakeText(payload);
    headers.Add(name, TakeText(payload));
  }
  return headers;
}

class PlainMultiplexer final : public Multiplexer {
 public:
  PlainMultiplexer(Role role, const Http2Limits& limits, Http2Events* events)
      : role_(role), header_bytes_(limits.header_bytes), events_(*events) {}

  Status Receive(std::string_view bytes, Time) override {
    const bool continues = !partial_.empty();
    if (continues) bytes = partial_.append(bytes);
    for (FrameHeader frame; bytes.size() >= sizeof frame; bytes.remove_prefix(sizeof frame + frame.size)) {
      std::memcpy(&frame, bytes.data(), sizeof frame);
      if (frame.type > FrameType::kGoaway) return {Code::kInvalidArgument, "unknown type of frame"};
      if (bytes.size() - sizeof frame < frame.size) break;
      OnFrame(frame, bytes.substr(sizeof frame, frame.size));
    }
    continues ? partial_.erase(0, partial_.size() - bytes.size()) : partial_.assign(bytes);
    return {};
  }

  void Pull(size_t, std::string* out) override {
    // As in HTTP/2, a stream is closed when its last frame leaves. A handler may submit more.
    size_t closed = 0;
    while (closed < closing_.size()) {
      const auto [id, error_code] = closing_[closed++];
      Close(id, error_code);
    }
    closing_.clear();
    out->append(out_);
    out_.clear();
    ++pulls_;
  }

  bool WantsToSend() const override { return !out_.empty(); }
  bool Finished() const override { return is_going_away_ && out_.empty(); }

  Result<int32_t> SubmitRequest(const Http2Head& head, bool end_stream) override {
    const int32_t id = ++last_id_;
    streams_.try_emplace(streams_.end(), id);
    AddFields({FrameType::kHead, id}, {head.method, head.target, head.scheme, head.authority}, head.headers);
    if (end_stream) SubmitEnd(id);
    return id;
  }

  void SubmitResponse(int32_t id, int status, const Headers& headers, bool end_stream) override {
    if (Writable(id) == nullptr) return;
    AddFields({FrameType::kHead, id, static_cast<uint32_t>(status)}, {}, headers);
    if (end_stream) SubmitEnd(id);
  }

  void SubmitData(int32_t id, SharedBytes bytes) override { SubmitCopy(id, {*bytes}); }

  void SubmitCopy(int32_t id, std::initializer_list<std::string_view> parts) override {
    PlainStream* stream = Writable(id);
    size_t size = 0;
    for (const std::string_view part : parts) size += part.size();
    if (stream == nullptr || size == 0) return;
    if (out_.empty() || last_.type != FrameType::kData || last_.stream != id) Add({FrameType::kData, id});
    for (const std::string_view part : parts) out_ += part;
    CompleteFrame();
    if (std::exchange(stream->pull, pulls_) != pulls_) stream->buffered = 0;
    stream->buffered += size;
  }

  void SubmitEnd(int32_t id) override {
    PlainStream* stream = Writable(id);
    if (stream == nullptr) return;
    stream->has_sent_end = true;
    Add({FrameType::kEnd, id});
    // A server that has responded needs no more of the request.
    if (role_ == Role::kServer) closing_.emplace_back(id, kHttp2NoError);
  }

  void SubmitTrailers(int32_t id, std::shared_ptr<const Headers> trailers) override {
    if (Writable(id) == nullptr) return;
    AddFields({FrameType::kTrailers, id}, {}, *trailers);
    SubmitEnd(id);
  }

  void Reset(int32_t id, uint32_t error_code) override {
    const auto found = streams_.find(id);
    if (found == streams_.end()) return;
    found->second.has_sent_end = true;
    Add({FrameType::kReset, id, error_code});
    closing_.emplace_back(id, error_code);
  }

  void Ping() override { Add({FrameType::kPing}); }

  void Goaway(uint32_t error_code) override {
    out_.clear();
    Add({FrameType::kGoaway, 0, error_code});
    is_going_away_ = true;
  }

  size_t BufferedBytes(int32_t id) const override {
    if (out_.empty()) return 0;
    const auto found = streams_.find(id);
    return found != streams_.end() && found->second.pull == pulls_ ? found->second.buffered : 0;
  }
  size_t BufferedBytes() const override { return out_.size(); }

 private:
  struct PlainStream {
    bool has_sent_end = false;
    size_t buffered = 0;  // since the pull with this number
    uint64_t pull = 0;
  };

  PlainStream* Writable(int32_t id) {
    const auto found = streams_.find(id);
    return found == streams_.end() || found->second.has_sent_end ? nullptr : &found->second;
  }

  void Add(const FrameHeader& frame) {
    last_ = frame;
    last_offset_ = out_.size();
    out_.append(reinterpret_cast<const char*>(&frame), sizeof frame);
  }

  void CompleteFrame() {
    last_.size = static_cast<uint32_t>(out_.size() - last_offset_ - sizeof last_);
    std::memcpy(&out_[last_offset_], &last_, sizeof last_);
  }

  void AddFields(const FrameHeader& frame, std::initializer_list<std::string_view> first, const Headers& headers) {
    Add(frame);
    size_t size = 0;
    for (const std::string_view text : first) size += text.size() + 1;
    for (const auto& [name, value] : headers.fields()) size += name.size() + value.size() + 2;
    size_t at = out_.size();
    out_.resize(at + size);
    const auto put = [&](std::string_view text) { at += text.copy(&out_[at], text.size()) + 1; };
    for (const std::string_view text : first) put(text);
    for (const auto& [name, value] : headers.fields()) {
      if (IsConnectionField(name)) continue;
      std::ranges::transform(name, &out_[at],
                             [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c | ' ') : c; });
      at += name.size() + 1;
      put(value);
    }
    out_.resize(at);
    CompleteFrame();
  }

  void OnFrame(const FrameHeader& frame, std::string_view payload) {
    const int32_t id = frame.stream;
    if (frame.type == FrameType::kHead && role_ == Role::kServer) streams_.try_emplace(streams_.end(), id);
    if (id != 0 && !streams_.contains(id)) return;
    switch (frame.type) {
      case FrameType::kHead: return events_.OnHead(id, ReadHead(frame, payload));
      case FrameType::kData: return events_.OnData(id, payload);
      case FrameType::kTrailers: return events_.OnTrailers(id, ReadFields(payload));
      case FrameType::kEnd:
        events_.OnEnd(id);
        if (role_ == Role::kClient) Close(id, kHttp2NoError);
        return;
      case FrameType::kReset: return Close(id, frame.code);
      case FrameType::kPing: return Add({FrameType::kPong});
      case FrameType::kPong: return events_.OnPong();
      case FrameType::kGoaway: return events_.OnGoaway(frame.code);
    }
  }

  Http2Head ReadHead(const FrameHeader& frame, std::string_view payload) const {
    Http2Head head;
    head.status = static_cast<int>(frame.code);
    if (role_ == Role::kServer) {
      for (std::string* text : {&head.method, &head.target, &head.scheme, &head.authority}) *text = TakeText(payload);
    }
    head.headers = ReadFields(payload);
    // RFC 9113 6.5.2 adds 32 for each field, which has two null characters here.
    head.too_large = frame.size + 30 * head.headers.fields().size() > header_bytes_;
    return head;
  }

  void Close(int32_t id, uint32_t error_code) {
    if (streams_.erase(id) > 0) events_.OnStreamClosed(id, error_code);
  }

  const Role role_;
  const size_t header_bytes_;
  Http2Events& events_;
  std::map<int32_t, PlainStream> streams_;
  std::vector<std::pair<int32_t, uint32_t>> closing_;  // with their error codes
  std::string partial_;                                // the beginning of a frame
  std::string out_;
  FrameHeader last_;  // in out_
  size_t last_offset_ = 0;
  uint64_t pulls_ = 0;
  int32_t last_id_ = 0;
  bool is_going_away_ = false;
};

}  // namespace

std::unique_ptr<Multiplexer> MakePlainMultiplexer(Multiplexer::Role role, const Http2Limits& limits,
                                                  Http2Events* events) {
  return std::make_unique<PlainMultiplexer>(role, limits, events);
}

}  // namespace kp::wire
