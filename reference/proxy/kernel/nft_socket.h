// The way to nf_tables of one network.
#pragma once

#include <string>

#include "reference/api/cidr.h"
#include "reference/containers/kernel/files.h"

namespace kp::proxy {

class NftSocket {
 public:
  // `network` is the path of a network namespace; "" is the caller's own.
  static Result<NftSocket> Open(const std::string& network);
  // Carries out what an NftBatch has finished: all of it or nothing.
  Status Send(const std::string& transaction);

 private:
  explicit NftSocket(containers::Fd socket) : socket_(std::move(socket)) {}
  Status ReadAnswers();

  containers::Fd socket_;
};

// False if the kernel lists no table of this family. Ask before removing one that may not exist: after a
// transaction, closing a netfilter socket of that network blocks for about 10 ms.
bool MayHaveNftTables(const std::string& network, api::IpFamily family);

}  // namespace kp::proxy
