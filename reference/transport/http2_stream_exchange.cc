#include "reference/transport/http2_stream_exchange.h"

namespace kp::transport {

Http2StreamExchange::~Http2StreamExchange() {
  if (connection_ && !ended_) Reset(wire::kHttp2InternalError);
}

void Http2StreamExchange::Send(int status, Headers headers, std::string body) {
  SendParts(status, std::move(headers), {wire::Share(std::move(body))});
}

void Http2StreamExchange::SendParts(int status, Headers headers, std::vector<SharedBytes> parts) {
  if (!connection_ || started_) return;
  started_ = ended_ = true;
  const size_t size = wire::SizeOfParts(parts);
  const bool bodyless = status < 200 || status == 204 || status == 304;
  if (!bodyless && !headers.Has("content-length")) headers.Add("content-length", std::to_string(size));
  const bool empty = bodyless || head_request_ || size == 0;
  connection_->session().SubmitResponse(stream_, status, headers, empty);
  if (!empty) {
    for (SharedBytes& part : parts) connection_->session().SubmitData(stream_, std::move(part));
    connection_->session().SubmitEnd(stream_);
  }
  connection_->ScheduleFlush();
}

void Http2StreamExchange::StartShared(int status, const Headers& headers) {
  if (!connection_ || started_) return;
  started_ = true;
  connection_->session().SubmitResponse(stream_, status, headers, head_request_);
  connection_->ScheduleFlush();
}

void Http2StreamExchange::Write(SharedBytes bytes) {
  if (!connection_ || !started_ || ended_) return;
  connection_->session().SubmitData(stream_, std::move(bytes));
  connection_->ScheduleFlush();
}

void Http2StreamExchange::WriteCopy(std::initializer_list<std::string_view> parts) {
  if (!connection_ || !started_ || ended_) return;
  connection_->session().SubmitCopy(stream_, parts);
  connection_->ScheduleFlush();
}

void Http2StreamExchange::End() {
  if (!connection_ || !started_ || std::exchange(ended_, true)) return;
  connection_->session().SubmitEnd(stream_);
  connection_->ScheduleFlush();
}

void Http2StreamExchange::EndWithTrailers(std::shared_ptr<const Headers> trailers) {
  if (!connection_ || ended_) return;
  ended_ = true;
  if (started_) {
    connection_->session().SubmitTrailers(stream_, std::move(trailers));
  } else {
    started_ = true;
    connection_->session().SubmitResponse(stream_, 200, *trailers, true);
  }
  connection_->ScheduleFlush();
}

void Http2StreamExchange::Reset(uint32_t error_code) {
  if (!connection_ || std::exchange(ended_, true)) return;
  connection_->session().Reset(stream_, error_code);
  connection_->ScheduleFlush();
}

size_t Http2StreamExchange::BufferedBytes() const {
  return connection_ ? connection_->session().BufferedBytes(stream_) : 0;
}

size_t Http2StreamExchange::ConnectionBufferedBytes() const {
  return connection_ ? connection_->session().BufferedBytes() : 0;
}

void Http2StreamExchange::OnClosed(std::function<void()> on_closed) {
  if (closed_) return env_.Post(std::move(on_closed));
  if (connection_) on_closed_ = std::move(on_closed);
}

}  // namespace kp::transport
