// One rule of an nf_tables chain, expression by expression, as `nft --debug=netlink` prints them.
#pragma once

#include <string>

#include "reference/proxy/nft_batch.h"
#include "reference/proxy/rules.h"

namespace kp::proxy {

// Registers hold four bytes each; a key or a value takes as many as it is long, from the one named on.
class NftRule {
 public:
  // Appends a rule to `chain`; it ends with this object.
  NftRule(NftBatch& batch, const std::string& table, const std::string& chain);
  ~NftRule();
  NftRule(const NftRule&) = delete;
  NftRule& operator=(const NftRule&) = delete;

  // Of an address, in registers: it is of the family of the table.
  int width() const { return batch_.AddressWidth(); }

  NftRule& LoadSource(int to);
  NftRule& LoadDestination(int to);
  NftRule& LoadProtocol(int to);
  NftRule& LoadPort(int to);  // of the destination
  NftRule& LoadMark(int to);
  NftRule& SetMark(int from);
  NftRule& Draw(int to, uint32_t below);
  // reg = (reg & mask) ^ flip
  NftRule& Mix(int reg, uint32_t mask, uint32_t flip);
  NftRule& StopIfZero(int reg);
  // These go on with some packets alone. `reg` is for their use.
  NftRule& OnlyTcp(int reg) { return OnlyProtocol(Protocol::kTcp, reg); }
  NftRule& OnlyProtocol(Protocol protocol, int reg);
  // Of connections that were let through before, and what belongs to them.
  NftRule& OnlyKnownConnections(int reg);
  // Goes on with what leaves by the link of that name. Four registers from `reg` on are for its use.
  NftRule& OnlyOutBy(std::string link, int reg);

  // Goes on only where the register is within these bounds.
  NftRule& Within(int reg, const std::string& first, const std::string& last);
  // Goes on only where the set has the key.
  NftRule& Find(const std::string& set, int key);
  NftRule& FindNot(const std::string& set, int key);
  NftRule& Map(const std::string& map, int key, int to);
  // Ends with the verdict that the map has for the key.
  NftRule& Decide(const std::string& map, int key);
  // Keeps the value that the key has already; its time begins again.
  NftRule& Remember(const std::string& map, int key, int value, int seconds);
  // `value` is any pair of registers that are loaded: the kernel wants one, and does not look at it.
  NftRule& Forget(const std::string& map, int key, int value);

  void SendTo(int address, int port);
  void Masquerade();
  void Reject();
  void Reset();                  // refuses a TCP connection, which a client sees at once
  void Drop() { Verdict(0); }    // NF_DROP
  void Accept() { Verdict(1); }  // NF_ACCEPT

 protected:
  // These write single expressions, for classes that add further matches and actions. The attributes between Open and
  // Close, which are written to `batch_`, belong to the expression `name`.
  void Open(const char* name);
  void Close();
  void Register(int attribute, int reg);
  void Data(int attribute, const std::string& value);
  void Load(uint32_t base, uint32_t offset, uint32_t size, int to);
  // `attribute` is NFTA_META_DREG to load the register, or NFTA_META_SREG to store it.
  void Meta(int attribute, int reg, uint32_t key);
  // The same as Mix for operands of any length. Both must have the same length.
  void Bitwise(int reg, const std::string& mask, const std::string& flip);
  void Compare(int reg, uint32_t operation, const std::string& with);

  NftBatch& batch_;

 private:
  bool is_ipv6() const { return batch_.family() == NftBatch::kIpv6; }
  void Verdict(uint32_t code);
  void Lookup(const std::string& set, int key, int to, bool absent);
  void Change(const std::string& map, uint32_t operation, int key, int value, int seconds);
};

}  // namespace kp::proxy
