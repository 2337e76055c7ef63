// Packets of a process under test: it sees what is sent, and brings what is to be received.
#pragma once

#include <algorithm>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "reference/runtime/datagrams.h"

namespace kp::dns {

class TestDatagrams : public runtime::Datagrams {
 public:
  struct Packet {
    std::string to;
    std::string bytes;
  };

  std::vector<Packet> packets;     // that were sent
  std::vector<std::string> bound;  // addresses, in their order
  bool refuses = false;            // to bind

  Result<std::unique_ptr<runtime::PacketSocket>> Bind(const std::string& address, OnPacket on_packet) override {
    if (refuses) return Status(Code::kUnavailable, "bind " + address + ": no");
    bound.push_back(address);
    on_packet_[address] = std::move(on_packet);
    return std::unique_ptr<runtime::PacketSocket>(new Socket(*this, address));
  }
  Result<runtime::PacketAddress> AddressOf(const std::string& address) const override {
    if (address.find(':') == std::string::npos) return Status(Code::kInvalidArgument, "no address: " + address);
    return AddressFor(address);
  }

  // To the socket that was bound last, or to the one at `at`.
  void Bring(std::string_view from, const std::string& bytes, const std::string& at = "") {
    on_packet_.at(at.empty() ? bound.back() : at)(AddressFor(from), bytes);
  }
  // To whom packets were sent.
  std::vector<std::string> asked() const {
    std::vector<std::string> names;
    for (const Packet& packet : packets) names.push_back(packet.to);
    return names;
  }

 private:
  struct Socket : runtime::PacketSocket {
    Socket(TestDatagrams& to, std::string at) : owner(to), address(std::move(at)) {}
    std::string Address() const override { return address; }
    void Send(const runtime::PacketAddress& to, std::string_view bytes) override {
      owner.packets.push_back({std::string(to.bytes.begin(), to.bytes.begin() + to.size), std::string(bytes)});
    }
    TestDatagrams& owner;
    std::string address;
  };

  static runtime::PacketAddress AddressFor(std::string_view text) {
    runtime::PacketAddress address;
    address.size = static_cast<unsigned>(text.size());
    std::copy(text.begin(), text.end(), address.bytes.begin());
    return address;
  }

  std::map<std::string, OnPacket> on_packet_;
};

}  // namespace kp::dns
