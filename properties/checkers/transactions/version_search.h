// Looks for an order of versions that no read shows, in which a history keeps a promise. The graph of dependencies has
// only what is known of each pair of versions; here the order of one pair can decide that of another, also of another
// key.
#pragma once

#include <vector>

#include "properties/checkers/transactions/version_puzzle.h"

namespace kp::checkers::transactions {

struct Accesses {
  std::vector<Access> all;      // of what may have happened
  std::vector<uint32_t> known;  // by key: versions up to this one are in order, all others come later
};

class VersionSearch {
 public:
  VersionSearch(const Transactions& history, Accesses accesses);

  // By call: a few transactions whose results no order of versions explains; none when there is one, or nobody knows.
  // Of a long history only transactions that are near to each other are looked at together.
  std::vector<uint32_t> FindContradiction(const Promise& promise);
  // Of a history of at most a hundred or so: an order of what has happened that keeps a promise without snapshots.
  // Empty when none was found.
  std::vector<uint32_t> FindOrder(After after);

 private:
  std::vector<Access> Of(const std::vector<uint32_t>& members) const;
  bool IsImpossible(const std::vector<uint32_t>& members, const Promise& promise);

  const Transactions& history_;
  Accesses accesses_;                           // by transaction
  std::vector<size_t> first_;                   // by transaction: its first access
  std::vector<bool> happened_;                  // by transaction
  std::vector<std::vector<uint32_t>> sources_;  // by transaction: who wrote what it read
  uint64_t effort_ = 0;
};

}  // namespace kp::checkers::transactions
