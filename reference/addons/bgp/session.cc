// Source: RFC 4271, sections 6 and 8.
#include "reference/addons/bgp/session.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "reference/base/ipv4.h"

namespace kp::bgp {
namespace {

constexpr Duration kConnectRetry = 1s;
constexpr Duration kConnectTimeout = 5s;
constexpr Duration kOpenTimeout = 30s;

std::vector<uint32_t> Without(const std::set<uint32_t>& all, const std::set<uint32_t>& others) {
  std::vector<uint32_t> rest;
  std::ranges::set_difference(all, others, std::back_inserter(rest));
  return rest;
}

}  // namespace

Session::Session(runtime::Env& env, SessionOptions options)
    : env_(env), options_(std::move(options)), connect_(env), keepalive_(env), hold_(env) {
  Connect();
}

void Session::Announce(std::set<uint32_t> addresses) {
  wanted_ = std::move(addresses);
  if (state_ == State::kEstablished) SendChanges();
}

void Session::Connect() {
  stream_.reset();
  received_.clear();
  options_.inside([this] {
    env_.network().Dial(options_.peer, kConnectTimeout,
                        alive_.Wrap([this](Result<std::unique_ptr<runtime::Stream>> stream) {
                          stream.ok() ? OnConnected(std::move(*stream)) : End(stream.status().message());
                        }));
  });
}

void Session::OnConnected(std::unique_ptr<runtime::Stream> stream) {
  stream_ = std::move(stream);
  const std::string own = stream_->LocalAddress();
  path_ = {.next_hop = ParseIpv4(own.substr(0, own.rfind(':'))).value_or(0)};
  if (options_.as != options_.peer_as) path_.as = options_.as;
  state_ = State::kOpenSent;
  hold_time_ = kOpenTimeout;
  AwaitMessage();
  stream_->SetHandler(this);
  stream_->Write(EncodeOpen({.as = options_.as, .hold_seconds = options_.hold_seconds, .identifier = path_.next_hop}));
}

void Session::OnData(std::string_view bytes) {
  received_ += bytes;
  while (state_ != State::kIdle) {
    const Frame frame = ReadFrame(received_);
    if (frame.error) return Refuse(*frame.error);
    if (frame.size == 0) return;
    OnMessage(frame);
    received_.erase(0, frame.size);
  }
}

void Session::OnClose(const Status& reason) {
  End(reason.ok() ? "the router has closed the connection" : reason.message());
}

void Session::OnMessage(const Frame& frame) {
  if (frame.type == Type::kNotification) {
    return End("the router says: " +
               Describe({static_cast<uint8_t>(frame.body[0]), static_cast<uint8_t>(frame.body[1])}));
  }
  const bool is_expected = state_ == State::kOpenSent      ? frame.type == Type::kOpen
                           : state_ == State::kOpenConfirm ? frame.type == Type::kKeepalive
                                                           : frame.type != Type::kOpen;
  if (!is_expected) return Refuse(kUnexpectedMessage);
  if (state_ == State::kOpenSent) return OnOpen(frame.body);
  AwaitMessage();
  if (std::exchange(state_, State::kEstablished) == State::kEstablished) return;
  env_.Log(runtime::Severity::kInfo, "bgp", "session with " + options_.peer + " established");
  last_reason_.clear();
  SendChanges();
}

void Session::OnOpen(std::string_view body) {
  const std::optional<Open> open = DecodeOpen(body);
  if (!open) return Refuse(kMalformedOpen);
  if (open->version != 4) return Refuse(kUnsupportedVersion);
  if (open->as != options_.peer_as) return Refuse(kBadPeerAs);
  if (open->identifier == 0) return Refuse(kBadIdentifier);
  if (open->hold_seconds == 1 || open->hold_seconds == 2) return Refuse(kUnacceptableHoldTime);
  if (!open->has_four_octet_as && options_.as > 0xffff) return Refuse(kUnsupportedCapability);
  path_.has_four_octet_as = open->has_four_octet_as;
  hold_time_ = std::chrono::seconds(std::min(open->hold_seconds, options_.hold_seconds));
  state_ = State::kOpenConfirm;
  AwaitMessage();
  KeepAlive();
}

void Session::KeepAlive() {
  stream_->Write(EncodeKeepalive());
  if (hold_time_ > Duration(0)) keepalive_.Start(hold_time_ / 3, [this] { KeepAlive(); });
}

void Session::AwaitMessage() {
  hold_.Stop();
  if (hold_time_ > Duration(0)) hold_.Start(hold_time_, [this] { Refuse(kHoldTimerExpired); });
}

void Session::SendChanges() {
  const std::string updates =
      EncodeWithdrawal(Without(announced_, wanted_)) + EncodeAnnouncement(Without(wanted_, announced_), path_);
  if (!updates.empty()) stream_->Write(updates);
  announced_ = wanted_;
}

void Session::Refuse(const Notification& notification) {
  stream_->Write(EncodeNotification(notification, received_));
  End(Describe(notification));
}

// The router forgets all routes of a session that ends.
void Session::End(const std::string& reason) {
  if (stream_ != nullptr) stream_->Close();
  state_ = State::kIdle;
  announced_.clear();
  keepalive_.Stop();
  hold_.Stop();
  if (std::exchange(last_reason_, reason) != reason) {
    env_.Log(runtime::Severity::kWarning, "bgp", "no session with " + options_.peer + ": " + reason);
  }
  connect_.Start(kConnectRetry, [this] { Connect(); });
}

}  // namespace kp::bgp
