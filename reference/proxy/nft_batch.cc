#include "reference/proxy/nft_batch.h"

#include <linux/netfilter/nfnetlink.h>
#include <linux/netlink.h>

#include <cstring>

#include "reference/base/check.h"

namespace kp::proxy {
namespace {

template <typename T>
std::string BigEndian(T number) {
  std::string bytes(sizeof number, '\0');
  for (size_t i = 0; i < sizeof number; ++i) bytes[sizeof number - 1 - i] = static_cast<char>(number >> (8 * i));
  return bytes;
}

template <typename T>
void Append(std::string& to, const T& value) {
  to.append(reinterpret_cast<const char*>(&value), sizeof value);
}

}  // namespace

NftKey& NftKey::Address(const api::Ip& address) {
  bytes_ += address.Bytes();
  return *this;
}

NftKey& NftKey::Port(uint16_t port) {
  bytes_ += BigEndian(port) + std::string(2, '\0');
  return *this;
}

NftKey& NftKey::Byte(uint8_t byte) {
  bytes_ += static_cast<char>(byte) + std::string(3, '\0');
  return *this;
}

NftKey& NftKey::Number(uint32_t number) {
  Append(bytes_, number);
  return *this;
}

NftBatch::NftBatch(uint8_t family) : family_(family) {
  Header(NFNL_MSG_BATCH_BEGIN, 0, NFNL_SUBSYS_NFTABLES);
  EndMessage();
}

void NftBatch::Header(int type, int flags, uint16_t resource) {
  message_ = bytes_.size();
  nlmsghdr header{};
  header.nlmsg_type = static_cast<uint16_t>(type);
  header.nlmsg_flags = static_cast<uint16_t>(NLM_F_REQUEST | flags);
  header.nlmsg_seq = count_;
  Append(bytes_, header);
  nfgenmsg family{};
  family.nfgen_family = resource == 0 ? family_ : 0;
  family.version = NFNETLINK_V0;
  Append(bytes_, family);
  const std::string id = BigEndian(resource);
  std::memcpy(bytes_.data() + bytes_.size() - sizeof family.res_id, id.data(), sizeof family.res_id);
}

void NftBatch::EndMessage() {
  CHECK(open_.empty()) << "an attribute is still open";
  const auto size = static_cast<uint32_t>(bytes_.size() - message_);
  std::memcpy(bytes_.data() + message_, &size, sizeof size);
}

void NftBatch::Begin(int type, int flags) {
  if (count_ > 0) EndMessage();
  ++count_;
  Header(NFNL_SUBSYS_NFTABLES << 8 | type, flags, 0);
}

void NftBatch::Pad() { bytes_.resize((bytes_.size() + 3) / 4 * 4); }

void NftBatch::Open(int attribute) {
  open_.push_back(bytes_.size());
  nlattr header{0, static_cast<uint16_t>(attribute | NLA_F_NESTED)};
  Append(bytes_, header);
}

void NftBatch::Close() {
  const size_t size = OpenSize();
  CHECK(size <= UINT16_MAX) << "an attribute holds 64 KiB at most";
  const auto length = static_cast<uint16_t>(size);
  std::memcpy(bytes_.data() + open_.back(), &length, sizeof length);
  open_.pop_back();
}

void NftBatch::Bytes(int attribute, std::string_view bytes) {
  Append(bytes_, nlattr{static_cast<uint16_t>(sizeof(nlattr) + bytes.size()), static_cast<uint16_t>(attribute)});
  bytes_ += bytes;
  Pad();
}

void NftBatch::Text(int attribute, std::string_view text) { Bytes(attribute, std::string(text) + '\0'); }
void NftBatch::Number(int attribute, uint32_t number) { Bytes(attribute, BigEndian(number)); }
void NftBatch::LongNumber(int attribute, uint64_t number) { Bytes(attribute, BigEndian(number)); }
void NftBatch::Byte(int attribute, uint8_t byte) { Bytes(attribute, {reinterpret_cast<const char*>(&byte), 1}); }

std::string NftBatch::Finish() {
  if (count_ > 0) {
    EndMessage();
    nlmsghdr header{};
    std::memcpy(&header, bytes_.data() + message_, sizeof header);
    header.nlmsg_flags |= NLM_F_ACK;
    std::memcpy(bytes_.data() + message_, &header, sizeof header);
  }
  Header(NFNL_MSG_BATCH_END, 0, NFNL_SUBSYS_NFTABLES);
  EndMessage();
  return std::move(bytes_);
}

}  // namespace kp::proxy
